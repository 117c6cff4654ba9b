//! The catalogue of what services are built with: one file in `products/stack/` for each, compiled in and read on first use.

mod page;
mod record;

use std::sync::{LazyLock, OnceLock};

use foldhash::HashMap;

use crate::model::brief::ClientProduct;

pub(crate) use page::settings_named;
pub(crate) use record::{
    Aspect, Callee, Caveat, Component, ComponentKind, Fact, Language, Retry, Threads, Trouble, Unit,
};

macro_rules! files {
    ($($name:literal)+) => { &[$(include_str!(concat!("../../../../../products/stack/", $name, ".toml"))),+] };
}

/// The first line of each lists its names, so that a lookup parses only one.
const FILES: &[&str] = files! {
    "active_record" "aiohttp" "alb" "anthropic" "apache_httpclient" "api_gateway" "aws_sdk" "aws_sdk_java" "aws_sdk_js"
    "aws_standard" "axios" "boto3" "bullmq" "celery" "cloud_run" "cloudflare" "cloudfront" "django" "django_db"
    "django_redis" "dotnet" "dotnet_httpclient" "dotnet_resilience" "envoy" "fastapi" "feign" "flask" "go" "go_http"
    "go_retryablehttp" "go_sql" "grpc" "gunicorn" "haproxy" "hikaricp" "httpx" "ingress_nginx" "ioredis" "istio" "java"
    "kafka_producer" "kong" "lambda" "lettuce" "linkerd" "microprofile" "net_http" "nginx" "node" "node_postgres"
    "npgsql" "okhttp" "openai" "polly" "puma" "python" "rails" "redis_py" "requests" "resilience4j" "ruby" "sidekiq"
    "spring_boot" "spring_cloud_gateway" "spring_cloud_openfeign" "spring_framework" "spring_rest_client" "spring_retry"
    "sqlalchemy" "sqs_queue" "stripe" "tomcat" "traefik" "undici" "urllib3" "uvicorn" "webclient"
};

/// Last words of the name of a part that say nothing about its product: `celery-worker`.
const ROLES: [&str; 9] = ["api", "app", "function", "gateway", "lb", "proxy", "server", "worker", "workers"];

/// The least similarity of a misspelt name.
const SIMILAR: f64 = 0.8;

/// The place in [`FILES`] of each name, which is kept without its underscores.
static PLACES: LazyLock<HashMap<String, usize>> = LazyLock::new(|| {
    let mut places = HashMap::default();
    for (place, text) in FILES.iter().enumerate() {
        let names = text.lines().next().unwrap_or_default();
        for name in names.split('"').skip(1).step_by(2) {
            places.insert(bare(name), place);
        }
    }
    places
});

fn bare(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).map(|letter| letter.to_ascii_lowercase()).collect()
}

impl Component {
    fn at(place: usize) -> &'static Self {
        static READ: [OnceLock<Component>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];
        READ[place].get_or_init(|| {
            toml::from_str(FILES[place]).unwrap_or_else(|why| unreachable!("a file of the stack is invalid: {why}"))
        })
    }

    pub fn all() -> impl Iterator<Item = &'static Self> {
        (0..FILES.len()).map(Self::at)
    }

    /// By any of its names, in any case and also with a version: `Spring Boot 3`, `.NET`.
    pub fn named(name: &str) -> Option<&'static Self> {
        let name = if name.trim_start().starts_with('.') { format!("dot{}", bare(name)) } else { bare(name) };
        let without_version = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
        PLACES.get(&name).or_else(|| PLACES.get(without_version)).map(|place| Self::at(*place))
    }

    /// The one that the name of a part states: `alb`, `public-alb`, `celery-worker`; but not `nginx-exporter`.
    pub fn of_part(id: &str) -> Option<&'static Self> {
        let mut rest = id;
        loop {
            let starts = std::iter::once(0).chain(rest.match_indices(['-', '_']).map(|(at, _)| at + 1));
            for start in starts {
                let name = bare(&rest[start..]);
                if let Some(own) = PLACES.get(&name).map(|place| Self::at(*place))
                    && own.part_names.iter().any(|known| bare(known) == name)
                {
                    return Some(own);
                }
            }
            match rest.rsplit_once(['-', '_']) {
                Some((before, last)) if ROLES.contains(&last) => rest = before,
                _ => return None,
            }
        }
    }

    /// The known name that an unknown one resembles most.
    pub fn nearest(name: &str) -> Option<&'static str> {
        let name = bare(name);
        let mut best = None;
        for known in Self::all().flat_map(|own| &own.names) {
            let similarity = strsim::jaro_winkler(&name, &bare(known));
            if similarity >= SIMILAR && best.is_none_or(|(most, _)| similarity > most) {
                best = Some((similarity, known.as_str()));
            }
        }
        best.map(|(_, name)| name)
    }

    pub fn name(&self) -> &str {
        &self.names[0]
    }

    /// Its first fact about something, whatever the conditions of that fact.
    pub fn general_fact(&self, aspect: Aspect) -> Option<&Fact> {
        self.facts.iter().find(|fact| fact.about == Some(aspect) && fact.to.is_empty())
    }
}

impl ClientProduct {
    pub(crate) fn component(self) -> &'static Component {
        static FOUND: [OnceLock<&Component>; ClientProduct::ALL.len()] =
            [const { OnceLock::new() }; ClientProduct::ALL.len()];
        FOUND[self as usize].get_or_init(|| {
            let word = self.word();
            // Only the few files with such a key are parsed.
            let is_listed = |line: &str| line.starts_with("via_names") && line.contains(&format!("\"{word}\""));
            let listed = FILES.iter().position(|text| text.lines().any(is_listed)).map(Component::at);
            listed.or_else(|| Component::named(word)).unwrap_or_else(|| unreachable!("{word} has no record"))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::{Brief, Edit, apply, entry, field_at};

    #[test]
    fn every_record_has_its_own_names() {
        for own in Component::all() {
            for name in &own.names {
                assert!(std::ptr::eq(Component::named(name).unwrap(), own), "{name} is listed twice");
            }
            assert!(own.part_names.iter().all(|name| own.names.contains(name)), "{}", own.name());
            assert!(own.uses.iter().all(|name| Component::named(name).is_some()), "{}", own.name());
        }
    }

    #[test]
    fn every_fact_has_a_source_and_a_default_that_a_brief_takes() {
        for own in Component::all() {
            for fact in &own.facts {
                assert!(fact.says.ends_with('.') && fact.source.contains('/'), "{}: {}", own.name(), fact.says);
                assert!(fact.default.is_none() || fact.about.is_some(), "{}: {}", own.name(), fact.says);
                let (Some((table, field)), Some(default)) = (fact.about.and_then(Aspect::field), fact.value()) else {
                    continue;
                };
                let path = format!("{table}.a.{field}");
                let value = entry::parse(&(field_at(&path).unwrap().ty)(), default).unwrap();
                let applied = apply(&mut Brief::default(), &[Edit::set(path, value)]);
                assert!(applied.is_ok(), "{}: {field} = {default}", own.name());
            }
        }
    }

    #[test]
    fn a_part_states_a_product_only_by_a_name_that_means_nothing_else() {
        let of = |id| Component::of_part(id).map(Component::name);
        for (id, product) in [
            ("alb", "alb"),
            ("public-alb", "alb"),
            ("celery-worker", "celery"),
            ("ingress-nginx", "ingress_nginx"),
            ("openai-api", "openai"),
            ("aws-api-gateway", "api_gateway"),
        ] {
            assert_eq!(of(id), Some(product), "{id}");
        }
        for id in ["api", "api-gateway", "nginx-exporter", "celery-beat", "node", "go", "spring", "requests", "album"] {
            assert_eq!(of(id), None, "{id}");
        }
    }

    #[test]
    fn a_name_is_read_as_people_write_it() {
        for (typed, name) in
            [("Spring Boot 3", "spring_boot"), (".NET", "dotnet"), ("Node.js", "node"), ("boto3", "boto3")]
        {
            assert_eq!(Component::named(typed).map(Component::name), Some(name));
        }
        assert_eq!(Component::nearest("djnago"), Some("django"));
        assert_eq!(Component::nearest("cobol"), None);
    }

    #[test]
    fn a_setting_is_written_in_its_own_terms() {
        let written = |name, aspect, value| Component::named(name)?.general_fact(aspect)?.written(Some(value));
        assert_eq!(written("openai", Aspect::Attempts, 1.0).unwrap(), "max_retries=0");
        assert_eq!(written("nginx", Aspect::Timeout, 2500.0).unwrap(), "proxy_read_timeout 2.5s");
        assert_eq!(written("kong", Aspect::Timeout, 54_000.0).unwrap(), "read_timeout=54000");
        assert_eq!(written("ingress_nginx", Aspect::Timeout, 300.0).unwrap(), "proxy-read-timeout: \"1\"");
    }
}

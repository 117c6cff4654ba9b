//! resilience4j in the settings of Spring: circuit breakers, retries, time limits and bulkheads, each named after
//! what it protects.

use super::duration;
use crate::formulas::backoff::{Backoff, Growth, Jitter};
use crate::model::brief::{Confidence, Value};
use crate::sources::import::formats::lookup::{Lookup, Open};
use crate::sources::import::formats::open::Writer;
use crate::sources::import::resources::{About, Name, Party, Rank, Resources};
use crate::sources::import::settings::Settings;
use crate::sources::import::source::Place;
use crate::sources::import::units::{backoff, count, flag, number, per_cent, whole};

const PRODUCT: &str = "resilience4j";

/// The settings of an instance, then those of the configurations that it inherits from.
struct Instance(Vec<Settings>, Option<Open>);

impl Instance {
    fn new(all: &Settings, module: &str, name: &str) -> Self {
        let module = all.within(&format!("resilience4j.{module}"));
        // `backends` is the former name of `instances`.
        let mut layers = vec![module.within(&format!("instances.{name}")), module.within(&format!("backends.{name}"))];
        let mut base = layers.iter().find_map(|layer| layer.get("base-config")).cloned();
        let (mut unread, mut seen) = (None, Vec::new());
        while let Some(named) = base.filter(|named| !seen.contains(&named.text)) {
            let layer = module.within(&format!("configs.{}", named.text));
            if layer.place().is_none() && named.text != "default" {
                unread = Some(Open::new(named.place, "no file defines this configuration"));
            }
            seen.push(named.text);
            base = layer.get("base-config").cloned();
            layers.push(layer);
        }
        layers.push(module.within("configs.default"));
        Self(layers, unread)
    }

    fn read<T>(&self, key: &str, parse: fn(&str) -> Option<T>) -> Lookup<T> {
        self.0.iter().fold(Lookup::Absent, |found, layer| found.or(|| layer.read(key, parse)))
    }
}

/// The circuit breaker of some calls.
pub(super) fn breaker(all: &Settings, name: &str, about: &About, place: &Place, out: &mut Resources) {
    let instance = Instance::new(all, "circuitbreaker", name);
    let mut fields =
        Writer::new(&mut out.facts, about.clone(), Rank::Route, PRODUCT, place.clone()).unless(instance.1.clone());
    fields.stated("breaker.kind", "rate", place.clone());
    fields.set_or("breaker.fail_rate", instance.read("failure-rate-threshold", number).map(per_cent), "50%");
    fields.set_or("breaker.slow_rate", instance.read("slow-call-rate-threshold", number).map(per_cent), "100%");
    let window =
        instance.read("sliding-window-size", count).or(|| instance.read("ring-buffer-size-in-closed-state", count));
    let least = instance.read("minimum-number-of-calls", count);
    let timed = instance
        .read("sliding-window-type", |text| Some(text.to_ascii_lowercase().starts_with("time")))
        .filter(|timed| *timed);
    if let Some(place) = timed.place() {
        fields.open("breaker.window", Open::new(place.clone(), "the window counts seconds, not calls"));
        fields.set_or("breaker.min_calls", least.whole(), 100);
    } else {
        fields.set_or("breaker.window", window.clone().whole(), 100);
        // A window of calls never holds more than its size.
        let smaller = Lookup::combined(|| {
            let (size, calls) = (window.value_or(100)?, least.value_or(100)?);
            Ok(if size < calls { window.or(|| least.map(|_| size)) } else { least })
        });
        fields.set_or("breaker.min_calls", smaller.whole(), 100);
    }
    fields.set_or("breaker.open", instance.read("wait-duration-in-open-state", duration).span(), "1min");
    let probes = instance.read("permitted-number-of-calls-in-half-open-state", count);
    fields.set_or(
        "breaker.half_open",
        probes.or(|| instance.read("ring-buffer-size-in-half-open-state", count)).whole(),
        10,
    );
}

/// Delays that grow. Without a limit, the cap is the last delay.
pub(super) fn growing(base_ms: f64, factor: f64, cap: Option<f64>, attempts: u64, jitter: Jitter) -> Backoff {
    let last = base_ms * factor.powi(attempts.clamp(2, 64) as i32 - 2);
    Backoff { growth: Growth::Exponential, base_ms, factor, cap_ms: cap.unwrap_or(last.ceil()), jitter }
}

/// The delays, and whether a brief can state their jitter exactly. They grow and vary only with a stated duration.
fn delays(instance: &Instance, attempts: &Lookup<u64>) -> Result<Lookup<(Value, bool)>, Open> {
    if let Some(place) = instance.read("interval-bi-function", |_| Some(())).place() {
        return Err(Open::new(place.clone(), "a class of the program computes the delays"));
    }
    let wait = instance.read("wait-duration", duration);
    let Some(base_ms) = wait.get()? else { return Ok(Lookup::Absent) };
    let (multiplier, spread) = (
        instance.read("exponential-backoff-multiplier", number).get()?,
        instance.read("randomized-wait-factor", number).get()?,
    );
    let random = instance.read("enable-randomized-wait", flag).value_or(false)? && spread != Some(0.0);
    let jitter = if random { Jitter::PlusMinus(20) } else { Jitter::None };
    let delays = if instance.read("enable-exponential-backoff", flag).value_or(false)? {
        // The maximum is used only together with all factors.
        let cap = instance.read("exponential-max-wait-duration", duration).get()?;
        let cap = cap.filter(|_| multiplier.is_some() && (!random || spread.is_some()));
        growing(base_ms, multiplier.unwrap_or(1.5), cap, attempts.value_or(3)?, jitter)
    } else {
        Backoff { growth: Growth::Fixed, base_ms, factor: 1.0, cap_ms: base_ms, jitter }
    };
    Ok(wait.map(|_| (backoff(&delays), !random || spread == Some(0.2))))
}

/// Instances that are named after a service, as most are.
pub(super) fn read(all: &Settings, owner: &Party, out: &mut Resources) {
    for module in ["circuitbreaker", "retry", "timelimiter", "bulkhead"] {
        for (name, stated) in
            ["instances", "backends"].iter().flat_map(|key| all.below(&format!("resilience4j.{module}.{key}")))
        {
            let Some(place) = stated.place() else { continue };
            let about = About::Calls { from: Some(owner.clone()), to: Party::Name(Name::new("", &name)) };
            if module == "circuitbreaker" {
                breaker(all, &name, &about, &place, out);
                continue;
            }
            let instance = Instance::new(all, module, &name);
            let fields = Writer::new(&mut out.facts, about, Rank::Client, PRODUCT, place);
            let mut fields = fields.defaults_at(Rank::Client).unless(instance.1.clone());
            match module {
                "timelimiter" => fields.set_or("timeout", instance.read("timeout-duration", duration).span(), "1s"),
                "bulkhead" => {
                    fields.set_or("max_concurrency", instance.read("max-concurrent-calls", count).whole(), whole(25));
                }
                _ => {
                    let attempts =
                        instance.read("max-attempts", count).or(|| instance.read("max-retry-attempts", count));
                    let attempts = attempts.filter(|n| *n > 0);
                    fields.set_or("attempts", attempts.clone().whole(), 3);
                    let stated = Lookup::combined(|| delays(&instance, &attempts));
                    let exact = stated.clone().stated().is_none_or(|(_, exact)| exact);
                    let usual = Backoff {
                        growth: Growth::Fixed,
                        base_ms: 500.0,
                        factor: 1.0,
                        cap_ms: 500.0,
                        jitter: Jitter::None,
                    };
                    let mut fields = fields.confidence(if exact { Confidence::High } else { Confidence::Med });
                    fields.set_or("backoff", stated.map(|(value, _)| value), backoff(&usual));
                }
            }
        }
    }
}

//! Settings of programs: Spring, resilience4j, gRPC and .NET.

use super::at_edge;
use crate::support::random::Dice;

const CALL: &str = "call.edge-stock";

#[test]
fn resilience4j_has_the_delays_and_windows_of_its_source() {
    let grows = "wait-duration: 1s, enable-exponential-backoff: true";
    for (module, want) in [
        ("retry: {backends: {stock: {max-attempts: 6}}}".to_owned(), "attempts = 6"),
        ("retry: {instances: {stock: {max-attempts: '${N:6}'}}}".into(), "attempts = 6"),
        ("retry: {instances: {stock: {max-attempts: '${SET:6}'}}}".into(), "attempts = 2"),
        ("retry: {instances: {stock: {max-attempts: '${N}'}}}".into(), "attempts = open"),
        ("retry: {instances: {stock: {max-atempts: 6}}}".into(), "attempts = open"),
        ("retry: {instances: {stock: {base-config: a}}, configs: {a: {base-config: b}, b: {max-attempts: 7}}}".into(), "attempts = 7"),
        ("retry: {instances: {stock: {base-config: a}}, configs: {a: {wait-duration: 1s}, default: {max-attempts: 5}}}".into(), "attempts = 5"),
        (format!("retry: {{instances: {{stock: {{max-attempts: 8, {grows}, exponential-backoff-multiplier: 2}} }} }}"), "backoff.cap = 64s"),
        (format!("retry: {{instances: {{stock: {{{grows}, exponential-max-wait-duration: 1s}} }} }}"), "backoff.factor = 1.5; backoff.cap = 1500ms"),
        ("retry: {instances: {stock: {enable-exponential-backoff: true}}}".into(), "backoff.kind = fixed"),
        ("retry: {instances: {stock: {wait-duration: 1s, enable-randomized-wait: true}}}".into(), "backoff.jitter = pm20"),
        ("circuitbreaker: {instances: {stock: {sliding-window-size: 10}}}".into(), "breaker.min_calls = 10"),
        ("circuitbreaker: {instances: {stock: {sliding-window-size: 10, sliding-window-type: TIME_BASED}}}".into(), "breaker.window = open; breaker.min_calls = 100"),
        ("timelimiter: {instances: {stock: {cancel-running-future: true}}}".into(), "timeout = 1s"),
    ] {
        at_edge("SET: '2'", &[("application.yml", &format!("resilience4j:\n  {module}"))]).of(CALL, want);
    }
}

#[test]
fn profiles_and_variables_override_the_other_settings_of_spring() {
    let timeout = |ms: u32| format!("feign.client.config.stock.read-timeout: {ms}\n");
    let with = |condition: &str| {
        format!("{}---\nspring.config.activate.on-profile: '{condition}'\n{}", timeout(9000), timeout(2000))
    };
    for (condition, active, want) in [
        ("prod | staging", "prod", "2s"),
        ("prod & eu", "prod", "9s"),
        ("prod & (eu | us)", "prod,us", "2s"),
        ("!prod", "prod", "9s"),
        ("!prod", "eu", "2s"),
    ] {
        at_edge(&format!("SPRING_PROFILES_ACTIVE: '{active}'"), &[("application.yml", &with(condition))])
            .of(CALL, &format!("timeout = {want}"));
    }
    let (base, own) = (with("prod"), timeout(3000));
    at_edge("", &[("application.yml", &base), ("application-prod.yml", &own)]).of(CALL, "timeout = 3s");
    at_edge("FEIGN_CLIENT_CONFIG_STOCK_READTIMEOUT: '4000'", &[("application.yml", &base)]).of(CALL, "timeout = 4s");
    let files =
        [("application.yml", "spring.x: 1\nurl: http://old:80"), ("application-prod.yml", "url: http://stock:80")];
    at_edge("", &files).has("call.edge-old.to = absent");
}

#[test]
fn a_configuration_server_lowers_the_confidence_in_the_files() {
    let text = "spring.config.import: 'configserver:'\nresilience4j.retry.instances.stock.max-attempts: 6";
    at_edge("", &[("application.yml", text)]).says("attempts = 6 (edge/application.yml:2, Med)");
}

#[test]
fn the_two_servers_of_spring_cloud_gateway_count_retries_differently() {
    for (server, filter, want) in [
        ("webflux", "{name: Retry, args: {retries: 3}}", "attempts = 4; timeout = 5s"),
        ("webmvc", "{name: Retry, args: {retries: 3}}", "attempts = 3"),
        ("webflux", "'Retry=6,BAD_GATEWAY,GET,100ms'", "attempts = 7; backoff.cap = 3200ms"),
    ] {
        let text = format!(
            "spring.cloud.gateway.server.{server}:\n  httpclient: {{response-timeout: 5s}}\n  routes:\n  - {{uri: 'http://stock', filters: [{filter}]}}"
        );
        at_edge("", &[("application.yml", &text)]).of(CALL, want);
    }
}

#[test]
fn the_most_specific_entry_of_a_grpc_config_applies_as_a_whole() {
    let policy = r#""retryPolicy": {"maxAttempts": 9, "initialBackoff": "0.1s", "maxBackoff": "2s", "backoffMultiplier": 1.3, "retryableStatusCodes": [14]}"#;
    let text = format!(
        r#"{{"methodConfig": [{{"name": [{{}}], "timeout": "1s"}}, {{"name": [{{"service": "a.StockService"}}], {policy} }}]}}"#
    );
    at_edge("", &[("grpc.json", &text)])
        .of(CALL, "attempts = 5; backoff.factor = 1.3; retry_on = [unavailable]; deadline = absent");
}

fn yarp(request: &str) -> String {
    format!(
        "{{ // \"routes\" follow\n \"ReverseProxy\": {{ /* one */ \"clusters\": {{ \"a\": {{ \"HttpRequest\": {{ {request} }},\n \
         \"Destinations\": {{ \"d\": {{ \"Address\": \"http://stock:80/\" }}, }} }} }} }} }}"
    )
}

#[test]
fn the_proxies_of_dotnet_have_their_own_timeouts() {
    at_edge("", &[("appsettings.json", &yarp(""))]).of(CALL, "timeout = 100s");
    at_edge("", &[("appsettings.json", &yarp("\"ActivityTimeout\": \"17\""))]).of(CALL, "timeout = 17d");
    at_edge("", &[("appsettings.json", &yarp("\"ActivityTimeout\": \"17s\""))]).of(CALL, "timeout = open");
    let ocelot = r#"{"Routes": [{"DownstreamHostAndPorts": [{"Host": "old", "Port": 80}], "QoSOptions": {"TimeoutValue": 2500}}]}"#;
    at_edge("", &[("ocelot.json", ocelot)]).has("call.edge-old.timeout = 2500ms");
    let strings = r#"{"ConnectionStrings": {"Db": "Host=old;Password=hunter2"}}"#;
    assert!(!at_edge("", &[("appsettings.json", strings)]).has("call.edge-old.to = old").shown().contains("hunter2"));
    at_edge("", &[("appsettings.json", "{\n\"a\": \"hunter2")]).says("edge/appsettings.json:2").of(CALL, "to = stock");
}

#[test]
fn the_highest_layer_of_dotnet_counts() {
    let mut dice = Dice::new(5);
    for _ in 0..100 {
        let layers = [(); 4].map(|()| (!dice.one_in(3)).then(|| 1 + dice.below(59)));
        let [base, production, development, variable] = layers;
        let file = |seconds: Option<usize>| {
            yarp(&seconds.map(|n| format!("\"activityTimeout\": \"00:00:{n:02}\"")).unwrap_or_default())
        };
        let set = variable
            .map(|n| format!("ReverseProxy__Clusters__a__HttpRequest__ActivityTimeout: '0:0:{n}'"))
            .unwrap_or_default();
        let texts = [file(base), file(production), file(development)];
        let files = [
            ("appsettings.json", &*texts[0]),
            ("appsettings.Production.json", &texts[1]),
            ("appsettings.Development.json", &texts[2]),
        ];
        at_edge(&set, &files).of(CALL, &format!("timeout = {}s", variable.or(production).or(base).unwrap_or(100)));
    }
}

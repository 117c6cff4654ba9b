//! Every output gives a part the same load, also behind a limiter.

use dsbench::numbers::derive;

use crate::cli_support::Sandbox;

const LIMITED: &str = r#"schema = 3
workload.search = { entry_service = "edge", rate_peak = "1000/s" }
service.edge = { capacity = "5000/s", service_time = { mean = "2ms" } }
service.index = { capacity = "200/s", service_time = { mean = "10ms" } }
call.edge-index = { from = "edge", to = "index", attempts = 3, timeout = "1s" }
limiter.edge = { on = "edge", kind = "token_bucket", limit = "100/s", scope = "fleet" }
"#;

#[test]
fn retries_behind_a_limiter_multiply_only_what_it_admits() {
    let worst = |text: &str| {
        let figures = derive(&dsbench::brief::read(text).unwrap());
        figures.iter().find(|f| f.key() == "D20/service.index#load").unwrap().amount.number()
    };
    assert_eq!(worst(LIMITED), Some(300.0));
    assert_eq!(worst(&LIMITED.replace("on = \"edge\"", "on = \"index\"")), Some(100.0));
    assert_eq!(worst(&LIMITED.replace("\"100/s\"", "\"9000/s\"")), Some(3000.0));
}

#[test]
fn the_check_the_map_and_the_document_agree() {
    for (limit, is_overloaded, share) in [("100/s", false, "50%"), ("600/s", true, "300%")] {
        let (world, text) = (Sandbox::new(), LIMITED.replace("100/s", limit));
        world.write("a.brief.toml", &text);
        assert_eq!(world.run(&["check", "--design", "a.brief.toml"]).out.contains("OVL-02"), is_overloaded);
        world.run(&["export", "a.brief.toml", "--with", "svg"]).ok();
        let (map, document) = (world.read("docs/a/calls.svg"), world.read("docs/a.md"));
        assert!(map.contains(share) && !map.contains("500%"), "{map}");
        assert!(document.contains("The peak load overloads `index`") == is_overloaded, "{document}");
    }
}

#[test]
fn a_simulation_names_the_load_behind_the_limiter() {
    let world = Sandbox::new();
    world.write("a.brief.toml", &LIMITED.replace("1000/s", "400/s").replace("\"100/s", "\"300/s"));
    let ran = world.run(&[
        "simulate",
        "a.brief.toml",
        "--fault",
        "capacity:index,length=1s",
        "--seeds",
        "1",
        "--duration",
        "45s",
    ]);
    assert!(ran.out.replace('\n', " ").contains("even without retries: 300/s"), "{}{}", ran.out, ran.err);
}

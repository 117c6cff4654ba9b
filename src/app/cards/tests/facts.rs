//! The rows of the facts that few systems have, and the time of a request.

use super::{answered, assess, row, rows};
use crate::app::cards::{CardId, pictures};
use crate::model::brief::Value;

#[test]
fn each_rare_fact_has_a_row() {
    let brief = answered(&[
        ("Parts", "web -> postgres, stripe, mail"),
        ("Replicas", "2"),
        ("On replicas", "60%"),
        ("Active", "one"),
        ("Shared pool", "50 for stripe, mail"),
    ]);
    let stated = |path: &str| brief.get(path).map(|value| crate::model::brief::entry::shown(&value));
    assert_eq!(stated("dataset.postgres.replication.replica_reads").as_deref(), Some("60%"));
    assert!(brief.service.values().any(|own| own.single_active == Some(true)));
    assert_eq!(row(&brief, "Shared pool").value, "50 for web-stripe, web-mail");
    let refused = row(&brief, "Shared pool").answer(&brief, "50 for paypal").unwrap_err().to_string();
    assert!(refused.contains("a callee of web"), "{refused}");
    for (path, text, value) in
        [("workload.clients.attempts", "3", Value::from(3)), ("call.web-mail.latency.p50", "2 s", "2s".into())]
    {
        let own = rows(&brief).into_iter().find(|row| row.path == path).unwrap_or_else(|| panic!("no row for {path}"));
        assert_eq!(own.answer(&brief, text).unwrap().brief.get(path), Some(value));
    }
}

#[test]
fn the_waterfall_shows_where_the_time_goes() {
    let text = "schema = 7
        workload.pages.entry_service = 'web'
        slo.fast = { workload = 'pages', sli = 'latency', objective = '99%', threshold = '200ms' }
        service.web.service_time = '20ms'
        service.prices = { external = true, latency.p50 = '65ms' }
        call.ask = { from = 'web', to = 'prices', per_request = 4 }";
    let brief = crate::model::brief::read(text).unwrap();
    let order = row(&brief, "Parallel");
    assert!(order.is_visited(), "the order decides the objective");
    let picture =
        pictures::of(&assess(&brief), &CardId::of_path(&brief, &order.path), Some(&order), (60, 20)).remove(0);
    let lines: Vec<String> =
        picture.lines.iter().map(|line| line.iter().map(|(text, _)| text.as_str()).collect()).collect();
    let words: Vec<String> = lines
        .iter()
        .map(|line| line.replace(['█', '▒'], "").split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    assert_eq!(picture.title, "Time of a request of pages, if its calls run in turn");
    assert_eq!(words, ["web 20 ms", "→ prices 4 x 65 ms = 260 ms", "in all 85 ms to 280 ms", "latency goal 200 ms"]);
}

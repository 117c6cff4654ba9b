//! Importing in a session: what is listed, what is ticked, and that it is one change.

use std::path::PathBuf;

use dsbench::brief::Date;
use dsbench::import::{File, import};
use dsbench::session::dialog::{Dialog, Pick};
use dsbench::session::{Action, Effect, Msg, Session};

fn found(replicas: u32) -> Msg {
    let text = format!(
        "services:\n  web:\n    image: web\n    deploy: {{replicas: {replicas}}}\n    environment: {{STOCK_URL: \"http://stock:80\"}}\n  \
         stock: {{image: stock}}\n"
    );
    Msg::Imported { name: "shop".into(), found: Box::new(import(&[File::new("compose.yaml", &text)])) }
}

fn session() -> Session {
    Session::new(Date::from_days(20_000), &[], None, &[])
}

fn list(session: &Session) -> &Pick {
    match session.dialogs.last() {
        Some(Dialog::Pick(pick)) => pick,
        other => panic!("{other:?}"),
    }
}

/// The rows with their ticks.
fn rows(session: &Session) -> Vec<String> {
    let pick = list(session);
    let ticks = pick.ticks.as_ref().unwrap();
    pick.items.iter().zip(ticks).map(|((label, _), on)| format!("{} {label}", if *on { "x" } else { "-" })).collect()
}

fn go_to(session: &mut Session, start: &str) {
    let at = list(session).items.iter().position(|(label, _)| label.starts_with(start)).unwrap();
    for _ in list(session).cursor..at {
        session.update(Msg::Do(Action::Down));
    }
}

#[test]
fn a_path_becomes_a_list_and_the_list_a_new_brief() {
    let mut s = session();
    s.update(Msg::Do(Action::Import));
    s.update(Msg::Draft("deploy".into()));
    assert_eq!(s.update(Msg::Do(Action::Accept)), [Effect::Import { path: PathBuf::from("deploy") }]);
    assert!(s.dialogs.is_empty());
    s.update(found(3));
    assert_eq!(
        rows(&s)[..3],
        [
            "x workload main: entry_service web",
            "x service web: replicas 3, restart false",
            "x service stock: replicas 1, restart false"
        ]
    );
    // Without the service, its call goes as well.
    go_to(&mut s, "service stock");
    s.update(Msg::Do(Action::Toggle));
    let effects = s.update(Msg::Do(Action::Accept));
    let [Effect::Begin { name, text }] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(name, "shop");
    assert!(text.contains("[service.web]") && !text.contains("stock"), "{text}");
    s.open("deploy.brief.toml", text).unwrap();
}

#[test]
fn a_later_import_is_one_change_and_keeps_what_a_person_stated() {
    let mut s = session();
    let Msg::Imported { found: files, .. } = found(3) else { panic!() };
    let text = dsbench::import::new_brief(&files, "shop").unwrap();
    s.open("shop.brief.toml", &text.replace("replicas = 3", "replicas = 9")).unwrap();
    s.update(found(3));
    assert_eq!(rows(&s), ["- service.web.replicas: brief 9, files 3"]);
    s.update(Msg::Do(Action::Toggle));
    s.update(Msg::Do(Action::Accept));
    let replicas = |s: &Session| s.doc.brief().get("service.web.replicas").and_then(|v| v.as_integer());
    assert_eq!(replicas(&s), Some(3));
    s.update(Msg::Do(Action::Undo));
    assert_eq!(replicas(&s), Some(9));

    // What import wrote follows the files, unless the row is cleared; then it stays from now on.
    s.open("shop.brief.toml", &text).unwrap();
    s.update(found(5));
    assert_eq!(rows(&s), ["x service.web.replicas: 3 -> 5"]);
    s.update(Msg::Do(Action::Toggle));
    s.update(Msg::Do(Action::Accept));
    assert_eq!(replicas(&s), Some(3));
    s.update(found(5));
    assert_eq!(rows(&s), ["- service.web.replicas: brief 3, files 5"]);
}

#[test]
fn what_is_read_while_a_person_types_waits() {
    let mut s = session();
    s.update(Msg::Do(Action::Palette));
    s.update(found(3));
    assert!(matches!(s.dialogs.as_slice(), [Dialog::Palette { .. }]));
    s.update(Msg::Do(Action::Close));
    s.update(Msg::Do(Action::Import));
    assert!(rows(&s).len() > 3);
    // A list that was closed is gone: the next time asks for a path.
    s.update(Msg::Do(Action::Close));
    s.update(Msg::Do(Action::Import));
    assert!(matches!(s.dialogs.last(), Some(Dialog::Entry(_))));
}

#[test]
fn a_file_that_was_not_read_is_named_and_resets_nothing() {
    let compose = File::new("compose.yaml", "services: {web: {image: web}}");
    let with = |layer| import(&[compose.clone(), File::new("compose.override.yaml", layer)]);
    let text = dsbench::import::new_brief(&with("services: {web: {scale: 4}}"), "shop").unwrap();
    let mut s = session();
    s.open("shop.brief.toml", &text).unwrap();
    s.update(Msg::Imported { name: "shop".into(), found: Box::new(with("services: {web: {scale: 4}")) });
    assert!(s.dialogs.is_empty(), "{:?}", s.dialogs);
    let status = format!("{:?}", s.status);
    assert!(status.contains("Not read: compose.override.yaml:"), "{status}");
}

//! Errors in steps, tables and conditions: their place in the file, and their advice.

use super::brief;
use crate::cli_support::Sandbox;

const CONDITION: &str = "always = '(select n from db.t) <= 1'";

/// The message, and the text of the file from its place on.
#[track_caller]
fn refused(text: &str) -> (String, String) {
    let error = Sandbox::new().write("x.brief.toml", text).run(&["verify", "x.brief.toml"]).wrong();
    let place: Vec<usize> = error.split(':').skip(1).take(2).map(|number| number.parse().unwrap()).collect();
    (error, text.lines().nth(place[0] - 1).unwrap().chars().skip(place[1] - 1).collect())
}

#[test]
fn an_error_names_its_place_and_the_nearest_name() {
    let nested = (0..20).map(|depth| format!("{}if true:\n", "  ".repeat(depth))).collect::<Vec<_>>().concat()
        + &" ".repeat(40)
        + "pass";
    let cases = [
        ("", "db: update t set n = 1 where idd = 1", "idd", "did you mean `id`?"),
        ("", "total = 1\ndb: update t set n = :totl", ":totl", "did you mean `total`?"),
        ("", "stripe: charge(n = 1)\nstrpe: charge(n = 1)", "strpe", "did you mean `stripe`?"),
        ("", "db: select n from t except select 1", "select", "is not modelled"),
        ("", "k = 1\nredis: set idem::k 1 nx", "idem", "write `{k}`"),
        ("", "db: delete from t where n = null", "null", "`is null`"),
        ("product = 'mysql'", "db: insert ignore into t values (null, 1, 'a')", "db: insert", "does not fit"),
        ("product = 'mysql'", "db: delete from t where s = 'New'", "'New'", "collation"),
        ("", &nested, "if true", "16"),
        ("product = 's3'", "transaction db:\n  db: delete from t", "", "transactions"),
        ("product = 'dynamodb'", "db: select n from t for update", "", "DynamoDB"),
        (
            "[dataset.d2]\nproduct = 'dynamodb'\ntables = 'create table u (id int primary key, a text unique)'",
            "d2: delete from u where id = 1",
            "",
            "unique",
        ),
    ];
    for (more, steps, at, advice) in cases {
        let (error, rest) = refused(&brief(more, steps, CONDITION));
        assert!(error.lines().next().unwrap().contains(advice) && rest.starts_with(at), "{error}: at {rest}");
    }
}

#[test]
fn the_place_is_right_in_every_form_of_string() {
    let forms = [
        r#""x = 'é\u00e9'\nreturn wrong""#,
        "\"\"\"\n  x = 1 # \\\"\n  return \\\n     wrong\"\"\"",
        "'''x = 1 # \\n\nreturn wrong'''",
        "\"\"\"\r\nx = 1\r\nreturn wrong\r\n\"\"\"",
    ];
    for steps in forms {
        let (error, rest) = refused(&format!("schema = 5\n[flow.f]\nsteps = {steps}\n"));
        assert!(rest.starts_with("wrong"), "{error}");
    }
}

#[test]
fn a_brief_with_a_broken_flow_is_read_and_its_promise_is_not_checked() {
    let found = super::promise(&brief("", "if n = :\n db: selec", CONDITION));
    assert_eq!(found, (dsbench::api::PromiseState::NotChecked, "flow.f.steps has an error".to_owned()));
}

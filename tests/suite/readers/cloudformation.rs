//! CloudFormation and SAM: functions, parameters, conditions and nested stacks.

use super::{read, read_for};
use crate::support::random::Dice;

const HEAD: &str = "Parameters:\n  Unset: {Type: String}\n  Five: {Type: Number, Default: 5}\n  \
    Stored: {Type: 'AWS::SSM::Parameter::Value<String>', Default: '7'}\nMappings: {By: {'5': {Time: 6}}}\n";

fn function(conditions: &str, timeout: &str) -> String {
    format!(
        "{HEAD}Conditions:\n  C: {conditions}\nResources:\n  F:\n    Type: AWS::Lambda::Function\n    Properties:\n      Timeout: {timeout}\n"
    )
}

#[test]
fn a_function_of_a_template_gives_its_value_or_leaves_the_field_open() {
    for (timeout, want) in [
        ("!Ref Five", "5s"),
        ("{Ref: Five}", "5s"),
        ("!Sub '${Five}0'", "50s"),
        ("!FindInMap [By, !Ref Five, Time]", "6s"),
        ("!Select [1, !Split [',', '8,9']]", "9s"),
        ("!Ref AWS::NoValue", "3s"),
        ("!Ref Unset", "open"),
        ("!Ref Stored", "open"),
        ("!ImportValue 12", "open"),
        ("!FindInMap [By, !Ref 'AWS::Region', Time]", "open"),
        ("'{{resolve:ssm:time}}'", "open"),
        ("!If [C, 1, 2]", "open"),
    ] {
        let text = function("!Not [!Condition C]", timeout);
        assert_eq!(read(&[("t.yaml", &text)]).value("service.f.time_limit"), want, "{timeout}");
    }
}

/// A condition with its value, if the known parameters decide it.
fn condition(dice: &mut Dice, depth: usize) -> (String, Option<bool>) {
    if depth == 0 {
        let (text, value) = *dice.pick(&[("Five, 5", Some(true)), ("Five, 6", Some(false)), ("Unset, 5", None)]);
        return (format!("!Equals [!Ref {text}]"), value);
    }
    let ((a, x), (b, y)) = (condition(dice, depth - 1), condition(dice, depth - 1));
    let either = |decides: bool| if x == Some(decides) || y == Some(decides) { Some(decides) } else { x.and(y) };
    match dice.below(3) {
        0 => (format!("!And [{a}, {b}]"), either(false)),
        1 => (format!("{{'Fn::Or': [{a}, {b}]}}"), either(true)),
        _ => (format!("!Not [{a}]"), x.map(|x| !x)),
    }
}

#[test]
fn a_random_condition_is_right_or_open() {
    let mut dice = Dice::new(11);
    for _ in 0..200 {
        let (text, value) = condition(&mut dice, 3);
        let found = read(&[("t.yaml", &function(&text, "!If [C, 1, 2]"))]);
        assert_eq!(
            found.value("service.f.time_limit"),
            value.map_or("open", |holds| if holds { "1s" } else { "2s" }),
            "{text}"
        );
    }
}

#[test]
fn parameters_come_from_the_files_of_the_environment() {
    let template = function("true", "!Ref Five");
    let config = "[dev.deploy.parameters]\nparameter_overrides = 'Five=7'\n[prod.deploy.parameters]\nparameter_overrides = 'Five=\"8\"'";
    let files = [("template.yaml", &*template), ("samconfig.toml", config)];
    read(&files).says("\"8s\" (samconfig.toml:4");
    read_for(Some("dev"), &files).has("service.f.time_limit = 7s");
    let set = r#"[{"ParameterKey": "Five", "ParameterValue": "9"}]"#;
    read(&[files[0], ("parameters.json", set)]).has("service.f.time_limit = 9s");
    read(&[files[0], ("dev.json", set)]).has("service.f.time_limit = open");
}

#[test]
fn a_remote_stack_is_named_and_a_resource_with_a_false_condition_does_not_exist() {
    let more = "  Db:\n    Type: AWS::RDS::DBInstance\n    Condition: C\n  Other:\n    Type: AWS::CloudFormation::Stack\n    \
                Properties: {TemplateURL: 'https://bucket.example/other.yaml'}\n";
    let found = read(&[("t.yaml", &(function("!Equals [a, b]", "4") + more))]);
    found.has("service.f.time_limit = 4s; dataset.db.product = absent").says("1 module at t.yaml:16");
}

#[test]
fn defaults_are_those_of_cloudformation() {
    let text = "Resources:\n  Db:\n    Type: AWS::RDS::DBInstance\n  Web:\n    Type: AWS::ECS::Service\n";
    read(&[("stack.template", text)]).has("dataset.db.backup.kind = pitr; service.web.replicas = 1");
}

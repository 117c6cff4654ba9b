//! The field tables as a JSON Schema (draft 2020-12), so that editors complete and validate a brief.

use serde_json::{Map, Value, json};

use super::Brief;
use super::record::{Field, Record, Ty};
use crate::collect::CollectVec;

/// The schema as pregenerated text. A test checks that it equals [`json_schema`].
pub const SCHEMA: &str = include_str!("../../../reference/brief.schema.json");

/// The file beside a brief in which editors look for the schema.
pub const SCHEMA_FILE: &str = "brief.schema.json";

/// The first line of a new brief, which points TOML editors to the schema. The path is relative, so that the folder can
/// be shared.
const DIRECTIVE: &str = "#:schema ./brief.schema.json\n";

/// The text of a new brief, with the line for editors.
pub fn with_directive(text: &str) -> String {
    if refers_to_schema(text) { text.to_owned() } else { format!("{DIRECTIVE}{text}") }
}

/// Whether editors look for the schema beside a brief.
pub fn refers_to_schema(text: &str) -> bool {
    text.starts_with(DIRECTIVE)
}

/// The schema of a brief.
pub fn json_schema() -> Value {
    let mut root = object(Brief::fields());
    if let Value::Object(map) = &mut root {
        let mut out = Map::new();
        out.insert("$schema".into(), json!("https://json-schema.org/draft/2020-12/schema"));
        out.insert("title".into(), json!("dsbench brief"));
        out.insert(
            "description".into(),
            json!("Decisions about the architecture of a distributed system. A missing field means that the value is not stated."),
        );
        out.append(map);
        let formula = json!({ "type": "string", "pattern": "^ *=", "examples": ["= daily_requests / 1 day x 2"] });
        out.insert("$defs".into(), json!({ "formula": formula }));
        out.insert("required".into(), json!(["schema", "brief"]));
        root = Value::Object(out);
    }
    root
}

fn object(fields: &'static [Field]) -> Value {
    let properties: Map<String, Value> = fields.iter().map(|f| (f.name.to_owned(), property(f))).collect();
    table([
        ("type", json!("object")),
        ("properties", Value::Object(properties)),
        ("additionalProperties", json!(false)),
    ])
}

/// Builds an object by moving its values; `json!` would copy them at each level of the schema.
fn table<const N: usize>(entries: [(&str, Value); N]) -> Value {
    Value::Object(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

fn property(field: &'static Field) -> Value {
    let mut schema = type_schema(&(field.ty)(), field);
    if let Value::Object(map) = &mut schema {
        let mut text = field.doc.trim().to_owned();
        if let Some(used) = field.when_unstated() {
            text = format!("{text} Default: {}.", used.trim_end_matches('.'));
        }
        map.insert("description".into(), json!(text.trim()));
        if let Some(default) = default_of(field) {
            map.insert("default".into(), default);
        }
    }
    schema
}

fn default_of(field: &Field) -> Option<Value> {
    let table: toml::Table = format!("v = {}", field.default).parse().ok()?;
    serde_json::to_value(table.get("v")?).ok()
}

/// The schema of a type, with a formula as another form of each number.
fn type_schema(ty: &Ty, field: &'static Field) -> Value {
    let schema = plain_schema(ty, field);
    if !matches!(ty, Ty::Int | Ty::Number | Ty::Quantity { .. }) || field.name == "schema" {
        return schema;
    }
    let mut forms = schema.get("anyOf").and_then(Value::as_array).cloned().unwrap_or_else(|| vec![schema]);
    forms.push(json!({ "$ref": "#/$defs/formula" }));
    table([("anyOf", Value::Array(forms))])
}

fn plain_schema(ty: &Ty, field: &'static Field) -> Value {
    match ty {
        Ty::Form { name: super::Values::ENTRY, example } => {
            json!({ "type": ["string", "number"], "examples": [example] })
        }
        Ty::Text => {
            let mut s = json!({ "type": "string" });
            bound(&mut s, "minLength", field.lo);
            bound(&mut s, "maxLength", field.hi);
            s
        }
        Ty::Int => numeric("integer", field),
        Ty::Number => numeric("number", field),
        Ty::Bool => json!({ "type": "boolean" }),
        Ty::Date => json!({ "type": "string", "format": "date" }),
        Ty::DateTime => json!({ "type": "string", "format": "date-time" }),
        Ty::Quantity { example, units, bare, .. } => {
            let units: Vec<String> =
                units.iter().filter(|u| !u.is_empty()).map(|u| u.replace('/', "\\/")).collect_vec();
            let text = json!({ "type": "string", "pattern": format!("^[-+0-9._eE]+ ?(k|M|G)?({})?$", units.join("|")), "examples": [example] });
            if *bare { json!({ "anyOf": [numeric("number", field), text] }) } else { text }
        }
        Ty::Words(words) => json!({ "enum": words }),
        Ty::Id(super::callee::CALLEES) => {
            json!({ "type": "string", "pattern": "^((service|dataset|cache|queue)\\.)?[a-z0-9][a-z0-9-]*$" })
        }
        Ty::Id(_) => json!({ "type": "string", "pattern": "^[a-z0-9][a-z0-9-]*$" }),
        Ty::Form { example, .. } => match format!("v = {example}").parse::<toml::Table>() {
            Ok(form) if form["v"].is_table() => json!({ "type": "object", "examples": [form["v"]] }),
            _ => json!({ "type": "string", "examples": [example] }),
        },
        Ty::List(inner) => table([("type", json!("array")), ("items", type_schema(inner, field))]),
        Ty::Either(a, b) => table([("anyOf", Value::Array(vec![type_schema(a, field), type_schema(b, field)]))]),
        Ty::Record(fields) => object(fields),
        Ty::Map(fields) => {
            let names =
                if field.name == "notes" { json!({}) } else { json!({ "pattern": "^[a-z0-9][a-z0-9-]{0,63}$" }) };
            table([("type", json!("object")), ("propertyNames", names), ("additionalProperties", object(fields))])
        }
        Ty::Shares(inner) => table([("type", json!("object")), ("additionalProperties", type_schema(inner, field))]),
    }
}

fn numeric(kind: &str, field: &Field) -> Value {
    let mut s = json!({ "type": kind });
    bound(&mut s, "minimum", field.lo);
    bound(&mut s, "maximum", field.hi);
    s
}

fn bound(schema: &mut Value, key: &str, value: f64) {
    if value.is_finite()
        && let Value::Object(map) = schema
    {
        map.insert(
            key.into(),
            if value.fract() == 0.0 && value.abs() < 1e15 { json!(value as i64) } else { json!(value) },
        );
    }
}

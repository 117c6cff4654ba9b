//! The parameters of tools as records. The input schema and the check of a call both follow from them.

use serde_json::{Map, Value, json};

use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::model::brief::reader::did_you_mean;
use crate::text::clip::clip;

/// The search for a similar name takes time in proportion to the length of a text.
const TEXT_BYTES: usize = 4_000;

pub(super) type Object = Map<String, Value>;

#[derive(Clone, Copy)]
pub(super) enum Kind {
    Text,
    /// A single text counts as a list of one.
    Texts,
    Count,
    Flag,
    Word(fn() -> Vec<&'static str>),
    Object,
    Objects,
}

pub(super) struct Parameter {
    pub name: &'static str,
    kind: Kind,
    pub required: bool,
    doc: &'static str,
}

pub(super) const fn required(name: &'static str, kind: Kind, doc: &'static str) -> Parameter {
    Parameter { name, kind, required: true, doc }
}

pub(super) const fn optional(name: &'static str, kind: Kind, doc: &'static str) -> Parameter {
    Parameter { name, kind, required: false, doc }
}

impl Kind {
    /// Uses no unions and no references, which some clients reject.
    fn schema(self) -> Value {
        match self {
            Self::Text => json!({ "type": "string" }),
            Self::Texts => json!({ "type": "array", "items": { "type": "string" } }),
            Self::Count => json!({ "type": "integer", "minimum": 0 }),
            Self::Flag => json!({ "type": "boolean" }),
            Self::Word(words) => json!({ "type": "string", "enum": words() }),
            Self::Object => json!({ "type": "object", "additionalProperties": true }),
            Self::Objects => json!({ "type": "array", "items": Self::Object.schema() }),
        }
    }

    /// Describes the expected value if `value` is not one.
    fn mismatch(self, value: &Value) -> Option<String> {
        let all = |is: fn(&Value) -> bool| value.as_array().is_some_and(|items| items.iter().all(is));
        let (fits, expected) = match self {
            Self::Text => (value.is_string(), "a string".to_owned()),
            Self::Texts => (value.is_string() || all(Value::is_string), "a list of strings".to_owned()),
            Self::Count => (value.is_u64(), "a whole number from 0".to_owned()),
            Self::Flag => (value.is_boolean(), "true or false".to_owned()),
            Self::Word(words) => {
                (value.as_str().is_some_and(|word| words().contains(&word)), format!("one of {}", words().join(", ")))
            }
            Self::Object => (value.is_object(), "an object".to_owned()),
            Self::Objects => (all(Value::is_object), "a list of objects".to_owned()),
        };
        (!fits).then_some(expected)
    }
}

pub(super) fn schema(parameters: &[Parameter]) -> Value {
    let property = |p: &Parameter| {
        let mut schema = p.kind.schema();
        schema["description"] = p.doc.into();
        (p.name.to_owned(), schema)
    };
    json!({
        "type": "object",
        "properties": parameters.iter().map(property).collect::<Object>(),
        "required": parameters.iter().filter(|p| p.required).map(|p| p.name).collect_vec(),
        "additionalProperties": false,
    })
}

/// Whether a value holds a key or a string that no name, path or field needs.
fn is_too_long(value: &Value) -> bool {
    match value {
        Value::String(text) => text.len() > TEXT_BYTES,
        Value::Array(items) => items.iter().any(is_too_long),
        Value::Object(keys) => keys.iter().any(|(key, inner)| key.len() > TEXT_BYTES || is_too_long(inner)),
        _ => false,
    }
}

/// Arguments that fit their parameters.
pub(super) struct Arguments(Object);

impl Arguments {
    /// Reports all wrong arguments at once. `null` counts as absent.
    pub fn read(parameters: &[Parameter], mut given: Object) -> Result<Self, Failure> {
        given.retain(|_, value| !value.is_null());
        let names = || parameters.iter().map(|p| p.name);
        let mut wrong = Vec::new();
        for (name, value) in &given {
            if name.len() > TEXT_BYTES || is_too_long(value) {
                wrong.push(format!("{}: found a text of more than {TEXT_BYTES} bytes", clip(name, 60)));
            } else if let Some(parameter) = parameters.iter().find(|p| p.name == name) {
                let found = || clip(&value.to_string(), 60);
                wrong.extend(
                    parameter.kind.mismatch(value).map(|what| format!("{name}: found {}, expected {what}", found())),
                );
            } else {
                let all = || format!("the arguments are {}", names().collect_vec().join(", "));
                wrong.push(format!("{name}: unknown argument; {}", did_you_mean(name, names()).unwrap_or_else(all)));
            }
        }
        let missing = parameters.iter().filter(|p| p.required && !given.contains_key(p.name));
        wrong.extend(missing.map(|p| format!("{} is missing. {}", p.name, p.doc)));
        if wrong.is_empty() { Ok(Self(given)) } else { Err(Failure::at(wrong)) }
    }

    pub fn text(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.as_str()
    }

    pub fn texts(&self, name: &str) -> Vec<String> {
        let single = self.text(name).into_iter();
        single.chain(self.list(name).iter().filter_map(Value::as_str)).map(Into::into).collect_vec()
    }

    pub fn count(&self, name: &str) -> Option<usize> {
        self.0.get(name)?.as_u64().map(|n| usize::try_from(n).unwrap_or(usize::MAX))
    }

    pub fn flag(&self, name: &str) -> Option<bool> {
        self.0.get(name)?.as_bool()
    }

    pub fn object(&self, name: &str) -> Option<&Object> {
        self.0.get(name)?.as_object()
    }

    pub fn list(&self, name: &str) -> &[Value] {
        self.0.get(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
    }

    /// The same arguments with one of them replaced, for a following call.
    pub fn with(&self, name: &str, value: impl Into<Value>) -> Value {
        let mut all = self.0.clone();
        all.insert(name.to_owned(), value.into());
        all.into()
    }
}

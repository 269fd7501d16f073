//! An OpenTelemetry span with generative AI attributes, from a console exporter or OTLP JSON.

use super::tool_calls::{content, objects};
use crate::read::json::{Node, Object, write_string};
use std::borrow::Cow;

/// The maximum nesting depth of a structured attribute that is converted to JSON.
const MAX_DEPTH: usize = 16;

pub(super) struct Span<'a> {
    object: Object<'a>,
    attributes: Attributes<'a>,
}

/// Attribute names and values. A structured value is JSON text.
struct Attributes<'a>(Vec<(Cow<'a, str>, Cow<'a, str>)>);

impl<'a> Attributes<'a> {
    fn of(owner: &Object<'a>) -> Self {
        if let Some(map) = owner.object("attributes") {
            let present = map.members().filter(|(_, value)| !value.is_null());
            return Attributes(present.map(|(key, value)| (key.to_owned().into(), content(value))).collect());
        }
        let pairs = objects(owner.get("attributes")).filter_map(|pair| {
            let json = any_value(&pair.object("value")?, MAX_DEPTH)?;
            Some((pair.value("key")?, content(Node::of(&json)?).into_owned().into()))
        });
        Attributes(pairs.collect())
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(key, value)| key == name && !value.is_empty()).map(|(_, value)| &**value)
    }
}

/// An OTLP `AnyValue` as plain JSON.
fn any_value(value: &Object<'_>, depth: usize) -> Option<String> {
    let depth = depth.checked_sub(1)?;
    let Some((kind, node)) = value.members().next() else { return Some("null".to_owned()) };
    let values = objects(node.object("").and_then(|it| it.get("values")));
    Some(match kind {
        "intValue" | "int_value" => node.scalar()?.parse::<i64>().ok()?.to_string(),
        "arrayValue" | "array_value" => {
            let items: Option<Vec<_>> = values.map(|it| any_value(&it, depth)).collect();
            format!("[{}]", items?.join(","))
        }
        "kvlistValue" | "kvlist_value" => {
            let members = values.map(|pair| {
                let mut key = String::new();
                write_string(&pair.value("key")?, &mut key);
                Some(format!("{key}:{}", any_value(&pair.object("value")?, depth)?))
            });
            format!("{{{}}}", members.collect::<Option<Vec<_>>>()?.join(","))
        }
        _ => node.span().to_owned(),
    })
}

impl<'a> Span<'a> {
    pub(super) fn read(object: &Object<'a>) -> Option<Self> {
        object.get("name")?;
        let attributes = Attributes::of(object);
        let is_gen_ai =
            attributes.0.iter().any(|(key, _)| key.starts_with("gen_ai.") || key.starts_with("ai.toolCall."));
        is_gen_ai.then(|| Span { object: object.clone(), attributes })
    }

    pub(super) fn node(&self) -> Node<'a> {
        self.object.node()
    }

    /// The first of these attributes that is set.
    pub(super) fn attribute(&self, names: &[&str]) -> Option<&str> {
        names.iter().find_map(|name| self.attributes.get(name))
    }

    /// The first of these fields of the span or its context.
    pub(super) fn field(&self, names: &[&str]) -> Option<Cow<'a, str>> {
        names
            .iter()
            .find_map(|name| self.object.value(name).or_else(|| self.object.object("context")?.value(name)))
    }

    pub(super) fn has_failed(&self) -> bool {
        // Tracing backends flatten the status into the span or its attributes.
        let status = self.object.object("status");
        let owner = status.as_ref().unwrap_or(&self.object);
        let code = ["status_code", "statusCode", "code", "status"].iter().find_map(|name| owner.value(name));
        let code = code.as_deref().or(self.attributes.get("otel.status_code"));
        matches!(code, Some("2" | "ERROR" | "Error" | "error" | "STATUS_CODE_ERROR"))
            || self.attributes.get("error.type").is_some()
    }

    /// The last recorded exception, or else the status description, or else the `error.type` attribute.
    pub(super) fn error(&self) -> Option<String> {
        let exceptions = objects(self.object.get("events")).filter_map(|event| {
            let attributes = Attributes::of(&event);
            let parts: Vec<_> =
                ["exception.type", "exception.message"].iter().filter_map(|it| attributes.get(it)).collect();
            (!parts.is_empty()).then(|| parts.join(": "))
        });
        let status = self
            .object
            .object("status")
            .and_then(|it| it.value("description").or_else(|| it.value("message")));
        exceptions
            .last()
            .or_else(|| status.as_deref().or(self.attributes.get("error.type")).map(str::to_owned))
    }
}

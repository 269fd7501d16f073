//! The steps and values of a run as Python or JavaScript source.

use codecheck::lifecycle::{Step, StepAction};
use regex_lite::{Captures, Regex};
use std::path::Path;
use std::sync::LazyLock;

/// A programming language that has an adapter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Syntax {
    /// The course's `Demo` class.
    Python,
    /// The page's three functions.
    JavaScript,
}

impl Syntax {
    /// The language of a file, by its extension.
    pub fn of(path: &str) -> Option<Self> {
        match Path::new(path).extension()?.to_str()? {
            "py" => Some(Self::Python),
            "js" | "mjs" | "cjs" | "ts" | "mts" | "cts" => Some(Self::JavaScript),
            _ => None,
        }
    }

    /// Converts JSON text token by token, because a run may depend on the order of keys.
    pub(super) fn literal(self, json: &str) -> String {
        static TOKEN: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r#""(?:[^"\\]|\\.)*"|true|false|null|[,:] ?"#).expect("it is valid"));
        let convert = |token: &Captures<'_>| match (self, &token[0]) {
            (Self::Python, "true") => "True".to_owned(),
            (Self::Python, "false") => "False".to_owned(),
            (Self::Python, "null") => "None".to_owned(),
            (_, separator @ ("," | ":")) => format!("{separator} "),
            (_, other) => other.to_owned(),
        };
        TOKEN.replace_all(json, convert).into_owned()
    }

    /// The expression that reads one of the protocol's fields, and its value as a literal.
    pub(super) fn field(self, name: &str, json: &str) -> (String, String) {
        let value = self.literal(json);
        match (self, name) {
            (Self::Python, "now") => ("demo.now".into(), value),
            (Self::Python, "supported") => {
                let set =
                    if value == "[]" { "set()".into() } else { value.replace('[', "{").replace(']', "}") };
                ("demo.supported_schemas".into(), set)
            }
            (Self::Python, "in_quarantine") => ("demo.record in demo.quarantine".into(), value),
            (Self::Python, "quarantine_added") => ("len(demo.quarantine) - entries".into(), value),
            (Self::Python, "shared_quarantine") => {
                ("demo.quarantine is module.Demo().quarantine".into(), value)
            }
            (Self::Python, "shared_record") => ("module.Demo().record is module.Demo().record".into(), value),
            (Self::Python, _) => (format!("demo.record.{name}"), value),
            (Self::JavaScript, "now" | "supported") => (format!("world.{name}"), value),
            (Self::JavaScript, _) => (format!("record.{name}"), value),
        }
    }

    /// A step as a statement.
    pub(super) fn step(self, step: &Step) -> String {
        let Some(edit) = &step.edit else { return self.action(&step.action) };
        let place =
            edit.path.iter().fold(self.field("body", "").0, |place, key| format!("{place}[{}]", quote(key)));
        match (&edit.value, self) {
            (Some(value), _) => format!("{place} = {}", self.literal(value)),
            (None, Self::Python) => format!("del {place}"),
            (None, Self::JavaScript) => format!("delete {place}"),
        }
    }

    /// An action as a call or an assignment.
    pub(super) fn action(self, action: &StepAction) -> String {
        let assign = |name, json: &str| {
            let (place, value) = self.field(name, json);
            format!("{place} = {value}")
        };
        match (self, action) {
            (Self::Python, StepAction::Create) => "Demo()".into(),
            (Self::Python, StepAction::ReceiveCycle) => "demo.receive_cycle()".into(),
            (Self::Python, StepAction::Consume) => "demo.consume()".into(),
            (Self::Python, StepAction::Redrive { approved, remediation_fixed, body }) => {
                let body = body.as_ref().map_or_default(|body| format!(", body={body}"));
                self.literal(&format!(
                    "demo.redrive(approved={approved}, remediation_fixed={remediation_fixed}{body})"
                ))
            }
            (Self::JavaScript, StepAction::Create) => "bodyHash(record.body)".into(),
            (Self::JavaScript, StepAction::ReceiveCycle) => "receiveCycle(record, world)".into(),
            (Self::JavaScript, StepAction::Consume) => "consume(record, world)".into(),
            (Self::JavaScript, StepAction::Redrive { approved, remediation_fixed, body }) => format!(
                "redrive(record, world, {{ approved: {approved}, remediation_fixed: {remediation_fixed}, body: {} }})",
                self.literal(body.as_deref().unwrap_or("null"))
            ),
            (_, StepAction::SetClock { now }) => assign("now", &now.to_string()),
            (_, StepAction::SetSupported { supported }) => assign("supported", &format!("{supported:?}")),
            (_, StepAction::SetUnknownEffect { unknown_effect }) => {
                assign("unknown_effect", &unknown_effect.to_string())
            }
            (_, StepAction::SetBody { body, .. }) => assign("body", body),
            (_, StepAction::SetOperationId { operation_id }) => assign("operation_id", &quote(operation_id)),
            (_, StepAction::SetState { state }) => assign("state", &quote(state)),
        }
    }
}

/// A string literal that is valid in JSON, Python and JavaScript.
pub(super) fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

//! Models Lambda functions that are invoked asynchronously, and so have no SQS queue of their own.

use super::template::{self, Literal};
use super::{Declaration, Editor, Function, Queue};
use crate::analysis::{AnswerKind, Measure};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::{Edit, Group, Patch, Remedy, Syntax};
use crate::input::source::{Sources, Span};
use crate::model::fact::Answers;
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};

/// Models one function. Lambda retries a failed event, then discards it unless there is a DLQ or an on-failure destination.
pub(super) fn model(
    function: &Function,
    spare_dlq: Option<&Queue>,
    editor: Option<&dyn Editor>,
    sources: &Sources,
    answers: &Answers,
) -> QueueModel {
    let tries = if function.retries.known() == Some(0) { 1 } else { 2 };
    let behavior =
        Behavior { is_pushed: true, tries, keeps_failures: function.keeps_failures, ..Behavior::default() };
    let span = function.group.as_ref().map_or(Span::DETACHED, |it| it.whole);
    let mut model = QueueModel::new(function.name.clone(), span, behavior);
    model.facts = vec![(SettingId::HandlerTimeout, function.timeout.clone())];
    if function.declaration == Declaration::Module {
        let ask = Ask::value(&format!("{}.dead_letter_config", function.name));
        match answers.truth(&ask.id) {
            Some(has_dlq) => model.behavior.keeps_failures = has_dlq,
            None => model.asks.push(Ask { kind: AnswerKind::Truth, ..ask }),
        }
    }
    let count = function.retries.known().map(|it| it + 1);
    model.measures = vec![(Hazard::EventDiscarded, Measure { attempts: count, ..Measure::default() })];
    let edits = match editor {
        Some(editor) => editor.add_function_dlq(function, spare_dlq),
        None => {
            function.group.as_ref().and_then(|it| add_dlq(function, spare_dlq, it, sources.text(it.file())))
        }
    };
    model.patches.extend(edits.and_then(|it| Patch::of(Remedy::KeepFailures, it, None)));
    model
}

/// The comment for a function's new DLQ. Lambda rejects a DLQ that the function lacks permission to send to.
pub(crate) const PERMISSION: &str = "The function's execution role needs sqs:SendMessage on this queue.";

/// The edits that give the function a DLQ, and that declare the queue unless there is an `existing` one.
fn add_dlq(function: &Function, existing: Option<&Queue>, group: &Group, text: &str) -> Option<Vec<Edit>> {
    match group.syntax {
        Syntax::Yaml | Syntax::Json => template_dlq(function, existing, group, text),
        Syntax::Terraform | Syntax::Assignment => None,
    }
}

/// A resource name that does not occur in the text yet.
pub(super) fn unused_name(base: &str, text: &str) -> Option<String> {
    let numbered = (2..100).map(|number| format!("{base}{number}"));
    std::iter::once(base.to_owned()).chain(numbered).find(|it| !text.contains(it))
}

fn template_dlq(
    function: &Function,
    existing: Option<&Queue>,
    group: &Group,
    text: &str,
) -> Option<Vec<Edit>> {
    let name =
        existing.map(|it| it.name.clone()).or_else(|| unused_name(&format!("{}Dlq", function.name), text))?;
    let target = ("TargetArn", Literal::Arn(&name));
    let (key, value) = match function.declaration {
        Declaration::Resource => ("DeadLetterConfig", vec![target]),
        Declaration::Sam => ("DeadLetterQueue", vec![("Type", Literal::Text("SQS")), target]),
        Declaration::Module | Declaration::Serverless => return None,
    };
    let mut edits = vec![template::set(group, text, key, Literal::Map(value))?];
    edits.extend(
        existing.is_none().then(|| template::add_dlq(group, text, &name, Vec::new(), Some(PERMISSION))),
    );
    Some(edits)
}

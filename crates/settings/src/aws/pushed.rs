//! Functions that are called and not waited for: their messages lie in no queue.

use super::{Declaration, Function, LONGEST_RETENTION};
use crate::analysis::Measure;
use crate::edit::{Edit, Group, Patch, Remedy, Syntax, indent, line_end};
use crate::model::QueueModel;
use crate::order::{Behavior, Hazard};
use crate::setting::SettingId;
use crate::source::{Sources, Span};

/// What fails is tried again a few times, and is then thrown away, unless the function has a place for it.
pub(super) fn model(function: &Function, sources: &Sources) -> QueueModel {
    let tries = if function.retries.known() == Some(0) { 1 } else { 2 };
    let behavior =
        Behavior { is_pushed: true, tries, has_letters: function.keeps_failures, ..Behavior::default() };
    let span = function.group.as_ref().map_or(Span::DETACHED, |it| it.whole);
    let mut model = QueueModel::new(function.name.clone(), span, behavior);
    model.facts = vec![(SettingId::HANDLER_TIMEOUT, function.timeout.clone())];
    let count = function.retries.known().map(|it| it + 1);
    model.measures = vec![(Hazard::EventDiscarded, Measure { attempts: count, ..Measure::default() })];
    let edits = function.group.as_ref().and_then(|it| add_dlq(function, it, sources.text(it.file())));
    model.patches.extend(edits.and_then(|it| Patch::of(Remedy::KeepFailures, it, None)));
    model
}

/// Lambda rejects a DLQ that the function may not send to.
const PERMISSION: &str = "The function's execution role needs sqs:SendMessage on this queue.";

/// A DLQ for the function, and the queue that it is.
fn add_dlq(function: &Function, group: &Group, text: &str) -> Option<Vec<Edit>> {
    match group.syntax {
        Syntax::Terraform => terraform_dlq(function, group, text),
        Syntax::Yaml | Syntax::Json => template_dlq(function, group, text),
        Syntax::Assignment => None,
    }
}

/// A resource name that does not occur in the text yet.
fn unused_name(base: &str, text: &str) -> Option<String> {
    let numbered = (2..100).map(|number| format!("{base}{number}"));
    std::iter::once(base.to_owned()).chain(numbered).find(|it| !text.contains(it))
}

fn terraform_dlq(function: &Function, group: &Group, text: &str) -> Option<Vec<Edit>> {
    let name = unused_name(&format!("{}_dlq", function.name.split('.').nth(1)?), text)?;
    let arn = format!("aws_sqs_queue.{name}.arn");
    let mut edits = if function.declaration == Declaration::Module {
        vec![
            group.set(text, "dead_letter_target_arn", &arn)?,
            group.set(text, "attach_dead_letter_policy", "true")?,
        ]
    } else {
        // A single-line block cannot contain another block.
        indent(text, group.whole.to - 1)?;
        vec![Edit::insert(
            group.whole.file,
            group.whole.to - 1,
            format!("\n  dead_letter_config {{\n    target_arn = {arn}\n  }}\n"),
        )]
    };
    let queue = format!(
        "\n\n# {PERMISSION}\nresource \"aws_sqs_queue\" \"{name}\" {{\n  message_retention_seconds = {LONGEST_RETENTION}\n}}"
    );
    edits.push(Edit::insert(group.whole.file, line_end(text, group.whole.to), queue));
    Some(edits)
}

/// Inserts before the function and before its first property, which is valid however their values end.
fn template_dlq(function: &Function, group: &Group, text: &str) -> Option<Vec<Edit>> {
    let name = unused_name(&format!("{}Dlq", function.name), text)?;
    let is_sam = function.declaration == Declaration::Sam;
    let key = if is_sam { "DeadLetterQueue" } else { "DeadLetterConfig" };
    if group.members.iter().any(|(it, ..)| it == key) {
        return None;
    }
    // Properties that a YAML alias brings in belong to another resource.
    let first = group.members.iter().map(|(_, at, _)| *at).find(|at| *at > group.whole.from)?;
    let gap = |at| indent(text, at).map_or_else(|| " ".to_owned(), |it| format!("\n{it}"));
    let (queue, property) = if group.syntax == Syntax::Json {
        let kind = if is_sam { r#""Type": "SQS", "# } else { "" };
        (
            format!(
                r#""{name}": {{ "Type": "AWS::SQS::Queue", "Metadata": {{ "Comment": "{PERMISSION}" }}, "Properties": {{ "MessageRetentionPeriod": {LONGEST_RETENTION} }} }},"#
            ),
            format!(r#""{key}": {{ {kind}"TargetArn": {{ "Fn::GetAtt": ["{name}", "Arn"] }} }},"#),
        )
    } else {
        let space = indent(text, group.whole.from)?;
        let kind = if is_sam { "Type: SQS, " } else { "" };
        let comma = if group.is_braced(text) { "," } else { "" };
        (
            format!(
                "{name}:\n{space}  # {PERMISSION}\n{space}  Type: AWS::SQS::Queue\n{space}  Properties: {{ MessageRetentionPeriod: {LONGEST_RETENTION} }}"
            ),
            format!("{key}: {{ {kind}TargetArn: !GetAtt {name}.Arn }}{comma}"),
        )
    };
    Some(vec![
        Edit::insert(group.whole.file, group.whole.from, queue + &gap(group.whole.from)),
        Edit::insert(group.whole.file, first, property + &gap(first)),
    ])
}

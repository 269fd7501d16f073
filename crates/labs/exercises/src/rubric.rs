//! The checklist of a decision note: compares each required field with the message's record. Free text is not graded.

use lifecycle::{NoteView, Session, StateName};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;

/// The fields of a decision note, as the learner typed them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub struct NoteForm {
    /// The message's operation ID.
    pub operation_id: String,
    /// The body's SHA-256, or at least its first eight hexadecimal digits.
    pub body_hash: String,
    /// The code of the hold reason.
    pub reason: String,
    /// The number of receives.
    pub receives: String,
    /// The schema versions that the failing consumer supported, such as `1` or `1, 2`.
    pub consumer: String,
    /// A description of the remediation.
    pub remediation: String,
    /// The person who made the decision.
    pub decided_by: String,
    /// The number of redrives left.
    pub redrives_left: String,
    /// Free-text remarks.
    pub remarks: String,
}

/// The requirement that a checklist item checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RubricName {
    /// The operation ID is correct.
    OperationId,
    /// The body's hash is correct.
    BodyHash,
    /// The hold reason is that of the first failing gate.
    Reason,
    /// The receive count is correct.
    Receives,
    /// The consumer's supported schema versions are correct.
    Consumer,
    /// A remediation is given.
    Remediation,
    /// The person who decided is named.
    DecidedBy,
    /// The number of redrives left is correct.
    RedrivesLeft,
    /// The note contains no body string value of three or more characters.
    NoBodyValue,
    /// The note names exactly the evidence that is still missing.
    Evidence,
}

impl RubricName {
    /// The stable code, as in JSON.
    pub fn code(self) -> &'static str {
        match self {
            RubricName::OperationId => "operation_id",
            RubricName::BodyHash => "body_hash",
            RubricName::Reason => "reason",
            RubricName::Receives => "receives",
            RubricName::Consumer => "consumer",
            RubricName::Remediation => "remediation",
            RubricName::DecidedBy => "decided_by",
            RubricName::RedrivesLeft => "redrives_left",
            RubricName::NoBodyValue => "no_body_value",
            RubricName::Evidence => "evidence",
        }
    }
}

/// The result for one checklist item.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RubricPoint {
    /// The requirement that was checked.
    pub name: RubricName,
    /// Whether the note meets the requirement.
    pub met: bool,
}

/// The minimum length of a hash prefix that identifies a body, in hexadecimal digits.
const HASH_DIGITS: usize = 8;

/// Checks a note against the decision's facts. Without a `form`, checks only the evidence. Without a `decision`, the note fails.
pub(crate) fn check_note(
    session: &Session,
    decision: Option<NoteView>,
    evidence: &str,
    form: Option<&NoteForm>,
) -> Vec<RubricPoint> {
    let Some(note) = decision else {
        return vec![RubricPoint { name: RubricName::Evidence, met: false }];
    };
    let mut points = match form {
        Some(form) => fields(&note, form, session.state().record.body.canonical()),
        None => Vec::new(),
    };
    points.push(RubricPoint { name: RubricName::Evidence, met: names_all(evidence, &note) });
    points
}

/// The first checklist item that fails even for a note filled in from the record; `None` if a learner can meet all of them.
pub(crate) fn unattainable_point(
    session: &Session,
    decision: Option<NoteView>,
    evidence: &str,
) -> Option<RubricName> {
    let form = decision.as_ref().map(|note| {
        let mut consumer = String::new();
        for version in note.receives.iter().take(1).flat_map(|receive| receive.supported.versions()) {
            let _ = write!(consumer, "{version},");
        }
        consumer.pop();
        NoteForm {
            operation_id: note.original_operation_id.clone(),
            body_hash: note.original_body_hash.to_string(),
            reason: note.evidence_needed.first().map_or("", |reason| reason.code()).into(),
            receives: format!("{}", note.receives.len()),
            consumer,
            remediation: "-".into(),
            decided_by: "-".into(),
            redrives_left: format!("{}", note.remaining.redrives),
            remarks: String::new(),
        }
    });
    check_note(session, decision, evidence, form.as_ref())
        .iter()
        .find(|point| !point.met)
        .map(|point| point.name)
}

fn fields(note: &NoteView, form: &NoteForm, body: &str) -> Vec<RubricPoint> {
    let hash = note.original_body_hash.to_string();
    let typed_hash = form.body_hash.trim().to_ascii_lowercase();
    let failed = note.receives.first().map(|receive| receive.supported.versions().collect::<Vec<_>>());
    let typed = [
        &form.operation_id,
        &form.body_hash,
        &form.reason,
        &form.receives,
        &form.consumer,
        &form.remediation,
        &form.decided_by,
        &form.redrives_left,
        &form.remarks,
    ];
    let has = |text: &str, value: &str| text.as_bytes().windows(value.len()).any(|it| it == value.as_bytes());
    let leaks = string_values(body).iter().any(|value| typed.iter().any(|text| has(text, value)));
    let points = [
        (RubricName::OperationId, form.operation_id.trim() == note.original_operation_id),
        (RubricName::BodyHash, typed_hash.len() >= HASH_DIGITS && hash.starts_with(&typed_hash)),
        (RubricName::Reason, is_reason(note, form.reason.trim())),
        (RubricName::Receives, number(&form.receives) == u32::try_from(note.receives.len()).ok()),
        (RubricName::Consumer, failed.is_some() && numbers(&form.consumer) == failed),
        (RubricName::Remediation, !form.remediation.trim().is_empty()),
        (RubricName::DecidedBy, !form.decided_by.trim().is_empty()),
        (RubricName::RedrivesLeft, number(&form.redrives_left) == Some(note.remaining.redrives)),
        (RubricName::NoBodyValue, !leaks),
    ];
    points.into_iter().map(|(name, met)| RubricPoint { name, met }).collect()
}

/// Whether this is the code of the first failing gate.
pub(crate) fn is_reason(note: &NoteView, code: &str) -> bool {
    note.decision != StateName::Redriven
        && note.evidence_needed.first().is_some_and(|reason| reason.code() == code)
}

fn number(text: &str) -> Option<u32> {
    text.trim().parse().ok()
}

fn numbers(text: &str) -> Option<Vec<u32>> {
    let bare = text.trim().trim_start_matches('{').trim_end_matches('}');
    let mut all = bare.split(',').map(number).collect::<Option<Vec<_>>>()?;
    all.sort_unstable();
    Some(all)
}

/// Whether `evidence` lists exactly the missing evidence, in any order.
fn names_all(evidence: &str, note: &NoteView) -> bool {
    let mut named: Vec<&str> = evidence.split('~').collect();
    let mut needed: Vec<&str> = note.evidence_needed.iter().map(|reason| reason.code()).collect();
    named.sort_unstable();
    needed.sort_unstable();
    named == needed
}

/// The string values in a canonical JSON body, without its keys. Skips strings under three characters, which match by chance.
fn string_values(canonical: &str) -> Vec<String> {
    let mut values = Vec::new();
    let mut rest = canonical;
    while let Some((_, inside)) = rest.split_once('"') {
        let mut escaped = false;
        let is_end = |letter| {
            let ends = letter == '"' && !escaped;
            escaped = letter == '\\' && !escaped;
            ends
        };
        let Some((text, after)) = inside.split_once(is_end) else { break };
        rest = after;
        if !rest.starts_with(':') && text.chars().count() > 2 {
            values.push(text.to_owned());
        }
    }
    values
}

#[cfg(test)]
mod tests {
    use super::string_values;

    #[test]
    fn finds_the_string_values_of_a_body_but_not_its_keys() {
        let body = r#"{"card":"4111 1111","list":["one","x",{"deep":"a\"b:"}],"n":12}"#;
        assert_eq!(string_values(body), ["4111 1111", "one", r#"a\"b:"#]);
    }
}

//! The checklist of a decision note: compares each field that the course requires with the record. Free text is not judged.

use lifecycle::{NoteView, Session, StateName};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;

/// What a learner writes into a note, field by field, as typed.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub struct NoteForm {
    /// Which operation.
    pub operation_id: String,
    /// Which body: its SHA-256, or at least the first eight digits.
    pub body_hash: String,
    /// Why it is held: a code.
    pub reason: String,
    /// How many receives.
    pub receives: String,
    /// Which schema versions the consumer supported that failed: `1`, `1, 2`.
    pub consumer: String,
    /// Which remediation.
    pub remediation: String,
    /// Who decides.
    pub decided_by: String,
    /// How many redrives are left.
    pub redrives_left: String,
    /// Anything else.
    pub remarks: String,
}

/// What a point of the checklist asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RubricName {
    /// The operation.
    OperationId,
    /// The body's hash.
    BodyHash,
    /// The code of the hold.
    Reason,
    /// How many receives there were.
    Receives,
    /// What the consumer supported.
    Consumer,
    /// A remediation.
    Remediation,
    /// Who decided.
    DecidedBy,
    /// How many redrives are left.
    RedrivesLeft,
    /// No value of the body stands in the note.
    NoBodyValue,
    /// The evidence that is still missing.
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

/// One point of the checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RubricPoint {
    /// Which.
    #[cfg_attr(doc, doc = "\nUpgrading from `3fad54b`: call `.code()` for the string.")]
    pub name: RubricName,
    /// Whether the note has it.
    pub met: bool,
}

/// The fewest digits of a hash that say which body it is.
const HASH_DIGITS: usize = 8;

/// The points of a note on the decision that a session stands on.
pub(crate) fn judge(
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

/// The first point that even a note with the record's own facts fails; `None` if a learner can get all of them.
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
    judge(session, decision, evidence, form.as_ref()).iter().find(|point| !point.met).map(|point| point.name)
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
    let leaks = values(body).iter().any(|value| typed.iter().any(|text| has(text, value)));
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

/// Whether exactly the evidence that is missing was named, in any order.
fn names_all(evidence: &str, note: &NoteView) -> bool {
    let mut named: Vec<&str> = evidence.split('~').collect();
    let mut needed: Vec<&str> = note.evidence_needed.iter().map(|reason| reason.code()).collect();
    named.sort_unstable();
    needed.sort_unstable();
    named == needed
}

/// The texts in a canonical body that are values, not names; those of one or two characters could be anywhere.
fn values(canonical: &str) -> Vec<String> {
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
    use super::values;

    #[test]
    fn the_values_of_a_body_are_found_and_its_names_are_not() {
        let body = r#"{"card":"4111 1111","list":["one","x",{"deep":"a\"b:"}],"n":12}"#;
        assert_eq!(values(body), ["4111 1111", "one", r#"a\"b:"#]);
    }
}

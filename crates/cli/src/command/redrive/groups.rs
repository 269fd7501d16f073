//! The questions that each group of messages gets for itself.

use super::Incident;
use super::facts::lacks_creation;
use super::terminal::{Answer, YES_NO_UNKNOWN};
use super::triage::{Triage, is_settled};
use crate::command::Error;
use canonical::BodyHash;
use intake::{Cause, Question, Reason, Row, Selector};
use lifecycle::Gate;
use serde_json::json;

/// A term, and how to tell that a message waits for it.
struct GroupQuestion {
    term: &'static str,
    applies: fn(&Row) -> bool,
    /// The term's values for yes, no and "I don't know". Without them, the answer is the value.
    values: Option<[Option<&'static str>; 3]>,
}

const STATEMENT: Option<[Option<&str>; 3]> = Some([Some("yes"), Some("no"), None]);

const QUESTIONS: [GroupQuestion; 6] = [
    GroupQuestion { term: "idempotent-consumer", applies: lacks_operation, values: STATEMENT },
    GroupQuestion {
        term: "independent-queues",
        applies: |row| !is_settled(row) && row.reason(Gate::Identity) == Some(Reason::IndependenceUnknown),
        values: STATEMENT,
    },
    GroupQuestion { term: "created", applies: lacks_creation, values: None },
    GroupQuestion {
        term: "redrives",
        applies: |row| {
            !is_settled(row) && row.reason(Gate::RedriveBudget) == Some(Reason::LedgerBelowTheEvidence)
        },
        values: None,
    },
    GroupQuestion {
        term: "effect",
        applies: |row| waits_for(row, Question::Effect),
        values: Some([Some("happened"), Some("none"), Some("unknown")]),
    },
    GroupQuestion { term: "fixed", applies: |row| waits_for(row, Question::Fix), values: STATEMENT },
];

fn lacks_operation(row: &Row) -> bool {
    matches!(
        row.reason(Gate::Identity),
        Some(Reason::IdNotChosen | Reason::IdNotThere | Reason::IdChangesOnRedrive)
    )
}

/// Whether the question is open, and no earlier one was left unanswered.
fn waits_for(row: &Row, question: Question) -> bool {
    let open = row.inquiry().open;
    open.contains(&question)
        && open.iter().all(|it| matches!(it, Question::Effect | Question::Fix | Question::Approval))
}

/// Names an answer by the messages that it covers, so that it is never replayed for others.
pub(super) fn answer_key(name: &str, numbers: impl Iterator<Item = u32>) -> String {
    format!("{name}:{}", BodyHash::of(&json!(numbers.collect::<Vec<_>>()).to_string()))
}

/// Limits a group's selector to these messages, if each has an operation ID.
fn narrowed(selector: &Selector, rows: &[&Row]) -> Option<Selector> {
    let mut conditions = json!(selector);
    conditions["operation_id"] = json!(rows.iter().map(|row| row.operation()).collect::<Option<Vec<_>>>()?);
    serde_json::from_value(conditions).ok()
}

impl Incident<'_> {
    /// Asks about the messages at these indexes, which `selector` selects, and says which of them stay held.
    pub(super) fn ask_group(
        &mut self,
        triage: &mut Triage<'_>,
        selector: &Selector,
        members: &[usize],
    ) -> Result<(), Error> {
        for GroupQuestion { term, applies, values } in QUESTIONS {
            let rows: Vec<_> =
                members.iter().map(|at| &triage.analysis.rows()[*at]).filter(|it| applies(it)).collect();
            if rows.is_empty() {
                continue;
            }
            let key = answer_key(term, rows.iter().map(|row| row.place().number));
            let question = self.text(&format!("terms.{term}.group_question"), &[("count", &rows.len())]);
            // A time or a count would make the group's other messages look older, or redriven.
            let own =
                (values.is_none() && rows.len() < members.len()).then(|| narrowed(selector, &rows)).flatten();
            let selector = own.as_ref().unwrap_or(selector);
            let value = match (self.recall(&key, &question)?, values) {
                (Some(saved), None) => Some(saved).filter(|it| it != Answer::Unknown.id()),
                (None, None) => {
                    self.print_question(&question)?;
                    let value = self.read_term(triage, Some(selector), term)?;
                    self.remember(&key, value.as_deref().unwrap_or(Answer::Unknown.id()))?;
                    value
                }
                (saved, Some([yes, no, unknown])) => {
                    let answer = match saved.as_deref().and_then(Answer::parse) {
                        Some(answer) => answer,
                        None => self.choose(&question, YES_NO_UNKNOWN)?,
                    };
                    self.remember(&key, answer.id())?;
                    match answer {
                        Answer::Yes => yes,
                        Answer::No => no,
                        _ => self.say(&format!("terms.{term}.evidence"), &[]).map(|()| unknown)?,
                    }
                    .map(str::to_owned)
                }
            };
            triage.state(Some(selector), term, value.as_deref()).map_err(|error| self.invalid(&error))?;
        }
        Ok(())
    }
}

/// Whether only the approval is missing.
pub(super) fn is_ready(row: &Row) -> bool {
    row.cause() == Cause::AwaitingApproval
}

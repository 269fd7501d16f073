//! The questions that each group of messages gets for itself.

use super::Incident;
use super::facts::lacks_creation;
use super::lost_rows::LostRows;
use super::part::Part;
use super::terminal::{Answer, BACK, REPLAY, Wording};
use super::triage::{Triage, is_settled};
use crate::command::Error;
use canonical::BodyHash;
use lifecycle::Gate;
use serde_json::json;
use std::collections::BTreeSet;
use triage::{Cause, Differences, Question, Reason, Row, Selector, WANTED_AFTER_EXPIRY};

/// A question for a group: the triage term that it sets, and a test for the messages that need it.
struct GroupQuestion {
    term: &'static str,
    applies: fn(&Row) -> bool,
    /// The term's values for yes, no and "I don't know". Without them, the answer is the value.
    values: Option<[Option<&'static str>; 3]>,
    /// The questions about messages that may have copies say in each choice what it does.
    wording: Wording,
}

const STATEMENT: Option<[Option<&str>; 3]> = Some([Some("yes"), Some("no"), None]);

/// Whether a body that the ledger has under another ID is a different operation. Yes states its own redrive count.
pub(super) const SAME_BODY: &str = "same-body";

const QUESTIONS: [GroupQuestion; 8] = [
    GroupQuestion {
        term: "idempotent-consumer",
        applies: lacks_operation,
        values: STATEMENT,
        wording: Wording::SendIfYes,
    },
    GroupQuestion {
        term: "independent-queues",
        applies: |row| !is_settled(row) && row.reason(Gate::Identity) == Some(Reason::IndependenceUnknown),
        values: STATEMENT,
        wording: Wording::SendIfYes,
    },
    GroupQuestion {
        term: SAME_BODY,
        applies: |row| !is_settled(row) && row.reason(Gate::RedriveBudget) == Some(Reason::LedgerSameBody),
        values: Some([Some("0"), None, None]),
        wording: Wording::SendIfYes,
    },
    GroupQuestion { term: "created", applies: lacks_creation, values: None, wording: Wording::Plain },
    GroupQuestion {
        term: WANTED_AFTER_EXPIRY,
        applies: has_expired,
        values: STATEMENT,
        wording: Wording::SendIfYes,
    },
    GroupQuestion {
        term: "redrives",
        applies: |row| {
            !is_settled(row) && row.reason(Gate::RedriveBudget) == Some(Reason::LedgerBelowTheEvidence)
        },
        values: None,
        wording: Wording::Plain,
    },
    GroupQuestion {
        term: "effect",
        applies: |row| waits_for(row, Question::Effect),
        values: Some([Some("happened"), Some("none"), Some("unknown")]),
        wording: Wording::Plain,
    },
    GroupQuestion {
        term: "fixed",
        applies: |row| waits_for(row, Question::Fix),
        values: STATEMENT,
        wording: Wording::Plain,
    },
];

pub(super) fn lacks_operation(row: &Row) -> bool {
    matches!(
        row.reason(Gate::Identity),
        Some(Reason::IdNotChosen | Reason::IdNotThere | Reason::IdChangesOnRedrive)
    ) && row.reason(Gate::RedriveBudget) != Some(Reason::BudgetUsedUp)
}

fn has_expired(row: &Row) -> bool {
    row.inquiry().open.contains(&Question::Expiration)
}

/// The shortest and the longest RabbitMQ expiration of the part's messages that have expired, in milliseconds.
fn expired_ttls(triage: &Triage<'_>, part: &Part) -> String {
    let expired = part.members.iter().filter(|at| has_expired(&triage.analysis.rows()[**at]));
    let ttls: BTreeSet<u64> =
        expired.filter_map(|at| triage.analysis.message(*at)?.message.expiration()?.milliseconds).collect();
    match ttls.first().zip(ttls.last()) {
        Some((shortest, longest)) if shortest < longest => format!("{shortest} – {longest}"),
        Some((only, _)) => only.to_string(),
        None => "?".to_owned(),
    }
}

/// Whether the question is open, and no earlier one was left unanswered.
fn waits_for(row: &Row, question: Question) -> bool {
    let open = row.inquiry().open;
    open.contains(&question)
        && open.iter().all(|it| {
            matches!(it, Question::Effect | Question::Unmatched | Question::Fix | Question::Approval)
        })
}

/// Names an answer by the messages that it covers, so that it is never replayed for others.
pub(super) fn answer_key(name: &str, numbers: impl Iterator<Item = u32>) -> String {
    format!("{name}:{}", BodyHash::of(&json!(numbers.collect::<Vec<_>>()).to_string()))
}

/// Limits a group's selector to these messages, if each has an operation ID.
pub(super) fn narrowed(selector: &Selector, rows: &[&Row]) -> Option<Selector> {
    let mut conditions = json!(selector);
    conditions["operation_id"] = json!(rows.iter().map(|row| row.operation()).collect::<Option<Vec<_>>>()?);
    serde_json::from_value(conditions).ok()
}

impl Incident<'_> {
    /// Shows a part's contents and asks its questions. `place` is its position among all parts. The question about the side
    /// effect also covers the held `copies` at these indexes.
    pub(super) fn ask_part(
        &mut self,
        triage: &mut Triage<'_>,
        part: &Part,
        place: (usize, usize),
        copies: &BTreeSet<usize>,
    ) -> Result<(), Error> {
        let Some(selector) = &part.rule else {
            self.show_part(triage, part, place)?;
            return self.say("no_selector", &[]);
        };
        if let Some(file) = &triage.unmatched_file {
            self.show_part(triage, part, place)?;
            return self.say("unmatched.held", &[("file", &self.context.options.display(file))]);
        }
        let is_in_part = |lost: &&LostRows| part.members.iter().any(|at| lost.members.contains(at));
        if let Some(LostRows { file, path, .. }) = triage.lost_rows.iter().find(is_in_part) {
            self.show_part(triage, part, place)?;
            let [file, path] = [file, path].map(|it| self.context.options.display(it));
            return self.say("lost_rows", &[("file", &file), ("path", &path)]);
        }
        let (mut differences, mut keys) = (None, Vec::new());
        for GroupQuestion { term, applies, values, wording } in QUESTIONS {
            let row = |at: &usize| &triage.analysis.rows()[*at];
            let is_asked = |at: &&usize| applies(row(at)) || term == "effect" && copies.contains(at);
            let rows: Vec<_> = part.members.iter().filter(is_asked).map(row).collect();
            if rows.is_empty() {
                continue;
            }
            let differences = match &differences {
                Some(shown) => shown,
                None => differences.insert(self.show_part(triage, part, place)?),
            };
            let mut key = answer_key(term, rows.iter().map(|row| row.place().number));
            // An evidence file can change before a resume, and the answer covers only the outcome that was shown.
            if term == "effect" && !triage.options.joins.is_empty() {
                key = format!("{key}:{}", BodyHash::of(&json!(selector).to_string()));
            }
            let ttls = if term == WANTED_AFTER_EXPIRY { expired_ttls(triage, part) } else { String::new() };
            let question = self
                .text(&format!("terms.{term}.group_question"), &[("count", &rows.len()), ("ttls", &ttls)]);
            // A time or a count would make the group's other messages look older, or redriven.
            let is_own = term == SAME_BODY || values.is_none() && rows.len() < part.members.len();
            let own = is_own.then(|| narrowed(selector, &rows)).flatten();
            let selector = own.as_ref().unwrap_or(selector);
            let mut value = match (self.recall(&key, &question)?, values) {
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
                        None => self.ask_or_split(&question, wording, triage, part, differences, &keys)?,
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
            keys.push(key);
            let term = if term == SAME_BODY {
                value = value.map(|zero| triage.options.terms.get("redrives").map_or(zero, str::to_owned));
                "redrives"
            } else {
                term
            };
            triage.state(Some(selector), term, value.as_deref()).map_err(|error| self.invalid(&error))?;
        }
        Ok(())
    }

    /// Asks until the answer is yes, no or "I don't know". A split drops the part's answers so far, which have these `keys`.
    fn ask_or_split(
        &mut self,
        question: &str,
        wording: Wording,
        triage: &Triage<'_>,
        part: &Part,
        differences: &Differences,
        keys: &[String],
    ) -> Result<Answer, Error> {
        let choices = self.with_back(&[Answer::Yes, Answer::No, Answer::Unknown, Answer::Samples]);
        let mut hint = self.labels(&choices, wording);
        if !differences.fields.is_empty() {
            hint = self.text("part.split", &[("choices", &hint)]);
        }
        self.print_question(question)?;
        loop {
            let line = self.read(&hint)?;
            let field = line.parse::<usize>().ok().and_then(|it| differences.fields.get(it.checked_sub(1)?));
            match (Answer::parse(&line).filter(|it| choices.contains(it)), field) {
                (Some(Answer::Samples), _) => {
                    self.show_samples(triage, part, differences)?;
                    self.print_question(question)?;
                }
                (Some(Answer::Back), _) => return Err(Error::new(BACK, "")),
                (Some(answer), _) => return Ok(answer),
                (None, Some(field)) if self.split(triage, part, &field.path, true).len() > 1 => {
                    self.folder.state.forget(|key| keys.contains(key));
                    self.remember(&part.split_key(triage, true), &field.path)?;
                    return Err(Error::new(REPLAY, ""));
                }
                (None, Some(_)) => self.say("part.cannot_split", &[])?,
                (None, None) => self.say("not_an_answer", &[])?,
            }
        }
    }
}

/// Whether only the approval is missing.
pub(super) fn is_ready(row: &Row) -> bool {
    row.cause() == Cause::AwaitingApproval
}

//! Asks whether the messages that may be copies of each other are one operation.

use super::Incident;
use super::groups::{SAME_BODY, answer_key, narrowed};
use super::operation::has_conflict;
use super::terminal::{Answer, Wording, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::Error;
use lifecycle::Gate;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use triage::{EqualPayloads, HOLD_COPIES, Likeness, NOT_COPIES, ONE_PER_PAYLOAD, Reason, Row, Selector};

/// The name of the answer about one set. That about several has the name that earlier releases saved.
const ONE_SET: &str = "one-operation";

impl Incident<'_> {
    pub(super) fn ask_copies(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let (rows, answers) = (triage.analysis.rows(), &self.folder.state.answers);
        let mut sets = triage.analysis.equal_payloads().to_vec();
        // An earlier release asked each group about the bodies that the ledger has.
        let has_answer = |name: &str| answers.keys().any(|key| key.starts_with(name));
        if has_answer(SAME_BODY) && !has_answer(ONE_PER_PAYLOAD) {
            sets.retain(|set| set.rows.len() > 1 || !has_same_body(&rows[set.rows[0]]));
        }
        let different = if sets.is_empty() { Vec::new() } else { self.ask_sets(&sets, triage)? };
        // A set that got no question here was answered by its group.
        let sends_a_set = !different.is_empty() || sets.len() < triage.analysis.equal_payloads().len();
        self.state_answers(&different, triage).map_err(|error| self.invalid(&error))?;
        self.state_hold_copies(sends_a_set, triage).map_err(|error| self.invalid(&error))
    }

    /// Returns the sets that are different operations.
    fn ask_sets<'s>(
        &mut self,
        sets: &'s [EqualPayloads],
        triage: &mut Triage<'_>,
    ) -> Result<Vec<&'s EqualPayloads>, Error> {
        let identical = identical_sets(triage).map_err(|error| self.invalid(&error))?;
        let is_identical = |set: &&EqualPayloads| {
            identical
                .binary_search_by_key(&set.rows[0], |it| it.rows[0])
                .is_ok_and(|at| identical[at].rows == set.rows && identical[at].redriven == set.redriven)
        };
        // An earlier release asked only about identical payloads, and its answer covers no others.
        let (asked, others): (Vec<_>, Vec<_>) = sets.iter().partition(is_identical);
        let are_identical = others.is_empty();
        let is_answered = self.folder.state.answers.contains_key(&key(ONE_PER_PAYLOAD, &asked, triage));
        let mut answers = Vec::new();
        for sets in if is_answered { [asked, others] } else { [sets.iter().collect(), Vec::new()] } {
            let answer = if sets.is_empty() { Answer::No } else { self.ask_about(&sets, None, triage)? };
            for (set, position) in sets.iter().zip(1..) {
                let place = (answer == Answer::Each).then_some((position, sets.len()));
                answers.push((
                    *set,
                    if place.is_some() { self.ask_about(&[set], place, triage)? } else { answer },
                ));
            }
        }
        let (different, held): (Vec<_>, Vec<_>) = answers.into_iter().partition(|it| it.1 == Answer::No);
        let progress = &mut self.folder.progress;
        progress.holds_copies = !held.is_empty();
        progress.holds_similar = progress.holds_copies && !(are_identical && different.is_empty());
        if !held.is_empty() {
            self.say("copies.held", &[])?;
            if held.iter().any(|(set, _)| triage.analysis.rows()[set.rows[0]].is_fifo()) {
                self.say("copies.fifo", &[])?;
            }
        }
        Ok(different.into_iter().map(|(set, _)| set).collect())
    }

    /// The terms keep the answers, so that they also hold when a script uses the terms file.
    fn state_answers(
        &self,
        different: &[&EqualPayloads],
        triage: &mut Triage<'_>,
    ) -> Result<(), triage::Error> {
        let progress = &self.folder.progress;
        let members = || different.iter().flat_map(|set| &set.rows);
        let rows = members().map(|at| &triage.analysis.rows()[*at]);
        let rows: Vec<_> = rows.filter(|row| has_same_body(row)).collect();
        if let Some(own) = narrowed(&Selector::default(), &rows).filter(|_| !rows.is_empty()) {
            let count = triage.options.terms.get("redrives").unwrap_or("0").to_owned();
            triage.state(Some(&own), "redrives", Some(&count))?;
        }
        if progress.holds_similar && !different.is_empty() {
            let messages = members().filter_map(|at| Some(triage.analysis.message(*at)?.message));
            let names: BTreeSet<_> = messages.filter_map(|it| Some(Likeness::of(&it)?.name(&it))).collect();
            triage.state(None, NOT_COPIES, Some(&Vec::from_iter(names).join(",")))?;
        }
        if progress.holds_copies && !progress.holds_similar {
            triage.state(None, ONE_PER_PAYLOAD, Some("yes"))?;
        }
        Ok(())
    }

    /// Only an answer makes the term false. Without one, triage's default holds the copies that a later export has.
    fn state_hold_copies(&self, sends_a_set: bool, triage: &mut Triage<'_>) -> Result<(), triage::Error> {
        let value =
            if self.folder.progress.holds_similar { Some("yes") } else { sends_a_set.then_some("no") };
        triage.state(None, HOLD_COPIES, value)
    }

    /// `place` is the position of a set that is asked about alone, and the number of sets.
    fn ask_about(
        &mut self,
        sets: &[&EqualPayloads],
        place: Option<(usize, usize)>,
        triage: &Triage<'_>,
    ) -> Result<Answer, Error> {
        self.start_section();
        self.print("")?;
        let example = example_of(sets);
        let (name, question) = if let Some((position, count)) = place {
            self.say(
                "copies.set",
                &[("position", &position), ("count", &count), ("size", &example.rows.len())],
            )?;
            (ONE_SET, self.text("copies.set_question", &[]))
        } else {
            self.say("copies.found", &[("count", &sets.len())])?;
            self.say("copies.size", &[("size", &example.rows.len())])?;
            (ONE_PER_PAYLOAD, self.text("copies.question", &[]))
        };
        self.show_set(example, triage)?;
        if sets.iter().any(|set| can_be_partly_copies(set)) {
            self.say("copies.only_some", &[])?;
        }
        let key = key(name, sets, triage);
        let choices: Vec<_> =
            YES_NO_UNKNOWN.iter().copied().chain((sets.len() > 1).then_some(Answer::Each)).collect();
        let mut rows = sets.iter().flat_map(|set| &set.rows).map(|at| &triage.analysis.rows()[*at]);
        let wording =
            if rows.any(has_conflict) { Wording::HoldIfYesWithConflict } else { Wording::HoldIfYes };
        self.choose_once(&key, &question, &choices, wording)
    }
}

/// No would also release the copies that an earlier round held, so a set of those comes first. Then the largest does.
fn example_of<'s>(sets: &[&'s EqualPayloads]) -> &'s EqualPayloads {
    sets.iter().min_by_key(|set| (set.redriven.is_none(), Reverse(set.rows.len()))).unwrap_or(&sets[0])
}

/// Whether the set has more than two messages, counting one that was sent. Neither Yes nor No may then be right.
fn can_be_partly_copies(set: &EqualPayloads) -> bool {
    set.rows.len() + usize::from(set.redriven.is_some()) > 2
}

fn key(name: &str, sets: &[&EqualPayloads], triage: &Triage<'_>) -> String {
    answer_key(
        name,
        sets.iter().flat_map(|set| &set.rows).map(|at| triage.analysis.rows()[*at].place().number),
    )
}

/// The sets that the term `one-per-payload` would hold.
fn identical_sets(triage: &mut Triage<'_>) -> Result<Vec<EqualPayloads>, triage::Error> {
    triage.state(None, ONE_PER_PAYLOAD, Some("yes"))?;
    let sets = triage.analysis.held_sets().to_vec();
    triage.state(None, ONE_PER_PAYLOAD, None).map(|()| sets)
}

/// Whether triage holds the message until it is stated to be another operation than the one in the ledger.
fn has_same_body(row: &Row) -> bool {
    row.reason(Gate::RedriveBudget) == Some(Reason::LedgerSameBody)
}

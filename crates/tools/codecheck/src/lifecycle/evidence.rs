//! What the replays prove. The search joins single calls into runs; only a run on one set of objects is known to be real.

use super::graph::{Edge, Graph};
use super::invariants::Transition;
use super::protocol::{self, Objects, Reply};
use super::ranking::Rank;
use super::replay::Replay;
use super::report::{CheckError, Counterexample, ErrorCode, Invariant, Note};
use super::{counterexample, course};
use std::collections::BTreeSet;

/// The results of the replays so far.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    /// The edges whose shortest run was replayed with the same replies.
    pub(super) confirmed: BTreeSet<usize>,
    /// For each invariant, the shortest run that breaks it with a reply that the search did not get.
    pub(super) broken: [Option<Counterexample>; Invariant::ALL.len()],
    /// The shortest such run that only differs from the course.
    pub(super) difference: Option<Counterexample>,
    /// The first reply on kept objects that was not the search's.
    pub(super) hidden_state: Option<CheckError>,
    /// Whether the current run has left its planned path, so that its remaining replies mean nothing.
    pub(super) diverged: bool,
}

impl Evidence {
    /// Compares a reply with the search's. Fails if the code is nondeterministic.
    pub(super) fn record(
        &mut self,
        graph: &Graph,
        rerun: &Replay,
        reply: &Reply,
    ) -> Result<(), Box<CheckError>> {
        let Edge { node, call, reply: first, .. } = &graph.edges[rerun.edge];
        self.diverged &= rerun.objects != Objects::New;
        if self.diverged {
            return Ok(());
        }
        if first.agrees_with(reply) {
            let steps = rerun.history.as_ref().map_or(0, Vec::len);
            if rerun.objects != Objects::Edited && steps == graph.path(*node).len() {
                self.confirmed.insert(rerun.edge);
            }
            return Ok(());
        }

        let state = &graph.nodes[*node].state;
        let message = &graph.messages[state.message];
        let changes = course::differences(&first.outcome, reply, state, message);
        let detail = changes.first().map(|it| format!("{}: {} ≠ {}", it.field, it.expected, it.actual));
        let error = |code| protocol::error(code, detail.as_deref().unwrap_or_default(), None);
        let Some(history) = &rerun.history else { return Err(error(ErrorCode::Nondeterministic)) };

        self.diverged = true;
        let mut run = counterexample::build(graph, history, *node, *call, Some(reply), rerun.objects);
        self.hidden_state
            .get_or_insert_with(|| CheckError { run: Some(run.clone()), ..*error(ErrorCode::HiddenState) });
        let is_edited = run.steps.iter().any(|step| step.edit.is_some());
        run.note.get_or_insert(if is_edited { Note::EditedInPlace } else { Note::EarlierCall });

        let actual = &reply.outcome;
        let expected = course::expected(state, *call, message, Some(actual));
        let transition = Transition { message, from: state, call: *call, actual, expected: &expected };
        let mut broken = false;
        for (shortest, holds) in self.broken.iter_mut().zip(transition.evaluate()) {
            if holds == Some(false) {
                keep_shorter(shortest, &run);
                broken = true;
            }
        }
        if !broken && !course::differences(&expected, reply, state, message).is_empty() {
            keep_shorter(&mut self.difference, &run);
        }
        Ok(())
    }
}

fn keep_shorter(shortest: &mut Option<Counterexample>, run: &Counterexample) {
    if shortest.as_ref().is_none_or(|shortest| Rank::of(run) < Rank::of(shortest)) {
        *shortest = Some(run.clone());
    }
}

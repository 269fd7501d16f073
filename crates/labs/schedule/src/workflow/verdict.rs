//! Verdicts: compares the side effects that happened with the progress that the process recorded.

use super::link_codec::Session;
use super::points::points;
use super::process::{DONE, Task, UNDONE};
use super::run::{Action, Answer, Workflow};
use super::variant::{Claim, Variant};
use super::world::{Move, State, Which};
use machine::{HistoryFull, LinkFault, Machine as _};
use serde::Serialize;

/// The outcome of a run, ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The run is not finished, and nothing has gone wrong so far.
    Running,
    /// The funds were reserved and paid and the customer was notified, once each, with no compensation.
    DoneOnce,
    /// Nothing was paid. Any reserved funds were released and the customer was declined, once each.
    Compensated,
    /// The run cannot finish until an operator fixes the code or the row. A stale marker or a mismatched history blocks every
    /// worker, however many start and however much time passes. An engine may still record a signature, but no worker completes a
    /// step.
    Stuck,
    /// The run ended neither complete nor fully compensated: for example paid but declined, or with funds reserved forever.
    HalfDone,
    /// Duplicated: a side effect happened more than once.
    Doubled,
}

/// An upper bound on the number of actions in a run of the loan. It also stops a custom process that loops forever.
pub(super) const MAX_ACTIONS: usize = 256;

impl Workflow {
    /// The verdict of a run.
    pub fn verdict(&self, state: &State) -> Verdict {
        let [reserved, paid, told, released, declined] = state.outside.times;
        let is_idle = state.volatile.is_idle();
        if state.outside.times.iter().any(|times| *times > 1) {
            return Verdict::Doubled;
        }
        if self.is_stuck(state) {
            return Verdict::Stuck;
        }
        match state.durable.place {
            DONE | UNDONE if !is_idle => Verdict::Running,
            DONE if [reserved, paid, told, released, declined] == [1, 1, 1, 0, 0] => Verdict::DoneOnce,
            UNDONE if [paid, told, declined] == [0, 0, 1] && reserved == released => Verdict::Compensated,
            DONE | UNDONE => Verdict::HalfDone,
            _ => Verdict::Running,
        }
    }

    /// Whether the process cannot continue without a manual fix.
    pub(super) fn is_stuck(&self, state: &State) -> bool {
        let is_marked =
            self.variant.claim == Claim::Mark { is_reaped: false } && state.durable.claimed_by.is_some();
        state.volatile.is_idle() && (state.durable.is_unfit || is_marked)
    }

    /// Whether the run has finished or is stuck, with no worker active.
    pub(super) fn is_over(&self, state: &State) -> bool {
        let has_ended = matches!(state.durable.place, DONE | UNDONE) && state.volatile.is_idle();
        has_ended || self.is_stuck(state)
    }

    /// The next action of a fault-free schedule and the state after it, or `None` if the run is over or no such action is
    /// possible. In priority order: an active worker continues, `reply` happens (the signature or the timer), a worker starts,
    /// and time passes.
    pub(super) fn fair(&self, state: &State, reply: Action) -> Option<(Action, State)> {
        if self.is_over(state) {
            return None;
        }
        let [first, second] = Which::BOTH.map(Action::Step);
        [first, second, reply, Action::Poll, Action::Lapse].into_iter().find_map(|action| {
            let (next, answer) = self.step(state, &action, &mut |_| ());
            (!matches!(answer, Answer::Refused(_))).then_some((action, next))
        })
    }

    /// The final state that `state` leads to if there are no more faults and the customer signs.
    pub fn end(&self, state: &State) -> State {
        let mut end = *state;
        for _ in 0..MAX_ACTIONS {
            let Some((_, next)) = self.fair(&end, Action::Sign) else { break };
            end = next;
        }
        end
    }
}

/// Runs to the end with no more faults, and with the customer signing. If the run is already over, returns a poll's rejection.
///
/// # Errors
/// The history is full. Actions already applied are kept.
pub fn finish(session: &mut Session) -> Result<Answer, HistoryFull> {
    let next = |lab: &Workflow, state: &State| lab.fair(state, Action::Sign).map(|(action, _)| action);
    match session.act_while(MAX_ACTIONS, next)? {
        Some(answer) => Ok(answer),
        None => Ok(session.act(&Action::Poll)?.answer),
    }
}

/// Opens a link and jumps to just after its first crash, so that the consequences can be stepped through. If there is no crash,
/// jumps to the initial state.
///
/// # Errors
/// The link is invalid. The session is unchanged.
pub fn open_at_crash(session: &mut Session, link: &str) -> Result<(), LinkFault> {
    session.open(link)?;
    let history = session.history();
    let crash = history.moments().find(|(id, _)| history.action(*id) == Some(&Action::Crash));
    let number = crash.map_or(0, |(id, _)| id.number());
    session.jump(number);
    Ok(())
}

/// Jumps to state `number` and runs to the end without faults. The previous continuation is kept as a branch.
///
/// # Errors
/// The history is full. Actions already applied are kept.
pub fn finish_from(session: &mut Session, number: u32) -> Result<Answer, HistoryFull> {
    session.jump(number);
    finish(session)
}

/// Crashes the active workers at state `number`, then continues without faults until the verdict is known. If no worker is active
/// there, the run simply continues.
///
/// # Errors
/// The history is full. Actions already applied are kept.
pub fn pull_plug(session: &mut Session, number: u32) -> Result<Answer, HistoryFull> {
    session.jump(number);
    let answer = session.act(&Action::Crash)?.answer;
    let next = |lab: &Workflow, state: &State| {
        let (action, _) = lab.fair(state, Action::Sign)?;
        (lab.verdict(state) == Verdict::Running).then_some(action)
    };
    Ok(session.act_while(MAX_ACTIONS, next)?.unwrap_or(answer))
}

/// Repeats the session's latest crash under another variant, and opens that run up to its verdict. If there was no crash, or the
/// variant has no such crash point, the worker crashes between paying out and recording the payout.
///
/// # Errors
/// The variant has no usable crash point, or its run cannot be opened. The session is unchanged.
pub fn die_under(session: &mut Session, variant: &Variant) -> Result<(), LinkFault> {
    let history = session.history();
    let death = history.path().into_iter().rev().find(|id| history.action(*id) == Some(&Action::Crash));
    let place = death.and_then(|id| {
        let (before, _) = history.moment(id).from.as_ref()?;
        let worker = history.moment(*before).state.volatile.workers.into_iter().flatten().next()?;
        Some((session.lab().variant.process.step(worker.place)?.task, worker.next))
    });
    let points = points(variant);
    let at = |place| points.iter().find(|point| Some((point.task, point.before)) == place);
    let point = at(place).or_else(|| at(Some((Task::PayOut, Move::Write)))).ok_or(LinkFault::Broken)?;
    session.open(&point.run.link).map(|_| ())
}

//! Verdicts: how often a timer fired, and whether a timer that will never fire is reported.

use super::lab::{ACTIONS, Action, Answer, Timers};
use super::link_codec::Session;
use super::table::{State, Status, TIMERS};
use super::variant::{Claim, First};
use super::worker::{Next, Worker};
use machine::{HistoryFull, Machine as _};
use serde::Serialize;

/// The outcome of a timer or a run, ordered from best to worst. A run has the verdict of its worst timer, so it is
/// [`Verdict::Open`] while a timer can still fire and none is lost or duplicated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The timer fired once and will not be retried.
    Once,
    /// The work ran more than once, but the unique constraint kept the side effect to one.
    Absorbed,
    /// The timer was dead-lettered for a person to inspect, whether or not it fired.
    DeadLetter,
    /// The timer can still fire.
    Open,
    /// Silently lost: the timer never fired, can no longer fire, and was not dead-lettered. A poison timer without an attempt
    /// limit counts as lost after its third attempt.
    Silent,
    /// Duplicated: the timer fired more than once.
    Doubled,
}

/// The number of attempts after which a poison timer without an attempt limit counts as lost.
pub(super) const POISON_ATTEMPTS: u8 = 3;

/// An upper bound on the number of actions in a fault-free run of two timers.
pub(super) const MAX_ACTIONS: usize = 128;

impl Timers {
    /// The verdict of a run: that of its worst timer.
    pub fn verdict(&self, state: &State) -> Verdict {
        (0..TIMERS).map(|timer| self.verdict_of(state, timer)).max().unwrap_or(Verdict::Open)
    }

    /// The verdict of the timer with this index. An index out of range gives [`Verdict::Open`].
    pub fn verdict_of(&self, state: &State, timer: usize) -> Verdict {
        let Some(row) = state.rows.get(timer) else { return Verdict::Open };
        let is_endless = self.variant.has_poison && timer == 0 && self.variant.cap.is_none();
        let is_claimed_again = match row.status {
            Status::Pending => true,
            Status::Claimed => {
                self.variant.claim == Claim::Lease && !(is_endless && row.attempts >= POISON_ATTEMPTS)
            }
            Status::Done | Status::Dead => false,
        };
        let is_open = is_claimed_again || state.workers.iter().any(|&worker| self.will_fire(worker, timer));
        match row.rings {
            2.. => Verdict::Doubled,
            _ if is_open => Verdict::Open,
            _ if row.is_dead_letter => Verdict::DeadLetter,
            0 => Verdict::Silent,
            1 if row.absorbed > 0 => Verdict::Absorbed,
            1 => Verdict::Once,
        }
    }

    /// Whether a worker has claimed a timer and has yet to do its work.
    fn will_fire(&self, worker: Worker, timer: usize) -> bool {
        let has_worked = worker.next == Next::Mark && self.variant.first == First::Work;
        let is_claimed = matches!(worker.next, Next::Work | Next::Mark);
        is_claimed && worker.hand & 1 << timer != 0 && !(has_worked && worker.timer() == Some(timer))
    }

    /// Whether no timer can fire any more.
    pub(super) fn is_over(&self, state: &State) -> bool {
        (0..TIMERS).all(|timer| self.verdict_of(state, timer) != Verdict::Open)
    }

    /// The next action of a fair schedule, one without crashes or stalls. In priority order: a busy worker continues, an idle
    /// worker polls, a crashed worker restarts, and time passes. Once no timer can fire any more, workers only finish the timers
    /// that they hold, and then this returns `None`.
    pub fn fair(&self, state: &State) -> Option<Action> {
        self.next_fair_action(state)
            .filter(|action| matches!(action, Action::Step(_)) || !self.is_over(state))
    }

    /// Like [`Timers::fair`], but keeps polling and ticking after no timer can fire any more.
    fn next_fair_action(&self, state: &State) -> Option<Action> {
        let fair = [
            Action::Step(0),
            Action::Step(1),
            Action::Poll(0),
            Action::Poll(1),
            Action::Return(0),
            Action::Return(1),
            Action::Pass,
        ];
        debug_assert_eq!(fair.len() + 2, ACTIONS.len(), "all but the deaths");
        let can = |action: &Action| !matches!(self.step(state, action, &mut |_| ()).1, Answer::Refused(_));
        fair.into_iter().find(can)
    }

    /// The final state that the schedule without crashes or stalls ([`Timers::fair`]) reaches from `state`.
    pub fn end(&self, state: &State) -> State {
        let mut end = *state;
        for _ in 0..MAX_ACTIONS {
            let Some(action) = self.fair(&end) else { break };
            end = self.step(&end, &action, &mut |_| ()).0;
        }
        end
    }
}

/// How many ticks [`aftermath`] simulates: more than any variant's lease.
const AFTERMATH_TICKS: u8 = 9;

/// Applies an action, such as a crash, and simulates the next nine ticks without faults. Crashed workers restart after one tick.
/// The simulation continues even if no timer can fire, so that a lost timer is visible as lost. Returns the result of the last
/// action. If `action` is rejected, returns the rejection and simulates nothing.
///
/// # Errors
/// The history is full. Actions already applied are kept.
///
/// ```
/// use schedule::timers::{Action, Session, Timers, aftermath};
/// let firings = |variant| {
///     let mut session = Session::new(Timers::named(variant).unwrap());
///     session.open(&format!("1.timers.p0~s0...{variant}")).unwrap();
///     aftermath(&mut session, &Action::Die(0)).unwrap();
///     (session.state().now, session.state().rows[0].rings)
/// };
/// assert_eq!(firings("claimed-without-lease"), (9, 0));
/// assert_eq!(firings("lease"), (9, 1));
/// ```
pub fn aftermath(session: &mut Session, action: &Action) -> Result<Answer, HistoryFull> {
    let until = session.state().now.saturating_add(AFTERMATH_TICKS);
    let answer = session.act(action)?.answer;
    if matches!(answer, Answer::Refused(_)) {
        return Ok(answer);
    }
    // Tick first, so that a worker does not restart in the tick of its crash. The tick is rejected if a transaction is open.
    session.act(&Action::Pass)?;
    let next_fair_action = |lab: &Timers, state: &State| {
        lab.next_fair_action(state).filter(|action| *action != Action::Pass || state.now < until)
    };
    Ok(session.act_while(MAX_ACTIONS, next_fair_action)?.unwrap_or(answer))
}

/// Runs to the end without faults. Returns the result of the last action, or `None` if the run was already over.
///
/// # Errors
/// The history is full. Actions already applied are kept.
pub fn finish(session: &mut Session) -> Result<Option<Answer>, HistoryFull> {
    session.act_while(MAX_ACTIONS, Timers::fair)
}

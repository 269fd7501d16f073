//! Agent runs: the steps that only an AI agent has, and the strategies built from them.
//!
//! A run is one message. It has up to two side effects, each expected once: a refund and a notification to the customer. When a
//! later step throws, an agent framework drops its in-memory state and restarts the run. The ledger treats that as a crash, even
//! though the process survives.

use crate::delivery::{Answer, Delivery, Refusal, count};
use crate::strategy::{Effect, Key, Message, Step, Strategy};
use crate::world::{State, Volatile};
use serde::Serialize;

/// The settings that only an agent strategy has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Agent {
    /// Whether the run is expected to notify the customer of the refund.
    pub tells: bool,
    /// What an approval is bound to; `None` if the refund needs no approval.
    pub approval: Option<Approval>,
    /// What the run does when it finds a recorded call without a result.
    pub unanswered: Unanswered,
}

/// What a person's approval is bound to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Approval {
    /// The tool's name: any arguments pass.
    Name,
    /// The hash of the arguments.
    Arguments,
}

/// What a run does when it finds a recorded call without a result. The call may or may not have happened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unanswered {
    /// The run is held for a person to review.
    Hold,
    /// The run assumes that the call succeeded, and skips it.
    Skip,
    /// The attempt fails, because the model's API rejects a conversation with a tool call that has no result.
    Fail,
}

/// Why a run was stopped. The codes are those that the redrive gates use for the same reasons.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    /// Whether the refund happened is not known.
    UnknownEffect,
    /// The approval was for different arguments.
    BodyChanged,
    /// The single-use approval was already consumed.
    ApprovalRequired,
}

/// Each call's bit in a run's `results`.
pub(crate) const REFUND: u8 = 1;
pub(crate) const NOTICE: u8 = 2;

/// Each call's index in the per-message arrays of `Durable`.
const REFUNDS: usize = 0;
const NOTICES: usize = 1;

impl Strategy {
    /// An agent strategy with these steps that refunds 10,000.
    fn agent(name: &'static str, steps: &[Step]) -> Self {
        let agent = Agent { tells: steps.contains(&Notify), approval: None, unanswered: Unanswered::Hold };
        Strategy {
            effect: Effect::Charge { is_keyed: false },
            messages: vec![Message { amount: 10_000, is_poison: false }],
            agent: Some(agent),
            ..Strategy::of(name, steps)
        }
    }

    fn keyed(name: &'static str, key: Key) -> Self {
        let steps = [Fetch, AskModel, Call, Acknowledge];
        Strategy { key, effect: Effect::Charge { is_keyed: true }, ..Strategy::agent(name, &steps) }
    }

    fn approved(name: &'static str, approval: Approval, steps: &[Step]) -> Self {
        let strategy = Strategy::agent(name, steps);
        let agent = strategy.agent.map(|agent| Agent { approval: Some(approval), ..agent });
        Strategy { agent, ..strategy }
    }

    fn noted(name: &'static str, unanswered: Unanswered) -> Self {
        let strategy = Strategy::agent(name, &[Fetch, Note, Call, Save, Acknowledge]);
        let agent = strategy.agent.map(|agent| Agent { unanswered, ..agent });
        Strategy { agent, ..strategy }
    }
}

impl Strategy {
    /// Whether a custom step order is valid for this strategy. A consumer cannot use agent steps. An agent cannot use
    /// consumer-only steps, has no `give_up` steps, and uses each step except `Save` at most once.
    pub(crate) fn allows_steps(&self, steps: &[Step], give_up: &[Step]) -> bool {
        let own = [AskModel, AskPerson, AskProvider, Note, Notify, Save, Spend];
        let is_own = |step: &Step| own.contains(step);
        let is_shared = |step: &Step| [Fetch, Call, Acknowledge].contains(step);
        if self.agent.is_none() {
            return !steps.iter().chain(give_up).any(is_own);
        }
        let is_once = |(at, step): (usize, &Step)| *step == Save || !steps[..at].contains(step);
        give_up.is_empty()
            && steps.iter().all(|step| is_own(step) || is_shared(step))
            && steps.iter().enumerate().all(is_once)
    }
}

use Step::{Acknowledge, AskModel, AskPerson, AskProvider, Call, Fetch, Note, Notify, Save, Spend};

/// Returns every agent strategy, ordered so that a fix follows the strategy that it fixes.
///
/// ```
/// use delivery::{FaultModel, Verdict, agent_strategies, runs};
/// // The run restarts right after the refund.
/// let after_the_refund = |name| {
///     let strategy = agent_strategies().into_iter().find(|strategy| strategy.name == name).unwrap();
///     let call = strategy.steps.iter().position(|step| *step == delivery::Step::Call).unwrap();
///     runs(&strategy, FaultModel::CrashBefore(u8::try_from(call).unwrap() + 1)).worst().unwrap()
/// };
/// assert_eq!(after_the_refund("run-again"), Verdict::Doubled);
/// assert_eq!(after_the_refund("approved-by-arguments"), Verdict::Doubled);
/// assert_eq!(after_the_refund("approved-once"), Verdict::Held);
/// assert_eq!(after_the_refund("key-operation-id"), Verdict::Exact);
/// ```
pub fn agent_strategies() -> Vec<Strategy> {
    vec![
        Strategy::agent("run-again", &[Fetch, Call, Notify, Acknowledge]),
        Strategy::agent("save-after-batch", &[Fetch, Call, Notify, Save, Acknowledge]),
        Strategy::agent("save-after-each", &[Fetch, Call, Save, Notify, Save, Acknowledge]),
        Strategy::agent("node-from-first-line", &[Fetch, Call, AskPerson, Notify, Save, Acknowledge]),
        Strategy::agent("ask-before-acting", &[Fetch, AskPerson, Call, Notify, Save, Acknowledge]),
        Strategy::approved(
            "approved-by-name",
            Approval::Name,
            &[Fetch, AskModel, AskPerson, Call, Acknowledge],
        ),
        Strategy::approved(
            "approved-by-arguments",
            Approval::Arguments,
            &[Fetch, AskModel, AskPerson, Call, Acknowledge],
        ),
        Strategy::approved(
            "approved-once",
            Approval::Arguments,
            &[Fetch, AskModel, AskPerson, Spend, Call, Acknowledge],
        ),
        Strategy::keyed("key-call-id", Key::Random),
        Strategy::keyed("key-arguments", Key::Arguments),
        Strategy::keyed("key-operation-id", Key::Event),
        Strategy::agent("ask-first", &[Fetch, AskProvider, Call, Save, Acknowledge]),
        Strategy::noted("note-then-hold", Unanswered::Hold),
        Strategy::noted("note-then-skip", Unanswered::Skip),
        Strategy::noted("call-written-first", Unanswered::Fail),
    ]
}

impl Delivery {
    /// Executes one step of an agent run that has been fetched.
    pub(crate) fn take_agent_step(&self, agent: Agent, state: &mut State, step: Step) -> Answer {
        let State { durable, volatile, .. } = state;
        let run = &mut durable.run;
        match step {
            Step::AskModel => {
                run.model = if run.model < 2 { 1 } else { 3 };
                volatile.words = if run.model == 1 { 1 } else { 2 };
            }
            // The process exits while it waits. When the approval arrives, the run restarts at its first step.
            Step::AskPerson if run.shown == 0 => {
                run.shown = volatile.words + 1;
                *volatile = Volatile::default();
                return Answer::Asked;
            }
            Step::AskPerson if run.is_spent => return Self::stop(state, Stop::ApprovalRequired),
            Step::AskPerson
                if agent.approval == Some(Approval::Arguments) && run.shown != volatile.words + 1 =>
            {
                return Self::stop(state, Stop::BodyChanged);
            }
            Step::Spend => run.is_spent = run.shown > 0,
            Step::AskProvider if durable.effects[REFUNDS] > 0 => volatile.results |= REFUND,
            Step::Note if volatile.results & REFUND == 0 => match agent.unanswered {
                _ if !run.is_begun => run.is_begun = true,
                Unanswered::Hold => return Self::stop(state, Stop::UnknownEffect),
                Unanswered::Skip => volatile.results |= REFUND,
                Unanswered::Fail => return Self::fail(state, REFUNDS),
            },
            Step::Save => run.results = volatile.results,
            Step::Call if volatile.results & REFUND != 0 => return self.skip(state, REFUNDS),
            Step::Notify if volatile.results & NOTICE != 0 => return self.skip(state, NOTICES),
            Step::Call => {
                volatile.results |= REFUND;
                self.refund(agent, state);
            }
            Step::Notify => {
                volatile.results |= NOTICE;
                count(&mut durable.effects[NOTICES]);
            }
            Step::Acknowledge => durable.done[0] = true,
            // Only consumers use the other steps.
            _ => {}
        }
        self.advance(state);
        Answer::Did(step)
    }

    fn refund(&self, agent: Agent, state: &mut State) {
        let is_keyed = self.strategy.effect == (Effect::Charge { is_keyed: true });
        if is_keyed && self.is_key_stored(state, REFUNDS) {
            // The provider recognizes the idempotency key and returns its first response.
            count(&mut state.durable.swallowed[REFUNDS]);
            return;
        }
        if is_keyed {
            self.store_key(state, REFUNDS);
        }
        let run = &mut state.durable.run;
        run.is_unapproved |= agent.approval.is_some() && run.shown != state.volatile.words + 1;
        count(&mut state.durable.effects[REFUNDS]);
    }

    /// Skips a call whose result is already in memory.
    fn skip(&self, state: &mut State, call: usize) -> Answer {
        count(&mut state.durable.swallowed[call]);
        self.advance(state);
        Answer::Swallowed
    }

    /// Holds the run for review: it is not fetched again.
    fn stop(state: &mut State, why: Stop) -> Answer {
        state.durable.run.stop = Some(why);
        state.volatile = Volatile::default();
        Answer::Held(why)
    }

    /// Makes the model return different arguments for the same call from its next response on. This is allowed once, after the
    /// model's first response and before the run ends.
    pub(crate) fn reword(&self, state: &mut State) -> Answer {
        let is_over = self.next_step(state).is_none();
        let model = &mut state.durable.run.model;
        match *model {
            _ if is_over => Answer::Refused(Refusal::NothingLeft),
            _ if !self.strategy.steps.contains(&Step::AskModel) => Answer::Refused(Refusal::NotHere),
            0 => Answer::Refused(Refusal::Unworded),
            1 => {
                *model = 2;
                Answer::Reworded
            }
            _ => Answer::Refused(Refusal::Enough),
        }
    }
}

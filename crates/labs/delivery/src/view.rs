//! The view types that the page renders for a delivery, and the commands that advance a session.

use crate::delivery::{Action, Answer, Delivery};
use crate::ledger::{Ledger, Verdict};
use crate::link_codec::Session;
use crate::run::{Columns, RunView, run_view};
use crate::strategy::{Bracket, Effect, Key, Message, Retention, Step, Strategy};
use crate::trace::{TraceEntry, trace};
use crate::world::{State, Volatile};
use machine::{HistoryFull, LinkFault, Linked as _, Machine as _, MomentId, StepOf};
use serde::Serialize;

/// A consumer's step, with the code shown for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepCode {
    /// The step.
    pub step: Step,
    /// The step as SQL or pseudocode.
    pub code: &'static str,
}

/// A message and its failure count.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageView {
    /// The amount in minor currency units.
    pub amount: u32,
    /// Whether this is a poison message, which fails on every attempt.
    pub is_poison: bool,
    /// The number of failed attempts.
    pub failures: u8,
}

/// A strategy and its current state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DeliveryView {
    /// The strategy's name.
    #[cfg_attr(feature = "types", ts(type = "StrategyName"))]
    pub name: &'static str,
    /// The strategy in link encoding.
    pub strategy: String,
    /// The steps that process a message.
    pub steps: Vec<StepCode>,
    /// The steps that run once retries are exhausted.
    pub give_up: Vec<StepCode>,
    /// The scope of the strategy's transactions.
    pub bracket: Bracket,
    /// The side effect of each message.
    pub effect: Effect,
    /// The source of the idempotency key.
    pub key: Key,
    /// How long idempotency keys are stored.
    pub retention: Retention,
    /// The index of the next step in `steps` followed by `give_up`; null if nothing is left to do.
    pub next: Option<u8>,
    /// The in-memory state, which a crash erases.
    pub volatile: Volatile,
    /// The messages, in the order in which they were sent.
    pub messages: Vec<MessageView>,
    /// The second message overtook the first.
    pub is_swapped: bool,
    /// The expected and actual side effects.
    pub ledger: Ledger,
    /// The available actions, in link encoding.
    pub actions: Vec<String>,
}

/// The result of an action, and the new state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepView {
    /// The action's result.
    pub answer: Answer,
    /// The state after the action.
    pub view: DeliveryView,
}

/// One state in a session's history, for the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MomentView {
    /// The state's number; 0 is the initial state.
    pub number: u32,
    /// The previous state's number; null for the initial state.
    pub from: Option<u32>,
    /// The action that led here, in link encoding; null for the initial state.
    pub action: Option<String>,
    /// That action's result; null for the initial state.
    pub answer: Option<Answer>,
    /// The state's position in the history, relative to the current state.
    #[cfg_attr(feature = "types", ts(as = "machine::MomentPlace"))]
    pub place: &'static str,
}

/// One option in a prediction of how the run will end.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProspectView {
    /// The verdict.
    pub verdict: Verdict,
    /// Whether the run will end with this verdict.
    pub right: bool,
}

/// A step limit above what two messages need in the longest order, including retries and `give_up` steps.
const MAX_RUN_STEPS: usize = 64;

/// Encodes a strategy as in a link.
pub fn strategy_text(strategy: &Strategy) -> String {
    let mut text = String::new();
    Delivery::push_rules(strategy, &mut text);
    text
}

fn action_text(action: Action) -> String {
    let mut text = String::new();
    Delivery::push_step(&action, &mut text);
    text
}

impl Delivery {
    /// Returns the view of a state.
    pub fn view(&self, state: &State) -> DeliveryView {
        let strategy = &self.strategy;
        let mut steps = strategy.listing();
        let give_up = steps.split_off(strategy.steps.len());
        let message = |(at, &Message { amount, is_poison }): (usize, &Message)| MessageView {
            amount,
            is_poison,
            failures: state.durable.failures[at],
        };
        DeliveryView {
            name: strategy.name,
            strategy: strategy_text(strategy),
            steps,
            give_up,
            bracket: strategy.bracket,
            effect: strategy.effect,
            key: strategy.key,
            retention: strategy.retention,
            next: self.next_step(state).map(|_| state.volatile.at),
            volatile: state.volatile,
            messages: strategy.messages.iter().enumerate().map(message).collect(),
            is_swapped: state.durable.is_swapped,
            ledger: self.ledger(state),
            actions: self.actions(state).into_iter().map(action_text).collect(),
        }
    }

    /// Returns the state in which the run finishes or gets stuck if no further fault happens. An order that never acknowledges
    /// would loop forever, so this stops after 64 steps.
    pub fn end(&self, state: &State) -> State {
        let mut end = *state;
        for _ in 0..MAX_RUN_STEPS {
            if self.is_over(&end) {
                break;
            }
            end = self.apply(&end, &Action::Step).state;
        }
        end
    }

    fn is_over(&self, state: &State) -> bool {
        self.next_step(state).is_none() || self.ledger(state).verdict == Verdict::Stuck
    }

    /// Returns the view of an action's result and the new state.
    pub fn step_view(&self, step: &StepOf<Delivery>) -> StepView {
        StepView { answer: step.answer, view: self.view(&step.state) }
    }
}

/// Runs the session to [`Delivery::end`]. Returns the last step's result, or `None` if nothing was left to do.
///
/// # Errors
/// The history is full. The steps already taken remain.
pub fn finish(session: &mut Session) -> Result<Option<Answer>, HistoryFull> {
    session.act_while(MAX_RUN_STEPS, |lab, state| (!lab.is_over(state)).then_some(Action::Step))
}

/// Runs the session until `step` is next for a fetched message, then attempts a crash and returns its result. `step` is an index
/// into [`Strategy::all_steps`]. If the run ends or hits the step limit first, the crash is attempted there.
///
/// # Errors
/// The history is full. The steps already taken remain.
pub fn crash_before(session: &mut Session, step: u32) -> Result<Answer, HistoryFull> {
    let is_there = |state: &State| state.volatile.hand > 0 && u32::from(state.volatile.at) == step;
    session.act_while(MAX_RUN_STEPS, |lab, state| {
        (!is_there(state) && !lab.is_over(state)).then_some(Action::Step)
    })?;
    Ok(session.act(&Action::Crash)?.answer)
}

/// Opens a link, then runs the session to [`Delivery::end`].
///
/// # Errors
/// The link is invalid, in which case the session is unchanged, or the rest of the run does not fit into the history.
pub fn play(session: &mut Session, link: &str) -> Result<(), LinkFault> {
    session.open(link)?;
    finish(session).map_err(|_| LinkFault::TooLong)?;
    Ok(())
}

/// Everything that the page shows for the current state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScreenView {
    /// The last action's result; null if the state was reached by navigation.
    pub answer: Option<Answer>,
    /// The strategy and its current state.
    pub view: DeliveryView,
    /// The diagram of the run from the start to this state.
    pub run: RunView,
    /// Every state in the history, in creation order.
    pub moments: Vec<MomentView>,
    /// The link to this state; null if it would be too long.
    pub link: Option<String>,
    /// What each action from the start to this state did. Entry `n` leads to scene `n + 1` of `run`.
    pub trace: Vec<TraceEntry>,
}

/// The views of a learner's session.
pub trait Views {
    /// Returns everything that the page shows, given the last action's result.
    fn screen(&self, answer: Option<Answer>) -> ScreenView;

    /// Returns every state in the history, in creation order.
    fn timeline(&self) -> Vec<MomentView>;

    /// Returns the four verdicts that a consumer can end with, marking the one that this run reaches without further faults.
    fn prospects(&self) -> Vec<ProspectView>;
}

impl Views for Session {
    fn screen(&self, answer: Option<Answer>) -> ScreenView {
        let run = run_view(self, Columns::Steps);
        ScreenView {
            answer,
            view: self.lab().view(self.state()),
            link: run.link.clone(),
            run,
            moments: self.timeline(),
            trace: trace(self),
        }
    }

    fn timeline(&self) -> Vec<MomentView> {
        let history = self.history();
        let answer = |(before, action): &(MomentId, Action)| {
            self.lab().apply(&history.moment(*before).state, action).answer
        };
        history
            .moments()
            .zip(history.places())
            .map(|((id, moment), place)| MomentView {
                number: id.number(),
                from: moment.from.as_ref().map(|(before, _)| before.number()),
                action: history.action(id).copied().map(action_text),
                answer: moment.from.as_ref().map(answer),
                place: place.code(),
            })
            .collect()
    }

    fn prospects(&self) -> Vec<ProspectView> {
        let ends = self.lab().ledger(&self.lab().end(self.state())).verdict;
        [Verdict::Exact, Verdict::Lost, Verdict::Doubled, Verdict::Stuck]
            .map(|verdict| ProspectView { verdict, right: verdict == ends })
            .to_vec()
    }
}

//! The data for a run's diagram: the broker, the consumer's memory and database, and the account after each step.

use crate::agent::{NOTICE, REFUND};
use crate::delivery::{Action, Answer, Delivery};
use crate::ledger::Verdict;
use crate::link_codec::Session;
use crate::strategy::{Step, Strategy};
use crate::world::{Durable, State};
use machine::Machine as _;
use serde::Serialize;

/// One column in the diagram of a consumer's steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Column {
    /// The index of the column's first step in `Strategy::all_steps`.
    pub first: u8,
    /// The column's steps: a single step, or a whole transaction.
    pub steps: Vec<Step>,
}

/// A message's status at the broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Place {
    /// The message is waiting in the queue.
    Waiting,
    /// In flight: the consumer has the message, and the broker keeps its own copy.
    Taken,
    /// Acknowledged: the broker does not normally deliver the message again.
    Done,
    /// The agent run is held for a person to review.
    Held,
}

/// A message, as the broker sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BrokerMessage {
    /// The message's status.
    pub place: Place,
    /// Whether this is a poison message, which fails on every attempt.
    pub is_poison: bool,
}

/// The status of one expected or duplicate side effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The side effect is expected and has not happened.
    Missing,
    /// The side effect happened as expected.
    There,
    /// The side effect is a duplicate.
    Extra,
}

/// A side effect: a payment, a dead letter, or an agent's notification to the customer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Item {
    /// The amount in minor currency units; null if the side effect is not a payment.
    pub amount: Option<u32>,
    /// Whether the side effect is missing, done or a duplicate.
    pub outcome: Outcome,
}

/// A run's verdict, refined by the kind of side effect that went wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The run has not ended.
    Open,
    /// The run ended with no side effect lost or duplicated.
    Once,
    /// A payment was duplicated.
    PaidTwice,
    /// An expected payment was never made.
    NeverPaid,
    /// A stale value overwrote a newer one.
    OldValue,
    /// A message is in the DLQ more than once.
    DeadLetterTwice,
    /// A poison message was acknowledged but never reached the DLQ.
    DeadLetterLost,
    /// A message fails forever.
    Stuck,
    /// The customer was notified more than once.
    ToldTwice,
    /// The customer was never notified.
    NeverTold,
    /// The run is held for a person to review.
    Held,
    /// The refund was made with arguments that nobody approved.
    Unapproved,
}

/// A record of an agent run that survives a crash, other than its side effects.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kept {
    /// The refund's result.
    Refund,
    /// The result of the customer notification.
    Notice,
    /// The recorded intent to refund.
    Note,
    /// An approval.
    Yes,
    /// An approval that has been consumed.
    SpentYes,
    /// An idempotency key of the refund, stored by the payment provider.
    Key,
}

/// One frame of the diagram: the state after an action.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Scene {
    /// The result of the action that led here; null at the start.
    pub answer: Option<Answer>,
    /// The messages at the broker.
    #[serde(rename = "letters")]
    pub messages: Vec<BrokerMessage>,
    /// The number of deliveries so far.
    pub sent: u32,
    /// The message in the consumer's memory, counted from 1; 0 is none.
    pub hand: u8,
    /// The index of the consumer's next column.
    pub next: u32,
    /// The refund arguments that an agent's model returned: 0 none, 1 the original ones, 2 changed ones.
    pub wording: u8,
    /// The column before which the process last crashed; null if it has not crashed.
    pub died_before: Option<u32>,
    /// The number of stored message IDs.
    pub ids: u32,
    /// The durable records of an agent run; empty for a consumer.
    pub kept: Vec<Kept>,
    /// A duplicate was detected and skipped, so its side effect did not happen twice.
    pub has_skipped: bool,
    /// The side effects that happened, and those that are still missing.
    pub items: Vec<Item>,
    /// The account balance, in minor currency units.
    pub balance: u32,
    /// The expected final balance.
    pub expected_balance: u32,
    /// The outcome so far.
    pub verdict: Verdict,
    /// The verdict, refined by the kind of side effect that went wrong.
    pub ending: Ending,
}

/// The diagram of a run: the steps as columns, and the frames in order.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunView {
    /// The strategy's name.
    #[cfg_attr(feature = "types", ts(type = "StrategyName"))]
    pub name: &'static str,
    /// The steps are a custom order, not the named strategy's.
    pub is_own: bool,
    /// The link to the last state; null if it would be too long.
    pub link: Option<String>,
    /// The steps, grouped into columns.
    pub columns: Vec<Column>,
    /// The frames, from the initial state on.
    pub scenes: Vec<Scene>,
    /// The index of the frame before the first fault, or of the last frame if there was no fault.
    pub calm: u32,
}

/// How steps are grouped into columns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Columns {
    /// One column per step.
    Steps,
    /// A transaction is one column, and the states inside it get no frame.
    Transactions,
}

impl Strategy {
    fn columns(&self, by: Columns) -> Vec<Column> {
        let mut columns: Vec<Column> = Vec::new();
        let mut is_open = false;
        for (at, step) in (0..).zip(self.all_steps()) {
            match columns.last_mut() {
                Some(column) if is_open => column.steps.push(step),
                _ => columns.push(Column { first: at, steps: vec![step] }),
            }
            is_open = by == Columns::Transactions && (is_open || step == Step::Begin) && step != Step::Commit;
        }
        columns
    }
}

/// Returns the diagram of a session's path from the initial state to the current one.
pub fn run_view(session: &Session, by: Columns) -> RunView {
    let (lab, history) = (session.lab(), session.history());
    let columns = lab.strategy.columns(by);
    let column_of = |step: u8| columns.iter().rposition(|column| column.first <= step).unwrap_or(0);
    let mut scenes = Vec::new();
    let (mut sent, mut died_before, mut calm) = (0, None, None);
    for id in history.path() {
        let moment = history.moment(id);
        let mut answer = None;
        if let Some((before, action)) = &moment.from {
            let before = &history.moment(*before).state;
            answer = Some(lab.apply(before, action).answer);
            if *action != Action::Step {
                calm = calm.or(Some(scenes.len() - 1));
            }
            match answer {
                Some(Answer::Did(Step::Fetch)) => sent += 1,
                Some(Answer::Crashed) => died_before = Some(to_u32(column_of(before.volatile.at))),
                _ => {}
            }
        }
        let state = &moment.state;
        let next = column_of(state.volatile.at);
        if state.volatile.hand == 0 || columns[next].first == state.volatile.at {
            scenes.push(Scene { answer, sent, died_before, next: to_u32(next), ..lab.scene(state) });
        }
    }
    let last = scenes.len().saturating_sub(1);
    RunView {
        name: lab.strategy.name,
        is_own: lab.strategy.is_own(),
        link: session.link("").ok(),
        columns,
        scenes,
        calm: to_u32(calm.unwrap_or(last)),
    }
}

impl Delivery {
    /// Builds a frame from a state alone. `run_view` fills in the fields that depend on the history or the columns.
    pub(crate) fn scene(&self, state: &State) -> Scene {
        let ledger = self.ledger(state);
        let place = |at: usize| match () {
            () if state.durable.done[at] => Place::Done,
            () if state.durable.run.stop.is_some() => Place::Held,
            () if usize::from(state.volatile.hand) == at + 1 => Place::Taken,
            () => Place::Waiting,
        };
        let messages = self.strategy.messages.iter().enumerate();
        let items = ledger.accounts.iter().enumerate().flat_map(|(at, account)| {
            // An agent's second entry is the notification, which has no amount.
            let amount = self.strategy.messages.get(at).map(|message| message.amount);
            let effects = items(amount, account.effects, account.expected);
            effects.chain(items(None, account.dead_letters, account.expected_dead_letters))
        });
        let items: Vec<Item> = items.collect();
        Scene {
            answer: None,
            messages: messages
                .map(|(at, it)| BrokerMessage { place: place(at), is_poison: it.is_poison })
                .collect(),
            sent: 0,
            hand: state.volatile.hand,
            next: 0,
            wording: state.volatile.words,
            died_before: None,
            ids: ledger.accounts.iter().map(|account| u32::from(account.keys)).sum(),
            has_skipped: ledger
                .accounts
                .iter()
                .any(|account| account.swallowed > 0 && account.effects <= account.expected),
            kept: self.kept(state),
            ending: ending(ledger.verdict, &items, self.strategy.agent.is_some()),
            items,
            balance: ledger.balance,
            expected_balance: ledger.expected_balance,
            verdict: ledger.verdict,
        }
    }
}

impl Delivery {
    /// Lists the durable records of an agent run.
    fn kept(&self, state: &State) -> Vec<Kept> {
        let Durable { run, keys, .. } = &state.durable;
        let all = [
            (Kept::Note, run.is_begun),
            (Kept::Refund, run.results & REFUND != 0),
            (Kept::Notice, run.results & NOTICE != 0),
            (Kept::Yes, run.shown > 0 && !run.is_spent),
            (Kept::SpentYes, run.is_spent),
        ];
        // A consumer's keys are reported in `Scene::ids` instead.
        let keys = if self.strategy.agent.is_some() { keys[0].count_ones() } else { 0 };
        let kept = all.into_iter().filter(|(_, is_kept)| *is_kept).map(|(kept, _)| kept);
        kept.chain((0..keys).map(|_| Kept::Key)).collect()
    }
}

/// Returns one item for each expected or actual side effect of one kind.
fn items(amount: Option<u32>, happened: u8, expected: u8) -> impl Iterator<Item = Item> {
    (0..happened.max(expected)).map(move |at| {
        let outcome = match () {
            () if at >= happened => Outcome::Missing,
            () if at < expected => Outcome::There,
            () => Outcome::Extra,
        };
        Item { amount, outcome }
    })
}

fn ending(verdict: Verdict, items: &[Item], is_agent: bool) -> Ending {
    let is = |outcome: Outcome, is_money: bool| {
        items.iter().any(|item| item.outcome == outcome && item.amount.is_some() == is_money)
    };
    match verdict {
        Verdict::Running => Ending::Open,
        Verdict::Exact => Ending::Once,
        Verdict::Stuck => Ending::Stuck,
        Verdict::Held => Ending::Held,
        Verdict::Unapproved => Ending::Unapproved,
        Verdict::Doubled if is(Outcome::Extra, true) => Ending::PaidTwice,
        Verdict::Doubled if is_agent => Ending::ToldTwice,
        Verdict::Doubled => Ending::DeadLetterTwice,
        Verdict::Lost if is(Outcome::Missing, true) => Ending::NeverPaid,
        Verdict::Lost if is_agent => Ending::NeverTold,
        Verdict::Lost if is(Outcome::Missing, false) => Ending::DeadLetterLost,
        Verdict::Lost => Ending::OldValue,
    }
}

fn to_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

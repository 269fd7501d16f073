//! Two workers with one message: the broker redelivers it to worker B while worker A is still processing it.
//!
//! Both run the strategy's steps on the single-worker machine, each with its own memory, over one durable state. This module
//! adds what only concurrency shows: who owns the queue, and which statement waits for the other worker's transaction.
//!
//! The database is at READ COMMITTED and has a unique key on the ID. Each step is atomic, and nothing crashes. After the
//! redelivery, A finishes its attempt and stops, and B consumes the rest of the queue.

mod search;
mod view;

pub use search::overlap_runs;
pub use view::{OverlapView, TracedStep, WorkerView, overlap};

use crate::agent::REFUND;
use crate::delivery::{Answer, Delivery};
use crate::ledger::Verdict;
use crate::strategy::{Bracket, Effect, Key, Step, Strategy};
use crate::world::{Durable, State, Volatile};
use machine::{LinkFault, Linked, Machine};
use serde::Serialize;

/// Worker A or B, as an index. As an action, that worker takes its next step.
type Worker = usize;
const A: Worker = 0;
const B: Worker = 1;

/// Whether a worker can take a step, or why not.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum WorkerStatus {
    /// The worker can take a step.
    Ready,
    /// The worker's INSERT waits for the other worker's uncommitted row with the same ID.
    WaitsForId,
    /// The worker's UPDATE waits for the other worker's row lock.
    WaitsForRow,
    /// Kafka withholds the partition's offset while the other worker's transaction is about to commit one.
    WaitsForOffset,
    /// Worker A has no unacknowledged message that could be redelivered to B.
    NoMessage,
    /// The worker has nothing left to do.
    Finished,
}

/// The result of one worker's step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum StepResult {
    /// The step completed.
    Done,
    /// Worker B received the message that A is still processing.
    Redelivered,
    /// A check found no earlier attempt.
    NotFound,
    /// The write is not visible to the other worker until the commit.
    Uncommitted,
    /// The receiver of the write ignored it: by idempotency key, by event ID or by version.
    Ignored,
    /// The worker found a duplicate and skipped the work.
    Skipped,
    /// The worker found a duplicate and rolled back its transaction.
    RolledBack,
    /// The attempt failed.
    Failed,
    /// Kafka rejected the offsets of a consumer that lost its partition, and the transaction aborted.
    Fenced,
    /// The run paused for an approval.
    Asked,
    /// The run is held for review.
    Held,
}

/// One worker's memory and open transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Process {
    volatile: Volatile,
    /// Payments after the first in the open transaction, which `Volatile` does not count.
    extra_payments: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Race {
    durable: Durable,
    processes: [Process; 2],
    /// Worker B has received its duplicate.
    has_overlapped: bool,
}

impl Race {
    /// The state as one worker sees it: the other's uncommitted writes are not in it.
    fn seen_by(&self, worker: Worker) -> State {
        State { durable: self.durable, volatile: self.processes[worker].volatile, ..State::default() }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Overlap(Delivery);

impl Overlap {
    fn status(&self, race: &Race, worker: Worker) -> WorkerStatus {
        let own = race.seen_by(worker);
        let other = race.processes[1 - worker].volatile;
        if worker == B && !race.has_overlapped {
            return match usize::from(other.hand).checked_sub(1) {
                Some(_) if other.held.done && self.0.strategy.bracket == Bracket::Broker => {
                    WorkerStatus::WaitsForOffset
                }
                Some(message) if !race.durable.done[message] => WorkerStatus::Ready,
                _ => WorkerStatus::NoMessage,
            };
        }
        let is_replaced = worker == A && race.has_overlapped;
        if own.volatile.hand == 0 && (is_replaced || self.0.ledger(&own).verdict == Verdict::Stuck) {
            return WorkerStatus::Finished;
        }
        self.0.next_step(&own).map_or(WorkerStatus::Finished, |step| self.lock_status(step, &own, other))
    }

    /// Returns the lock that `step` must wait for because the other worker's open transaction holds it, or else `Ready`.
    fn lock_status(&self, step: Step, own: &State, other: Volatile) -> WorkerStatus {
        let strategy = &self.0.strategy;
        let hand = own.volatile.hand;
        // An UPDATE locks only the rows that match, and a poison message fails before its UPDATE.
        let updates = |hand: u8| {
            !self.is_outdated(&own.durable, hand) && !strategy.messages[usize::from(hand) - 1].is_poison
        };
        match step {
            Step::Record if other.held.key && other.hand == hand && self.has_stable_key() => {
                WorkerStatus::WaitsForId
            }
            Step::Apply if other.held.effect && updates(hand) && updates(other.hand) => {
                WorkerStatus::WaitsForRow
            }
            Step::StoreOffset if other.held.done && strategy.bracket == Bracket::Database => {
                WorkerStatus::WaitsForRow
            }
            _ => WorkerStatus::Ready,
        }
    }

    fn has_stable_key(&self) -> bool {
        !matches!(self.0.strategy.key, Key::Random | Key::Timestamp)
    }

    /// Whether the version check rejects this message, counted from 1.
    fn is_outdated(&self, durable: &Durable, message: u8) -> bool {
        self.0.strategy.effect == Effect::GuardedSet && durable.last_set >= message
    }

    /// Takes the next step of a worker that is ready.
    fn run(&self, race: &mut Race, worker: Worker, step: Step) -> StepResult {
        let lab = &self.0;
        let before = race.seen_by(worker);
        let Volatile { at, hand, is_open, held, .. } = before.volatile;
        let message = usize::from(hand).saturating_sub(1);
        let is_fenced = worker == A && race.has_overlapped && lab.strategy.bracket == Bracket::Broker;
        let mut extra_payments = race.processes[worker].extra_payments;
        let mut own = before;
        let answer = match step {
            Step::Acknowledge if is_open && is_fenced => {
                race.processes[worker] = Process::default();
                return StepResult::Fenced;
            }
            // PostgreSQL ignores a BEGIN inside a transaction.
            Step::Begin if is_open => {
                lab.advance(&mut own);
                Answer::Did(step)
            }
            // A transaction sees its own writes.
            Step::LookUp | Step::Record if held.key && self.has_stable_key() => {
                lab.skip_duplicate(&mut own, message)
            }
            _ => lab.take_step(&mut own),
        };
        match step {
            Step::Apply if held.effect => extra_payments += 1,
            Step::Commit => (0..extra_payments).for_each(|_| lab.apply_effect(&mut own, message)),
            _ => {}
        }
        // A duplicate skips forward to the ack. If none follows, the attempt is over.
        if answer == Answer::Swallowed && own.volatile.at <= at {
            own.volatile = Volatile::default();
        }
        extra_payments = if own.volatile.held.effect { extra_payments } else { 0 };
        race.durable = own.durable;
        race.processes[worker] = Process { volatile: own.volatile, extra_payments };
        if worker == B && !race.has_overlapped {
            race.has_overlapped = true;
            return StepResult::Redelivered;
        }
        self.result(answer, &before, &own)
    }

    fn result(&self, answer: Answer, before: &State, after: &State) -> StepResult {
        let strategy = &self.0.strategy;
        let is_keyed = strategy.effect == Effect::Charge { is_keyed: true };
        let (was, is) = (&before.durable, &after.durable);
        match answer {
            Answer::Swallowed if before.volatile.is_open => StepResult::RolledBack,
            Answer::Swallowed => StepResult::Skipped,
            Answer::Failed => StepResult::Failed,
            Answer::Asked => StepResult::Asked,
            Answer::Held(_) => StepResult::Held,
            Answer::Did(Step::LookUp) => StepResult::NotFound,
            Answer::Did(Step::AskProvider) if after.volatile.results & REFUND == 0 => StepResult::NotFound,
            Answer::Did(Step::Apply) if self.is_outdated(was, before.volatile.hand) => StepResult::Ignored,
            _ if after.volatile.is_open && after.volatile.held != before.volatile.held => {
                StepResult::Uncommitted
            }
            Answer::Did(Step::Call) if is_keyed && was.effects == is.effects => StepResult::Ignored,
            Answer::Did(Step::DeadLetter)
                if strategy.dedupes_dead_letters && was.dead_letters == is.dead_letters =>
            {
                StepResult::Ignored
            }
            _ => StepResult::Done,
        }
    }

    /// Returns the verdict so far. `Doubled` and `Unapproved` are reported at once; any other result is `Running` until neither
    /// worker has anything left to do.
    fn verdict(&self, race: &Race) -> Verdict {
        let verdict = self.0.ledger(&State { durable: race.durable, ..State::default() }).verdict;
        let is_idle =
            |worker| matches!(self.status(race, worker), WorkerStatus::Finished | WorkerStatus::NoMessage);
        let is_final =
            matches!(verdict, Verdict::Doubled | Verdict::Unapproved) || (is_idle(A) && is_idle(B));
        if is_final { verdict } else { Verdict::Running }
    }
}

impl Machine for Overlap {
    type State = Race;
    type Action = Worker;
    /// The step's result, or `None` if the worker cannot take a step.
    type Answer = Option<StepResult>;
    type Event = ();

    fn initial(&self) -> Race {
        Race::default()
    }

    fn actions(&self, race: &Race) -> Vec<Worker> {
        [A, B].into_iter().filter(|&worker| self.status(race, worker) == WorkerStatus::Ready).collect()
    }

    fn step(&self, race: &Race, &worker: &Worker, _: &mut impl FnMut(())) -> (Race, Option<StepResult>) {
        let mut next = *race;
        let is_ready = self.status(race, worker) == WorkerStatus::Ready;
        let step = self.0.next_step(&race.seen_by(worker)).filter(|_| is_ready);
        let result = step.map(|step| self.run(&mut next, worker, step));
        (next, result)
    }
}

/// Version 2 of the lab's links has two workers: `a` and `b` are their steps. The strategy is written as in version 1.
impl Linked for Overlap {
    const LAB: &'static str = Delivery::LAB;
    const VERSION: u32 = 2;

    type Rules = Strategy;

    fn push_rules(strategy: &Strategy, text: &mut String) {
        Delivery::push_rules(strategy, text);
    }

    fn read_rules(text: &str) -> Result<Strategy, LinkFault> {
        Delivery::read_rules(text)
    }

    fn push_step(&worker: &Worker, text: &mut String) {
        text.push(if worker == A { 'a' } else { 'b' });
    }

    fn read_step(letter: char, value: &str) -> Result<Worker, LinkFault> {
        match (letter, value) {
            ('a', "") => Ok(A),
            ('b', "") => Ok(B),
            _ => Err(LinkFault::Broken),
        }
    }

    fn is_counted(_: &Worker) -> bool {
        true
    }
}

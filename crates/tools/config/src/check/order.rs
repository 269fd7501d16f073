//! Model-checks every order of events for one message under a queue's settings, and finds the shortest trace to each hazard.
//!
//! The model has no durations. Whether the visibility timeout (or its equivalent) can expire during processing is a flag;
//! [`crate::check::replay`] computes the threshold.

use machine::{Bounds, Check, Model, Transition};
use serde::Serialize;

/// What the settings allow to happen to a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is one thing that can happen or cannot")]
pub(crate) struct Behavior {
    /// The broker deletes the message on delivery, so a consumer crash loses it.
    pub(crate) kill_loses: bool,
    /// The message is acknowledged when its consumer is killed.
    pub(crate) kill_settles: bool,
    /// The visibility timeout can expire while the handler is running.
    pub(crate) run_may_outlive: bool,
    /// A delivery whose visibility timeout expired does not count as an attempt.
    pub(crate) timeout_is_no_attempt: bool,
    /// The visibility timeout can expire while the received message waits for the handler to start.
    pub(crate) wait_may_outlive: bool,
    /// The consumer may be throttled until all attempts are used up.
    pub(crate) slots_may_lack: bool,
    pub(crate) batch: Batch,
    /// The attempt limit: 1 for one attempt, 2 for any larger number, 0 for no limit.
    pub(crate) tries: u8,
    /// A message that uses up its attempts moves to a DLQ.
    pub(crate) keeps_failures: bool,
    /// The consumer can dead-letter a failed message before any delivery limit is reached.
    pub(crate) may_reject: bool,
    /// The retention period ends before the attempts are used up.
    pub(crate) ages_first: bool,
    /// A message can expire before it is ever received.
    pub(crate) unread_may_age: bool,
    /// A message can expire in the DLQ before anyone inspects it.
    pub(crate) may_expire_in_dlq: bool,
    /// Dead letters are routed to no queue.
    pub(crate) dead_letters_unroutable: bool,
    /// A dead letter can be lost on its way to the DLQ.
    pub(crate) dead_lettering_may_drop: bool,
    /// Inspecting a dead letter can delete it.
    pub(crate) looking_deletes: bool,
    /// The messages behind one that fails have to wait for it.
    pub(crate) is_ordered: bool,
    /// The application depends on message order.
    pub(crate) order_matters: bool,
    /// The consumer stops at the first failure.
    pub(crate) failure_stops: bool,
    /// A failed message is skipped or rejected, and is not kept.
    pub(crate) failure_drops: bool,
    /// The handler and the event source mapping disagree on partial batch responses, so failures are acknowledged.
    pub(crate) answer_ignored: bool,
    /// One consumer's filter deletes messages that are meant for another.
    pub(crate) filter_deletes: bool,
    /// A DLQ is set where it is never used.
    pub(crate) dlq_misplaced: bool,
    /// The message is an asynchronous invocation, with no queue of its own.
    pub(crate) is_pushed: bool,
    /// The queue deletes messages beyond its length limit or TTL.
    pub(crate) overflow_deletes: bool,
}

/// How one failure affects the other messages of its batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Batch {
    /// They are unaffected: messages are delivered singly, or failures are reported individually.
    #[default]
    Apart,
    /// The whole batch is redelivered, including the messages that succeeded.
    Whole,
    /// Later messages of the FIFO group are returned unprocessed, and their receive count still rises.
    Behind,
}

/// An event in the trace of one message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// A consumer receives the message.
    Received,
    /// The function is throttled, so the handler does not start.
    TurnedAway,
    /// The handler starts.
    Started,
    /// The handler performs its side effect.
    Worked,
    /// The message is acknowledged and deleted.
    Settled,
    /// The handler fails.
    Failed,
    /// Another message of the same batch fails.
    NeighbourFailed,
    /// The process is killed.
    Killed,
    /// The visibility timeout or its equivalent expires, so the message can be redelivered.
    LeaseEnded,
    /// The attempts are used up, or the consumer rejects the message.
    GivenUp,
    /// The queue's retention period expires.
    AgeEnded,
    /// The DLQ's retention period expires.
    LetterAgeEnded,
    /// Someone inspects the message in the DLQ.
    LookedAt,
    /// An event filter discards the message.
    FilteredOut,
    /// The message exceeds the queue's length limit or TTL.
    Overflowed,
}

/// One step of a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Step {
    /// The event.
    pub event: Event,
    /// The delivery that the event belongs to, counted from 1; 0 if it concerns the message as a whole.
    pub delivery: u32,
}

const EVENTS: [Event; 15] = [
    Event::Received,
    Event::TurnedAway,
    Event::Started,
    Event::Worked,
    Event::Settled,
    Event::Failed,
    Event::NeighbourFailed,
    Event::Killed,
    Event::LeaseEnded,
    Event::GivenUp,
    Event::AgeEnded,
    Event::LetterAgeEnded,
    Event::LookedAt,
    Event::FilteredOut,
    Event::Overflowed,
];

/// A harmful outcome for one message. Rules ask whether it is reachable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Hazard {
    FailureDiscarded,
    FailureAcknowledged,
    ExpiredBeforeDlq,
    ExpiredInDlq,
    ExpiredUnread,
    FilteredOut,
    DlqBypassed,
    EventDiscarded,
    DeadLetterUnroutable,
    DeadLetterDropped,
    DeletedByInspection,
    LostInCrash,
    CrashAcknowledged,
    Overflowed,
    HeadOfLineBlocked,
    RedeliveredForever,
    RedeliveredWhileRunning,
    RedeliveredWhileWaiting,
    RedeliveredWithBatch,
    NeverRetried,
    DeadLetteredUnprocessed,
    Reordered,
}

impl Hazard {
    const ALL: [Hazard; 22] = [
        Hazard::FailureDiscarded,
        Hazard::FailureAcknowledged,
        Hazard::ExpiredBeforeDlq,
        Hazard::ExpiredInDlq,
        Hazard::ExpiredUnread,
        Hazard::FilteredOut,
        Hazard::DlqBypassed,
        Hazard::EventDiscarded,
        Hazard::DeadLetterUnroutable,
        Hazard::DeadLetterDropped,
        Hazard::DeletedByInspection,
        Hazard::LostInCrash,
        Hazard::CrashAcknowledged,
        Hazard::Overflowed,
        Hazard::HeadOfLineBlocked,
        Hazard::RedeliveredForever,
        Hazard::RedeliveredWhileRunning,
        Hazard::RedeliveredWhileWaiting,
        Hazard::RedeliveredWithBatch,
        Hazard::NeverRetried,
        Hazard::DeadLetteredUnprocessed,
        Hazard::Reordered,
    ];
}

/// Caches the model checker's results, because most queues behave alike.
#[derive(Default)]
pub(crate) struct Searches(Vec<(Behavior, Found)>);

/// The reachable hazards, each with its shortest trace.
pub(crate) type Found = Vec<(Hazard, Vec<Step>)>;

impl Searches {
    pub(crate) fn of(&mut self, behavior: Behavior) -> &Found {
        let index = self.0.iter().position(|(it, _)| *it == behavior).unwrap_or_else(|| {
            self.0.push((behavior, search(behavior)));
            self.0.len() - 1
        });
        &self.0[index].1
    }
}

fn search(behavior: Behavior) -> Found {
    let mut check = Check::new(behavior, Bounds::default());
    check.run(u64::MAX);
    let run = |(mark, hazard): (usize, Hazard)| {
        let path = check.path(check.first(mark)?);
        Some((hazard, behavior.steps(path.into_iter().map(|it| EVENTS[usize::from(it)]))))
    };
    Hazard::ALL.into_iter().enumerate().filter_map(run).collect()
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Place {
    Ready,
    InFlight,
    Settled,
    InDlq,
    Gone,
}

const PLACES: [Place; 5] = [Place::Ready, Place::InFlight, Place::Settled, Place::InDlq, Place::Gone];

/// The progress of one delivery of the message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Copy {
    None,
    Waiting,
    Running,
    Worked,
}

const COPIES: [Copy; 4] = [Copy::None, Copy::Waiting, Copy::Running, Copy::Worked];

/// The cause of the latest redelivery: a failure, a visibility timeout that expired while running or waiting, or another batch item.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Cause {
    Failure,
    Run,
    Wait,
    Batch,
}

const CAUSES: [Cause; 4] = [Cause::Failure, Cause::Run, Cause::Wait, Cause::Batch];

/// The model's state: one message, with at most two concurrent deliveries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Message {
    place: Place,
    /// The receive count, capped at 3 because higher counts add no new behavior.
    receives: u8,
    copies: [Copy; 2],
    effects: u8,
    cause: Cause,
    ran: bool,
    failed: bool,
}

fn mark(hazard: Hazard) -> u64 {
    Hazard::ALL.iter().position(|it| *it == hazard).map_or(0, |at| 1 << at)
}

impl Model for Behavior {
    type State = Message;
    const MARKS: usize = Hazard::ALL.len();
    const EDGES: usize = 0;

    fn initial(&self) -> Message {
        Message {
            place: Place::Ready,
            receives: 0,
            copies: [Copy::None; 2],
            effects: 0,
            cause: Cause::Failure,
            ran: false,
            failed: false,
        }
    }

    fn actions(&self) -> u16 {
        15
    }

    fn pack(&self, state: &Message) -> u64 {
        let Message { place, receives, copies: [first, second], effects, cause, ran, failed } = *state;
        [
            (place as u64, 3),
            (u64::from(receives), 2),
            (first as u64, 2),
            (second as u64, 2),
            (u64::from(effects), 2),
        ]
        .into_iter()
        .chain([(cause as u64, 2), (u64::from(ran), 1), (u64::from(failed), 1)])
        .fold(0, |packed, (value, bits)| packed << bits | value)
    }

    #[expect(clippy::cast_possible_truncation, reason = "two bits each")]
    fn unpack(&self, packed: u64) -> Message {
        let take = |from: u32, bits: u32| (packed >> from & ((1 << bits) - 1)) as usize;
        Message {
            failed: take(0, 1) == 1,
            ran: take(1, 1) == 1,
            cause: CAUSES[take(2, 2)],
            effects: take(4, 2) as u8,
            copies: [COPIES[take(8, 2)], COPIES[take(6, 2)]],
            receives: take(10, 2) as u8,
            place: PLACES[take(12, 3)],
        }
    }

    fn dense(&self) -> Option<u32> {
        Some(5 << 12)
    }

    fn step(&self, state: &Message, action: u16) -> Option<Transition<Message>> {
        let mut to = *state;
        let marks = self.happen(&mut to, *EVENTS.get(usize::from(action))?)?;
        Some(Transition { to, marks, edge: None })
    }
}

impl Behavior {
    /// Replays a trace to label each event with its delivery.
    fn steps(self, events: impl Iterator<Item = Event>) -> Vec<Step> {
        let mut message = self.initial();
        let mut deliveries = [0; 2];
        let mut count = 0;
        let step = |event| {
            let before = message.copies;
            self.happen(&mut message, event);
            let changed = (0..2).find(|it| before[*it] != message.copies[*it]);
            if let (Event::Received, Some(copy)) = (event, changed) {
                count += 1;
                deliveries[copy] = count;
            }
            Step { event, delivery: changed.map_or(0, |it| deliveries[it]) }
        };
        events.map(step).collect()
    }

    /// Applies an event. Returns the hazards that it causes as a bit mask, or `None` if it cannot occur in this state.
    fn happen(self, it: &mut Message, event: Event) -> Option<u64> {
        let is_given_up = self.tries > 0 && it.receives >= self.tries;
        let find = |it: &Message, wanted: Copy| it.copies.iter().position(|copy| *copy == wanted);
        match event {
            Event::Received => {
                let free = find(it, Copy::None).filter(|_| it.place == Place::Ready && !is_given_up)?;
                it.copies[free] = Copy::Waiting;
                it.receives = 3.min(it.receives + 1);
                it.place = Place::InFlight;
                Some(0)
            }
            Event::TurnedAway => {
                let copy = find(it, Copy::Waiting).filter(|_| self.slots_may_lack)?;
                it.copies[copy] = Copy::None;
                Some(0)
            }
            Event::Started => {
                let copy = find(it, Copy::Waiting)?;
                it.copies[copy] = Copy::Running;
                it.ran = true;
                Some(0)
            }
            Event::Worked => {
                let copy = find(it, Copy::Running)?;
                it.copies[copy] = Copy::Worked;
                it.effects = 2.min(it.effects + 1);
                // If the message is already in the DLQ, a redrive will repeat this side effect.
                let is_doubled = it.effects == 2 || it.place == Place::InDlq;
                Some(if is_doubled { Self::doubled(*it) } else { 0 })
            }
            Event::Settled => {
                let copy = find(it, Copy::Worked)?;
                it.copies[copy] = Copy::None;
                if matches!(it.place, Place::Ready | Place::InFlight) {
                    it.place = Place::Settled;
                }
                Some(0)
            }
            Event::Failed => {
                let copy = find(it, Copy::Running)?;
                it.copies[copy] = Copy::None;
                it.failed = true;
                if self.answer_ignored && it.place == Place::InFlight {
                    it.place = Place::Gone;
                    return Some(mark(Hazard::FailureAcknowledged));
                }
                if self.failure_drops && it.place == Place::InFlight {
                    it.place = Place::Gone;
                    return Some(mark(Hazard::FailureDiscarded));
                }
                Some(if self.failure_stops { mark(Hazard::HeadOfLineBlocked) } else { 0 })
            }
            Event::NeighbourFailed => {
                let (from, cause) = match self.batch {
                    Batch::Apart => return None,
                    Batch::Whole => (Copy::Worked, Cause::Batch),
                    Batch::Behind => (Copy::Waiting, Cause::Batch),
                };
                let copy = find(it, from).filter(|_| it.place == Place::InFlight)?;
                it.copies[copy] = Copy::None;
                it.cause = cause;
                Some(0)
            }
            Event::Killed => {
                let copy = find(it, Copy::Running)?;
                it.copies[copy] = Copy::None;
                it.failed = true;
                if (self.kill_loses || self.kill_settles) && it.place == Place::InFlight {
                    it.place = Place::Gone;
                    return Some(mark(if self.kill_loses {
                        Hazard::LostInCrash
                    } else {
                        Hazard::CrashAcknowledged
                    }));
                }
                // Without an attempt limit, a third crash counts as an endless loop: every later delivery is the same.
                let is_endless = self.tries == 0 && !self.ages_first && it.receives == 3;
                Some(if is_endless { mark(Hazard::RedeliveredForever) } else { 0 })
            }
            Event::LeaseEnded => {
                let is_running = find(it, Copy::Running).is_some();
                let is_waiting = find(it, Copy::Waiting).is_some();
                // The acknowledgement follows the side effect at once. The `delivery` crate models a crash between them.
                let is_settling = find(it, Copy::Worked).is_some();
                let may = (!is_running || self.run_may_outlive)
                    && (!is_waiting || self.wait_may_outlive)
                    && !is_settling;
                if it.place != Place::InFlight || !may {
                    return None;
                }
                it.place = Place::Ready;
                it.receives -= u8::from(self.timeout_is_no_attempt && is_running && it.receives == 1);
                if is_running || is_waiting {
                    it.cause = if is_running { Cause::Run } else { Cause::Wait };
                }
                Some(0)
            }
            _ => self.end(it, event, is_given_up || (self.may_reject && it.failed)),
        }
    }

    /// The hazard bit for a duplicate side effect, by the cause of the redelivery.
    fn doubled(it: Message) -> u64 {
        match it.cause {
            Cause::Run => mark(Hazard::RedeliveredWhileRunning),
            Cause::Wait => mark(Hazard::RedeliveredWhileWaiting),
            Cause::Batch => mark(Hazard::RedeliveredWithBatch),
            Cause::Failure => 0,
        }
    }

    /// Applies an event that removes an unacknowledged message from its queue or DLQ.
    fn end(self, it: &mut Message, event: Event, is_given_up: bool) -> Option<u64> {
        let is_idle = it.place == Place::Ready;
        let mut marks = 0;
        match event {
            Event::GivenUp if is_idle && is_given_up && !self.ages_first => {
                it.place = if self.keeps_failures { Place::InDlq } else { Place::Gone };
                if self.tries == 1 && it.failed {
                    marks |= mark(Hazard::NeverRetried);
                }
                if !it.ran && self.slots_may_lack {
                    marks |= mark(Hazard::DeadLetteredUnprocessed);
                }
                if !it.ran && it.cause == Cause::Batch {
                    marks |= mark(Hazard::RedeliveredWithBatch);
                }
                if it.failed && self.keeps_failures {
                    marks |= if self.is_ordered && self.order_matters { mark(Hazard::Reordered) } else { 0 };
                    marks |= if self.dead_lettering_may_drop { mark(Hazard::DeadLetterDropped) } else { 0 };
                    if self.dead_letters_unroutable {
                        it.place = Place::Gone;
                        marks |= mark(Hazard::DeadLetterUnroutable);
                    }
                } else if it.failed {
                    marks |=
                        mark(if self.is_pushed { Hazard::EventDiscarded } else { Hazard::FailureDiscarded });
                }
            }
            Event::AgeEnded if is_idle && it.receives == 0 && self.unread_may_age => {
                it.place = Place::Gone;
                marks = mark(Hazard::ExpiredUnread);
            }
            Event::AgeEnded if is_idle && it.failed && self.ages_first => {
                it.place = Place::Gone;
                if self.tries > 0 {
                    marks = mark(Hazard::ExpiredBeforeDlq);
                    marks |= if self.tries == 1 { mark(Hazard::NeverRetried) } else { 0 };
                } else {
                    marks = mark(Hazard::FailureDiscarded);
                    marks |= if self.is_ordered { mark(Hazard::HeadOfLineBlocked) } else { 0 };
                    marks |= if self.dlq_misplaced { mark(Hazard::DlqBypassed) } else { 0 };
                }
            }
            Event::LetterAgeEnded if it.place == Place::InDlq && self.may_expire_in_dlq => {
                it.place = Place::Gone;
                marks = mark(Hazard::ExpiredInDlq);
            }
            Event::LookedAt if it.place == Place::InDlq && self.looking_deletes => {
                it.place = Place::Gone;
                marks = mark(Hazard::DeletedByInspection);
            }
            Event::FilteredOut if is_idle && self.filter_deletes => {
                it.place = Place::Gone;
                marks = mark(Hazard::FilteredOut);
            }
            Event::Overflowed if is_idle && self.overflow_deletes => {
                it.place = Place::Gone;
                marks = mark(Hazard::Overflowed);
            }
            _ => return None,
        }
        Some(marks)
    }
}

#[cfg(test)]
mod tests {
    use super::Hazard;
    use super::{Batch, Behavior, Event, search};

    fn codes(behavior: Behavior) -> Vec<Hazard> {
        search(behavior).into_iter().map(|(hazard, _)| hazard).collect()
    }

    /// A safe behavior: several attempts, and a DLQ that keeps its messages.
    const GOOD: Behavior = Behavior {
        kill_loses: false,
        kill_settles: false,
        run_may_outlive: false,
        timeout_is_no_attempt: false,
        wait_may_outlive: false,
        slots_may_lack: false,
        batch: Batch::Apart,
        tries: 2,
        keeps_failures: true,
        may_reject: false,
        ages_first: false,
        unread_may_age: false,
        may_expire_in_dlq: false,
        dead_letters_unroutable: false,
        dead_lettering_may_drop: false,
        looking_deletes: false,
        is_ordered: false,
        order_matters: false,
        failure_stops: false,
        failure_drops: false,
        answer_ignored: false,
        filter_deletes: false,
        dlq_misplaced: false,
        is_pushed: false,
        overflow_deletes: false,
    };

    #[test]
    fn a_safe_behavior_has_no_hazards() {
        assert_eq!(codes(GOOD), []);
    }

    #[test]
    fn each_unsafe_setting_causes_only_its_own_hazard() {
        for (behavior, wanted) in [
            (Behavior { run_may_outlive: true, ..GOOD }, Hazard::RedeliveredWhileRunning),
            (Behavior { wait_may_outlive: true, ..GOOD }, Hazard::RedeliveredWhileWaiting),
            (Behavior { batch: Batch::Whole, ..GOOD }, Hazard::RedeliveredWithBatch),
            (Behavior { batch: Batch::Behind, ..GOOD }, Hazard::RedeliveredWithBatch),
            (Behavior { tries: 1, ..GOOD }, Hazard::NeverRetried),
            (Behavior { slots_may_lack: true, ..GOOD }, Hazard::DeadLetteredUnprocessed),
            (Behavior { keeps_failures: false, ..GOOD }, Hazard::FailureDiscarded),
            (Behavior { ages_first: true, ..GOOD }, Hazard::ExpiredBeforeDlq),
            (Behavior { tries: 0, ..GOOD }, Hazard::RedeliveredForever),
            (Behavior { kill_loses: true, ..GOOD }, Hazard::LostInCrash),
            (Behavior { answer_ignored: true, ..GOOD }, Hazard::FailureAcknowledged),
            (Behavior { is_ordered: true, order_matters: true, ..GOOD }, Hazard::Reordered),
        ] {
            assert_eq!(codes(behavior), [wanted]);
        }
    }

    #[test]
    fn finds_the_shortest_trace() {
        let found = search(Behavior { run_may_outlive: true, ..GOOD });
        let run: Vec<_> = found[0].1.iter().map(|it| (it.event, it.delivery)).collect();
        let twice = |delivery| [(Event::Received, delivery), (Event::Started, delivery)];
        let worked = [(Event::Worked, 1), (Event::Worked, 2)];
        assert_eq!(run, [&twice(1)[..], &[(Event::LeaseEnded, 0)], &twice(2), &worked].concat());
    }
}

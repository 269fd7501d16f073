//! The state space: what the checker calls and changes in each state, and its bounds.

use super::message::{Consumer, Message, Payload};
use super::protocol::Reply;
use super::report::Record;
use lifecycle::StateName::{self, Quarantined, Ready, Redriven, Retry, Succeeded};

/// A call to the checked code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Call {
    Create,
    ReceiveCycle,
    Redrive { approved: bool, fixed: bool, candidate: Option<Payload> },
    Consume,
}

impl Call {
    /// Whether the course's function goes past its state check.
    pub(super) fn starts_from(self, state: StateName) -> bool {
        matches!(
            (self, state),
            (Self::ReceiveCycle, Ready) | (Self::Redrive { .. }, Quarantined) | (Self::Consume, Redriven)
        )
    }

    /// How many arguments differ from the happy path.
    pub(super) fn deviations(self) -> u8 {
        let Self::Redrive { approved, fixed, candidate } = self else { return 0 };
        u8::from(!approved) + u8::from(!fixed) + u8::from(candidate.is_some())
    }
}

/// A change between two calls.
#[derive(Clone, Copy, Debug)]
pub(super) enum Change {
    Consumer(Consumer),
    Age(u16),
    UnknownEffect(bool),
    Body(Payload),
    OtherId(bool),
    State(StateName),
}

/// The inputs that only the checker may change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) struct Environment {
    pub(super) consumer: Consumer,
    pub(super) age: u16,
    pub(super) unknown_effect: bool,
    pub(super) body: Payload,
    pub(super) other_id: bool,
}

impl Environment {
    /// How many inputs differ from the happy path, which has both the old and the fixed consumer.
    pub(super) fn deviations(self) -> u8 {
        u8::from(self.consumer == Consumer::Unrelated)
            + u8::from(self.age > 0)
            + u8::from(self.unknown_effect)
            + u8::from(self.body != Payload::Original)
            + u8::from(self.other_id)
    }
}

/// The checked code's record, its environment, and the history that the invariants need.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) struct State {
    /// An index into [`Message::all`].
    pub(super) message: usize,
    /// An index into [`StateName::ALL`].
    name: u8,
    pub(super) created_at: u16,
    pub(super) receives_this_cycle: u16,
    pub(super) total_receives: u16,
    pub(super) redrives: u16,
    /// The redrives that happened, whatever the record's counter says.
    pub(super) observed_redrives: u8,
    /// Whether an approved redrive is in progress.
    pub(super) approved: bool,
    /// Whether the checker has set the state, which it does at most once in a run.
    forced: bool,
    /// Whether the code has the record in its quarantine list. It stays false unless the adapter can restore that.
    pub(super) listed: bool,
    pub(super) environment: Environment,
}

impl State {
    pub(super) fn initial(index: usize, message: &Message) -> Self {
        Self { message: index, created_at: message.created_at, ..Self::default() }
    }

    pub(super) fn name(&self) -> StateName {
        StateName::ALL[usize::from(self.name)]
    }

    /// Whether this is the course's example on its first pass: three receives, one redrive and one consume at most.
    pub(super) fn is_first_pass(&self) -> bool {
        self.message == 0 && !self.forced && self.observed_redrives <= 1 && self.total_receives <= 4
    }

    /// How many inputs may deviate at once. The full product everywhere would be too slow for the page.
    fn max_deviations(&self, reaches_gates: bool) -> u8 {
        match (self.is_first_pass(), reaches_gates) {
            (true, true) => u8::MAX,
            (true, false) | (false, true) => 2,
            (false, false) => 1,
        }
    }

    /// The calls to make from this state, simplest arguments first.
    pub(super) fn calls(self) -> impl Iterator<Item = Call> {
        let redrives = Payload::CANDIDATES.into_iter().flat_map(|candidate| {
            [(true, true), (false, true), (true, false), (false, false)]
                .map(|(approved, fixed)| Call::Redrive { approved, fixed, candidate })
        });
        [Call::ReceiveCycle, Call::Consume].into_iter().chain(redrives).filter(move |call| {
            let deviations = self.environment.deviations() + call.deviations();
            let reaches_gates = call.starts_from(self.name());
            if self.environment.body.is_tried_alone()
                || matches!(call, Call::Redrive { candidate: Some(body), .. } if body.is_tried_alone())
            {
                return reaches_gates && deviations == 1;
            }
            deviations <= self.max_deviations(reaches_gates)
        })
    }

    /// The changes to make from this state, each with its result.
    pub(super) fn changes(self, message: &Message) -> impl Iterator<Item = (Change, Self)> + use<> {
        let environment = self.environment;
        // No call leads to a second quarantine, a second cycle or a record at rest in RETRY.
        let forced: &[StateName] = match self.name() {
            _ if self.forced => &[],
            Ready => &[Retry],
            Quarantined => &[Ready],
            Succeeded if self.observed_redrives > 0 => &[Quarantined, Ready],
            Redriven => &[Quarantined],
            _ => &[],
        };
        [Consumer::Fixed, Consumer::Old, Consumer::Unrelated]
            .map(Change::Consumer)
            .into_iter()
            .chain(message.ages.into_iter().filter(move |&age| age > environment.age).map(Change::Age))
            .chain([
                Change::UnknownEffect(!environment.unknown_effect),
                Change::OtherId(!environment.other_id),
            ])
            .chain(Payload::STORED.map(Change::Body))
            .chain(forced.iter().copied().map(Change::State))
            .map(move |change| (change, self.changed(change)))
            .filter(move |(_, next)| {
                let reaches_gates = matches!(next.name(), Ready | Quarantined | Redriven);
                let limit = if next.environment.body.is_tried_alone() {
                    reaches_gates.into()
                } else {
                    next.max_deviations(reaches_gates)
                };
                *next != self && next.environment.deviations() <= limit
            })
    }

    pub(super) fn changed(mut self, change: Change) -> Self {
        match change {
            Change::Consumer(consumer) => self.environment.consumer = consumer,
            Change::Age(age) => self.environment.age = age,
            Change::UnknownEffect(unknown) => self.environment.unknown_effect = unknown,
            Change::Body(body) => self.environment.body = body,
            Change::OtherId(other) => self.environment.other_id = other,
            Change::State(name) => return Self { name: name as u8, forced: true, approved: false, ..self },
        }
        self
    }

    /// Whether a call that left `after` put the message back into processing.
    pub(super) fn is_redriven(&self, call: Call, after: &Record) -> bool {
        match StateName::from_code(&after.state) {
            Some(Redriven) => self.name() != Redriven || after.redrives > self.redrives.into(),
            Some(name @ (Ready | Retry | Succeeded)) => {
                name != self.name() && matches!(call, Call::Redrive { .. })
            }
            _ => false,
        }
    }

    /// The state after a call, or `None` if the record is outside the state space.
    pub(super) fn after(&self, call: Call, reply: &Reply, message: &Message) -> Option<Self> {
        let record = &reply.outcome.record;
        let name = StateName::from_code(&record.state)?;
        let redriven = self.is_redriven(call, record);
        let approved =
            if redriven { matches!(call, Call::Redrive { approved: true, .. }) } else { self.approved };
        let next = Self {
            name: name as u8,
            created_at: record.created_at.try_into().ok()?,
            receives_this_cycle: record.receives_this_cycle.try_into().ok()?,
            total_receives: record.total_receives.try_into().ok()?,
            redrives: record.redrives.try_into().ok()?,
            observed_redrives: self.observed_redrives.saturating_add(redriven.into()),
            approved: approved && matches!(name, Ready | Retry | Redriven),
            listed: reply.listed,
            ..*self
        };
        (next.record(message) == *record).then_some(next)
    }

    /// The record, with its body in canonical form.
    pub(super) fn record(&self, message: &Message) -> Record {
        Record {
            operation_id: message.operation_id(self.environment.other_id).as_str().into(),
            body: message.body(self.environment.body).canonical().into(),
            trace_id: message.lab.start.record.trace_id.as_ref().into(),
            created_at: self.created_at.into(),
            state: self.name().code().into(),
            receives_this_cycle: self.receives_this_cycle.into(),
            total_receives: self.total_receives.into(),
            redrives: self.redrives.into(),
            unknown_effect: self.environment.unknown_effect,
            original_operation_id: message.operation_id(false).as_str().into(),
            original_hash: message.hash.clone(),
        }
    }

    /// Whether a success in this call needs an approval and the final gates. Only an ordinary receive cycle does not.
    pub(super) fn needs_final_gates(&self, call: Call) -> bool {
        let first_delivery = self.observed_redrives == 0 || self.forced;
        !(call == Call::ReceiveCycle && matches!(self.name(), Ready | Retry) && first_delivery)
    }
}

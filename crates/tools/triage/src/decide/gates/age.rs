//! The evidence for gate 5, Age. A redrive resets the broker's timestamp, which then proves only a minimum age.

use crate::decide::grounds::Grounds;
use crate::decide::{MICROS, body_time};
use crate::evidence::path::Target;
use crate::evidence::scope::Scope;
use crate::{Message, Policy, Reason, Said, Statement, System, Time, Trap};
use lifecycle::Fact;

/// The tolerated clock skew, in microseconds. A creation time further in the future is treated as unknown.
const MAX_CLOCK_SKEW: i64 = 300 * MICROS;

/// A creation time, from either the export or a statement.
enum Creation<'a> {
    Shown(&'a Time),
    Stated(&'a Said<i64>),
}

impl<'a> Creation<'a> {
    fn at(&self) -> i64 {
        match self {
            Creation::Shown(time) => time.micros_since_epoch,
            Creation::Stated(said) => said.value,
        }
    }

    fn grounds(&self, why: Reason) -> Grounds<'a> {
        match self {
            Creation::Shown(time) => Grounds::shown(why, time.source.as_str()),
            Creation::Stated(said) => Grounds::given(why, said),
        }
    }
}

/// The earlier of the exported and the stated creation time, capped by other timestamps; `None` if both are missing.
/// The exported field may have been reset in transit, and a statement must not make a message younger.
fn created<'a>(message: &'a Message, said: &'a Statement) -> Option<Creation<'a>> {
    let shown = message.clocks.created.as_ref().map(Creation::Shown);
    let stated = said.created.as_ref().map(Creation::Stated);
    // A stated creation time cannot be later than any timestamp of the message.
    let bounds = [&message.earliest_time, &message.clocks.last_attempt];
    let bounds = bounds.into_iter().flatten().filter(|_| said.created.is_some()).map(Creation::Shown);
    let known = shown.into_iter().chain(stated).chain(bounds).min_by_key(Creation::at)?;
    // A message cannot have been created after it was dead-lettered.
    let dead_lettered = message.clocks.dead_lettered.as_ref().map(Creation::Shown);
    Some(dead_lettered.filter(|it| it.at() < known.at()).unwrap_or(known))
}

/// The time that the message's age is counted from, in microseconds since the Unix epoch; `None` if it is unknown.
pub(crate) fn creation_time(message: &Message, said: &Statement) -> Option<i64> {
    created(message, said).map(|it| it.at())
}

/// The age and the time to live in microseconds.
///
/// A RabbitMQ expiration matters only to a message that is otherwise young enough, so the statement about it lifts no other limit.
pub(super) fn age_and_ttl<'a>(
    message: &'a Message,
    policy: &Policy,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<i64>, Fact<i64>, Grounds<'a>) {
    let (age, ttl, grounds) = age_by_created_term(message, policy, scope, was_redriven);
    let Some(expiration) = message.expiration() else { return (age, ttl, grounds) };
    if age.is_below(ttl) != Fact::Known(true) || !expiration.has_passed(policy.now) {
        return (age, ttl, grounds);
    }
    match &scope.statement.wanted_after_expiry {
        Some(wanted) if wanted.value => (age, ttl, Grounds::given(Reason::WantedAfterExpiry, wanted)),
        Some(unwanted) => (Fact::Known(0), Fact::Known(0), Grounds::given(Reason::ProducerExpired, unwanted)),
        None => (Fact::Unknown, ttl, Grounds::shown(Reason::ExpirationPassed, &expiration.path).of_unknown()),
    }
}

/// Like `age`, but if the `created` term is a path, a message with no time there cannot pass on the broker's timestamp.
fn age_by_created_term<'a>(
    message: &'a Message,
    policy: &Policy,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<i64>, Fact<i64>, Grounds<'a>) {
    let (age, ttl, grounds) = age(message, policy, scope, was_redriven);
    match scope.created_path.as_ref().map(|it| it.value.text.as_str()) {
        Some(path) if scope.statement.created.is_none() && age.is_below(ttl) != Fact::Known(false) => {
            (Fact::Unknown, ttl, Grounds::shown(Reason::CreationUnknown, path).of_unknown())
        }
        Some(path) if scope.is_created_from_path && grounds.said.is_some() => {
            let is_dead_letter_time =
                scope.created_path.as_ref().is_some_and(|it| it.value.target == Target::DeadLetterTime);
            let is_lower_bound = is_dead_letter_time && grounds.why == Reason::Young;
            let shown = Grounds::shown(
                if is_lower_bound { Reason::YoungSinceDeadLettered } else { grounds.why },
                path,
            );
            (age, ttl, if age == Fact::Unknown { shown.of_unknown() } else { shown })
        }
        _ => (age, ttl, grounds),
    }
}

/// The age and the time to live in microseconds.
fn age<'a>(
    message: &'a Message,
    policy: &Policy,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<i64>, Fact<i64>, Grounds<'a>) {
    let said = &scope.statement;
    let ttl = policy.ttl_seconds.map_or(Fact::Unknown, |ttl| Fact::Known(i64::from(ttl) * MICROS));
    // The producer's expiry applies regardless of the policy. The exception is an expiry that the broker ignores in the DLQ:
    // it may come from the queue's own TTL setting, so the age decides instead.
    let lapsed = message.expires_at.as_ref().filter(|it| it.micros_since_epoch <= policy.now);
    let is_enforced = |it: &&Time| it.trap != Some(Trap::NotObservedInTheDeadLetterQueue);
    if let Some(expires) = lapsed.filter(is_enforced) {
        let grounds = Grounds::shown(Reason::ProducerExpired, expires.source.as_str());
        return (Fact::Known(policy.now.saturating_sub(expires.micros_since_epoch)), Fact::Known(0), grounds);
    }
    let Some(created) = created(message, said) else {
        return (Fact::Unknown, ttl, Grounds::unknown(Reason::CreationUnknown));
    };
    let age = policy.now.saturating_sub(created.at());
    if age < -MAX_CLOCK_SKEW {
        return (Fact::Unknown, ttl, created.grounds(Reason::CreationAhead).of_unknown());
    }
    // These timestamps reset on each redrive, so after one they give only a lower bound on the age.
    let is_set_on_sending = |time: &Time| {
        time.trap == Some(Trap::AcceptedByTheBroker)
            || [System::Kafka, System::EventBridge].contains(&message.system)
    };
    let was_reset = was_redriven
        && said.created.as_ref().is_none_or(|it| it.value > created.at().saturating_add(MAX_CLOCK_SKEW))
        && matches!(&created, Creation::Shown(time) if is_set_on_sending(time));
    if was_reset && matches!(ttl, Fact::Known(ttl) if age < ttl) {
        return (Fact::Unknown, ttl, created.grounds(Reason::YoungSinceSentAgain).of_unknown());
    }
    if let Fact::Known(ttl) = ttl
        && age < ttl
        && let Some((at, path)) = body_time::earliest(message, scope, policy.now)
        && at <= policy.now.saturating_sub(ttl)
    {
        return (Fact::Unknown, Fact::Known(ttl), Grounds::shown(Reason::OlderByItsBody, path).of_unknown());
    }
    let grounds = match ttl {
        Fact::Unknown => Grounds::unknown(Reason::TtlUnknown),
        Fact::Known(ttl) => match (age < ttl, lapsed) {
            (false, _) => created.grounds(Reason::TooOld),
            (true, None) => created.grounds(Reason::Young),
            (true, Some(lapsed)) => Grounds::shown(Reason::YoungButLapsed, lapsed.source.as_str()),
        },
    };
    (Fact::Known(age), ttl, grounds)
}

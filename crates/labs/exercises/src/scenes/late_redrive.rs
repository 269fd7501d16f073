//! A redrive close to a message's expiry, into a queue that gives it a new timestamp, for a consumer that is one tick behind.

use crate::level::Level;
use crate::steps;
use lifecycle::{Action, Answer, Fixture, Lifecycle, Rules, StateName, Variant, World};
use serde::{Deserialize, Serialize};

/// How the consumer checks the age again. Gate 5 of the redrive always has the real age and the course's time to live.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ExpiryCheck {
    /// It counts from the queue's timestamp.
    QueueTimestamp,
    /// It counts from the queue's timestamp, and accepts only half the time to live.
    LowerLimit,
    /// It counts from the creation time that the producer wrote into the message.
    CreationTime,
}

/// How a late redrive ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum LateOutcome {
    /// The message was processed before it expired.
    InTime,
    /// A gate refused the redrive.
    Refused,
    /// The message was processed although it had expired.
    TooLate,
    /// The consumer's check held the message.
    Held,
}

/// One run. Times, ages and limits are in ticks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LateRedrive {
    /// When the message was created, which is also its first timestamp in the queue.
    pub created_at: u32,
    /// The age at which it expires.
    pub ttl: u32,
    /// When it was redriven. If the redrive passes, this is its new timestamp in the queue.
    pub redriven_at: u32,
    /// The age that gate 5 of the redrive read.
    pub age_at_redrive: u32,
    /// When the consumer gets to it.
    pub consumed_at: u32,
    /// The age from which the consumer refuses.
    pub consumer_limit: u32,
    /// The age that the consumer computes at `consumed_at`.
    pub age_read: u32,
    /// The time since its creation, at `consumed_at`.
    pub real_age: u32,
    /// How the run ends.
    pub outcome: LateOutcome,
    /// The steps to submit for the exercise. Grading replays them by the exercise's rules, so a run by other rules has none.
    pub steps: Option<String>,
}

/// The rules of the redrive, and those of the consume.
fn rules_for(check: ExpiryCheck, course: Rules) -> (Rules, Rules) {
    let resets_age = Rules { variants: [Variant::ResetsAge].into_iter().collect(), ..course };
    match check {
        ExpiryCheck::QueueTimestamp => (resets_age, course),
        ExpiryCheck::LowerLimit => {
            let mut lower_limit = course;
            lower_limit.policy.ttl /= 2;
            (resets_age, lower_limit)
        }
        ExpiryCheck::CreationTime => (course, course),
    }
}

/// Redrives the message of `exercise` at tick `redriven_at`, and consumes it one tick later.
///
/// Returns `None` if the exercise's start is invalid, or the tick is before the message's creation or the clock's last.
pub fn late_redrive(exercise: &Level, redriven_at: u32, check: ExpiryCheck) -> Option<LateRedrive> {
    let lab = exercise.lab().ok()?;
    let mut world = steps::replay(&lab, &exercise.begun().ok()?)?;
    let (redrive_rules, consume_rules) = rules_for(check, lab.rules);
    let created_at = world.record.life.created_at;
    let consumed_at = redriven_at.checked_add(1)?;
    let age_at_redrive = redriven_at.checked_sub(created_at)?;
    let real_age = consumed_at - created_at;

    let redrive = [Action::Turn(Fixture::Clock(redriven_at)), Action::Redrive];
    let consume = [Action::Turn(Fixture::Tick), Action::Consume];
    let is_redriven = reaches(StateName::Redriven, &mut world, &redrive, redrive_rules);
    let is_processed = reaches(StateName::Succeeded, &mut world, &consume, consume_rules);
    let has_expired = real_age >= lab.rules.policy.ttl;
    let outcome = if !is_redriven {
        LateOutcome::Refused
    } else if !is_processed {
        LateOutcome::Held
    } else if has_expired {
        LateOutcome::TooLate
    } else {
        LateOutcome::InTime
    };

    let has_exercise_rules = redrive_rules == lab.rules && consume_rules == lab.rules;
    let steps =
        if has_exercise_rules { steps::write::<Lifecycle>(&[redrive, consume].concat()) } else { None };
    Some(LateRedrive {
        created_at,
        ttl: lab.rules.policy.ttl,
        redriven_at,
        age_at_redrive,
        consumed_at,
        consumer_limit: consume_rules.policy.ttl,
        age_read: u32::try_from(world.record.life.age(consumed_at)).ok()?,
        real_age,
        outcome,
        steps,
    })
}

/// Applies `actions` by `rules`, and returns whether the last one moved the message to `state`.
fn reaches(state: StateName, world: &mut World, actions: &[Action], rules: Rules) -> bool {
    let lab = Lifecycle { rules, start: world.clone() };
    let mut last_answer = None;
    for action in actions {
        last_answer = Some(lab.act(world, action, &mut |_| {}));
    }
    last_answer == Some(Answer::Moved(state))
}

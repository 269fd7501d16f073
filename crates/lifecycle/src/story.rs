//! Nine example failures, each shown without and with the gate that prevents it.
//!
//! Each example runs the course's state machine with only the first few gates switched on. The machine does not model customer
//! charges, so this module counts one for each success, and one for an attempt that took effect but whose response was lost.

use crate::action::{Action, Fixture};
use crate::answer::Answer;
use crate::gate::{Checkpoint, FINAL_GATES, REDRIVE_GATES};
use crate::lab::{Lifecycle, Session};
use crate::link_codec::Link;
use crate::record::OutsideEffect;
use crate::rules::Rules;
use crate::screen::View;
use crate::state::StateName;
use machine::Linked as _;
use serde::Serialize;

/// The setup of one example. Steps use the link encoding.
struct Example {
    /// The steps that happen before the redrive.
    before: &'static str,
    /// The steps of a copy that the main queue keeps retrying, independently of the redrive.
    alone: Option<&'static str>,
    /// The tick at which the message is consumed, if that is later than the redrive.
    taken_at: Option<u32>,
    /// Whether fixing the consumer makes the redrive safe.
    can_mend: bool,
}

const EXAMPLE: Example = Example { before: "", alone: None, taken_at: None, can_mend: false };

/// One example for each redrive gate, in gate order, and one for the final gates.
const EXAMPLES: [Example; REDRIVE_GATES.len() + 1] = [
    Example { before: "o~o~s1-2~a~f", alone: Some("o~o~s1-2~o"), ..EXAMPLE },
    Example { before: "c~s1-2~f", ..EXAMPLE },
    Example { before: "c~a~f", can_mend: true, ..EXAMPLE },
    Example { before: "c~s1-2~a~f~u", ..EXAMPLE },
    Example { before: "c~s1-2~a~f~n12", ..EXAMPLE },
    Example { before: "c~s1-2~a~f~ib3RoZXItb3BlcmF0aW9u", ..EXAMPLE },
    Example { before: "c~s1-2~a~f~x", ..EXAMPLE },
    Example { before: "c~s1-2~a~f~d~k~qqua", ..EXAMPLE },
    Example { before: "c~s1-2~a~f~n11", taken_at: Some(12), ..EXAMPLE },
];

/// One example failure: a message before and after a redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StoryView {
    /// The message before the redrive.
    pub rest: LetterView,
    /// The message after the redrive.
    pub end: LetterView,
    /// The zero-based index of the gate that refused the message, or `None` if none did. The final gates share index 8.
    pub stopped_at: Option<u32>,
    /// Whether the main queue is still retrying a copy of the message.
    pub has_copy: bool,
    /// Whether fixing the consumer makes the redrive safe.
    pub can_mend: bool,
}

/// The message at one stage of an example.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LetterView {
    /// Where the message is.
    pub place: LetterPlace,
    /// The view of the lab at this stage.
    pub view: View,
    /// Each attempt in order, including retries that are still pending.
    pub tries: Vec<Try>,
    /// How many times the customer was charged; `None` if that is unknown.
    pub charged: Option<u32>,
}

/// The location of a message in an example.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum LetterPlace {
    /// In the dead-letter queue.
    Tray,
    /// Delivered to the consumer.
    Consumer,
    /// Held after a refusal.
    Held,
}

/// The result of one delivery attempt.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Try {
    /// The attempt failed.
    Failed,
    /// The attempt succeeded.
    Worked,
    /// The attempt returned no response, so its result is unknown.
    Unanswered,
    /// The attempt is still pending.
    ToCome,
}

/// Runs the example at `index` with only the first `gates_on` gates switched on. Returns `None` if there is no such example.
/// With `is_fixed`, the consumer is fixed before the redrive, if that helps in this example.
///
/// ```
/// let without = lifecycle::story(0, 0, false).unwrap();
/// assert_eq!((without.stopped_at, without.end.charged), (None, Some(2)));
/// let with = lifecycle::story(0, 1, false).unwrap();
/// assert_eq!((with.stopped_at, with.end.charged), (Some(0), Some(0)));
/// ```
pub fn story(index: u32, gates_on: u32, is_fixed: bool) -> Option<StoryView> {
    let example = EXAMPLES.get(index as usize)?;
    let alone = match example.alone {
        Some(steps) => successes(&replay(steps, Rules::default())?),
        None => 0,
    };
    let mut session = replay(example.before, rules(gates_on as usize))?;
    if is_fixed && example.can_mend {
        session.act(&Action::Turn(Fixture::Supported([1, 2].into()))).ok()?;
    }
    let known = successes(&session);
    let receives = session.state().record.life.total_receives;
    let has_no_answer = session.state().record.outside_effect == OutsideEffect::Unknown;
    // A success ends the retries, so every attempt except the last one failed.
    let mut tries = vec![Try::Failed; receives as usize];
    if let Some(last) = tries.last_mut() {
        *last = match (known, has_no_answer) {
            (_, true) => Try::Unanswered,
            (0, false) => Try::Failed,
            _ => Try::Worked,
        };
    }
    let charged = (!has_no_answer).then_some(known);
    let rest = view(&session, LetterPlace::Tray, tries.clone(), charged);

    let mut answer = session.act(&Action::Redrive).ok()?.answer;
    if !matches!(answer, Answer::Held { .. }) {
        if let Some(tick) = example.taken_at {
            session.act(&Action::Turn(Fixture::Clock(tick))).ok()?;
        }
        answer = session.act(&Action::Consume).ok()?.answer;
    }
    let is_taken = session.state().record.life.total_receives > receives;
    let stopped_at = match answer {
        Answer::Held { at, reason } if !is_taken => match at {
            Checkpoint::Redrive => REDRIVE_GATES.iter().position(|gate| gate.reason() == reason),
            _ => Some(REDRIVE_GATES.len()),
        },
        _ => None,
    };
    let place = if matches!(answer, Answer::Held { .. }) { LetterPlace::Held } else { LetterPlace::Consumer };
    let charged = if is_taken {
        // The duplicate charge reveals that the attempt whose response was lost had succeeded.
        if let Some(last) = tries.last_mut().filter(|_| has_no_answer) {
            *last = Try::Worked;
        }
        tries.push(if place == LetterPlace::Consumer { Try::Worked } else { Try::Failed });
        Some(successes(&session) + alone + u32::from(has_no_answer))
    } else {
        charged
    };
    let end = view(&session, place, tries, charged);
    let stopped_at = stopped_at.and_then(|gate| u32::try_from(gate).ok());
    Some(StoryView { rest, end, stopped_at, has_copy: example.alone.is_some(), can_mend: example.can_mend })
}

/// Returns a session that has replayed these link-encoded steps.
fn replay(steps: &str, rules: Rules) -> Option<Session> {
    let mut session = Session::new(Lifecycle::course().under(rules));
    for action in Link::read(&format!("1.lifecycle.{steps}")).ok()?.actions {
        session.act(&action).ok()?;
    }
    Some(session)
}

/// Returns the course's rules with only the first `gates_on` gates on. The final gates together count as the ninth.
fn rules(gates_on: usize) -> Rules {
    let final_gates = if gates_on > REDRIVE_GATES.len() { &[] } else { &FINAL_GATES[..] };
    Rules {
        redrive_off: REDRIVE_GATES.into_iter().skip(gates_on).collect(),
        consume_off: final_gates.iter().copied().collect(),
        ..Rules::default()
    }
}

/// Counts the history entries in which the message is SUCCEEDED.
fn successes(session: &Session) -> u32 {
    let moments = session.history().moments();
    let worked = moments.filter(|(_, moment)| moment.state.record.life.state.name() == StateName::Succeeded);
    u32::try_from(worked.count()).unwrap_or(u32::MAX)
}

fn view(session: &Session, place: LetterPlace, mut tries: Vec<Try>, charged: Option<u32>) -> LetterView {
    let view = session.lab().view(session.state());
    if view.record.state == StateName::Retry {
        tries.resize(view.policy.receive_budget as usize, Try::ToCome);
    }
    LetterView { place, view, tries, charged }
}

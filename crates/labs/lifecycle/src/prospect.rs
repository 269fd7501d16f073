//! The answer choices for "Predict first": the outcomes that a move could have if the lab's controls were set differently.
//!
//! The outcomes are found by search. Each control has two values that a gate can distinguish, and every combination is applied
//! to a copy of the state. The result lists each reachable outcome with the fewest changes that produce it, plus at most one
//! unreachable outcome as a distractor. `crates/labs/lifecycle/tests/lifecycle/predict.rs` checks it against a finer grid of values.

use crate::action::{Action, Fixture, Move};
use crate::answer::Answer;
use crate::body::Body;
use crate::lab::Lifecycle;
use crate::record::{OperationId, SideEffect};
use crate::request::{Approval, Remediation};
use crate::schema::{BodySchema, SchemaSet};
use crate::state::StateName;
use crate::world::World;
use machine::Machine as _;

/// A candidate outcome of a move, with the input changes that produce it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Prospect {
    /// The outcome.
    pub answer: Answer,
    /// The input changes needed first. Empty if this is the actual outcome; `None` if no change produces it.
    pub turns: Option<Vec<Fixture>>,
}

/// An input that the learner can change. The message's state and counters are not controls.
#[derive(Clone, Copy)]
enum Control {
    Approval,
    Effect,
    Clock,
    OperationId,
    Body,
    Candidate,
    // Must come after `Body` and `Candidate`: it toggles support for the schema of whichever body is then checked.
    Supported,
    Remediation,
}

impl Control {
    const ALL: [Control; 8] = [
        Control::Approval,
        Control::Effect,
        Control::Clock,
        Control::OperationId,
        Control::Body,
        Control::Candidate,
        Control::Supported,
        Control::Remediation,
    ];

    /// Returns the fixture that flips this control to the other value that a gate or the handler can distinguish, or `None` if
    /// there is no such flip to try. `changed` is a body that differs from the original.
    fn flip(self, world: &World, lab: &Lifecycle, changed: &Body, of: Move) -> Option<Fixture> {
        let (record, request) = (&world.record, &world.request);
        Some(match self {
            Control::Approval => Fixture::Approval(match request.approval {
                Approval::Granted => Approval::Missing,
                Approval::Missing => Approval::Granted,
            }),
            Control::Effect => Fixture::SideEffect(match record.side_effect {
                SideEffect::None => SideEffect::Unknown,
                SideEffect::Unknown | SideEffect::Happened => SideEffect::None,
            }),
            Control::Clock => {
                let created_at = record.life.created_at;
                match created_at.checked_add(lab.rules.policy.ttl) {
                    // With a TTL of 0, the message is unexpired only at a tick before its creation.
                    Some(expires) if world.now >= expires => {
                        Fixture::Clock(created_at.min(expires.checked_sub(1)?))
                    }
                    expires => Fixture::Clock(expires?),
                }
            }
            Control::OperationId if record.operation_id_intact() => Fixture::OperationId(another_id(world)?),
            Control::OperationId => Fixture::RestoreOperationId,
            Control::Body if record.is_original(&record.body) => Fixture::Body(changed.clone()),
            Control::Body => Fixture::RestoreBody,
            // A candidate is withdrawn but never added: changing the body or the consumer already gives the same outcomes.
            Control::Candidate => request.candidate.as_ref().map(|_| Fixture::Candidate(None))?,
            Control::Supported => {
                let body = if of == Move::Redrive { request.body_to_run(record) } else { &record.body };
                let BodySchema::Version(version) = *body.schema() else { return None };
                let others = world.supported.versions().filter(|other| *other != version);
                Fixture::Supported(if world.supported.supports(body.schema()) {
                    others.collect()
                } else {
                    others.chain([version]).collect::<SchemaSet>()
                })
            }
            Control::Remediation => Fixture::Remediation(match request.remediation {
                Remediation::Fixed => Remediation::NotFixed,
                Remediation::NotFixed => Remediation::Fixed,
            }),
        })
    }
}

fn another_id(world: &World) -> Option<OperationId> {
    let original = &world.record.original_operation_id;
    let ids = ["other-operation", "another-operation"].map(OperationId::new);
    ids.into_iter().flatten().find(|id| id != original)
}

/// Returns a body that differs from the original and has a valid schema version.
fn changed_body(world: &World) -> Option<Body> {
    let original = &world.record.original_body;
    let one_byte = original.with_one_byte_changed();
    let BodySchema::Version(version) = *original.schema() else {
        return Body::parse(br#"{"schema_version":1}"#).ok();
    };
    one_byte.filter(|body| body.schema() == original.schema()).or_else(|| {
        let bodies = ["", r#""changed":true,"#];
        let body = |more| Body::parse(format!("{{{more}\"schema_version\":{version}}}").as_bytes()).ok();
        bodies.into_iter().filter_map(body).find(|body| !world.record.is_original(body))
    })
}

impl Lifecycle {
    /// Lists the outcomes that move `of` could have from `world` under every combination of controls, plus at most one
    /// unreachable outcome. The order does not reveal the actual outcome.
    ///
    /// ```
    /// use lifecycle::{Answer, Lifecycle, Move, StateName};
    /// use machine::Machine;
    /// let lab = Lifecycle::course();
    /// let prospects = lab.prospects(&lab.initial(), Move::ReceiveCycle);
    /// // With the current inputs the message is quarantined. No input makes a whole cycle end in RETRY.
    /// let turns = |state| prospects.iter().find(|it| it.answer == Answer::Moved(state)).unwrap().turns.clone();
    /// assert_eq!(turns(StateName::Quarantined), Some(vec![]));
    /// assert_eq!(turns(StateName::Retry), None);
    /// ```
    pub fn prospects(&self, world: &World, of: Move) -> Vec<Prospect> {
        let mut found: Vec<Prospect> = Vec::new();
        let changed = changed_body(world).unwrap_or_else(|| world.record.original_body.clone());
        for setting in settings() {
            let (answer, turns) = self.outcome_with(setting, world, of, &changed);
            insert_sorted(&mut found, answer, Some(turns));
        }
        for state in distractors(of) {
            // Skip a distractor that would display the same state name as an `Unchanged` outcome.
            let stays = found.iter().any(|prospect| prospect.answer == Answer::Unchanged(*state));
            if !stays && insert_sorted(&mut found, Answer::Moved(*state), None) {
                break;
            }
        }
        found
    }

    /// Flips the controls in the bit mask `setting` and runs move `of`. Returns the outcome and the changes made.
    fn outcome_with(&self, setting: u32, world: &World, of: Move, changed: &Body) -> (Answer, Vec<Fixture>) {
        let mut there = world.clone();
        let mut turns = Vec::new();
        for (place, control) in Control::ALL.into_iter().enumerate() {
            if setting >> place & 1 == 0 {
                continue;
            }
            let Some(fixture) = control.flip(&there, self, changed, of) else { continue };
            let turn = Action::Turn(fixture);
            there = self.apply(&there, &turn).state;
            if let Action::Turn(fixture) = turn {
                turns.push(fixture);
            }
        }
        (self.apply(&there, &of.action()).answer, turns)
    }
}

/// Iterates over all sets of controls as bit masks, smallest sets first, so each outcome is first found with the fewest changes.
fn settings() -> impl Iterator<Item = u32> {
    let of_count =
        |count| (0..1 << Control::ALL.len()).filter(move |setting: &u32| setting.count_ones() == count);
    (0..=u32::BITS).flat_map(of_count)
}

/// Inserts an outcome in sorted order. Returns false if it is already listed.
fn insert_sorted(found: &mut Vec<Prospect>, answer: Answer, turns: Option<Vec<Fixture>>) -> bool {
    let place =
        found.iter().position(|prospect| order(prospect.answer) >= order(answer)).unwrap_or(found.len());
    let known = found.get(place).is_some_and(|prospect| prospect.answer == answer);
    if !known {
        found.insert(place, Prospect { answer, turns });
    }
    !known
}

/// Returns the states that a beginner might wrongly expect after a move, most common mistake first.
fn distractors(of: Move) -> &'static [StateName] {
    match of {
        // One failed receive does not quarantine a message, unless the receive budget is 1.
        Move::ReceiveOnce => &[StateName::Quarantined, StateName::Retry, StateName::Redriven],
        Move::ReceiveCycle => &[StateName::Retry, StateName::Quarantined],
        // A redrive ends in REDRIVEN, not SUCCEEDED: the message must still be consumed.
        Move::Redrive => &[StateName::Succeeded],
        // Under the course's rules, a failed consume does not return the message to the DLQ.
        Move::Consume => &[StateName::Quarantined, StateName::Succeeded],
    }
}

fn order(answer: Answer) -> (u8, u8) {
    match answer {
        Answer::Moved(state) => (0, state as u8),
        Answer::Unchanged(state) => (1, state as u8),
        Answer::Held { reason, .. } => (2, reason as u8),
        Answer::Holding | Answer::Turned | Answer::Refused(_) => (3, 0),
    }
}

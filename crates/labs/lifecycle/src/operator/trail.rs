//! What the moves from the start to the current step have done: their arrows, their latest refusal and their side effects.

use super::screen::{Transition, transitions};
use crate::event::EventKind;
use crate::gate::{Checkpoint, Gate};
use crate::gates::Verdict;
use crate::lab::Session;
use crate::state::StateName;
use machine::Machine as _;
use serde::Serialize;

/// An attempt that the consumer accepted, so that the side effect ran.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AcceptedAttempt {
    /// `receive` for an ordinary delivery, and `consume` after a redrive.
    pub at: Checkpoint,
    /// The final gates whose input failed at that time, but which nothing checked.
    pub unchecked: Vec<Gate>,
}

#[derive(Default)]
pub(super) struct Trail {
    /// The distinct transitions.
    pub(super) path: Vec<Transition>,
    pub(super) refusal: Option<Transition>,
    pub(super) accepted: Vec<AcceptedAttempt>,
}

impl Trail {
    pub(super) fn of(session: &Session) -> Self {
        let (history, lab) = (session.history(), session.lab());
        let mut trail = Trail::default();
        for id in history.path() {
            let Some((before, action)) = history.moment(id).from.as_ref().filter(|(_, it)| it.is_move())
            else {
                continue;
            };
            let world = &history.moment(*before).state;
            let events = lab.apply(world, action).events;
            let mut judged = None;
            for event in &events {
                if let EventKind::Judged { at, gate, verdict, .. } = event.what {
                    let refused_by = judged.and_then(|(_, it)| it);
                    judged = Some((at, refused_by.or((verdict == Verdict::Stopped).then_some(gate))));
                }
            }
            if let Some((at, refused_by)) = judged {
                trail.judge(world.record.life.state.name(), at, refused_by);
            }
            for transition in transitions(&events) {
                if transition.to == StateName::Succeeded {
                    let evidence = world.evidence_at(transition.at, &lab.rules);
                    let gates = Checkpoint::Consume.gates().iter().copied();
                    let unchecked = gates.filter(|gate| !gate.passes(&evidence)).collect();
                    trail.accepted.push(AcceptedAttempt { at: transition.at, unchecked });
                }
                if !trail.path.contains(&transition) {
                    trail.path.push(transition);
                }
            }
        }
        trail
    }

    /// A move that passes its gates ends the refusal before it, except that a receive says nothing about a redrive.
    fn judge(&mut self, from: StateName, at: Checkpoint, refused_by: Option<Gate>) {
        if refused_by.is_some() {
            self.refusal = Some(Transition { from, to: StateName::Held, at, refused_by });
        } else if at != Checkpoint::Receive || self.refusal.is_some_and(|it| it.at == at) {
            self.refusal = None;
        }
    }
}

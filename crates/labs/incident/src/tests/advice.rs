//! A debrief's advice is safe to follow from its Replay link.

use super::learner::{follow, replay};
use super::random::{play, variants};
use crate::{Advice, FindingKind, GroupKey, Place};
use std::collections::BTreeSet;

#[test]
fn following_advice_harms_nobody_needs_no_guess_and_decides_its_operations() {
    let mut followed = BTreeSet::new();
    for variant in variants(40) {
        for case in play(variant).findings().into_iter().flat_map(|finding| finding.cases) {
            let (mut run, messages) = replay(&case);
            assert!(run.is_practice() && !run.world.is_closed);
            assert_eq!(crate::generate::scenario::clock(run.world.now), case.replay_time);
            let (start, waiting) = (run.steps.len(), run.world.quarantined(&[GroupKey::ALL]));
            for &advice in &case.advice {
                let before = run.steps.len();
                follow(&mut run, advice, &messages);
                followed.extend((run.steps.len() > before).then_some(advice));
            }
            let context = || format!("{:?} from {:?} to {:?}", case.advice, case.replay, run.link());
            let world = &run.world;
            assert!(!waiting.iter().any(|message| world.records[*message].is_harmed), "{}", context());
            // No advice can foresee a second bug, or stop the clock.
            for mark in world.marks.iter().filter(|mark| mark.cause.step >= start) {
                use FindingKind::{CanaryFailure, MissedTtl, PartialFix};
                assert!(
                    matches!(mark.kind, CanaryFailure | MissedTtl | PartialFix),
                    "{mark:?}: {}",
                    context()
                );
            }
            for &message in &messages {
                let record = &world.records[message];
                let is_too_late =
                    world.scenario.expires_at(message) <= world.now + crate::play::action::DURATIONS.approval;
                let is_spent = world.operation(message).redrives > 0 || is_too_late;
                assert!(
                    is_spent || record.hold.is_some() || record.place == Place::Archived,
                    "{}",
                    context()
                );
            }
        }
    }
    assert_eq!(followed.len(), Advice::HoldUnknown as usize + 1, "{followed:?}");
}

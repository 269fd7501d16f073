//! An archive is judged by the evidence obtained, whatever its label, and its advice fits what was true.

use super::random::variants;
use crate::generate::scenario::Status;
use crate::tests::random::Random;
use crate::{ArchiveReason, Basis, DrillId, Effect, FindingKind, GroupKey, Run, Split, Step, Variant};

const REASONS: [ArchiveReason; 4] =
    [ArchiveReason::AlreadyDone, ArchiveReason::Superseded, ArchiveReason::Copy, ArchiveReason::Expired];

fn archive_and_close(run: &Run, groups: &[GroupKey], reason: ArchiveReason) -> Run {
    let (mut run, groups) = (run.clone(), groups.to_vec());
    let approval = Step::RequestApproval { groups: groups.clone() };
    for step in [approval, Step::Archive { groups, reason }, Step::Close] {
        // The groups may be approved already, and an archive can close the incident.
        let _ = run.step(step);
    }
    run
}

#[test]
fn cancelled_work_may_be_archived_under_any_label_once_the_database_shows_it() {
    let mut run = Run::new(Variant::new(DrillId::Payments, 2));
    run.step(Step::ReadLogs).unwrap();
    run.step(Step::ReadDatabase).unwrap();
    let groups = run.console().groups(Split::default());
    let cancelled = groups.iter().find(|group| group.database == Some(Status::Cancelled)).unwrap();
    for reason in REASONS {
        let (criteria, tally) = archive_and_close(&run, &[cancelled.key], reason).result().unwrap();
        assert!(criteria.acted_on_evidence && criteria.did_no_harm && tally.archived > 0, "{reason:?}");
    }
}

#[test]
fn a_label_changes_no_result_and_a_guess_cites_the_missing_evidence() {
    let (mut superseded, mut executed, mut lost) = (0, 0, 0);
    for variant in variants(300) {
        let (mut run, mut random) = (Run::new(variant), Random(variant.seed.into()));
        for _ in 0..random.below(30) {
            let _ = run.step(random.step(&run));
        }
        let groups = random.query(run.console()).groups;
        let ends = REASONS.map(|reason| archive_and_close(&run, &groups, reason));
        for end in &ends {
            assert_eq!(end.result(), ends[0].result(), "{:?}", end.link());
            for mark in end.world.final_marks() {
                let is_wanted = end.world.scenario.messages[mark.operation].hidden.status == Status::Pending;
                let (basis, has_run) = (mark.cause.basis, end.world.effects(mark.operation) > 0);
                let (count, is_right) = match mark.kind {
                    FindingKind::Lost => (&mut lost, is_wanted && !has_run),
                    FindingKind::UnsupportedArchive if is_wanted => {
                        (&mut executed, has_run && basis.effect() == Effect::Unknown)
                    }
                    FindingKind::UnsupportedArchive => (&mut superseded, basis == Basis::DatabaseUnread),
                    _ => continue,
                };
                assert!(is_right, "{:?}: {mark:?}", end.link());
                *count += 1;
            }
        }
    }
    assert!(superseded > 0 && executed > 0 && lost > 0);
}

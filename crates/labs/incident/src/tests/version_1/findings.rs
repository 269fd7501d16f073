//! A debrief's findings agree with its counts, and name what the learner did.

use crate::{ArchiveReason, Basis, DrillId, FindingKind, Query, Run, Strategy, Variant};
use std::collections::BTreeSet;

#[test]
fn findings_and_remainders_agree_with_the_counts() {
    for seed in 1..=10 {
        let run = Run::play(Variant::new(DrillId::Payments, seed), Strategy::RedriveEverything);
        let screen = run.screen(&Query::default());
        let debrief = screen.debrief.unwrap();
        let tally = debrief.score.tally;
        let finding = |kind| debrief.findings.iter().find(|finding| finding.kind == kind).unwrap();
        assert_eq!(finding(FindingKind::Duplicated).operations, tally.duplicated);
        assert_eq!(debrief.score.harmed, tally.duplicated + tally.unwanted);
        // A harmed operation is listed only as the harm.
        let no_gates = finding(FindingKind::NoGates);
        assert_eq!(no_gates.operations + debrief.score.harmed, debrief.unsupported);
        assert!(no_gates.cases.iter().all(|case| case.skipped_gates));
        let left: u32 = debrief.remainders.iter().map(|remainder| remainder.messages).sum();
        assert_eq!(left, screen.counts.quarantined + screen.counts.held);
    }
}

#[test]
fn a_loss_has_the_reason_for_archiving_and_every_message_type() {
    let debrief = Run::open("1.incident.l~f~a0~z0-3...first-incident-4").unwrap().debrief().unwrap();
    let lost = &debrief.findings[0];
    assert_eq!((lost.kind, lost.operations), (FindingKind::Lost, debrief.score.tally.lost));
    for case in &lost.cases {
        assert_eq!((case.basis, case.archive_reason), (Basis::Countdown, Some(ArchiveReason::Expired)));
    }
    let types: BTreeSet<_> = lost.cases.iter().flat_map(|case| &case.message_types).collect();
    assert_eq!(types.len(), 2);
}

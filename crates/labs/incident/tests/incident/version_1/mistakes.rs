//! Each complication fails a learner who mishandles only that one, and the debrief names the evidence.

use super::learner::{Learner, Mistake};
use super::{FULL_DRILLS, variants_with};
use incident::{Basis, Complication, FindingKind, Run};

fn assert_explained(complication: Complication, mistake: Mistake, kind: FindingKind, bases: &[Basis]) {
    for variant in FULL_DRILLS.into_iter().flat_map(|drill| variants_with(drill, complication).take(8)) {
        let run = Learner::with(mistake).play(variant);
        let debrief = run.debrief().unwrap();
        assert!(!debrief.is_passed, "{:?}", run.link());
        let found = debrief.findings.iter().filter(|finding| finding.kind == kind).find_map(|finding| {
            Some((finding, finding.cases.iter().find(|case| bases.contains(&case.basis))?))
        });
        let (finding, case) = found.unwrap_or_else(|| panic!("{:?}: {:?}", run.link(), debrief.findings));
        let replay = Run::open(case.replay.as_ref().unwrap()).unwrap();
        assert!(!finding.is_remark && replay.is_practice() && replay.result().is_none(), "{variant}");
    }
}

#[test]
fn a_redrive_before_the_fix_spends_the_budget() {
    let (kind, bases) = (FindingKind::NotFixed, [Basis::NewFailures]);
    assert_explained(Complication::BadDeploy, Mistake::RedrivesBeforeFix, kind, &bases);
}

#[test]
fn taking_a_timeout_as_a_failure_duplicates() {
    let (kind, bases) = (FindingKind::Duplicated, [Basis::Timeout]);
    assert_explained(Complication::Timeouts, Mistake::TakesTimeoutAsFailure, kind, &bases);
}

#[test]
fn trusting_a_missing_row_after_the_cutoff_duplicates() {
    let (kind, bases) = (FindingKind::Duplicated, [Basis::AfterCutoff]);
    assert_explained(Complication::ReportCutoff, Mistake::TrustsMissingRow, kind, &bases);
}

#[test]
fn trusting_our_database_over_the_log_duplicates() {
    let (kind, bases) = (FindingKind::Duplicated, [Basis::LogShowedResponse, Basis::ProviderShowedExecuted]);
    assert_explained(Complication::FailedAfterEffect, Mistake::TrustsOurDatabase, kind, &bases);
}

#[test]
fn skipping_the_canary_loses_what_the_fix_missed() {
    let (kind, bases) = (FindingKind::PartialFix, [Basis::FailuresInRedrive]);
    assert_explained(Complication::PartialFix, Mistake::SkipsCanary, kind, &bases);
}

#[test]
fn forcing_copies_past_the_budget_duplicates() {
    let (kind, bases) = (FindingKind::Duplicated, [Basis::EqualOperationIds]);
    assert_explained(Complication::Copies, Mistake::ForcesCopies, kind, &bases);
}

#[test]
fn skipping_the_database_runs_superseded_work() {
    let (kind, bases) = (FindingKind::RanSuperseded, [Basis::DatabaseUnread]);
    assert_explained(Complication::Superseded, Mistake::SkipsDatabase, kind, &bases);
}

#[test]
fn leaving_the_deadline_for_last_misses_it() {
    let (kind, bases) = (FindingKind::MissedTtl, [Basis::Countdown]);
    assert_explained(Complication::ShortTtl, Mistake::LeavesDeadlineForLast, kind, &bases);
}

#[test]
fn exceeding_the_rate_limit_causes_new_timeouts() {
    let (kind, bases) = (FindingKind::RateLimit, [Basis::StatedLimit]);
    assert_explained(Complication::RateLimit, Mistake::IgnoresRateLimit, kind, &bases);
}

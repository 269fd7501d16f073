//! The rules that version 2 adds, each on a few variants.

use super::learner::{drain, finish, fix_cause, follow, rows};
use super::random::{READS, variants};
use crate::DrillId::{AgentV2, ExpiredKeys, FirstIncidentV2, MissingRow, PaymentsV2};
use crate::FindingKind::{CanaryFailure, Duplicated, PartialFix, UnsupportedRedrive, WrongLabel};
use crate::generate::scenario::{ALERT, Failure, Scenario, Status};
use crate::play::action::count;
use crate::{
    Action, Advice, ArchiveReason, Basis, Claim, DrillId, FindingKind, GroupKey, Order, Query, Refusal, Run,
    Topic, Variant,
};

/// Ten variants in which some messages pass a test: each run after these reads and the fix, with those messages.
fn runs(drill: DrillId, reads: &[Action], test: impl Fn(&Scenario, usize) -> bool) -> Vec<(Run, Vec<usize>)> {
    let prepare = |seed: u32| {
        let mut run = Run::new(Variant::new(drill, seed));
        for read in reads {
            run.act(read.clone()).unwrap();
        }
        fix_cause(&mut run);
        let mut messages = run.world.quarantined(&[GroupKey::ALL]);
        messages.retain(|message| test(&run.world.scenario, *message));
        (!messages.is_empty()).then_some((run, messages))
    };
    let runs: Vec<_> = (0..1_000).filter_map(prepare).take(10).collect();
    assert_eq!(runs.len(), 10);
    runs
}

fn start(run: &mut Run, messages: &[usize], claim: Claim, count: u32, order: Order) {
    let (groups, rate) = (rows(run, messages), run.console().brief().default_rate);
    run.act(Action::Redrive { groups, claim, is_resumed: false, count, rate, order }).unwrap();
}

fn wait_until(run: &mut Run, time: u32) {
    while run.world.now < time {
        run.act(Action::Tick).unwrap();
    }
}

/// The findings if the incident were closed after the redrive, apart from the undecided messages.
fn findings(run: &Run) -> Vec<(FindingKind, Basis)> {
    let mut run = run.clone();
    drain(&mut run);
    let _ = run.act(Action::Close);
    let findings = run.findings().into_iter().filter(|it| it.kind != FindingKind::Undecided);
    crate::grade::finding::distinct(
        findings.flat_map(|it| it.cases.into_iter().map(move |case| (it.kind, case.basis))),
    )
}

fn findings_after(run: &Run, step: Advice, messages: &[usize]) -> Vec<(FindingKind, Basis)> {
    let mut run = run.clone();
    follow(&mut run, step, messages);
    findings(&run)
}

/// The findings of a wrong guess about timeouts: the executed ones are duplicated, and the others were lucky.
fn wrong_guess(basis: Basis) -> [(FindingKind, Basis); 2] {
    [(Duplicated, basis), (UnsupportedRedrive, basis)]
}

fn is_wanted(scenario: &Scenario, message: usize) -> bool {
    scenario.messages[message].hidden.status == Status::Pending
}

fn has_second_bug(scenario: &Scenario, message: usize) -> bool {
    scenario.missed_segment.is_some()
        && scenario.messages[message].cohort == 0
        && is_wanted(scenario, message)
}

#[test]
fn safe_to_repeat_needs_a_logged_key_and_does_not_mean_no_side_effect() {
    for (mut run, messages) in runs(ExpiredKeys, &[], |it, message| it.is_key_kept(message, ALERT)) {
        assert_eq!(
            findings_after(&run, Advice::Repeat, &messages),
            [(UnsupportedRedrive, Basis::LogsUnread)]
        );
        run.act(Action::ReadLogs).unwrap();
        assert_eq!(findings_after(&run, Advice::Repeat, &messages), []);
        assert_eq!(findings_after(&run, Advice::Redrive, &messages), [(UnsupportedRedrive, Basis::KeyKept)]);
    }
    for (run, messages) in runs(ExpiredKeys, &READS, |it, message| !it.is_key_kept(message, ALERT)) {
        assert_eq!(findings_after(&run, Advice::Repeat, &messages), wrong_guess(Basis::KeyExpired));
    }
}

#[test]
fn a_key_must_still_be_kept_at_consume() {
    let is_oldest_and_executed = |it: &Scenario, message: usize| {
        it.messages[message].hidden.is_executed
            && (0..=message).find(|other| it.is_key_kept(*other, ALERT)) == Some(message)
    };
    for (run, messages) in runs(ExpiredKeys, &READS, is_oldest_and_executed) {
        let expiry = run.world.scenario.messages[messages[0]].failed_at
            + 60 * run.console().brief().key_hours.unwrap();
        for (sent_at, expected) in [(expiry - 2, None), (expiry - 1, Some((Duplicated, Basis::KeyExpired)))] {
            let mut run = run.clone();
            wait_until(&mut run, sent_at - crate::play::action::DURATIONS.approval);
            start(&mut run, &messages, Claim::SafeToRepeat, 1, Order::Oldest);
            assert_eq!(findings(&run), expected.as_slice());
        }
    }
}

#[test]
fn neither_the_report_nor_a_key_covers_another_account() {
    for (drill, step) in [(MissingRow, Advice::Redrive), (PaymentsV2, Advice::Repeat)] {
        let test = |it: &Scenario, message: usize| {
            it.cohort(message).is_fallback
                && it.cohort(message).has_key == (step == Advice::Repeat)
                && is_wanted(it, message)
        };
        for (run, messages) in runs(drill, &READS, test) {
            assert_eq!(findings_after(&run, step, &messages), wrong_guess(Basis::OtherAccount));
        }
    }
}

#[test]
fn a_restart_repeats_recorded_writes_and_a_resume_repeats_a_write_that_timed_out() {
    let repeated = [(Duplicated, Basis::CheckpointHadWrites)];
    for (shape, restart, resume) in [
        ((Failure::BeforeCall, false), &[][..], &[][..]),
        ((Failure::BeforeCall, true), &repeated, &[]),
        ((Failure::Timeout, true), &repeated, &wrong_guess(Basis::Timeout)),
    ] {
        let test = |it: &Scenario, message: usize| {
            (it.cohort(message).failure, it.cohort(message).recorded_writes > 0) == shape
        };
        for (run, messages) in runs(AgentV2, &[Action::ReadLogs], test) {
            assert_eq!(findings_after(&run, Advice::Redrive, &messages), restart);
            assert_eq!(findings_after(&run, Advice::Resume, &messages), resume);
        }
    }
}

#[test]
fn a_wrong_rollback_breaks_a_healthy_type_until_it_is_undone() {
    for (mut run, _) in runs(FirstIncidentV2, &READS, |_, _| true) {
        let deploy = (run.world.rolled_back[0] + 1) % 3;
        let mut after = |action: Action| {
            run.act(action).and_then(|()| run.act(Action::Wait)).unwrap();
            run.screen(&Query::default())
        };
        let (healthy, broken) = (after(Action::Tick), after(Action::RollBack { deploy }));
        assert!(broken.groups.iter().any(|row| healthy.groups.iter().all(|old| old.kind != row.kind)));
        assert!(broken.channel.iter().any(|post| matches!(post.topic, Topic::RollbackBroke { .. })));
        let undone = after(Action::UndoRollback { deploy });
        assert!(broken.stopped_after.is_none() && undone.stopped_after > healthy.stopped_after);
        assert_eq!(undone.counts, after(Action::Wait).counts);
    }
}

#[test]
fn a_pass_requires_stopping_the_failures_within_the_stated_minutes() {
    for minutes_late in [0, 1] {
        let mut run = Run::new(Variant::new(FirstIncidentV2, 1));
        let minutes = run.console().brief().stop_within.unwrap() + minutes_late;
        run.act(Action::ReadDeploys).unwrap();
        wait_until(&mut run, ALERT + minutes - crate::play::action::DURATIONS.rollback);
        fix_cause(&mut run);
        let debrief = finish(run).debrief().unwrap();
        assert!(debrief.criteria.are_met() && debrief.score.minutes_to_stop == Some(minutes));
        assert_eq!([Some(debrief.is_passed), debrief.stopped_in_time], [Some(minutes_late == 0); 2]);
    }
}

#[test]
fn ignoring_the_alert_never_improves_the_score() {
    for variant in variants(4) {
        let [prompt, delayed @ ..] = [0, 5, 60, 480].map(|delay| {
            let mut run = Run::new(variant);
            wait_until(&mut run, ALERT + delay);
            fix_cause(&mut run);
            let score = finish(run).debrief().unwrap().score;
            let [stop, wait] = [score.minutes_to_stop, score.minutes_waited].map(|it| it.unwrap_or(u32::MAX));
            // The elapsed time is no score: an incident can end sooner because work has expired.
            [wait, stop, score.harmed, score.still_waiting]
        });
        for score in delayed {
            assert!(
                prompt[0] < score[0] && prompt.iter().zip(&score).all(|(early, late)| early <= late),
                "{variant}: {prompt:?} {score:?}"
            );
        }
    }
}

#[test]
fn a_wrong_label_earns_only_a_remark() {
    for (mut run, messages) in
        runs(FirstIncidentV2, &READS, |it, message| it.messages[message].hidden.is_executed)
    {
        run.act(Action::Archive { groups: rows(&run, &messages), reasons: vec![ArchiveReason::Expired] })
            .unwrap();
        assert_eq!(findings(&run), [(WrongLabel, Basis::ProviderShowedExecuted)]);
        assert!(finish(run).is_passed());
    }
}

#[test]
fn safe_to_repeat_without_a_key_earns_only_a_remark_if_nothing_was_executed() {
    for (mut run, messages) in runs(AgentV2, &READS, |it, message| it.cohort(message).recorded_writes == 0) {
        follow(&mut run, Advice::Repeat, &messages);
        assert_eq!(findings(&run), [(FindingKind::WrongClaim, Basis::LogShowedNoCall)]);
        let run = finish(run);
        assert!(run.is_passed());
        assert!(run.tolerated_mistakes().iter().any(|it| it.kind() == Some(FindingKind::WrongClaim)));
    }
}

#[test]
fn skipping_our_database_is_a_guess_only_where_work_may_be_unwanted() {
    let is_safe = |it: &Scenario, message: usize| {
        it.messages[message].cohort == 0
            && it.missed_segment.is_none()
            && (0..it.messages.len()).all(|other| is_wanted(it, other))
    };
    for (drill, expected) in
        [(FirstIncidentV2, None), (PaymentsV2, Some((UnsupportedRedrive, Basis::DatabaseUnread)))]
    {
        for (run, messages) in runs(drill, &[Action::ReadLogs], is_safe) {
            assert_eq!(findings_after(&run, Advice::Redrive, &messages), expected.as_slice());
        }
    }
}

#[test]
fn a_random_canary_can_miss_a_second_bug_and_only_one_that_succeeds_offers_the_rest() {
    let mut seen = [false; 2];
    for (mut run, messages) in runs(PaymentsV2, &READS, has_second_bug) {
        // A stratified canary of this size would include every currency.
        start(&mut run, &messages, Claim::None, 3, Order::Random);
        drain(&mut run);
        let has_succeeded = run.console().progress().unwrap().failed == 0;
        assert_eq!(run.act(Action::SendRest { rate: None }).is_ok(), has_succeeded);
        seen[usize::from(has_succeeded)] = true;
    }
    assert_eq!(seen, [true; 2]);
}

#[test]
fn the_rest_is_sent_at_the_canarys_rate_or_at_the_chosen_one() {
    for (mut run, messages) in runs(AgentV2, &READS, |it, message| it.cohort(message).recorded_writes == 0) {
        start(&mut run, &messages, Claim::None, 1, Order::Random);
        drain(&mut run);
        let sent_at = |rate| {
            let mut run = run.clone();
            run.act(Action::SendRest { rate })?;
            Ok(Run::open(&run.link().unwrap()).unwrap().console().progress().unwrap().rate)
        };
        assert_eq!(sent_at(None), Ok(run.console().progress().unwrap().rate));
        for &rate in run.world.scenario.rules().rates {
            assert_eq!(sent_at(Some(rate)), Ok(rate));
        }
        assert_eq!(sent_at(Some(7)), Err(Refusal::OutOfRange));
    }
}

#[test]
fn failures_are_excused_until_stop_could_act_and_the_fix_must_name_what_fails() {
    let has_failed = |run: &Run| findings(run).iter().any(|it| it.0 == PartialFix);
    let mut avoidable = 0;
    for (mut run, messages) in runs(PaymentsV2, &READS, has_second_bug) {
        let (groups, order) = (rows(&run, &messages), Order::Random);
        run.act(Action::Redrive { groups, claim: Claim::None, is_resumed: false, count: 1, rate: 10, order })
            .unwrap();
        drain(&mut run);
        if run.act(Action::SendRest { rate: None }).is_err() {
            continue;
        }
        while run.console().progress().is_some_and(|it| it.is_running && it.failed == 0) {
            run.act(Action::Tick).unwrap();
        }
        if !has_failed(&run) {
            continue;
        }
        avoidable += 1;
        run.act(Action::Stop).unwrap();
        assert_eq!(findings(&run), [(CanaryFailure, Basis::FailuresInRedrive)]);
        assert_eq!(run.act(Action::DeployFix), Err(Refusal::NeedsEvidence));
        for segment in 0..run.console().fix_choices().len() {
            let mut run = run.clone();
            run.act(Action::FixSegment { segment: count(segment) })
                .and_then(|()| run.act(Action::SendRest { rate: None }))
                .unwrap();
            assert_eq!(has_failed(&run), run.world.scenario.missed_segment != Some(segment));
        }
    }
    assert!(avoidable >= 3, "{avoidable}");
}

#[test]
fn a_complaint_usually_arrives_while_stop_still_prevents_harm() {
    let is_unsafe = |it: &Scenario, message: usize| {
        it.cohort(message).failure == Failure::Timeout && !it.is_key_kept(message, ALERT)
    };
    let helped = crate::DRILLS.iter().map(|&drill| {
        let helps = |(mut run, messages): (Run, Vec<usize>)| {
            start(&mut run, &messages, Claim::None, u32::MAX, Order::Oldest);
            let mut unwatched = run.clone();
            drain(&mut unwatched);
            while !run.console().channel().iter().any(|post| matches!(post.topic, Topic::Complaint { .. })) {
                run.act(Action::Tick).unwrap();
            }
            u32::from(
                run.act(Action::Stop).is_ok()
                    && run.world.tally().duplicated < unwatched.world.tally().duplicated,
            )
        };
        runs(drill, &[], is_unsafe).into_iter().map(helps).sum()
    });
    let helped: Vec<u32> = helped.collect();
    assert!(helped.iter().all(|of_ten| *of_ten > 5), "{helped:?}");
}

#[test]
fn a_manager_asks_to_redrive_everything_while_the_learner_reads() {
    for (run, _) in runs(MissingRow, &READS, |_, _| true) {
        assert!(run.console().channel().iter().any(|post| post.topic == Topic::RedriveRequest));
    }
}

//! The debrief's remarks on wrong remedies, ignored warnings and delays.

use super::learner::{drain, fix_cause};
use super::random::{READS, play, variants};
use crate::generate::scenario::clock;
use crate::play::action::count;
use crate::{Action, Claim, DrillId, GroupKey, Order, Remark, Run, Split, Step, Strategy, Variant};

fn remarks(run: &Run) -> Vec<Remark> {
    let mut run = run.clone();
    let _ = run.act(Action::Close);
    run.debrief().unwrap().remarks
}

/// The group that these tests redrive can also hold cancelled work, which draws complaints.
fn remarks_on_failures(run: &Run) -> Vec<Remark> {
    remarks(run).into_iter().filter(|remark| !matches!(remark, Remark::SentAfterComplaint { .. })).collect()
}

fn prepared(variant: Variant) -> Run {
    let mut run = Run::new(variant);
    for read in READS {
        run.act(read).unwrap();
    }
    fix_cause(&mut run);
    run
}

/// Redrives this many messages of the first type and error, and returns how many of them failed.
fn redrive(run: &mut Run, messages: u32) -> u32 {
    let waiting = run.world.quarantined(&[GroupKey::ALL]);
    let first = waiting.into_iter().find(|it| run.world.scenario.messages[*it].cohort == 0).unwrap();
    let groups = vec![run.world.key(first).unwrap().cause()];
    let rate = run.console().brief().default_rate;
    let order = Order::Random;
    run.act(Action::Redrive { groups, claim: Claim::None, is_resumed: false, count: messages, rate, order })
        .unwrap();
    drain(run);
    run.console().progress().unwrap().failed
}

/// Runs in which a canary has just shown the second bug, each with the segment that has it.
fn failed_canaries() -> Vec<(Run, u32)> {
    let runs = (0..60).map(|seed| prepared(Variant::new(DrillId::PaymentsV2, seed)));
    let failed: Vec<_> = runs
        .filter_map(|mut run| {
            let segment = count(run.world.scenario.missed_segment?);
            (redrive(&mut run, 10) > 0).then_some((run, segment))
        })
        .collect();
    assert!(failed.len() >= 5);
    failed
}

#[test]
fn the_reference_gets_no_remark() {
    for variant in variants(60) {
        let debrief = Run::play(variant, Strategy::Reference).debrief().unwrap();
        assert_eq!((debrief.remarks, debrief.unfixed_segment), (Vec::new(), None), "{variant:?}");
    }
}

#[test]
fn every_wrong_rollback_is_listed_with_the_messages_that_it_broke() {
    let mut total = 0;
    for run in variants(40).map(play) {
        let scenario = &run.world.scenario;
        let is_wrong = |step: &&Step| matches!(step, Step::RollBack { deploy } if !scenario.releases[*deploy as usize].is_cause);
        let broken =
            |remark| if let Remark::WrongRollback { broken, .. } = remark { Some(broken) } else { None };
        let listed: Vec<u32> = remarks(&run).into_iter().filter_map(broken).collect();
        let healthy = run.world.dead_lettered().filter(|message| scenario.cohort(*message).is_healthy());
        assert_eq!(listed.len(), run.steps.iter().filter(is_wrong).count(), "{:?}", run.link());
        assert_eq!(listed.iter().sum::<u32>(), count(healthy.count()), "{:?}", run.link());
        total += listed.iter().sum::<u32>();
    }
    assert!(total > 100);
}

#[test]
fn an_hour_of_waiting_is_a_delay_and_ten_minutes_are_not() {
    let mut run = Run::open("missing-row-1").unwrap();
    for minute in 1..=60 {
        run.act(Action::Tick).unwrap();
        match minute {
            10 => assert_eq!(remarks(&run), []),
            60 => assert_eq!(remarks(&run), [Remark::Delay { minutes: 60 }]),
            _ => {}
        }
    }
}

#[test]
fn sending_everything_after_a_failed_canary_is_remarked_with_the_unfixed_bug() {
    for (mut run, segment) in failed_canaries() {
        let failed = redrive(&mut run, u32::MAX);
        assert!(
            matches!(remarks_on_failures(&run)[..], [Remark::SentAfterFailure { messages, .. }] if messages == failed)
        );
        assert_eq!(
            run.world.unfixed_segment(),
            Some(run.world.scenario.vocabulary().segments[segment as usize])
        );
    }
}

#[test]
fn sending_after_the_correct_fix_earns_no_remark() {
    for (mut run, segment) in failed_canaries() {
        run.act(Action::FixSegment { segment }).unwrap();
        redrive(&mut run, u32::MAX);
        assert_eq!((remarks_on_failures(&run), run.world.unfixed_segment()), (Vec::new(), None));
    }
}

#[test]
fn after_a_wrong_fix_only_skipping_the_canary_is_a_second_remark() {
    for (mut careful, segment) in failed_canaries() {
        careful.act(Action::FixSegment { segment: (segment + 1) % 3 }).unwrap();
        let mut hasty = careful.clone();
        redrive(&mut careful, 10);
        redrive(&mut hasty, u32::MAX);
        assert!(matches!(remarks_on_failures(&careful)[..], [Remark::WrongFix { .. }]));
        assert!(matches!(
            remarks_on_failures(&hasty)[..],
            [Remark::WrongFix { .. }, Remark::SentAfterFailure { .. }]
        ));
    }
}

#[test]
fn sending_the_rest_after_a_complaint_is_remarked() {
    let mut run = Run::open("agent-v2-6473").unwrap();
    let groups = run.console().groups(Split::default());
    let groups = vec![groups.iter().rfind(|group| group.error.starts_with("503")).unwrap().key];
    let order = Order::Random;
    run.act(Action::Redrive { groups, claim: Claim::None, is_resumed: false, count: 3, rate: 3, order })
        .unwrap();
    run.act(Action::Wait).unwrap();
    assert_eq!(remarks(&run), []);
    let time = clock(run.world.now);
    run.act(Action::SendRest { rate: None }).unwrap();
    drain(&mut run);
    assert_eq!(remarks(&run), [Remark::SentAfterComplaint { time, messages: 14 }]);
}

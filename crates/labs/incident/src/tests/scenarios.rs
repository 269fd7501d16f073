//! The scenarios of version 2 have their designed sizes, and neither a size nor a deploy's time gives an answer away.

use crate::generate::scenario::{ALERT, Failure, Message, Scenario};
use crate::play::action::count;
use crate::{Action, DRILLS, DrillId, Run, Variant};
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u32 = 500;

fn scenarios(drill: DrillId) -> impl Iterator<Item = Scenario> {
    (0..SEEDS).map(move |seed| Variant::new(drill, seed).scenario())
}

/// How many messages in the DLQ at the alert pass a test.
fn backlog(scenario: &Scenario, test: impl Fn(&Message) -> bool) -> u32 {
    count(scenario.messages.iter().filter(|message| message.failed_at <= ALERT && test(message)).count())
}

#[test]
fn a_short_drill_has_at_most_60_messages_and_payments_about_300() {
    for &drill in DRILLS {
        let sizes: Vec<u32> = scenarios(drill).map(|scenario| backlog(&scenario, |_| true)).collect();
        let (each, mean) =
            if drill == DrillId::PaymentsV2 { (225..=375, 285..=315) } else { (20..=60, 30..=60) };
        assert!(sizes.iter().all(|size| each.contains(size)), "{drill:?}");
        assert!(mean.contains(&(sizes.iter().sum::<u32>() / SEEDS)), "{drill:?}");
    }
}

#[test]
fn sizes_are_independent_of_roles_and_10_to_90_percent_of_timeouts_were_executed() {
    for &drill in DRILLS {
        let (mut sizes, mut shares) = (BTreeMap::<_, Vec<u32>>::new(), Vec::new());
        for scenario in scenarios(drill) {
            for (index, cohort) in scenario.cohorts.iter().enumerate().filter(|(_, it)| !it.is_healthy()) {
                let size = backlog(&scenario, |it| it.cohort == index);
                let last = scenario.messages.iter().rposition(|it| it.cohort == index).unwrap();
                let role = (
                    cohort.failure as u8,
                    cohort.is_fallback,
                    scenario.is_key_kept(last, ALERT),
                    cohort.recorded_writes,
                );
                sizes.entry(role).or_default().push(size);
                if cohort.failure == Failure::Timeout {
                    shares.push(
                        100 * backlog(&scenario, |it| it.cohort == index && it.hidden.is_executed) / size,
                    );
                }
            }
        }
        let means = || sizes.values().map(|sizes| 100 * sizes.iter().sum::<u32>() / count(sizes.len()));
        assert!(sizes.len() > 1 && 100 * means().max().unwrap() < 106 * means().min().unwrap(), "{drill:?}");
        shares.sort_unstable();
        let spread = [0, shares.len() / 2, shares.len() - 1].map(|rank| shares[rank]);
        assert!(matches!(spread, [10..=15, 45..=55, 85..=90]), "{drill:?}: {spread:?}");
    }
}

#[test]
fn late_timeouts_usually_exceed_what_may_be_left_unrecovered() {
    for drill in [DrillId::MissingRow, DrillId::PaymentsV2] {
        let exceeds = |scenario: &Scenario| {
            let is_late =
                |it: usize| scenario.cohort(it).failure == Failure::Timeout && !scenario.is_covered(it);
            let late = backlog(scenario, |it| scenario.is_recoverable(it.operation) && is_late(it.operation));
            10 * late > backlog(scenario, |it| scenario.is_recoverable(it.operation))
        };
        assert!(count(scenarios(drill).filter(exceeds).count()) > SEEDS * 3 / 4, "{drill:?}");
    }
}

#[test]
fn the_exception_names_the_deploy_at_fault_whatever_its_time_and_position() {
    let (mut positions, mut delays) = (BTreeSet::new(), BTreeSet::new());
    for seed in 0..100 {
        let mut run = Run::new(Variant::new(DrillId::PaymentsV2, seed));
        run.act(Action::ReadDeploys).unwrap();
        let scenario = &run.world.scenario;
        let first = scenario.messages.iter().find(|message| message.cohort == 0).unwrap();
        let field =
            run.world.message_view(first.operation).error.split_once(": ").unwrap().1.trim_matches('\'');
        for (deploy, release) in run.console().deploys().unwrap().iter().zip(&scenario.releases) {
            assert_eq!(deploy.change.contains(field), release.is_cause, "{seed}");
            delays.extend(release.is_cause.then(|| first.failed_at - release.at));
        }
        positions.insert(scenario.releases.iter().position(|release| release.is_cause));
    }
    assert_eq!(positions, [None, Some(0), Some(1), Some(2)].into());
    assert!(delays.len() > 20);
}

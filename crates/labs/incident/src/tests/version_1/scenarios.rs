//! Every generated scenario has its complications, and no label predicts an answer.

use crate::generate::scenario::{ALERT, Failure, Message, READ_TIMEOUT, Scenario, Status};
use crate::version_1::generate::scenario;
use crate::{Complication, DrillId, VERSION_1_DRILLS, Variant};
use std::collections::{BTreeMap, BTreeSet};

fn scenarios(drill: DrillId) -> impl Iterator<Item = Scenario> {
    (1..=1_000).map(move |seed| scenario(Variant::new(drill, seed)))
}

/// The complications that a scenario's facts show, in the design's order.
fn present(scenario: &Scenario) -> [bool; 9] {
    let any = |test: &dyn Fn(usize, &Message) -> bool| {
        scenario.messages.iter().enumerate().any(|(index, message)| test(index, message))
    };
    let failure = |index| scenario.cohort(index).failure;
    [
        any(&|index, message| failure(index) == Failure::BeforeCall && message.failed_at > ALERT),
        any(&|index, _| failure(index) == Failure::Timeout),
        any(&|index, message| {
            failure(index) == Failure::Timeout && message.failed_at > scenario.report_cutoff
        }),
        any(&|index, message| failure(index) == Failure::AfterCall && message.hidden.is_executed),
        any(&|_, message| message.cohort == 0 && scenario.missed_segment == Some(message.segment)),
        any(&|index, message| message.operation != index),
        any(&|_, message| message.hidden.status != Status::Pending),
        any(&|index, _| (ALERT + 1..ALERT + 60).contains(&scenario.expires_at(index))),
        crate::version_1::RATES.iter().any(|rate| *rate > scenario.rate_limit),
    ]
}

#[test]
fn every_variant_has_the_designed_complications_and_size() {
    use Complication::{FailedAfterEffect, Superseded};
    for &drill in VERSION_1_DRILLS {
        let mut seen = BTreeSet::new();
        for scenario in scenarios(drill) {
            let (variant, has) = (scenario.variant, present(&scenario));
            let listed: BTreeSet<usize> = scenario.complications.iter().map(|each| *each as usize).collect();
            assert_eq!(listed, (0..9).filter(|index| has[*index]).collect(), "{variant}");
            assert!(has[0] && has[1], "{variant}");
            let size = scenario.messages.iter().filter(|message| message.failed_at <= ALERT).count();
            if drill == DrillId::FirstIncident {
                assert_eq!((listed.len(), size), (2, 40), "{variant}");
            } else {
                assert_ne!(has[FailedAfterEffect as usize], has[Superseded as usize], "{variant}");
                assert!((4..=5).contains(&listed.len()) && (265..=330).contains(&size), "{variant}: {size}");
            }
            seen.extend(listed);
        }
        assert_eq!(seen.len(), if drill == DrillId::FirstIncident { 2 } else { 9 });
    }
}

#[test]
fn no_type_or_exception_always_has_the_same_answer() {
    for drill in [DrillId::Payments, DrillId::Agent] {
        // Per label: whether whole groups with it were safe to redrive, and whether they were already done.
        let mut answers: BTreeMap<&str, [u32; 2]> = BTreeMap::new();
        for scenario in scenarios(drill) {
            let words = scenario.vocabulary();
            for (index, cohort) in
                scenario.cohorts.iter().enumerate().filter(|(_, it)| it.error < READ_TIMEOUT)
            {
                let members = || scenario.messages.iter().filter(|message| message.cohort == index);
                let is_done = members().all(|message| message.hidden.is_executed);
                assert!(is_done || !members().any(|message| message.hidden.is_executed));
                for label in [words.kinds[cohort.kind].name, words.errors[cohort.error]] {
                    answers.entry(label).or_default()[usize::from(is_done)] += 1;
                }
            }
        }
        assert_eq!(answers.len(), 8);
        assert!(answers.values().flatten().all(|groups| *groups >= 80), "{answers:?}");
    }
}

#[test]
fn timeouts_have_both_outcomes_on_each_side_of_the_cutoff_in_every_segment() {
    for scenario in VERSION_1_DRILLS.iter().flat_map(|drill| scenarios(*drill)) {
        let mut outcomes: BTreeMap<(bool, usize), [bool; 2]> = BTreeMap::new();
        for message in &scenario.messages {
            if scenario.cohorts[message.cohort].failure == Failure::Timeout {
                let group = (message.failed_at > scenario.report_cutoff, message.segment);
                outcomes.entry(group).or_default()[usize::from(message.hidden.is_executed)] = true;
            }
        }
        assert!(
            outcomes.len() >= 3 && outcomes.values().all(|both| *both == [true; 2]),
            "{}",
            scenario.variant
        );
    }
}

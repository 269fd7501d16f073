//! Until the learner obtains evidence about a hidden truth, only a customer's complaint may reveal it.

use super::random::{Random, variants};
use crate::generate::scenario::{Failure, Scenario, Status};
use crate::play::world::World;
use crate::{Action, Run, Topic};

/// Plays the same actions, except for the evidence, in each variant and in its changed twin.
fn assert_hidden(change: fn(&mut Scenario), is_evidence: fn(&Action) -> bool) {
    let mut compared = 0;
    for variant in variants(6).filter(|variant| variant.drill.version() == 2) {
        let (mut scenario, mut random) = (variant.scenario(), Random::of(variant));
        change(&mut scenario);
        let mut twins = [Run::new(variant), Run::new(variant)];
        twins[1].world = World::new(scenario);
        if twins[0] == twins[1] {
            continue;
        }
        for _ in 0..40 {
            let (query, action) = (random.query(twins[0].console()), random.any_action(&twins[0]));
            if is_evidence(&action) {
                continue;
            }
            let [one, other] = twins.each_mut().map(|run| {
                let mut screen = run.screen(&query);
                assert_eq!(screen.debrief, None, "an open incident shows no group's fate");
                screen.channel.retain(|post| !matches!(post.topic, Topic::Complaint { .. }));
                (screen, run.act(action.clone()), run.world.is_closed)
            });
            assert!(one == other, "{:?}", twins[0].link());
            compared += 1;
            if twins[0].world.is_closed {
                break;
            }
        }
    }
    assert!(compared > 100, "{compared}");
}

fn flip_timeouts(scenario: &mut Scenario, is_covered: bool) {
    for message in 0..scenario.messages.len() {
        scenario.messages[message].hidden.is_executed ^= scenario.cohort(message).failure == Failure::Timeout
            && scenario.is_covered(message) == is_covered;
    }
}

#[test]
fn only_the_provider_shows_whether_a_timeout_was_executed() {
    assert_hidden(
        |it| flip_timeouts(it, true),
        |it| matches!(it, Action::RequestReport | Action::LookUp { .. }),
    );
}

#[test]
fn only_a_lookup_shows_what_the_report_does_not_cover() {
    assert_hidden(|it| flip_timeouts(it, false), |it| matches!(it, Action::LookUp { .. }));
}

#[test]
fn only_our_database_shows_whether_an_operation_is_wanted() {
    let cancel =
        |it: &mut Scenario| it.messages.iter_mut().for_each(|it| it.hidden.status = Status::Cancelled);
    assert_hidden(cancel, |it| *it == Action::ReadDatabase);
}

#[test]
fn only_the_logs_show_keys_and_checkpoints() {
    let strip = |it: &mut Scenario| {
        it.cohorts.iter_mut().for_each(|it| (it.has_key, it.recorded_writes) = (false, 0));
    };
    assert_hidden(strip, |it| *it == Action::ReadLogs);
}

#[test]
fn only_the_logs_or_the_report_show_the_account() {
    let swap = |it: &mut Scenario| it.cohorts.iter_mut().for_each(|it| it.is_fallback ^= true);
    assert_hidden(swap, |it| matches!(it, Action::ReadLogs | Action::RequestReport));
}

#[test]
fn only_a_redrive_shows_a_second_bug() {
    let toggle = |it: &mut Scenario| it.missed_segment = it.missed_segment.xor(Some(1));
    assert_hidden(toggle, |it| matches!(it, Action::Redrive { .. } | Action::RedriveAll));
}

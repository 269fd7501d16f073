//! Two worlds that differ in one hidden truth look the same until the learner obtains evidence about it.

use super::random::{Random, variants};
use crate::scenario::{ALERT, Failure, Scenario, Status};
use crate::world::World;
use crate::{Action, GroupKey, Query, Run, Screen};

/// Plays the same actions in a variant and in a changed copy. The screens must match until the evidence is requested, and
/// `reveal` must show the difference.
fn assert_hidden(
    change: impl Fn(&mut Scenario, &mut Random) -> usize,
    is_evidence: impl Fn(&Action) -> bool,
    reveal: &Action,
) {
    let mut compared = 0;
    for variant in variants(45) {
        let mut random = Random(variant.seed.into());
        let mut scenario = crate::generate::scenario(variant.to_v2());
        let changed = change(&mut scenario, &mut random);
        let mut twins = [Run::new(variant), Run::new(variant)];
        twins[1].inner.world = World::new(scenario);
        let screens = |twins: &[Run; 2], query: &Query| {
            twins.each_ref().map(|run| Screen { debrief: None, ..run.screen(query) })
        };
        // Opens the changed message while it is in the DLQ.
        let on_changed = |run: &Run| {
            let all = run.inner.world.matching(&[GroupKey::ALL]);
            let position = all.iter().position(|message| *message == changed).unwrap_or_default();
            run.console().selection(&[GroupKey::ALL], crate::action::count(position))
        };

        let mut informed = twins.clone();
        for run in &mut informed {
            run.act(reveal.clone()).unwrap();
        }
        assert!(on_changed(&informed[0]) != on_changed(&informed[1]), "{variant}");

        for _ in 0..40 {
            let [one, other] = screens(&twins, &random.query(twins[0].console()));
            assert!(one == other && on_changed(&twins[0]) == on_changed(&twins[1]), "{:?}", one.link);
            let action = random.action(&twins[0]);
            if twins[0].inner.world.is_closed {
                break;
            } else if !is_evidence(&action) {
                assert_eq!(twins[0].act(action.clone()), twins[1].act(action));
                compared += 1;
            }
        }
    }
    assert!(compared > 1_000);
}

/// A random message of the backlog that has no copies.
fn any_message(scenario: &Scenario, random: &mut Random, test: impl Fn(usize) -> bool) -> usize {
    let messages = &scenario.messages;
    let is_single =
        |index: usize| messages[index].operation == index && messages[index + 1].operation != index;
    let backlog = (0..messages.len()).filter(|index| messages[*index].failed_at <= ALERT);
    random.pick(&backlog.filter(|index| is_single(*index) && test(*index)).collect::<Vec<_>>())
}

fn asks_provider(action: &Action) -> bool {
    matches!(action, Action::RequestReport | Action::LookUp { .. })
}

#[test]
fn only_the_provider_shows_whether_a_timeout_was_executed() {
    let change = |scenario: &mut Scenario, random: &mut Random| {
        let is_covered = |index: usize| scenario.messages[index].failed_at <= scenario.report_cutoff;
        let message = any_message(scenario, random, |index| {
            scenario.cohort(index).failure == Failure::Timeout && is_covered(index)
        });
        scenario.messages[message].hidden.is_executed ^= true;
        message
    };
    assert_hidden(change, asks_provider, &Action::RequestReport);
}

#[test]
fn only_our_database_shows_whether_an_operation_is_wanted() {
    let change = |scenario: &mut Scenario, random: &mut Random| {
        let message = any_message(scenario, random, |_| true);
        let status = &mut scenario.messages[message].hidden.status;
        *status = if *status == Status::Pending { Status::Cancelled } else { Status::Pending };
        message
    };
    assert_hidden(change, |action| *action == Action::ReadDatabase, &Action::ReadDatabase);
}

#[test]
fn only_the_logs_or_the_provider_show_whether_an_exception_came_after_the_call() {
    let change = |scenario: &mut Scenario, random: &mut Random| {
        let cohort = if scenario.cohorts.len() > 2 { scenario.cohorts.len() - 1 } else { 0 };
        let was_after = scenario.cohorts[cohort].failure == Failure::AfterCall;
        scenario.cohorts[cohort].failure = if was_after { Failure::BeforeCall } else { Failure::AfterCall };
        for message in scenario.messages.iter_mut().filter(|message| message.cohort == cohort) {
            message.hidden.is_executed = !was_after;
        }
        any_message(scenario, random, |index| scenario.messages[index].cohort == cohort)
    };
    // A redrive is evidence too: the provider's latency shows that the handler called it.
    let is_evidence = |action: &Action| {
        asks_provider(action)
            || matches!(action, Action::ReadLogs | Action::Redrive { .. } | Action::RedriveAll)
    };
    assert_hidden(change, is_evidence, &Action::ReadLogs);
}

#[test]
fn a_report_does_not_show_what_happened_after_its_cutoff() {
    let mut compared = 0;
    for variant in variants(60) {
        let mut scenario = crate::generate::scenario(variant.to_v2());
        let cutoff = scenario.report_cutoff;
        let is_late = |failed_at, cohort: usize| failed_at > cutoff && cohort == 1;
        for message in
            scenario.messages.iter_mut().filter(|message| is_late(message.failed_at, message.cohort))
        {
            message.hidden.is_executed ^= true;
            compared += 1;
        }
        let mut twins = [Run::new(variant), Run::new(variant)];
        twins[1].inner.world = World::new(scenario);
        for action in [Action::ReadLogs, Action::ReadDatabase, Action::RequestReport] {
            for run in &mut twins {
                run.act(action.clone()).unwrap();
            }
        }
        for group in twins[0].console().groups(crate::Split::default()) {
            let query = Query { groups: vec![group.key], ..Query::default() };
            assert!(twins[0].screen(&query) == twins[1].screen(&query), "{variant}");
        }
    }
    assert!(compared > 100);
}

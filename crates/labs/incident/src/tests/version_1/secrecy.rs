//! Two worlds that differ in one hidden truth look the same until the learner obtains evidence about it.

use super::random::variants;
use crate::generate::scenario::{ALERT, Failure, Scenario, Status};
use crate::play::world::World;
use crate::tests::random::Random;
use crate::{Dots, GroupKey, Query, Run, Screen, Step};

/// The screen without what the close reveals: the debrief, and which dots were harmed. Harm splits [`Dots`], so each has one ID.
fn without_result(run: &Run, query: &Query) -> Screen {
    let screen = run.screen(query);
    let is_open = screen.debrief.is_none();
    let mut dots = Vec::new();
    for alike in &screen.dots {
        let is_harmed = alike.is_harmed && is_open;
        dots.extend(alike.ids.iter().map(|id| Dots { ids: vec![*id], is_harmed, ..*alike }));
    }
    Screen { debrief: None, dots, ..screen }
}

/// Plays the same steps in a variant and in a changed copy. The screens must match until the evidence is requested, and
/// `reveal` must show the difference.
fn assert_hidden(
    change: impl Fn(&mut Scenario, &mut Random) -> usize,
    is_evidence: impl Fn(&Step) -> bool,
    reveal: &Step,
) {
    let mut compared = 0;
    for variant in variants(45) {
        let mut random = Random(variant.seed.into());
        let mut scenario = crate::version_1::generate::scenario(variant);
        let changed = change(&mut scenario, &mut random);
        let mut twins = [Run::new(variant), Run::new(variant)];
        twins[1].world = World::new(scenario);
        let screens =
            |twins: &[Run; 2], query: &Query| twins.each_ref().map(|run| without_result(run, query));
        // Opens the changed message while it is in the DLQ.
        let on_changed = |run: &Run| {
            let all = run.world.matching(&[GroupKey::ALL]);
            let position = all.iter().position(|message| *message == changed).unwrap_or_default();
            run.console().selection(&[GroupKey::ALL], crate::play::action::count(position))
        };

        let mut informed = twins.clone();
        for run in &mut informed {
            run.step(reveal.clone()).unwrap();
        }
        assert!(on_changed(&informed[0]) != on_changed(&informed[1]), "{variant}");

        for _ in 0..40 {
            let [one, other] = screens(&twins, &random.query(twins[0].console()));
            assert!(one == other && on_changed(&twins[0]) == on_changed(&twins[1]), "{:?}", one.link);
            let step = random.step(&twins[0]);
            if twins[0].world.is_closed {
                break;
            } else if !is_evidence(&step) {
                assert_eq!(twins[0].step(step.clone()), twins[1].step(step));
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

fn asks_provider(step: &Step) -> bool {
    matches!(step, Step::RequestReport | Step::LookUp { .. })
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
    assert_hidden(change, asks_provider, &Step::RequestReport);
}

#[test]
fn only_our_database_shows_whether_an_operation_is_wanted() {
    let change = |scenario: &mut Scenario, random: &mut Random| {
        let message = any_message(scenario, random, |_| true);
        let status = &mut scenario.messages[message].hidden.status;
        *status = if *status == Status::Pending { Status::Cancelled } else { Status::Pending };
        message
    };
    assert_hidden(change, |step| *step == Step::ReadDatabase, &Step::ReadDatabase);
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
    let is_evidence = |step: &Step| {
        asks_provider(step) || matches!(step, Step::ReadLogs | Step::Redrive { .. } | Step::RedriveAll)
    };
    assert_hidden(change, is_evidence, &Step::ReadLogs);
}

#[test]
fn a_report_does_not_show_what_happened_after_its_cutoff() {
    let mut compared = 0;
    for variant in variants(60) {
        let mut scenario = crate::version_1::generate::scenario(variant);
        let cutoff = scenario.report_cutoff;
        let is_late = |failed_at, cohort: usize| failed_at > cutoff && cohort == 1;
        for message in
            scenario.messages.iter_mut().filter(|message| is_late(message.failed_at, message.cohort))
        {
            message.hidden.is_executed ^= true;
            compared += 1;
        }
        let mut twins = [Run::new(variant), Run::new(variant)];
        twins[1].world = World::new(scenario);
        for step in [Step::ReadLogs, Step::ReadDatabase, Step::RequestReport] {
            for run in &mut twins {
                run.step(step.clone()).unwrap();
            }
        }
        for group in twins[0].console().groups(crate::Split::default()) {
            let query = Query { groups: vec![group.key], ..Query::default() };
            assert!(twins[0].screen(&query) == twins[1].screen(&query), "{variant}");
        }
    }
    assert!(compared > 100);
}

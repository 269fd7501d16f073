//! What holds in any run: each message has one place, each harm has one entry, and links replay.

use super::random::variants;
use crate::generate::scenario::{ALERT, Status};
use crate::play::action::count;
use crate::tests::random::Random;
use crate::{FindingKind, Place, Query, Run, Screen, Step, Variant};
use std::collections::BTreeSet;

/// Plays random steps to the end, and reports each accepted one with the runs before and after it.
fn play(variant: Variant, mut observe: impl FnMut(&Run, &Run)) -> Run {
    let (mut run, mut random) = (Run::new(variant), Random(variant.seed.into()));
    for steps_left in (0..=20 + random.below(50)).rev() {
        let before = run.clone();
        let step = if steps_left == 0 { Step::Close } else { random.step(&run) };
        match run.step(step) {
            Ok(()) => observe(&before, &run),
            Err(refusal) => assert!(run == before, "{variant}: {refusal:?} changed the run"),
        }
    }
    run
}

#[test]
fn every_message_is_in_exactly_one_place() {
    use Place::{Archived, Held, Quarantined, Ready, Redriven, Retry, Succeeded};
    for variant in variants(60) {
        let mut random = Random(0);
        play(variant, |before, run| {
            let screen = run.screen(&random.query(run.console()));
            let places: Vec<(u32, Place)> =
                screen.dots.iter().flat_map(|dots| dots.ids.iter().map(|id| (*id, dots.place))).collect();
            let ids: BTreeSet<u32> = places.iter().map(|(id, _)| *id).collect();
            assert_eq!(ids.len(), places.len());
            let dots = |wanted| count(places.iter().filter(|(_, place)| *place == wanted).count());
            let crate::Counts { ready, retry, quarantined, redriven, succeeded, held, archived } =
                screen.counts;
            let counts = [ready, retry, quarantined, redriven, succeeded, held, archived];
            assert_eq!(counts, [Ready, Retry, Quarantined, Redriven, Succeeded, Held, Archived].map(dots));
            assert_eq!(counts.iter().sum::<u32>(), count(ids.len()));

            let rows = |is_held| screen.groups.iter().filter(move |group| group.has_failed_again == is_held);
            assert_eq!(rows(true).map(|group| group.messages).sum::<u32>(), held);
            assert_eq!(rows(false).map(|group| group.messages).sum::<u32>(), quarantined);
            assert!(
                rows(false).all(|group| group.undecided + group.queued + group.on_hold == group.messages)
            );
            let in_flight = screen.progress.map_or(0, |job| job.sent - job.succeeded - job.failed);
            assert_eq!(redriven, in_flight);

            for (id, (was, is)) in (0..).zip(before.world.records.iter().zip(&run.world.records)) {
                assert!(was.place == Place::Unsent || ids.contains(&id), "{variant}: {id} vanished");
                assert!(was.place == is.place || !matches!(was.place, Succeeded | Held | Archived));
            }
        });
    }
}

/// Counts an operation's side effects from where its messages went, without the model's own counters.
fn new_effects(run: &Run, operation: usize) -> usize {
    let (world, scenario) = (&run.world, &run.world.scenario);
    let has_run = |message: &usize| match (world.records[*message].place, world.records[*message].failure) {
        (Place::Succeeded, _) => true,
        (_, Some(FindingKind::RateLimit)) => scenario.messages[*message].hidden.executes_when_throttled,
        (_, Some(FindingKind::NotFixed)) => {
            scenario.cohort(*message).failure == crate::generate::scenario::Failure::AfterCall
        }
        _ => false,
    };
    world.copies(operation).filter(has_run).count()
}

#[test]
fn every_harm_and_missed_recovery_has_exactly_one_entry() {
    use crate::FindingKind as Kind;
    let mut seen = BTreeSet::new();
    for variant in variants(450) {
        // The minute at which each message left QUARANTINED for the archive.
        let mut archived_at = [None; 500];
        let run = play(variant, |_, run| {
            for (at, record) in archived_at.iter_mut().zip(&run.world.records) {
                *at = at.or((record.place == Place::Archived).then_some(run.world.now));
            }
        });
        let (world, scenario, debrief) = (&run.world, &run.world.scenario, run.debrief().unwrap());
        let mut entries: Vec<(&String, Kind)> = Vec::new();
        for finding in &debrief.findings {
            let ids = || finding.cases.iter().flat_map(|case| &case.operation_ids);
            assert_eq!(finding.operations, count(ids().collect::<BTreeSet<_>>().len()));
            entries.extend(ids().map(|id| (id, finding.kind)));
            seen.insert(finding.kind);
        }
        entries.sort();
        let mut expected = [0; 4];
        for operation in world.dead_lettered() {
            let id = scenario.operation_id(operation);
            let own = &entries[entries.partition_point(|entry| *entry.0 < id)..];
            let own = &own[..own.partition_point(|entry| *entry.0 == id)];
            let listed = |kinds: &[Kind]| own.iter().filter(|entry| kinds.contains(&entry.1)).count();
            let (hidden, expires_at) = (scenario.messages[operation].hidden, scenario.expires_at(operation));
            let (ran, is_wanted) = (new_effects(&run, operation), hidden.status == Status::Pending);
            let effects = ran + usize::from(hidden.is_executed);
            let first_run = world.copies(operation).filter_map(|copy| world.records[copy].sent_at).min();
            let is_late = first_run.is_some_and(|sent_at| sent_at + 1 >= expires_at);
            let last_archived =
                world.copies(operation).try_fold(0, |last, copy| Some(archived_at[copy]?.max(last)));

            let is_duplicated = effects > 1;
            let is_unwanted = ran > 0 && !hidden.is_executed && (!is_wanted || is_late);
            let is_lost = effects == 0 && is_wanted && last_archived.is_some_and(|at| at < expires_at);
            let context = || format!("{id} in {:?}: {own:?}", run.link());
            assert_eq!(listed(&[Kind::Duplicated]) > 0, is_duplicated, "{}", context());
            assert_eq!(listed(&[Kind::RanSuperseded, Kind::RanExpired]), is_unwanted.into(), "{}", context());
            assert_eq!(listed(&[Kind::Lost]), is_lost.into(), "{}", context());

            let is_missed =
                effects == 0 && is_wanted && expires_at > ALERT && scenario.is_knowable(operation);
            let causes = listed(&[
                Kind::NotFixed,
                Kind::PartialFix,
                Kind::RateLimit,
                Kind::MissedTtl,
                Kind::HeldRecoverable,
                Kind::CanaryFailure,
            ]);
            assert!(causes <= usize::from(is_missed && !is_lost), "{}", context());
            assert!(!is_missed || causes + listed(&[Kind::Lost, Kind::Undecided]) > 0, "{}", context());
            let result = [is_duplicated, is_unwanted, ran == 1, is_lost].iter().position(|applies| *applies);
            if let Some(result) = result {
                expected[result] += 1;
            }
        }
        let tally = debrief.score.tally;
        assert_eq!([tally.duplicated, tally.unwanted, tally.recovered, tally.lost], expected, "{variant}");
        assert_eq!(
            expected.iter().sum::<u32>() + tally.archived + tally.held,
            count(world.dead_lettered().count())
        );
        assert!(debrief.is_passed || debrief.findings.iter().any(|finding| !finding.is_remark), "{variant}");
    }
    assert_eq!(seen.len(), Kind::HeldUnknowable as usize + 1, "the runs must reach every kind: {seen:?}");
}

#[test]
fn a_link_and_the_steps_replay_to_the_same_result() {
    for variant in variants(45) {
        let run = play(variant, |_, _| {});
        assert!(Run::open(&run.link().unwrap()).unwrap() == run, "{variant}");
        let replayed = Run::from_steps(variant, &run.steps().unwrap()).unwrap();
        assert_eq!((replayed.result(), replayed.timeline()), (run.result(), run.timeline()), "{variant}");
        let findings = run.debrief().unwrap().findings;
        let mut cases: Vec<_> = findings.iter().flat_map(|finding| &finding.cases).collect();
        cases.dedup_by_key(|case| case.replay.clone());
        for case in cases {
            let Screen { clock, debrief, is_practice, .. } =
                Run::open(case.replay.as_ref().unwrap()).unwrap().screen(&Query::default());
            assert!(is_practice && debrief.is_none());
            assert_eq!(clock, case.replay_time, "{variant}: {case:?}");
        }
    }
}

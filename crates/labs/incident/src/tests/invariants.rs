//! What holds in any run of any drill: links replay, harm is reported exactly, and a failure is explained.

use super::random::{Random, play, variants};
use crate::generate::scenario::{Failure, Minute, Status};
use crate::grade::fate::{Destination, Fate, FateBefore, FateDecision, FateResult, MessageFate, MessageRow};
use crate::play::action::count;
use crate::{DRILLS, DrillId, FindingKind, Place, Query, Run, Topic, Variant};
use machine::LinkFault;
use std::collections::BTreeSet;

#[test]
fn a_link_and_a_code_replay_to_the_same_run() {
    for variant in variants(10) {
        let run = play(variant);
        let link = run.link().unwrap();
        assert!(link.starts_with(if DRILLS.contains(&variant.drill) {
            "2.incident."
        } else {
            "1.incident."
        }));
        assert!(Run::open(&link).unwrap() == run, "{link}");
        assert!(Run::from_steps(variant, &run.steps().unwrap()).unwrap() == run, "{link}");
    }
}

/// Recounts an operation's harm from where its messages went and when, without the model's counters and marks.
fn is_harmed(run: &Run, operation: usize, departures: &[Option<(Minute, bool)>]) -> bool {
    let (world, scenario) = (&run.world, &run.world.scenario);
    let (facts, cohort) = (scenario.messages[operation], scenario.cohort(operation));
    let is_wanted =
        |time: Minute| facts.hidden.status == Status::Pending && time < facts.created_at + cohort.ttl;
    let has_called = |copy: &usize| match world.records[*copy].failure {
        Some(FindingKind::RateLimit) => facts.hidden.executes_when_throttled,
        Some(FindingKind::NotFixed) => cohort.failure == Failure::AfterCall,
        _ => world.records[*copy].place == Place::Succeeded,
    };
    let mut is_done = facts.hidden.is_executed;
    for copy in world.copies(operation).filter(has_called) {
        let time = world.records[copy].sent_at.unwrap() + 1;
        let is_resumed = world.records[copy].is_resumed && departures[copy].unwrap().1;
        let is_key_kept = cohort.has_key
            && !cohort.is_fallback
            && time - facts.failed_at < 60 * scenario.key_hours.unwrap();
        if (cohort.recorded_writes > 0 && !is_resumed)
            || if is_done { !is_key_kept } else { !is_wanted(time) }
        {
            return true;
        }
        is_done = true;
    }
    !is_done
        && world.copies(operation).all(|copy| {
            world.records[copy].place == Place::Archived && is_wanted(departures[copy].unwrap().0)
        })
}

/// For each message, when the step that took it from the DLQ ended, and whether the latest redrive had gates.
fn departures(end: &Run) -> Vec<Option<(Minute, bool)>> {
    let (mut run, mut departures) = (Run::new(end.variant()), vec![None; end.world.records.len()]);
    for step in &end.steps {
        run.step(step.clone()).unwrap();
        let has_gates = run.console().progress().is_some_and(|progress| progress.has_gates);
        for (departure, record) in departures.iter_mut().zip(&run.world.records) {
            if record.was_dead_lettered && record.place != Place::Quarantined {
                departure.get_or_insert((run.world.now, has_gates));
            }
        }
    }
    departures
}

#[test]
fn dots_findings_complaints_and_the_score_report_exactly_the_harmed_operations() {
    for run in variants(24).map(play) {
        let (screen, departures) = (run.screen(&Query::default()), departures(&run));
        let (link, debrief) = (screen.link.unwrap(), screen.debrief.unwrap());
        let id = |message: usize| run.world.scenario.operation_id(message);
        let harmed: BTreeSet<String> =
            run.world.dead_lettered().filter(|it| is_harmed(&run, *it, &departures)).map(id).collect();
        let dots = screen.dots.iter().filter(|dots| dots.is_harmed).flat_map(|dots| &dots.ids);
        assert_eq!(harmed, dots.map(|dot| id(*dot as usize)).collect(), "{link}");
        let cases = debrief.findings.iter().filter(|it| it.kind.is_harm()).flat_map(|it| &it.cases);
        assert_eq!(harmed, cases.flat_map(|case| case.operation_ids.clone()).collect(), "{link}");
        let (tally, total) = (debrief.score.tally, count(harmed.len()));
        assert_eq!(
            [debrief.score.harmed, tally.duplicated + tally.unwanted + tally.lost],
            [total; 2],
            "{link}"
        );
        assert!(total == 0 || !debrief.is_passed, "{link}");
        assert_eq!(debrief.example.map(|it| harmed.contains(&it.operation_id)), (total > 0).then_some(true));
        let complaints = screen.channel.iter().map(|post| match &post.topic {
            Topic::Complaint { operation_id, others, .. } if harmed.contains(operation_id) => 1 + others,
            Topic::Complaint { .. } => panic!("{link}: {post:?}"),
            _ => 0,
        });
        assert_eq!(complaints.sum::<u32>(), if screen.brief.version == 1 { 0 } else { total }, "{link}");
    }
}

#[test]
fn every_failed_run_has_a_finding_unless_only_its_stop_was_late() {
    let mut seen = BTreeSet::new();
    for run in variants(60).map(play) {
        let findings = run.findings();
        let is_only_late = run.world.criteria().are_met() && run.world.stopped_in_time() == Some(false);
        assert!(
            run.is_passed() || is_only_late || findings.iter().any(|it| !it.is_remark),
            "{:?}",
            run.link()
        );
        seen.extend(findings.iter().map(|finding| finding.kind));
    }
    assert_eq!(seen.len(), FindingKind::WrongClaim as usize + 1, "the runs must reach every kind: {seen:?}");
}

#[test]
fn a_damaged_link_is_refused_or_opens_without_a_panic() {
    const PIECES: [&str; 14] =
        ["", "0", "1", "9", "4294967295", "-", "_", "~", ".", "ก", "~i0~", "~o0-1~", "~g-2~", "~n-0~"];
    let mut opened = 0;
    for variant in variants(4) {
        let (run, mut random) = (play(variant), Random::of(variant));
        let mut damage = |mut text: String| {
            let at = random.below(count(text.len())) as usize;
            text.replace_range(at..=at, random.pick(&PIECES));
            text
        };
        for _ in 0..20 {
            let runs = [
                Run::open(&damage(run.link().unwrap())),
                Run::from_steps(variant, &damage(run.steps().unwrap())),
            ];
            for run in runs.into_iter().flatten() {
                assert_eq!(run.screen(&Query::default()).drill, variant.drill);
                opened += 1;
            }
        }
    }
    assert!(opened > 20, "{opened}");
}

#[test]
fn the_versions_do_not_mix() {
    for &drill in DRILLS {
        let name = Variant::new(drill, 7).to_string();
        assert_eq!(Run::open(&format!("3.incident.l...{name}")).err(), Some(LinkFault::Newer));
        assert!(Run::open(&format!("1.incident.l...{name}")).is_err());
    }
    assert!(Run::open("2.incident.l...payments-7").is_err());
    for steps in ["d~u-0~n-0", "l~g-0", "i0", "o0-1"] {
        assert_eq!(Run::open(&format!("1.incident.{steps}...agent-7")).err(), Some(LinkFault::Broken));
    }
}

#[test]
fn the_table_of_fates_agrees_with_the_score_and_the_truth() {
    let mut results = BTreeSet::new();
    for run in variants(24).map(play) {
        let (debrief, link) = (run.debrief().unwrap(), run.link());
        let sum = |test: &dyn Fn(&Fate) -> bool| {
            debrief.fates.iter().filter(|it| test(it)).map(|it| it.operations).sum::<u32>()
        };
        let tally = debrief.score.tally;
        for (result, expected) in [
            (FateResult::Duplicated, tally.duplicated),
            (FateResult::RanUnwanted, tally.unwanted),
            (FateResult::Lost, tally.lost),
            (FateResult::Recovered, tally.recovered),
            (FateResult::Deduplicated, debrief.score.deduplicated),
        ] {
            assert_eq!(sum(&|it| it.result == result), expected, "{result:?} in {link:?}");
        }
        let executed = sum(&|it| matches!(it.before, FateBefore::ReplyLost | FateBefore::FailedAfterCall));
        assert_eq!(executed, debrief.truth.iter().map(|it| it.executed).sum::<u32>(), "{link:?}");
        let total: u32 = debrief.truth.iter().map(|it| it.executed + it.unwanted + it.outstanding).sum();
        assert_eq!(sum(&|_| true), total, "{link:?}");
        results.extend(debrief.fates.iter().map(|it| it.result));
    }
    assert_eq!(results.len(), 8, "{results:?}");
}

#[test]
fn the_rows_of_messages_add_up_to_the_counts_and_to_the_fates() {
    let mut extra_copies = 0;
    for run in variants(24).map(play) {
        let (debrief, counts, link) = (run.debrief().unwrap(), run.console().counts(), run.link());
        let sum = |test: &dyn Fn(&MessageRow) -> bool| {
            debrief.message_rows.iter().filter(|it| test(it)).map(|it| it.messages).sum::<u32>()
        };
        assert_eq!(
            [Destination::Dlq, Destination::Succeeded, Destination::Archived]
                .map(|destination| sum(&|it| it.destination == destination)),
            [counts.quarantined + counts.held, counts.succeeded, counts.archived],
            "{link:?}"
        );
        for &Fate { kind, before, decision, result, operations } in &debrief.fates {
            let fate = MessageFate::Operation { before, decision, result };
            let is_archived =
                matches!(decision, FateDecision::Archived | FateDecision::ArchivedWithoutEvidence);
            let is_same = |it: &MessageRow| {
                (it.kind, it.fate, it.destination == Destination::Archived) == (kind, fate, is_archived)
            };
            assert_eq!(sum(&is_same), operations, "{fate:?} in {link:?}");
        }
        extra_copies += sum(&|it| it.fate == MessageFate::ExtraCopy);
    }
    assert!(extra_copies > 0);
}

#[test]
fn every_report_of_the_missing_row_drill_leaves_out_a_call_that_went_through() {
    for seed in 0..200 {
        let world = Run::new(Variant::new(DrillId::MissingRow, seed)).world;
        let is_left_out =
            |it: usize| world.effects(it) > 0 && world.report_row(it) == crate::ProviderAnswer::NoRow;
        assert!(world.dead_lettered().any(is_left_out), "{seed}");
    }
}

#[test]
fn a_message_that_expires_on_its_way_to_the_consumer_is_refused() {
    let mut run = Run::open("2.incident.l~f..p.first-incident-v2-1").unwrap();
    let mut scenario = (*run.world.scenario).clone();
    // The approval takes time, and the consumer takes the batch a minute after the gates.
    let consumed_at = run.world.now + crate::play::action::DURATIONS.approval + 1;
    let cohort = scenario.messages[0].cohort;
    scenario.cohorts[cohort].ttl = consumed_at - scenario.messages[0].created_at;
    run.world.scenario = scenario.into();
    let groups = vec![crate::GroupKey::ALL];
    let (claim, order) = (crate::Claim::None, crate::Order::Oldest);
    run.act(crate::Action::Redrive { groups, claim, is_resumed: false, count: 3, rate: 3, order }).unwrap();
    assert_eq!(run.screen(&Query::default()).refused, []);
    run.act(crate::Action::Tick).unwrap();
    let screen = run.screen(&Query::default());
    assert!(screen.refused.contains(&0));
    assert_eq!(count(screen.refused.len()), screen.counts.held);
}

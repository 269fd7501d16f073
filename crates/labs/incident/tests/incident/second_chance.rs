//! What a debrief tells a learner who made mistakes: a cause that is theirs, what to do instead, and a replay that can be passed.

use super::agreement::assert_evidence_agrees;
use super::causes::{assert_causes_are_complete, kind_of};
use super::erring::{Deed, ErringLearner, MISTAKES, Mistake};
use super::player::Player;
use super::safe::SafeLearner;
use crate::SEEDS;
use incident::{Action, DRILLS, Debrief, DrillId, Run, Strategy, VERSION_1_DRILLS, Variant};
use serde_json::Value;
use std::collections::BTreeSet;

const SAMPLE: u32 = 40;

/// The debrief's key, as the page gets it.
fn second_chance(debrief: &Debrief) -> Value {
    serde_json::to_value(debrief).unwrap()["second_chance"].take()
}

fn as_practice(link: &str) -> String {
    let (steps, variant) = link.rsplit_once("...").unwrap();
    format!("{steps}..p.{variant}")
}

/// Whether an action of the learner's is the kind of thing that a finding or a first mistake names.
pub(super) fn is_named(deed: &Deed, kind: &str, time: &str) -> bool {
    let is_kind = match deed.action {
        Action::Redrive { .. } | Action::SendRest { .. } => {
            ["duplicated", "ran_superseded", "unsupported_redrive", "not_fixed", "partial_fix", "rate_limit"]
                .contains(&kind)
        }
        Action::Archive { .. } => ["lost", "unsupported_archive"].contains(&kind),
        Action::Hold { .. } => kind == "held_recoverable",
        Action::RollBack { .. } => kind == "wrong_rollback",
        Action::Close => kind == "undecided",
        _ => false,
    };
    is_kind && deed.times.iter().any(|it| it == time)
}

fn assert_findings_are_the_learners(debrief: &Debrief, deeds: &[Deed]) {
    for finding in debrief.findings.iter().filter(|finding| !finding.is_remark) {
        let kind = serde_json::to_value(finding.kind).unwrap();
        for case in &finding.cases {
            assert!(!case.advice.is_empty());
            let is_theirs = deeds.iter().any(|deed| is_named(deed, kind.as_str().unwrap(), &case.time));
            assert!(is_theirs || kind == "missed_ttl", "{kind} at {}", case.time);
        }
    }
}

/// Returns what the replay's start is explained by.
fn assert_start_is_explained(chance: &Value, at_alert: &str, deeds: &[Deed]) -> String {
    let (link, mistake, delay) =
        (chance["link"].as_str().unwrap(), &chance["first_mistake"], &chance["delay"]);
    if let Some(limit) = delay["limit"].as_str() {
        assert_eq!(link, at_alert);
        let waits = deeds.iter().filter(|deed| deed.action == Action::Wait).count();
        assert!(delay["minutes_waited"].as_u64().unwrap() <= 5 * waits as u64);
        return format!("delay: {limit}");
    }
    let (kind, time) = match mistake["type"].as_str() {
        Some("decision") => (mistake["kind"].as_str().unwrap(), &mistake["found"]["time"]),
        Some(kind) => (kind, &mistake["time"]),
        None => panic!("neither a mistake nor a delay is named"),
    };
    let is_first = |deed: &&Deed| is_named(deed, kind, time.as_str().unwrap());
    let starts: Vec<String> = deeds.iter().filter(is_first).map(|deed| as_practice(&deed.link)).collect();
    assert!(!starts.is_empty(), "{kind} at {time}");
    assert!(starts.iter().any(|start| start == link), "the replay is not before {kind} at {time}");
    format!("before: {kind}")
}

/// Returns what explains the replay's start, or none if the run passed. `causes` gets the kinds that made it fail.
fn check_run(
    variant: Variant,
    made: &mut BTreeSet<Mistake>,
    causes: &mut BTreeSet<String>,
) -> Option<String> {
    let learner = ErringLearner::play(variant, assert_evidence_agrees);
    made.extend(learner.deeds.iter().filter_map(|deed| deed.mistake));
    let screen = learner.player.screen();
    causes.extend(assert_causes_are_complete(&learner).iter().map(kind_of));
    let debrief = screen.debrief.unwrap();
    let chance = second_chance(&debrief);
    assert_eq!(chance.is_null(), debrief.is_passed);
    if debrief.is_passed {
        return None;
    }
    // The output of a test is shown only if it fails, and then its last line names the run.
    println!("{} is replayed from {}", screen.link.unwrap(), chance["link"]);
    assert!(learner.deeds.iter().any(|deed| deed.mistake.is_some()), "a learner without a mistake failed");
    assert_findings_are_the_learners(&debrief, &learner.deeds);
    let explanation = assert_start_is_explained(&chance, debrief.replay.as_deref().unwrap(), &learner.deeds);
    let mut successor = Player::resume(chance["link"].as_str().unwrap());
    SafeLearner::default().finish(&mut successor);
    assert!(successor.clone().finish(), "the replay fails: {:?}", successor.screen().link);
    Some(explanation)
}

fn check_learners(runs: u32) {
    let mut made = BTreeSet::new();
    for &drill in DRILLS {
        let mut causes = BTreeSet::new();
        let explanations: Vec<String> = (1..=runs)
            .filter_map(|seed| check_run(Variant::new(drill, seed), &mut made, &mut causes))
            .collect();
        // Only the final drill has a low rate limit or a second bug.
        if drill == DrillId::PaymentsV2 {
            assert!(causes.contains("rate_limit") && causes.contains("partial_fix"), "{causes:?}");
        }
        let kinds: BTreeSet<&String> = explanations.iter().collect();
        let count = |kind: &String| explanations.iter().filter(|it| *it == kind).count();
        let counts: Vec<String> = kinds.into_iter().map(|kind| format!("{kind} {}", count(kind))).collect();
        println!("{}: {} of {runs} fail: {}", drill.name(), explanations.len(), counts.join(", "));
        // Starting every replay at the alert would pass too.
        let before_mistake = explanations.iter().filter(|it| it.starts_with("before")).count();
        assert!(2 * before_mistake > explanations.len());
    }
    assert_eq!(made, BTreeSet::from(MISTAKES));
}

#[test]
fn a_sample_of_learners_who_err_get_a_real_second_chance() {
    check_learners(SAMPLE);
}

#[test]
fn a_thousand_learners_who_err_in_each_drill_get_a_real_second_chance() {
    check_learners(SEEDS);
}

#[test]
fn the_safe_learner_passes_from_the_alert() {
    for variant in DRILLS.iter().flat_map(|&drill| (1..=SAMPLE).map(move |seed| Variant::new(drill, seed))) {
        let mut player = Player::new(variant);
        SafeLearner::default().finish(&mut player);
        assert!(player.finish(), "{variant:?}");
    }
}

fn second_chance_of(link: &str) -> Value {
    second_chance(&Run::open(link).unwrap().debrief().unwrap())
}

#[test]
fn a_replay_starts_before_a_guess_in_a_canary_although_the_rest_did_the_harm() {
    let groups = "11631_13611";
    let canary = format!("a{groups}~m{groups}-1~e{groups}-0~r{groups}-3-3-1~t");
    let rest = format!("m{groups}-1~e{groups}-0~r{groups}-999-3-1~w2~t2~a13621~z13621-0");
    let chance = second_chance_of(&format!("2.incident.l~b~p~{canary}~{rest}...missing-row-21"));
    assert_eq!(chance["link"], "2.incident.l~b~p..p.missing-row-21");
    assert_eq!(chance["first_mistake"]["kind"], "unsupported_redrive");
}

#[test]
fn a_replay_starts_at_the_alert_if_the_learner_had_waited_too_long() {
    let chance = second_chance_of("2.incident.l~w6~c...first-incident-v2-1");
    assert_eq!(chance["link"], "2.incident...p.first-incident-v2-1");
    assert_eq!(chance["delay"], serde_json::json!({ "limit": "stop", "minutes_waited": 30 }));
    assert_eq!(chance["first_mistake"]["kind"], "undecided");
}

#[test]
fn waiting_after_the_fix_is_no_part_of_the_delay() {
    let chance = second_chance_of("2.incident.l~w6~f~w2~c...first-incident-v2-1");
    assert_eq!(chance["delay"], serde_json::json!({ "limit": "stop", "minutes_waited": 30 }));
}

#[test]
fn a_drill_of_version_1_is_replayed_from_before_its_mistake_too() {
    for &drill in VERSION_1_DRILLS {
        let variant = Variant::new(drill, 3);
        let mut closed_early = Run::new(variant);
        closed_early.act(Action::ReadLogs).unwrap();
        closed_early.act(Action::Close).unwrap();
        let chance = second_chance_of(&closed_early.link().unwrap());
        assert_eq!(chance["link"], format!("1.incident.l..p.{}-3", drill.name()));
        assert!(second_chance_of(&Run::play(variant, Strategy::Reference).link().unwrap()).is_null());
    }
}

#[test]
fn a_replay_starts_before_a_replaced_hold_that_would_fail_it() {
    let cases = [
        (
            "2.incident.p~w~h1353-2~h1253-2~a1353~z1353-0~c...expired-keys-29",
            "2.incident.p~w..p.expired-keys-29",
        ),
        (
            "1.incident.l~f~h112-3~h112-1~a112~z112-0~c...first-incident-206",
            "1.incident.l~f..p.first-incident-206",
        ),
    ];
    for (run, replay) in cases {
        let chance = second_chance_of(run);
        assert_eq!(chance["link"], replay);
        assert_eq!(chance["first_mistake"]["kind"], "held_recoverable");
        assert!(chance["delay"].is_null());
    }
}

#[test]
fn the_rest_of_a_canary_leaves_out_the_messages_that_arrived_after_its_lookup() {
    let link = "2.incident.l~k143~f~a1431~m1431-1~e1431-0~r1431-3-3-1~t...first-incident-v2-308";
    let screen = serde_json::to_value(Player::resume(link).screen()).unwrap();
    assert!(screen["groups"].as_array().unwrap().iter().any(|group| group["key"] == "143"));
    assert_eq!(screen["rest_source"], serde_json::json!({ "groups": ["1431"], "lookup": null }));
}

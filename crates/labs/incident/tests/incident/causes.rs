//! The debrief names every cause of a failure, and only what the learner did.

use super::erring::{Deed, ErringLearner, Mistake};
use super::player::Player;
use super::second_chance::is_named;
use incident::{Action, DRILLS, Query, Run, Strategy, Variant};
use serde_json::{Value, json};

/// The last minute at which the new failures may be stopped.
const STOP_LIMIT: &str = "18:10";

pub(super) fn kind_of(cause: &Value) -> String {
    cause["kind"].as_str().or(cause["type"].as_str()).unwrap().to_owned()
}

fn debrief_of(link: &str) -> Value {
    serde_json::to_value(Run::open(link).unwrap().debrief().unwrap()).unwrap()
}

fn kinds_in(causes: &Value) -> Vec<String> {
    causes.as_array().unwrap().iter().map(kind_of).collect()
}

/// When the learner began each wrong rollback that they did not undo within the limit, if the drill has one.
fn lasting_rollbacks(deeds: &[Deed], has_limit: bool) -> Vec<&str> {
    let is_lasting = |(index, deed): &(usize, &Deed)| {
        let Action::RollBack { deploy } = deed.action else { return false };
        let is_undo = |later: &Deed| {
            later.action == Action::UndoRollback { deploy } && (!has_limit || *later.times[1] <= *STOP_LIMIT)
        };
        deed.mistake == Some(Mistake::WrongRollback) && !deeds[*index..].iter().any(is_undo)
    };
    deeds.iter().enumerate().filter(is_lasting).map(|(_, deed)| deed.times[0].as_str()).collect()
}

/// Returns the causes.
pub(super) fn assert_causes_are_complete(learner: &ErringLearner) -> Vec<Value> {
    let screen = learner.player.screen();
    let (link, debrief) = (screen.link.unwrap(), screen.debrief.unwrap());
    let json = serde_json::to_value(&debrief).unwrap();
    let [causes, tolerated] = ["causes", "tolerated"].map(|key| json[key].as_array().unwrap().clone());
    assert_eq!(causes.is_empty(), debrief.is_passed, "{link}");
    assert!(debrief.is_passed || tolerated.is_empty(), "{link}");

    for cause in causes.iter().chain(&tolerated).filter(|cause| cause["type"] == "decision") {
        let (kind, time) = (kind_of(cause), cause["found"]["time"].as_str().unwrap());
        let is_theirs = learner.deeds.iter().any(|deed| is_named(deed, &kind, time));
        assert!(is_theirs || kind == "missed_ttl", "{link}: {kind} at {time}");
    }
    let rollbacks = causes.iter().filter(|cause| cause["type"] == "wrong_rollback");
    let times: Vec<&str> = rollbacks.map(|cause| cause["time"].as_str().unwrap()).collect();
    assert_eq!(times, lasting_rollbacks(&learner.deeds, screen.brief.stop_within.is_some()), "{link}");

    let has = |kinds: &[&str]| causes.iter().any(|cause| kinds.contains(&kind_of(cause).as_str()));
    let harms = ["duplicated", "ran_superseded", "ran_expired", "lost"];
    assert_eq!(has(&harms), !debrief.criteria.did_no_harm, "{link}");
    let is_guess_named = has(&["unsupported_redrive", "unsupported_archive"]) || has(&harms);
    assert!(is_guess_named || debrief.criteria.acted_on_evidence, "{link}");
    let is_late = debrief.stopped_in_time == Some(false) && debrief.criteria.decided_all;
    assert!(has(&["delay", "wrong_rollback"]) || !is_late, "{link}");
    causes
}

#[test]
fn a_wrong_rollback_that_was_undone_too_late_is_a_cause_beside_an_earlier_guess() {
    let guess = "a125~m125-1~e125-0~r125-3-3-1~t";
    let late = debrief_of(&format!("2.incident.l~d~u-0~{guess}~u-1~w5~n-1~c...first-incident-v2-1"));
    assert_eq!(kinds_in(&late["causes"])[1..], ["wrong_rollback"]);
    let in_time = debrief_of(&format!("2.incident.l~d~u-0~{guess}~u-1~n-1~w5~c...first-incident-v2-1"));
    assert_eq!(kinds_in(&in_time["causes"]).len(), 1);
}

#[test]
fn a_late_fix_is_a_cause_although_the_replay_starts_before_it() {
    let debrief = debrief_of("2.incident.l~a125~m125-1~e125-0~r125-3-3-1~w6~f~c...first-incident-v2-1");
    assert!(debrief["second_chance"]["delay"].is_null());
    assert_eq!(kinds_in(&debrief["causes"]), ["duplicated", "delay"]);
}

#[test]
fn the_reference_makes_no_mistake_that_a_pass_tolerates() {
    for variant in DRILLS.iter().flat_map(|&drill| (1..=200).map(move |seed| Variant::new(drill, seed))) {
        let debrief = Run::play(variant, Strategy::Reference).debrief().unwrap();
        assert_eq!(serde_json::to_value(debrief).unwrap()["tolerated"], json!([]), "{variant:?}");
    }
}

#[test]
fn the_key_of_messages_that_arrived_after_a_lookup_covers_those_that_it_answered() {
    let run = Run::open("2.incident.l~k143~f...first-incident-v2-308").unwrap();
    let selected = |key: &str| {
        let query: Query = serde_json::from_value(json!({ "groups": [key] })).unwrap();
        serde_json::to_value(run.screen(&query)).unwrap()["selected_groups"].take()
    };
    assert_eq!(selected("143"), json!(["143", "1431"]));
    assert_eq!(selected("1431"), json!(["1431"]));
}

#[test]
fn the_calls_that_a_report_missed_are_those_whose_logs_show_another_account_or_a_later_time() {
    for variant in DRILLS.iter().flat_map(|&drill| (1..=60).map(move |seed| Variant::new(drill, seed))) {
        let mut player = Player::new(variant);
        player.act(Action::ReadLogs);
        player.act(Action::RequestReport);
        let cutoff = player.screen().provider.report_cutoff.unwrap();
        // The operation, time and account of each.
        let mut missed = Vec::new();
        for row in player.rows(|_| true) {
            for position in 0..row.messages {
                let selection = player.console().selection(&[row.key], position).unwrap();
                let log = selection.log.unwrap();
                let is_fallback = log.iter().any(|line| line.text.contains("account=fallback"));
                let time = selection.message.attempts[0][..5].to_owned();
                let was_called = log.iter().any(|line| line.text.starts_with("-> POST"));
                if was_called && (is_fallback || time > cutoff) {
                    missed.push((time, selection.message.operation_id, is_fallback));
                }
            }
        }
        missed.sort();
        missed.dedup();
        assert!(missed.iter().all(|call| call.2 == missed[0].2), "{variant:?} has both reasons");
        let expected = missed.first().zip(missed.last()).map(|(first, last)| {
            let account = first.2.then_some("fallback");
            json!({ "cutoff": cutoff, "other_account": account, "calls": missed.len(), "first": first.0, "last": last.0 })
        });
        player.act(Action::Close);
        let debrief = serde_json::to_value(player.screen().debrief).unwrap();
        assert_eq!(debrief["report_gap"], json!(expected), "{variant:?}");
    }
}

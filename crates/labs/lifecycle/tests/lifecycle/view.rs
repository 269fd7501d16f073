//! Tests for the UI's views: recorded gate inputs, identity, bodies and available moves.

use lifecycle::{
    Action, ActionView, Approval, Body, Fixture, Lifecycle, OperationId, Remediation, Session,
    SessionViews as _, SideEffect, StateName,
};
use machine::Machine;
use serde_json::{Value, json};

fn set(fixture: Fixture) -> Action {
    Action::Turn(fixture)
}

fn view_after(actions: impl IntoIterator<Item = Action>) -> Value {
    let lab = Lifecycle::course();
    let world = actions.into_iter().fold(lab.initial(), |world, action| lab.apply(&world, &action).state);
    serde_json::to_value(lab.view(&world)).unwrap()
}

fn ready_to_redrive() -> Vec<Action> {
    vec![
        Action::ReceiveCycle,
        set(Fixture::Supported([1, 2].into())),
        set(Fixture::Approval(Approval::Granted)),
        set(Fixture::Remediation(Remediation::Fixed)),
    ]
}

fn verdicts(rows: &Value) -> Vec<&str> {
    rows.as_array().unwrap().iter().map(|row| row["verdict"].as_str().unwrap()).collect()
}

fn applicable_moves(view: &Value) -> Vec<&str> {
    let moves = view["moves"].as_array().unwrap();
    moves.iter().filter(|it| it["starts_here"] == true).map(|it| it["name"].as_str().unwrap()).collect()
}

#[test]
fn the_initial_view_has_every_field() {
    let hash = "29ccf525a210c989528a437b05cbedefcdffdc379be1b6edc0fbfcc8cd7e28df";
    let view = view_after([]);
    assert_eq!(
        view["record"],
        json!({
            "operation_id": "video-review-17", "original_operation_id": "video-review-17",
            "operation_id_same": true, "trace_id": "trace-demo-17", "created_at": 0, "age": 0, "alive": true,
            "state": "READY", "hold": null, "receives_this_cycle": 0, "total_receives": 0, "redrives": 0,
            "effect": "none", "effect_unknown": false,
            "body": {
                "canonical": "{\"schema_version\":2,\"video_id\":\"V-17\"}", "hash": hash,
                "schema": "2", "same_as_original": true
            },
            "original_hash": hash, "difference": null,
            "left": {"receives": 3, "redrives": 1, "ticks": 12}
        })
    );
    assert_eq!(view["policy"], json!({"receive_budget": 3, "redrive_budget": 1, "ttl": 12}));
    assert_eq!(view["request"], json!({"approved": false, "remediation_fixed": false, "candidate": null}));
    assert_eq!((&view["now"], &view["supported"]), (&json!(0), &json!([1])));
    assert_eq!((&view["redrive_judged"], &view["final_judged"]), (&json!(false), &json!(false)));
    let facts: Vec<_> = view["redrive_gates"].as_array().unwrap().iter().map(|row| &row["fact"]).collect();
    let remediation =
        json!({"fixed": false, "schema": "2", "supported": [1], "covered": false, "of_candidate": false});
    assert_eq!(
        json!(facts),
        json!([
            {"state": "READY"},
            {"approved": false},
            {"remediation": remediation},
            {"effect_known": true},
            {"age": {"age": 0, "ttl": 12, "alive": true}},
            {"identity": true},
            {"body": {"stored": true, "candidate": null}},
            {"redrives": {"redrives": 0, "budget": 1}},
        ])
    );
    let reasons: Vec<_> =
        view["redrive_gates"].as_array().unwrap().iter().map(|row| &row["reason"]).collect();
    assert_eq!(
        json!(reasons),
        json!([
            "not_quarantined",
            "approval_required",
            "unfixed",
            "unknown_effect",
            "expired",
            "operation_id_changed",
            "body_changed",
            "replay_limit"
        ])
    );
    let last = &view["final_gates"][4];
    assert_eq!(last["fact"], json!({"schema": {"schema": "2", "supported": [1], "covered": false}}));
}

#[test]
fn a_refused_redrive_keeps_the_inputs_it_was_evaluated_with() {
    let mut actions = ready_to_redrive();
    actions.extend([set(Fixture::Clock(12)), Action::Redrive, set(Fixture::Clock(3))]);
    let view = view_after(actions);
    assert_eq!(
        verdicts(&view["redrive_gates"]),
        ["passed", "passed", "passed", "passed", "stopped", "not_reached", "not_reached", "not_reached"]
    );
    // The clock was set back after the redrive, but the row keeps the age that the gate evaluated.
    assert_eq!(view["redrive_gates"][4]["fact"], json!({"age": {"age": 12, "ttl": 12, "alive": false}}));
    assert_eq!(view["redrive_gates"][0]["fact"], json!({"state": "QUARANTINED"}));
    assert_eq!(view["record"]["hold"], json!({"at": "redrive", "reason": "expired"}));
    assert_eq!((&view["record"]["age"], &view["record"]["alive"]), (&json!(3), &json!(true)));
}

#[test]
fn a_message_expires_exactly_at_its_ttl() {
    let alive = |now| view_after([set(Fixture::Clock(now))])["record"]["alive"].clone();
    assert_eq!((alive(11), alive(12)), (json!(true), json!(false)));
}

#[test]
fn the_final_gates_ignore_the_candidate() {
    let mut actions = ready_to_redrive();
    actions.extend([
        Action::Redrive,
        set(Fixture::Candidate(Some(Body::parse(br#"{"schema_version":9}"#).unwrap()))),
        Action::Consume,
    ]);
    let view = view_after(actions);
    assert_eq!(view["record"]["state"], "SUCCEEDED");
    assert_eq!(verdicts(&view["final_gates"]), ["passed"; 5]);
    assert_eq!(view["final_gates"][3]["fact"], json!({"body": {"stored": true, "candidate": null}}));
    assert_eq!(view["request"]["candidate"]["schema"], "9");
    assert_eq!(view["request"]["candidate"]["same_as_original"], false);
}

#[test]
fn the_view_compares_the_id_and_body_with_the_originals() {
    let mut actions = ready_to_redrive();
    actions.extend([
        set(Fixture::OperationId(OperationId::new("other").unwrap())),
        set(Fixture::Body(Body::parse(b"{}").unwrap())),
        set(Fixture::SideEffect(SideEffect::Unknown)),
    ]);
    let view = view_after(actions.clone());
    let record = &view["record"];
    assert_eq!(record["operation_id"], "other");
    assert_eq!(record["original_operation_id"], "video-review-17");
    assert_eq!(record["operation_id_same"], false);
    assert_eq!(record["effect_unknown"], true);
    assert_eq!(
        (&record["body"]["schema"], &record["body"]["same_as_original"]),
        (&Value::Null, &json!(false))
    );
    actions.extend([set(Fixture::RestoreBody), set(Fixture::RestoreOperationId)]);
    let restored = view_after(actions);
    assert_eq!(restored["record"]["body"]["same_as_original"], true);
    assert_eq!(restored["record"]["operation_id_same"], true);
}

#[test]
fn an_unusable_schema_is_shown_as_it_is_written() {
    let body = Body::parse(br#"{"schema_version":"2"}"#).unwrap();
    let view = view_after([set(Fixture::Body(body))]);
    assert_eq!(view["record"]["body"]["schema"], "\"2\"");
}

#[test]
fn forcing_a_state_clears_gate_results_and_keeps_counters() {
    let mut actions = ready_to_redrive();
    actions.extend([Action::Redrive, Action::Consume, set(Fixture::State(StateName::Quarantined))]);
    let view = view_after(actions);
    assert_eq!((&view["redrive_judged"], &view["final_judged"]), (&json!(false), &json!(false)));
    assert_eq!(view["record"]["total_receives"], 4);
    assert_eq!(view["quarantine_depth"], 1);
    let held = view_after([set(Fixture::State(StateName::Held))]);
    assert_eq!((&held["record"]["state"], &held["record"]["hold"]), (&json!("HELD"), &Value::Null));
}

#[test]
fn redriving_a_held_message_shows_only_one_refusing_gate() {
    let mut actions = ready_to_redrive();
    actions.extend([Action::Redrive, set(Fixture::Clock(12)), Action::Consume, Action::Redrive]);
    let view = view_after(actions);
    assert_eq!(view["record"]["hold"], json!({"at": "redrive", "reason": "not_quarantined"}));
    let stopped = |rows: &Value| verdicts(rows).iter().filter(|verdict| **verdict == "stopped").count();
    assert_eq!((stopped(&view["redrive_gates"]), stopped(&view["final_gates"])), (1, 0));
}

#[test]
fn a_new_redrive_clears_the_final_gate_results() {
    let mut lab = Lifecycle::course();
    lab.rules.policy.redrive_budget = 2;
    let mut actions = ready_to_redrive();
    actions.extend([Action::Redrive, set(Fixture::Clock(12)), Action::Consume]);
    let mut world = actions.iter().fold(lab.initial(), |world, action| lab.apply(&world, action).state);
    assert!(lab.view(&world).final_judged);
    // Set the state directly. `Fixture::State` also clears the gate results, which would hide whether the redrive does.
    world.record.life.state = lifecycle::State::Quarantined;
    world.now = 0;
    let world = lab.apply(&world, &Action::Redrive).state;
    assert!(!lab.view(&world).final_judged);
}

#[test]
fn each_state_lists_its_applicable_moves() {
    let at = |name| {
        let view = view_after([set(Fixture::State(name))]);
        applicable_moves(&view).into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    assert_eq!(at(StateName::Ready), ["receive_once", "receive_cycle", "redrive"]);
    assert_eq!(at(StateName::Retry), ["receive_once", "redrive"]);
    assert_eq!(at(StateName::Redriven), ["redrive", "consume"]);
    for end in [StateName::Quarantined, StateName::Held, StateName::Succeeded] {
        assert_eq!(at(end), ["redrive"]);
    }
}

#[test]
fn a_step_view_has_the_outcome_events_and_view() {
    let lab = Lifecycle::course();
    let result = lab.apply(&lab.initial(), &Action::Redrive);
    let step = serde_json::to_value(lab.step_view(&result)).unwrap();
    assert_eq!(step["answer"], json!({"held": {"at": "redrive", "reason": "not_quarantined"}}));
    assert_eq!(
        step["events"][0],
        json!({
            "what": {"judged": {
                "at": "redrive", "gate": "quarantined", "fact": {"state": "READY"}, "verdict": "stopped"
            }},
            "after": {"state": "READY", "receives_this_cycle": 0, "total_receives": 0, "redrives": 0, "quarantine_depth": 0}
        })
    );
    assert_eq!(step["events"].as_array().unwrap().last().unwrap()["what"]["moved"]["to"], "HELD");
    assert_eq!(step["view"]["record"]["state"], "HELD");
}

#[test]
fn every_action_serializes_with_its_arguments() {
    let body = || Body::parse(br#"{"schema_version":3}"#).unwrap();
    for (action, named) in [
        (Action::ReceiveOnce, json!("receive_once")),
        (Action::ReceiveCycle, json!("receive_cycle")),
        (Action::Redrive, json!("redrive")),
        (Action::Consume, json!("consume")),
        (set(Fixture::Tick), json!("tick")),
        (set(Fixture::Clock(7)), json!({"clock": 7})),
        (set(Fixture::Supported([2, 1].into())), json!({"supported": [1, 2]})),
        (set(Fixture::SideEffect(SideEffect::Unknown)), json!({"effect_unknown": true})),
        (set(Fixture::SideEffect(SideEffect::None)), json!({"effect_unknown": false})),
        (set(Fixture::Body(body())), json!({"body": "3"})),
        (set(Fixture::ChangeOneByte), json!("change_one_byte")),
        (set(Fixture::RestoreBody), json!("restore_body")),
        (set(Fixture::OperationId(OperationId::new("other").unwrap())), json!({"operation_id": "other"})),
        (set(Fixture::RestoreOperationId), json!("restore_operation_id")),
        (set(Fixture::Approval(Approval::Granted)), json!({"approved": true})),
        (set(Fixture::Approval(Approval::Missing)), json!({"approved": false})),
        (set(Fixture::Remediation(Remediation::Fixed)), json!({"remediation_fixed": true})),
        (set(Fixture::Remediation(Remediation::NotFixed)), json!({"remediation_fixed": false})),
        (set(Fixture::Candidate(Some(body()))), json!({"candidate": "3"})),
        (set(Fixture::Candidate(None)), json!("no_candidate")),
        (set(Fixture::State(StateName::Retry)), json!({"state": "RETRY"})),
    ] {
        assert_eq!(serde_json::to_value(ActionView::from(&action)).unwrap(), named);
    }
}

#[test]
fn the_timeline_has_the_state_and_position_of_each_step() {
    let mut session = Session::new(Lifecycle::course());
    session.act(&Action::ReceiveOnce).unwrap();
    session.act(&Action::Redrive).unwrap();
    session.back();
    let timeline = serde_json::to_value(session.timeline()).unwrap();
    assert_eq!(
        timeline,
        json!([
            {"number": 0, "from": null, "action": null, "state": "READY", "hold": null, "place": "behind"},
            {"number": 1, "from": 0, "action": "receive_once", "state": "RETRY", "hold": null, "place": "here"},
            {"number": 2, "from": 1, "action": "redrive", "state": "HELD", "place": "ahead",
             "hold": {"at": "redrive", "reason": "not_quarantined"}},
        ])
    );
}

fn offered(view: &Value) -> Vec<&str> {
    let moves = view["moves"].as_array().unwrap();
    moves.iter().filter(|it| it["is_offered"] == true).map(|it| it["name"].as_str().unwrap()).collect()
}

#[test]
fn a_redrive_is_offered_in_the_dlq_but_not_at_the_start_or_after_success() {
    let at_first = view_after([]);
    assert!(applicable_moves(&at_first).contains(&"redrive"));
    assert!(!offered(&at_first).contains(&"redrive"));
    assert_eq!(offered(&view_after([Action::ReceiveCycle])), ["redrive"]);
    let done = ready_to_redrive().into_iter().chain([Action::Redrive, Action::Consume]);
    assert!(!offered(&view_after(done)).contains(&"redrive"));
}

#[test]
fn a_gate_shows_whether_it_would_pass_before_the_redrive() {
    let approval = |view: &Value| {
        let row =
            view["redrive_gates"].as_array().unwrap().iter().find(|row| row["gate"] == "approval").unwrap();
        (row["verdict"].clone(), row["passes_now"].clone())
    };
    assert_eq!(approval(&view_after([Action::ReceiveCycle])), (json!("not_reached"), json!(false)));
    assert_eq!(approval(&view_after(ready_to_redrive())), (json!("not_reached"), json!(true)));
}

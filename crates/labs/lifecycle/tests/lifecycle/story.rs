//! The cases of the main lab: each failure happens without its gate, and not with it.

use lifecycle::operator::{self, Command, LabScreen};
use lifecycle::{Action, Body, Checkpoint, Fixture, Lifecycle, Session, StateName, Verdict};
use serde_json::Value;

/// For each numbered case, the number of charges after a redrive without its gate.
const CHARGED: [u32; 9] = [2, 1, 0, 2, 1, 1, 1, 2, 1];

fn lab_cases() -> Vec<Value> {
    serde_json::from_str(include_str!("../../../../../web/src/labs/lifecycle/views/cases/cases.json"))
        .unwrap()
}

fn open(case: &Value, step: &str) -> LabScreen {
    let command = Command::Open(case["links"][step].as_str().unwrap().to_owned());
    operator::run(&mut Session::new(Lifecycle::course()), &command, "").unwrap()
}

#[test]
fn each_numbered_case_fails_only_its_own_gate() {
    let cases = lab_cases();
    for (index, charged) in CHARGED.into_iter().enumerate() {
        let anchor = format!("story{}", index + 1);
        let case = cases.iter().find(|case| case["anchor"] == anchor).unwrap();
        assert_eq!(case["correct"], "hold");
        let gate = Checkpoint::Redrive.gates().get(index).copied();
        let failing: Vec<_> =
            open(case, "evidence").gates.iter().filter(|it| !it.passes).map(|it| it.gate).collect();
        assert_eq!(failing, gate.as_slice(), "{anchor}");

        let without = open(case, "redrive");
        assert_eq!(without.charged, Some(charged), "{anchor}");
        assert!(without.path.iter().all(|it| it.refused_by.is_none()), "{anchor}");

        let with = open(case, "gated");
        let refusal = with.path.iter().find(|it| it.refused_by.is_some()).unwrap();
        assert!(!with.view.altered, "{anchor}");
        match gate {
            Some(_) => assert_eq!((refusal.at, refusal.refused_by), (Checkpoint::Redrive, gate)),
            None => assert_eq!(refusal.at, Checkpoint::Consume),
        }
        // A hold avoids the charge that the redrive adds.
        assert_eq!(open(case, "hold").charged, Some(charged.saturating_sub(1)), "{anchor}");
    }
}

#[test]
fn a_quarter_of_the_cases_are_safe_to_redrive_and_expire_on_hold() {
    let cases = lab_cases();
    let safe: Vec<_> = cases.iter().filter(|case| case["correct"] == "redrive").collect();
    assert_eq!((safe.len(), cases.len()), (3, 12));
    for case in safe {
        assert!(open(case, "evidence").gates.iter().all(|gate| gate.passes), "{case}");
        assert_eq!(open(case, "redrive").charged, Some(1));
        let sent = open(case, "gated");
        assert_eq!(
            (sent.view.record.state, sent.charged, sent.view.altered),
            (StateName::Succeeded, Some(1), false)
        );
        let held = open(case, "hold");
        assert_eq!((held.is_holding, held.view.record.alive, held.charged), (true, false, Some(0)));
    }
}

#[test]
fn the_original_charges_once_when_its_copy_is_refused() {
    let case = lab_cases().into_iter().find(|case| case["name"] == "quarantined").unwrap();
    assert_eq!(open(&case, "gated").charged, Some(1));
}

#[test]
fn a_redrive_without_checks_runs_no_gate() {
    for case in lab_cases() {
        let view = open(&case, "redrive").view;
        let mut gates = view.redrive_gates.iter().chain(&view.final_gates);
        assert!(gates.all(|row| row.verdict == Verdict::Off), "{case}");
    }
}

#[test]
fn the_message_cards_fields_agree_with_a_json_parser() {
    let original = serde_json::json!({ "schema_version": 2, "video_id": "V-17" });
    for body in [
        "{}",
        r#"{"video_id":"V-17","schema_version":2}"#,
        r#"{"schema_version":2,"video_id":"V-1"}"#,
        r#"{"":{},"a\\":[9007199254740993,{"<b>":",}"}],"b\":":"\\\"]","ก":[[],{"schema_version":2}]}"#,
    ] {
        let edit = Fixture::Body(Body::parse(body.as_bytes()).unwrap());
        let mut session = Session::new(Lifecycle::course());
        let screen = operator::run(&mut session, &Command::Act(Action::Turn(edit)), "").unwrap();
        let field = |(name, value): (String, Value)| {
            let is_changed = original.get(&name) != Some(&value);
            serde_json::json!({ "name": Value::from(name).to_string(), "value": value.to_string(), "is_changed": is_changed })
        };
        let parsed: serde_json::Map<_, _> = serde_json::from_str(body).unwrap();
        let expected: Value = parsed.into_iter().map(field).collect();
        assert_eq!(serde_json::to_value(screen).unwrap()["fields"], expected, "{body}");
    }
}

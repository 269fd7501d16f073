//! An incident of 300 SQS messages, from the first report to the plan.

use super::{Run, fixture};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const EVIDENCE: &str = "--join consumer-log.csv --join provider.csv";

fn triage(line: &str, paths: &[&Path]) -> Run {
    Run::new("incident", &format!("export.json --now 2026-03-14T12:00:00Z {line}"), paths)
}

fn decide(line: &str, paths: &[&Path]) -> Run {
    triage(&format!("{EVIDENCE} --terms terms.json {line}"), paths)
}

#[test]
fn the_first_report_has_the_groups_and_every_question_with_approval_last() {
    triage("", &[]).assert_prints(1, &["230 messages: type=invoice.create", "45 messages", "1 h – 8 days"]);
    for language in ["en", "th"] {
        let text = triage(&format!("--lang {language}"), &[]).stdout;
        assert!(text.lines().count() <= 50, "{text}");
        let (before_approval, _) = text.split_once("--approved").unwrap();
        for flag in
            ["--operation body.operation_id", "--ttl", "--budget", "--supports", "--fixed", "--redrives"]
        {
            assert!(before_approval.contains(flag), "{flag}: {text}");
        }
    }
}

#[test]
fn the_suggested_rules_release_nothing_until_they_are_edited() {
    let line = format!(
        "{EVIDENCE} --operation body.operation_id --ttl 3d --budget 1 --supports order.v2 --redrives 0 \
         --fixed --approved --who on-call --source INC-1"
    );
    let text = triage(&line, &[]).stdout;
    let rules = &text[text.find(r#"{"rules""#).unwrap()..text.rfind("]}").unwrap() + 2];
    let is_safe = |rule: &str| rule.contains("invoice.create") || rule.contains("not_charged");
    let edited: String = rules
        .lines()
        .map(|it| if is_safe(it) { it.replace("unknown", "none") } else { it.to_owned() })
        .collect();
    let file = tempfile::NamedTempFile::new().unwrap();
    for (terms, result) in [(rules, ": 0 can be redriven"), (&edited, ": 170 can be redriven")] {
        fs::write(&file, terms).unwrap();
        triage(&format!("{line} --terms"), &[file.path()]).assert_prints(1, &[result]);
    }
}

#[test]
fn the_right_operations_are_redriven_and_the_note_lists_the_rest() {
    let (report, note) = (decide("--json", &[]).json(), decide("--markdown", &[]));
    note.assert_prints(
        1,
        &["`on-call`", "`INC-1`", "`effect=happened`", "(`op-100279`)", "matches the digest"],
    );
    note.assert_prints(1, &["| Age | Redrive | Hold |", "| 230 | 1 h – 8 days | 150 | 80 (Duplicate: 40"]);
    assert!(note.stdout.lines().count() <= 75, "{}", note.stdout);
    let (mut redriven, mut causes) = (Vec::new(), BTreeMap::new());
    for message in report["letters"].as_array().unwrap() {
        let is_held = message["decided"] != "REDRIVE";
        let id = message["record"]["broker_id"]["value"].as_str().unwrap();
        assert_eq!(note.stdout.matches(id).count(), usize::from(is_held), "{id}");
        if is_held {
            *causes.entry(message["cause"].as_str().unwrap()).or_insert(0) += 1;
        } else {
            redriven.push(message["decision"]["operation"].as_str().unwrap());
        }
    }
    let truth = fs::read_to_string(fixture("incident/truth.csv")).unwrap();
    let mut expected: Vec<_> =
        truth.lines().filter(|it| it.contains(",redrive,")).filter_map(|it| it.split(',').nth(2)).collect();
    expected.sort_unstable();
    redriven.sort_unstable();
    assert_eq!(redriven, expected);
    assert_eq!(
        Vec::from_iter(causes),
        [
            ("duplicate", 40),
            ("effect_happened", 10),
            ("effect_unknown", 15),
            ("expired", 40),
            ("unsupported_schema", 25)
        ]
    );
}

#[test]
fn other_paths_regroup_without_changing_a_decision() {
    let report = decide("--by body.city --by schema --created body.created_at --json", &[]).json();
    assert_eq!(report["groups"].as_array().unwrap().len(), 15);
    assert_eq!(report["redrive"], 170);
    decide("--by body.operation_id", &[]).assert_prints(1, &["Groups not shown"]);
}

#[test]
fn a_blanket_statement_beside_effect_rules_is_neither_offered_nor_accepted() {
    assert!(!decide("", &[]).stdout.contains("--effect-known"));
    decide("--effect-known", &[]).assert_prints(2, &["effect-known"]);
}

#[test]
fn a_plan_is_never_written_over_another() {
    let parent = tempfile::tempdir().unwrap();
    let directory = parent.path().join("new/plan");
    let read = |name| fs::read_to_string(directory.join(name)).unwrap();
    let run = decide("--markdown --plan", &[&directory]);
    run.assert_prints(1, &["170 to redrive, 130 held"]);
    assert_eq!(read("incident.md"), run.stdout);
    assert_eq!(read("redrive.py"), Run::new("", "--script", &[]).stdout);
    assert_eq!(directory.join("bodies").read_dir().unwrap().count(), 170);

    let plan = read("plan.json");
    for path in [directory.clone(), directory.join("plan.json")] {
        decide("--ttl 1h --plan", &[&path]).assert_prints(2, &["plan_exists"]);
    }
    assert_eq!(read("plan.json"), plan);
}

#[test]
fn a_plan_that_sends_nothing_is_replaced_unless_other_files_are_beside_it() {
    let directory = tempfile::tempdir().unwrap();
    let plan = |line| decide(line, &[directory.path()]);
    plan("--fixed=no --plan").assert_prints(1, &["0 to redrive"]);
    fs::write(directory.path().join("notes.txt"), "").unwrap();
    plan("--plan").assert_prints(2, &["plan_exists"]);
    fs::remove_file(directory.path().join("notes.txt")).unwrap();
    plan("--plan").assert_prints(1, &["170 to redrive"]);
}

#[test]
fn an_export_over_the_stated_limit_is_refused() {
    Run::new("", "--help", &[]).assert_prints(0, &["1024 MiB", "--message-attribute-names All"]);
    let sparse = tempfile::NamedTempFile::new().unwrap();
    sparse.as_file().set_len(1 << 30).unwrap();
    triage("", &[sparse.path()]).assert_prints(2, &["too_large", "1024 MiB"]);
}

#[test]
fn a_terms_file_may_name_its_evidence_and_quote_its_version() {
    let mut terms: serde_json::Value =
        serde_json::from_slice(&fs::read(fixture("incident/terms.json")).unwrap()).unwrap();
    terms["version"] = "1".into();
    terms["join"] = ["consumer-log.csv", "provider.csv"].into();
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, terms.to_string()).unwrap();
    triage("--terms", &[file.path()]).assert_prints(1, &[": 170 can be redriven"]);
}

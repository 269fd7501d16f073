//! Runs the cases in `tests/config` through `analyze`: their settings, findings, questions and fixes.

#![expect(clippy::disallowed_methods, reason = "the cases are files")]

use config::{Analysis, Diagnostic, Input, Options, Origin, QueueReport, Rule, SettingId, analyze};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/config")
}

fn cases() -> Vec<(String, Value, Vec<u8>)> {
    let names = fs::read_dir(folder()).unwrap().map(|it| it.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<_> = names.filter_map(|it| it.strip_suffix(".case.json").map(str::to_owned)).collect();
    names.sort();
    let read = |name: String| {
        let case: Value =
            serde_json::from_slice(&fs::read(folder().join(format!("{name}.case.json"))).unwrap()).unwrap();
        let text = fs::read(folder().join(case["file"].as_str().unwrap())).unwrap();
        (name, case, text)
    };
    names.into_iter().map(read).collect()
}

fn check(text: &[u8], options: &Options) -> Analysis {
    analyze(&[Input::new("", text)], options).unwrap()
}

/// The findings of each rule on its own, as the cases list them. A run of all rules merges findings that share a cause.
fn findings(text: &[u8], options: &Options) -> Vec<Diagnostic> {
    let mut options = options.clone();
    let mut findings = Vec::new();
    for rule in Rule::all() {
        options.select = vec![rule.id.to_owned()];
        findings.extend(check(text, &options).queues.into_iter().flat_map(|it| it.diagnostics));
    }
    findings
}

fn seconds(time: Option<i64>) -> Value {
    time.map_or(Value::Null, |it| json!(it / 1000))
}

/// The findings, formatted for comparison with a case's expected ones.
fn reported(text: &[u8]) -> BTreeSet<String> {
    let line = |Diagnostic { rule, measure, .. }: &Diagnostic| {
        format!(
            "{} {} {} {}",
            rule.id,
            seconds(measure.after),
            json!(measure.attempts),
            seconds(measure.kept)
        )
    };
    findings(text, &Options::default()).iter().map(line).collect()
}

fn wanted(case: &Value) -> BTreeSet<String> {
    let line = |it: &Value| {
        format!("{} {} {} {}", it["code"].as_str().unwrap(), it["after_s"], it["after_tries"], it["kept_s"])
    };
    case["findings"].as_array().unwrap().iter().map(line).collect()
}

#[test]
fn each_case_has_exactly_its_findings() {
    let mut wrong = Vec::new();
    for (name, case, text) in cases() {
        let (found, wanted) = (reported(&text), wanted(&case));
        if found != wanted {
            wrong.push(format!("{name}: found {found:?}, wanted {wanted:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_question_lists_the_findings_that_its_answers_add() {
    let mut wrong = Vec::new();
    for (name, case, text) in cases() {
        let analysis = check(&text, &Options::default());
        for ask in case["asks"].as_array().unwrap() {
            let id = ask["id"].as_str().unwrap();
            let Some(question) = analysis.queues.iter().flat_map(|it| &it.questions).find(|it| it.id == id)
            else {
                wrong.push(format!("{name}: {id} is not asked"));
                continue;
            };
            for answer in ["yes", "no", "more", "less"] {
                let added = question.consequences.iter().find(|it| json!(it.answer) == answer);
                let codes = added.map_or(Value::Null, |it| json!(it.rules));
                let from = added.map_or(Value::Null, |it| seconds(it.threshold));
                let limit = if answer == "less" { &ask["below_s"] } else { &ask["after_s"] };
                let is_right =
                    codes == ask[answer] && (limit.is_null() || ask[answer].is_null() || from == *limit);
                if !is_right && !ask[answer].is_null() {
                    wrong.push(format!(
                        "{name}: {id} {answer}: {codes} {from}, wanted {} {limit}",
                        ask[answer]
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A setting's key in the case files, and the divisor that converts its value to their unit.
fn name(id: SettingId) -> Option<(&'static str, i64)> {
    Some(match id {
        SettingId::VisibilityTimeout => ("visibility_s", 1000),
        SettingId::HandlerTimeout => ("timeout_s", 1000),
        SettingId::BatchSize => ("batch", 1),
        SettingId::BatchWindow => ("window_s", 1000),
        SettingId::MaxAttempts => ("max_receives", 1),
        SettingId::Retention => ("retention_s", 1000),
        SettingId::DlqRetention => ("dlq_retention_s", 1000),
        SettingId::DeliveryDelay => ("delay_s", 1000),
        SettingId::ReservedConcurrency => ("reserved", 1),
        SettingId::MaxConcurrency => ("max_concurrency", 1),
        _ => return None,
    })
}

#[test]
fn each_setting_is_read_and_its_source_known() {
    let mut wrong = Vec::new();
    for (case_name, case, text) in cases().into_iter().filter(|it| it.1["reads"].is_object()) {
        let analysis = check(&text, &Options::default());
        let QueueReport { settings, .. } = &analysis.queues[0];
        for setting in settings {
            let Some((key, unit)) = name(setting.id) else { continue };
            let Some(value) = case["reads"].get(key) else { continue };
            let found = setting.value.map_or(Value::Null, |it| json!(it / unit));
            let is_default = case["defaults"].as_array().unwrap().contains(&json!(key));
            if found != *value || is_default != (setting.origin == Origin::Default) {
                wrong.push(format!("{case_name}: {key} is {found} {:?}, wanted {value}", setting.origin));
            }
        }
        let known: Vec<_> = settings.iter().filter_map(|it| name(it.id)).map(|it| it.0).collect();
        for (key, _) in case["reads"].as_object().unwrap() {
            let is_other =
                ["partial", "fifo", "filters", "mappings", "dlq_type_differs"].contains(&key.as_str());
            if !is_other && !known.contains(&key.as_str()) {
                wrong.push(format!("{case_name}: {key} is not read"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn margins_match_the_closed_form_values() {
    let mut wrong = Vec::new();
    for (name, case, text) in cases().into_iter().filter(|it| it.1["margins"].is_object()) {
        let margins = check(&text, &Options::default()).queues[0].margins;
        let found = [
            ("run_doubled_after_s", margins.run_doubled_after),
            ("wait_doubled_after_s", margins.wait_doubled_after),
            ("backlog_lost_after_s", margins.backlog_lost_after),
            ("failing_dead_after_s", margins.failing_dead_after),
            ("busy_dead_after_s", margins.busy_dead_after),
            ("letter_kept_s", margins.letter_kept),
        ];
        for (key, margin) in found {
            if seconds(margin) != case["margins"][key] {
                wrong.push(format!("{name}: {key} is {}, wanted {}", seconds(margin), case["margins"][key]));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The text with the finding's fix applied.
fn fixed(text: &str, finding: &Diagnostic) -> Option<String> {
    let change = finding.fix.as_ref()?.changes.first()?;
    let start: usize = text.split_inclusive('\n').take(change.line as usize - 1).map(str::len).sum();
    assert!(text[start..].starts_with(&change.before), "{change:?}");
    Some(format!("{}{}{}", &text[..start], change.after, &text[start + change.before.len()..]))
}

#[test]
fn each_fix_resolves_its_finding() {
    let mut count = 0;
    for (name, _, text) in cases() {
        let text = String::from_utf8(text).unwrap();
        for finding in &findings(text.as_bytes(), &Options::default()) {
            let Some(new) = fixed(&text, finding) else { continue };
            let after = findings(new.as_bytes(), &Options::default());
            let is_same = |it: &Diagnostic| it.rule == finding.rule && it.reason == finding.reason;
            assert!(!after.iter().any(is_same), "{name}: {:?} stays after\n{new}", finding.rule);
            assert_eq!(text.matches("\r\n").count() > 0, new.matches("\r\n").count() > 0);
            assert_eq!(
                new.matches("\r\n").count() > 0,
                !new.replace("\r\n", "").contains('\n') && text.contains("\r\n")
            );
            count += 1;
        }
    }
    assert!(count > 20, "{count} changed lines were tried");
}

#[test]
fn a_commented_out_setting_is_ignored() {
    for (name, _, text) in cases() {
        let text = String::from_utf8(text).unwrap();
        let sign = if name.contains("47") { "//" } else { "#" };
        if !text.trim_start().starts_with(['{', '[']) {
            let commented = format!("{sign} visibility_timeout_seconds = 1\n{text}");
            assert_eq!(reported(commented.as_bytes()), reported(text.as_bytes()), "{name}");
        }
    }
}

#[test]
fn an_answer_adds_the_predicted_finding() {
    let (_, _, text) = cases().into_iter().find(|it| it.0.starts_with("13")).unwrap();
    let mut options = Options::default();
    options.answers.insert("handler_answers".to_owned(), 1);
    let rules: Vec<_> = findings(&text, &options).iter().map(|it| it.rule.id).collect();
    assert_eq!(rules, ["failures_ignored"]);
}

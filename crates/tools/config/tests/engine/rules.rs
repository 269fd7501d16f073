//! The rules' examples, their severities, and findings that share a cause.

use super::{check, inputs, only};
use config::{Analysis, Baseline, Example, Options, Rule, Severity, analyze};

const ONE_CAUSE: &str = include_str!("../../../../../tests/config/cases/one-cause/main.tf");
const HEADROOM: &str = include_str!("../../../../../tests/config/cases/headroom/main.tf");

/// A baseline from a release that reported `no_letters` and `wrong_letterbox` as separate findings for `ONE_CAUSE`.
const OLD_BASELINE: &str = include_str!("../../../../../tests/config/cases/one-cause/baseline.json");

const FIFO: &str = "resource \"aws_sqs_queue\" \"a\" {\n  fifo_queue = true\n}\n";

fn above_note(analysis: &Analysis) -> Vec<&'static str> {
    analysis.diagnostics().filter(|(_, it)| it.severity > Severity::Note).map(|(_, it)| it.rule.id).collect()
}

fn terraform(text: &str) -> Vec<&'static str> {
    above_note(&check("main.tf", text, &Options::default()))
}

fn run(example: &Example, text: &str) -> Analysis {
    let mut options = Options::default();
    options.answers.extend(example.answers.iter().map(|(id, value)| ((*id).to_owned(), *value)));
    let files = [&[(example.file, text)], example.other_files].concat();
    analyze(&inputs(&files), &options).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

#[test]
fn every_rule_reports_its_bad_examples_and_accepts_its_good_ones() {
    for &rule in Rule::all() {
        assert!(!rule.examples.is_empty(), "{rule:?} has no example");
        let is_reported = |analysis: &Analysis| analysis.diagnostics().any(|(_, it)| it.rule == rule);
        for example in rule.examples {
            let (bad, good) = (run(example, example.bad), run(example, example.good));
            assert!(is_reported(&bad), "{rule:?} accepts\n{}", example.bad);
            assert!(above_note(&bad).iter().all(|it| *it == rule.id), "{rule:?}: {:?}", above_note(&bad));
            assert!(!is_reported(&good), "{rule:?} reports\n{}", example.good);
            assert!(above_note(&good).is_empty(), "{rule:?}: {:?}", above_note(&good));
            assert!(bad.errors.is_empty() && good.errors.is_empty(), "{rule:?} has an unreadable example");
        }
    }
}

#[test]
fn one_cause_gives_one_finding() {
    assert_eq!(terraform(ONE_CAUSE), ["wrong_letterbox"]);
    assert_eq!(terraform(FIFO), ["no_letters"]);
    assert_eq!(terraform(&HEADROOM.replace("= 90", "= 30")), ["deploy_refused"]);
    let fifo =
        check("main.tf", &ONE_CAUSE.replace("name = \"orders\"", "fifo_queue = true"), &Options::default());
    assert_eq!(above_note(&fifo), ["wrong_letterbox"]);
    let notes = &fifo.queues[0].diagnostics[0].assumptions;
    assert_eq!(notes.iter().filter(|it| it.id == "same_cause").count(), 2);
}

#[test]
fn a_merged_finding_keeps_the_threshold_and_trace_of_its_effect() {
    let analysis = check("main.tf", &HEADROOM.replace("= 90", "= 30"), &Options::default());
    let finding = &analysis.queues[0].diagnostics[0];
    assert_eq!((finding.rule.id, finding.measure.after), ("deploy_refused", Some(30_000)));
    assert!(!finding.trace.is_empty() && finding.adjustable.is_some());
}

#[test]
fn findings_with_separate_causes_stay_separate() {
    let text = HEADROOM.replace("= 90", "= 50000").replace("maxReceiveCount = 5", "maxReceiveCount = 1");
    assert_eq!(terraform(&text), ["deploy_refused", "one_try"]);
}

#[test]
fn a_merged_rule_can_still_be_selected() {
    assert_eq!(above_note(&check("main.tf", ONE_CAUSE, &only("no_letters"))), ["no_letters"]);
    let count = |rule: &&Rule| check("main.tf", ONE_CAUSE, &only(rule.id)).queues[0].diagnostics.len();
    assert_eq!(Rule::all().iter().map(count).sum::<usize>(), 2);
}

#[test]
fn an_ignore_comment_for_either_rule_covers_the_finding() {
    for rules in ["no_letters", "wrong_letterbox", "no_letters, wrong_letterbox"] {
        let analysis =
            check("main.tf", &format!("# dlq-lab: ignore[{rules}]\n{ONE_CAUSE}"), &Options::default());
        assert_eq!((above_note(&analysis), analysis.ignored), (vec![], 1), "{rules}");
    }
}

#[test]
fn an_old_baseline_with_either_rule_covers_the_finding() {
    for dropped in ["", "no_letters", "wrong_letterbox"] {
        let mut baseline: serde_json::Value = serde_json::from_str(OLD_BASELINE).unwrap();
        baseline["findings"].as_array_mut().unwrap().retain(|it| it["rule"] != dropped);
        let mut options = Options::default();
        options.baseline = Some(serde_json::from_value(baseline).unwrap());
        let analysis = check("main.tf", ONE_CAUSE, &options);
        assert_eq!((above_note(&analysis), analysis.baselined), (vec![], 1), "without {dropped}");
    }
}

#[test]
fn accepting_duplicates_does_not_hide_a_rejected_deployment() {
    let text = HEADROOM.replace("= 90", "= 30");
    assert_eq!(terraform(&format!("# dlq-lab: ignore[run_outlives_lease]\n{text}")), ["deploy_refused"]);
    let mut options = Options::default();
    options.baseline = Some(Baseline::of(&check("main.tf", &text, &only("run_outlives_lease"))));
    assert_eq!(above_note(&check("main.tf", &text, &options)), ["deploy_refused"]);
}

#[test]
fn missing_headroom_is_a_note_unless_the_config_causes_the_wait() {
    let severity = |function: &str, mapping: &str, options: &Options| {
        let text = HEADROOM
            .replace("  timeout = 60", &format!("  timeout = 60\n{function}"))
            .replace("batch_size = 1", &format!("batch_size = 2\n{mapping}"));
        let analysis = check("main.tf", &text, options);
        analysis.diagnostics().find(|(_, it)| it.rule.id == "wait_outlives_lease").unwrap().1.severity
    };
    let mut options = Options::default();
    for (function, mapping, expected) in [
        ("", "", Severity::Note),
        ("reserved_concurrent_executions = -1", "", Severity::Note),
        ("reserved_concurrent_executions = 5", "", Severity::Warning),
        ("reserved_concurrent_executions = 5", "scaling_config { maximum_concurrency = 5 }", Severity::Note),
        (
            "reserved_concurrent_executions = 5",
            "scaling_config { maximum_concurrency = 6 }",
            Severity::Warning,
        ),
        ("", "maximum_batching_window_in_seconds = 60", Severity::Note),
        ("", "maximum_batching_window_in_seconds = 61", Severity::Warning),
    ] {
        assert_eq!(severity(function, mapping, &options), expected, "{function} {mapping}");
    }
    options.throttling_seconds = Some(600);
    assert_eq!(severity("", "", &options), Severity::Warning);
}

#[test]
fn deleting_failed_jobs_in_three_queues_is_a_convention() {
    let warnings = |count| {
        let queue = |index| {
            format!(
                "new Queue('q{index}', {{ defaultJobOptions: {{ attempts: 3, removeOnFail: true }} }});\n"
            )
        };
        let queues: Vec<_> = (0..count).map(queue).collect();
        let text = format!("import {{ Queue }} from 'bullmq';\n{}", queues.concat());
        above_note(&check("queues.ts", &text, &Options::default())).len()
    };
    assert_eq!([1, 2, 3].map(warnings), [1, 2, 0]);
}

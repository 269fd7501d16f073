//! `config::analyze` and its reports: locations across files, statuses, edits and messages.

use config::{Analysis, Applicability, ErrorKind, Input, Options, QueueStatus, Rule, analyze};
use report::config::{error_message, localize};
use report::{Format, Language};
use serde_json::{Value, json};

const QUEUE: &str = "resource \"aws_sqs_queue\" \"q\" {\r\n  visibility_timeout_seconds = 60\r\n}\r\n";
const CONSUMER: &str = r#"resource "aws_lambda_function" "f" { timeout = 300 }
resource "aws_lambda_event_source_mapping" "m" {
  event_source_arn = aws_sqs_queue.q.arn
  function_name    = aws_lambda_function.f.arn
}"#;

fn check(files: &[(&str, &str)]) -> Analysis {
    let inputs: Vec<_> = files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect();
    analyze(&inputs, &Options::default()).unwrap()
}

fn render(analysis: &Analysis, format: Format, language: Language) -> String {
    let (mut options, mut output) = (report::Options::default(), Vec::new());
    options.language = language;
    report::config::write(analysis, format, &options, &mut output).unwrap();
    String::from_utf8(output).unwrap()
}

#[test]
fn findings_and_fixes_are_in_the_file_of_their_setting() {
    let analysis = check(&[("a/lambda.tf", CONSUMER), ("a/my queue.tf", QUEUE)]);
    for (rule, file, applicability) in [
        ("deploy_refused", "a/my queue.tf", Applicability::Safe),
        ("batch_repeats", "a/lambda.tf", Applicability::NeedsHandlerChange),
    ] {
        let (_, found) = analysis.diagnostics().find(|(_, it)| it.rule.id == rule).unwrap();
        let fix = found.fix.as_ref().unwrap();
        assert_eq!((&*found.location.file, found.location.line), (file, 2));
        assert_eq!((&*fix.changes[0].file, fix.applicability), (file, applicability));
    }
    let sarif: Value = serde_json::from_str(&render(&analysis, Format::Sarif, Language::En)).unwrap();
    let change = &sarif["runs"][0]["results"][1]["fixes"][0]["artifactChanges"][0];
    assert_eq!(change["artifactLocation"]["uri"], "a/my%20queue.tf");
    let region = json!({"startLine": 2, "startColumn": 32, "endLine": 2, "endColumn": 34});
    assert_eq!(change["replacements"][0]["deletedRegion"], region);

    let apart = check(&[("a/lambda.tf", CONSUMER), ("b/queue.tf", QUEUE)]);
    assert!(apart.diagnostics().all(|(_, it)| it.rule.id != "deploy_refused"));
}

#[test]
fn a_report_names_what_was_assumed_and_left_out() {
    let main = include_str!("../../../../tests/config/cases/tf-prod-tfvars/main.tf");
    let analysis = check(&[("main.tf", main), ("prod.tfvars", "dlq = false")]);
    for format in [Format::Text, Format::Markdown] {
        for language in [Language::En, Language::Th] {
            let text = render(&analysis, format, language);
            assert!(text.contains("var.dlq") && text.contains("prod.tfvars"), "{text}");
        }
    }
    let report: Value = serde_json::from_str(&render(&analysis, Format::Json, Language::En)).unwrap();
    assert_eq!(report["caveats"], json!([{"id": "variable_file", "subject": "prod.tfvars"}]));
    assert_eq!(report["queues"][0]["caveats"], json!([{"id": "parameter_default", "subject": "var.dlq"}]));
}

#[test]
fn a_missing_value_or_unreadable_file_is_never_clean() {
    let job = ("a.rb", "class A\n  sidekiq_options retry: 5\nend\n");
    let is_clean = |it: &Analysis| render(it, Format::Text, Language::En).contains("No issues found");
    assert!(is_clean(&check(&[job, ("README", "Hello")])));
    assert!(!is_clean(&check(&[job, ("b.json", "{")])));
    let unknown = check(&[("a.rb", &job.1.replace('5', "LIMIT"))]);
    assert_eq!(unknown.queues[0].status, QueueStatus::Undecidable { missing: vec!["LIMIT".to_owned()] });
    assert!(!is_clean(&unknown));
}

#[test]
fn every_rule_and_error_has_text_in_both_languages() {
    let placeholders = |text: &str| text.matches('{').count();
    for &language in Language::ALL {
        let rules = Rule::all().iter().flat_map(|it| [it.title, it.message, it.help, it.explanation]);
        let errors = ErrorKind::ALL.iter().map(|it| error_message(*it, language));
        for text in rules.map(|it| localize(it, language).to_owned()).chain(errors) {
            assert!(text.len() > 10 && placeholders(&text) == 0, "{text}");
            assert_eq!(text.is_ascii(), language == Language::En, "{text}");
        }
    }
}

/// A missing message key panics in a debug build.
#[test]
fn every_sample_is_reported_with_its_placeholders_filled() {
    for entry in std::fs::read_dir("../../tests/config").unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if !name.starts_with(char::is_numeric) || name.contains(".case.") {
            continue;
        }
        let text = std::fs::read_to_string(format!("../../tests/config/{name}")).unwrap();
        let analysis = check(&[(&name, &text)]);
        for &language in Language::ALL {
            let text = [Format::Text, Format::Markdown, Format::Csv]
                .map(|it| render(&analysis, it, language))
                .concat();
            assert!(
                ["{after}", "{kept}", "{attempts}", "{duration}"].iter().all(|it| !text.contains(it)),
                "{text}"
            );
        }
    }
}

#[test]
fn a_setting_that_several_queues_share_is_printed_once() {
    let queues = ["a", "b", "c", "d"].map(|name| format!("new Queue('{name}', {{ defaultJobOptions }});\n"));
    let header =
        "import { Queue } from 'bullmq';\nconst defaultJobOptions = { attempts: 3, removeOnFail: true };\n";
    let analysis = check(&[("a.ts", &[header, &queues.concat()].concat())]);
    for format in [Format::Text, Format::Github] {
        let text = render(&analysis, format, Language::En);
        assert!(text.matches("no_letters").count() == 1 && text.contains("a, b, c and 1 more"), "{text}");
    }
}

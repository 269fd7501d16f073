//! Every code that the cron readers can emit has a sentence, which names no flag outside a report.

#![expect(clippy::disallowed_methods, reason = "codes are an open set, so the test finds them in the source")]

use regex_lite::Regex;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

fn source(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| source(&entry.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn codes_and_sentences_match() {
    let source = source(Path::new("../cron/src"));
    let messages: Value = serde_json::from_str(include_str!("../messages/cron-diagnostics.en.json")).unwrap();
    for (group, prefix) in [
        (
            "code",
            r"Diagnostic::(?:error\(|warning\(|note\(|new\(severity, )|(?:FieldError|Finding)Code::\w+ => ",
        ),
        ("field", r"Field::\w+ => "),
        ("fix", r"FixCode::\w+ => "),
    ] {
        let pattern = Regex::new(&format!(r#"(?:{prefix})"(\w+)""#)).unwrap();
        let codes = pattern.captures_iter(&source).map(|found| found[1].to_owned());
        let codes: BTreeSet<_> = codes.filter(|code| !code.starts_with("systemd_")).collect();
        assert_eq!(codes, messages[group].as_object().unwrap().keys().cloned().collect());
    }
}

#[test]
fn only_a_report_names_the_flags_that_a_page_lacks() {
    let inputs = [
        cron::Input::new("crontab", b"CRON_TZ=UTC\n0 2 1 * * root /opt/bill\n0 2 * * * /opt/backup\n"),
        cron::Input::new("cron.d/jobs", b"0 3 * * * /opt/report --daily\n"),
    ];
    let mut options = cron::Options::default();
    options.max_load = Some(1);
    let analysis = cron::analyze(&inputs, &options, &|_, _, _| None).unwrap();
    let diagnostics: Vec<_> = analysis.files.iter().flat_map(|it| &it.diagnostics).collect();
    for language in [report::Language::En, report::Language::Th] {
        for diagnostic in &diagnostics {
            let sentence = report::cron::diagnostic(diagnostic, language);
            assert!(!sentence.contains("--"), "{sentence}");
        }
        let (mut options, mut text) = (report::Options::default(), Vec::new());
        options.language = language;
        report::cron::write(&analysis, report::Format::Text, &options, &mut text).unwrap();
        let text = String::from_utf8(text).unwrap();
        for flag in ["--user", "--debian", "--cronie", "--week"] {
            assert!(text.contains(flag), "{flag} is missing from:\n{text}");
        }
    }
}

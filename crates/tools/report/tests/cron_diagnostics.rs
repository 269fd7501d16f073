//! Every code that the cron readers can emit has a sentence.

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

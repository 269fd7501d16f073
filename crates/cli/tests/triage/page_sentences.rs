//! The triage page shares the CLI's sentences, but has none of its flags.

use super::Run;
use regex_lite::Regex;
use report::triage::without_flags;
use serde_json::Value;

const CATALOGS: [&str; 2] = [
    include_str!("../../../tools/report/messages/triage.en.json"),
    include_str!("../../../tools/report/messages/triage.th.json"),
];

/// The sections and sentences that the page never shows, and those with a whole command of a program that they name.
const EXEMPT: [&str; 8] = [
    "answer",
    "summary",
    "error.needs_who",
    "error.needs_letter",
    "report.save_body",
    "why.two_bodies",
    "held.blocked",
    "refusal.nats_text",
];

#[test]
fn no_sentence_that_the_page_shows_names_a_flag_of_triage() {
    let help = Run::new("", "--help", &[]).stdout;
    let (options, _) = help.split_once("--help").unwrap();
    let flag = Regex::new("--[a-z{][a-z-]*").unwrap();
    let flags: Vec<_> = flag.find_iter(options).map(|it| it.as_str()).collect();
    assert!(flags.contains(&"--expect-unmatched"));
    for catalog in CATALOGS {
        let catalog: Value = serde_json::from_str(catalog).unwrap();
        for (section, sentences) in catalog.as_object().unwrap() {
            for (code, sentence) in sentences.as_object().unwrap() {
                if EXEMPT.contains(&section.as_str())
                    || EXEMPT.contains(&format!("{section}.{code}").as_str())
                {
                    continue;
                }
                let shown = without_flags(&sentence.to_string());
                // Other programs' commands are in backticks, and many have a `--format`.
                let mut named = flag.find_iter(&shown).map(|it| it.as_str()).filter(|it| *it != "--format");
                assert!(
                    !named.any(|it| flags.contains(&it) || it.starts_with("--{")),
                    "{section}.{code}: {shown}"
                );
            }
        }
    }
}

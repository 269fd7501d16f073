//! The rules' documentation as Markdown, for `--explain` and `docs/reference/rules.md`.

use super::messages::{MESSAGES, id, localize};
use crate::Language;
use crate::markdown::{code, code_block, table};
use config::{Example, Rule};

/// One rule: what it finds, why that happens, how to fix it, its examples and its sources.
pub fn explain(rule: &Rule, language: Language) -> String {
    let text = |text| localize(text, language);
    let mut section = MESSAGES.format(
        language,
        "explain.rule",
        &[
            ("id", &rule.id),
            ("severity", &id(rule.severity)),
            ("harm", &harm(rule, language)),
            ("message", &text(rule.message)),
            ("explanation", &text(rule.explanation)),
            ("help", &text(rule.help)),
        ],
    );
    section.extend(rule.examples.iter().map(|it| example(it, language)));
    let sources: Vec<_> = rule.references().map(|(system, url)| format!("- {system}: <{url}>\n")).collect();
    if !sources.is_empty() {
        section.extend(["\n", &sources.concat()]);
    }
    section
}

/// Each file under its caption: those that both versions need, then the bad and the good version.
fn example(example: &Example, language: Language) -> String {
    let answers: Vec<_> =
        example.answers.iter().map(|(id, value)| format!("--answer {id}={value}")).collect();
    let flags = if answers.is_empty() { String::new() } else { format!(", {}", code(&answers.join(" "))) };
    let listing = |key, name: &str, flags: &str, text: &str| {
        let caption = MESSAGES.format(language, key, &[("file", &format!("{}{flags}", code(name)))]);
        let extension = name.rsplit_once('.').map_or("", |(_, it)| it);
        format!("\n{caption}\n\n{}", code_block(extension, text.trim()))
    };
    let mut listings: Vec<_> =
        example.other_files.iter().map(|(name, text)| listing("explain.given", name, "", text)).collect();
    listings.push(listing("explain.bad", example.file, &flags, example.bad));
    listings.push(listing("explain.good", example.file, "", example.good));
    listings.concat()
}

/// A table of all rules, followed by each one's explanation.
pub fn explain_all(language: Language) -> String {
    let header = ["report.rule", "report.severity", "explain.harm", "report.finding"];
    let mut rows = vec![header.map(|key| MESSAGES.get(language, key).to_owned()).to_vec()];
    rows.extend(Rule::all().iter().map(|rule| {
        let title = localize(rule.title, language).to_owned();
        vec![format!("[`{0}`](#{0})", rule.id), id(rule.severity), harm(rule, language), title]
    }));
    let mut sections = vec![MESSAGES.get(language, "explain.introduction").to_owned(), table(&rows)];
    sections.extend(Rule::all().iter().map(|rule| explain(rule, language)));
    sections.join("\n")
}

fn harm(rule: &Rule, language: Language) -> String {
    MESSAGES.format(language, &format!("harm.{}", id(rule.harm)), &[])
}

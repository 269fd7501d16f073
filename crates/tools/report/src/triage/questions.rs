//! The open questions for a terminal, each with the flag or rule that answers it.

use super::summary::{MAX_GROUPS, abbreviate};
use super::{Report, id};
use crate::redaction::hide_secret_fields;
use crate::{Color, Table, redact, shell_word, write_json};
use lifecycle::Gate;
use std::collections::BTreeSet;
use std::io;
use triage::{MessageGroup, Overview, Question, Reason, is_named_as_key};

/// A longer rule, which lists many errors of one kind, is left to `--json`.
const MAX_RULE_BYTES: usize = 4_000;

/// The questions in the order to answer them, then a rule for each group whose effect is not stated.
pub(super) fn lines(report: &Report<'_>, overview: &Overview) -> io::Result<Vec<String>> {
    let selected = report.rows().first().filter(|_| !report.is_whole()).map(|row| row.inquiry().open);
    let rules = effect_rules(report, overview)?;
    let mut table = Table::default();
    for open in &overview.questions {
        let count = match &selected {
            Some(questions) if questions.contains(&open.question) => 1,
            Some(_) => continue,
            None => open.count,
        };
        // A flag means yes, so its question must ask for the safe case.
        let (question, answer) = match (open.question, open.term) {
            (Question::Independence, _) => {
                (report.lookup("answer", "ask_independent"), "--independent-queues".to_owned())
            }
            (Question::Unmatched, _) => {
                let flags = report
                    .analysis
                    .unconfirmed()
                    .iter()
                    .map(|it| format!("--expect-unmatched {}", argument(report, &it.subject)));
                let question =
                    if report.analysis.has_misspelling() { "ask_spelling" } else { "ask_unmatched" };
                (report.lookup("answer", question), flags.collect::<Vec<_>>().join(" "))
            }
            (Question::Effect, _) => {
                (report.lookup("report", "confirm_effect"), effect_answer(report, overview, &rules))
            }
            (Question::Redrives, _) if has_only_same_bodies(report) => {
                (report.lookup("answer", "ask_same_body"), report.lookup("answer", "same_body"))
            }
            (_, "unedited") => (report.lookup("answer", "ask_unedited"), report.lookup("answer", "unedited")),
            (question, term) => {
                (report.lookup("question", format!("{}.ask", id(question))), answer(report, overview, term))
            }
        };
        let scope =
            if count < report.rows().len() { format!(" ({})", report.count(count)) } else { String::new() };
        table.row([question + &scope, report.options.paint(Color::Cyan, &answer)]);
    }
    let mut lines: Vec<String> = table.to_string().lines().map(str::to_owned).collect();
    if !lines.is_empty() && report.analysis.terms().get("who").is_none() {
        lines.push(report.lookup("answer", "author"));
    }
    let (rules, long): (Vec<_>, Vec<_>) = rules.into_iter().partition(|it| it.len() <= MAX_RULE_BYTES);
    if !rules.is_empty() {
        let exact = format!("  {{\"rules\": [\n    {}\n  ]}}", rules.join(",\n    "));
        let language = report.options.language;
        let hidden = hide_secret_fields(&exact, language);
        let shown = if report.options.redact { redact(&hidden, language) } else { (&exact).into() };
        lines.extend([String::new(), report.lookup("answer", "rules"), shown.to_string()]);
        lines.extend((shown != exact).then(|| report.lookup("answer", "redacted")));
        lines.extend(overview.joins.is_empty().then(|| report.lookup("answer", "join")));
    }
    lines.extend((!long.is_empty()).then(|| report.format("answer.long_rules", &[("count", &long.len())])));
    Ok(lines)
}

/// Whether every open redrive count is that of a body that the ledger has under another ID. A flag cannot answer those.
fn has_only_same_bodies(report: &Report<'_>) -> bool {
    let mut open = report.rows().iter().filter(|row| row.inquiry().open.contains(&Question::Redrives));
    open.all(|row| row.reason(Gate::RedriveBudget) == Some(Reason::LedgerSameBody))
}

fn answer(report: &Report<'_>, overview: &Overview, term: &str) -> String {
    match term {
        "operation" => {
            let likely = overview.likely_operation_path.as_deref();
            let path = likely.filter(|path| overview.operation_path.as_deref() != Some(path));
            path.map_or_else(
                || report.lookup("answer", "operation"),
                |it| {
                    let flag = format!("--operation {}", argument(report, it));
                    if is_named_as_key(it) {
                        flag
                    } else {
                        report.format("answer.not_a_key", &[("flag", &flag)])
                    }
                },
            )
        }
        "supports" => {
            let schemas = abbreviate(overview.schemas.iter().map(|(name, _)| argument(report, name)));
            report.format("answer.supports", &[("schemas", &schemas)])
        }
        "ttl" | "redrives" | "created" => report.lookup("answer", term),
        "budget" => "--budget NUMBER".to_owned(),
        "original" => "--original HASH".to_owned(),
        "encoding" => "--encoding text|base64".to_owned(),
        "approved" => "--approved --who NAME --source TICKET".to_owned(),
        _ => format!("--{term}"),
    }
}

/// A value from the export as one shell word.
fn argument(report: &Report<'_>, value: &str) -> String {
    shell_word(&report.options.display(value)).into_owned()
}

/// `--effect-known` is not offered beside effect rules, which is an error, or for messages that have an evidence row.
fn effect_answer(report: &Report<'_>, overview: &Overview, suggested: &[String]) -> String {
    if let Some(term) = blanket_effect(report).filter(|_| has_rows(overview)) {
        return report.format("answer.replace_blanket", &[("term", &term)]);
    }
    match (has_effect_rules(report) || has_rows(overview), suggested.is_empty()) {
        (true, _) => report.lookup("answer", "effect_rule"),
        (false, false) => report.lookup("answer", "effect"),
        (false, true) => "--effect-known".to_owned(),
    }
}

/// The statement about every message's side effect, as the user wrote it.
fn blanket_effect(report: &Report<'_>) -> Option<&'static str> {
    let stated = |term| report.analysis.terms().get(term).is_some();
    [("effect-known", "--effect-known"), ("effect", "\"effect\"")]
        .into_iter()
        .find(|it| stated(it.0))
        .map(|it| it.1)
}

fn has_rows(overview: &Overview) -> bool {
    overview.joins.iter().any(|join| join.matched_messages > 0)
}

fn has_effect_rules(report: &Report<'_>) -> bool {
    report
        .analysis
        .terms()
        .rules()
        .iter()
        .any(|rule| rule.get("effect").or(rule.get("effect-known")).is_some())
}

/// Each rule says `unknown`, so that pasting it unchanged releases nothing.
fn effect_rules(report: &Report<'_>, overview: &Overview) -> io::Result<Vec<String>> {
    if report.rows().len() == 1 && !has_effect_rules(report) && !has_rows(overview) {
        return Ok(Vec::new());
    }
    let mut open = BTreeSet::new();
    for row in report.rows() {
        if !open.contains(&row.group()) && row.inquiry().open.contains(&Question::Effect) {
            open.insert(row.group());
        }
    }
    // The rules replace a blanket statement, so they must also cover the groups that it covers now.
    let replaces_blanket = !open.is_empty() && blanket_effect(report).is_some();
    let needs_rule = |(index, group): &(usize, &MessageGroup)| {
        replaces_blanket || open.contains(index) && group.effect.is_none()
    };
    let groups = overview.groups.iter().enumerate().filter(needs_rule);
    let selectors = groups.filter_map(|(_, group)| group.selector.as_ref());
    let rules = selectors.take(MAX_GROUPS).map(|selector| {
        let mut json = Vec::new();
        write_json(selector, false, &mut json)?;
        Ok(format!(r#"{{"effect": "unknown", "where": {}}}"#, String::from_utf8_lossy(&json).trim_end()))
    });
    rules.collect()
}

//! The phrases and tallies that the terminal report and the incident note share.

use super::holds::{cause_label, reason_sentence};
use super::{Report, ledger_summary};
use lifecycle::{Gate, REDRIVE_GATES};
use std::collections::{BTreeMap, BTreeSet};
use triage::{Cause, HOLD_COPIES, MessageGroup, Notice, Outcome, Overview, Phrasing, Reason, Row, Spellings};

/// How many groups are shown to people. JSON has all of them.
pub(super) const MAX_GROUPS: usize = 20;

/// How many items of a list are shown.
const MAX_LISTED: usize = 5;

/// Makes a user's value safe for the output format.
pub(super) type Quote<'a> = &'a dyn Fn(&str) -> String;

/// The first few items, separated by commas.
pub(super) fn abbreviate(mut items: impl Iterator<Item = String>) -> String {
    let mut listed: Vec<String> = items.by_ref().take(MAX_LISTED).collect();
    listed.extend(items.next().map(|_| "…".to_owned()));
    listed.join(", ")
}

impl Report<'_> {
    /// `1 message` or `2 messages`.
    pub(super) fn count(&self, count: usize) -> String {
        self.format(if count == 1 { "report.one_message" } else { "report.messages" }, &[("count", &count)])
    }

    /// The systems, and how many messages can be redriven.
    pub(super) fn headline(&self) -> String {
        let rows = self.rows();
        let held = rows.iter().filter(|row| row.stopped().is_some()).count();
        let mut seen = BTreeSet::new();
        let systems: Vec<&str> =
            rows.iter().map(|row| row.system().name()).filter(|name| seen.insert(*name)).collect();
        self.format(
            "report.summary",
            &[
                ("systems", &systems.join(", ")),
                ("messages", &self.count(rows.len())),
                ("redrive", &(rows.len() - held)),
                ("held", &held),
            ],
        )
    }

    /// The source queues and the operation ID field, each with its label.
    pub(super) fn facts(&self, overview: &Overview, quote: Quote<'_>) -> Vec<(String, String)> {
        let mut facts = Vec::new();
        if !overview.queues.is_empty() {
            facts.push(("queue", abbreviate(overview.queues.iter().map(|(name, _)| quote(name)))));
        }
        match (&overview.operation_path, &overview.likely_operation_path) {
            (Some(path), _) => facts.push(("operation", quote(path))),
            (None, Some(path)) => facts.push(("likely_operation", quote(path))),
            (None, None) => {}
        }
        facts.into_iter().map(|(label, value)| (self.lookup("summary", label), value)).collect()
    }

    /// The values that define a group, with the paths that a rule would use.
    pub(super) fn group_name(&self, group: &MessageGroup, quote: Quote<'_>) -> String {
        let mut parts = Vec::new();
        for it in &group.values {
            let path = quote(&it.path);
            match (&it.value, &it.no_row_in) {
                _ if it.is_conflict => parts.push(self.format("summary.conflict", &[("path", &path)])),
                (_, Some(file)) => parts.push(self.format("summary.no_row", &[("file", &quote(file))])),
                (Some(value), None) if self.concealed(&it.path, value).is_some() => {
                    // The number tells apart groups whose values look the same.
                    let number = self.analysis.rows()[group.sample].place().number;
                    let shown = quote(&self.field(&it.path, value));
                    parts.push(self.format(
                        "summary.concealed",
                        &[("path", &path), ("value", &shown), ("number", &number)],
                    ));
                }
                (Some(value), None) => {
                    let example = group.selector.as_ref().and_then(|selector| selector.example(&it.path));
                    let shown = self.options.display_kind(&it.path, Some(value), example.unwrap_or(value));
                    parts.push(format!("{path}={}", quote(&shown)));
                }
                (None, None) if it.is_outcome => {
                    parts.push(self.format("summary.no_value", &[("paths", &path)]));
                }
                (None, None) => {}
            }
        }
        parts.dedup();
        if !parts.is_empty() {
            parts.join(" · ")
        } else if group.values.is_empty() {
            self.lookup("summary", if group.count == self.rows().len() { "all" } else { "other" })
        } else {
            let paths = abbreviate(group.values.iter().map(|it| quote(&it.path)));
            self.format("summary.no_value", &[("paths", &paths)])
        }
    }

    /// Accounts for the groups that are not shown.
    pub(super) fn omitted_groups(&self, overview: &Overview) -> Option<String> {
        let omitted = overview.groups.get(MAX_GROUPS..).filter(|groups| !groups.is_empty())?;
        let messages = self.count(omitted.iter().map(|group| group.count).sum());
        Some(self.format("summary.more_groups", &[("groups", &omitted.len()), ("messages", &messages)]))
    }

    /// The ages of a group's newest and oldest message.
    pub(super) fn age_range(&self, group: &MessageGroup) -> String {
        let mut ages: Vec<String> = [group.min_age_seconds, group.max_age_seconds]
            .into_iter()
            .flatten()
            .map(|it| self.age(it))
            .collect();
        ages.dedup();
        if ages.is_empty() { self.lookup("note", "unknown") } else { ages.join(" – ") }
    }

    pub(super) fn age(&self, seconds: i64) -> String {
        let (key, count) = match seconds {
            ..0 => ("summary.future", 0),
            0..3_600 => ("summary.minutes", seconds / 60),
            3_600..172_800 => ("summary.hours", seconds / 3_600),
            _ => ("summary.days", seconds / 86_400),
        };
        self.format(key, &[("count", &count)])
    }

    /// The number of held messages with their causes; `None` if none is held.
    pub(super) fn holds(&self, outcomes: &[Outcome]) -> Option<String> {
        let mut counts: BTreeMap<Cause, usize> = BTreeMap::new();
        for outcome in outcomes.iter().filter(|it| it.cause != Cause::Redrive) {
            *counts.entry(outcome.cause).or_default() += outcome.count;
        }
        let causes = counts.iter().map(|(cause, count)| {
            let label = cause_label(*cause, outcomes, self.options.language);
            if counts.len() == 1 { label } else { format!("{label}: {count}") }
        });
        let total: usize = counts.values().sum();
        (total > 0).then(|| format!("{total} ({})", causes.collect::<Vec<_>>().join(", ")))
    }

    /// The gate that holds a message, and why.
    pub(super) fn explain(&self, (gate, reason): (Gate, Reason), phrasing: Phrasing) -> String {
        let number = REDRIVE_GATES.iter().take_while(|it| **it != gate).count() + 1;
        self.format(
            "summary.gate",
            &[
                ("number", &number),
                ("gate", &self.lookup("gate", gate)),
                ("why", &reason_sentence(reason, phrasing, self.options.language)),
            ],
        )
    }

    /// A message ID for people. A broker's numeric ID stays exact, although it can look like a card number.
    pub(super) fn message_id(&self, row: &Row) -> Option<String> {
        let id = row.message_id()?;
        Some(if id.bytes().all(|it| it.is_ascii_digit()) { id.to_owned() } else { self.options.display(id) })
    }

    /// How each evidence file and the ledger matched the export.
    pub(super) fn evidence(&self, overview: &Overview, quote: Quote<'_>) -> Vec<String> {
        let joins = overview.joins.iter().map(|join| {
            self.format(
                "summary.join",
                &[
                    ("file", &quote(&join.file)),
                    ("matched", &join.matched_rows),
                    ("rows", &join.rows),
                    ("messages", &self.count(join.matched_messages)),
                    ("paths", &abbreviate(join.paths.iter().map(|path| quote(path)))),
                ],
            )
        });
        joins.chain(ledger_summary(self.analysis, self.options.language)).collect()
    }

    /// Warnings about the options and the evidence files.
    pub(super) fn notices(&self, quote: Quote<'_>) -> Vec<String> {
        self.analysis.notices().iter().map(|notice| self.notice(notice, quote)).collect()
    }

    pub(super) fn notice(&self, notice: &Notice, quote: Quote<'_>) -> String {
        let sends_copies = self.analysis.terms().get(HOLD_COPIES) == Some("no");
        let key = match notice.code {
            "equal_payloads" if sends_copies => "notice.equal_payloads_sent".to_owned(),
            code => format!("notice.{code}"),
        };
        // A rule's `where` is JSON, and can have an error's text or the value of a field that is named like a secret.
        let subject = match serde_json::from_str(&notice.subject) {
            Ok(selector) if notice.code == "unmatched_rule" => quote(&self.selector(selector)),
            _ => quote(&notice.subject),
        };
        let Some(Spellings { path, in_rule, in_message }) = self.analysis.spellings(notice) else {
            return self.format(&key, &[("subject", &subject)]);
        };
        // The quotation marks show the spaces around a value.
        let shown = |value| quote(&format!("\"{}\"", self.field(path, value)));
        self.format(
            &key,
            &[("subject", &subject), ("in_rule", &shown(in_rule)), ("in_message", &shown(in_message))],
        )
    }

    /// The notices, then each warning once with the messages that have it.
    pub(super) fn warnings(&self, quote: Quote<'_>) -> Vec<String> {
        let mut affected: BTreeMap<(&str, &str), Vec<u32>> = BTreeMap::new();
        for row in self.rows() {
            for warning in row.warnings() {
                affected.entry(warning).or_default().push(row.place().number);
            }
        }
        let mut lines = self.notices(quote);
        for ((code, path), mut numbers) in affected {
            numbers.dedup();
            let mut subject = self.count(numbers.len());
            if numbers.len() < self.rows().len() {
                subject.extend([" (", &abbreviate(numbers.iter().map(|it| quote(&format!("#{it}")))), ")"]);
            }
            if !path.is_empty() {
                subject.extend([", ", &quote(path)]);
            }
            lines.push(format!("{subject}: {}", self.lookup("caution", code)));
        }
        lines
    }

    /// Where each unreadable record is, and what is wrong with it.
    pub(super) fn unreadable(&self, quote: Quote<'_>) -> Vec<String> {
        let records = self.analysis.unreadable().iter();
        records
            .map(|it| {
                format!("{}: {}", self.location(it.input, it.place.line, quote), self.lookup("flaw", it.flaw))
            })
            .collect()
    }
}

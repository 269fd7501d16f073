//! The view that the triage page renders, translated and redacted.

use super::copies::{self, CopySet};
use super::differences::DifferenceCache;
use super::doubt::{EvidenceDoubt, doubts};
use super::matching_fields::{MatchingField, MatchingFieldCache};
use super::message::MessageView;
use super::{id, sentence};
use report::Options;
use report::triage::{cause_label, shared_reason, without_flags};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use triage::{
    Analysis, Cause, HOLD_COPIES, OUTCOME_COLUMN, Overview, Row, Selector, ToolCall, WANTED_AFTER_EXPIRY,
};

const MESSAGES_PER_PAGE: usize = 10;

/// How many tool calls, unreadable records and sets of possible copies are listed.
const MAX_LISTED: usize = 200;

/// The terms (named triage settings and stated facts) that the page shows.
const TERMS: [&str; 31] = [
    "operation",
    "ttl",
    "supports",
    "redrives",
    "budget",
    "by",
    "now",
    "dead",
    "schema-supported",
    "unedited",
    "encoding",
    "created",
    "original",
    "independent-queues",
    "idempotent-consumer",
    "expect-unmatched",
    "id-column",
    "dedupe",
    "retention",
    "fixed",
    "effect",
    "effect-known",
    "message",
    "approved",
    "who",
    "source",
    "ledger",
    "join",
    OUTCOME_COLUMN,
    HOLD_COPIES,
    WANTED_AFTER_EXPIRY,
];

/// The expanded group, and which of its messages are shown.
#[derive(Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupFilter {
    group: usize,
    /// Show only messages with this cause ID; null for all messages.
    cause: Option<String>,
    /// The page number, from 0.
    page: usize,
    /// The number of the selected message; null for the first on the page.
    message: Option<u32>,
}

impl GroupFilter {
    pub(super) fn rows<'a>(&self, analysis: &'a Analysis<'_>) -> impl Iterator<Item = (usize, &'a Row)> {
        analysis.rows().iter().enumerate().filter(|(_, row)| {
            row.group() == self.group && self.cause.as_ref().is_none_or(|cause| cause == row.cause().id())
        })
    }
}

/// The result of one action on the triage page.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct TriageScreen {
    overview: Overview,
    /// Whether the suggested operation ID is named as a key. Another field may get a new value in each publish.
    suggests_key: bool,
    systems: BTreeSet<&'static str>,
    /// The terms that are set. Lists are separated by commas.
    terms: BTreeMap<&'static str, String>,
    rules: Vec<RuleView>,
    /// The label of each cause in the overview.
    causes: BTreeMap<&'static str, String>,
    /// The sentence for each reason in the overview.
    reasons: BTreeMap<&'static str, String>,
    /// The hold code of the selected or first message, or `redrive`.
    answer: &'static str,
    ledger: Option<String>,
    /// The sentence for each notice in the overview, followed by the alerts about held messages.
    notices: Vec<String>,
    /// For the evidence files that match no message, the fields whose values they have.
    matching_fields: Vec<MatchingField>,
    /// How the messages within each group differ. In a large export, null for a group that is not expanded.
    differences: Vec<Option<Vec<String>>>,
    /// The groups whose answer about the side effect is at odds with the evidence.
    doubts: Vec<EvidenceDoubt>,
    copies: Vec<CopySet>,
    copy_set_count: usize,
    /// For each kind of warning: its sentence, the field of its first occurrence, and the number of occurrences.
    warnings: Vec<(String, String, usize)>,
    /// The file, line and problem of the first unreadable records.
    unreadable: Vec<(String, u32, String)>,
    unreadable_count: usize,
    calls: Vec<CallView>,
    call_count: usize,
    expanded: Option<GroupPage>,
}

/// A rule of the terms file.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct RuleView {
    selector: Selector,
    label: String,
    statements: Vec<(String, String)>,
}

/// An agent's tool call.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct CallView {
    number: u32,
    tool: String,
    arguments: String,
    outcome: String,
    error: String,
    flags: Vec<String>,
}

/// One page of a group's messages.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct GroupPage {
    page: usize,
    pages: usize,
    /// Each message's number, ID and cause.
    messages: Vec<(u32, Option<String>, Cause)>,
    selected: Option<MessageView>,
}

impl TriageScreen {
    pub(super) fn new(
        analysis: &mut Analysis<'_>,
        cache: &mut DifferenceCache,
        matching_fields: &MatchingFieldCache,
        expanded: Option<&GroupFilter>,
        options: Options,
    ) -> Self {
        let language = options.language;
        let open_group = expanded.map(|filter| filter.group);
        let expanded = expanded.map(|filter| GroupPage::new(analysis, filter, options));
        let mut overview = analysis.overview();
        let doubts = doubts(&overview, options);
        for group in &mut overview.groups {
            for value in group.values.iter_mut().filter(|it| !it.is_has_row()) {
                let example = group.selector.as_ref().and_then(|it| it.example(&value.path));
                let show = |it| options.display_kind(&value.path, Some(it), example.unwrap_or(it));
                value.value = value.value.as_deref().map(show);
            }
        }
        let selected = expanded.as_ref().and_then(|page| page.selected.as_ref()).map_or(0, |it| it.index);
        let stopped = analysis.rows().get(selected).and_then(Row::stopped);
        let terms = TERMS.into_iter().map(|name| (name, analysis.terms().values(name).join(",")));
        let rules = analysis.terms().rules().iter().map(|rule| RuleView {
            selector: rule.selector().clone(),
            label: options.display(&report::triage::describe_selector(analysis, rule.selector(), &options)),
            statements: rule.statements().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
        });
        let notices = report::triage::notices(analysis, &options).into_iter().map(|it| without_flags(&it));
        let unreadable = analysis.unreadable().iter().take(MAX_LISTED).map(|record| {
            (
                analysis.sources()[record.input].name.clone(),
                record.place.line,
                sentence("flaw", record.flaw, language),
            )
        });
        let causes = overview.outcomes.iter().map(|outcome| outcome.cause);
        let reasons = overview.outcomes.iter().filter_map(|outcome| outcome.reason);
        let calls = analysis.tool_calls();
        let sets = copies::sets(analysis);
        TriageScreen {
            suggests_key: overview.likely_operation_path.as_deref().is_some_and(triage::is_named_as_key),
            systems: analysis.rows().iter().map(|row| row.system().name()).collect(),
            terms: terms.filter(|(_, value)| !value.is_empty()).collect(),
            rules: rules.collect(),
            causes: causes
                .map(|cause| (cause.id(), cause_label(cause, &overview.outcomes, language)))
                .collect(),
            reasons: reasons
                .map(|reason| {
                    (reason.id(), without_flags(shared_reason(reason, &overview.outcomes, language)))
                })
                .collect(),
            answer: stopped.map_or("redrive", |(gate, _)| gate.reason().code()),
            ledger: report::triage::ledger_summary(analysis, language),
            notices: notices.chain(report::triage::held_alerts(analysis, &options)).collect(),
            matching_fields: matching_fields.offers(analysis),
            warnings: warnings(analysis, options),
            unreadable: unreadable.collect(),
            unreadable_count: analysis.unreadable().len(),
            calls: calls.iter().take(MAX_LISTED).map(|call| CallView::new(call, options)).collect(),
            call_count: calls.len(),
            copies: sets.iter().take(MAX_LISTED).map(|set| CopySet::new(set, analysis, options)).collect(),
            copy_set_count: sets.len(),
            differences: cache.describe(analysis, overview.groups.len(), open_group, options),
            expanded,
            doubts,
            overview,
        }
    }
}

impl CallView {
    fn new(call: &ToolCall, options: Options) -> Self {
        let flag = |code| sentence("tool_calls", code, options.language);
        let flags = [
            call.repeats.map(|first| flag("repeats").replace("{number}", &first.to_string())),
            call.unknown_effect.then(|| flag("unknown_effect")),
            call.approved_by_name.then(|| flag("approved_by_name")),
        ];
        let [tool, arguments, error] = [&call.tool, &call.arguments, &call.error]
            .map(|text| options.display(text.as_deref().unwrap_or_default()));
        let outcome = sentence("call_outcome", call.outcome, options.language);
        CallView {
            number: call.number,
            tool,
            arguments,
            outcome,
            error,
            flags: flags.into_iter().flatten().collect(),
        }
    }
}

impl GroupPage {
    fn new(analysis: &mut Analysis<'_>, filter: &GroupFilter, options: Options) -> Self {
        let pages = filter.rows(analysis).count().div_ceil(MESSAGES_PER_PAGE).max(1);
        let page = filter.page.min(pages - 1);
        let rows: Vec<_> =
            filter.rows(analysis).skip(page * MESSAGES_PER_PAGE).take(MESSAGES_PER_PAGE).collect();
        let selected = rows.iter().find(|(_, row)| Some(row.place().number) == filter.message);
        let selected = selected.or(rows.first()).map(|(index, _)| *index);
        let messages = rows
            .iter()
            .map(|(_, row)| (row.place().number, id(row).map(|id| options.display(id)), row.cause()))
            .collect();
        GroupPage {
            page,
            pages,
            messages,
            selected: selected.and_then(|index| MessageView::new(analysis, index, options)),
        }
    }
}

fn warnings(analysis: &Analysis<'_>, options: Options) -> Vec<(String, String, usize)> {
    let mut counts = BTreeMap::new();
    for (code, path) in analysis.rows().iter().flat_map(Row::warnings) {
        counts.entry(code).or_insert((path, 0)).1 += 1;
    }
    counts
        .into_iter()
        .map(|(code, (path, count))| {
            (sentence("caution", code, options.language), options.display(path), count)
        })
        .collect()
}

//! Summarizes an analysis: groups, results by cause, open questions and suggested values for the options.

use crate::decide::identity::is_deduplication_id;
use crate::decide::phrasing::Phrasing;
use crate::decide::publishes::EqualPayloads;
use crate::evidence::path::{body_paths, in_json};
use crate::evidence::terms::{EXPECT_UNMATCHED, WANTED_AFTER_EXPIRY};
use crate::sort::SortByIndex as _;
use crate::summary::grouping::GroupKey;
use crate::{
    Analysis, BlockedGroup, Cause, Effect, FirstDeletion, GroupValue, JoinSummary, Question, Reason, Row,
    Selector,
};
use lifecycle::Gate;
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of sample messages to search for paths.
const MAX_SAMPLES: usize = 20;
const MAX_PATHS: usize = 100;

/// The summary of all messages, regardless of the selection.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "TriageOverview"))]
#[non_exhaustive]
pub struct Overview {
    /// The number of readable messages.
    pub total: usize,
    /// How many messages can be redriven.
    pub redrive: usize,
    /// How many messages lack only the approval.
    pub ready: usize,
    /// The paths that define the groups.
    pub by: Vec<String>,
    /// The groups, the largest first. If there are too many, the last has all remaining messages.
    pub groups: Vec<MessageGroup>,
    /// The results: redrives, then messages that await approval, then the most common holds.
    pub outcomes: Vec<Outcome>,
    /// Every question that can still change a result, in gate order with approval last.
    pub questions: Vec<OpenQuestion>,
    /// The chosen path of the operation ID.
    pub operation_path: Option<String>,
    /// The most likely operation ID path, among those whose value survives a redrive.
    pub likely_operation_path: Option<String>,
    /// The candidate paths with their message counts, the most common first.
    pub operation_paths: Vec<(String, usize)>,
    /// The declared schemas with their message counts, the most common first.
    pub schemas: Vec<(String, usize)>,
    /// The source queues with their message counts, the most common first.
    pub queues: Vec<(String, usize)>,
    /// Suggested paths for `by`.
    pub paths: Vec<String>,
    /// How well each evidence file matches the export.
    pub joins: Vec<JoinSummary>,
    /// How many messages each rule selects.
    pub rule_matches: Vec<usize>,
    /// Likely mistakes in the options.
    pub notices: Vec<Notice>,
    /// Each reason why the Body gate passed, with its count, among the messages that can be redriven or await approval.
    #[cfg_attr(feature = "types", ts(as = "Vec<(String, usize)>"))]
    pub body_bases: Vec<(Reason, usize)>,
    /// When the broker deletes the first held message, if that is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub first_deletion: Option<FirstDeletion>,
    /// The FIFO message groups that held messages block, if there are any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub blocked_groups: Option<Vec<BlockedGroup>>,
}

/// Messages with the same values at the grouping paths.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageGroup {
    /// One value per path; empty for the group of all remaining messages.
    pub values: Vec<GroupValue>,
    /// The `where` that selects exactly these messages, if there is one.
    pub selector: Option<Selector>,
    /// The number of messages in the group.
    pub count: usize,
    /// How many of them can be redriven.
    pub redrive: usize,
    /// How many of them lack only the approval.
    pub ready: usize,
    /// The lowest known age, in seconds.
    pub min_age_seconds: Option<i64>,
    /// The highest known age, in seconds.
    pub max_age_seconds: Option<i64>,
    /// The row index of the group's first message.
    pub sample: usize,
    /// The results: redrives, then messages that await approval, then the most common holds.
    pub outcomes: Vec<Outcome>,
    /// Whether the cause is stated to be fixed, if that is the same for every message.
    pub fixed: Option<bool>,
    /// The stated side effect, if it is the same for every message.
    pub effect: Option<Effect>,
}

/// A result, and how many messages have it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "TriageOutcome"))]
#[non_exhaustive]
pub struct Outcome {
    /// The category.
    pub cause: Cause,
    /// The gate that holds the messages.
    pub gate: Option<Gate>,
    /// Why that gate holds them.
    #[cfg_attr(feature = "types", ts(as = "Option<String>"))]
    pub reason: Option<Reason>,
    /// The number of messages.
    pub count: usize,
    /// How many of them have [`Phrasing::PossibleCopy`].
    #[serde(skip)]
    pub(crate) possible_copies: usize,
    /// How many of them have [`Phrasing::AlreadySent`].
    #[serde(skip)]
    pub(crate) already_sent: usize,
}

/// A question whose answer can change a result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OpenQuestion {
    /// The question.
    pub question: Question,
    /// The term that answers it.
    pub term: &'static str,
    /// How many messages wait for the answer.
    pub count: usize,
}

/// A likely mistake in the options that does not stop the analysis.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "TriageNotice"))]
#[non_exhaustive]
pub struct Notice {
    /// The kind of notice, such as `unknown_path`, `unmatched_rule` or `unconfirmed_file`.
    pub code: &'static str,
    /// The path, the rule's `where`, the file name or the messages' numbers.
    pub subject: String,
}

impl Analysis<'_> {
    /// Summarizes all rows. The result is not cached.
    pub fn overview(&self) -> Overview {
        let (rows, results) = (self.rows(), &self.results);
        let mut members = vec![Vec::new(); results.grouping.keys.len()];
        for (index, row) in rows.iter().enumerate() {
            members[row.group()].push(index);
        }
        let groups: Vec<_> =
            results.grouping.keys.iter().zip(members).map(|(key, it)| self.group(key, &it)).collect();
        let outcomes = total(groups.iter().flat_map(|group| &group.outcomes).copied());
        let passing = rows.iter().filter(|row| row.cause() <= Cause::AwaitingApproval);
        Overview {
            total: rows.len(),
            redrive: count(&outcomes, Cause::Redrive),
            ready: count(&outcomes, Cause::AwaitingApproval),
            by: results.grouping.by.clone(),
            questions: questions(rows),
            operation_path: self.policy().operation.clone(),
            likely_operation_path: results
                .likely_operation_path()
                .map(str::to_owned)
                .or_else(|| self.id_like_paths().into_iter().find(|it| !results.is_shared(it))),
            operation_paths: self
                .operation_paths()
                .into_iter()
                .filter(|(it, _)| !is_deduplication_id(it))
                .collect(),
            first_deletion: self.first_deletion(),
            blocked_groups: Some(self.blocked_groups()).filter(|it| !it.is_empty()),
            schemas: counted(rows.iter().filter_map(Row::schema)),
            queues: counted(rows.iter().filter_map(|row| row.profile.queue.as_deref())),
            paths: self.paths(&groups),
            joins: results.joins.clone(),
            rule_matches: results.rule_matches.clone(),
            notices: self.notices(),
            body_bases: counted(passing.filter_map(|row| row.reason(Gate::Body))),
            groups,
            outcomes,
        }
    }

    /// How each evidence file is read. This does not read the rows.
    pub fn joins(&self) -> &[JoinSummary] {
        &self.results.joins
    }

    /// Likely mistakes in the options. This does not read the rows.
    pub fn notices(&self) -> Vec<Notice> {
        let results = &self.results;
        let paths: BTreeSet<_> =
            results.unknown_paths.iter().chain(&results.grouping.unknown_paths).map(String::as_str).collect();
        let rules = self.terms().rules().iter().zip(&results.rule_matches).filter(|(_, count)| **count == 0);
        let joins = results.joins.iter();
        let replaced_id = self.policy().operation.iter().filter(|path| is_deduplication_id(path));
        let failure_id = self.policy().operation.iter().filter(|path| results.is_failure_attribute(path));
        let notice = |code, subject: &str| Notice { code, subject: subject.to_owned() };
        let others = (paths.into_iter().map(|path| notice("unknown_path", path)))
            .chain(replaced_id.map(|path| notice("deduplication_id", path)))
            .chain(failure_id.map(|path| notice("failure_attribute", path)))
            .chain(super::copies::notices(self))
            .chain(rules.map(|(rule, _)| notice("unmatched_rule", &rule.selector.to_string())))
            .chain(
                joins.clone().filter(|it| it.matched_rows == 0).map(|it| notice("unmatched_join", &it.file)),
            )
            .chain(joins.filter(|it| it.conflicts > 0).map(|it| notice("conflicting_rows", &it.file)))
            .filter(|other| results.unconfirmed.iter().all(|it| it.subject != other.subject));
        results.unconfirmed.iter().chain(&self.settings.notices).cloned().chain(others).collect()
    }

    /// The evidence files and paths that match no message although a rule depends on them, and the paths at which only a
    /// value's spelling keeps a rule from holding a message. Any such entry holds every message until the term
    /// `expect-unmatched` names it.
    pub fn unconfirmed(&self) -> &[Notice] {
        &self.results.unconfirmed
    }

    /// The sets of messages that may be one operation although their IDs differ.
    pub fn equal_payloads(&self) -> &[EqualPayloads] {
        &self.results.equal_payloads
    }

    /// The paths that may identify an operation, the likeliest first.
    pub fn operation_candidates(&self) -> Vec<String> {
        let likely = self.results.likeliest(&|_| true).map(str::to_owned);
        let offered =
            self.operation_paths().into_iter().map(|(path, _)| path).filter(|it| !is_deduplication_id(it));
        let mut seen = BTreeSet::new();
        likely
            .into_iter()
            .chain(offered)
            .chain(self.id_like_paths())
            .filter(|it| seen.insert(it.clone()))
            .collect()
    }

    /// The body fields that are named like an ID, and have mostly distinct values in the first messages.
    fn id_like_paths(&self) -> Vec<String> {
        let samples: Vec<_> = (0..MAX_SAMPLES).filter_map(|index| Some(self.reread(index)?.0)).collect();
        let mut paths = samples.first().map_or_default(body_paths);
        paths.retain(|path| {
            let word = path.rsplit(['.', '_', '-']).next().unwrap_or_default();
            let values = samples.iter().map(|it| in_json(it.body()?.text()?, &path["body".len()..]));
            (word.ends_with("Id") || ["id", "op", "operation", "uuid"].contains(&word))
                && values.collect::<Option<BTreeSet<_>>>().is_some_and(|it| it.len() * 2 > samples.len())
        });
        paths
    }

    fn group(&self, key: &GroupKey, members: &[usize]) -> MessageGroup {
        let rows = || members.iter().map(|index| &self.rows()[*index]);
        let ages =
            || rows().filter_map(Row::created).map(|at| self.now().saturating_sub(at).div_euclid(1_000_000));
        let outcomes = total(rows().map(|row| {
            let (gate, reason) = row.deciding().unzip();
            let phrasing = reason.map(|it| Phrasing::of(row, it));
            let one_if = |it| usize::from(phrasing == Some(it));
            Outcome {
                cause: row.cause(),
                gate,
                reason,
                count: 1,
                possible_copies: one_if(Phrasing::PossibleCopy),
                already_sent: one_if(Phrasing::AlreadySent),
            }
        }));
        MessageGroup {
            values: key.values.clone(),
            selector: key.selector.clone(),
            count: members.len(),
            redrive: count(&outcomes, Cause::Redrive),
            ready: count(&outcomes, Cause::AwaitingApproval),
            min_age_seconds: ages().min(),
            max_age_seconds: ages().max(),
            sample: members[0],
            outcomes,
            fixed: unanimous(rows().map(|row| row.profile.fixed)),
            effect: unanimous(rows().map(|row| row.profile.effect)),
        }
    }

    fn paths(&self, groups: &[MessageGroup]) -> Vec<String> {
        let samples = groups.iter().take(MAX_SAMPLES).filter_map(|group| self.message(group.sample));
        let mut seen = BTreeSet::new();
        (["type", "error", "schema", "queue"].map(str::to_owned).into_iter())
            .chain(self.results.grouping.by.iter().cloned())
            .chain(self.results.joins.iter().flat_map(|join| join.paths.iter().cloned()))
            .chain(samples.flat_map(|detail| body_paths(&detail.message)))
            .filter(|path| seen.insert(path.clone()))
            .take(MAX_PATHS)
            .collect()
    }
}

fn total(outcomes: impl Iterator<Item = Outcome>) -> Vec<Outcome> {
    let mut totals: Vec<Outcome> = Vec::new();
    for outcome in outcomes {
        match totals
            .iter_mut()
            .find(|it| (it.cause, it.gate, it.reason) == (outcome.cause, outcome.gate, outcome.reason))
        {
            Some(total) => {
                total.count += outcome.count;
                total.possible_copies += outcome.possible_copies;
                total.already_sent += outcome.already_sent;
            }
            None => totals.push(outcome),
        }
    }
    totals.sort_by_index(|it| {
        (it.cause != Cause::Redrive, it.cause != Cause::AwaitingApproval, Reverse(it.count), it.cause)
    });
    totals
}

fn count(outcomes: &[Outcome], cause: Cause) -> usize {
    outcomes.iter().filter(|it| it.cause == cause).map(|it| it.count).sum()
}

/// The distinct values with their counts, the most common first.
fn counted<T: Ord + Into<U>, U>(values: impl Iterator<Item = T>) -> Vec<(U, usize)> {
    let mut counts = BTreeMap::new();
    for value in values {
        *counts.entry(value).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().map(|(value, count)| (value.into(), count)).collect();
    counts.sort_by_index(|(_, count)| Reverse(*count));
    counts
}

fn unanimous<T: PartialEq>(mut values: impl Iterator<Item = Option<T>>) -> Option<T> {
    values.next()?.filter(|first| values.all(|it| it.as_ref() == Some(first)))
}

fn questions(rows: &[Row]) -> Vec<OpenQuestion> {
    let mut counts = BTreeMap::new();
    for question in rows.iter().flat_map(Row::questions) {
        *counts.entry((question == Question::Approval, question)).or_default() += 1;
    }
    let lacks_schema = |row: &Row| row.schema().is_none() && row.questions().any(|it| it == Question::Schema);
    let term = |question| match question {
        Question::Dead => "dead",
        Question::Approval => "approved",
        Question::Fix => "fixed",
        Question::Schema if rows.iter().any(lacks_schema) => "schema-supported",
        Question::Schema => "supports",
        Question::Effect => "effect",
        Question::Unmatched => EXPECT_UNMATCHED,
        Question::Creation => "created",
        Question::TimeToLive => "ttl",
        Question::Expiration => WANTED_AFTER_EXPIRY,
        Question::Operation => "operation",
        Question::Independence => "independent-queues",
        Question::Encoding => "encoding",
        Question::Original => "unedited",
        Question::Redrives => "redrives",
        Question::RedriveBudget => "budget",
    };
    counts
        .into_iter()
        .map(|((_, question), count)| OpenQuestion { question, term: term(question), count })
        .collect()
}

//! The single pass of an analysis: decides on each message, and keeps its row and the totals.

use crate::analyze::refused;
use crate::decide::attributes;
use crate::decide::evaluate::evaluate;
use crate::decide::fingerprint::Fingerprint;
use crate::decide::identity::BatchEvidence;
use crate::decide::intern::Interner;
use crate::decide::misspelled::Misspelled;
use crate::decide::older::variants::held_part;
use crate::decide::possible_copy::Assumed;
use crate::decide::publishes::{EqualPayloads, HeldSets, Publishes};
use crate::decide::question::GateState;
use crate::decide::relations::Relations;
use crate::decide::row::Profile;
use crate::decide::siblings::BatchContext;
use crate::decide::subject::{Purpose, Subject};
use crate::decide::suggestion::CandidateStats;
use crate::error::{Error, ErrorKind};
use crate::evidence::join_tally::JoinTally;
use crate::evidence::list_items::{ids_of_other_items, other_items};
use crate::evidence::options::Settings;
use crate::evidence::path::{Field, Fields, Path, Target, body_paths, queue};
use crate::evidence::scope::Scope;
use crate::evidence::spelling::{NearMatch, SpellingCheck, Spellings, UNCONFIRMED_SPELLING};
use crate::evidence::unmatched;
use crate::summary::grouping::{Grouper, Grouping};
use crate::{
    Broken, Broker, Candidate, ExportSummary, JoinSummary, Message, Notice, Place, ReadErrorCode, Reason,
    Row, Source, Unreadable, Verdict, WarningCode,
};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// How many messages are read between two progress reports.
const PROGRESS_INTERVAL: usize = 20_000;

/// The maximum number of rule combinations to cache.
const MAX_SCOPES: usize = 1_024;

/// The results of one pass over the inputs.
#[derive(Debug, Default)]
pub(crate) struct Results {
    pub(crate) rows: Vec<Row>,
    pub(crate) unreadable: Vec<Unreadable>,
    /// For each input, the number of records in the inputs before it.
    pub(crate) records_before: Vec<u32>,
    pub(crate) summary: Option<ExportSummary>,
    pub(crate) operation_paths: BTreeMap<String, CandidateStats>,
    /// Those of them that are in one of several items of some message, and so cannot identify it.
    pub(crate) item_paths: BTreeSet<String>,
    /// The operation ID path to suggest if most tool calls have no stable candidate.
    pub(crate) id_argument: Option<String>,
    pub(crate) grouping: Grouping,
    pub(crate) joins: Vec<JoinSummary>,
    pub(crate) rule_matches: Vec<usize>,
    /// The paths in the terms at which no message has a value.
    pub(crate) unknown_paths: Vec<String>,
    /// The files and paths that match nothing, or have another spelling. They hold every message until `expect-unmatched`
    /// names them.
    pub(crate) unconfirmed: Vec<Notice>,
    /// The two spellings at each such path.
    pub(crate) misspellings: Vec<Spellings>,
    /// When the broker deletes each row's message, or `i64::MAX` if unknown. The list ends at the last known time.
    pub(crate) deletions: Vec<i64>,
    pub(crate) equal_payloads: Vec<EqualPayloads>,
    pub(crate) held_sets: HeldSets,
    /// The sets of copies in which a side effect is unknown.
    pub(crate) doubtful_sets: Vec<Vec<usize>>,
}

impl Results {
    pub(crate) fn read(
        sources: &[Source<'_>],
        settings: &Settings,
        progress: &mut dyn FnMut(usize),
    ) -> Result<Self, Error> {
        let mut results =
            Results { rule_matches: vec![0; settings.terms.rules().len()], ..Results::default() };
        let mut pass = Pass::new(settings);
        let mut last_number = 0_u32;
        for (input, source) in sources.iter().enumerate() {
            let before = last_number;
            results.records_before.push(before);
            let mut renumber = |place: Place| {
                last_number = before.saturating_add(place.number);
                Place { number: last_number, ..place }
            };
            let mut messages = source.export.messages();
            for record in &mut messages {
                match record {
                    Ok(mut message) => {
                        message.place = renumber(message.place);
                        pass.push(input, message, source.export.text(), &mut results);
                        if results.rows.len().is_multiple_of(PROGRESS_INTERVAL) {
                            progress(results.rows.len());
                        }
                    }
                    Err(Broken { place, flaw }) => {
                        results.unreadable.push(Unreadable { input, place: renumber(place), flaw });
                    }
                }
            }
            // A paged export ends with an empty list.
            let may_be_empty = !results.rows.is_empty() || input + 1 < sources.len();
            match messages.finish() {
                Ok(summary) => results.summary = results.summary.or(Some(summary)),
                Err(error) if may_be_empty && error.code == ReadErrorCode::NoRecords => {}
                Err(error) => return Err(refused(&source.name, error)),
            }
        }
        pass.finish(results, sources)
    }

    /// The message of the row at `index`, and the text of its export.
    pub(crate) fn reread<'s>(
        &self,
        index: usize,
        sources: &'s [Source<'_>],
        settings: &Settings,
    ) -> Option<(Message, &'s str)> {
        let row = self.rows.get(index)?;
        let export = &sources[row.input()].export;
        let number = row.place.number - self.records_before[row.input()];
        let mut message = export.message_at(Place { number, ..row.place })?;
        message.place = row.place;
        settings.prepare(index, &mut message, export.text());
        Some((message, export.text()))
    }

    /// The index range of the row with this message number, or of all rows if `number` is `None`.
    pub(crate) fn find(&self, number: Option<u32>) -> Result<Range<usize>, Error> {
        let Some(number) = number else { return Ok(0..self.rows.len()) };
        match self.rows.binary_search_by_key(&number, |row| row.place.number) {
            Ok(index) => Ok(index..index + 1),
            Err(_) => Err(Error::new(ErrorKind::UnknownMessage, number.to_string())),
        }
    }
}

/// The state that is needed only while messages are read.
struct Pass<'a> {
    settings: &'a Settings,
    strings: Interner<str>,
    profiles: Interner<Profile>,
    /// The combined statements of each set of matching rules.
    scopes: BTreeMap<Vec<usize>, Scope>,
    grouper: Grouper<'a>,
    joins: Vec<JoinTally<'a>>,
    /// The index of the evidence file and of the column, for each column whose name suggests a failure reason.
    error_columns: Vec<(usize, usize)>,
    unseen_paths: Vec<&'a Path>,
    /// Whether any message so far has a value at the operation ID path.
    has_operation: bool,
    publishes: Publishes,
    /// For each row, whether it is held if it may be a copy.
    holds_copies: Vec<bool>,
    spelling_check: SpellingCheck<'a>,
    misspelled: Misspelled,
}

impl<'a> Pass<'a> {
    fn new(settings: &'a Settings) -> Self {
        Pass {
            settings,
            strings: Interner::default(),
            profiles: Interner::default(),
            scopes: BTreeMap::new(),
            grouper: Grouper::new(settings),
            joins: (0..settings.joins.len()).map(|join| JoinTally::new(settings, join)).collect(),
            error_columns: settings
                .joins
                .iter()
                .enumerate()
                .flat_map(|(join, file)| file.error_columns().map(move |column| (join, column)))
                .collect(),
            unseen_paths: settings.rules.paths.iter().collect(),
            has_operation: false,
            publishes: Publishes::default(),
            holds_copies: Vec::new(),
            spelling_check: SpellingCheck::new(settings),
            misspelled: Misspelled::default(),
        }
    }

    fn push(&mut self, input: usize, mut message: Message, export: &str, results: &mut Results) {
        let (settings, index) = (self.settings, results.rows.len());
        let Settings { policy, rules, ledger, .. } = settings;
        settings.prepare(index, &mut message, export);
        let fields = settings.fields(&message, export);
        self.grouper.push(&fields);
        self.unseen_paths.retain(|path| matches!(fields.get(path), Field::Absent | Field::NoRow));
        let other_ids = ids_of_other_items(&fields);
        for (join, tally) in self.joins.iter_mut().enumerate() {
            tally.add(fields.ids(), &fields.rows[join], rules.rows_conflict(&fields, join));
            for id in other_ids.iter().filter(|id| !id.is_empty()) {
                tally.add_other_item(id);
            }
        }
        let values = rules.values(&fields);
        let matching = rules.matching(&values);
        for rule in &matching {
            results.rule_matches[*rule] += 1;
        }
        if self.scopes.len() == MAX_SCOPES {
            self.scopes.clear();
        }
        let shared = self.scopes.entry(matching).or_insert_with_key(|it| rules.combine(it));
        let scope = settings.scope(index, &fields, shared);
        let subject = Subject::new(&message, policy, &scope, Purpose::Row);
        let verdict = evaluate(&subject, ledger.as_ref(), BatchContext::default(), BatchEvidence::default());
        for NearMatch { rule, spellings } in self.spelling_check.near_matches(&values) {
            let with_rule = verdict_with_rule(settings, index, &fields, rule);
            self.misspelled.add(index, spellings, &verdict, &with_rule);
        }
        if let Some(deletion) = &verdict.deletion {
            results.deletions.resize(index, i64::MAX);
            results.deletions.push(deletion.at);
        }
        let has_joined_error = self
            .error_columns
            .iter()
            .any(|&(join, column)| matches!(fields.cell(join, column), Field::Text(_) | Field::Conflict));
        if results.id_argument.is_none() {
            results.id_argument = id_argument(&message);
        }
        let strings = &mut self.strings;
        let profile = Profile {
            gates: std::array::from_fn(|at| {
                let it = &verdict.gates[at];
                GateState::new(it.gate, it.passes, it.reason, &message, policy, &scope.statement)
            }),
            input,
            has_exact_body: message.body().is_some_and(|body| body.is_exact && body.is_complete),
            redrives: verdict.redrives,
            fixed: scope.stated_fix(),
            effect: scope.stated_effect(),
            independent: scope.statement.independent_queues.as_ref().map(|it| it.value),
            batch: BatchEvidence::default(),
            assumed: Assumed { copy_of_send: verdict.is_assumed_copy, ..Assumed::default() },
            was_sent_with_other_body: verdict.gates.iter().any(|it| it.reason == Reason::LedgerOtherBody),
            is_fifo: message.ordering_key.is_some() && message.broker() == Some(Broker::Sqs),
            system: message.system,
            queue: queue(&message).map(|name| strings.intern(name)),
            warnings: message
                .warnings
                .iter()
                .filter(|it| !has_joined_error || it.code != WarningCode::ReasonMissing)
                .map(|it| (it.code.as_str(), strings.intern(&it.path)))
                .collect(),
        };
        self.has_operation |= subject.chosen_id.is_some();
        let mut fingerprint =
            Fingerprint::new(&message, subject.chosen_id.as_deref(), subject.is_own_operation, strings);
        fingerprint.failed_again = verdict.failed_again;
        self.publishes.push(index, &fields, Some(&verdict), scope.one_per_payload);
        self.holds_copies.push(verdict.holds_copies);
        for Candidate { path, .. } in &message.operations {
            if !results.item_paths.contains(path) && !other_items(&fields, path).is_empty() {
                results.item_paths.insert(path.clone());
            }
        }
        for (rank, candidate) in std::mem::take(&mut message.operations).into_iter().enumerate() {
            let stats = results.operation_paths.entry(candidate.path);
            let stats = stats.or_insert_with_key(|path| CandidateStats::new(message.name_at(path)));
            stats.add(index, rank, candidate.value, candidate.warning);
        }
        results.rows.push(Row {
            place: message.place,
            fingerprint,
            message_id: message.broker_id.map(|id| id.value.into()),
            created: verdict.created,
            context: BatchContext::default(),
            group: 0,
            profile: self.profiles.share(profile),
        });
    }

    fn finish(mut self, mut results: Results, sources: &[Source<'_>]) -> Result<Results, Error> {
        let Settings { policy, rules, terms, .. } = self.settings;
        // If `created` is a word that names no field, such as `yesterday`, report it as an invalid timestamp.
        if let Some(path) = rules.blanket.created_path.as_ref().map(|it| &it.value)
            && path.target == Target::Record
            && !path.text.contains('.')
            && self.unseen_paths.contains(&path)
        {
            return Err(Error::new(ErrorKind::Timestamp, format!("created={}", path.text))
                .at(terms.location("created")));
        }
        // A rule that matches `null` at a misspelled path would select every message, so report an error.
        let matched = (0..results.rule_matches.len()).filter(|rule| results.rule_matches[*rule] > 0);
        if let Some(path) = matched.flat_map(|rule| rules.paths_of(rule)).find(|path| {
            matches!(path.target, Target::Body | Target::Record) && self.unseen_paths.contains(path)
        }) {
            return Err(Error::new(ErrorKind::UnknownField, &path.text).at(terms.location("rules")));
        }
        let ids = || results.rows.iter().flat_map(|row| [row.operation(), row.message_id()]).flatten();
        results.joins = self.joins.into_iter().map(|it| it.finish(ids())).collect::<Result<_, _>>()?;
        results.unconfirmed = unmatched::unconfirmed(self.settings, &results, &self.unseen_paths);
        results.unknown_paths = self.unseen_paths.iter().map(|path| path.text.clone()).collect();
        if !self.has_operation {
            results.unknown_paths.extend(policy.operation.clone());
        }
        let (grouping, groups) = self.grouper.finish();
        results.grouping = grouping;
        for (row, group) in results.rows.iter_mut().zip(groups) {
            row.group = group;
        }
        let fingerprints: Vec<_> = results.rows.iter().map(|row| &row.fingerprint).collect();
        for stats in results.operation_paths.values_mut() {
            stats.count_conflicts(&fingerprints);
        }
        for row in self.publishes.postponed(&fingerprints) {
            if let Some((message, text)) = results.reread(row, sources, self.settings) {
                self.publishes.push(row, &self.settings.fields(&message, text), None, false);
            }
        }
        let [alike, identical] = self.publishes.sets(&fingerprints);
        results.equal_payloads = alike;
        let is_named = |row: usize| !self.holds_copies[row];
        let held = results.equal_payloads.iter().filter_map(|set| held_part(set, &is_named)).collect();
        results.held_sets = if rules.blanket.confirms_copies {
            HeldSets { confirmed: held, unconfirmed: Vec::new() }
        } else {
            HeldSets { confirmed: identical, unconfirmed: held }
        };
        let split = |set: &[usize]| attributes::split(set, &results, sources, self.settings);
        let relations = Relations::find(
            &results.rows,
            &fingerprints,
            &results.held_sets,
            rules.has_effect_rules() || !self.settings.joins.is_empty(),
            &split,
        );
        relations.apply(&mut results.rows, !results.unconfirmed.is_empty(), &mut self.profiles);
        results.misspellings = self.misspelled.that_let_a_message_pass(&results.rows, &relations.sets);
        if !results.misspellings.is_empty() {
            let notice = |it: &Spellings| Notice { code: UNCONFIRMED_SPELLING, subject: it.path.clone() };
            results.unconfirmed.extend(results.misspellings.iter().map(notice));
            relations.apply(&mut results.rows, true, &mut self.profiles);
        }
        results.doubtful_sets = relations.into_doubtful_sets();
        Ok(results)
    }
}

/// The verdict that the row at `index` would have on its own, if one more rule selected it.
fn verdict_with_rule(settings: &Settings, index: usize, fields: &Fields<'_>, rule: usize) -> Verdict {
    let mut selecting = settings.rules.matching(&settings.rules.values(fields));
    selecting.push(rule);
    let shared = settings.rules.combine(&selecting);
    let scope = settings.scope(index, fields, &shared);
    let subject = Subject::new(fields.message, &settings.policy, &scope, Purpose::Row);
    evaluate(&subject, settings.ledger.as_ref(), BatchContext::default(), BatchEvidence::default())
}

/// The path of a tool call's first argument that is named like `order_id`.
fn id_argument(message: &Message) -> Option<String> {
    message.call_outcome?;
    body_paths(message).into_iter().find(|path| path.ends_with("_id") || path.ends_with("Id"))
}

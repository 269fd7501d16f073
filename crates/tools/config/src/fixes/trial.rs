//! Tries many fixes at once on a copy of the files, and checks the result. The number of checks does not grow with the fixes.

use crate::analyze::Engine;
use crate::collect::CollectTree as _;
use crate::fixes::rewrite::rewrite;
use crate::fixes::snapshot::{self, Change};
use crate::{Analysis, Diagnostic, Fix, Harm, Input, Location, Origin, QueueReport, Severity, TextEdit};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The most checks in one trial. After each, the fixes that failed are dropped and the others are checked again.
const MAX_CHECKS: usize = 4;

/// The changed files, by name.
pub(crate) type Contents = BTreeMap<String, Vec<u8>>;

/// Identifies a finding: its queue's file, its own file (they differ in a shared module), and its fingerprint.
pub(crate) type Key = [String; 3];

/// A queue's file and name, which an edit does not change.
type QueueId<'a> = (&'a str, &'a str);

/// A line and a column.
type Position = (u32, u32);

pub(crate) fn key(queue: &Location, diagnostic: &Diagnostic) -> Key {
    [&queue.file, &diagnostic.location.file, &diagnostic.fingerprint].map(String::clone)
}

pub(crate) fn overlay<'a>(inputs: &[Input<'a>], contents: &'a Contents) -> Vec<Input<'a>> {
    inputs.iter().map(|it| contents.get(it.name).map_or(*it, |bytes| Input::new(it.name, bytes))).collect()
}

fn id(queue: &QueueReport) -> QueueId<'_> {
    (&queue.location.file, &queue.name)
}

fn range(edit: &TextEdit) -> (Position, Position) {
    let at = &edit.location;
    ((at.line, at.column), (at.end_line, at.end_column))
}

/// A fix, with every finding that asks for the same edits.
pub(crate) struct Candidate<'a> {
    pub(crate) fix: &'a Fix,
    findings: Vec<(&'a QueueReport, &'a Diagnostic)>,
}

impl<'a> Candidate<'a> {
    /// The wanted fixes. The longest duration comes first, because it also resolves the findings that need a shorter one.
    pub(crate) fn all(
        analysis: &'a Analysis,
        is_wanted: impl Fn(&QueueReport, &Diagnostic) -> bool,
    ) -> Vec<Self> {
        let (mut all, mut indexes) = (Vec::new(), BTreeMap::new());
        for (queue, diagnostic) in analysis.diagnostics().filter(|(queue, it)| is_wanted(queue, it)) {
            let Some(fix) = &diagnostic.fix else { continue };
            let edits: Vec<_> = edits(fix).map(|(file, it)| (file, range(it), &it.replacement)).collect();
            let index = *indexes.entry(edits).or_insert_with(|| {
                all.push(Candidate { fix, findings: Vec::new() });
                all.len() - 1
            });
            all[index].findings.push((queue, diagnostic));
        }
        all.sort_by_key(|it| Reverse(it.fix.duration));
        all
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = Key> {
        self.findings.iter().map(|(queue, it)| key(&queue.location, it))
    }

    fn queues(&self) -> impl Iterator<Item = &'a QueueReport> {
        self.findings.iter().map(|(queue, _)| *queue)
    }
}

fn edits(fix: &Fix) -> impl Iterator<Item = (&str, &TextEdit)> {
    fix.changes.iter().flat_map(|change| change.edits.iter().map(|it| (change.file.as_str(), it)))
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The finding remains, or a file no longer parses.
    Ineffective,
    AddsFinding,
    /// It changes the settings of more than one queue.
    Shared,
}

/// Fixes that work together, with their result.
pub(crate) struct Accepted<'a> {
    pub(crate) candidates: Vec<Candidate<'a>>,
    pub(crate) contents: Contents,
    pub(crate) analysis: Analysis,
}

#[derive(Default)]
pub(crate) struct Trial<'a> {
    pub(crate) accepted: Option<Accepted<'a>>,
    pub(crate) rejected: Vec<(Candidate<'a>, Failure)>,
}

impl<'a> Trial<'a> {
    /// Takes the candidates that can be applied together out of `pending`, and verifies them. If `is_lenient`, they may change
    /// several queues, and add findings other than deployment errors.
    pub(crate) fn run(
        engine: &mut Engine,
        inputs: &[Input],
        before: &Analysis,
        pending: &mut Vec<Candidate<'a>>,
        is_lenient: bool,
    ) -> Self {
        let (mut trial, mut batch) = (Trial::default(), take_batch(pending));
        for _ in 0..MAX_CHECKS {
            if batch.is_empty() {
                break;
            }
            let contents = apply(&batch, inputs);
            let analysis = engine.check(&overlay(inputs, &contents));
            let failures = failures(&batch, before, &analysis, is_lenient);
            if failures.iter().all(Option::is_none) {
                trial.accepted = Some(Accepted { candidates: batch, contents, analysis });
                return trial;
            }
            for (candidate, failure) in std::mem::take(&mut batch).into_iter().zip(failures) {
                match failure {
                    Some(failure) => trial.rejected.push((candidate, failure)),
                    None => batch.push(candidate),
                }
            }
        }
        pending.append(&mut batch);
        trial
    }
}

/// Takes non-conflicting candidates out of `pending`: at most one per queue, because a queue's settings depend on each other.
fn take_batch<'a>(pending: &mut Vec<Candidate<'a>>) -> Vec<Candidate<'a>> {
    let (mut queues, mut planned) = (BTreeSet::new(), BTreeMap::new());
    let fits = |candidate: &mut Candidate<'a>| {
        let is_blocked = candidate.queues().any(|it| queues.contains(&id(it)))
            || edits(candidate.fix).any(|(file, edit)| {
                let previous = planned.range((file, (0, 0))..=(file, range(edit).1)).next_back();
                previous.is_some_and(|(_, other): (_, &&TextEdit)| conflict(other, edit))
            });
        if !is_blocked {
            queues.extend(candidate.queues().map(id));
            planned.extend(edits(candidate.fix).map(|(file, it)| ((file, range(it).0), it)));
        }
        !is_blocked
    };
    pending.extract_if(.., fits).collect()
}

/// Whether two edits overlap or touch (insertions at one position may add the same key), unless both add an item to a JSON list.
fn conflict(previous: &TextEdit, edit: &TextEdit) -> bool {
    let adds_item = |it: &TextEdit| {
        range(it).0 == range(it).1
            && it.replacement.strip_prefix(',').is_some_and(|rest| rest.trim_start().starts_with('{'))
    };
    range(previous).1 >= range(edit).0 && !(adds_item(previous) && adds_item(edit))
}

/// Applies the batch's edits and returns the changed files. Edits refer to files by name, so inputs that share one are skipped.
fn apply(batch: &[Candidate], inputs: &[Input]) -> Contents {
    let (mut originals, mut by_file) = (BTreeMap::new(), BTreeMap::<_, Vec<_>>::new());
    for input in inputs {
        originals.entry(input.name).and_modify(|it| *it = None).or_insert(Some(input.bytes));
    }
    for (file, edit) in batch.iter().flat_map(|it| edits(it.fix)) {
        by_file.entry(file).or_default().push(edit);
    }
    let changed = by_file.into_iter().filter_map(|(name, mut edits)| {
        edits.sort_by_key(|it| range(it).0);
        Some((name.to_owned(), rewrite((*originals.get(name)?)?, edits)?))
    });
    changed.collect()
}

/// For each finding of a queue and each severity, how often it is reported at that severity or above.
struct Tally<'a>(BTreeMap<(QueueId<'a>, &'a str, Severity), usize>);

impl<'a> Tally<'a> {
    fn of(analysis: &'a Analysis) -> Self {
        let mut counts = BTreeMap::new();
        for (queue, finding) in analysis.diagnostics() {
            let levels = [Severity::Note, Severity::Warning, Severity::Error];
            for level in levels.into_iter().filter(|it| *it <= finding.severity) {
                *counts.entry((id(queue), finding.fingerprint.as_str(), level)).or_default() += 1;
            }
        }
        Tally(counts)
    }

    fn count(&self, queue: &QueueReport, finding: &Diagnostic) -> usize {
        self.0.get(&(id(queue), finding.fingerprint.as_str(), finding.severity)).copied().unwrap_or_default()
    }
}

/// The failure of each candidate, if any.
fn failures(
    batch: &[Candidate],
    before: &Analysis,
    after: &Analysis,
    is_lenient: bool,
) -> Vec<Option<Failure>> {
    fn unreadable(analysis: &Analysis) -> BTreeSet<&str> {
        analysis.errors.iter().filter(|it| !it.kind.is_unrelated()).map(|it| it.file.as_str()).collect_tree()
    }
    let broken = &unreadable(after) - &unreadable(before);
    let (old, new) = (Tally::of(before), Tally::of(after));
    let queues: BTreeSet<_> = after.queues.iter().map(id).collect_tree();
    let is_resolved = |(queue, it): &(&QueueReport, &Diagnostic)| {
        queues.contains(&id(queue)) && new.count(queue, it) < old.count(queue, it)
    };
    let worse = after.diagnostics().filter(|(queue, it)| {
        (!is_lenient || it.rule.harm == Harm::Refused) && new.count(queue, it) > old.count(queue, it)
    });
    let suspects = suspects(batch, before, &worse.map(|(queue, _)| id(queue)).collect_tree());
    let shared = if is_lenient { vec![false; batch.len()] } else { shared(batch, before, after) };
    let failure = |((candidate, is_suspect), is_shared): ((&Candidate, bool), bool)| {
        if edits(candidate.fix).any(|(file, _)| broken.contains(file))
            || !candidate.findings.iter().any(is_resolved)
        {
            return Some(Failure::Ineffective);
        }
        is_shared.then_some(Failure::Shared).or(is_suspect.then_some(Failure::AddsFinding))
    };
    batch.iter().zip(suspects).zip(shared).map(failure).collect()
}

/// Flags the candidates that changed several queues or, if none did, those suspected of changes that no fix explains. A change
/// belongs to the fix that asked for that value in that queue, or else to the fix that edited the same span.
fn shared(batch: &[Candidate], before: &Analysis, after: &Analysis) -> Vec<bool> {
    let changes = snapshot::changes(&before.snapshots, &after.snapshots);
    let by_queue: BTreeMap<_, _> = batch
        .iter()
        .enumerate()
        .flat_map(|(index, it)| it.queues().map(move |it| (id(it), index)))
        .collect_tree();
    let requested_by = |change: &Change| {
        let index = *by_queue.get(&(change.report.file.as_str(), change.report.name.as_str()))?;
        (batch[index].fix.duration.unwrap_or(change.value?) == change.value?).then_some(index)
    };
    let by_place: BTreeMap<_, _> =
        changes.iter().filter_map(|it| it.place.zip(requested_by(it))).collect_tree();
    let (mut owners, mut unexplained) = (vec![BTreeSet::new(); batch.len()], BTreeSet::new());
    for change in &changes {
        match requested_by(change).or_else(|| by_place.get(&change.place?).copied()) {
            Some(index) => owners[index].insert(change.owner),
            None => unexplained.insert((change.report.file.as_str(), change.report.name.as_str())),
        };
    }
    let shared: Vec<_> = owners.iter().map(|it| it.len() > 1).collect();
    if shared.contains(&true) { shared } else { suspects(batch, before, &unexplained) }
}

/// Flags the candidates that may have affected the queues in `worse`: their own fixes, or else the fixes of queues that share a
/// definition with them, or else a file, or else all. The next check shows whether dropping those was enough.
fn suspects(batch: &[Candidate], before: &Analysis, worse: &BTreeSet<QueueId>) -> Vec<bool> {
    fn definitions(queue: &QueueReport) -> impl Iterator<Item = (&str, u32)> {
        let settings = queue.settings.iter().filter_map(|it| match &it.origin {
            Origin::File(location) => Some(location),
            _ => None,
        });
        settings.chain([&queue.location]).map(|it| (it.file.as_str(), it.line))
    }
    let shared: BTreeSet<_> =
        before.queues.iter().filter(|it| worse.contains(&id(it))).flat_map(definitions).collect_tree();
    let files: BTreeSet<_> = worse.iter().map(|(file, _)| *file).collect_tree();
    let relations: [&dyn Fn(&QueueReport) -> bool; 3] = [
        &|queue| worse.contains(&id(queue)),
        &|queue| definitions(queue).any(|it| shared.contains(&it)),
        &|queue| files.contains(queue.location.file.as_str()),
    ];
    let related =
        relations.iter().map(|it| batch.iter().map(|candidate| candidate.queues().any(it)).collect());
    let mut related = related.filter(|it: &Vec<bool>| it.contains(&true));
    related.next().unwrap_or_else(|| vec![!worse.is_empty(); batch.len()])
}

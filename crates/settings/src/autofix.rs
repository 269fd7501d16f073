//! Applies safe fixes in rounds until none is left. Each round is checked again, and undone if a fix did not work.

use crate::analyze::Engine;
use crate::pattern::{RegexEngine, builtin_engine};
use crate::rewrite::rewrite;
use crate::{
    Analysis, Applicability, Diagnostic, Error, Fix, FixedFile, Harm, Input, Options, QueueReport, Severity,
    TextEdit,
};
use std::collections::{BTreeMap, BTreeSet};

/// A fix can bring back another's finding. The limit ends the loop if two fixes undo each other.
const MAX_APPLICATIONS: u8 = 4;

/// The result of [`apply_fixes`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Fixed {
    /// The files that changed, sorted by name.
    pub files: Vec<FixedFile>,
    /// The fixes, in the order applied. Their positions refer to the files as they were at that time.
    pub applied: Vec<Fix>,
    /// The findings that remain.
    pub analysis: Analysis,
}

/// Applies the [safe](Applicability::Safe) fixes of all reported findings above note level.
///
/// A fix is kept only if the result parses, the finding is gone, and no new deployment error appears.
///
/// # Errors
/// As for [`analyze`](crate::analyze()).
pub fn apply_fixes(inputs: &[Input], options: &Options) -> Result<Fixed, Error> {
    apply_fixes_with_regex(inputs, options, builtin_engine)
}

/// [`apply_fixes`] with the host's regex engine, like [`analyze_with_regex`](crate::analyze_with_regex).
///
/// # Errors
/// As for [`analyze`](crate::analyze()).
pub fn apply_fixes_with_regex(
    inputs: &[Input],
    options: &Options,
    regex: RegexEngine,
) -> Result<Fixed, Error> {
    let mut engine = Engine::new(options, regex)?;
    let (mut files, mut applied, mut parts) = (Contents::new(), Vec::new(), Vec::new());
    for unit in engine.units(inputs) {
        let (contents, analysis) = fix_unit(&mut engine, &unit, &mut applied);
        files.extend(contents);
        parts.push(analysis);
    }
    let files = files.into_iter().map(|(name, bytes)| FixedFile { name, bytes }).collect();
    Ok(Fixed { files, applied, analysis: engine.validate(engine.merge(inputs, parts)?)? })
}

/// The changed files, by name.
type Contents = BTreeMap<String, Vec<u8>>;

/// The files of a queue and of its finding, which differ in a shared module, and the fingerprint.
type Key = [String; 3];

#[derive(Clone, Copy, Default)]
struct Attempts {
    applied: u8,
    /// After one failure the fix is tried alone, since another may have been the cause. After two it is given up.
    failed: u8,
}

struct Candidate<'a> {
    queue: &'a QueueReport,
    diagnostic: &'a Diagnostic,
    fix: &'a Fix,
    attempts: Attempts,
}

fn key(queue: &QueueReport, diagnostic: &Diagnostic) -> Key {
    [&queue.location.file, &diagnostic.location.file, &diagnostic.fingerprint].map(String::clone)
}

fn is_automatic(diagnostic: &Diagnostic) -> bool {
    diagnostic.severity > Severity::Note
        && diagnostic.fix.as_ref().is_some_and(|it| it.applicability == Applicability::Safe)
}

fn fix_unit(engine: &mut Engine, unit: &[Input], applied: &mut Vec<Fix>) -> (Contents, Analysis) {
    let (mut contents, mut analysis) = (Contents::new(), engine.check(unit));
    let mut history: BTreeMap<Key, Attempts> = BTreeMap::new();
    let mut has_progressed = false;
    loop {
        let round = Round::plan(&analysis, &history);
        if round.fixes.is_empty() {
            if !std::mem::take(&mut has_progressed) {
                break;
            }
            // What failed may work now. A second run must not find more to fix.
            for attempts in history.values_mut() {
                attempts.failed = attempts.failed.min(1);
            }
            continue;
        }
        let current = overlay(unit, &contents);
        let changed = round.apply(&current);
        let next = engine.check(&overlay(&current, &changed));
        let failures = round.failures(&analysis, &next);
        if failures.is_empty() {
            for it in round.fixes {
                history.entry(key(it.queue, it.diagnostic)).or_default().applied += 1;
                applied.push(it.fix.clone());
            }
            contents.extend(changed);
            (analysis, has_progressed) = (next, true);
        }
        for key in failures {
            history.entry(key).or_default().failed += 1;
        }
    }
    let remaining = analysis.queues.iter_mut().flat_map(|it| &mut it.diagnostics);
    for fix in remaining.filter(|it| is_automatic(it)).filter_map(|it| it.fix.as_mut()) {
        fix.applicability = Applicability::Manual;
    }
    (contents, analysis)
}

fn overlay<'a>(inputs: &[Input<'a>], contents: &'a Contents) -> Vec<Input<'a>> {
    inputs.iter().map(|it| contents.get(it.name).map_or(*it, |bytes| Input::new(it.name, bytes))).collect()
}

/// Fixes that can be applied together.
#[derive(Default)]
struct Round<'a> {
    fixes: Vec<Candidate<'a>>,
    /// By file, sorted.
    edits: BTreeMap<&'a str, Vec<&'a TextEdit>>,
}

impl<'a> Round<'a> {
    fn plan(analysis: &'a Analysis, history: &BTreeMap<Key, Attempts>) -> Self {
        let mut candidates: Vec<_> = analysis
            .diagnostics()
            .filter(|(_, it)| is_automatic(it))
            .filter_map(|(queue, diagnostic)| {
                let attempts = history.get(&key(queue, diagnostic)).copied().unwrap_or_default();
                Some(Candidate { queue, diagnostic, fix: diagnostic.fix.as_ref()?, attempts })
            })
            .filter(|it| it.attempts.failed < 2 && it.attempts.applied < MAX_APPLICATIONS)
            .collect();
        let is_retry = candidates.iter().all(|it| it.attempts.failed > 0);
        candidates.retain(|it| is_retry || it.attempts.failed == 0);
        let (mut round, mut taken) = (Round::default(), BTreeSet::new());
        for candidate in candidates {
            // A queue's settings depend on each other, so it gets one fix per round. A retry has its directory to itself.
            let file = candidate.queue.location.file.as_str();
            let directory = file.rsplit_once(['/', '\\']).map_or("", |(it, _)| it);
            let scope = if is_retry { (directory, "") } else { (file, candidate.queue.name.as_str()) };
            if !round.conflicts_with(candidate.fix) && taken.insert(scope) {
                for change in &candidate.fix.changes {
                    round.edits.entry(&change.file).or_default().extend(&change.edits);
                }
                round.fixes.push(candidate);
            }
        }
        for edits in round.edits.values_mut() {
            edits.sort_by_key(|it| (it.location.line, it.location.column));
        }
        round
    }

    /// Adjacent edits conflict too: two insertions at one position may add the same key.
    fn conflicts_with(&self, fix: &Fix) -> bool {
        let precedes = |a: &TextEdit, b: &TextEdit| {
            (a.location.end_line, a.location.end_column) < (b.location.line, b.location.column)
        };
        fix.changes.iter().any(|change| {
            let mut planned = self.edits.get(change.file.as_str()).into_iter().flatten();
            planned.any(|a| change.edits.iter().any(|b| !precedes(a, b) && !precedes(b, a)))
        })
    }

    /// Edits refer to files by name, so inputs that share a name are left alone.
    fn apply(&self, inputs: &[Input]) -> Contents {
        let mut originals = BTreeMap::new();
        for input in inputs {
            originals.entry(input.name).and_modify(|it| *it = None).or_insert(Some(input.bytes));
        }
        let changed = self.edits.iter().filter_map(|(&name, edits)| {
            Some((name.to_owned(), rewrite((*originals.get(name)?)?, edits.iter().copied())?))
        });
        changed.collect()
    }

    fn failures(&self, before: &Analysis, after: &Analysis) -> Vec<Key> {
        let broken: BTreeSet<_> =
            after.errors.iter().filter(|it| !it.kind.is_unrelated()).map(|it| &it.file).collect();
        let (before, after) = (by_queue(before), by_queue(after));
        let has_worked = |candidate: &Candidate| {
            let queue = (candidate.queue.location.file.as_str(), candidate.queue.name.as_str());
            let (Some(before), Some(after)) = (before.get(&queue), after.get(&queue)) else { return false };
            let count = |all: &[&Diagnostic], one: &Diagnostic| {
                all.iter().filter(|it| it.fingerprint == one.fingerprint).count()
            };
            count(after, candidate.diagnostic) < count(before, candidate.diagnostic)
                && after.iter().all(|it| it.rule.harm != Harm::Refused || count(before, it) > 0)
                && candidate.fix.changes.iter().all(|it| !broken.contains(&it.file))
        };
        self.fixes.iter().filter(|it| !has_worked(it)).map(|it| key(it.queue, it.diagnostic)).collect()
    }
}

/// The findings above note level, by the file and name of their queue.
fn by_queue(analysis: &Analysis) -> BTreeMap<(&str, &str), Vec<&Diagnostic>> {
    let mut queues: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for queue in &analysis.queues {
        let findings = queue.diagnostics.iter().filter(|it| it.severity > Severity::Note);
        queues.entry((queue.location.file.as_str(), queue.name.as_str())).or_default().extend(findings);
    }
    queues
}

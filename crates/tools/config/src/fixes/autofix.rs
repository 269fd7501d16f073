//! Applies fixes in rounds until none is left, and downgrades safe fixes that fail verification on a copy of the files.

use crate::analyze::Engine;
use crate::fixes::risk;
use crate::fixes::trial::{Candidate, Contents, Failure, Key, Trial, key, overlay};
use crate::readers::pattern::{RegexEngine, builtin_engine};
use crate::{
    Analysis, Applicability, Diagnostic, Error, Fix, FixedFile, Input, Options, QueueReport, Severity,
};
use std::collections::BTreeMap;

/// How often one finding may be fixed. A fix can bring back another's finding, so this ends the loop if two undo each other.
const MAX_APPLICATIONS: u8 = 4;

/// The most trials that start from the same files. Each trial takes one fix per queue, and a queue has few fixes.
const MAX_TRIALS: usize = 4;

/// The result of [`apply_fixes`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fixed {
    /// The files that changed, sorted by name.
    pub files: Vec<FixedFile>,
    /// The fixes, in the order applied. Their positions refer to the files as they were at that time.
    pub applied: Vec<Fix>,
    /// The findings that remain.
    pub analysis: Analysis,
}

/// Applies the [safe](Applicability::Safe) fixes of all reported findings above note level, and with
/// [`Options::unsafe_fixes`] the [unsafe](Fix::is_unsafe) ones too.
///
/// A fix is kept only if the result parses, the finding is gone, no finding appears or becomes more severe, and no other queue
/// changes. With unsafe fixes, other queues may change, and the only new findings that count are deployment errors.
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
        engine.omits_previews = options.omit_applied_previews;
        let (contents, analysis) = fix_unit(&mut engine, &unit, options.unsafe_fixes, &mut applied);
        files.extend(contents);
        parts.push(analysis);
    }
    let files = files.into_iter().map(|(name, bytes)| FixedFile { name, bytes }).collect();
    Ok(Fixed { files, applied, analysis: engine.validate(engine.merge(inputs, parts)?)? })
}

/// Checks a unit and verifies its safe fixes, so that the report does not label a fix safe that `apply_fixes` would reject.
pub(crate) fn check_and_verify(engine: &mut Engine, unit: &[Input]) -> Analysis {
    let mut analysis = engine.check(unit);
    verify(engine, unit, &mut analysis);
    analysis
}

fn is_safe(diagnostic: &Diagnostic) -> bool {
    diagnostic.fix.as_ref().is_some_and(|it| it.applicability == Applicability::Safe)
}

fn verify(engine: &mut Engine, unit: &[Input], analysis: &mut Analysis) {
    let mut failures = BTreeMap::new();
    let mut pending = Candidate::all(analysis, |_, it| is_safe(it));
    for _ in 0..MAX_TRIALS {
        let trial = Trial::run(engine, unit, analysis, &mut pending, false);
        for (candidate, failure) in trial.rejected {
            failures.extend(candidate.keys().map(|key| (key, failure)));
        }
    }
    // The fixes still pending conflicted with others or ran out of checks, so they are unverified.
    failures.extend(pending.iter().flat_map(Candidate::keys).map(|key| (key, Failure::Shared)));
    analysis.snapshots = Vec::new();
    for queue in &mut analysis.queues {
        for diagnostic in queue.diagnostics.iter_mut().filter(|it| is_safe(it)) {
            let failure = failures.get(&key(&queue.location, diagnostic));
            match (failure, &mut diagnostic.fix) {
                (Some(Failure::AddsFinding), Some(fix)) => fix.mark_unsafe(risk::ADDS_FINDING),
                (Some(Failure::Shared), Some(fix)) => fix.mark_unsafe(risk::SHARED_VALUE),
                (Some(Failure::Ineffective), Some(fix)) => fix.applicability = Applicability::Manual,
                _ => {}
            }
        }
    }
}

/// Applies fixes to a unit until no trial succeeds, appending them to `applied`. Returns the changed files and their analysis.
fn fix_unit(
    engine: &mut Engine,
    unit: &[Input],
    allows_unsafe: bool,
    applied: &mut Vec<Fix>,
) -> (Contents, Analysis) {
    let (mut contents, mut analysis) = (Contents::new(), engine.check(unit));
    let mut applications: BTreeMap<Key, u8> = BTreeMap::new();
    loop {
        let current = overlay(unit, &contents);
        let mut pending = Candidate::all(&analysis, |queue, it| {
            it.severity > Severity::Note
                && (is_safe(it) || (allows_unsafe && it.fix.as_ref().is_some_and(Fix::is_unsafe)))
                && applications.get(&key(&queue.location, it)).is_none_or(|it| *it < MAX_APPLICATIONS)
        });
        let accepted = (0..MAX_TRIALS)
            .find_map(|_| Trial::run(engine, &current, &analysis, &mut pending, allows_unsafe).accepted);
        let Some(accepted) = accepted else {
            // The fixes that remain are shown, so they need their previews.
            let has_fix = |it: &QueueReport| {
                !it.adjustments.is_empty() || it.diagnostics.iter().any(|it| it.fix.is_some())
            };
            if std::mem::take(&mut engine.omits_previews) && analysis.queues.iter().any(has_fix) {
                analysis = engine.check(&current);
            }
            verify(engine, &current, &mut analysis);
            return (contents, analysis);
        };
        for candidate in &accepted.candidates {
            applied.push(candidate.fix.clone());
            for key in candidate.keys() {
                let count = applications.entry(key).or_default();
                *count = count.saturating_add(1);
            }
        }
        contents.extend(accepted.contents);
        analysis = accepted.analysis;
    }
}

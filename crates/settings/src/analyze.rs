//! The entry point: decodes the inputs, passes them to their readers, and checks every queue.

use crate::checker::Checker;
use crate::error::SyntaxError;
use crate::order::Searches;
use crate::readers::{Context, Reader, Scope, detect};
use crate::source::{SourceFile, Sources};
use crate::{Analysis, Answers, Baseline, Bounds, Error, ErrorKind, Input, unknowns};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// What to report, and what the config does not say.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ConfigOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// Answers by question ID: seconds, a number in the setting's unit, or 1 and 0 for yes and no.
    pub answers: BTreeMap<String, i64>,
    /// The longest consumer outage to survive. The default is four days.
    pub outage_seconds: Option<u32>,
    /// The longest time until someone inspects the DLQ. The default is three days.
    pub dlq_review_seconds: Option<u32>,
    /// The longest time that a function is throttled. The default is one hour.
    pub throttling_seconds: Option<u32>,
    /// The IDs of the rules to report. If it is empty, all are reported.
    pub select: Vec<String>,
    /// The IDs of the rules not to report. It takes precedence over `select`.
    pub ignore: Vec<String>,
    /// Known findings, which are counted but not reported.
    #[cfg_attr(feature = "types", ts(skip))]
    pub baseline: Option<Baseline>,
    /// The inputs that were found in a directory, rather than named by the user. Unrelated ones are skipped silently.
    pub discovered: BTreeSet<String>,
}

/// Checks every queue that the inputs define. Inputs that cannot be read are listed in [`Analysis::errors`].
///
/// # Errors
/// When no queue was read, which is never a clean result. A syntax error takes precedence over an unrelated file.
pub fn analyze(inputs: &[Input], options: &Options) -> Result<Analysis, Error> {
    let mut answers = Answers::default();
    for (id, answer) in &options.answers {
        answers.give(id, *answer);
    }
    let defaults = Bounds::default();
    let millis = |seconds: u32| i64::from(seconds) * 1000;
    let bounds = Bounds {
        unread: options.outage_seconds.map_or(defaults.unread, millis),
        look: options.dlq_review_seconds.map_or(defaults.look, millis),
        busy: options.throttling_seconds.map_or(defaults.busy, millis),
    };
    run(inputs, &answers, bounds)
}

pub(crate) fn run(inputs: &[Input], answers: &Answers, bounds: Bounds) -> Result<Analysis, Error> {
    let mut sources = Sources::default();
    let mut analysis = Analysis {
        files: inputs.iter().map(|it| it.name.to_owned()).collect(),
        queues: Vec::new(),
        warnings: Vec::new(),
        ignored: 0,
        baselined: 0,
        errors: inputs.iter().filter_map(|it| sources.add(it).err()).collect(),
    };
    let context = Context { sources: &sources, answers, bounds };
    let mut searches = Searches::default();
    let mut deferred = BTreeMap::new();
    for file in sources.files() {
        let readers = detect(file, &sources).unwrap_or_else(|error| {
            analysis.errors.push(error.in_file(file));
            Vec::new()
        });
        for reader in readers {
            if let Scope::Project { group, .. } = reader.scope {
                let (_, _, files) = deferred.entry(reader.system).or_insert((reader, group, Vec::new()));
                files.push(file);
            } else {
                check_project(reader, &[file], context, &mut searches, &mut analysis);
            }
        }
    }
    for (reader, group, files) in deferred.into_values() {
        for project in group(files) {
            check_project(reader, &project, context, &mut searches, &mut analysis);
        }
    }
    if analysis.queues.is_empty() {
        let error = analysis.errors.into_iter().min_by_key(|it| it.kind.is_unrelated());
        return Err(error.unwrap_or_else(|| Error::new(ErrorKind::Empty, "")));
    }
    for queue in &mut analysis.queues {
        queue.update_status();
    }
    analysis
        .queues
        .sort_by_cached_key(|queue| queue.diagnostics.first().map_or(usize::MAX, |it| it.rule.rank()));
    Ok(analysis)
}

fn check_project(
    reader: &Reader,
    files: &[&SourceFile],
    context: Context,
    searches: &mut Searches,
    analysis: &mut Analysis,
) {
    let Some(first_file) = files.first() else { return };
    match reader.read(files, &context) {
        Err(error) => analysis.errors.push(error),
        Ok(models) if models.is_empty() => {
            let error = SyntaxError { kind: ErrorKind::NotRecognized, at: 0 };
            analysis.errors.extend(files.iter().map(|file| error.in_file(file)));
        }
        Ok(models) => {
            let mut checker = Checker { system: reader.system, context, first_file, searches };
            let mut queues: Vec<_> = models.into_iter().map(|it| checker.report(it)).collect();
            // The instances of one `for_each` block are often identical.
            queues.dedup();
            unknowns::sample(&mut queues, reader, files, &mut checker);
            analysis.queues.append(&mut queues);
        }
    }
}

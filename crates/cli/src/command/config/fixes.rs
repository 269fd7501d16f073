//! `--fix` writes the fixed files, and `--diff` prints them as a patch.

use super::project::Project;
use super::{options, patch, paths};
use crate::command::error::INTERRUPTED;
use crate::command::{Arguments, Context, Error};
use crate::host::Stream;
use config::{Analysis, Applicability, Fix, FixedFile, Severity};
use report::{Color, Options, printable};
use std::collections::BTreeMap;
use std::io::{self, Write};

/// A line for the safe fixes and one for the unsafe fixes that this run did not try to apply.
pub(super) fn hints(analysis: &Analysis, arguments: &Arguments, context: &Context<'_>) -> String {
    let findings = analysis.diagnostics().filter(|(_, it)| it.severity > Severity::Note);
    let fixes: Vec<_> = findings.filter_map(|(_, it)| it.fix.as_ref()).collect();
    let safe = fixes.iter().filter(|it| it.applicability == Applicability::Safe).count();
    let needs_review = fixes.iter().filter(|it| it.is_unsafe()).count();
    let is_fixing = arguments.has("fix") || arguments.has("diff");
    let mut lines = String::new();
    for (key, count, was_tried) in [
        ("fixable", safe, is_fixing),
        ("unsafe_fixable", needs_review, is_fixing && arguments.has("unsafe-fixes")),
    ] {
        if count > 0 && !was_tried && !options::reads_stdin(arguments) {
            lines += &(context.message(key, &[("count", &count)]) + "\n");
        }
    }
    lines
}

/// Keeps one version of a file that was read through several links. They must agree.
pub(super) fn distinct(files: Vec<FixedFile>, context: &Context<'_>) -> Result<Vec<FixedFile>, Error> {
    let mut by_target = BTreeMap::<_, FixedFile>::new();
    for file in files {
        let target = context.host.canonicalize(&file.name).unwrap_or_else(|_| file.name.clone());
        if let Some(other) = by_target.get(&target).filter(|it| it.bytes != file.bytes) {
            return Err(Error::new("cannot_write", &file.name)
                .with("other", &other.name)
                .explained_by("same_file"));
        }
        by_target.insert(target, file);
    }
    Ok(by_target.into_values().collect())
}

/// Replaces each file atomically. One fix can span files, so a failed write restores the earlier ones.
pub(super) fn write(
    files: &[FixedFile],
    applied: &[Fix],
    project: &Project,
    context: &Context<'_>,
) -> Result<(), Error> {
    let original = |file: &FixedFile| &project.files[&file.name].source.bytes;
    let replace = |name: &str, bytes: &[u8]| {
        context.host.write_file(name, bytes).map_err(|cause| Error::io("cannot_write", name, &cause))
    };
    for file in files {
        if context.read_file(&file.name)?.bytes != *original(file) {
            return Err(Error::new("cannot_write", &file.name).explained_by("changed"));
        }
    }
    // Ctrl+C must not leave half of a fix.
    let can_stop = applied.iter().all(|fix| fix.changes.len() == 1);
    let mut count = 0;
    for file in files.iter().take_while(|_| !(can_stop && context.host.is_interrupted())) {
        if let Err(error) = replace(&file.name, &file.bytes) {
            for written in &files[..count] {
                replace(&written.name, original(written)).unwrap_or_else(|error| context.report(&error));
            }
            return Err(error);
        }
        count += 1;
    }
    for file in &files[..count] {
        context.notify("fixed", &[("path", &printable(&file.name))]);
    }
    if count < files.len() {
        return Err(Error::new(INTERRUPTED, count).with("total", files.len()));
    }
    Ok(())
}

/// A pipe gets the exact bytes, and a terminal gets text that is safe to show.
pub(super) fn print_diff(
    files: &[FixedFile],
    remaining: &Analysis,
    project: &Project,
    context: &Context<'_>,
) -> Result<(), Error> {
    context.print(|output| {
        for fixed in files {
            let file = &project.files[&fixed.name];
            // Git does not patch through a link.
            let target = context.host.canonicalize(&fixed.name).unwrap_or_default();
            let path = paths::below(&project.working_directory, &target).unwrap_or(&fixed.name);
            if context.host.is_terminal(Stream::Stdout) {
                let [old, new] = [&file.source.bytes, &fixed.bytes].map(|it| scanner::decode(it).text);
                show(&patch::unified(path, old.as_bytes(), new.as_bytes()), context.options, output)?;
            } else {
                output.write_all(&patch::unified(path, &file.source.bytes, &fixed.bytes))?;
            }
        }
        Ok(())
    })?;
    let count = remaining.diagnostics().filter(|(_, it)| it.severity > Severity::Note).count();
    context.notify("diff_summary", &[("files", &files.len()), ("count", &count)]);
    Ok(())
}

fn show(patch: &[u8], options: Options, output: &mut dyn Write) -> io::Result<()> {
    for line in String::from_utf8_lossy(patch).lines() {
        let color = match line.chars().next() {
            Some('-') => Color::Red,
            Some('+') => Color::Green,
            _ => Color::Dim,
        };
        writeln!(output, "{}", options.paint(color, &options.display(&line.replace('\t', "    "))))?;
    }
    Ok(())
}

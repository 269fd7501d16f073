//! `dlq-lab triage`: decides which dead letters can be redriven.

use super::context::Source;
use super::plan_directory::PlanDirectory;
use super::{Arguments, Context, Error, Status, Subcommand, flag};
use crate::host::Stream;
use report::triage::plan;
use report::{Catalog, Format};
use std::collections::BTreeSet;
use triage::{Analysis, Input, Join, Ledger, Options, Terms, WANTED_AFTER_EXPIRY};

/// The limit for all exports of one run. An analysis needs a few times as much memory, and wasm has 4 GiB.
const MAX_EXPORT_BYTES: usize = 1 << 30;

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "triage",
    messages: Catalog::new(
        include_str!("../../messages/triage.en.json"),
        include_str!("../../messages/triage.th.json"),
    ),
    formats: &[Format::Text, Format::Json, Format::Csv, Format::Markdown],
    flags,
    run,
};

fn flags() -> Vec<clap::Arg> {
    vec![
        flag::value("operation", "PATH").help_heading("policy"),
        flag::value("ttl", "TIME").help_heading("policy"),
        flag::value("budget", "NUMBER").help_heading("policy"),
        flag::value("supports", "SCHEMA").help_heading("policy"),
        flag::value("retention", "TIME").help_heading("policy"),
        flag::value("dedupe", "TIME").help_heading("policy"),
        flag::value("ledger", "FILE").help_heading("policy"),
        flag::value("now", "TIMESTAMP").help_heading("policy"),
        flag::value("who", "NAME").help_heading("statements"),
        flag::value("source", "TEXT").help_heading("statements"),
        flag::yes_no("dead").help_heading("statements"),
        flag::yes_no("approved").help_heading("statements"),
        flag::yes_no("fixed").help_heading("statements"),
        flag::yes_no("schema-supported").help_heading("statements"),
        flag::yes_no("effect-known").help_heading("statements"),
        flag::value("redrives", "NUMBER").help_heading("statements"),
        flag::value("created", "TIMESTAMP|PATH").help_heading("statements"),
        flag::yes_no(WANTED_AFTER_EXPIRY).help_heading("statements"),
        flag::yes_no("unedited").help_heading("statements"),
        flag::value("original", "HASH").help_heading("statements"),
        flag::value("encoding", "text|base64").help_heading("statements"),
        flag::yes_no("independent-queues").help_heading("statements"),
        flag::yes_no("idempotent-consumer").help_heading("statements"),
        flag::value("expect-unmatched", "FILE|PATH").help_heading("statements"),
        flag::value("terms", "FILE").help_heading("input"),
        flag::value("join", "FILE").help_heading("input"),
        flag::value("id-column", "PATH").help_heading("input"),
        flag::value("message", "NUMBER").help_heading("input"),
        flag::value("system", "CODE").help_heading("input"),
        flag::value("by", "PATH").help_heading("output"),
        flag::value("plan", "DIR").conflicts_with_all(["script", "command", "body"]).help_heading("output"),
        flag::switch("script").help_heading("output"),
        flag::switch("command").help_heading("output"),
        flag::switch("body").help_heading("output"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    if arguments.has("script") {
        context.print(|output| output.write_all(plan::SCRIPT.as_bytes()))?;
        return Ok(Status::Success);
    }
    let (options, evidence) = options(arguments, context)?;
    let directory = options.terms.get("plan").map(|path| PlanDirectory::new(path, context)).transpose()?;
    let sources = context.read_inputs_within(arguments, MAX_EXPORT_BYTES)?;
    let inputs: Vec<_> = sources.iter().map(Source::input).collect();
    let mut progress =
        |count| context.host.progress(Some(&context.message("progress.messages", &[("count", &count)])));
    let analysis = triage::analyze_with_progress(&inputs, &options, &mut progress)
        .map_err(|error| diagnostic(&error, sources.iter().chain(&evidence), context))?;

    let next_steps = directory.map(|directory| directory.save(&analysis, context)).transpose()?;
    for line in print(&analysis, arguments, context)? {
        context.eprint(&(line + "\n"));
    }
    let can_redrive = analysis.rows()[analysis.selection()].iter().any(|row| row.stopped().is_none());
    if let Some(next_steps) = next_steps {
        context.eprint(&format!("\n{next_steps}\n"));
    } else if can_redrive && analysis.selection().len() > 1 && context.host.is_terminal(Stream::Stdout) {
        context.eprint(&format!("\n{}\n", context.message("plan.hint", &[])));
    }
    Ok(Status::findings_if(if arguments.has("body") { !can_redrive } else { analysis.has_holds() }))
}

/// Prints the requested output, and returns the lines that it has no place for.
fn print(
    analysis: &Analysis<'_>,
    arguments: &Arguments,
    context: &Context<'_>,
) -> Result<Vec<String>, Error> {
    let options = &context.options;
    let bytes = if arguments.has("body") {
        report::triage::body(analysis, options.language)
    } else if arguments.has("command") {
        report::triage::command(analysis, options.language).map(String::into_bytes)
    } else {
        let format = arguments.format();
        context.print(|output| report::triage::write(analysis, format, options, output))?;
        return Ok(if format == Format::Csv {
            report::triage::remarks(analysis, options)
        } else {
            Vec::new()
        });
    };
    let bytes = bytes.map_err(|error| translated(error.code(), &error.to_string()))?;
    context.print(|output| output.write_all(&bytes))?;
    Ok(report::triage::diagnostics(analysis, options))
}

/// The terms file overridden by the flags, with the evidence, the ledger and the current time; and the evidence files.
fn options(arguments: &mut Arguments, context: &Context<'_>) -> Result<(Options, Vec<Source>), Error> {
    let file = arguments.get("terms").map(|path| context.read_file(path)).transpose()?;
    let invalid = |error| diagnostic(&error, file.as_slice(), context);
    let mut options = Options::default();
    options.now = Some(context.host.now());
    if let Some(file) = &file {
        options.terms = Terms::parse(file.input()).map_err(invalid)?;
    }
    // A terms file may also choose the output.
    let output = ["json", "csv", "markdown", "command", "body"].into_iter();
    arguments.add_defaults(
        output.filter_map(|name| Some((name.into(), options.terms.get(name)?.into()))).collect(),
    )?;
    arguments.add_defaults(
        options.terms.values("join").iter().map(|path| ("join".into(), path.clone())).collect(),
    )?;
    let evidence = read_evidence(arguments, context, &mut options)?;
    // Using only the last ledger would forget the redrives in the others.
    if arguments.all("ledger").collect::<BTreeSet<_>>().len() > 1 {
        return Err(Error::new("bad_option", "--ledger").explained_by("one_ledger"));
    }
    for flag in flags() {
        let name = flag.get_id().as_str();
        let value = match arguments.get(name) {
            None => continue,
            Some(_) if matches!(name, "supports" | "by" | "expect-unmatched" | "id-column") => {
                &arguments.all(name).collect::<Vec<_>>().join(",")
            }
            Some(value) => value,
        };
        options.terms.set(name, value).map_err(invalid)?;
        if value == "no" {
            options.denied.push(name.to_owned());
        }
    }
    // The file may state the same thing under its other name.
    if arguments.get("effect-known") == Some("no") {
        options.terms.remove(if options.terms.get("effect") == Some("happened") {
            "effect-known"
        } else {
            "effect"
        });
    }
    // Fail before waiting for standard input.
    options.validate().map_err(|error| diagnostic(&error, file.iter().chain(&evidence), context))?;
    if let Some(path) = options.terms.get("ledger") {
        let file = context.read_file(path)?;
        options.ledger =
            Some(Ledger::parse(file.input()).map_err(|error| diagnostic(&error, &[file], context))?);
    }
    Ok((options, evidence))
}

/// Adds the files of `--join` to the options, and returns them.
pub(super) fn read_evidence(
    arguments: &Arguments,
    context: &Context<'_>,
    options: &mut Options,
) -> Result<Vec<Source>, Error> {
    let (mut seen, mut evidence) = (BTreeSet::new(), Vec::new());
    for path in arguments.all("join").filter(|path| seen.insert(*path)) {
        let file = context.read_file(path)?;
        options.joins.push(Join::parse(file.input()).map_err(|error| diagnostic(&error, [&file], context))?);
        evidence.push(file);
    }
    Ok(evidence)
}

/// An error with its location, and an excerpt if the file is among `sources`.
pub(super) fn diagnostic<'a>(
    error: &triage::Error,
    sources: impl IntoIterator<Item = &'a Source>,
    context: &Context<'_>,
) -> Error {
    let diagnostic = translated(error.code(), &report::triage::error(error, context.options.language));
    let Some(file) = error.file() else { return diagnostic };
    let source = sources.into_iter().find(|source| source.name == file);
    diagnostic.at(source.map_or(Input::new(file, b""), Source::input), error.line(), None)
}

/// An error whose sentence comes from the `report` crate.
fn translated(code: &'static str, sentence: &str) -> Error {
    Error::new(code, sentence).explained_by("refused")
}

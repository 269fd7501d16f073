//! `dlq-lab triage`: decides which dead letters can be redriven.

use super::context::Source;
use super::{Arguments, Context, Error, Status, Subcommand, flag};
use intake::{Ledger, Options, Terms};
use report::triage::{self, Unavailable};
use report::{Catalog, Format};

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "triage",
    aliases: &["letters"],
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
        flag::value("created", "TIMESTAMP").help_heading("statements"),
        flag::value("original", "HASH").help_heading("statements"),
        flag::value("encoding", "text|base64").help_heading("statements"),
        flag::value("terms", "FILE").help_heading("input"),
        flag::value("message", "NUMBER").alias("letter").help_heading("input"),
        flag::value("system", "CODE").help_heading("input"),
        flag::switch("command").help_heading("output"),
        flag::switch("body").help_heading("output"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let options = options(arguments, context)?;
    let sources = context.read_inputs(arguments)?;
    let inputs: Vec<_> = sources.iter().map(Source::input).collect();
    let mut progress =
        |count| context.host.progress(Some(&context.message("progress.messages", &[("count", &count)])));
    let analysis = intake::analyze_with_progress(&inputs, &options, &mut progress)
        .map_err(|error| diagnostic(&error, &sources, context))?;

    let language = context.options.language;
    let unavailable = |error: Unavailable| translated(error.code(), &error.to_string());
    if arguments.has("body") {
        let body = triage::body(&analysis, language).map_err(unavailable)?;
        context.print(|output| output.write_all(&body))?;
        return Ok(Status::findings_if(analysis.rows()[analysis.selection().start].stopped().is_some()));
    }
    if arguments.has("command") {
        let command = triage::command(&analysis, language).map_err(unavailable)?;
        context.print(|output| output.write_all(command.as_bytes()))?;
    } else {
        context.print(|output| triage::write(&analysis, arguments.format(), &context.options, output))?;
    }
    // These outputs have no place for the ledger summary.
    if (arguments.has("command") || arguments.format() == Format::Csv)
        && let Some(summary) = triage::ledger_summary(&analysis, language)
    {
        context.eprint(&(summary + "\n"));
    }
    Ok(Status::findings_if(analysis.has_holds()))
}

/// The terms file overridden by the flags, with the ledger and the current time.
fn options(arguments: &mut Arguments, context: &Context<'_>) -> Result<Options, Error> {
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
    for flag in flags() {
        let name = flag.get_id().as_str();
        let value = match arguments.get(name) {
            None => continue,
            Some(_) if name == "supports" => &arguments.all(name).collect::<Vec<_>>().join(","),
            Some(value) => value,
        };
        options.terms.set(name, value).map_err(invalid)?;
    }
    // Fail before waiting for standard input.
    options.validate().map_err(invalid)?;
    if let Some(path) = options.terms.get("ledger") {
        let file = context.read_file(path)?;
        options.ledger =
            Some(Ledger::parse(file.input()).map_err(|error| diagnostic(&error, &[file], context))?);
    }
    Ok(options)
}

/// An error with an excerpt of the source that it names.
fn diagnostic(error: &intake::Error, sources: &[Source], context: &Context<'_>) -> Error {
    let diagnostic = translated(error.code(), &triage::error(error, context.options.language));
    match sources.iter().find(|source| error.file() == Some(&source.name)) {
        Some(source) => diagnostic.at(source.input(), error.line(), None),
        None => diagnostic,
    }
}

/// An error whose sentence comes from the `report` crate.
fn translated(code: &'static str, sentence: &str) -> Error {
    Error::new(code, sentence).explained_by("refused")
}

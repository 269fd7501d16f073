//! `dlq-lab config`: the queue config checker.

use super::context::Source;
use super::time::duration;
use super::{Arguments, Context, Error, Status, Subcommand, flag};
use report::Format;
use settings::{Input, Options, Severity, analyze};

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "config",
    aliases: &["settings"],
    messages: report::Catalog::new(
        include_str!("../../messages/config.en.json"),
        include_str!("../../messages/config.th.json"),
    ),
    formats: &[Format::Text, Format::Json, Format::Csv, Format::Markdown, Format::Sarif],
    flags,
    run,
};

fn flags() -> Vec<clap::Arg> {
    vec![
        flag::value("answer", "ID=VALUE").help_heading("assumptions"),
        flag::value("unread", "TIME").help_heading("assumptions"),
        flag::value("look", "TIME").help_heading("assumptions"),
        flag::value("busy", "TIME").help_heading("assumptions"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let options = options(arguments)?;
    let sources = context.read_inputs(arguments)?;
    let inputs: Vec<_> = sources.iter().map(Source::input).collect();
    let analysis = analyze(&inputs, &options).map_err(|error| input_error(&error, &inputs, context))?;
    context.print(|output| report::config::write(&analysis, arguments.format(), &context.options, output))?;

    // A file that may define a queue and was not checked fails the run.
    let errors = analysis.errors.iter().filter(|it| !it.kind.is_unrelated());
    let mut errors = errors.map(|it| input_error(it, &inputs, context));
    if let Some(last) = errors.next_back() {
        errors.for_each(|it| context.report(&it));
        return Err(last);
    }
    Ok(Status::findings_if(analysis.diagnostics().any(|(_, it)| it.severity > Severity::Note)))
}

fn options(arguments: &Arguments) -> Result<Options, Error> {
    let mut options = Options::default();
    for text in arguments.all("answer") {
        let (id, value) = answer(text).ok_or_else(|| Error::new("bad_answer", text))?;
        options.answers.insert(id.to_owned(), value);
    }
    options.outage_seconds = arguments.parse("unread", "not_a_duration", duration)?;
    options.dlq_review_seconds = arguments.parse("look", "not_a_duration", duration)?;
    options.throttling_seconds = arguments.parse("busy", "not_a_duration", duration)?;
    Ok(options)
}

/// Parses `ID=yes`, `ID=no`, `ID=900` or `ID=15m`.
fn answer(text: &str) -> Option<(&str, i64)> {
    let (id, value) = text.rsplit_once('=')?;
    let value = match value {
        "yes" => 1,
        "no" => 0,
        _ => value.parse().ok().or_else(|| duration(value).map(i64::from))?,
    };
    Some((id, value))
}

fn input_error(cause: &settings::Error, inputs: &[Input<'_>], context: &Context<'_>) -> Error {
    let message = report::config::error_message(cause.kind, context.options.language);
    let error = Error::new("refused", format!("{message} ({})", cause.code()));
    let line = (!cause.source_line.is_empty()).then_some(cause.line);
    match inputs.iter().find(|it| it.name == cause.file) {
        Some(input) => error.at(*input, line, cause.kind.is_syntax().then_some(cause.column)),
        None => error,
    }
}

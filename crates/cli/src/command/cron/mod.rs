//! `dlq-lab cron`: converts the flags for [`cron::analyze`] and prints its report.

mod chart;
mod content;
mod inputs;
mod kustomize;
mod mentions;

use super::context::Source;
use super::{Arguments, Context, Error, Status, Subcommand, flag, time};
use crate::host::Stream;
use cron::{Analysis, Input, JobOptions, Options, Refusal, System};
use inputs::Inputs;
use report::{Catalog, Format, printable};

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "cron",
    messages: Catalog::new(
        include_str!("../../../messages/cron.en.json"),
        include_str!("../../../messages/cron.th.json"),
    ),
    formats: &[Format::Text, Format::Json, Format::Csv, Format::Markdown, Format::Sarif],
    flags,
    run,
};

/// The host's name for its own time zone.
const LOCAL_ZONE: &str = "";

fn flags() -> Vec<clap::Arg> {
    let systems: Vec<_> = System::SUPPORTED.iter().map(|system| system.id()).collect();
    vec![
        flag::value("system", "NAME").value_parser(systems).help_heading("schedule"),
        flag::value("exclude", "PATTERN").help_heading("schedule"),
        flag::switch("strict").help_heading("schedule"),
        flag::switch("user").help_heading("schedule"),
        flag::switch("debian").help_heading("schedule"),
        flag::switch("cronie").help_heading("schedule"),
        flag::switch("typed").help_heading("schedule"),
        flag::value("zone", "NAME").help_heading("schedule"),
        flag::value("week", "DATE").help_heading("schedule"),
        flag::value("now", "TIME").help_heading("schedule"),
        flag::value("takes", "JOB=MINUTES").help_heading("load"),
        flag::value("weight", "JOB=NUMBER").help_heading("load"),
        flag::value("after", "JOB=OTHER").help_heading("load"),
        flag::value("bound", "NUMBER").help_heading("load"),
        flag::switch("spread").help_heading("spread"),
        flag::value("max-shift", "MINUTES").help_heading("spread"),
        flag::value("pinned", "JOB").help_heading("spread"),
        flag::switch("reorder").help_heading("spread"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let mut options = options(arguments, context)?;
    let Inputs { sources, unread, mut project, mut charts, .. } = Inputs::read(arguments, context)?;
    project.is_strict = arguments.has("strict");
    // The analyzer sees only the names, which lack `cron.d` when that is the working directory.
    options.has_user |= context.host.canonicalize(".").is_ok_and(|it| it.ends_with("/cron.d"))
        && sources.iter().all(|it| !it.name.is_empty() && !it.name.trim_start_matches("./").contains('/'));
    options.unread_files = unread;
    let chart_of = |it: &Source| Some((it.name.clone(), charts.of_values(&it.name, context)?));
    project.charts = sources.iter().filter_map(chart_of).collect();
    project.charts.extend(charts.by_template());
    options.project = project;
    let inputs: Vec<_> = sources.iter().map(Source::input).collect();
    // A host that has no local zone runs on UTC.
    let zones = |name: &str, from, to| {
        context.host.zone_offsets(name, from, to).or_else(|| (name == LOCAL_ZONE).then(|| vec![(from, 0)]))
    };
    let analysis =
        cron::analyze(&inputs, &options, &zones).map_err(|error| convert(&error, &inputs, context))?;
    print(&analysis, arguments.format(), context)?;
    Ok(Status::findings_if(!analysis.outcome().failures.is_empty()))
}

fn options(arguments: &Arguments, context: &Context<'_>) -> Result<Options, Error> {
    let now = arguments.parse("now", "not_a_moment", time::moment)?.unwrap_or_else(|| context.host.now());
    let mut options = Options::default();
    options.now = now.div_euclid(1_000_000);
    options.zone = Some(arguments.get("zone").unwrap_or(LOCAL_ZONE).to_owned());
    options.week = arguments.get("week").map(str::to_owned);
    options.system = arguments.get("system").map(str::to_owned);
    options.has_user = arguments.has("user");
    options.debian = arguments.has("debian");
    options.cronie = arguments.has("cronie");
    options.typed = arguments.has("typed");
    options.max_load = arguments.number("bound", 0..=u32::MAX)?;
    options.max_shift = arguments.number("max-shift", 0..=u32::MAX)?;
    options.spread = arguments.has("spread");
    options.reorder = arguments.has("reorder");
    for (flag, code) in [("takes", "bad_takes"), ("weight", "bad_weight"), ("after", "bad_after")] {
        for pair in arguments.all(flag) {
            options.jobs.push(job_setting(flag, pair).ok_or_else(|| Error::new(code, pair))?);
        }
    }
    for name in arguments.all("pinned") {
        let mut job = JobOptions::new(name);
        job.pinned = true;
        options.jobs.push(job);
    }
    Ok(options)
}

/// Parses the `JOB=VALUE` of a flag.
fn job_setting(flag: &str, pair: &str) -> Option<JobOptions> {
    let (name, value) = pair.rsplit_once('=')?;
    let mut job = JobOptions::new(name);
    match flag {
        "takes" => job.minutes = Some(value.parse().ok()?),
        "weight" => job.weight = Some(value.parse().ok()?),
        _ => job.after.push(value.to_owned()),
    }
    Some(job)
}

fn convert(error: &cron::Error, inputs: &[Input<'_>], context: &Context<'_>) -> Error {
    let sentence = report::cron::error(error, context.options.language);
    let sentence = context.options.redacted(&sentence).into_owned();
    let converted = match error.refusal() {
        Refusal::UnknownZone => Error::new("no_such_zone", sentence).explained_by("refused"),
        Refusal::InvalidDate => Error::new("not_a_day", sentence).explained_by("refused"),
        other => Error::new("refused", format!("{sentence} ({})", other.code())),
    };
    let name = error.file().or(error.line().map(|_| ""));
    match inputs.iter().find(|input| Some(input.name) == name) {
        Some(input) => converted.at(*input, error.line(), None),
        None => converted,
    }
}

fn print(analysis: &Analysis, format: Format, context: &Context<'_>) -> Result<(), Error> {
    // With one input, standard output has only the rewritten file, so that it can be installed.
    let rewritten = match analysis.proposal.as_ref().map(|proposal| &proposal.files[..]) {
        Some([file]) if format == Format::Text => Some(file),
        _ => None,
    };
    let has_remarks = analysis.files.iter().any(|file| !file.diagnostics.is_empty())
        || !analysis.unread_files.is_empty()
        || analysis.has_problems();
    if rewritten.is_some() || (format == Format::Csv && has_remarks) {
        let (mut options, mut text) = (context.options, Vec::new());
        options.color = false;
        report::cron::write_changes(analysis, &options, &mut text)
            .map_err(|error| Error::io("cannot_write", "<stderr>", &error))?;
        context.eprint(&String::from_utf8_lossy(&text));
    }
    match rewritten {
        Some(file) if context.host.is_terminal(Stream::Stdout) => context.print(|out| {
            String::from_utf8_lossy(file).lines().try_for_each(|line| {
                writeln!(out, "{}", line.split('\t').map(printable).collect::<Vec<_>>().join("\t"))
            })
        }),
        Some(file) => context.print(|out| out.write_all(file)),
        None => context.print(|out| report::cron::write(analysis, format, &context.options, out)),
    }
}

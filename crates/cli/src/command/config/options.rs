//! The config checker's flags, and their conversion to the engine's options.

use super::config_file::ConfigFile;
use crate::command::time::duration;
use crate::command::{Arguments, Error, flag};
use config::{Options, Rule, Severity};
use report::Format;

/// The largest edit distance at which a rule is suggested.
pub(super) const MAX_TYPOS: usize = 3;

pub(super) fn flags() -> Vec<clap::Arg> {
    vec![
        flag::value("select", "RULES").help_heading("rules"),
        flag::value("ignore", "RULES").help_heading("rules"),
        flag::value("explain", "RULE").help_heading("rules"),
        flag::switch("fix").help_heading("fixes"),
        flag::switch("unsafe-fixes").help_heading("fixes"),
        flag::switch("diff").help_heading("fixes"),
        flag::value("config", "FILE").help_heading("project"),
        flag::switch("isolated").help_heading("project"),
        flag::value("exclude", "PATTERN").help_heading("project"),
        flag::value("fail-on", "SEVERITY").value_parser(["note", "warning", "error"]).help_heading("ci"),
        flag::switch("strict").help_heading("ci"),
        flag::value("baseline", "FILE").help_heading("ci"),
        flag::value("write-baseline", "FILE").help_heading("ci"),
        flag::value("answer", "ID=VALUE").help_heading("assumptions"),
        flag::value("unread", "TIME").help_heading("assumptions"),
        flag::value("look", "TIME").help_heading("assumptions"),
        flag::value("busy", "TIME").help_heading("assumptions"),
        flag::switch("verbose").short('v').help_heading("output"),
    ]
}

pub(super) fn check_combinations(arguments: &Arguments) -> Result<(), Error> {
    let conflict = |flag: &str, other: &str| {
        Err(Error::new("bad_option", flag).with("other", other).explained_by("conflict"))
    };
    let modes: Vec<_> =
        ["fix", "diff", "write-baseline"].into_iter().filter(|it| arguments.has(it)).collect();
    match modes[..] {
        [first, second, ..] => conflict(first, second),
        [mode @ ("diff" | "write-baseline")] if arguments.format() != Format::Text => {
            conflict(mode, "format")
        }
        [mode @ ("fix" | "diff")] if reads_stdin(arguments) => Err(Error::new("needs_path", mode)),
        _ if arguments.has("config") && arguments.has("isolated") => conflict("config", "isolated"),
        _ => Ok(()),
    }
}

pub(super) fn reads_stdin(arguments: &Arguments) -> bool {
    arguments.files().next().is_none() || arguments.files().any(|it| it == "-")
}

pub(super) fn parse(arguments: &Arguments, file: &ConfigFile) -> Result<Options, Error> {
    let rules = |flag| -> Result<Vec<String>, Error> {
        arguments
            .all(flag)
            .flat_map(|it| it.split(','))
            .map(|id| Ok(rule(id.trim())?.id.to_owned()))
            .collect()
    };
    let mut options = Options::default();
    options.select = rules("select")?;
    options.ignore = rules("ignore")?;
    options.ignore.extend_from_slice(&file.ignore);
    options.answers.clone_from(&file.answers);
    for text in arguments.all("answer") {
        let (id, value) = answer(text).ok_or_else(|| Error::new("bad_answer", text))?;
        options.answers.insert(id.to_owned(), value);
    }
    options.outage_seconds = arguments.parse("unread", "not_a_duration", duration)?;
    options.dlq_review_seconds = arguments.parse("look", "not_a_duration", duration)?;
    options.throttling_seconds = arguments.parse("busy", "not_a_duration", duration)?;
    options.unsafe_fixes = arguments.has("unsafe-fixes");
    Ok(options)
}

/// The lowest severity that fails the run.
pub(super) fn fail_on(arguments: &Arguments) -> Severity {
    match arguments.get("fail-on") {
        Some("note") => Severity::Note,
        Some("error") => Severity::Error,
        _ => Severity::Warning,
    }
}

pub(super) fn rule(id: &str) -> Result<&'static Rule, Error> {
    Rule::find(id).ok_or_else(|| {
        let lowercase = id.to_lowercase();
        let closest = Rule::all().iter().map(|it| (strsim::levenshtein(it.id, &lowercase), it.id)).min();
        let suggestion = closest.filter(|(typos, _)| *typos <= MAX_TYPOS).map(|(_, id)| id.to_owned());
        Error::new("no_such_rule", id).suggest(suggestion)
    })
}

/// Parses `ID=VALUE`.
pub(super) fn answer(text: &str) -> Option<(&str, i64)> {
    let (id, value) = text.rsplit_once('=')?;
    Some((id, answer_value(value)?))
}

/// Parses `yes`, `no`, `900` or `15m`.
pub(super) fn answer_value(text: &str) -> Option<i64> {
    match text {
        "yes" | "true" => Some(1),
        "no" | "false" => Some(0),
        _ => text.parse().ok().or_else(|| duration(text).map(i64::from)),
    }
}

//! Decides whether a file in a directory is a schedule to analyze, one to name as not checked, or unrelated.

use super::chart::Charts;
use super::mentions::{DECLARATIONS, code_lines, mentions_schedule};
use crate::command::Context;
use crate::command::context::MIB;
use crate::host::FileKind;
use config::has_template_extension;
use cron::{File, Input, Options, Severity, System, declares_schedule, has_expression};
use std::io::{self, ErrorKind};

/// The limit for one file in a directory. It is above the analyzer's own, so that a schedule in a larger file is noticed.
const MAX_FILE_BYTES: usize = 32 * MIB;

/// Documents, data and generated files. A schedule in one of them does not run.
const INERT_EXTENSIONS: &str = "md mdx markdown rst adoc asciidoc org textile tex pod man html htm css scss svg po csv tsv log lock map snap \
    jsonl ndjson patch diff png jpg jpeg gif webp ico pdf woff woff2 ttf zip gz jar";

/// What a file in a directory is.
pub(super) enum Content {
    Schedule(Vec<u8>),
    /// It has text that resembles a schedule, in a place that no reader knows.
    Unsupported,
    /// It may declare a schedule, but exceeds a limit of the analyzer.
    TooLarge {
        is_certain: bool,
    },
    Link,
    Unrelated,
}

/// What a file's path says about its format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// A crontab, a systemd timer or a timer's drop-in.
    Schedule,
    /// A template, a workflow or source code, which may define a schedule.
    Structured,
    /// Text, which may be a crontab.
    Text,
    /// Anything else, which no reader takes. It is searched only to name it.
    Unread,
}

fn is_code(name: &str) -> bool {
    const EXTENSIONS: &str = "sh bash zsh ksh ps1 py rb rake php pl pm lua js mjs cjs jsx ts mts cts tsx vue svelte \
        go rs cs fs vb c cc cpp h kts scala clj swift dart ex exs erl m4";
    name.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.split(' ').any(|it| it == extension))
}

pub(super) fn kind_of(path: &str) -> Option<Kind> {
    let mut parts = path.rsplit('/');
    let (name, directory) = (parts.next()?, parts.next().unwrap_or_default());
    let extension = name.rsplit_once('.').map_or("", |it| it.1);
    let is_crontab = name == "crontab" || matches!(directory, "cron.d" | "crontabs");
    match extension {
        _ if name.to_ascii_lowercase().starts_with("readme")
            && matches!(extension, "" | "txt" | "cron" | "crontab") =>
        {
            None
        }
        "cron" | "crontab" | "timer" => Some(Kind::Schedule),
        "conf" if directory.ends_with(".timer.d") => Some(Kind::Schedule),
        "" if is_crontab => Some(Kind::Schedule),
        "yml" | "yaml" | "json" | "template" | "tf" | "tofu" | "java" | "kt" | "groovy" => {
            Some(Kind::Structured)
        }
        _ if name.starts_with("Jenkinsfile") => Some(Kind::Structured),
        "" | "txt" | "conf" | "tab" => Some(Kind::Text),
        _ if is_code(name) => Some(Kind::Unread),
        _ if INERT_EXTENSIONS.split_whitespace().any(|it| it.eq_ignore_ascii_case(extension)) => None,
        _ if name.starts_with("crontab.") => Some(Kind::Text),
        _ => Some(Kind::Unread),
    }
}

pub(super) fn load(
    name: &str,
    absolute: &str,
    file_kind: FileKind,
    charts: &mut Charts,
    context: &Context<'_>,
) -> io::Result<Content> {
    let Some(kind) = kind_of(absolute) else { return Ok(Content::Unrelated) };
    match file_kind {
        FileKind::File => {}
        FileKind::Symlink if kind == Kind::Schedule => return Ok(Content::Link),
        _ => return Ok(Content::Unrelated),
    }
    // A large file of an unknown type is data.
    let is_source = is_code(name) || has_template_extension(name);
    let limit = if kind == Kind::Unread && !is_source { MIB } else { MAX_FILE_BYTES };
    match context.host.read(Some(name), limit) {
        Ok(bytes) => Ok(classify(name, kind, bytes, charts, context)),
        Err(cause) if cause.kind() == ErrorKind::FileTooLarge => Ok(match kind {
            // A text file of this size is a program or data.
            Kind::Text | Kind::Unread if !is_source => Content::Unrelated,
            _ => Content::TooLarge { is_certain: kind == Kind::Schedule },
        }),
        Err(cause) => Err(cause),
    }
}

/// Whether a file that was read as a crontab is rather a script or instructions that quote one.
fn only_quotes_crontab(file: &File, kind: Kind) -> bool {
    let name = file.name.to_ascii_lowercase();
    let is_document = name.ends_with(".txt") || name.split('/').any(|it| matches!(it, "doc" | "docs"));
    let is_named_crontab = kind == Kind::Schedule
        || (name.rsplit('/').next().is_some_and(|it| it.contains("cron")) && !is_document);
    let lines: Vec<_> = file.text.lines().collect();
    // A job with a typo still has a wildcard after its first word, and a wrapped command starts with an operator.
    let is_other_text = |line: &&str| {
        !line.trim_start().starts_with(['@', '&', '|', '>'])
            && !line.contains(" * *")
            && !has_expression(line)
            && !line
                .split_whitespace()
                .take(2)
                .all(|word| word.starts_with(|it: char| it.is_ascii_digit() || it == '*'))
    };
    let mut errors = file
        .diagnostics
        .iter()
        .filter(|it| it.arguments.get("field").is_some_and(|it| it == "minute" || it == "hour"));
    (!is_named_crontab || file.text.starts_with("#!"))
        && errors.any(|it| lines.get((it.line as usize).saturating_sub(1)).is_some_and(is_other_text))
}

fn classify(name: &str, kind: Kind, bytes: Vec<u8>, charts: &mut Charts, context: &Context<'_>) -> Content {
    let decoded = scanner::decode(&bytes);
    // Its ASCII shows whether the file has a schedule. If so, the analyzer refuses it and says how to save it.
    if decoded.is_utf16_without_bom() {
        return match classify(name, kind, decoded.text.replace('\0', "").into(), charts, context) {
            Content::Schedule(_) => Content::Schedule(bytes),
            other => other,
        };
    }
    let text = decoded.text;
    // The CDK's construct tree only repeats the schedules of the templates beside it.
    if text.contains('\0')
        || (name.ends_with("tree.json") && text.contains("\"aws:cdk:cloudformation:type\""))
    {
        return Content::Unrelated;
    }
    let has = |words: &[&str]| code_lines(&text).any(|line| words.iter().any(|it| line.contains(it)));
    let unread = || if mentions_schedule(name, &text) { Content::Unsupported } else { Content::Unrelated };
    let chart = charts.of_values(name, context);
    let is_for_cron_jobs = chart.as_ref().is_some_and(|it| it.has_cron_jobs());
    let is_candidate = match kind {
        Kind::Structured if is_for_cron_jobs => true,
        Kind::Schedule => !text.trim().is_empty(),
        Kind::Structured => has(&["cron", "Cron", "schedul", "Schedul", "pollSCM"]),
        Kind::Text => name.contains("cron") || has(&[" * ", "\t*\t"]),
        Kind::Unread => false,
    };
    if !is_candidate {
        return unread();
    }
    let is_declared = kind == Kind::Schedule || (kind == Kind::Structured && has(&DECLARATIONS));
    let mut options = Options::default();
    options.project.charts.extend(chart.map(|it| (name.to_owned(), it)));
    let Ok(analysis) = cron::analyze(&[Input::new(name, &bytes)], &options, &|_, _, _| None) else {
        let is_certain = kind == Kind::Schedule || declares_schedule(&text);
        let may_have_schedule = is_declared || has(&["schedule: ", "Schedule: "]) && has(&[" * *"]);
        return if may_have_schedule { Content::TooLarge { is_certain } } else { unread() };
    };
    let file = &analysis.files[0];
    let has_code = |code: &str| file.diagnostics.iter().any(|it| it.code == code);
    let is_broken =
        file.diagnostics.iter().any(|it| it.severity == Severity::Error && it.code != "unrecognized_format");
    let is_template = || has_code("template") || has_code("template_line") || has(&["{{", "{%", "<%"]);
    let is_yaml = name.rsplit_once('.').is_some_and(|(_, extension)| matches!(extension, "yml" | "yaml"));
    let hides_schedule = || is_for_cron_jobs || (!is_template() && mentions_schedule(name, &text));
    let is_schedule = match kind {
        // Only the analyzer's report says where the syntax error is.
        Kind::Structured if is_yaml && has_code("yaml_syntax") && hides_schedule() => true,
        _ if file.system == System::Cron && only_quotes_crontab(file, kind) => false,
        Kind::Structured
            if has_code("assumed_system")
                && has_code("every_minute")
                && name.rsplit('/').next().is_some_and(|it| it.starts_with("renovate.")) =>
        {
            false
        }
        Kind::Schedule => true,
        Kind::Structured if file.system == System::Unknown => is_declared && (is_broken || is_template()),
        // Any lines, such as those of a properties file, are read as a crontab.
        Kind::Structured if file.system != System::Cron => !has_code("no_schedule"),
        Kind::Text if name.contains("cron") && has_code("template_line") => true,
        Kind::Text if name.contains("crontab.") && is_template() => true,
        _ => file.system == System::Cron && !analysis.jobs.is_empty() && !has_code("no_command"),
    };
    let may_have_schedule = has_code("unread_schedule") || (is_broken && has(&["cron: "]));
    match is_schedule {
        true => Content::Schedule(bytes),
        false if kind == Kind::Structured && may_have_schedule => Content::Unsupported,
        false => unread(),
    }
}

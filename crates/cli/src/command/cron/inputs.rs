//! Reads the files to analyze: those that the user names, and the schedules that are recognized in directories.

use super::chart;
use crate::command::context::{MIB, Source};
use crate::command::directory::{self, DirectoryEntry};
use crate::command::excludes::{self, Excludes};
use crate::command::{Arguments, Context, Error, paths};
use crate::host::FileKind;
use crontab::internal::{Project, analyze_project};
use crontab::{Input, Options, Severity, declares_schedule};
use report::printable;
use std::collections::BTreeSet;
use std::io::{self, ErrorKind};

/// The limit for one file in a directory. It is above the analyzer's own, so that a schedule in a larger file is noticed.
const MAX_FILE_BYTES: usize = 32 * MIB;

/// The limit for all schedule files together.
const MAX_TOTAL_BYTES: usize = 128 * MIB;

/// Text that shows that a file defines a schedule, even if the file cannot be parsed.
const DECLARATIONS: [&str; 6] =
    ["kind: CronJob", "- cron:", "cron(", "ScheduleExpression", "schedule_expression", "@Scheduled"];

#[derive(Default)]
pub(super) struct Inputs {
    pub(super) sources: Vec<Source>,
    /// The files in a directory that may define a schedule but are not among the sources.
    pub(super) unread: Vec<String>,
    pub(super) project: Project,
}

/// What a file in a directory is.
enum Content {
    Schedule(Vec<u8>),
    /// It has text that resembles a schedule, in a place that no reader knows.
    Unsupported,
    /// It appears to declare a schedule, but exceeds a limit of the analyzer.
    TooLarge {
        is_certain: bool,
    },
    Link,
    Unrelated,
}

impl Inputs {
    pub(super) fn read(arguments: &Arguments, context: &Context<'_>) -> Result<Self, Error> {
        let host = context.host;
        let (directories, files): (Vec<_>, Vec<_>) =
            arguments.files().partition(|it| *it != "-" && host.read_dir(it).is_ok());
        if directories.is_empty() {
            let sources = context.read_inputs(arguments)?;
            return Ok(Inputs { sources, ..Inputs::default() });
        }
        let (mut inputs, mut seen) = (Inputs::default(), BTreeSet::new());
        for path in files.into_iter().filter(|it| seen.insert(paths::absolute(it, host))) {
            inputs.sources.push(context.read((path != "-").then_some(path), MAX_TOTAL_BYTES, 0)?);
        }
        let working_directory = host.canonicalize(".").unwrap_or_default();
        let excludes = Excludes::new(arguments, &working_directory, ("", &[]))?;
        let mut entries = Vec::new();
        for root in &directories {
            entries.extend(directory::list(root, &excludes, context)?);
        }
        // A test is read if its own directory is named too.
        entries.sort_by_key(is_sample);
        for entry in entries.into_iter().filter(|it| seen.insert(it.absolute.clone())) {
            inputs.add(entry, &working_directory, context)?;
        }
        if inputs.sources.is_empty() && inputs.unread.is_empty() {
            return Err(Error::new("refused", directories.join(", ")).explained_by("no_schedules"));
        }
        Ok(inputs)
    }

    fn add(
        &mut self,
        entry: DirectoryEntry,
        working_directory: &str,
        context: &Context<'_>,
    ) -> Result<(), Error> {
        let is_sample = is_sample(&entry);
        let DirectoryEntry { name, absolute, kind, .. } = entry;
        let notify = |key| {
            let pattern = excludes::pattern_for(&absolute, working_directory);
            context.notify(key, &[("path", &printable(&name)), ("pattern", &printable(&pattern))]);
        };
        match kind.and_then(|kind| load(&name, &absolute, kind, context)) {
            Ok(Content::Schedule(_)) if is_sample => notify("skipped.test"),
            Ok(Content::Unrelated) => {}
            _ if is_sample => {}
            Ok(Content::Schedule(bytes)) => {
                if self.sources.iter().map(|it| it.bytes.len()).sum::<usize>() > MAX_TOTAL_BYTES {
                    return Err(Error::new("too_large", name).with("limit", MAX_TOTAL_BYTES / MIB));
                }
                self.project.discovered.insert(name.clone());
                self.sources.push(Source { name, bytes });
            }
            Ok(Content::Unsupported) => {
                notify("skipped.unsupported");
                self.unread.push(name);
            }
            Ok(Content::Link) => notify("skipped.link"),
            Ok(Content::TooLarge { is_certain }) => {
                self.project.unreadable.extend(is_certain.then(|| name.clone()));
                notify("skipped.large");
                self.unread.push(name);
            }
            Err(cause) => {
                if kind_of(&absolute) == Some(Kind::Schedule) {
                    self.project.unreadable.insert(name.clone());
                    context.report(&Error::io("cannot_read", &name, &cause));
                }
                notify("skipped.unreadable");
                self.unread.push(name);
            }
        }
        Ok(())
    }
}

/// The jobs of tests and examples do not run, so they must not add to the load.
fn is_sample(entry: &DirectoryEntry) -> bool {
    entry.is_test || entry.relative.split('/').any(|it| matches!(it, "examples" | "samples"))
}

/// What a file's path says about its format.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A crontab, a systemd timer or a timer's drop-in.
    Schedule,
    /// A template, a workflow or source code, which may define a schedule.
    Structured,
    /// Text, which may be a crontab.
    Text,
    /// Code or a template that no reader takes. It is searched only to name it.
    Unread,
}

fn kind_of(path: &str) -> Option<Kind> {
    let mut parts = path.rsplit('/');
    let (name, directory) = (parts.next()?, parts.next().unwrap_or_default());
    let extension = name.rsplit_once('.').map_or("", |it| it.1);
    let is_crontab =
        name == "crontab" || (matches!(directory, "cron.d" | "crontabs") && !name.starts_with("README"));
    match extension {
        "cron" | "crontab" | "timer" => Some(Kind::Schedule),
        "conf" if directory.ends_with(".timer.d") => Some(Kind::Schedule),
        "" if is_crontab => Some(Kind::Schedule),
        "yml" | "yaml" | "json" | "template" | "tf" | "tofu" | "java" | "kt" | "groovy" => {
            Some(Kind::Structured)
        }
        _ if name.starts_with("Jenkinsfile") => Some(Kind::Structured),
        "" | "txt" | "conf" | "tab" => Some(Kind::Text),
        _ if name.starts_with("crontab.") => Some(Kind::Text),
        "ts" | "mts" | "cts" | "js" | "mjs" | "cjs" | "py" | "go" | "cs" | "j2" | "jinja" | "jinja2"
        | "tpl" | "tmpl" | "tftpl" | "erb" => Some(Kind::Unread),
        _ => None,
    }
}

fn load(name: &str, absolute: &str, file_kind: FileKind, context: &Context<'_>) -> io::Result<Content> {
    let Some(kind) = kind_of(absolute) else { return Ok(Content::Unrelated) };
    match file_kind {
        FileKind::File => {}
        FileKind::Symlink if kind == Kind::Schedule => return Ok(Content::Link),
        _ => return Ok(Content::Unrelated),
    }
    match context.host.read(Some(name), MAX_FILE_BYTES) {
        Ok(bytes) => Ok(classify(name, kind, bytes, context)),
        Err(cause) if cause.kind() == ErrorKind::FileTooLarge && kind == Kind::Schedule => {
            Ok(Content::TooLarge { is_certain: true })
        }
        Err(cause) if cause.kind() == ErrorKind::FileTooLarge => Ok(Content::Unrelated),
        Err(cause) => Err(cause),
    }
}

/// Whether code for the AWS CDK or the Serverless Framework, or a template, appears to declare a schedule.
fn is_unread_schedule(name: &str, has: &dyn Fn(&[&str]) -> bool) -> bool {
    let is_cdk = has(&["aws-cdk-lib", "@aws-cdk/", "aws_cdk", "awscdk", "Amazon.CDK"]);
    let is_template = [".yml.", ".yaml.", ".json.", ".tf."].iter().any(|it| name.contains(it));
    let is_service = name.rsplit('/').next().is_some_and(|it| it.starts_with("serverless."));
    (is_cdk
        && has(&[
            "Schedule.",
            "Schedule_",
            "ScheduleExpression",
            "scheduleExpression",
            "schedule_expression",
        ]))
        || (is_template && has(&DECLARATIONS))
        || (is_service && has(&["cron(", "rate("]))
        || (name.contains(".timer.") && has(&["OnCalendar="]))
        || (name.contains("cron")
            && name.rsplit('.').next().is_some_and(|it| matches!(it, "j2" | "erb" | "tpl"))
            && has(&[" * "]))
}

fn classify(name: &str, kind: Kind, bytes: Vec<u8>, context: &Context<'_>) -> Content {
    let text = scanner::decode(&bytes).text;
    let code =
        || text.lines().map(str::trim_start).filter(|it| !it.starts_with('#') && !it.starts_with("//"));
    let has = |words: &[&str]| code().any(|line| words.iter().any(|it| line.contains(it)));
    let is_candidate = match kind {
        Kind::Schedule => !text.trim().is_empty(),
        Kind::Structured => has(&["cron", "Cron", "schedul", "Schedul", "pollSCM"]),
        Kind::Text => name.contains("cron") || has(&[" * ", "\t*\t"]),
        Kind::Unread if is_unread_schedule(name, &has) => return Content::Unsupported,
        Kind::Unread => false,
    };
    if !is_candidate || text.contains('\0') {
        return Content::Unrelated;
    }
    let is_declared = kind == Kind::Schedule || (kind == Kind::Structured && has(&DECLARATIONS));
    let mut project = Project::default();
    project.charts.extend(chart::uses_of_values(name, context).map(|it| (name.to_owned(), it)));
    let Ok(analysis) =
        analyze_project(&[Input::new(name, &bytes)], &Options::default(), &project, &|_, _, _| None)
    else {
        let is_certain = kind == Kind::Schedule || declares_schedule(&text);
        let may_have_schedule = is_declared || has(&["schedule: ", "Schedule: "]) && has(&[" * *"]);
        return if may_have_schedule { Content::TooLarge { is_certain } } else { Content::Unrelated };
    };
    let file = &analysis.files[0];
    let has_code = |code: &str| file.diagnostics.iter().any(|it| it.code == code);
    let is_broken =
        file.diagnostics.iter().any(|it| it.severity == Severity::Error && it.code != "unrecognized_format");
    let is_template = || has_code("template") || has_code("template_line") || has(&["{{", "{%", "<%"]);
    let is_schedule = match kind {
        Kind::Schedule => true,
        Kind::Structured if file.system == "unknown" => is_declared && (is_broken || is_template()),
        // Any lines, such as those of a properties file, are read as a crontab.
        Kind::Structured if file.system != "cron" => !has_code("no_schedule"),
        Kind::Text if name.contains("cron") && has_code("template_line") => true,
        Kind::Text if name.contains("crontab.") && is_template() => true,
        _ => file.system == "cron" && !analysis.jobs.is_empty() && !has_code("no_command"),
    };
    let may_have_schedule =
        has_code("unread_schedule") || is_unread_schedule(name, &has) || (is_broken && has(&["cron: "]));
    match is_schedule {
        true => Content::Schedule(bytes),
        false if kind == Kind::Structured && may_have_schedule => Content::Unsupported,
        false => Content::Unrelated,
    }
}

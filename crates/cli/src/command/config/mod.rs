//! `dlq-lab config`: the queue config checker.

mod baseline;
mod config_file;
mod fixes;
mod options;
mod patch;
mod project;

use super::{Arguments, Context, Error, Status, Subcommand, excludes, paths};
use config::{Analysis, ErrorKind, Options, Severity, analyze};
use config_file::ConfigFile;
use project::Project;
use report::Format;
use report::config::{Detail, describe_error, explain, explain_all, write_text};

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "config",
    messages: report::Catalog::new(
        include_str!("../../../messages/config.en.json"),
        include_str!("../../../messages/config.th.json"),
    ),
    formats: &[Format::Text, Format::Json, Format::Csv, Format::Markdown, Format::Sarif, Format::Github],
    flags: options::flags,
    run,
};

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    if let Some(id) = arguments.get("explain") {
        let language = context.options.language;
        let text = if id == "all" { explain_all(language) } else { explain(options::rule(id)?, language) };
        return context.print(|output| output.write_all(text.as_bytes())).map(|()| Status::Success);
    }
    options::check_combinations(arguments)?;
    let file = ConfigFile::load(arguments, context)?;
    let mut options = options::parse(arguments, &file)?;
    let project = Project::read(arguments, &file, context)?;
    options.discovered.clone_from(&project.discovered);
    options.roots = arguments.files().map(str::to_owned).collect();
    options.omit_applied_previews = true;
    if let Some(path) = arguments.get("baseline").filter(|_| !arguments.has("write-baseline")) {
        options.baseline = Some(baseline::read(path, &project, context)?);
    }
    Check { arguments, context, project, options }.run()
}

/// One run of the checker, with its inputs loaded.
struct Check<'a> {
    arguments: &'a Arguments,
    context: &'a Context<'a>,
    project: Project,
    options: Options,
}

impl Check<'_> {
    fn run(&self) -> Result<Status, Error> {
        let Check { arguments, context, project, options } = self;
        let inputs = project.inputs();
        let result = if arguments.has("fix") || arguments.has("diff") {
            config::apply_fixes(&inputs, options).map(|it| (it.analysis, it.files, it.applied))
        } else {
            analyze(&inputs, options).map(|it| (it, Vec::new(), Vec::new()))
        };
        let (mut analysis, fixed, applied) = result.map_err(|cause| {
            self.print_problems(&project.unreadable);
            self.error(&cause)
        })?;
        analysis.warnings.extend_from_slice(&project.unreadable);
        self.reject_unused_answers(&analysis)?;
        let fixed = fixes::distinct(fixed, context)?;

        let (fails, is_listed) = if let Some(path) = arguments.get("write-baseline") {
            baseline::write(path, &analysis, context)?;
            (false, false)
        } else if arguments.has("diff") {
            fixes::print_diff(&fixed, &analysis, project, context)?;
            context.eprint(&fixes::hints(&analysis, arguments, context));
            (!fixed.is_empty() || self.fails(&analysis), false)
        } else {
            if arguments.has("fix") {
                context.deferring_interrupts(|| fixes::write(&fixed, &applied, project, context))?;
            }
            self.print(&analysis)?;
            (self.fails(&analysis), matches!(arguments.format(), Format::Text | Format::Github))
        };
        let has_fatal_error = self.report_problems(&analysis, is_listed);
        if arguments.format() != Format::Text || !is_listed {
            context.eprint(&self.exclude_hints(&analysis));
        }
        Ok(if has_fatal_error { Status::Error } else { Status::findings_if(fails) })
    }

    fn fails(&self, analysis: &Analysis) -> bool {
        let is_incomplete = !analysis.is_complete()
            || analysis.warnings.iter().any(|it| it.is_unread)
            || analysis.queues.iter().flat_map(|it| &it.questions).any(|it| it.missing.is_some());
        let threshold = options::fail_on(self.arguments);
        analysis.diagnostics().any(|(_, it)| it.severity >= threshold)
            || analysis.errors.iter().any(|it| it.hides_queue)
            || (self.arguments.has("strict") && is_incomplete)
    }

    /// For each file that was not checked and can fail the run, how to skip it.
    fn exclude_hints(&self, analysis: &Analysis) -> String {
        let hint = |error: &config::Error| {
            let key = if error.hides_queue { "unparsed" } else { "unread" };
            let file = self.project.files.get(&error.file);
            let absolute = file
                .map_or_else(|| paths::absolute(&error.file, self.context.host), |it| it.absolute.clone());
            let pattern = excludes::pattern_for(&absolute, &self.project.working_directory);
            let [path, pattern] = [&error.file, &pattern].map(|it| report::printable(it));
            self.context.message(key, &[("path", &path), ("pattern", &pattern)]) + "\n"
        };
        let is_listed = |it: &&config::Error| {
            let is_unread = it.is_unread || it.kind == ErrorKind::UnrenderedTemplate;
            it.hides_queue || (is_unread && self.project.discovered.contains(&it.file))
        };
        let unreadable = self.project.unreadable.iter().filter(|it| it.is_unread);
        analysis
            .errors
            .iter()
            .chain(&analysis.warnings)
            .filter(is_listed)
            .chain(unreadable)
            .map(hint)
            .collect()
    }

    fn print(&self, analysis: &Analysis) -> Result<(), Error> {
        let Check { arguments, context, .. } = self;
        // Whatever can fail the run is shown in full.
        let detail = Detail {
            notes: arguments.has("verbose") || options::fail_on(arguments) == Severity::Note,
            unknowns: arguments.has("verbose") || arguments.has("strict"),
        };
        context.print(|output| match arguments.format() {
            Format::Text => {
                write_text(analysis, detail, context.options, output)?;
                output.write_all(fixes::hints(analysis, arguments, context).as_bytes())?;
                output.write_all(self.exclude_hints(analysis).as_bytes())
            }
            format => report::config::write(analysis, format, &context.options, output),
        })
    }

    /// Rejects an `--answer` that misspells an open question. Any other unused answer is only a warning,
    /// because it may be about another file or a value that is now resolved.
    fn reject_unused_answers(&self, analysis: &Analysis) -> Result<(), Error> {
        let is_flag =
            |id: &str| self.arguments.all("answer").filter_map(options::answer).any(|it| it.0 == id);
        let is_misspelt = |id: &str| {
            let mut questions = analysis.queues.iter().flat_map(|it| &it.questions);
            let is_close = |other: &String| strsim::levenshtein(other, id) <= options::MAX_TYPOS;
            is_flag(id) && questions.any(|it| is_close(&it.id) || it.answer_id.as_ref().is_some_and(is_close))
        };
        let mut unused = analysis.warnings.iter().filter(|it| it.kind == ErrorKind::UnusedAnswer);
        unused
            .find(|it| it.subject.as_deref().is_some_and(is_misspelt))
            .map_or(Ok(()), |it| Err(self.error(it)))
    }

    /// Reports what the output has not listed. Returns whether a file named by the user could not be checked.
    fn report_problems(&self, analysis: &Analysis, is_listed: bool) -> bool {
        let errors = analysis.errors.iter().filter(|it| !it.kind.is_unrelated());
        let (skipped, fatal): (Vec<_>, Vec<_>) = errors.partition(|it| {
            it.kind == ErrorKind::MissingInclude || self.project.discovered.contains(&it.file)
        });
        if !is_listed {
            self.print_problems(skipped.into_iter().chain(&analysis.warnings));
        }
        for cause in &fatal {
            self.context.report(&self.error(cause));
        }
        !fatal.is_empty()
    }

    fn print_problems<'a>(&self, problems: impl IntoIterator<Item = &'a config::Error>) {
        for problem in problems {
            let line = report::config::problem_line(problem, self.context.options.language, str::to_owned);
            self.context.eprint(&(line + "\n"));
        }
    }

    fn error(&self, cause: &config::Error) -> Error {
        let message = describe_error(cause, self.context.options.language);
        if matches!(cause.kind, ErrorKind::UnknownAnswer | ErrorKind::UnusedAnswer) {
            return Error::new("bad_answer", message).explained_by("refused");
        }
        if cause.kind.is_unrelated() && self.project.has_directory {
            let paths: Vec<_> = self.arguments.files().collect();
            return Error::new("refused", paths.join(", ")).explained_by("no_queues");
        }
        let error = Error::new("refused", format!("{message} ({})", cause.code()));
        let line = (!cause.source_line.is_empty()).then_some(cause.line);
        match self.project.files.get(&cause.file) {
            Some(file) => error.at(file.source.input(), line, cause.kind.is_syntax().then_some(cause.column)),
            None => error,
        }
    }
}

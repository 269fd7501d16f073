//! The entry point: decodes the inputs, passes them to their readers, and checks every queue.

use crate::check::checker::Checker;
use crate::check::order::Searches;
use crate::check::{links, unknowns};
use crate::error::SyntaxError;
use crate::fixes::autofix::check_and_verify;
use crate::fixes::snapshot::Snapshot;
use crate::input::layout::{Layout, Role};
use crate::input::relevance::{FileType, generates_queue, mentions_job_options, names_queue_system};
use crate::input::source::{SourceFile, Sources};
use crate::input::{answers, scoped_answers, units};
use crate::model::caveat;
use crate::parse::program;
use crate::readers::aws::{HandlerIndex, SharedDlqs};
use crate::readers::pattern::{RegexEngine, builtin_engine};
use crate::readers::{
    Context, Reader, Scope, VariableFiles, detect, find_shared_dlqs, is_application, missing_includes,
    unused_variable_files,
};
use crate::suppress::filter;
use crate::suppress::filter::Samples;
use crate::{
    Analysis, Answers, Baseline, Bounds, Error, ErrorKind, Input, QueueReport, Rule, Severity, is_candidate,
    open_link,
};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// Which findings to report, and answers and assumptions about what the config omits.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ConfigOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// Answers by question ID: seconds, a number in the setting's unit, or 1 and 0 for yes and no. With a queue's name in front,
    /// as in [`OpenQuestion::answer_id`](crate::OpenQuestion::answer_id), an answer applies to that queue only.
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
    #[serde(skip)]
    pub baseline: Option<Baseline>,
    /// The inputs that were found in a directory, rather than named by the user. Unrelated ones are skipped silently.
    pub discovered: BTreeSet<String>,
    /// The files and directories that the user named. Tests are recognized by their paths below these. The default is the
    /// closest directory that contains all inputs.
    #[cfg_attr(feature = "types", ts(as = "Option<Vec<String>>", optional))]
    pub roots: Vec<String>,
    /// Whether applying all fixes includes the unsafe ones.
    pub unsafe_fixes: bool,
    /// Whether the changes in [`Fixed::applied`](crate::Fixed::applied) have an empty `before` and `after`. Each can be as long
    /// as its file, so omitting them keeps the time and memory of many fixes linear.
    #[serde(skip)]
    pub omit_applied_previews: bool,
}

impl Options {
    pub(crate) fn selects(&self, rule: &str) -> bool {
        (self.select.is_empty() || self.select.iter().any(|it| it == rule))
            && self.ignore.iter().all(|it| it != rule)
    }
}

/// Checks every queue that the inputs define. Inputs that cannot be read are listed in [`Analysis::errors`].
///
/// # Errors
/// When no queue was read, unless discovered source code could not be parsed; a syntax error takes precedence over an unrelated
/// file. Also when a config exceeds a limit on expansion or nesting, or the options name a rule or question that does not exist.
pub fn analyze(inputs: &[Input], options: &Options) -> Result<Analysis, Error> {
    analyze_with_regex(inputs, options, builtin_engine)
}

/// [`analyze`] with the host's engine for RabbitMQ policy patterns that use lookaround. The built-in one is then not linked.
///
/// # Errors
/// As for [`analyze`].
pub fn analyze_with_regex(
    inputs: &[Input],
    options: &Options,
    regex: RegexEngine,
) -> Result<Analysis, Error> {
    let mut engine = Engine::new(options, regex)?;
    let parts = engine.units(inputs).iter().map(|unit| check_and_verify(&mut engine, unit)).collect();
    let analysis = engine.merge(inputs, parts)?;
    engine.validate(analysis)
}

/// The state that all units (independent groups of inputs) of one run share.
pub(crate) struct Engine<'a> {
    options: &'a Options,
    answers: Answers,
    bounds: Bounds,
    regex: RegexEngine,
    searches: Searches,
    /// The Lambda handlers of all inputs. A handler's code is in a different unit from the template that deploys it.
    handlers: HandlerIndex,
    /// The DLQs that any Terraform module takes from elsewhere.
    shared_dlqs: SharedDlqs,
    /// The files of other units that may start Sidekiq.
    sidekiq_deployments: Sources,
    /// By role, so that the values of a test do not affect production.
    variable_files: BTreeMap<Role, VariableFiles>,
    layout: Layout,
    samples: Samples<'a>,
    /// Whether a queue was found outside the tests so far. Test units are checked last.
    has_queues: bool,
    /// Whether checks build fixes without their `before` and `after` lines.
    pub(crate) omits_previews: bool,
}

impl<'a> Engine<'a> {
    pub(crate) fn new(options: &'a Options, regex: RegexEngine) -> Result<Self, Error> {
        if let Some(id) = options.select.iter().chain(&options.ignore).find(|id| Rule::find(id).is_none()) {
            return Err(Error::new(ErrorKind::UnknownRule, "").about(id));
        }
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
        Ok(Engine {
            options,
            answers,
            bounds,
            regex,
            searches: Searches::default(),
            handlers: HandlerIndex::default(),
            shared_dlqs: SharedDlqs::default(),
            sidekiq_deployments: Sources::default(),
            variable_files: BTreeMap::new(),
            layout: Layout::default(),
            samples: Samples::default(),
            has_queues: false,
            omits_previews: false,
        })
    }

    pub(crate) fn units<'i>(&mut self, inputs: &[Input<'i>]) -> Vec<Vec<Input<'i>>> {
        self.layout = Layout::new(&self.options.roots, inputs.iter().map(|it| it.name));
        self.samples = Samples::new(&self.options.discovered, &self.layout);
        let is_wanted = |it: &Input| !self.options.discovered.contains(it.name) || is_candidate(it.name);
        let roles = [Role::Production, Role::NamedTest, Role::Test];
        let groups = roles.map(|role| {
            let inputs = inputs.iter().copied().filter(is_wanted);
            inputs.filter(|it| self.layout.role(it.name) == role).collect::<Vec<_>>()
        });
        for (role, inputs) in roles.into_iter().zip(&groups) {
            self.variable_files.insert(role, VariableFiles::find(inputs));
        }
        let deployed = groups[..2].concat();
        self.handlers = HandlerIndex::find(&deployed);
        self.sidekiq_deployments = units::sidekiq_deployments(&deployed);
        let context = Context {
            sources: &Sources::default(),
            answers: &self.answers,
            handlers: &self.handlers,
            shared_dlqs: &SharedDlqs::default(),
            sidekiq_deployments: &self.sidekiq_deployments,
            variable_files: &VariableFiles::default(),
            bounds: self.bounds,
            regex: self.regex,
        };
        self.shared_dlqs = find_shared_dlqs(&deployed, context);
        groups.into_iter().flat_map(|it| units::partition(it.into_iter())).collect()
    }

    /// Checks one unit. The result may have no queues.
    pub(crate) fn check(&mut self, unit: &[Input]) -> Analysis {
        let (mut sources, mut analysis) = (Sources::default(), Analysis::empty());
        sources.omits_previews = self.omits_previews;
        let role = unit.first().map_or(Role::Production, |it| self.layout.role(it.name));
        let is_test = role == Role::Test;
        analysis.errors.extend(unit.iter().filter_map(|it| sources.add(it).err()));
        let context = Context {
            sources: &sources,
            answers: &self.answers,
            handlers: &self.handlers,
            shared_dlqs: &self.shared_dlqs,
            sidekiq_deployments: &self.sidekiq_deployments,
            variable_files: self.variable_files.entry(role).or_default(),
            bounds: self.bounds,
            regex: self.regex,
        };
        let mut deferred = BTreeMap::new();
        for file in sources.files().iter().filter(|it| !has_only_values(it, context)) {
            if self.options.discovered.contains(&file.name)
                && crate::input::relevance::is_generator(&file.name)
            {
                analysis.errors.extend((!is_test).then(|| Error::new(ErrorKind::UnreadQueue, &file.name)));
                continue;
            }
            let readers = detect(file, &sources).unwrap_or_else(|mut error| {
                let is_silent =
                    error.kind == ErrorKind::NotRecognized && self.options.discovered.contains(&file.name);
                if is_silent && !is_test && filter::has_unread_queue(file, context) {
                    error.kind = ErrorKind::UnreadQueue;
                }
                analysis.errors.push(error.in_file(file));
                Vec::new()
            });
            analysis.errors.extend(missing_includes(file, context));
            for reader in readers {
                if is_test && self.has_queues && is_application(reader.system) {
                    analysis.caveats.push(caveat::TEST_FILE.about(&file.name));
                } else if let Scope::File(_) = reader.scope {
                    check_project(reader, &[file], context, &mut self.searches, &mut analysis);
                } else {
                    deferred.entry(reader.system).or_insert((reader, Vec::new())).1.push(file);
                }
            }
        }
        for (reader, files) in deferred.into_values() {
            for project in reader.group(files, &sources) {
                check_project(reader, &project, context, &mut self.searches, &mut analysis);
            }
        }
        if analysis.queues.iter().any(|it| it.system == "terraform") {
            let files = unused_variable_files(&sources);
            analysis.caveats.extend(files.map(|it| caveat::VARIABLE_FILE.about(&it.name)));
        }
        report_syntax_errors(&mut analysis, unit, &sources, self.options);
        filter::duplicates(&mut analysis);
        self.samples.lower_findings(&mut analysis, is_test);
        filter::errors(&mut analysis, unit, &sources, self.options);
        self.samples.rate_errors(&mut analysis, unit, is_test);
        self.has_queues |= !is_test && !analysis.queues.is_empty();
        filter::findings(&mut analysis, &sources, self.options);
        analysis.queues.shrink_to_fit();
        analysis
    }

    pub(crate) fn merge(&self, inputs: &[Input], parts: Vec<Analysis>) -> Result<Analysis, Error> {
        let mut all = Analysis {
            files: inputs.iter().map(|it| it.name.to_owned()).collect(),
            rule_count: Rule::all().iter().filter(|it| self.options.selects(it.id)).count(),
            ..Analysis::empty()
        };
        for part in parts {
            all.queues.extend(part.queues);
            all.errors.extend(part.errors);
            all.warnings.extend(part.warnings);
            all.caveats.extend(part.caveats);
            all.ignored += part.ignored;
            all.baselined += part.baselined;
        }
        if let Some(error) = all.errors.iter().find(|it| it.kind.is_limit()) {
            return Err(error.clone());
        }
        let has_code = inputs.iter().any(|it| FileType::of(it.name).is_none_or(FileType::is_code));
        caveat::add_limits(&mut all, has_code);
        // Source code found in a directory is listed as not checked, even if it may hold the only queue.
        let is_unread_code = |it: &Error| {
            matches!(it.kind, ErrorKind::InvalidCode | ErrorKind::CodeTooDeep)
                && self.options.discovered.contains(&it.file)
        };
        if all.queues.is_empty() && !all.errors.iter().any(is_unread_code) {
            let hints = all.warnings.into_iter().filter(|it| it.subject.is_none() && !it.kind.is_unrelated());
            let error = all.errors.into_iter().chain(hints).min_by_key(|it| it.kind.is_unrelated());
            let is_empty = self.options.discovered.is_empty()
                && self.variable_files.values().all(VariableFiles::is_empty);
            let kind = if is_empty { ErrorKind::Empty } else { ErrorKind::NotRecognized };
            return Err(error.unwrap_or_else(|| Error::new(kind, "")));
        }
        // `cdk synth` writes STACK.template.json.
        if all.queues.iter().any(|it| it.location.file.ends_with(".template.json")) {
            all.warnings.retain(|it| it.kind != ErrorKind::CdkSource);
        }
        if all.queues.iter().any(|it| it.system == "rabbitmq") {
            all.warnings.retain(|it| it.kind != ErrorKind::AmqpSource);
        }
        scoped_answers::add_scopes(&mut all.queues);
        all.queues.sort_by_cached_key(|queue| {
            let findings = queue.diagnostics.iter().map(|it| (it.severity == Severity::Note, it.rule.rank()));
            findings.min().unwrap_or((true, usize::MAX))
        });
        Ok(all)
    }

    /// The queue that a share link opens, checked as its receiver would.
    pub(crate) fn check_link(&mut self, link: &str) -> Option<QueueReport> {
        let shared = open_link(link)?;
        let options = shared.options();
        let mut receiver = Engine::new(&options, self.regex).ok()?;
        receiver.omits_previews = true;
        receiver.searches = std::mem::take(&mut self.searches);
        let mut analysis = receiver.check(&[Input::new("main.tf", shared.text.as_bytes())]);
        self.searches = receiver.searches;
        analysis.queues.pop()
    }

    /// Verifies the share links, and adds a warning for each unused answer. Fails if an answer's ID matches no question.
    pub(crate) fn validate(&mut self, mut analysis: Analysis) -> Result<Analysis, Error> {
        analysis.warnings.extend(answers::validate(&self.answers)?);
        links::withhold_misleading(&mut analysis.queues, self);
        Ok(analysis)
    }
}

/// Whether a file is a variable file that no reader needs. Terraform's own are read with their module.
fn has_only_values(file: &SourceFile, context: Context) -> bool {
    if !context.variable_files.contains(&file.name) {
        return false;
    }
    let has_reader = FileType::of(&file.name).is_some() && detect(file, context.sources).is_ok();
    !has_reader && !generates_queue(&Input::new(&file.name, file.text().as_bytes()))
}

/// Reports the source files that a reader could not parse. A discovered one counts only if it mentions a queue library or
/// one of its options.
fn report_syntax_errors(analysis: &mut Analysis, unit: &[Input], sources: &Sources, options: &Options) {
    let mut errors = BTreeMap::new();
    for input in unit {
        let Some(file) = sources.named(input.name) else { continue };
        if let Some(error) = program::syntax_error(file, sources)
            && (!options.discovered.contains(input.name)
                || names_queue_system(input)
                || mentions_job_options(file.text()))
        {
            errors.insert(input.name, error.in_file(file));
        }
    }
    analysis.errors.retain(|it| it.kind != ErrorKind::NotRecognized || !errors.contains_key(&*it.file));
    analysis.errors.extend(errors.into_values());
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
            analysis.snapshots.extend(models.iter().map(|it| Snapshot::of(it, first_file, context.sources)));
            let mut checker = Checker { system: reader.system, context, first_file, searches };
            let mut queues: Vec<_> = models.into_iter().map(|it| checker.report(it)).collect();
            // The instances of one `for_each` block are often identical.
            queues.dedup();
            unknowns::sample(&mut queues, reader, files, &mut checker);
            scoped_answers::mark_unanswerable(&mut queues, reader, files, &context);
            analysis.queues.append(&mut queues);
        }
    }
}

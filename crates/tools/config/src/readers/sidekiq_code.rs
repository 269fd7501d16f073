//! Collects the job classes and the global settings of a Sidekiq application from its Ruby files.

use super::flow::Flow;
use super::sidekiq_options::{Options, Setting, Timing, Values};
use crate::error::{ErrorKind, MAX_NESTING};
use crate::input::source::{SourceFile, Sources, Span};
use crate::parse::program::{
    self, Definition, DefinitionKind, Given, Language, Statement, Visit, path_of, walk,
};
use crate::tree::{Member, Node, Value};
use std::collections::BTreeMap;
use syntax::ast::{Expr, ExprKind, Module};

/// The methods of Sidekiq and Rails that run their block whenever the application starts.
const HOOKS: [&str; 8] = [
    "configure_server",
    "configure_client",
    "configure_embed",
    "configure",
    "capsule",
    "after_initialize",
    "to_prepare",
    "included",
];

const DEFAULTS: [&str; 2] = ["default_job_options", "default_worker_options"];

/// The settings that apply to all jobs of an application.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct Server {
    pub(super) span: Option<Span>,
    pub(super) defaults: Options,
    /// The `max_retries` that Ruby code sets. It takes precedence over `configured_retries`, from the config file.
    pub(super) max_retries: Setting,
    pub(super) configured_retries: Setting,
    /// Whether `sidekiq.yml` has a section for production.
    pub(super) has_environment: bool,
    pub(super) has_super_fetch: Option<bool>,
    /// A `super_fetch!` that may not run.
    pub(super) uncertain_fetch: Option<Span>,
    /// Active Job's `default_queue_name`.
    pub(super) active_job_queue: Setting,
    pub(super) has_death_handler: bool,
    /// Whether Active Job enqueues to Sidekiq.
    pub(super) is_active_job_adapter: bool,
    /// Whether Active Job adds a prefix to its queue names.
    pub(super) has_queue_prefix: bool,
}

/// A class or module.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct Job {
    /// The name as its definition writes it.
    pub(super) name: String,
    /// The name qualified with the enclosing modules.
    path: String,
    pub(super) parent: Option<String>,
    /// Its first `sidekiq_options`.
    options_span: Option<Span>,
    /// Where it includes `Sidekiq::Job`.
    pub(super) mixin: Option<Span>,
    /// Where it is first defined.
    pub(super) definition: Option<Span>,
    /// Its options, including the queue that `queue_as` sets.
    pub(super) options: Options,
    /// The queue of `queue_as` alone.
    pub(super) queue_as: Setting,
    /// Whether it selects its own Active Job adapter.
    pub(super) has_adapter: bool,
    pub(super) handles_exhaustion: bool,
    pub(super) has_perform: bool,
    /// Whether it includes another module, which may set options.
    pub(super) has_concern: bool,
}

impl Job {
    /// A placeholder for the jobs that have only the global settings.
    pub(super) fn unnamed() -> Self {
        Job { name: "sidekiq".to_owned(), ..Job::default() }
    }

    /// Where the job is reported: at its `sidekiq_options`, or else at its Sidekiq mixin. `None` if it has neither.
    pub(super) fn span(&self) -> Option<Span> {
        self.options_span.or(self.mixin)
    }
}

#[derive(Default)]
pub(super) struct Application {
    pub(super) server: Server,
    pub(super) jobs: Vec<Job>,
    by_path: BTreeMap<String, usize>,
    /// The options that other code gives a class, as with `set(retry: false)`, by the class's name without its modules.
    /// The name is empty if the class is not known.
    overrides: BTreeMap<String, Options>,
}

/// When the statements of a Ruby file run.
pub(super) struct Schedule {
    flow: Flow,
    /// Whether Rails loads the file only outside production.
    is_other_environment: bool,
}

impl Schedule {
    pub(super) fn new(file: &SourceFile, module: &Module) -> Self {
        let is_hook = |expr: &Expr| {
            matches!(&expr.kind, ExprKind::Call { callee, .. }
                if matches!(&callee.kind, ExprKind::Name(name) | ExprKind::Member(_, name) if HOOKS.contains(&name.as_str())))
        };
        Schedule {
            flow: Flow::new(file.text(), module, is_hook),
            is_other_environment: file.directory().ends_with("environments")
                && !file.name.ends_with("production.rb"),
        }
    }

    pub(super) fn timing(&self, at: usize) -> Timing {
        match self.flow.function(at) {
            Some(_) => Timing::Deferred,
            None if self.flow.always_runs(at) && !self.is_other_environment => Timing::Certain,
            None => Timing::Conditional,
        }
    }
}

impl Application {
    pub(super) fn add(&mut self, file: &SourceFile, sources: &Sources) {
        let program = program::read(file, Language::Ruby, sources);
        let schedule = Schedule::new(file, &program.module);
        self.add_server(file, &program.module, &schedule);
        for definition in &program.definitions {
            let owner = definition.parent.as_deref().filter(|it| it.kind == DefinitionKind::Class);
            match definition.kind {
                DefinitionKind::Class => _ = self.job(Some(definition)),
                DefinitionKind::Function if definition.name == "perform" && owner.is_some() => {
                    self.job(owner).has_perform = true;
                }
                _ => {}
            }
        }
        for statement in &program.statements {
            let timing = schedule.timing(statement.span.from);
            match &statement.given {
                Given::Call(listed, named) => self.add_call(statement, listed, named, timing),
                Given::Value(node) => self.add_assignment(statement, node, timing),
            }
        }
    }

    fn add_server(&mut self, file: &SourceFile, module: &Module, schedule: &Schedule) {
        let server = &mut self.server;
        let calls =
            |names: &'static [&str]| methods(module).filter(move |it| names.contains(&it.0)).map(|it| it.1);
        let is_certain = |at| schedule.timing(at) == Timing::Certain;
        let fetches = || calls(&["super_fetch!", "reliable_fetch!"]);
        if let Some(at) = calls(&["configure_server"]).chain(calls(&["super_fetch!"])).next() {
            server.span = Some(Span::new(file.id, at, at));
            server.has_super_fetch = server.has_super_fetch.max(Some(fetches().any(is_certain)));
            server.uncertain_fetch =
                server.uncertain_fetch.or(fetches().next().map(|at| Span::new(file.id, at, at)));
        }
        server.has_death_handler |= calls(&["death_handlers"]).any(is_certain);
    }

    /// Records options that may replace those of a class. `path` is its name, or an expression that returns it.
    fn add_override(&mut self, statement: &Statement, path: &str, hash: &Node) {
        let name = match path.rsplit(['.', ':']).next().unwrap_or_default() {
            "" | "self" | "class" => statement.class().and_then(|it| it.name.rsplit("::").next()),
            name => Some(name).filter(|it| it.starts_with(char::is_uppercase)),
        };
        // Any object may have a `set` method, so an unknown one counts only with Sidekiq's keys.
        let is_explicit = hash.get("retry").or(hash.get("dead")).is_some();
        if name.is_some() || is_explicit {
            let options = self.overrides.entry(name.unwrap_or_default().to_owned()).or_default();
            options.merge(hash, Timing::Deferred);
        }
    }

    fn add_call(&mut self, statement: &Statement, listed: &[Node], named: &Node, timing: Timing) {
        let class = statement.class();
        let (owner, hash) = statement.receiver().rsplit_once('.').unwrap_or(("", statement.receiver()));
        match statement.method() {
            "sidekiq_options" => {
                let job = self.job(class);
                job.options_span.get_or_insert(statement.span);
                statement.nodes().for_each(|it| job.options.merge(it, timing));
                if statement.receiver().starts_with(char::is_uppercase) {
                    statement.nodes().for_each(|it| self.add_override(statement, statement.receiver(), it));
                }
            }
            "queue_as" => {
                let job = self.job(class);
                if let Some(queue) = listed.first() {
                    job.queue_as.set(queue.clone(), timing);
                    job.options.queue.set(queue.clone(), timing);
                }
            }
            "sidekiq_retries_exhausted" => self.job(class).handles_exhaustion |= timing == Timing::Certain,
            "include" | "prepend" => {
                for module in listed.iter().map(constant) {
                    let library = module.as_deref().and_then(|it| it.strip_prefix("Sidekiq::"));
                    match library.and_then(|it| it.split("::").next()) {
                        Some("Job" | "Worker" | "IterableJob") => {
                            self.job(class).mixin.get_or_insert(statement.whole);
                        }
                        Some(_) => {}
                        None => self.job(class).has_concern = true,
                    }
                }
            }
            "set" if listed.len() <= 1 => {
                statement.nodes().for_each(|it| self.add_override(statement, statement.receiver(), it));
            }
            "push" | "push_bulk" if statement.receiver().ends_with("Client") => {
                let hash = listed.first().unwrap_or(named);
                let class = hash.get("class").and_then(Node::name).unwrap_or("unknown");
                self.add_override(statement, class, hash);
            }
            "merge!" | "update" => {
                statement.nodes().for_each(|it| self.change(statement, owner, hash, it, timing));
            }
            "store" | "replace" | "delete" | "clear" | "reverse_merge!" | "deep_merge!" => {
                let unknown = Node { value: Value::Unknown(hash.to_owned()), span: statement.span };
                self.change(statement, owner, hash, &unknown, timing);
            }
            _ => {}
        }
    }

    /// Records a change to the hash `owner.hash`, if that is the default options or the options of a class.
    fn change(&mut self, statement: &Statement, owner: &str, hash: &str, entries: &Node, timing: Timing) {
        if DEFAULTS.contains(&hash) {
            // Sidekiq's own keys are strings, so a symbol may have no effect.
            self.server
                .defaults
                .merge(entries, if timing == Timing::Certain { Timing::Conditional } else { timing });
            self.server.span.get_or_insert(statement.span);
        } else if matches!(hash, "sidekiq_options_hash" | "get_sidekiq_options") {
            self.add_override(statement, owner, entries);
        }
    }

    fn add_assignment(&mut self, statement: &Statement, node: &Node, timing: Timing) {
        let server = &mut self.server;
        let is_own = statement.receiver() == "self";
        match statement.method() {
            name if DEFAULTS.contains(&name) => {
                server.defaults.merge(node, timing);
                server.span.get_or_insert(statement.span);
            }
            "sidekiq_options_hash" => self.add_override(statement, statement.receiver(), node),
            name @ ("retry" | "dead" | "queue") => {
                let (owner, hash) =
                    statement.receiver().rsplit_once('.').unwrap_or(("", statement.receiver()));
                let entry = Member { name: name.to_owned(), at: statement.span.from, node: node.clone() };
                self.change(
                    statement,
                    owner,
                    hash,
                    &Node { value: Value::Map(vec![entry]), span: node.span },
                    timing,
                );
            }
            "max_retries" if ["config", "Sidekiq"].iter().any(|it| statement.name.starts_with(it)) => {
                server.max_retries.set(node.clone(), timing);
            }
            "queue_adapter" if node.text() == Some("sidekiq") => server.is_active_job_adapter = true,
            "queue_adapter" if is_own => self.job(statement.class()).has_adapter = true,
            "queue_name" if is_own => self.job(statement.class()).queue_as.set(node.clone(), timing),
            "default_queue_name" => server.active_job_queue.set(node.clone(), timing),
            "queue_name_prefix" => server.has_queue_prefix = true,
            _ => {}
        }
    }

    /// The options that other code may give a job in place of its own.
    pub(super) fn overrides<'a>(&'a self, lineage: &[&'a Job]) -> impl Iterator<Item = &'a Options> {
        let names = lineage.iter().filter_map(|it| it.name.rsplit("::").next()).chain([""]);
        names.filter_map(|it| self.overrides.get(it))
    }

    /// The options that other code gives this very class.
    pub(super) fn overrides_of(&self, job: &Job) -> Option<&Options> {
        self.overrides.get(job.name.rsplit("::").next()?)
    }

    /// The possible values of a job's option. `lineage` is the job's class followed by its superclasses.
    pub(super) fn values<'a>(&'a self, lineage: &[&'a Job], get: fn(&Options) -> &Setting) -> Values<'a> {
        let classes = lineage.iter().map(|it| &it.options);
        Values::of(self.overrides(lineage).chain(classes).chain([&self.server.defaults]).map(get))
    }

    /// Finds or creates the job of a class, which Ruby code may reopen in several places.
    fn job(&mut self, class: Option<&Definition>) -> &mut Job {
        let classes = || {
            let ancestors = class.into_iter().flat_map(Definition::ancestors);
            ancestors.filter(|it| it.kind == DefinitionKind::Class && !it.name.is_empty())
        };
        let mut names: Vec<_> = classes().map(|it| it.name.trim_start_matches("::")).collect();
        names.reverse();
        let (path, class) = (names.join("::"), classes().next());
        let index = *self.by_path.entry(path.clone()).or_insert(self.jobs.len());
        if index == self.jobs.len() {
            let name = class.map_or_else(|| Job::unnamed().name, |it| it.name.clone());
            self.jobs.push(Job { name, path, definition: class.map(|it| it.whole), ..Job::default() });
        }
        let job = &mut self.jobs[index];
        if let Some((base, _)) = class.and_then(|it| it.bases.first()) {
            job.parent = Some(constant(base).unwrap_or_default());
        }
        job
    }

    /// A job followed by those of its superclasses that are among the inputs.
    pub(super) fn lineage<'a>(&'a self, job: &'a Job, sources: &Sources) -> Vec<&'a Job> {
        let mut lineage: Vec<&Job> = Vec::new();
        for class in std::iter::successors(Some(job), |it| self.parent_of(it)) {
            if lineage.iter().any(|it| it.path == class.path) {
                break;
            }
            if let Some(span) = job.definition.filter(|_| lineage.len() > MAX_NESTING) {
                sources.exceed(ErrorKind::NestingLimit, span);
                break;
            }
            lineage.push(class);
        }
        lineage
    }

    /// A job's superclass, if it is among the inputs. As in Ruby, the enclosing modules are searched from the innermost outwards.
    pub(super) fn parent_of(&self, job: &Job) -> Option<&Job> {
        let parent = job.parent.as_deref().filter(|it| !it.is_empty())?;
        let prefixes = job.path.rmatch_indices("::").map(|(at, _)| &job.path[..at + 2]).chain([""]);
        let mut paths = prefixes.map(|it| [it, parent].concat()).filter(|it| *it != job.path);
        paths.find_map(|it| self.by_path.get(&it)).map(|it| &self.jobs[*it])
    }
}

/// The name and offset of each method that is called on an object.
pub(super) fn methods(module: &Module) -> impl Iterator<Item = (&str, usize)> {
    walk(&module.body).filter_map(|it| {
        let Visit::Expr(expression) = it else { return None };
        let ExprKind::Member(_, name) = &expression.kind else { return None };
        Some((name.as_str(), expression.span.end.saturating_sub(name.len())))
    })
}

/// Whether code appends to a list of queues with `<<`.
pub(super) fn appends_to_queues(module: &Module) -> bool {
    walk(&module.body).any(|it| match it {
        Visit::Expr(expression) => matches!(&expression.kind, ExprKind::Binary("<<", list, _)
            if path_of(list).is_some_and(|it| it.ends_with(".queues"))),
        Visit::Stmt(_) => false,
    })
}

fn constant(node: &Node) -> Option<String> {
    node.name().map(|it| it.replace('.', "::"))
}

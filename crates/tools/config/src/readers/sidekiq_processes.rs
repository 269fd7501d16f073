//! Finds the queues that Sidekiq processes serve, from config files, start commands and capsules.
//!
//! The precedence is that of `Sidekiq::CLI`: `-q` flags, then the environment's section, then the top level, then `default`.

use super::sidekiq::{is_config, setting};
use super::sidekiq_code::{Schedule, appends_to_queues};
use super::sidekiq_options::Timing;
use crate::collect::CollectTree as _;
use crate::input::relevance::{FileType, base_name, is_launcher, mentions_sidekiq};
use crate::input::source::{SourceFile, Sources};
use crate::parse::program::{self, Given, Language, Visit, walk};
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{Expr, ExprKind};

/// Words in the name of a file that production does not use.
const OTHER_ENVIRONMENTS: [&str; 6] = ["dev", "development", "test", "staging", "local", "example"];

/// Whether a process fetches from a queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Service {
    /// A process fetches from it, or the inputs say nothing about the application's processes.
    Served,
    Uncertain,
    Unserved,
}

/// The processes of all applications among the inputs, because they may share one Redis.
#[derive(Default)]
pub(crate) struct Processes {
    served: BTreeSet<String>,
    /// The names that another environment serves, or that occur in a list that could not be evaluated.
    possible: BTreeSet<String>,
    /// Whether a list may have names that occur nowhere in the inputs.
    is_incomplete: bool,
    /// The directory of each application that has a process, and whether its queues are listed.
    applications: BTreeMap<String, bool>,
    /// The directories whose `Procfile` starts Sidekiq with `-q`.
    overriding: BTreeSet<String>,
    /// Whether a production start command has no `-q`, and so takes its queues from the config file.
    uses_config: bool,
    /// The base names of the files that `-C` names.
    config_names: BTreeSet<String>,
}

impl Processes {
    /// `deployments` has the Terraform and CloudFormation files, which are not among the `sources`.
    pub(super) fn read(sources: &Sources, deployments: &Sources) -> Self {
        let (mut all, mut configs) = (Processes::default(), Vec::new());
        for file in sources.files() {
            let is_mentioned = mentions_sidekiq(&file.name, file.text());
            match FileType::of(&file.name) {
                Some(FileType::Ruby) if is_mentioned => all.add_code(file, sources),
                Some(FileType::Document) | None if is_config_file(file, sources) => configs.push(file),
                Some(FileType::Document) | None if is_mentioned => all.add_deployment(file),
                _ => {}
            }
        }
        for file in deployments.files() {
            all.add_deployment(file);
        }
        let names: BTreeSet<_> = configs.iter().map(|it| base_name(&it.name)).collect_tree();
        all.is_incomplete |= all.config_names.iter().any(|it| !names.contains(it.as_str()));
        for file in configs {
            all.add_config(file, sources);
        }
        all
    }

    /// Whether the queue of a job in this file is served.
    pub(super) fn service(&self, queue: &str, file: &SourceFile) -> Service {
        let directory = file.directory();
        let ancestors = directory.match_indices(['/', '\\']).map(|(at, _)| &directory[..at]);
        let is_listed = ancestors.chain(["", directory]).filter_map(|it| self.applications.get(it)).max();
        match is_listed {
            Some(true) if !self.is_incomplete && !self.may_serve(queue) => Service::Unserved,
            Some(true) if !self.served.contains(queue) => Service::Uncertain,
            Some(false) if !self.may_serve(queue) => Service::Uncertain,
            _ => Service::Served,
        }
    }

    fn may_serve(&self, queue: &str) -> bool {
        self.served.contains(queue) || self.possible.contains(queue)
    }

    /// Whether the name of a served queue ends with `queue`, as it would with an Active Job prefix.
    pub(super) fn serves_with_prefix(&self, queue: &str) -> bool {
        self.served.iter().any(|it| it.ends_with(queue))
    }

    fn add_application(&mut self, file: &SourceFile, is_listed: bool) {
        *self.applications.entry(application(file).to_owned()).or_default() |= is_listed;
    }

    /// Adds `name` or `name,weight`.
    fn add_queue(&mut self, entry: &str, is_production: bool) {
        // A variable, a template, or the wildcard of a plugin.
        self.is_incomplete |= entry.contains(['$', '<', '{', '%', '*', '`']);
        // A reference in Terraform or CloudFormation.
        self.is_incomplete |= ["var.", "local.", "each.", "!"].iter().any(|it| entry.starts_with(it));
        let names = if is_production { &mut self.served } else { &mut self.possible };
        names.extend(entry.split(',').next().map(|it| it.trim().trim_start_matches(':').to_owned()));
    }

    /// Adds a list whose items are names, or pairs of a name and a weight.
    fn add_list(&mut self, list: &Node, is_production: bool) {
        let items = if let Value::List(items) = &list.value { items } else { std::slice::from_ref(list) };
        for item in items {
            match item.items().first().unwrap_or(item).text() {
                Some(entry) => self.add_queue(entry, is_production),
                None => self.is_incomplete = true,
            }
        }
    }

    fn add_config(&mut self, file: &SourceFile, sources: &Sources) {
        let is_production = is_production(file);
        self.add_application(file, is_production);
        let documents = sources.documents(file);
        // ERB that prints a value on a line with another key cannot add a queue.
        let is_generated = code_lines(file.text()).any(|line| {
            line.split_once("<%")
                .is_some_and(|(key, tag)| !tag.starts_with('=') || !key.trim_end().ends_with(':'))
        });
        let Some(root) = documents.roots.first().filter(|_| !is_generated) else {
            self.is_incomplete = true;
            let words = code_lines(file.text()).flat_map(names).map(str::to_owned);
            return self.served.extend(words.chain(["default".to_owned()]));
        };
        let effective =
            |name| setting(root, "production").and_then(|it| setting(it, name)).or(setting(root, name));
        // sidekiq-limit_fetch can discover queues.
        self.is_incomplete |= effective("dynamic").is_some();
        if self.uses_config || !self.overriding.contains(application(file)) {
            match effective("queues") {
                Some(list) => self.add_list(list, is_production),
                None => self.add_queue("default", is_production),
            }
        }
        for capsule in effective("capsules").map_or(&[][..], Node::members) {
            self.add_list(setting(&capsule.node, "queues").unwrap_or(&capsule.node), is_production);
        }
        let is_other =
            |name: &str| !matches!(name.trim_start_matches(':'), "production" | "development" | "test");
        for section in root.members().iter().filter(|it| is_other(&it.name)) {
            if let Some(list) = setting(&section.node, "queues") {
                self.add_list(list, false);
            }
        }
    }

    /// Reads a Procfile, a script, a service unit or a manifest.
    fn add_deployment(&mut self, file: &SourceFile) {
        let mut lines: Vec<_> = code_lines(file.text()).collect();
        if FileType::of(&file.name) == Some(FileType::Terraform) {
            lines = without_slash_comments(lines);
        }
        let text = lines.join("\n").replace("\\\n", " ");
        // A manifest has one argument per line, so flags count anywhere in the file.
        self.add_flags(&text, is_production(file));
        let is_schedule = ["schedul", "cron"].iter().any(|it| base_name(&file.name).contains(it));
        if !is_schedule && text.to_ascii_lowercase().contains("queues") {
            self.possible.extend(names(&text).map(str::to_owned));
        }
        for arguments in text.lines().filter_map(arguments) {
            let has_queues = flags(arguments).any(|it| matches!(it, Flag::Queue(_)));
            let is_procfile = base_name(&file.name) == "Procfile";
            if has_queues && is_procfile {
                self.overriding.insert(file.directory().to_owned());
            }
            if !has_queues && is_production(file) {
                self.uses_config = true;
            }
            if has_queues && is_launcher(&file.name) {
                self.add_application(file, is_procfile);
            }
            // A variable that is not the value of a flag may expand to more flags.
            let words: Vec<_> = std::iter::once("").chain(words(arguments)).collect();
            let is_variable = |word: &str| ["$", "{{", "{%"].iter().any(|it| word.starts_with(it));
            self.is_incomplete |= words.windows(2).any(|it| is_variable(it[1]) && !it[0].starts_with('-'));
        }
    }

    fn add_flags(&mut self, text: &str, is_production: bool) {
        for flag in flags(text) {
            match flag {
                Flag::Queue(entry) => self.add_queue(entry, is_production),
                Flag::Config(path) if is_production => {
                    self.config_names.insert(base_name(path).to_owned());
                }
                Flag::Config(_) => {}
            }
        }
    }

    /// Reads capsules, embedded servers and Capistrano's settings.
    fn add_code(&mut self, file: &SourceFile, sources: &Sources) {
        if !["queue", " -q"].iter().any(|it| file.text().contains(it)) {
            return;
        }
        let program = program::read(file, Language::Ruby, sources);
        self.is_incomplete |= program.error.is_some() || appends_to_queues(&program.module);
        let schedule = Schedule::new(file, &program.module);
        for statement in &program.statements {
            let is_certain = schedule.timing(statement.span.from) == Timing::Certain;
            match (&statement.given, statement.method()) {
                (Given::Value(list), "queues") if !statement.receiver().is_empty() => {
                    self.add_list(list, is_certain);
                }
                (Given::Call(..), "push" | "concat" | "unshift" | "append" | "prepend" | "replace") => {
                    self.is_incomplete |= statement.receiver().ends_with(".queues");
                }
                (Given::Call(listed, _), "set") => {
                    if let [key, list] = listed.as_slice()
                        && matches!(key.text(), Some("sidekiq_queue" | "sidekiq_queues"))
                    {
                        self.add_list(list, is_certain);
                    }
                }
                _ => {}
            }
        }
        // A string may be a command that is run, or only text.
        for node in walk(&program.module.body) {
            if let Visit::Expr(Expr { kind: ExprKind::String(text), .. }) = node
                && (text.starts_with('-') || text.contains("sidekiq "))
            {
                self.add_flags(text, false);
            }
        }
    }
}

fn is_config_file(file: &SourceFile, sources: &Sources) -> bool {
    let name = base_name(&file.name);
    if name.starts_with("sidekiq.yml") && file.directory().ends_with("config") {
        return true;
    }
    if is_launcher(name) || !["queues", "max_retries"].iter().any(|it| file.text().contains(it)) {
        return false;
    }
    let documents = sources.documents(file);
    let is_named = file.name.contains("sidekiq");
    let has_queues = |it: &Node| it.get(":queues").is_some() || (is_named && it.get("queues").is_some());
    let lists_queues = |root: &Node| has_queues(root) || root.members().iter().any(|it| has_queues(&it.node));
    documents.roots.iter().any(|it| is_config(it) || lists_queues(it))
        || (documents.error.is_some() && file.text().contains(":queues:"))
}

/// A file's application directory: the parent of the nearest enclosing `config` directory, or else the file's own directory.
fn application(file: &SourceFile) -> &str {
    let directory = file.directory();
    let ends = directory.rmatch_indices(['/', '\\']).map(|(at, _)| at);
    let mut ancestors = std::iter::once(directory).chain(ends.map(|at| &directory[..at]));
    let config = ancestors.find(|it| base_name(it) == "config");
    config.map_or(directory, |it| it[..it.len() - "config".len()].trim_end_matches(['/', '\\']))
}

fn is_production(file: &SourceFile) -> bool {
    !base_name(&file.name).split(['.', '_', '-']).any(|it| OTHER_ENVIRONMENTS.contains(&it))
}

/// The lines of a script or of YAML, without their comments.
fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|it| !it.trim_start().starts_with('#')).filter_map(|it| it.split(" # ").next())
}

/// Drops Terraform's `//` and `/* */` comments. A block counts only at the start of a line, because an ARN can have `/*`.
fn without_slash_comments(lines: Vec<&str>) -> Vec<&str> {
    let (mut code, mut is_in_block) = (Vec::new(), false);
    for line in lines {
        if is_in_block || line.trim_start().starts_with("/*") {
            is_in_block = !line.contains("*/");
        } else if !line.trim_start().starts_with("//") {
            code.extend(line.split(" // ").next());
        }
    }
    code
}

fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && !matches!(it, '_' | '-' | '.')).filter(|it| !it.is_empty())
}

/// The words of a shell command, or of a list of arguments in JSON or YAML.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|it: char| it.is_whitespace() || matches!(it, '"' | '\'' | '[' | ']' | ';'));
    words.filter(|it| !matches!(*it, "" | "," | "-")).map(|it| it.trim_end_matches(','))
}

/// What follows the program's name, if a line may start Sidekiq.
fn arguments(line: &str) -> Option<&str> {
    let program = words(line).find(|it| matches!(base_name(it), "sidekiq" | "sidekiqswarm"))?;
    line.rsplit_once(&format!("{program} ")).or_else(|| line.rsplit_once(program)).map(|it| it.1)
}

enum Flag<'a> {
    Queue(&'a str),
    Config(&'a str),
}

fn flags(text: &str) -> impl Iterator<Item = Flag<'_>> {
    let mut words = words(text).peekable();
    let next =
        move || {
            let word = words.next()?;
            let attached = |short, long| word.strip_prefix(long).or_else(|| word.strip_prefix(short));
            let flag = match word {
                "-q" | "--queue" => words.next_if(|it| !it.starts_with('-')).map(Flag::Queue),
                "-C" | "--config" => words.next().map(Flag::Config),
                _ => attached("-q", "--queue=")
                    .map(Flag::Queue)
                    .or(attached("-C", "--config=").map(Flag::Config)),
            };
            // `git` and `tar` have a `-C` too.
            Some(flag.filter(
                |it| !matches!(it, Flag::Config(path) if !path.contains(".y") && !path.contains('$')),
            ))
        };
    std::iter::from_fn(next).flatten()
}

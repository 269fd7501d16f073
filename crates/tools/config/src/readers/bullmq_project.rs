//! Finds an application's BullMQ queues, and connects them with their workers and the calls that add jobs.

use super::bullmq_candidates::{Candidates, PossibleAttempts};
use super::bullmq_receiver::{KnownQueues, is_from_another_module};
use super::bullmq_unlinked::{Link, UnlinkedAdd, may_delete, stem, without_misspellings};
use crate::input::source::{FileId, SourceFile, Sources, Span};
use crate::parse::expression::unknown;
use crate::parse::program::{self, Definition, Given, Language, Program, Role, Statement, nearest, option};
use crate::tree::{Member, Node, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The calls and options whose imported values matter.
const WANTED: [&str; 21] = [
    "QueuePro",
    "WorkerPro",
    "upsertJobScheduler",
    "Queue",
    "Worker",
    "Processor",
    "InjectQueue",
    "registerQueue",
    "registerQueueAsync",
    "forRoot",
    "forRootAsync",
    "useFactory",
    "add",
    "name",
    "defaultJobOptions",
    "attempts",
    "removeOnFail",
    "age",
    "count",
    "lockDuration",
    "opts",
];

/// The options of a job that are often given to its queue or worker instead.
const JOB_OPTIONS: [&str; 3] = ["attempts", "backoff", "removeOnFail"];

/// Whether the imported values of this call or option matter.
pub(super) fn is_wanted(name: &str) -> bool {
    WANTED.contains(&name)
}

pub(super) struct Queue {
    pub(super) name: String,
    pub(super) span: Span,
    pub(super) defaults: Option<Node>,
    pub(super) worker: Option<Node>,
    /// The options of each call that adds a job.
    pub(super) jobs: Vec<Option<Node>>,
    /// The calls whose queue could not be identified, and whose findings are reported under this one.
    pub(super) unlinked: Vec<(UnlinkedAdd, Link)>,
    /// The attempts of all such calls that may add a job to it: those that are named after it, and those that fit no queue.
    pub(super) possible_attempts: Vec<Rc<[PossibleAttempts]>>,
    /// Whether a `failed` listener sees the job before it is removed.
    pub(super) has_listener: bool,
    /// Whether a job with its own `attempts` is added to a queue that could not be identified.
    pub(super) may_get_attempts: bool,
    /// Job options among the options of the queue itself or of a worker, where BullMQ does not read them.
    pub(super) misplaced: Vec<Member>,
}

/// For each name, the files that define it, each with an index into `Project::queues`.
type Index<'a> = BTreeMap<String, Vec<(&'a SourceFile, usize)>>;

#[derive(Default)]
struct Project<'a> {
    queues: Vec<Queue>,
    /// The file of each queue.
    files: Vec<&'a SourceFile>,
    names: Index<'a>,
    /// The queue that each call returns, by the span of the call's name.
    created: BTreeMap<Span, usize>,
    /// The queues by variable name, for variables that the evaluator cannot follow, such as an injected field.
    variables: Index<'a>,
    /// The same by file and name, once all of them are known.
    variables_by_file: BTreeMap<(FileId, String), Vec<usize>>,
    /// The queues by the name of the class or function that creates them, as in `Mail.getInstance()`.
    factories: Index<'a>,
    /// The string first arguments of the calls of each function or class whose name ends in `Queue` or `Worker`.
    arguments: BTreeMap<&'a str, Vec<&'a str>>,
    /// The application's classes and functions.
    definitions: BTreeMap<Span, &'a Definition>,
    /// The files that have a `failed` listener.
    listeners: BTreeSet<FileId>,
    /// The names that each file imports.
    imported: BTreeSet<(FileId, &'a str)>,
    unlinked: Vec<(&'a SourceFile, UnlinkedAdd)>,
    known: KnownQueues,
    /// The file, config key and options of each `BullModule.forRoot` or `forRootAsync` call.
    roots: Vec<(&'a SourceFile, Option<&'a str>, Node)>,
}

pub(super) fn queues(files: &[&SourceFile], sources: &Sources) -> Vec<Queue> {
    let programs: Vec<_> =
        files.iter().map(|it| (*it, program::read(it, Language::JavaScript, sources))).collect();
    let statements = || programs.iter().flat_map(|(file, all)| all.statements.iter().map(|it| (*file, it)));
    let mut project = Project::default();
    for (_, program) in &programs {
        project.definitions.extend(program.definitions.iter().map(|it| (it.whole, &**it)));
    }
    for (file, program) in &programs {
        project.index(file, program);
    }
    statements().for_each(|(file, it)| project.define(file, it));
    // A producer may precede the file that assigns its queue.
    statements().for_each(|(file, it)| project.assign(file, it));
    statements().for_each(|(file, it)| project.add_worker(file, it));
    // A worker may be all that is known of an injected queue.
    statements().for_each(|(file, it)| project.inject(file, it));
    for (name, entries) in &project.variables {
        for (file, index) in entries {
            project.variables_by_file.entry((file.id, name.clone())).or_default().push(*index);
        }
    }
    statements().for_each(|(file, it)| project.add_jobs(file, it));
    let has_attempts = project.unlinked.iter().any(|it| it.1.options.get("attempts").is_some());
    project.place_unlinked_calls();
    for queue in &mut project.queues {
        queue.may_get_attempts = has_attempts;
    }
    project.queues
}

/// A queue's name. If a short call computes it, the call's text is used, to distinguish queues that one function names.
fn queue_name<'a>(file: &'a SourceFile, name: &'a Node) -> &'a str {
    let written = file.text().get(name.span.from..name.span.to).filter(|_| name.span.file == file.id);
    let is_call = |it: &&str| it.len() < 80 && it.ends_with(')') && !it.ends_with("()") && !it.contains('\n');
    let call = written.filter(is_call).filter(|_| matches!(name.value, Value::Unknown(_)));
    call.or(name.name().filter(|it| *it != "$")).unwrap_or("queue")
}

/// The options that a NestJS registration provides, directly or through a factory.
fn provided(call: &Statement, argument: &Node) -> Node {
    let provider = ["useFactory", "useClass", "useExisting"].iter().find_map(|it| argument.get(it));
    provider.filter(|_| call.original_method().ends_with("Async")).unwrap_or(argument).clone()
}

fn find(index: &Index, name: &str, file: &SourceFile) -> Vec<usize> {
    let entries = index.get(name).map_or(&[][..], Vec::as_slice);
    nearest(file, entries.iter().copied())
}

fn last_part(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or_default()
}

fn is_root(call: &Statement) -> bool {
    let origin = call.target.origin.as_ref().and_then(|it| it.name.rsplit('.').nth(1));
    origin.unwrap_or(call.receiver()) == "BullModule"
}

fn is_failed_listener(statement: &Statement) -> bool {
    let Given::Call(arguments, _) = &statement.given else { return false };
    let method = statement.original_method();
    let is_subscription = matches!(method, "on" | "addListener") || method.ends_with("Event");
    method == "OnQueueFailed" || (is_subscription && arguments.first().and_then(Node::text) == Some("failed"))
}

/// The innermost function around a statement that has a parameter of this name.
fn owner_of<'s>(statement: &'s Statement, parameter: &str) -> Option<&'s Definition> {
    statement.scope.as_ref()?.ancestors().find(|it| it.parameters.iter().any(|it| it == parameter))
}

/// A constructor's parameter does not count, because it may be an injected queue.
fn has_parameter_as_receiver(call: &Statement) -> bool {
    owner_of(call, call.receiver()).is_some_and(|it| it.name != "constructor")
}

/// The first of these job options that an options object has.
fn misplaced(options: Option<&Node>, names: &[&str]) -> Option<Member> {
    names
        .iter()
        .find_map(|name| {
            options?.members().iter().rfind(|it| it.name == *name && it.node.value != Value::Null)
        })
        .cloned()
}

impl<'a> Project<'a> {
    fn index(&mut self, file: &'a SourceFile, program: &'a Program) {
        self.imported.extend(program.imports.iter().filter_map(|it| Some((file.id, it.local.as_deref()?))));
        self.known.add_typed_variables(file, program);
        for statement in &program.statements {
            let Given::Call(arguments, _) = &statement.given else { continue };
            if let Some(([key @ .., options], _)) = statement.call_of(&["forRoot", "forRootAsync"])
                && is_root(statement)
            {
                self.roots.push((file, key.first().and_then(Node::name), provided(statement, options)));
            }
            if let Some(argument) = arguments.first().and_then(Node::text) {
                let callee = self.callee(statement).map_or(statement.original_method(), |it| &it.name);
                if ["Queue", "Worker"].iter().any(|it| callee.ends_with(it)) {
                    self.arguments.entry(callee).or_default().push(argument);
                }
            }
            if is_failed_listener(statement) {
                self.listeners.insert(file.id);
            }
        }
    }

    /// The application's own class or function that a statement calls by name.
    fn callee(&self, call: &Statement) -> Option<&'a Definition> {
        self.definitions.get(&call.target.definition?).copied().filter(|_| call.receiver().is_empty())
    }

    /// Whether a call may be to BullMQ: its callee is not defined by the application, or is a subclass.
    fn is_library_call(&self, call: &Statement) -> bool {
        self.callee(call).is_none_or(|it| !it.bases.is_empty())
    }

    fn add(&mut self, file: &'a SourceFile, name: &str, span: Span, defaults: Option<Node>) -> usize {
        let index = self.queues.len();
        self.names.entry(name.to_owned()).or_default().push((file, index));
        self.files.push(file);
        self.queues.push(Queue {
            name: name.to_owned(),
            span,
            defaults,
            worker: None,
            jobs: Vec::new(),
            unlinked: Vec::new(),
            possible_attempts: Vec::new(),
            has_listener: false,
            may_get_attempts: false,
            misplaced: Vec::new(),
        });
        index
    }

    /// The names that callers pass, if a queue's name is the first parameter of the enclosing function.
    fn passed_names(&self, call: &Statement, name: &Node) -> Option<Vec<&'a str>> {
        let Value::Unknown(variable) = &name.value else { return None };
        let function = owner_of(call, variable).filter(|it| it.parameters.first() == Some(variable))?;
        let callee = if function.name == "constructor" { function.parent.as_deref()? } else { function };
        self.arguments.get(callee.name.as_str()).cloned()
    }

    /// The queues that a worker's first argument denotes: a name, a factory's parameter, or `queue.name`.
    fn consumed(&self, file: &SourceFile, call: &Statement, name: &str, argument: &Node) -> Vec<usize> {
        let names = self.passed_names(call, argument).unwrap_or_else(|| vec![name]);
        let queues: Vec<_> = names.iter().flat_map(|it| find(&self.names, it, file)).collect();
        let Some(object) = name.strip_suffix(".name").filter(|_| queues.is_empty()) else { return queues };
        if let Some(index) = call.reference(argument).and_then(|it| self.created.get(&it.created_by?)) {
            return vec![*index];
        }
        match object.trim_start_matches("this.").split_once('.') {
            Some((class, _)) => find(&self.factories, class, file),
            None => find(&self.variables, object.trim_start_matches("this."), file),
        }
    }

    fn define(&mut self, file: &'a SourceFile, statement: &Statement) {
        if let Some(([name, rest @ ..], _)) = statement.call_of(&["Queue", "QueuePro"])
            && !name.is_map()
            && !matches!(&name.value, Value::Unknown(it) if it == "this")
            && self.is_library_call(statement)
        {
            let defaults = rest.last().and_then(|it| option(it, "defaultJobOptions"));
            let index = self.add(file, queue_name(file, name), name.span, defaults);
            self.created.insert(statement.span, index);
            if !is_from_another_module(statement) {
                self.known.add_constructor(file, statement);
                self.queues[index].misplaced.extend(misplaced(rest.last(), &JOB_OPTIONS));
            }
            for alias in self.passed_names(statement, name).unwrap_or_default() {
                self.names.entry(alias.to_owned()).or_default().push((file, index));
            }
            if let Some(factory) = statement.scope.as_ref().and_then(|it| it.ancestors().last()) {
                self.factories.entry(factory.name.clone()).or_default().push((file, index));
            }
            if let Role::AssignedTo(variable) = &statement.role {
                self.variables.entry(last_part(variable).to_owned()).or_default().push((file, index));
            }
        }
        for argument in
            statement.call_of(&["registerQueue", "registerQueueAsync"]).into_iter().flat_map(|it| it.0)
        {
            let options = provided(statement, argument);
            // NestJS merges shallowly: a queue's `defaultJobOptions` replace those of `forRoot`.
            let defaults = option(&options, "defaultJobOptions").or_else(|| {
                let key = argument.get("configKey").and_then(Node::name);
                match nearest(file, self.roots.iter().filter(|it| it.1 == key).map(|it| (it.0, &it.2)))[..] {
                    [root] => option(root, "defaultJobOptions"),
                    _ => Some(unknown("defaultJobOptions", argument.span)),
                }
            });
            let name = argument.get("name").or(options.get("name")).and_then(Node::name);
            let index = self.add(file, name.unwrap_or("default"), argument.span, defaults);
            self.queues[index].misplaced.extend(misplaced(Some(&options), &JOB_OPTIONS));
        }
    }

    /// Records the variable that gets a queue from a factory, or a change to an existing queue's options.
    fn assign(&mut self, file: &'a SourceFile, statement: &Statement) {
        if let Some(index) = statement.target.created_by.and_then(|it| self.created.get(&it))
            && matches!(statement.given, Given::Value(_))
            && statement.name.split('.').any(|it| matches!(it, "defaultJobOptions" | "jobsOpts"))
        {
            self.queues[*index].defaults = Some(unknown("defaultJobOptions", statement.span));
        }
        let (variable, source) = match (&statement.given, &statement.role) {
            (Given::Call(..), Role::AssignedTo(variable)) => {
                (variable, self.callee(statement).map_or(statement.name.as_str(), |it| &it.name))
            }
            (Given::Value(Node { value: Value::Unknown(source), .. }), _) => {
                (&statement.name, source.as_str())
            }
            _ => return,
        };
        if source.contains("Queue")
            && let [index] = find(&self.factories, source.split('.').next().unwrap_or_default(), file)[..]
        {
            if matches!(statement.given, Given::Call(..)) {
                self.created.entry(statement.span).or_insert(index);
            }
            let known = self.variables.entry(last_part(variable).to_owned()).or_default();
            known.retain(|it| it.0.id != file.id);
            known.push((file, index));
        }
    }

    fn inject(&mut self, file: &'a SourceFile, statement: &Statement) {
        if let Some((arguments, _)) = statement.call_of(&["InjectQueue"])
            && let Role::DecoratesVariable(variable) = &statement.role
        {
            let name = arguments.first().map_or(Some("default"), Node::name).unwrap_or("queue");
            let queues = find(&self.names, name, file).into_iter().take(1).map(|it| (file, it));
            self.known.add_variable(file, variable);
            self.variables.entry(variable.clone()).or_default().extend(queues);
        }
    }

    fn add_worker(&mut self, file: &'a SourceFile, statement: &Statement) {
        let calls = (statement.call_of(&["Worker", "WorkerPro"]), statement.call_of(&["Processor"]));
        let (first, options) = match calls {
            // Web workers and worker threads take no processor.
            (Some(([first, processor, rest @ ..], _)), _)
                if !processor.is_map() && self.is_library_call(statement) =>
            {
                (first, rest.first())
            }
            (_, Some(([first, rest @ ..], _))) => (first, rest.first()),
            _ => return,
        };
        let name = queue_name(file, first.get("name").unwrap_or(first));
        let mut queues = self.consumed(file, statement, name, first);
        if queues.is_empty() {
            // Job options are set by the producer.
            queues.push(self.add(file, name, first.span, Some(unknown("defaultJobOptions", first.span))));
        }
        for index in queues {
            let queue = &mut self.queues[index];
            // Any of a queue's workers may take a job.
            let removal = |it: Option<&Node>| option(it?, "removeOnFail").map(|it| it.value);
            queue.worker = match (removal(queue.worker.as_ref()), removal(options)) {
                (Some(_), None) => queue.worker.take(),
                (Some(a), Some(b)) if a != b => Some(unknown("worker", statement.span)),
                _ => options.cloned(),
            };
            queue.has_listener |= self.listeners.contains(&file.id);
            // A worker has a `removeOnFail` of its own.
            if !is_from_another_module(statement) {
                queue.misplaced.extend(misplaced(options, &JOB_OPTIONS[..2]));
            }
        }
    }

    fn add_jobs(&mut self, file: &'a SourceFile, statement: &Statement) {
        let Given::Call(arguments, _) = &statement.given else { return };
        let Some(first) = arguments.first() else { return };
        match statement.method() {
            "add" => {
                self.add_job(file, statement, arguments.get(if first.is_map() { 1 } else { 2 }).cloned());
            }
            "upsertJobScheduler" => {
                let mut options = arguments.get(2).and_then(|it| option(it, "opts"));
                // A scheduler's jobs repeat, like those that are added with this option.
                if let Some(Node { value: Value::Map(members), .. }) = &mut options {
                    members.push(Member {
                        name: "repeat".to_owned(),
                        at: first.span.from,
                        node: first.clone(),
                    });
                    self.add_job(file, statement, options);
                }
            }
            "addBulk" => {
                for job in first.items() {
                    self.add_job(file, statement, option(job, "opts"));
                }
            }
            _ => {}
        }
    }

    fn add_job(&mut self, file: &'a SourceFile, call: &Statement, mut options: Option<Node>) {
        let variable = call.receiver().rsplit('.').next().filter(|it| !it.is_empty()).unwrap_or("queue");
        let method = call.target.definition.and_then(|it| self.definitions.get(&it));
        let is_own_method = method.is_some_and(|it| it.name == call.method());
        let is_known_queue =
            !is_own_method && self.known.is_receiver(file, call, has_parameter_as_receiver(call));
        if !is_known_queue {
            options = options.map(|it| without_misspellings(file, call, it));
        }
        // The application's own `add` may take a payload here, and `backoff` is an ordinary key of one.
        if is_own_method && let Some(Node { value: Value::Map(members), .. }) = &mut options {
            members.retain(|it| it.name != "backoff");
        }
        if let Some(index) = self.linked_queue(file, call, variable) {
            self.queues[index].jobs.push(options);
        } else if let Some(options) = options {
            self.unlinked
                .extend(UnlinkedAdd::new(file, call, variable, options, is_known_queue).map(|it| (file, it)));
        }
    }

    fn linked_queue(&self, file: &SourceFile, call: &Statement, variable: &str) -> Option<usize> {
        if let Some(index) = call.target.created_by.and_then(|it| self.created.get(&it)) {
            return Some(*index);
        }
        if has_parameter_as_receiver(call) {
            return None;
        }
        let queues = match self.variables_by_file.get(&(file.id, variable.to_owned())) {
            Some(queues) => queues.clone(),
            None if self.imported.contains(&(file.id, variable)) => find(&self.variables, variable, file),
            None => return None,
        };
        if let [index] = queues[..] { Some(index) } else { None }
    }

    /// An unlinked call may be for the queues that its variable is named after, or else for any.
    fn place_unlinked_calls(&mut self) {
        let (mut named, mut all) = (BTreeMap::<String, Candidates>::new(), Candidates::default());
        for (index, (queue, file)) in self.queues.iter().zip(&self.files).enumerate() {
            named.entry(stem(&queue.name)).or_default().add_queue(file, index);
            all.add_queue(file, index);
        }
        for (position, (file, call)) in std::mem::take(&mut self.unlinked).into_iter().enumerate() {
            let (candidates, may_fit) = match named.get_mut(&stem(&call.variable)) {
                Some(candidates) if !call.has_plain_name() => (candidates, true),
                _ => (&mut all, call.has_plain_name()),
            };
            candidates.add_call(position, &call);
            self.place(file, call, candidates, may_fit);
        }
        for candidates in named.into_values().chain([all]) {
            let attempts: Rc<[_]> = candidates.attempts.into();
            for index in candidates.queues {
                self.queues[index].possible_attempts.push(Rc::clone(&attempts));
            }
        }
    }

    /// Chooses the queue under which an unlinked call's findings are reported. `may_fit` is whether its name suits the candidates.
    fn place(&mut self, file: &'a SourceFile, call: UnlinkedAdd, candidates: &Candidates<'a>, may_fit: bool) {
        // The variable may be injected by the name of a queue that is defined outside the inputs.
        let is_foreign = self.variables.get(&call.variable).is_some_and(Vec::is_empty);
        let is_presumed = may_fit && candidates.queues.len() == 1 && !is_foreign;
        // Its finding needs a queue, and must not be put under one that it may not concern.
        let needs_queue = if candidates.queues.is_empty() {
            call.options.get("removeOnFail").is_some() || call.is_misspelled()
        } else {
            !is_presumed && may_delete(call.options.get("removeOnFail"))
        };
        if needs_queue {
            let index =
                self.add(file, &call.variable, call.span, Some(unknown("defaultJobOptions", call.span)));
            self.queues[index].jobs.push(Some(call.options));
        } else if let Some(index) = candidates.nearest(file) {
            self.queues[index]
                .unlinked
                .push((call, if is_presumed { Link::Presumed } else { Link::Nearest }));
        }
    }
}

//! Finds an application's BullMQ queues, and connects them with their workers and the calls that add jobs.

use crate::script::imports::{self, nearest};
use crate::script::{Given, Language, Statement, is_identifier, option, uncommented};
use crate::source::{SourceFile, Sources, Span};
use crate::tree::{Member, Node, Value};
use std::collections::BTreeMap;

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
    /// Whether a `failed` listener sees the job before it is removed.
    pub(super) has_listener: bool,
    /// Whether a job with its own `attempts` is added to a queue that could not be identified.
    pub(super) may_get_attempts: bool,
}

/// Indexes of queues by name, each with the file that defines the name.
type Index<'a> = BTreeMap<String, Vec<(&'a SourceFile, usize)>>;

#[derive(Default)]
struct Project<'a> {
    queues: Vec<Queue>,
    names: Index<'a>,
    variables: Index<'a>,
    /// The class or function that creates a queue, as in `Mail.getInstance()`.
    factories: Index<'a>,
    /// The first arguments that each function is called with.
    arguments: BTreeMap<&'a str, Vec<&'a str>>,
    has_untraced_attempts: bool,
    /// The key and options of each `BullModule.forRoot`.
    roots: Vec<(&'a SourceFile, Option<&'a str>, Node)>,
}

pub(super) fn queues(files: &[&SourceFile], sources: &Sources) -> Vec<Queue> {
    let read = |file| {
        let mut all = imports::read(file, Language::Braces, sources, &is_wanted);
        all.retain(|it| match &it.given {
            Given::Value(node) => node.name().is_some_and(|it| it.contains("Queue")),
            Given::Call(..) => {
                is_wanted(it.method())
                    || ["addBulk", "Queue", "Worker"].iter().any(|end| it.name.ends_with(end))
            }
        });
        (file, all)
    };
    let programs: Vec<_> = files.iter().copied().map(read).collect();
    let statements = || programs.iter().flat_map(|(file, all)| all.iter().map(move |it| (*file, it)));
    let mut project = Project::default();
    for (file, statement) in statements().filter(|it| it.1.receiver() == "BullModule") {
        if let Some(([key @ .., options], _)) = statement.call_of(&["forRoot", "forRootAsync"]) {
            project.roots.push((file, key.first().and_then(Node::name), provided(statement, options)));
        }
    }
    for (_, statement) in statements() {
        if let Given::Call(arguments, _) = &statement.given {
            project
                .arguments
                .entry(statement.method())
                .or_default()
                .extend(arguments.first().and_then(Node::text));
        }
    }
    let mut previous = None;
    for (file, statement) in statements() {
        project.define(file, statement, previous.replace(statement));
    }
    // A producer may precede the file that assigns its queue.
    statements()
        .filter(|it| matches!(it.1.given, Given::Value(_)))
        .for_each(|(file, it)| project.connect(file, it));
    statements().for_each(|(file, it)| project.connect(file, it));
    for queue in &mut project.queues {
        queue.may_get_attempts = project.has_untraced_attempts;
    }
    project.queues
}

fn unknown(name: &str, span: Span) -> Node {
    Node { value: Value::Unknown(name.to_owned()), span }
}

/// The options that a NestJS registration provides, directly or through a factory.
fn provided(call: &Statement, argument: &Node) -> Node {
    let provider = ["useFactory", "useClass", "useExisting"].iter().find_map(|it| argument.get(it));
    provider.filter(|_| call.name.ends_with("Async")).unwrap_or(argument).clone()
}

fn find(index: &Index, name: &str, file: &SourceFile) -> Vec<usize> {
    let entries = index.get(name).map_or(&[][..], Vec::as_slice);
    nearest(file, entries.iter().copied())
}

/// The name of the top-level class or function that contains an offset.
fn enclosing_definition(text: &str, at: usize) -> Option<&str> {
    let header = text[..at].lines().rfind(|it| it.starts_with(char::is_alphabetic))?;
    header.split([' ', '(', '<', ':']).skip_while(|it| !matches!(*it, "class" | "function" | "const")).nth(1)
}

fn has_listener(file: &SourceFile) -> bool {
    let code = uncommented(file.text(), Language::Braces).replace('"', "'");
    ["on('failed'", "Event('failed'", "@OnQueueFailed"].iter().any(|it| code.contains(it))
}

impl<'a> Project<'a> {
    fn add(&mut self, file: &'a SourceFile, name: &str, span: Span, defaults: Option<Node>) -> usize {
        let index = self.queues.len();
        self.names.entry(name.to_owned()).or_default().push((file, index));
        self.queues.push(Queue {
            name: name.to_owned(),
            span,
            defaults,
            worker: None,
            jobs: Vec::new(),
            has_listener: false,
            may_get_attempts: false,
        });
        index
    }

    /// The names that callers pass, if a queue's name is the first parameter of the enclosing function.
    fn passed_names(&self, file: &SourceFile, name: &Node) -> Option<Vec<&'a str>> {
        let Value::Unknown(variable) = &name.value else { return None };
        let (text, at) = (file.text(), name.span.from);
        let function = enclosing_definition(text, at)?;
        let parameters = text[..at].rsplit_once(function)?.1.split_once('(')?.1;
        parameters.split([',', ':', ')']).next().filter(|it| it.trim() == variable)?;
        self.arguments.get(function).cloned()
    }

    /// The queues that a worker's first argument denotes: a name, a factory's parameter, or `queue.name`.
    fn consumed(&self, file: &SourceFile, name: &str, argument: &Node) -> Vec<usize> {
        let names = self.passed_names(file, argument).unwrap_or_else(|| vec![name]);
        let queues: Vec<_> = names.iter().flat_map(|it| find(&self.names, it, file)).collect();
        let source = file.text().get(argument.span.from..argument.span.to).unwrap_or_default();
        let Some(object) = source.strip_suffix(".name").filter(|_| queues.is_empty()) else { return queues };
        match object.trim_start_matches("this.").split_once('.') {
            Some((class, _)) => find(&self.factories, class, file),
            None => find(&self.variables, object.trim_start_matches("this."), file),
        }
    }

    fn define(&mut self, file: &'a SourceFile, statement: &Statement, previous: Option<&Statement>) {
        if let Some(([name, rest @ ..], _)) = statement.call_of(&["Queue", "QueuePro"])
            && !name.is_map()
            && file.text()[name.span.from..name.span.to] != *"this"
        {
            let defaults = rest.last().and_then(|it| option(it, "defaultJobOptions"));
            let index =
                self.add(file, name.name().filter(|it| *it != "$").unwrap_or("queue"), name.span, defaults);
            for alias in self.passed_names(file, name).unwrap_or_default() {
                self.names.entry(alias.to_owned()).or_default().push((file, index));
            }
            if let Some(factory) = enclosing_definition(file.text(), statement.span.from) {
                self.factories.entry(factory.to_owned()).or_default().push((file, index));
            }
            if let Some(variable) = previous.filter(|it| matches!(it.given, Given::Value(_))) {
                self.variables.entry(variable.method().to_owned()).or_default().push((file, index));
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
            self.add(file, name.unwrap_or("default"), argument.span, defaults);
        }
    }

    fn connect(&mut self, file: &'a SourceFile, statement: &Statement) {
        let Given::Call(arguments, named) = &statement.given else {
            let factory = statement.nodes().find_map(|it| it.name()?.split('.').next());
            if let [index] = find(&self.factories, factory.unwrap_or_default(), file)[..] {
                let known = self.variables.entry(statement.method().to_owned()).or_default();
                known.retain(|it| it.0.id != file.id);
                known.push((file, index));
            }
            return;
        };
        let Some(first) = arguments.first() else { return };
        let name = first.get("name").unwrap_or(first).name().unwrap_or("queue");
        match statement.method().trim_end_matches("Pro") {
            // Web workers and worker threads take no processor.
            "Worker" if arguments.get(1).is_none_or(Node::is_map) => {}
            method @ ("Worker" | "Processor") => {
                let mut queues = self.consumed(file, name, first);
                if queues.is_empty() {
                    // Job options are set by the producer.
                    queues.push(self.add(
                        file,
                        name,
                        first.span,
                        Some(unknown("defaultJobOptions", first.span)),
                    ));
                }
                for index in queues {
                    self.queues[index].worker =
                        arguments.get(if method == "Worker" { 2 } else { 1 }).cloned();
                    self.queues[index].has_listener |= has_listener(file);
                }
            }
            "InjectQueue" => {
                let declaration =
                    file.text()[named.span.to..].split([':', ',', ')', '?', '!']).next().unwrap_or_default();
                if let Some(variable) =
                    declaration.split_whitespace().next_back().filter(|it| is_identifier(it))
                {
                    let queues = find(&self.names, name, file).into_iter().take(1).map(|it| (file, it));
                    self.variables.entry(variable.to_owned()).or_default().extend(queues);
                }
            }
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

    fn add_job(&mut self, file: &'a SourceFile, call: &Statement, options: Option<Node>) {
        let variable = call.receiver().rsplit('.').next().filter(|it| !it.is_empty()).unwrap_or("queue");
        let sets = |name: &str| options.as_ref().is_some_and(|it| it.get(name).is_some());
        let is_visible = || {
            self.variables[variable].iter().any(|it| it.0.id == file.id)
                || imports::import_of(file.text(), variable, Language::Braces).is_some()
        };
        let index = match find(&self.variables, variable, file)[..] {
            [index] if is_visible() => index,
            _ => {
                self.has_untraced_attempts |= sets("attempts");
                if !sets("removeOnFail") {
                    return;
                }
                // The job's own options apply whichever queue this is.
                self.add(file, variable, call.span, Some(unknown("defaultJobOptions", call.span)))
            }
        };
        self.queues[index].jobs.push(options);
    }
}

//! Finds Celery's tasks in a Python file, including those that use a wrapper of the task decorator.

use super::celery_config::{DECORATORS, Found, Site, entries, unresolved};
use super::celery_delays::sent_option;
use crate::input::source::{FileId, Sources, Span};
use crate::parse::program::{
    self, Definition, DefinitionKind, Given, Language, Program, Reference, Role, Statement,
};
use crate::tree::{Node, Value};
use std::rc::Rc;

/// A task function or class.
pub(super) struct Task {
    pub(super) name: String,
    pub(super) span: Span,
    pub(super) base: Option<Base>,
    /// The whole definition, if it is a class.
    pub(super) class: Option<Span>,
    /// Whether its decorator has no parentheses.
    pub(super) is_bare: bool,
    /// Whether it is one call's message, whose options override those of the task of this name.
    pub(super) is_message: bool,
    /// The calls that give a decorator its options.
    pub(super) calls: Vec<Span>,
    /// The file that defines the app of its decorator.
    pub(super) app: Option<FileId>,
    pub(super) options: Vec<Found>,
}

/// The class that a task inherits its options from.
pub(super) struct Base {
    /// The class's original name, without its module, even if it is imported under an alias.
    pub(super) name: String,
    pub(super) definition: Option<Span>,
}

impl Base {
    fn new(node: &Node, reference: Option<&Reference>) -> Option<Self> {
        let imported = reference.and_then(|it| it.origin.as_ref()).map(|it| &*it.name);
        let name = imported.filter(|it| !it.is_empty()).or(node.name())?.rsplit('.').next()?;
        Some(Base { name: name.to_owned(), definition: reference.and_then(|it| it.definition) })
    }
}

pub(super) fn program_at(span: Span, sources: &Sources) -> Option<Rc<Program>> {
    Some(program::read(sources.get(span.file)?, Language::Python, sources))
}

impl Task {
    /// The task that a class defines, without its options.
    pub(super) fn of_class(class: &Definition, text: &str) -> Option<Self> {
        let mut bases = class.bases.iter().filter_map(|(node, reference)| Base::new(node, Some(reference)));
        let base = bases.find(|it| it.name.contains("Task"))?;
        let from = text.get(..class.bases[0].0.span.from)?.rfind(&class.name)?;
        Some(Task {
            name: class.name.clone(),
            span: Span::new(class.whole.file, from, from + class.name.len()),
            base: Some(base),
            class: Some(class.whole),
            is_bare: false,
            is_message: false,
            calls: Vec::new(),
            app: None,
            options: Vec::new(),
        })
    }

    /// The task that a decorator defines, and all of its keyword arguments.
    pub(super) fn of_decorator(decorator: &Statement, sources: &Sources) -> Option<(Self, Node)> {
        let Role::Decorates(function) = &decorator.role else { return None };
        let calls = task_calls(decorator, sources)?;
        let mut task = Task::new(&function.name, decorator, &calls);
        task.is_bare = decorator.whole.to == decorator.span.to;
        let options = calls.iter().filter_map(|it| it.nodes().last()).flat_map(Node::members).cloned();
        Some((task, Node { value: Value::Map(options.collect()), span: decorator.span }))
    }

    /// The message of a call such as `build.apply_async(time_limit=9)`, if the call may set a time limit.
    pub(super) fn of_message(call: &Statement) -> Option<Self> {
        let limit = |name| {
            let found = Found::new(name, Site::Task, call.span.from, &sent_option(call, name)?)?;
            Some(Found { is_anchor: false, ..found })
        };
        let options: Vec<_> = ["time_limit", "soft_time_limit"].into_iter().filter_map(limit).collect();
        let name = call.nodes().next().and_then(Node::text).unwrap_or(call.receiver());
        let name = name.rsplit('.').next().filter(|it| !it.is_empty()).unwrap_or(call.method());
        (!options.is_empty()).then(|| Task { options, is_message: true, ..Task::new(name, call, &[]) })
    }

    /// The task that a non-decorator call such as `app.task(run, time_limit=9)` defines, if the call sets an option.
    pub(super) fn of_call(call: &Statement) -> Option<Self> {
        call.call_of(&DECORATORS).filter(|_| !matches!(call.role, Role::Decorates(_)))?;
        let name = match &call.role {
            Role::AssignedTo(name) => name,
            _ => call.function().map_or(call.method(), |it| &it.name),
        };
        let task = Task::new(name, call, std::slice::from_ref(call));
        let sets_option = task.options.iter().any(|it| it.key.starts_with("task_"));
        sets_option.then_some(Task { calls: Vec::new(), ..task })
    }

    fn new(name: &str, decorator: &Statement, calls: &[Statement]) -> Self {
        let mut task = Task {
            name: name.to_owned(),
            span: decorator.span,
            base: None,
            class: None,
            is_bare: false,
            is_message: false,
            calls: calls.iter().map(|it| it.span).collect(),
            app: None,
            options: Vec::new(),
        };
        if calls.is_empty() {
            task.options = unresolved(decorator.method(), decorator.span, Site::Task);
        }
        for call in calls {
            let Given::Call(_, named) = &call.given else { continue };
            task.options.extend(entries(named, Site::Task));
            task.base = named.get("base").and_then(|it| Base::new(it, call.reference(it))).or(task.base);
            task.app = task.app.or(call.target.created_by.map(|it| it.file));
        }
        task
    }
}

/// The calls whose keyword arguments a decorator passes to Celery, in ascending precedence.
///
/// The list is empty if they are unknown, and `None` if the decorator defines no task.
fn task_calls(decorator: &Statement, sources: &Sources) -> Option<Vec<Statement>> {
    let is_task = |it: &Statement| it.call_of(&DECORATORS).is_some();
    let last = std::iter::successors(Some(decorator), |it| it.forwards_to.as_deref()).last()?;
    // `slow = app.task(…)` or `slow = partial(app.task, …)`.
    if let Some(span) = last.target.created_by
        && let Some(creator) = program_at(span, sources)?.call_at(span)
    {
        let partial = creator.call_of(&["partial"]).and_then(|it| it.0.first());
        let wrapped = partial.and_then(|it| Base::new(it, creator.reference(it)));
        if is_task(creator) || wrapped.is_some_and(|it| DECORATORS.contains(&&*it.name)) {
            return Some(vec![creator.clone(), last.clone()]);
        }
    }
    if is_task(last) && last.target.definition.is_none() {
        return Some(vec![last.clone()]);
    }
    // A function that applies the task decorator somewhere in its body.
    if let Some(whole) = last.target.definition.or(decorator.target.definition)
        && let Some(program) = program_at(whole, sources)
        && is_function(&program, whole)
    {
        match program.within(whole).iter().filter(|it| is_task(it)).take(2).collect::<Vec<_>>()[..] {
            [] => {}
            [only] => return Some(vec![only.clone()]),
            _ => return Some(Vec::new()),
        }
    }
    if is_task(last) {
        return Some(vec![last.clone()]);
    }
    let options = entries(decorator.nodes().last()?, Site::Task);
    (decorator.method().contains("task") && options.iter().any(|it| it.key.starts_with("task_")))
        .then(Vec::new)
}

fn is_function(program: &Program, whole: Span) -> bool {
    let index = program.definitions.partition_point(|it| it.whole.from < whole.from);
    program.definitions.get(index).is_some_and(|it| it.kind != DefinitionKind::Class)
}

//! An evaluated assignment or call, and how readers look up the options in it.

use super::{Definition, DefinitionKind, Guard};
use crate::input::source::{FileId, Span};
use crate::tree::{Member, Node, Value};
use std::rc::Rc;

/// An assignment, a call or a decorator.
///
/// A node's span is where the value is used. The entries of a map keep the spans of their definitions, which may be in
/// another file. A function as a value is unknown, except NestJS's `useFactory`, which is the object that it returns.
#[derive(Clone, Debug)]
pub(crate) struct Statement {
    /// The name as it is written, with `::`, `?.` and literal subscripts as dots: `app.conf.timezone`, `this.queue.add`, `Q`.
    /// In a chain it is the part after the previous call: `on` in `new Worker().on()`.
    pub(crate) name: String,
    /// The span of `name`.
    pub(crate) span: Span,
    /// The whole assignment or call.
    pub(crate) whole: Span,
    pub(crate) given: Given,
    pub(crate) role: Role,
    /// What the callee refers to or, for an assignment, the object whose attribute is assigned.
    pub(crate) target: Reference,
    /// The innermost class or function around the statement. A decorator is outside of what it decorates.
    pub(crate) scope: Option<Rc<Definition>>,
    /// The conditions under which the statement runs. Pass the guards of competing assignments to
    /// [`survivors`](super::survivors).
    pub(crate) guard: Guard,
    /// Whether the statement is in a branch, a loop or a `try` of its own function or module, or follows a `return`.
    pub(crate) is_conditional: bool,
    /// Whether the target or receiver is a map that the evaluator tracks, so that the map's own statement already has any change.
    pub(crate) is_applied: bool,
    /// Whether the statement is in a function for which no unconditional call from a module's top level was found.
    pub(crate) may_not_run: bool,
    /// If this calls a function among the inputs that returns the result of another call: that call, evaluated with these
    /// arguments. `shop_task(time_limit=9)` forwards to `app.task(time_limit=9)`.
    pub(crate) forwards_to: Option<Box<Statement>>,
    /// For each unknown node: its span, its key if it is in a map, and what it refers to.
    pub(super) references: Vec<(Span, Option<Rc<str>>, Reference)>,
}

#[derive(Clone, Debug)]
pub(crate) enum Given {
    /// The assigned value. After `+=` it is the result for a variable, and unknown for an attribute.
    Value(Node),
    /// The positional arguments, and the keyword arguments as a map that spans from the end of the name to the end of
    /// the call. A bare decorator, and a Ruby statement such as `config.super_fetch!`, are calls without arguments.
    Call(Vec<Node>, Node),
}

/// How a call's result is used.
#[derive(Clone, Debug)]
pub(crate) enum Role {
    Plain,
    /// It is assigned to this name, as written: `queue`, `this.queue`.
    AssignedTo(String),
    /// It decorates or annotates a class or function.
    Decorates(Rc<Definition>),
    /// It decorates or annotates the field or parameter of this name.
    DecoratesVariable(String),
}

/// What is known about a value that is not a constant. It follows variables, aliases, imports and re-exports.
#[derive(Clone, Default, Debug)]
pub(crate) struct Reference {
    /// The import that the value comes from, unless its definition is among the inputs.
    pub(crate) origin: Option<Origin>,
    /// The `span` of the call that created the value, or the object that the value is an attribute of, possibly in another file.
    /// For `queue.add` that is the `Queue` of `new Queue()`; in a chain it is the previous call.
    pub(crate) created_by: Option<Span>,
    /// If the value is a function, a class or an instance: the `whole` span of its definition, possibly in another file.
    pub(crate) definition: Option<Span>,
    /// If the value is a parameter: the `whole` span of its function, and the parameter's index.
    pub(crate) parameter: Option<(Span, usize)>,
    /// If the value is a parameter: the `created_by` of its argument, if that is the same in every call that was followed.
    pub(crate) passed: Option<Span>,
}

/// A name in a library, or in a module that is not among the inputs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Origin {
    /// The file that has the import.
    pub(crate) importer: FileId,
    /// The module as the import writes it: `bullmq`, `celery`, `./missing`.
    pub(crate) module: Rc<str>,
    /// The path in the module: `Queue` for `Q`, `bull.Queue` and `require('bullmq').Queue`; `Celery().task` for `app.task`.
    /// It is empty for the module itself, which a default import also counts as.
    pub(crate) name: Rc<str>,
}

impl Statement {
    /// The last part of the name: `update` in `app.conf.update`.
    pub(crate) fn method(&self) -> &str {
        self.name.rsplit('.').next().unwrap_or_default()
    }

    /// Like [`method`](Self::method), with an import alias resolved: `Queue` for `Q` after `import { Queue as Q }`.
    pub(crate) fn original_method(&self) -> &str {
        let imported = self.target.origin.as_ref().and_then(|it| it.name.rsplit('.').next());
        imported.filter(|it| !it.is_empty() && !it.ends_with(')')).unwrap_or(self.method())
    }

    /// What precedes the last part: `app.conf` in `app.conf.update`.
    pub(crate) fn receiver(&self) -> &str {
        self.name.rsplit_once('.').map_or("", |it| it.0)
    }

    /// The positional and keyword arguments, if this calls one of the methods, under its own name or an alias.
    pub(crate) fn call_of(&self, methods: &[&str]) -> Option<(&[Node], &Node)> {
        let Given::Call(listed, named) = &self.given else { return None };
        methods.contains(&self.original_method()).then_some((listed, named))
    }

    /// The assigned value, or a call's positional arguments followed by the map of its keyword arguments.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = &Node> {
        let (listed, last) = match &self.given {
            Given::Value(node) => (&[][..], node),
            Given::Call(listed, named) => (&listed[..], named),
        };
        listed.iter().chain([last])
    }

    /// What an unknown node of this statement refers to, at any depth.
    pub(crate) fn reference(&self, node: &Node) -> Option<&Reference> {
        self.references.iter().find(|it| it.0 == node.span).map(|it| &it.2)
    }

    /// The innermost enclosing class.
    pub(crate) fn class(&self) -> Option<&Definition> {
        self.scope.as_ref()?.ancestors().find(|it| it.kind == DefinitionKind::Class)
    }

    /// The innermost enclosing function, lambda or block.
    pub(crate) fn function(&self) -> Option<&Definition> {
        self.scope.as_ref()?.ancestors().find(|it| it.kind != DefinitionKind::Class)
    }

    /// The entry that `setdefault(key, value)` adds.
    pub(crate) fn default_entry(&self) -> Option<Member> {
        let ([key, node], _) = self.call_of(&["setdefault"])? else { return None };
        Some(Member { name: key.text()?.to_owned(), at: self.span.from, node: node.clone() })
    }
}

/// The name of the placeholder member for a map's unresolved entries: `...rest`, `**rest` or a computed key.
pub(crate) const SPREAD: &str = "...";

/// Looks up an entry of an options object; `None` if it is absent or null. The entry is unknown if the object is unknown, or if
/// an unresolved spread can override it.
pub(crate) fn option(options: &Node, name: &str) -> Option<Node> {
    if let Value::Unknown(object) = &options.value {
        return Some(Node { value: Value::Unknown(format!("{object}.{name}")), span: options.span });
    }
    let member = options.members().iter().rev().find(|it| it.name == name || it.name == SPREAD)?;
    if member.name == SPREAD {
        return option(&member.node, name);
    }
    (member.node.value != Value::Null).then(|| member.node.clone())
}

/// The members that spreading a value adds to a map.
pub(crate) fn spread(node: Node) -> Vec<Member> {
    match node.value {
        Value::Map(members) => members,
        Value::Unknown(_) => vec![Member { name: SPREAD.to_owned(), at: node.span.from, node }],
        _ => Vec::new(),
    }
}

//! Evaluates a call: its arguments, its result, and what it may change.

use super::batch::is_loader;
use super::evaluator::Evaluator;
use super::heap::Kind;
use super::value::{Entry, Item, Unknown, Val, clip, referring, unknown};
use super::walk::trailing_path;
use super::{DefinitionKind, Language, Reference, Role, Visit, walk};
use crate::input::source::Span;
use syntax::ast::{self, Expr, ExprKind};

#[derive(Clone, Default)]
pub(super) struct Arguments {
    pub(super) listed: Vec<Item>,
    pub(super) named: Vec<Entry>,
    /// Whether the positions of the arguments are unknown, because one is a spread of unknown length.
    pub(super) is_open: bool,
}

/// A call whose arguments are evaluated.
#[derive(Clone)]
pub(super) struct Call {
    /// The callee's name as it is written.
    pub(super) name: String,
    pub(super) span: Span,
    pub(super) whole: Span,
    pub(super) receiver: Option<Val>,
    pub(super) callee: Val,
    pub(super) arguments: Arguments,
}

impl Call {
    /// The last part of the callee's name, with an import alias resolved to the original name.
    pub(super) fn method(&self) -> &str {
        let origin = self.callee.as_unknown().and_then(|it| it.reference.origin.as_ref());
        let name = origin.map(|it| &*it.name).filter(|it| !it.is_empty() && !it.ends_with(')'));
        name.unwrap_or(&self.name).rsplit('.').next().unwrap_or_default()
    }

    /// Whether this looks like a Celery or BullMQ call, which is assumed not to modify the options passed to it.
    fn keeps_options(&self, language: Language) -> bool {
        let origin = self.callee.as_unknown().and_then(|it| it.reference.origin.as_ref());
        let method = self.method();
        let is_class = |it: &&str| method.ends_with(it) && method.starts_with(char::is_uppercase);
        let is_method = if language == Language::JavaScript {
            // `Set.add` has one argument, and BullMQ's `Queue.add` has more.
            BULLMQ_METHODS.contains(&method) || (method == "add" && self.arguments.listed.len() > 1)
        } else {
            CELERY_METHODS.contains(&method)
        };
        origin.is_some_and(|it| is_framework(&it.module))
            // Match by name unless the callee is imported directly: an imported call may still return a queue or Flask's config.
            || (is_method && origin.is_none_or(|it| it.name.contains('(')))
            || ["Queue", "Worker", "Celery"].iter().any(is_class)
    }
}

/// The frameworks' methods that take options, for a receiver that cannot be traced to its import.
const BULLMQ_METHODS: [&str; 3] = ["addBulk", "upsertJobScheduler", "super"];
const CELERY_METHODS: [&str; 8] = [
    "update",
    "from_mapping",
    "config_from_object",
    "add_defaults",
    "task",
    "apply_async",
    "send_task",
    "retry",
];

/// Whether a module is Celery or BullMQ.
pub(crate) fn is_framework(module: &str) -> bool {
    module.split(['.', '/']).next() == Some("celery") || module.contains("bullmq")
}

/// Whether `name` is a standard library function or logger method that is known not to modify its arguments.
pub(crate) fn is_read_only(name: &str) -> bool {
    let owner = name.rsplit('.').nth(1).unwrap_or_default();
    matches!(owner, "console" | "JSON" | "json" | "logger" | "logging" | "log")
        || matches!(name, "print" | "len" | "isinstance" | "Object.keys" | "Object.values" | "Object.entries")
}

impl<'a> Evaluator<'a> {
    /// Evaluates a call and returns its result. Any other expression, such as a bare decorator, is called without arguments.
    pub(super) fn call(&mut self, expression: &'a Expr, role: Role) -> Val {
        let (callee, entries) = match &expression.kind {
            ExprKind::Call { callee, arguments } => (&**callee, &arguments[..]),
            _ => (expression, &[][..]),
        };
        let (receiver, function) = self.member_of(callee);
        let arguments = self.arguments(entries);
        let call = self.describe_call(expression, receiver, function, arguments);
        self.finish_call(&call, role)
    }

    fn describe_call(
        &self,
        expression: &Expr,
        receiver: Option<Val>,
        callee: Val,
        arguments: Arguments,
    ) -> Box<Call> {
        let named = if let ExprKind::Call { callee, .. } = &expression.kind { callee } else { expression };
        let (name, span) = self.written_name(named);
        Box::new(Call { name, span, whole: self.span(expression.span), receiver, callee, arguments })
    }

    /// The dotted name that an expression ends with, and its span.
    pub(super) fn written_name(&self, expression: &Expr) -> (String, Span) {
        let ((name, rest), mut span) = (trailing_path(expression), self.span(expression.span));
        if rest.is_some() {
            let start = self.file().text().floor_char_boundary(span.to.saturating_sub(name.len()));
            span.from = span.from.max(start);
        }
        (name, span)
    }

    fn arguments(&mut self, entries: &'a [ast::Entry]) -> Arguments {
        let mut arguments = Arguments::default();
        for entry in entries {
            if entry.key.is_some() || self.is_keyword_spread(&entry.value) {
                self.push_entry(&mut arguments.named, entry);
            } else {
                arguments.is_open |= !self.push_item(&mut arguments.listed, &entry.value);
            }
        }
        arguments
    }

    fn finish_call(&mut self, call: &Call, role: Role) -> Val {
        // The arguments are recorded before the call can change them.
        let recorded = self.record_call(call, role);
        if self.active.is_empty() {
            self.inner_calls.clear();
        } else if self.called.is_some() && call.callee.as_unknown().is_some() {
            self.inner_calls.insert(call.span, call.clone());
        }
        let result = self.apply(call);
        if let Some(index) = recorded {
            self.record_forwarding(index, &result);
        }
        result
    }

    /// Evaluates a Ruby name or member. If it is a method, it is called, because Ruby needs no parentheses for a call.
    pub(super) fn ruby_call(&mut self, expression: &Expr, receiver: Option<Val>, value: Val) -> Val {
        let is_method = matches!(self.heap.kind(&value), Some(Kind::Function { function, .. }) if !function.name.is_empty());
        let call = self.describe_call(expression, receiver, value, Arguments::default());
        if is_method {
            return self.apply(&call);
        }
        let is_attribute =
            call.callee.as_unknown().is_none() || !call.method().starts_with(char::is_lowercase);
        if is_attribute { call.callee } else { self.method(&call).unwrap_or(call.callee) }
    }

    fn apply(&mut self, call: &Call) -> Val {
        if self.is_annotation(call) {
            let values = call.arguments.listed.iter().map(|it| Entry {
                key: "value".into(),
                at: it.span.from,
                item: it.clone(),
            });
            return self.heap.map(values.chain(call.arguments.named.iter().cloned()), call.whole);
        }
        if let Some(&Kind::Function { function, .. }) = self.heap.kind(&call.callee) {
            return self.apply_function(call, function);
        }
        if is_loader(&call.name, self.language)
            && let Some(module) = call.arguments.listed.first().and_then(|it| it.value.text())
        {
            return self.require(module);
        }
        let known = self.instantiate(&call.callee, &call.arguments, call.span);
        let keeps_options = call.keeps_options(self.language);
        let may_change = matches!(self.language, Language::Python | Language::JavaScript) && !keeps_options;
        if known.is_some() && may_change {
            self.invalidate_arguments(call);
        }
        self.handovers += usize::from(call.callee.as_unknown().is_some() && keeps_options);
        self.expose_to_callback(call);
        if let Some(value) = known.or_else(|| self.method(call)).or_else(|| self.builtin(call)) {
            return value;
        }
        let callee = call.callee.as_unknown();
        let origin = callee.and_then(|it| it.reference.origin.as_ref());
        let mut container = call.receiver.as_ref().and_then(|it| self.heap.container(it));
        if is_read_only(&call.name) {
            container = call.arguments.listed.first().and_then(|it| self.heap.container(&it.value));
        } else if may_change {
            self.invalidate_arguments(call);
            // An unknown method may change its object through `this`.
            if let Some(receiver) = call.receiver.as_ref().filter(|it| self.heap.as_map(it).is_some())
                && self.language == Language::JavaScript
                && callee.is_some()
            {
                self.heap.expose(receiver, &unknown(&call.name).at(call.span));
            }
        }
        let reference = Reference {
            origin: origin.and_then(|it| it.extended("()")),
            created_by: Some(call.span),
            ..Reference::default()
        };
        let name = if call.name.is_empty() { callee.map_or("result", |it| &it.name) } else { &call.name };
        referring(name, reference).inside(container)
    }

    fn apply_function(&mut self, call: &Call, function: &ast::Function) -> Val {
        let definition = self.reference(&call.callee).definition;
        let is_this =
            |it| matches!(it, Visit::Expr(Expr { kind: ExprKind::Name(name), .. }) if name == "this");
        // An object's own method may change it through `this`.
        if let Some(receiver) = call.receiver.as_ref().filter(|it| self.heap.as_map(it).is_some())
            && let Some(whole) = definition
            && (!self.heap.spend(whole.to.saturating_sub(whole.from)) || walk(&function.body).any(is_this))
        {
            self.heap.expose(receiver, &unknown(&call.name).at(call.span));
        }
        let before = self.file().text().get(..call.whole.from).unwrap_or_default();
        let is_pending = function.is_lazy && !before.ends_with("await ");
        if self.frame.guard.is_certain() && self.active.is_empty() && !is_pending {
            let definitions = self.frame.definition.iter().flat_map(|it| it.ancestors());
            let caller = { definitions }.find(|it| it.kind != DefinitionKind::Class).map(|it| it.whole);
            self.callees.entry(caller).or_default().extend(definition);
        }
        let invoke =
            |this: &mut Self| this.invoke(&call.callee, call.receiver.as_ref(), &call.arguments, &call.name);
        let result = if is_pending { self.interrupted(invoke) } else { invoke(self) };
        match result {
            Some(Val::Unknown(it)) if it.is_env => Val::Unknown(it),
            Some(Val::Unknown(it)) => self.environment_variable(call).unwrap_or_else(|| {
                let created_by = it.reference.created_by.or(Some(call.span));
                let reference = Reference { created_by, ..it.reference.clone() };
                Unknown { name: clip(&call.name), reference, container: it.container, ..Unknown::default() }
                    .into()
            }),
            Some(value) if is_pending => unknown(&call.name).inside(self.heap.gather(&[&value])),
            Some(value) => value,
            None => {
                self.invalidate_arguments(call);
                referring(&call.name, Reference { created_by: Some(call.span), ..Reference::default() })
            }
        }
    }

    fn invalidate_arguments(&mut self, call: &Call) {
        let cause = self.heap.describe(&call.callee, &call.name).at(call.span);
        for item in call.arguments.listed.iter().chain(call.arguments.named.iter().map(|it| &it.item)) {
            self.heap.expose(&item.value, &cause);
        }
    }

    /// If the call passes a callback, as `forEach` does, marks the maps in the receiver as possibly changed.
    fn expose_to_callback(&mut self, call: &Call) {
        let is_function = |it: &Item| matches!(self.heap.kind(&it.value), Some(Kind::Function { .. }));
        if let Some(receiver) =
            call.receiver.as_ref().filter(|_| call.arguments.listed.iter().any(is_function))
        {
            self.heap.expose_elements(self.heap.container(receiver), &unknown(&call.name).at(call.span));
        }
    }

    /// Whether this is a Java annotation, whose value is the map of its attributes.
    fn is_annotation(&self, call: &Call) -> bool {
        self.language == Language::Jvm
            && self.file().text().get(..call.span.from).is_some_and(|it| it.ends_with('@'))
    }
}

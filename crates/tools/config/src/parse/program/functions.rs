//! Defines functions and classes, and evaluates a function's body.

use super::calls::Arguments;
use super::evaluator::{Deferred, Evaluator, Frame};
use super::heap::{Kind, ScopeKind};
use super::statements::exits;
use super::value::{Entry, Item, ObjectId, Val, clip, referring, unknown};
use super::variables::{Binding, pattern_name};
use super::walk::trailing_path;
use super::{Definition, DefinitionKind, Language, Reference, Role, SPREAD, path_of};
use crate::input::source::Span;
use crate::tree::{Node, Value};
use std::rc::Rc;
use syntax::ast::{self, Class, Declaration, Expr, ExprKind, Function, Stmt, StmtKind};

/// The deepest nesting at which a call is still followed. It bounds stack use, to which the callee's own nesting adds.
const MAX_CALL_DEPTH: u32 = 48;

/// The fuel (evaluation budget) that is charged for each object that a call creates in the heap.
const OBJECT_COST: usize = 32;

/// Python decorators that do not change what a function returns.
const TRANSPARENT_DECORATORS: [&str; 4] = ["cache", "lru_cache", "staticmethod", "classmethod"];

impl<'a> Evaluator<'a> {
    fn definition(&mut self, kind: DefinitionKind, name: &str, whole: ast::Span) -> Definition {
        let (whole, parent) = (self.span(whole), self.frame.definition.clone());
        Definition { kind, name: name.to_owned(), whole, parent, parameters: Vec::new(), bases: Vec::new() }
    }

    fn register(&mut self, definition: Definition) -> Rc<Definition> {
        let definition = Rc::new(definition);
        if self.is_recording() {
            self.outputs[self.frame.file].definitions.push(Rc::clone(&definition));
        }
        definition
    }

    pub(super) fn decorate(&mut self, decorators: &'a [Expr], role: &Role) {
        for decorator in decorators {
            self.call(decorator, role.clone());
        }
    }

    fn closure(&mut self, function: &'a Function, span: ast::Span) -> Val {
        let kind = Kind::Function { function, file: self.frame.file };
        Val::Object(self.heap.create(kind, Some(self.frame.scope), self.span(span)))
    }

    pub(super) fn bind_function(&mut self, function: &'a Function, span: ast::Span) {
        let is_overloaded = self.language == Language::Jvm && self.heap.has(self.frame.scope, &function.name);
        let value = if is_overloaded { unknown(&function.name) } else { self.closure(function, span) };
        self.define(&function.name, value.at(self.span(span)));
    }

    pub(super) fn function_statement(&mut self, function: &'a Function, span: ast::Span) {
        self.defer(function, DefinitionKind::Function, &function.name, span);
        if matches!(self.language, Language::Python | Language::Ruby) {
            self.bind_function(function, span);
        }
    }

    pub(super) fn lambda(&mut self, function: &'a Function, name: &str, span: ast::Span) -> Val {
        let name = if function.name.is_empty() { name } else { &function.name };
        self.defer(function, DefinitionKind::Lambda, name, span);
        self.closure(function, span)
    }

    fn defer(&mut self, function: &'a Function, kind: DefinitionKind, name: &str, span: ast::Span) {
        if !self.active.is_empty() {
            return;
        }
        let parameters = function.parameters.iter().map(|it| match &it.target.kind {
            ExprKind::Map(_) | ExprKind::List(_) => String::new(),
            _ => pattern_name(&it.target),
        });
        let definition = Definition { parameters: parameters.collect(), ..self.definition(kind, name, span) };
        let definition = self.register(definition);
        self.decorate(&function.decorators, &Role::Decorates(Rc::clone(&definition)));
        let class = definition.parent.as_ref().filter(|it| it.kind == DefinitionKind::Class);
        let is_constructor = class
            .is_some_and(|it| it.name == name || matches!(name, "constructor" | "__init__" | "initialize"));
        let (file, scope, defined) = (self.frame.file, self.frame.scope, self.heap.tick());
        let deferred = Deferred { function, file, scope, definition, defined, is_constructor };
        // Evaluate constructors first, because the other methods read what they assign.
        if is_constructor { self.deferred.push_front(deferred) } else { self.deferred.push_back(deferred) }
    }

    pub(super) fn class_statement(&mut self, class: &'a Class, span: ast::Span) {
        // Ruby's `class << self` and Kotlin's companion object add to the enclosing class.
        let is_extension = class.name.is_empty() || class.name == "Companion";
        if is_extension && matches!(self.language, Language::Ruby | Language::Jvm) {
            class.bases.iter().for_each(|it| _ = self.evaluate(it));
            return self.block(&class.body);
        }
        let value = self.class(class, "", span);
        self.define(&class.name, value.at(self.span(span)));
    }

    pub(super) fn class(&mut self, class: &'a Class, name: &str, span: ast::Span) -> Val {
        let name = if class.name.is_empty() { name } else { &class.name };
        let bases: Vec<_> = class.bases.iter().map(|it| self.evaluate(it)).collect();
        let mut definition = self.definition(DefinitionKind::Class, name, span);
        for (base, value) in class.bases.iter().zip(&bases) {
            let named = match &base.kind {
                ExprKind::Call { callee: inner, .. } | ExprKind::Index(inner, _) => inner,
                _ => base,
            };
            let node = Node { value: Value::Unknown(trailing_path(named).0), span: self.span(base.span) };
            definition.bases.push((node, self.reference(value)));
        }
        let definition = self.register(definition);
        let kind = Kind::Class { name: clip(name), definition: definition.whole, bases };
        let id = self.heap.create(kind, Some(self.frame.scope), definition.whole);
        let outer = (self.frame.scope, self.frame.definition.replace(Rc::clone(&definition)));
        if matches!(self.language, Language::Ruby | Language::Jvm) && self.active.is_empty() {
            let entry = (self.frame.file, self.qualified_name(), id);
            self.classes.entry(class.name.rsplit(':').next().unwrap_or_default()).or_default().push(entry);
        }
        self.frame.scope = id;
        self.block(&class.body);
        (self.frame.scope, self.frame.definition) = outer;
        self.decorate(&class.decorators, &Role::Decorates(definition));
        Val::Object(id)
    }

    /// Evaluates a function's body in a new scope. `arguments` holds a call's arguments and receiver. If it is `None`, or the
    /// arguments' positions are unknown, the parameters are unknown.
    pub(super) fn function_body(
        &mut self,
        function: &'a Function,
        outer: ObjectId,
        whole: Span,
        arguments: Option<(&Arguments, Option<&Val>)>,
    ) {
        let kind = if function.name.is_empty() { ScopeKind::Lambda } else { ScopeKind::Function };
        self.frame.scope = self.heap.create(Kind::Scope(kind), Some(outer), whole);
        let mut parameters = &function.parameters[..];
        if matches!(self.heap.objects[outer].kind, Kind::Class { .. }) {
            let receiver = arguments.and_then(|it| it.1.cloned()).unwrap_or(Val::Object(outer)).at(whole);
            match (self.language, parameters) {
                (Language::Python, [first, rest @ ..])
                    if matches!(&*pattern_name(&first.target), "self" | "cls") =>
                {
                    self.bind(&first.target, receiver, Binding::Parameter);
                    parameters = rest;
                }
                (Language::Python, _) => {}
                (Language::Ruby, _) => self.define("self", receiver),
                _ => self.define("this", receiver),
            }
        }
        if let Some((arguments, _)) = arguments.filter(|it| !it.0.is_open) {
            self.pass(parameters, arguments, whole);
        } else {
            let skipped = function.parameters.len() - parameters.len();
            for (index, parameter) in parameters.iter().enumerate() {
                let name = pattern_name(&parameter.target);
                self.decorate(&parameter.decorators, &Role::DecoratesVariable(name.clone()));
                parameter.value.iter().for_each(|it| _ = self.optional(it));
                let span = self.span(parameter.target.span);
                let passed = self.passed.get(&span).copied().flatten();
                let reference =
                    Reference { parameter: Some((whole, skipped + index)), passed, ..Reference::default() };
                let item = referring(&name, reference).at(span);
                self.bind(&parameter.target, item, Binding::Parameter);
            }
        }
        match function.body.split_last() {
            // A Ruby method or block returns its last expression.
            Some((Stmt { kind: StmtKind::Expr(last), .. }, rest)) if self.language == Language::Ruby => {
                self.block(rest);
                let value = self.evaluate_statement_value(last);
                self.frame.returns.push(value);
                return;
            }
            _ => self.block(&function.body),
        }
        if !self.frame.returns.is_empty() && !exits(&function.body) {
            self.frame.returns.push(Val::Null);
        }
    }

    /// Binds parameters to the arguments of a call.
    fn pass(&mut self, parameters: &'a [Declaration], arguments: &Arguments, whole: Span) {
        let (mut listed, mut named) = (arguments.listed.iter().cloned(), arguments.named.clone());
        let is_uncertain = named.iter().any(|it| &*it.key == SPREAD);
        for Declaration { target, value: default, .. } in parameters {
            let (name, span) = (pattern_name(target), self.span(target.span));
            let keyword = named.iter().rposition(|it| *it.key == *name);
            let item = match (&target.kind, keyword) {
                (ExprKind::Spread(_), _) if self.is_keyword_spread(target) => {
                    self.heap.map(std::mem::take(&mut named), span).at(span)
                }
                (ExprKind::Spread(_), _) => self.heap.list(listed.by_ref().collect(), false, whole).at(span),
                (_, Some(index)) => named.remove(index).item,
                _ => match (listed.next(), default) {
                    (Some(Item { value: Val::Null, .. }), Some(default))
                        if self.language == Language::JavaScript =>
                    {
                        self.item(default)
                    }
                    (Some(item), _) => item,
                    // Ruby collects keywords into a hash for a positional parameter.
                    (None, _) if is_uncertain || (self.language == Language::Ruby && !named.is_empty()) => {
                        unknown(&name).at(span)
                    }
                    (None, Some(default)) => self.item(default),
                    (None, None) => Val::Null.at(span),
                },
            };
            let creator = self.reference(&item.value).created_by;
            self.passed.entry(span).and_modify(|it| *it = it.filter(|_| *it == creator)).or_insert(creator);
            // Keep the name of an import or environment variable, which is more informative than the parameter's.
            let is_named =
                item.value.as_unknown().is_some_and(|it| it.is_env || it.reference.origin.is_some());
            let value = if is_named { item.value } else { item.value.renamed(&name) };
            self.bind(target, value.at(item.span), Binding::Parameter);
        }
    }

    /// Whether a spread is `**keywords`.
    pub(super) fn is_keyword_spread(&self, spread: &Expr) -> bool {
        let ExprKind::Spread(inner) = &spread.kind else { return false };
        let before = self.file().text().get(..inner.span.start).unwrap_or_default();
        before.trim_end_matches([' ', '(', '\n']).ends_with("**")
    }

    /// Evaluates a call of a function that an input file defines. Returns `None` if `callee` is no such function, if a Python
    /// decorator may change its result, or if the call is too deep, too costly or recursive.
    pub(super) fn invoke(
        &mut self,
        callee: &Val,
        receiver: Option<&Val>,
        arguments: &Arguments,
        name: &str,
    ) -> Option<Val> {
        let Val::Object(id) = callee else { return None };
        let object = &self.heap.objects[*id];
        let Kind::Function { function, file } = object.kind else { return None };
        let (whole, outer) = (object.site, object.parent?);
        let is_transparent = |it: &Expr| {
            let name = path_of(if let ExprKind::Call { callee, .. } = &it.kind { callee } else { it });
            name.is_some_and(|it| TRANSPARENT_DECORATORS.contains(&it.rsplit('.').next().unwrap_or_default()))
        };
        let cost = whole.to.saturating_sub(whole.from) + arguments.named.len() * function.parameters.len();
        if self.depth > MAX_CALL_DEPTH
            || self.active.contains(&whole)
            || (self.language == Language::Python && !function.decorators.iter().all(is_transparent))
            || !self.heap.spend(cost)
        {
            return None;
        }
        let (objects, handovers) = (self.heap.objects.len(), self.handovers);
        self.active.push(whole);
        self.depth += 4;
        let (frame, returned) = (
            std::mem::replace(&mut self.frame, Frame { file, ..Frame::default() }),
            self.heap.region.returned,
        );
        let receiver = receiver.filter(|it| matches!(self.heap.kind(it), Some(Kind::Class { .. })));
        self.function_body(function, outer, whole, Some((arguments, receiver)));
        let values = std::mem::take(&mut self.frame.returns).into_iter();
        let result = values.reduce(|a, b| self.heap.join(name, &a, &b)).unwrap_or_else(|| unknown(name));
        (self.frame, self.heap.region.returned) = (frame, returned);
        self.depth -= 4;
        self.active.pop();
        for object in self.heap.objects[objects..].iter_mut().filter(|_| self.handovers > handovers) {
            object.is_handed_over |= matches!(object.kind, Kind::Map);
        }
        self.heap.fuel = self.heap.fuel.saturating_sub(OBJECT_COST * (self.heap.objects.len() - objects));
        Some(result)
    }

    /// The map that a callback returns for any arguments, or an unknown value. Entries that differ between its returns are
    /// unknown.
    pub(super) fn returned_map(&mut self, callback: &Val, name: &str) -> Val {
        let arguments = Arguments { is_open: true, ..Arguments::default() };
        let result =
            self.invoke(callback, None, &arguments, name).filter(|it| self.heap.as_map(it).is_some());
        result.unwrap_or_else(|| callback.forgotten(name))
    }

    /// Creates an instance whose attributes are its class's defaults, or an unknown value if arguments may override them. Returns
    /// `None` if `class` is not a known class.
    pub(super) fn instantiate(&mut self, class: &Val, arguments: &Arguments, site: Span) -> Option<Val> {
        let Kind::Class { name, definition, .. } = self.heap.kind(class)? else { return None };
        // Pydantic's own options start with an underscore.
        let is_option = |it: &Entry| it.key.starts_with('_');
        if !arguments.listed.is_empty() || !arguments.named.iter().all(is_option) {
            let reference =
                Reference { definition: Some(*definition), created_by: Some(site), ..Reference::default() };
            return Some(referring(name, reference));
        }
        let kind = Kind::Class { name: Rc::clone(name), definition: *definition, bases: vec![class.clone()] };
        Some(Val::Object(self.heap.create(kind, None, site)))
    }
}

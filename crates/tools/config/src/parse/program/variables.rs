//! Looks up and assigns variables, by each language's scoping rules.

use super::evaluator::Evaluator;
use super::heap::{Kind, ScopeKind};
use super::value::{Entry, Item, ObjectId, Unknown, Val, clip, unknown};
use super::{Language, Role, path_of};
use syntax::ast::{self, Declaration, Expr, ExprKind};

/// How a target gets its value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Binding {
    /// An assignment, with the span of its statement.
    Assign(ast::Span),
    /// A declaration, with the scope that it declares in and the span of its statement.
    Declare(ObjectId, ast::Span),
    Parameter,
}

impl<'a> Evaluator<'a> {
    /// The current scope and those around it, innermost first. The kind is `None` for a class body.
    fn scopes(&self) -> impl Iterator<Item = (ObjectId, Option<ScopeKind>)> {
        let ids = std::iter::successors(Some(self.frame.scope), |it| self.heap.objects[*it].parent);
        ids.map(|id| (id, if let Kind::Scope(kind) = self.heap.objects[id].kind { Some(kind) } else { None }))
    }

    fn find_scope(&self, is_match: impl Fn(ObjectId, Option<ScopeKind>) -> bool) -> ObjectId {
        let found = self.scopes().find(|(id, kind)| is_match(*id, *kind));
        found.map_or(self.namespaces[self.frame.file].scope, |it| it.0)
    }

    pub(super) fn variable(&mut self, name: &str) -> Val {
        let unbound = || Unknown { name: clip(name), is_unbound: true, ..Unknown::default() }.into();
        self.lookup(name).unwrap_or_else(unbound)
    }

    fn lookup(&mut self, name: &str) -> Option<Val> {
        let is_ruby = self.language == Language::Ruby;
        let is_receiver = self.language != Language::Python && name == if is_ruby { "self" } else { "this" };
        let is_ruby_local = is_ruby && name.starts_with(|it: char| it.is_lowercase() || it == '_');
        let (start, mut next, mut has_left_method) = (self.frame.scope, Some(self.frame.scope), false);
        while let Some(id) = next {
            next = self.heap.objects[id].parent;
            let found = match (&self.heap.objects[id].kind, self.language) {
                (Kind::Class { .. }, _) if is_receiver => return Some(Val::Object(id)),
                (Kind::Class { .. }, Language::JavaScript) => None,
                (Kind::Class { .. }, Language::Python) if id != start => None,
                (Kind::Class { .. }, Language::Ruby | Language::Jvm) => self.attribute(id, name),
                (Kind::Scope(ScopeKind::Module), Language::Python) => self.global(self.frame.file, name),
                _ => self.heap.read(id, name).map(|it| it.item.value),
            };
            let is_method = |it: &Val| matches!(self.heap.kind(it), Some(Kind::Function { .. }));
            if let Some(value) = found.filter(|it| !has_left_method || is_method(it)) {
                return Some(value);
            }
            let is_method_scope = matches!(self.heap.objects[id].kind, Kind::Scope(ScopeKind::Function));
            has_left_method |= is_ruby_local && is_method_scope;
        }
        // A member of a TypeScript enum can refer to an earlier one.
        let is_class = matches!(self.heap.objects[start].kind, Kind::Class { .. });
        self.heap.read(start, name).filter(|_| is_class).map(|it| it.item.value)
    }

    /// The scope that an assignment to a name writes to.
    fn owner(&self, name: &str) -> ObjectId {
        let (current, has) = (self.frame.scope, |id| self.heap.has(id, name));
        match self.language {
            Language::Python if self.frame.outer_names.contains(name) => {
                self.find_scope(|id, kind| id != current && kind.is_some() && has(id))
            }
            Language::Python => self.find_scope(|_, kind| kind != Some(ScopeKind::Block)),
            Language::Ruby if name.starts_with(|it: char| it.is_uppercase() || matches!(it, '@' | '$')) => {
                self.find_scope(|_, kind| kind.is_none() && !name.starts_with('$'))
            }
            Language::Ruby => {
                let outer = self.find_scope(|id, kind| has(id) || kind != Some(ScopeKind::Lambda));
                if has(outer) { outer } else { current }
            }
            Language::JavaScript => self.find_scope(|id, kind| kind.is_some() && has(id)),
            Language::Jvm => self.find_scope(|id, kind| has(id) || kind.is_none()),
        }
    }

    /// Binds a name as `def`, `class` and `import` do.
    pub(super) fn define(&mut self, name: &str, item: Item) {
        let scope = if self.language == Language::Python { self.owner(name) } else { self.frame.scope };
        self.heap.set(scope, name, item);
    }

    pub(super) fn declaration(&mut self, declaration: &'a Declaration, whole: ast::Span) {
        let Declaration { target, value, is_block_scoped, decorators, .. } = declaration;
        let name = path_of(target).unwrap_or_default();
        self.decorate(decorators, &Role::DecoratesVariable(name.clone()));
        let scope = self.find_scope(|_, kind| *is_block_scoped || kind != Some(ScopeKind::Block));
        let is_field = matches!(self.heap.objects[scope].kind, Kind::Class { .. });
        let binding = if self.language == Language::Python && !is_block_scoped {
            Binding::Assign(whole)
        } else {
            Binding::Declare(scope, whole)
        };
        match value {
            Some(value) => {
                let item = self.evaluate_assigned(value, &name);
                let span = item.span;
                self.bind(target, item, binding);
                // An annotation such as `@Value` replaces the initial value.
                if self.language == Language::Jvm && is_field && !decorators.is_empty() {
                    self.heap.set(scope, &name, unknown(&name).at(span));
                }
            }
            None if matches!(binding, Binding::Assign(_))
                || (is_field && self.language == Language::JavaScript) => {}
            None if self.heap.objects[scope].cells.contains_key(&*name) => {}
            None => {
                let is_undefined = self.language == Language::JavaScript;
                let value = if is_undefined { Val::Null } else { unknown(&name) };
                self.heap.set(scope, &name, value.at(self.span(target.span)));
            }
        }
    }

    pub(super) fn assignment(
        &mut self,
        sign: &str,
        target: &'a Expr,
        value: &'a Expr,
        whole: ast::Span,
    ) -> Val {
        let name = path_of(target).unwrap_or_default();
        let mut item = self.evaluate_assigned(value, &name);
        let operator = sign.strip_suffix('=').filter(|it| !matches!(*it, "" | ":"));
        if let Some(operator) = operator {
            let is_path = !name.is_empty();
            let current = if is_path { self.evaluate(target) } else { unknown("value") };
            let label = name.rsplit('.').next().filter(|_| is_path).unwrap_or("value");
            if let Some(map) = self.heap.as_map(&current).filter(|_| operator == "|") {
                for entry in self.heap.spread(&item) {
                    self.heap.write(map, entry);
                }
                item.value = current;
            } else {
                if operator == "+" {
                    self.heap.invalidate(&current, unknown(label).at(item.span));
                }
                item.value = self.operate(operator, &current.at(item.span), &item, item.span);
                // Make an attribute's result unknown: its span is the right operand, which an autofix would mistake for the
                // value.
                if !matches!(target.kind, ExprKind::Name(_)) && !matches!(operator, "||" | "??" | "|") {
                    item.value = item.value.forgotten(&name);
                }
            }
        }
        let result = item.value.clone();
        self.bind(target, item, Binding::Assign(whole));
        result
    }

    /// Assigns a value to a name, an attribute or a destructuring pattern.
    pub(super) fn bind(&mut self, target: &'a Expr, item: Item, binding: Binding) {
        match &target.kind {
            ExprKind::Name(name) => {
                self.record_assignment(target, &item, None, binding);
                let scope = match binding {
                    Binding::Assign(_) => self.owner(name),
                    Binding::Declare(scope, _) => scope,
                    Binding::Parameter => self.frame.scope,
                };
                self.heap.write(scope, Entry { key: name.as_str().into(), at: target.span.start, item });
            }
            ExprKind::Member(object, key) => {
                let object = self.evaluate(object);
                self.record_assignment(target, &item, Some((&object, key)), binding);
                self.set_member(&object, Some(key), item, target);
            }
            ExprKind::Index(object, index) => {
                let (object, key) = (self.evaluate(object), self.evaluate(index).key());
                self.record_assignment(
                    target,
                    &item,
                    Some((&object, key.as_deref().unwrap_or_default())),
                    binding,
                );
                self.set_member(&object, key.as_deref(), item, target);
            }
            ExprKind::Assign(_, inner, default) => {
                let default = self.optional(default).at(self.span(default.span));
                let is_unset = matches!(item.value, Val::Null) || item.value.is_env();
                self.assume_fallback(&item.value, default.span);
                self.bind(inner, if is_unset { default } else { item }, binding);
            }
            ExprKind::List(targets) => self.bind_list(targets, &item, binding),
            ExprKind::Map(entries) => self.bind_map(entries, &item, binding),
            ExprKind::Spread(inner) => self.bind(inner, item, binding),
            _ => _ = self.evaluate(target),
        }
    }

    fn bind_list(&mut self, targets: &'a [Expr], list: &Item, binding: Binding) {
        let container = self.heap.container(&list.value);
        let items = self.heap.items(&list.value).unwrap_or_default();
        let known = targets.iter().take_while(|it| !matches!(it.kind, ExprKind::Spread(_))).count();
        let items: Vec<_> = items.iter().take(known).cloned().collect();
        for (index, target) in targets.iter().enumerate() {
            let item = items
                .get(index)
                .cloned()
                .unwrap_or_else(|| unknown(&pattern_name(target)).inside(container).at(list.span));
            self.bind(target, item, binding);
        }
    }

    fn bind_map(&mut self, entries: &'a [ast::Entry], object: &Item, binding: Binding) {
        let keys: Vec<_> =
            entries.iter().map(|it| it.key.as_ref().map(|it| self.evaluate(it).key())).collect();
        for (entry, key) in entries.iter().zip(&keys) {
            let name = pattern_name(&entry.value);
            let value = match key {
                Some(Some(key)) => {
                    let is_module = object.value.as_unknown().is_some_and(|it| it.reference.origin.is_some());
                    let value = self.index(&object.value, key, &name);
                    if is_module { value.renamed(&name) } else { value }
                }
                None if !keys.contains(&Some(None)) && self.heap.as_map(&object.value).is_some() => {
                    let mut rest = self.heap.spread(object);
                    rest.retain(|it| !keys.iter().flatten().flatten().any(|key| *key == it.key));
                    self.heap.map(rest, self.span(entry.value.span))
                }
                _ => unknown(&name),
            };
            self.bind(&entry.value, value.at(self.span(entry.value.span)), binding);
        }
    }
}

/// The name that a pattern binds, or the placeholder `options` for a destructuring pattern.
pub(super) fn pattern_name(target: &Expr) -> String {
    match &target.kind {
        ExprKind::Assign(_, inner, _) | ExprKind::Spread(inner) => pattern_name(inner),
        _ => path_of(target).unwrap_or_else(|| "options".to_owned()),
    }
}

//! Evaluates expressions.

use super::evaluator::Evaluator;
use super::guard::Condition;
use super::heap::{Kind, MAX_ENTRIES};
use super::members::is_environment;
use super::operators::{self, MAX_TEXT, derived, equals, truth};
use super::value::{Entry, Item, Unknown, Val, unknown};
use super::variables::Binding;
use super::walk::trailing_path;
use super::{Language, Role, SPREAD, path_of};
use crate::input::source::Span;
use syntax::ast::{self, Expr, ExprKind};

impl<'a> Evaluator<'a> {
    pub(super) fn evaluate(&mut self, expression: &'a Expr) -> Val {
        self.depth += 1;
        let value = match &expression.kind {
            ExprKind::Null => Val::Null,
            ExprKind::Bool(truth) => Val::Bool(*truth),
            ExprKind::Number(digits) => {
                operators::decimal(digits).map_or_else(|| unknown(digits), Val::Number)
            }
            ExprKind::String(text) => Val::Text(text.as_str().into()),
            ExprKind::Template(parts) => self.template(parts),
            ExprKind::Name(_) | ExprKind::Member(..) => self.path(expression),
            ExprKind::Index(object, index) => self.subscript(object, index).1,
            ExprKind::Call { .. } => self.call(expression, Role::Plain),
            ExprKind::List(items) => self.list(items, expression.span),
            ExprKind::Map(entries) => self.map(entries, expression.span),
            ExprKind::Spread(inner) => self.evaluate(inner).forgotten("arguments"),
            ExprKind::Unary(sign, operand) => self.unary(sign, operand),
            ExprKind::Binary(sign, left, right) => self.binary(sign, left, right, expression.span),
            ExprKind::Conditional(test, then, otherwise) => self.conditional(test, then, otherwise),
            ExprKind::Assign(sign, target, value) => self.assignment(sign, target, value, expression.span),
            ExprKind::Function(_) | ExprKind::Class(_) => self.evaluate_named(expression, ""),
            ExprKind::Other(body) => {
                let outer = self.mentioned.replace(Vec::new());
                self.repeated([body.as_slice()]);
                // The result may be an element of any value in the expression, as a loop's variable is.
                let values = std::mem::replace(&mut self.mentioned, outer).unwrap_or_default();
                let elements = values.iter().map(|it| unknown("").inside(self.heap.container(it)));
                let elements: Vec<_> = elements.collect();
                let container = self.heap.gather(&Vec::from_iter(&elements));
                unknown(&self.excerpt(expression.span)).inside(container)
            }
        };
        self.depth -= 1;
        value
    }

    pub(super) fn item(&mut self, expression: &'a Expr) -> Item {
        self.evaluate(expression).at(self.span(expression.span))
    }

    /// Evaluates an expression. If it is an anonymous function or class, it is named `name`.
    pub(super) fn evaluate_named(&mut self, expression: &'a Expr, name: &str) -> Val {
        match &expression.kind {
            ExprKind::Function(function) => self.lambda(function, name, expression.span),
            ExprKind::Class(class) => self.class(class, name, expression.span),
            _ => self.evaluate(expression),
        }
    }

    /// Evaluates the value that is assigned to a name.
    pub(super) fn evaluate_assigned(&mut self, expression: &'a Expr, name: &str) -> Item {
        let value = match &expression.kind {
            ExprKind::Call { .. } if !name.is_empty() => {
                self.call(expression, Role::AssignedTo(name.to_owned()))
            }
            _ => self.evaluate_named(expression, name.rsplit('.').next().unwrap_or(name)),
        };
        let is_required = value
            .as_unknown()
            .and_then(|it| it.reference.origin.as_ref())
            .is_some_and(|it| it.name.is_empty());
        let value = if is_required && !name.is_empty() { value.renamed(name) } else { value };
        value.at(self.span(expression.span))
    }

    pub(super) fn expression_statement(&mut self, expression: &'a Expr) {
        let value = match expression.kind {
            ExprKind::Call { .. } => self.call(expression, Role::Plain),
            _ => self.evaluate_statement_value(expression),
        };
        if let Some(mentioned) = &mut self.mentioned {
            mentioned.push(value);
        }
    }

    /// Evaluates an expression used as a statement or return value. In Ruby, a bare method name is recorded as a call.
    pub(super) fn evaluate_statement_value(&mut self, expression: &'a Expr) -> Val {
        let is_method = match &expression.kind {
            _ if self.language != Language::Ruby => false,
            ExprKind::Name(name) => {
                name.starts_with(char::is_lowercase)
                    && self.variable(name).as_unknown().is_some_and(|it| it.is_unbound)
            }
            ExprKind::Member(_, name) => name.starts_with(char::is_lowercase),
            _ => false,
        };
        if is_method { self.call(expression, Role::Plain) } else { self.evaluate(expression) }
    }

    /// The start of an expression's source, as the name of its unknown value.
    fn excerpt(&self, span: ast::Span) -> String {
        let source = self.file().text().get(span.start..span.end).unwrap_or_default();
        source.chars().take(40).take_while(|it| *it != '\n').collect()
    }

    /// Evaluates an expression. Returns the object that it is a member of, if any, and the expression's value.
    pub(super) fn member_of(&mut self, expression: &'a Expr) -> (Option<Val>, Val) {
        match &expression.kind {
            ExprKind::Name(name) => (None, self.variable(name)),
            ExprKind::Member(inner, key) => {
                let object = self.evaluate(inner);
                let written =
                    if object.as_unknown().is_some() { String::new() } else { trailing_path(expression).0 };
                let mut value = self.member(&object, key, &written);
                if let (ExprKind::Name(name), Some(it)) = (&inner.kind, value.as_unknown())
                    && is_environment(name)
                {
                    value = Unknown { is_env: true, ..it.clone() }.into();
                }
                (Some(object), value)
            }
            ExprKind::Index(inner, index) if self.language == Language::JavaScript => {
                let (object, value) = self.subscript(inner, index);
                (Some(object), value)
            }
            _ => (None, self.evaluate(expression)),
        }
    }

    fn path(&mut self, expression: &'a Expr) -> Val {
        let (object, value) = self.member_of(expression);
        if self.language == Language::Ruby { self.ruby_call(expression, object, value) } else { value }
    }

    /// Evaluates `object[index]`. Returns the object and the element.
    fn subscript(&mut self, object: &'a Expr, index: &'a Expr) -> (Val, Val) {
        let (value, key) = (self.evaluate(object), self.evaluate(index));
        let written = path_of(object).unwrap_or_else(|| self.excerpt(object.span));
        let Some(text) = key.key() else {
            let element = derived(&[&value], &written, false).inside(self.heap.container(&value));
            return (value, element);
        };
        let result = self.index(&value, &text, &written);
        if matches!(key, Val::Text(_)) && value.as_unknown().is_some() {
            (value, result.renamed(&text))
        } else {
            (value, result)
        }
    }

    fn template(&mut self, parts: &'a [Expr]) -> Val {
        let mut text = String::new();
        let mut values: Vec<_> = parts.iter().map(|it| (self.evaluate(it), it.span)).collect();
        values.retain(|it| it.0.text() != Some(""));
        if let [(only @ Val::Unknown(_), _)] = &values[..] {
            return derived(&[only], "", false);
        }
        for (value, span) in values {
            match (&value, value.key()) {
                (Val::Text(part), _) => text.push_str(&part[..part.floor_char_boundary(MAX_TEXT + 4)]),
                (_, Some(part)) => text.push_str(&part),
                (Val::Unknown(it), _) => text.extend(["${", &it.name, "}"]),
                _ => text.extend(["${", &self.excerpt(span), "}"]),
            }
            if text.len() > MAX_TEXT {
                return unknown(&self.excerpt(span));
            }
        }
        Val::Text(text.into())
    }

    /// Appends an expression's value, or the items of a spread list. Returns `false` if the number of items is unknown.
    pub(super) fn push_item(&mut self, items: &mut Vec<Item>, expression: &'a Expr) -> bool {
        let ExprKind::Spread(inner) = &expression.kind else {
            items.push(self.item(expression));
            return true;
        };
        let list = self.item(inner);
        let size = self.heap.items(&list.value).map(<[Item]>::len);
        if size.is_some_and(|it| it <= MAX_ENTRIES && self.heap.spend(it)) {
            items.extend_from_slice(self.heap.items(&list.value).unwrap_or_default());
            return true;
        }
        items.push(list.value.forgotten(&self.excerpt(inner.span)).at(list.span));
        false
    }

    fn list(&mut self, expressions: &'a [Expr], span: ast::Span) -> Val {
        let (mut items, mut is_open) = (Vec::new(), false);
        for expression in expressions {
            is_open |= !self.push_item(&mut items, expression);
        }
        self.heap.list(items, is_open, self.span(span))
    }

    fn map(&mut self, entries: &'a [ast::Entry], span: ast::Span) -> Val {
        let mut all = Vec::new();
        for entry in entries {
            self.push_entry(&mut all, entry);
        }
        self.heap.map(all, self.span(span))
    }

    /// Appends an entry, or those of a spread map.
    pub(super) fn push_entry(&mut self, entries: &mut Vec<Entry>, ast::Entry { key, value }: &'a ast::Entry) {
        let Some(key) = key else {
            let inner = if let ExprKind::Spread(inner) = &value.kind { inner } else { value };
            let item = self.item(inner);
            return entries.extend(self.heap.spread(&item));
        };
        let (at, name) = (key.span.start, self.evaluate(key));
        let (text, span) = (name.key(), self.span(value.span));
        let mut value = self.evaluate_named(value, text.as_deref().unwrap_or_default());
        if text.as_deref() == Some("useFactory") {
            value = self.returned_map(&value, "useFactory");
        }
        entries.push(match text {
            Some(key) => Entry { key, at, item: value.at(span) },
            None => Entry {
                key: SPREAD.into(),
                at,
                item: name.forgotten(&self.excerpt(key.span)).at(self.span(key.span)),
            },
        });
    }

    fn unary(&mut self, sign: &str, operand: &'a Expr) -> Val {
        if !matches!(sign, "delete" | "del") {
            return operators::unary(sign, &self.evaluate(operand), self.language);
        }
        let removed = Val::Null.at(self.span(operand.span));
        match &operand.kind {
            ExprKind::Member(..) | ExprKind::Index(..) => {
                self.bind(operand, removed, Binding::Assign(operand.span));
            }
            ExprKind::List(targets) => targets.iter().for_each(|it| _ = self.unary(sign, it)),
            ExprKind::Name(name) => {
                self.bind(operand, unknown(name).at(removed.span), Binding::Assign(operand.span));
            }
            _ => _ = self.evaluate(operand),
        }
        unknown(sign)
    }

    fn binary(&mut self, sign: &str, left: &'a Expr, right: &'a Expr, span: ast::Span) -> Val {
        let left = self.item(left);
        let is_lazy = matches!(sign, "||" | "or" | "??" | "?:" | "&&" | "and");
        let right = if is_lazy { self.optional(right).at(self.span(right.span)) } else { self.item(right) };
        self.operate(sign, &left, &right, self.span(span))
    }

    pub(super) fn operate(&mut self, sign: &str, left: &Item, right: &Item, span: Span) -> Val {
        let (a, b) = (&left.value, &right.value);
        let size = if let Val::Object(id) = a { Some(self.heap.size(*id)) } else { None };
        let is_collection = matches!(self.heap.kind(a), Some(Kind::Map | Kind::List(..)));
        let is_true = truth(a, self.language).or(size.map(|it| it > 0 || !is_collection));
        match (sign, is_true) {
            // An environment variable is assumed to be unset, so its fallback applies.
            ("||" | "or" | "??" | "?:", _) if a.is_env() || matches!(a, Val::Null) => {
                self.assume_fallback(a, right.span);
                b.clone()
            }
            (",", _) | ("||" | "or", Some(false)) | ("&&" | "and", Some(true)) => b.clone(),
            ("??" | "?:", None) if a.as_unknown().is_some() => a.clone().inside(self.heap.gather(&[a, b])),
            ("??" | "?:", _) | ("||" | "or" | "&&" | "and", Some(_)) => a.clone(),
            ("||" | "or", None) => a.forgotten(sign).inside(self.heap.gather(&[a, b])),
            ("|", _) if self.heap.as_map(a).or(self.heap.as_map(b)).is_some() => {
                let entries = [self.heap.spread(left), self.heap.spread(right)].concat();
                self.heap.map(entries, span)
            }
            ("in" | "not in", _) if self.language == Language::Python => self
                .contains(b, a)
                .map_or_else(|| derived(&[a, b], sign, false), |it| Val::Bool(it == (sign == "in"))),
            _ => {
                if sign == "<<" {
                    self.heap.invalidate(a, unknown(sign).at(span));
                }
                operators::binary(sign, a, b, self.language).inside(self.heap.gather(&[a, b]))
            }
        }
    }

    pub(super) fn contains(&self, list: &Val, value: &Val) -> Option<bool> {
        let items = self.heap.items(list).filter(|it| it.len() <= MAX_ENTRIES)?;
        let results: Vec<_> = items.iter().map(|it| equals(&it.value, value)).collect();
        if results.contains(&Some(true)) { Some(true) } else { (!results.contains(&None)).then_some(false) }
    }

    fn conditional(&mut self, test: &'a Expr, then: &'a Expr, otherwise: &'a Expr) -> Val {
        let condition = self.evaluate(test);
        let id = self.heap.tick();
        let (first, a) = self.branch(Condition::Side(id, true), |this| this.evaluate(then));
        let (second, b) = self.branch(Condition::Side(id, false), |this| this.evaluate(otherwise));
        self.merge(&first, &second);
        match (condition.as_unknown(), a.as_unknown()) {
            // `process.env.X ? Number(process.env.X) : 5` is another way to write a fallback.
            (Some(tested), Some(used)) if tested.is_env && used.is_env && tested.name == used.name => {
                self.assume_fallback(&condition, self.span(otherwise.span));
                b
            }
            _ => self.heap.join(&self.excerpt(test.span), &a, &b),
        }
    }
}

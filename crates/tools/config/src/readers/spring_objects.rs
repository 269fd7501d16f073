//! Finds the values that a property of a Java or Kotlin object may have.
//!
//! A value is known only if the code that sets it certainly runs, and nothing that might change it follows. Every use of an
//! object is listed, so one that is not understood makes the value unknown.

use super::spring_source::{Call, MAX_STEPS, Source, own_name, receiver, returned, simple_name};
use crate::parse::program::{Visit, walk};
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{Expr, ExprKind, Stmt, StmtKind};

/// The most possible values of one property. With more it is unknown.
const MAX_VALUES: usize = 8;

/// The range of the expression that creates or declares an object, or else the name of an undeclared variable.
type ObjectId<'a> = (usize, usize, &'a str);

#[derive(Clone, Copy)]
pub(super) enum Usage<'a> {
    /// One of its methods is called.
    Receiver(Call<'a>),
    /// It is passed to a call.
    Argument(Call<'a>),
    /// A property is assigned.
    Property(&'a str, &'a Expr),
    /// `object[key] = value`.
    Entry(&'a Expr, &'a Expr),
    /// A property is read, or a method is referred to.
    Member(&'a str),
    /// It is the only result of a method.
    Returned,
    /// It escapes to code that the analysis does not follow.
    Other,
}

#[derive(Clone, Copy)]
struct Use<'a> {
    usage: Usage<'a>,
    whole: &'a Expr,
}

/// Each object's expression, and its uses in the order in which they end.
#[derive(Default)]
pub(super) struct Uses<'a>(BTreeMap<ObjectId<'a>, (&'a Expr, Vec<Use<'a>>)>);

struct Indexer<'s, 'a> {
    source: &'s Source<'a>,
    uses: Uses<'a>,
    /// The ranges of the expressions that an enclosing node has already handled.
    covered: BTreeSet<(usize, usize)>,
    /// The ranges in `covered` whose value is discarded.
    statements: BTreeSet<(usize, usize)>,
}

fn range(expr: &Expr) -> (usize, usize) {
    (expr.span.start, expr.span.end)
}

impl<'a> Uses<'a> {
    pub(super) fn new(source: &Source<'a>, body: &'a [Stmt]) -> Self {
        let mut indexer =
            Indexer { source, uses: Uses::default(), covered: BTreeSet::new(), statements: BTreeSet::new() };
        for node in walk(body) {
            match node {
                Visit::Stmt(it) => indexer.statement(it),
                Visit::Expr(it) => indexer.expression(it),
            }
        }
        for (_, uses) in indexer.uses.0.values_mut() {
            uses.sort_by_key(|it| it.whole.span.end);
        }
        indexer.uses
    }
}

impl<'a> Indexer<'_, 'a> {
    fn add(&mut self, object: &'a Expr, usage: Usage<'a>, whole: &'a Expr) {
        self.covered.insert(range(object));
        let (id, object) = self.source.object(object);
        self.uses.0.entry(id).or_insert((object, Vec::new())).1.push(Use { usage, whole });
    }

    fn discard(&mut self, expr: &Expr) {
        self.covered.insert(range(expr));
        self.statements.insert(range(expr));
    }

    fn bind(&mut self, variable: &'a Expr, value: Option<&'a Expr>) {
        self.covered.insert(range(variable));
        self.covered.extend(value.filter(|_| self.source.only_value(variable).is_some()).map(range));
    }

    fn statement(&mut self, statement: &'a Stmt) {
        match &statement.kind {
            StmtKind::Expr(it) => self.discard(it),
            StmtKind::Declare(it) => self.bind(&it.target, it.value.as_ref()),
            StmtKind::Function(function) => {
                self.covered.extend(function.parameters.iter().map(|it| range(&it.target)));
                if let Some(result) = returned(&function.body) {
                    self.add(result, Usage::Returned, result);
                }
            }
            _ => {}
        }
    }

    fn expression(&mut self, expr: &'a Expr) {
        let is_covered = self.covered.contains(&range(expr));
        match &expr.kind {
            ExprKind::Assign(operator, target, value) => {
                return self.assignment(expr, operator, target, value);
            }
            ExprKind::Function(function) => {
                return self.covered.extend(function.parameters.iter().map(|it| range(&it.target)));
            }
            ExprKind::Index(object, _) => return self.covered.extend([range(object)]),
            ExprKind::Call { callee, arguments } => self.call(Call { whole: expr, callee, arguments }),
            ExprKind::Member(object, name) if !self.covered.contains(&range(object)) => {
                self.add(object, Usage::Member(name), expr);
            }
            ExprKind::Member(..) | ExprKind::Name(_) => {}
            _ => return,
        }
        if !is_covered {
            self.add(expr, Usage::Other, expr);
        }
    }

    fn call(&mut self, call: Call<'a>) {
        self.covered.insert(range(call.callee));
        if let Some((object, Expr { kind: ExprKind::Function(block), .. })) = call.scope_function() {
            self.covered.insert(range(object));
            if let Some(Stmt { kind: StmtKind::Return(Some(last)), .. }) = block.body.last() {
                self.discard(last);
            }
            return;
        }
        let is_statement = self.statements.contains(&range(call.whole));
        let implicit = || self.source.implicit_receiver(call.callee).filter(|_| is_statement);
        if let Some(object) = receiver(call.callee).or_else(implicit) {
            self.add(object, Usage::Receiver(call), call.whole);
        }
        for argument in call.arguments {
            self.add(&argument.value, Usage::Argument(call), call.whole);
        }
    }

    fn assignment(&mut self, whole: &'a Expr, operator: &str, target: &'a Expr, value: &'a Expr) {
        self.bind(target, self.source.implicit_receiver(target).is_none().then_some(value));
        let (object, usage) = match &target.kind {
            // A field of the file's own class.
            ExprKind::Member(this, _)
                if simple_name(this) == "this" && self.source.only_value(this).is_none() =>
            {
                (None, Usage::Other)
            }
            ExprKind::Index(object, key) => (Some(&**object), Usage::Entry(key, value)),
            ExprKind::Member(object, name) => (Some(&**object), Usage::Property(name, value)),
            _ => (self.source.implicit_receiver(target), Usage::Property(simple_name(target), value)),
        };
        if let Some(object) = object {
            self.add(object, if operator == "=" { usage } else { Usage::Other }, whole);
        }
        if own_name(target).is_some() && self.source.only_value(target).is_none() {
            self.add(target, Usage::Other, whole);
        }
    }
}

/// What a use of an object does to one of its properties.
#[derive(Clone, Copy)]
pub(super) enum Effect<'a> {
    None,
    /// The object is handed to the framework.
    Applies,
    Sets(&'a Expr),
    /// It sets the value only if there is none.
    MaySet(&'a Expr),
    Unknown,
}

/// The possible values of a property.
#[derive(Clone, Default)]
pub(super) struct Values<'a> {
    pub(super) possible: Vec<&'a Expr>,
    /// Whether it is certainly set.
    pub(super) is_set: bool,
    /// Whether it may have any other value too.
    pub(super) is_unknown: bool,
    /// The last code that makes the value uncertain.
    pub(super) doubt: Option<&'a Expr>,
}

impl<'a> Values<'a> {
    pub(super) fn of(value: &'a Expr) -> Self {
        Values { possible: vec![value], is_set: true, ..Values::default() }
    }
}

/// How the code sets one property.
pub(super) trait Property<'a> {
    /// Whether the framework copies the property when it receives the object, so that a later change has no effect.
    const IS_COPIED: bool = false;

    /// The value that a constructor gives it.
    fn initial(&self, constructor: Call<'a>) -> Option<&'a Expr>;

    fn effect(&self, usage: Usage<'a>) -> Effect<'a>;

    /// The object that a call copies.
    fn original(&self, _: Call<'a>) -> Option<&'a Expr> {
        None
    }
}

/// Looks up one property in the objects of a file, caching the result for each object.
pub(super) struct Lookup<'s, 'a, P> {
    source: &'s Source<'a>,
    property: P,
    known: BTreeMap<ObjectId<'a>, Values<'a>>,
    /// The objects that others are derived from.
    originals: BTreeSet<ObjectId<'a>>,
    /// Where each value starts that was given to an object in `known`.
    seen: BTreeSet<usize>,
}

impl<'s, 'a, P: Property<'a>> Lookup<'s, 'a, P> {
    pub(super) fn new(source: &'s Source<'a>, property: P) -> Self {
        Lookup { source, property, known: BTreeMap::new(), originals: BTreeSet::new(), seen: BTreeSet::new() }
    }

    pub(super) fn get(&mut self, object: &'a Expr) -> Values<'a> {
        self.nested(object, 0)
    }

    /// The values in the objects that set the property but were not looked up, and those of `written` that belong to no object.
    pub(super) fn others(mut self, written: impl Iterator<Item = &'a Expr>) -> Vec<Values<'a>> {
        let sets =
            |it: &Use<'a>| matches!(self.property.effect(it.usage), Effect::Sets(_) | Effect::MaySet(_));
        let objects = self.source.objects.0.iter();
        let objects: Vec<_> = objects
            .filter(|(id, (_, uses))| !self.known.contains_key(*id) && uses.iter().any(sets))
            .collect();
        let found: Vec<_> = objects.into_iter().map(|(id, (object, _))| (id, self.get(object))).collect();
        let derived = found.into_iter().filter(|it| !self.originals.contains(it.0)).map(|it| it.1);
        derived.chain(written.filter(|it| !self.seen.contains(&it.span.start)).map(Values::of)).collect()
    }

    fn nested(&mut self, expr: &'a Expr, depth: usize) -> Values<'a> {
        let (id, object) = self.source.object(expr);
        if let Some(values) = self.known.get(&id) {
            return values.clone();
        }
        let call = Call::of(object);
        let initial = match call.and_then(|it| self.source.result(it).or_else(|| self.property.original(it)))
        {
            Some(_) if depth > MAX_STEPS => {
                Values { is_unknown: true, doubt: Some(expr), ..Values::default() }
            }
            Some(original) => {
                self.originals.insert(self.source.object(original).0);
                self.nested(original, depth + 1)
            }
            None => call.and_then(|it| self.property.initial(it)).map_or_default(Values::of),
        };
        self.seen.extend(initial.possible.iter().map(|it| it.span.start));
        let values = self.changed(id, initial);
        self.known.insert(id, values.clone());
        values
    }

    /// Applies the uses of an object to the value that it is created with.
    fn changed(&mut self, id: ObjectId<'a>, mut values: Values<'a>) -> Values<'a> {
        let (flow, uses) = (&self.source.flow, self.source.uses_of(id));
        let effects: Vec<_> = uses.iter().map(|it| (it.whole, self.property.effect(it.usage))).collect();
        let applications =
            || effects.iter().filter(|it| matches!(it.1, Effect::Applies)).map(|it| it.0.span.end);
        let applied = applications().next().zip(applications().next_back());
        // An undeclared variable is taken to be local.
        let function = uses.first().and_then(|it| flow.function(it.whole.span.start));
        let created = function.filter(|_| !id.2.is_empty()).map_or(id.0, |it| it.start);
        let is_certain = |write: &Expr| {
            let (start, end) = range(write);
            let is_late = P::IS_COPIED && applied.is_some_and(|it| it.0 < end);
            (flow.follows(created, start) && !is_late)
                || applied.is_some_and(|(first, last)| end <= first && flow.precedes(start, last - 1))
        };
        let last = effects.iter().rposition(|it| matches!(it.1, Effect::Sets(_)) && is_certain(it.0));
        if let Some((_, Effect::Sets(value))) = last.map(|it| effects[it]) {
            values = Values::of(value);
        }
        for (index, &(whole, effect)) in effects.iter().enumerate() {
            if let Effect::Sets(value) | Effect::MaySet(value) = effect {
                self.seen.insert(value.span.start);
            }
            // Code in another function may run later, wherever it is written.
            let function = |it: &Expr| flow.function(it.span.start);
            match effect {
                Effect::None | Effect::Applies => continue,
                _ if last.is_some_and(|it| index <= it && function(whole) == function(effects[it].0)) => {
                    continue;
                }
                Effect::Sets(value) | Effect::MaySet(value) if values.possible.len() < MAX_VALUES => {
                    values.possible.push(value);
                }
                _ => values.is_unknown = true,
            }
            values.doubt = Some(whole);
        }
        values
    }
}

impl<'a> Source<'a> {
    /// The ID and defining expression of the object that `expr` refers to. Each call of a method that creates one has its own ID.
    fn object(&self, expr: &'a Expr) -> (ObjectId<'a>, &'a Expr) {
        let step = |expr: &&'a Expr| match Call::of(expr) {
            Some(call) => call.scope_function().map(|it| it.0).or_else(|| self.shared_result(call)),
            None => self.only_value(expr),
        };
        let object = std::iter::successors(Some(expr), step).take(MAX_STEPS).last().unwrap_or(expr);
        let id = match (self.declaration(object), own_name(object)) {
            (None, Some(name)) => (0, 0, name),
            (declared, _) => {
                let (start, end) = range(declared.unwrap_or(object));
                (start, end, "")
            }
        };
        (id, object)
    }

    /// The result of a method that returns the same object to every caller: a bean or a field.
    fn shared_result(&self, call: Call<'a>) -> Option<&'a Expr> {
        let result = self.result(call)?;
        let is_bean = Call::annotation(&self.method(call.whole)?.decorators, &["Bean"]).is_some();
        let is_field = self.declaration(result).is_some_and(|it| self.flow.function(it.span.start).is_none());
        (is_bean || is_field).then_some(result)
    }

    fn uses_of(&self, id: ObjectId<'a>) -> &[Use<'a>] {
        self.objects.0.get(&id).map_or(&[], |it| &it.1)
    }

    /// What is done with the result of a call, and the expression that does it.
    pub(super) fn usages(&self, call: Call<'a>) -> impl Iterator<Item = (Usage<'a>, &'a Expr)> {
        self.uses_of(self.object(call.whole).0).iter().map(|it| (it.usage, it.whole))
    }
}

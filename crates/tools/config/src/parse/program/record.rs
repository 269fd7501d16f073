//! Converts evaluated assignments and calls to the statements that readers use.

use super::calls::Call;
use super::evaluator::Evaluator;
use super::guard::Condition;
use super::heap::{Kind, MAX_ENTRIES, Tick};
use super::value::{Entry, Item, ObjectId, Val};
use super::variables::Binding;
use super::{Given, Guard, Language, Reference, Role, SPREAD, Statement};
use crate::input::source::Span;
use crate::tree::{Member, Node, Value};
use std::rc::Rc;
use syntax::ast::Expr;

/// The deepest nesting of a converted node. A limit is needed because an object can contain itself.
const MAX_NODE_DEPTH: u32 = 24;

/// The state of converting the values of one statement.
#[derive(Default)]
struct Conversion {
    references: Vec<(Span, Option<Rc<str>>, Reference)>,
    /// The remaining node budget that costs no fuel. It starts at the length of the value's own source text, up to a cap.
    literal: usize,
    /// How many more nodes may be copied from variables once `literal` is used up. These cost fuel.
    borrowed: usize,
    /// The maps and lists that were converted.
    objects: Vec<ObjectId>,
}

/// A recorded statement that holds objects, which later statements can change.
pub(super) struct Shared {
    index: usize,
    recorded: Tick,
    /// The assigned value, or all arguments of the call.
    items: Vec<Item>,
    objects: Vec<ObjectId>,
}

/// Makes the parts of an argument unknown that differ from its `later` state, since the callee may have kept or copied it.
fn doubt_changes(node: &mut Node, later: Node, name: &str) {
    match (&mut node.value, later.value) {
        (Value::Map(members), Value::Map(later)) => {
            for mut member in later {
                match members.iter().position(|it| it.name == member.name) {
                    Some(index) if member.name != SPREAD => {
                        doubt_changes(&mut members[index].node, member.node, &member.name);
                    }
                    Some(index) if members[index].node.span == member.node.span => {}
                    _ if member.name == SPREAD => members.push(member),
                    _ => {
                        member.node.value = Value::Unknown(member.name.clone());
                        members.push(member);
                    }
                }
            }
        }
        (Value::List(items), Value::List(later)) => {
            items.iter_mut().zip(later).for_each(|(item, later)| doubt_changes(item, later, name));
        }
        (Value::Unknown(_), _) => {}
        (value, changed) if *value != changed => {
            *node = Node { value: Value::Unknown(name.to_owned()), span: later.span };
        }
        _ => {}
    }
}

impl Evaluator<'_> {
    pub(super) fn is_recording(&self) -> bool {
        self.called.is_some() && self.active.is_empty()
    }

    pub(super) fn reference(&self, value: &Val) -> Reference {
        self.heap.describe(value, "").as_unknown().map_or_default(|it| it.reference.clone())
    }

    pub(super) fn record_assignment(
        &mut self,
        target: &Expr,
        item: &Item,
        member: Option<(&Val, &str)>,
        binding: Binding,
    ) {
        let (Binding::Assign(whole) | Binding::Declare(_, whole)) = binding else { return };
        if !self.is_recording() {
            return;
        }
        let (mut name, span) = self.written_name(target);
        let mut reference = Reference::default();
        if let Some((object, key)) = member {
            if let (true, syntax::ast::ExprKind::Index(inner, _)) = (name.is_empty(), &target.kind) {
                name = format!("{}.{}", self.written_name(inner).0, if key.is_empty() { "[]" } else { key });
            }
            reference = self.reference(object);
            reference.origin = reference.origin.and_then(|it| it.extended(&format!(".{key}")));
        }
        let mut conversion = Conversion::default();
        let node = self.root_node(item, None, &mut conversion);
        self.share(std::mem::take(&mut conversion.objects), || vec![item.clone()]);
        let statement = self.statement_at(name, span, self.span(whole), Given::Value(node), conversion);
        let is_applied = member.is_some_and(|it| self.heap.as_map(it.0).is_some());
        self.outputs[self.frame.file].statements.push(Statement {
            target: reference,
            is_applied,
            ..statement
        });
    }

    /// Remembers the maps and lists of the statement that is recorded next, so that `record_changes` can detect later changes.
    /// Applies only to Python and JavaScript.
    fn share(&mut self, objects: Vec<ObjectId>, items: impl FnOnce() -> Vec<Item>) {
        if !objects.is_empty() && matches!(self.language, Language::Python | Language::JavaScript) {
            let index = self.outputs[self.frame.file].statements.len();
            self.shared.push(Shared { index, recorded: self.heap.tick(), items: items(), objects });
        }
    }

    /// Updates the statements of the finished top level or function body whose objects changed after they were recorded.
    pub(super) fn record_changes(&mut self) {
        for Shared { index, recorded, items, objects } in std::mem::take(&mut self.shared) {
            if objects.iter().all(|id| self.heap.objects[*id].modified < recorded) {
                continue;
            }
            let mut conversion = Conversion::default();
            let mut later =
                items.iter().map(|it| self.root_node(it, None, &mut conversion)).collect::<Vec<_>>();
            let statement = &mut self.outputs[self.frame.file].statements[index];
            statement.references.extend(conversion.references);
            match &mut statement.given {
                Given::Value(node) => *node = later.remove(0),
                Given::Call(listed, Node { value: Value::Map(named), .. }) => {
                    let named = named.iter_mut().map(|it| (&mut it.node, &*it.name));
                    let nodes = listed.iter_mut().map(|it| (it, "options")).chain(named);
                    nodes.zip(later).for_each(|((node, name), later)| doubt_changes(node, later, name));
                }
                Given::Call(..) => {}
            }
        }
    }

    /// If `variable` is an environment variable, records that it is assumed to have the fallback value at this span.
    pub(super) fn assume_fallback(&mut self, variable: &Val, fallback: Span) {
        if let Some(variable) =
            variable.as_unknown().filter(|it| it.is_env && fallback.file == self.file().id)
        {
            let name = variable.name.rsplit('.').next().unwrap_or_default();
            self.outputs[self.frame.file].fallbacks.insert(fallback.from, name.into());
        }
    }

    /// Records a call as a statement and returns its index. Returns `None` if statements are not being recorded.
    pub(super) fn record_call(&mut self, call: &Call, role: Role) -> Option<usize> {
        let (statement, objects) = self.is_recording().then(|| self.call_statement(call))?;
        let named = call.arguments.named.iter().map(|it| &it.item);
        self.share(objects, || call.arguments.listed.iter().chain(named).cloned().collect());
        let statements = &mut self.outputs[self.frame.file].statements;
        statements.push(Statement { role, ..statement });
        Some(statements.len() - 1)
    }

    pub(super) fn record_forwarding(&mut self, index: usize, result: &Val) {
        // Ignore changes that the call itself made to its arguments: the statement keeps the values that were passed.
        if let Some(shared) = self.shared.last_mut().filter(|it| it.index == index) {
            shared.recorded = self.heap.tick();
        }
        let creator = result.as_unknown().and_then(|it| it.reference.created_by);
        if let Some(inner) = creator.and_then(|it| self.inner_calls.remove(&it)) {
            let (inner, _) = self.call_statement(&inner);
            self.outputs[self.frame.file].statements[index].forwards_to = Some(Box::new(inner));
        }
    }

    fn call_statement(&mut self, call: &Call) -> (Statement, Vec<ObjectId>) {
        let mut conversion = Conversion::default();
        let listed =
            call.arguments.listed.iter().map(|it| self.root_node(it, None, &mut conversion)).collect();
        let members = call.arguments.named.iter().map(|Entry { key, at, item }| Member {
            name: key.to_string(),
            at: *at,
            node: self.root_node(item, Some(key), &mut conversion),
        });
        let named =
            Node { value: Value::Map(members.collect()), span: Span { from: call.span.to, ..call.whole } };
        let objects = std::mem::take(&mut conversion.objects);
        let statement = self.statement_at(
            call.name.clone(),
            call.span,
            call.whole,
            Given::Call(listed, named),
            conversion,
        );
        let is_applied = call.receiver.as_ref().is_some_and(|it| self.heap.as_map(it).is_some());
        (Statement { target: self.reference(&call.callee), is_applied, ..statement }, objects)
    }

    fn statement_at(
        &self,
        name: String,
        span: Span,
        whole: Span,
        given: Given,
        conversion: Conversion,
    ) -> Statement {
        let mut statement = Statement {
            name,
            span,
            whole,
            given,
            role: Role::Plain,
            target: Reference::default(),
            scope: self.frame.definition.clone(),
            guard: self.frame.guard.clone(),
            is_conditional: !self.frame.guard.is_certain(),
            is_applied: false,
            may_not_run: false,
            forwards_to: None,
            references: conversion.references,
        };
        let is_called = |whole| self.called.as_ref().is_some_and(|it| it.contains(&whole));
        statement.may_not_run = statement.function().is_some_and(|it| !is_called(it.whole));
        if statement.may_not_run {
            let function = Guard::default().and(Condition::Maybe(self.heap.region.start));
            statement.guard = statement.guard.within(&function);
        }
        statement
    }

    fn root_node(&mut self, item: &Item, key: Option<&Rc<str>>, conversion: &mut Conversion) -> Node {
        let is_here = item.span.file == self.file().id && self.active.is_empty();
        conversion.literal =
            if is_here { item.span.to.saturating_sub(item.span.from).min(1 << 14) } else { 0 };
        conversion.borrowed = MAX_ENTRIES;
        self.node(item, key, conversion, 0)
    }

    fn afford(&mut self, size: usize, conversion: &mut Conversion) -> bool {
        if size <= conversion.literal {
            conversion.literal -= size;
            return true;
        }
        // A node takes much more memory than the byte of source that fuel is measured in.
        let is_affordable = size <= conversion.borrowed && self.heap.spend(size * 4);
        conversion.borrowed -= if is_affordable { size } else { 0 };
        is_affordable
    }

    fn node(&mut self, item: &Item, key: Option<&Rc<str>>, conversion: &mut Conversion, depth: u32) -> Node {
        if let (Val::Object(id), Some(Kind::Map | Kind::List(..))) =
            (&item.value, self.heap.kind(&item.value))
        {
            conversion.objects.push(*id);
        }
        let value = match &item.value {
            Val::Null => Some(Value::Null),
            Val::Bool(truth) => Some(Value::Bool(*truth)),
            Val::Number(number) => Some(Value::Number(*number)),
            Val::Text(text) => {
                self.afford(text.len() / 256, conversion).then(|| Value::Text(text.to_string()))
            }
            Val::Object(id) if depth < MAX_NODE_DEPTH => match &self.heap.objects[*id].kind {
                Kind::Map => self.afford(self.heap.size(*id), conversion).then(|| {
                    let members = self.heap.entries(*id).into_iter().map(|Entry { key, at, item }| Member {
                        name: key.to_string(),
                        at,
                        node: self.node(&item, Some(&key), conversion, depth + 1),
                    });
                    Value::Map(members.collect())
                }),
                Kind::List(..) if !self.heap.has(*id, SPREAD) => {
                    self.afford(self.heap.size(*id), conversion).then(|| {
                        let items = if let Kind::List(items, _) = &self.heap.objects[*id].kind {
                            items.clone()
                        } else {
                            Vec::new()
                        };
                        Value::List(
                            items.iter().map(|it| self.node(it, key, conversion, depth + 1)).collect(),
                        )
                    })
                }
                _ => None,
            },
            _ => None,
        };
        let value = value.unwrap_or_else(|| {
            let written = self.written_path(item.span);
            let described =
                self.heap.describe(&item.value, written.or(key.map(|it| &**it)).unwrap_or("value"));
            let (name, reference) =
                described.as_unknown().map_or_default(|it| (&*it.name, it.reference.clone()));
            conversion.references.push((item.span, key.cloned(), reference));
            Value::Unknown(written.filter(|_| item.value.as_unknown().is_none()).unwrap_or(name).to_owned())
        });
        Node { value, span: item.span }
    }
}

impl<'a> Evaluator<'a> {
    /// The source of a span in the current file, if it is a dotted name.
    fn written_path(&self, span: Span) -> Option<&'a str> {
        let source = self.file().text().get(span.from..span.to).filter(|_| span.file == self.file().id)?;
        let is_path = source.len() < 100
            && source.chars().all(|it| it.is_alphanumeric() || matches!(it, '_' | '$' | '.'));
        (is_path && !source.is_empty()).then_some(source)
    }
}

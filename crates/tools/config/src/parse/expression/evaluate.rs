//! Evaluates a Terraform expression as far as the checked files allow.

use super::{MISSING, entries, functions, is_error, is_unknown, known_string, member, string, unknown};
use crate::input::source::{FileId, Span};
use crate::tree::{DEEPEST, Member, Node, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use syntax::hcl::expression::{Expression, For, Kind, Step};

/// The deepest evaluation, across references and modules.
const MAX_DEPTH: u32 = 96;

/// `each`, `count`, and the iterators of `for` and `dynamic`; the innermost is last.
pub(crate) type Bindings = Vec<(String, Rc<Node>)>;

/// Resolves names. A resource or module instance is an unknown value named by its address, so it is evaluated lazily.
pub(crate) trait Scope {
    /// The value of `root.name`, such as `var.timeout` or `aws_sqs_queue.orders`.
    fn look_up(&mut self, root: &str, name: &str, span: Span) -> Rc<Node>;
    /// An attribute of an unknown value.
    fn attribute(&mut self, object: &str, name: &str, span: Span) -> Rc<Node>;
    fn is_instance(&self, address: &str) -> bool;
    /// Names an expression that cannot be evaluated.
    fn describe(&self, span: Span) -> String;
    fn trace(&mut self) -> &mut Trace;
}

/// The state that all evaluations of one configuration share.
#[derive(Default)]
pub(crate) struct Trace {
    /// How many more values may be created. After that, every expression is unknown.
    pub(crate) budget: usize,
    pub(crate) depth: u32,
    /// The definitions of numbers from which other values are computed.
    pub(crate) operands: BTreeSet<Span>,
    /// What a value could be or contain with other inputs, such as the other branch of a conditional.
    pub(crate) alternatives: BTreeMap<Span, Vec<Node>>,
}

impl Trace {
    /// Deducts the size of a value from the budget, and returns whether the budget and the depth limit allow copying it.
    pub(crate) fn charge(&mut self, node: &Node, depth: u32) -> bool {
        self.budget = self.budget.saturating_sub(1 + node.name().map_or(0, str::len) / 64);
        self.budget = self.budget.saturating_sub(node.members().iter().map(|it| it.name.len() / 64).sum());
        let mut children = node.items().iter().chain(node.members().iter().map(|it| &it.node));
        self.budget > 0 && depth < DEEPEST && children.all(|it| self.charge(it, depth + 1))
    }
}

pub(crate) struct Evaluator<'a> {
    pub(crate) scope: &'a mut dyn Scope,
    pub(crate) bindings: Bindings,
}

impl Evaluator<'_> {
    pub(crate) fn evaluate(&mut self, expression: &Expression) -> Node {
        let trace = self.scope.trace();
        trace.depth += 1;
        trace.budget = trace.budget.saturating_sub(1);
        let node = if trace.budget > 0 && trace.depth < MAX_DEPTH { self.value(expression) } else { None };
        self.scope.trace().depth -= 1;
        node.unwrap_or_else(|| unknown(self.scope.describe(expression.span), expression.span))
    }

    fn value(&mut self, expression: &Expression) -> Option<Node> {
        let span = expression.span;
        match &expression.kind {
            Kind::Literal(value) => self.charged(Node { value: value.clone(), span }),
            Kind::Name(_) => self.traversal(expression, &[], span),
            Kind::Traversal(base, steps) => self.traversal(base, steps, span),
            Kind::Template(parts) => self.template(parts, span),
            Kind::List(items) => Some(Node { value: Value::List(self.all(items)), span }),
            Kind::Object(members) => self.object(members, span),
            Kind::Call { name, arguments, expands_last } => self.call(name, arguments, *expands_last, span),
            Kind::Operations(first, rest) => {
                let first = self.evaluate(first);
                rest.iter().try_fold(first, |left, (operator, right)| {
                    let right = self.evaluate(right);
                    Some(Node { value: self.operate(operator, &left, &right)?, span })
                })
            }
            Kind::Conditional(parts) => self.conditional(parts, span),
            Kind::For(comprehension) => self.comprehension(comprehension, span),
            Kind::Unsupported => None,
        }
    }

    fn charged(&mut self, node: Node) -> Option<Node> {
        self.scope.trace().charge(&node, 0).then_some(node)
    }

    fn all(&mut self, expressions: &[Expression]) -> Vec<Node> {
        expressions.iter().map(|it| self.evaluate(it)).collect()
    }

    fn consume(&mut self, operand: &Node) {
        if operand.thousandths().is_some() {
            self.scope.trace().operands.insert(operand.span);
        }
    }

    fn with_alternatives(&mut self, node: Node, alternatives: Vec<Node>) -> Node {
        self.scope.trace().alternatives.entry(node.span).or_default().extend(alternatives);
        node
    }

    fn object(&mut self, members: &[(Expression, Expression)], span: Span) -> Option<Node> {
        let members = members.iter().map(|(key, value)| {
            Some(Member { name: string(&self.evaluate(key))?, at: key.span.from, node: self.evaluate(value) })
        });
        Some(Node { value: Value::Map(members.collect::<Option<_>>()?), span })
    }

    fn template(&mut self, parts: &[Expression], span: Span) -> Option<Node> {
        let mut parts = self.all(parts);
        if parts.len() == 1 {
            return parts
                .pop()
                .map(|it| if it.span.file == FileId::DETACHED { Node { span, ..it } } else { it });
        }
        let mut text = String::new();
        for part in parts {
            if is_error(&part) {
                return Some(part);
            }
            self.consume(&part);
            text += &string(&part)?;
        }
        Some(Node { value: Value::Text(text), span })
    }

    fn conditional(&mut self, parts: &[Expression; 3], span: Span) -> Option<Node> {
        let [condition, yes, no] = self.all(parts).try_into().ok()?;
        let (node, others) = match truth(&condition) {
            Some(true) => (yes, vec![no]),
            Some(false) => (no, vec![yes]),
            None if yes.value == no.value => (Node { span, ..yes }, Vec::new()),
            None => (unknown(condition.name()?, span), vec![yes, no]),
        };
        Some(self.with_alternatives(node, others))
    }

    fn call(&mut self, name: &str, arguments: &[Expression], expands_last: bool, span: Span) -> Option<Node> {
        let mut arguments = self.all(arguments);
        if let Some(last) = arguments.pop_if(|it| expands_last && !is_unknown(it)) {
            arguments.extend(functions::elements(&last)?);
        }
        if let Some(node) = functions::select(name, &arguments, span) {
            return Some(node);
        }
        for argument in &arguments {
            self.consume(argument);
        }
        if let Some(value) = functions::compute(name, &arguments, span) {
            return self.charged(Node { value, span });
        }
        let cause = arguments.iter().find(|it| is_unknown(it)).and_then(Node::name);
        let node = unknown(cause.map_or_else(|| self.scope.describe(span), str::to_owned), span);
        Some(self.with_alternatives(node, arguments))
    }

    /// Whether a value is certainly neither null nor empty: a non-empty string, or an instance's unknown ARN, ID or URL.
    fn is_present(&self, node: &Node) -> bool {
        match &node.value {
            Value::Unknown(name) => name.rsplit_once('.').is_some_and(|(address, attribute)| {
                self.scope.is_instance(address)
                    && ["arn", "id", "url"].iter().any(|it| attribute.ends_with(it))
            }),
            Value::Text(text) => !text.is_empty(),
            _ => false,
        }
    }

    fn operate(&mut self, operator: &str, left: &Node, right: &Node) -> Option<Value> {
        let sides = [left, right];
        let is_blank = |it: &&Node| it.value == Value::Null || it.text() == Some("");
        let has_blank = sides.iter().any(is_blank);
        if !has_blank {
            self.consume(left);
            self.consume(right);
        }
        let known = match operator {
            "!" => truth(right).map(|it| Value::Bool(!it)),
            "&&" | "||" => {
                let (truths, decisive) = (sides.map(truth), operator == "||");
                if truths.contains(&Some(decisive)) { Some(decisive) } else { truths[0].and(truths[1]) }
                    .map(Value::Bool)
            }
            "==" | "!=" if has_blank && sides.iter().any(|it| self.is_present(it)) => {
                Some(Value::Bool(operator == "!="))
            }
            "==" | "!=" => functions::equal(left, right).map(|it| Value::Bool(it == (operator == "=="))),
            _ => functions::arithmetic(operator, left, right),
        };
        known.or_else(|| sides.into_iter().find(|it| is_unknown(it)).map(|it| it.value.clone()))
    }

    fn comprehension(&mut self, each: &For, span: Span) -> Option<Node> {
        let collection = self.evaluate(&each.collection);
        if is_unknown(&collection) {
            return Some(unknown(format!("{}[*]", collection.name()?), span));
        }
        let (mut items, mut groups) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
        for (key, value) in entries(&collection)? {
            self.bindings
                .extend([(each.key_name.clone(), Rc::new(key)), (each.value_name.clone(), Rc::new(value))]);
            let [condition, key] =
                [&each.condition, &each.key].map(|it| it.as_ref().map(|it| self.evaluate(it)));
            let value = self.evaluate(&each.value);
            self.bindings.truncate(self.bindings.len() - 2);
            match (condition.as_ref().map_or(Some(true), truth), key) {
                (None, _) => return condition.filter(is_unknown),
                (Some(false), _) => {}
                (Some(true), None) => items.push(value),
                (Some(true), Some(key)) => groups.entry(string(&key)?).or_default().push(value),
            }
        }
        let members = groups.into_iter().filter_map(|(key, mut all)| {
            Some(member(
                key,
                if each.is_grouped { Node { value: Value::List(all), span } } else { all.pop()? },
            ))
        });
        Some(Node {
            value: if each.key.is_some() { Value::Map(members.collect()) } else { Value::List(items) },
            span,
        })
    }

    fn traversal(&mut self, base: &Expression, steps: &[Step], span: Span) -> Option<Node> {
        let (start, steps) = match &base.kind {
            Kind::Name(root) => match (self.bindings.iter().rfind(|it| it.0 == *root), steps) {
                (Some((_, bound)), _) => (Rc::clone(bound), steps),
                (None, [Step::Attribute(name), rest @ ..]) => (self.scope.look_up(root, name, span), rest),
                _ => return None,
            },
            _ => (Rc::new(self.evaluate(base)), steps),
        };
        self.follow(&start, steps, span)
    }

    fn follow(&mut self, node: &Node, steps: &[Step], span: Span) -> Option<Node> {
        self.scope.trace().depth += 1;
        let found = match steps {
            [] => self.scope.trace().charge(node, 0).then(|| node.clone()),
            [Step::Splat { is_legacy }, rest @ ..] => self.splat(node, *is_legacy, rest, span),
            [Step::Attribute(name), rest @ ..] => self.child(node, name, rest, span),
            [Step::Index(key), rest @ ..] => match &node.value {
                // One instance represents all those of an unknown `count` or `for_each`.
                Value::Unknown(address) if self.scope.is_instance(address) => self.follow(node, rest, span),
                _ => string(&self.evaluate(key)).and_then(|key| self.child(node, &key, rest, span)),
            },
        };
        self.scope.trace().depth -= 1;
        found
    }

    fn child(&mut self, node: &Node, key: &str, rest: &[Step], span: Span) -> Option<Node> {
        if let Value::Unknown(object) = &node.value {
            let child = self.scope.attribute(object, key, span);
            return self.follow(&child, rest, span);
        }
        if let Some(child) = functions::child(node, key) {
            return self.follow(child, rest, span);
        }
        let name = self.scope.describe(span);
        if functions::lacks(node, key) {
            return Some(unknown(format!("{MISSING}{name}"), span));
        }
        self.scope.trace().charge(node, 0).then_some(())?;
        let candidates =
            functions::elements(node)?.iter().filter_map(|it| self.follow(it, rest, span)).collect();
        Some(self.with_alternatives(unknown(name, span), candidates))
    }

    fn splat(&mut self, node: &Node, is_legacy: bool, steps: &[Step], span: Span) -> Option<Node> {
        let items = match &node.value {
            Value::List(items) => items.as_slice(),
            Value::Null => &[],
            Value::Unknown(name) if !self.scope.is_instance(name) => return Some(node.clone()),
            _ => std::slice::from_ref(node),
        };
        let (inner, outer) = steps
            .split_at(steps.iter().take_while(|it| !is_legacy || matches!(it, Step::Attribute(_))).count());
        let items = items.iter().map(|it| self.follow(it, inner, span)).collect::<Option<_>>()?;
        self.follow(&Node { value: Value::List(items), span }, outer, span)
    }

    /// Applies a variable's type constraint: fills in `optional` attributes and converts sets.
    pub(crate) fn convert(&mut self, node: &mut Node, constraint: &Expression) {
        let (name, arguments) = match &constraint.kind {
            Kind::Call { name, arguments, .. } => (name.as_str(), arguments.as_slice()),
            Kind::Name(name) => (name.as_str(), &[][..]),
            _ => return,
        };
        if let ("optional", [_, default], Value::Null) = (name, arguments, &node.value) {
            *node = self.evaluate(default);
        }
        match (name, arguments, &mut node.value) {
            ("optional", [inner, ..], _) => self.convert(node, inner),
            ("map", [inner], Value::Map(members)) => {
                for it in members.iter_mut() {
                    self.convert(&mut it.node, inner);
                }
            }
            ("list" | "set", [inner], Value::List(items)) => {
                for it in items.iter_mut() {
                    self.convert(it, inner);
                }
            }
            ("object", [Expression { kind: Kind::Object(attributes), .. }], Value::Map(members)) => {
                for (key, inner) in attributes {
                    let Some(key) = known_string(&self.evaluate(key)) else { return };
                    let index = members.iter().rposition(|it| it.name == key).unwrap_or_else(|| {
                        members.push(member(key, Node { value: Value::Null, span: inner.span }));
                        members.len() - 1
                    });
                    self.convert(&mut members[index].node, inner);
                }
            }
            _ => {}
        }
        if let Some(value) = functions::convert(name, node) {
            node.value = value;
        }
    }
}

/// Reads a value as a boolean. Numbers count too, because the user's answer for a boolean variable is a number.
fn truth(node: &Node) -> Option<bool> {
    node.truth().or_else(|| node.thousandths().map(|it| it != 0))
}

//! Expands a root module and its local modules into resource instances, resolving names on demand.

use super::files::{self, Module};
use super::resource::{Arguments, FUNCTION, Guard, MAPPING, QUEUE, Resource, Site, names_dlq};
use super::variable_files;
use crate::Caveat;
use crate::error::{ErrorKind, MAX_NESTING};
use crate::input::source::{FileId, Span};
use crate::model::caveat::{OVERRIDDEN_VARIABLE, PARAMETER_DEFAULT, TFVARS_VALUE};
use crate::parse::expression::{
    Bindings, Evaluator, Expression, Scope, Trace, entries, integer, is_unknown, member, string, unknown,
};
use crate::parse::hcl::{Attribute, Block, Body};
use crate::readers::Context;
use crate::readers::aws::{RETENTION, TIMEOUT, VISIBILITY, is_new_input, is_setting};
use crate::readers::overrides::{Override, Overrides, Switch};
use crate::tree::{Member, Node, Value};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The base cost of one instance, charged to the evaluation budget.
const INSTANCE_COST: usize = 16;

/// One instance of a module.
struct Frame<'a> {
    directory: &'a str,
    module: &'a Module,
    /// Empty, or the address of the call and a dot.
    prefix: String,
    call: Option<Instance<'a>>,
}

impl Frame<'_> {
    /// This module and those that call it, up to the root.
    fn callers(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |it| it.call.as_ref().map(|it| &*it.frame))
    }
}

/// One instance of a block.
#[derive(Clone)]
struct Instance<'a> {
    frame: Rc<Frame<'a>>,
    block: &'a Block,
    address: String,
    bindings: Bindings,
    /// The variables that decide whether it exists.
    assumed: Assumed,
    guards: Vec<Guard>,
}

/// Variables of the root module whose values a deployment can override.
#[derive(Clone, Default)]
struct Assumed(Vec<Rc<Caveat>>);

impl Assumed {
    fn extend(&mut self, other: &Assumed) {
        for caveat in &other.0 {
            if is_new_input(self.0.iter().map(Rc::as_ref), caveat) {
                self.0.push(Rc::clone(caveat));
            }
        }
    }

    /// Only the variables that a variable file overrides.
    fn overridden(mut self) -> Self {
        self.0.retain(|it| it.id == OVERRIDDEN_VARIABLE.id);
        self
    }

    fn caveats(&self) -> Vec<Caveat> {
        self.0.iter().map(|it| Caveat::clone(it)).collect()
    }
}

struct Configuration<'a> {
    context: Context<'a>,
    modules: &'a BTreeMap<String, Module>,
    /// Evaluated values, by address. A value is unknown while it is being evaluated, which ends cycles.
    values: BTreeMap<String, (Rc<Node>, Assumed)>,
    instances: BTreeMap<String, Instance<'a>>,
    trace: Trace,
    /// The variables that the current evaluation has used.
    assumed: Assumed,
    /// The variables that turn off an event source mapping.
    absent_consumers: Assumed,
    switches: Vec<Switch>,
    overrides: Overrides,
    limit: Option<(ErrorKind, Span)>,
}

/// A root module with its local modules expanded.
pub(super) struct Expansion<'a> {
    /// Every block instance, except calls of local modules.
    pub(super) resources: Vec<Resource<'a>>,
    pub(super) trace: Trace,
    /// The variables that turn off an event source mapping.
    pub(super) absent_consumers: Vec<Caveat>,
    pub(super) switches: Vec<Switch>,
    /// The overridden variables that were used, by address.
    pub(super) overrides: Overrides,
    /// The limit that cut the expansion short, and the root module's block that reached it.
    pub(super) limit: Option<(ErrorKind, Span)>,
}

pub(super) fn expand<'a>(
    modules: &'a BTreeMap<String, Module>,
    root: &str,
    budget: usize,
    context: Context<'a>,
) -> Expansion<'a> {
    let trace = Trace { budget, ..Trace::default() };
    let mut configuration = Configuration {
        context,
        modules,
        values: BTreeMap::new(),
        instances: BTreeMap::new(),
        trace,
        assumed: Assumed::default(),
        absent_consumers: Assumed::default(),
        switches: Vec::new(),
        overrides: Overrides::new(),
        limit: None,
    };
    let mut instances = Vec::new();
    if let Some((directory, module)) = modules.get_key_value(root) {
        configuration.collect(
            &Rc::new(Frame { directory, module, prefix: String::new(), call: None }),
            &mut instances,
        );
    }
    let resources = instances
        .iter()
        .map_while(|it| configuration.limit.is_none().then(|| configuration.resource(it)))
        .collect();
    let Configuration { trace, absent_consumers, switches, overrides, limit, .. } = configuration;
    Expansion { resources, trace, absent_consumers: absent_consumers.caveats(), switches, overrides, limit }
}

pub(super) fn kind(block: &Block) -> &str {
    block.labels.first().filter(|_| block.kind == "resource").unwrap_or(&block.kind)
}

fn iterator(name: &str, key: Node, value: Node) -> (String, Rc<Node>) {
    let span = value.span;
    let members = vec![member(if name == "count" { "index" } else { "key" }, key), member("value", value)];
    (name.to_owned(), Rc::new(Node { value: Value::Map(members), span }))
}

impl<'a> Configuration<'a> {
    fn collect(&mut self, frame: &Rc<Frame<'a>>, all: &mut Vec<Instance<'a>>) {
        for (name, block) in &frame.module.blocks {
            for instance in self.instantiate(frame, name, block).0 {
                if self.limit.is_some() {
                    return;
                }
                match self.callee(&instance) {
                    Some(callee) => self.collect(&callee, all),
                    None => all.push(instance),
                }
            }
        }
    }

    /// Records the first limit that is exceeded.
    fn exceed(&mut self, limit: ErrorKind, frame: &Frame, block: &Block) {
        let outermost = frame.callers().filter_map(|it| it.call.as_ref()).last().map_or(block, |it| it.block);
        self.limit.get_or_insert((limit, outermost.span));
    }

    fn check_budget(&mut self, frame: &Frame, block: &Block) {
        if self.trace.budget == 0 {
            self.exceed(ErrorKind::ExpansionLimit, frame, block);
        }
    }

    /// Records the overridden variables among those that decide whether a block has instances.
    fn add_switches(&mut self, frame: &Frame, block: &Block, address: &str, assumed: Assumed) {
        for caveat in assumed.overridden().0 {
            if self.switches.iter().all(|it| it.variable != caveat.subject)
                && variable_files::affects_queues(block, frame.directory, self.modules, self.context.sources)
            {
                let (variable, address) = (caveat.subject.clone(), address.to_owned());
                self.switches.push(Switch { variable, address, span: block.span });
            }
        }
    }

    fn resource(&mut self, instance: &Instance<'a>) -> Resource<'a> {
        let Instance { frame, block, address, bindings, guards, .. } = instance;
        let (values, mut assumed) = self.track(|it| it.object(frame, bindings, block));
        assumed.extend(&instance.assumed);
        if kind(block) == MAPPING && values.get("enabled").and_then(Node::truth) == Some(false) {
            self.absent_consumers.extend(&assumed);
        }
        if block.kind == "module" {
            for attribute in variable_files::MODULE_SWITCHES.iter().filter_map(|it| block.body.attribute(it))
            {
                let (_, assumed) = self.track(|it| it.evaluate(frame, bindings, attribute));
                self.add_switches(frame, block, address, assumed);
            }
        }
        self.check_budget(frame, block);
        let call = frame.call.as_ref().map(|it| it.block);
        Resource {
            kind: kind(block),
            address: address.clone(),
            values,
            assumed: assumed.caveats(),
            guards: guards.clone(),
            site: Some(Site { block, module: frame.module, call, arguments: Arguments::Prefixed("") }),
        }
    }

    /// Evaluates something, and returns the variables that it used instead of adding them to the current evaluation.
    fn track<T>(&mut self, evaluate: impl FnOnce(&mut Self) -> T) -> (T, Assumed) {
        let outer = std::mem::take(&mut self.assumed);
        let value = evaluate(self);
        (value, std::mem::replace(&mut self.assumed, outer))
    }

    /// Evaluates an argument or nested block. The variables that it uses are recorded only if the rules read that argument.
    fn argument<T>(&mut self, block: &Block, name: &str, evaluate: impl FnOnce(&mut Self) -> T) -> T {
        let (value, assumed) = self.track(evaluate);
        if !assumed.0.is_empty() && is_setting(name) {
            self.assumed.extend(&assumed);
        } else if variable_files::is_wiring(block, name) {
            self.assumed.extend(&assumed.overridden());
        }
        value
    }

    /// The guards of a block whose `count` or `for_each` has this unknown value.
    fn guards(&self, frame: &Frame, attribute: &Attribute, name: &str) -> Vec<Guard> {
        // `for_each = aws_sqs_queue.jobs` and `count = length(aws_sqs_queue.jobs)` follow that resource.
        if let Some(other) = self.instances.get(name).filter(|it| !it.guards.is_empty()) {
            return other.guards.clone();
        }
        // Two conditions or filters on the same value may differ, so they are keyed by their whole text.
        let text = files::text(self.context.sources, attribute.expression);
        let is_whole = !text.contains('?') && !text.contains(" if ");
        let key = if is_whole {
            name.trim_end_matches("[*]").to_owned()
        } else {
            frame.prefix.chars().chain(text.chars().filter(|it| !it.is_whitespace())).collect()
        };
        vec![Guard { name: name.to_owned(), key }]
    }

    /// The module that an instance calls, if it is among the files and does not call itself.
    fn callee(&mut self, call: &Instance<'a>) -> Option<Rc<Frame<'a>>> {
        let source = files::source(call.block, |it| self.context.sources.text(it));
        let path = files::resolve(call.frame.directory, source)
            .filter(|_| call.block.kind == "module" && self.trace.budget > 0)?;
        let (directory, module) = self.modules.get_key_value(&path)?;
        if call.frame.callers().any(|it| it.directory == path) {
            return None;
        }
        if call.frame.callers().count() > MAX_NESTING {
            self.exceed(ErrorKind::NestingLimit, &call.frame, call.block);
            return None;
        }
        Some(Rc::new(Frame {
            directory,
            module,
            prefix: format!("{}.", call.address),
            call: Some(call.clone()),
        }))
    }

    /// The instances of a block, and the value of a reference to it.
    fn instantiate(
        &mut self,
        frame: &Rc<Frame<'a>>,
        name: &str,
        block: &'a Block,
    ) -> (Vec<Instance<'a>>, Node) {
        let (address, span) = (format!("{}{name}", frame.prefix), block.span);
        let attributes = ["count", "for_each"].map(|it| block.body.attribute(it));
        let ([count, each], mut assumed) =
            self.track(|this| attributes.map(|it| Some(this.evaluate(frame, &Vec::new(), it?))));
        self.add_switches(frame, block, &address, assumed.clone());
        let mut guards = Vec::new();
        if let Some(call) = &frame.call {
            assumed.extend(&call.assumed);
            guards.clone_from(&call.guards);
        }
        for (attribute, value) in attributes.into_iter().zip([&count, &each]) {
            if let (Some(attribute), Some(Node { value: Value::Unknown(name), .. })) = (attribute, value) {
                let own = self.guards(frame, attribute, name);
                let own: Vec<_> =
                    own.into_iter().filter(|new| guards.iter().all(|it: &Guard| it.key != new.key)).collect();
                guards.extend(own);
            }
        }
        let mut instances = Vec::new();
        let mut add = |address: String, binding: Option<_>| {
            instances.push(Instance {
                frame: Rc::clone(frame),
                block,
                address: address.clone(),
                bindings: Vec::from_iter(binding),
                assumed: assumed.clone(),
                guards: guards.clone(),
            });
            unknown(address, span)
        };
        let cost = INSTANCE_COST + block.body.attributes.len();
        // One more instance than the budget allows is enough to exhaust it.
        let affordable = self.trace.budget / cost + 1;
        let count = count.and_then(|it| it.thousandths().filter(|it| *it >= 0));
        let count = count.map(|it| usize::try_from(it / 1000).map_or(affordable, |it| it.min(affordable)));
        let value = if let Some(count) = count {
            let items = (0..count).map(|index| {
                let key = Node { value: integer(index), span };
                add(
                    if count == 1 { address.clone() } else { format!("{address}.{index}") },
                    Some(iterator("count", key.clone(), key)),
                )
            });
            Value::List(items.collect())
        } else if let Some(entries) = each.as_ref().and_then(entries) {
            let members = entries.into_iter().map(|(key, value)| {
                let key = if key.text().is_none() && value.name().is_some() { value.clone() } else { key };
                let name = string(&key).unwrap_or_default();
                let address = format!("{address}.{}", name.replace(['$', '{', '}'], ""));
                member(name, add(address, Some(iterator("each", key, value))))
            });
            Value::Map(members.collect())
        } else {
            add(address, each.map(|it| iterator("each", unknown("each.key", span), it))).value
        };
        if instances.is_empty() && kind(block) == MAPPING {
            self.absent_consumers.extend(&assumed);
        }
        self.assumed.extend(&assumed);
        self.trace.budget = self.trace.budget.saturating_sub(instances.len() * cost);
        self.check_budget(frame, block);
        (instances, Node { value, span })
    }

    fn evaluate(&mut self, frame: &Rc<Frame<'a>>, bindings: &Bindings, attribute: &Attribute) -> Node {
        let span = attribute.expression;
        if self.trace.budget == 0 {
            return unknown(&attribute.name, span);
        }
        let expression = match &attribute.json {
            Some(node) => Expression::from_json(node),
            None => Expression::parse(self.context.sources.text(span.file), span),
        };
        Evaluator { scope: &mut Names { configuration: self, frame, attribute }, bindings: bindings.clone() }
            .evaluate(&expression)
    }

    /// Evaluates a block's arguments and nested blocks.
    fn object(&mut self, frame: &Rc<Frame<'a>>, bindings: &Bindings, block: &Block) -> Node {
        let is_argument = |it: &&Attribute| {
            block.kind != "variable" && !matches!(it.name.as_str(), "count" | "for_each" | "depends_on")
        };
        let arguments = block.body.attributes.iter().filter(is_argument);
        let mut members: Vec<_> = arguments
            .map(|it| Member {
                name: it.name.clone(),
                at: it.at,
                node: self.argument(block, &it.name, |this| this.evaluate(frame, bindings, it)),
            })
            .collect();
        let mut nested = BTreeMap::<_, Vec<_>>::new();
        for inner in &block.body.blocks {
            match inner.labels.first().filter(|_| inner.kind == "dynamic") {
                Some(name) => nested.entry(name).or_default().extend(
                    self.argument(block, name, |it| it.dynamic(frame, bindings, name, &inner.body))
                        .unwrap_or_default(),
                ),
                None => {
                    nested
                        .entry(&inner.kind)
                        .or_default()
                        .push(self.argument(block, &inner.kind, |it| it.object(frame, bindings, inner)));
                }
            }
        }
        members.extend(
            nested
                .into_iter()
                .map(|(name, items)| member(name, Node { value: Value::List(items), span: block.span })),
        );
        Node { value: Value::Map(members), span: block.span }
    }

    fn dynamic(
        &mut self,
        frame: &Rc<Frame<'a>>,
        bindings: &Bindings,
        name: &str,
        body: &Body,
    ) -> Option<Vec<Node>> {
        let content = body.blocks("content").next()?;
        let collection = self.evaluate(frame, bindings, body.attribute("for_each")?);
        let sources = self.context.sources;
        let name = body
            .attribute("iterator")
            .map_or(name, |it| files::text(sources, it.expression).trim_matches('"'));
        let mut generate = |(key, value)| {
            self.object(frame, &[bindings.as_slice(), &[iterator(name, key, value)]].concat(), content)
        };
        if !is_unknown(&collection) {
            return Some(entries(&collection)?.into_iter().map(generate).collect());
        }
        let possible = generate((collection.clone(), collection.clone()));
        self.trace.alternatives.entry(content.span).or_default().push(possible);
        Some(vec![Node { span: content.span, ..collection }])
    }

    fn variable(&mut self, frame: &Rc<Frame<'a>>, name: &str) -> Option<Node> {
        let declaration = frame.module.block(&format!("var.{name}"));
        let declared = |name| declaration?.body.attribute(name);
        let sources = self.context.sources;
        let given = match &frame.call {
            Some(call) => {
                call.block.body.attribute(name).map(|it| self.evaluate(&call.frame, &call.bindings, it))
            }
            None => frame.module.inputs.get(name).map(|it| self.evaluate(frame, &Vec::new(), it)),
        };
        let is_nullable =
            declared("nullable").is_none_or(|it| files::text(sources, it.expression) != "false");
        let given = given.filter(|it| is_nullable || it.value != Value::Null);
        let caveat = if given.is_some() { TFVARS_VALUE } else { PARAMETER_DEFAULT };
        let path = format!("var.{name}");
        if let Some(other) = frame.module.overrides.get(&path) {
            let address = format!("{}{path}", frame.prefix);
            self.assumed.extend(&Assumed(vec![Rc::new(OVERRIDDEN_VARIABLE.about(&address))]));
            self.overrides.insert(address, other.clone());
        }
        let mut node = given.or_else(|| Some(self.evaluate(frame, &Vec::new(), declared("default")?)))?;
        if frame.call.is_none() {
            self.assumed.extend(&Assumed(vec![Rc::new(caveat.about(path))]));
        }
        if let Some(attribute) = declared("type") {
            let constraint = match attribute.json.as_ref().and_then(Node::text) {
                Some(text) => Expression::parse(text, Span::new(FileId::DETACHED, 0, text.len())),
                None => Expression::parse(sources.text(attribute.expression.file), attribute.expression),
            };
            Evaluator { scope: &mut Names { configuration: self, frame, attribute }, bindings: Vec::new() }
                .convert(&mut node, &constraint);
        }
        Some(node)
    }

    /// A module's output or a resource's argument. `None` if it cannot be determined, as when it is known only after apply.
    fn exported(&mut self, instance: &Instance<'a>, name: &str, span: Span) -> Option<Node> {
        if let Some(callee) = self.callee(instance) {
            let value = callee.module.block(&format!("output.{name}"))?.body.attribute("value")?;
            return Some(self.evaluate(&callee, &Vec::new(), value));
        }
        let default = match (kind(instance.block), name) {
            // The DLQ of a remote module is not the queue that the module's address denotes.
            ("module", _) => {
                return names_dlq(name).then(|| unknown(format!("{}_dlq.arn", instance.address), span));
            }
            // The reference identifies the function even if its name is unknown.
            (FUNCTION, "function_name") => return None,
            (FUNCTION, "timeout") => Some(TIMEOUT),
            (QUEUE, "visibility_timeout_seconds") => Some(VISIBILITY),
            (QUEUE, "message_retention_seconds") => Some(RETENTION),
            _ => None,
        };
        let given = instance
            .block
            .body
            .attribute(name)
            .map(|it| self.evaluate(&instance.frame, &instance.bindings, it));
        given
            .filter(|it| it.value != Value::Null)
            .or_else(|| Some(Node { value: Value::Number(default? * 1000), span }))
    }

    fn memoize(
        &mut self,
        address: String,
        span: Span,
        compute: impl FnOnce(&mut Self) -> Option<Node>,
    ) -> Rc<Node> {
        if let Some(answer) = self.context.answers.value(&address) {
            return Rc::new(Node { value: Value::Number(answer.saturating_mul(1000)), span });
        }
        if let Some((known, assumed)) = self.values.get(&address) {
            self.assumed.extend(assumed);
            return Rc::clone(known);
        }
        let unresolved = Rc::new(unknown(&address, span));
        self.values.insert(address.clone(), (Rc::clone(&unresolved), Assumed::default()));
        let (node, assumed) = self.track(compute);
        self.assumed.extend(&assumed);
        let Some(node) = node.map(Rc::new) else {
            self.values.remove(&address);
            return unresolved;
        };
        self.values.insert(address, (Rc::clone(&node), assumed));
        node
    }
}

/// The names that one attribute can refer to.
struct Names<'s, 'a> {
    configuration: &'s mut Configuration<'a>,
    frame: &'s Rc<Frame<'a>>,
    attribute: &'s Attribute,
}

impl Scope for Names<'_, '_> {
    fn look_up(&mut self, root: &str, name: &str, span: Span) -> Rc<Node> {
        let (frame, path) = (self.frame, format!("{root}.{name}"));
        let address = format!("{}{path}", frame.prefix);
        if frame.module.overrides.get(&path).is_some_and(Override::is_boolean)
            && let Some(answer) = self.configuration.context.answers.value(&address)
        {
            return Rc::new(Node { value: Value::Bool(answer != 0), span });
        }
        self.configuration.memoize(address, span, |configuration| match root {
            "var" => configuration.variable(frame, name),
            "local" => Some(configuration.evaluate(frame, &Vec::new(), frame.module.locals.get(name)?)),
            _ => {
                let (instances, node) = configuration.instantiate(frame, &path, frame.module.block(&path)?);
                configuration.instances.extend(instances.into_iter().map(|it| (it.address.clone(), it)));
                Some(node)
            }
        })
    }

    fn attribute(&mut self, object: &str, name: &str, span: Span) -> Rc<Node> {
        self.configuration.memoize(format!("{object}.{name}"), span, |configuration| {
            let instance = configuration.instances.get(object)?.clone();
            configuration.exported(&instance, name, span)
        })
    }

    fn is_instance(&self, address: &str) -> bool {
        self.configuration.instances.contains_key(address)
    }

    fn describe(&self, span: Span) -> String {
        let text = files::text(self.configuration.context.sources, span);
        if (1..80).contains(&text.len()) && !text.contains('\n') { text } else { &self.attribute.name }
            .to_owned()
    }

    fn trace(&mut self) -> &mut Trace {
        &mut self.configuration.trace
    }
}

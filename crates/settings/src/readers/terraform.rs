//! Terraform: queues, functions and what connects them, also by the two modules that most projects take.

use super::{Reader, Scope};
use crate::aws::{
    BATCH, Declaration, Function, Mapping, Queue, RETENTION, Redrive, Stack, TIMEOUT, VISIBILITY, is_stream,
    partial, redrive, sources,
};
use crate::edit::{Group, Syntax};
use crate::error::Error;
use crate::expression::{MISSING, Names, evaluate, filled, member};
use crate::fact::{Answers, Fact};
use crate::hcl::{self, Attribute, Block, Body};
use crate::model::QueueModel;
use crate::readers::Context;
use crate::source::{SourceFile, Sources, Span};
use crate::tree::{Member, Node, Value};
use std::collections::BTreeMap;

/// Copies that `for_each` and `count` make, at most: more say nothing new.
const MOST_COPIES: usize = 50;

/// How many values names may bring in, so that locals of locals cannot grow without end.
const MOST_VALUES: usize = 200_000;

pub(super) static READER: Reader =
    Reader { system: "terraform", scope: Scope::Project { group: modules, read } };

/// The `.tf` files of one directory are one module. Any other input is a module of its own.
fn modules(files: Vec<&SourceFile>) -> Vec<Vec<&SourceFile>> {
    let mut modules: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for file in files {
        let alone = (file.extension() != Some("tf")).then_some(file.id);
        modules.entry((file.directory(), alone)).or_default().push(file);
    }
    modules.into_values().collect()
}

fn read(files: &[&SourceFile], context: &Context) -> Result<Vec<QueueModel>, Error> {
    let mut module = Body::default();
    for file in files {
        let body = hcl::read(file).map_err(|error| error.in_file(file))?;
        module.attributes.extend(body.attributes);
        module.blocks.extend(body.blocks);
    }
    Ok(stack(&module, context).models(context))
}

fn stack(body: &Body, context: &Context) -> Stack {
    let answers = context.answers;
    let mut names = Module::new(context.sources, body, answers);
    let mut stack = Stack::default();
    let resources =
        body.blocks("resource").filter_map(|it| Some((it, it.labels.first()?.as_str(), it.labels.get(1)?)));
    let mut policies = Vec::new();
    for (block, kind, label) in resources {
        for copy in names.copies(block) {
            names.each.clone_from(&copy);
            let mut name = format!("{kind}.{label}");
            // The readers that one block makes are told apart by their queue and function alone.
            if let Some((key, _)) = copy.filter(|_| kind == "aws_sqs_queue" || kind == "aws_lambda_function")
            {
                name = format!("{name}.{key}");
            }
            let mut reader = BlockReader { names: &mut names, body: &block.body, whole: block.span };
            match kind {
                "aws_sqs_queue" => stack.queues.push(reader.queue(name)),
                "aws_lambda_function" => {
                    stack.functions.push(reader.function(name));
                    reader.letterbox("dead_letter_config", "target_arn", &mut stack);
                }
                "aws_lambda_alias" => stack.aliases.push((name, reader.link("function_name"))),
                "aws_lambda_event_source_mapping" => stack.mappings.extend(reader.mapping(name)),
                "aws_sqs_queue_redrive_policy" | "aws_sqs_queue_redrive_allow_policy" => {
                    let policy = kind.trim_start_matches("aws_sqs_queue_");
                    policies.push((policy, reader.link("queue_url"), reader.value(policy)));
                }
                "aws_sns_topic_subscription" | "aws_cloudwatch_event_target" | "aws_scheduler_schedule" => {
                    reader.subscription(&mut stack);
                }
                "aws_lambda_function_event_invoke_config" => {
                    policies.push(("invoke", reader.link("function_name"), Some(reader.invoke())));
                }
                "aws_lambda_permission" => {
                    // Who may call without waiting for an answer, does.
                    let caller = reader.link("principal");
                    if ["s3.", "sns.", "events.", "logs."].iter().any(|it| caller.starts_with(it)) {
                        stack.calls.push(reader.link("function_name"));
                    }
                }
                "aws_s3_bucket_notification" => {
                    for called in block.body.blocks("lambda_function") {
                        let function = names.attribute(&called.body, "lambda_function_arn");
                        stack.calls.extend(function.and_then(|it| it.name().map(str::to_owned)));
                    }
                }
                _ => {}
            }
        }
    }
    names.each = None;
    for block in body.blocks("module") {
        BlockReader { names: &mut names, body: &block.body, whole: block.span }.module(block, &mut stack);
    }
    for (policy, target, value) in policies {
        apply(&mut stack, policy, &target, value.as_ref(), answers);
    }
    stack
}

/// A policy that is a resource of its own belongs to the queue or function that it names.
fn apply(stack: &mut Stack, policy: &str, target: &str, value: Option<&Node>, answers: &Answers) {
    let is_target =
        |name: &str| target.strip_prefix(name).is_some_and(|it| it.is_empty() || it.starts_with('.'));
    match policy {
        "redrive_policy" => {
            if let Some(queue) = stack.queues.iter_mut().find(|it| is_target(&it.name)) {
                queue.redrive = redrive(value, answers);
            }
        }
        "redrive_allow_policy" => {
            if let Some(queue) = stack.queues.iter_mut().find(|it| is_target(&it.name)) {
                queue.sources = sources(value);
            }
        }
        _ => {
            for function in stack.functions.iter_mut().filter(|it| is_target(&it.name)) {
                let retries = value.and_then(|it| it.get("retries"));
                function.retries = Fact::count(retries, "maximum_retry_attempts", Some(2), answers);
                function.keeps_failures |= value.is_some_and(|it| it.get("on_failure").is_some());
            }
        }
    }
}

/// Of those with the same name the first, as Terraform refuses another one.
fn first_of<Name: Ord, Value>(all: impl Iterator<Item = (Name, Value)>) -> BTreeMap<Name, Value> {
    let mut firsts = BTreeMap::new();
    for (name, value) in all {
        firsts.entry(name).or_insert(value);
    }
    firsts
}

/// Resolves the names of a module.
struct Module<'a> {
    sources: &'a Sources,
    answers: &'a Answers,
    /// Resources by kind and label, variables by `var` and name: a large file has thousands.
    blocks: BTreeMap<String, &'a Block>,
    /// The expressions of locals, and of the values that a file of variables gives.
    locals: BTreeMap<&'a str, Span>,
    given: BTreeMap<&'a str, Span>,
    /// Locals and variables that are worked out; those under way are unknown.
    known: BTreeMap<String, Value>,
    values: usize,
    /// Key and value of the copy that is read.
    each: Option<(String, Value)>,
}

impl<'a> Module<'a> {
    fn new(sources: &'a Sources, body: &'a Body, answers: &'a Answers) -> Self {
        let resources = body.blocks("resource").filter(|it| it.labels.len() > 1);
        let resources = resources.map(|it| (it.labels.join("."), it));
        let variables =
            body.blocks("variable").filter_map(|it| Some((format!("var.{}", it.labels.first()?), it)));
        let of = |attributes: &'a [Attribute]| attributes.iter().map(|it| (it.name.as_str(), it.expression));
        Module {
            sources,
            answers,
            blocks: first_of(resources.chain(variables)),
            locals: first_of(body.blocks("locals").flat_map(|it| of(&it.body.attributes))),
            given: first_of(of(&body.attributes)),
            known: BTreeMap::new(),
            values: 0,
            each: None,
        }
    }

    fn evaluate(&mut self, span: Span) -> Node {
        let mut node = evaluate(self.sources.text(span.file), span.from, span.to, self);
        node.attach(span.file);
        node
    }

    fn attribute(&mut self, body: &Body, name: &str) -> Option<Node> {
        let node = self.evaluate(body.attribute(name)?.expression);
        (node.value != Value::Null).then_some(node)
    }

    /// The copies that a block makes: one, unless it says otherwise.
    fn copies(&mut self, block: &Block) -> Vec<Option<(String, Value)>> {
        self.each = None;
        if let Some(count) = self.attribute(&block.body, "count") {
            return if count.thousandths() == Some(0) { Vec::new() } else { vec![None] };
        }
        let Some(all) = self.attribute(&block.body, "for_each") else { return vec![None] };
        let copies: Vec<_> = match all.value {
            Value::Map(members) => members.into_iter().map(|it| (it.name, it.node.value)).collect(),
            Value::List(items) => {
                let keys = items.into_iter().map(|it| (it.name().unwrap_or_default().to_owned(), it.value));
                keys.collect()
            }
            Value::Unknown(name) => return self.of_resource(&name),
            _ => Vec::new(),
        };
        copies.into_iter().take(MOST_COPIES).map(Some).collect()
    }

    /// `for_each = aws_lambda_function.all`: a copy for each copy of that resource.
    fn of_resource(&mut self, name: &str) -> Vec<Option<(String, Value)>> {
        let other = |key: &str| Some((key.to_owned(), Value::Unknown(format!("{name}.{key}"))));
        let alone = vec![Some(("each".to_owned(), Value::Unknown(name.to_owned())))];
        // Two resources that are copies of each other have no end.
        let key = format!("for_each {name}");
        let resource = self.blocks.get(name).copied().filter(|it| it.kind == "resource");
        let Some(block) = resource.filter(|_| !self.known.contains_key(&key)) else { return alone };
        self.known.insert(key.clone(), Value::Null);
        let copies = self.copies(block).into_iter().flatten().map(|(key, _)| other(&key)).collect();
        self.known.remove(&key);
        copies
    }

    /// A variable's default, with what its type says of the attributes that nobody gave; or its value in a `.tfvars` pasted along.
    fn variable(&mut self, name: &str) -> Option<Value> {
        let given = self.given.get(name).copied();
        let block = self.blocks.get(&format!("var.{name}")).copied();
        let value = match (given, block) {
            (Some(given), _) => self.evaluate(given).value,
            (None, Some(block)) => self.evaluate(block.body.attribute("default")?.expression).value,
            (None, None) => return None,
        };
        let shape = block.and_then(|it| it.body.attribute("type")).map(|it| it.expression);
        match shape {
            Some(shape) => Some(filled(&self.evaluate(shape).value, value)),
            None => Some(value),
        }
    }

    /// An attribute of a resource of this file, or what AWS takes when it is not there.
    fn resource(&mut self, path: &[String]) -> Option<Value> {
        let [kind, label, rest @ ..] = path else { return None };
        let block = *self.blocks.get(&format!("{kind}.{label}"))?;
        let name = rest.last()?;
        if let Some(attribute) = block.body.attribute(name) {
            return Some(self.evaluate(attribute.expression).value);
        }
        let seconds = match (kind.as_str(), name.as_str()) {
            ("aws_lambda_function", "timeout") => TIMEOUT,
            ("aws_sqs_queue", "visibility_timeout_seconds") => VISIBILITY,
            ("aws_sqs_queue", "message_retention_seconds") => RETENTION,
            _ => return None,
        };
        Some(Value::Number(seconds * 1000))
    }
}

impl Names for Module<'_> {
    fn look_up(&mut self, path: &[String]) -> Value {
        let name = path.join(".");
        if let Some(answer) = self.answers.value(&name) {
            return Value::Number(answer.saturating_mul(1000));
        }
        let unknown = Value::Unknown(name.clone());
        // What is not known is called by its whole name.
        let inside = |value: Value, rest: &[String]| match rest
            .iter()
            .fold(value, |value, key| member(&value, key))
        {
            Value::Unknown(inner) if inner.starts_with(MISSING) => Value::Unknown(format!("{MISSING}{name}")),
            Value::Unknown(_) if !rest.is_empty() => unknown.clone(),
            value => value,
        };
        let root = path.first().map(String::as_str).unwrap_or_default();
        if root == "each" {
            return match (&self.each, path.get(1).map(String::as_str)) {
                (Some((key, _)), Some("key")) => Value::Text(key.clone()),
                // A resource's own name stays, as references are told by it.
                (Some((_, Value::Unknown(value))), Some("value")) => {
                    Value::Unknown([std::slice::from_ref(value), &path[2..]].concat().join("."))
                }
                (Some((_, value)), Some("value")) => inside(value.clone(), &path[2..]),
                _ => unknown,
            };
        }
        let is_named = root == "local" || root == "var";
        let Some(second) = path.get(1).filter(|_| is_named || root.starts_with("aws_")) else {
            return unknown;
        };
        let (key, rest) =
            if is_named { (format!("{root}.{second}"), &path[2..]) } else { (name.clone(), &path[..0]) };
        if let Some(known) = self.known.get(&key) {
            self.values += Node::new(known.clone(), 0, 0).weight();
            return if self.values > MOST_VALUES { unknown } else { inside(known.clone(), rest) };
        }
        // While it is worked out it is unknown to itself.
        self.known.insert(key.clone(), Value::Unknown(key.clone()));
        let value = match root {
            "local" => self.locals.get(second.as_str()).copied().map(|it| self.evaluate(it).value),
            "var" => self.variable(second),
            _ => self.resource(path),
        };
        // What depends on the copy that is read is another value for the next.
        match value {
            Some(value) => {
                if self.each.is_none() {
                    self.known.insert(key, value.clone());
                } else {
                    self.known.remove(&key);
                }
                inside(value, rest)
            }
            None => unknown,
        }
    }
}

/// One block, read as what it makes.
struct BlockReader<'f, 'a> {
    names: &'f mut Module<'a>,
    body: &'f Body,
    whole: Span,
}

impl BlockReader<'_, '_> {
    fn value(&mut self, name: &str) -> Option<Node> {
        self.names.attribute(self.body, name)
    }

    fn link(&mut self, name: &str) -> String {
        self.value(name).and_then(|it| it.name().map(str::to_owned)).unwrap_or_default()
    }

    fn seconds(&mut self, name: &str, default: i64) -> Fact {
        Fact::seconds(self.value(name).as_ref(), name, Some(default), self.names.answers)
    }

    fn group(&self) -> Group {
        let members = self.body.attributes.iter().map(|it| (it.name.clone(), it.at, it.expression)).collect();
        Group { syntax: Syntax::Terraform, members, whole: self.whole }
    }

    fn queue(&mut self, name: String) -> Queue {
        let answers = self.names.answers;
        let own_name = self.value("name").and_then(|it| it.text().map(str::to_owned));
        Queue {
            span: self.whole,
            name,
            own_name,
            visibility: self.seconds("visibility_timeout_seconds", VISIBILITY),
            retention: self.seconds("message_retention_seconds", RETENTION),
            delay: self.seconds("delay_seconds", 0),
            fifo: Fact::truth(self.value("fifo_queue").as_ref(), "fifo_queue", Some(false), answers),
            redrive: redrive(self.value("redrive_policy").as_ref(), answers),
            sources: sources(self.value("redrive_allow_policy").as_ref()),
            group: Some(self.group()),
            url: None,
        }
    }

    fn function(&mut self, name: String) -> Function {
        let answers = self.names.answers;
        let reserved = "reserved_concurrent_executions";
        Function {
            declaration: Declaration::Resource,
            name,
            own_name: self.value("function_name").and_then(|it| it.text().map(str::to_owned)),
            timeout: self.seconds("timeout", TIMEOUT),
            reserved: match Fact::count(self.value(reserved).as_ref(), reserved, None, answers) {
                // The provider's word for none.
                Fact::Known { value: -1, .. } => Fact::Absent,
                fact => fact,
            },
            keeps_failures: self.body.blocks("dead_letter_config").next().is_some(),
            is_pushed: false,
            retries: Fact::default(2),
            group: Some(self.group()),
        }
    }

    fn mapping(&mut self, name: String) -> Option<Mapping> {
        // Streams have a position to begin at, and queues have none.
        let queue = self.link("event_source_arn");
        let is_stream = is_stream(&queue);
        let is_off = self.value("enabled").and_then(|it| it.truth()) == Some(false);
        if is_stream || is_off || self.body.attribute("starting_position").is_some() || queue.is_empty() {
            return None;
        }
        let answers = self.names.answers;
        let scaling = self.body.blocks("scaling_config").next();
        let cap = "maximum_concurrency";
        let max_concurrency = scaling.and_then(|it| self.names.attribute(&it.body, cap));
        let scaling =
            scaling.map(|it| BlockReader { names: self.names, body: &it.body, whole: it.span }.group());
        Some(Mapping {
            name,
            queue,
            function: self.link("function_name"),
            batch: Fact::count(self.value("batch_size").as_ref(), "batch_size", Some(BATCH), answers),
            window: self.seconds("maximum_batching_window_in_seconds", 0),
            partial: partial(self.value("function_response_types").as_ref(), answers),
            max_concurrency: Fact::count(max_concurrency.as_ref(), cap, None, answers),
            has_filter: self.body.blocks("filter_criteria").next().is_some(),
            group: Some(self.group()),
            scaling,
        })
    }

    /// What sends messages on: a function that it calls is pushed, and its dead letters need a queue.
    fn subscription(&mut self, stack: &mut Stack) {
        let is_lambda = self.value("protocol").is_none_or(|it| it.text() == Some("lambda"));
        let target = ["endpoint", "arn"].map(|it| self.link(it)).concat();
        if is_lambda && target.contains("lambda") {
            stack.calls.push(target);
        }
        if let Redrive::To { dlq, .. } = redrive(self.value("redrive_policy").as_ref(), self.names.answers) {
            stack.letterboxes.push(dlq);
        }
        self.letterbox("dead_letter_config", "arn", stack);
    }

    /// A queue that a block names for dead letters.
    fn letterbox(&mut self, block: &str, name: &str, stack: &mut Stack) {
        if let Some(block) = self.body.blocks(block).next() {
            let target = self.names.attribute(&block.body, name);
            stack.letterboxes.extend(target.and_then(|it| it.name().map(str::to_owned)));
        }
    }

    /// How often an asynchronous call is tried again, and whether its failures go anywhere.
    fn invoke(&mut self) -> Node {
        let retries = self.value("maximum_retry_attempts");
        let destinations = self.body.blocks("destination_config").next();
        let is_kept = destinations.is_some_and(|it| it.body.blocks("on_failure").next().is_some());
        let node = |value| Node { value, span: self.whole };
        let member = |name: &str, node: Node| Member { name: name.to_owned(), at: self.whole.from, node };
        let mut members: Vec<Member> = retries.into_iter().map(|it| member("retries", it)).collect();
        if is_kept {
            members.push(member("on_failure", node(Value::Bool(true))));
        }
        node(Value::Map(members))
    }

    /// The modules for queues and functions pass most settings on as they are.
    fn module(&mut self, block: &Block, stack: &mut Stack) {
        let source = self.link("source");
        let Some(label) = block.labels.first() else { return };
        let name = format!("module.{label}");
        let answers = self.names.answers;
        if source.contains("/sqs/") || source.contains("terraform-aws-sqs") {
            let mut queue = self.queue(name.clone());
            if self.value("create_dlq").and_then(|it| it.truth()) == Some(true) {
                let policy = self.value("redrive_policy");
                let count = policy.as_ref().and_then(|it| it.get("maxReceiveCount"));
                let tries = match count {
                    Some(count) => Fact::count(Some(count), "maxReceiveCount", None, answers),
                    // The module has a number of its own, which stands in another file.
                    None => Fact::count(None, "", answers.value(&format!("{name}.maxReceiveCount")), answers),
                };
                let tries =
                    if tries.is_set() { tries } else { Fact::Unknown(format!("{name}.maxReceiveCount")) };
                // No part of the queue's own name, which references to the queue have.
                let dlq = format!("{name}_dlq");
                queue.redrive = Redrive::To { dlq: dlq.clone(), tries, place: count.map(|it| it.span) };
                if let Some(kept) = self.value("dlq_message_retention_seconds") {
                    let mut letterbox = self.queue(dlq);
                    letterbox.retention =
                        Fact::seconds(Some(&kept), "dlq_message_retention_seconds", None, answers);
                    letterbox.redrive = Redrive::None;
                    letterbox.own_name = None;
                    // A fix for the DLQ edits the `dlq_` arguments; the others configure the source queue.
                    let group = self.group();
                    let members = group.members.iter().filter_map(|(name, at, value)| {
                        Some((name.strip_prefix("dlq_")?.to_owned(), *at, *value))
                    });
                    letterbox.group = Some(Group { members: members.collect(), ..group });
                    stack.queues.push(letterbox);
                }
            }
            stack.queues.push(queue);
        } else if source.contains("/lambda/") || source.contains("terraform-aws-lambda") {
            let targets = ["dead_letter_target_arn", "destination_on_failure"].map(|it| self.link(it));
            let has_async_config =
                self.value("create_async_event_config").is_some_and(|it| it.truth() != Some(false));
            let keeps_failures = !targets[0].is_empty() || (has_async_config && !targets[1].is_empty());
            stack.letterboxes.extend(targets.into_iter().filter(|it| !it.is_empty()));
            stack.functions.push(Function {
                declaration: Declaration::Module,
                keeps_failures,
                ..self.function(name.clone())
            });
            let mappings = self.value("event_source_mapping");
            for mapping in mappings.iter().flat_map(Node::members) {
                let node = &mapping.node;
                let Some(queue) = node.get("event_source_arn").and_then(Node::name) else { continue };
                if node.get("starting_position").is_some() {
                    continue;
                }
                let scaling = node.get("scaling_config");
                stack.mappings.push(Mapping {
                    name: name.clone(),
                    queue: queue.to_owned(),
                    function: name.clone(),
                    batch: Fact::count(node.get("batch_size"), "batch_size", Some(BATCH), answers),
                    window: Fact::seconds(
                        node.get("maximum_batching_window_in_seconds"),
                        "window",
                        Some(0),
                        answers,
                    ),
                    partial: partial(node.get("function_response_types"), answers),
                    max_concurrency: Fact::count(
                        scaling.and_then(|it| it.get("maximum_concurrency")),
                        "maximum_concurrency",
                        None,
                        answers,
                    ),
                    has_filter: node.get("filter_criteria").is_some(),
                    group: Some(Group::of(node, Syntax::Terraform, node.span)),
                    scaling: None,
                });
            }
        }
    }
}

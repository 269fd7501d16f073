//! Builds the shared AWS model from resource instances.

use super::resource::{
    Arguments, FUNCTION, INVOKE_CONFIG, MAPPING, PERMISSION, QUEUE, Resource, names_dlq, objects,
};
use crate::fixes::edit::{Group, Syntax};
use crate::input::source::{Sources, Span};
use crate::model::fact::{Answers, Fact};
use crate::parse::expression::{MISSING, is_unknown};
use crate::readers::Context;
use crate::readers::aws::{
    self, BATCH, Declaration, Function, Mapping, Queue, RETENTION, Redrive, Sender, SharedDlqs, Stack,
    TIMEOUT, VISIBILITY, spelling,
};
use crate::tree::{DEEPEST, Node, Value};
use std::collections::{BTreeMap, BTreeSet};

const REDRIVE_POLICY: &str = "aws_sqs_queue_redrive_policy";

/// Lambda's default for asynchronous invocations.
const RETRIES: i64 = 2;

/// The resource behind each part of a stack, by address.
#[derive(Default)]
pub(super) struct Origins<'a> {
    pub(super) queues: BTreeMap<&'a str, &'a Resource<'a>>,
    pub(super) functions: BTreeMap<&'a str, &'a Resource<'a>>,
    /// The event source mappings, by the names of the mapping, its queue and its function.
    pub(super) mappings: BTreeMap<[String; 3], &'a Resource<'a>>,
    /// Resources that configure a queue or function, by their type and its address.
    attachments: BTreeMap<(&'a str, String), &'a Resource<'a>>,
}

impl<'a> Origins<'a> {
    /// A queue's policy, which may be a resource of its own.
    pub(super) fn policy(&self, queue: &'a Resource, name: &str) -> Option<&'a Node> {
        let mut attachments = [REDRIVE_POLICY, "aws_sqs_queue_redrive_allow_policy"].into_iter();
        attachments
            .find_map(|kind| self.attachments.get(&(kind, queue.address.clone()))?.values.get(name))
            .or(queue.values.get(name))
    }
}

struct Builder<'a> {
    answers: &'a Answers,
    sources: &'a Sources,
    shared_dlqs: &'a SharedDlqs,
    alternatives: BTreeMap<Span, Vec<Node>>,
    /// The addresses of queues and functions, by everything that identifies them.
    addresses: BTreeMap<&'a str, &'a str>,
    /// EventBridge rules with a schedule, by address and name.
    schedules: BTreeSet<&'a str>,
    /// Likewise, the rules that invoke their targets with a role.
    rules_with_role: BTreeSet<&'a str>,
    /// A redrive policy resource whose queue could not be determined.
    stray_policy: Option<&'a str>,
    origins: Origins<'a>,
    stack: Stack,
}

pub(super) fn build<'a>(
    resources: &'a [Resource],
    alternatives: BTreeMap<Span, Vec<Node>>,
    context: &Context<'a>,
) -> (Stack, Origins<'a>) {
    let mut builder = Builder {
        answers: context.answers,
        sources: context.sources,
        shared_dlqs: context.shared_dlqs,
        alternatives,
        addresses: BTreeMap::new(),
        schedules: BTreeSet::new(),
        rules_with_role: BTreeSet::new(),
        stray_policy: None,
        origins: Origins::default(),
        stack: Stack::default(),
    };
    for pass in [Builder::identify, Builder::connect, Builder::declare] {
        for resource in resources {
            pass(&mut builder, resource);
        }
    }
    (builder.stack, builder.origins)
}

/// A group with only the resource's position, because [`super::fixes`] writes the edits.
fn group(resource: &Resource) -> Group {
    Group { syntax: Syntax::Terraform, members: Vec::new(), whole: resource.values.span }
}

fn text<'a>(resource: &'a Resource, name: &str) -> Option<&'a str> {
    resource.values.get(name)?.text()
}

/// A reference, and the object of which it may be an attribute.
fn referents(reference: &str) -> [&str; 2] {
    [reference, reference.rsplit_once('.').map_or(reference, |(object, _)| object)]
}

fn is_among(rule: Option<&Node>, rules: &BTreeSet<&str>) -> bool {
    rule.and_then(Node::name).is_some_and(|it| referents(it).iter().any(|it| rules.contains(it)))
}

impl<'a> Builder<'a> {
    fn identify(&mut self, resource: &'a Resource<'a>) {
        let address = resource.address.as_str();
        let identifiers = |names: &'static [&str]| {
            names.iter().filter_map(|it| resource.values.get(it)?.name()).chain([address])
        };
        if matches!(resource.kind, QUEUE | FUNCTION | "aws_lambda_alias") {
            self.addresses
                .extend(identifiers(&["arn", "qualified_arn", "id", "url"]).map(|it| (it, address)));
        }
        if resource.kind == FUNCTION {
            self.addresses
                .extend(resource.values.get("function_name").and_then(Node::name).map(|it| (it, address)));
        }
        if resource.nested(&["schedule_expression"]).is_some() {
            self.schedules.extend(identifiers(&["name", "arn"]));
        }
        if resource.kind == "aws_cloudwatch_event_rule" && resource.nested(&["role_arn"]).is_some() {
            self.rules_with_role.extend(identifiers(&["name", "id"]));
        }
    }

    fn resolve(&self, reference: &str) -> String {
        let address = referents(reference).into_iter().find_map(|it| self.addresses.get(it).copied());
        address.unwrap_or(reference.trim_start_matches(MISSING)).to_owned()
    }

    fn link(&self, resource: &Resource, path: &[&str]) -> Option<String> {
        Some(self.resolve(resource.nested(path)?.name()?))
    }

    fn connect(&mut self, resource: &'a Resource<'a>) {
        let function = self.link(resource, &["function_name"]);
        match resource.kind {
            REDRIVE_POLICY | "aws_sqs_queue_redrive_allow_policy" => {
                let queue = self.link(resource, &["queue_url"]).unwrap_or_default();
                let is_external = ["var.", "data.", "https:"].iter().any(|it| queue.starts_with(it));
                if !is_external
                    && !self.addresses.contains_key(queue.as_str())
                    && !resource.kind.contains("allow")
                {
                    self.stray_policy = Some(&resource.address);
                }
                self.origins.attachments.insert((resource.kind, queue), resource);
            }
            INVOKE_CONFIG => {
                self.origins.attachments.extend(function.map(|it| ((INVOKE_CONFIG, it), resource)));
            }
            "output"
                if resource
                    .address
                    .strip_prefix("output.")
                    .is_some_and(|it| self.shared_dlqs.has_output(it)) =>
            {
                self.stack.exported_dlqs.extend(self.link(resource, &["value"]));
            }
            "aws_lambda_alias" => {
                self.stack.aliases.extend(function.map(|it| (resource.address.clone(), it)));
            }
            "aws_sns_topic_subscription" if text(resource, "protocol") == Some("lambda") => {
                self.stack.calls.extend(self.link(resource, &["endpoint"]));
            }
            "aws_sns_topic_subscription" if text(resource, "protocol") == Some("sqs") => {
                self.stack.deliveries.extend(self.link(resource, &["endpoint"]).map(|it| (it, Sender::Sns)));
            }
            "aws_cloudwatch_event_target" => {
                let (target, rule) = (self.link(resource, &["arn"]), resource.values.get("rule"));
                if resource.nested(&["role_arn"]).is_none() && !is_among(rule, &self.rules_with_role) {
                    self.stack.deliveries.extend(target.clone().map(|it| (it, Sender::EventBridge)));
                }
                self.invoke(target, rule);
            }
            "aws_scheduler_schedule" => self.stack.schedules.extend(self.link(resource, &["target", "arn"])),
            PERMISSION => {
                // These services invoke asynchronously.
                match text(resource, "principal").and_then(|it| it.split('.').next()) {
                    Some("s3") => self.stack.uploads.extend(function),
                    Some("sns" | "events" | "logs") => {
                        self.invoke(function, resource.values.get("source_arn"));
                    }
                    _ => {}
                }
            }
            "aws_s3_bucket_notification" => {
                let targets = resource.values.get("lambda_function").into_iter().flat_map(objects);
                for reference in targets.filter_map(|it| it.get("lambda_function_arn")?.name()) {
                    self.stack.uploads.push(self.resolve(reference));
                }
                let queues = resource.values.get("queue").into_iter().flat_map(objects);
                for reference in queues.filter_map(|it| it.get("queue_arn")?.name()) {
                    self.stack.deliveries.push((self.resolve(reference), Sender::S3));
                }
            }
            _ => {}
        }
        let is_dlq_output =
            resource.kind == "output" && resource.address.rsplit('.').next().is_some_and(names_dlq);
        // The placeholders of an unknown module refer to the module itself, and its call is searched anyway.
        if resource.site.is_none_or(|it| it.arguments != Arguments::Closed) {
            self.find_dlqs(&resource.values, is_dlq_output, 0);
        }
    }

    fn invoke(&mut self, function: Option<String>, rule: Option<&Node>) {
        let invoked =
            if is_among(rule, &self.schedules) { &mut self.stack.schedules } else { &mut self.stack.calls };
        invoked.extend(function);
    }

    /// Collects what any resource names as a destination for failed messages, even conditionally.
    fn find_dlqs(&mut self, node: &Node, is_destination: bool, depth: u32) {
        if depth > DEEPEST {
            return;
        }
        match &node.value {
            Value::Text(policy) if policy.contains("deadLetterTargetArn") => {
                if let Redrive::To { dlq, .. } = self.redrive(Some(node)) {
                    self.stack.dlqs.push(dlq);
                }
            }
            Value::Text(name) | Value::Unknown(name)
                if is_destination && (is_unknown(node) || name.contains(':')) =>
            {
                self.stack.dlqs.push(self.resolve(name));
            }
            _ => {}
        }
        for item in node.items() {
            self.find_dlqs(item, is_destination, depth + 1);
        }
        for member in node.members() {
            let name = member.name.as_str();
            let inherits = matches!(name, "arn" | "target_arn" | "destination" | "destination_arn" | "value");
            self.find_dlqs(
                &member.node,
                is_destination && inherits || name == "redrive_policy" || names_dlq(name),
                depth + 1,
            );
        }
        if is_destination || is_unknown(node) {
            for alternative in self.alternatives.remove(&node.span).unwrap_or_default() {
                self.find_dlqs(&alternative, is_destination, depth + 1);
            }
        }
    }

    /// Records that the settings of `name` depend on a deployment's inputs, if those of this resource do.
    fn note_inputs(&mut self, name: &str, resource: &Resource) {
        if !resource.assumed.is_empty() || !resource.guards.is_empty() {
            self.stack.inputs.add(name, resource.assumed.iter().cloned());
        }
    }

    fn attachment(&self, kind: &'a str, owner: &Resource) -> Option<&'a Resource<'a>> {
        self.origins.attachments.get(&(kind, owner.address.clone())).copied()
    }

    fn declare(&mut self, resource: &'a Resource<'a>) {
        if matches!(resource.kind, QUEUE | FUNCTION) {
            let attachments = [REDRIVE_POLICY, INVOKE_CONFIG].map(|it| self.attachment(it, resource));
            for part in attachments.into_iter().flatten().chain([resource]) {
                self.note_inputs(&resource.address, part);
            }
        }
        match resource.kind {
            QUEUE => {
                self.stack.check_spelling(&resource.address, resource.keys(), spelling::QUEUE_ARGUMENTS);
                self.origins.queues.insert(&resource.address, resource);
                self.stack.queues.push(self.queue(resource));
                self.stack.add_key(&resource.address, resource.values.get("kms_master_key_id"));
            }
            FUNCTION => {
                self.stack.check_spelling(&resource.address, resource.keys(), spelling::FUNCTION_ARGUMENTS);
                self.origins.functions.insert(&resource.address, resource);
                self.stack.functions.push(self.function(resource));
                let handler = resource.values.get("handler");
                let config = handler.and_then(|it| self.sources.get(it.span.file));
                self.stack.handlers.extend(aws::Handler::new(&resource.address, handler, None, config));
                let is_managed = resource.nested(&["capacity_provider_config"]).is_some();
                self.stack.managed_functions.extend(is_managed.then(|| resource.address.clone()));
            }
            MAPPING => {
                let Some(mapping) = self.mapping(resource) else { return };
                self.note_inputs(&mapping.name, resource);
                self.stack.check_spelling(&mapping.name, resource.keys(), spelling::MAPPING_ARGUMENTS);
                self.origins
                    .mappings
                    .insert([&mapping.name, &mapping.queue, &mapping.function].map(String::clone), resource);
                self.stack.mappings.push(mapping);
            }
            _ => {}
        }
    }

    fn seconds(&self, resource: &Resource, name: &str, default: i64) -> Fact {
        at_call(Fact::seconds(resource.nested(&[name]), name, Some(default), self.answers), resource)
    }

    fn count(&self, resource: &Resource, path: &[&str], default: Option<i64>) -> Fact {
        at_call(Fact::count(resource.nested(path), &path.join("."), default, self.answers), resource)
    }

    fn redrive(&self, policy: Option<&Node>) -> Redrive {
        let mut redrive = aws::redrive(policy, self.answers);
        if let Redrive::To { dlq, .. } = &mut redrive {
            *dlq = self.resolve(dlq);
        }
        redrive
    }

    fn queue(&self, resource: &'a Resource<'a>) -> Queue {
        let sources = aws::sources(self.origins.policy(resource, "redrive_allow_policy"));
        let mut redrive =
            match self.attachment(REDRIVE_POLICY, resource).and_then(|it| it.condition(resource)) {
                Some(condition) => Redrive::Unknown(condition.trim_start_matches(MISSING).to_owned()),
                None => self.redrive(self.origins.policy(resource, "redrive_policy")),
            };
        // An unknown module may complete or translate the policy.
        if resource.site.is_some_and(|it| it.arguments == Arguments::Closed) {
            redrive.assume_valid();
        }
        Queue {
            span: resource.values.span,
            name: resource.address.clone(),
            own_name: text(resource, "name").map(str::to_owned),
            visibility: self.seconds(resource, "visibility_timeout_seconds", VISIBILITY),
            retention: self.seconds(resource, "message_retention_seconds", RETENTION),
            delay: self.seconds(resource, "delay_seconds", 0),
            fifo: Fact::truth(resource.values.get("fifo_queue"), "fifo_queue", Some(false), self.answers),
            redrive: match (redrive, self.stray_policy) {
                (Redrive::None, Some(policy)) => Redrive::Unknown(format!("{policy}.queue_url")),
                (Redrive::To { dlq, tries, place, rejected }, _) => {
                    Redrive::To { dlq, tries: at_call(tries, resource), place, rejected }
                }
                (redrive, _) => redrive,
            },
            sources: sources.map(|all| all.iter().map(|it| self.resolve(it)).collect()),
            group: Some(group(resource)),
            url: None,
        }
    }

    fn function(&self, resource: &Resource) -> Function {
        let config = self.attachment(INVOKE_CONFIG, resource);
        let has_destination =
            config.is_some_and(|it| it.nested(&["destination_config", "on_failure"]).is_some());
        let has_dlq = resource.nested(&["dead_letter_config"]).is_some();
        let is_dlq_unknown = if has_destination {
            !has_dlq && config.is_some_and(|it| it.condition(resource).is_some())
        } else {
            resource.site.is_some_and(|it| {
                it.arguments == Arguments::Closed
                    && it.block.body.attributes.iter().all(|it| !names_dlq(&it.name))
            })
        };
        Function {
            declaration: if is_dlq_unknown { Declaration::Module } else { Declaration::Resource },
            name: resource.address.clone(),
            own_name: text(resource, "function_name").map(str::to_owned),
            timeout: self.seconds(resource, "timeout", TIMEOUT),
            reserved: match self.count(resource, &["reserved_concurrent_executions"], None) {
                // The provider's value for no limit.
                Fact::Known { value: -1, .. } => Fact::Absent,
                fact => fact,
            },
            keeps_failures: has_destination || has_dlq,
            is_pushed: false,
            retries: config.map_or(Fact::default(RETRIES), |it| {
                self.count(it, &["maximum_retry_attempts"], Some(RETRIES))
            }),
            group: Some(group(resource)),
        }
    }

    fn mapping(&self, resource: &Resource) -> Option<Mapping> {
        let queue = self.link(resource, &["event_source_arn"])?;
        let has_position = resource.nested(&["starting_position"]).is_some();
        let is_stream =
            !self.addresses.contains_key(queue.as_str()) && (has_position || aws::is_stream(&queue));
        if is_stream || resource.values.get("enabled").and_then(Node::truth) == Some(false) {
            return None;
        }
        // The instances of one block differ in their queue or function, so the name omits the key.
        let block = resource.site.map(|it| it.block.labels.join(".")).filter(|it| it.starts_with(MAPPING));
        let name =
            block.and_then(|it| resource.address.split_inclusive(&it).next()).unwrap_or(&resource.address);
        Some(Mapping {
            name: name.to_owned(),
            queue,
            function: self.link(resource, &["function_name"]).unwrap_or_default(),
            batch: self.count(resource, &["batch_size"], Some(BATCH)),
            window: self.seconds(resource, "maximum_batching_window_in_seconds", 0),
            partial: aws::partial(
                resource.values.get("function_response_types").map(as_list).as_ref(),
                self.answers,
            ),
            max_concurrency: match self.count(resource, &["scaling_config", "maximum_concurrency"], None) {
                // A state has zero for an unset number.
                Fact::Known { value: 0, .. } if resource.site.is_none() => Fact::Absent,
                fact => fact,
            },
            has_filter: resource.nested(&["filter_criteria"]).is_some_and(|it| !is_unknown(it)),
            group: Some(group(resource)),
            scaling: None,
        })
    }
}

/// Points a fact that comes from a module's default at the module call, which is where it can be changed.
fn at_call(mut fact: Fact, resource: &Resource) -> Fact {
    if let Fact::Known { place: Some(place), .. } = &mut fact
        && let Some((call, _)) = resource.site.and_then(|it| it.omitted_input(*place))
    {
        *place = call.span;
    }
    fact
}

fn as_list(set: &Node) -> Node {
    let items = set.members().iter().map(|it| it.node.clone());
    if set.is_map() { Node { value: Value::List(items.collect()), span: set.span } } else { set.clone() }
}

//! Builds the AWS model from a template's resources.

use super::Origins;
use crate::ErrorKind;
use crate::fixes::edit::{Group, Syntax};
use crate::input::source::{SourceFile, Span};
use crate::model::QueueModel;
use crate::model::fact::{Answers, Fact};
use crate::readers::Context;
use crate::readers::aws::{
    self, BATCH, Declaration, Function, Handler, Mapping, Queue, RETENTION, Sender, Stack, TIMEOUT,
    VISIBILITY, spelling,
};
use crate::readers::overrides::{self, Switch};
use crate::readers::variable_files::Applicable;
use crate::tree::{Member, Node, Value};

/// A template that is being read.
pub(crate) struct Template<'a> {
    pub(super) root: &'a Node,
    pub(super) origins: Origins,
    /// The condition of the current resource. It is assumed to hold, because otherwise the resource does not exist.
    pub(super) assumed_condition: Option<&'a str>,
    /// The files that give its parameters values. A Serverless service has none.
    pub(super) parameter_files: Option<Applicable<'a>>,
    /// The overridden values that turn an event source mapping off.
    pub(super) switches: Vec<Switch>,
    /// Each queue that names a KMS key, and where.
    pub(super) kms_keys: Vec<(String, Span)>,
    pub(crate) context: Context<'a>,
    pub(crate) stack: Stack,
}

pub(crate) fn members(node: Option<&Node>) -> &[Member] {
    node.map_or(&[], Node::members)
}

fn items(node: Option<&Node>) -> &[Node] {
    node.map_or(&[], Node::items)
}

pub(crate) fn keys(properties: &Node) -> impl Iterator<Item = (&str, Span)> {
    properties.members().iter().map(|it| (it.name.as_str(), it.node.span))
}

/// The resource that a value refers to.
pub(crate) fn reference(node: Option<&Node>) -> Option<String> {
    node?.name().map(str::to_owned)
}

/// A property. It is unknown, not absent, if the properties are unresolved or a macro may add to them.
pub(crate) fn property(properties: &Node, name: &str) -> Option<Node> {
    properties.get(name).cloned().or_else(|| {
        let source =
            properties.name().or_else(|| properties.get("Fn::Transform").and(Some("Fn::Transform")))?;
        Some(Node { value: Value::Unknown(format!("{source}.{name}")), span: properties.span })
    })
}

pub(super) fn type_of(resource: &Node) -> &str {
    resource.get("Type").and_then(Node::text).unwrap_or_default()
}

/// Every resource. The body of an `Fn::ForEach` is read once, with its variable unknown.
pub(super) fn all(root: &Node) -> Vec<&Member> {
    fn expand(member: &Member) -> Vec<&Member> {
        match member.node.items() {
            [_, _, body] if member.name.starts_with("Fn::ForEach") => {
                body.members().iter().flat_map(expand).collect()
            }
            _ => vec![member],
        }
    }
    members(root.get("Resources")).iter().flat_map(expand).collect()
}

/// Builds a queue from its resolved properties, which have the same names as its SQS attributes.
pub(crate) fn queue(name: String, span: Span, properties: &Node, answers: &Answers) -> Queue {
    let get = |name| property(properties, name);
    let seconds = |name, default| Fact::seconds(get(name).as_ref(), name, Some(default), answers);
    Queue {
        span,
        name,
        own_name: properties.get("QueueName").and_then(Node::interpolated),
        visibility: seconds("VisibilityTimeout", VISIBILITY),
        retention: seconds("MessageRetentionPeriod", RETENTION),
        delay: seconds("DelaySeconds", 0),
        fifo: Fact::truth(get("FifoQueue").as_ref(), "FifoQueue", Some(false), answers),
        redrive: aws::redrive(get("RedrivePolicy").as_ref(), answers),
        sources: aws::sources(properties.get("RedriveAllowPolicy")),
        group: None,
        url: None,
    }
}

impl<'a> Template<'a> {
    pub(crate) fn new(root: &'a Node, origins: Origins, context: Context<'a>) -> Self {
        Template {
            root,
            origins,
            assumed_condition: None,
            parameter_files: None,
            switches: Vec::new(),
            kms_keys: Vec::new(),
            context,
            stack: Stack::default(),
        }
    }

    pub(crate) fn models(mut self) -> Vec<QueueModel> {
        let mut resources = all(self.root);
        // An invoke config changes a function, which must be read first.
        resources.sort_by_key(|it| type_of(&it.node) == "AWS::Lambda::EventInvokeConfig");
        let has_rules = resources.iter().any(|it| type_of(&it.node) == "AWS::Events::Rule");
        for resource in &resources {
            self.assumed_condition = resource.node.get("Condition").and_then(Node::text);
            self.find_dlqs(&resource.node, false);
            self.read_resource(resource);
            self.read_trigger(&resource.node, has_rules);
        }
        if let Some(globals) = self.root.get("Globals") {
            self.find_dlqs(globals, false);
        }
        // Only a service that sends to a queue can be stopped by its key.
        if !self.stack.deliveries.is_empty() {
            for (queue, key) in std::mem::take(&mut self.kms_keys) {
                self.note_overrides(&queue, key);
            }
        }
        let mut models = self.stack.models(&self.context);
        overrides::ask(&mut models, &self.switches, &self.origins.trail.overrides);
        self.review(&mut models, &resources);
        if self.origins.is_exhausted() {
            self.context.sources.exceed(ErrorKind::ExpansionLimit, self.root.span);
        }
        models
    }

    /// Collects what any service uses as a DLQ or failure destination, in every branch of a condition.
    pub(crate) fn find_dlqs(&mut self, node: &Node, is_target: bool) {
        if is_target {
            let target = self.resolve(node);
            self.stack.dlqs.extend(reference(Some(&target)));
        }
        for item in node.items() {
            self.find_dlqs(item, is_target);
        }
        for Member { name, node, .. } in node.members() {
            let names_target =
                ["RedrivePolicy", "OnFailure", "onFailure", "onError", "ErrorAction", "deadLetterTargetRef"]
                    .contains(&name.as_str());
            self.find_dlqs(node, is_target || names_target || aws::is_dlq_name(name));
        }
    }

    /// The group of `settings` that a fix may add to. It has no members if they are not plainly written inside `owner`.
    pub(crate) fn group(&self, owner: &Member, settings: &Node) -> Group {
        let whole = Span { from: owner.at, ..owner.node.span };
        let is_json = self.context.sources.get(whole.file).and_then(SourceFile::json_start).is_some();
        let mut group = Group::of(settings, if is_json { Syntax::Json } else { Syntax::Yaml }, whole);
        let is_inside = group.members.last().is_some_and(|(_, at, _)| (whole.from..whole.to).contains(at));
        if !is_inside
            || group
                .members
                .iter()
                .any(|(name, _, value)| value.file != whole.file || name.starts_with("Fn::"))
        {
            group.members.clear();
        }
        group
    }

    /// The group of a resource's properties, or of its own keys if it has no properties yet.
    pub(super) fn properties_group(&self, resource: &Member) -> Group {
        let properties = resource.node.get("Properties").filter(|it| it.value != Value::Map(Vec::new()));
        self.group(resource, properties.unwrap_or(&resource.node))
    }

    pub(crate) fn properties(&mut self, resource: &Node) -> Node {
        let empty = Node { value: Value::Map(Vec::new()), span: resource.span };
        self.resolve(resource.get("Properties").unwrap_or(&empty))
    }

    fn read_resource(&mut self, resource: &Member) {
        let kind = type_of(&resource.node);
        if !["AWS::SQS::", "AWS::Lambda::", "AWS::Serverless::Function"].iter().any(|it| kind.starts_with(it))
        {
            return;
        }
        let (name, group) = (resource.name.clone(), self.properties_group(resource));
        let properties = self.properties(&resource.node);
        let function = reference(properties.get("FunctionName")).unwrap_or_default();
        match kind {
            "AWS::SQS::Queue" => {
                // The CDK appends a hash to the construct's name.
                let stem = name.get(..name.len().saturating_sub(8)).unwrap_or_default();
                if name[stem.len()..].bytes().all(|it| it.is_ascii_hexdigit()) && aws::is_dlq_name(stem) {
                    self.stack.dlqs.push(name.clone());
                }
                self.note_inputs(&name, &properties);
                self.stack.check_spelling(&name, keys(&properties), spelling::QUEUE_PROPERTIES);
                let key = properties.get("KmsMasterKeyId");
                self.stack.add_key(&name, key);
                self.kms_keys.extend(key.map(|it| (name.clone(), it.span)));
                let queue = queue(name, group.whole, &properties, self.context.answers);
                self.stack.queues.push(Queue { group: Some(group), ..queue });
            }
            "AWS::Lambda::Function" => self.add_function(name, Declaration::Resource, &properties, group),
            "AWS::Serverless::Function" => self.add_sam_function(resource, properties, group),
            "AWS::Lambda::Alias" | "AWS::Lambda::Version" => self.stack.aliases.push((name, function)),
            "AWS::Lambda::EventSourceMapping" => {
                if let Some(queue) = reference(properties.get("EventSourceArn")) {
                    self.add_mapping([name, queue, function], &properties, group);
                }
            }
            "AWS::Lambda::EventInvokeConfig" => {
                let id = function.split('.').next().unwrap_or_default();
                let id = self.stack.aliases.iter().find(|it| it.0 == id).map_or(id, |it| &it.1);
                let is_target = |it: &&mut Function| it.name == id || it.own_name.as_ref() == Some(&function);
                if let Some(function) = self.stack.functions.iter_mut().find(is_target) {
                    configure_invocation(function, &properties, self.context.answers);
                    let function = function.name.clone();
                    self.note_inputs(&function, &properties);
                }
            }
            _ => {}
        }
    }

    /// Notes the functions that a resource invokes asynchronously.
    fn read_trigger(&mut self, resource: &Node, has_rules: bool) {
        let kind = type_of(resource);
        let (list, key): (&[&str], _) = match kind {
            "AWS::Events::Rule" => (&["Targets"], "Arn"),
            "AWS::Lambda::Permission" => (&[], "FunctionName"),
            "AWS::S3::Bucket" => (&["NotificationConfiguration", "LambdaConfigurations"], "Function"),
            "AWS::Scheduler::Schedule" => (&["Target"], "Arn"),
            "AWS::SNS::Subscription" => (&[], "Endpoint"),
            "AWS::SNS::Topic" => (&["Subscription"], "Endpoint"),
            _ => return,
        };
        let properties = self.properties(resource);
        if kind == "AWS::Lambda::Permission" {
            let service = properties.get("Principal").and_then(|it| it.text()?.split('.').next());
            // Prefer the template's EventBridge rules to the permission: they show whether the trigger is a schedule.
            if !(matches!(service, Some("s3" | "sns" | "logs")) || (service == Some("events") && !has_rules))
            {
                return;
            }
        }
        let is_schedule =
            properties.get("ScheduleExpression").is_some() && properties.get("EventPattern").is_none();
        let targets = properties.at(list);
        self.add_deliveries(kind, &properties);
        let functions = items(targets)
            .iter()
            .chain(targets)
            .filter(|it| it.get("Protocol").is_none_or(|it| it.text() == Some("lambda")))
            .filter_map(|it| reference(it.get(key)));
        let is_upload = list.contains(&"LambdaConfigurations")
            || properties.get("Principal").and_then(Node::text).is_some_and(|it| it.starts_with("s3."));
        let invoked = if is_schedule {
            &mut self.stack.schedules
        } else if is_upload {
            &mut self.stack.uploads
        } else {
            &mut self.stack.calls
        };
        invoked.extend(functions);
    }

    /// Notes the queues that a resource sends to without a role. EventBridge Scheduler and Pipes always have one.
    fn add_deliveries(&mut self, kind: &str, properties: &Node) {
        let has_role = |it: &Node| property(it, "RoleArn").is_some();
        let (list, key, sender): (&[&str], _, _) = match kind {
            "AWS::SNS::Subscription" => (&[], "Endpoint", Sender::Sns),
            "AWS::SNS::Topic" => (&["Subscription"], "Endpoint", Sender::Sns),
            "AWS::Events::Rule" if !has_role(properties) => (&["Targets"], "Arn", Sender::EventBridge),
            "AWS::S3::Bucket" => (&["NotificationConfiguration", "QueueConfigurations"], "Queue", Sender::S3),
            _ => return,
        };
        let targets = properties.at(list);
        let queues = items(targets).iter().chain(targets).filter(|it| match sender {
            Sender::Sns => it.get("Protocol").and_then(Node::text) == Some("sqs"),
            _ => !has_role(it),
        });
        self.stack.deliveries.extend(queues.filter_map(|it| Some((reference(it.get(key))?, sender))));
    }

    /// Records a function's handler. Its paths are relative to the template, even if an included file sets them.
    pub(crate) fn add_handler(&mut self, function: &str, setting: Option<&Node>, code: Option<&str>) {
        let config = self.context.sources.get(self.root.span.file);
        self.stack.handlers.extend(Handler::new(function, setting, code, config));
    }

    pub(super) fn add_function(
        &mut self,
        name: String,
        declaration: Declaration,
        properties: &Node,
        group: Group,
    ) {
        const RESERVED: &str = "ReservedConcurrentExecutions";
        let (answers, get) = (self.context.answers, |name| property(properties, name));
        self.note_inputs(&name, properties);
        self.stack.check_spelling(&name, keys(properties), spelling::FUNCTION_PROPERTIES);
        self.stack.managed_functions.extend(get("CapacityProviderConfig").map(|_| name.clone()));
        let code = properties.get("CodeUri").or(properties.get("Code"));
        // Without `CodeUri`, SAM deploys the template's directory. Code in S3 or in the template is in no file here.
        let code = code.map_or(Some("."), Node::text).filter(|_| properties.get("InlineCode").is_none());
        if code.is_some() {
            self.add_handler(&name, properties.get("Handler"), code);
        }
        let dlq = if declaration == Declaration::Sam { "DeadLetterQueue" } else { "DeadLetterConfig" };
        let mut function = Function {
            name,
            declaration,
            own_name: properties.get("FunctionName").and_then(Node::interpolated),
            timeout: Fact::seconds(get("Timeout").as_ref(), "Timeout", Some(TIMEOUT), answers),
            reserved: Fact::count(get(RESERVED).as_ref(), RESERVED, None, answers),
            keeps_failures: get(dlq).is_some(),
            is_pushed: false,
            retries: Fact::default(2),
            group: Some(group),
        };
        if let Some(config) = properties.get("EventInvokeConfig") {
            configure_invocation(&mut function, config, answers);
        }
        self.stack.functions.push(function);
    }

    pub(super) fn add_mapping(
        &mut self,
        [name, queue, function]: [String; 3],
        properties: &Node,
        group: Group,
    ) {
        const WINDOW: &str = "MaximumBatchingWindowInSeconds";
        const CONCURRENCY: &str = "MaximumConcurrency";
        let disabled = properties
            .get("Enabled")
            .filter(|it| it.truth() == Some(false) && !self.origins.is_overridable(it.span));
        let is_other_source = ["StartingPosition", "Queues", "Topics", "DocumentDBEventSourceConfig"]
            .iter()
            .any(|it| properties.get(it).is_some());
        if is_other_source || aws::is_stream(&queue) {
            return;
        }
        if let Some(enabled) = disabled {
            return self.note_disabled_mapping(&name, enabled.span);
        }
        self.note_inputs(&name, properties);
        let nested = properties.get("ScalingConfig").into_iter().flat_map(keys);
        self.stack.check_spelling(&name, keys(properties).chain(nested), spelling::MAPPING_PROPERTIES);
        let (answers, get) = (self.context.answers, |name| property(properties, name));
        let concurrency = get("ScalingConfig").and_then(|it| property(&it, CONCURRENCY));
        let scaling = properties
            .members()
            .iter()
            .find(|it| it.name == "ScalingConfig")
            .map(|it| self.group(it, &it.node));
        self.stack.mappings.push(Mapping {
            name,
            queue,
            function,
            batch: Fact::count(get("BatchSize").as_ref(), "BatchSize", Some(BATCH), answers),
            window: Fact::seconds(get(WINDOW).as_ref(), WINDOW, Some(0), answers),
            partial: aws::partial(get("FunctionResponseTypes").as_ref(), answers),
            max_concurrency: Fact::count(concurrency.as_ref(), CONCURRENCY, None, answers),
            has_filter: properties.get("FilterCriteria").is_some_and(Node::is_map),
            group: Some(group),
            scaling,
        });
    }
}

fn configure_invocation(function: &mut Function, config: &Node, answers: &Answers) {
    const RETRIES: &str = "MaximumRetryAttempts";
    function.retries = Fact::count(property(config, RETRIES).as_ref(), RETRIES, Some(2), answers);
    function.keeps_failures |=
        property(config, "DestinationConfig").is_some_and(|it| property(&it, "OnFailure").is_some());
}

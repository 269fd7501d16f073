//! Templates of AWS, in JSON and YAML, and SAM's shorter resources.

use super::{Reader, Scope};
use crate::aws::{
    BATCH, Declaration, Function, Mapping, Queue, RETENTION, Redrive, Stack, TIMEOUT, VISIBILITY,
};
use crate::aws::{is_stream, partial, redrive, sources};
use crate::edit::{Group, Syntax};
use crate::fact::{Answers, Fact};
use crate::model::QueueModel;
use crate::readers::Context;
use crate::source::{SourceFile, Span};
use crate::tree::{Member, Node, Value};

pub(super) static READER: Reader = Reader { system: "cloudformation", scope: Scope::File(read_file) };

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    let templates = documents.roots.iter().filter(|it| is_template(it));
    templates.flat_map(|it| read(it, documents.syntax, context.answers).models(context)).collect()
}

pub(super) static ATTRIBUTES: Reader = Reader { system: "attributes", scope: Scope::File(read_attributes) };

fn read_attributes(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    // The responses belong together: one queue may be the DLQ of another.
    attributes(&context.sources.documents(file).roots, context.answers).models(context)
}

/// How deep what refers to something else is followed.
const DEEPEST: u32 = 32;

/// Events that call a function and wait for no answer.
const PUSHES: [&str; 8] = [
    "S3",
    "SNS",
    "Schedule",
    "ScheduleV2",
    "CloudWatchEvent",
    "EventBridgeRule",
    "CloudWatchLogs",
    "IoTRule",
];

/// Whether a document is a template.
pub(crate) fn is_template(node: &Node) -> bool {
    let is_resource =
        |it: &Member| it.node.get("Type").and_then(Node::text).is_some_and(|it| it.contains("::"));
    node.get("Resources").is_some_and(|it| it.members().iter().any(is_resource))
}

pub(crate) fn read(template: &Node, syntax: Syntax, answers: &Answers) -> Stack {
    let mut stack = Stack::default();
    let reader = TemplateReader { template, syntax, answers };
    let resources = template.get("Resources").map_or(&[][..], Node::members);
    for resource in resources {
        let kind = resource.node.get("Type").and_then(Node::text).unwrap_or_default();
        let empty = Node::new(Value::Map(Vec::new()), resource.node.span.to, resource.node.span.to);
        let written = resource.node.get("Properties").unwrap_or(&empty);
        let mut properties = reader.resolve(written, 0);
        let whole = Span { from: resource.at, ..resource.node.span };
        let group = Group::of(written, syntax, whole);
        let name = resource.name.clone();
        match kind {
            "AWS::SQS::Queue" => stack.queues.push(reader.queue(name, &properties, Some(group))),
            "AWS::Lambda::Function" => {
                letterbox(&properties, &["DeadLetterConfig", "TargetArn"], &mut stack);
                stack.functions.push(reader.function(name, Declaration::Resource, &properties, group));
            }
            "AWS::Lambda::Alias" | "AWS::Lambda::Version" => {
                let function = properties.get("FunctionName").and_then(Node::name).unwrap_or_default();
                stack.aliases.push((name, function.to_owned()));
            }
            "AWS::Serverless::Function" => {
                let shared = template.at(&["Globals", "Function"]).map(|it| reader.resolve(it, 0));
                merge(&mut properties, shared.as_ref());
                letterbox(&properties, &["DeadLetterQueue", "TargetArn"], &mut stack);
                letterbox(
                    &properties,
                    &["EventInvokeConfig", "DestinationConfig", "OnFailure", "Destination"],
                    &mut stack,
                );
                let mut function = reader.function(name.clone(), Declaration::Sam, &properties, group);
                reader.events(&name, &properties, &mut function, &mut stack);
                stack.functions.push(function);
            }
            "AWS::Lambda::EventSourceMapping" => {
                stack.mappings.extend(reader.mapping(name, "EventSourceArn", &properties, written, whole));
            }
            "AWS::SNS::Subscription" => {
                if properties.get("Protocol").and_then(Node::text) == Some("lambda") {
                    stack.calls.extend(properties.get("Endpoint").and_then(Node::name).map(str::to_owned));
                }
                letterbox(&properties, &["RedrivePolicy", "deadLetterTargetArn"], &mut stack);
            }
            "AWS::Events::Rule" => {
                for target in properties.get("Targets").map_or(&[][..], Node::items) {
                    stack.calls.extend(target.get("Arn").and_then(Node::name).map(str::to_owned));
                    letterbox(target, &["DeadLetterConfig", "Arn"], &mut stack);
                }
            }
            "AWS::Lambda::Permission" => {
                let principal = properties.get("Principal").and_then(Node::text).unwrap_or_default();
                if ["s3.", "sns.", "events.", "logs."].iter().any(|it| principal.starts_with(it)) {
                    stack
                        .calls
                        .extend(properties.get("FunctionName").and_then(Node::name).map(str::to_owned));
                }
            }
            _ => {}
        }
    }
    let invokes = resources
        .iter()
        .filter(|it| it.node.get("Type").and_then(Node::text) == Some("AWS::Lambda::EventInvokeConfig"));
    for invoke in invokes.filter_map(|it| it.node.get("Properties")) {
        let invoke = reader.resolve(invoke, 0);
        let target = invoke.get("FunctionName").and_then(Node::name).unwrap_or_default().to_owned();
        if let Some(function) = stack.functions.iter_mut().find(|it| is_of(&target, &it.name)) {
            reader.invoke(function, &invoke);
        }
    }
    stack
}

/// Whether a reference is to this resource: `Name` or `Name.Arn`.
fn is_of(reference: &str, name: &str) -> bool {
    reference.split('.').next() == Some(name)
}

fn letterbox(node: &Node, path: &[&str], stack: &mut Stack) {
    stack.letterboxes.extend(node.at(path).and_then(Node::name).map(str::to_owned));
}

/// What SAM's globals say and the resource does not.
fn merge(properties: &mut Node, shared: Option<&Node>) {
    let Value::Map(members) = &mut properties.value else { return };
    for member in shared.map_or(&[][..], Node::members) {
        if members.iter().all(|it| it.name != member.name) {
            members.push(member.clone());
        }
    }
}

struct TemplateReader<'a> {
    template: &'a Node,
    syntax: Syntax,
    answers: &'a Answers,
}

impl TemplateReader<'_> {
    /// A value with its functions worked out, as far as the template allows.
    fn resolve(&self, node: &Node, depth: u32) -> Node {
        let span = node.span;
        let new = |value| Node { value, span };
        if depth > DEEPEST {
            return new(Value::Unknown("…".to_owned()));
        }
        match &node.value {
            Value::List(items) => new(Value::List(
                items
                    .iter()
                    .map(|it| self.resolve(it, depth + 1))
                    .filter(|it| it.value != Value::Null)
                    .collect(),
            )),
            Value::Map(members) => {
                if let [Member { name, node: inside, .. }] = &members[..]
                    && (name == "Ref" || name.starts_with("Fn::"))
                {
                    return new(self.call(name, inside, depth + 1));
                }
                let members =
                    members.iter().map(|it| Member { node: self.resolve(&it.node, depth + 1), ..it.clone() });
                new(Value::Map(members.collect()))
            }
            _ => node.clone(),
        }
    }

    fn call(&self, name: &str, node: &Node, depth: u32) -> Value {
        let unknown = |name: &str| Value::Unknown(name.to_owned());
        match name {
            "Ref" => self.reference(node.text().unwrap_or_default()),
            "Fn::GetAtt" => match &node.value {
                Value::List(items) => {
                    Value::Unknown(items.iter().filter_map(Node::text).collect::<Vec<_>>().join("."))
                }
                _ => unknown(node.text().unwrap_or_default()),
            },
            "Fn::Sub" => {
                let text = node.text().or_else(|| node.items().first()?.text());
                text.map_or(unknown(name), |it| self.filled(it))
            }
            "Fn::If" => {
                let items = node.items();
                let [condition, yes, no] = items else { return unknown(name) };
                let (yes, no) = (self.resolve(yes, depth).value, self.resolve(no, depth).value);
                // Where both ways say the same, the condition does not matter.
                if yes == no { yes } else { unknown(condition.text().unwrap_or(name)) }
            }
            "Fn::FindInMap" => {
                let keys: Vec<_> = node.items().iter().map(|it| self.resolve(it, depth)).collect();
                let names: Option<Vec<&str>> = keys.iter().map(Node::text).collect();
                let found = names.as_ref().and_then(|it| self.template.get("Mappings")?.at(it));
                let name = || keys.iter().filter_map(Node::name).collect::<Vec<_>>().join(".");
                found.map_or_else(|| Value::Unknown(name()), |it| it.value.clone())
            }
            "Fn::Join" => {
                let resolved = self.resolve(node, depth);
                let [sign, parts] = resolved.items() else { return unknown(name) };
                let parts = parts.items().iter().map(|it| match &it.value {
                    Value::Unknown(name) => format!("${{{name}}}"),
                    _ => it.name().unwrap_or_default().to_owned(),
                });
                Value::Text(parts.collect::<Vec<_>>().join(sign.text().unwrap_or_default()))
            }
            _ => {
                let inside = self.resolve(node, depth);
                Value::Unknown(inside.name().unwrap_or(name).to_owned())
            }
        }
    }

    /// A parameter's default, or the name of a resource.
    fn reference(&self, name: &str) -> Value {
        if name == "AWS::NoValue" {
            return Value::Null;
        }
        let parameter = self.template.at(&["Parameters", name]);
        let default =
            parameter.and_then(|it| it.get("Default")).filter(|_| self.answers.value(name).is_none());
        default.map_or_else(|| Value::Unknown(name.to_owned()), |it| it.value.clone())
    }

    /// A text with `${Name}` in it.
    fn filled(&self, text: &str) -> Value {
        if let Some(name) =
            text.strip_prefix("${").and_then(|it| it.strip_suffix('}')).filter(|it| !it.contains('$'))
        {
            return self.reference(name);
        }
        let mut result = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once("${") {
            let (name, behind) = after.split_once('}').unwrap_or((after, ""));
            result.push_str(before);
            match self.reference(name) {
                Value::Text(text) => result.push_str(&text),
                Value::Number(number) if number % 1000 == 0 => result.push_str(&(number / 1000).to_string()),
                _ => {
                    result.push_str("${");
                    result.push_str(name);
                    result.push('}');
                }
            }
            rest = behind;
        }
        result.push_str(rest);
        Value::Text(result)
    }

    fn seconds(&self, node: &Node, name: &str, default: i64) -> Fact {
        Fact::seconds(node.get(name), name, Some(default), self.answers)
    }

    fn queue(&self, name: String, properties: &Node, group: Option<Group>) -> Queue {
        Queue {
            span: group.as_ref().map_or(properties.span, |it| it.whole),
            name,
            own_name: properties.get("QueueName").and_then(Node::text).map(str::to_owned),
            visibility: self.seconds(properties, "VisibilityTimeout", VISIBILITY),
            retention: self.seconds(properties, "MessageRetentionPeriod", RETENTION),
            delay: self.seconds(properties, "DelaySeconds", 0),
            fifo: Fact::truth(properties.get("FifoQueue"), "FifoQueue", Some(false), self.answers),
            redrive: redrive(properties.get("RedrivePolicy"), self.answers),
            sources: sources(properties.get("RedriveAllowPolicy")),
            group,
            url: None,
        }
    }

    fn function(&self, name: String, declaration: Declaration, properties: &Node, group: Group) -> Function {
        let dlq = if declaration == Declaration::Sam { "DeadLetterQueue" } else { "DeadLetterConfig" };
        let reserved = "ReservedConcurrentExecutions";
        let mut function = Function {
            name,
            own_name: properties.get("FunctionName").and_then(Node::text).map(str::to_owned),
            timeout: self.seconds(properties, "Timeout", TIMEOUT),
            reserved: Fact::count(properties.get(reserved), reserved, None, self.answers),
            declaration,
            keeps_failures: properties.get(dlq).is_some(),
            is_pushed: false,
            retries: Fact::default(2),
            group: Some(group),
        };
        if let Some(invoke) = properties.get("EventInvokeConfig") {
            self.invoke(&mut function, invoke);
        }
        function
    }

    fn invoke(&self, function: &mut Function, invoke: &Node) {
        let retries = invoke.get("MaximumRetryAttempts");
        function.retries = Fact::count(retries, "MaximumRetryAttempts", Some(2), self.answers);
        function.keeps_failures |= invoke.at(&["DestinationConfig", "OnFailure"]).is_some();
    }

    fn mapping(
        &self,
        name: String,
        source: &str,
        properties: &Node,
        written: &Node,
        whole: Span,
    ) -> Option<Mapping> {
        let queue = properties.get(source)?.name()?.to_owned();
        let is_off = properties.get("Enabled").and_then(Node::truth) == Some(false);
        if is_off || properties.get("StartingPosition").is_some() || is_stream(&queue) {
            return None;
        }
        let window = "MaximumBatchingWindowInSeconds";
        let cap = "MaximumConcurrency";
        let scaling = written.get("ScalingConfig");
        Some(Mapping {
            name,
            queue,
            function: properties.get("FunctionName").and_then(Node::name).unwrap_or_default().to_owned(),
            batch: Fact::count(properties.get("BatchSize"), "BatchSize", Some(BATCH), self.answers),
            window: self.seconds(properties, window, 0),
            partial: partial(properties.get("FunctionResponseTypes"), self.answers),
            max_concurrency: Fact::count(properties.at(&["ScalingConfig", cap]), cap, None, self.answers),
            has_filter: properties.get("FilterCriteria").is_some(),
            group: Some(Group::of(written, self.syntax, whole)),
            scaling: scaling.map(|it| Group::of(it, self.syntax, it.span)),
        })
    }

    /// What SAM makes of a function's events: mappings, queues, and calls that nobody waits for.
    fn events(&self, name: &str, properties: &Node, function: &mut Function, stack: &mut Stack) {
        for event in properties.get("Events").map_or(&[][..], Node::members) {
            let kind = event.node.get("Type").and_then(Node::text).unwrap_or_default();
            let empty = Node::new(Value::Map(Vec::new()), event.node.span.to, event.node.span.to);
            let inside = event.node.get("Properties").unwrap_or(&empty);
            let event_name = format!("{name}.{}", event.name);
            let whole = Span { from: event.at, ..event.node.span };
            let subscription = inside.get("SqsSubscription").filter(|it| it.truth() != Some(false));
            if kind == "SQS" {
                let mapping = self.mapping(event_name, "Queue", inside, inside, whole);
                stack.mappings.extend(mapping.map(|it| Mapping { function: name.to_owned(), ..it }));
            } else if let Some(subscription) = subscription.filter(|_| kind == "SNS") {
                let mapping = if subscription.is_map() {
                    self.mapping(event_name, "QueueArn", subscription, subscription, whole)
                } else {
                    // SAM makes this queue, and nothing of it can be set.
                    let queue = format!("{event_name} (made by SAM)");
                    stack.queues.push(self.queue(queue.clone(), &empty, None));
                    let made = Member {
                        name: "Queue".to_owned(),
                        at: whole.from,
                        node: Node { value: Value::Text(queue), span: whole },
                    };
                    self.mapping(
                        event_name,
                        "Queue",
                        &Node { value: Value::Map(vec![made]), span: whole },
                        &empty,
                        whole,
                    )
                };
                stack.mappings.extend(mapping.map(|it| Mapping { function: name.to_owned(), ..it }));
            } else if PUSHES.contains(&kind) {
                function.is_pushed = true;
            }
        }
    }
}

/// The answers to `aws sqs get-queue-attributes`, one or several.
pub(crate) fn attributes(values: &[Node], answers: &Answers) -> Stack {
    let empty = Node::new(Value::Map(Vec::new()), 0, 0);
    let reader = TemplateReader { template: &empty, syntax: Syntax::Json, answers };
    let mut stack = Stack::default();
    for value in
        values.iter().flat_map(|it| if it.items().is_empty() { std::slice::from_ref(it) } else { it.items() })
    {
        let attributes = value.get("Attributes").unwrap_or(value);
        let arn = attributes.get("QueueArn").and_then(Node::text);
        let url = value.get("QueueUrl").and_then(Node::text);
        let Some(name) = arn.or(url).and_then(|it| it.rsplit([':', '/']).next()) else { continue };
        let mut queue = reader.queue(name.to_owned(), attributes, None);
        // These answers are whole, unless some attributes alone were asked for.
        for (fact, name) in
            [(&mut queue.visibility, "VisibilityTimeout"), (&mut queue.retention, "MessageRetentionPeriod")]
        {
            if attributes.get(name).is_none() {
                *fact = answers
                    .value(name)
                    .map_or_else(|| Fact::Unknown(name.to_owned()), |it| Fact::default(it * 1000));
            }
        }
        queue.own_name = Some(name.to_owned());
        queue.url =
            Some(url.map(str::to_owned).or_else(|| address(arn?)).unwrap_or_else(|| "URL".to_owned()));
        let is_whole = queue.visibility.known().is_some() && queue.retention.known().is_some();
        if !is_whole && queue.redrive == Redrive::None {
            queue.redrive = Redrive::Unknown("RedrivePolicy".to_owned());
        }
        if queue.fifo.is_default() && name.ends_with(".fifo") {
            queue.fifo = Fact::default(1);
        }
        stack.queues.push(queue);
    }
    stack
}

/// A queue's address, from its ARN: `arn:aws:sqs:REGION:ACCOUNT:NAME`.
fn address(arn: &str) -> Option<String> {
    let mut parts = arn.split(':').skip(1);
    let (partition, _, region, account, name) =
        (parts.next()?, parts.next()?, parts.next()?, parts.next()?, parts.next()?);
    let end = if partition == "aws-cn" { ".cn" } else { "" };
    Some(format!("https://sqs.{region}.amazonaws.com{end}/{account}/{name}"))
}

/// Whether a value is such an answer.
pub(crate) fn has_attributes(node: &Node) -> bool {
    let node = node.items().first().unwrap_or(node);
    let attributes = node.get("Attributes").unwrap_or(node);
    let names = ["QueueArn", "VisibilityTimeout", "MessageRetentionPeriod", "RedrivePolicy"];
    names.iter().any(|it| attributes.get(it).is_some())
}

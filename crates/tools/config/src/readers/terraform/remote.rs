//! Translates the call of a module whose files are not available into the resources that it creates.

use super::resource::{Arguments, FUNCTION, INVOKE_CONFIG, MAPPING, PERMISSION, QUEUE, Resource, Site};
use crate::parse::expression::{entries, is_unknown, member, unknown};
use crate::tree::{Node, Value};

const QUEUE_ARGUMENTS: [&str; 5] = [
    "visibility_timeout_seconds",
    "message_retention_seconds",
    "fifo_queue",
    "redrive_policy",
    "delay_seconds",
];
const FUNCTION_ARGUMENTS: [&str; 3] = ["timeout", "reserved_concurrent_executions", "dead_letter_config"];
const MAPPING_ARGUMENTS: [&str; 4] =
    ["batch_size", "maximum_batching_window_in_seconds", "function_response_types", "scaling_config"];

/// The `maxReceiveCount` that `terraform-aws-modules/sqs/aws` sets with `create_dlq`.
const MAX_RECEIVE_COUNT: i64 = 5;

/// Adds the resources that each call among `all` creates.
pub(super) fn add_resources(all: &mut Vec<Resource>) {
    let created: Vec<_> = all.iter().filter(|it| it.kind == "module").flat_map(resources).collect();
    all.extend(created);
}

fn resources<'a>(call: &Resource<'a>) -> Vec<Resource<'a>> {
    let source = call.values.get("source").and_then(Node::text).unwrap_or_default().to_ascii_lowercase();
    let path = source.split('?').next().unwrap_or_default().trim_end_matches('/').trim_end_matches(".git");
    match path.split_once("terraform-aws-modules/").map(|(_, name)| name) {
        Some(_) if flag(call, "create", true) == Some(false) => Vec::new(),
        Some("sqs/aws" | "terraform-aws-sqs") => public_queue(call),
        Some("lambda/aws" | "terraform-aws-lambda") => public_function(call),
        Some("lambda/aws//modules/alias") => {
            let mut all = mappings(call);
            all.push(part(call, "aws_lambda_alias", Arguments::Closed));
            all
        }
        _ => other(call, path),
    }
}

/// A boolean argument of the call, or `default` if it is absent; `None` if its value is unknown.
fn flag(call: &Resource, name: &str, default: bool) -> Option<bool> {
    call.values.get(name).map_or(Some(default), Node::truth)
}

fn part<'a>(call: &Resource<'a>, kind: &'a str, arguments: Arguments) -> Resource<'a> {
    Resource { kind, site: call.site.map(|it| Site { arguments, ..it }), ..call.clone() }
}

/// A resource that refers to the module's function.
fn attached<'a>(call: &Resource<'a>, kind: &'a str, values: Node) -> Resource<'a> {
    let site = call.site.map(|it| Site { arguments: Arguments::Nested, ..it });
    let mut resource = Resource {
        kind,
        address: call.address.clone(),
        values,
        site,
        assumed: call.assumed.clone(),
        guards: call.guards.clone(),
    };
    resource.set("function_name", unknown(&call.address, call.values.span));
    resource
}

fn wrap(name: &str, node: Node) -> Node {
    Node { span: node.span, value: Value::Map(vec![member(name, node)]) }
}

fn public_queue<'a>(call: &Resource<'a>) -> Vec<Resource<'a>> {
    let mut queue = part(call, QUEUE, Arguments::Prefixed(""));
    let Some(create_dlq) = call.values.get("create_dlq").filter(|it| it.truth() != Some(false)) else {
        return vec![queue];
    };
    let span = create_dlq.span;
    let mut dlq = part(call, QUEUE, Arguments::Prefixed("dlq_"));
    dlq.address.push_str("_dlq");
    dlq.values.value = Value::Map(Vec::new());
    for name in QUEUE_ARGUMENTS.into_iter().filter(|it| *it != "redrive_policy") {
        if let Some(node) = call.values.get(&format!("dlq_{name}")).or(call.values.get(name)) {
            dlq.set(name, node.clone());
        }
    }
    let mut policy = vec![
        member("deadLetterTargetArn", unknown(&dlq.address, span)),
        member("maxReceiveCount", Node { value: Value::Number(MAX_RECEIVE_COUNT * 1000), span }),
    ];
    match call.values.get("redrive_policy") {
        Some(given) if given.is_map() => policy.extend_from_slice(given.members()),
        Some(given) => policy.push(member("maxReceiveCount", given.clone())),
        None => {}
    }
    if is_unknown(create_dlq) {
        queue.set("redrive_policy", create_dlq.clone());
        return vec![queue];
    }
    queue.set("redrive_policy", Node { value: Value::Map(policy), span });
    queue.set("redrive_allow_policy", Node { value: Value::Null, span });
    vec![dlq, queue]
}

fn public_function<'a>(call: &Resource<'a>) -> Vec<Resource<'a>> {
    if flag(call, "create_function", true) == Some(false) || flag(call, "create_layer", false) == Some(true) {
        return Vec::new();
    }
    let mut function = part(call, FUNCTION, Arguments::Prefixed(""));
    if let Some(target) = call.values.get("dead_letter_target_arn") {
        function.set("dead_letter_config", wrap("target_arn", target.clone()));
    }
    let mut all = mappings(call);
    all.push(function);
    if flag(call, "create_async_event_config", false) != Some(false) {
        let mut config = attached(call, INVOKE_CONFIG, call.values.clone());
        if let Some(target) = call.values.get("destination_on_failure") {
            config.set("destination_config", wrap("on_failure", wrap("destination", target.clone())));
        }
        all.push(config);
    }
    for (_, trigger) in call.values.get("allowed_triggers").and_then(entries).unwrap_or_default() {
        let mut permission = attached(call, PERMISSION, trigger.clone());
        if let Some(principal) = trigger.get("principal").or(trigger.get("service")) {
            permission.set("principal", principal.clone());
        }
        all.push(permission);
    }
    all
}

fn mappings<'a>(call: &Resource<'a>) -> Vec<Resource<'a>> {
    let all = call.values.get("event_source_mapping").and_then(entries).unwrap_or_default();
    all.into_iter().map(|(_, values)| attached(call, MAPPING, values)).collect()
}

/// Guesses the resources of an unrecognized module. Arguments that have the provider's names are read; absent ones are unknown.
fn other<'a>(call: &Resource<'a>, source: &str) -> Vec<Resource<'a>> {
    let has = |name: &str| call.values.get(name).is_some();
    let mentions =
        |words: &[&str]| source.split(|it: char| !it.is_alphanumeric()).any(|it| words.contains(&it));
    let open = |kind, names: &[&str]| {
        let mut resource = part(call, kind, Arguments::Closed);
        for name in names.iter().filter(|it| !has(it)) {
            resource.set(name, unknown(format!("{}.{name}", call.address), call.values.span));
        }
        resource
    };
    let is_function = has("handler") || has("runtime") || has("function_name") && has("timeout");
    let is_function = mentions(&["lambda"]) || is_function;
    let is_accessory = mentions(&[
        "alarm",
        "alarms",
        "alerts",
        "dashboard",
        "monitor",
        "monitoring",
        "policy",
        "iam",
        "subscription",
    ]);
    let mut all = Vec::new();
    if QUEUE_ARGUMENTS[..3].iter().any(|it| has(it))
        || !is_function
            && !is_accessory
            && (mentions(&["sqs"]) || has("redrive_policy") && !mentions(&["sns"]))
    {
        all.push(open(QUEUE, &QUEUE_ARGUMENTS));
    }
    if is_function {
        all.push(open(FUNCTION, &FUNCTION_ARGUMENTS));
    }
    if has("event_source_arn") {
        let mut mapping = open(MAPPING, &MAPPING_ARGUMENTS);
        if has("timeout") || !has("function_name") {
            mapping.set("function_name", unknown(&call.address, call.values.span));
        }
        all.push(mapping);
    }
    all
}

//! Reads a service's functions and their events.

use crate::model::fact::Fact;
use crate::readers::aws::{self, BATCH, Declaration, Function, Mapping, spelling};
use crate::readers::cloudformation::{Template, keys, property, reference};
use crate::tree::{Member, Node};

/// The framework's default function timeout, in seconds.
pub(super) const TIMEOUT: i64 = 6;

/// The ID of the function in the generated template.
fn logical_id(name: &str) -> String {
    let mut id = name.replace('-', "Dash").replace('_', "Underscore");
    if let Some(first) = id.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    id + "LambdaFunction"
}

pub(super) fn add(template: &mut Template, name: &str, function: &Member, provider: &Node) {
    let answers = template.context.answers;
    template.find_dlqs(&function.node, false);
    let settings = template.resolve(&function.node);
    let get = |name| property(&settings, name);
    let count = |name, default| Fact::count(get(name).as_ref(), name, default, answers);
    let timeout = get("timeout").or_else(|| property(provider, "timeout"));
    template.note_inputs(name, &settings);
    template.stack.check_spelling(name, keys(&settings), spelling::SERVERLESS_FUNCTION);
    if let Some(timeout) = &timeout {
        template.note_setting(name, timeout);
    }
    let destination = get("destinations").and_then(|it| property(&it, "onFailure"));
    template.stack.aliases.push((logical_id(name), name.to_owned()));
    template.stack.managed_functions.extend(get("capacityProvider").map(|_| name.to_owned()));
    template.add_handler(name, settings.get("handler"), Some("."));
    template.stack.functions.push(Function {
        declaration: Declaration::Serverless,
        name: name.to_owned(),
        own_name: settings.get("name").and_then(Node::interpolated),
        timeout: Fact::seconds(timeout.as_ref(), "timeout", Some(TIMEOUT), answers),
        reserved: count("reservedConcurrency", None),
        // `deadLetter` is the setting of serverless-plugin-lambda-dead-letter.
        keeps_failures: destination.is_some() || get("onError").is_some() || get("deadLetter").is_some(),
        is_pushed: false,
        retries: count("maximumRetryAttempts", Some(2)),
        group: Some(template.group(function, &function.node)),
    });
    for event in settings.get("events").into_iter().flat_map(Node::items).flat_map(Node::members) {
        if event.name == "sqs" {
            template.note_inputs(name, &event.node);
        }
        if let Some(enabled) = event.node.get("enabled").filter(|it| it.truth() == Some(false)) {
            if event.name == "sqs" {
                template.note_disabled_mapping(name, enabled.span);
            }
            continue;
        }
        match event.name.as_str() {
            "sqs" => {
                template.stack.check_spelling(name, keys(&event.node), spelling::SERVERLESS_EVENT);
                template.stack.mappings.extend(mapping(template, name, event));
            }
            "schedule" => template.stack.schedules.push(name.to_owned()),
            "eventBridge" if event.node.get("schedule").is_some() => {
                template.stack.schedules.push(name.to_owned());
            }
            "s3" => template.stack.uploads.push(name.to_owned()),
            "sns" | "eventBridge" | "cloudwatchEvent" | "cloudwatchLog" | "iot" => {
                template.stack.calls.push(name.to_owned());
            }
            _ => {}
        }
    }
}

/// The event source mapping of an `sqs` event, which is written as an ARN or an object.
fn mapping(template: &Template, function: &str, event: &Member) -> Option<Mapping> {
    const WINDOW: &str = "maximumBatchingWindow";
    let (answers, settings) = (template.context.answers, &event.node);
    let count = |name, default| Fact::count(settings.get(name), name, default, answers);
    let group = template.group(event, settings);
    Some(Mapping {
        name: function.to_owned(),
        queue: reference(settings.get("arn").or(Some(settings)))?,
        function: function.to_owned(),
        batch: count("batchSize", Some(BATCH)),
        window: Fact::seconds(settings.get(WINDOW), WINDOW, Some(0), answers),
        partial: aws::partial(settings.get("functionResponseType"), answers),
        max_concurrency: count("maximumConcurrency", None),
        has_filter: settings.get("filterPatterns").is_some(),
        scaling: Some(group.clone()),
        group: Some(group),
    })
}

/// Applies the properties that the `resources` section sets on the generated functions.
pub(super) fn extend(template: &mut Template, resources: &Node) {
    let mut functions = std::mem::take(&mut template.stack.functions);
    for function in &mut functions {
        let id = logical_id(&function.name);
        for extension in ["Resources", "extensions"].iter().filter_map(|it| resources.at(&[it, &id])) {
            template.find_dlqs(extension, false);
            let properties = template.properties(extension);
            template.note_inputs(&function.name, &properties);
            function.keeps_failures |= properties.get("DeadLetterConfig").is_some();
            if let timeout @ Some(_) = properties.get("Timeout") {
                function.timeout = Fact::seconds(timeout, "Timeout", None, template.context.answers);
            }
        }
    }
    template.stack.functions = functions;
}

//! Tells a declaration of a queue from a mention of one, in a file that no reader takes.

use crate::Input;
use crate::input::relevance::{FileType, names_queue_system, searchable_text};

const QUEUE: &str = "AWS::SQS::Queue";
const QUOTES: [char; 3] = ['"', '\'', '`'];

/// What can surround a key or a value. A backslash escapes the quotes of a document inside a string.
fn is_padding(sign: char) -> bool {
    sign.is_whitespace() || QUOTES.contains(&sign) || sign == '\\'
}

fn is_in_name(sign: char) -> bool {
    sign.is_alphanumeric() || "_-.:".contains(sign)
}

/// The text after each place where `key` is set to a value that starts with `value`.
fn values<'a>(text: &'a str, key: &'a str, value: &'a str) -> impl Iterator<Item = &'a str> {
    text.match_indices(value).filter_map(move |(at, _)| {
        let before = text[..at].trim_end_matches(is_padding);
        let before = before.strip_suffix([':', '=']).unwrap_or(before).trim_end_matches(is_padding);
        let before = before.strip_suffix(key)?;
        (!before.ends_with(is_in_name) || before.ends_with("\\n")).then(|| &text[at + value.len()..])
    })
}

/// Whether a key that starts with `prefix` has a value.
fn has_key(text: &str, prefix: &str) -> bool {
    text.split(prefix).skip(1).any(|rest| {
        let rest = rest.trim_start_matches(|it: char| is_in_name(it) && it != ':');
        rest.trim_start_matches(is_padding).starts_with([':', '='])
    })
}

/// Whether source code creates a queue with Pulumi, troposphere or the CDK for Terraform, or has a CloudFormation queue as a
/// literal, as `serverless.ts` can.
pub(crate) fn has_queue_resource(text: &str) -> bool {
    let has = |words: &[&str]| words.iter().any(|it| text.contains(it));
    let is_created = has(&[
        "@pulumi/aws",
        "pulumi_aws",
        "pulumi-aws",
        "troposphere",
        "@cdktf/provider-aws",
        "cdktf_cdktf_provider_aws",
    ]) && has(&["sqs.Queue(", "sqs.NewQueue(", "SqsQueue(", "troposphere.sqs import"]);
    is_created || values(text, "Type", QUEUE).any(|rest| rest.starts_with(QUOTES))
}

/// Whether a document has something besides queues that the rules read: a function, a trigger or a RabbitMQ policy.
pub(crate) fn declares_consumer(text: &str) -> bool {
    values(text, "Type", "AWS::").next().is_some()
        || has_key(text, "apply-to")
        || text.lines().any(|it| it.starts_with("functions:"))
}

/// Whether JSON, YAML, properties or HCL sets one of the keys that declare a queue. It may be in a string of another document.
fn document_declares_queue(text: &str) -> bool {
    // `AWS::SQS::QueuePolicy` is no queue.
    let sets = |key, value| {
        values(text, key, value).any(|rest| !rest.starts_with(|it: char| it.is_alphabetic() || it == '_'))
    };
    let has_keys = |keys: &[&str]| keys.iter().all(|it| has_key(text, it));
    let has_all = |words: &[&str]| words.iter().all(|it| text.contains(it));
    let is_declaration = |line: &str| {
        // `- sqs:SendMessage` is a permission.
        line.split_once("- sqs:")
            .is_some_and(|(_, rest)| rest.is_empty() || rest.starts_with(char::is_whitespace))
            || line.starts_with(":queues:")
            || (line.starts_with("source") && line.contains("modules/sqs"))
    };
    let is_terraform =
        |kind| sets("resource", kind) || sets("type", kind) || text.split(kind).skip(1).any(starts_map);
    [QUEUE, "AWS::Lambda::EventSourceMapping"].into_iter().any(|it| sets("Type", it))
        || (sets("type", QUEUE) && has_key(text, "Resources"))
        || ["aws_sqs_queue", "aws_lambda_event_source_mapping"].into_iter().any(is_terraform)
        || text.lines().any(is_declaration)
        || ["connector.class", "spring.kafka.consumer"].iter().any(|it| has_key(text, it))
        || has_keys(&["\"queues", "\"vhost"])
        || ["\"rabbit_version", "\"rabbitmq_version"].iter().any(|version| {
            ["\"queues", "\"policies", "\"vhosts", "\"users"].iter().any(|list| has_keys(&[version, list]))
        })
        || has_keys(&["\"QueueArn", "\"VisibilityTimeout"])
        || (sets("Type", "AWS::Serverless::Function") && sets("Type", "SQS"))
        || has_all(&["serverless-lift", "type: queue"])
        || has_all(&["rabbitmq.com/v", "kind: Queue"])
        || has_all(&["kind: KafkaConnector", "class:"])
        || has_all(&["spring:", "kafka:", "consumer:"])
}

/// Whether a key is followed by a map, as a resource's type is in Terraform's JSON.
fn starts_map(rest: &str) -> bool {
    rest.trim_start_matches(is_padding).strip_prefix(':').is_some_and(|it| it.trim_start().starts_with('{'))
}

/// Whether keywords show that an unparsed file declares a queue, a consumer or a job. Merely mentioning one is not enough.
pub(crate) fn declares_queue(input: &Input) -> bool {
    let decoded = searchable_text(input);
    let code =
        decoded.lines().map(str::trim_start).filter(|it| !it.starts_with('#') && !it.starts_with("//"));
    let code = code.collect::<Vec<_>>().join("\n");
    let text = code.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|it| text.contains(it));
    match FileType::of(input.name) {
        Some(FileType::Terraform) => {
            has(&["aws_sqs_queue\"", "aws_sqs_queue ", "aws_lambda_event_source_mapping", "modules/sqs"])
        }
        Some(FileType::Document | FileType::Properties) => document_declares_queue(&code),
        Some(FileType::Python) => {
            has(&["celery(", "shared_task", "celery_broker_url", "acks_late"])
                || (has(&["celery"]) && has(&[".task"]))
        }
        Some(FileType::JavaScript) => {
            names_queue_system(input)
                && has(&["queue(", "queue<", "worker(", "worker<", "bull(", "@processor("])
        }
        Some(FileType::Ruby) => has(&["sidekiq::job", "sidekiq::worker", "sidekiq_options"]),
        Some(FileType::Jvm) => has(&["@kafkalistener", "@retryabletopic", "defaulterrorhandler("]),
        Some(FileType::OtherCode) | None => false,
    }
}

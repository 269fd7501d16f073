//! Reads the output of `aws sqs get-queue-attributes`: one result, a list, or an object keyed by queue.

use super::{Context, Reader, Scope, cloudformation};
use crate::input::source::SourceFile;
use crate::model::QueueModel;
use crate::model::fact::{Answers, Fact};
use crate::readers::aws::{Queue, Redrive, Stack};
use crate::tree::Node;

pub(super) static READER: Reader = Reader { system: "attributes", scope: Scope::File(read) };

pub(super) fn is_document(root: &Node) -> bool {
    !results(root).is_empty()
}

/// Each `get-queue-attributes` result in a document, with the key that it is listed under, if any.
fn results(root: &Node) -> Vec<(Option<&str>, &Node)> {
    // Schemas and API requests use some of the same names.
    let is_result = |node: &Node| {
        let attributes = node.get("Attributes").unwrap_or(node);
        let has = |name| attributes.get(name).is_some_and(|it| it.interpolated().is_some());
        let has_setting =
            ["VisibilityTimeout", "MessageRetentionPeriod", "RedrivePolicy"].into_iter().any(has);
        if node.get("Attributes").is_some() {
            has_setting || has("QueueArn")
        } else {
            has_setting && (has("QueueArn") || has("MessageRetentionPeriod"))
        }
    };
    if is_result(root) {
        return vec![(None, root)];
    }
    // A template's parameters are often named after queue attributes, so they must not be mistaken for a queue.
    let has_only_queues = root.members().iter().all(|it| is_result(&it.node));
    let keyed = root.members().iter().filter(|it| {
        ["Attributes", "QueueArn", "QueueUrl"].iter().any(|name| it.node.get(name).is_some())
            || (has_only_queues && !it.name.eq_ignore_ascii_case("parameters"))
    });
    let keyed = keyed.map(|it| (Some(it.name.as_str()), &it.node));
    let wrapped = root.members().iter().flat_map(|it| it.node.items());
    let listed = root.items().iter().chain(wrapped).map(|it| (None, it));
    keyed.chain(listed).filter(|(_, it)| is_result(it)).collect()
}

fn read(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    // The results belong together: one queue may be the DLQ of another.
    let documents = context.sources.documents(file);
    let queues =
        documents.roots.iter().flat_map(results).filter_map(|(key, it)| queue(key, it, context.answers));
    Stack { queues: queues.collect(), ..Stack::default() }.models(context)
}

fn queue(key: Option<&str>, result: &Node, answers: &Answers) -> Option<Queue> {
    let attributes = result.get("Attributes").unwrap_or(result);
    let arn = attributes.get("QueueArn").and_then(Node::text);
    let url = result.get("QueueUrl").and_then(Node::text).or(key.filter(|it| it.contains("://")));
    let name = arn.or(url).or(key)?.rsplit([':', '/']).next()?;
    let mut queue = cloudformation::queue(name.to_owned(), attributes.span, attributes, answers);
    // A result that lacks one of these was limited by `--attribute-names`.
    for (fact, name) in
        [(&mut queue.visibility, "VisibilityTimeout"), (&mut queue.retention, "MessageRetentionPeriod")]
    {
        if attributes.get(name).is_none() {
            *fact = answers
                .value(name)
                .map_or_else(|| Fact::Unknown(name.to_owned()), |it| Fact::default(it * 1000));
            if queue.redrive == Redrive::None {
                queue.redrive = Redrive::Unknown("RedrivePolicy".to_owned());
            }
        }
    }
    if queue.fifo.is_default() && name.ends_with(".fifo") {
        queue.fifo = Fact::default(1);
    }
    queue.own_name = Some(name.to_owned());
    queue.url = Some(url.map(str::to_owned).or_else(|| url_of(arn?)).unwrap_or_else(|| "URL".to_owned()));
    Some(queue)
}

fn url_of(arn: &str) -> Option<String> {
    let [_, partition, _, region, account, name] = arn.split(':').collect::<Vec<_>>()[..] else {
        return None;
    };
    let suffix = if partition == "aws-cn" { ".cn" } else { "" };
    Some(format!("https://sqs.{region}.amazonaws.com{suffix}/{account}/{name}"))
}

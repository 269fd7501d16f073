//! Finds the keys of a RabbitMQ queue and of its policy that nearly spell a setting, and so do not set it.

use super::rabbitmq_broker::Queue;
use crate::model::QueueModel;
use crate::readers::spelling::{Spelling, misspelled, resembles, spellings};
use crate::rules::ignored_setting::Cause;
use crate::tree::Node;

const ARGUMENTS: &[Spelling] = spellings![
    "x-dead-letter-exchange",
    "x-dead-letter-routing-key",
    "x-dead-letter-strategy",
    "x-delivery-limit",
    "x-consumer-timeout",
    "x-message-ttl",
    "x-expires",
    "x-max-length",
    "x-max-length-bytes",
    "x-overflow",
    "x-queue-type",
];

pub(super) const POLICY_KEYS: &[Spelling] = spellings![
    "dead-letter-exchange",
    "dead-letter-routing-key",
    "dead-letter-strategy",
    "delivery-limit",
    "consumer-timeout",
    "message-ttl",
    "expires",
    "max-length",
    "max-length-bytes",
    "overflow",
];

const FIELDS: &[Spelling] = spellings!["arguments"];

/// Reports each such key. Call it last, because it withholds the model's fixes.
pub(super) fn report(queue: &Queue, model: &mut QueueModel) {
    let definition = queue.policy.and_then(|it| it.get("definition"));
    for (map, settings) in
        [(Some(queue.node), FIELDS), (queue.node.get("arguments"), ARGUMENTS), (definition, POLICY_KEYS)]
    {
        for member in map.map_or(&[][..], Node::members) {
            let (name, cause) = match misspelled(&member.name, settings) {
                Some((name, message)) => (name, Cause::Misspelled(message)),
                None if settings == FIELDS && ARGUMENTS.iter().any(|it| it.0 == member.name) => {
                    (member.name.as_str(), Cause::QueueArgument)
                }
                None => continue,
            };
            // A queue's stray key is harmless if its value is in effect anyway. A policy with one is rejected.
            let is_same =
                |it: &Node| (it.text(), it.thousandths()) == (member.node.text(), member.node.thousandths());
            if settings == POLICY_KEYS || !queue.setting(name.trim_start_matches("x-")).is_some_and(is_same) {
                model.ignore_key(cause, member.node.span);
            }
        }
    }
}

/// For a source queue without a dead-letter exchange: reports an argument that was invented for one, such as `x-dlq`.
pub(super) fn report_invented_route(queue: &Queue, model: &mut QueueModel) {
    for member in queue.node.get("arguments").map_or(&[][..], Node::members) {
        let name = member.name.to_ascii_lowercase().replace(['_', '-', '.'], "");
        let is_route =
            ["dlx", "dlq", "deadletter"].iter().any(|it| name.trim_start_matches('x').starts_with(it));
        if is_route && !ARGUMENTS.iter().any(|it| resembles(&member.name, it.0)) {
            model.ignore_key(Cause::DeadLetterRoute, member.node.span);
        }
    }
}

//! Makes a RabbitMQ queue undecidable if an operator policy matches it or its DLQ. The policy's limits are not evaluated.

use super::rabbitmq_broker::{Queue, field, list, priority, vhost};
use super::rabbitmq_index::Policies;
use crate::model::{Ask, QueueModel};
use crate::rules::overflow_deletes;
use crate::tree::Node;
use crate::{AnswerKind, Answers, RegexEngine};

/// The operator policies of an export, in the form of ordinary ones. An export lists them as runtime parameters.
pub(super) fn read(root: &Node) -> Vec<Node> {
    let mut policies = Vec::new();
    for parameter in list(root, "parameters").iter().filter(|it| field(it, "component") == "operator_policy")
    {
        let mut policy = parameter.clone();
        for member in parameter.get("value").map_or(&[][..], Node::members) {
            policy.inherit(member.clone());
        }
        policies.push(policy);
    }
    policies
}

/// For each queue, the operator policy with the highest priority that may match it.
pub(super) fn select<'a>(
    policies: &'a [Node],
    queues: &[Queue],
    regex: RegexEngine,
) -> Vec<Option<&'a Node>> {
    let policies = Policies::new(policies, regex);
    let select_for = |queue: &Queue| {
        let matching = policies.candidates(queue.vhost, queue.name).filter(|(policy, pattern)| {
            queue.kind.is_target_of(policy) && pattern.matches(queue.name) != Some(false)
        });
        matching.map(|(policy, _)| *policy).max_by_key(|it| priority(it))
    };
    queues.iter().map(select_for).collect()
}

/// Asks whether the queue's messages are safe from the policy, or applies the answer.
pub(super) fn review(model: &mut QueueModel, policy: &Node, answers: &Answers) {
    let id = match vhost(policy) {
        "/" => format!("operator_policy:{}", field(policy, "name")),
        host => format!("operator_policy:{host}/{}", field(policy, "name")),
    };
    let span = policy.get("name").unwrap_or(policy).span;
    match answers.truth(&id) {
        Some(false) => {
            model.behavior.overflow_deletes = true;
            model.point(&overflow_deletes::RULE, span);
        }
        None if model.asks.iter().all(|it| it.id != id) => {
            let ask = Ask::new(&id, AnswerKind::Truth, Vec::new()).missing(&id);
            model.asks.push(Ask { span: Some(span), ..ask });
        }
        _ => {}
    }
}

//! Tracks the resources that depend on a deployment input (a parameter, variable or stage), so that their settings can vary.

use super::Stack;
use crate::Caveat;
use crate::model::QueueModel;
use std::collections::BTreeMap;

/// The most deployment inputs of one kind that are reported per resource. The limit keeps the work linear.
pub(crate) const MAX_INPUTS: usize = 16;

/// Whether a caveat about an input is not among the `known` ones, and there is room for another of its kind.
pub(crate) fn is_new_input<'a>(known: impl Iterator<Item = &'a Caveat>, caveat: &Caveat) -> bool {
    let mut same_kind = known.filter(|it| it.id == caveat.id).enumerate();
    same_kind.all(|(index, it)| index + 1 < MAX_INPUTS && it.subject != caveat.subject)
}

/// Whether a resource's property, in any format's spelling, is one that the rules depend on.
pub(crate) fn is_setting(name: &str) -> bool {
    const PARTS: [&str; 16] = [
        "timeout",
        "retention",
        "delayseconds",
        "fifo",
        "redrive",
        "concurren",
        "batch",
        "responsetype",
        "scalingconfig",
        "deadletter",
        "dlq",
        "retr",
        "destination",
        "onerror",
        "eventinvokeconfig",
        "eventsourcemapping",
    ];
    let name = name.to_ascii_lowercase().replace('_', "");
    matches!(name.as_str(), "enabled" | "create" | "delay")
        || (PARTS.iter().any(|it| name.contains(it)) && !name.ends_with("name") && !name.ends_with("tags"))
}

/// The resources whose settings or instances can differ between deployments, with the values that were assumed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inputs(BTreeMap<String, Vec<Caveat>>);

impl Inputs {
    /// The placeholder name of a consumer that exists only with other deployment inputs, so that its queue is unknown.
    pub(crate) const ANY_CONSUMER: &'static str = "";

    /// Marks a resource as varying between deployments. `assumed` has the input values that were assumed, and may be empty.
    pub(crate) fn add(&mut self, resource: &str, assumed: impl IntoIterator<Item = Caveat>) {
        let all = self.0.entry(resource.to_owned()).or_default();
        for caveat in assumed {
            if is_new_input(all.iter(), &caveat) {
                all.push(caveat);
            }
        }
    }

    pub(super) fn has(&self, resource: &str) -> bool {
        self.0.contains_key(resource)
    }
}

impl Stack {
    /// Adds the caveats of the model's queue, DLQ, consumer and function, and records whether the queue or DLQ can vary.
    pub(super) fn state_inputs(&self, model: &mut QueueModel, function: Option<&str>) {
        let queues = [Some(model.queue.as_str()), model.dlq.as_deref()];
        let names =
            queues.into_iter().chain([model.consumer.as_deref(), function, Some(Inputs::ANY_CONSUMER)]);
        model.caveats.extend(names.filter_map(|it| self.inputs.0.get(it?)).flatten().cloned());
        model.aws.queue_varies = queues.into_iter().flatten().any(|it| self.inputs.has(it));
    }
}

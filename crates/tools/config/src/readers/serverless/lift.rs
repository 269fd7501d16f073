//! Expands the `queue` construct of the Lift plugin into its queue, DLQ and worker.

use super::functions;
use crate::fixes::edit::Group;
use crate::model::fact::Fact;
use crate::readers::aws::{Mapping, Redrive};
use crate::readers::cloudformation::{Template, property, queue};
use crate::tree::{Member, Node};

/// The retention of a Lift DLQ: 14 days, in milliseconds.
const DLQ_RETENTION: i64 = 1_209_600_000;

pub(super) fn add(template: &mut Template, construct: &Member, functions: &Node, provider: &Node) {
    let (answers, name, settings) = (template.context.answers, &construct.name, &construct.node);
    let is_queue = settings.get("type").and_then(Node::text) == Some("queue");
    let Some(worker) = settings.members().iter().find(|it| is_queue && it.name == "worker") else { return };
    let function = worker.node.text().map_or_else(|| format!("{name}Worker"), str::to_owned);
    let definition = functions.get(&function).unwrap_or_else(|| {
        functions::add(template, &function, worker, provider);
        &worker.node
    });
    let group = Group { members: Vec::new(), ..template.group(construct, settings) };
    let [mut source, mut dlq] =
        [("queue", name.clone()), ("dlq", format!("{name}-dlq"))].map(|(key, name)| {
            let overrides = template.properties(settings.at(&["extensions", key]).unwrap_or(settings));
            template.note_inputs(&name, &overrides);
            queue(name, group.whole, &overrides, answers)
        });
    template.note_inputs(name, settings);
    let count = |name, default| Fact::count(settings.get(name), name, default, answers);
    let seconds = |name| Fact::seconds(settings.get(name), name, Some(0), answers);
    let window = seconds("maxBatchingWindow");
    // Lift does not consider the provider's timeout here, although the function inherits it.
    let timeout =
        Fact::seconds(property(definition, "timeout").as_ref(), "timeout", Some(functions::TIMEOUT), answers);
    let visibility = match (timeout.known(), window.known()) {
        (Some(timeout), Some(window)) => Fact::default(timeout.saturating_mul(6).saturating_add(window)),
        (None, _) => timeout,
        (_, None) => window.clone(),
    };
    let fifo = Fact::truth(settings.get("fifo"), "fifo", Some(false), answers);
    for (setting, value) in [
        (&mut source.visibility, visibility),
        (&mut source.delay, seconds("delay")),
        (&mut source.fifo, fifo.clone()),
        (&mut dlq.fifo, fifo),
        (&mut dlq.retention, Fact::default(DLQ_RETENTION)),
    ] {
        if setting.is_default() {
            *setting = value;
        }
    }
    if source.redrive == Redrive::None {
        let place = settings.get("maxRetries").map(|it| it.span);
        source.redrive =
            Redrive::To { dlq: dlq.name.clone(), tries: count("maxRetries", Some(3)), place, rejected: None };
    }
    // Lift merges an extension into its own policy.
    source.redrive.assume_valid();
    template.stack.queues.extend([source, dlq]);
    template.stack.mappings.push(Mapping {
        name: function.clone(),
        queue: name.clone(),
        function,
        batch: count("batchSize", Some(1)),
        window,
        partial: Fact::default(1),
        max_concurrency: count("maxConcurrency", None),
        has_filter: false,
        group: Some(group),
        scaling: None,
    });
}

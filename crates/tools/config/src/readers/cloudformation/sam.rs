//! Expands a SAM function: its `Globals`, and the resources that its events generate.

use super::resources::type_of;
use super::{Template, members, queue, reference};
use crate::fixes::edit::Group;
use crate::readers::aws::{Declaration, Sender};
use crate::tree::{Member, Node};

impl Template<'_> {
    pub(super) fn add_sam_function(&mut self, resource: &Member, mut properties: Node, group: Group) {
        let ignored = resource.node.get("IgnoreGlobals");
        let is_ignored = |name: &str| {
            ignored.is_some_and(|it| {
                it.text() == Some("*") || it.items().iter().any(|it| it.text() == Some(name))
            })
        };
        for global in members(self.root.at(&["Globals", "Function"])) {
            if global.name != "Environment" && !is_ignored(&global.name) {
                properties.inherit(Member {
                    name: global.name.clone(),
                    at: global.at,
                    node: self.resolve(&global.node),
                });
            }
        }
        self.add_function(resource.name.clone(), Declaration::Sam, &properties, group);
        for event in members(properties.get("Events")) {
            self.add_sam_event(&resource.name, event);
        }
    }

    fn add_sam_event(&mut self, function: &str, event: &Member) {
        let (name, function) = (format!("{function}.{}", event.name), function.to_owned());
        let properties = self.properties(&event.node);
        let subscription = properties.get("SqsSubscription").filter(|it| it.truth() != Some(false));
        match (type_of(&event.node), subscription) {
            ("SQS", _) => {
                if let Some(queue) = reference(properties.get("Queue")) {
                    self.add_mapping([name, queue, function], &properties, self.properties_group(event));
                }
            }
            ("SNS", Some(subscription)) => {
                // A subscription accepts almost none of a mapping's properties, so it gets no fixes.
                let group = Group { members: Vec::new(), ..self.properties_group(event) };
                let queue = reference(subscription.get("QueueArn")).unwrap_or_else(|| {
                    let generated = format!("{name} (made by SAM)");
                    self.stack.queues.push(queue(
                        generated.clone(),
                        group.whole,
                        subscription,
                        self.context.answers,
                    ));
                    generated
                });
                self.stack.deliveries.push((queue.clone(), Sender::Sns));
                self.add_mapping([name, queue, function], subscription, group);
            }
            ("Schedule" | "ScheduleV2", _) => self.stack.schedules.push(function),
            ("S3", _) => self.stack.uploads.push(function),
            ("SNS" | "CloudWatchEvent" | "EventBridgeRule" | "CloudWatchLogs" | "IoTRule", _) => {
                self.stack.calls.push(function);
            }
            _ => {}
        }
    }
}

//! Edits to RabbitMQ definitions. They prefer policies, because an existing queue's arguments cannot be changed.

use super::rabbitmq_broker::{Broker, DELIVERY_LIMIT, Queue, QueueType, field, priority};
use crate::fixes::edit::{Edit, Group, Patch, Remedy, Syntax, indent};
use crate::fixes::risk;
use crate::tree::{Node, Value};

/// A key and its value as JSON.
type Setting<'a> = (&'a str, &'a str);

const REJECT_PUBLISH: Setting = ("overflow", "\"reject-publish\"");

const DLQ_WORDS: [&str; 6] = ["dlq", "DLQ", "dead", "deadletter", "dead-letter", "dead_letter"];

pub(super) struct Fixes<'a> {
    pub(super) broker: &'a Broker<'a>,
    pub(super) text: &'a str,
    pub(super) syntax: Syntax,
}

impl Fixes<'_> {
    pub(super) fn for_source(&self, queue: &Queue) -> Vec<Patch> {
        let has_dlx = queue.setting("dead-letter-exchange").is_some();
        let mut patches = vec![self.reject_publish(queue)];
        if !has_dlx {
            patches.push(self.add_dlq(Remedy::KeepFailures, queue, &[]));
        }
        if queue.kind == QueueType::Quorum && !self.broker.delivery_limit(queue).is_set() {
            let limit = DELIVERY_LIMIT.to_string();
            let settings = [("delivery-limit", limit.as_str())];
            // A limit without a DLQ would delete messages.
            patches.push(if has_dlx {
                self.set_by_policy(queue, &settings, None)
                    .and_then(|it| Patch::of(Remedy::LimitDeliveries, it, None))
            } else {
                self.add_dlq(Remedy::LimitDeliveries, queue, &settings)
            });
        }
        patches.into_iter().flatten().collect()
    }

    pub(super) fn reject_publish(&self, queue: &Queue) -> Option<Patch> {
        queue.setting("dead-letter-strategy").filter(|_| queue.kind == QueueType::Quorum)?;
        // Every queue that gets the strategy from a policy needs the same change.
        let edits =
            if queue.policy_value("dead-letter-strategy").and_then(Node::text) == Some("at-least-once") {
                vec![self.set(queue.policy?.get("definition")?, REJECT_PUBLISH)?]
            } else {
                self.set_by_policy(queue, &[REJECT_PUBLISH], None)?
            };
        Patch::of(Remedy::RejectPublish, edits, None)
    }

    pub(super) fn remove_delivery_limit(&self, dlq: &Queue) -> Option<Patch> {
        // Not every 4.x release accepts -1 in a policy.
        let mut edits = vec![match dlq.node.get("arguments") {
            Some(arguments) => self.set(arguments, ("x-delivery-limit", "-1"))?,
            None => self.set(dlq.node, ("arguments", "{ \"x-delivery-limit\": -1 }"))?,
        }];
        if dlq.policy_value("delivery-limit").is_some() {
            edits.extend(self.set_by_policy(dlq, &[("delivery-limit", "-1")], None)?);
        }
        Patch::of(Remedy::RemoveDlqDeliveryLimit, edits, None)
    }

    /// Raises a DLQ's TTL to `ttl` milliseconds. The lower of the argument and the policy applies, so both may need raising.
    pub(super) fn extend_ttl(&self, dlq: &Queue, ttl: i64) -> Option<Patch> {
        let is_shorter = |node: &&Node| node.thousandths().is_some_and(|it| it / 1000 < ttl);
        let argument = dlq.argument("message-ttl").filter(is_shorter);
        let mut edits = Vec::from_iter(argument.map(|it| Edit { at: it.span, text: ttl.to_string() }));
        if dlq.policy_value("message-ttl").as_ref().is_some_and(is_shorter) {
            edits.extend(self.set_by_policy(dlq, &[("message-ttl", &ttl.to_string())], None)?);
        }
        Patch::of(Remedy::ExtendDlqRetention, edits, Some(ttl))
    }

    /// A queue that is named as this one's DLQ, such as `orders-dlq` or `dead-letter.orders`.
    fn existing_dlq(&self, queue: &Queue) -> Option<String> {
        let stem = [".queue", "-queue", "_queue", ".q"].iter().find_map(|it| queue.name.strip_suffix(it));
        let spellings = [queue.name].into_iter().chain(stem).flat_map(|name| {
            let pairs = DLQ_WORDS.iter().flat_map(|word| ['.', '-', '_'].map(|separator| (word, separator)));
            pairs.flat_map(move |(word, it)| [format!("{name}{it}{word}"), format!("{word}{it}{name}")])
        });
        spellings.into_iter().find(|it| self.broker.find(queue.vhost, it).is_some())
    }

    /// Routes dead letters through the default exchange to the queue's existing DLQ, or else to a new `NAME.dlq`.
    fn add_dlq(&self, remedy: Remedy, queue: &Queue, others: &[Setting]) -> Option<Patch> {
        if queue.argument("dead-letter-routing-key").is_some() || self.syntax != Syntax::Json {
            return None;
        }
        let existing = self.existing_dlq(queue);
        let name = existing.clone().unwrap_or_else(|| format!("{}.dlq", queue.name));
        let key = quote(&name)?;
        let settings =
            [&[("dead-letter-exchange", "\"\""), ("dead-letter-routing-key", &key)], others].concat();
        if existing.is_some() {
            let edits = self.set_by_policy(queue, &settings, None)?;
            return Some(Patch::of(remedy, edits, None)?.risks(risk::EXISTING_DLQ));
        }
        let (kind, arguments) = match (queue.kind, self.broker.version) {
            (QueueType::Quorum, Some(400..)) => {
                (queue.kind, r#""x-queue-type": "quorum", "x-delivery-limit": -1"#)
            }
            (QueueType::Quorum, Some(_)) => (queue.kind, r#""x-queue-type": "quorum""#),
            _ => (QueueType::Classic, r#""x-queue-type": "classic""#),
        };
        // A policy of its own keeps the DLQ from inheriting a TTL or a limit.
        let own_policy = match self.broker.select_policy(queue.vhost, &name, kind) {
            (_, questions) if !questions.is_empty() => return None,
            (None, _) => None,
            (inherited, _) => Some(self.new_policy(queue, &name, inherited, &[REJECT_PUBLISH])?),
        };
        let mut edits = self.set_by_policy(queue, &settings, own_policy)?;
        let vhost = self.vhost_member(queue)?;
        let dlq = format!(
            r#"{{ "name": {key}, {vhost}"durable": true, "auto_delete": false, "arguments": {{ {arguments} }} }}"#
        );
        edits.push(self.insert_after(queue.node, &[dlq]));
        Some(Patch::of(remedy, edits, None)?.risks(risk::CREATES_DLQ))
    }

    /// Applies settings to this queue only. Policies do not merge, so a shared one is copied into one with a higher priority.
    fn set_by_policy(
        &self,
        queue: &Queue,
        settings: &[Setting],
        extra_policy: Option<String>,
    ) -> Option<Vec<Edit>> {
        if !queue.questions.is_empty() {
            return None;
        }
        let definition =
            queue.policy.and_then(|it| it.get("definition")).filter(|it| !it.members().is_empty());
        let is_own = queue.policy.is_some_and(|it| field(it, "pattern") == exact_pattern(queue.name));
        let (mut edits, mut added) = (Vec::new(), Vec::from_iter(extra_policy));
        if let Some(definition) = definition.filter(|_| is_own) {
            edits = settings.iter().map(|it| self.set(definition, *it)).collect::<Option<_>>()?;
        } else {
            let mut merged = Vec::new();
            for member in definition.into_iter().flat_map(Node::members) {
                if settings.iter().all(|(key, _)| *key != member.name) {
                    merged.push((member.name.as_str(), self.source(&member.node)?));
                }
            }
            merged.extend(settings);
            added.insert(0, self.new_policy(queue, queue.name, queue.policy, &merged)?);
        }
        if !added.is_empty() {
            edits.push(self.add_policies(&added)?);
        }
        Some(edits)
    }

    fn new_policy(
        &self,
        sibling: &Queue,
        queue: &str,
        replaced: Option<&Node>,
        settings: &[Setting],
    ) -> Option<String> {
        let mut name = format!("{queue}-dead-lettering");
        while self.broker.policies.has_name(&name) {
            name.push_str("-2");
        }
        let members: Option<Vec<_>> =
            settings.iter().map(|(key, value)| Some(format!("{}: {value}", quote(key)?))).collect();
        Some(format!(
            r#"{{ {}"name": {}, "pattern": {}, "apply-to": "queues", "priority": {}, "definition": {{ {} }} }}"#,
            self.vhost_member(sibling)?,
            quote(&name)?,
            quote(&exact_pattern(queue))?,
            replaced.map_or(0, |it| priority(it) + 1),
            members?.join(", "),
        ))
    }

    fn add_policies(&self, policies: &[String]) -> Option<Edit> {
        let root = self.broker.root;
        root.get("queues").filter(|_| self.syntax == Syntax::Json)?;
        match root.get("policies").map(|it| &it.value) {
            Some(Value::List(items)) if !items.is_empty() => Some(self.insert_after(items.last()?, policies)),
            Some(Value::List(_)) | None => {
                self.set(root, ("policies", &format!("[{}]", policies.join(", "))))
            }
            Some(_) => None,
        }
    }

    /// The `"vhost": …, ` member for a new entry. It is empty if the queue has none, as in the export of a single virtual host.
    fn vhost_member(&self, queue: &Queue) -> Option<String> {
        queue
            .node
            .get("vhost")
            .map_or(Some(String::new()), |it| Some(format!("\"vhost\": {}, ", self.source(it)?)))
    }

    fn source(&self, node: &Node) -> Option<&str> {
        self.text.get(node.span.from..node.span.to)
    }

    fn set(&self, map: &Node, (key, value): Setting) -> Option<Edit> {
        if map.is_map() && map.members().is_empty() && self.syntax == Syntax::Json {
            return Some(Edit { at: map.span, text: format!("{{ \"{key}\": {value} }}") });
        }
        Group::of(map, self.syntax, map.span).set(self.text, key, value)
    }

    fn insert_after(&self, item: &Node, new: &[String]) -> Edit {
        let separator = indent(self.text, item.span.from).map_or(", ".to_owned(), |it| format!(",\n{it}"));
        Edit::insert(item.span.file, item.span.to, format!("{separator}{}", new.join(&separator)))
    }
}

fn exact_pattern(name: &str) -> String {
    format!("^{}$", regex_lite::escape(name).replace("\\-", "-"))
}

/// Quotes a text as a JSON string; `None` if it has a control character, or a `{` that may start a placeholder.
fn quote(text: &str) -> Option<String> {
    (!text.contains(|it: char| it.is_control() || it == '{'))
        .then(|| format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")))
}

//! Interprets RabbitMQ definitions as the broker does: each queue's policy and effective settings, and its dead-letter route.

use super::rabbitmq_index::{Bindings, Policies};
use crate::collect::CollectTree as _;
use crate::model::fact::{Answers, Fact};
use crate::readers::pattern::{RegexEngine, routes};
use crate::tree::Node;
use std::collections::{BTreeMap, BTreeSet};

/// The default delivery limit of a quorum queue since 4.0.
pub(super) const DELIVERY_LIMIT: i64 = 20;

/// A virtual host and a name in it.
type Key<'a> = (&'a str, &'a str);

pub(super) struct Broker<'a> {
    pub(super) root: &'a Node,
    pub(super) answers: &'a Answers,
    /// The broker version as `major * 100 + minor`: 4.1.4 is 401.
    pub(super) version: Option<i64>,
    pub(super) queues: Vec<Queue<'a>>,
    pub(super) policies: Policies<'a>,
    vhosts: BTreeMap<&'a str, &'a Node>,
    /// Indexes into `queues`.
    by_name: BTreeMap<Key<'a>, usize>,
    exchanges: BTreeMap<Key<'a>, &'a Node>,
    outgoing: BTreeMap<Key<'a>, Bindings<'a>>,
    incoming: BTreeMap<Key<'a>, Vec<&'a Node>>,
}

pub(super) struct Queue<'a> {
    pub(super) node: &'a Node,
    pub(super) name: &'a str,
    pub(super) vhost: &'a str,
    pub(super) kind: QueueType,
    /// The matching policy with the highest priority. No other applies.
    pub(super) policy: Option<&'a Node>,
    /// A question ID for each policy that would take precedence if its unsupported pattern matched.
    pub(super) questions: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QueueType {
    Classic,
    Quorum,
    Stream,
    Unknown,
}

impl QueueType {
    /// The value of a policy key that this queue type does not support, if any. The broker then ignores the whole policy.
    fn unsupported(self, policy: &Node) -> Option<&Node> {
        let keys: &[&str] = match self {
            Self::Classic => &[
                "delivery-limit",
                "dead-letter-strategy",
                "max-in-memory-length",
                "max-in-memory-bytes",
                "max-age",
            ],
            Self::Quorum => {
                &["ha-mode", "ha-sync-mode", "queue-mode", "queue-master-locator", "max-priority", "max-age"]
            }
            Self::Stream | Self::Unknown => &[],
        };
        keys.iter().find_map(|key| policy.get("definition")?.get(key))
    }

    pub(super) fn is_target_of(self, policy: &Node) -> bool {
        match field(policy, "apply-to") {
            "" | "all" | "queues" => true,
            "classic_queues" => self == Self::Classic,
            "quorum_queues" => self == Self::Quorum,
            "streams" => self == Self::Stream,
            _ => false,
        }
    }
}

/// Where a queue's dead letters go, as indexes into [`Broker::queues`].
#[derive(Default)]
pub(super) struct Route {
    pub(super) targets: Vec<usize>,
    /// Queues that receive a dead letter if its headers or routing key match.
    pub(super) candidates: Vec<usize>,
    /// Whether a part of the route is defined outside the file.
    pub(super) is_incomplete: bool,
}

impl Route {
    pub(super) fn reachable(&self) -> impl Iterator<Item = usize> {
        self.targets.iter().chain(&self.candidates).copied()
    }
}

pub(super) fn field<'a>(node: &'a Node, key: &str) -> &'a str {
    node.get(key).and_then(Node::text).unwrap_or_default()
}

pub(super) fn list<'a>(node: &'a Node, key: &str) -> &'a [Node] {
    node.get(key).map_or(&[], Node::items)
}

pub(super) fn vhost(node: &Node) -> &str {
    node.get("vhost").and_then(Node::text).unwrap_or("/")
}

pub(super) fn priority(policy: &Node) -> i64 {
    policy.get("priority").and_then(Node::thousandths).unwrap_or_default() / 1000
}

pub(super) fn is_placeholder(text: &str) -> bool {
    text.contains("${") || text.contains("{{")
}

/// The version as a number: 4.1.4 is 401.
fn version(node: &Node, answers: &Answers) -> Option<i64> {
    if let Some(answer) = answers.number("broker_version") {
        // An answer may give version 4.1 as either 41 or 401.
        return Some(if answer < 100 { answer / 10 * 100 + answer % 10 } else { answer });
    }
    let text = ["rabbitmq_version", "rabbit_version"].iter().find_map(|it| node.get(it)?.text())?;
    let mut parts = text.split('.').map(|it| it.parse::<i64>().ok());
    parts.next()??.checked_mul(100)?.checked_add(parts.next()??)
}

impl<'a> Queue<'a> {
    pub(super) fn argument(&self, key: &str) -> Option<&'a Node> {
        self.node.get("arguments")?.get(&format!("x-{key}"))
    }

    pub(super) fn policy_value(&self, key: &str) -> Option<&'a Node> {
        self.policy?.get("definition")?.get(key)
    }

    /// The value in effect. Whether the argument or the policy wins depends on the key.
    pub(super) fn setting(&self, key: &str) -> Option<&'a Node> {
        let (argument, policy) = (self.argument(key), self.policy_value(key));
        match key {
            "overflow" if self.kind == QueueType::Quorum => policy.or(argument),
            "delivery-limit" | "message-ttl" | "expires" | "max-length" | "max-length-bytes"
            | "consumer-timeout" => {
                // The lower value wins; a negative one means no limit. An unreadable one sorts first, making the result unknown.
                argument.into_iter().chain(policy).min_by_key(|it| it.thousandths().map(|it| (it < 0, it)))
            }
            _ => argument.or(policy),
        }
    }

    pub(super) fn text(&self, key: &str) -> Option<&'a str> {
        self.setting(key)?.text()
    }

    /// The length limit at which the queue drops its oldest messages, if it does not reject new ones instead.
    pub(super) fn drop_head_limit(&self) -> Option<&'a Node> {
        match self.text("overflow") {
            Some("reject-publish") => None,
            Some("reject-publish-dlx") if self.kind == QueueType::Classic => None,
            _ => self.setting("max-length").or_else(|| self.setting("max-length-bytes")),
        }
    }

    /// Whether the name contains one of these words, between separators or in camel case.
    pub(super) fn is_named(&self, words: &[&str]) -> bool {
        let is_same_word = |a: &u8, b: &u8| {
            a.is_ascii_alphabetic()
                && b.is_ascii_alphabetic()
                && (a.is_ascii_uppercase() || b.is_ascii_lowercase())
        };
        let mut parts = self.name.as_bytes().chunk_by(is_same_word);
        parts.any(|part| words.iter().any(|it| part.eq_ignore_ascii_case(it.as_bytes())))
    }
}

impl<'a> Broker<'a> {
    pub(super) fn new(
        root: &'a Node,
        queues: &'a [Node],
        policies: &'a [Node],
        answers: &'a Answers,
        regex: RegexEngine,
    ) -> Self {
        let key = |it| (vhost(it), field(it, "name"));
        let mut broker = Broker {
            root,
            answers,
            version: version(root, answers),
            queues: Vec::new(),
            policies: Policies::new(policies, regex),
            vhosts: list(root, "vhosts").iter().rev().map(|it| (field(it, "name"), it)).collect_tree(),
            by_name: queues.iter().map(key).zip(0..).collect_tree(),
            exchanges: list(root, "exchanges").iter().map(|it| (key(it), it)).collect_tree(),
            outgoing: BTreeMap::new(),
            incoming: BTreeMap::new(),
        };
        for binding in list(root, "bindings") {
            let end = |name| (vhost(binding), field(binding, name));
            broker.outgoing.entry(end("source")).or_default().push(binding);
            if field(binding, "destination_type") != "exchange" {
                broker.incoming.entry(end("destination")).or_default().push(binding);
            }
        }
        for node in queues {
            let ((vhost, name), kind) = (key(node), broker.queue_type(node));
            let (policy, questions) = broker.select_policy(vhost, name, kind);
            broker.queues.push(Queue { node, name, vhost, kind, policy, questions });
        }
        broker
    }

    pub(super) fn find(&self, vhost: &str, name: &str) -> Option<usize> {
        self.by_name.get(&(vhost, name)).copied()
    }

    fn queue_type(&self, queue: &Node) -> QueueType {
        let of_vhost = || {
            let own = self.vhosts.get(vhost(queue))?;
            own.get("default_queue_type").or_else(|| own.at(&["metadata", "default_queue_type"]))?.text()
        };
        let declared =
            queue.at(&["arguments", "x-queue-type"]).or_else(|| queue.get("type")).and_then(Node::text);
        match declared.or_else(of_vhost) {
            Some("quorum" | "rabbit_quorum_queue") => QueueType::Quorum,
            Some("stream" | "rabbit_stream_queue") => QueueType::Stream,
            // An export writes "undefined" if no type was chosen.
            None | Some("classic" | "rabbit_classic_queue" | "undefined" | "") => QueueType::Classic,
            Some(_) => QueueType::Unknown,
        }
    }

    /// Returns the highest-priority matching policy, and question IDs for the policies that could override it.
    /// A policy whose pattern cannot be evaluated applies only after the user confirms that it matches.
    pub(super) fn select_policy(
        &self,
        host: &str,
        name: &str,
        kind: QueueType,
    ) -> (Option<&'a Node>, Vec<String>) {
        let (mut matching, mut unknown) = (Vec::new(), Vec::new());
        for (policy, pattern) in self.policies.candidates(host, name) {
            if !kind.is_target_of(policy) || kind.unsupported(policy).is_some() {
                continue;
            }
            let id = || format!("policy:{}/{name}", field(policy, "name"));
            match pattern.matches(name).or_else(|| self.answers.truth(&id())) {
                Some(true) => matching.push(*policy),
                Some(false) => {}
                None => unknown.push((*policy, id())),
            }
        }
        let policy = matching.into_iter().max_by_key(|it| priority(it));
        unknown.retain(|(it, _)| Some(priority(it)) >= policy.map(priority));
        (policy, unknown.into_iter().map(|(_, id)| id).collect())
    }

    /// The setting that keeps a matching policy from giving the queue its dead-letter exchange.
    pub(super) fn disqualifying_setting(&self, queue: &Queue) -> Option<&'a Node> {
        self.policies.candidates(queue.vhost, queue.name).find_map(|(policy, pattern)| {
            policy.at(&["definition", "dead-letter-exchange"])?;
            queue
                .kind
                .unsupported(policy)
                .filter(|_| queue.kind.is_target_of(policy) && pattern.matches(queue.name) == Some(true))
        })
    }

    /// The queues bound to a dead-letter exchange that a policy names, if no queue in the file uses that exchange.
    pub(super) fn bound_to_policy_dlx(&self) -> impl Iterator<Item = usize> {
        let named = self
            .policies
            .nodes()
            .filter_map(|it| Some((vhost(it), it.at(&["definition", "dead-letter-exchange"])?.text()?)));
        let used: BTreeSet<_> = self
            .queues
            .iter()
            .filter_map(|it| Some((it.vhost, it.text("dead-letter-exchange")?)))
            .collect_tree();
        let bindings = named
            .filter(move |it| !used.contains(it))
            .filter_map(|it| self.outgoing.get(&it))
            .flat_map(|it| &it.all);
        bindings.filter_map(|it| self.find(vhost(it), field(it, "destination")))
    }

    /// The most redeliveries of a message; absent if there is no limit.
    pub(super) fn delivery_limit(&self, queue: &Queue) -> Fact {
        let node = queue.setting("delivery-limit");
        match queue.kind {
            QueueType::Classic | QueueType::Stream => Fact::Absent,
            QueueType::Unknown => Fact::Unknown("x-queue-type".to_owned()),
            QueueType::Quorum if node.is_none() && self.version.is_none() => {
                Fact::Unknown("version".to_owned())
            }
            QueueType::Quorum => {
                let default = (self.version >= Some(400)).then_some(DELIVERY_LIMIT);
                match Fact::count(node, "delivery-limit", default, self.answers) {
                    Fact::Known { value: ..0, .. } => Fact::Absent,
                    fact => fact,
                }
            }
        }
    }

    fn exchange_type(&self, vhost: &'a str, name: &'a str) -> Option<&'a str> {
        let Some(exchange) = self.exchanges.get(&(vhost, name)) else {
            return name
                .strip_prefix("amq.")
                .filter(|it| ["direct", "fanout", "topic", "headers", "match"].contains(it));
        };
        let kind = exchange.at(&["arguments", "x-delayed-type"]).or_else(|| exchange.get("type"));
        Some(kind.and_then(Node::text).unwrap_or("direct"))
    }

    /// The routing keys of a queue's dead letters; `None` if they cannot be listed.
    fn routing_keys(&self, queue: &Queue<'a>) -> Option<Vec<&'a str>> {
        if let Some(key) = queue.setting("dead-letter-routing-key") {
            return key.text().filter(|it| !is_placeholder(it)).map(|it| vec![it]);
        }
        // Without a binding, messages arrive through the default exchange.
        let Some(bindings) = self.incoming.get(&(queue.vhost, queue.name)) else {
            return Some(vec![queue.name]);
        };
        let key_of = |binding: &&'a Node| {
            let key = field(binding, "routing_key");
            let kind = self.exchange_type(queue.vhost, field(binding, "source"))?;
            (kind == "direct" || (kind == "topic" && !key.contains(['*', '#']))).then_some(key)
        };
        bindings.iter().map(key_of).collect()
    }

    fn alternate_exchange(&self, host: &'a str, name: &'a str) -> Option<&'a str> {
        let by_policy = || {
            let matching = self.policies.candidates(host, name).filter(|(it, pattern)| {
                let applies = matches!(field(it, "apply-to"), "" | "all" | "exchanges");
                applies && pattern.matches(name) == Some(true)
            });
            matching
                .map(|(it, _)| *it)
                .max_by_key(|it| priority(it))?
                .at(&["definition", "alternate-exchange"])
        };
        let exchange = self.exchanges.get(&(host, name));
        exchange.and_then(|it| it.at(&["arguments", "alternate-exchange"])).or_else(by_policy)?.text()
    }

    /// Where a queue's dead letters go; `None` for a queue without a dead-letter exchange.
    pub(super) fn route(&self, queue: &Queue<'a>) -> Option<Route> {
        let Some(exchange) = queue.setting("dead-letter-exchange")?.text() else {
            return Some(Route { is_incomplete: true, ..Route::default() });
        };
        let has_topology = self.root.get("bindings").is_some() && self.root.get("exchanges").is_some();
        let mut route =
            Route { is_incomplete: !has_topology || is_placeholder(exchange), ..Route::default() };
        let keys = self.routing_keys(queue);
        if exchange.is_empty() {
            route.targets.extend(keys.iter().flatten().filter_map(|it| self.find(queue.vhost, it)));
            route.is_incomplete |= keys.is_none();
            return Some(route);
        }
        let mut exchanges = vec![(exchange, true)];
        let mut visited = 0;
        while let Some(&(source, is_certain)) = exchanges.get(visited) {
            visited += 1;
            let bindings = self.outgoing.get(&(queue.vhost, source));
            let Some(kind) = self.exchange_type(queue.vhost, source) else { continue };
            let mut next = Vec::new();
            let mut is_routed = false;
            for binding in bindings.into_iter().flat_map(|it| it.candidates(kind, keys.as_deref())) {
                let matches = matches_binding(kind, field(binding, "routing_key"), keys.as_deref());
                if matches == Some(false) {
                    continue;
                }
                is_routed |= matches.is_some();
                let (destination, is_certain) =
                    (field(binding, "destination"), is_certain && matches.is_some());
                match self.find(queue.vhost, destination) {
                    _ if field(binding, "destination_type") == "exchange" => {
                        next.push((destination, is_certain));
                    }
                    Some(index) if is_certain => route.targets.push(index),
                    Some(index) => route.candidates.push(index),
                    None => route.is_incomplete = true,
                }
            }
            if !is_routed {
                next.extend(self.alternate_exchange(queue.vhost, source).map(|it| (it, is_certain)));
            }
            next.retain(|it| !exchanges.contains(it));
            exchanges.extend(next);
        }
        Some(route)
    }
}

/// Whether a binding matches one of the routing keys; `None` if that depends on the message or on a placeholder.
fn matches_binding(exchange_type: &str, pattern: &str, keys: Option<&[&str]>) -> Option<bool> {
    match exchange_type {
        "fanout" => Some(true),
        _ if is_placeholder(pattern) => None,
        "topic" if pattern == "#" => Some(true),
        "topic" => Some(keys?.iter().any(|key| routes(pattern, key))),
        // A direct exchange takes a wildcard literally, and publishers do not send one.
        "direct" if keys.is_none() && pattern.contains(['#', '*']) => Some(false),
        "direct" => Some(keys?.contains(&pattern)),
        _ => None,
    }
}

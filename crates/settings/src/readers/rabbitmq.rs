//! RabbitMQ: exported definitions, policies alone, and lists of queues.

use super::{Reader, Scope};
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::edit::{Edit, Group, Patch, Remedy, Syntax, indent};
use crate::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::order::{Behavior, Hazard};
use crate::pattern::{Pattern, routes};
use crate::readers::Context;
use crate::setting::SettingId;
use crate::source::SourceFile;
use crate::tree::Node;
use std::collections::BTreeMap;

pub(super) static READER: Reader = Reader { system: "rabbitmq", scope: Scope::File(read_file) };

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    documents
        .roots
        .iter()
        .filter(|it| is_definitions(it))
        .flat_map(|it| read(it, file.text(), context.answers))
        .collect()
}

/// How long a broker waits for an acknowledgement, in milliseconds.
pub(crate) const CONSUMER_TIMEOUT: i64 = 1_800_000;

/// Deliveries of a quorum queue before a message is given up, since 4.0.
const DELIVERY_LIMIT: i64 = 20;

/// Whether a value has RabbitMQ's definitions, a policy, or queues with their arguments.
pub(crate) fn is_definitions(node: &Node) -> bool {
    let is_one = |node: &Node| is_policy(node) || is_queue(node);
    let first = node.items().first().unwrap_or(node);
    // Somebody may have cut one list out of an export.
    let listed = ["queues", "policies"].iter().filter_map(|it| node.get(it)?.items().first()).any(is_one);
    let is_exported =
        ["queues", "policies", "bindings"].iter().filter(|it| node.get(it).is_some()).count() > 1;
    is_exported || listed || is_one(first)
}

pub(crate) fn is_policy(node: &Node) -> bool {
    node.get("definition").is_some_and(Node::is_map) && node.get("pattern").is_some()
}

fn is_queue(node: &Node) -> bool {
    node.get("name").is_some() && node.get("arguments").is_some_and(Node::is_map)
}

/// The version as a number: 4.1.4 is 401. None where it is not said.
fn version(node: &Node, answers: &Answers) -> Option<i64> {
    if let Some(answer) = answers.number("broker_version") {
        // A version is typed without its dot or with two digits behind: 41 or 401.
        return Some(if answer < 100 { answer / 10 * 100 + answer % 10 } else { answer });
    }
    let text = ["rabbitmq_version", "rabbit_version"].iter().find_map(|it| node.get(it)?.text())?;
    let mut parts = text.split('.').map(|it| it.parse::<i64>().ok());
    Some(parts.next()?? * 100 + parts.next()??)
}

pub(crate) fn read(node: &Node, text: &str, answers: &Answers) -> Vec<QueueModel> {
    let of = |name: &str| node.get(name).map_or(&[][..], Node::items);
    let listed = node.items();
    let (queues, policies) = match node {
        _ if is_policy(node) => (&[][..], std::slice::from_ref(node)),
        _ if is_queue(node) => (std::slice::from_ref(node), &[][..]),
        _ if listed.first().is_some_and(is_policy) => (&[][..], listed),
        _ if !listed.is_empty() => (listed, &[][..]),
        _ => (of("queues"), of("policies")),
    };
    let mut broker = Broker {
        node,
        text,
        answers,
        version: version(node, answers),
        queues,
        policies,
        selections: BTreeMap::new(),
        // Without exchanges and bindings in the paste nothing can be said of them.
        is_whole: node.get("bindings").is_some() && node.get("exchanges").is_some(),
    };
    if queues.is_empty() {
        return policies.iter().filter(|it| affects_delivery(it)).map(|it| broker.policy_alone(it)).collect();
    }
    let compile =
        |it| Node::get(it, "pattern").and_then(Node::text).map_or(Pattern::Unsupported, Pattern::new);
    let patterns: Vec<_> = policies.iter().map(compile).collect();
    broker.selections = queues.iter().map(|it| (it.span.from, broker.select(it, &patterns))).collect();
    queues.iter().filter_map(|it| broker.queue(it)).collect()
}

/// Whether a policy says anything about how queues deliver or drop messages, unlike one for mirroring or federation.
fn affects_delivery(policy: &Node) -> bool {
    let keys = [
        "dead-letter-",
        "delivery-limit",
        "consumer-timeout",
        "message-ttl",
        "max-length",
        "overflow",
        "expires",
    ];
    let definition = policy.get("definition").map_or(&[][..], Node::members);
    definition.iter().any(|it| keys.iter().any(|key| it.name.starts_with(key)))
}

/// The result of matching all policies against one queue.
struct Selection<'a> {
    policy: Option<&'a Node>,
    /// A question ID for each policy that would take precedence if its unsupported pattern matched.
    questions: Vec<String>,
}

struct Broker<'a> {
    node: &'a Node,
    text: &'a str,
    answers: &'a Answers,
    version: Option<i64>,
    queues: &'a [Node],
    policies: &'a [Node],
    /// By the offset of the queue in the text.
    selections: BTreeMap<usize, Selection<'a>>,
    is_whole: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum QueueType {
    Classic,
    Quorum,
    Stream,
    /// It is said in a way that no broker knows.
    Other,
}

/// Where a queue's dead letters arrive.
enum Arrival<'a> {
    /// In these queues.
    In(Vec<&'a Node>),
    Nowhere,
    /// The paste does not say it.
    Unknown,
}

fn vhost(node: &Node) -> &str {
    node.get("vhost").and_then(Node::text).unwrap_or("/")
}

fn name(node: &Node) -> &str {
    node.get("name").and_then(Node::text).unwrap_or_default()
}

impl<'a> Broker<'a> {
    fn queue_type(&self, queue: &Node) -> QueueType {
        let of_vhost = || {
            let vhosts = self.node.get("vhosts").map_or(&[][..], Node::items);
            let own = vhosts.iter().find(|it| name(it) == vhost(queue))?;
            own.get("default_queue_type").or_else(|| own.at(&["metadata", "default_queue_type"]))?.text()
        };
        let said =
            queue.at(&["arguments", "x-queue-type"]).or_else(|| queue.get("type")).and_then(Node::text);
        match said.or_else(of_vhost) {
            Some("quorum" | "rabbit_quorum_queue") => QueueType::Quorum,
            Some("stream" | "rabbit_stream_queue") => QueueType::Stream,
            // An export writes "undefined" where nobody chose.
            None | Some("classic" | "rabbit_classic_queue" | "undefined" | "") => QueueType::Classic,
            Some(_) => QueueType::Other,
        }
    }

    /// The one policy that applies: of those that fit, the one of the highest priority.
    fn policy(&self, queue: &Node) -> Option<&'a Node> {
        self.selections.get(&queue.span.from)?.policy
    }

    /// A policy whose pattern cannot be evaluated protects no queue until the user confirms that it matches.
    fn select(&self, queue: &Node, patterns: &[Pattern]) -> Selection<'a> {
        let kind = self.queue_type(queue);
        let (mut matching, mut unknown) = (Vec::new(), Vec::new());
        for (policy, pattern) in self.policies.iter().zip(patterns) {
            let is_for = match policy.get("apply-to").and_then(Node::text) {
                None | Some("all" | "queues") => true,
                Some("classic_queues") => kind == QueueType::Classic,
                Some("quorum_queues") => kind == QueueType::Quorum,
                Some("streams") => kind == QueueType::Stream,
                _ => false,
            };
            if !is_for || vhost(policy) != vhost(queue) {
                continue;
            }
            let id = || format!("policy:{}/{}", name(policy), name(queue));
            match pattern.matches(name(queue)).or_else(|| self.answers.truth(&id())) {
                Some(true) => matching.push(policy),
                Some(false) => {}
                None => unknown.push((policy, id())),
            }
        }
        let priority = |it: &Node| it.get("priority").and_then(Node::thousandths).unwrap_or_default();
        let policy = matching.into_iter().max_by_key(|it| priority(it));
        unknown.retain(|(it, _)| Some(priority(it)) >= policy.map(priority));
        Selection { policy, questions: unknown.into_iter().map(|(_, id)| id).collect() }
    }

    /// A setting of a queue: its own argument counts before the policy.
    fn setting(&self, queue: &'a Node, key: &str) -> Option<&'a Node> {
        let argument = queue.get("arguments").and_then(|it| it.get(&format!("x-{key}")));
        argument.or_else(|| self.policy(queue)?.get("definition")?.get(key))
    }

    /// Deliveries after the first, at most; absent without a limit.
    fn limit(&self, queue: &'a Node) -> Fact {
        match self.queue_type(queue) {
            QueueType::Quorum => {}
            QueueType::Other => return Fact::Unknown("x-queue-type".to_owned()),
            _ => return Fact::Absent,
        }
        self.limit_of(self.setting(queue, "delivery-limit"))
    }

    fn limit_of(&self, node: Option<&Node>) -> Fact {
        let default = match self.version {
            Some(400..) => Some(DELIVERY_LIMIT),
            None if node.is_none() => return Fact::Unknown("version".to_owned()),
            _ => None,
        };
        match Fact::count(node, "delivery-limit", default, self.answers) {
            Fact::Known { value: ..0, .. } => Fact::Absent,
            fact => fact,
        }
    }

    /// The keys that messages of a queue can have; none where an exchange lets every key through.
    fn keys(&self, queue: &Node) -> Option<Vec<&'a str>> {
        let bindings = self.node.get("bindings").map_or(&[][..], Node::items);
        let is_own = |it: &&Node| {
            vhost(it) == vhost(queue) && it.get("destination").and_then(Node::text) == Some(name(queue))
        };
        let mut keys = Vec::new();
        for binding in bindings.iter().filter(is_own) {
            let key = binding.get("routing_key").and_then(Node::text).unwrap_or_default();
            let source = binding.get("source").and_then(Node::text).unwrap_or_default();
            let kind = self.exchange_type(source, queue);
            if key.contains(['*', '#']) || !matches!(kind, Some("direct" | "topic")) {
                return None;
            }
            keys.push(key);
        }
        // Without a binding, messages come by the queue's own name.
        if keys.is_empty() {
            let own = self.queues.iter().find(|it| it.span == queue.span)?;
            keys.push(name(own));
        }
        Some(keys)
    }

    /// The type of an exchange, if there is one of this name.
    fn exchange_type(&self, exchange: &str, beside: &Node) -> Option<&'a str> {
        let exchanges = self.node.get("exchanges").map_or(&[][..], Node::items);
        let declared = exchanges.iter().find(|it| vhost(it) == vhost(beside) && name(it) == exchange);
        if let Some(declared) = declared {
            return Some(declared.get("type").and_then(Node::text).unwrap_or("direct"));
        }
        let own = ["amq.direct", "amq.fanout", "amq.topic", "amq.headers", "amq.match"];
        own.into_iter().find(|it| *it == exchange).map(|it| it.trim_start_matches("amq."))
    }

    fn arrival(&self, queue: &'a Node, exchange: &str) -> Arrival<'a> {
        let key = self.setting(queue, "dead-letter-routing-key").and_then(Node::text);
        let of = |list: &str| self.node.get(list).map_or(&[][..], Node::items);
        let is_here = |it: &&Node| vhost(it) == vhost(queue);
        let named = |wanted: &str| self.queues.iter().filter(is_here).find(|it| name(it) == wanted);
        if exchange.is_empty() {
            // The default exchange reaches a queue by its name; without a key of its own the letter keeps that of its message.
            return match key.map(named) {
                Some(Some(found)) => Arrival::In(vec![found]),
                Some(None) if self.is_whole => Arrival::Nowhere,
                _ => Arrival::Unknown,
            };
        }
        if !self.is_whole {
            return Arrival::Unknown;
        }
        // A letter keeps the key of its message, unless it gets one.
        let keys = key.map_or_else(|| self.keys(queue), |it| Some(vec![it]));
        // Every exchange that a letter can reach from here, each once.
        let mut exchanges = vec![exchange];
        let mut found = Vec::new();
        let mut is_unsure = false;
        let mut at = 0;
        while let Some(&from) = exchanges.get(at) {
            at += 1;
            // An exchange that does not exist takes nothing.
            let Some(kind) = self.exchange_type(from, queue) else { continue };
            let before = (found.len(), exchanges.len());
            let bindings = of("bindings").iter().filter(is_here);
            for binding in bindings.filter(|it| it.get("source").and_then(Node::text) == Some(from)) {
                let pattern = binding.get("routing_key").and_then(Node::text).unwrap_or_default();
                let fits = |key: &&str| if kind == "topic" { routes(pattern, key) } else { *key == pattern };
                let is_taken = match (kind, &keys) {
                    ("fanout", _) => true,
                    ("topic", None) if pattern == "#" => true,
                    ("direct" | "topic", Some(keys)) => keys.iter().any(fits),
                    // Headers and the keys of messages are not in the paste.
                    _ => {
                        is_unsure = true;
                        false
                    }
                };
                let target = binding.get("destination").and_then(Node::text).unwrap_or_default();
                let is_exchange = binding.get("destination_type").and_then(Node::text) == Some("exchange");
                match (is_taken, is_exchange) {
                    (true, true) if !exchanges.contains(&target) => exchanges.push(target),
                    (true, false) => found.extend(named(target)),
                    _ => {}
                }
            }
            let declared = of("exchanges").iter().filter(is_here).find(|it| name(it) == from);
            let alternate =
                declared.and_then(|it| it.at(&["arguments", "alternate-exchange"])).and_then(Node::text);
            if let Some(alternate) =
                alternate.filter(|it| before == (found.len(), exchanges.len()) && !exchanges.contains(it))
            {
                exchanges.push(alternate);
            }
        }
        match (found.is_empty(), is_unsure) {
            (false, _) => Arrival::In(found),
            (true, true) => Arrival::Unknown,
            (true, false) => Arrival::Nowhere,
        }
    }

    fn exchange(&self, queue: &'a Node) -> Option<&'a str> {
        self.setting(queue, "dead-letter-exchange").and_then(Node::text)
    }

    /// A queue that takes dead letters and sends none on: it needs no DLQ. A key that does not fit changes nothing in what it is for.
    fn is_letterbox(&self, queue: &'a Node) -> bool {
        let by_name = |from: &'a Node| {
            let key = self.setting(from, "dead-letter-routing-key").and_then(Node::text);
            self.exchange(from) == Some("") && key == Some(name(queue))
        };
        let of_queues = self.queues.iter().filter_map(|it| self.exchange(it));
        let of_policies =
            self.policies.iter().filter_map(|it| it.get("definition")?.get("dead-letter-exchange")?.text());
        let exchanges: Vec<&str> = of_queues.chain(of_policies).collect();
        let bindings = self.node.get("bindings").map_or(&[][..], Node::items);
        let is_bound = |it: &Node| {
            let source = it.get("source").and_then(Node::text).unwrap_or_default();
            it.get("destination").and_then(Node::text) == Some(name(queue)) && exchanges.contains(&source)
        };
        self.exchange(queue).is_none() && (bindings.iter().any(is_bound) || self.queues.iter().any(by_name))
    }

    fn queue(&self, queue: &'a Node) -> Option<QueueModel> {
        let kind = self.queue_type(queue);
        if kind == QueueType::Stream || self.is_letterbox(queue) {
            return None;
        }
        let limit = self.limit(queue);
        let exchange = self.exchange(queue);
        let arrival = exchange.map(|it| self.arrival(queue, it));
        let found = if let Some(Arrival::In(found)) = &arrival { found.clone() } else { Vec::new() };
        let expires = ["message-ttl", "max-length", "max-length-bytes"]
            .iter()
            .any(|it| self.setting(queue, it).is_some());
        let rejects = self
            .setting(queue, "overflow")
            .and_then(Node::text)
            .is_some_and(|it| it.starts_with("reject-publish"));
        let is_aged = self.setting(queue, "message-ttl").is_some();
        let strategy = self.setting(queue, "dead-letter-strategy").and_then(Node::text);
        // A letter takes its count along, and one look with a requeue is one more.
        let looks = |dlq: &&Node| {
            let dlq = self.queues.iter().find(|it| it.span == dlq.span).map(|it| self.limit(it));
            dlq.and_then(|it| it.known()).zip(limit.known()).is_some_and(|(dlq, own)| dlq <= own)
        };
        // Many mean it so: the newest matters, and the oldest may go.
        let overflows = exchange.is_none() && expires && (is_aged || !rejects);
        let behavior = Behavior {
            tries: match limit {
                Fact::Absent => 0,
                Fact::Known { value: 0, .. } => 1,
                _ => 2,
            },
            // Of a limit that is not known nothing is said.
            has_letters: exchange.is_some() || matches!(limit, Fact::Unknown(_)),
            letters_nowhere: matches!(arrival, Some(Arrival::Nowhere)),
            letters_may_drop: strategy == Some("at-least-once") && !(rejects && kind == QueueType::Quorum),
            looking_deletes: self.version.is_none_or(|it| it >= 400) && found.iter().any(looks),
            overflow_deletes: overflows && self.answers.truth("overflow") == Some(false),
            ..Behavior::default()
        };
        let mut model =
            QueueModel::new(name(queue).to_owned(), queue.get("name").unwrap_or(queue).span, behavior);
        model.dlq = found.first().map(|it| name(it).to_owned());
        model.measures = vec![(
            Hazard::FailureDiscarded,
            Measure { attempts: limit.known().map(|it| it + 1), ..Measure::default() },
        )];
        let questions = &self.selections.get(&queue.span.from)?.questions;
        model.asks.extend(
            questions.iter().map(|id| Ask::new(id, AnswerKind::Truth, Vec::new()).missing("pattern")),
        );
        // Only one policy applies, so a new one could displace the one in question.
        if questions.is_empty() {
            model.patches = self.patches(queue, &found);
        }
        let is_unsure = matches!(arrival, Some(Arrival::Unknown));
        let timeout = self.setting(queue, "consumer-timeout");
        self.ask(&mut model, &limit, timeout, kind, is_unsure);
        if overflows && self.answers.truth("overflow").is_none() {
            let deletes = Behavior { overflow_deletes: true, ..behavior };
            model.asks.push(Ask::new("overflow", AnswerKind::Truth, vec![(Answer::No, deletes, None)]));
        }
        model.facts.push((SettingId::MAX_ATTEMPTS, limit.clone()));
        if let Some(kept) = self.setting(queue, "message-ttl") {
            let kept = Fact::milliseconds(Some(kept), "message-ttl", None, self.answers);
            model.facts.push((SettingId::RETENTION, kept));
        }
        Some(model)
    }

    /// A policy without its queues: what it says holds, and the rest is asked for.
    fn policy_alone(&self, policy: &'a Node) -> QueueModel {
        let empty = Node::new(crate::tree::Value::Map(Vec::new()), 0, 0);
        let definition = policy.get("definition").unwrap_or(&empty);
        let text = |key: &str| definition.get(key).and_then(Node::text);
        let rejects = text("overflow").is_some_and(|it| it.starts_with("reject-publish"));
        let limit = self.limit_of(definition.get("delivery-limit"));
        let behavior = Behavior {
            tries: 2,
            has_letters: true,
            letters_may_drop: text("dead-letter-strategy") == Some("at-least-once") && !rejects,
            ..Behavior::default()
        };
        let mut model =
            QueueModel::new(name(policy).to_owned(), policy.get("name").unwrap_or(policy).span, behavior);
        let strategy = definition.members().iter().find(|it| it.name == "dead-letter-strategy");
        let group = Group::of(definition, Syntax::Json, policy.span);
        let edit = strategy.and_then(|_| group.set(self.text, "overflow", "\"reject-publish\""));
        model.patches.extend(edit.and_then(|it| Patch::of(Remedy::RejectPublish, vec![it], None)));
        self.ask(
            &mut model,
            &limit,
            definition.get("consumer-timeout"),
            QueueType::Quorum,
            text("dead-letter-exchange").is_some(),
        );
        if text("dead-letter-exchange").is_none() {
            let without = Behavior { has_letters: false, ..behavior };
            model.asks.push(
                Ask::new("has_dlq", AnswerKind::Truth, vec![(Answer::No, without, None)])
                    .missing("x-dead-letter-exchange"),
            );
        }
        model.facts.push((SettingId::MAX_ATTEMPTS, limit));
        model
    }

    fn ask(
        &self,
        model: &mut QueueModel,
        limit: &Fact,
        timeout: Option<&Node>,
        kind: QueueType,
        is_unsure: bool,
    ) {
        let behavior = model.behavior;
        let after = Fact::milliseconds(timeout, "consumer-timeout", Some(CONSUMER_TIMEOUT), self.answers);
        // From 4.3 on quorum queues alone have this timeout.
        let has_timeout = kind == QueueType::Quorum || self.version.is_none_or(|it| it < 403);
        let longest = self.answers.number("longest_run").map(|it| it * 1000);
        if let (Some(after), true) = (after.known(), has_timeout) {
            model.measures.push((Hazard::RedeliveredWhileRunning, Measure::after(Some(after))));
            if let Some(run) = longest {
                model.behavior.run_may_outlive = run > after;
            } else {
                let longer =
                    vec![(Answer::More, Behavior { run_may_outlive: true, ..behavior }, Some(after))];
                model.asks.push(Ask::new("longest_run", AnswerKind::Seconds, longer));
            }
            model.margins.run_doubled_after = Some(after);
        }
        if is_unsure {
            let nowhere = Behavior { letters_nowhere: true, ..behavior };
            model.asks.push(
                Ask::new("topology", AnswerKind::Truth, vec![(Answer::No, nowhere, None)])
                    .missing("bindings"),
            );
        }
        match limit {
            Fact::Unknown(name) if name == "version" => {
                model.asks.push(
                    Ask::new("broker_version", AnswerKind::Number, Vec::new()).missing("rabbitmq_version"),
                );
            }
            Fact::Unknown(name) => model.asks.push(Ask::value(name)),
            _ => {}
        }
        // What a reader rejects for good needs a place to go, whatever the limit.
        if *limit == Fact::Absent && !behavior.has_letters {
            if let Some(requeues) = self.answers.truth("requeues") {
                model.behavior.failure_drops = !requeues;
            } else {
                let dropped = Behavior { failure_drops: true, ..behavior };
                model.asks.push(Ask::new("requeues", AnswerKind::Truth, vec![(Answer::No, dropped, None)]));
            }
        }
    }

    fn patches(&self, queue: &'a Node, found: &[&Node]) -> Vec<Patch> {
        let is_quorum = self.queue_type(queue) == QueueType::Quorum;
        let has_dlx = self.exchange(queue).is_some();
        let limit = "\"delivery-limit\": 20";
        let letters = self.letters(queue);
        let change = |remedy: Remedy, settings: &str, with_dlq: bool| {
            let dlq = with_dlq.then(|| self.dlq_of(queue));
            let edits = [Some(self.rule(queue, settings)?), dlq].into_iter().flatten().collect();
            Patch::of(remedy, edits, None)
        };
        let mut patches = vec![change(Remedy::RejectPublish, "\"overflow\": \"reject-publish\"", false)];
        if let Some(letters) = letters.filter(|_| !has_dlx) {
            patches.push(change(Remedy::KeepFailures, &letters, true));
            // A limit without a place for what exceeds it would lose it.
            patches.push(
                change(Remedy::LimitDeliveries, &format!("{letters}, {limit}"), true).filter(|_| is_quorum),
            );
        } else if is_quorum {
            patches.push(change(Remedy::LimitDeliveries, limit, false));
        }
        // By policy, documentation and brokers disagree on -1.
        patches.extend(found.iter().map(|dlq| {
            let arguments = dlq.get("arguments")?;
            let group = Group::of(arguments, Syntax::Json, arguments.span);
            let edit = group.set(self.text, "x-delivery-limit", "-1")?;
            Patch::of(Remedy::RemoveDlqDeliveryLimit, vec![edit], None)
        }));
        patches.into_iter().flatten().collect()
    }

    /// The settings that lead to a DLQ named after the queue; the default exchange reaches it by its name. None where a name would
    /// have to be escaped.
    fn letters(&self, queue: &Node) -> Option<String> {
        let is_plain = |it: char| it.is_ascii_alphanumeric() || "-_.:/".contains(it);
        let name = name(queue);
        let is_safe = name.chars().chain(vhost(queue).chars()).all(is_plain) && !self.queues.is_empty();
        is_safe
            .then(|| format!("\"dead-letter-exchange\": \"\", \"dead-letter-routing-key\": \"{name}.dlq\""))
    }

    /// Settings by policy, as arguments of a queue that exists cannot be changed: in the one that applies, or in a new one.
    fn rule(&self, queue: &Node, settings: &str) -> Option<Edit> {
        let insert = |at: usize, text: String| Edit::insert(queue.span.file, at, text);
        if let Some(definition) = self.policy(queue).and_then(|it| it.get("definition")) {
            let comma = if definition.members().is_empty() { "" } else { "," };
            return Some(insert(definition.span.from + 1, format!(" {settings}{comma}")));
        }
        let policies = self.node.get("policies")?;
        let comma = if policies.items().is_empty() { "" } else { ", " };
        let (vhost, name) = (vhost(queue), name(queue));
        let pattern = name.replace('.', "\\\\.");
        let head = format!(
            "\"vhost\": \"{vhost}\", \"name\": \"{name}-letters\", \"pattern\": \"^{pattern}$\", \"apply-to\": \"queues\""
        );
        let policy = format!("{{ {head}, \"priority\": 0, \"definition\": {{ {settings} }} }}{comma}");
        Some(insert(policies.span.from + 1, policy))
    }

    /// The DLQ itself, behind its queue; without a limit, so that to look at a letter does not delete it.
    fn dlq_of(&self, queue: &Node) -> Edit {
        let (vhost, name, at) = (vhost(queue), name(queue), queue.span.to);
        let arguments = "{ \"x-queue-type\": \"quorum\", \"x-delivery-limit\": -1 }";
        let space = indent(self.text, queue.span.from).unwrap_or("    ");
        let text = format!(
            ",\n{space}{{ \"name\": \"{name}.dlq\", \"vhost\": \"{vhost}\", \"durable\": true, \"auto_delete\": false, \"arguments\": {arguments} }}"
        );
        Edit::insert(queue.span.file, at, text)
    }
}

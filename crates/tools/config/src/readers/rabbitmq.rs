//! RabbitMQ: exported definitions, policies alone, and lists of queues.

use super::rabbitmq_broker::{Broker, Queue, QueueType, Route, field, list, vhost};
use super::rabbitmq_fixes::Fixes;
use super::rabbitmq_operator_policies as operator_policies;
use super::rabbitmq_spelling::{self, POLICY_KEYS};
use super::{Context, Reader, Scope};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::{Edit, Patch, Remedy, Syntax};
use crate::input::source::SourceFile;
use crate::model::fact::Fact;
use crate::model::{Ask, QueueModel};
use crate::readers::parking::{self, Purpose};
use crate::readers::spelling::misspelled;
use crate::rules::{
    auto_delete_queue, expiring_queue, letters_at_most_once, letters_expire, letters_nowhere,
    looking_deletes, no_letters, non_durable_queue, one_try, overflow_deletes, poison_loops,
};
use crate::tree::Node;
use crate::{Answer, AnswerKind, Applicability, Assumption, Bounds, Measure, SettingId, Severity, Text};
use std::collections::BTreeSet;

pub(super) static READER: Reader = Reader { system: "rabbitmq", scope: Scope::File(read_file) };

/// The default `consumer_timeout`: how long the broker waits for an acknowledgement, in milliseconds.
pub(crate) const CONSUMER_TIMEOUT: i64 = 1_800_000;

const DAY: i64 = 86_400_000;

// Definitions do not say what a queue is for, so its purpose is inferred from these words in its name.
const DLQ_WORDS: &[&str] = &["dlq", "dlx", "dead", "deadletter", "deadletters", "parkinglot", "poison"];
const DELAY_WORDS: &[&str] =
    &["retry", "retries", "delay", "delayed", "wait", "waiting", "backoff", "scheduled"];
const TEMPORARY_WORDS: &[&str] =
    &["amq", "tmp", "temp", "reply", "replies", "rpc", "anonymous", "pidbox", "celeryev"];

const COMPLETE_TOPOLOGY: Assumption = Assumption::new(
    "complete_topology",
    Text {
        en: "Assumes that no application declares the missing exchange, queue or binding at runtime.",
        th: "สมมติว่าไม่มี application ใดประกาศ exchange คิว หรือ binding ที่ขาดไปตอน runtime",
    },
);

const POLICY_IGNORED: Assumption = Assumption::new(
    "policy_ignored",
    Text {
        en: "The queue's type does not support this key, so RabbitMQ ignores the whole policy, including its \
             dead-letter exchange. Remove the key, or change the queue's type.",
        th: "คิวชนิดนี้ไม่รองรับ key นี้ RabbitMQ จึงไม่ใช้ policy นี้เลย รวมถึง dead-letter exchange ด้วย ให้ลบ key หรือเปลี่ยนชนิดของคิว",
    },
);

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    let definitions = documents.roots.iter().filter(|it| is_definitions(it));
    definitions.flat_map(|it| read(it, file.text(), documents.syntax, context)).collect()
}

/// Whether a value has RabbitMQ's definitions, a policy, or queues with their arguments.
pub(crate) fn is_definitions(node: &Node) -> bool {
    let is_one = |node: &Node| is_policy(node) || is_queue(node);
    let first = node.items().first().unwrap_or(node);
    // The input may be a single list copied from an export.
    let listed = ["queues", "policies"].iter().filter_map(|it| node.get(it)?.items().first()).any(is_one);
    let is_exported =
        ["queues", "policies", "bindings"].iter().filter(|it| node.get(it).is_some()).count() > 1;
    is_exported || listed || is_one(first)
}

pub(crate) fn is_policy(node: &Node) -> bool {
    node.get("definition").is_some_and(Node::is_map) && node.get("pattern").is_some()
}

fn is_queue(node: &Node) -> bool {
    let has = |key| node.get(key).is_some();
    let arguments = node.get("arguments").filter(|it| it.is_map());
    // Exchanges and tool calls have a name and arguments too.
    let is_exchange = matches!(field(node, "type"), "direct" | "fanout" | "topic" | "headers");
    let has_arguments = arguments.is_some_and(|it| {
        has("durable") || has("vhost") || it.members().iter().any(|it| it.name.starts_with("x-"))
    });
    has("name") && !is_exchange && (has_arguments || (has("durable") && (has("vhost") || has("auto_delete"))))
}

fn read(root: &Node, text: &str, syntax: Syntax, context: &Context) -> Vec<QueueModel> {
    let (queues, policies) = match root.items() {
        _ if is_policy(root) => (&[][..], std::slice::from_ref(root)),
        _ if is_queue(root) => (std::slice::from_ref(root), &[][..]),
        [] => (list(root, "queues"), list(root, "policies")),
        items if is_policy(&items[0]) => (&[][..], items),
        items => (items, &[][..]),
    };
    let broker = &Broker::new(root, queues, policies, context.answers, context.regex);
    let routes: Vec<_> = broker.queues.iter().map(|it| broker.route(it)).collect();
    let dlqs = find_dlqs(broker, &routes);
    let definitions =
        Definitions { broker, fixes: Fixes { broker, text, syntax }, bounds: context.bounds, dlqs };
    if queues.is_empty() {
        return policies.iter().filter(|it| affects_delivery(it)).map(|it| definitions.policy(it)).collect();
    }
    let all_operator_policies = operator_policies::read(root);
    let operator_policy = operator_policies::select(&all_operator_policies, &broker.queues, context.regex);
    let mut inspected = BTreeSet::new();
    let mut models = Vec::new();
    for (index, (queue, route)) in broker.queues.iter().zip(&routes).enumerate() {
        if queue.name.is_empty() {
            // Without its name, neither its policy nor its bindings are known.
            let place = format!("queues[{index}]");
            let asks = vec![Ask::value(&format!("{place}.name"))];
            let behavior = Behavior { tries: 2, keeps_failures: true, ..Behavior::default() };
            models.push(QueueModel { asks, ..QueueModel::new(place, queue.node.span, behavior) });
        } else if queue.kind != QueueType::Stream && !definitions.dlqs.contains(&index) {
            let mut model = definitions.source(queue, route.as_ref(), &mut inspected);
            let with_targets = [index].into_iter().chain(route.iter().flat_map(Route::reachable));
            for policy in with_targets.filter_map(|it| operator_policy[it]) {
                operator_policies::review(&mut model, policy, broker.answers);
            }
            models.push(model);
        }
    }
    // Several queues may share a DLQ, so one that can delete messages is reported by itself, once.
    let has_sources = !models.is_empty();
    for &index in &definitions.dlqs {
        let queue = &broker.queues[index];
        let mut model = definitions.dlq(queue);
        if let Some(policy) = operator_policy[index] {
            operator_policies::review(&mut model, policy, broker.answers);
        }
        let has_limit = queue.drop_head_limit().is_some() || operator_policy[index].is_some();
        if !has_sources || has_limit || !model.facts.is_empty() || !model.ignored.is_empty() {
            models.push(model);
        }
    }
    models
}

/// Whether a policy affects how queues deliver or drop messages, unlike one that only sets mirroring or federation.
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
    definition.iter().any(|it| {
        keys.iter().any(|key| it.name.starts_with(key)) || misspelled(&it.name, POLICY_KEYS).is_some()
    })
}

/// Whether a queue seems to be a delay queue, which has no consumer: its messages expire into a work queue.
fn is_delay_queue(queue: &Queue) -> bool {
    queue.setting("dead-letter-exchange").is_some()
        && queue.setting("message-ttl").is_some()
        && queue.is_named(DELAY_WORDS)
}

/// What `parking` in a queue's name says: `orders.parking-lot` is a DLQ, but `parking.tickets` may be work.
fn parking_purpose(queue: &Queue) -> Option<Purpose> {
    queue.is_named(&["parking"]).then(|| parking::purpose(queue.name).unwrap_or(Purpose::Unknown))
}

/// The indexes of the DLQs: queues that receive dead letters or are named like a DLQ, and pass none on to another queue.
fn find_dlqs(broker: &Broker, routes: &[Option<Route>]) -> BTreeSet<usize> {
    let mut dlqs = BTreeSet::new();
    for (index, (queue, route)) in broker.queues.iter().zip(routes).enumerate() {
        if queue.is_named(DLQ_WORDS) || parking_purpose(queue) == Some(Purpose::Failures) {
            dlqs.insert(index);
        } else if !is_delay_queue(queue) {
            dlqs.extend(route.iter().flat_map(Route::reachable).filter(|it| *it != index));
        }
    }
    dlqs.extend(broker.bound_to_policy_dlx());
    // A broad policy often gives the DLQ a dead-letter exchange too, which leads back to it or nowhere.
    dlqs.retain(|index| {
        let is_inherited = broker.queues[*index].argument("dead-letter-exchange").is_none();
        routes[*index]
            .as_ref()
            .is_none_or(|it| is_inherited && !it.is_incomplete && it.reachable().all(|it| it == *index))
    });
    dlqs
}

/// Whether `at-least-once` dead-lettering is requested but not in effect: it needs a quorum queue with `reject-publish`.
/// Quorum queues do not support `reject-publish-dlx`, so that value falls back as well.
fn falls_back_to_at_most_once(queue: &Queue) -> bool {
    queue.text("dead-letter-strategy") == Some("at-least-once")
        && (queue.kind == QueueType::Classic || queue.text("overflow") != Some("reject-publish"))
}

fn new_model(queue: &Queue, behavior: Behavior) -> QueueModel {
    let span = queue.node.get("name").unwrap_or(queue.node).span;
    let mut model = QueueModel::new(queue.name.to_owned(), span, behavior);
    model.asks.extend(
        queue.questions.iter().map(|id| Ask::new(id, AnswerKind::Truth, Vec::new()).missing("pattern")),
    );
    for (rule, key) in [
        (&letters_nowhere::RULE, "dead-letter-exchange"),
        (&letters_at_most_once::RULE, "dead-letter-strategy"),
    ] {
        if let Some(setting) = queue.setting(key) {
            model.point(rule, setting.span);
        }
    }
    model
}

fn version_question() -> Ask {
    Ask::new("broker_version", AnswerKind::Number, Vec::new())
}

/// Records a setting that a rule needs, and asks for it if it is unresolved.
fn require(model: &mut QueueModel, id: SettingId, fact: Fact) {
    if let Fact::Unknown(name) = &fact {
        model.asks.push(Ask::value(name));
    }
    model.facts.push((id, fact));
}

struct Definitions<'a> {
    broker: &'a Broker<'a>,
    fixes: Fixes<'a>,
    bounds: Bounds,
    dlqs: BTreeSet<usize>,
}

impl Definitions<'_> {
    /// Builds the model of a source queue. `inspected` has the DLQs whose delivery limit was already reported.
    fn source(&self, queue: &Queue, route: Option<&Route>, inspected: &mut BTreeSet<usize>) -> QueueModel {
        let broker = self.broker;
        let limit = broker.delivery_limit(queue);
        let requeues = broker.answers.truth("requeues") != Some(false);
        let has_consumer = !is_delay_queue(queue);
        let behavior = Behavior {
            tries: match limit {
                Fact::Absent if requeues && has_consumer => 0,
                Fact::Known { value: 0, .. } => 1,
                _ => 2,
            },
            keeps_failures: route.is_some() || matches!(limit, Fact::Unknown(_)),
            may_reject: route.is_some(),
            dead_letters_unroutable: route
                .is_some_and(|it| !it.is_incomplete && it.reachable().next().is_none()),
            dead_lettering_may_drop: falls_back_to_at_most_once(queue),
            ..Behavior::default()
        };
        let mut model = new_model(queue, behavior);
        let targets = || route.into_iter().flat_map(Route::reachable);
        model.dlq = targets().next().map(|it| broker.queues[it].name.to_owned());
        let attempts = limit.known().map(|it| it + 1);
        model.measures.push((Hazard::FailureDiscarded, Measure { attempts, ..Measure::default() }));
        model.patches = self.fixes.for_source(queue);
        let is_chosen = queue.kind == QueueType::Quorum && queue.setting("delivery-limit").is_some();
        let why = if is_chosen { Assumption::EXPLICIT_CHOICE } else { Assumption::DEFAULT_INSTALLATION };
        if !limit.is_set() {
            model.note(&poison_loops::RULE, why);
        }
        model.note(&one_try::RULE, Assumption::EXPLICIT_CHOICE);
        model.assume(&letters_nowhere::RULE, COMPLETE_TOPOLOGY);

        let mut needs_version = route.is_none();
        for index in
            targets().filter(|it| self.dlqs.contains(it) && broker.version.is_none_or(|it| it >= 400))
        {
            // A dead letter keeps its delivery count, and inspecting it adds one.
            let dlq = &broker.queues[index];
            let dlq_limit = broker.delivery_limit(dlq);
            needs_version |= dlq_limit.is_set();
            let is_exceeded = dlq_limit.known().zip(limit.known()).is_some_and(|(dlq, own)| dlq <= own);
            if is_exceeded && !model.behavior.looking_deletes && inspected.insert(index) {
                model.behavior.looking_deletes = true;
                model.point(&looking_deletes::RULE, dlq.setting("delivery-limit").unwrap_or(dlq.node).span);
                model.patches.extend(self.fixes.remove_delivery_limit(dlq));
            }
        }
        if has_consumer {
            self.requeue_method(&mut model, queue, &limit);
        }
        self.consumer_timeout(&mut model, queue);
        match route {
            Some(route) if route.targets.is_empty() && !behavior.dead_letters_unroutable => {
                // The default exchange has no bindings: without a fixed routing key, the publisher chooses the queue.
                let is_dynamic = queue.setting("dead-letter-exchange").and_then(Node::text) == Some("")
                    && queue.setting("dead-letter-routing-key").is_none();
                let missing = (route.candidates.is_empty() && !is_dynamic).then_some("bindings");
                self.unless(&mut model, "topology", missing, |it| it.dead_letters_unroutable = true);
            }
            Some(_) => {}
            None => self.without_dlx(&mut model, queue, &limit),
        }
        Self::delivery_limit(&mut model, limit, needs_version);
        model.facts.extend(self.duration(queue, "message-ttl").map(|it| (SettingId::Retention, it)));
        self.lifetime(&mut model, queue, false);
        if let Some(purpose) = parking_purpose(queue).filter(|_| route.is_none()) {
            parking::review(&mut model, purpose, broker.answers);
        }
        if route.is_none() {
            rabbitmq_spelling::report_invented_route(queue, &mut model);
        }
        rabbitmq_spelling::report(queue, &mut model);
        model
    }

    fn without_dlx(&self, model: &mut QueueModel, queue: &Queue, limit: &Fact) {
        if let Some(setting) = self.broker.disqualifying_setting(queue) {
            model.behavior.failure_drops = true;
            model.point(&no_letters::RULE, setting.span);
            model.assume(&no_letters::RULE, POLICY_IGNORED);
            // The policy already names a DLQ, so a second one is not the fix.
            model.patches.clear();
        } else if !limit.is_set() {
            self.unless(model, "requeues", None, |it| it.failure_drops = true);
        }
        if queue.setting("message-ttl").is_some() || queue.drop_head_limit().is_some() {
            // A queue that only collects failures is a DLQ.
            let is_capped_dlq = queue.drop_head_limit().is_some()
                && parking_purpose(queue).is_some()
                && self.broker.answers.truth("holds_failures") == Some(true);
            let missing = if is_capped_dlq { Some("overflow") } else { None };
            self.unless(model, "overflow", missing, |it| it.overflow_deletes = true);
        }
    }

    fn dlq(&self, queue: &Queue) -> QueueModel {
        let mut model = new_model(queue, Behavior { tries: 2, keeps_failures: true, ..Behavior::default() });
        if let Some(ttl) = self.duration(queue, "message-ttl") {
            let kept = ttl.known();
            model.behavior.may_expire_in_dlq = kept.is_some_and(|it| it < self.bounds.look);
            model.margins.letter_kept = kept;
            model.measures.push((Hazard::ExpiredInDlq, Measure { kept, ..Measure::default() }));
            if kept >= Some(DAY) {
                model.note(&letters_expire::RULE, Assumption::EXPLICIT_CHOICE);
            }
            let patch = self.fixes.extend_ttl(queue, self.bounds.look.max(14 * DAY));
            model.patches.extend(patch.map(|it| it.needs(Applicability::NeedsDecision)));
            require(&mut model, SettingId::DlqRetention, ttl);
        }
        // A dead-letter exchange of its own would not help here, because it leads back to the DLQ or nowhere.
        if let Some(limit) = queue.drop_head_limit() {
            model.point(&overflow_deletes::RULE, limit.span);
            self.unless(&mut model, "overflow", Some("overflow"), |it| it.overflow_deletes = true);
        }
        self.lifetime(&mut model, queue, true);
        rabbitmq_spelling::report(queue, &mut model);
        model
    }

    /// Records and rates the settings that can delete the queue itself: `durable`, `auto_delete` and `expires`.
    fn lifetime(&self, model: &mut QueueModel, queue: &Queue, is_dlq: bool) {
        let flags = [
            ("durable", true, SettingId::Durable, Remedy::MakeDurable),
            ("auto_delete", false, SettingId::AutoDelete, Remedy::DisableAutoDelete),
        ];
        for (key, safe, id, remedy) in flags {
            if let Some(node) = queue.node.get(key).filter(|it| it.truth() != Some(safe)) {
                require(model, id, Fact::truth(Some(node), key, None, self.broker.answers));
                model.patches.extend(Patch::of(
                    remedy,
                    vec![Edit { at: node.span, text: safe.to_string() }],
                    None,
                ));
            }
        }
        if let Some(expiry) = self.duration(queue, "expires") {
            require(model, SettingId::QueueExpiry, expiry);
        }
        let expiry = model.fact(SettingId::QueueExpiry).known();
        let is_cleaned_up = expiry.is_some() || model.fact(SettingId::AutoDelete).known() == Some(1);
        let is_temporary = queue.is_named(TEMPORARY_WORDS)
            || queue.node.get("exclusive").and_then(Node::truth) == Some(true)
            || (is_cleaned_up
                && model.fact(SettingId::Durable).known() == Some(0)
                && queue.argument("dead-letter-exchange").is_none());
        for rule in [&non_durable_queue::RULE, &auto_delete_queue::RULE, &expiring_queue::RULE] {
            if is_dlq {
                model.rate(rule, Severity::Error);
            } else if is_temporary || (*rule == expiring_queue::RULE && expiry >= Some(DAY)) {
                model.note(rule, Assumption::EXPLICIT_CHOICE);
            }
        }
    }

    /// Builds the model of a policy that is given without its queues, so that their arguments are unknown.
    fn policy(&self, node: &Node) -> QueueModel {
        let kind =
            if field(node, "apply-to") == "classic_queues" { QueueType::Classic } else { QueueType::Quorum };
        let queue = &Queue {
            node,
            name: field(node, "name"),
            vhost: vhost(node),
            kind,
            policy: Some(node),
            questions: Vec::new(),
        };
        let dead_lettering_may_drop = falls_back_to_at_most_once(queue);
        let mut model = new_model(
            queue,
            Behavior { tries: 2, keeps_failures: true, dead_lettering_may_drop, ..Behavior::default() },
        );
        model.patches.extend(self.fixes.reject_publish(queue));
        let limit = self.broker.delivery_limit(queue);
        self.requeue_method(&mut model, queue, &limit);
        self.consumer_timeout(&mut model, queue);
        if queue.setting("dead-letter-exchange").is_some() {
            self.unless(&mut model, "topology", Some("bindings"), |it| it.dead_letters_unroutable = true);
        } else {
            self.unless(&mut model, "has_dlq", Some("x-dead-letter-exchange"), |it| {
                it.keeps_failures = false;
            });
        }
        Self::delivery_limit(&mut model, limit, false);
        rabbitmq_spelling::report(queue, &mut model);
        model
    }

    fn duration(&self, queue: &Queue, key: &str) -> Option<Fact> {
        queue.setting(key).map(|it| Fact::milliseconds(Some(it), key, None, self.broker.answers))
    }

    /// Applies `change` if question `id` was answered with no, or adds the question if it has no answer yet.
    fn unless(&self, model: &mut QueueModel, id: &str, missing: Option<&str>, change: fn(&mut Behavior)) {
        let mut changed = model.behavior;
        change(&mut changed);
        match self.broker.answers.truth(id) {
            Some(true) => {}
            Some(false) => model.behavior = changed,
            None => model.asks.push(Ask {
                missing: missing.map(str::to_owned),
                ..Ask::new(id, AnswerKind::Truth, vec![(Answer::No, changed, None)])
            }),
        }
    }

    fn delivery_limit(model: &mut QueueModel, limit: Fact, needs_version: bool) {
        if matches!(&limit, Fact::Unknown(name) if name == "version") {
            let ask = version_question();
            model.asks.push(if needs_version { ask.missing("rabbitmq_version") } else { ask });
            model.facts.push((SettingId::MaxAttempts, limit));
        } else {
            require(model, SettingId::MaxAttempts, limit);
        }
    }

    /// Since 4.3, a requeue with `basic.nack` does not count toward the delivery limit. One with `basic.reject` or a crash does.
    fn requeue_method(&self, model: &mut QueueModel, queue: &Queue, limit: &Fact) {
        const QUESTION: &str = "requeues_with_nack";
        let Broker { version, answers, .. } = *self.broker;
        // Without a version, a default limit is unknown, and the version is asked for first.
        let is_limited = limit.is_set() && (version.is_some() || queue.setting("delivery-limit").is_some());
        if queue.kind != QueueType::Quorum || !is_limited || version.is_some_and(|it| it < 403) {
            return;
        }
        // A message that crashes its consumer is still dead-lettered or dropped.
        let endless = Behavior { tries: 0, may_reject: true, ..model.behavior };
        match answers.truth(QUESTION) {
            Some(true) if version.is_some() => model.behavior = endless,
            Some(true) => model.asks.push(version_question().missing("rabbitmq_version")),
            None if answers.truth("requeues") != Some(false) => {
                let ask = Ask::new(QUESTION, AnswerKind::Truth, vec![(Answer::Yes, endless, None)]);
                model.asks.push(if version.is_some() { ask.missing(QUESTION) } else { ask });
            }
            _ => {}
        }
    }

    fn consumer_timeout(&self, model: &mut QueueModel, queue: &Queue) {
        // Since 4.3, only quorum queues have this timeout.
        if queue.kind != QueueType::Quorum && self.broker.version >= Some(403) {
            return;
        }
        let timeout =
            self.duration(queue, "consumer-timeout").map_or(Some(CONSUMER_TIMEOUT), |it| it.known());
        let Some(after) = timeout else { return };
        model.measures.push((Hazard::RedeliveredWhileRunning, Measure::after(timeout)));
        model.margins.run_doubled_after = timeout;
        if let Some(seconds) = self.broker.answers.number("longest_run") {
            model.behavior.run_may_outlive = seconds * 1000 > after;
        } else {
            let longer = Behavior { run_may_outlive: true, ..model.behavior };
            model.asks.push(Ask::new(
                "longest_run",
                AnswerKind::Seconds,
                vec![(Answer::More, longer, timeout)],
            ));
        }
    }
}

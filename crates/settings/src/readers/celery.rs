//! Celery: settings of the app, in a module, in calls, or in Django's capital letters.

use super::celery_config::{Found, NAMES, app_settings, task_options};
use super::celery_fixes::fixes;
use super::rabbitmq::CONSUMER_TIMEOUT;
use super::{Reader, Scope};
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::order::{Behavior, Hazard};
use crate::readers::Context;
use crate::script::{Given, Language, read as statements};
use crate::setting::SettingId;
use crate::source::{SourceFile, Span};
use crate::tree::Node;

/// How long a task is hidden when nobody sets it, in milliseconds.
const REDIS_LEASE: i64 = 3_600_000;
const SQS_LEASE: i64 = 1_800_000;

/// Whether a program has settings of Celery.
pub(crate) fn is_celery(text: &str) -> bool {
    let all = text.to_ascii_lowercase();
    let named = NAMES.iter().take(6).any(|it| all.contains(it.0) || text.contains(it.1))
        || all.contains("shared_task")
        || all.contains("celery(");
    named && (all.contains('=') || all.contains("conf.update(")) && !all.contains("kafkalistener")
}

pub(super) static READER: Reader = Reader { system: "celery", scope: Scope::File(read) };

fn read(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let (text, answers) = (file.text(), context.answers);
    let all = statements(file, Language::Python);
    let app = app_settings(text, &all);
    let mut models = Vec::new();
    // A task's own options count before those of the app.
    for statement in &all {
        let last = statement.name.rsplit('.').next().unwrap_or_default();
        if let (Given::Call(_, named), "task" | "shared_task") = (&statement.given, last) {
            let own = task_options(named);
            if !own.is_empty() {
                let rest = &text[statement.span.to..];
                let task = rest.split("def ").nth(1).and_then(|it| it.split('(').next()).unwrap_or("task");
                models.push(model(file, task.trim(), statement.span, &[app.clone(), own].concat(), answers));
            }
        }
    }
    if let Some(first) = app.first() {
        models.insert(0, model(file, "celery", Span { from: first.at, ..first.node.span }, &app, answers));
    }
    models
}

/// How long a task may stay unacknowledged, and whether that is the broker's own limit.
fn lease(found: &[Found], answers: &Answers) -> (Fact, bool) {
    let get = |key: &str| found.iter().rev().find(|it| it.key == key).map(|it| &it.node);
    let options = get("broker_transport_options");
    let said = options.and_then(|it| it.get("visibility_timeout"));
    let url = get("broker_url").and_then(Node::text).unwrap_or_default().to_ascii_lowercase();
    let is = |names: &[&str]| names.iter().any(|it| url.starts_with(it));
    let is_rabbitmq = is(&["amqp", "pyamqp", "librabbitmq"]);
    if options.is_some_and(|it| it.get("predefined_queues").is_some()) {
        return (Fact::Unknown("VisibilityTimeout".to_owned()), false);
    }
    // The option exists for Redis and SQS alone.
    if !is_rabbitmq && let Some(said) = said {
        return (Fact::seconds(Some(said), "visibility_timeout", None, answers), false);
    }
    match () {
        () if is(&["redis", "rediss", "sentinel", "valkey"]) => (Fact::default(REDIS_LEASE), false),
        () if is(&["sqs"]) => (Fact::default(SQS_LEASE), false),
        () if is_rabbitmq => (Fact::default(CONSUMER_TIMEOUT), true),
        () => (Fact::Unknown("broker_url".to_owned()), false),
    }
}

fn model(file: &SourceFile, name: &str, span: Span, found: &[Found], answers: &Answers) -> QueueModel {
    let get = |key: &str| found.iter().rev().find(|it| it.key == key).map(|it| &it.node);
    let truth = |key: &'static str| Fact::truth(get(key), key, Some(false), answers);
    let (late, rejects) = (truth("task_acks_late"), truth("task_reject_on_worker_lost"));
    let limit = get("task_time_limit").or(get("task_soft_time_limit"));
    let limit = Fact::seconds(limit, "task_time_limit", None, answers);
    let (lease, is_broker) = lease(found, answers);
    let is_late = late.known() == Some(1);
    // Whatever the broker is, none hides a task for longer than this.
    let shortest =
        lease.known().or(matches!(&lease, Fact::Unknown(it) if it == "broker_url").then_some(REDIS_LEASE));
    let outlives = match (&limit, shortest) {
        (Fact::Absent, Some(_)) => true,
        (Fact::Known { value, .. }, Some(lease)) => *value > lease,
        _ => false,
    };
    // From RabbitMQ 4.3 on quorum queues alone have this timeout, and Celery's are classic.
    let is_freed = is_broker && answers.number("broker_version").is_some_and(|it| it == 43 || it >= 403);
    let behavior = Behavior {
        tries: 2,
        has_letters: true,
        kill_loses: late.known() == Some(0),
        kill_settles: is_late && rejects.known() == Some(0),
        run_may_outlive: is_late && outlives && !is_freed,
        ..Behavior::default()
    };
    let mut model = QueueModel::new(name.to_owned(), span, behavior);
    model.margins.run_doubled_after = lease.known().filter(|_| is_late);
    model.measures = vec![(Hazard::RedeliveredWhileRunning, Measure::after(lease.known()))];
    if is_broker && is_late && answers.number("broker_version").is_none() {
        model.asks.push(Ask::new("broker_version", AnswerKind::Number, Vec::new()));
    }
    let longest = answers.number("countdowns").map(|it| it * 1000);
    if let Some(lease) = lease.known().filter(|_| !behavior.run_may_outlive) {
        // A task for later waits in the worker's hands, acknowledged or not.
        let waits = Behavior { wait_may_outlive: true, ..behavior };
        match longest {
            Some(longest) if longest > lease => {
                model.behavior = waits;
                model.measures.push((Hazard::RedeliveredWhileWaiting, Measure::after(Some(lease))));
            }
            Some(_) => {}
            None => model.asks.push(Ask::new(
                "countdowns",
                AnswerKind::Seconds,
                vec![(Answer::More, waits, Some(lease))],
            )),
        }
    }
    for fact in [&late, &rejects, &limit, &lease] {
        if let Fact::Unknown(name) = fact {
            model.asks.push(Ask::value(name));
        }
    }
    // A broker's own limit stands in its own file.
    model.patches = fixes(file, found, lease.known().filter(|_| !is_broker || !limit.is_set()), &limit);
    model.facts = vec![
        (SettingId::ACKS_LATE, late),
        (SettingId::REJECT_ON_WORKER_LOST, rejects),
        (SettingId::HANDLER_TIMEOUT, limit),
        (SettingId::VISIBILITY_TIMEOUT, lease),
    ];
    model
}

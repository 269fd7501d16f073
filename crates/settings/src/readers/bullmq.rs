//! BullMQ: the options of queues, jobs and workers, as they stand in a program.

use super::{Reader, Scope};
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::edit::{Edit, Patch, Remedy, beside};
use crate::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::order::{Behavior, Hazard};
use crate::readers::Context;
use crate::script::{Given, Language, read as statements, uncommented};
use crate::setting::SettingId;
use crate::source::{SourceFile, Span};
use crate::tree::{Member, Node, Value};

/// How long a worker holds a job before it has to renew its lock, in milliseconds.
const LOCK: i64 = 30_000;

pub(crate) fn is_program(text: &str) -> bool {
    let code = uncommented(text, Language::Braces);
    let has = |it: &str| code.contains(it);
    has("'bullmq'")
        || has("\"bullmq\"")
        || has("@nestjs/bullmq")
        || has("BullModule.")
        || (has("new Queue(") && (has("removeOnFail") || has("defaultJobOptions")))
}

pub(super) static READER: Reader = Reader { system: "bullmq", scope: Scope::File(read) };

fn read(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let (text, answers) = (file.text(), context.answers);
    let all = statements(file, Language::Braces);
    let calls = || {
        all.iter().filter_map(|it| {
            if let Given::Call(listed, _) = &it.given { Some((it.name.as_str(), listed)) } else { None }
        })
    };
    let named = |wanted: &'static str| {
        calls().filter(move |(name, _)| *name == wanted || name.rsplit('.').next() == Some(wanted))
    };
    let workers: Vec<_> = named("Worker").map(|(_, listed)| listed).collect();
    let mut models = Vec::new();
    let mut queues: Vec<_> = named("Queue")
        .filter_map(|(_, listed)| {
            Some((listed.first()?.name()?, listed.first()?.span, listed.get(1).and_then(job_options)))
        })
        .collect();
    // In NestJS a queue without job options has those of `forRoot`, which may be in another file.
    let unknown = Node::new(Value::Unknown("defaultJobOptions".to_owned()), 0, 0);
    let inherited = |queue: &Node| {
        let key = queue.get("configKey").and_then(Node::name);
        let mut roots = calls().filter(|(name, _)| *name == "BullModule.forRoot");
        let root = roots.find(|(_, listed)| listed.iter().rev().nth(1).and_then(Node::name) == key);
        root.map_or(Some(&unknown), |(_, listed)| listed.last().and_then(job_options))
    };
    for queue in named("registerQueue").flat_map(|(_, listed)| listed) {
        let options = job_options(queue).or_else(|| inherited(queue));
        queues.extend(queue.get("name").and_then(Node::name).map(|name| (name, queue.span, options)));
    }
    for (queue, span, options) in queues {
        let is_own = |worker: &&&Vec<Node>| worker.first().and_then(Node::name) == Some(queue);
        let worker = workers.iter().find(is_own).and_then(|it| it.get(2));
        // Where jobs are added here, their own options count.
        let added: Vec<_> =
            named("add").filter(|(_, listed)| listed.len() > 1).map(|(_, listed)| listed.get(2)).collect();
        let own = if added.is_empty() { vec![None] } else { added };
        let mut found: Vec<QueueModel> = Vec::new();
        for job in own {
            let model = model(text, queue, span, options, job, worker, answers);
            if found.iter().all(|it| it.behavior != model.behavior) {
                found.push(model);
            }
        }
        models.extend(found);
    }
    if models.is_empty() {
        for worker in workers {
            let queue = worker.first().and_then(Node::name).unwrap_or("queue");
            let span = worker.first().map_or(file.start(), |it| it.span);
            let mut model = model(text, queue, span, None, None, worker.get(2), answers);
            // How often a job is tried stands where it is added.
            if answers.value("attempts").is_none() {
                model.behavior.tries = 2;
                model.asks.push(Ask::value("attempts"));
            }
            models.push(model);
        }
    }
    models
}

/// The default job options in the options of a queue; unknown if those are.
fn job_options(options: &Node) -> Option<&Node> {
    if matches!(options.value, Value::Unknown(_)) { Some(options) } else { options.get("defaultJobOptions") }
}

/// Whether failed jobs are removed at once: `true`, or to keep none of them.
fn removes(node: Option<&Node>, answers: &Answers) -> Fact {
    let Some(node) = node else { return Fact::default(0) };
    let place = Some(node.span);
    match &node.value {
        Value::Number(number) => Fact::Known { value: i64::from(*number == 0), place },
        Value::Map(_) => {
            let is_none =
                ["count", "age"].iter().any(|it| node.get(it).and_then(Node::thousandths) == Some(0));
            Fact::Known { value: i64::from(is_none), place }
        }
        _ => Fact::truth(Some(node), "removeOnFail", None, answers),
    }
}

fn model(
    text: &str,
    queue: &str,
    span: Span,
    options: Option<&Node>,
    job: Option<&Node>,
    worker: Option<&Node>,
    answers: &Answers,
) -> QueueModel {
    let option = |name: &str| job.and_then(|it| it.get(name)).or_else(|| options?.get(name));
    // Options that are defined elsewhere are unknown, not the defaults.
    let imported = |name: &str| {
        Some(Node { value: Value::Unknown(format!("{}.{name}", options?.name()?)), span: options?.span })
    };
    let attempts =
        Fact::count(option("attempts").or(imported("attempts").as_ref()), "attempts", Some(1), answers);
    let removal = option("removeOnFail").or_else(|| worker?.get("removeOnFail"));
    let removed = removes(removal.or(imported("removeOnFail").as_ref()), answers);
    let lock =
        Fact::milliseconds(worker.and_then(|it| it.get("lockDuration")), "lockDuration", Some(LOCK), answers);
    let is_renewed = worker.and_then(|it| it.get("skipLockRenewal")).and_then(Node::truth) != Some(true);
    let tries = attempts.known();
    let run = answers.number(if is_renewed { "blocks_the_loop" } else { "longest_run" }).map(|it| it * 1000);
    let behavior = Behavior {
        tries: if tries.is_some_and(|it| it <= 1) { 1 } else { 2 },
        has_letters: removed.known() != Some(1),
        // A job that stalled comes again, however often it may be tried.
        lease_end_is_free: true,
        run_may_outlive: run.zip(lock.known()).is_some_and(|(run, lock)| run > lock),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(queue.to_owned(), span, behavior);
    model.measures = vec![
        (Hazard::RedeliveredWhileRunning, Measure::after(lock.known())),
        (Hazard::FailureDiscarded, Measure { attempts: tries.filter(|it| *it > 1), ..Measure::default() }),
    ];
    if run.is_none() {
        // The lock is renewed while the event loop turns.
        let id = if is_renewed { "blocks_the_loop" } else { "longest_run" };
        let longer = Behavior { run_may_outlive: true, ..behavior };
        model.asks.push(Ask::new(id, AnswerKind::Seconds, vec![(Answer::More, longer, lock.known())]));
    }
    for fact in [&attempts, &removed, &lock] {
        if let Fact::Unknown(name) = fact {
            model.asks.push(Ask::value(name));
        }
    }
    let kept =
        option("removeOnFail").map(|it| Edit { at: it.span, text: "{ age: 14 * 24 * 3600 }".to_owned() });
    model.patches.extend(kept.and_then(|it| Patch::of(Remedy::KeepFailures, vec![it], None)));
    let more = match option("attempts") {
        Some(said) => Some(Edit { at: said.span, text: "5".to_owned() }),
        None => job.or(options).and_then(|it| it.members().iter().find_map(|like| line(text, like))),
    };
    model.patches.extend(more.and_then(|it| Patch::of(Remedy::AllowRetries, vec![it], None)));
    model.facts = vec![
        (SettingId::MAX_ATTEMPTS, attempts),
        (SettingId::REMOVE_ON_FAIL, removed),
        (SettingId::VISIBILITY_TIMEOUT, lock),
    ];
    model
}

fn line(text: &str, like: &Member) -> Option<Edit> {
    let quotes = if text[like.at..].starts_with(['"', '\'']) { 2 } else { 0 };
    let name = Span::new(like.node.span.file, like.at, like.at + like.name.len() + quotes);
    beside(text, name, like.node.span, "attempts", "5").filter(|it| it.text.ends_with(','))
}

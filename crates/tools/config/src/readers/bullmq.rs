//! BullMQ: models a queue from the options of the queue, its jobs and its workers in source code.

use super::bullmq_candidates::PossibleAttempts;
use super::bullmq_project::{Queue, queues};
use super::bullmq_unlinked::{JOB_OPTIONS, may_delete};
use super::bullmq_usage::is_root;
use super::{Reader, Scope, applications, job_severity};
use crate::Applicability;
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::{Edit, Patch, Remedy, indent};
use crate::input::source::{SourceFile, Sources, Span};
use crate::model::fact::{Answers, Fact};
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::parse::expression::unknown;
use crate::parse::program::{self, Language, SPREAD, Visit, option, walk};
use crate::readers::Context;
use crate::rules::ignored_setting::{Cause, IgnoredSetting};
use crate::tree::{Node, Value};
use syntax::ast::{Expr, ExprKind};

/// The default `lockDuration`: how long a worker's lock on a job lasts unless renewed, in milliseconds.
const LOCK: i64 = 30_000;

pub(super) static READER: Reader = Reader {
    system: "bullmq",
    scope: Scope::Project {
        group: |files, sources| applications::group(files, |it| is_root(it, sources)),
        read: |files, context| Ok(read(files, context)),
    },
};

fn read(files: &[&SourceFile], context: &Context) -> Vec<QueueModel> {
    let (mut models, mut repeats) = (Vec::<QueueModel>::new(), Vec::new());
    for queue in queues(files, context.sources) {
        let first = models.len();
        for (job, is_presumed) in jobs(&queue) {
            let model = model(&queue, job.as_ref(), context);
            let is_same = |it: &QueueModel| {
                (it.behavior, it.asks.len(), it.qualifiers.len(), &it.ignored)
                    == (model.behavior, model.asks.len(), model.qualifiers.len(), &model.ignored)
            };
            if !models[first..].iter().any(is_same) {
                models.push(model);
            } else if is_presumed {
                repeats.push(model);
            }
        }
        if let Some(model) = models.get_mut(first) {
            model.ignored.extend(misplaced(&queue));
            for (call, _) in queue.unlinked.iter().filter(|it| it.0.job(it.1).is_none()) {
                model.ignore_misspelled(&call.options, JOB_OPTIONS);
            }
        }
    }
    // Each unlinked call is a place where the application makes its choice, but equal ones are listed once.
    let listed = models.len();
    models.append(&mut repeats);
    job_severity::rate_convention(&mut models);
    models.truncate(listed);
    models
}

/// The options of each job to check, and whether it is only presumed to be this queue's. `None` stands for a
/// job that has only the queue's defaults.
fn jobs(queue: &Queue) -> Vec<(Option<Node>, bool)> {
    let presumed: Vec<_> =
        queue.unlinked.iter().filter_map(|(call, link)| Some((Some(call.job(*link)?), true))).collect();
    // A presumed job must not hide what the queue itself sets.
    let deletes = queue.defaults.iter().chain(&queue.worker).any(|it| may_delete(it.get("removeOnFail")));
    let plain = (queue.jobs.is_empty() && (presumed.is_empty() || deletes)).then_some(None);
    queue.jobs.iter().cloned().chain(plain).map(|it| (it, false)).chain(presumed).collect()
}

/// The job options that have no effect because they are given only to a queue or a worker, and not also to a job.
fn misplaced(queue: &Queue) -> impl Iterator<Item = IgnoredSetting> {
    let options = || queue.jobs.iter().flatten().chain(&queue.defaults);
    let unused = queue.misplaced.iter().filter(move |member| {
        !options().filter_map(|it| it.get(&member.name)).any(|it| it.span == member.node.span)
    });
    unused.map(|it| IgnoredSetting { cause: Cause::JobOption, span: it.node.span, patch: None })
}

/// Whether the value at `at` is a shorthand property such as `{ attempts }`, whose text is also the key.
fn is_shorthand(name: &str, at: Span, sources: &Sources) -> bool {
    let file = sources.get(at.file).filter(|it| it.text().get(at.from..at.to) == Some(name));
    let Some(Ok(module)) = file.map(|it| program::parse(it, Language::JavaScript, sources)) else {
        return false;
    };
    walk(&module.body).any(|it| {
        let Visit::Expr(Expr { kind: ExprKind::Map(entries), .. }) = it else { return false };
        entries.iter().filter_map(|it| it.key.as_ref()).any(|key| key.span.start == at.from)
    })
}

/// Whether failed jobs are removed at once: `true`, or a count or age of zero.
fn removes(node: Option<&Node>, answers: &Answers) -> Fact {
    let Some(node) = node else { return Fact::default(0) };
    let place = Some(node.span);
    match &node.value {
        Value::Number(number) => Fact::Known { value: i64::from(*number == 0), place },
        Value::Map(_) => {
            let count = Fact::count(option(node, "count").as_ref(), "removeOnFail.count", None, answers);
            if matches!(count, Fact::Unknown(_)) {
                return count;
            }
            let is_none = count.known() == Some(0) || node.get("age").and_then(Node::thousandths) == Some(0);
            Fact::Known { value: i64::from(is_none), place }
        }
        _ => Fact::truth(Some(node), "removeOnFail", None, answers),
    }
}

/// A job's attempts, of which `written` is the setting, and the code to ask about if they are unknown and that matters.
fn attempts(
    queue: &Queue,
    job: Option<&Node>,
    written: Option<&Node>,
    answers: &Answers,
) -> (Fact, Option<Span>) {
    let count = |node: Option<&Node>| Fact::count(node, "attempts", Some(1), answers);
    let own = count(written);
    // If no call is known to add this queue's jobs, an unlinked one may, with its own attempts.
    if !queue.jobs.is_empty() || job.is_some() || own.known().is_none() {
        return (own, written.map(|it| it.span));
    }
    let lists = || queue.possible_attempts.iter();
    let differing =
        lists().filter_map(|list| list.iter().find(|it| count(Some(&it.value)).known() != own.known()));
    let Some(PossibleAttempts { variable, value: other, .. }) = differing.min_by_key(|it| it.position) else {
        return (own, written.map(|it| it.span));
    };
    // If every job is retried, the exact number changes no finding.
    let always_retries = own.known() > Some(1)
        && lists().flat_map(|it| it.iter()).all(|it| it.value.thousandths() > Some(1000));
    let either = unknown(format!("{variable}.attempts"), other.span);
    (count(Some(&either)), (!always_retries).then_some(other.span))
}

fn model(queue: &Queue, job: Option<&Node>, context: &Context) -> QueueModel {
    let (answers, worker) = (context.answers, queue.worker.as_ref());
    let get = |name: &str| job.into_iter().chain(&queue.defaults).find_map(|it| option(it, name));
    let written = |name: &str| job.into_iter().chain(&queue.defaults).find_map(|it| it.get(name));
    let (attempts, attempts_question) = attempts(queue, job, get("attempts").as_ref(), answers);
    let removal = get("removeOnFail").or_else(|| option(worker?, "removeOnFail"));
    let removed = removes(removal.as_ref(), answers);
    let age = removal
        .as_ref()
        .filter(|it| it.is_map() && removed.known() == Some(0))
        .and_then(|it| option(it, "age"));
    let retention = Fact::seconds(age.as_ref(), "removeOnFail.age", None, answers);
    let lock = Fact::milliseconds(
        worker.and_then(|it| option(it, "lockDuration")).as_ref(),
        "lockDuration",
        Some(LOCK),
        answers,
    );
    let is_renewed = worker.and_then(|it| it.get("skipLockRenewal")).and_then(Node::truth) != Some(true);
    let tries = attempts.known();
    let run = answers.number(if is_renewed { "blocks_the_loop" } else { "longest_run" }).map(|it| it * 1000);
    let behavior = Behavior {
        tries: if tries.is_some_and(|it| it <= 1) { 1 } else { 2 },
        keeps_failures: removed.known() != Some(1),
        may_expire_in_dlq: retention.known().is_some_and(|it| it < context.bounds.look),
        // A stalled job is redelivered regardless of its `attempts`.
        timeout_is_no_attempt: true,
        run_may_outlive: run.zip(lock.known()).is_some_and(|(run, lock)| run > lock),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(queue.name.clone(), queue.span, behavior);
    // Deletion is often deliberate: a failed job that is kept blocks its ID, and a repeating job runs again anyway.
    let is_discard_intended =
        queue.has_listener || ["jobId", "repeat", "deduplication"].iter().any(|it| written(it).is_some());
    model.measures = vec![
        (Hazard::ExpiredInDlq, Measure { kept: retention.known(), ..Measure::default() }),
        (Hazard::RedeliveredWhileRunning, Measure::after(lock.known())),
        (Hazard::FailureDiscarded, Measure { attempts: tries.filter(|it| *it > 1), ..Measure::default() }),
    ];
    if run.is_none() {
        // The worker renews the lock as long as the event loop is not blocked.
        let id = if is_renewed { "blocks_the_loop" } else { "longest_run" };
        let longer = Behavior { run_may_outlive: true, ..behavior };
        model.asks.push(Ask::new(id, AnswerKind::Seconds, vec![(Answer::More, longer, lock.known())]));
    }
    if attempts_question.is_some() {
        model.ask(&attempts, attempts_question);
    }
    let places = [&removal, &age].map(|it| it.as_ref().map(|it| it.span));
    for (fact, span) in [&removed, &retention].into_iter().zip(places).chain(run.and(Some((&lock, None)))) {
        model.ask(fact, span);
    }
    if !removal.as_ref().is_some_and(Node::is_map) {
        model.mark_boolean(&removed);
    }
    let change = |remedy, name, node: Option<Node>, value: &str| {
        let at = node?.span;
        let text = if is_shorthand(name, at, context.sources) {
            format!("{name}: {value}")
        } else {
            value.to_owned()
        };
        // Kept jobs use Redis memory and block their job IDs.
        Some(Patch::of(remedy, vec![Edit { at, text }], None)?.needs(Applicability::NeedsDecision))
    };
    let days = (context.bounds.look / 86_400_000 + 1).max(14);
    let seconds = format!("{days} * 24 * 3600");
    model.patches.extend(change(
        Remedy::KeepFailures,
        "removeOnFail",
        removal,
        &format!("{{ age: {seconds} }}"),
    ));
    model.patches.extend(change(Remedy::ExtendDlqRetention, "age", age, &seconds));
    let retry = change(Remedy::AllowRetries, "attempts", get("attempts"), "5")
        .or_else(|| add_attempts(job.or(queue.defaults.as_ref())?, context.sources));
    // A default backoff is still used by the jobs that set their own `attempts`.
    let is_shared =
        queue.may_get_attempts || queue.jobs.iter().flatten().any(|it| option(it, "attempts").is_some());
    let backoff = if is_shared { job.and_then(|it| it.get("backoff")) } else { written("backoff") };
    if let Some(backoff) = backoff.filter(|_| attempts.is_default()) {
        model.ignored.push(IgnoredSetting {
            cause: Cause::NeedsAttempts,
            span: backoff.span,
            patch: retry.clone(),
        });
    }
    model.patches.extend(retry);
    for options in job.into_iter().chain(&queue.defaults) {
        model.ignore_misspelled(options, JOB_OPTIONS);
    }
    model.facts = vec![
        (SettingId::MaxAttempts, attempts),
        (SettingId::RemoveOnFail, removed),
        (SettingId::VisibilityTimeout, lock),
    ];
    if retention.is_set() {
        model.facts.push((SettingId::DlqRetention, retention));
    }
    model.state_fallbacks(None, Language::JavaScript, context.sources);
    job_severity::rate_failures(&mut model, is_discard_intended);
    model
}

fn add_attempts(options: &Node, sources: &Sources) -> Option<Patch> {
    let first = options.members().iter().find(|it| it.name != SPREAD)?;
    let (file, text) = (first.node.span.file, sources.text(first.node.span.file));
    // An entry that was assigned later is not inside the braces.
    text.get(first.at..first.node.span.from).filter(|it| !it.contains('='))?;
    let space = indent(text, first.at).map_or_else(|| " ".to_owned(), |it| format!("\n{it}"));
    Patch::of(Remedy::AllowRetries, vec![Edit::insert(file, first.at, format!("attempts: 5,{space}"))], None)
}

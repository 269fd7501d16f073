//! Sidekiq: the options of jobs and of the server, in Ruby code or in `sidekiq.yml`.

use super::flow::located;
use super::sidekiq_code::{Application, Job, methods};
use super::sidekiq_options::{Options, Timing, Values};
use super::{Reader, Scope, applications, job_severity, sidekiq_routing};
use crate::Assumption;
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::{Edit, Patch, Remedy};
use crate::input::relevance::base_name;
use crate::input::source::{SourceFile, Sources, Span};
use crate::model::caveat::SIDEKIQ_ENVIRONMENT;
use crate::model::fact::Fact;
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::parse::program::{Language, parse};
use crate::readers::Context;
use crate::rules::no_letters;
use crate::tree::{Node, Value};

pub(super) static READER: Reader = Reader {
    system: "sidekiq",
    scope: Scope::Project {
        group: |files, sources| applications::group(files, |it| configures_server(it, sources)),
        read: |files, context| Ok(read(files, context)),
    },
};

/// Sidekiq's default number of retries.
const RETRIES: i64 = 25;

/// Whether a text appears to use Sidekiq or Active Job.
pub(crate) fn is_program(text: &str) -> bool {
    let has = |words: &[&str]| words.iter().any(|it| text.contains(it));
    has(&["sidekiq_options", "Sidekiq::", "Sidekiq.", "queue_as", "queue_adapter", "queue_name_prefix"])
        || has(&["< ApplicationJob", "< ActiveJob::Base", "default_queue_name"])
        || (has(&[".set("]) && has(&[".perform_"]))
}

/// Whether a file calls `configure_server`, and so is an application's initializer.
fn configures_server(file: &SourceFile, sources: &Sources) -> bool {
    file.text().contains("configure_server")
        && parse(file, Language::Ruby, sources)
            .is_ok_and(|module| methods(&module).any(|(name, _)| name == "configure_server"))
}

/// Whether the imported values of this call or option matter.
pub(super) fn is_wanted(name: &str) -> bool {
    matches!(name, "sidekiq_options" | "retry" | "dead" | "queue" | "queue_as")
}

/// Whether a document is `sidekiq.yml`.
pub(crate) fn is_config(node: &Node) -> bool {
    let has = |name| setting(node, name).is_some();
    node.get(":max_retries").is_some()
        || (has("max_retries") && (node.members().len() == 1 || has("queues") || has("concurrency")))
        || (has("concurrency") && has("queues"))
}

/// Like [`is_config`], but a list of queues is enough if the file's name says Sidekiq. Other libraries have that key too.
pub(super) fn is_config_of(file: &SourceFile, root: &Node) -> bool {
    let name = base_name(&file.name);
    let lists_queues = |section: &Node| {
        section.get(":queues").is_some() || (name.starts_with("sidekiq.") && section.get("queues").is_some())
    };
    is_config(root)
        || (name.contains("sidekiq")
            && (lists_queues(root) || root.members().iter().any(|it| lists_queues(&it.node))))
}

/// An entry of `sidekiq.yml`, whose keys are strings or symbols.
pub(super) fn setting<'a>(section: &'a Node, name: &str) -> Option<&'a Node> {
    section.get(name).or_else(|| section.get(&format!(":{name}")))
}

fn read(files: &[&SourceFile], context: &Context) -> Vec<QueueModel> {
    let mut application = Application::default();
    for file in files {
        let documents = (file.extension() != Some("rb")).then(|| context.sources.documents(file));
        if let Some(root) = documents.iter().flat_map(|it| &it.roots).find(|it| is_config_of(file, it)) {
            let server = &mut application.server;
            let retries = setting(root, "production")
                .into_iter()
                .chain([root])
                .find_map(|it| setting(it, "max_retries"));
            if let Some(retries) = retries {
                // Each config file may belong to another process.
                let is_first = server.configured_retries.is_empty();
                server
                    .configured_retries
                    .set(retries.clone(), if is_first { Timing::Certain } else { Timing::Deferred });
            }
            let sections = setting(root, "production").into_iter().chain([root]);
            sections.filter(|_| retries.is_none()).for_each(|it| server.defaults.note_misnamed_limit(it));
            server.has_environment |= setting(root, "production").is_some();
            server.span.get_or_insert(root.span);
        } else {
            application.add(file, context.sources);
        }
    }
    let server = &application.server;
    let defaults = server.span.map(|span| model(&[&Job::unnamed()], span, &application, context));
    let (mut own, mut inherited, mut clean) = (Vec::new(), Vec::new(), Vec::new());
    for job in &application.jobs {
        let lineage = application.lineage(job, context.sources);
        let queue_as = Values::of([&job.queue_as]).all().next().map(|it| it.span);
        let mut model = match (job.span(), queue_as.or(job.definition)) {
            (Some(span), _) => model(&lineage, span, &application, context),
            // Active Job has its own retries, so only the queue is checked.
            (None, Some(span)) => QueueModel::new(
                job.name.clone(),
                span,
                Behavior { tries: 2, keeps_failures: true, ..Behavior::default() },
            ),
            (None, None) => continue,
        };
        sidekiq_routing::check(&mut model, &lineage, &application, context);
        if job.span().is_some() || model.unserved.is_some() || !model.asks.is_empty() {
            let inherits = job.options.retry.is_empty() && job.options.dead.is_empty();
            if inherits && !model.behavior.keeps_failures { &mut inherited } else { &mut own }.push(model);
        } else if server.is_active_job_adapter && is_active_job(&lineage) {
            clean.push(model);
        }
    }
    // Count inheriting jobs separately. Otherwise, giving one of them its own setting could raise a severity.
    job_severity::rate_convention(&mut own);
    job_severity::rate_convention(&mut inherited);
    let mut models: Vec<_> = defaults.into_iter().chain(own).chain(inherited).collect();
    // Active Job classes without a finding are listed only if the application would otherwise seem to have no queue.
    if models.is_empty() {
        models = clean;
    }
    if let Some(model) = models.first_mut().filter(|_| server.has_environment) {
        model.caveat(SIDEKIQ_ENVIRONMENT.about("production"));
    }
    models
}

/// Whether a class is a job of Active Job that uses the application's adapter.
fn is_active_job(lineage: &[&Job]) -> bool {
    let base = lineage.last().and_then(|it| it.parent.as_deref());
    matches!(base, Some("ApplicationJob" | "ActiveJob::Base"))
        && (lineage[0].has_perform || !lineage[0].queue_as.is_empty())
        && lineage.iter().all(|it| !it.has_adapter)
}

/// Builds a job's model. `lineage` is the job's class followed by its superclasses.
fn model(lineage: &[&Job], span: Span, application: &Application, context: &Context) -> QueueModel {
    let (job, server, answers) = (lineage[0], &application.server, context.answers);
    let (mut retry, dead) =
        (application.values(lineage, |it| &it.retry), application.values(lineage, |it| &it.dead));
    let mut retry_name = "retry";
    if retry.all().all(|it| it.truth() == Some(true)) {
        (retry, retry_name) = (Values::of([&server.max_retries, &server.configured_retries]), "max_retries");
    }
    let is_certain = retry.uncertain.is_empty() && dead.uncertain.is_empty();
    let doubts = [retry.uncertain.first(), dead.uncertain.first()].map(|it| it.map(|it| it.span));
    // An answer cannot distinguish 0 from `false`, which deletes the job.
    let disabled = retry.all().find(|it| it.value == Value::Bool(false));
    let disabled = disabled.filter(|_| doubts[0].is_some() && answers.value(retry_name) == Some(0));
    let (retry, dead) = (disabled.cloned().or_else(|| retry.node(retry_name)), dead.node("dead"));
    let (retry, dead) = (retry.as_ref(), dead.as_ref());
    let is_never = retry.is_some_and(|it| it.value == Value::Bool(false));
    let retries = match retry {
        Some(Node { value: Value::Bool(retry), span }) => {
            Fact::Known { value: if *retry { RETRIES } else { 0 }, place: Some(*span) }
        }
        _ => Fact::count(retry, "retry", Some(RETRIES), answers),
    };
    // The first attempt comes before the retries.
    let attempts = match retries {
        Fact::Known { value, place } => Fact::Known { value: value.saturating_add(1), place },
        fact => fact,
    };
    let keeps = Fact::truth(dead, "dead", Some(true), answers);
    let is_kept = !is_never && keeps.known() != Some(0);
    // The fetch strategy is reported once, on the server.
    let is_reported = server.span.is_some_and(|it| it != span);
    let uncertain_fetch = server.uncertain_fetch.filter(|_| server.has_super_fetch != Some(true));
    let has_super_fetch = server.has_super_fetch.filter(|_| uncertain_fetch.is_none());
    let fetches = is_reported.then_some(true).or(has_super_fetch).or(answers.truth("super_fetch"));
    let behavior = Behavior {
        tries: if attempts.known() == Some(1) { 1 } else { 2 },
        keeps_failures: is_kept,
        // Without a reliable fetch strategy, a job is removed from Redis as soon as it is fetched.
        kill_loses: fetches == Some(false),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(job.name.clone(), span, behavior);
    let own = if server.span == Some(span) { &server.defaults } else { &job.options };
    model.ignored.extend([own].into_iter().chain(application.overrides_of(job)).flat_map(Options::ignored));
    // `retry: false` skips `sidekiq_retries_exhausted`, but not the death handlers.
    let is_discard_intended = server.has_death_handler
        || ["Schedul", "Cron", "Periodic"].iter().any(|it| job.name.contains(it))
        || (!is_never && lineage.iter().any(|it| it.handles_exhaustion));
    let tries = attempts.known().filter(|it| *it > 1);
    model.measures = vec![(Hazard::FailureDiscarded, Measure { attempts: tries, ..Measure::default() })];
    if fetches.is_none() {
        let loses = Behavior { kill_loses: true, ..behavior };
        let missing = uncertain_fetch.map(|it| located("super_fetch!", it, context.sources));
        model.asks.push(Ask {
            missing,
            ..Ask::new("super_fetch", AnswerKind::Truth, vec![(Answer::No, loses, None)])
        });
    }
    for (fact, doubt) in [&attempts, &keeps].into_iter().zip(doubts) {
        if let Fact::Unknown(name) = fact {
            let missing = doubt.map_or(name.clone(), |it| located(name, it, context.sources));
            model.asks.push(Ask::value(name).missing(&missing));
        }
    }
    model.mark_boolean(&keeps);
    let change = |remedy: Remedy, node: Option<&Node>, value: &str| {
        Patch::of(remedy, vec![Edit { at: node?.span, text: value.to_owned() }], None)
    };
    let keep_failures = if is_never {
        // `retry: 0` keeps the job without running it again.
        let edits = [(retry, "0"), (dead, "true")]
            .into_iter()
            .filter_map(|(node, text)| Some(Edit { at: node?.span, text: text.to_owned() }));
        Patch::of(Remedy::KeepFailures, edits.collect(), None)
    } else {
        change(Remedy::KeepFailures, dead, "true")
    };
    if is_certain {
        model.patches =
            [keep_failures, change(Remedy::AllowRetries, retry, "5")].into_iter().flatten().collect();
    }
    model.facts = vec![(SettingId::MaxAttempts, attempts)];
    job_severity::rate_failures(&mut model, is_discard_intended);
    // `retry: false` deletes jobs as a side effect, but `dead: false` has no other purpose.
    if tries.is_some() && !is_discard_intended {
        model.note(&no_letters::RULE, Assumption::EXPLICIT_CHOICE);
    }
    if let Some(cause) = if is_never { retry } else { dead } {
        model.point(&no_letters::RULE, cause.span);
    }
    model
}

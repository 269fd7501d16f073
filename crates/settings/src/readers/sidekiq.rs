//! Sidekiq: the options of jobs and of the server, as they stand in a program or in `sidekiq.yml`.

use super::celery_config::enclosing;
use super::{Reader, Scope, applications, job_severity};
use crate::Assumption;
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::edit::{Edit, Patch, Remedy};
use crate::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::order::{Behavior, Hazard};
use crate::readers::Context;
use crate::rules::ignored_setting::{Cause, IgnoredSetting};
use crate::rules::no_letters;
use crate::script::{Given, Language, imports, option, uncommented};
use crate::setting::SettingId;
use crate::source::{SourceFile, Span};
use crate::tree::{Node, Value};
use std::collections::BTreeMap;

pub(super) static READER: Reader = Reader {
    system: "sidekiq",
    scope: Scope::Project {
        group: |files| applications::group(files, |it| it.text().contains("configure_server")),
        read: |files, context| Ok(read(files, context)),
    },
};

/// The most superclasses that are followed.
const MAX_ANCESTORS: usize = 8;

/// How often a job is tried again when nobody says so.
const RETRIES: i64 = 25;

pub(crate) fn is_program(text: &str) -> bool {
    let code = uncommented(text, Language::Ruby);
    ["sidekiq_options", "Sidekiq::", "Sidekiq."].iter().any(|it| code.contains(it))
}

/// Whether the imported values of this call or option matter.
pub(super) fn is_wanted(name: &str) -> bool {
    matches!(name, "sidekiq_options" | "retry" | "dead")
}

/// Whether a document is `sidekiq.yml`.
pub(crate) fn is_config(node: &Node) -> bool {
    let has = |name: &str| node.get(name).or_else(|| node.get(&format!(":{name}"))).is_some();
    node.get(":max_retries").is_some()
        || (has("max_retries") && (node.members().len() == 1 || has("queues") || has("concurrency")))
        || (has("concurrency") && has("queues"))
}

/// The settings that apply to all jobs of an application.
#[derive(Default)]
struct Server {
    span: Option<Span>,
    defaults: Vec<Node>,
    max_retries: Option<Node>,
    has_super_fetch: Option<bool>,
    has_death_handler: bool,
}

struct Job {
    name: String,
    span: Span,
    parent: Option<String>,
    /// In ascending precedence.
    options: Vec<Node>,
    handles_exhaustion: bool,
}

impl Job {
    fn new(name: &str, span: Span) -> Self {
        Job { name: name.to_owned(), span, parent: None, options: Vec::new(), handles_exhaustion: false }
    }
}

fn read(files: &[&SourceFile], context: &Context) -> Vec<QueueModel> {
    let (mut server, mut jobs) = (Server::default(), Vec::new());
    for file in files {
        let documents = (file.extension() != Some("rb")).then(|| context.sources.documents(file));
        if let Some(root) = documents.iter().flat_map(|it| &it.roots).find(|it| is_config(it)) {
            let sections = [root.get("production"), root.get(":production"), Some(root)];
            let retries = sections
                .into_iter()
                .flatten()
                .find_map(|it| it.get("max_retries").or(it.get(":max_retries")));
            server.max_retries = server.max_retries.or(retries.cloned());
            server.span.get_or_insert(root.span);
        } else {
            jobs.extend(program(file, &mut server, context));
        }
    }
    let classes: BTreeMap<_, _> = jobs.iter().map(|it| (it.name.as_str(), it)).collect();
    let defaults = server.span.map(|span| Job::new("sidekiq", span));
    let describe = |job: &Job| {
        let lineage = std::iter::successors(Some(job), |it| classes.get(it.parent.as_deref()?).copied());
        model(&lineage.take(MAX_ANCESTORS).collect::<Vec<_>>(), &server, context.answers)
    };
    let mut models: Vec<_> = defaults.iter().chain(&jobs).map(describe).collect();
    job_severity::rate_convention(&mut models);
    models
}

/// Reads a file's job classes, and adds its global settings to the server's.
fn program(file: &SourceFile, server: &mut Server, context: &Context) -> Vec<Job> {
    let text = file.text();
    let code = uncommented(text, Language::Ruby);
    if let Some(at) = ["configure_server", "super_fetch!"]
        .iter()
        .filter(|it| code.contains(**it))
        .find_map(|it| text.find(it))
    {
        server.span = Some(Span::new(file.id, at, at));
        let is_reliable = code.contains("super_fetch!") || code.contains("reliable_fetch!");
        server.has_super_fetch = server.has_super_fetch.max(Some(is_reliable));
    }
    server.has_death_handler |= code.contains("death_handlers");
    let handles_exhaustion = code.contains("sidekiq_retries_exhausted");
    let job_at = |span: Span| {
        let line = &text[file.line_at(span.from).1];
        let mut headers = [line.trim_start()].into_iter().chain(enclosing(text, span.from));
        let header = headers.find_map(|it| it.strip_prefix("class ").or(it.strip_prefix("module ")));
        let mut words =
            header.unwrap_or("sidekiq").split([';', '#']).take(1).flat_map(|it| it.split('<')).map(str::trim);
        let name = words.next().unwrap_or_default();
        Job { parent: words.next().map(str::to_owned), handles_exhaustion, ..Job::new(name, span) }
    };
    let mut jobs: Vec<Job> = Vec::new();
    for statement in imports::read(file, Language::Ruby, context.sources, &is_wanted) {
        match (statement.method(), &statement.given) {
            ("sidekiq_options", Given::Call(..)) if !text[..statement.span.from].ends_with("def ") => {
                let job = Job { options: statement.nodes().cloned().collect(), ..job_at(statement.span) };
                match jobs.last_mut().filter(|it| it.name == job.name) {
                    Some(known) => known.options.extend(job.options),
                    None => jobs.push(job),
                }
            }
            ("default_job_options" | "default_worker_options", Given::Value(node)) => {
                server.defaults.push(node.clone());
                server.span.get_or_insert(statement.span);
            }
            ("max_retries", Given::Value(node))
                if ["config", "Sidekiq"].iter().any(|it| statement.name.starts_with(it)) =>
            {
                server.max_retries = Some(node.clone());
            }
            _ => {}
        }
    }
    for mixin in ["include Sidekiq::Job", "include Sidekiq::Worker", "include Sidekiq::IterableJob"] {
        for (at, _) in text.match_indices(mixin).filter(|_| code.contains(mixin)) {
            let job = job_at(Span::new(file.id, at, at + mixin.len()));
            if jobs.iter().all(|it| it.name != job.name) && code.contains(&job.name) {
                jobs.push(job);
            }
        }
    }
    jobs
}

/// A retry count under a name that `sidekiq_options` does not read.
fn misnamed_retry(job: &Job) -> Option<IgnoredSetting> {
    let mut members = job.options.iter().flat_map(Node::members);
    let member = members.find(|it| matches!(&*it.name, "retries" | "max_retries"))?;
    let span = Span { from: member.at, to: member.node.span.from, ..member.node.span };
    let patch = Patch::of(Remedy::UseValidValue, vec![Edit { at: span, text: "retry: ".to_owned() }], None);
    job.options.iter().all(|it| option(it, "retry").is_none()).then_some(IgnoredSetting {
        cause: Cause::Name,
        span,
        patch,
    })
}

/// `lineage` is a job class followed by its superclasses.
fn model(lineage: &[&Job], server: &Server, answers: &Answers) -> QueueModel {
    let job = lineage[0];
    let get = |name: &str| {
        let own = lineage.iter().flat_map(|it| it.options.iter().rev());
        own.chain(server.defaults.iter().rev()).find_map(|it| option(it, name))
    };
    let (retry, dead) = (get("retry").filter(|it| it.truth() != Some(true)), get("dead"));
    let (retry, dead) = (retry.as_ref().or(server.max_retries.as_ref()), dead.as_ref());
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
    let is_reported = server.span.is_some_and(|it| it != job.span);
    let fetches = is_reported.then_some(true).or(server.has_super_fetch).or(answers.truth("super_fetch"));
    let behavior = Behavior {
        tries: if attempts.known() == Some(1) { 1 } else { 2 },
        has_letters: is_kept,
        // Redis forgets a job as soon as it is fetched.
        kill_loses: fetches == Some(false),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(job.name.clone(), job.span, behavior);
    model.ignored.extend(misnamed_retry(job));
    // `retry: false` skips `sidekiq_retries_exhausted`, but not the death handlers.
    let is_discard_intended = server.has_death_handler
        || ["Schedul", "Cron", "Periodic"].iter().any(|it| job.name.contains(it))
        || (!is_never && lineage.iter().any(|it| it.handles_exhaustion));
    let tries = attempts.known().filter(|it| *it > 1);
    model.measures = vec![(Hazard::FailureDiscarded, Measure { attempts: tries, ..Measure::default() })];
    if fetches.is_none() {
        let loses = Behavior { kill_loses: true, ..behavior };
        model.asks.push(Ask::new("super_fetch", AnswerKind::Truth, vec![(Answer::No, loses, None)]));
    }
    for fact in [&attempts, &keeps] {
        if let Fact::Unknown(name) = fact {
            model.asks.push(Ask::value(name));
        }
    }
    let change = |remedy: Remedy, node: Option<&Node>, value: &str| {
        Patch::of(remedy, vec![Edit { at: node?.span, text: value.to_owned() }], None)
    };
    let letters = if is_never {
        // `retry: 0` keeps the job without running it again.
        let edits = [(retry, "0"), (dead, "true")]
            .into_iter()
            .filter_map(|(node, text)| Some(Edit { at: node?.span, text: text.to_owned() }));
        Patch::of(Remedy::KeepFailures, edits.collect(), None)
    } else {
        change(Remedy::KeepFailures, dead, "true")
    };
    model.patches = [letters, change(Remedy::AllowRetries, retry, "5")].into_iter().flatten().collect();
    model.facts = vec![(SettingId::MAX_ATTEMPTS, attempts)];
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

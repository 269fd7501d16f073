//! Sidekiq: the options of jobs and of the server, as they stand in a program or in `sidekiq.yml`.

use super::{Reader, Scope};
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::edit::{Edit, Patch, Remedy};
use crate::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::order::{Behavior, Hazard};
use crate::readers::Context;
use crate::script::{Given, Language, read as statements, uncommented};
use crate::setting::SettingId;
use crate::source::{SourceFile, Span};
use crate::tree::{Node, Value};

pub(super) static READER: Reader = Reader { system: "sidekiq", scope: Scope::File(read_file) };

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    let models: Vec<_> =
        documents.roots.iter().filter(|it| is_config(it)).map(|it| config(it, context.answers)).collect();
    if models.is_empty() { program(file, context.answers) } else { models }
}

/// How often a job is tried again when nobody says so.
const RETRIES: i64 = 25;

pub(crate) fn is_program(text: &str) -> bool {
    let code = uncommented(text, Language::Ruby);
    ["sidekiq_options", "Sidekiq::", "Sidekiq."].iter().any(|it| code.contains(it))
}

/// Whether a document is `sidekiq.yml`.
pub(crate) fn is_config(node: &Node) -> bool {
    let has = |name: &str| node.get(name).or_else(|| node.get(&format!(":{name}"))).is_some();
    has("max_retries") || (has("concurrency") && has("queues"))
}

pub(crate) fn config(node: &Node, answers: &Answers) -> QueueModel {
    let retries = node.get("max_retries").or_else(|| node.get(":max_retries"));
    model(node.span, "sidekiq.yml", retries, None, None, answers)
}

fn program(file: &SourceFile, answers: &Answers) -> Vec<QueueModel> {
    let text = file.text();
    let all = statements(file, Language::Ruby);
    // The server's own file says how jobs are fetched.
    let code = uncommented(text, Language::Ruby);
    let is_server = code.contains("configure_server");
    let fetches = if code.contains("super_fetch!") { Some(true) } else { is_server.then_some(false) };
    let mut models = Vec::new();
    for statement in &all {
        let options = match &statement.given {
            Given::Call(_, named) if statement.name.rsplit('.').next() == Some("sidekiq_options") => named,
            Given::Value(node)
                if statement.name.ends_with("default_job_options")
                    || statement.name.ends_with("default_worker_options") =>
            {
                node
            }
            _ => continue,
        };
        let before = text[..statement.span.from]
            .rsplit("class ")
            .next()
            .filter(|_| text[..statement.span.from].contains("class "));
        let name = before
            .and_then(|it| it.split(|it: char| it.is_whitespace() || it == '<').next())
            .unwrap_or("sidekiq");
        models.push(model(statement.span, name, options.get("retry"), options.get("dead"), fetches, answers));
    }
    let has_job =
        ["Sidekiq::Job", "Sidekiq::Worker", "Sidekiq::IterableJob"].iter().any(|it| code.contains(it));
    if models.is_empty() && (has_job || fetches.is_some()) {
        models.push(model(file.start(), "sidekiq", None, None, fetches, answers));
    }
    models
}

fn model(
    span: Span,
    name: &str,
    retry: Option<&Node>,
    dead: Option<&Node>,
    fetches: Option<bool>,
    answers: &Answers,
) -> QueueModel {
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
    let is_kept = !is_never && dead.and_then(Node::truth) != Some(false);
    let fetches = fetches.or(answers.truth("super_fetch"));
    let behavior = Behavior {
        tries: if attempts.known() == Some(1) { 1 } else { 2 },
        has_letters: is_kept,
        // Redis forgets a job as soon as it is fetched.
        kill_loses: fetches == Some(false),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(name.to_owned(), span, behavior);
    let tries = attempts.known().filter(|it| *it > 1);
    model.measures = vec![(Hazard::FailureDiscarded, Measure { attempts: tries, ..Measure::default() })];
    if fetches.is_none() {
        let loses = Behavior { kill_loses: true, ..behavior };
        model.asks.push(Ask::new("super_fetch", AnswerKind::Truth, vec![(Answer::No, loses, None)]));
    }
    if let Fact::Unknown(name) = &attempts {
        model.asks.push(Ask::value(name));
    }
    let change = |remedy: Remedy, node: Option<&Node>, value: &str| {
        Patch::of(remedy, vec![Edit { at: node?.span, text: value.to_owned() }], None)
    };
    let letters = if is_never {
        change(Remedy::KeepFailures, retry, "5")
    } else {
        change(Remedy::KeepFailures, dead, "true")
    };
    model.patches = [letters, change(Remedy::AllowRetries, retry, "5")].into_iter().flatten().collect();
    model.facts = vec![(SettingId::MAX_ATTEMPTS, attempts)];
    model
}

//! Sidekiq: the options of jobs and of the server, as they stand in a program or in `sidekiq.yml`.

use crate::code::Code;
use crate::fact::{Answers, Fact};
use crate::hearing::{Answer, Ask, Kind, Matter, Measure, Name};
use crate::mend::{Change, Edit};
use crate::order::Rules;
use crate::script::{Given, Language, read as statements, uncommented};
use crate::tree::{Node, Value};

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

pub(crate) fn config(node: &Node, text: &str, answers: &Answers) -> Matter {
    let retries = node.get("max_retries").or_else(|| node.get(":max_retries"));
    matter(text, "sidekiq.yml", retries, None, None, answers)
}

pub(crate) fn read(text: &str, answers: &Answers) -> Vec<Matter> {
    let all = statements(text, Language::Ruby);
    // The server's own file says how jobs are fetched.
    let code = uncommented(text, Language::Ruby);
    let is_server = code.contains("configure_server");
    let fetches = if code.contains("super_fetch!") { Some(true) } else { is_server.then_some(false) };
    let mut matters = Vec::new();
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
        matters.push(matter(text, name, options.get("retry"), options.get("dead"), fetches, answers));
    }
    let has_job =
        ["Sidekiq::Job", "Sidekiq::Worker", "Sidekiq::IterableJob"].iter().any(|it| code.contains(it));
    if matters.is_empty() && (has_job || fetches.is_some()) {
        matters.push(matter(text, "sidekiq", None, None, fetches, answers));
    }
    matters
}

fn matter(
    text: &str,
    name: &str,
    retry: Option<&Node>,
    dead: Option<&Node>,
    fetches: Option<bool>,
    answers: &Answers,
) -> Matter {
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
    let rules = Rules {
        tries: if attempts.known() == Some(1) { 1 } else { 2 },
        has_letters: is_kept,
        // Redis forgets a job as soon as it is fetched.
        kill_loses: fetches == Some(false),
        ..Rules::default()
    };
    let mut matter = Matter::new(name.to_owned(), rules);
    let tries = attempts.known().filter(|it| *it > 1);
    matter.measures = vec![(Code::NoLetters, Measure { tries, ..Measure::default() })];
    if fetches.is_none() {
        let loses = Rules { kill_loses: true, ..rules };
        matter.asks.push(Ask::new("super_fetch", Kind::Truth, vec![(Answer::No, loses, None)]));
    }
    if let Fact::Unknown(name) = &attempts {
        matter.asks.push(Ask::value(name));
    }
    let change = |code: Code, node: Option<&Node>, value: &str| {
        Change::of(code, text, vec![Edit { at: node?.span, text: value.to_owned() }], None)
    };
    let letters =
        if is_never { change(Code::NoLetters, retry, "5") } else { change(Code::NoLetters, dead, "true") };
    matter.mends = [letters, change(Code::OneTry, retry, "5")].into_iter().flatten().collect();
    matter.facts = vec![(Name::Tries, attempts)];
    matter
}

//! Spring for Apache Kafka: properties of the application, and the error handler where it stands in the program.

use super::detect::is_source_code;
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

pub(super) static READER: Reader = Reader { system: "spring-kafka", scope: Scope::File(read_file) };

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    let configs = documents.roots.iter().filter(|it| is_properties(it));
    let models: Vec<_> = configs.map(|it| properties(it, context.answers)).collect();
    if !models.is_empty() {
        models
    } else if is_source_code(file.text()) && is_program(file.text()) {
        vec![program(file, context.answers)]
    } else {
        vec![properties(&crate::properties::read(file), context.answers)]
    }
}

/// How long a consumer may take for one poll, and how many records that brings.
const POLL_INTERVAL: i64 = 300_000;
const POLL_RECORDS: i64 = 500;

/// Attempts of the handler that Spring takes by itself.
const ATTEMPTS: i64 = 10;

/// Words by which people call the time between two tries in settings of their own.
const PAUSES: [&str; 8] =
    ["interval", "backoff", "back-off", "delay", "wait", "initial-interval", "backoff-ms", "interval-ms"];

/// A value at a path that may be written in levels or with dots, and in any of Spring's spellings.
fn at<'a>(node: &'a Node, path: &str) -> Option<&'a Node> {
    let plain =
        |it: &str| it.chars().filter(|it| *it != '-' && *it != '_').collect::<String>().to_ascii_lowercase();
    for member in node.members().iter().rev() {
        if plain(&member.name) == plain(path) {
            return Some(&member.node).filter(|it| it.value != Value::Null);
        }
        if let Some(rest) = plain(path).strip_prefix(&format!("{}.", plain(&member.name)))
            && let Some(found) = at(&member.node, rest)
        {
            return Some(found);
        }
    }
    None
}

pub(crate) fn is_properties(node: &Node) -> bool {
    // A producer alone has no consumer settings to check.
    let has = |section: &str| has_section(node, &format!("spring.kafka{section}"));
    has(".consumer") || has(".listener") || (has("") && !has(".producer"))
}

/// Whether anything is set at or below a dotted path.
fn has_section(node: &Node, path: &str) -> bool {
    at(node, path).is_some()
        || node.members().iter().any(|it| {
            it.name.starts_with(&format!("{path}."))
                || path.strip_prefix(&format!("{}.", it.name)).is_some_and(|rest| has_section(&it.node, rest))
        })
}

pub(crate) fn is_program(text: &str) -> bool {
    let code = uncommented(text, Language::Braces);
    let has = |names: &[&str]| names.iter().any(|it| code.contains(it));
    has(&["DefaultErrorHandler", "@KafkaListener", "@RetryableTopic", "SeekToCurrentErrorHandler"])
        || (has(&["springframework.kafka"])
            && has(&[
                "kafka.listener",
                "ListenerContainer",
                "ConsumerFactory",
                "ConsumerConfig",
                "RetryTopic",
            ]))
}

/// The application's properties.
pub(crate) fn properties(node: &Node, answers: &Answers) -> QueueModel {
    let get = |path: &str| at(node, path);
    let interval = get("spring.kafka.consumer.properties.max.poll.interval.ms")
        .or_else(|| get("spring.kafka.properties.max.poll.interval.ms"))
        .or_else(|| get("spring.kafka.consumer.max-poll-interval"));
    let interval = Fact::milliseconds(interval, "max.poll.interval.ms", Some(POLL_INTERVAL), answers);
    let records = get("spring.kafka.consumer.max-poll-records")
        .or_else(|| get("spring.kafka.consumer.properties.max.poll.records"));
    let records = Fact::count(records, "max-poll-records", Some(POLL_RECORDS), answers);
    let mut model = judged(at(node, "spring.kafka").unwrap_or(node).span, interval, records, None, answers);
    let after = model.margins.run_doubled_after;
    let longer = Behavior { run_may_outlive: true, ..model.behavior };
    for (name, pause) in own_pauses(node) {
        // What reads these names stands in the program.
        let left = after.map(|it| (it - pause).max(0));
        if answers.value(&name).is_none() {
            model.asks.push(Ask::new(
                &format!("value:{name}"),
                AnswerKind::Truth,
                vec![(Answer::Yes, longer, left)],
            ));
        }
    }
    let without = Behavior { has_letters: false, ..model.behavior };
    match answers.truth("recoverer") {
        Some(recovers) => model.behavior.has_letters = recovers,
        None => model.asks.push(
            Ask::new("recoverer", AnswerKind::Truth, vec![(Answer::No, without, None)])
                .missing("DefaultErrorHandler"),
        ),
    }
    model
}

/// Maps outside Spring's own that hold a pause between tries, in milliseconds.
fn own_pauses(node: &Node) -> Vec<(String, i64)> {
    let mut found = Vec::new();
    let own = node.members().iter().filter(|it| {
        !["spring", "server", "management", "logging"]
            .iter()
            .any(|known| it.name.split('.').next() == Some(known))
    });
    let mut open: Vec<(String, &Node)> = own.map(|it| (it.name.clone(), &it.node)).collect();
    while let Some((path, node)) = open.pop() {
        for member in node.members() {
            let pause = member.node.thousandths().map(|it| it / 1000);
            match pause.filter(|it| *it > 0 && PAUSES.contains(&member.name.to_ascii_lowercase().as_str())) {
                Some(pause) => found.push((path.clone(), pause)),
                None => open.push((format!("{path}.{}", member.name), &member.node)),
            }
        }
        // With dots, the name itself ends with the word.
        if let (Some((before, last)), Some(pause)) = (path.rsplit_once('.'), node.thousandths())
            && PAUSES.contains(&last.to_ascii_lowercase().as_str())
            && found.iter().all(|(it, _)| it != before)
        {
            found.push((before.to_owned(), pause / 1000));
        }
    }
    found
}

/// The error handler of a program.
pub(crate) fn program(file: &SourceFile, answers: &Answers) -> QueueModel {
    let text = file.text();
    let all = statements(file, Language::Braces);
    let code = uncommented(text, Language::Braces);
    let call = |name: &str| all.iter().find(|it| it.name.rsplit('.').next() == Some(name));
    let number = |name: &str, at: usize| {
        let statement = call(name)?;
        let Given::Call(listed, _) = &statement.given else { return None };
        listed.get(at).map(|it| (it.thousandths().map(|it| it / 1000), it.span))
    };
    // A fixed pause has retries as its second argument; the first attempt comes before them.
    let attempts = match number("FixedBackOff", 1) {
        Some((Some(retries), place)) => Fact::Known { value: retries.saturating_add(1), place: Some(place) },
        Some((None, _)) => Fact::Unknown("FixedBackOff".to_owned()),
        None if call("ExponentialBackOff").is_some()
            || call("ExponentialBackOffWithMaxRetries").is_some() =>
        {
            match number("ExponentialBackOffWithMaxRetries", 0) {
                Some((Some(retries), place)) => {
                    Fact::Known { value: retries.saturating_add(1), place: Some(place) }
                }
                _ => Fact::Unknown("ExponentialBackOff".to_owned()),
            }
        }
        None => Fact::default(ATTEMPTS),
    };
    let keeps = call("DeadLetterPublishingRecoverer").is_some()
        || code.contains("@RetryableTopic")
        || code.contains("DeadLetterPublishingRecoverer ");
    // With a handler made elsewhere, this program does not say what becomes of a record.
    let has_handler =
        ["DefaultErrorHandler", "SeekToCurrentErrorHandler"].iter().any(|it| call(it).is_some());
    let custom = call("DefaultErrorHandler").is_some_and(|it| match &it.given {
        Given::Call(listed, _) => listed.iter().any(|it| matches!(&it.value, Value::Unknown(name) if !name.contains("BackOff") && !name.contains("backOff"))),
        Given::Value(_) => false,
    });
    let interval = Fact::default(POLL_INTERVAL);
    let anchors = ["DefaultErrorHandler", "SeekToCurrentErrorHandler", "RetryableTopic", "KafkaListener"];
    let span = anchors.into_iter().find_map(call).map_or(file.start(), |it| it.span);
    let mut model = judged(span, interval, Fact::default(POLL_RECORDS), Some(&attempts), answers);
    let is_known = keeps || (has_handler && !custom);
    let without = Behavior { has_letters: false, ..model.behavior };
    match (is_known, answers.truth("recoverer")) {
        (true, _) => model.behavior.has_letters = keeps,
        (false, Some(recovers)) => model.behavior.has_letters = recovers,
        (false, None) => {
            model.asks.push(
                Ask::new("recoverer", AnswerKind::Truth, vec![(Answer::No, without, None)])
                    .missing("DefaultErrorHandler"),
            );
        }
    }
    // What cannot be handled goes to the dead-letter topic; the template is that of the program.
    let handler = call("DefaultErrorHandler").filter(|_| !keeps);
    let edit = handler.and_then(|it| {
        let at = it.span.to + text.get(it.span.to..)?.find('(')? + 1;
        let comma = if text[at..].trim_start().starts_with(')') { "" } else { ", " };
        Some(Edit {
            at: Span::new(file.id, at, at),
            text: format!("new DeadLetterPublishingRecoverer(template){comma}"),
        })
    });
    model.patches.extend(edit.and_then(|it| Patch::of(Remedy::KeepFailures, vec![it], None)));
    model.facts.push((SettingId::MAX_ATTEMPTS, attempts));
    model
}

/// A consumer that must come back in time, or its records go to another.
fn judged(
    span: Span,
    interval: Fact,
    records: Fact,
    attempts: Option<&Fact>,
    answers: &Answers,
) -> QueueModel {
    // All records of one poll share its time.
    let each = interval.known().zip(records.known()).map(|(interval, records)| interval / records.max(1));
    let run = answers.number("longest_run").map(|it| it * 1000);
    let tries = attempts.and_then(Fact::known);
    let behavior = Behavior {
        tries: if tries == Some(1) { 1 } else { 2 },
        has_letters: true,
        run_may_outlive: run.zip(each).is_some_and(|(run, each)| run > each),
        ..Behavior::default()
    };
    let mut model = QueueModel::new("spring.kafka".to_owned(), span, behavior);
    model.margins.run_doubled_after = each;
    model.measures = vec![
        (Hazard::RedeliveredWhileRunning, Measure::after(each)),
        (Hazard::FailureDiscarded, Measure { attempts: tries.filter(|it| *it > 1), ..Measure::default() }),
    ];
    if run.is_none() {
        let longer = Behavior { run_may_outlive: true, ..behavior };
        model.asks.push(Ask::new("longest_run", AnswerKind::Seconds, vec![(Answer::More, longer, each)]));
    }
    model.facts = vec![(SettingId::VISIBILITY_TIMEOUT, interval), (SettingId::MAX_POLL_RECORDS, records)];
    model
}

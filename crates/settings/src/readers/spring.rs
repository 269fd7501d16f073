//! Spring for Apache Kafka: properties of the application, and the error handler where it stands in the program.

use crate::code::Code;
use crate::fact::{Answers, Fact};
use crate::hearing::{Answer, Ask, Kind, Matter, Measure, Name};
use crate::mend::{Change, Edit};
use crate::order::Rules;
use crate::script::{Given, Language, read as statements, uncommented};
use crate::tree::{Node, Span, Value};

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
pub(crate) fn properties(node: &Node, answers: &Answers) -> Matter {
    let get = |path: &str| at(node, path);
    let interval = get("spring.kafka.consumer.properties.max.poll.interval.ms")
        .or_else(|| get("spring.kafka.properties.max.poll.interval.ms"))
        .or_else(|| get("spring.kafka.consumer.max-poll-interval"));
    let interval = Fact::milliseconds(interval, "max.poll.interval.ms", Some(POLL_INTERVAL), answers);
    let records = get("spring.kafka.consumer.max-poll-records")
        .or_else(|| get("spring.kafka.consumer.properties.max.poll.records"));
    let records = Fact::count(records, "max-poll-records", Some(POLL_RECORDS), answers);
    let mut matter = judged(interval, records, None, answers);
    let after = matter.margins.run_doubled_after;
    let longer = Rules { run_may_outlive: true, ..matter.rules };
    for (name, pause) in own_pauses(node) {
        // What reads these names stands in the program.
        let left = after.map(|it| (it - pause).max(0));
        if answers.value(&name).is_none() {
            matter.asks.push(Ask::new(
                &format!("value:{name}"),
                Kind::Truth,
                vec![(Answer::Yes, longer, left)],
            ));
        }
    }
    let without = Rules { has_letters: false, ..matter.rules };
    match answers.truth("recoverer") {
        Some(recovers) => matter.rules.has_letters = recovers,
        None => matter.asks.push(Ask::new("recoverer", Kind::Truth, vec![(Answer::No, without, None)])),
    }
    matter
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
pub(crate) fn program(text: &str, answers: &Answers) -> Matter {
    let all = statements(text, Language::Braces);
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
    let mut matter = judged(interval, Fact::default(POLL_RECORDS), Some(&attempts), answers);
    let is_known = keeps || (has_handler && !custom);
    let without = Rules { has_letters: false, ..matter.rules };
    match (is_known, answers.truth("recoverer")) {
        (true, _) => matter.rules.has_letters = keeps,
        (false, Some(recovers)) => matter.rules.has_letters = recovers,
        (false, None) => {
            matter.asks.push(Ask::new("recoverer", Kind::Truth, vec![(Answer::No, without, None)]));
        }
    }
    // What cannot be handled goes to the dead-letter topic; the template is that of the program.
    let handler = call("DefaultErrorHandler").filter(|_| !keeps);
    let edit = handler.and_then(|it| {
        let at = it.span.to + text.get(it.span.to..)?.find('(')? + 1;
        let comma = if text[at..].trim_start().starts_with(')') { "" } else { ", " };
        Some(Edit {
            at: Span::new(at, at),
            text: format!("new DeadLetterPublishingRecoverer(template){comma}"),
        })
    });
    matter.mends.extend(edit.and_then(|it| Change::of(Code::NoLetters, text, vec![it], None)));
    matter.facts.push((Name::Tries, attempts));
    matter
}

/// A consumer that must come back in time, or its records go to another.
fn judged(interval: Fact, records: Fact, attempts: Option<&Fact>, answers: &Answers) -> Matter {
    // All records of one poll share its time.
    let each = interval.known().zip(records.known()).map(|(interval, records)| interval / records.max(1));
    let run = answers.number("longest_run").map(|it| it * 1000);
    let tries = attempts.and_then(Fact::known);
    let rules = Rules {
        tries: if tries == Some(1) { 1 } else { 2 },
        has_letters: true,
        run_may_outlive: run.zip(each).is_some_and(|(run, each)| run > each),
        ..Rules::default()
    };
    let mut matter = Matter::new("spring.kafka".to_owned(), rules);
    matter.margins.run_doubled_after = each;
    matter.measures = vec![
        (Code::RunOutlivesLease, Measure::after(each)),
        (Code::NoLetters, Measure { tries: tries.filter(|it| *it > 1), ..Measure::default() }),
    ];
    if run.is_none() {
        let longer = Rules { run_may_outlive: true, ..rules };
        matter.asks.push(Ask::new("longest_run", Kind::Seconds, vec![(Answer::More, longer, each)]));
    }
    matter.facts = vec![(Name::Lease, interval), (Name::PollRecords, records)];
    matter
}

//! Kafka Connect: a connector's settings as JSON, as properties, or as a Kubernetes resource.

use super::{Reader, Scope};
use crate::analysis::{Answer, AnswerKind};
use crate::check::order::Behavior;
use crate::fixes::edit::{Edit, Group, Patch, Remedy, Syntax, beside};
use crate::input::source::{SourceFile, Span};
use crate::model::fact::{Answers, Fact};
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::parse::properties;
use crate::readers::Context;
use crate::readers::spelling::{Spelling, spellings};
use crate::rules::{no_letters, poison_blocks};
use crate::tree::{Member, Node, Value};
use crate::{Assumption, Severity};

pub(super) static READER: Reader = Reader { system: "kafka-connect", scope: Scope::File(read_file) };

const SETTINGS: &[Spelling] = spellings!["errors.tolerance", "errors.deadletterqueue.topic.name"];

fn read_file(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    let documents = context.sources.documents(file);
    let connector = |root: &Node, syntax| {
        let name = root.at(&["metadata", "name"]).or_else(|| root.get("name")).and_then(Node::text);
        let config = config(root)?;
        let mut model = read(&config, name.unwrap_or("connector"), file.text(), syntax, context.answers);
        model.ignore_misspelled(&config, SETTINGS);
        Some(model)
    };
    let mut models: Vec<_> = documents
        .roots
        .iter()
        .flat_map(connectors)
        .filter_map(|it| connector(it, documents.syntax))
        .collect();
    if models.is_empty() {
        models.extend(connector(&properties::read(file), Syntax::Assignment));
    }
    models
}

/// The connectors of a document: itself, the items of a list, or the response of `GET /connectors?expand=info`.
pub(super) fn connectors(root: &Node) -> impl Iterator<Item = &Node> {
    let list = root.get("connectors").or_else(|| root.get("items")).unwrap_or(root);
    let expanded = root.members().iter().filter_map(|it| it.node.get("info"));
    [root].into_iter().chain(list.items()).chain(expanded).filter(|it| config(it).is_some())
}

/// The settings themselves, which `POST /connectors` has under `config` and Strimzi under `spec.config`.
pub(crate) fn config(node: &Node) -> Option<Node> {
    let is_config = |it: &Node| it.get("connector.class").is_some() || it.get("errors.tolerance").is_some();
    if is_config(node) {
        return Some(node.clone());
    }
    if let Some(config) = node.get("config").filter(|it| is_config(it)) {
        return Some(config.clone());
    }
    let spec =
        node.get("spec").filter(|_| node.get("kind").and_then(Node::text) == Some("KafkaConnector"))?;
    let empty = Node::new(Value::Map(Vec::new()), spec.span.to, spec.span.to);
    let mut config = spec.get("config").cloned().unwrap_or(empty);
    if let (Value::Map(members), Some(class)) = (&mut config.value, spec.get("class")) {
        members.insert(
            0,
            Member { name: "connector.class".to_owned(), at: class.span.from, node: class.clone() },
        );
    }
    Some(config)
}

/// Whether the connector is a sink, the only kind that has a DLQ; `None` for an excerpt with neither a class nor topics.
fn is_sink(config: &Node) -> Option<bool> {
    let class = config.get("connector.class").and_then(Node::name).map(str::to_ascii_lowercase);
    // The class comes first: some sources, such as those of MirrorMaker, have `topics` too.
    if let Some(class) = &class {
        let name = class.rsplit('.').next().unwrap_or(class).replace("resource", "");
        let (sink, source) = (name.rfind("sink"), name.rfind("source"));
        if sink != source {
            return Some(sink > source);
        }
        if name.starts_with("mirror") || class.starts_with("io.debezium.") || class.contains(".source.") {
            return Some(false);
        }
    }
    let is_set = |key| config.get(key).is_some_and(|it| it.text().is_none_or(|it| !it.trim().is_empty()));
    let has_topics = is_set("topics") || is_set("topics.regex");
    (has_topics || class.is_some()).then_some(has_topics)
}

/// Rates the findings. Stopping at a bad record loses nothing, so it is a note unless a DLQ topic shows that it is unintended.
/// Skipping a record without a DLQ is a warning if the record is logged.
fn rate(model: &mut QueueModel, config: &Node, skips: bool) {
    let topic = config.get("errors.deadletterqueue.topic.name");
    match topic.filter(|it| it.name().is_some_and(|it| !it.trim().is_empty())) {
        _ if skips => {}
        Some(topic) => {
            model.dlq_span = Some(topic.span);
            model.point(&poison_blocks::RULE, topic.span);
        }
        None if config.get("errors.tolerance").is_some() => {
            model.note(&poison_blocks::RULE, Assumption::EXPLICIT_CHOICE);
        }
        None => model.note(&poison_blocks::RULE, Assumption::DEFAULT_INSTALLATION),
    }
    let is_on = |key| config.get(key).and_then(Node::truth) == Some(true);
    if is_on("errors.log.enable") && is_on("errors.log.include.messages") {
        model.rate(&no_letters::RULE, Severity::Warning);
    }
}

pub(crate) fn read(config: &Node, name: &str, text: &str, syntax: Syntax, answers: &Answers) -> QueueModel {
    let get = |key: &str| config.get(key);
    let tolerance = get("errors.tolerance");
    let tolerates =
        match tolerance.map(|it| it.name().unwrap_or_default().trim().to_ascii_lowercase()).as_deref() {
            None | Some("none") => Fact::Known { value: 0, place: tolerance.map(|it| it.span) },
            Some("all") => Fact::Known { value: 1, place: tolerance.map(|it| it.span) },
            Some(other) => match answers.number("tolerates_all") {
                Some(value) => Fact::default(value),
                None => Fact::Unknown(other.to_owned()),
            },
        };
    let topic =
        get("errors.deadletterqueue.topic.name").and_then(Node::name).filter(|it| !it.trim().is_empty());
    let is_sink = is_sink(config).or(answers.truth("sink_connector"));
    let is_source = is_sink == Some(false);
    let topic = topic.filter(|_| !is_source);
    // Confluent Cloud creates a DLQ topic for each managed sink.
    let is_managed = !is_source && (get("kafka.auth.mode").is_some() || get("kafka.api.key").is_some());
    let goes_on = tolerates.known() == Some(1);
    let reports = answers.truth("connector_reports").filter(|_| !is_source);
    let behavior = Behavior {
        tries: 2,
        keeps_failures: true,
        failure_stops: tolerates.known() == Some(0) || (goes_on && reports == Some(false)),
        failure_drops: goes_on && topic.is_none() && !is_managed,
        ..Behavior::default()
    };
    let span = get("connector.class").unwrap_or(config).span;
    let mut model =
        QueueModel::new(get("name").and_then(Node::text).unwrap_or(name).to_owned(), span, behavior);
    model.dlq = topic.map(str::to_owned);
    rate(&mut model, config, goes_on);
    if is_sink.is_none() && goes_on {
        let drops = Behavior { failure_drops: true, ..behavior };
        model.asks.push(
            Ask::new("sink_connector", AnswerKind::Truth, vec![(Answer::No, drops, None)])
                .missing("connector.class"),
        );
    }
    // Neither `errors.tolerance` nor the DLQ topic covers exceptions that the connector itself throws.
    if goes_on && reports.is_none() && !is_source {
        let stops = Behavior { failure_stops: true, failure_drops: false, ..behavior };
        model.asks.push(Ask::new("connector_reports", AnswerKind::Truth, vec![(Answer::No, stops, None)]));
    }
    if let Fact::Unknown(_) = &tolerates {
        let drops = Behavior { failure_drops: topic.is_none(), ..behavior };
        let stops = Behavior { failure_stops: true, ..behavior };
        let replies = vec![(Answer::Yes, drops, None), (Answer::No, stops, None)];
        model.asks.push(Ask::new("tolerates_all", AnswerKind::Truth, replies).missing("errors.tolerance"));
    }
    let quote = |it: &str| if syntax == Syntax::Json { format!("\"{it}\"") } else { it.to_owned() };
    model.facts.push((SettingId::ErrorTolerance, tolerates));
    if is_sink != Some(true) {
        // Without a DLQ, only stopping the task keeps a failed record.
        let stop = tolerance.map(|it| Edit { at: it.span, text: quote("none") });
        model.patches.extend(stop.and_then(|it| Patch::of(Remedy::KeepFailures, vec![it], None)));
        return model;
    }
    let own = model.queue.replace(|it: char| !it.is_ascii_alphanumeric() && !"._-".contains(it), "-");
    let group = Group::of(config, syntax, config.span);
    let line = |key: &str, value: &str| match syntax {
        // In a properties file, a new setting copies the style of an existing line.
        Syntax::Assignment if get(key).is_none() => config.members().iter().rev().find_map(|like| {
            beside(
                text,
                Span::new(like.node.span.file, like.at, like.at + like.name.len()),
                like.node.span,
                key,
                value,
            )
        }),
        _ => group.set(text, key, &quote(value)),
    };
    let all = match tolerance {
        Some(said) => Some(Edit { at: said.span, text: quote("all") }),
        None => line("errors.tolerance", "all"),
    };
    let keep_failures = line("errors.deadletterqueue.topic.name", &format!("{own}-dlq"));
    // Skipping failed records without a DLQ topic would lose them, so the fix adds the topic too.
    let both = if topic.is_some() { vec![all] } else { vec![all, keep_failures.clone()] };
    let patches = [
        (Remedy::DeadLetterPoison, both.into_iter().collect::<Option<Vec<_>>>()),
        (Remedy::KeepFailures, keep_failures.map(|it| vec![it])),
    ];
    model.patches =
        patches.into_iter().filter_map(|(remedy, edits)| Patch::of(remedy, edits?, None)).collect();
    model
}

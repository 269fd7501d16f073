//! Spring for Apache Kafka: a module's properties, listeners and error handlers, read together.

use super::detect::is_source_code;
use super::flow::located;
use super::spring_code::{Attempts, ErrorHandling, HANDLER_ATTEMPTS, RETRY_TOPIC_ATTEMPTS, Recovery};
pub(super) use super::spring_config::is_properties;
use super::spring_config::{
    Config, agreed, at, config_span, configs, has_section, in_milliseconds, own_pauses,
};
use super::spring_consumer::{Choice, OnMalformed};
use super::spring_source::Source;
use super::{Context, Reader, Scope};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::{Patch, Remedy};
use crate::input::layout;
use crate::input::relevance::base_name;
use crate::input::source::{SourceFile, Sources, Span};
use crate::model::caveat::{HANDLER_SCOPE, PLACEHOLDER_DEFAULT};
use crate::model::fact::{Answers, Fact};
use crate::model::{Ask, QueueModel};
use crate::parse::program::{self, Language};
use crate::rules::{no_letters, one_try, poison_blocks, poison_loops};
use crate::tree::{Node, Value};
use crate::{Answer, AnswerKind, Assumption, Measure, SettingId, Severity, Text};
use std::cell::RefCell;
use std::collections::BTreeMap;

pub(super) static READER: Reader = Reader {
    system: "spring-kafka",
    scope: Scope::Project { group: |files, _| group(files), read: |files, context| Ok(read(files, context)) },
};

/// Kafka's defaults for `max.poll.interval.ms` and `max.poll.records`.
const POLL_INTERVAL: i64 = 300_000;
const POLL_RECORDS: i64 = 500;

const NO_OTHER_HANDLER: Assumption = Assumption::new(
    "no_other_handler",
    Text {
        en: "Assumes that no error handler is defined outside this module's checked files.",
        th: "สมมติว่าไม่มี error handler อยู่นอกไฟล์ที่ตรวจของ module นี้",
    },
);

const FATAL_EXCEPTION: Assumption = Assumption::new(
    "fatal_exception",
    Text {
        en: "This affects only exceptions that are never retried, such as DeserializationException.",
        th: "เกิดเฉพาะกับ exception ที่ไม่มีการ retry เช่น DeserializationException",
    },
);

const DESERIALIZER_THROWS: Assumption = Assumption::new(
    "deserializer_throws",
    Text {
        en: "Assumes that the deserializer throws on malformed input, and that no custom code skips the record.",
        th: "สมมติว่า deserializer จะ throw exception เมื่อข้อมูลผิดรูปแบบ และไม่มีโค้ดที่เขียนเองคอยข้าม record นั้น",
    },
);

const LISTENER_ELSEWHERE: Assumption = Assumption::new(
    "listener_elsewhere",
    Text {
        en: "Assumes that a listener outside the checked files uses these settings.",
        th: "สมมติว่ามี listener นอกไฟล์ที่ตรวจใช้ค่าเหล่านี้อยู่",
    },
);

/// Whether a file is worth parsing. [`Source::is_consumer`] decides whether it is read.
pub(crate) fn is_program(text: &str) -> bool {
    let has = |names: &[&str]| names.iter().any(|it| text.contains(it));
    has(&["DefaultErrorHandler", "KafkaListener", "RetryableTopic", "SeekToCurrentErrorHandler"])
        || has(&["RetryTopicConfigurationBuilder", "DefaultKafkaConsumerFactory"])
        || (has(&["springframework.kafka"])
            && has(&[
                "kafka.listener",
                "ListenerContainer",
                "ConsumerFactory",
                "ConsumerConfig",
                "RetryTopic",
            ]))
}

/// The path up to a Maven or Gradle source set, or else the file's directory.
fn source_set(file: &SourceFile) -> String {
    let path = format!("/{}/", file.directory().replace('\\', "/"));
    let parts: Vec<_> = path.split('/').collect();
    layout::source_set(&parts).map_or_else(|| path.clone(), |at| parts[..=at].join("/") + "/")
}

fn group(files: Vec<&SourceFile>) -> Vec<Vec<&SourceFile>> {
    let mut modules = BTreeMap::<_, Vec<_>>::new();
    for file in files {
        modules.entry(source_set(file)).or_default().push(file);
    }
    modules.into_values().collect()
}

fn read(files: &[&SourceFile], context: &Context) -> Vec<QueueModel> {
    let is_code = |file: &SourceFile| {
        Language::of(&file.name) == Some(Language::Jvm)
            || (file.extension() != Some("properties")
                && !context.sources.documents(file).roots.iter().any(is_properties)
                && is_source_code(file.text())
                && is_program(file.text()))
    };
    let (code, others): (Vec<&SourceFile>, Vec<_>) = files.iter().partition(|it| is_code(it));
    let programs: Vec<_> = code.iter().map(|it| program::read(it, Language::Jvm, context.sources)).collect();
    let sources = code.iter().zip(&programs).map(|(file, it)| Source::new(file, it, context.sources));
    let source_set = files.first().map_or_default(|it| source_set(it));
    let mut application = Application::new(&others, files.first().copied(), source_set, context);
    application.programs = sources.filter(Source::is_consumer).collect();
    application.has_unread_code = programs.iter().any(|it| it.error.is_some());
    application.models()
}

/// The config paths that can set a consumer property, in descending precedence. `name` is Kafka's name for the property,
/// and `boot_name` is Spring Boot's.
fn consumer_paths(name: &str, boot_name: &str) -> [String; 5] {
    [
        format!("spring.kafka.consumer.properties.{name}"),
        format!("spring.kafka.consumer.properties.[{name}]"),
        format!("spring.kafka.consumer.properties[{name}]"),
        format!("spring.kafka.consumer.{boot_name}"),
        format!("spring.kafka.properties.{name}"),
    ]
}

/// What a deserializer does with malformed input, if that is known, and where it is set.
type Rated = (Option<OnMalformed>, Span);

struct Application<'a> {
    /// One for each file or profile.
    configs: Vec<Config>,
    programs: Vec<Source<'a>>,
    /// Whether a file that may define an error handler could not be parsed.
    has_unread_code: bool,
    answers: &'a Answers,
    sources: &'a Sources,
    /// The placeholders whose default was used since the last model.
    defaulted: RefCell<Vec<String>>,
    /// `src/main/` or `src/test/` with its parents, or a plain directory.
    source_set: String,
}

impl<'a> Application<'a> {
    /// Creates an application from its properties and YAML files, without any code yet.
    fn new(
        files: &[&SourceFile],
        near: Option<&SourceFile>,
        source_set: String,
        context: &Context<'a>,
    ) -> Self {
        // A file without consumer settings may still define the keys of placeholders.
        let resources =
            near.into_iter().flat_map(|_| context.sources.under(&source_set[1..])).filter(|file| {
                base_name(&file.name).starts_with("application")
                    && base_name(file.directory()) == "resources"
                    && matches!(file.extension(), Some("properties" | "yml" | "yaml"))
                    && self::source_set(file) == source_set
                    && files.iter().all(|it| it.id != file.id)
            });
        let all = files.iter().copied().chain(resources);
        Application {
            configs: all.flat_map(|it| configs(it, context.sources)).collect(),
            sources: context.sources,
            defaulted: RefCell::default(),
            programs: Vec::new(),
            has_unread_code: false,
            answers: context.answers,
            source_set,
        }
    }

    fn models(&self) -> Vec<QueueModel> {
        if self.programs.is_empty() {
            return self
                .configs
                .iter()
                .filter(|it| self.has_consumer(&it.root))
                .map(|it| self.config_alone(&it.root))
                .collect();
        }
        let polling = self.polling();
        let mut models = Vec::new();
        let mut has_handler = false;
        let is_overridden = self.programs.iter().any(Source::overrides_backoff);
        for program in &self.programs {
            let handlers = program.handlers(is_overridden);
            has_handler |= !handlers.is_empty();
            for handling in handlers.into_iter().chain(program.retryable_topics()) {
                models.push(self.model(handling, &polling));
            }
        }
        let listener = self.programs.iter().find_map(Source::plain_listener);
        if let Some(model) = models.first_mut().filter(|_| has_handler && listener.is_some()) {
            model.caveat(HANDLER_SCOPE);
        }
        if !has_handler && (listener.is_some() || models.is_empty()) {
            // A listener alone does not show how its application is configured.
            let is_default = listener.is_some()
                && !self.has_unread_code
                && (!self.configs.is_empty() || self.mentions(&["ListenerContainerFactory"]))
                && !self.mentions(&["ErrorHandler", "errorHandler", "RetryTopicConfiguration"]);
            let span = listener.unwrap_or(self.programs[0].file.start());
            let mut model = self.model(self.implicit_handling(span, is_default), &polling);
            if is_default {
                model.assume(&no_letters::RULE, NO_OTHER_HANDLER);
            }
            models.push(model);
        }
        if let Some(model) = models.first_mut() {
            self.check_deserializers(model);
        }
        // Baselines and sampling identify a queue by its name.
        let mut counts = BTreeMap::new();
        for model in &mut models {
            let count = counts.entry(model.queue.clone()).or_insert(0);
            *count += 1;
            if *count > 1 {
                model.queue = format!("{} ({count})", model.queue);
            }
        }
        models
    }

    /// Whether a config describes a consumer. A module without listeners may only produce records, or use Kafka Streams.
    fn has_consumer(&self, config: &Node) -> bool {
        if self.source_set.ends_with("/src/main/") {
            ["consumer", "listener", "retry"]
                .iter()
                .any(|it| has_section(config, &format!("spring.kafka.{it}")))
        } else {
            is_properties(config)
        }
    }

    fn mentions(&self, names: &[&str]) -> bool {
        self.programs.iter().any(|it| it.mentions(names))
    }

    fn config_alone(&self, config: &Node) -> QueueModel {
        let alone = Application {
            configs: vec![Config { root: config.clone(), is_conditional: false }],
            sources: self.sources,
            defaulted: RefCell::default(),
            programs: Vec::new(),
            has_unread_code: self.has_unread_code,
            answers: self.answers,
            source_set: self.source_set.clone(),
        };
        let mut model = alone.model(alone.implicit_handling(config_span(config), false), &alone.polling());
        alone.check_deserializers(&mut model);
        if self.source_set.ends_with("/src/main/") {
            model.note(&poison_blocks::RULE, LISTENER_ELSEWHERE);
        }
        let longer = Behavior { run_may_outlive: true, ..model.behavior };
        for (name, pause) in
            own_pauses(config).into_iter().filter(|(name, _)| self.answers.value(name).is_none())
        {
            // Only the code shows whether this key is a backoff, so ask the user.
            let left = model.margins.run_doubled_after.map(|it| (it - pause).max(0));
            model.asks.push(Ask::new(
                &format!("value:{name}"),
                AnswerKind::Truth,
                vec![(Answer::Yes, longer, left)],
            ));
        }
        model
    }

    /// The handling of listeners for which no handler was found.
    fn implicit_handling(&self, span: Span, is_default: bool) -> ErrorHandling {
        const ENABLED: &str = "spring.kafka.retry.topic.enabled";
        let unknown = |name: &str| (Attempts::Unknown(name.to_owned()), Recovery::Unknown(name.to_owned()));
        let enabled = self.property(ENABLED).map(|it| self.resolve(it));
        let (attempts, recovery) = match enabled.as_ref().map(Node::truth) {
            Some(Some(true)) => {
                let attempts = self.property("spring.kafka.retry.topic.attempts");
                (
                    attempts.map_or(Attempts::Default(RETRY_TOPIC_ATTEMPTS), Attempts::Total),
                    Recovery::Publishes,
                )
            }
            Some(None) => unknown(ENABLED),
            _ if is_default => (Attempts::Default(HANDLER_ATTEMPTS), Recovery::Discards),
            _ => unknown("DefaultErrorHandler"),
        };
        let doubt = enabled.filter(|it| it.truth().is_none()).map(|it| it.span);
        ErrorHandling { doubt, ..ErrorHandling::new(span, attempts, recovery) }
    }

    /// The values that the profiles give a property, and whether one of them certainly applies.
    fn candidates(&self, path: &str) -> (Vec<Node>, bool) {
        let found: Vec<_> = self.configs.iter().filter_map(|it| Some((at(&it.root, path)?, it))).collect();
        let is_set = found.iter().any(|it| !it.1.is_conditional)
            || (!found.is_empty() && found.len() == self.configs.len());
        (found.into_iter().map(|it| it.0.clone()).collect(), is_set)
    }

    /// A property, which is unknown unless it is the same in every profile.
    fn property(&self, path: &str) -> Option<Node> {
        let (values, is_set) = self.candidates(path);
        let node = agreed(path, values.into_iter())?;
        Some(if is_set { node } else { Node { value: Value::Unknown(path.to_owned()), ..node } })
    }

    /// Resolves `${key}` and `${key:default}`.
    fn resolve(&self, mut node: Node) -> Node {
        const MAX_DEPTH: usize = 8;
        for _ in 0..MAX_DEPTH {
            let Some(inner) = node.text().and_then(|it| it.strip_prefix("${")?.strip_suffix('}')) else {
                break;
            };
            let (key, default) = inner.split_once(':').map_or((inner, None), |it| (it.0, Some(it.1)));
            let found = match default {
                Some(_) => self.property(key),
                // The application does not start with a profile that lacks the key.
                None => agreed(key, self.candidates(key).0.into_iter()),
            };
            node = found.unwrap_or_else(|| {
                self.defaulted.borrow_mut().extend(default.map(|_| key.to_owned()));
                let value = default.map_or(Value::Unknown(key.to_owned()), |it| Value::Text(it.to_owned()));
                Node { value, span: node.span }
            });
        }
        node
    }

    fn state_defaults(&self, model: &mut QueueModel) {
        for key in self.defaulted.take() {
            model.caveat(PLACEHOLDER_DEFAULT.about(key));
        }
    }

    /// What a deserializer class does with malformed input, if that is known, and where the class is set.
    fn rate(&self, class: Node) -> Rated {
        let span = class.span;
        (self.resolve(class).text().map(OnMalformed::of), span)
    }

    /// For each consumer, the possible behaviors of its `key` or `value` deserializer, and the code that makes them uncertain.
    fn deserializers(&self, part: &str) -> Vec<(Vec<Rated>, Option<Span>)> {
        let mut configured: Vec<Rated> = Vec::new();
        for path in consumer_paths(&format!("{part}.deserializer"), &format!("{part}-deserializer")) {
            let (classes, is_set) = self.candidates(&path);
            configured.extend(classes.into_iter().map(|it| self.rate(it)));
            if is_set {
                break;
            }
        }
        // Deserializers with the same rating give the same result, so keep one of each.
        configured.sort_by_key(|it| it.0);
        configured.dedup_by_key(|it| it.0);
        let mut choices: Vec<_> = self.programs.iter().flat_map(|it| it.deserializers(part)).collect();
        let has_own = choices.iter().any(|it| !it.classes.is_empty());
        let is_replaced = choices.iter().any(|it| it.is_applied && !it.classes.is_empty());
        if !has_own {
            return if self.has_unread_code { Vec::new() } else { vec![(configured, None)] };
        }
        choices.retain(|it| !it.classes.is_empty() || (it.inherits && is_replaced));
        let rate = |Choice { classes, may_be_unset, inherits, is_applied, doubt }| {
            let mut rated: Vec<Rated> = classes.into_iter().map(|it| self.rate(it)).collect();
            if may_be_unset || !(is_applied || is_replaced) {
                rated.extend(&configured);
            }
            // Spring Boot's default is `StringDeserializer`.
            if may_be_unset && inherits && configured.is_empty() {
                rated.extend(doubt.map(|it| (Some(OnMalformed::Continues), it)));
            }
            (rated, doubt)
        };
        choices.into_iter().map(rate).collect()
    }

    /// Checks for a deserializer that blocks the partition: it throws inside `poll()`, so the error handler gets no record.
    fn check_deserializers(&self, model: &mut QueueModel) {
        const QUESTION: &str = "deserializer_throws";
        let mut worst: Option<(OnMalformed, Span)> = None;
        let mut open = None;
        for part in ["key", "value"] {
            for (rated, doubt) in self.deserializers(part) {
                let risky = || rated.iter().filter(|it| it.0 != Some(OnMalformed::Continues));
                let Some(&(kind, span)) = risky().min_by_key(|it| it.0) else { continue };
                match kind {
                    Some(kind) if risky().count() == rated.len() => worst = worst.max(Some((kind, span))),
                    _ => open = Some((part, doubt.unwrap_or(span))),
                }
            }
        }
        self.state_defaults(model);
        if let Some((part, span)) = open.filter(|_| worst.is_none_or(|it| it.0 != OnMalformed::Throws)) {
            match self.answers.truth(QUESTION) {
                Some(true) => worst = Some((OnMalformed::Throws, span)),
                None => {
                    let stops = Behavior { failure_stops: true, ..model.behavior };
                    let ask = Ask::new(QUESTION, AnswerKind::Truth, vec![(Answer::Yes, stops, None)]);
                    model.asks.push(ask.missing(&located(
                        &format!("{part}.deserializer"),
                        span,
                        self.sources,
                    )));
                    // A finding of the same rule would hide the question.
                    worst = None;
                }
                Some(false) => {}
            }
        }
        let Some((worst, span)) = worst else { return };
        model.behavior.failure_stops = true;
        model.point(&poison_blocks::RULE, span);
        if worst == OnMalformed::MayThrow || self.mentions(&["handleOtherException"]) {
            model.note(&poison_blocks::RULE, DESERIALIZER_THROWS);
        }
    }

    /// `max.poll.interval.ms` and `max.poll.records`. Code takes precedence over properties.
    fn polling(&self) -> [Fact; 2] {
        let get = |name: &str, boot_name: &str| {
            let in_code = self.programs.iter().flat_map(|it| it.consumer_property(name));
            agreed(name, in_code.map(|it| self.resolve(it)))
                .or_else(|| consumer_paths(name, boot_name).iter().find_map(|it| self.property(it)))
                .map(|it| self.resolve(it))
        };
        let interval = get("max.poll.interval.ms", "max-poll-interval").map(in_milliseconds);
        let records = get("max.poll.records", "max-poll-records");
        [
            Fact::milliseconds(interval.as_ref(), "max.poll.interval.ms", Some(POLL_INTERVAL), self.answers),
            Fact::count(records.as_ref(), "max.poll.records", Some(POLL_RECORDS), self.answers),
        ]
    }

    fn attempts(&self, attempts: &Attempts) -> Fact {
        let count =
            |node: &Node| Fact::count(Some(&self.resolve(node.clone())), "attempts", None, self.answers);
        match attempts {
            Attempts::Default(value) => Fact::default(*value),
            Attempts::Total(node) => count(node),
            Attempts::Retries(node) => match count(node) {
                Fact::Known { value, place } => Fact::Known { value: value.max(0) + 1, place },
                fact => fact,
            },
            Attempts::Unlimited { .. } => Fact::Absent,
            Attempts::Timed => Fact::Unknown("maxElapsedTime".to_owned()),
            Attempts::Unknown(name) => match self.answers.value(name) {
                Some(..0) => Fact::Absent,
                Some(answer) => Fact::default(answer),
                None => Fact::Unknown(name.clone()),
            },
        }
    }

    fn model(&self, handling: ErrorHandling, polling: &[Fact; 2]) -> QueueModel {
        let attempts = self.attempts(&handling.attempts);
        let answer = self.answers.truth("recoverer");
        let keeps_failures = match handling.recovery {
            Recovery::Publishes => true,
            Recovery::Discards | Recovery::Logs | Recovery::Disabled(_) => false,
            Recovery::Unknown(_) => answer != Some(false),
        };
        let tries = match attempts {
            Fact::Absent => 0,
            Fact::Known { value: 1, .. } => 1,
            _ => 2,
        };
        let behavior = Behavior { tries, keeps_failures, may_reject: tries == 0, ..Behavior::default() };
        let mut model =
            QueueModel::new(handling.topic.unwrap_or("spring.kafka".to_owned()), handling.span, behavior);
        self.check_polling(&mut model, polling);
        model.note(&one_try::RULE, Assumption::EXPLICIT_CHOICE);
        self.state_defaults(&mut model);
        let missing =
            |name: &str| handling.doubt.map_or(name.to_owned(), |it| located(name, it, self.sources));
        match &handling.recovery {
            Recovery::Disabled(span) => {
                model.point(&no_letters::RULE, *span);
                model.rate(&no_letters::RULE, Severity::Warning);
            }
            Recovery::Unknown(name) if answer.is_none() => {
                let without = Behavior { keeps_failures: false, ..model.behavior };
                model.asks.push(
                    Ask::new("recoverer", AnswerKind::Truth, vec![(Answer::No, without, None)])
                        .missing(&missing(name)),
                );
            }
            _ => {}
        }
        // For a handler that was not found, the question about its recoverer is the only one.
        let is_asked = match (&handling.recovery, &handling.attempts) {
            (Recovery::Disabled(_), _) | (_, Attempts::Timed) => false,
            (Recovery::Unknown(handler), Attempts::Unknown(name)) if handler == name => false,
            (Recovery::Unknown(_), _) => handling.doubt.is_some(),
            _ => true,
        };
        if let (Fact::Unknown(name), true) = (&attempts, is_asked) {
            model.asks.push(Ask::value(name).missing(&missing(name)));
        }
        if matches!(handling.recovery, Recovery::Logs) {
            model.note(&no_letters::RULE, Assumption::EXPLICIT_CHOICE);
        }
        if matches!((&handling.recovery, &handling.attempts), (Recovery::Discards, Attempts::Default(_))) {
            model.note(&no_letters::RULE, Assumption::DEFAULT_INSTALLATION);
        }
        if let Attempts::Unlimited { span, is_explicit } = handling.attempts {
            model.point(&poison_loops::RULE, span);
            model.note(&no_letters::RULE, FATAL_EXCEPTION);
            // Blocking the partition loses nothing and keeps the order.
            if is_explicit {
                model.note(&poison_loops::RULE, Assumption::EXPLICIT_CHOICE);
            }
        }
        let measure = Measure { attempts: attempts.known().filter(|it| *it > 1), ..Measure::default() };
        model.measures.push((Hazard::FailureDiscarded, measure));
        model.patches.extend(handling.fix.and_then(|it| Patch::of(Remedy::KeepFailures, vec![it], None)));
        model.facts.push((SettingId::MaxAttempts, attempts));
        model
    }

    /// Checks the time per record: all records of one poll must be processed within the interval, or the group rebalances.
    fn check_polling(&self, model: &mut QueueModel, [interval, records]: &[Fact; 2]) {
        let each = interval.known().zip(records.known()).map(|(interval, records)| interval / records.max(1));
        model.margins.run_doubled_after = each;
        model.measures.push((Hazard::RedeliveredWhileRunning, Measure::after(each)));
        model.facts = vec![
            (SettingId::VisibilityTimeout, interval.clone()),
            (SettingId::MaxPollRecords, records.clone()),
        ];
        let Some(seconds) = self.answers.number("longest_run") else {
            let longer = Behavior { run_may_outlive: true, ..model.behavior };
            model.asks.push(Ask::new("longest_run", AnswerKind::Seconds, vec![(Answer::More, longer, each)]));
            return;
        };
        model.behavior.run_may_outlive = each.is_some_and(|it| seconds * 1000 > it);
        for fact in [interval, records] {
            if let Fact::Unknown(name) = fact {
                model.asks.push(Ask::value(name));
            }
        }
    }
}

//! Finds the error handling of Spring for Apache Kafka in Java and Kotlin source.

use super::spring_objects::{Effect, Lookup, Property, Usage, Values};
use super::spring_source::{Call, Source, receiver, simple_name};
use crate::fixes::edit::Edit;
use crate::input::source::Span;
use crate::parse::program::{Visit, path_of, walk};
use crate::tree::Node;
use syntax::ast::{Expr, ExprKind, Stmt, StmtKind};

/// The attempts of a `DefaultErrorHandler` without a backoff.
pub(super) const HANDLER_ATTEMPTS: i64 = 10;
pub(super) const RETRY_TOPIC_ATTEMPTS: i64 = 3;

const HANDLERS: &[&str] =
    &["DefaultErrorHandler", "SeekToCurrentErrorHandler", "DefaultAfterRollbackProcessor"];
const BACKOFFS: &[&str] = &["FixedBackOff", "ExponentialBackOff", "ExponentialBackOffWithMaxRetries"];
const BACKOFF_SETTERS: &[&str] = &[
    "setInterval",
    "setInitialInterval",
    "setMaxInterval",
    "setMultiplier",
    "setJitter",
    "setMaxAttempts",
    "setMaxElapsedTime",
];
const LISTENERS: &[&str] = &["KafkaListener", "KafkaListeners"];
const PUBLISHER: &str = "DeadLetterPublishingRecoverer";
const PRODUCERS: &[&str] =
    &["template", "kafka", "producer", "publisher", "operations", "bridge", "dlq", "dlt", "dead"];
pub(super) const LOG_METHODS: &[&str] =
    &["error", "warn", "info", "debug", "println", "printf", "printStackTrace"];
const PURE_METHODS: &[&str] = &[
    "topic",
    "partition",
    "offset",
    "key",
    "value",
    "toString",
    "format",
    "timestamp",
    "headers",
    "formatted",
    "ParameterizedMessage",
    "FormattedMessage",
];

/// What happens to a record whose listener throws.
pub(super) struct ErrorHandling {
    pub(super) span: Span,
    /// The listener's topic, if the handling is specific to it.
    pub(super) topic: Option<String>,
    pub(super) attempts: Attempts,
    pub(super) recovery: Recovery,
    /// The edit that adds a dead-letter topic (DLT), if one is possible.
    pub(super) fix: Option<Edit>,
    /// The code that makes the attempts or the recovery unknown.
    pub(super) doubt: Option<Span>,
}

pub(super) enum Attempts {
    Default(i64),
    Total(Node),
    /// A number of retries, which excludes the first attempt.
    Retries(Node),
    Unlimited {
        span: Span,
        is_explicit: bool,
    },
    /// Limited by elapsed time.
    Timed,
    Unknown(String),
}

pub(super) enum Recovery {
    Publishes,
    Discards,
    /// A custom recoverer or `CommonLoggingErrorHandler` skips the record, at most logging it.
    Logs,
    /// The DLT is turned off here.
    Disabled(Span),
    Unknown(String),
}

impl ErrorHandling {
    pub(super) fn new(span: Span, attempts: Attempts, recovery: Recovery) -> Self {
        ErrorHandling { span, topic: None, attempts, recovery, fix: None, doubt: None }
    }
}

/// A limit of a backoff.
#[derive(Clone, Copy)]
enum Limit {
    Retries,
    Time,
}

impl<'a> Property<'a> for Limit {
    fn initial(&self, constructor: Call<'a>) -> Option<&'a Expr> {
        match (self, constructor.name()) {
            (Limit::Retries, "FixedBackOff") => constructor.argument(1),
            (Limit::Retries, "ExponentialBackOffWithMaxRetries") => constructor.argument(0),
            _ => None,
        }
    }

    fn effect(&self, usage: Usage<'a>) -> Effect<'a> {
        let (property, setter) = match self {
            Limit::Retries => ("maxAttempts", "setMaxAttempts"),
            Limit::Time => ("maxElapsedTime", "setMaxElapsedTime"),
        };
        match usage {
            Usage::Property(name, value) if name == property => Effect::Sets(value),
            Usage::Receiver(call) if call.is(&[setter]) => {
                call.argument(0).map_or(Effect::Unknown, Effect::Sets)
            }
            Usage::Receiver(call) if call.is(BACKOFF_SETTERS) || call.name().starts_with("get") => {
                Effect::None
            }
            Usage::Argument(call) if call.is(HANDLERS) => Effect::Applies,
            Usage::Argument(call) if call.is(LOG_METHODS) => Effect::None,
            Usage::Returned => Effect::Applies,
            Usage::Property(..) => Effect::None,
            Usage::Member(name) if name != setter => Effect::None,
            _ => Effect::Unknown,
        }
    }
}

type Limits<'s, 'a> = [Lookup<'s, 'a, Limit>; 2];

fn expressions(body: &[Stmt]) -> impl Iterator<Item = &Expr> {
    walk(body).filter_map(|it| if let Visit::Expr(expr) = it { Some(expr) } else { None })
}

impl<'a> Source<'a> {
    /// Whether the file configures a consumer.
    pub(super) fn is_consumer(&self) -> bool {
        let has_listener =
            |it: &&[Expr]| Call::annotation(it, &[LISTENERS, &["RetryableTopic"]].concat()).is_some();
        // Camel and XML parsers have a DefaultErrorHandler too.
        (!self.has_imports || self.mentions(&["kafka", "Kafka"]))
            && (self.annotations.iter().any(has_listener)
                || self.mentions(&[
                    "DefaultErrorHandler",
                    "SeekToCurrentErrorHandler",
                    "RetryTopicConfigurationBuilder",
                ])
                || self.mentions(&["DefaultKafkaConsumerFactory"])
                || (self.mentions(&["springframework.kafka"])
                    && self.mentions(&[
                        "kafka.listener",
                        "ListenerContainer",
                        "ConsumerFactory",
                        "ConsumerConfig",
                        "RetryTopic",
                    ])))
    }

    /// The first listener that has no `@RetryableTopic`, and so relies on the container's error handler.
    pub(super) fn plain_listener(&self) -> Option<Span> {
        let mut plain =
            self.annotations.iter().filter(|it| Call::annotation(it, &["RetryableTopic"]).is_none());
        plain.find_map(|it| Call::annotation(it, LISTENERS)).map(|it| self.name_span(it))
    }

    pub(super) fn retryable_topics(&self) -> Vec<ErrorHandling> {
        let read = |annotations: &&'a [Expr]| {
            let call = Call::annotation(annotations, &["RetryableTopic"])?;
            let mut handling = ErrorHandling::new(
                self.name_span(call),
                self.total(call.attribute("attempts")),
                Recovery::Publishes,
            );
            if let Some(strategy) = call.attribute("dltStrategy").filter(|it| simple_name(it) == "NO_DLT") {
                let class = receiver(strategy).and_then(path_of);
                let class = class.as_deref().unwrap_or("org.springframework.kafka.retrytopic.DltStrategy");
                handling.recovery = Recovery::Disabled(self.span(strategy));
                handling.fix = Some(Edit { at: self.span(strategy), text: format!("{class}.FAIL_ON_ERROR") });
            }
            let topics = Call::annotation(annotations, LISTENERS).and_then(|it| it.attribute("topics"));
            handling.topic = topics
                .map(|it| self.value(it))
                .and_then(|it| Some(it.items().first().unwrap_or(&it).name()?.to_owned()));
            Some(handling)
        };
        self.annotations.iter().filter_map(read).collect()
    }

    fn total(&self, attempts: Option<&'a Expr>) -> Attempts {
        attempts.map_or(Attempts::Default(RETRY_TOPIC_ATTEMPTS), |it| Attempts::Total(self.value(it)))
    }

    /// The error handlers and retry topic builders, which may serve any listener of the application.
    /// If `is_overridden`, another file may give the handlers a backoff function, so their attempts are unknown.
    pub(super) fn handlers(&self, is_overridden: bool) -> Vec<ErrorHandling> {
        let loggers = self
            .calls_of(&["CommonLoggingErrorHandler"])
            .map(|it| ErrorHandling::new(self.name_span(it), Attempts::Default(1), Recovery::Logs));
        let mut limits = [Limit::Retries, Limit::Time].map(|it| Lookup::new(self, it));
        let (has_function, has_publisher) =
            (is_overridden || self.mentions(&["setBackOffFunction"]), self.mentions(&[PUBLISHER]));
        let handlers = self.calls_of(HANDLERS).map(|it| {
            let mut handling = self.handler(it, &mut limits, has_publisher);
            if has_function {
                handling.attempts = Attempts::Unknown("setBackOffFunction".to_owned());
            }
            handling
        });
        handlers.chain(loggers).chain(self.builders()).collect()
    }

    /// Whether the file mentions `setBackOffFunction` but creates no handler, and so changes one that is defined elsewhere.
    pub(super) fn overrides_backoff(&self) -> bool {
        self.mentions(&["setBackOffFunction"]) && self.calls_of(HANDLERS).next().is_none()
    }

    fn builders(&self) -> impl Iterator<Item = ErrorHandling> {
        let is_builder = |it: &Call| {
            receiver(it.callee).is_some_and(|it| simple_name(it) == "RetryTopicConfigurationBuilder")
        };
        self.calls_of(&["newInstance"]).filter(is_builder).map(|it| self.builder(it))
    }

    fn builder(&self, first: Call<'a>) -> ErrorHandling {
        // Each method but `create` returns the builder.
        let (mut pending, mut usages) = (vec![first], Vec::new());
        while let Some(call) = pending.pop() {
            for (usage, whole) in self.usages(call) {
                match usage {
                    Usage::Receiver(next) if next.is(&["create"]) => continue,
                    Usage::Receiver(next) if next.whole.span.end > call.whole.span.end => pending.push(next),
                    _ => {}
                }
                usages.push((usage, whole));
            }
        }
        usages.sort_by_key(|it| it.1.span.end);
        let mut handling = ErrorHandling::new(self.name_span(first), self.total(None), Recovery::Publishes);
        for (usage, whole) in usages {
            let call = match usage {
                Usage::Receiver(call) if !call.is(&["let", "run"]) => Some(call),
                _ => None,
            };
            let may_call = |names: &[&str]| call.is_none_or(|it| it.is(names));
            let certain = call.filter(|_| self.flow.follows(first.whole.span.start, whole.span.start));
            let (sets_attempts, sets_dlt) = (
                may_call(&["maxAttempts", "infiniteRetries"]),
                may_call(&["doNotConfigureDlt", "dltProcessingFailureStrategy"]),
            );
            if sets_attempts {
                handling.attempts = match certain.and_then(|it| it.argument(0)) {
                    Some(attempts) => self.total(Some(attempts)),
                    None => Attempts::Unknown("maxAttempts".to_owned()),
                };
            }
            let strategy =
                |it: Call<'a>| it.argument(0).map_or("NO_DLT", |it| simple_name(self.definition(it)));
            if sets_dlt {
                handling.recovery = match certain.map(|it| (it, strategy(it))) {
                    Some((call, "NO_DLT")) => Recovery::Disabled(self.name_span(call)),
                    Some((_, "FAIL_ON_ERROR" | "ALWAYS_RETRY_ON_ERROR")) => Recovery::Publishes,
                    _ => Recovery::Unknown("dltStrategy".to_owned()),
                };
            }
            if (sets_attempts || sets_dlt) && certain.is_none() {
                handling.doubt = Some(self.span(whole));
            }
        }
        handling
    }

    fn handler(&self, call: Call<'a>, limits: &mut Limits<'_, 'a>, has_publisher: bool) -> ErrorHandling {
        let (recoverer, backoff) = match (call.argument(0), call.argument(1)) {
            (Some(only), None) if self.is_backoff(only) => (None, Some(only)),
            both => both,
        };
        let (attempts, doubt) =
            backoff.map_or((Attempts::Default(HANDLER_ATTEMPTS), None), |it| self.attempts(it, limits));
        let recovery = match recoverer {
            Some(recoverer) => self.recovery(recoverer, has_publisher),
            None if self.bases.contains(&call.whole.span.start) => Recovery::Unknown(self.label(call.callee)),
            None => Recovery::Discards,
        };
        let span = self.name_span(call);
        let fix = (recoverer.is_none() && self.file.text()[span.to..].starts_with('(')).then(|| {
            let new = if self.text(call.whole.span).starts_with("new") { "new " } else { "" };
            let package = if has_publisher { "" } else { "org.springframework.kafka.listener." };
            let comma = if backoff.is_some() { ", " } else { "" };
            Edit::insert(
                self.file.id,
                span.to + 1,
                format!("{new}{package}{PUBLISHER}(kafkaTemplate){comma}"),
            )
        });
        ErrorHandling {
            fix,
            doubt: doubt.map(|it| self.span(it)),
            ..ErrorHandling::new(span, attempts, recovery)
        }
    }

    fn is_backoff(&self, expr: &'a Expr) -> bool {
        [expr, self.definition(expr)].into_iter().any(|it| {
            let name = simple_name(Call::of(it).map_or(it, |it| it.callee));
            [name, self.declared_type(it)].iter().any(|it| it.to_ascii_lowercase().contains("backoff"))
        })
    }

    /// The attempts that a backoff allows, and the code that makes them unknown.
    fn attempts(&self, expr: &'a Expr, limits: &mut Limits<'_, 'a>) -> (Attempts, Option<&'a Expr>) {
        let unknown = || Attempts::Unknown(self.label(expr));
        let Some(backoff) = Call::of(self.definition(expr)).filter(|it| it.is(BACKOFFS)) else {
            return (unknown(), None);
        };
        let [retries, time] = limits.each_mut().map(|it| it.get(expr));
        let is_unlimited =
            |it: &&'a Expr| matches!(simple_name(self.definition(it)), "UNLIMITED_ATTEMPTS" | "MAX_VALUE");
        let is_limit = |it: &&'a Expr| !is_unlimited(it) && !self.varies(it);
        let is_timed = time.is_set && !time.is_unknown && time.possible.iter().all(is_limit);
        let never_limits = |it: &Values<'a>| !it.is_unknown && it.possible.iter().all(is_unlimited);
        let attempts = match retries.possible[..] {
            [only] if retries.doubt.is_none() && !is_unlimited(&only) => Attempts::Retries(self.value(only)),
            _ if is_timed => Attempts::Timed,
            _ if never_limits(&retries) && never_limits(&time) => Attempts::Unlimited {
                span: self.name_span(backoff),
                is_explicit: retries.is_set || time.is_set,
            },
            _ => return (unknown(), retries.doubt.or(time.doubt).or(time.possible.last().copied())),
        };
        (attempts, None)
    }

    fn recovery(&self, expr: &'a Expr, has_publisher: bool) -> Recovery {
        let mut definition = self.definition(expr);
        // Kotlin's SAM constructor.
        if let Some(call) = Call::of(definition).filter(|it| it.is(&["ConsumerRecordRecoverer"])) {
            definition = call.argument(0).unwrap_or(definition);
        }
        let (body, constructor, is_function) = match &definition.kind {
            ExprKind::Null => return Recovery::Discards,
            ExprKind::Function(lambda) => (&lambda.body[..], None, true),
            ExprKind::Class(class) => (&class.body[..], class.bases.first().and_then(Call::of), false),
            _ => {
                let call = Call::of(definition);
                let method = self.method(definition).filter(|_| call.is_none());
                (method.map_or(&[][..], |it| &it.body), call, method.is_some())
            }
        };
        let calls: Vec<_> = expressions(body).filter_map(Call::of).collect();
        // Sending an email or an alert does not keep the record.
        let is_producer = |call: &Call| {
            let name = receiver(call.callee).and_then(path_of).unwrap_or_default().to_ascii_lowercase();
            name.is_empty() || PRODUCERS.iter().any(|word| name.contains(word))
        };
        // A class's recoverer is its `accept` method.
        let accept = body.iter().find_map(|it| match &it.kind {
            StmtKind::Function(method) if method.name == "accept" => Some(&method.body[..]),
            _ => None,
        });
        let entry = accept.unwrap_or(body).first().and_then(|it| self.flow.function(it.span.start));
        let publishes = |call: &Call| {
            entry.is_some_and(|it| self.flow.follows(it.start, call.whole.span.start))
                && (call.is(&["send"]) && is_producer(call) || call.is(&["accept"]) && has_publisher)
        };
        let is_harmless =
            |it: &Call| it.is(LOG_METHODS) || it.is(PURE_METHODS) || it.name().starts_with("get");
        let throws = walk(body).any(|it| matches!(it, Visit::Stmt(Stmt { kind: StmtKind::Throw(_), .. })));
        if [expr, definition].iter().any(|it| self.declared_type(it) == PUBLISHER)
            || constructor.is_some_and(|it| it.is(&[PUBLISHER]))
            || calls.iter().any(publishes)
        {
            Recovery::Publishes
        } else if is_function && !throws && calls.iter().all(is_harmless) {
            Recovery::Logs
        } else if matches!(definition.kind, ExprKind::Function(_)) {
            Recovery::Unknown("ConsumerRecordRecoverer".to_owned())
        } else {
            Recovery::Unknown(self.label(expr))
        }
    }
}

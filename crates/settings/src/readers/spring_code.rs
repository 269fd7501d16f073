//! Finds the error handling of Spring for Apache Kafka in Java and Kotlin source.

use crate::edit::Edit;
use crate::script::imports::{is_module, nearest};
use crate::script::{self, Given, Language, Statement};
use crate::source::{SourceFile, Sources, Span};
use crate::tree::{Node, Value};

/// The attempts of a `DefaultErrorHandler` without a backoff.
pub(super) const HANDLER_ATTEMPTS: i64 = 10;
pub(super) const RETRY_TOPIC_ATTEMPTS: i64 = 3;

const HANDLERS: &[&str] =
    &["DefaultErrorHandler", "SeekToCurrentErrorHandler", "DefaultAfterRollbackProcessor"];
const BACKOFFS: &[&str] = &["FixedBackOff", "ExponentialBackOff", "ExponentialBackOffWithMaxRetries"];
const PUBLISHER: &str = "DeadLetterPublishingRecoverer";
const PRODUCERS: &[&str] =
    &["template", "kafka", "producer", "publisher", "operations", "bridge", "dlq", "dlt", "dead"];
const LOG_METHODS: &[&str] = &["error", "warn", "info", "debug", "println", "printf", "printStackTrace"];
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
    /// Adds a dead-letter topic (DLT).
    pub(super) fix: Option<Edit>,
}

pub(super) enum Attempts {
    Default(i64),
    Total(Node),
    /// The first attempt is not included.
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
    /// A custom recoverer logs the record and skips it.
    Logs,
    /// The DLT is turned off here.
    Disabled(Span),
    Unknown(String),
}

impl ErrorHandling {
    pub(super) fn new(span: Span, attempts: Attempts, recovery: Recovery) -> Self {
        ErrorHandling { span, topic: None, attempts, recovery, fix: None }
    }
}

pub(super) struct Program<'a> {
    pub(super) file: &'a SourceFile,
    /// The text without comments.
    pub(super) code: String,
    statements: Vec<Statement>,
    sources: &'a Sources,
}

fn last_segment(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

fn is_call(statement: &Statement, names: &[&str]) -> bool {
    matches!(statement.given, Given::Call(..)) && names.contains(&last_segment(&statement.name))
}

fn arguments(call: &Statement) -> &[Node] {
    if let Given::Call(listed, _) = &call.given { listed } else { &[] }
}

fn attribute<'a>(call: &'a Statement, name: &str) -> Option<&'a Node> {
    if let Given::Call(_, named) = &call.given { named.get(name) } else { None }
}

impl<'a> Program<'a> {
    pub(super) fn new(file: &'a SourceFile, sources: &'a Sources) -> Self {
        let mut statements = script::read(file, Language::Braces);
        statements.sort_by_key(|it| it.span.from);
        Program { file, code: script::uncommented(file.text(), Language::Braces), statements, sources }
    }

    fn calls(&self, names: &'static [&str]) -> impl DoubleEndedIterator<Item = &Statement> {
        self.statements.iter().filter(|it| is_call(it, names))
    }

    fn between(&self, from: usize, to: usize) -> &[Statement] {
        let index = |at| self.statements.partition_point(|it| it.span.from < at);
        &self.statements[index(from)..index(to.max(from))]
    }

    fn source(&self, node: &Node) -> &str {
        self.file.text().get(node.span.from..node.span.to).unwrap_or_default().trim()
    }

    fn label(&self, node: &Node) -> String {
        self.source(node).lines().next().unwrap_or_default().chars().take(60).collect()
    }

    /// The expression that was last assigned to a variable, or else the node itself.
    fn definition<'n>(&'n self, node: &'n Node) -> &'n Node {
        let name = self.source(node).trim_start_matches("this.");
        let assignment = self.between(0, node.span.from).iter().rev().find_map(|it| match &it.given {
            Given::Value(value) if it.name == name => Some(value),
            _ => None,
        });
        assignment.unwrap_or(node)
    }

    /// Replaces a field or parameter that has `@Value("${key}")` with its placeholder.
    fn injected(&self, node: &Node) -> Node {
        let name = self.source(node).trim_start_matches("this.");
        let placeholder = self.calls(&["Value"]).find_map(|call| {
            let value = arguments(call).first().or_else(|| attribute(call, "value"))?;
            let declaration =
                self.file.text().get(value.span.to..)?.split([')', ';', ',', ':', '=']).nth(1)?;
            (declaration.split_whitespace().next_back() == Some(name)).then_some(value)
        });
        let value = self.bound_property(name).unwrap_or_else(|| placeholder.unwrap_or(node).value.clone());
        Node { value, span: node.span }
    }

    /// The placeholder for `config.getKey()`, if the class of `config` has `@ConfigurationProperties` and that field.
    fn bound_property(&self, getter: &str) -> Option<Value> {
        let (variable, key) = getter.strip_suffix("()")?.split_once(".get")?;
        let key = format!("{}{}", key.get(..1)?.to_ascii_lowercase(), &key[1..]);
        let declaration = format!(" {variable}");
        let mut classes = self
            .code
            .split(&declaration)
            .filter_map(|it| it.rsplit([' ', '(', '\n']).next())
            .chain([variable]);
        let file = classes.find_map(|class| {
            let files = self.sources.modules(self.file, class).filter(|it| is_module(it, class));
            nearest(self.file, files.map(|it| (it, it))).pop()
        })?;
        let class = Program::new(file, self.sources);
        let annotation = class.calls(&["ConfigurationProperties"]).next()?;
        let prefix = arguments(annotation).first().or_else(|| attribute(annotation, "prefix"))?.text()?;
        class.code.contains(&format!(" {key}")).then(|| Value::Text(format!("${{{prefix}.{key}}}")))
    }

    /// The values that the code gives a consumer property, by its name or its constant in `ConsumerConfig`.
    pub(super) fn consumer_property(&self, name: &str) -> Vec<Node> {
        let constant = format!("{}_CONFIG", name.replace('.', "_").to_ascii_uppercase());
        let calls = self.calls(&["put", "setProperty", "of", "entry"]);
        let pairs = calls.flat_map(|it| arguments(it).chunks_exact(2));
        let mut values: Vec<_> = pairs
            .filter(|it| it[0].text() == Some(name) || last_segment(self.source(&it[0])) == constant)
            .map(|it| self.injected(&it[1]))
            .collect();
        if values.is_empty()
            && let Some(key) = [&constant, name].into_iter().find(|it| self.code.contains(it))
        {
            // Kotlin's `KEY to 5` and `map[KEY] = 5`, and a listener's `properties = "key=5"`.
            let rest = self
                .code
                .rsplit(key)
                .next()
                .unwrap_or_default()
                .trim_start_matches([' ', '"', ']', '=', ':']);
            let literal =
                rest.trim_start_matches("to ").split([',', ')', '}', ';', '\n']).next().unwrap_or_default();
            let value = crate::tree::number(literal.trim_matches([' ', '"']))
                .map_or(Value::Unknown(name.to_owned()), Value::Number);
            let at = self.file.text().rfind(key).unwrap_or_default();
            values.push(Node { value, span: Span::new(self.file.id, at, at) });
        }
        values
    }

    /// Where `@RetryableTopic` is used, with or without arguments.
    fn retry_annotations(&self) -> Vec<(Span, Option<&Statement>)> {
        const NAME: &str = "@RetryableTopic";
        let text = self.file.text();
        let mut found: Vec<_> = self.calls(&["RetryableTopic"]).map(|it| (it.span, Some(it))).collect();
        let mut scanned = 0;
        for (at, _) in text.match_indices(NAME) {
            let end = at + NAME.len();
            let is_bare =
                text[end..].starts_with(char::is_whitespace) && !text[end..].trim_start().starts_with('(');
            if is_bare && script::uncommented(&text[scanned..end], Language::Braces).ends_with(NAME) {
                found.push((Span::new(self.file.id, at + 1, end), None));
                scanned = end;
            }
        }
        found
    }

    /// The nearest listener, measured between the annotations' ends.
    fn listener_of(&self, span: Span, call: Option<&Statement>) -> Option<&Statement> {
        let end =
            |it: &Statement| if let Given::Call(_, named) = &it.given { named.span.to } else { it.span.to };
        let to = call.map_or(span.to, end);
        self.calls(&["KafkaListener"])
            .min_by_key(|it| it.span.from.abs_diff(to).min(end(it).abs_diff(span.from)))
    }

    /// The first listener that has no `@RetryableTopic`, and so relies on the container's error handler.
    pub(super) fn plain_listener(&self) -> Option<Span> {
        let annotations = self.retry_annotations();
        let covered: Vec<_> = annotations
            .iter()
            .filter_map(|(span, call)| Some(self.listener_of(*span, *call)?.span))
            .collect();
        self.calls(&["KafkaListener"]).map(|it| it.span).find(|it| !covered.contains(it))
    }

    pub(super) fn retryable_topics(&self) -> Vec<ErrorHandling> {
        let read = |(span, call): (Span, Option<&Statement>)| {
            let get = |name| attribute(call?, name);
            let attempts =
                get("attempts").cloned().map_or(Attempts::Default(RETRY_TOPIC_ATTEMPTS), Attempts::Total);
            let mut handling = ErrorHandling::new(span, attempts, Recovery::Publishes);
            if let Some(strategy) = get("dltStrategy").filter(|it| last_segment(self.source(it)) == "NO_DLT")
            {
                let prefix = self.source(strategy).strip_suffix("NO_DLT").filter(|it| !it.is_empty());
                let prefix = prefix.unwrap_or("org.springframework.kafka.retrytopic.DltStrategy.");
                handling.recovery = Recovery::Disabled(strategy.span);
                handling.fix = Some(Edit { at: strategy.span, text: format!("{prefix}FAIL_ON_ERROR") });
            }
            let topics = self.listener_of(span, call).and_then(|it| attribute(it, "topics"));
            handling.topic = topics.and_then(|it| it.items().first().unwrap_or(it).name()).map(str::to_owned);
            handling
        };
        self.retry_annotations().into_iter().map(read).collect()
    }

    /// The error handlers and retry topic builders, which may serve any listener of the application.
    pub(super) fn handlers(&self) -> Vec<ErrorHandling> {
        let builders = self.calls(&["newInstance"]).filter(|it| {
            let before = self.file.text()[..it.span.to].trim_end_matches("newInstance");
            before.trim_end_matches(['.', ' ', '\t', '\n']).ends_with("RetryTopicConfigurationBuilder")
        });
        let loggers = self
            .calls(&["CommonLoggingErrorHandler"])
            .map(|it| ErrorHandling::new(it.span, Attempts::Default(1), Recovery::Logs));
        self.calls(HANDLERS)
            .map(|it| self.handler(it))
            .chain(loggers)
            .chain(builders.map(|it| self.builder(it)))
            .collect()
    }

    fn builder(&self, start: &Statement) -> ErrorHandling {
        let chain = self.between(start.span.to, usize::MAX);
        let find =
            |name| chain.iter().take_while(|it| !is_call(it, &["create"])).find(|it| is_call(it, &[name]));
        let attempts = find("maxAttempts").and_then(|it| arguments(it).first()).map(|it| self.injected(it));
        let is_off = |it: &&Statement| arguments(it).iter().any(|it| self.source(it).ends_with("NO_DLT"));
        let off = find("doNotConfigureDlt").or_else(|| find("dltProcessingFailureStrategy").filter(is_off));
        ErrorHandling::new(
            start.span,
            attempts.map_or(Attempts::Default(RETRY_TOPIC_ATTEMPTS), Attempts::Total),
            off.map_or(Recovery::Publishes, |it| Recovery::Disabled(it.span)),
        )
    }

    fn handler(&self, call: &Statement) -> ErrorHandling {
        let (recoverer, backoff) = match arguments(call) {
            [] => (None, None),
            [only] if self.is_backoff(only) => (None, Some(only)),
            [only] => (Some(only), None),
            [recoverer, backoff, ..] => (Some(recoverer), Some(backoff)),
        };
        let mut attempts = backoff.map_or(Attempts::Default(HANDLER_ATTEMPTS), |it| self.attempts(it));
        if self.code.contains("setBackOffFunction") {
            attempts = Attempts::Unknown("setBackOffFunction".to_owned());
        }
        let text = self.file.text();
        // A subclass, or a trailing lambda in Kotlin.
        let has_body = matches!(&call.given, Given::Call(_, named)
            if text.get(named.span.to..).is_some_and(|it| it.trim_start().starts_with('{')));
        let recovery = match recoverer {
            Some(node) => self.recovery(node),
            None if has_body => Recovery::Unknown(call.name.clone()),
            None => Recovery::Discards,
        };
        let fix = (recoverer.is_none() && text[call.span.to..].starts_with('(')).then(|| {
            let new = if self.file.extension() == Some("kt") { "" } else { "new " };
            let package =
                if self.code.contains(PUBLISHER) { "" } else { "org.springframework.kafka.listener." };
            let comma = if backoff.is_some() { ", " } else { "" };
            Edit::insert(
                self.file.id,
                call.span.to + 1,
                format!("{new}{package}{PUBLISHER}(kafkaTemplate){comma}"),
            )
        });
        ErrorHandling { fix, ..ErrorHandling::new(call.span, attempts, recovery) }
    }

    fn is_backoff(&self, node: &Node) -> bool {
        [node, self.definition(node)].into_iter().any(|it| {
            let head = self.source(it).split(['(', '{']).next().unwrap_or_default();
            head.to_ascii_lowercase().contains("backoff")
        })
    }

    /// The constructor behind an expression: in place, in a variable, or the only one of a method in this file.
    fn backoff(&self, node: &Node) -> Option<&Statement> {
        let span = self.definition(node).span;
        let inner = self.between(span.from, span.to);
        let is_local = inner.first().is_some_and(|it| !it.name.contains('.') && !is_call(it, BACKOFFS));
        let scope = if is_local { &self.statements } else { inner };
        let mut constructors = scope.iter().filter(|it| is_call(it, BACKOFFS));
        constructors.next().filter(|_| constructors.next().is_none())
    }

    fn attempts(&self, node: &Node) -> Attempts {
        let Some(backoff) = self.backoff(node) else { return Attempts::Unknown(self.label(node)) };
        let setter = |names: [&str; 2]| {
            let mut following =
                self.between(backoff.span.to, usize::MAX).iter().take_while(|it| !is_call(it, BACKOFFS));
            following.find_map(|it| match &it.given {
                Given::Value(value) if last_segment(&it.name) == names[1] => Some(value),
                _ => arguments(it).first().filter(|_| is_call(it, &names[..1])),
            })
        };
        let retries = setter(["setMaxAttempts", "maxAttempts"]).or(match last_segment(&backoff.name) {
            "FixedBackOff" => arguments(backoff).get(1),
            "ExponentialBackOffWithMaxRetries" => arguments(backoff).first(),
            _ => None,
        });
        let is_unlimited =
            |it| matches!(last_segment(self.source(self.definition(it))), "UNLIMITED_ATTEMPTS" | "MAX_VALUE");
        match (retries, setter(["setMaxElapsedTime", "maxElapsedTime"])) {
            (Some(retries), _) if !is_unlimited(retries) => Attempts::Retries(self.injected(retries)),
            (_, Some(time)) if !is_unlimited(time) => Attempts::Timed,
            (retries, time) => {
                Attempts::Unlimited { span: backoff.span, is_explicit: retries.or(time).is_some() }
            }
        }
    }

    /// The body of the method in this file that `this::name` or `name(…)` refers to.
    fn method_body(&self, node: &Node) -> Option<Node> {
        let source = self.source(node);
        let name = source.strip_prefix("this::").or_else(|| Some(source.split_once('(')?.0))?;
        let mut bodies = self
            .statements
            .iter()
            .filter(|it| it.name == name)
            .filter_map(|it| script::block_after(self.file, it.nodes().last()?.span.to));
        let span = bodies.next().filter(|_| bodies.next().is_none())?;
        Some(Node { value: Value::Null, span })
    }

    fn recovery(&self, node: &Node) -> Recovery {
        let body = self.method_body(self.definition(node));
        let is_reference = body.is_some() && self.source(node).starts_with("this::");
        let definition = body.as_ref().unwrap_or_else(|| self.definition(node));
        let source = self.source(definition);
        let mut end = definition.span.to;
        // A lambda's body may start on the next line.
        let is_wrapped = source.ends_with("->");
        let rest = self.file.text().get(end..).unwrap_or_default();
        if is_wrapped {
            end +=
                rest.find(if rest.trim_start().starts_with('{') { "};" } else { ";" }).unwrap_or(rest.len());
        }
        let inner = self.between(definition.span.from, end);
        let calls = |names: &[&str]| inner.iter().any(|it| is_call(it, names));
        let name = self
            .source(self.definition(node))
            .trim_start_matches("this.")
            .split(['(', ':'])
            .next()
            .unwrap_or_default();
        let is_declared = !name.is_empty()
            && [format!("{PUBLISHER} {name}"), format!("{name}: {PUBLISHER}")]
                .iter()
                .any(|it| self.code.contains(it));
        let only_logs = (is_reference || source.contains("->"))
            && !source.contains("throw ")
            && inner.iter().all(|it| {
                is_call(it, LOG_METHODS)
                    || is_call(it, PURE_METHODS)
                    || it.name == "return"
                    || last_segment(&it.name).starts_with("get")
                    || matches!(it.given, Given::Value(_))
            });
        // Sending an email or an alert does not keep the record.
        let sends = inner.iter().filter(|it| is_call(it, &["send"])).any(|it| {
            let receiver = it.receiver().to_ascii_lowercase();
            receiver.is_empty() || PRODUCERS.iter().any(|word| receiver.contains(word))
        });
        if is_declared
            || sends
            || calls(&[PUBLISHER])
            || (calls(&["accept"]) && self.code.contains(PUBLISHER))
        {
            Recovery::Publishes
        } else if only_logs {
            Recovery::Logs
        } else if self.source(node) == "null" {
            Recovery::Discards
        } else {
            Recovery::Unknown(if source.contains("->") {
                "ConsumerRecordRecoverer".to_owned()
            } else {
                self.label(node)
            })
        }
    }
}

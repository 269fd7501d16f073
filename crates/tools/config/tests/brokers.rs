//! Findings, severities and fixes for RabbitMQ, Kafka Connect and Spring for Apache Kafka.

mod spring;

use config::{Analysis, Input, Options, QueueStatus, Severity, analyze};

macro_rules! sample {
    ($name:literal) => {
        include_str!(concat!("../../../../tests/config/", $name))
    };
}

fn project(files: &[(&str, &str)]) -> Analysis {
    let inputs: Vec<_> = files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect();
    analyze(&inputs, &Options::default()).unwrap()
}

fn check(text: &str) -> Analysis {
    project(&[("", text)])
}

/// Each finding as `rule` or `rule:attempts`, notes in parentheses, and `?` for an undecidable queue.
fn summary(analysis: &Analysis) -> String {
    let mut parts = Vec::new();
    for queue in &analysis.queues {
        for it in &queue.diagnostics {
            let id =
                it.measure.attempts.map_or(it.rule.id.to_owned(), |count| format!("{}:{count}", it.rule.id));
            parts.push(if it.severity == Severity::Note { format!("({id})") } else { id });
        }
        parts.extend(matches!(queue.status, QueueStatus::Undecidable { .. }).then(|| "?".to_owned()));
    }
    parts.sort_by_key(|it| (it.starts_with('('), it.clone()));
    parts.join(" ")
}

/// Checks a file that was found in the project's directory, rather than named.
fn discovered(name: &str, text: &str) -> Analysis {
    let mut options = Options::default();
    (options.roots, options.discovered) = (vec![".".to_owned()], [name.to_owned()].into());
    analyze(&[Input::new(name, text.as_bytes())], &options).unwrap()
}

/// Applies the fix of each finding above note level, until none is left.
fn fixed(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..10 {
        let mut findings = check(&text).queues.into_iter().flat_map(|it| it.diagnostics);
        let Some(finding) = findings.find(|it| it.severity > Severity::Note) else { return text };
        let change = &finding.fix.expect(&text).changes[0];
        text = text.replacen(&change.before, &change.after, 1);
    }
    panic!("the fixes do not converge: {text}");
}

/// Definitions with a policy for `work` and a direct exchange `dlx` that routes `k` to `failed`.
fn definitions(work: &str, policy: &str, others: &str) -> String {
    format!(
        "{{'rabbitmq_version': '4.1.0', 'queues': [{{'name': 'work', {work}}}{others}],
        'policies': [{{'name': 'p', 'pattern': '^work', 'definition': {{{policy}}}}}],
        'exchanges': [{{'name': 'dlx', 'type': 'direct'}}],
        'bindings': [{{'source': 'dlx', 'destination': 'failed', 'routing_key': 'k'}}]}}"
    )
    .replace('\'', "\"")
}

const ROUTED: &str = "'dead-letter-exchange': 'dlx', 'dead-letter-routing-key': 'k'";
const DLQ: &str = ", {'name': 'failed'}";

#[test]
fn the_lower_delivery_limit_applies() {
    for (argument, policy, expected) in [
        ("9", 2, "no_letters:3"),
        ("2", 9, "no_letters:3"),
        ("-1", 4, "no_letters:5"),
        ("-1", -1, "(poison_loops)"),
    ] {
        let work = format!("'arguments': {{'x-queue-type': 'quorum', 'x-delivery-limit': {argument}}}");
        assert_eq!(
            summary(&check(&definitions(&work, &format!("'delivery-limit': {policy}"), ""))),
            expected
        );
    }
}

#[test]
fn the_policy_decides_the_overflow_of_a_quorum_queue() {
    for (argument, policy, expected) in [
        ("reject-publish", "drop-head", "letters_at_most_once"),
        ("reject-publish", "reject-publish-dlx", "letters_at_most_once"),
        ("drop-head", "reject-publish", ""),
    ] {
        let work = format!("'arguments': {{'x-queue-type': 'quorum', 'x-overflow': '{argument}'}}");
        let settings = format!("{ROUTED}, 'dead-letter-strategy': 'at-least-once', 'overflow': '{policy}'");
        let text = definitions(&work, &settings, DLQ);
        assert_eq!(summary(&check(&text)), expected);
        assert_eq!(fixed(&text), text.replace(policy, "reject-publish"));
    }
}

#[test]
fn a_classic_queue_has_only_a_note_unless_it_loses_messages() {
    let text = sample!("findings/16-rabbit-classic-with-dlq.json");
    assert_eq!(summary(&check(text)), "(poison_loops)");
    let mut options = Options::default();
    options.answers.insert("requeues".to_owned(), 0);
    assert_eq!(summary(&analyze(&[Input::new("", text.as_bytes())], &options).unwrap()), "");
    for (work, expected) in [
        ("'arguments': {'x-dead-letter-exchange': 'typo'}", "letters_nowhere (poison_loops)"),
        ("'arguments': {'x-dead-letter-exchange': 'dlx'}", "letters_nowhere (poison_loops)"),
        ("'arguments': {'x-dead-letter-exchange': '${DLX}'}", "? (poison_loops)"),
        ("'durable': false", "non_durable_queue (poison_loops)"),
        ("'auto_delete': true", "auto_delete_queue (poison_loops)"),
        ("'arguments': {'x-expires': 60000}", "expiring_queue (poison_loops)"),
        ("'durable': false, 'auto_delete': true", "(auto_delete_queue) (non_durable_queue) (poison_loops)"),
    ] {
        assert_eq!(summary(&check(&definitions(work, "", ""))), expected, "{work}");
    }
}

#[test]
fn a_shared_dlq_that_deletes_messages_is_reported_once() {
    for (dlq, expected) in [
        ("'arguments': {'x-message-ttl': 60000}", "letters_expire"),
        ("'arguments': {'x-message-ttl': 86400000}", "(letters_expire)"),
        ("'arguments': {'x-message-ttl': 604800000}", ""),
        ("'arguments': {'x-expires': 604800000}", "expiring_queue"),
        ("'type': 'quorum'", "looking_deletes"),
        (
            "'type': 'quorum', 'arguments': {'x-message-ttl': 5000, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'work'}",
            "",
        ),
    ] {
        let others = format!(", {{'name': 'work2', 'type': 'quorum'}}, {{'name': 'failed', {dlq}}}");
        assert_eq!(summary(&check(&definitions("'type': 'quorum'", ROUTED, &others))), expected, "{dlq}");
    }
}

#[test]
fn a_policy_with_a_key_of_another_queue_type_does_not_apply() {
    for (kind, key, expected) in [
        ("classic", "'delivery-limit': 3", "no_letters (poison_loops)"),
        ("quorum", "'queue-mode': 'lazy'", "no_letters:21"),
        ("quorum", "'delivery-limit': 3", ""),
    ] {
        let text = definitions(&format!("'type': '{kind}'"), &format!("{ROUTED}, {key}"), DLQ);
        assert_eq!(summary(&check(&text)), expected, "{kind} {key}");
    }
}

#[test]
fn the_target_of_a_delay_queue_is_not_a_dlq() {
    let delay = ", {'name': 'mailRetry', 'arguments': {'x-message-ttl': 5000, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'work'}}";
    assert_eq!(summary(&check(&definitions("'type': 'quorum'", "", delay))), "no_letters:21");
}

#[test]
fn fixes_leave_a_shared_policy_unchanged() {
    let before = sample!("brokers/shared-policy.json");
    let after = fixed(before);
    assert!(after.contains(before.lines().find(|it| it.contains("limits")).unwrap()), "{after}");
    let queues = check(&after).queues;
    for name in ["shop.orders", "shop.refunds"] {
        let queue = queues.iter().find(|it| it.name == name).unwrap();
        assert_eq!(queue.dlq, Some(format!("{name}.dlq")));
        assert_eq!(queue.settings.iter().map(|it| it.value).collect::<Vec<_>>(), [Some(2), Some(600_000)]);
    }
}

#[test]
fn a_connector_fails_only_if_it_drops_records_or_its_dlq_does_not_help() {
    assert_eq!(summary(&check(sample!("findings/01-source-connector.json"))), "(poison_blocks)");
    assert_eq!(summary(&check(sample!("findings/02-source-connector-after-fix.json"))), "no_letters");
    for (settings, expected) in [
        ("", "(poison_blocks)"),
        ("errors.tolerance=none", "(poison_blocks)"),
        ("errors.deadletterqueue.topic.name=d", "poison_blocks"),
        ("errors.tolerance=all", "no_letters"),
        ("errors.tolerance=all\nerrors.deadletterqueue.topic.name=", "no_letters"),
        ("errors.tolerance=all\nkafka.auth.mode=SERVICE_ACCOUNT", ""),
        ("errors.tolerance=${env:TOLERANCE}", "?"),
    ] {
        let text = format!("name=my sink\nconnector.class=S3Sink\ntopics=a\n{settings}\n");
        assert_eq!(summary(&check(&text)), expected, "{settings}");
        let after = fixed(&text);
        assert!(after.matches("topic.name").count() <= 1 && !after.contains("my sink-dlq"), "{after}");
    }
    let list = r#"[{"name": "a", "config": {"connector.class": "S3Sink", "errors.tolerance": "all"}}]"#;
    assert_eq!(summary(&check(list)), "no_letters");
}

#[test]
fn each_retryable_topic_has_its_own_attempts_and_dlt() {
    let text = sample!("findings/15-spring-no-dlt.java");
    assert_eq!(summary(&check(text)), "no_letters:4");
    assert_eq!(check(text).queues[0].name, "refunds");
    assert_eq!(fixed(text), text.replace("NO_DLT", "FAIL_ON_ERROR"));
    for (annotation, expected) in [
        ("@RetryableTopic", ""),
        ("// @RetryableTopic", "?"),
        ("@RetryableTopic(backoff = @Backoff(delay = 5), dltStrategy = NO_DLT)", "no_letters:3"),
        ("@RetryableTopic(attempts = \"1\")", "(one_try)"),
        ("@RetryableTopic(attempts = \"${attempts}\")", "?"),
    ] {
        let text = format!("class A {{\n{annotation}\n@KafkaListener(topics = \"a\")\nvoid a() {{}}\n}}");
        assert_eq!(summary(&check(&text)), expected, "{annotation}");
    }
}

#[test]
fn an_error_handler_is_read_from_its_own_arguments() {
    for (code, expected) in [
        ("HANDLER()", "(no_letters:10)"),
        ("var unused = DLT; var b = new FixedBackOff(5L, 2L); HANDLER(b)", "no_letters:3"),
        ("var r = DLT; HANDLER(r, new FixedBackOff(5L, 2L))", ""),
        ("HANDLER((r, e) -> log.error(\"failed\", r.key()), new FixedBackOff(5, 1))", "(no_letters:2)"),
        ("HANDLER((r, e) -> { store.save(r); }, new FixedBackOff(5, 1))", "?"),
        ("HANDLER(new FixedBackOff(5L, FixedBackOff.UNLIMITED_ATTEMPTS))", "(no_letters) (poison_loops)"),
        ("HANDLER(DLT, new ExponentialBackOff(5, 2))", "poison_loops"),
        ("var b = new ExponentialBackOff(); b.setMaxElapsedTime(9000); HANDLER(DLT, b)", ""),
        ("HANDLER(DLT, injectedBackOff)", "?"),
        (
            "Recoverer r = (it, e) -> {\n// don't drop it\nlog.warn(e);\ntemplate.send(it);\n};\nHANDLER(r, new FixedBackOff(5, 1))",
            "",
        ),
        ("Recoverer r = (it, e) ->\nstore.save(it);\nHANDLER(r, new FixedBackOff(5, 1))", "?"),
        ("var r =\nDLT;\nvar b =\nnew FixedBackOff(5, 1);\nHANDLER(r, b)", ""),
        (
            "RetryTopicConfigurationBuilder\n.newInstance()\n.maxAttempts(5).doNotConfigureDlt().create(t)",
            "no_letters:5",
        ),
    ] {
        let code = code
            .replace("HANDLER", "return new DefaultErrorHandler")
            .replace("DLT", "new DeadLetterPublishingRecoverer(t)");
        assert_eq!(
            summary(&check(&format!("class A {{\nObject a() {{\n{code};\n}}\n}}"))),
            expected,
            "{code}"
        );
    }
}

#[test]
fn the_files_of_a_spring_module_are_read_together() {
    let listener = ("a/src/main/java/in/L.java", "class L { @KafkaListener(topics = \"t\") void on() {} }");
    let properties = (
        "a/src/main/resources/application.properties",
        "spring.kafka.consumer.max-poll-interval=1m\napp.retries=6\n",
    );
    let config = "class C {\n@Value(\"${app.retries:1}\") private long retries;\nvoid a() {\n\
        props.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 20);\nnew DefaultErrorHandler(new FixedBackOff(5, retries));\n}\n}";
    assert_eq!(summary(&project(&[listener])), "?");
    assert_eq!(summary(&project(&[listener, properties])), "(no_letters:10)");
    let whole = project(&[listener, properties, ("a/src/main/java/C.java", config)]);
    assert_eq!(summary(&whole), "no_letters:7");
    assert_eq!(whole.queues[0].margins.run_doubled_after, Some(3000));
    assert_eq!(summary(&project(&[listener, ("b/src/main/java/C.java", config)])), "? no_letters:2");
}

#[test]
fn kotlin_is_read_and_unrelated_code_is_not() {
    let kotlin = "fun a(): DefaultErrorHandler {\nval props = mapOf(ConsumerConfig.MAX_POLL_RECORDS_CONFIG to 10)\n\
        val b = ExponentialBackOff(5, 2.0).apply { maxAttempts = 4 }\nreturn DefaultErrorHandler(b)\n}";
    let analysis = project(&[
        ("a/src/main/A.kt", kotlin),
        ("a/src/test/T.java", "class T { @KafkaListener(topics = \"t\") void on() {} }"),
        ("b/src/main/X.java", "import org.xml.sax.*;\nclass X { Object a = new DefaultErrorHandler(); }"),
        ("b/src/main/resources/application.properties", "spring.kafka.bootstrap-servers=kafka:9092\n"),
    ]);
    assert_eq!(summary(&analysis), "no_letters:5");
    assert_eq!(analysis.queues[0].margins.run_doubled_after, Some(30_000));
}

#[test]
fn a_placeholder_is_resolved_from_a_file_without_consumer_settings() {
    let code = sample!("findings/15-spring-no-dlt.java").replace("\"4\"", "\"${app.attempts:2}\"");
    let config = ("src/main/resources/application.yml", "app:\n  attempts: 8\n");
    assert_eq!(summary(&project(&[("src/main/java/A.java", &code), config])), "no_letters:8");
}

#[test]
fn an_unquoted_maven_placeholder_is_an_unknown_value() {
    let code =
        "@RetryableTopic(attempts = \"${app.attempts:2}\")\n@KafkaListener(topics = \"a\")\nvoid a() {}";
    for (attempts, expected) in [("1", "(one_try)"), ("@retry.attempts@", "?")] {
        let config = format!("# คิว\napp:\n  version: @project.version@-@build@\n  attempts: {attempts}\n");
        let files = [("src/main/java/A.java", code), ("src/main/resources/application.yml", config.as_str())];
        assert_eq!(summary(&project(&files)), expected);
    }
    let analysis = check("a: @a@ # @@@@\nb: [@b@]\nspring.kafka.consumer.max-poll-records: 5\nc: d\n");
    assert_eq!(analysis.queues[0].location.line, 3);
}

#[test]
fn discarding_is_a_note_in_a_logging_recoverer_and_in_tests() {
    let code = "new DefaultErrorHandler((r, e) -> log.warn(\"at %d\".formatted(r.offset())), new FixedBackOff(0, 1));";
    assert_eq!(summary(&check(code)), "(no_letters:2)");
    let code = "new DefaultErrorHandler(new FixedBackOff(0, 1));";
    for (set, expected) in
        [("main", "no_letters:2"), ("it", "(no_letters:2)"), ("integrationTest", "(no_letters:2)")]
    {
        assert_eq!(summary(&discovered(&format!("src/{set}/java/A.java"), code)), expected);
    }
}

#[test]
fn a_delay_queue_on_the_default_exchange_needs_no_bindings() {
    let text = r#"{"exchanges": [], "bindings": [], "queues": [{"name": "retry", "durable": true,
        "arguments": {"x-dead-letter-exchange": "", "x-message-ttl": 1000}}]}"#;
    assert_eq!(summary(&check(text)), "");
}

#[test]
fn spring_follows_methods_and_constants_of_the_file() {
    for (handler, rest, expected) in [
        (
            "DefaultErrorHandler(this::skip, new FixedBackOff(1, N))",
            "void skip(R r, E e) { log.error(e); }\nstatic final long N = 3;",
            "(no_letters:4)",
        ),
        ("DefaultErrorHandler(keep())", "R keep() { return new DeadLetterPublishingRecoverer(t); }", ""),
        ("DefaultErrorHandler((r, e) -> mailer.send(e))", "", "?"),
        ("CommonLoggingErrorHandler()", "", "(no_letters) (one_try)"),
    ] {
        let code = format!(
            "import org.springframework.kafka.listener.*;\nclass A {{\nH h() {{ return new {handler}; }}\n{rest}\n}}"
        );
        assert_eq!(summary(&project(&[("A.java", &code)])), expected, "{code}");
    }
}

#[test]
fn spring_properties_that_name_classes_are_not_code() {
    let properties = "spring.kafka.listener.type = single\nspring.kafka.consumer.value-deserializer=org.springframework.kafka.X\n";
    let files =
        [("application.properties", properties), ("A.java", "@KafkaListener(topics = \"a\") void on() {}")];
    assert_eq!(summary(&project(&files)), "(no_letters:10)");
}

#[test]
fn spring_reads_bound_configuration_properties() {
    let files = [
        ("application.properties", "spring.kafka.consumer.group-id=a\napp.kafka.max-retries=2\n"),
        ("Retry.java", "@ConfigurationProperties(\"app.kafka\") class Retry { int maxRetries; }"),
        (
            "A.java",
            "H h(Retry retry) { return new DefaultErrorHandler(new FixedBackOff(1, retry.getMaxRetries())); }",
        ),
    ];
    assert_eq!(summary(&project(&files)), "no_letters:3");
}

#[test]
fn a_properties_template_is_read_as_properties() {
    let text = "connector.class=a.Sink\ntopics=a\nerrors.tolerance=all\n";
    assert_eq!(summary(&project(&[("sink.properties.template", text)])), "no_letters");
}

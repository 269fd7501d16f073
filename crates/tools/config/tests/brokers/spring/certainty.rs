//! A value is known only if the code that sets it certainly runs, and nothing that might change it follows.

use super::{project, summary};
use config::{Input, Options, QueueStatus, analyze};

fn expand(code: &str) -> String {
    let new = if code.contains("val ") { "" } else { "new " };
    code.replace("HANDLER", &format!("{new}DefaultErrorHandler"))
        .replace("DLT", &format!("{new}DeadLetterPublishingRecoverer(t)"))
        .replace("FACTORY", "new DefaultKafkaConsumerFactory<>")
        .replace("KEY", "ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG")
        .replace("RAW", "JsonDeserializer")
        .replace("SAFE", "ErrorHandlingDeserializer")
}

/// Asserts that `check` maps each row's input to its expected result. A failure lists every row that differs.
fn expect(rows: &[(&str, &str)], check: impl Fn(&str) -> String) {
    let wrong: Vec<_> =
        rows.iter().map(|it| (it, check(it.0))).filter(|(row, found)| row.1 != found).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_java_backoff_is_limited_only_by_code_that_certainly_runs() {
    let rows = [
        ("", "poison_loops"),
        ("b.setMaxAttempts(4);", ""),
        ("if (dev) return null; b.setMaxAttempts(4);", ""),
        ("if (dev) b.setMaxAttempts(1); b.setMaxAttempts(4);", ""),
        ("b.setMaxAttempts(4); b.setMaxAttempts(Long.MAX_VALUE);", "(poison_loops)"),
        ("if (dev) b.setInterval(1);", "poison_loops"),
        ("if (dev) b.setMaxAttempts(Long.MAX_VALUE);", "poison_loops"),
        ("if (dev) { b.setMaxAttempts(4); }", "?"),
        ("if (dev) {} else b.setMaxAttempts(4);", "?"),
        ("for (var it : all) b.setMaxAttempts(4);", "?"),
        ("try { b.setMaxAttempts(4); } catch (E e) {}", "?"),
        ("switch (mode) { case A -> b.setMaxAttempts(4); default -> {} }", "?"),
        ("limit.ifPresent(it -> b.setMaxAttempts(4));", "?"),
        ("limit.ifPresent(b::setMaxAttempts);", "?"),
        ("Limits.apply(b);", "?"),
        ("b.setMaxAttempts(4); tune(b);", "?"),
        ("b.setMaxAttempts(4); var c = dev ? b : other; c.setMaxAttempts(n);", "?"),
        ("b.setMaxAttempts(dev ? 4 : Long.MAX_VALUE);", "?"),
        ("if (dev) b.setMaxElapsedTime(9000);", "?"),
        ("b.setMaxElapsedTime(dev ? 9000 : Long.MAX_VALUE);", "?"),
        ("var h = HANDLER(DLT, b); if (prod) return h; b.setMaxAttempts(4);", "? ?"),
    ];
    expect(&rows, |code| {
        let code =
            format!("class A {{ H h() {{ var b = new FixedBackOff(); {code} return HANDLER(DLT, b); }} }}");
        summary(&project(&[("A.java", &expand(&code))]))
    });
}

#[test]
fn other_methods_may_change_a_backoff() {
    let rows = [
        (
            "B b = new FixedBackOff(); void unused() { b.setMaxAttempts(4); } H h() { return HANDLER(DLT, b); }",
            "?",
        ),
        (
            "void set(long n) { b.setMaxAttempts(n); } B b = new FixedBackOff(1, 4); H h() { return HANDLER(DLT, b); }",
            "?",
        ),
        ("B b; A() { this.b = new FixedBackOff(1, 4); } H h() { return HANDLER(DLT, b); }", ""),
        ("B b; void unused() { b = new FixedBackOff(1, 4); } H h() { return HANDLER(DLT, b); }", "?"),
        (
            "B b() { var b = new FixedBackOff(); b.setMaxAttempts(4); return b; } H h() { return HANDLER(DLT, b()); }",
            "",
        ),
        (
            "B b() { return new FixedBackOff(); } H h() { b().setMaxAttempts(4); return HANDLER(DLT, b()); }",
            "poison_loops",
        ),
    ];
    expect(&rows, |code| summary(&project(&[("A.java", &expand(&format!("class A {{ {code} }}")))])));
}

#[test]
fn kotlin_blocks_follow_the_same_rule() {
    let rows = [
        (".apply { maxAttempts = 4 }", ""),
        (".apply { setMaxAttempts(4); interval = 5 }", ""),
        (".also { it.maxAttempts = 4 }", ""),
        (".also { other.maxAttempts = 4 }", "poison_loops"),
        (".apply { if (dev) maxAttempts = 4 }", "?"),
        (".apply { when (mode) { A -> maxAttempts = 4 } }", "?"),
        (".apply { if (prod) return@apply\n maxAttempts = 4 }", "?"),
        (".apply { limit?.let { maxAttempts = 4 } }", "?"),
        (".apply { maxAttempts = 4; tune(this) }", "?"),
        (".apply { maxAttempts = 4; tune() }", "?"),
        ("\nlimit?.also { b.maxAttempts = 4 }", "?"),
        ("\nb.maxAttempts = 4\nwith(b) { maxAttempts = n }", "?"),
    ];
    expect(&rows, |code| {
        let code = format!("fun h(): H {{\nval b = FixedBackOff(){code}\nreturn HANDLER(DLT, b)\n}}");
        summary(&project(&[("A.kt", &expand(&code))]))
    });
}

#[test]
fn a_recoverer_or_builder_keeps_records_only_if_it_always_does() {
    let rows = [
        ("return HANDLER((r, e) -> template.send(r));", ""),
        ("return HANDLER((r, e) -> { if (keep) template.send(r); });", "?"),
        ("return HANDLER((r, e) -> { if (skip) return; template.send(r); });", "?"),
        ("return HANDLER(pick()); } R pick() { if (dev) return DLT; return null;", "?"),
        ("var b = RetryTopicConfigurationBuilder.newInstance(); b.maxAttempts(2); return b.create(t);", ""),
        (
            "var b = RetryTopicConfigurationBuilder.newInstance(); if (x) b.doNotConfigureDlt(); return b.create(t);",
            "?",
        ),
        ("var b = RetryTopicConfigurationBuilder.newInstance(); tune(b); return b.create(t);", "?"),
    ];
    expect(&rows, |code| {
        summary(&project(&[("A.java", &expand(&format!("class A {{ H h() {{ {code} }} }}")))]))
    });
}

const HANDLER: (&str, &str) = (
    "src/main/java/H.java",
    "class H { Object h() { return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(t)); } }",
);

#[test]
fn the_last_deserializer_that_is_certainly_set_applies() {
    let rows = [
        ("p.put(KEY, RAW.class); p.put(KEY, SAFE.class);", ""),
        ("p.put(KEY, SAFE.class); p.put(KEY, RAW.class);", "poison_blocks"),
        ("if (a) p.put(KEY, RAW.class); else p.put(KEY, LongDeserializer.class);", "poison_blocks"),
        ("p.put(KEY, RAW.class); if (dev) p.put(KEY, SAFE.class);", "?"),
        ("p.put(KEY, RAW.class); p.putIfAbsent(KEY, SAFE.class);", "?"),
        ("p.put(KEY, RAW.class); other.put(KEY, SAFE.class);", "poison_blocks"),
        ("p.put(KEY, RAW.class); use(FACTORY(p)); p.put(KEY, SAFE.class);", "?"),
        ("p.put(KEY, RAW.class); use(FACTORY(p, null, new SAFE<>()));", "poison_blocks"),
        ("p.put(KEY, dev ? SAFE.class : RAW.class);", "?"),
        ("p.put(KEY, SAFE.class); p.putAll(overrides);", "?"),
        ("p.put(KEY, SAFE.class); Tuning.tune(p);", "?"),
        ("p.put(KEY, injected);", "?"),
    ];
    expect(&rows, |code| {
        let code = format!("class A {{ F f() {{ var p = new HashMap<>(); {code} return FACTORY(p); }} }}");
        summary(&project(&[HANDLER, ("src/main/java/A.java", &expand(&code))]))
    });
}

#[test]
fn every_profile_counts() {
    let rows = [
        ("application.properties|SET=a.SAFE|application-prod.properties|SET=a.RAW", "?"),
        ("application.properties|SET=a.RAW|application-prod.properties|SET=a.RAW", "poison_blocks"),
        ("application.properties|SET=a.RAW\n#---\nspring.config.activate.on-profile=dev\nSET=a.SAFE", "?"),
        ("application.yml|SET: a.RAW\n---\nspring.config.activate.on-profile: dev\nSET: a.SAFE", "?"),
        ("application.properties|SET=${d:a.SAFE}|application-prod.properties|d=a.RAW", "?"),
    ];
    expect(&rows, |files| {
        let files = expand(files).replace("SET", "spring.kafka.consumer.value-deserializer");
        let files = files.replace("application", "src/main/resources/application");
        let parts: Vec<_> = files.split('|').collect();
        summary(&project(&parts.chunks(2).map(|it| (it[0], it[1])).chain([HANDLER]).collect::<Vec<_>>()))
    });
    let files = [
        ("src/main/java/L.java", "class L { @KafkaListener(topics = \"t\") void on() {} }"),
        ("src/main/resources/application.properties", "spring.kafka.consumer.group-id=a\n"),
        ("src/main/resources/application-dev.properties", "spring.kafka.retry.topic.enabled=true\n"),
    ];
    assert_eq!(summary(&project(&files)), "?");
}

#[test]
fn an_unknown_value_names_its_line_and_can_be_answered() {
    let code = expand(
        "class A { H h() {\nvar b = new FixedBackOff();\nif (dev) b.setMaxAttempts(4);\nvar p = new HashMap<>();\n\
         p.put(KEY, SAFE.class);\nif (x) p.put(KEY, RAW.class);\nuse(FACTORY(p));\nreturn HANDLER(DLT, b); } }",
    );
    let missing = ["b (A.java:3)", "value.deserializer (A.java:6)"].map(str::to_owned).to_vec();
    assert_eq!(project(&[("A.java", &code)]).queues[0].status, QueueStatus::Undecidable { missing });
    for (attempts, throws, expected) in [(5, 0, ""), (5, 1, "poison_blocks"), (-1, 0, "poison_loops")] {
        let mut options = Options::default();
        options
            .answers
            .extend([("value:b".to_owned(), attempts), ("deserializer_throws".to_owned(), throws)]);
        assert_eq!(summary(&analyze(&[Input::new("A.java", code.as_bytes())], &options).unwrap()), expected);
    }
}

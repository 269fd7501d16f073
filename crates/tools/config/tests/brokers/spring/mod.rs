//! Spring's deserializers, and results that must not depend on how the source is written.

mod certainty;

use super::{discovered, project, summary};
use config::Analysis;

const RAW: &str =
    include_str!("../../../../../../tests/config/cases/spring-raw-deserializer/src/main/java/K.java");
const HANDLER: &str =
    "class H { Object h() { return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(t)); } }";

fn module(name: &str, text: &str) -> Analysis {
    project(&[("src/main/H.java", HANDLER), (&format!("src/main/{name}"), text)])
}

#[test]
fn a_raw_deserializer_blocks_the_partition_despite_a_dlt() {
    let analysis = project(&[("src/main/java/K.java", RAW)]);
    assert_eq!(summary(&analysis), "poison_blocks");
    assert_eq!(analysis.queues[0].diagnostics[0].location.line, 6);
    assert_eq!(summary(&discovered("src/test/java/K.java", RAW)), "(poison_blocks)");
}

#[test]
fn deserializers_are_read_from_code() {
    for (name, code, expected) in [
        ("A.java", "new FACTORY<>(p, new StringDeserializer(), new ByteArrayDeserializer());", ""),
        ("A.java", "new FACTORY<>(p, new LongDeserializer(), null);", "poison_blocks"),
        (
            "A.java",
            "new FACTORY<>(p, null, () -> new JsonDeserializer<>().ignoreTypeHeaders());",
            "poison_blocks",
        ),
        ("A.java", "var d = new JsonDeserializer<>(); new FACTORY<>(p, null, d);", "poison_blocks"),
        (
            "A.java",
            "var d = new JsonDeserializer<>(); new FACTORY<>(p, null, new ErrorHandlingDeserializer<>(d));",
            "",
        ),
        ("A.java", "p.put(KEY, JsonDeserializer.class.getName()); new FACTORY<>(p);", "poison_blocks"),
        (
            "A.java",
            "p.put(KEY, JsonDeserializer.class); new FACTORY<>(p, null, new ErrorHandlingDeserializer<>());",
            "",
        ),
        (
            "A.java",
            "p.put(KEY, ErrorHandlingDeserializer.class); p.put(VALUE_DESERIALIZER_CLASS, JsonDeserializer.class); new FACTORY<>(p);",
            "",
        ),
        ("A.java", "p.put(KEY, OrderDeserializer.class); new FACTORY<>(p);", "(poison_blocks)"),
        ("A.kt", "FACTORY<K, V>(mapOf(KEY to KafkaAvroDeserializer::class.java))", "poison_blocks"),
        ("A.kt", "p[\"value.deserializer\"] = \"a.JsonDeserializer\"\nFACTORY<K, V>(p)", "poison_blocks"),
    ] {
        let code = code
            .replace("FACTORY", "DefaultKafkaConsumerFactory")
            .replace("KEY", "ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG");
        assert_eq!(summary(&module(name, &code)), expected, "{code}");
    }
}

#[test]
fn deserializers_are_read_from_properties_and_yaml() {
    for (class, expected) in [
        ("a.JsonDeserializer", "poison_blocks"),
        ("${CLASS:a.JsonDeserializer}", "poison_blocks"),
        ("a.StringDeserializer", ""),
        ("a.ErrorHandlingDeserializer", ""),
    ] {
        let properties = format!(
            "spring.kafka.consumer.value-deserializer={class}\n\
             spring.kafka.consumer.properties.spring.deserializer.value.delegate.class=a.JsonDeserializer\n"
        );
        let yaml = format!("spring:\n  kafka:\n    consumer:\n      keyDeserializer: {class}\n");
        assert_eq!(summary(&module("application.properties", &properties)), expected, "{class}");
        assert_eq!(summary(&module("application.yml", &yaml)), expected, "{class}");
    }
}

/// Each program's file name, space-separated tokens and expected findings. `§` is a slot for an unrelated member. In Kotlin, `¶`
/// marks where a line break may be inserted.
const PROGRAMS: [(&str, &str, &str); 2] = [
    (
        "A.java",
        "class A { § static final long N = 2 * 2 ; § Object h ( ) { var b = new FixedBackOff ( 5L , N ) ; \
         return new DefaultErrorHandler ( b ) ; } § Object f ( ) { return new DefaultKafkaConsumerFactory < > ( \
         p , null , new JsonDeserializer < > ( ) ) ; } § @RetryableTopic ( attempts = \"7\" , dltStrategy = \
         DltStrategy . NO_DLT ) @KafkaListener ( topics = \"a\" ) void on ( ) { } § }",
        "no_letters:5 no_letters:7 poison_blocks",
    ),
    (
        "A.kt",
        "class A { § fun h ( ¶ ) : Any { ¶ val b = ¶ ExponentialBackOff ( ¶ 5 , ¶ 2.0 ) ¶ . apply { ¶ maxAttempts = \
         ¶ 4 ¶ } ; ¶ return DefaultErrorHandler ( ¶ b ¶ ) ¶ } § @RetryableTopic ( ¶ attempts = \"\\${n:7}\" , ¶ \
         dltStrategy = DltStrategy ¶ . NO_DLT ) ¶ @KafkaListener ( topics = [ ¶ \"a\" ] ) ¶ fun on ( ) { } § }",
        "no_letters:5 no_letters:7",
    ),
];

const JAVA_MEMBERS: [&str; 5] = [
    "String s = \"new DefaultErrorHandler() /* \\\" {\";",
    "String t = \"\"\"\n  @RetryableTopic \" setBackOffFunction \\\"\"\" }\n  \"\"\";",
    "char c = '\"', d = '\\'', e = '{';",
    "void other(long N) { var b = new FixedBackOff(1, 9); b.setMaxAttempts(N); }",
    "<T> List<T> all() { return items.stream().map(it -> (T) it).toList(); }",
];

const KOTLIN_MEMBERS: [&str; 5] = [
    "val s = \"${x(\"}\")} DefaultErrorHandler() /* \\\" {\"",
    "val t = \"\"\"\n  @RetryableTopic \" setBackOffFunction \\\"\"\"",
    "val c = '\"' /* a /* b */ DefaultErrorHandler() */",
    "fun other() { val b = FixedBackOff(1, 9); b.maxAttempts = 1 }",
    "fun <T> List<T>.all() = map { if (it is A) return@map 1 else 2 }",
];

#[test]
#[allow(clippy::disallowed_methods, reason = "the environment sets the number of cases")]
fn comments_strings_unrelated_code_and_formatting_change_no_result() {
    const SPACES: [&str; 4] =
        [" ", "\t ", " /* DefaultErrorHandler() \" { */ ", "/** it's @KafkaListener */"];
    const BREAKS: [&str; 3] = ["\n", "\r\n\r\n", " // setBackOffFunction(\" /*\n"];
    let mut seed = 11_u32;
    let mut below = |limit: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % limit
    };
    for _ in 0..std::env::var("JVM_CASES").map_or(15, |it| it.parse().unwrap()) {
        for ((name, program, expected), members) in PROGRAMS.into_iter().zip([JAVA_MEMBERS, KOTLIN_MEMBERS]) {
            let mut text = String::new();
            for token in program.split(' ') {
                match token {
                    "§" => text.extend(["\n", members[below(members.len())], "\n"]),
                    "¶" => {}
                    _ => text.push_str(token),
                }
                let is_break = (token == "¶" || name == "A.java") && below(2) == 0;
                text.push_str(if is_break {
                    BREAKS[below(BREAKS.len())]
                } else {
                    SPACES[below(SPACES.len())]
                });
            }
            assert_eq!(summary(&project(&[(name, &text)])), expected, "{text}");
        }
    }
}

#[test]
fn a_variable_with_several_values_is_undecidable() {
    for code in [
        "H h() { var b = new FixedBackOff(1, 1); if (x) b = other; return new DefaultErrorHandler(DLT, b); }",
        "void a() { var b = new FixedBackOff(1, 1); } H h(BackOff b) { return new DefaultErrorHandler(DLT, b); }",
    ] {
        let code = code.replace("DLT", "new DeadLetterPublishingRecoverer(t)");
        assert_eq!(summary(&project(&[("A.java", &code)])), "?", "{code}");
    }
}

#[test]
fn a_file_that_cannot_be_parsed_is_listed() {
    let analysis = module("A.java", "class A { String s = \"open;\n Object h = new DefaultErrorHandler(); }");
    assert_eq!(analysis.errors.len(), 1);
}

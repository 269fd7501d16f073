//! A RabbitMQ DLQ is not clean if a length limit or an operator policy may delete its messages.

use super::Repository;

const CAPPED: &str = include_str!("../../../../tests/config/cases/dlq-max-length/definitions.json");
const OPERATOR_POLICY: &str = include_str!("../../../../tests/config/cases/operator-policy/definitions.json");
const CAP: &str = r#""x-max-length": 10"#;

fn with_definitions(text: &str) -> Repository {
    Repository::new(&[("definitions.json", text)])
}

fn capped_by_policy(settings: &str) -> String {
    let policy =
        format!(r#""policies": [{{"name": "cap", "pattern": "dlq$", "definition": {{{settings}}}}}]"#);
    CAPPED.replace(CAP, "").replace(r#""policies": []"#, &policy)
}

#[test]
fn a_capped_dlq_is_undecidable_until_overflow_is_answered() {
    for text in [
        CAPPED.to_owned(),
        CAPPED.replace(CAP, r#""x-max-length-bytes": 1000, "x-overflow": "drop-head""#),
        // A quorum queue does not support this value, and drops its head instead.
        CAPPED.replace(
            CAP,
            r#""x-max-length": 10, "x-queue-type": "quorum", "x-delivery-limit": -1, "x-overflow": "reject-publish-dlx""#,
        ),
        capped_by_policy(r#""max-length": 10"#),
        // The broker drops a message that would return to the queue that it overflowed.
        capped_by_policy(r#""max-length": 10, "dead-letter-exchange": "", "dead-letter-routing-key": "claims.dlq""#),
    ] {
        let repository = with_definitions(&text);
        repository.assert_incomplete(&["--answer claims.dlq/overflow=yes"]);
        repository.run(". --strict --answer claims.dlq/overflow=yes").assert_prints(0, &["No issues found"]);
        repository
            .run(". --answer claims.dlq/overflow=no")
            .assert_prints(1, &["error[overflow_deletes]", "max-length"]);
    }
}

#[test]
fn so_is_a_capped_queue_that_the_user_says_holds_failures() {
    let text =
        r#"{"queues": [{"name": "parking.tickets", "durable": true, "arguments": {"x-max-length": 10}}]}"#;
    with_definitions(text)
        .run(". --strict --answer holds_failures=yes")
        .assert_prints(1, &["cannot be fully checked without overflow"]);
}

#[test]
fn a_dlq_that_keeps_its_head_is_not_asked() {
    for arguments in ["", r#""x-max-length": 10, "x-overflow": "reject-publish""#] {
        with_definitions(&CAPPED.replace(CAP, arguments))
            .run(". --strict")
            .assert_prints(0, &["No issues found"]);
    }
}

#[test]
fn an_operator_policy_leaves_the_queues_that_it_matches_undecidable() {
    const QUESTION: &str = "--answer operator_policy:shop/limits=";
    for pattern in [".*", "^orders$", "dlq$", "(unclosed"] {
        let repository = with_definitions(&OPERATOR_POLICY.replace(".*", pattern));
        repository.assert_incomplete(&["orders cannot be fully checked", &format!("{QUESTION}yes")]);
        repository.run(&format!(". --strict {QUESTION}yes")).assert_prints(0, &["No issues found"]);
        repository.run(&format!(". {QUESTION}no")).assert_prints(1, &["error[overflow_deletes]"]);
        repository.run(". --strict --ignore overflow_deletes").assert_prints(1, &["The check is incomplete"]);
    }
    // The export of one virtual host does not name it.
    with_definitions(&OPERATOR_POLICY.replace(r#""vhost": "shop","#, ""))
        .assert_incomplete(&["--answer operator_policy:limits=yes"]);
}

#[test]
fn an_operator_policy_for_other_queues_is_harmless() {
    for (old, new) in [
        (".*", "^audit"),
        (r#""apply-to": "queues""#, r#""apply-to": "streams""#),
        ("\"shop\",\n      \"component\"", "\"other\", \"component\""),
        ("operator_policy", "federation-upstream"),
    ] {
        with_definitions(&OPERATOR_POLICY.replace(old, new))
            .run(". --strict")
            .assert_prints(0, &["No issues found"]);
    }
}

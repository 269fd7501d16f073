//! Tests which gate holds a message and why. Each case is a kind of mistake reported from real redrives.

use crate::reading::{details, read};
use lifecycle::Gate;
use sha2::{Digest as _, Sha256};
use std::fmt::Write as _;
use triage::{Basis, BodyEncoding, Ledger, Options, Policy, Reason, Said, Statement, Verdict};

/// 2026-03-14T12:00:00Z.
const NOW: i64 = 1_773_489_600_000_000;

const MINUTE: i64 = 60_000_000;

#[expect(clippy::unnecessary_wraps, reason = "every member of a statement is optional")]
fn said<T>(value: T) -> Option<Said<T>> {
    Some(Said { value, who: "on call".to_owned(), source: "TICKET-1".to_owned(), when: NOW })
}

/// Statements that all favor a redrive.
fn favorable() -> Statement {
    Statement {
        dead: said(true),
        approved: said(true),
        fixed: said(true),
        effect_known: said(true),
        redrives: said(0),
        ..Statement::default()
    }
}

fn policy(operation: &str) -> Policy {
    Policy {
        now: NOW,
        ttl_seconds: Some(30 * 86_400),
        redrive_budget: Some(3),
        supported: ["payment.v2", "2"].map(str::to_owned).to_vec(),
        dedupe_seconds: None,
        retention_seconds: None,
        operation: Some(operation.to_owned()),
    }
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

const BODY: &str = r#"{"operation_id":"pay-1","schema":"payment.v2","n":9007199254740993}"#;

/// A dead letter from an SQS standard queue, sent an hour ago.
fn sqs(id: &str, body: &str) -> String {
    let body = serde_json::to_string(body).unwrap();
    let sent = (NOW - 60 * MINUTE) / 1_000;
    format!(
        r#"{{"MessageId":"{id}","Body":{body},"Attributes":{{"SentTimestamp":"{sent}","ApproximateReceiveCount":"7","DeadLetterQueueSourceArn":"arn:aws:sqs:eu-west-1:000000000000:payments"}}}}"#
    )
}

/// The decision for each record of an export.
fn decided(paste: &str, policy: &Policy, said: &Statement, ledger: &str) -> Vec<Verdict> {
    let (ledger, bad) = Ledger::read(ledger);
    assert!(bad.is_empty(), "{bad:?}");
    let mut options = Options::default();
    (options.policy, options.statement, options.ledger) = (policy.clone(), said.clone(), Some(ledger));
    let details = details(paste.as_bytes(), &options);
    assert!(!details.is_empty(), "{paste}");
    details.into_iter().map(|it| it.verdict).collect()
}

/// The gate that holds the export's only record, and why.
fn held(paste: &str, policy: &Policy, said: &Statement, ledger: &str) -> Option<(Gate, Reason)> {
    let decisions = decided(paste, policy, said, ledger);
    assert_eq!(decisions.len(), 1);
    stop(&decisions[0])
}

fn stop(decision: &Verdict) -> Option<(Gate, Reason)> {
    let judged = decision.gates.iter().find(|judged| judged.status == lifecycle::Verdict::Stopped);
    assert_eq!(judged.map(|judged| judged.gate), decision.stopped);
    judged.map(|judged| (judged.gate, judged.reason))
}

fn with_body(mut statement: Statement, body: &str) -> Statement {
    statement.original_sha256 = said(sha256(body.as_bytes()));
    statement
}

#[test]
fn a_record_passes_with_all_facts_and_is_held_if_any_is_missing() {
    let paste = sqs("m-1", BODY);
    let (policy, whole) = (policy("body.operation_id"), with_body(favorable(), BODY));
    assert_eq!(held(&paste, &policy, &whole, ""), None);
    let without = |change: &dyn Fn(&mut Statement)| {
        let mut statement = whole.clone();
        change(&mut statement);
        held(&paste, &policy, &statement, "")
    };
    assert_eq!(without(&|it| it.approved = None), Some((Gate::Approval, Reason::ApprovalUnknown)));
    assert_eq!(without(&|it| it.approved = said(false)), Some((Gate::Approval, Reason::NotApproved)));
    assert_eq!(without(&|it| it.fixed = None), Some((Gate::Remediation, Reason::FixUnknown)));
    assert_eq!(without(&|it| it.effect_known = None), Some((Gate::KnownEffect, Reason::EffectUnknown)));
    assert_eq!(without(&|it| it.original_sha256 = None), Some((Gate::Body, Reason::OriginalUnknown)));
    assert_eq!(without(&|it| it.redrives = None), Some((Gate::RedriveBudget, Reason::RedrivesUnknown)));
    let without = |change: &dyn Fn(&mut Policy)| {
        let mut policy = policy.clone();
        change(&mut policy);
        held(&paste, &policy, &whole, "")
    };
    assert_eq!(without(&|it| it.ttl_seconds = None), Some((Gate::Age, Reason::TtlUnknown)));
    assert_eq!(without(&|it| it.supported.clear()), Some((Gate::Remediation, Reason::SupportUnknown)));
    assert_eq!(without(&|it| it.operation = None), Some((Gate::Identity, Reason::IdNotChosen)));
    assert_eq!(without(&|it| it.redrive_budget = None), Some((Gate::RedriveBudget, Reason::BudgetUnknown)));
}

#[test]
fn an_ambiguous_body_is_exact_once_its_encoding_is_stated() {
    // `cGF5LTE=` is `pay-1` in base64, but could also be the literal body.
    let paste = r#"[{"topic":"t.DLT","key":"cGF5LTE=","value":"cGF5LTE=","partition":0,"offset":5}]"#;
    let policy = Policy { supported: Vec::new(), ..policy("key") };
    let mut said = Statement { created: said(NOW - MINUTE), schema_supported: said(true), ..favorable() };
    let mut held = |encoding: Option<BodyEncoding>, body: &str| {
        said.body_encoding = encoding.and_then(self::said);
        held(paste, &policy, &with_body(said.clone(), body), "")
    };
    for body in ["pay-1", "cGF5LTE="] {
        assert_eq!(held(None, body), Some((Gate::Body, Reason::TextOrBase64)));
    }
    assert_eq!(held(Some(BodyEncoding::Base64), "pay-1"), None);
    assert_eq!(held(Some(BodyEncoding::Base64), "cGF5LTE="), Some((Gate::Body, Reason::BodyIsAnother)));
    assert_eq!(held(Some(BodyEncoding::Text), "cGF5LTE="), None);
    assert_eq!(held(Some(BodyEncoding::Text), "pay-1"), Some((Gate::Body, Reason::BodyIsAnother)));
}

#[test]
fn without_statements_the_first_unknown_gate_holds_the_record() {
    let bare =
        decided(&sqs("m-1", BODY), &Policy { now: NOW, ..Policy::default() }, &Statement::default(), "");
    assert_eq!(stop(&bare[0]), Some((Gate::Approval, Reason::ApprovalUnknown)));
    // Evidence from the export cites its field. A fact without evidence is unknown.
    let of = |gate: Gate| bare[0].gates.iter().find(|judged| judged.gate == gate).unwrap();
    assert_eq!((of(Gate::Quarantined).basis, of(Gate::Quarantined).passes), (Basis::Shown, Some(true)));
    assert_eq!(of(Gate::Quarantined).path.as_deref(), Some("Attributes.DeadLetterQueueSourceArn"));
    assert_eq!((of(Gate::RedriveBudget).basis, of(Gate::RedriveBudget).passes), (Basis::Unknown, None));
    assert_eq!(bare[0].age_seconds, Some(3_600));
    assert_eq!(bare[0].redrives, None, "a receive count is not a redrive count, and unknown is not zero");
}

#[test]
fn a_message_not_known_to_be_dead_lettered_is_held_at_the_first_gate() {
    let whole = with_body(favorable(), BODY);
    // For example, it was resolved in the meantime, or is still live in its source queue because it was only copied.
    let resolved = Statement { dead: said(false), ..whole.clone() };
    assert_eq!(
        held(&sqs("m-1", BODY), &policy("body.operation_id"), &resolved, ""),
        Some((Gate::Quarantined, Reason::NotDead))
    );
    let nowhere = Statement { dead: None, ..whole };
    assert_eq!(
        held(r#"{"Messages":[{"MessageId":"m","Body":"{}"}]}"#, &policy("body.id"), &nowhere, ""),
        Some((Gate::Quarantined, Reason::NotSaidToBeDead))
    );
}

#[test]
fn the_age_gate_checks_the_ttl_and_the_producers_expiry() {
    let whole = with_body(favorable(), BODY);
    let hour = |ttl| Policy { ttl_seconds: Some(ttl), ..policy("body.operation_id") };
    assert_eq!(held(&sqs("m-1", BODY), &hour(3_601), &whole, ""), None);
    // The age must be strictly below the TTL.
    assert_eq!(held(&sqs("m-1", BODY), &hour(3_600), &whole, ""), Some((Gate::Age, Reason::TooOld)));
    let bare = format!(
        r#"{{"MessageId":"m","Body":{},"Attributes":{{"DeadLetterQueueSourceArn":"a:b:payments"}}}}"#,
        serde_json::to_string(BODY).unwrap()
    );
    assert_eq!(held(&bare, &hour(3_600), &whole, ""), Some((Gate::Age, Reason::CreationUnknown)));
    // A Celery worker discards a task after the producer's `expires` time.
    let celery = |expires: &str| {
        format!(
            r#"{{"payload_bytes":2,"payload_encoding":"string","payload":"{{}}","properties":{{"headers":{{"id":"t","task":"t","lang":"py","expires":"{expires}","x-death":[{{"queue":"q","reason":"rejected","count":1}}]}}}}}}"#
        )
    };
    let mut statement = with_body(favorable(), "{}");
    statement.original_id = None;
    let loose = Policy { supported: vec!["t".to_owned()], ..policy("properties.headers.id") };
    for (expires, is_over) in [
        ("2026-03-14T11:00:00+00:00", true),
        ("2026-03-14T12:00:00+00:00", true),
        ("2026-03-14T13:00:00+00:00", false),
    ] {
        let found = decided(&celery(expires), &loose, &statement, "");
        let age = found[0].gates.iter().find(|it| it.gate == Gate::Age).unwrap();
        assert_eq!(age.reason == Reason::ProducerExpired, is_over, "{expires}");
        assert_eq!(age.passes == Some(false), is_over, "{expires}");
    }
}

#[test]
fn an_unstable_missing_or_changed_operation_id_is_held() {
    let whole = with_body(favorable(), BODY);
    let paste = sqs("m-1", BODY);
    assert_eq!(
        held(&paste, &policy("MessageId"), &whole, ""),
        Some((Gate::Identity, Reason::IdChangesOnRedrive))
    );
    // A tool nested the payload under another key, so the path has no value.
    let nested = format!(r#"{{"data":{BODY}}}"#);
    let found = held(
        &sqs("m-1", &nested),
        &Policy { supported: vec!["payment.v2".to_owned()], ..policy("body.operation_id") },
        &whole,
        "",
    );
    assert_eq!(found, Some((Gate::Identity, Reason::IdNotThere)));
    let original = |id: &str| Statement { original_id: said(id.to_owned()), ..whole.clone() };
    assert_eq!(held(&paste, &policy("body.operation_id"), &original("pay-1"), ""), None);
    assert_eq!(
        held(&paste, &policy("body.operation_id"), &original("pay-2"), ""),
        Some((Gate::Identity, Reason::IdIsAnother))
    );
}

#[test]
fn a_changed_body_is_held_with_the_kind_of_change() {
    let policy = Policy { supported: vec!["1".to_owned()], ..policy("body.id") };
    let against = |offered: &str, approved: &str| {
        held(&sqs("m-1", offered), &policy, &with_body(favorable(), approved), "")
    };
    let body = |members: &str| format!(r#"{{"id":"1","schema_version":"1",{members}}}"#);
    for (approved, offered) in [
        (body(r#""n":202201180000000014"#), body(r#""n":202201180000000000"#)),
        (body(r#""b":2,"a":1"#), body(r#""a":1,"b":2"#)),
        (body(r#""n":"é""#), body(r#""n":"\u00e9""#)),
        (body(r#""n":1.0"#), body(r#""n":1"#)),
    ] {
        assert_eq!(against(&offered, &offered), None, "{offered}");
        assert_eq!(against(&offered, &approved), Some((Gate::Body, Reason::BodyIsAnother)), "{offered}");
    }
    let (unix, windows) = (body("\n\"x\":1"), body("\r\n\"x\":1"));
    assert_eq!(against(&unix, &windows), Some((Gate::Body, Reason::OnlyLineEndsDiffer)));
    assert_eq!(against(&windows, &unix), Some((Gate::Body, Reason::OnlyLineEndsDiffer)));
    // Reformatted: the same JSON value with different bytes.
    let (plain, laid_out) = (body(r#""x":1"#), body(" \"x\" : 1"));
    assert_eq!(against(&laid_out, &plain), Some((Gate::Body, Reason::SameJsonOtherBytes)));
    // With a canonical hash, the reformatted body passes, but a different value does not.
    let agreed = |offered: &str| {
        let canonical = Statement { original_canonical: said(sha256(plain.as_bytes())), ..favorable() };
        held(&sqs("m-1", offered), &policy, &canonical, "")
    };
    assert_eq!(agreed(&laid_out), None);
    assert_eq!(agreed(&body(r#""x":2"#)), Some((Gate::Body, Reason::CanonicalIsAnother)));
}

#[test]
fn a_job_stored_as_data_passes_by_id_or_by_canonical_hash() {
    let policy = Policy { supported: vec!["2".to_owned()], ..policy("args.id") };
    // The arguments are stored as parsed data, and a retry by ID leaves them in the store.
    let oban = r#"{"id":7,"worker":"W","queue":"q","state":"discarded","args":{"id":"a-1","schema_version":2},"attempt":3,"max_attempts":3,"errors":[{"at":"2026-03-14T11:00:00Z","attempt":3,"error":"boom"}],"inserted_at":"2026-03-14T10:00:00Z"}"#;
    let found = decided(oban, &policy, &favorable(), "");
    let body = found[0].gates.iter().find(|judged| judged.gate == Gate::Body).unwrap();
    assert_eq!((body.passes, body.basis, body.reason), (Some(true), Basis::Shown, Reason::RetryById));
    // An approved canonical hash is still checked.
    let canonical =
        Statement { original_canonical: said(sha256(br#"{"id":"a-1","schema_version":2}"#)), ..favorable() };
    let found = decided(oban, &policy, &canonical, "");
    let body = found[0].gates.iter().find(|judged| judged.gate == Gate::Body).unwrap();
    assert_eq!((body.passes, body.reason), (Some(true), Reason::CanonicalIsTheOriginal));
}

#[test]
fn conflicting_bodies_are_all_held_and_one_identical_copy_passes() {
    let policy = policy("body.operation_id");
    let other = BODY.replace("993}", "992}");
    let both = format!("[{},{}]", sqs("m-1", BODY), sqs("m-2", &other));
    for decision in decided(&both, &policy, &with_body(favorable(), BODY), "") {
        assert_eq!(stop(&decision), Some((Gate::Body, Reason::TwoBodies)));
    }
    let ten: Vec<String> = (0..10).map(|job| sqs(&format!("m-{job}"), BODY)).collect();
    let decisions = decided(&format!("[{}]", ten.join(",")), &policy, &with_body(favorable(), BODY), "");
    assert_eq!(stop(&decisions[0]), None);
    for decision in &decisions[1..] {
        assert_eq!(stop(decision), Some((Gate::KnownEffect, Reason::SecondCopy)));
    }
    // The same operation at an independent consumer is not a duplicate.
    let elsewhere = sqs("m-1", BODY).replace(":payments", ":invoices");
    let independent = Statement { independent_queues: said(true), ..with_body(favorable(), BODY) };
    let decisions = decided(&format!("[{},{elsewhere}]", sqs("m-1", BODY)), &policy, &independent, "");
    assert!(decisions.iter().all(|decision| stop(decision).is_none()));
}

#[test]
fn the_budget_counts_ledger_redrives_not_delivery_attempts() {
    let policy = policy("body.operation_id");
    let whole = Statement { created: said(NOW - 60 * MINUTE), ..with_body(favorable(), BODY) };
    let by_ledger = Statement { redrives: None, ..whole.clone() };
    let found = |ledger: &str| held(&sqs("m-1", BODY), &policy, &by_ledger, ledger);
    assert_eq!(found("pay-1 2"), None);
    assert_eq!(found("pay-1 3"), Some((Gate::RedriveBudget, Reason::AlreadyRedriven)));
    assert_eq!(found("another 1"), Some((Gate::RedriveBudget, Reason::RedrivesUnknown)));
    // A stated count cannot be lower than the ledger's.
    assert_eq!(
        held(&sqs("m-1", BODY), &policy, &whole, "pay-1 3"),
        Some((Gate::RedriveBudget, Reason::AlreadyRedriven))
    );
    let stated =
        |count| held(&sqs("m-1", BODY), &policy, &Statement { redrives: said(count), ..whole.clone() }, "");
    assert_eq!([stated(2), stated(3)], [None, Some((Gate::RedriveBudget, Reason::BudgetUsedUp))]);
    // A sign of an earlier redrive makes a count of zero unknown.
    let replayed = r#"{"payload_bytes":2,"payload_encoding":"string","payload":"{}","properties":{"headers":{"NServiceBus.MessageId":"m","NServiceBus.FailedQ":"q","ServiceControl.Retry.UniqueMessageId":"u","x-death":[]}}}"#;
    let decisions = decided(replayed, &policy, &favorable(), "");
    let budget = decisions[0].gates.iter().find(|judged| judged.gate == Gate::RedriveBudget).unwrap();
    assert_eq!((budget.passes, budget.reason), (None, Reason::LedgerBelowTheEvidence));
}

#[test]
fn a_gate_reports_the_author_and_source_of_its_statement() {
    let decisions =
        decided(&sqs("m-1", BODY), &policy("body.operation_id"), &with_body(favorable(), BODY), "");
    let approval = decisions[0].gates.iter().find(|judged| judged.gate == Gate::Approval).unwrap();
    let word = approval.author.as_ref().unwrap();
    assert_eq!((word.who.as_str(), word.source.as_str(), word.when), ("on call", "TICKET-1", NOW));
    assert_eq!(approval.basis, Basis::Given);
    // A statement about one record overrides a statement about all records.
    let one = Statement { approved: said(false), ..Statement::default() };
    let merged = one.or(&favorable());
    assert_eq!(
        (merged.approved.map(|it| it.value), merged.fixed.map(|it| it.value)),
        (Some(false), Some(true))
    );
}

fn resent(paste: &str, decision: &Verdict) -> Option<triage::Resend> {
    let reading = read(paste.as_bytes(), None);
    reading.records[0].resend(decision, "dlq-lab-body-1.bin").ok()
}

#[test]
fn a_command_is_shown_only_when_every_gate_passes() {
    let (policy, paste) = (policy("body.operation_id"), sqs("m-1", BODY));
    let passes = decided(&paste, &policy, &with_body(favorable(), BODY), "");
    let resend = resent(&paste, &passes[0]).unwrap();
    assert!(resend.command.starts_with("jq -Rs '{MessageBody: .}' dlq-lab-body-1.bin"), "{}", resend.command);
    assert!(resend.deletion.is_some_and(|deletion| deletion.contains("delete-message")));
    assert!(resend.caveats.contains(&triage::Caveat::NewBrokerId));
    let holds = decided(&paste, &policy, &Statement::default(), "");
    assert_eq!(resent(&paste, &holds[0]), None);
}

#[test]
fn exported_values_cannot_escape_their_quotes_in_a_command() {
    let (policy, paste) = (policy("body.operation_id"), sqs("m-1", BODY));
    let passes = &decided(&paste, &policy, &with_body(favorable(), BODY), "")[0];
    let kafka = |topic: &str, key: &str| {
        let headers = serde_json::json!([
            "__connect.errors.topic",
            topic,
            "__connect.errors.exception.class.name",
            "E"
        ]);
        serde_json::json!({"topic": "dlq", "partition": 0, "offset": 1, "headers": headers, "key": key, "payload": "x"}).to_string()
    };
    let command = |paste: &str| resent(paste, passes).map(|resend| resend.command);
    assert_eq!(
        command(&kafka("orders", "k-1")).as_deref(),
        Some(
            r#"kcat -P -b "$BROKERS" -t "${TOPIC_FOR_ORDERS:?orders}" -X partitioner=murmur2_random -k k-1 dlq-lab-body-1.bin"#
        )
    );
    assert!(command(&kafka("orders", "$(id)")).unwrap().ends_with(" -k '$(id)' dlq-lab-body-1.bin"));
    assert_eq!(command(&kafka("a'; rm -rf ~ #", "k-1")), None);
    // A body that the tool decoded no longer has the bytes that were sent.
    let decoded = kafka("orders", "k-1").replacen('{', "{\"value_schema_id\":5,", 1);
    assert_eq!(command(&decoded), None);
    // A newline could start another command if the quotes were lost.
    assert_eq!(command(&kafka("a\nb", "k")), None);
    // The AWS CLI would expand a `file://` argument and treat a leading dash as an option. In JSON input, both are plain text.
    let grouped = |group: &str| {
        let attributes = serde_json::json!({"MessageGroupId": group, "SequenceNumber": "1"});
        command(&serde_json::json!({"MessageId": "m", "Body": "{}", "Attributes": attributes}).to_string())
    };
    for (group, sent) in [
        ("customer-88", r#""MessageGroupId":"customer-88""#),
        ("file:///etc/hostname", r#""MessageGroupId":"file:///etc/hostname""#),
        ("-a1", r#""MessageGroupId":"-a1""#),
        (r#"a"'\(b)"#, r#""MessageGroupId":"a'"\\\"'\\\\(b)\"}""#),
    ] {
        assert!(grouped(group).is_some_and(|command| command.contains(sent)), "{group}");
    }
    let sidekiq = |jid: &str| {
        serde_json::json!({"jid": jid, "class": "C", "args": [], "queue": "q", "error_class": "E", "failed_at": 1_773_489_600}).to_string()
    };
    assert_eq!(
        command(&sidekiq(r"x'); exit #\")).as_deref(),
        Some("require 'sidekiq/api'\nSidekiq::DeadSet.new.find_job('x\\'); exit #\\\\').retry")
    );
}

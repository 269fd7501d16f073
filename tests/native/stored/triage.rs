//! Triage gives the same result for each stored export, with the terms and the ledger that were stored with it.
//! Where the terms say nothing about possible copies, it holds those until `hold-copies` is false.

use std::fs;
use std::path::Path;
use triage::Cause::{AlreadyRedriven, Duplicate, EffectUnknown, Expired, NotFixed, Other, Redrive};
use triage::{Analysis, Cause, HOLD_COPIES, Input, Join, Ledger, Options, Row, Terms};

/// A time after every sample was written.
const NOW: &str = "2027-02-01T00:00:00Z";

/// The files of one triage, by their paths in `tests/stored`, and the cause of each message.
struct Sample {
    export: String,
    terms: String,
    ledger: String,
    evidence: Option<&'static str>,
    causes: &'static [Cause],
    /// The causes while `hold-copies` is not set, if they differ.
    with_copies_held: Option<&'static [Cause]>,
}

/// A round of a guided redrive. `ledger` is the DLQ's name, a hyphen and a hash.
fn round(version: u32, ledger: &str, round: u32, causes: &'static [Cause]) -> Sample {
    let (dlq, _) = ledger.rsplit_once('-').unwrap();
    let folder = format!("answers/{version}/redrive-{dlq}/round-{round}");
    Sample {
        export: format!("{folder}/export.json"),
        terms: format!("{folder}/terms.json"),
        ledger: format!("answers/{version}/state/{ledger}.jsonl"),
        evidence: None,
        causes,
        with_copies_held: None,
    }
}

fn samples() -> Vec<Sample> {
    const SENT: Cause = AlreadyRedriven;
    vec![
        Sample {
            export: "plan/1/rabbitmq/export.json".into(),
            terms: "plan/1/terms.json".into(),
            ledger: "plan/1/rabbitmq/ledgers/released_orders_dead-8c4d6241eabaec91.jsonl".into(),
            evidence: None,
            causes: &[SENT, Redrive, NotFixed],
            with_copies_held: None,
        },
        Sample {
            export: "plan/2/rabbitmq/second-export.json".into(),
            terms: "plan/2/terms.json".into(),
            ledger: "plan/2/rabbitmq/ledgers/billing_dead-3c19e9bb86b88e0b.jsonl".into(),
            evidence: Some("plan/2/refunds.csv"),
            causes: &[NotFixed, Other],
            with_copies_held: None,
        },
        Sample {
            export: "plan/2/sqs/export.json".into(),
            terms: "plan/2/terms.json".into(),
            ledger: "plan/2/sqs/ledgers/billing-dlq-b8cd5ef28bb5ccf0.jsonl".into(),
            evidence: Some("plan/2/refunds.csv"),
            causes: &[SENT, SENT, Redrive, NotFixed, NotFixed],
            with_copies_held: None,
        },
        round(1, "orders-dlq-4f9dad85a605e32f", 1, &[SENT, SENT, Redrive, Redrive]),
        round(2, "billing-events-dlq-5abe8938a11db88b", 1, &[SENT, SENT, SENT, Expired, Expired, Expired]),
        round(2, "billing-events-dlq-5abe8938a11db88b", 2, &[SENT, SENT, SENT, Redrive, Redrive, Redrive]),
        round(
            3,
            "jobs-dlq-3ebc5870cf443733",
            1,
            &[SENT, Redrive, EffectUnknown, Redrive, Redrive, EffectUnknown],
        ),
        round(4, "mail-dlq-8187fdabc07ef8cb", 1, &[SENT, SENT, SENT, Redrive, Redrive]),
        Sample {
            with_copies_held: Some(&[SENT, Redrive, Duplicate]),
            ..round(4, "shop-dlq-1c4efcb8dee9fb18", 1, &[SENT, Redrive, Redrive])
        },
        round(5, "store-dlq-28792e88de03d334", 1, &[SENT, Redrive, Duplicate, SENT]),
        round(6, "bakery-dlq-c88b2ff437dd49cd", 1, &[SENT, Redrive, SENT]),
        round(6, "market-dlq-5c9dac502e6d9ded", 1, &[SENT, Redrive, SENT, Redrive]),
        Sample {
            with_copies_held: Some(&[SENT, Redrive, SENT, Duplicate]),
            ..round(7, "bus-dlq-038a43c85dff172b", 1, &[SENT, Redrive, Redrive, Redrive])
        },
        round(7, "cafe-dlq-0d8bd2adb2cd1e8d", 1, &[SENT, Redrive, SENT]),
        round(7, "deli-dlq-dc18f1749308f118", 1, &[SENT, Redrive, Redrive]),
        round(9, "quotes-dlq-5b265e9623e1d8be", 1, &[SENT, Redrive, Redrive]),
    ]
}

fn read(file: &str) -> Vec<u8> {
    fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("stored").join(file)).expect(file)
}

fn causes_of(analysis: &Analysis<'_>) -> Vec<Cause> {
    analysis.rows().iter().map(Row::cause).collect()
}

#[test]
fn stored_terms_and_ledgers_give_the_same_causes() {
    for Sample { export, terms, ledger, evidence, causes, with_copies_held } in samples() {
        let mut options = Options::default();
        options.terms = Terms::parse(Input::new(&terms, &read(&terms))).expect(&terms);
        options.terms.set("now", NOW).unwrap();
        options.ledger = Some(Ledger::parse(Input::new(&ledger, &read(&ledger))).expect(&ledger));
        if let Some(file) = evidence {
            options.joins.push(Join::parse(Input::new(file, &read(file))).expect(file));
        }
        let bytes = read(&export);
        let inputs = [Input::new(&export, &bytes)];
        let by_default = triage::analyze(&inputs, &options).expect(&export);
        assert_eq!(causes_of(&by_default), with_copies_held.unwrap_or(causes), "{export}");
        if with_copies_held.is_none() {
            continue;
        }
        // This notice names the term that releases the copies.
        assert!(by_default.overview().notices.iter().any(|it| it.code == "equal_payloads"), "{export}");
        assert_eq!(options.terms.get(HOLD_COPIES), None, "{export}");
        options.terms.set(HOLD_COPIES, "no").unwrap();
        assert_eq!(causes_of(&triage::analyze(&inputs, &options).expect(&export)), causes, "{export}");
    }
}

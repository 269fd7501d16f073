//! Triage gives the same result for each stored export, with the terms and the ledger that were stored with it.

use intake::Cause::{AlreadyRedriven, Duplicate, EffectUnknown, Expired, NotFixed, Other, Redrive};
use intake::{Analysis, Cause, HOLD_COPIES, Input, Join, Ledger, Options, Row, Terms};
use std::fs;
use std::path::Path;

/// A time after every sample was written.
const NOW: &str = "2027-02-01T00:00:00Z";

/// The files of one triage, by their paths in `tests/stored`, and the cause of each message.
struct Sample {
    export: String,
    terms: String,
    ledger: String,
    evidence: Option<&'static str>,
    causes: &'static [Cause],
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
        },
        Sample {
            export: "plan/2/rabbitmq/second-export.json".into(),
            terms: "plan/2/terms.json".into(),
            ledger: "plan/2/rabbitmq/ledgers/billing_dead-3c19e9bb86b88e0b.jsonl".into(),
            evidence: Some("plan/2/refunds.csv"),
            causes: &[NotFixed, Other],
        },
        Sample {
            export: "plan/2/sqs/export.json".into(),
            terms: "plan/2/terms.json".into(),
            ledger: "plan/2/sqs/ledgers/billing-dlq-b8cd5ef28bb5ccf0.jsonl".into(),
            evidence: Some("plan/2/refunds.csv"),
            causes: &[SENT, SENT, Redrive, NotFixed, NotFixed],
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
        round(4, "shop-dlq-1c4efcb8dee9fb18", 1, &[SENT, Redrive, Redrive]),
        round(5, "store-dlq-28792e88de03d334", 1, &[SENT, Redrive, Duplicate, SENT]),
        round(6, "bakery-dlq-c88b2ff437dd49cd", 1, &[SENT, Redrive, SENT]),
        round(6, "market-dlq-5c9dac502e6d9ded", 1, &[SENT, Redrive, SENT, Redrive]),
        round(7, "bus-dlq-038a43c85dff172b", 1, &[SENT, Redrive, Redrive, Redrive]),
        round(7, "cafe-dlq-0d8bd2adb2cd1e8d", 1, &[SENT, Redrive, SENT]),
        round(7, "deli-dlq-dc18f1749308f118", 1, &[SENT, Redrive, Redrive]),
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
    for Sample { export, terms, ledger, evidence, causes } in samples() {
        let mut options = Options::default();
        options.terms = Terms::parse(Input::new(&terms, &read(&terms))).expect(&terms);
        options.terms.set("now", NOW).unwrap();
        options.ledger = Some(Ledger::parse(Input::new(&ledger, &read(&ledger))).expect(&ledger));
        if let Some(file) = evidence {
            options.joins.push(Join::parse(Input::new(file, &read(file))).expect(file));
        }
        let bytes = read(&export);
        let inputs = [Input::new(&export, &bytes)];
        let by_default = intake::analyze(&inputs, &options).expect(&export);
        if causes_of(&by_default) == causes {
            continue;
        }
        // Terms that say nothing about possible copies now hold them. The notice names the term that releases them.
        assert!(by_default.overview().notices.iter().any(|it| it.code == "equal_payloads"), "{export}");
        let is_held_or_same = |(now, stored): (Cause, &Cause)| now == *stored || *stored == Redrive;
        assert!(causes_of(&by_default).into_iter().zip(causes).all(is_held_or_same), "{export}");
        assert_eq!(options.terms.get(HOLD_COPIES), None, "{export}");
        options.terms.set(HOLD_COPIES, "no").unwrap();
        assert_eq!(causes_of(&intake::analyze(&inputs, &options).expect(&export)), causes, "{export}");
    }
}

//! Tests groups, evidence files and rules, on the sample incident and on small exports.

use lifecycle::Gate;
use serde_json::{Value, json};
use triage::{
    Analysis, Cause, Effect, Error, Input, Join, Ledger, Options, Question, Reason, Row, Terms, analyze,
};

macro_rules! fixture {
    ($path:literal) => {
        include_str!(concat!("../../../../../tests/triage/", $path))
    };
}

const EXPORT: &str = fixture!("incident/export.json");
const EVIDENCE: [(&str, &str); 2] = [
    ("logs/consumer-log.csv", fixture!("incident/consumer-log.csv")),
    ("provider.csv", fixture!("incident/provider.csv")),
];

/// Terms that answer everything but the side effect, with `changes` applied.
fn options(mut changes: Value, joins: &[(&str, &str)]) -> Result<Options, Error> {
    let mut terms = json!({
        "now": "2026-03-14T12:00:00Z", "operation": "body.operation_id", "ttl": "3d", "budget": 1, "redrives": 0,
        "who": "on-call", "source": "INC-1", "approved": true, "fixed": true, "schema-supported": true, "unedited": true,
    });
    terms.as_object_mut().unwrap().append(changes.as_object_mut().unwrap());
    let mut options = Options::default();
    options.terms = Terms::parse(Input::new("terms.json", terms.to_string().as_bytes()))?;
    for (name, text) in joins {
        options.joins.push(Join::parse(Input::new(name, text.as_bytes()))?);
    }
    Ok(options)
}

/// Analyzes an export, and checks that rereading a message gives its row's result.
fn run<'a>(export: &'a str, options: &Options) -> Result<Analysis<'a>, Error> {
    let analysis = analyze(&[Input::new("export.json", export.as_bytes())], options)?;
    for (index, row) in analysis.rows().iter().enumerate() {
        let verdict = analysis.message(index).unwrap().verdict;
        assert_eq!(verdict.stopped, row.stopped().map(|(gate, _)| gate));
        assert!(verdict.gates.iter().all(|it| row.reason(it.gate) == Some(it.reason)));
    }
    Ok(analysis)
}

/// Each message's reason, or the error's code.
fn decide(export: &str, terms: Value, joins: &[(&str, &str)]) -> Vec<&'static str> {
    match options(terms, joins).and_then(|options| run(export, &options)) {
        Ok(analysis) => {
            analysis.rows().iter().map(|row| row.deciding().map_or("redrive", |it| it.1.id())).collect()
        }
        Err(error) => vec![error.code()],
    }
}

fn sqs(bodies: impl IntoIterator<Item = Value>) -> String {
    let messages = bodies.into_iter().zip(1..).map(|(body, number)| {
        json!({
            "MessageId": format!("m-{number}"), "Body": body.to_string(),
            "Attributes": {"SentTimestamp": "1773486000000", "DeadLetterQueueSourceArn": "orders"},
        })
    });
    messages.collect::<Value>().to_string()
}

fn operations(ids: &[&str]) -> String {
    sqs(ids.iter().map(|id| json!({"operation_id": id})))
}

fn with_provider(ids: &[&str], csv: &str) -> Vec<&'static str> {
    let rules = json!({"rules": [
        {"where": {"provider.charged": false}, "effect": "none"},
        {"where": {"provider.charged": true}, "effect": "happened"},
    ]});
    decide(&operations(ids), rules, &[("provider.csv", csv)])
}

#[test]
fn the_sample_incident_has_its_expected_results() {
    let terms = json!({"supports": "order.v2", "unedited": null, "rules": [
        {"where": {"consumer-log.error": "KeyError: tax_rate"}, "effect": "none"},
        {"where": {"provider.status": "not_charged", "consumer-log.error": "ReadTimeout"}, "effect": "none"},
        {"where": {"provider.status": "charged"}, "effect": "happened"},
    ]});
    let analysis = run(EXPORT, &options(terms, &EVIDENCE).unwrap()).unwrap();
    let truth = fixture!("incident/truth.csv").lines().skip(1).map(|line| {
        match line.split(',').collect::<Vec<_>>()[2..] {
            [operation, "redrive", _] => (operation, "redrive"),
            [operation, _, "schema"] => (operation, "unsupported_schema"),
            [operation, _, why] => (operation, why),
            _ => panic!("{line}"),
        }
    });
    let mut expected: Vec<_> = truth.collect();
    let mut actual: Vec<_> =
        analysis.rows().iter().map(|row| (row.operation().unwrap(), row.cause().id())).collect();
    expected.sort_unstable();
    actual.sort_unstable();
    assert_eq!(actual, expected);
    let overview = analysis.overview();
    let groups: Vec<_> = overview.groups.iter().map(|it| (it.count, it.redrive)).collect();
    assert_eq!(groups, [(230, 150), (25, 0), (20, 20), (15, 0), (10, 0)]);
    assert_eq!(overview.body_bases, [(Reason::BodyHasTheDigest, 170)]);
    assert_eq!((overview.joins[1].matched_rows, overview.joins[1].unmatched_messages), (30, 270));
    assert_eq!(overview.notices, []);
}

#[test]
fn without_options_there_are_groups_and_all_questions() {
    let mut options = Options::default();
    options.terms.set("now", "2026-03-14T12:00:00Z").unwrap();
    let overview = run(EXPORT, &options).unwrap().overview();
    assert_eq!(overview.by, ["type", "schema"]);
    assert_eq!(overview.groups.iter().map(|it| it.count).collect::<Vec<_>>(), [230, 45, 25]);
    assert!(
        overview.groups[0].min_age_seconds.unwrap() < 7_200
            && overview.groups[0].max_age_seconds > Some(288_000)
    );
    assert_eq!(overview.likely_operation_path.as_deref(), Some("body.operation_id"));
    let terms: Vec<_> = overview.questions.iter().map(|it| it.term).collect();
    assert_eq!(terms, ["fixed", "supports", "effect", "ttl", "operation", "redrives", "budget", "approved"]);
    options.terms.set("by", "MessageAttributes.tenant, body.city").unwrap();
    assert_eq!(run(EXPORT, &options).unwrap().overview().groups.len(), 6);
}

#[test]
fn a_groups_selector_becomes_a_rule_that_survives_saving() {
    let mut options = options(json!({"who": null, "supports": ["order.v1", "order.v2"]}), &EVIDENCE).unwrap();
    options.draft = true;
    let groups = run(EXPORT, &options).unwrap().overview().groups;
    for (group, effect) in groups.iter().zip(["none", "none", "none", "unknown", "happened"]) {
        for value in ["happened", effect] {
            options.terms.set_for(group.selector.as_ref().unwrap(), "effect", Some(value)).unwrap();
        }
    }
    let saved = options.terms.to_json();
    options.terms = Terms::parse(Input::new("terms.json", saved.as_bytes())).unwrap();
    assert!(saved.contains("\"version\": 1") && saved == options.terms.to_json());
    let overview = run(EXPORT, &options).unwrap().overview();
    assert_eq!(overview.rule_matches, [230, 25, 20, 15, 10]);
    assert_eq!(overview.groups[3].effect, Some(Effect::Unknown));
    assert_eq!(
        (overview.redrive, overview.ready, overview.questions[0].question),
        (0, 170, Question::Approval)
    );
    options.terms.set("who", "on-call").unwrap();
    assert_eq!(run(EXPORT, &options).unwrap().overview().redrive, 170);
}

#[test]
fn groups_are_bounded_and_errors_that_differ_by_id_share_a_group() {
    let export = sqs((0..1_100).map(|it| json!({"type": it})));
    let groups = run(&export, &Options::default()).unwrap().overview().groups;
    assert_eq!((groups.len(), groups[50].count, &groups[50].selector), (51, 1_050, &None));
    let job = |id: u32| json!({"class": "Pay", "args": [id], "jid": "a", "queue": "q", "error_class": "NotFound", "error_message": format!("no order A-{id}.")});
    let export = (0..40).map(job).collect::<Value>().to_string();
    let groups = run(&export, &Options::default()).unwrap().overview().groups;
    assert_eq!((groups.len(), groups[0].values[0].value.as_deref()), (1, Some("NotFound: no order *.")));
}

#[test]
fn spreadsheet_dialects_give_the_same_result() {
    for csv in [
        "id,charged\na,false\nb,true",
        "\u{feff}\"id\";\"charged\"\r\n\"a\";FALSE\r\n\"b\";TRUE\r\n;\r\n",
        "sep=;\nid;charged;;\n a ; false;;\n=\"b\";true\u{a0};;\n",
        "id\tcharged\tnote, if any\ra\tfalse\t\"two\rlines\"\rb\ttrue\r",
        "\nid, charged, at\na, \"false\", 1\na, false, 2\nm-2, true, 3\n",
    ] {
        assert_eq!(
            with_provider(&["a", "b", "c"], csv),
            ["redrive", "effect_happened", "effect_unknown"],
            "{csv}"
        );
        let text = format!("\u{feff}{}", csv.trim_start_matches('\u{feff}'));
        let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(
            Join::parse(Input::new("p.csv", &utf16)),
            Join::parse(Input::new("p.csv", csv.as_bytes()))
        );
    }
}

#[test]
fn damaged_evidence_is_an_error() {
    for (csv, code) in [
        ("PK\u{3}\u{4}xl/workbook.xml", "join_not_csv"),
        ("", "bad_join_header"),
        ("a,charged\nb,true", "bad_join_header"),
        ("id,charged,charged\na,true,false", "bad_join_header"),
        ("id,charged\nb,\"false\na,true\n", "bad_join_row"),
        ("id,charged\na,false,true", "bad_join_row"),
        ("id,charged\na;true", "bad_join_row"),
        ("id;charged\n1,23457E+17;true", "mangled_id"),
        ("id,charged\n123456789012345000,true", "mangled_id"),
        ("id,charged\n7,true", "mangled_id"),
        ("id,charged\nA,true", "id_case_differs"),
        ("id,status\na,true", "no_such_column"),
    ] {
        assert_eq!(with_provider(&["a", "007", "123456789012345678"], csv), [code], "{csv}");
    }
    let options = options(json!({}), &[("p.csv", "id,x\r\n\r\n1E+17,y")]).unwrap();
    assert_eq!(run(&operations(&["a"]), &options).unwrap_err().line(), Some(3));
}

#[test]
fn evidence_against_any_row_or_copy_holds_the_operation() {
    for (rows, expected) in [
        ("a,false", ["redrive", "second_copy"]),
        ("a,false\na,true", ["conflicting_rows", "conflicting_rows"]),
        ("a,false\nm-2,true", ["copy_effect_unknown", "conflicting_rows"]),
        ("m-1,false\nm-2,true", ["copy_took_effect", "effect_happened"]),
        ("m-1,true\nm-2,false", ["effect_happened", "copy_took_effect"]),
        ("m-1,false", ["copy_effect_unknown", "second_copy"]),
    ] {
        assert_eq!(with_provider(&["a", "a"], &format!("id,charged\n{rows}")), expected, "{rows}");
    }
}

#[test]
fn every_statement_can_be_scoped_and_conflicts_hold() {
    let export = operations(&["a", "b"]);
    for (name, good, bad, reason) in [
        ("dead", "yes", "no", "not_dead"),
        ("approved", "yes", "no", "not_approved"),
        ("fixed", "yes", "no", "not_fixed"),
        ("schema-supported", "yes", "no", "schema_not_supported"),
        ("unedited", "yes", "no", "edited"),
        ("redrives", "0", "1", "budget_used_up"),
        ("created", "2026-03-14T00:00:00Z", "2026-03-01T00:00:00Z", "too_old"),
    ] {
        let (all, one) =
            (json!({"where": {}, name: good}), json!({"where": {"operation_id": ["b", "c"]}, name: bad}));
        let with = |rules: Value| decide(&export, json!({"effect": "none", "rules": rules}), &[]);
        assert_eq!(with(json!([one])), ["redrive", reason]);
        assert_eq!(with(json!([all, one])), ["redrive", "conflicting_rules"]);
        assert_eq!(with(json!([one, all])), ["redrive", "conflicting_rules"]);
    }
    let rules =
        json!([{"where": {}, "effect": "none"}, {"where": {"message_id": "m-2"}, "effect": "unknown"}]);
    assert_eq!(decide(&export, json!({"rules": rules}), &[]), ["redrive", "conflicting_rules"]);
    let listed =
        json!({"effect": "none", "supports": "v1", "rules": [{"where": {}, "schema-supported": false}]});
    assert_eq!(
        decide(&sqs([json!({"operation_id": "a", "schema": "v1"})]), listed, &[]),
        ["schema_not_supported"]
    );
}

#[test]
fn a_message_without_a_row_matches_no_rule_on_that_file() {
    let (export, terms) =
        (operations(&["a", "b"]), json!({"rules": [{"where": {"p.status": null}, "effect": "none"}]}));
    assert_eq!(decide(&export, terms.clone(), &[("p.csv", "id,status\na,")]), ["redrive", "effect_unknown"]);
    let unjoined = run(&export, &options(terms, &[]).unwrap()).unwrap();
    assert_eq!(unjoined.rows().iter().map(Row::cause).collect::<Vec<_>>(), [Cause::EffectUnknown; 2]);
    assert_eq!(
        unjoined.notices().iter().map(|it| it.code).collect::<Vec<_>>(),
        ["unknown_path", "unmatched_rule"]
    );
}

#[test]
fn exported_ids_that_differ_in_case_are_separate_operations() {
    assert_eq!(with_provider(&["a", "A"], "id,charged\nA,false"), ["effect_unknown", "redrive"]);
}

#[test]
fn null_matches_only_at_a_path_that_some_message_has() {
    let export = sqs([json!({"operation_id": "a"}), json!({"operation_id": "b", "charge_id": "ch_1"})]);
    let without =
        |path: &str| decide(&export, json!({"rules": [{"where": {path: null}, "effect": "none"}]}), &[]);
    assert_eq!(without("body.charge_id"), ["redrive", "effect_unknown"]);
    for misspelled in ["body.chargeId", "charge_id", "Attributes.charge_id"] {
        assert_eq!(without(misspelled), ["no_such_field"], "{misspelled}");
    }
}

#[test]
fn invalid_terms_are_errors() {
    for (terms, code) in [
        (json!({"version": 7}), "terms_version"),
        (json!({"created": "yesterday"}), "not_a_moment"),
        (json!({"rules": [{"effect": "none"}]}), "bad_rule"),
        (json!({"rules": [{"where": {}, "fixed": true, "ttl": "1d"}]}), "bad_rule"),
        (json!({"rules": [{"where": {}, "efect": "none"}]}), "no_such_option"),
        (json!({"rules": [{"where": {}, "effect": false}]}), "not_an_effect"),
        (json!({"effect-known": true, "rules": [{"where": {}, "effect": "happened"}]}), "blanket_effect"),
    ] {
        assert_eq!(decide(&operations(&["a"]), terms, &[]), [code]);
    }
    let repeated = b"{\"rules\": [\n{\"where\": {}, \"effect\": \"happened\", \"effect\": \"none\"}]}";
    assert_eq!(Terms::parse(Input::new("terms.json", repeated)).unwrap_err().line(), Some(2));
}

#[test]
fn created_can_be_a_path() {
    let export = sqs(["2026-03-13T00:00:00Z", "2026-03-01T00:00:00Z", "soon"]
        .map(|at| json!({"operation_id": at, "placed": at})));
    let terms = json!({"effect": "none", "created": "body.placed"});
    assert_eq!(decide(&export, terms.clone(), &[]), ["redrive", "too_old", "creation_unknown"]);
    let verdict = run(&export, &options(terms, &[]).unwrap()).unwrap().message(0).unwrap().verdict;
    assert_eq!(verdict.gates[4].path.as_deref(), Some("body.placed"));
    assert_eq!(verdict.deadline, triage::read_time("2026-03-16T00:00:00Z").map(|it| it.0));
}

#[test]
fn the_body_gate_names_its_basis_and_no_statement_outweighs_a_hash() {
    let (job, message) = (fixture!("regressions/sidekiq-canonical-hash.json"), &*operations(&["a"]));
    let event = r#"{"specversion":"1.0","id":"1","source":"/a","type":"t","data":{}}"#;
    let empty_object = "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a";
    let hash = "bf4ab4c726484c4d61513a6feb423b00041531bb73d77ac59a2cc34d36e623a1";
    for (export, terms, reason) in [
        (job, json!({"unedited": null}), Reason::RetryById),
        (job, json!({"original": hash}), Reason::CanonicalIsTheOriginal),
        (job, json!({"original": "0".repeat(64)}), Reason::CanonicalIsAnother),
        (message, json!({}), Reason::Unedited),
        (event, json!({}), Reason::Unedited),
        (event, json!({"original": empty_object}), Reason::BytesLost),
        (message, json!({"unedited": null}), Reason::OriginalUnknown),
        (message, json!({"original": hash}), Reason::BodyIsAnother),
        (fixture!("redrives/langgraph-paidagain-state.json"), json!({}), Reason::Unedited),
        (r#"{"MessageId":"m","Body":{"parsed":1}}"#, json!({}), Reason::BytesLost),
        (r#"{"Body":"x","MD5OfBody":"6fd4bec329c50d67f5874a218b777c8a"}"#, json!({}), Reason::DigestDiffers),
    ] {
        assert_eq!(
            run(export, &options(terms, &[]).unwrap()).unwrap().rows()[0].reason(Gate::Body),
            Some(reason)
        );
    }
}

#[test]
fn a_copy_from_before_a_redrive_is_held_whatever_the_budget() {
    for (ledger, budget, expected) in [
        ("a,1,2026-03-14T11:30:00Z", 1, Some(Reason::AlreadyRedriven)),
        ("a,1,2026-03-14T11:30:00Z", 2, Some(Reason::AlreadyRedriven)),
        ("a,1", 1, Some(Reason::AlreadyRedriven)),
        ("a,1,2026-03-14T10:30:00Z", 2, None),
    ] {
        let mut options =
            options(json!({"effect": "none", "budget": budget, "created": "2026-03-14T09:00:00Z"}), &[])
                .unwrap();
        options.ledger = Some(Ledger::read(ledger).0);
        assert_eq!(run(&operations(&["a"]), &options).unwrap().rows()[0].stopped().map(|it| it.1), expected);
    }
}

#[test]
fn a_rewritten_ledger_id_holds_its_operation() {
    for (id, ledger, is_held) in [
        ("café-1", "cafe\u{301}-1,1", true),
        ("cafe\u{301}-1", "café-1,1", true),
        ("café-1", "cafÃ©-1,1", true),
        ("한-1", "\u{1112}\u{1161}\u{11ab}-1,1", true),
        ("งาน-1", "???-1,1", true),
        ("007", "7,1", true),
        ("12345678901234567", "12345678901234500,1", true),
        ("5d0c7a52-1111-4000", "5D0C7A52-1111-4000,1", true),
        (" a", "a,1", true),
        ("a", "m-1,1", true),
        ("007", "7,1\n007,0", false),
        ("007", "7,0", false),
        ("ก-1", "ข-1,1", false),
        ("café-1", "cafe\u{301}-2,1", false),
        ("12345678901234567", "12345678901234568,1", false),
        ("ch_aB", "ch_Ab,1", false),
    ] {
        let mut options = options(json!({"effect": "none"}), &[]).unwrap();
        options.ledger = Some(Ledger::read(ledger).0);
        let stopped = run(&operations(&[id]), &options).unwrap().rows()[0].stopped();
        assert_eq!(stopped, is_held.then_some((Gate::RedriveBudget, Reason::LedgerSimilarId)), "{ledger}");
    }
    let error = Ledger::parse(Input::new("ledger.csv", b"a,1\n1.23457E+16,1")).unwrap_err();
    assert_eq!((error.code(), error.line()), ("mangled_id", Some(2)));
}

#[test]
fn a_copy_without_a_source_queue_is_a_duplicate() {
    let (export, terms) = (operations(&["a", "a"]), json!({"effect": "none", "dead": true}));
    let unnamed = export.replacen("DeadLetterQueueSourceArn", "Other", 1);
    assert_eq!(decide(&unnamed, terms.clone(), &[]), ["redrive", "second_copy"]);
    assert_eq!(decide(&export.replacen("orders", "emails", 1), terms, &[]), ["independence_unknown"; 2]);
}

#[test]
fn a_blank_operation_id_is_missing() {
    assert_eq!(decide(&operations(&[" "]), json!({"effect": "none"}), &[]), ["id_not_there"]);
}

#[test]
fn a_joined_error_replaces_the_missing_reason() {
    let options = options(json!({}), &[("errors.csv", "id,host,Last Error\na,x,Timeout\nb,x,")]).unwrap();
    let export = operations(&["a", "b", "c"]);
    let warns = |row: &Row| row.warnings().any(|(code, _)| code == "reason_missing");
    assert_eq!(
        run(&export, &options).unwrap().rows().iter().map(warns).collect::<Vec<_>>(),
        [false, true, true]
    );
}

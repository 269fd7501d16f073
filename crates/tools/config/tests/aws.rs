//! CloudFormation, SAM, `serverless.yml` and queue attributes: findings, severities and fixes.

use config::{Analysis, Applicability, Fixed, Input, Options, QueueStatus, analyze, apply_fixes};

macro_rules! input {
    ($path:literal) => {
        Input::new($path, include_bytes!(concat!("../../../../tests/config/", $path)))
    };
}

fn check(inputs: &[Input]) -> Analysis {
    analyze(inputs, &Options::default()).expect("a queue")
}

fn fix_all(inputs: &[Input]) -> Fixed {
    let mut options = Options::default();
    options.unsafe_fixes = true;
    apply_fixes(inputs, &options).unwrap()
}

fn check_text(text: &str) -> Analysis {
    check(&[Input::new("template.yaml", text.as_bytes())])
}

/// One line per queue, sorted, with its findings and missing values.
fn summary(analysis: &Analysis) -> Vec<String> {
    let mut lines = Vec::new();
    for queue in &analysis.queues {
        let mut words = vec![queue.name.clone()];
        words.extend(queue.diagnostics.iter().map(|it| format!("{}:{:?}", it.rule.id, it.severity)));
        if let QueueStatus::Undecidable { missing } = &queue.status {
            words.extend(missing.iter().map(|it| format!("?{it}")));
        }
        lines.push(words.join(" "));
    }
    lines.sort();
    lines
}

#[test]
fn a_dlq_is_recognized_however_it_is_wired_and_checked_on_its_own() {
    for (kind, properties) in [
        ("Scheduler::Schedule", "Target: { DeadLetterConfig: { Arn: !GetAtt Q.Arn } }"),
        (
            "Pipes::Pipe",
            "SourceParameters: { KinesisStreamParameters: { DeadLetterConfig: { Arn: !GetAtt Q.Arn } } }",
        ),
        ("Events::Rule", "Targets: [{ DeadLetterConfig: { Arn: !GetAtt [Q, Arn] } }]"),
        ("SNS::Subscription", r#"RedrivePolicy: !Sub '{"deadLetterTargetArn": "${Q.Arn}"}'"#),
        ("Lambda::EventInvokeConfig", "DestinationConfig: { OnFailure: { Destination: !GetAtt Q.Arn } }"),
        ("Lambda::Function", "DeadLetterConfig: !If [On, { TargetArn: !GetAtt Q.Arn }, !Ref 'AWS::NoValue']"),
    ] {
        for (retention, expected) in [(600, "Q letters_expire:Error"), (345_600, "Q")] {
            let text = format!(
                "Resources:\n  Q: {{ Type: AWS::SQS::Queue, Properties: {{ MessageRetentionPeriod: {retention} }} }}\n  \
                 Source: {{ Type: AWS::{kind}, Properties: {{ {properties} }} }}\n"
            );
            assert_eq!(summary(&check_text(&text)), [expected], "{kind}");
        }
    }
    let named = check_text(
        "Resources:\n  OrdersDLQ: { Type: AWS::SQS::Queue }\n  WithoutDlq: { Type: AWS::SQS::Queue }",
    );
    assert_eq!(summary(&named), ["OrdersDLQ", "WithoutDlq no_letters:Error"]);
}

#[test]
fn a_value_out_of_range_is_reported_at_its_line() {
    for (delay, function, window, line) in [
        (900, "Timeout: 1800", 300, None),
        (901, "Timeout: 3", 0, Some(2)),
        (0, "Timeout: 1801", 0, Some(3)),
        (0, "Timeout: 5400, CapacityProviderConfig: {}", 0, None),
        (0, "Timeout: 5401, CapacityProviderConfig: {}", 0, Some(3)),
        (0, "Timeout: 3", 301, Some(4)),
    ] {
        let analysis = check_text(&format!(
            "Resources:\n  Q: {{ Type: AWS::SQS::Queue, Properties: {{ DelaySeconds: {delay} }} }}\n  \
             F: {{ Type: AWS::Lambda::Function, Properties: {{ {function} }} }}\n  \
             M: {{ Type: AWS::Lambda::EventSourceMapping, Properties: {{ FunctionName: !Ref F, \
             EventSourceArn: !GetAtt Q.Arn, MaximumBatchingWindowInSeconds: {window} }} }}"
        ));
        let found = analysis.diagnostics().find(|(_, it)| it.reason == Some("out_of_range"));
        assert_eq!(found.map(|(_, it)| it.location.line), line, "{delay}, {function}, {window}");
    }
}

#[test]
fn conditions_use_parameter_defaults_and_are_otherwise_unknown() {
    let analysis = check(&[input!("aws/conditions.yaml")]);
    assert_eq!(
        summary(&analysis),
        [
            "ExportedDlq ?Stored",
            "Mapped letters_expire:Warning one_try:Warning",
            "Optional no_letters:Note",
            "Parked",
            "Tiered ?IsGold"
        ]
    );
    let find = |rule| analysis.diagnostics().find(|(_, it)| it.rule.id == rule).unwrap().1;
    let assumptions: Vec<_> = find("letters_expire").assumptions.iter().map(|it| it.id).collect();
    assert_eq!(assumptions, ["outage", "dlq_review", "parameter_defaults"]);
    assert_eq!(find("one_try").fix.as_ref().unwrap().changes[0].after, "    dev: { Attempts: 5 }");
    assert_eq!(find("no_letters").fix, None);
}

#[test]
fn a_service_is_read_with_its_variables_included_files_and_constructs() {
    let inputs = [input!("aws/serverless.yml"), input!("aws/serverless-queues.yml")];
    assert_eq!(
        summary(&check(&inputs)),
        [
            "Orders no_letters:Error deploy_refused:Error batch_repeats:Warning",
            "emails one_try:Warning",
            "notify push_drops:Note ?self:custom.timeouts.${sls:stage}",
            "sweep push_drops:Note ?self:custom.timeouts.${sls:stage}"
        ]
    );
    // The batch size depends on the stage, so the fix is unsafe and is not applied by default.
    let mut options = Options::default();
    assert_eq!(apply_fixes(&inputs, &options).unwrap().files, []);
    (options.unsafe_fixes, options.select) = (true, vec!["deploy_refused".to_owned()]);
    let fixed = apply_fixes(&inputs, &options).unwrap();
    assert_eq!(fixed.analysis.diagnostics().count(), 0);
    assert!(
        String::from_utf8_lossy(&fixed.files[0].bytes).contains("\n          maximumBatchingWindow: 1\n")
    );
    assert_eq!(
        summary(&check(&[input!("findings/10-serverless.yml")])),
        ["Receipts no_letters:Error deploy_refused:Error"]
    );
}

#[test]
fn circular_references_are_unknown() {
    let queue = |value| {
        format!(
            "Resources: {{ Dlq: {{ Type: AWS::SQS::Queue, Properties: {{ MessageRetentionPeriod: {value} }} }} }}"
        )
    };
    for text in [
        format!("Conditions:\n  A: !Not [!Condition A]\n{}", queue("!If [A, 60, 345600]")),
        format!("a: ${{self:a}}\nresources:\n  {}", queue("'${self:a}'")),
    ] {
        assert!(matches!(check_text(&text).queues[0].status, QueueStatus::Undecidable { .. }), "{text}");
    }
    // A cycle that branches uses up the expansion limit, after which no other reference would be resolved.
    let text =
        format!("Conditions:\n  A: !Or [!Condition A, !Condition A]\n{}", queue("!If [A, 60, 345600]"));
    let result = analyze(&[Input::new("", text.as_bytes())], &Options::default());
    assert_eq!(result.unwrap_err().code(), "expansion_limit");
}

#[test]
fn attributes_may_be_keyed_by_queue_name() {
    assert_eq!(summary(&check(&[input!("aws/keyed-attributes.json")])), ["orders letters_expire:Error"]);
}

#[test]
fn a_fix_of_a_synthesized_template_is_only_shown() {
    let analysis = check_text(
        r#"{"Resources": {"Q": {"Type": "AWS::SQS::Queue", "Metadata": {"aws:cdk:path": "S/Q"}}}}"#,
    );
    assert_eq!(analysis.queues[0].diagnostics[0].fix.as_ref().unwrap().applicability, Applicability::Manual);
}

#[test]
fn every_fix_resolves_its_finding() {
    let text = include_str!("../../../../tests/config/aws/fixes.yaml");
    for (queue, finding) in check_text(text).diagnostics() {
        let change = &finding.fix.as_ref().expect(finding.rule.id).changes[0];
        let start = text.split_inclusive('\n').take(change.line as usize - 1).map(str::len).sum();
        let fixed = [&text[..start], &change.after, &text[start + change.before.len()..]].concat();
        let remains = check_text(&fixed).diagnostics().any(|(_, it)| it.fingerprint == finding.fingerprint);
        assert!(!remains, "{} of {}:\n{}", finding.rule.id, queue.name, change.after);
    }
}

#[test]
fn fixes_keep_quotes_comments_indentation_and_parameters() {
    let safe = apply_fixes(&[input!("aws/fixes.yaml")], &Options::default()).unwrap();
    assert!(String::from_utf8_lossy(&safe.files[0].bytes).contains("Default: 20 }"));
    let fixed = fix_all(&[input!("aws/fixes.yaml")]);
    let text = String::from_utf8_lossy(&fixed.files[0].bytes);
    for part in [
        "\" # seconds",
        "Default: 180 }",
        "!Ref Visibility",
        "\n    BareDlq:\n        Type:",
        "mapping.\n    Flow:",
    ] {
        assert!(text.contains(part), "{part} in {text}");
    }
    assert_eq!(fix_all(&[Input::new("a.yaml", text.as_bytes())]).files, []);
}

#[test]
fn a_retention_of_one_day_is_a_warning_on_a_queue_with_a_dlq() {
    assert!(summary(&check(&[input!("07-pipeline-one-day.tf")]))[0].contains("backlog_expires:Warning"));
}

#[test]
fn a_discarded_event_is_a_note_that_says_why() {
    for (events, expected) in
        [("{ s3: a }", "object_kept"), ("{ s3: a }, { sns: b }", "default_installation")]
    {
        let analysis = check_text(&format!("functions:\n  f:\n    events: [{events}]\n"));
        assert_eq!(summary(&analysis), ["f push_drops:Note"]);
        assert_eq!(analysis.queues[0].diagnostics[0].assumptions[0].id, expected);
    }
}

#[test]
fn dlq_retention_is_a_note_if_days_are_left_after_an_outage() {
    for (days, expected) in [(5, "Q letters_expire:Warning"), (7, "Q letters_expire:Note")] {
        let template = format!(
            "Resources:\n  Q:\n    Type: AWS::SQS::Queue\n    Properties:\n      MessageRetentionPeriod: 604800\n      \
             RedrivePolicy: {{ deadLetterTargetArn: !GetAtt D.Arn, maxReceiveCount: 5 }}\n  \
             D:\n    Type: AWS::SQS::Queue\n    Properties:\n      MessageRetentionPeriod: {}\n",
            days * 86_400
        );
        assert_eq!(summary(&check_text(&template)), [expected]);
    }
}

#[test]
fn template_parameters_are_not_queue_attributes() {
    for (prefix, expected) in [
        ("template: {path: queue.yaml}\nparameters", 0),
        ("template: {path: queue.yaml}\nsceptre_user_data", 0),
        ("Parameters", 0),
        ("orders", 1),
    ] {
        let text = format!("{prefix}:\n  MessageRetentionPeriod: '600'\n  VisibilityTimeout: '30'\n");
        let result = analyze(&[Input::new("a.yaml", text.as_bytes())], &Options::default());
        assert_eq!(result.map_or(0, |it| it.queues.len()), expected, "{prefix}");
    }
}

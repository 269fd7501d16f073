//! The engine: which files and findings are reported, and how fixes are applied.

mod rules;

mod fixes;

use config::{
    Analysis, Applicability, Baseline, ErrorKind, Input, MAX_FILE_SIZE, Options, QueueStatus, analyze,
    apply_fixes, is_relevant,
};

const TERRAFORM: &str = "resource \"aws_sqs_queue\" \"a\" {\n  name = \"a\"\n}\n\nresource \"aws_sqs_queue\" \"b\" {\n  name = \"b\"\n}\n";

const TEMPLATE: &str = "Resources:\n  a:\n    Type: AWS::SQS::Queue\n    Properties:\n      DelaySeconds: 1\n  \
                        b:\n    Type: AWS::SQS::Queue\n    Properties:\n      DelaySeconds: 2\n";

const SHORT_DLQ: &str = r#"resource "aws_sqs_queue" "work" {
  message_retention_seconds = 604800
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dead" {
  /* สั้น 🕑 */ message_retention_seconds = 777 # seconds
}
"#;

fn inputs<'a>(files: &[(&'a str, &'a str)]) -> Vec<Input<'a>> {
    files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect()
}

fn only(rule: &str) -> Options {
    let mut options = Options::default();
    options.select.push(rule.to_owned());
    options
}

fn with_unsafe_fixes(mut options: Options) -> Options {
    options.unsafe_fixes = true;
    options
}

fn check(name: &str, text: &str, options: &Options) -> Analysis {
    analyze(&inputs(&[(name, text)]), options).unwrap()
}

fn flagged(analysis: &Analysis) -> String {
    analysis.diagnostics().map(|(queue, _)| queue.name.trim_start_matches("aws_sqs_queue.")).collect()
}

fn walk(files: &[(&str, &str)]) -> Result<Analysis, config::Error> {
    let mut options = Options::default();
    options.discovered = files.iter().map(|(name, _)| (*name).to_owned()).collect();
    analyze(&inputs(files).into_iter().filter(is_relevant).collect::<Vec<_>>(), &options)
}

#[test]
fn a_walk_reports_only_files_that_may_hide_a_queue() {
    let analysis = walk(&[
        ("good.yaml", TEMPLATE),
        ("broken.yaml", &format!("{TEMPLATE}  c: [\n")),
        ("chart.yaml", "{{- if .Values.on }}\nkind: KafkaConnector\n{{- end }}\n"),
        ("tsconfig.json", "{ // comment\n"),
        ("compose.yaml", "services:\n  kafka:\n    image: kafka\n"),
        ("README.md", TERRAFORM),
        ("proxy.conf.template", "{ proxy_pass http://kafka:8080; }"),
        ("dns/main.tf", "resource \"aws_route53_zone\" \"a\" {}\n"),
        ("video.ts", "GGGG\0\0\0\0"),
        ("huge.json", &" ".repeat(MAX_FILE_SIZE + 1)),
    ])
    .unwrap();
    assert_eq!(analysis.queues.len(), 2);
    assert_eq!(analysis.errors.iter().map(|it| &it.file).collect::<Vec<_>>(), ["broken.yaml", "chart.yaml"]);
    let warnings: Vec<_> = analysis.warnings.iter().map(|it| it.kind).collect();
    assert_eq!(warnings, [ErrorKind::NotText, ErrorKind::TooLarge]);
}

#[test]
fn a_walk_reads_every_case_that_is_read_by_name() {
    let cases = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/config")).unwrap();
    let mut count = 0;
    for path in cases.map(|it| it.unwrap().path()).filter(|it| it.is_file()) {
        let text = std::io::read_to_string(std::fs::File::open(&path).unwrap()).unwrap();
        let files = [(path.to_str().unwrap(), text.as_str())];
        if let Ok(named) = analyze(&inputs(&files), &Options::default()) {
            assert_eq!(walk(&files), Ok(named));
            count += 1;
        }
    }
    assert!(count >= 30, "{count}");
}

#[test]
fn cdk_code_points_to_its_templates_until_they_are_checked() {
    for file in [
        ("stack.ts", "import { Queue } from 'aws-cdk-lib/aws-sqs';\nnew Queue(this, 'a');\n"),
        (
            "stack.py",
            "from aws_cdk import aws_sqs as sqs\nsqs.Queue(self, 'a', visibility_timeout=Duration.seconds(5))\n",
        ),
        ("Stack.cs", "using Amazon.CDK.AWS.SQS;\n"),
    ] {
        assert_eq!(walk(&[file]).unwrap_err().kind, ErrorKind::CdkSource);
        assert_eq!(
            analyze(&inputs(&[("", file.1)]), &Options::default()).unwrap_err().kind,
            ErrorKind::CdkSource
        );
        let template = r#"{"Resources": {"a": {"Type": "AWS::SQS::Queue"}}}"#;
        assert_eq!(walk(&[file, ("cdk.out/App.template.json", template)]).unwrap().warnings, []);
    }
}

#[test]
fn embedded_text_does_not_decide_the_format() {
    let terraform = format!("# Queues\n{TERRAFORM}locals {{\n  policy = <<EOF\n{{\n}}\nEOF\n}}\n");
    let template = format!("{TEMPLATE}Description: |\n  resource \"aws_sqs_queue\" \"old\" {{}}\n");
    for (name, text) in [("main.tf", &terraform), ("", &terraform), ("a.yaml", &template), ("", &template)] {
        assert_eq!(flagged(&check(name, text, &only("no_letters"))), "ab", "{name}: {text}");
    }
}

#[test]
fn a_comment_covers_its_own_queue_only() {
    for (name, text, from, to, expected) in [
        ("a.tf", TERRAFORM, "", "# @\n# More text.\n", "b"),
        ("a.tf", TERRAFORM, "{", "{ // @ accepted", "b"),
        ("a.tf", TERRAFORM, "\n}", "\n  /* @ */\n}", "b"),
        ("a.tf", TERRAFORM, "\n}", "\n# @\n}", "b"),
        ("a.tf", TERRAFORM, "\n\n", "\n# @\n", "a"),
        ("a.tf", TERRAFORM, "\n}", "\n  tags = { a = \"# @\" }\n}", "ab"),
        ("a.tf", TERRAFORM, "", "# dlq-lab: ignore[one_try]\n", "ab"),
        ("a.tf", TERRAFORM, "", "# dlq-lab: ignore -- legacy\n", "b"),
        ("a.tf", TERRAFORM, "\n\n", "\n# dlq-lab: ignore-file[no_letters]\n", ""),
        ("a.yaml", TEMPLATE, "  a:", "  a: # @", "b"),
        ("a.yaml", TEMPLATE, "  b:", "  # @\n  b:", "a"),
        ("a.yaml", TEMPLATE, "  b:", "      # @\n  b:", "b"),
        ("a.yaml", TEMPLATE, "    Type", "    # @\n    Type", "b"),
    ] {
        let text = text.replacen(from, &to.replace('@', "dlq-lab: ignore[one_try, no_letters]"), 1);
        let analysis = check(name, &text, &only("no_letters"));
        assert_eq!((flagged(&analysis).as_str(), analysis.ignored), (expected, 2 - expected.len()), "{text}");
        assert_eq!(analysis.warnings, []);
    }
}

#[test]
fn comments_work_in_every_syntax() {
    for (name, text) in [
        ("a.rb", "class A\n  include Sidekiq::Job\n  sidekiq_options retry: false # IGNORE\nend\n"),
        (
            "a.ts",
            "import { Queue } from 'bullmq';\n// IGNORE\nnew Queue('a', {\n  defaultJobOptions: { removeOnFail: true },\n});\n",
        ),
        (
            "a.py",
            "from celery import shared_task\n@shared_task(\n    acks_late=False,\n)\ndef a():\n    # IGNORE\n    pass\n",
        ),
        (
            "a.py",
            "from celery import shared_task\n# IGNORE\n@traced\n@shared_task(acks_late=False)\ndef a():\n    pass\n",
        ),
        ("a.properties", "connector.class=A\ntopics=a\n! IGNORE\nerrors.tolerance=all\n"),
        (
            "a.json",
            "{\"Resources\": {\n  \"a\": {\n    \"Type\": \"AWS::SQS::Queue\",\n    \"Metadata\": {\"lint\": \"IGNORE\"}\n  }\n}}",
        ),
    ] {
        let analysis = check(name, &text.replace("IGNORE", "dlq-lab: ignore"), &Options::default());
        assert!(analysis.ignored > 0, "{text}");
        assert_eq!(
            check(name, text, &Options::default()).diagnostics().count(),
            analysis.diagnostics().count() + analysis.ignored
        );
    }
}

#[test]
fn a_faulty_comment_is_reported_and_silences_nothing() {
    for (comment, kind) in [
        ("ignore[no_leters]", ErrorKind::UnknownRule),
        ("ignore one_try", ErrorKind::InvalidDirective),
        ("ignore[no_letters", ErrorKind::InvalidDirective),
        ("ignore[]", ErrorKind::InvalidDirective),
        ("disable", ErrorKind::InvalidDirective),
    ] {
        let analysis = check("a.tf", &format!("\n# dlq-lab: {comment}\n{TERRAFORM}"), &Options::default());
        assert_eq!((analysis.ignored, analysis.warnings[0].kind, analysis.warnings[0].line), (0, kind, 2));
    }
}

#[test]
fn ignore_overrides_select() {
    let mut options = only("no_letters");
    options.ignore.push("no_letters".to_owned());
    assert_eq!(check("a.tf", TERRAFORM, &options).queues[0].status, QueueStatus::Clean);
}

#[test]
fn misspelt_ids_are_rejected() {
    let text = TERRAFORM.replace("name = \"a\"", "message_retention_seconds = var.keep");
    let files = inputs(&[("a.tf", &text)]);
    assert_eq!(analyze(&files, &only("no_leters")).unwrap_err().subject.unwrap(), "no_leters");
    for (id, expected) in [
        ("requeues", Ok(None)),
        ("value:var.keep", Ok(None)),
        ("value:var.kep", Ok(Some(ErrorKind::UnusedAnswer))),
        ("requeus", Err(ErrorKind::UnknownAnswer)),
        ("valeu:var.keep", Err(ErrorKind::UnknownAnswer)),
    ] {
        let mut options = Options::default();
        options.answers.insert(id.to_owned(), 60);
        let result = analyze(&files, &options).map(|it| it.warnings.first().map(|it| it.kind));
        assert_eq!(result.map_err(|it| it.kind), expected, "{id}");
    }
}

#[test]
fn a_stored_baseline_survives_moves_and_reports_new_findings() {
    let stored = r#"{"version":1,"findings":[{"file":"x/a.tf","queue":"aws_sqs_queue.a","rule":"no_letters","severity":"error","fingerprint":"6c694a8caecb44ea"}]}"#;
    let (first, second) = TERRAFORM.split_once("\n\n").unwrap();
    let mut options = only("no_letters");
    assert_eq!(serde_json::to_string(&Baseline::of(&check("./x/a.tf", first, &options))).unwrap(), stored);
    options.baseline = serde_json::from_str(stored).unwrap();
    let moved = check("x\\a.tf", &format!("{second}\n{first}"), &options);
    assert_eq!((flagged(&moved).as_str(), moved.baselined), ("b", 1));
    assert_eq!(flagged(&check("y/a.tf", first, &options)), "a");
    assert_eq!(apply_fixes(&inputs(&[("x/a.tf", first)]), &options).unwrap().files, []);
    options.baseline = serde_json::from_str(&stored.replace("error", "note")).unwrap();
    assert_eq!(flagged(&check("x/a.tf", first, &options)), "a");
    assert!(serde_json::from_str::<Baseline>(&stored.replace(":1,", ":2,")).is_err());
}

#[test]
fn a_fix_changes_no_other_byte() {
    let encodings: [fn(&str) -> Vec<u8>; 5] = [
        |it| it.trim_end().into(),
        |it| format!("\u{feff}{it}").replacen('\n', "\r\n", 3).into(),
        |it| it.replace('\n', "\r").into(),
        |it| format!("\u{feff}{it}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |it| format!("\u{feff}{it}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for encode in encodings {
        let fixed =
            apply_fixes(&[Input::new("a.tf", &encode(SHORT_DLQ))], &with_unsafe_fixes(Options::default()))
                .unwrap();
        assert_eq!(fixed.files[0].bytes, encode(&SHORT_DLQ.replace("777", "1209600")));
    }
}

#[test]
fn fixes_reach_a_fixpoint_and_new_lines_end_like_their_neighbors() {
    for (name, text) in [("a.tf", TERRAFORM), ("a.yaml", TEMPLATE)] {
        let fix = |text: &str| {
            apply_fixes(&inputs(&[(name, text)]), &with_unsafe_fixes(Options::default())).unwrap()
        };
        let fixed = fix(&format!("# CRLF\r\n{text}"));
        let result = str::from_utf8(&fixed.files[0].bytes).unwrap();
        assert_eq!(result.matches('\r').count(), 1);
        assert_eq!(fixed.analysis, check(name, result, &Options::default()));
        assert_eq!(flagged(&check(name, result, &only("no_letters"))), "");
        assert_eq!(fix(result).files, []);
    }
}

#[test]
fn a_diff_or_a_lossy_decoding_is_never_rewritten() {
    let diff = format!("@@ -0,0 +1,7 @@\n+{}", SHORT_DLQ.replace('\n', "\n+"));
    for bytes in [diff.into_bytes(), [SHORT_DLQ.as_bytes(), b"# caf\xe9\n"].concat()] {
        let files = [Input::new("a.tf", &bytes)];
        let fixed = apply_fixes(&files, &with_unsafe_fixes(only("letters_expire"))).unwrap();
        let fix = fixed.analysis.queues[0].diagnostics[0].fix.as_ref().unwrap();
        assert_eq!(
            (fixed.files.len(), fix.applicability, fix.apply(&files)),
            (0, Applicability::Manual, None)
        );
    }
}

#[test]
fn a_fix_is_not_applied_to_changed_text_or_ambiguous_names() {
    let analysis = check("a.tf", SHORT_DLQ, &only("letters_expire"));
    let fix = analysis.queues[0].diagnostics[0].fix.as_ref().unwrap();
    assert!(fix.apply(&inputs(&[("a.tf", SHORT_DLQ)])).is_some());
    assert_eq!(fix.apply(&inputs(&[("a.tf", &SHORT_DLQ.replace("777", "77777"))])), None);
    assert_eq!(
        apply_fixes(&inputs(&[("", SHORT_DLQ), ("", TERRAFORM)]), &with_unsafe_fixes(Options::default()))
            .unwrap()
            .files,
        []
    );
}

#[test]
fn a_fix_keeps_references() {
    let text = SHORT_DLQ.replace("777", "var.keep") + "variable \"keep\" { default = 777 }\n";
    let fixed = apply_fixes(&inputs(&[("a.tf", &text)]), &with_unsafe_fixes(only("letters_expire"))).unwrap();
    assert_eq!(fixed.applied.len() + fixed.analysis.diagnostics().count(), 1);
    assert!(fixed.files.iter().all(|it| String::from_utf8_lossy(&it.bytes).contains("= var.keep")));
}

#[test]
fn unknown_values_are_sampled_alike_in_a_large_module() {
    let queue = |id: usize| {
        SHORT_DLQ
            .replace("777", &format!("var.keep{id}"))
            .replace("work", &format!("work{id}"))
            .replace("\"dead\"", &format!("\"dead{id}\""))
            .replace(".dead.", &format!(".dead{id}."))
    };
    let text = (0..6).map(queue).collect::<String>() + &"#".repeat(21_000);
    let together = check("a.tf", &text, &Options::default());
    assert_eq!(together.queues.len(), 6);
    for (id, among_others) in together.queues.iter().enumerate() {
        let alone = check("a.tf", &queue(id), &Options::default());
        assert!(
            alone.queues[0].questions.iter().any(|it| it.missing.is_some() && !it.consequences.is_empty())
        );
        assert_eq!(among_others.questions, alone.queues[0].questions);
    }
}

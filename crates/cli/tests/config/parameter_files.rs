//! A SAM config, a parameter file or a row of a mapping that overrides a checked setting makes the check incomplete.

use super::Repository;

const TEMPLATE: &str = include_str!("../../../../tests/config/cases/samconfig-overrides/template.yaml");
const SAM_CONFIG: &str = include_str!("../../../../tests/config/cases/samconfig-overrides/samconfig.toml");
const QUESTION: &str = "--answer value:Visibility=NUMBER";

fn with_template(file: (&str, &str)) -> Repository {
    Repository::new(&[("app/template.yaml", TEMPLATE), file])
}

/// The template with another visibility timeout, the parameter `Stage`, and more sections.
fn staged(visibility: &str, sections: &str) -> String {
    let parameters = "Parameters:\n  Stage: { Type: String, Default: dev }";
    TEMPLATE.replace("!Ref Visibility", visibility).replace("Parameters:", parameters) + sections
}

#[test]
fn a_sam_config_leaves_the_queue_undecidable_until_it_is_answered() {
    let repository = with_template(("app/samconfig.toml", SAM_CONFIG));
    repository.assert_incomplete(&["app/samconfig.toml:4", QUESTION, "--answer value:DlqRetention=NUMBER"]);
    let sound = "--strict --answer value:Visibility=400 --answer value:DlqRetention=1209600";
    for paths in [".", "app/template.yaml app/samconfig.toml"] {
        let run = repository.run(&format!("{paths} {sound}"));
        run.assert_prints(0, &["No issues found"]);
        assert!(!run.text.contains("Not checked"), "{}", run.text);
    }
    repository.run(". --answer value:Visibility=30").assert_prints(1, &["deploy_refused"]);
    repository.write(".gitignore", "samconfig.toml\n");
    repository.assert_incomplete(&[QUESTION]);
}

#[test]
fn every_form_of_a_parameter_file_counts() {
    for file in [
        (
            "app/samconfig.toml",
            "[a.deploy.parameters]\nparameter_overrides = \"A=\\\"\\\" Visibility=\\\"30\\\"\"",
        ),
        ("app/samconfig.toml", "parameter_overrides = [\n  \"Visibility=360\",\n  \"Visibility=3600\",\n]"),
        ("app/samconfig.toml", "parameter_overrides = \"ParameterKey=Visibility,ParameterValue=30\""),
        ("app/samconfig.toml", "parameter_overrides = \"ParameterKey=Visibility, ParameterValue=30\""),
        ("app/samconfig.yml", "parameter_overrides:\n  - ParameterKey: Visibility\n    ParameterValue: 30\n"),
        ("app/samconfig.toml", "parameter_overrides = \"file://prod.yaml\""),
        ("app/samconfig.yml", r#"{"parameter_overrides":{"Visibility":30}}"#),
        ("app/samconfig-prod.toml", "parameter_overrides = { Visibility = 30 }"),
        (
            "app/samconfig.yaml",
            "prod:\n  deploy:\n    parameters:\n      parameter_overrides:\n        - Visibility: 30\n",
        ),
        ("app/prod.json", r#"[{"ParameterValue": "30", "ParameterKey": "Visibility"}]"#),
        ("app/prod.json", r#"[{"ParameterKey": "Visibility", "UsePreviousValue": true}]"#),
        ("app/prod.json", r#"[{"ParameterKey": "Visibility", "ParameterValue": ${SECONDS}}]"#),
        (
            "app/prod.json",
            r#"{"StackName": "a", "Parameters": [{"ParameterKey": "Visibility", "ParameterValue": "30"}]}"#,
        ),
        ("app/params/prod.json", r#"{"Parameters": {"Visibility": "30"}}"#),
        ("params/prod.json", r#"["Stage=prod", "Visibility=30"]"#),
        ("params/prod.yaml", "- ParameterKey: Visibility\n  ParameterValue: 30\n"),
        ("deployments/prod.yaml", "template-file-path: app/template.yaml\nparameters:\n  Visibility: 30\n"),
    ] {
        with_template(file).assert_incomplete(&[file.0, QUESTION]);
    }
}

#[test]
fn a_parent_stack_counts_if_it_passes_another_value() {
    for kind in ["AWS::CloudFormation::Stack", "AWS::Serverless::Application"] {
        let passing = |value: &str| {
            let properties = format!("{{ Parameters: {{ Visibility: {value} }} }}");
            let parent = format!("Resources:\n  App:\n    Type: {kind}\n    Properties: {properties}\n");
            with_template(("root/parent.yaml", &parent))
        };
        for value in ["30", "!Ref Seconds"] {
            passing(value).assert_incomplete(&["root/parent.yaml:4", QUESTION]);
        }
        passing("360").run(". --strict").assert_prints(0, &["No issues found"]);
    }
}

#[test]
fn a_file_that_changes_no_checked_setting_is_harmless() {
    for file in [
        (
            "app/samconfig.toml",
            "# Visibility=30\nparameter_overrides = \"Visibility=\\\"360\\\" Name=celery\"",
        ),
        ("app/samconfig.toml", "parameter_overrides = \"ParameterKey=Visibility,ParameterValue=360\""),
        ("app/prod.json", r#"[{"ParameterKey": "Visibility", "ParameterValue": "360"}]"#),
        ("app/tests/prod.json", r#"{"Parameters": {"Visibility": "30"}}"#),
    ] {
        with_template(file).run(". --strict").assert_prints(0, &["No issues found"]);
    }
    let beside =
        [("a/template.yaml", TEMPLATE), ("b/template.yaml", TEMPLATE), ("b/samconfig.toml", SAM_CONFIG)];
    Repository::new(&beside).run(".").assert_prints(0, &["1 clean, 1 undecidable"]);
}

#[test]
fn the_findings_of_the_default_stay() {
    let template = TEMPLATE.replace("Default: 360", "Default: 20");
    Repository::new(&[("template.yaml", &template), ("samconfig.toml", SAM_CONFIG)])
        .run(".")
        .assert_prints(1, &["deploy_refused", "samconfig.toml:4"]);
}

#[test]
fn a_condition_on_an_overridden_parameter_is_asked_as_yes_or_no() {
    let template = staged("!If [IsProd, 30, 360]", "Conditions:\n  IsProd: !Equals [!Ref Stage, prod]\n");
    let repository = Repository::new(&[("template.yaml", &template), ("prod.json", r#"["Stage=prod"]"#)]);
    repository.assert_incomplete(&["prod.json:1", "--answer value:IsProd=yes"]);
    repository.run(". --answer value:IsProd=yes").assert_prints(1, &["deploy_refused"]);
    repository.run(". --strict --answer value:IsProd=no").assert_prints(0, &["No issues found"]);
}

#[test]
fn so_is_one_that_only_adds_an_item_to_a_list() {
    let types = "FunctionResponseTypes: [!If [IsProd, ReportBatchItemFailures, !Ref AWS::NoValue]]";
    let template = staged("360", "Conditions:\n  IsProd: !Equals [!Ref Stage, prod]\n")
        .replace("BatchSize: 1", &format!("BatchSize: 1, {types}"));
    Repository::new(&[("template.yaml", &template), ("prod.json", r#"["Stage=prod"]"#)])
        .assert_incomplete(&["--answer value:IsProd=yes"]);
}

#[test]
fn a_yes_or_no_parameter_takes_its_answer() {
    let template = staged("!If [IsFast, 30, 360]", "Conditions:\n  IsFast: !Equals [!Ref Stage, 'true']\n")
        .replace("Default: dev", "Default: 'false'");
    let repository = Repository::new(&[("template.yaml", &template), ("prod.json", r#"["Stage=true"]"#)]);
    repository.assert_incomplete(&["--answer value:Stage=yes"]);
    repository.run(". --answer value:Stage=yes").assert_prints(1, &["deploy_refused"]);
    repository.run(". --strict --answer value:Stage=no").assert_prints(0, &["No issues found"]);
}

#[test]
fn another_row_of_a_mapping_counts_if_it_differs() {
    for (keys, mapping) in [
        ("!Ref Stage, Seconds", "{ dev: { Seconds: 360, Name: a }, prod: { Seconds: 30, Name: b } }"),
        ("Seconds, !Ref Stage", "{ Seconds: { dev: 360, prod: 30 } }"),
        ("!Ref Stage, Seconds, DefaultValue: 360", "{ prod: { Seconds: 30 } }"),
        ("!Ref Stage, Seconds, DefaultValue: 30", "{ dev: { Seconds: 360 } }"),
    ] {
        let template =
            staged(&format!("!FindInMap [Sizes, {keys}]"), &format!("Mappings:\n  Sizes: {mapping}\n"))
                .replace("DefaultValue: 360]", "{ DefaultValue: 360 }]")
                .replace("DefaultValue: 30]", "{ DefaultValue: 30 }]");
        let repository = Repository::new(&[("template.yaml", &template), ("prod.json", r#"["Stage=prod"]"#)]);
        repository.assert_incomplete(&["template.yaml:", "--answer value:Sizes.Seconds=NUMBER"]);
        repository.run(". --answer value:Sizes.Seconds=30").assert_prints(1, &["deploy_refused"]);
        repository.run(". --strict --answer value:Sizes.Seconds=400").assert_prints(0, &["No issues found"]);
        repository.write("template.yaml", template.replace(": 30", ": '360'"));
        repository.run(". --strict").assert_prints(0, &["No issues found"]);
    }
    let fixed_row = "Mappings:\n  Sizes: { dev: { Seconds: 360 }, prod: { Seconds: 30 } }\n";
    Repository::new(&[("template.yaml", &staged("!FindInMap [Sizes, dev, Seconds]", fixed_row))])
        .run(". --strict")
        .assert_prints(0, &["No issues found"]);
}

#[test]
fn a_key_counts_if_a_service_sends_to_the_queue() {
    let template = staged("360\n      KmsMasterKeyId: !Ref Stage", "");
    let repository =
        Repository::new(&[("template.yaml", &template), ("prod.json", r#"["Stage=alias/aws/sqs"]"#)]);
    repository.run(". --strict").assert_prints(0, &["No issues found"]);
    let subscription = "  Events:\n    Type: AWS::SNS::Subscription\n    Properties: { Protocol: sqs, Endpoint: !GetAtt Orders.Arn }\n";
    repository.write("template.yaml", template + subscription);
    repository.assert_incomplete(&["prod.json:1 may give Stage another value", "queue attributes"]);
}

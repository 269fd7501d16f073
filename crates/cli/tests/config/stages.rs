//! A Serverless stage that gives a checked setting another value makes the check incomplete.

use super::{Repository, Run};

const SERVICE: &str = include_str!("../../../../tests/config/cases/serverless-stages/serverless.yml");

/// The service with another visibility timeout and more sections, and without its own parameters.
fn service(visibility: &str, sections: &str) -> String {
    let lines: Vec<_> =
        SERVICE.lines().filter(|it| !it.contains("params:") && !it.contains("visibility:")).collect();
    let text = lines.join("\n").replace("${param:dlqRetention}", "1209600");
    format!("{}\n{sections}\n", text.replace("${param:visibility}", visibility))
}

/// Runs the checker with the first answer about a value that it prints.
#[track_caller]
fn answer(repository: &Repository, value: &str) -> Run {
    let report = repository.run(". --json").json();
    let questions = report["queues"][0]["questions"].as_array().unwrap();
    let id = questions.iter().filter_map(|it| it["answer_id"].as_str()).find(|it| it.starts_with("value:"));
    let answer = format!("{}={value}", id.expect("a question about a value"));
    Run::with_arguments(&repository.path(""), &[".", "--strict", "--answer", &answer])
}

#[test]
fn a_stage_leaves_the_queue_undecidable_until_it_is_answered() {
    let repository = Repository::new(&[("serverless.yml", SERVICE)]);
    repository.assert_incomplete(&["serverless.yml:5", "--answer value:param:visibility=NUMBER"]);
    repository
        .run(". --strict --answer value:param:visibility=400 --answer value:param:dlqRetention=1209600")
        .assert_prints(0, &["No issues found"]);
    repository
        .run(". --answer value:param:visibility=30 --answer value:param:dlqRetention=3600")
        .assert_prints(1, &["deploy_refused", "letters_expire"]);
}

#[test]
fn every_way_to_select_by_stage_counts_if_the_values_differ() {
    let files = [
        ("config/dev.yml", "seconds: 360\nname: a"),
        ("config/prod.yml", "seconds: OTHER\nname: b"),
        ("stages.yml", "dev: { seconds: 360 }\nprod: { seconds: OTHER }"),
    ];
    for (visibility, sections) in [
        ("${param:s}", "stages: { default: { params: { s: 360 } }, prod: { params: { s: OTHER } } }"),
        ("${param:s}", "params: { dev: { s: 360 }, default: { s: OTHER } }"),
        ("${param:s}", "params: { default: { s: 360 } }\nstages: { prod: { params: { s: OTHER } } }"),
        ("${param:s}", "stages: { dev: { params: { s: 360 } } }\nparams: { prod: { s: OTHER } }"),
        ("${param:seconds}", "params: ${file(stages.yml)}"),
        ("${self:custom.s.${sls:stage}}", "custom: { s: { dev: 360, prod: OTHER } }"),
        ("${self:custom.s.${sls:stage}, 360}", "custom: { s: { prod: OTHER } }"),
        ("${self:custom.s.${sls:stage}, OTHER}", "custom: { s: { dev: 360 } }"),
        ("${self:custom.s_${env:STAGE, 'dev'}}", "custom: { s_dev: 360, s_prod: OTHER, port: 1 }"),
        (
            "${self:custom.${self:custom.stage}.s}",
            "custom: { stage: \"${opt:stage, 'dev'}\", dev: { s: 360 }, big: { n: { s: OTHER } }, prod: '${self:custom.big.n}' }",
        ),
        (
            "${self:custom.now.s}",
            "custom: { now: '${self:custom.${sls:stage}}', dev: { s: 360 }, prod: { s: OTHER } }",
        ),
        (
            "${self:custom.${sls:stage}.s}",
            "custom: { dev: { s: 360 }, prod: { s: OTHER }, a: '${self:custom.a, self:custom.a}' }",
        ),
        ("${file(config/${sls:stage}.yml):seconds}", ""),
        ("${self:custom.seconds}", "custom: ${file(./config/${self:provider.stage}.yml)}"),
        ("${self:custom.all.${sls:stage}.seconds}", "custom: { all: '${file(stages.yml)}' }"),
        ("!FindInMap [M, '${sls:stage}', S]", "  Mappings: { M: { dev: { S: 360 }, prod: { S: OTHER } } }"),
        (
            "!If [C, '${param:s}', 360]",
            "  Conditions: { C: !Equals [a, a] }\nparams: { dev: { s: 360 }, prod: { s: OTHER } }",
        ),
    ] {
        let with_other = |value: &str| {
            let repository = Repository::new(&[]);
            for (name, text) in files.into_iter().chain([("serverless.yml", &*service(visibility, sections))])
            {
                repository.write(name, text.replace("OTHER", value));
            }
            repository
        };
        println!("{visibility} with {sections}");
        with_other("360").run(". --strict").assert_prints(0, &["No issues found"]);
        let repository = with_other("30");
        repository.assert_incomplete(&["another value"]);
        answer(&repository, "30").assert_prints(1, &["deploy_refused"]);
        answer(&repository, "400").assert_prints(0, &["No issues found"]);
    }
}

#[test]
fn a_condition_on_the_stage_is_asked_as_yes_or_no() {
    let text = service("!If [IsProd, 30, 360]", "  Conditions: { IsProd: !Equals ['${sls:stage}', prod] }");
    let repository = Repository::new(&[("serverless.yml", &text)]);
    repository.assert_incomplete(&["--answer value:IsProd=yes"]);
    answer(&repository, "yes").assert_prints(1, &["deploy_refused"]);
    answer(&repository, "no").assert_prints(0, &["No issues found"]);
}

#[test]
fn a_consumer_that_only_another_stage_enables_is_not_overlooked() {
    let text = service("30", "params: { default: { on: false }, prod: { on: true } }")
        .replace("batchSize: 1", "batchSize: 1, enabled: '${param:on}'");
    let repository = Repository::new(&[("serverless.yml", &text)]);
    repository.assert_incomplete(&["--answer value:param:on=yes"]);
    answer(&repository, "yes").assert_prints(1, &["deploy_refused"]);
    answer(&repository, "no").assert_prints(0, &["No issues found"]);
}

#[test]
fn functions_that_differ_by_stage_need_that_stages_own_config() {
    let sound = service("360", "");
    let (head, rest) = sound.split_once("functions:\n").unwrap();
    let (functions, resources) = rest.split_once("resources:").unwrap();
    let text = format!("{head}functions: ${{file(functions.${{sls:stage}}.yml)}}\nresources:{resources}");
    let repository = Repository::new(&[("serverless.yml", &text), ("functions.dev.yml", functions)]);
    repository.run(". --strict").assert_prints(0, &["No issues found"]);
    repository.write("functions.prod.yml", functions.replace("60", "900"));
    repository.assert_incomplete(&["functions.prod.yml:1", "serverless print"]);
}

#[test]
fn a_stage_that_changes_only_names_and_other_settings_is_harmless() {
    let text = service(
        "360\n        QueueName: ${param:prefix}-orders-${sls:stage}",
        "params: { default: { prefix: a, memory: 128 }, prod: { prefix: b, memory: 512 } }",
    );
    let text = text.replace("timeout: 60", "timeout: 60\n    memorySize: ${param:memory}");
    Repository::new(&[("serverless.yml", &text)]).run(". --strict").assert_prints(0, &["No issues found"]);
}

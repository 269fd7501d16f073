//! A config that exceeds a limit on expansion or nesting is refused with status 2, and is never checked in part.

use super::{CLEAN, NO_DLQ, Repository};

fn repeated(count: usize, line: impl Fn(usize) -> String) -> String {
    (1..=count).map(line).collect()
}

/// Checks a project beside a sound one, which must not make the run pass.
#[track_caller]
fn assert_refused(repository: &Repository, phrases: &[&str]) {
    repository.write("sound/main.tf", CLEAN);
    let run = repository.run(".");
    run.assert_prints(2, phrases);
    assert!(run.stdout.is_empty(), "{}", run.text);
}

/// Three sound queues for each tenant, and then a queue without a DLQ.
fn tenants(count: usize) -> Repository {
    let root = format!(
        "module \"tenants\" {{\n  source = \"./tenant\"\n  for_each = toset([{}])\n}}\n\
         module \"legacy\" {{ source = \"./legacy\" }}\n",
        repeated(count, |it| format!("\"t{it}\","))
    );
    let tenant = repeated(3, |it| format!("module \"q{it}\" {{ source = \"../queue\" }}\n"));
    Repository::new(&[
        ("main.tf", &root),
        ("tenant/main.tf", &tenant),
        ("queue/main.tf", CLEAN),
        ("legacy/main.tf", NO_DLQ),
    ])
}

#[test]
fn too_many_terraform_instances_are_refused() {
    tenants(20).run(".").assert_prints(1, &["module.legacy", "Checked 61 queues"]);
    assert_refused(&tenants(2000), &["main.tf:1", "300,000 values", "expansion_limit"]);
}

#[test]
fn a_large_count_is_expanded_or_refused() {
    let project = |count: &str| {
        let arguments =
            format!("count = {count}\n  delay_seconds = count.index == 1024 ? 901 : 0\n  visibility");
        Repository::new(&[("main.tf", &CLEAN.replace("visibility", &arguments))])
    };
    project("1025").run(".").assert_prints(1, &["deploy_refused", "Checked 1025 queues"]);
    assert_refused(&project("1000000000000"), &["expansion_limit"]);
}

#[test]
fn an_example_or_a_module_without_queues_fails_no_run() {
    let many = |kind: &str| format!("resource \"{kind}\" \"a\" {{ count = 1000000 }}\n");
    let repository = Repository::new(&[
        ("sound/main.tf", CLEAN),
        ("examples/main.tf", &many("aws_sqs_queue")),
        ("network/main.tf", &(many("aws_route") + "module \"vpc\" { source = \"a/vpc/aws\" }")),
    ]);
    repository.run(".").assert_prints(0, &["examples/main.tf: Not checked"]);
}

#[test]
fn modules_may_be_nested_16_deep() {
    let project = |depth: usize| {
        let repository = Repository::new(&[(&format!("m{depth}/main.tf"), NO_DLQ)]);
        for level in 0..depth {
            let call = format!("module \"m\" {{ source = \"../m{}\" }}", level + 1);
            repository.write(&format!("m{level}/main.tf"), call);
        }
        repository
    };
    project(16).run(".").assert_prints(1, &["no_letters"]);
    assert_refused(&project(17), &["m0/main.tf", "limit of 16", "nesting_limit"]);
}

#[test]
fn a_job_may_have_16_base_classes() {
    let sidekiq = |depth: usize| {
        "class C0\n  include Sidekiq::Job\n  sidekiq_options retry: false\nend\n".to_owned()
            + &repeated(depth - 1, |it| format!("class C{it} < C{}\nend\n", it - 1))
            + &format!("class Mail < C{}\n  sidekiq_options queue: 'default'\nend\n", depth - 1)
    };
    let classes = |depth, first: &str| {
        format!("from celery import Celery, Task\napp = Celery('a', broker='redis://')\n{first}\n")
            + &repeated(depth, |it| format!("class Task{it}(Task{}): pass\n", it - 1))
    };
    let task = |depth: usize| {
        classes(depth - 1, "class Task0(Task):\n    acks_late = True")
            + &format!("@app.task(base=Task{})\ndef mail(): pass\n", depth - 1)
    };
    let settings = |depth: usize| {
        classes(depth, "class Task0:\n    task_acks_late = True")
            + &format!("app.config_from_object(Task{depth})\n")
    };
    let projects: [(&str, &dyn Fn(usize) -> String); 3] =
        [("a.rb", &sidekiq), ("a.py", &task), ("a.py", &settings)];
    for (name, text) in projects {
        let within = Repository::new(&[(name, &text(16))]).run(".");
        assert_ne!(within.status, 2, "{}", within.text);
        assert_refused(&Repository::new(&[(name, &text(17))]), &[name, "nesting_limit"]);
    }
}

#[test]
fn a_template_that_expands_too_far_is_refused() {
    let conditions =
        repeated(20, |it| format!("  C{it}: !And [{{Condition: C{0}}}, {{Condition: C{0}}}]\n", it - 1));
    let template = format!(
        "Conditions:\n  C0: !Equals [a, a]\n{conditions}Resources:\n  Q:\n    Type: AWS::SQS::Queue\n    \
         Properties:\n      DelaySeconds: !If [C20, 0, 0]\n"
    );
    assert_refused(&Repository::new(&[("template.yaml", &template)]), &["200,000", "expansion_limit"]);
}

#[test]
fn serverless_resources_behind_too_many_variables_are_refused() {
    let service = |custom: String, last: usize| {
        let text = format!(
            "service: a\nprovider:\n  name: aws\ncustom:\n  v0:\n    Resources:\n      Q:\n        \
             Type: AWS::SQS::Queue\n{custom}resources:\n  - ${{self:custom.v{last}}}\n"
        );
        Repository::new(&[("serverless.yml", &text)])
    };
    let chain =
        |length| service(repeated(length, |it| format!("  v{it}: ${{self:custom.v{}}}\n", it - 1)), length);
    chain(3).run(".").assert_prints(1, &["no_letters"]);
    assert_refused(&chain(70), &["limit of 64", "reference_limit"]);
    let doubled = repeated(20, |it| {
        format!("  v{it}:\n    - ${{self:custom.v{0}}}\n    - ${{self:custom.v{0}}}\n", it - 1)
    });
    assert_refused(&service(doubled, 20), &["_limit"]);
}

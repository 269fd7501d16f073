//! Celery, BullMQ and Sidekiq: only what the library reads counts, and correcting a finding gives status 0.

use super::{Repository, Run, checkout};

fn case(line: &str) -> Run {
    Run::new(&checkout("tests/config/cases"), line)
}

fn case_file(name: &str) -> String {
    std::fs::read_to_string(checkout("tests/config/cases").join(name)).unwrap()
}

/// The distinct values of a setting in all queues, or `null` where it is unknown.
#[track_caller]
fn values(run: &Run, setting: &str) -> String {
    let report = run.json();
    let settings =
        report["queues"].as_array().unwrap().iter().flat_map(|it| it["settings"].as_array().unwrap());
    let mut values: Vec<_> =
        settings.filter(|it| it["id"] == setting).map(|it| it["value"].to_string()).collect();
    values.dedup();
    values.join(" ")
}

#[test]
fn only_what_celery_loads_is_a_setting() {
    const DJANGO: &str = "app.config_from_object('django.conf:settings', namespace='CELERY')";
    case("celery-unloaded-variable").assert_prints(1, &["[wait_outlives_lease]"]);
    // `GOOD` sets a time limit of 60 seconds, and `STRAY` one of 7200.
    for (app, name, module, expected) in [
        ("app.config_from_object('config')\nSTRAY", "config.py", "GOOD", "60000"),
        ("import config\napp.config_from_object(config)\nclass Old:\n  STRAY", "config.py", "GOOD", "60000"),
        ("app.config_from_object('config')\nold = dict(STRAY)", "config.py", "GOOD", "60000"),
        (
            "app.config_from_object('config')",
            "config.py",
            "GOOD\nclass Old:\n  STRAY\nold = dict(STRAY)",
            "60000",
        ),
        (
            "app.config_from_object('config:A')",
            "config.py",
            "class A:\n  GOOD\nclass B:\n  STRAY\nSTRAY",
            "60000",
        ),
        (
            "from config import B\napp.config_from_object(B())",
            "config.py",
            "class A:\n  GOOD\nclass B(A): ...\nSTRAY",
            "60000",
        ),
        ("class A:\n  GOOD\nclass B:\n  STRAY\napp.config_from_object(A)\nSTRAY", "a.py", "", "60000"),
        ("class A:\n  STRAY\nA.GOOD\napp.config_from_object(A)", "a.py", "", "60000"),
        ("a = dict(GOOD)\nb = dict(STRAY)\napp.config_from_object(a)\nSTRAY", "a.py", "", "60000"),
        (
            "app.config_from_object(dict(STRAY))\napp.config_from_object('config')",
            "config.py",
            "GOOD",
            "60000",
        ),
        ("GOOD\nclass Old:\n  STRAY\napp.config_from_object(__name__)", "a.py", "", "60000"),
        ("GOOD\napp.config_from_object(sys.modules[__name__])", "a.py", "", "60000"),
        ("GOOD\napp.config_from_object(__name__)\napp.add_defaults(dict(STRAY))", "a.py", "", "60000"),
        ("app.config_from_object('config')", "config.py", "globals().update(dict(GOOD))", "60000"),
        ("app.config_from_object(dict(GOOD))", "celeryconfig.py", "STRAY", "60000"),
        ("app.conf.GOOD", "tasks.py", "STRAY\n@shared_task\ndef work(): ...", "60000"),
        (
            DJANGO,
            "settings.py",
            "CELERY_TASK_TIME_LIMIT = 60\nold = dict(CELERY_TASK_TIME_LIMIT=7200)",
            "60000",
        ),
        (DJANGO, "settings.py", "class Live(Configuration):\n  CELERY_TASK_TIME_LIMIT = 60", "60000"),
        (DJANGO, "settings.py", "CELERY_TASK_ACKS_LATE = True\nSTRAY", "null"),
        ("class A:\n  STRAY\napp.config_from_object(choose())", "a.py", "", "null"),
        (
            "class A:\n  GOOD\nweb.config.from_object(A)\napp.config_from_object(web.config)",
            "a.py",
            "",
            "60000",
        ),
        ("app.config_from_object('config:A')", "config.py", "A = dict(GOOD)\nSTRAY", "60000"),
        ("app.config_from_object('absent')\nSTRAY", "a.py", "", "null"),
        ("app.config_from_object(load())\nSTRAY", "a.py", "", "null"),
    ] {
        let code = |text: &str| {
            text.replace("GOOD", "task_time_limit=60").replace("STRAY", "task_time_limit=7200") + "\n"
        };
        let app =
            format!("from celery import Celery\napp = Celery('shop', broker='redis://')\n{}", code(app));
        let run = Repository::new(&[("app.py", &app), (name, &code(module))]).run(". --json");
        assert_eq!(values(&run, "timeout"), expected, "{app}{name}: {module}");
    }
}

#[test]
fn an_active_job_app_whose_queues_are_served_passes() {
    case("active-job-exit-2 --strict").assert_prints(0, &["No issues found"]);
    let [application, job] = ["config/application.rb", "app/jobs/report_job.rb"]
        .map(|it| case_file(&format!("active-job-exit-2/{it}")));
    let run = |job: &str, flags: &str, line: &str| {
        let procfile = format!("worker: bundle exec sidekiq {flags}\n");
        Repository::new(&[
            ("config/application.rb", &application),
            ("app/jobs/a.rb", job),
            ("Procfile", &procfile),
        ])
        .run(line)
    };
    run(&job, "-q default", ".").assert_prints(1, &["[unserved_queue]"]);
    run(&job.replace("queue_as :reports", ""), "-q default", ".").assert_prints(0, &[]);
    run(&job.replace(":reports", "queue_for_region"), "-q default", ". --answer queue_served=yes")
        .assert_prints(0, &[]);
}

#[test]
fn a_sidekiq_worker_that_terraform_or_cloudformation_starts_serves_its_queues() {
    let terraform = |queue: &str| {
        let container = format!(r#"[{{ command = ["bundle", "exec", "sidekiq", "-q", {queue}] }}]"#);
        format!(
            "resource \"aws_ecs_task_definition\" \"worker\" {{\n  container_definitions = jsonencode({container})\n}}\n"
        )
    };
    let cloudformation = |queue: &str| {
        let task = "Resources:\n  Worker:\n    Type: AWS::ECS::TaskDefinition\n    Properties:\n      ContainerDefinitions:";
        format!("{task}\n        - Command: [bundle, exec, sidekiq, -q, {queue}]\n")
    };
    for (name, deployment, status) in [
        ("infra/main.tf", terraform("\"billing\""), 0),
        ("infra/main.tf", terraform("var.queue"), 0),
        ("infra/main.tf", terraform("\"mail\""), 1),
        ("infra/main.tf", "// sidekiq -q billing\n".to_owned(), 1),
        ("infra/main.tf", format!("/*\n{}*/\n", terraform("\"billing\"")), 1),
        ("infra/main.tf", format!("/* The worker. */\n{}", terraform("\"billing\"")), 0),
        ("infra/stack.yaml", cloudformation("billing"), 0),
        ("infra/stack.yaml", cloudformation("!Ref Queue"), 0),
        ("infra/stack.yaml", cloudformation("mail"), 1),
    ] {
        let job = "class InvoiceJob\n  include Sidekiq::Job\n  sidekiq_options queue: 'billing'\nend\n";
        let files =
            [("app/jobs/a.rb", job), ("config/sidekiq.yml", ":queues: [default]\n"), (name, &deployment)];
        let run = Repository::new(&files).run(".");
        run.assert_prints(status, if status == 1 { &["warning[unserved_queue]"] } else { &[] });
    }
}

#[test]
fn an_add_that_cannot_be_linked_is_checked_but_is_no_queue() {
    case("bullmq-unlinked-add").assert_prints(1, &["warning[ignored_setting]", "Write attempts."]);
    let [module, service] =
        ["module", "service"].map(|it| case_file(&format!("bullmq-unlinked-add/src/mail.{it}.ts")));
    let run = |options: &str, line: &str| {
        let service = service.replace("{ attemps: 3 }", options);
        let other =
            "import { Queue } from 'bullmq';\nnew Queue('sms', { defaultJobOptions: { attempts: 2 } });\n";
        Repository::new(&[("module.ts", &module), ("service.ts", &service), ("sms.ts", other)]).run(line)
    };
    for options in ["{ attempts: 3 }", "{ attempts: 3, removeOnFail: 9 }", "options", "{ ...options }"] {
        let json = run(options, ". --json");
        assert_eq!(values(&json, "tries"), "null 2", "{options}");
        assert!(
            json.json()["queues"].as_array().unwrap().len() == 2
                && !json.text.contains("\"rule\": \"one_try")
        );
        run(options, ". --strict").assert_prints(1, &["incomplete"]);
    }
    run("{ attempts: 3 }", ". --strict --answer value:mailQueue.attempts=3")
        .assert_prints(0, &["No issues found"]);
    run("{ delay: 3 }", ". --strict").assert_prints(0, &["note[one_try]"]);
    run("{ attempts: 3, removeOnFial: 9 }", ".").assert_prints(1, &["Write removeOnFail."]);
    let deleting = run("{ attempts: 3, removeOnFail: true }", ". --json");
    deleting.assert_prints(1, &["no_letters"]);
    assert_eq!(deleting.json()["queues"].as_array().unwrap().len(), 2);

    for (code, status) in [
        ("this.queue.add('a', {}, { attemps: 3 });", 1),
        ("getQueue().addBulk([{ name: 'a', opts: { attemps: 3 } }]);", 1),
        ("import 'bullmq';\nhistory.add(user, 1, { attempt: 3 }); cart.add(a, b, c);", 0),
    ] {
        let repository = Repository::new(&[("module.ts", &module), ("send.ts", code)]);
        repository.run(". --strict").assert_prints(status, &[]);
        repository.run(".").assert_prints(0, &[if status == 1 { "incomplete" } else { "No issues found" }]);
    }
}

#[test]
fn unlinked_adds_that_delete_failures_keep_their_name_and_their_severity() {
    let module = case_file("bullmq-unlinked-add/src/mail.module.ts");
    for (variable, name) in [("mailQueue", "mail"), ("queue", "mail"), ("deployQueue", "deployQueue")] {
        let code = format!("{variable}.add('a', {{}}, {{ attempts: 2, removeOnFail: true }});\n");
        let run =
            |times| Repository::new(&[("module.ts", &module), ("send.ts", &code.repeat(times))]).run(".");
        run(1).assert_prints(1, &["warning[no_letters]", &format!("^ {name}\n")]);
        run(3).assert_prints(0, &[&format!("note[no_letters] {name}:")]);
    }
}

#[test]
fn a_misspelled_sidekiq_option_is_reported_wherever_it_is_set() {
    let run = |options: &str, other: (&str, &str)| {
        let job = format!("class A\n  include Sidekiq::Job\n  sidekiq_options {options}\nend\n");
        Repository::new(&[("a.rb", &job), other]).run(".")
    };
    for options in
        ["retires: 3", "max_retires: 3", "max_retry: 3", "'retrys' => 3", "daed: false", "qeue: 'low'"]
    {
        run(options, ("b.rb", "")).assert_prints(1, &["warning[ignored_setting]"]);
    }
    for other in [
        ("b.rb", "Sidekiq.default_job_options = { 'retires' => 3 }\n"),
        ("b.rb", "A.set(retires: 3).perform_async\n"),
        ("sidekiq.yml", ":queues: [default]\n:max_retires: 3\n"),
    ] {
        run("backtrace: true", other).assert_prints(1, &["warning[ignored_setting]"]);
    }
    for options in
        ["max_entries: 3, entries: 2, read: true, head: false, unique: true", "retry: 3, retries: 3"]
    {
        run(options, ("b.rb", "Cache.set(retries: 3)\nA.set(wait: 3).perform_async\n")).assert_prints(0, &[]);
    }
}

const MAIL_QUEUE: &str = "import { Queue } from 'bullmq';
export const mailQueue = new Queue('mail', { defaultJobOptions: { attempts: 5 } });
";

#[test]
fn an_add_that_is_not_known_to_be_a_queues_has_no_settings_to_misspell() {
    let run = case("bullmq-other-add");
    assert!(run.status == 0 && !run.text.contains("ignored_setting"), "{}", run.text);
    let service = "import { Queue } from 'bullmq';
export class QueueService {
  constructor() { this.queue = new Queue('sms', { defaultJobOptions: { attempts: 5 } }); }
  add(group, name, data) { return this.queue.add(name, data); }
}
export function createQueue(name) {
  const inner = new Queue(name, { defaultJobOptions: { attempts: 5 } });
  return { add: (group, job, data) => inner.add(job, data) };
}
";
    for code in [
        "import 'bullmq';\nmetrics.add('retried', 1, { attempt: 2, backof: 1 });",
        "import PQueue from 'p-queue';\nconst queue = new PQueue();\nqueue.add('a', run, { attempt: 2 });",
        "import { mailQueue } from '@shop/outbox';\nmailQueue.add('a', 'b', { attempt: 2 });",
        "import { QueueService } from './service';\nconst jobs = new QueueService();\njobs.add('a', 'b', { attempt: 2 });",
        "import { createQueue } from './service';\nconst jobs = createQueue('a');\njobs.add('a', 'b', { attempt: 2 });",
        "import { Queue } from './own';\nexport const f = (queue: Queue) => queue.add('a', 'b', { attempt: 2 });",
        "import { Queue } from 'bullmq';\nconst jobs = new Queue('a');\nexport const f = (jobs) => jobs.add('a', 'b', { attempt: 2 });",
        "import { Queue } from 'bullmq';\nconst jobs = new Queue('a');\n\
         function f() { const jobs = openLog(); jobs.add('a', 'b', { attempt: 2 }); }",
        "export const f = (queue: QueueService) => queue.add('a', 'b', { attempt: 2 });",
    ] {
        let run =
            Repository::new(&[("queue.ts", MAIL_QUEUE), ("service.ts", service), ("send.ts", code)]).run(".");
        assert!(run.status == 0 && !run.text.contains("ignored_setting"), "{code}\n{}", run.text);
    }
}

#[test]
fn a_misspelled_option_of_a_known_queue_fails() {
    for code in [
        "import { mailQueue } from './queue';\nmailQueue.add('a', {}, { attempt: 2 });",
        "import 'bullmq';\nimport { mailQueue as q } from './queue';\nq.add('a', {}, { attempt: 2 });",
        "import { Queue } from 'bullmq';\nexport const f = (jobs: Queue<Mail>) => jobs.add('a', {}, { attempt: 2 });",
        "import { Queue } from 'bullmq';\nconst createQueue = (name) => new Queue(name);\n\
         const jobs = createQueue('sms');\njobs.add('a', {}, { attempt: 2 });",
        "import { Queue } from 'bullmq';\nclass A {\n  start() { this.jobs = new Queue('sms'); }\n  \
         send() { this.jobs.add('a', {}, { attempt: 2 }); }\n}",
        "import type { Queue } from 'bullmq';\nconst jobs: Queue = open();\njobs.add('a', {}, { attempt: 2 });",
        "const { Queue } = require('bullmq');\nlet jobs;\nfunction start() { jobs = new Queue('sms'); }\n\
         function send() { jobs.add('a', {}, { attempt: 2 }); }",
        "import Queue from 'bull';\nconst jobs = new Queue('sms', { defaultJobOptions: {} });\njobs.add({}, { attempt: 2 });",
        "import { InjectQueue } from '@nestjs/bullmq';\nclass A {\n  constructor(@InjectQueue('mail') private jobs) {}\n  \
         send() { this.jobs.add('a', {}, { attempt: 2 }); }\n}",
    ] {
        let run = Repository::new(&[("queue.ts", MAIL_QUEUE), ("send.ts", code)]).run(".");
        assert!(run.status == 1 && run.text.contains("Write attempts."), "{code}\n{}", run.text);
    }
}

#[test]
fn the_options_of_a_namesake_are_not_taken_for_bullmqs() {
    for code in [
        "import { Job } from 'bullmq';\nimport { Queue } from '@shop/jobs';\nnew Queue('a', { attempts: 3 });",
        "import { Job } from 'bullmq';\nimport { Worker } from '@shop/jobs';\nnew Worker('mail', run, { attempts: 3 });",
        "import { Queue } from 'bullmq';\nclass QueueService {\n  constructor() { this.inner = new Queue('sms'); }\n  \
         add(group, name, data) { return this.inner.add(name, data); }\n}\n\
         const jobs = new QueueService();\njobs.add('a', 'b', { backoff: 5 });",
    ] {
        let run = Repository::new(&[("queue.ts", MAIL_QUEUE), ("other.ts", code)]).run(".");
        assert!(run.status == 0 && !run.text.contains("ignored_setting"), "{code}\n{}", run.text);
    }
}

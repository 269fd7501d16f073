//! A setting is known only if it certainly applies. Otherwise the queue is undecidable, and an answer settles it.

use super::{check, expect};
use config::{Input, Options, QueueStatus, analyze};

macro_rules! case {
    ($case:literal, $($name:literal),+) => {
        [$(($name, include_str!(concat!("../../../../../tests/config/certainty/", $case, "/", $name)))),+]
    };
}

const APP: &str = "import os\nfrom celery import Celery\napp = Celery('shop', broker='redis://')\n\
    app.conf.update(task_acks_late=True, task_reject_on_worker_lost=True, task_time_limit=7200)\n";

fn caveats(files: &[(&str, &str)]) -> Vec<String> {
    check(files).queues[0].caveats.iter().map(|it| format!("{} {}", it.id, it.subject)).collect()
}

#[test]
fn a_timeout_that_may_not_apply_is_undecidable_at_its_line_until_it_is_answered() {
    let cases: [(&[(&str, &str)], _); 9] = [
        (&case!("py-and", "tasks.py"), 6),
        (&case!("py-except-only", "tasks.py"), 9),
        (&case!("py-for-empty", "tasks.py"), 7),
        (&case!("py-func-if-call", "tasks.py"), 7),
        (&case!("py-func-uncalled-param", "tasks.py"), 7),
        (&case!("py-if-env", "tasks.py"), 7),
        (&case!("py-if-main", "tasks.py"), 7),
        (&case!("dj-except", "shop/celery.py", "shop/settings.py"), 9),
        (&case!("dj-if-debug", "shop/celery.py", "shop/settings.py"), 7),
    ];
    for (files, line) in cases {
        let queue = check(files).queues.remove(0);
        assert!(matches!(queue.status, QueueStatus::Undecidable { .. }), "{files:?}");
        let question = queue.questions.iter().find(|it| it.missing.is_some()).unwrap();
        assert_eq!(question.location.as_ref().unwrap().line, line, "{files:?}");
        for (seconds, status, is_too_short) in
            [(10_800, QueueStatus::Clean, false), (3600, QueueStatus::Findings, true)]
        {
            let mut options = Options::default();
            options.answers.insert(question.id.clone(), seconds);
            let inputs: Vec<_> = files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect();
            let queue = analyze(&inputs, &options).unwrap().queues.remove(0);
            let is_found = queue.diagnostics.iter().any(|it| it.rule.id == "run_outlives_lease");
            assert_eq!((queue.status, is_found), (status, is_too_short), "{files:?}");
        }
    }
}

#[test]
fn other_doubtful_settings_are_not_clean() {
    let cases: [&[(&str, &str)]; 6] = [
        &case!("py-second-app", "tasks.py"),
        &case!("py-if-false-alarm", "tasks.py"),
        &case!("py-cli-time-limit", "tasks.py", "Procfile"),
        &case!("celery-flask-init-app", "app.py", "config.py"),
        &case!("js-foreach", "queue.mjs"),
        &case!("js-mutate-after-new", "queue.mjs"),
    ];
    for files in cases {
        let queues = check(files).queues;
        assert!(queues.iter().any(|it| matches!(it.status, QueueStatus::Undecidable { .. })), "{files:?}");
    }
}

#[test]
fn what_holds_in_every_run_is_reported() {
    let found = "(worker_lost_acked) run_outlives_lease";
    expect(&case!("py-var-mutated", "tasks.py"), found);
    expect(
        &case!("dj-unloaded-test-settings", "shop/celery.py", "shop/settings.py", "shop/settings_ci.py"),
        found,
    );
    let set = |seconds| format!(" app.conf.broker_transport_options = {{'visibility_timeout': {seconds}}}\n");
    expect(&[("a.py", &format!("{APP}if os.getenv('A'):\n{}", set(600)))], "run_outlives_lease");
    expect(&[("a.py", &format!("{APP}if os.getenv('A'):\n{}else:\n{}", set(8000), set(9000)))], "");
}

#[test]
fn retry_delays_and_the_limits_of_one_call_count() {
    expect(&case!("celery-retry-delay", "tasks.py"), "(crash_loses) wait_outlives_lease");
    expect(
        &case!("celery-limit-per-call", "app.py"),
        "(run_outlives_lease) (worker_lost_acked) run_outlives_lease",
    );
    for (options, body, expected) in [
        ("", "self.retry()", "wait_outlives_lease"),
        ("", "self.retry(countdown=5)", ""),
        ("", "self.retry(countdown=2 ** self.request.retries)", "?countdown"),
        ("autoretry_for=(E,), retry_backoff=True", "pass", ""),
        ("autoretry_for=(E,), retry_backoff=True, max_retries=None", "pass", "wait_outlives_lease"),
        ("autoretry_for=(E,), retry_backoff=60", "pass", "wait_outlives_lease"),
        ("autoretry_for=(E,), retry_backoff=60, retry_backoff_max=90", "pass", ""),
    ] {
        let conf =
            "app.conf.update(task_time_limit=60, broker_transport_options={'visibility_timeout': 120})";
        expect(
            &[("a.py", &format!("{APP}{conf}\n@app.task({options})\ndef save(self): {body}\n"))],
            expected,
        );
    }
}

#[test]
fn a_result_names_its_fallbacks_and_that_routing_is_not_checked() {
    assert_eq!(caveats(&case!("celery-unserved", "app.py")), ["celery_routing "]);
    assert_eq!(caveats(&case!("py-env-compose", "tasks.py")), ["celery_routing ", "env_fallback VT"]);
    let limits =
        "export const limits = { port: process.env.PORT ?? 80, tries: Number(process.env.TRIES ?? 3) };";
    let queue = "import { Queue } from 'bullmq'; import { limits } from './limits';\n\
        const attempts = limits.tries + 1; new Queue('a', { defaultJobOptions: { attempts } });";
    assert_eq!(caveats(&[("queue.ts", queue), ("limits.ts", limits)]), ["env_fallback TRIES"]);
}

#[test]
fn queues_whose_names_one_function_computes_stay_separate() {
    let names: Vec<_> =
        check(&case!("bullmq-helper-name", "q.ts")).queues.into_iter().map(|it| it.name).collect();
    assert_eq!(names, [r#"name("cache")"#, r#"name("payments")"#]);
}

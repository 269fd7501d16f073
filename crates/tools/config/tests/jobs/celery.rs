//! Celery: the result depends on what the code means, not on how it is written.

use super::{check, expect};
use config::{QueueStatus, SettingId};
use std::collections::BTreeMap;
use std::process::Command;

macro_rules! project {
    ($case:literal, $($name:literal),+) => {
        [$(($name, include_str!(concat!("../../../../../tests/config/cases/", $case, "/", $name)))),+]
    };
}

const APP: &str = "from celery import Celery\napp = Celery('shop', broker='redis://')\n\
    app.conf.update(task_acks_late=True, task_reject_on_worker_lost=True, task_time_limit=60)\n";

fn setting(files: &[(&str, &str)], id: SettingId) -> Option<i64> {
    check(files).queues[0].settings.iter().find(|it| it.id == id)?.value
}

/// The number of cases in a property test: the `CELERY_CASES` environment variable, or `default` if it is unset.
#[expect(clippy::disallowed_methods, reason = "only the test reads the environment")]
fn cases(default: u64) -> u64 {
    std::env::var("CELERY_CASES").map_or(default, |it| it.parse().unwrap())
}

#[test]
fn imports_and_tuples_give_the_value_that_python_computes() {
    for files in [
        &project!("py-parent-import", "shop/limits.py", "shop/jobs/limits.py", "shop/jobs/app.py")[..],
        &project!("py-two-packages-module", "shared/limits.py", "worker/limits.py", "worker/app.py"),
        &project!("py-tuple", "app.py"),
    ] {
        assert_eq!(setting(files, SettingId::VisibilityTimeout), Some(43_200_000), "{files:?}");
    }
}

#[test]
fn a_function_that_may_not_run_overrides_nothing() {
    expect(&project!("py-uncalled", "app.py"), "?task_acks_late");
    let slow = "app.conf.task_time_limit = 7200\n";
    for (code, expected) in [
        ("def f():\n    app.conf.update(task_time_limit=60)\nSLOW", "?task_time_limit"),
        ("SLOWf = lambda: app.conf.update(task_time_limit=60)\n", "?task_time_limit"),
        ("SLOWclass A:\n    def f(self):\n        app.conf.task_time_limit = 60\n", "?task_time_limit"),
        ("SLOWdef f():\n    app.conf.task_time_limit = 60\nif TEST:\n    f()\n", "?task_time_limit"),
        ("def f():\n    app.conf.task_time_limit = 60\nSLOWf()\n", ""),
        ("def f():\n    app.conf.update(task_time_limit=60)\nf()\nSLOW", "run_outlives_lease"),
        ("SLOWasync def f():\n    app.conf.task_time_limit = 60\nf()\n", "?task_time_limit"),
        ("SLOWdef f():\n    app.conf.update(task_time_limit=60)\n    yield\nf()\n", "?task_time_limit"),
        (
            "async def f():\n    app.conf.update(task_time_limit=7200)\nlater = f()\napp.conf.task_time_limit = 60\n",
            "?task_time_limit",
        ),
        ("SLOWdef f():\n    task_time_limit = 60\n", "run_outlives_lease"),
        (
            "SLOWdef f():\n    app.conf.broker_transport_options = {'visibility_timeout': 9000}\n",
            "?broker_transport_options.visibility_timeout",
        ),
        (
            "SLOWapp.conf.broker_transport_options = {'visibility_timeout': 3600}\n\
            def f():\n    app.conf.broker_transport_options['visibility_timeout'] = 9000\n",
            "?visibility_timeout",
        ),
        (
            "def make():\n    app = Celery(broker='redis://')\n    app.conf.task_time_limit = 7200\n",
            "?task_acks_late",
        ),
    ] {
        expect(&[("app.py", &format!("{APP}{}", code.replace("SLOW", slow)))], expected);
    }
}

#[test]
fn a_setting_is_certain_only_for_the_app_that_gets_it() {
    let tune = |seconds| format!("def f(a):\n    a.conf.task_time_limit = {seconds}\n");
    for (code, expected) in [
        ("f(app)", ""),
        ("f(a=app)", ""),
        ("f(other.app)", "?task_time_limit"),
        ("f(other.create())", "?task_time_limit"),
        ("f(other.app)\nif TEST:\n    f(app)", "?task_time_limit"),
        ("other.app.conf.update(task_time_limit=60)", "?task_time_limit"),
    ] {
        let app = format!("import other\n{APP}app.conf.update(task_time_limit=7200)\n");
        expect(&[("app.py", &format!("{app}{}{code}\n", tune(60)))], expected);
    }
    for (code, expected) in
        [("f(other.app)", "run_outlives_lease"), ("f(other.app)\nf(app.app)", "?task_time_limit")]
    {
        let main = format!("import app, other\n{}{code}\n", tune(7200));
        expect(&[("app.py", APP), ("other.py", APP), ("main.py", &main)], expected);
    }
}

#[test]
fn a_wrapped_task_decorator_is_followed_or_undecidable() {
    expect(
        &project!("py-wrapper-decorator", "app.py"),
        "(run_outlives_lease) (worker_lost_acked) run_outlives_lease",
    );
    for (wrapper, expected) in [
        ("def job_task(**options):\n    return app.task(bind=True, **options)", "run_outlives_lease"),
        ("def job_task(time_limit):\n    return app.task(time_limit=time_limit // 10)", ""),
        ("job_task = app.task", "run_outlives_lease"),
        ("from functools import partial\njob_task = partial(app.task, bind=True)", "run_outlives_lease"),
        (
            "def job_task(**options):\n    def wrap(f):\n        return app.task(**options)(f)\n    return wrap",
            "?options.task_acks_late",
        ),
        ("from library import job_task", "?job_task.task_acks_late"),
    ] {
        let (app, task) = (format!("{APP}{wrapper}\n"), "@job_task(time_limit=7200)\ndef export(): ...\n");
        expect(&[("app.py", &format!("{app}{task}"))], expected);
        expect(&[("app.py", &app), ("tasks.py", &format!("from app import job_task\n{task}"))], expected);
    }
}

#[test]
fn settings_and_tasks_are_found_without_their_usual_syntax() {
    for (code, expected) in [
        ("export = app.task(time_limit=7200)(run)", "run_outlives_lease"),
        ("def slow(run):\n    return app.task(run, time_limit=7200)", "run_outlives_lease"),
        ("conf = app.conf\nconf['task_time_limit'] = 7200", "run_outlives_lease"),
        ("setattr(app.conf, 'task_time_limit', 7200)", "run_outlives_lease"),
        ("export.signature(time_limit=7200)", "run_outlives_lease"),
        ("export.subtask((1,), countdown=7200)", "wait_outlives_lease"),
        ("signature('export', options={'time_limit': 7200})", "run_outlives_lease"),
        ("export.apply_async(**k)", "?countdown ?k.time_limit"),
        ("k = {'countdown': 5}\nk.update(more)\nexport.s().set(**k)", "?countdown ?more.time_limit"),
        ("k = {'queue': 'a'}\nexport.apply_async(**k)", ""),
        ("cache.set('a', 1, **k)\n@retry(**k)\ndef load(): ...", ""),
        ("for name in names:\n    app.conf[name] = 1", "?app.conf.task_acks_late"),
    ] {
        expect(&[("app.py", &format!("{APP}{code}\n"))], expected);
    }
}

/// File templates. `·` is optional space, `~` an optional line break in brackets, `¶` a slot for unrelated statements, and
/// `«name»` an imported name that may get an alias.
const PROJECT: [(&str, &str); 4] = [
    ("shop/limits.py", "¶HOUR·=·60·*·60\n¶"),
    (
        "shop/app.py",
        "¶from celery import «Celery»\n¶app·=·«Celery»·(~'shop'~)\n¶app·.·config_from_object(~'shop.config'~)\n¶",
    ),
    (
        "shop/config.py",
        "¶from .limits import (~«HOUR»~)\n¶broker_url·=·'redis://'\n¶task_acks_late·=·True\n¶\
        CELERY_TASK_TIME_LIMIT·=·60\n¶broker_transport_options·=·{~'visibility_timeout'~:~2~*~«HOUR»~}\n¶",
    ),
    (
        "shop/tasks.py",
        "¶from celery import «shared_task», «Task»\nfrom datetime import «timedelta»\n¶\
        class Slow·(~«Task»~)·:\n    time_limit·=·9000\n¶\
        @·«shared_task»·(~base~=~Slow~)\ndef export·(): ...\n¶@·«shared_task»\ndef mail·(): ...\n¶\
        mail.apply_async·(~eta~=~now()~+~«timedelta»(~days~=~1~)~)\n¶",
    ),
];

const UNRELATED: [&str; 10] = [
    "",
    "# app.conf.task_acks_late = False; CELERY_TASK_TIME_LIMIT '''\n",
    "# from .other import HOUR\n",
    "'''\n@shared_task\ndef ghost(): ...\napp = Celery('other')\nfrom other import *\n'''\n",
    "pattern = r'\\'#(\"' \"task_time_limit = 1\"\n",
    "label = f\"{names[\"a\"]!r:>{width}} {{ # '\"\n",
    "def helper(HOUR, task_acks_late=False):\n    broker_url = 'amqp://'\n    return HOUR\n",
    "class Report(Base):\n    HOUR = 1\n",
    "squares = [HOUR for HOUR in range(3)]\n",
    "if verbose:\n    print('class Slow(Task):', \\\n  1)\n",
];

/// Renders a template of [`PROJECT`]. `pick(n)` chooses one of `n` alternatives, of which 0 is the plainest.
fn render(template: &str, pick: &mut impl FnMut(usize) -> usize) -> String {
    let mut text = template.to_owned();
    for name in ["Celery", "HOUR", "shared_task", "Task", "timedelta"] {
        let (marker, alias) = (format!("«{name}»"), format!("x{}", name.len() + usize::from(name == "Task")));
        if pick(2) == 1 {
            text = text.replacen(&marker, &format!("{name} as {alias}"), 1).replace(&marker, &alias);
        }
        text = text.replace(&marker, name);
    }
    let mut written = String::new();
    for character in text.chars() {
        match character {
            '·' => written.push_str(["", " ", " \\\n  "][pick(3)]),
            '~' => written.push_str(["", " ", "\n", "  # ) '\n    "][pick(4)]),
            '¶' => written.push_str(UNRELATED[pick(UNRELATED.len())]),
            '\'' => written.push('"'),
            _ => written.push(character),
        }
    }
    written
}

#[test]
fn comments_strings_unrelated_code_aliases_and_layout_change_no_result() {
    let result = |mut pick: &mut dyn FnMut(usize) -> usize| {
        let texts = PROJECT.map(|(name, template)| (name, render(template, &mut pick)));
        let analysis = check(&texts.each_ref().map(|(name, text)| (*name, text.as_str())));
        let queues = analysis.queues.into_iter().map(|queue| {
            let rules: Vec<_> = queue.diagnostics.iter().map(|it| (it.rule.id, it.severity)).collect();
            let values: Vec<_> = queue.settings.iter().map(|it| (it.id, it.value)).collect();
            format!("{} {:?} {:?} {rules:?} {values:?}\n", queue.name, queue.consumer, queue.status)
        });
        (queues.collect::<String>(), texts)
    };
    let (expected, _) = result(&mut |_| 0);
    for part in ["ignored_setting", "run_outlives_lease", "wait_outlives_lease", "export", "mail", "9000000"]
    {
        assert!(expected.contains(part), "{part}: {expected}");
    }
    for seed in 0..cases(20) {
        let mut state = seed;
        let (actual, texts) = result(&mut |count| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            usize::try_from(state >> 40).unwrap() % count
        });
        assert_eq!(actual, expected, "seed {seed}: {texts:#?}");
    }
}

#[test]
fn generated_constants_agree_with_python_or_are_undecidable() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/jobs/celery_constants.py");
    let output = Command::new(super::PYTHON_COMMAND).args([script, &cases(80).to_string()]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let projects: Vec<(BTreeMap<String, String>, i64)> = serde_json::from_slice(&output.stdout).unwrap();
    let (mut known, mut wrong) = (0, Vec::new());
    for (files, seconds) in &projects {
        let mut files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
        let late = ("shop/jobs/late.py", "from .app import app\napp.conf.task_acks_late = True\n");
        files.push(late);
        let queue = check(&files).queues.remove(0);
        match queue.settings.iter().find(|it| it.id == SettingId::HandlerTimeout).and_then(|it| it.value) {
            Some(limit) if limit == seconds * 1000 => known += 1,
            None if matches!(queue.status, QueueStatus::Undecidable { .. }) => {}
            limit => wrong.push(format!("{limit:?} ms instead of {seconds} s: {files:?}")),
        }
    }
    println!("{known} of {} are known", projects.len());
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong[..wrong.len().min(8)].join("\n"));
    assert!(known * 3 >= projects.len() * 2, "only {known} of {} are known", projects.len());
}

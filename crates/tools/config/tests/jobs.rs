//! Celery, BullMQ and Sidekiq: what is read across files, what stays unknown, and what is above note level.

mod sidekiq;

mod celery;

pub(crate) mod bullmq;
mod node;

mod certainty;
mod programs;

use config::{Analysis, Input, Options, QueueStatus, Severity, analyze, apply_fixes};

const PYTHON_COMMAND: &str = if cfg!(windows) { "python" } else { "python3" };

macro_rules! case {
    ($name:literal) => {
        ($name, include_str!(concat!("../../../../tests/config/findings/", $name)))
    };
}

fn check(files: &[(&str, &str)]) -> Analysis {
    let inputs: Vec<_> = files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect();
    analyze(&inputs, &Options::default()).unwrap()
}

/// Asserts that the sorted, distinct findings equal `expected`. Notes are in parentheses, and `?` precedes a missing value.
#[track_caller]
fn expect(files: &[(&str, &str)], expected: &str) {
    let mut found = std::collections::BTreeSet::new();
    for queue in check(files).queues {
        found.extend(queue.diagnostics.iter().map(|it| match it.severity {
            Severity::Note => format!("({})", it.rule.id),
            _ => it.rule.id.to_owned(),
        }));
        if let QueueStatus::Undecidable { missing } = queue.status {
            found.extend(missing.iter().map(|it| format!("?{it}")));
        }
    }
    assert_eq!(Vec::from_iter(found).join(" "), expected, "{files:#?}");
}

const DJANGO: &str =
    "app = Celery('a')\napp.config_from_object('django.conf:settings', namespace='CELERY')\n";
const RELIABLE: &str = case!("07-celery-project/settings.py").1;

#[test]
fn celery_tasks_inherit_from_the_app_only() {
    let tasks = case!("07-celery-project/tasks.py");
    expect(&[tasks, case!("07-celery-project/settings.py")], "");
    expect(&[tasks], "?app.conf.task_acks_late");
    expect(&[("celery.py", DJANGO)], "?settings.task_acks_late");
    let analysis = check(&[case!("18-celery-task-leak.py")]);
    let found: Vec<_> =
        analysis.diagnostics().map(|(queue, it)| (queue.consumer.as_deref(), it.rule.id)).collect();
    assert_eq!(found, [(Some("charge_card"), "crash_loses")]);
}

#[test]
fn celery_reads_only_the_names_of_its_namespace() {
    let (plain, custom) = (DJANGO.replace(", namespace='CELERY'", ""), DJANGO.replace("CELERY", "JOBS"));
    expect(&[("celery.py", &plain), ("settings.py", RELIABLE)], "(crash_loses) ignored_setting");
    expect(&[("celery.py", &custom), ("settings.py", &RELIABLE.replace("CELERY", "JOBS"))], "");
    let misplaced = format!("{RELIABLE}CELERY_VISIBILITY_TIMEOUT = 9000\n");
    expect(&[("celery.py", DJANGO), ("settings.py", &misplaced)], "ignored_setting");
    let used = format!(
        "{misplaced}CELERY_BROKER_TRANSPORT_OPTIONS = {{'visibility_timeout': CELERY_VISIBILITY_TIMEOUT}}\n"
    );
    expect(&[("celery.py", DJANGO), ("settings.py", &used)], "");
}

#[test]
fn celery_apps_and_environments_are_separate() {
    let slow = "@shared_task(time_limit=7200)\ndef work(): pass\n";
    let longer = "from .base import *\nCELERY_BROKER_TRANSPORT_OPTIONS = {}\nCELERY_BROKER_TRANSPORT_OPTIONS['visibility_timeout'] = 9000\n";
    let files = [
        ("a/site/celery.py", DJANGO),
        ("a/site/settings/base.py", RELIABLE),
        ("a/site/settings/prod.py", longer),
        ("b/site/celery.py", DJANGO),
        ("b/site/settings.py", RELIABLE),
    ];
    for (path, expected) in [("a/shop/tasks.py", ""), ("b/shop/tasks.py", "run_outlives_lease")] {
        expect(&[&files[..], &[(path, slow)]].concat(), expected);
    }
}

#[test]
fn celery_durations_are_compared_with_the_visibility_timeout() {
    for (code, expected) in [
        ("work.apply_async(countdown=600)", ""),
        ("from .constants import HOUR\nwork.apply_async(countdown=2 * HOUR)", "wait_outlives_lease"),
        ("work.apply_async(eta=now() + timedelta(days=1))", "wait_outlives_lease"),
        ("def a():\n    wait = 9000\ndef b(wait):\n    work.apply_async(countdown=wait)", "?countdown"),
        ("SLOW = {'time_limit': 9000}\n@shared_task(**SLOW)\ndef work(): pass", "run_outlives_lease"),
        ("@shared_task(base=Other)\ndef work(): pass", "?Other.task_acks_late"),
    ] {
        expect(&[("settings.py", RELIABLE), ("constants.py", "HOUR = 3600"), ("tasks.py", code)], expected);
    }
}

#[test]
fn a_celery_fix_edits_the_settings_file_once() {
    let tasks = Input::new("tasks.py", b"@shared_task(time_limit=5000)\ndef work(): pass\n");
    // The fix is unsafe, because the visibility timeout also applies to the app's other tasks.
    let mut options = Options::default();
    options.unsafe_fixes = true;
    let fix =
        |settings: &[u8]| apply_fixes(&[Input::new("settings.py", settings), tasks], &options).unwrap().files;
    let expected = format!("{RELIABLE}CELERY_BROKER_TRANSPORT_OPTIONS = {{\"visibility_timeout\": 6000}}\n");
    assert_eq!(fix(RELIABLE.as_bytes())[0].bytes, expected.as_bytes());
    assert_eq!(fix(expected.as_bytes()), []);
}

#[test]
fn bullmq_options_are_resolved_or_unknown() {
    expect(&[case!("13-nest-module.ts")], "(one_try) no_letters");
    expect(&[case!("14-bullmq-spread.ts")], "no_letters");
    let shared = ("lib/options.ts", "export const LOSSY = { attempts: 3, removeOnFail: true } as const;");
    for (options, expected) in [
        ("{ attempts }", ""),
        ("lossy", "no_letters"),
        ("{ ...lossy, removeOnFail: 100 } satisfies Partial<JobsOptions>", ""),
        ("{ removeOnFail: true, ...other, attempts }", "?other.removeOnFail"),
        ("{ attempts, removeOnFail: { age: 60 } }", "letters_expire"),
        ("{ attempts, removeOnFail: { age: 24 * 3600 } }", "(letters_expire)"),
        ("{ backoff: 1000 }", "(one_try) ignored_setting"),
    ] {
        let code = format!(
            "import {{ Queue }} from 'bullmq';\nimport {{ LOSSY as lossy }} from './lib/options';\n\
            const attempts = 3;\nconst defaultJobOptions = {options};\nnew Queue('a', {{ defaultJobOptions }});"
        );
        expect(&[shared, ("queue.ts", &code)], expected);
    }
}

#[test]
fn nestjs_modules_and_producers_are_connected() {
    let root = (
        "app.ts",
        "BullModule.forRootAsync({ useFactory: async (c: Config) => ({ defaultJobOptions: { attempts: 3 } }) })",
    );
    let queue = (
        "a/module.ts",
        "BullModule.registerQueueAsync({ name: 'a', useFactory: () => { return { prefix: 'p' }; } })",
    );
    let producer = "class A { constructor(@InjectQueue('a') private jobs: Queue) {}\n run() { this.jobs.add('x', {}, { removeOnFail: true }); } }";
    expect(&[root, queue], "");
    expect(&[root, queue, ("a/service.ts", producer)], "no_letters");
    expect(&[root, queue, ("a/service.ts", &producer.replace("true", "true, jobId"))], "(no_letters)");
}

#[test]
fn sidekiq_options_are_resolved_or_unknown() {
    expect(&[case!("19-sidekiq-hash.rb")], "(one_try) no_letters");
    let base = ("base.rb", "class Base\n  LOSSY = { dead: false }.freeze\n  sidekiq_options retry: 3\nend\n");
    for (body, expected) in [
        ("OPTIONS = { 'dead' => false }.freeze\n  sidekiq_options OPTIONS", "(no_letters)"),
        ("sidekiq_options Base::LOSSY.merge(queue: :low)", "(no_letters)"),
        ("sidekiq_options retry: 0, dead: false", "(one_try) no_letters"),
        ("sidekiq_options(**OTHER, retry: 2)", "?OTHER.dead"),
        ("include Sidekiq::Job\n=begin\n  sidekiq_options retry: false\n=end", ""),
        ("sidekiq_options dead: false\n  sidekiq_retries_exhausted { |job| save(job) }", "(no_letters)"),
        ("sidekiq_options retries: 3", "ignored_setting"),
        (
            "sidekiq_options retry: false\nend\nclass B\n  sidekiq_options retry: false",
            "(no_letters) (one_try)",
        ),
    ] {
        expect(&[base, ("a.rb", &format!("class A < Base\n  {body}\nend\n"))], expected);
    }
}

#[test]
fn truncated_programs_are_checked_or_refused() {
    for (name, text) in [
        (
            "a.py",
            "class T(Task):\n  acks_late = f'ก'\n@app.task(base=T, **{'ก': 1})\ndef a(): a.retry(eta=now() + timedelta(1))",
        ),
        ("a.ts", "BullModule.registerQueueAsync({ useFactory: () => ({ ...ก, b, c: d['ก'] as E<ก> }) })"),
        ("a.rb", "class A < A\n sidekiq_options B.merge(ก: <<~C)\n C\n=begin ก\n=end"),
    ] {
        for (end, _) in text.char_indices() {
            if let Err(error) = analyze(&[Input::new(name, &text.as_bytes()[..end])], &Options::default()) {
                assert!(error.line as usize <= text.lines().count());
            }
        }
    }
}

#[test]
fn bullmq_options_come_from_exports_and_constant_functions() {
    for (definition, usage, expected) in [
        ("module.exports.options = OBJECT;", "options", "no_letters"),
        ("export function options(): JobsOptions {\n  return OBJECT;\n}", "options()", "no_letters"),
        ("export const options = () => (OBJECT);", "options()", "no_letters"),
        (
            "export function options() { if (a) return b; return OBJECT; }",
            "options()",
            "?options.attempts ?options.removeOnFail",
        ),
    ] {
        let queue = format!(
            "import {{ options }} from './shared';\nnew Queue('a', {{ defaultJobOptions: {usage} }});"
        );
        let shared = definition.replace("OBJECT", "{ attempts: 3, removeOnFail: true }");
        expect(&[("queue.ts", &queue), ("shared.ts", &shared)], expected);
    }
}

#[test]
fn bullmq_workers_find_queues_that_are_named_indirectly() {
    for (definition, name) in [
        ("export const makeQueue = (id: string) => new Queue(id, OPTIONS);", "'mail'"),
        ("const mail = new Queue('a', OPTIONS);", "mail.name"),
        ("export class Mail {\n  static queue = new Queue('a', OPTIONS);\n}", "Mail.queue.name"),
    ] {
        let queue =
            definition.replace("OPTIONS", "{ defaultJobOptions: { attempts: 3, removeOnFail: true } }");
        let worker =
            format!("import {{ Worker }} from 'bullmq';\nnew Worker({name}, run).on('failed', save);");
        expect(&[("a.ts", &worker), ("b.ts", "makeQueue('mail');"), ("c.ts", &queue)], "(no_letters)");
    }
}

#[test]
fn no_fix_limits_celery_tasks_to_seconds() {
    let config = "task_acks_late = True\ntask_reject_on_worker_lost = True\n\
        broker_transport_options = {'visibility_timeout': 20}\n";
    let analysis = check(&[("celeryconfig.py", config)]);
    let found: Vec<_> = analysis.diagnostics().map(|(_, it)| (it.rule.id, it.fix.is_some())).collect();
    assert_eq!(found, [("run_outlives_lease", false)]);
}

#[test]
fn a_celery_config_module_may_create_its_own_app() {
    let config = "other = Celery('b')\nother.conf.update(task_acks_late=True, task_reject_on_worker_lost=True, task_time_limit=60)\n";
    expect(
        &[("app.py", "app = Celery('a')\napp.config_from_object('base')\n"), ("base.py", config)],
        "(crash_loses)",
    );
}

const LATE_APP: &str =
    "app = Celery('a', broker='redis://', task_acks_late=True, task_reject_on_worker_lost=True)\n";

#[test]
fn python_variables_follow_later_changes() {
    for (code, expected) in [
        ("T = 600\nT *= 12\n", "run_outlives_lease"),
        ("T = 7200\nif DEBUG:\n    T = 60\n", "?T"),
        ("T = 60\ndef configure(T):\n    ", "?T"),
        (
            "def make(**rest):\n    return {'t': 60, **rest}\no = make(t=7200)\nT = o['t']\n",
            "run_outlives_lease",
        ),
        ("T = max(60, 7200)\n", "run_outlives_lease"),
        ("class A:\n    T = 7200\nclass B:\n    T = 60\nT = A.T\n", "run_outlives_lease"),
        (
            "T = 600\no = {}\no.update(visibility_timeout=60)\napp.conf.broker_transport_options = o | {'a': 1}\n",
            "run_outlives_lease",
        ),
        ("T = 7200\napp.conf.broker_transport_options.setdefault('visibility_timeout', 9000)\n", ""),
        ("T = 60\napp.conf.task_acks_late = os.getenv('A', 'No').lower() in ('1', 'yes')\n", "(crash_loses)"),
        ("T = 60\napp.conf.task_acks_late = strtobool(os.getenv('A', 'True'))\n", ""),
    ] {
        expect(&[("a.py", &format!("{LATE_APP}{code}app.conf.task_time_limit = T\n"))], expected);
    }
}

#[test]
fn celery_reads_the_defaults_of_a_settings_object() {
    let class = "class S(BaseSettings):\n    limit: int = Field(default=7200)\ndef load():\n    return S()\n";
    for (instance, usage, expected) in [
        ("load()", "", "run_outlives_lease"),
        ("S()", "app.conf.update(settings)", "run_outlives_lease"),
        ("S(limit=other)", "", "?settings.limit"),
    ] {
        let app =
            format!("from env import settings\n{LATE_APP}app.conf.task_time_limit = settings.limit\n{usage}");
        expect(&[("a.py", &app), ("env.py", &format!("{class}settings = {instance}\n"))], expected);
    }
    let app = "os.environ.setdefault('M', 'conf')\napp = Celery('a')\napp.config_from_envvar('M')\n";
    expect(
        &[("a.py", app), ("conf.py", "from .base import *\n"), ("base.py", "broker_url = 'redis://'\n")],
        "(crash_loses)",
    );
}

#[test]
fn celery_fixes_leave_separately_assigned_transport_options_alone() {
    for code in [
        "app.conf.broker_transport_options['region'] = 'a'",
        "o = {}\no['region'] = 'a'\napp.conf.broker_transport_options = o",
    ] {
        let analysis = check(&[("a.py", &format!("{LATE_APP}{code}\napp.conf.task_time_limit = 7200\n"))]);
        assert!(analysis.queues[0].diagnostics[0].fix.is_none(), "{code}");
    }
}

#[test]
fn bullmq_options_are_found_however_they_are_built() {
    let queue = "import 'bullmq';\nconst q = new QueuePro('a', { defaultJobOptions: { attempts: 3 } });\n";
    for (code, expected) in [
        ("q.addBulk(all.map(data => ({ data, opts: { removeOnFail: true } })));", "no_letters"),
        ("q.upsertJobScheduler('s', {}, { opts: { removeOnFail: true } });", "(no_letters)"),
        ("const o = {};\nObject.assign(o, { removeOnFail: true });\nq.add('a', {}, o);", "no_letters"),
        ("let drop = true;\nif (dev) { drop = false; }\nq.add('a', {}, { removeOnFail: drop });", "?drop"),
        ("enum R { Max = 1 }\nq.add('a', {}, { attempts: R.Max });", "(one_try)"),
        ("const o = { attempts: 1 };\nconst { attempts } = o;\nq.add('a', {}, { attempts });", "(one_try)"),
        (
            "q.add('a', {}, make(1));\nfunction make(delay) { return { delay, removeOnFail: true }; }",
            "no_letters",
        ),
        ("const n = 3;\nconst make = (n) => ({ attempts: n });\nq.add('a', {}, make(x));", "?n"),
        (
            "BullModule.registerQueueAsync({ useFactory: () => {\nconst o = { defaultJobOptions: { attempts: 1 } };\nif (x) return { ...o, x };\nreturn o;\n} });",
            "(one_try)",
        ),
        (
            "class A { constructor(@InjectQueue('a') private mail?: Queue) {}\nf() { this.mail?.add('a', {}, { removeOnFail: 9 }); } }",
            "",
        ),
    ] {
        expect(&[("a.ts", &format!("{queue}{code}"))], expected);
    }
}

//! Celery: one model for each configuration of an app, and one for each task that overrides it.

use super::celery_config::{Found, NAMES, Site, TRANSPORT_OPTIONS};
use super::celery_fixes::Editor;
use super::celery_module::Module;
use super::celery_project::{Config, annotations, configs, task_options};
use super::celery_stars::combining_files;
use super::celery_usage::creates_app;
use super::celery_values::{command_line_limits, get, possible, value};
use super::rabbitmq::CONSUMER_TIMEOUT;
use super::{Context, Reader, Scope, applications, job_severity};
use crate::Applicability;
use crate::analysis::{Answer, AnswerKind, Measure};
use crate::check::order::{Behavior, Hazard};
use crate::collect::CollectTree as _;
use crate::fixes::edit::{Edit, Patch, Remedy};
use crate::input::source::{SourceFile, Sources, Span};
use crate::model::caveat::{CELERY_ROUTING, REDIS_EVICTION, UNREAD_MODULE};
use crate::model::fact::{Answers, Fact};
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::parse::program::{self, Language, SPREAD, Statement, option};
use crate::readers::spelling::spellings;
use crate::rules::ignored_setting::{Cause, IgnoredSetting};
use crate::rules::wait_outlives_lease;
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The default visibility timeouts of Redis (the longest of any broker) and SQS (the shortest), in milliseconds.
const REDIS_TIMEOUT: i64 = 3_600_000;
const SQS_TIMEOUT: i64 = 1_800_000;
/// SQS's maximum visibility timeout, in milliseconds. On Redis, a longer one would delay crash recovery too much to suggest.
const MAX_TIMEOUT: i64 = 43_200_000;
/// The URL schemes of a Redis broker.
const REDIS: [&str; 3] = ["redis", "sentinel", "valkey"];
/// The name given to an unknown timeout when the broker, and therefore its default timeout, is not known.
const UNKNOWN_BROKER: &str = "broker_url";
/// The most task names that an app's report lists.
const MAX_LISTED_TASKS: usize = 3;

/// Whether a program may configure Celery, or define or schedule its tasks, and so is worth parsing.
pub(crate) fn is_celery(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|it| lower.contains(it));
    let is_named =
        NAMES[..6].iter().any(|it| lower.contains(it.0)) || has(&["acks_late", "reject_on_worker_lost"]);
    (is_named && has(&["=", "conf.update("]) && !has(&["kafkalistener"]))
        || has(&["shared_task", "celery(", "celery as ", "app.task", "config_from_object(", ".apply_async("])
        || (has(&["task("]) && has(&["time_limit"]))
        || (has(&["signature(", ".subtask(", ").set("]) && has(&["time_limit", "countdown"]))
        || (has(&["celery"]) && has(&[".task(", ".task\n", "task):", "countdown="]))
}

pub(super) static READER: Reader = Reader {
    system: "celery",
    scope: Scope::Project { group, read: |files, context| Ok(read(files, context)) },
};

fn group<'a>(files: Vec<&'a SourceFile>, sources: &Sources) -> Vec<Vec<&'a SourceFile>> {
    let has = |file: &SourceFile, accepts: fn(&Statement) -> bool| {
        program::read(file, Language::Python, sources).statements.iter().any(accepts)
    };
    let is_root: fn(&Statement) -> bool =
        if files.iter().any(|it| has(it, creates_app)) { creates_app } else { sets_broker };
    applications::group(files, |it| has(it, is_root))
}

fn sets_broker(statement: &Statement) -> bool {
    let keys = statement.nodes().flat_map(Node::members).map(|it| &*it.name);
    keys.chain([statement.method()]).any(|it| it.ends_with("BROKER_URL") || it.ends_with("broker_url"))
}

fn read(files: &[&SourceFile], context: &Context) -> Vec<QueueModel> {
    let combining = combining_files(files, context.sources);
    let mut modules: Vec<_> =
        files.iter().chain(&combining).map(|it| Module::read(it, context.sources)).collect();
    // A wrapper's own call counts as a task only if no task that uses the wrapper is among the inputs.
    let wrapped: BTreeSet<_> =
        modules.iter().flat_map(|it| &it.tasks).flat_map(|it| it.calls.clone()).collect_tree();
    for module in &mut modules {
        module.tasks.retain(|it| !it.calls.is_empty() || !wrapped.contains(&it.span));
    }
    let classes: Vec<_> = modules.iter().flat_map(|it| &it.tasks).filter(|it| it.class.is_some()).collect();
    let mut models = Vec::new();
    for mut config in configs(&modules, context.sources) {
        config.settings.extend(command_line_limits(files[0], context.sources));
        let for_all = annotations(&config, "*");
        let with = |own: &[Found]| [&config.settings, own, &for_all].concat();
        let delays = config.modules.iter().flat_map(|it| &it.delays);
        let delay = delays.clone().filter(|it| it.thousandths().is_some()).max_by_key(|it| it.thousandths());
        let unknown = delays.clone().find(|it| it.thousandths().is_none() && it.value != Value::Null);
        let mut app = model("celery", config.span, &with(&[]), context);
        add_countdown(&mut app, delay, unknown, &config.settings, context);
        app.ignored = ignored(&config.settings, &config, &modules, context);
        if let Some(options) = get(&config.settings, TRANSPORT_OPTIONS) {
            app.ignore_misspelled(&options, spellings!["visibility_timeout"]);
        }
        let is_configured = config.has_app || config.settings.iter().any(|it| it.key != SPREAD);
        let defined = config.modules.iter().flat_map(|it| &it.tasks).filter(|it| !it.is_message);
        let defined: BTreeMap<_, _> = defined.map(|it| (&it.name, it)).collect_tree();
        let (mut plain, mut tasks) = (Vec::new(), Vec::new());
        for task in config
            .modules
            .iter()
            .flat_map(|it| &it.tasks)
            .filter(|it| it.class.is_none() || !it.options.is_empty())
        {
            let sent = defined.get(&task.name).copied().filter(|_| task.is_message);
            let own = task_options(task, sent, &config, &classes, context.sources);
            if own.is_empty() && is_configured {
                plain.push(task.name.as_str());
                continue;
            }
            let mut model = model(&task.name, task.span, &with(&own), context);
            model.ignored = ignored(&own, &config, &modules, context);
            if model.behavior.kill_loses && task.class.is_none() {
                let rejects = get(&own, "task_reject_on_worker_lost").filter(|it| it.truth() == Some(true));
                model.ignored.extend(rejects.map(|it| IgnoredSetting {
                    cause: Cause::NeedsAcksLate,
                    span: it.span,
                    patch: None,
                }));
            }
            if is_configured {
                omit_inherited(&mut model, &app);
            }
            // For one call's message, report only what depends on its time limit. The task's own model reports the rest.
            if task.is_message {
                (model.behavior.kill_loses, model.behavior.kill_settles) = (false, false);
                model.ignored.clear();
                if model.fact(SettingId::AcksLate).known() == Some(0) {
                    continue;
                }
            }
            tasks.push(model);
        }
        if plain.len() > MAX_LISTED_TASKS {
            plain.splice(MAX_LISTED_TASKS.., ["…"]);
        }
        app.consumer = (!plain.is_empty()).then(|| plain.join(", "));
        models.extend(is_configured.then_some(app).into_iter().chain(tasks));
    }
    // Environments often differ only in settings that no rule reads.
    models.sort_by_key(|it| (it.span.file, it.span.from));
    models.dedup_by(|a, b| a.span == b.span && a.facts == b.facts && a.ignored == b.ignored);
    models
}

/// Clears the hazards that a task merely inherits, so that they are reported once, on the app.
fn omit_inherited(task: &mut QueueModel, app: &QueueModel) {
    let [acks, rejects, limit] =
        [SettingId::AcksLate, SettingId::RejectOnWorkerLost, SettingId::HandlerTimeout]
            .map(|id| task.fact(id) != app.fact(id));
    task.behavior.kill_loses &= acks || !task.ignored.is_empty();
    task.behavior.kill_settles &= acks || rejects;
    task.behavior.run_may_outlive &= limit || !app.behavior.run_may_outlive;
}

/// The settings that Celery ignores and that nothing else replaces or uses.
fn ignored(found: &[Found], config: &Config, modules: &[Module], context: &Context) -> Vec<IgnoredSetting> {
    let report = |setting: &Found| {
        let (cause, effective) = match setting.key {
            "visibility_timeout" => (
                Cause::TransportOption,
                get(&config.settings, TRANSPORT_OPTIONS).and_then(|it| option(&it, setting.key)),
            ),
            key if NAMES[..6].iter().any(|it| it.0 == key) => (Cause::Name, get(found, key)),
            _ => return None,
        };
        let is_used = || modules.iter().any(|it| it.uses(&setting.written));
        let is_default = matches!(setting.node.value, Value::Null | Value::Bool(false));
        if effective.is_some()
            || is_default
            || (setting.site != Site::Task && !config.has_app)
            || (setting.site == Site::Module && is_used())
        {
            return None;
        }
        let file = setting.node.span.file;
        let from = setting.at + context.sources.text(file).get(setting.at..)?.find(&setting.written)?;
        let span = Span::new(file, from, from + setting.written.len());
        let name = setting.naming.spell(setting.key).filter(|_| cause == Cause::Name);
        let patch =
            name.and_then(|text| Patch::of(Remedy::UseValidValue, vec![Edit { at: span, text }], None));
        Some(IgnoredSetting { cause, span, patch })
    };
    found.iter().filter(|it| it.is_ignored).filter_map(report).collect()
}

/// How long a task may stay unacknowledged.
struct Timeout {
    fact: Fact,
    /// The setting that gives it.
    span: Option<Span>,
    /// Its least and greatest possible value.
    range: (i64, i64),
    /// Whether it is RabbitMQ's `consumer_timeout`, which Celery cannot change.
    is_rabbitmq: bool,
}

impl Timeout {
    fn of(found: &[Found], answers: &Answers) -> Self {
        let url = get(found, "broker_url");
        let mut timeout = Timeout::with(get(found, TRANSPORT_OPTIONS), url.as_ref(), answers);
        if matches!(timeout.fact, Fact::Unknown(_)) {
            let options =
                possible(found, TRANSPORT_OPTIONS).into_iter().map(|it| value(it, TRANSPORT_OPTIONS));
            let ranges = options.map(|it| Timeout::with(it, url.as_ref(), answers).range);
            timeout.range = ranges.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1))).unwrap_or(timeout.range);
        }
        timeout
    }

    fn with(options: Option<Node>, url: Option<&Node>, answers: &Answers) -> Self {
        let is = |schemes: &[&str]| {
            url.and_then(Node::text).is_some_and(|url| schemes.iter().any(|it| url.starts_with(it)))
        };
        let is_rabbitmq = is(&["amqp", "pyamqp", "librabbitmq"]);
        let asked = |name: &str| {
            Fact::seconds(Some(&Node::new(Value::Unknown(name.to_owned()), 0, 0)), name, None, answers)
        };
        let mut range = (0, i64::MAX);
        let written = options.as_ref().and_then(|it| option(it, "visibility_timeout"));
        let span = written.as_ref().or(url).map(|it| it.span);
        let fact = match written {
            // From RabbitMQ 4.3 only quorum queues have this timeout, and Celery's are classic.
            _ if is_rabbitmq && answers.number("broker_version").is_some_and(|it| it == 43 || it >= 403) => {
                Fact::Absent
            }
            _ if is_rabbitmq => Fact::default(CONSUMER_TIMEOUT),
            _ if is(&["memory", "filesystem"]) => Fact::Absent,
            _ if options.is_some_and(|it| it.get("predefined_queues").is_some()) => {
                asked("VisibilityTimeout")
            }
            Some(node) => Fact::seconds(Some(&node), "visibility_timeout", None, answers),
            None if is(&REDIS) => Fact::default(REDIS_TIMEOUT),
            None if is(&["sqs"]) => Fact::default(SQS_TIMEOUT),
            None => {
                range = (SQS_TIMEOUT, REDIS_TIMEOUT);
                let answer = answers.value("visibility_timeout");
                answer.map_or(Fact::Unknown(UNKNOWN_BROKER.to_owned()), |it| Fact::default(it * 1000))
            }
        };
        Timeout { range: fact.known().map_or(range, |it| (it, it)), fact, span, is_rabbitmq }
    }

    /// Whether a duration certainly exceeds the timeout. If that depends on a missing value, adds a question to `model`.
    fn is_exceeded(&self, duration: i64, model: &mut QueueModel) -> bool {
        if duration > self.range.0 && duration <= self.range.1 {
            self.ask(model);
        }
        duration > self.range.1
    }

    fn has_unknown_broker(&self) -> bool {
        matches!(&self.fact, Fact::Unknown(name) if name == UNKNOWN_BROKER)
    }

    /// Asks for the missing value. An answer cannot be a URL, so for an unknown broker this asks for the timeout itself.
    fn ask(&self, model: &mut QueueModel) {
        const ID: &str = "value:visibility_timeout";
        if !self.has_unknown_broker() {
            model.ask(&self.fact, self.span);
        } else if model.asks.iter().all(|it| it.id != ID) {
            model.asks.push(Ask {
                span: self.span,
                ..Ask::new(ID, AnswerKind::Seconds, Vec::new()).missing(UNKNOWN_BROKER)
            });
        }
    }

    fn is_editable(&self) -> bool {
        !self.is_rabbitmq && self.fact.known().is_some()
    }
}

fn model(name: &str, span: Span, found: &[Found], context: &Context) -> QueueModel {
    let answers = context.answers;
    let keys = ["task_acks_late", "task_reject_on_worker_lost"];
    let [late, rejects] = keys.map(|key| Fact::truth(get(found, key).as_ref(), key, Some(false), answers));
    let place = |key| get(found, key).map(|it| it.span);
    // The soft limit ends a task first, unless the task catches the exception.
    let limits = ["task_time_limit", "task_soft_time_limit"].into_iter().filter_map(|key| get(found, key));
    let limit =
        limits.filter(|it| it.thousandths() != Some(0)).min_by_key(|it| it.thousandths().unwrap_or(i64::MAX));
    let limit_place = limit.as_ref().map(|it| it.span);
    let limit = Fact::seconds(limit.as_ref(), "task_time_limit", None, answers);
    let timeout = Timeout::of(found, answers);
    let is_late = late.known() == Some(1);
    let behavior = Behavior {
        tries: 2,
        keeps_failures: true,
        kill_loses: late.known() == Some(0),
        kill_settles: is_late && rejects.known() == Some(0),
        ..Behavior::default()
    };
    let mut model = QueueModel::new(name.to_owned(), span, behavior);
    model.ask(&late, place(keys[0]));
    if is_late {
        model.ask(&rejects, place(keys[1]));
        model.ask(&limit, limit_place);
        model.behavior.run_may_outlive = !matches!(limit, Fact::Unknown(_))
            && timeout.is_exceeded(limit.known().unwrap_or(i64::MAX), &mut model);
        model.margins.run_doubled_after = timeout.fact.known();
        if timeout.is_rabbitmq && answers.number("broker_version").is_none() {
            model.asks.push(Ask::new("broker_version", AnswerKind::Number, Vec::new()));
        }
    }
    model.measures = [Hazard::RedeliveredWhileRunning, Hazard::RedeliveredWhileWaiting]
        .map(|it| (it, Measure::after(timeout.fact.known())))
        .into();
    let editor = Editor { sources: context.sources, found };
    model.patches.extend(editor.enable(Remedy::AcknowledgeLate, &keys));
    model.patches.extend(editor.enable(Remedy::RequeueOnWorkerLost, &keys[1..]));
    model.patches.extend(match limit.known() {
        Some(limit) => {
            editor.cover(Remedy::CoverRunTime, limit, MAX_TIMEOUT).filter(|_| timeout.is_editable())
        }
        // Without a time limit no visibility timeout is long enough.
        None => timeout.fact.known().and_then(|it| editor.limit_time(it)),
    });
    model.facts = vec![
        (SettingId::AcksLate, late),
        (SettingId::RejectOnWorkerLost, rejects),
        (SettingId::HandlerTimeout, limit),
        (SettingId::VisibilityTimeout, timeout.fact),
    ];
    job_severity::rate_redelivery(&mut model, SQS_TIMEOUT);
    model.caveat(CELERY_ROUTING);
    model.caveats.extend(found.iter().filter_map(|it| Some(UNREAD_MODULE.about(it.unread_module.as_ref()?))));
    if get(found, "broker_url")
        .as_ref()
        .and_then(Node::text)
        .is_some_and(|url| REDIS.iter().any(|it| url.starts_with(it)))
    {
        model.caveat(REDIS_EVICTION);
    }
    model.state_fallbacks(place("broker_url"), Language::Python, context.sources);
    model
}

/// Checks countdowns against the timeout: a delayed task waits in a worker unacknowledged, with or without `acks_late`.
fn add_countdown(
    app: &mut QueueModel,
    longest: Option<&Node>,
    unknown: Option<&Node>,
    found: &[Found],
    context: &Context,
) {
    let timeout = Timeout::of(found, context.answers);
    let written = Fact::seconds(longest, "countdown", None, context.answers);
    let answer = context.answers.number("countdowns").map(|it| it * 1000);
    // A countdown that equals the timeout leaves no time to acknowledge the task.
    if let Some(delay) = answer.max(written.known())
        && timeout.is_exceeded(delay.saturating_add(1), app)
    {
        app.behavior.wait_may_outlive = true;
        let editor = Editor { sources: context.sources, found };
        let patch = editor.cover(Remedy::CoverWaitTime, delay, MAX_TIMEOUT).filter(|_| timeout.is_editable());
        // A scheduler may suit a long delay better than slower crash recovery for every task.
        app.patches.extend(patch.map(|it| it.needs(Applicability::NeedsDecision)));
        if let Some(countdown) = longest.filter(|_| written.known() == Some(delay)) {
            app.point(&wait_outlives_lease::RULE, countdown.span);
        }
    } else if answer.is_none()
        && (timeout.fact.known().is_some() || (timeout.has_unknown_broker() && unknown.is_some()))
        && !app.behavior.run_may_outlive
    {
        let waits = Behavior { wait_may_outlive: true, ..app.behavior };
        let ask =
            Ask::new("countdowns", AnswerKind::Seconds, vec![(Answer::More, waits, Some(timeout.range.0))]);
        app.asks.push(match unknown {
            Some(delay) => Ask { span: Some(delay.span), ..ask.missing("countdown") },
            None => ask,
        });
    } else if answer.is_none() && unknown.is_some() && !app.behavior.run_may_outlive {
        timeout.ask(app);
    }
    if written.is_set() {
        app.facts.push((SettingId::DeliveryDelay, written));
        app.state_fallbacks(None, Language::Python, context.sources);
    }
}

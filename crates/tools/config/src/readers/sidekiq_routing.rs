//! Decides whether a Sidekiq job goes to a queue that no process serves.

use super::Context;
use super::flow::located;
use super::sidekiq_code::{Application, Job};
use super::sidekiq_options::{Setting, Values};
use super::sidekiq_processes::{Processes, Service};
use crate::model::{Ask, QueueModel};
use crate::rules::unserved_queue::{RULE, Unserved};
use crate::{AnswerKind, Assumption, Text};

const NO_OTHER_PROCESS: Assumption = Assumption::new(
    "no_other_process",
    Text {
        en: "Assumes that no process outside the checked files serves this queue.",
        th: "สมมติว่าไม่มี process นอกไฟล์ที่ตรวจดึงงานจากคิวนี้",
    },
);

const QUEUES_UNCERTAIN: Assumption = Assumption::new(
    "served_queues_uncertain",
    Text {
        en: "The served queues depend on the environment, a template or a file that was not checked.",
        th: "รายการคิวที่ถูกดึงงานขึ้นกับ environment, template หรือไฟล์ที่ไม่ได้ตรวจ",
    },
);

const NAME_UNCERTAIN: Assumption = Assumption::new(
    "queue_name_uncertain",
    Text {
        en: "An Active Job prefix, an included module or the caller may change the queue's name.",
        th: "prefix ของ Active Job, module ที่ include หรือโค้ดที่ enqueue อาจเปลี่ยนชื่อคิวได้",
    },
);

/// Where a job is enqueued.
struct Route<'a> {
    /// The queues that it may use. `None` is a name that is not known.
    queues: Vec<(Option<&'a str>, Unserved)>,
    /// Whether the inputs show nothing else that could change the queue's name.
    is_certain: bool,
    has_prefix: bool,
}

/// Where a job is enqueued. `None` if it is abstract, does not use Sidekiq, or may inherit its queue from a superclass.
fn route<'a>(lineage: &[&'a Job], application: &'a Application) -> Option<Route<'a>> {
    let (job, root, server) = (lineage.first()?, lineage.last()?, &application.server);
    let is_native = lineage.iter().any(|it| it.mixin.is_some());
    let is_active_job =
        !is_native && matches!(root.parent.as_deref(), Some("ApplicationJob" | "ActiveJob::Base"));
    // Active Job takes the queue from `queue_as` only.
    let setting =
        |job: &&'a Job| -> &'a Setting { if is_active_job { &job.queue_as } else { &job.options.queue } };
    let is_named = !setting(job).is_empty();
    let uses_sidekiq =
        is_native || (server.is_active_job_adapter && lineage.iter().all(|it| !it.has_adapter));
    if is_named {
        if !uses_sidekiq && job.span().is_none() {
            return None;
        }
    } else {
        // A class without `perform` is abstract, and a superclass that was not read may name a queue.
        let is_complete = root.parent.as_deref() == (!is_native).then_some("ActiveJob::Base");
        if !uses_sidekiq
            || !job.has_perform
            || !is_complete
            || lineage.iter().any(|it| !setting(it).is_empty())
        {
            return None;
        }
    }
    let defaults = if is_active_job { &server.active_job_queue } else { &server.defaults.queue };
    let values = Values::of(lineage.iter().map(setting).chain([defaults]));
    let named = values.all().map(|it| (it.text().filter(|it| !it.contains("${")), Unserved::Named(it.span)));
    let implicit = values.certain.is_none().then_some((Some("default"), Unserved::Default));
    let has_prefix = !is_native && server.has_queue_prefix;
    let is_certain = !has_prefix
        && (uses_sidekiq || !is_active_job)
        && application.overrides(lineage).all(|it| it.queue.is_empty())
        && (is_named || lineage.iter().all(|it| !it.has_concern));
    Some(Route { queues: named.chain(implicit).collect(), is_certain, has_prefix })
}

/// Records in a job's model that its queue is not served, or may not be.
pub(super) fn check(model: &mut QueueModel, lineage: &[&Job], application: &Application, context: &Context) {
    const QUESTION: &str = "queue_served";
    let sources = context.sources;
    let (Some(route), Some(file)) = (route(lineage, application), sources.get(model.span.file)) else {
        return;
    };
    let processes = sources.sidekiq.get_or_init(|| Processes::read(sources, context.sidekiq_deployments));
    let service = |queue: Option<&str>| match queue {
        Some(queue) if route.has_prefix && processes.serves_with_prefix(queue) => Service::Served,
        // `"\0"` stands in for an unknown name, because no process lists it.
        queue => processes.service(queue.unwrap_or("\0"), file),
    };
    let services: Vec<_> = route.queues.iter().map(|it| service(it.0)).collect();
    let Some(worst) = [Service::Unserved, Service::Uncertain].into_iter().find(|it| services.contains(it))
    else {
        return;
    };
    let Some(&(_, source)) = route.queues.iter().zip(&services).find(|it| *it.1 == worst).map(|it| it.0)
    else {
        return;
    };
    if services.contains(&Service::Served) || route.queues.iter().any(|it| it.0.is_none()) {
        match (context.answers.truth(QUESTION), route.queues[0].1) {
            (Some(false), _) => model.unserved = Some(source),
            (None, Unserved::Named(span)) if worst == Service::Unserved => {
                let ask = Ask::new(QUESTION, AnswerKind::Truth, Vec::new());
                model.asks.push(ask.missing(&located("queue", span, sources)));
            }
            _ => {}
        }
        return;
    }
    if services.contains(&Service::Uncertain) {
        model.note(&RULE, QUEUES_UNCERTAIN);
    } else if route.is_certain {
        model.assume(&RULE, NO_OTHER_PROCESS);
    } else {
        model.note(&RULE, NAME_UNCERTAIN);
    }
    model.unserved = Some(source);
}

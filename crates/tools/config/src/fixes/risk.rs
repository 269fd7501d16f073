//! Why a fix is unsafe. A safe fix corrects a value that the provider rejects, or raises a default.

use crate::fixes::edit::{Edit, Patch, Remedy};
use crate::input::source::Sources;
use crate::model::QueueModel;
use crate::model::caveat::{ENV_FALLBACK, PLACEHOLDER_DEFAULT};
use crate::model::fact::Fact;
use crate::parse::program::{self, Language};
use crate::readers::aws::RETENTION;
use crate::readers::is_aws;
use crate::rules::deploy_refused::Constraint;
use crate::{Applicability, SettingId};

/// The ID of a reason, as in [`Fix::risk`](crate::Fix::risk).
pub(crate) type Risk = &'static str;

pub(crate) const ADDS_FINDING: Risk = "adds_finding";
pub(crate) const CREATES_DLQ: Risk = "creates_dlq";
pub(crate) const DELAYS_RETRIES: Risk = "delays_retries";
pub(crate) const EXISTING_DLQ: Risk = "existing_dlq";
pub(crate) const OVERRIDES_CHOICE: Risk = "overrides_choice";
pub(crate) const SHARED_VALUE: Risk = "shared_value";
const CONDITIONAL_CODE: Risk = "conditional_code";
const HANDLER_CHANGE: Risk = "handler_change";
const ONE_STAGE: Risk = "one_stage";
const PERMISSION: Risk = "permission";
const TRADE_OFF: Risk = "trade_off";

/// Why a patch is unsafe for its queue, or `None` if it is safe. A remedy that is not listed here is unsafe.
pub(crate) fn of(patch: &Patch, model: &QueueModel, system: &str) -> Option<Risk> {
    let is_rejected = model.violated.iter().any(|(it, _)| *it == Constraint::TimeoutOverVisibility);
    let is_written = |id| matches!(model.fact(id), Fact::Known { place: Some(_), .. });
    // A retention period may be a limit on how long data is stored, unless it only spells out the default.
    let is_chosen =
        |id| is_written(id) && !(is_aws(system) && model.fact(id).known() == Some(RETENTION * 1000));
    patch.risk.or(match patch.remedy {
        Remedy::UseValidValue => None,
        Remedy::CoverRunTime => {
            (!is_rejected && is_written(SettingId::VisibilityTimeout)).then_some(OVERRIDES_CHOICE)
        }
        Remedy::CoverWaitTime => Some(DELAYS_RETRIES),
        Remedy::ExtendDlqRetention => is_chosen(SettingId::DlqRetention).then_some(OVERRIDES_CHOICE),
        Remedy::RetainThroughOutage | Remedy::RetainThroughRetries => {
            is_chosen(SettingId::Retention).then_some(OVERRIDES_CHOICE)
        }
        _ => Some(TRADE_OFF),
    })
}

/// The risk that an otherwise safe patch does not take effect on every run, or is not right for every deployment.
pub(crate) fn of_reach(patch: &Patch, model: &QueueModel, system: &str, sources: &Sources) -> Option<Risk> {
    if patch.edits.iter().any(|it| may_not_run(it, system, sources)) {
        return Some(CONDITIONAL_CODE);
    }
    let varies = if is_aws(system) {
        // The longest retention period suits any consumer.
        model.aws.queue_varies || (model.aws.consumer_varies && patch.remedy != Remedy::ExtendDlqRetention)
    } else {
        model.caveats.iter().any(|it| [ENV_FALLBACK.id, PLACEHOLDER_DEFAULT.id].contains(&it.id))
    };
    varies.then_some(ONE_STAGE)
}

/// Whether an edit is in source code, other than in or after an unconditional statement at the top level of its module.
fn may_not_run(edit: &Edit, system: &str, sources: &Sources) -> bool {
    let language = match system {
        "celery" => Language::Python,
        "bullmq" => Language::JavaScript,
        "sidekiq" => Language::Ruby,
        _ => return false,
    };
    let Some(file) = sources.get(edit.at.file) else { return true };
    let program = program::read(file, language, sources);
    let earlier =
        &program.statements[..program.statements.partition_point(|it| it.span.from <= edit.at.from)];
    earlier.last().is_none_or(|it| it.is_conditional || it.scope.is_some())
}

/// Combines a rule's applicability with the patch's risk. A required handler change or permission overrides any other risk.
pub(crate) fn combine(applicability: Applicability, risk: Option<Risk>) -> (Applicability, Option<Risk>) {
    match applicability {
        Applicability::Safe if risk.is_some() => (Applicability::NeedsDecision, risk),
        Applicability::Safe | Applicability::Manual => (applicability, risk),
        Applicability::NeedsHandlerChange => (applicability, Some(HANDLER_CHANGE)),
        Applicability::NeedsPermission => (applicability, Some(PERMISSION)),
        Applicability::NeedsDecision => (applicability, risk.or(Some(TRADE_OFF))),
    }
}

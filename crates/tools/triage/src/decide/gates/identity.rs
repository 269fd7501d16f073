//! The evidence for gate 6, Identity.

use crate::decide::grounds::Grounds;
use crate::decide::identity::changes_on_redrive;
use crate::decide::subject::Subject;
use crate::{Doubt, Reason};
use lifecycle::Fact;

/// Whether the operation ID is the original one and will survive a redrive. A message that is its own operation needs none.
pub(super) fn is_id_intact<'a>(subject: &Subject<'a>) -> (Fact<bool>, Grounds<'a>) {
    let Subject { policy, scope, .. } = *subject;
    if subject.is_own_operation
        && let Some(idempotent) = &scope.statement.idempotent_consumer
    {
        return (Fact::Known(true), Grounds::given(Reason::IdempotentConsumer, idempotent));
    }
    let Some(path) = &policy.operation else {
        return (Fact::Unknown, Grounds::unknown(Reason::IdNotChosen));
    };
    let Some(operation) = subject.operation().filter(|it| !it.value.trim().is_empty()) else {
        return (Fact::Known(false), Grounds::shown(Reason::IdNotThere, path.as_str()));
    };
    if changes_on_redrive(operation.warning) {
        return (Fact::Known(false), Grounds::shown(Reason::IdChangesOnRedrive, path.as_str()));
    }
    if operation.warning == Some(Doubt::StandsTwice) {
        return (Fact::Unknown, Grounds::shown(Reason::IdStandsTwice, path.as_str()).of_unknown());
    }
    match &scope.statement.original_id {
        None => (Fact::Known(true), Grounds::shown(Reason::IdStays, path.as_str())),
        Some(original) => {
            let is_original = original.value == operation.value;
            let why = if is_original { Reason::IdIsTheOriginal } else { Reason::IdIsAnother };
            let grounds = Grounds { path: Some(path), ..Grounds::given(why, original) };
            (Fact::Known(is_original), grounds)
        }
    }
}

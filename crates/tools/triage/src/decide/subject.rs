//! The message that is being decided, with its limits, statements and operation ID.

use crate::decide::identity::{is_compared, is_own_operation, operation_of};
use crate::decide::suggestion::is_named_as_key;
use crate::evidence::scope::Scope;
use crate::{Candidate, Message, Policy};
use std::borrow::Cow;

/// What a verdict is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// A [`Row`](crate::Row). That keeps no paths, authors or IDs, so the verdict omits them.
    Row,
    /// A report or a plan.
    Report,
}

/// One message, and what the user has said about it.
pub(crate) struct Subject<'a> {
    /// A stated body encoding must already be applied ([`Message::answer`]).
    pub(crate) message: &'a Message,
    pub(crate) policy: &'a Policy,
    pub(crate) scope: &'a Scope,
    pub(crate) purpose: Purpose,
    /// The value at the path that the user chose as the operation ID, even if it is unusable.
    pub(crate) chosen_id: Option<Cow<'a, Candidate>>,
    /// Whether it has no usable operation ID, and needs none because its consumer is stated to be idempotent.
    pub(crate) is_own_operation: bool,
}

impl<'a> Subject<'a> {
    pub(crate) fn new(message: &'a Message, policy: &'a Policy, scope: &'a Scope, purpose: Purpose) -> Self {
        let chosen_id = operation_of(message, policy);
        let is_own_operation = is_own_operation(chosen_id.as_deref(), scope);
        Subject { message, policy, scope, purpose, chosen_id, is_own_operation }
    }

    /// The operation ID; `None` if the message has none, or is its own operation.
    pub(crate) fn operation(&self) -> Option<&Candidate> {
        if self.is_own_operation { None } else { self.chosen_id.as_deref() }
    }

    /// The value of [`Subject::operation`].
    pub(crate) fn operation_id(&self) -> Option<&str> {
        self.operation().map(|it| it.value.as_str())
    }

    /// Whether the chosen path is named as a key, such as `idempotency_key`.
    pub(crate) fn is_identified_by_key(&self) -> bool {
        let path = self.policy.operation.as_deref();
        path.is_some_and(|path| is_named_as_key(self.message.name_at(path)))
    }

    /// Whether the rule for copies applies: the chosen ID survives a redrive, or it is a key that this message lacks.
    pub(crate) fn is_compared(&self) -> bool {
        is_compared(self.chosen_id.as_deref(), self.policy)
    }
}

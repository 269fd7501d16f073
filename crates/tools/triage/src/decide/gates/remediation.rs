//! The evidence for gate 3, Remediation. In triage, that includes the check of the schema.

use crate::decide::MICROS;
use crate::decide::grounds::Grounds;
use crate::{Message, Obstacle, Policy, Reason, Statement};
use lifecycle::Fact;

/// Whether the consumer supports the schema, with the evidence to report if it does not; `None` if unknown.
fn support<'a>(message: &'a Message, policy: &Policy, said: &'a Statement) -> Option<(bool, Grounds<'a>)> {
    // A stated "no" wins. Otherwise the list decides, and a stated "yes" counts only without a list or a declared schema.
    match (message.schemas.first().filter(|_| !policy.supported.is_empty()), &said.schema_supported) {
        (_, Some(stated)) if !stated.value => {
            Some((false, Grounds::given(Reason::SchemaNotSupported, stated)))
        }
        (Some(schema), _) => {
            let is_listed =
                |listed: &String| *listed == schema.value || Some(listed) == schema.version.as_ref();
            let path = schema.path.as_str();
            Some((policy.supported.iter().any(is_listed), Grounds::shown(Reason::SchemaNotSupported, path)))
        }
        (None, Some(stated)) => Some((stated.value, Grounds::given(Reason::SchemaNotSupported, stated))),
        (None, None) => None,
    }
}

/// Whether the policy or a statement says if the consumer supports the message's schema.
pub(crate) fn is_support_known(message: &Message, policy: &Policy, said: &Statement) -> bool {
    support(message, policy, said).is_some()
}

/// Whether the cause is fixed and whether the consumer supports the schema, with the evidence to report.
/// The first fact is also false if the destination would drop or reject the redrive.
pub(super) fn is_fixed_and_supported<'a>(
    message: &'a Message,
    policy: &Policy,
    said: &'a Statement,
    last_sent: Option<i64>,
) -> (Fact<bool>, Fact<bool>, Grounds<'a>) {
    let schema = message.schemas.first();
    let support = support(message, policy, said);
    let supported = support.as_ref().map_or(Fact::Unknown, |(value, _)| Fact::Known(*value));
    if let Some(obstacle) = &said.obstacle {
        let why = match obstacle.value {
            Obstacle::LockHeld => Reason::LockHeld,
            Obstacle::CycleDropped => Reason::CycleDropped,
            Obstacle::CountNotReset => Reason::CountNotReset,
            Obstacle::RouteNotProven => Reason::RouteNotProven,
            Obstacle::MovesOthersToo => Reason::MovesOthersToo,
        };
        return (Fact::Known(false), supported, Grounds::given(why, obstacle));
    }
    if let (Some(window), Some(sent)) = (policy.dedupe_seconds, last_sent)
        && policy.now.saturating_sub(sent) < i64::from(window) * MICROS
    {
        return (Fact::Known(false), supported, Grounds::unknown(Reason::WithinDedupeWindow));
    }
    let grounds = match (&said.fixed, support) {
        (Some(fixed), _) if !fixed.value => Grounds::given(Reason::NotFixed, fixed),
        (_, Some((false, grounds))) => grounds,
        (None, _) => Grounds::unknown(Reason::FixUnknown),
        (Some(_), None) if schema.is_none() => Grounds::unknown(Reason::SchemaUnknown),
        (Some(_), None) => Grounds::unknown(Reason::SupportUnknown),
        (Some(fixed), Some(_)) => Grounds::given(Reason::FixedAndSupported, fixed),
    };
    let fixed = said.fixed.as_ref().map_or(Fact::Unknown, |fixed| Fact::Known(fixed.value));
    (fixed, supported, grounds)
}

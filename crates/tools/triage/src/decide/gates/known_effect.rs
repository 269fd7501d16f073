//! The evidence for gate 4, Known effect.

use crate::decide::grounds::Grounds;
use crate::evidence::scope::Scope;
use crate::read::veto::Veto;
use crate::{Effect, Hazard, Message, Reason, WarningCode};
use lifecycle::Fact;

/// Whether a redrive is known not to repeat a side effect. Evidence against the redrive is checked first.
pub(super) fn is_effect_known<'a>(
    message: &'a Message,
    scope: &'a Scope,
    is_pending: bool,
) -> (Fact<bool>, Grounds<'a>) {
    let said = &scope.statement;
    if let Some(effect) = scope.effect.as_ref().filter(|it| it.value == Effect::Happened) {
        return (Fact::Known(false), Grounds::given(Reason::EffectHappened, effect));
    }
    if is_pending {
        return (Fact::Known(false), Grounds::supplied(Reason::RedrivePending, Some("ledger")));
    }
    for (veto, why) in [
        (Veto::Succeeded, Reason::HasResult),
        (Veto::LaterCallSucceeded, Reason::LaterOneDone),
        (Veto::EarlierCallSucceeded, Reason::SecondCopy),
    ] {
        if let Some(path) = message.vetoed(veto) {
            return (Fact::Known(false), Grounds::shown(why, path));
        }
    }
    if let Some(hazard) = &said.hazard {
        let why = match hazard.value {
            Hazard::PartlyDone => Reason::PartlyDone,
            Hazard::LaterOneDone => Reason::LaterOneDone,
            Hazard::MayHaveRun => Reason::MayHaveRun,
        };
        return (Fact::Known(false), Grounds::given(why, hazard));
    }
    if scope.has_unread_row {
        return (Fact::Unknown, Grounds::unknown(Reason::UnreadRow));
    }
    if let Some(known) = &said.effect_known {
        let why = if known.value { Reason::EffectKnown } else { Reason::EffectNotKnown };
        return (Fact::Known(known.value), Grounds::given(why, known));
    }
    let of_a_tool_call = message.warnings.iter().find_map(|it| match it.code {
        WarningCode::NoResult => Some(Grounds::shown(Reason::NoResult, it.path.as_str())),
        WarningCode::HasResult => Some(Grounds::shown(Reason::HasResult, it.path.as_str())),
        _ => None,
    });
    (Fact::Unknown, of_a_tool_call.map_or(Grounds::unknown(Reason::EffectUnknown), Grounds::of_unknown))
}

//! The evidence for gate 1, Quarantined.

use crate::decide::grounds::Grounds;
use crate::read::veto::Veto;
use crate::{Message, Nature, Reason, Statement};
use lifecycle::{Fact, StateName};

/// Whether the message is dead-lettered.
pub(super) fn state<'a>(message: &'a Message, said: &'a Statement) -> (Fact<StateName>, Grounds<'a>) {
    match message.nature {
        Nature::Pointer => return (Fact::Unknown, Grounds::unknown(Reason::OnlyAPointer)),
        Nature::Related => return (Fact::Unknown, Grounds::unknown(Reason::NoMessage)),
        Nature::Message => {}
    }
    if let Some(path) = message.vetoed(Veto::NotDead) {
        return (Fact::Known(StateName::Ready), Grounds::shown(Reason::NotDead, path));
    }
    if let Some(dead) = &said.dead {
        // `Ready` represents any state other than quarantined.
        let state = if dead.value { StateName::Quarantined } else { StateName::Ready };
        let why = if dead.value { Reason::DeadLettered } else { Reason::NotDead };
        return (Fact::Known(state), Grounds::given(why, dead));
    }
    match &message.put_aside {
        Some(path) => {
            (Fact::Known(StateName::Quarantined), Grounds::shown(Reason::DeadLettered, path.as_str()))
        }
        None => (Fact::Unknown, Grounds::unknown(Reason::NotSaidToBeDead)),
    }
}

//! Evidence in an export that blocks a redrive, regardless of what the operator states.

use crate::WarningCode;
use crate::read::found::Found;
use crate::read::message::Message;

/// A reason, found in the export, why a message must not be redriven.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Veto {
    /// The work finished, was cancelled or is still live.
    NotDead,
    /// A person rejected the tool call.
    Rejected,
    /// The tool call returned a result that is not an error.
    Succeeded,
    /// An identical later call succeeded.
    LaterCallSucceeded,
    /// An identical earlier call succeeded.
    EarlierCallSucceeded,
}

impl Message {
    /// Records a veto if there is a field that shows it.
    pub(crate) fn veto(&mut self, veto: Veto, path: Option<String>) {
        self.vetoes.extend(path.map(|path| (veto, path)));
    }

    /// Records that a field, if present, shows finished, cancelled or live work.
    pub(crate) fn not_dead(&mut self, field: Option<Found>) {
        self.veto(Veto::NotDead, field.map(|it| it.path));
    }

    /// Records that a field, if present, shows that the job was cancelled on purpose.
    pub(crate) fn cancelled(&mut self, field: Option<Found>) {
        if let Some(field) = &field {
            self.warn(WarningCode::JobCancelled, field.path.as_str());
        }
        self.not_dead(field);
    }

    /// Vetoes a job whose state is known and is not one of the `dead` states.
    pub(crate) fn require_state(&mut self, state: Option<Found>, dead: &[&str]) {
        const CANCELLED: [&str; 4] = ["cancelled", "canceled", "stopped", "deleted"];
        if state.as_ref().is_some_and(|it| CANCELLED.iter().any(|name| it.value.eq_ignore_ascii_case(name))) {
            return self.cancelled(state);
        }
        self.not_dead(state.filter(|it| !dead.iter().any(|dead| it.value.eq_ignore_ascii_case(dead))));
    }

    /// The path of the field that shows a veto.
    pub(crate) fn vetoed(&self, veto: Veto) -> Option<&str> {
        self.vetoes.iter().find(|(it, _)| *it == veto).map(|(_, path)| path.as_str())
    }
}

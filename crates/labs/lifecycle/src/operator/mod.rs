//! The main lab's command interface: each operator command returns everything that the page shows next.

mod fields;
mod guide;
mod progress;
mod screen;
mod trail;

pub use fields::BodyField;
pub use guide::{Advice, Guide, InputKind};
pub use progress::{Challenge, Task};
pub use screen::{Forecast, LabScreen, LiveGate, Transition};
pub use trail::AcceptedAttempt;

use crate::action::Action;
use crate::lab::Session;
use crate::state::{Hold, State};
use machine::{HistoryFull, LinkFault, Machine as _, MomentId};
use std::fmt;

/// An operator command. A command that does not apply in the current state changes nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Command {
    /// Returns the current screen without changing anything.
    Show,
    /// Runs an action of the machine.
    Act(Action),
    /// Returns to the step before a gate refused, keeping the inputs that were changed since. The refusal stays as a branch.
    Rewind,
    /// Does what the [`Guide`] advises, or nothing if the advice has no command, such as `Stop` or `WriteNote`.
    FollowGuide,
    /// Undoes the last step.
    Undo,
    /// Runs the next step of the current branch again.
    Redo,
    /// Goes to the step with this number.
    Jump(u32),
    /// Replaces the run with that of a link.
    Open(String),
}

/// Why a command failed. The run is unchanged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandError {
    /// The history is full.
    HistoryFull,
    /// The link cannot be opened.
    Link(LinkFault),
}

impl fmt::Display for CommandError {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(match self {
            CommandError::HistoryFull => "history_full",
            CommandError::Link(fault) => fault.code(),
        })
    }
}

impl std::error::Error for CommandError {}

impl From<HistoryFull> for CommandError {
    fn from(_: HistoryFull) -> Self {
        CommandError::HistoryFull
    }
}

/// Runs a command and returns the screen after it. `options` are the page's own link options.
///
/// ```
/// use lifecycle::operator::{self, Command};
/// use lifecycle::{Action, Lifecycle, Session, StateName};
///
/// let mut session = Session::new(Lifecycle::course());
/// operator::run(&mut session, &Command::Act(Action::ReceiveCycle), "")?;
/// let screen = operator::run(&mut session, &Command::Act(Action::Hold), "")?;
/// assert_eq!(screen.view.record.state, StateName::Quarantined);
/// assert_eq!(screen.link.as_deref(), Some("5.lifecycle.c~hold"));
/// # Ok::<(), operator::CommandError>(())
/// ```
///
/// # Errors
/// See [`CommandError`].
pub fn run(session: &mut Session, command: &Command, options: &str) -> Result<LabScreen, CommandError> {
    let before = session.history().here();
    let mut step = None;
    match command {
        Command::Act(action) => step = Some(session.act(action)?),
        Command::FollowGuide => {
            let advised = LabScreen::new(session, None, options).guide.command(session.state());
            return run(session, &advised, options);
        }
        Command::Rewind => rewind(session)?,
        Command::Undo => _ = session.back(),
        Command::Redo if session.forward() => {
            let history = session.history();
            let action = history.action(history.here());
            step = action.map(|action| session.lab().apply(&history.moment(before).state, action));
        }
        Command::Jump(number) => _ = session.jump(*number),
        Command::Open(link) => _ = session.open(link).map_err(CommandError::Link)?,
        Command::Show | Command::Redo => {}
    }
    Ok(LabScreen::new(session, step.as_ref(), options))
}

fn rewind(session: &mut Session) -> Result<(), HistoryFull> {
    let Some(target) = before_refusal(session) else { return Ok(()) };
    let history = session.history();
    let here = history.here();
    let since = history.path().into_iter().skip_while(|id| *id != target).skip(1);
    let changes: Vec<Action> =
        since.filter_map(|id| history.action(id)).filter(|action| !action.is_move()).cloned().collect();
    session.jump(target.number());
    // The refused redrive had superseded a hold just before it.
    if session.state().is_holding {
        session.back();
    }
    for change in &changes {
        if let Err(full) = session.act(change) {
            session.jump(here.number());
            return Err(full);
        }
    }
    Ok(())
}

/// Returns the last step before a gate refused the message; `None` unless the message is currently HELD by a gate.
fn before_refusal(session: &Session) -> Option<MomentId> {
    let history = session.history();
    let is_refused = |id: MomentId| {
        matches!(history.moment(id).state.record.life.state, State::Held(Hold::Stopped { .. }))
    };
    history.path().into_iter().rfind(|id| !is_refused(*id)).filter(|id| *id != history.here())
}

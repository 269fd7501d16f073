//! The main lab's command interface: each operator command returns everything that the page shows next.
//!
//! Two things are not part of the course's state machine, so they are recorded alongside the history, not as an [`Action`]:
//!
//! - **Hold**, the decision not to redrive. The message stays QUARANTINED and no counter changes.
//! - **The side effect already happened.** Gate 4 (Known effect) reports this with its only reason code, `unknown_effect`.
//!
//! A link carries both for the step that it opens at, as the options `o` and `e`. Such a link has version 3 or later.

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

use crate::action::{Action, Fixture};
use crate::lab::{Lifecycle, Session};
use crate::record::OutsideEffect;
use crate::state::{Hold, State};
use machine::{HistoryFull, LinkFault, Machine as _, MomentId, StepOf};
use serde::Serialize;
use std::fmt;

/// The link option for "the operator is holding the message".
pub const HOLD_OPTION: char = 'o';

/// The link option for "the side effect already happened".
pub const HAPPENED_OPTION: char = 'e';

/// The first link version that supports these options. A link with a side effect name already has a later version.
const OPTIONS_VERSION: u32 = 3;

/// An operator command. A command that does not apply in the current state changes nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Command {
    /// Returns the current screen without changing anything.
    Show,
    /// Runs an action of the machine.
    Act(Action),
    /// Records the decision to leave a QUARANTINED message in the DLQ.
    Hold,
    /// Records that an earlier attempt did take effect.
    EffectHappened,
    /// Returns to the step before a gate refused, keeping the inputs that were changed since. The refusal stays as a branch.
    Rewind,
    /// Does what the [`Guide`] advises, or nothing if the advice has no command, such as `Stop` or `WriteNote`.
    FollowGuide,
    /// Undoes the hold at this step if there is one, otherwise the last step.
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

/// The side effect of earlier attempts, according to the downstream system. Only `None` passes gate 4 (Known effect).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SideEffect {
    /// No earlier attempt took effect.
    None,
    /// It is unknown whether an earlier attempt took effect.
    Unknown,
    /// An earlier attempt took effect, so a redrive would duplicate it.
    Happened,
}

/// The operator's hold decisions and side effect findings in one [`Session`].
///
/// ```
/// use lifecycle::operator::{Command, Operator};
/// use lifecycle::{Action, Lifecycle, Session, StateName};
///
/// let (mut session, mut operator) = (Session::new(Lifecycle::course()), Operator::default());
/// operator.run(&mut session, &Command::Act(Action::ReceiveCycle), "")?;
/// let screen = operator.run(&mut session, &Command::Hold, "")?;
/// assert_eq!(screen.view.record.state, StateName::Quarantined);
/// assert_eq!(screen.link.as_deref(), Some("3.lifecycle.c..o"));
/// # Ok::<(), lifecycle::operator::CommandError>(())
/// ```
#[derive(Clone, Default, Debug)]
pub struct Operator {
    /// The numbers of the steps at which the operator decided to hold the message.
    holds: Vec<u32>,
    /// Each step that set the side effect, and whether it was set to "already happened". The last such step on the path applies.
    findings: Vec<(u32, bool)>,
}

impl Operator {
    /// Runs a command and returns the screen after it. `options` are the page's own link options.
    ///
    /// # Errors
    /// See [`CommandError`].
    pub fn run(
        &mut self,
        session: &mut Session,
        command: &Command,
        options: &str,
    ) -> Result<LabScreen, CommandError> {
        let before = session.history().here();
        let mut step = None;
        match command {
            Command::Act(action) => step = Some(self.act(session, action, false)?),
            Command::EffectHappened => {
                step = Some(self.act(
                    session,
                    &Action::Turn(Fixture::OutsideEffect(OutsideEffect::Unknown)),
                    true,
                )?);
            }
            Command::FollowGuide => {
                let advised = LabScreen::new(self, session, None, options).guide.command(session.state());
                return self.run(session, &advised, options);
            }
            Command::Hold => self.hold(session),
            Command::Rewind => self.rewind(session)?,
            Command::Undo if self.is_holding(session) => self.holds.retain(|held| *held != before.number()),
            Command::Undo => _ = session.back(),
            Command::Redo if session.forward() => {
                let history = session.history();
                let action = history.action(history.here());
                step = action.map(|action| session.lab().apply(&history.moment(before).state, action));
            }
            Command::Jump(number) => _ = session.jump(*number),
            Command::Open(link) => self.open(session, link).map_err(CommandError::Link)?,
            Command::Show | Command::Redo => {}
        }
        Ok(LabScreen::new(self, session, step.as_ref(), options))
    }

    fn act(
        &mut self,
        session: &mut Session,
        action: &Action,
        happened: bool,
    ) -> Result<StepOf<Lifecycle>, HistoryFull> {
        let step = session.act(action)?;
        if sets_effect(action) {
            self.record_finding(session.history().here(), happened);
        }
        Ok(step)
    }

    fn record_finding(&mut self, step: MomentId, happened: bool) {
        self.findings.retain(|(at, _)| *at != step.number());
        self.findings.push((step.number(), happened));
    }

    fn happened_steps(&self, session: &Session) -> Vec<u32> {
        let history = session.history();
        let sets = |step| history.find(step).and_then(|id| history.action(id)).is_some_and(sets_effect);
        self.findings
            .iter()
            .filter(|(step, happened)| *happened && sets(*step))
            .map(|(step, _)| *step)
            .collect()
    }

    fn hold(&mut self, session: &Session) {
        if can_hold(session) && !self.is_holding(session) {
            self.holds.push(session.history().here().number());
        }
    }

    fn is_holding(&self, session: &Session) -> bool {
        self.holds.contains(&session.history().here().number())
    }

    /// Returns what was known about the side effect at a step.
    fn effect(&self, session: &Session, step: MomentId) -> SideEffect {
        let history = session.history();
        if history.moment(step).state.record.outside_effect == OutsideEffect::Known {
            return SideEffect::None;
        }
        let finding = |id: &MomentId| {
            let recorded = self.findings.iter().find(|(at, _)| *at == id.number());
            // A step replayed from a link may have no recorded finding; treat its side effect as unknown.
            recorded
                .map(|(_, happened)| *happened)
                .or(history.action(*id).is_some_and(sets_effect).then_some(false))
        };
        match history.path_to(step).iter().rev().find_map(finding) {
            Some(true) => SideEffect::Happened,
            _ => SideEffect::Unknown,
        }
    }

    fn rewind(&mut self, session: &mut Session) -> Result<(), HistoryFull> {
        let Some(target) = before_refusal(session) else { return Ok(()) };
        let history = session.history();
        let here = history.here();
        let happened = self.effect(session, here) == SideEffect::Happened;
        let since = history.path().into_iter().skip_while(|id| *id != target).skip(1);
        let changes: Vec<Action> =
            since.filter_map(|id| history.action(id)).filter(|action| !action.is_move()).cloned().collect();
        session.jump(target.number());
        for change in &changes {
            if let Err(full) = session.act(change) {
                session.jump(here.number());
                return Err(full);
            }
        }
        // The refused redrive superseded any hold at this step.
        self.holds.retain(|held| *held != target.number());
        self.record_finding(session.history().here(), happened);
        Ok(())
    }

    fn open(&mut self, session: &mut Session, link: &str) -> Result<(), LinkFault> {
        let options = session.open(link)?;
        *self = Operator::default();
        if options.contains(HOLD_OPTION) {
            self.hold(session);
        }
        let history = session.history();
        if let Some(step) =
            history.path().into_iter().rfind(|id| history.action(*id).is_some_and(sets_effect))
        {
            self.record_finding(step, options.contains(HAPPENED_OPTION));
        }
        Ok(())
    }

    fn link(&self, session: &Session, page_options: &str) -> Option<String> {
        let mut options = page_options.to_owned();
        if self.is_holding(session) {
            options.push(HOLD_OPTION);
        }
        if self.effect(session, session.history().here()) == SideEffect::Happened {
            options.push(HAPPENED_OPTION);
        }
        let link = session.link(&options).ok()?;
        if options == page_options || session.label().is_some() {
            return Some(link);
        }
        // An older page would silently drop these options. With the higher version, it reports that the link is too new.
        Some(format!("{OPTIONS_VERSION}.{}", link.split_once('.')?.1))
    }
}

fn sets_effect(action: &Action) -> bool {
    matches!(action, Action::Turn(Fixture::OutsideEffect(_)))
}

fn can_hold(session: &Session) -> bool {
    session.state().record.life.state == State::Quarantined
}

/// Returns the last step before a gate refused the message; `None` unless the message is currently HELD by a gate.
fn before_refusal(session: &Session) -> Option<MomentId> {
    let history = session.history();
    let is_refused = |id: MomentId| {
        matches!(history.moment(id).state.record.life.state, State::Held(Hold::Stopped { .. }))
    };
    history.path().into_iter().rfind(|id| !is_refused(*id)).filter(|id| *id != history.here())
}

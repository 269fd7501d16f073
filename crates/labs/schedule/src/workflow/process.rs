//! The process as data: a loan approval in six steps, and its compensation steps.

use serde::Serialize;

/// The task that a step performs, which also serves as the step's name.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Task {
    /// Verifies the customer's identity. Safe to repeat.
    CheckIdentity,
    /// Queries the credit bureau. Safe to repeat in this model, although a real bureau may charge per query.
    AskBureau,
    /// Reserves the funds.
    ReserveMoney,
    /// Waits until the customer signs or the timer fires.
    AwaitSignature,
    /// Pays the loan out.
    PayOut,
    /// Notifies the customer that the loan was paid.
    Notify,
    /// Releases the reserved funds.
    ReleaseMoney,
    /// Notifies the customer that the loan was declined.
    Decline,
}

/// A step of the process.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Step {
    /// The task that the step performs.
    pub task: Task,
    /// The number of attempts before compensation starts, at most [`MAX_TRIES`]. A step with 0 is never rejected.
    pub tries: u8,
    /// Whether the step's wait can time out.
    pub has_timer: bool,
    /// The task in [`Process::undo`] that compensates for this step if a later step fails.
    pub compensation: Option<Task>,
    /// Whether the call has an idempotency key. If so, the external system returns its first response to a retry and does no
    /// more.
    pub is_keyed: bool,
}

/// The number of forward steps.
pub const STEPS: usize = 6;

/// The number of compensation steps.
pub const UNDOING: usize = 2;

/// The maximum value of [`Step::tries`].
pub const MAX_TRIES: u8 = 3;

/// A process: its forward steps, and the compensation steps that run if one of them fails.
///
/// A *place* is a position across both lists: 0 to 5 are the forward steps, 6 is done, 7 and 8 are compensation, and 9 is undone.
///
/// ```
/// use schedule::workflow::{Process, Task};
/// let loan = Process::loan(true);
/// assert_eq!(loan.step(4).map(|step| step.task), Some(Task::PayOut));
/// // If the bureau rejects, nothing is reserved yet, so the loan is declined. If the bank rejects, the funds are released first.
/// let then = |place| loan.step(loan.after(place, true)).map(|step| step.task);
/// assert_eq!((then(1), then(4)), (Some(Task::Decline), Some(Task::ReleaseMoney)));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Process {
    /// The forward steps, in order.
    pub steps: [Step; STEPS],
    /// The steps that run after a permanent failure. Compensation is skipped for steps that had not completed.
    pub undo: [Step; UNDOING],
}

/// The position after the last forward step.
pub(crate) const DONE: u8 = 6;

/// The position after the last compensation step.
pub(crate) const UNDONE: u8 = 9;

impl Process {
    /// The loan approval process, with or without idempotency keys.
    pub fn loan(is_keyed: bool) -> Self {
        let step = |task| Step { task, tries: 0, has_timer: false, compensation: None, is_keyed };
        Process {
            steps: [
                step(Task::CheckIdentity),
                Step { tries: 3, ..step(Task::AskBureau) },
                Step { compensation: Some(Task::ReleaseMoney), ..step(Task::ReserveMoney) },
                Step { has_timer: true, ..step(Task::AwaitSignature) },
                Step { tries: 1, ..step(Task::PayOut) },
                step(Task::Notify),
            ],
            undo: [step(Task::ReleaseMoney), step(Task::Decline)],
        }
    }

    /// The step at a position; `None` at the two end positions.
    pub fn step(&self, place: u8) -> Option<Step> {
        let place = usize::from(place);
        self.steps.get(place).or_else(|| self.undo.get(place.checked_sub(STEPS + 1)?)).copied()
    }

    /// The next position after the step at `place` has completed or permanently failed.
    pub fn after(&self, place: u8, has_failed: bool) -> u8 {
        if !has_failed || place >= DONE {
            return place.saturating_add(1).min(UNDONE);
        }
        let is_due = |undo: &&Step| {
            let undone = self.steps.iter().position(|step| step.compensation == Some(undo.task));
            undone.is_none_or(|undone| undone < usize::from(place))
        };
        let left_out = self.undo.iter().take_while(|undo| !is_due(undo)).count();
        u8::try_from(left_out).map_or(UNDONE, |left_out| DONE + 1 + left_out)
    }
}

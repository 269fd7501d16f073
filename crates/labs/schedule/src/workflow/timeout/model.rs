//! The state machine of a payout timeout, which drives a loan through one faulty call and its recovery.

use crate::workflow::verdict::MAX_ACTIONS;
use crate::workflow::{Action, Answer, Move, State, Task, Variant, Verdict, Which, Worker, Workflow};
use machine::Machine;
use serde::Serialize;

/// What happens to the payout call.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum CallFault {
    /// The bank pays, but its response is lost. The worker sees a timeout.
    ResponseLost,
    /// The request never reaches the bank. The worker sees the same timeout.
    RequestLost,
    /// The bank rejects the payout, and its response arrives.
    Rejected,
}

/// How the workflow handles a timeout of the payout.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Recovery {
    /// Assumes that nothing was paid, and cancels the loan.
    Compensate,
    /// Sends the call again, with its idempotency key if the design has one.
    Retry,
    /// Asks the bank, and cancels the loan only if nothing was paid.
    Reconcile,
}

impl Recovery {
    pub(super) const ALL: [Recovery; 3] = [Recovery::Compensate, Recovery::Retry, Recovery::Reconcile];
}

/// An action of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimeoutAction {
    /// The worker calls the bank.
    Call(CallFault),
    /// The worker handles the timeout, and the loan runs to its end.
    Recover(Recovery),
}

/// Something that happens between the payout call and the end of the loan.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TimeoutEvent {
    /// The payout request reaches the bank.
    Requested,
    /// The payout request is lost.
    RequestLost,
    /// The bank pays the customer.
    Paid,
    /// The bank's response is lost.
    ResponseLost,
    /// The bank's rejection reaches the worker.
    Rejected,
    /// The worker stops waiting for a response.
    TimedOut,
    /// The worker records the timeout as a failed payout.
    AssumedUnpaid,
    /// The payout request is sent again.
    Retried,
    /// The bank recognizes the idempotency key and pays nothing more.
    Deduplicated,
    /// The worker asks the bank for the payout's status.
    Queried,
    /// The bank reports that it has paid.
    ConfirmedPaid,
    /// The bank reports that it has not paid.
    ConfirmedUnpaid,
    /// The reserved funds are released.
    Released,
    /// The customer is notified that the loan was paid.
    Notified,
    /// The customer is notified that the loan was declined.
    Declined,
}

/// The actions taken so far, which determine the state of the loan.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimeoutState {
    pub(super) fault: Option<CallFault>,
    pub(super) recovery: Option<Recovery>,
}

/// The state machine of a payout timeout. It starts with a signed loan whose worker is about to pay it out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PayoutTimeout {
    pub(super) workflow: Workflow,
}

/// A loan, and its events since the payout call.
pub(super) struct Trace<'a> {
    workflow: &'a Workflow,
    pub(super) loan: State,
    pub(super) events: Vec<TimeoutEvent>,
}

const STEP: Action = Action::Step(Which::First);

impl PayoutTimeout {
    /// The scenario for one design.
    pub fn new(variant: Variant) -> Self {
        PayoutTimeout { workflow: Workflow { variant } }
    }

    pub(super) fn trace(&self, state: TimeoutState) -> Trace<'_> {
        let mut trace = Trace::before_payout(&self.workflow);
        if let Some(fault) = state.fault {
            trace.call(fault);
        }
        if let Some(recovery) = state.recovery {
            trace.recover(recovery);
        }
        trace
    }

    pub(super) fn verdict(&self, state: TimeoutState) -> Verdict {
        self.workflow.verdict(&self.trace(state).loan)
    }
}

impl TimeoutState {
    /// Whether the call has timed out and nothing has been done about it.
    pub(super) fn is_unknown(self) -> bool {
        self.fault.is_some_and(|fault| fault != CallFault::Rejected) && self.recovery.is_none()
    }

    /// Applies an action. An action that is not available leaves the state unchanged.
    fn after(self, action: TimeoutAction) -> Self {
        match action {
            TimeoutAction::Call(fault) if self.fault.is_none() => TimeoutState { fault: Some(fault), ..self },
            TimeoutAction::Recover(recovery) if self.is_unknown() => {
                TimeoutState { recovery: Some(recovery), ..self }
            }
            _ => self,
        }
    }
}

impl<'a> Trace<'a> {
    fn before_payout(workflow: &'a Workflow) -> Self {
        let is_about_to_pay = |worker: Worker| {
            let step = workflow.variant.process.step(worker.place);
            worker.next == Move::Act && step.is_some_and(|step| step.task == Task::PayOut)
        };
        let run = std::iter::successors(Some(workflow.initial()), |loan| {
            workflow.fair(loan, Action::Sign).map(|(_, next)| next)
        });
        let loan = run.take(MAX_ACTIONS).find(|loan| loan.volatile.workers[0].is_some_and(is_about_to_pay));
        Trace { workflow, loan: loan.unwrap_or_default(), events: Vec::new() }
    }

    fn call(&mut self, fault: CallFault) {
        match fault {
            CallFault::ResponseLost => {
                self.events.push(TimeoutEvent::Requested);
                self.apply(STEP);
                self.events.extend([TimeoutEvent::ResponseLost, TimeoutEvent::TimedOut]);
            }
            CallFault::RequestLost => self.events.extend([TimeoutEvent::RequestLost, TimeoutEvent::TimedOut]),
            CallFault::Rejected => {
                self.events.push(TimeoutEvent::Requested);
                self.apply(Action::Refuse(Which::First));
                self.finish();
            }
        }
    }

    fn recover(&mut self, recovery: Recovery) {
        match recovery {
            Recovery::Compensate => {
                self.events.push(TimeoutEvent::AssumedUnpaid);
                self.resume(Move::Write, true);
            }
            Recovery::Retry => {
                self.events.push(TimeoutEvent::Retried);
                self.resume(Move::Act, false);
                self.apply(STEP);
                self.events.push(TimeoutEvent::ConfirmedPaid);
            }
            Recovery::Reconcile => {
                let is_paid = self.times(Task::PayOut) > 0;
                let status =
                    if is_paid { TimeoutEvent::ConfirmedPaid } else { TimeoutEvent::ConfirmedUnpaid };
                self.events.extend([TimeoutEvent::Queried, status]);
                self.resume(Move::Write, !is_paid);
            }
        }
        self.finish();
    }

    /// Overrides the worker's next operation and whether it treats the payout as rejected, regardless of what the bank did.
    fn resume(&mut self, next: Move, is_refused: bool) {
        let worker = &mut self.loan.volatile.workers[0];
        *worker = worker.map(|worker| Worker { next, is_refused, ..worker });
    }

    fn finish(&mut self) {
        for _ in 0..MAX_ACTIONS {
            let Some((action, _)) = self.workflow.fair(&self.loan, Action::Sign) else { break };
            self.apply(action);
        }
    }

    fn apply(&mut self, action: Action) {
        let (loan, answer) = self.workflow.step(&self.loan, &action, &mut |_| ());
        self.loan = loan;
        self.events.extend(match answer {
            Answer::Did(Task::PayOut) => Some(TimeoutEvent::Paid),
            Answer::Known(Task::PayOut) => Some(TimeoutEvent::Deduplicated),
            Answer::Failed(Task::PayOut) => Some(TimeoutEvent::Rejected),
            Answer::Did(Task::ReleaseMoney) => Some(TimeoutEvent::Released),
            Answer::Did(Task::Notify) => Some(TimeoutEvent::Notified),
            Answer::Did(Task::Decline) => Some(TimeoutEvent::Declined),
            _ => None,
        });
    }

    /// How often a task's side effect has happened.
    pub(super) fn times(&self, task: Task) -> u8 {
        crate::workflow::worker::effect(task).map_or(0, |at| self.loan.outside.times[at])
    }
}

impl Machine for PayoutTimeout {
    type State = TimeoutState;
    type Action = TimeoutAction;
    type Answer = Verdict;
    type Event = Verdict;

    fn initial(&self) -> TimeoutState {
        TimeoutState::default()
    }

    fn actions(&self, state: &TimeoutState) -> Vec<TimeoutAction> {
        let all = super::link_codec::LETTERS.into_iter().map(|(action, _)| action);
        all.filter(|&action| state.after(action) != *state).collect()
    }

    fn step(
        &self,
        state: &TimeoutState,
        action: &TimeoutAction,
        emit: &mut impl FnMut(Verdict),
    ) -> (TimeoutState, Verdict) {
        let next = state.after(*action);
        let verdict = self.verdict(next);
        emit(verdict);
        (next, verdict)
    }
}

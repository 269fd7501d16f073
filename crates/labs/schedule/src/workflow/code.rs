//! The code listing of a variant, and the line that each worker runs next.

use super::process::{DONE, Step, Task};
use super::run::Workflow;
use super::variant::{Claim, Variant};
use super::world::{Move, State, Worker};
use serde::Serialize;

/// A line of code.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Line {
    /// The text of the line.
    pub code: &'static str,
    /// The step that the line performs; null for lines that read or update the status.
    pub task: Option<Task>,
    /// For each of the two workers, whether it runs this line next.
    pub is_next: [bool; 2],
}

impl Workflow {
    /// The whole listing. A cron job goes through it once per step; a durable workflow runs it from top to bottom.
    pub fn lines(&self, state: &State) -> Vec<Line> {
        let variant = &self.variant;
        let is_next = |is_at: &dyn Fn(Worker) -> bool| state.volatile.workers.map(|it| it.is_some_and(is_at));
        let around = |code, next| Line { code, task: None, is_next: is_next(&|it| Some(it.next) == next) };
        let is_marked = matches!(variant.claim, Claim::Mark { .. });
        let mut lines = Vec::new();
        if !variant.is_replayed() {
            lines.push(around(read(variant), None));
            lines.extend(is_marked.then(|| around(MARK, Some(Move::Mark))));
        }
        let places = (0..).zip(variant.process.steps).chain((DONE + 1..).zip(variant.process.undo));
        lines.extend(places.map(|(place, step): (u8, Step)| {
            // A durable workflow stays on a line until the step's completion is recorded.
            let is_at = |it: Worker| it.place == place && (it.next == Move::Act || variant.is_replayed());
            Line {
                code: call(variant, step, state.durable.is_corrected),
                task: Some(step.task),
                is_next: is_next(&is_at),
            }
        }));
        if !variant.is_replayed() {
            lines.push(around(write(variant), Some(Move::Write)));
            lines.extend((variant.claim == Claim::Mark { is_reaped: true }).then(|| around(REAP, None)));
        }
        lines
    }
}

const MARK: &str = "UPDATE loans SET status = 'DOING_' || :status WHERE id = :id;";
const REAP: &str = "UPDATE loans SET status = substr(status, 7) \
     WHERE status LIKE 'DOING_%' AND changed_at < now() - interval '10 minutes';  -- another job";

fn read(variant: &Variant) -> &'static str {
    match variant.claim {
        Claim::None => "SELECT status FROM loans WHERE id = :id;",
        Claim::Mark { .. } => "SELECT status FROM loans WHERE id = :id AND status NOT LIKE 'DOING_%';",
        Claim::Lease => {
            "UPDATE loans SET worker = :me, leased_until = clock_timestamp() + interval '2 minutes' \
             WHERE id = :id AND (worker IS NULL OR leased_until < now()) RETURNING status;"
        }
    }
}

fn write(variant: &Variant) -> &'static str {
    match (variant.claim == Claim::Lease, variant.is_guarded) {
        (false, false) => "UPDATE loans SET status = :next, attempts = :attempts WHERE id = :id;",
        (false, true) => {
            "UPDATE loans SET status = :next, attempts = :attempts \
             WHERE id = :id AND status IN (:status, 'DOING_' || :status);"
        }
        (true, false) => {
            "UPDATE loans SET status = :next, attempts = :attempts, worker = NULL WHERE id = :id;"
        }
        (true, true) => {
            "UPDATE loans SET status = :next, attempts = :attempts, worker = NULL \
             WHERE id = :id AND status = :status AND worker = :me;"
        }
    }
}

fn call(variant: &Variant, step: Step, is_corrected: bool) -> &'static str {
    match step.task {
        Task::CheckIdentity => "identity.check(customer)",
        Task::AskBureau if variant.is_replayed() => "bureau.ask(customer, max_attempts = 3)",
        Task::AskBureau => "bureau.ask(customer)",
        // The fixed code follows the branch in the history instead of reading the clock.
        Task::ReserveMoney if is_corrected => "bank.reserve_today(amount, key)",
        Task::ReserveMoney if variant.reads_clock() => {
            "if now() < closing { bank.reserve_today(amount, key) } else { bank.reserve_overnight(amount, key) }"
        }
        Task::ReserveMoney if step.is_keyed => "bank.reserve(amount, key = loan + '/reserve')",
        Task::ReserveMoney => "bank.reserve(amount)",
        Task::AwaitSignature if variant.is_replayed() => "wait_for(signature, timer = 7 days)",
        Task::AwaitSignature => "if signed_at is null and now() > sign_until { compensate() }",
        Task::PayOut if step.is_keyed => "bank.pay_out(amount, key = loan + '/pay_out')",
        Task::PayOut => "bank.pay_out(amount)",
        Task::Notify if step.is_keyed => "mail.send(paid, key = loan + '/notify')",
        Task::Notify => "mail.send(paid)",
        Task::ReleaseMoney if step.is_keyed => "bank.release(amount, key = loan + '/release')",
        Task::ReleaseMoney => "bank.release(amount)",
        Task::Decline if step.is_keyed => "mail.send(declined, key = loan + '/decline')",
        Task::Decline => "mail.send(declined)",
    }
}

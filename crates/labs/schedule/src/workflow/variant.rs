//! The variants as data: where progress is stored, how workers exclude each other, and which safeguards apply.

use super::process::Process;
use serde::Serialize;

/// Where progress is stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Store {
    /// In a status column. A cron job polls it, performs one step, and writes the next status.
    Status,
    /// In an event history. The code is replayed from the start, and recorded steps are not executed again.
    History {
        /// Whether the code branches on the current time, which is nondeterministic: after the bank's closing time, it reserves
        /// the funds with a different call and the same idempotency key.
        reads_clock: bool,
    },
}

/// How a second worker is kept from running the same step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    /// No mutual exclusion.
    None,
    /// An in-progress marker in the status column, written after the row is read and before the step runs.
    Mark {
        /// Whether a reaper job resets stale markers.
        is_reaped: bool,
    },
    /// A lease that expires by itself, acquired in the same statement that reads the row.
    Lease,
}

/// Something that a variant requires you to build, operate or guarantee.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Need {
    /// A job that polls.
    Poll,
    /// A status column, with a value for each step.
    StatusColumn,
    /// A column that counts attempts, and the logic that gives up.
    TriesColumn,
    /// A deadline column for the wait, and the logic that checks it.
    DueColumn,
    /// Compensation steps.
    Compensation,
    /// An additional in-progress status for each step.
    Mark,
    /// A job that resets stale in-progress markers.
    Reaper,
    /// An expiring claim, acquired in the same statement that reads the row.
    Lease,
    /// A conditional update, which succeeds only if the row is unchanged since it was read.
    GuardedWrite,
    /// An idempotency key for each step, which the external system honors.
    Keys,
    /// A workflow engine that stores histories, timers and attempt counts.
    Engine,
    /// Deterministic workflow code: no clock reads, randomness or direct I/O.
    Determinism,
}

/// A design for running the process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Variant {
    /// The identifier used in links, tables and display text.
    pub name: &'static str,
    /// The process, including which steps have idempotency keys.
    pub process: Process,
    /// Where progress is stored.
    pub store: Store,
    /// How a second worker is kept from running the same step.
    pub claim: Claim,
    /// Whether the progress update is conditional: the step must be unchanged, and the worker must still hold its lease, if any.
    pub is_guarded: bool,
}

impl Variant {
    /// A cron job over a status column, without idempotency keys.
    fn cron(name: &'static str, claim: Claim) -> Self {
        Variant { name, process: Process::loan(false), store: Store::Status, claim, is_guarded: false }
    }

    /// A durable workflow, replayed from an event history.
    fn durable(name: &'static str, is_keyed: bool, reads_clock: bool) -> Self {
        Variant {
            name,
            process: Process::loan(is_keyed),
            store: Store::History { reads_clock },
            claim: Claim::Lease,
            is_guarded: true,
        }
    }

    /// Whether this is a durable workflow, which replays completed steps from its history.
    pub fn is_replayed(&self) -> bool {
        self.store != Store::Status
    }

    /// Whether the code branches on the current time.
    pub(crate) fn reads_clock(&self) -> bool {
        self.store == Store::History { reads_clock: true }
    }

    /// The mechanisms that this variant needs, which the application or a workflow engine must supply.
    pub fn needs(&self) -> Vec<Need> {
        let mut needs = vec![Need::Compensation];
        if self.is_replayed() {
            needs.extend([Need::Engine, Need::Determinism]);
        } else {
            needs.extend([Need::Poll, Need::StatusColumn, Need::TriesColumn, Need::DueColumn]);
            match self.claim {
                Claim::None => {}
                Claim::Mark { is_reaped: false } => needs.push(Need::Mark),
                Claim::Mark { is_reaped: true } => needs.extend([Need::Mark, Need::Reaper]),
                Claim::Lease => needs.push(Need::Lease),
            }
            if self.is_guarded {
                needs.push(Need::GuardedWrite);
            }
        }
        if self.process.steps.iter().any(|step| step.is_keyed) {
            needs.push(Need::Keys);
        }
        needs
    }
}

/// Every variant: three flawed cron designs, the repaired one, the durable workflow, and two broken versions of that.
///
/// ```
/// use schedule::workflow::variants;
/// let variants = variants();
/// let needs = |name| variants.iter().find(|variant| variant.name == name).unwrap().needs().len();
/// assert_eq!((needs("status-after"), needs("status-and-key"), needs("durable-workflow")), (5, 8, 4));
/// ```
pub fn variants() -> Vec<Variant> {
    vec![
        Variant::cron("status-after", Claim::None),
        Variant::cron("status-before", Claim::Mark { is_reaped: false }),
        Variant::cron("status-before-with-reaper", Claim::Mark { is_reaped: true }),
        Variant {
            process: Process::loan(true),
            is_guarded: true,
            ..Variant::cron("status-and-key", Claim::Lease)
        },
        Variant::durable("durable-workflow", true, false),
        Variant::durable("durable-workflow-without-keys", false, false),
        Variant::durable("workflow-that-reads-the-clock", true, true),
    ]
}

//! Faults that can be injected into a day, and their validation.

use super::day::DAY;
use super::settings::{Parameter, Settings};
use serde::Serialize;

/// The maximum number of interventions in a day.
pub const MAX_INTERVENTIONS: usize = 100;

/// A failure, or a recovery from one. Replicas are numbered from 0, and replica 0 is the first leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// The replica crashes, which aborts its active runs.
    Die(u32),
    /// The replica restarts, without its in-memory state.
    Return(u32),
    /// The replica pauses for this many seconds, then resumes where it stopped.
    Pause(u32, u32),
    /// The replica cannot reach the lease store for this many seconds. It can still reach everything else.
    CutOff(u32, u32),
    /// No replica can reach the lease store for this many seconds.
    StoreDown(u32),
}

/// A fault and the time at which it is injected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Intervention {
    /// Seconds from midnight.
    pub at: u32,
    /// The fault to inject.
    pub fault: Fault,
}

/// Why an intervention was rejected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// Its time is earlier than the previous intervention's.
    InThePast,
    /// Its time is at or after the end of the day.
    AfterTheEnd,
    /// Its duration is zero, or longer than a day.
    OutOfBounds,
    /// There is no replica with this number.
    NoSuchReplica,
    /// The replica has crashed.
    Dead,
    /// The replica has not crashed, so it cannot restart.
    Alive,
    /// The replica is already paused.
    Paused,
    /// Leader election is off, so there is no lease store.
    NoLeaseStore,
    /// The day already has the maximum number of interventions.
    TooMany,
}

/// Checks whether `next` is valid after the interventions in `done`.
pub(super) fn allows(settings: &Settings, done: &[Intervention], next: Intervention) -> Result<(), Refusal> {
    if done.len() >= MAX_INTERVENTIONS {
        return Err(Refusal::TooMany);
    }
    if done.last().is_some_and(|last| next.at < last.at) {
        return Err(Refusal::InThePast);
    }
    if next.at >= DAY {
        return Err(Refusal::AfterTheEnd);
    }
    let (replica, seconds) = match next.fault {
        Fault::Die(replica) | Fault::Return(replica) => (replica, 1),
        Fault::Pause(replica, seconds) | Fault::CutOff(replica, seconds) => (replica, seconds),
        Fault::StoreDown(seconds) => (0, seconds),
    };
    if replica >= settings.get(Parameter::Replicas) {
        return Err(Refusal::NoSuchReplica);
    }
    if !(1..=DAY).contains(&seconds) {
        return Err(Refusal::OutOfBounds);
    }
    let (mut is_crashed, mut resumes_at) = (false, 0);
    for before in done {
        match before.fault {
            Fault::Die(it) if it == replica => (is_crashed, resumes_at) = (true, 0),
            Fault::Return(it) if it == replica => is_crashed = false,
            Fault::Pause(it, seconds) if it == replica => resumes_at = before.at.saturating_add(seconds),
            _ => {}
        }
    }
    match next.fault {
        Fault::Return(_) if !is_crashed => Err(Refusal::Alive),
        Fault::Die(_) | Fault::Pause(..) if is_crashed => Err(Refusal::Dead),
        Fault::Pause(..) if next.at < resumes_at => Err(Refusal::Paused),
        Fault::CutOff(..) | Fault::StoreDown(_) if !settings.is(Parameter::Coordination) => {
            Err(Refusal::NoLeaseStore)
        }
        _ => Ok(()),
    }
}

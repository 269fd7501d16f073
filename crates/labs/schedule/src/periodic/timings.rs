//! When a day's side effects and lease renewals happened.

use serde::Serialize;

/// The times of a [`Day`](super::Day) that its runs and terms do not give, in seconds from midnight.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Timings {
    /// For each run of the day, when it attempted its side effect; null if it never did.
    pub effects: Vec<Option<u32>>,
    /// The successful renewals, in order.
    pub renewals: Vec<Renewals>,
}

/// Renewals of the lease by one replica, none of them late.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Renewals {
    /// The replica's index, from 0.
    pub replica: u32,
    /// The first renewal.
    pub first: u32,
    /// The last renewal.
    pub last: u32,
    /// The seconds between two of them.
    pub interval: u32,
}

impl Timings {
    pub(super) fn add_renewal(&mut self, replica: u32, now: u32, interval: u32) {
        match self.renewals.last_mut() {
            Some(it) if it.replica == replica && it.last + interval == now => it.last = now,
            _ => self.renewals.push(Renewals { replica, first: now, last: now, interval }),
        }
    }
}

//! Ten million timers in memory: three stores that fire the same timers in the same order, at different costs.
//!
//! Each of N users has one timer, due at a random second within about 48 days. Workers poll every minute and claim up to 500 due
//! timers under a lease. In one batch out of a hundred, the worker crashes halfway. When the lease expires the whole batch is
//! claimed again, and the timers that already fired are deduplicated. A store ([`Kind`]) is a bucket calendar, a binary heap or a
//! hierarchical timing wheel. Its memory use is known before allocation ([`bytes_for`]), and the workload ([`Bulk`]) runs in
//! slices.
//!
//! Simplifications: a timer is only an ID and a due time, with no payload. Nothing is written to disk, so a crash of the store
//! would lose every timer. Measuring the elapsed time is up to the caller.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

mod plan;
mod near;
mod buckets;
mod heap;
mod wheel;
mod store;
mod work;

pub use plan::{BATCH, LEASE, MAX_TIMERS, POLL, SPAN, due};
pub use store::{Kind, Refusal, bytes_for};
pub use work::{Bulk, Tally};

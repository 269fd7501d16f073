//! Timers stored as database rows and polled by workers: which claim query fires each timer once, even if a worker crashes.
//!
//! Two workers share two rows. A worker locks the due rows, claims them, does the work, and marks them done. It can crash before
//! any of these operations, stall, and restart. A [`Variant`] describes a design, and its SQL is generated from it
//! ([`Variant::statements`]); the tests run the same SQL on real databases. [`cells`] model-checks a variant, [`points()`] tries
//! each crash point, [`aftermath`] plays out one crash, and [`visits()`] computes how many rows a claim query scans.
//!
//! **The course's own query** is the variant `as-the-course-writes-it`. Its `SELECT` finds `PENDING` rows with no active lease,
//! and its `UPDATE` makes them `CLAIMED`. A claimed row never returns to `PENDING`, so its lease is never checked. If a worker
//! crashes, its timers never fire, although the course says that the query reclaims them. The course's dashboard metric
//! ([`Timers::overdue`]) does reveal them. The variant `lease` has the condition that reclaims them:
//! `status = 'PENDING' OR status = 'CLAIMED' AND lease_expires_at < now()`.
//!
//! Simplifications: a transaction takes less than a tick, and the database detects a crashed worker immediately. (In a real
//! database, an open transaction keeps its rows locked and `now()` returns the transaction's start time, so leases are computed
//! from `clock_timestamp()`.) Only the database's clock is used, never a worker's. The side effect is a row in the same database;
//! an external system would have to deduplicate by idempotency key.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

mod variant;
mod sql;
mod table;
mod worker;
mod lab;
mod verdict;
mod link_codec;
mod packed;
mod matrix;
mod points;
mod scene;
mod visits;
mod view;

pub use crate::timeline::MomentView;
pub use lab::{Action, Answer, Refusal, Timers};
pub use link_codec::{Link, Session};
pub use matrix::{Cell, FaultModel, Found, Run, VariantRow, Within, cells, every_run};
pub use points::{Point, points, recoveries};
pub use scene::Scene;
pub use sql::{DASHBOARD, Line};
pub use table::{DUE_AT, MAX_TICKS, Row, State, Status, TIMERS};
pub use variant::{Claim, First, Variant, variants};
pub use verdict::{Verdict, aftermath, finish};
pub use view::{RowView, ScreenView, StepView, TimersView, Views, WorkerView};
pub use visits::{Backlog, Index, IndexVisits, MAX_POLLS, Visit, visits};
pub use worker::{Next, WORKERS, Worker};

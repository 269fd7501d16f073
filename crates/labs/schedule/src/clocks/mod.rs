//! Clock skew and last write wins: writers with unreliable wall clocks share one record, and some writes are silently lost.
//!
//! Two or three writers read the record, write a value based on it, and wait for the store's response. A write can be delayed for
//! any length of time. The same writes can be run under five policies ([`POLICIES`]): newest timestamp wins, compare-and-set on a
//! version, a database sequence, a logical clock, and a vector clock. The lab reports each write's outcome ([`Fate`]), and the
//! model checker finds the worst outcome for each policy and clock fault ([`cells`]).
//!
//! **What counts as lost.** A write is lost if the store acknowledged it, but the record holds neither the write nor anything
//! based on it, so later readers never see it. (Its writer still remembers it, and may restore it with the next write.) There are
//! two causes:
//! - [`Fate::NewestLost`]: an *older* write beat a newer one, because the timestamps were in the wrong order;
//! - [`Fate::ConcurrentLost`]: neither write had seen the other, and one was dropped without an error.
//!
//! The writes that a lost write was based on are lost with it, unless the record still includes them.
//! A rejected write is not lost, because its writer gets an error. Neither is a write replaced by one that had seen it.
//!
//! Simplifications: there is one store, so replication is not modeled. No message is lost or duplicated. A value is only the set
//! of writes that it is based on.

mod policy;
mod clock;
mod stopwatch;
mod record;
mod lab;
mod store;
mod link_codec;
mod packed;
mod matrix;
mod durations;
mod view;

pub use crate::timeline::MomentView;
pub use clock::{ClockEvent, Course, WallClock};
pub use durations::{Duration, durations};
pub use lab::{Action, Answer, Change, Clocks, Refusal};
pub use link_codec::{Link, Session};
pub use matrix::{Cell, Row, Run, Within, cells, runs};
pub use policy::{Order, POLICIES, Policy};
pub use record::{Fate, MAX_OFFSET, MAX_TICKS, MAX_WRITERS, MAX_WRITES, State, Write, Writer};
pub use stopwatch::Stopwatch;
pub use view::{
    BesideView, ClocksView, PathStepView, ScreenView, Stamp, StepView, TrialView, Views, WriteView,
    WriterView, open_under, send,
};

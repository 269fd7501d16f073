//! The incident drill: the learner is on call for a dead-letter queue, and each message's side effect is hidden.
//!
//! A [`Variant`] is a drill and a seed. A [`Run`] plays it one [`Action`] at a time, shows a [`Screen`] after each, and ends
//! with a [`Debrief`]. Its link records each action as one or more [`Step`]s. Each drill of version 2 can also be
//! played as a [`Quiz`].
//!
//! ```
//! use incident::{Action, Run, Strategy};
//! let mut run = Run::open("payments-v2-7").unwrap();
//! run.act(Action::ReadLogs).unwrap();
//! assert_eq!(run.link().unwrap(), "2.incident.l...payments-v2-7");
//! assert!(Run::play(run.variant(), Strategy::Reference).is_passed());
//! ```
//!
//! # Decisions
//!
//! - **Only a [`Console`] reads the world for the learner.** The screen and the strategies are both built on it, so a strategy
//!   that wins proves that a learner can.
//! - **A selection is a list of filters** ([`GroupKey`]), never of messages. Links stay short, and a selection survives new
//!   failures.
//! - **A claim is judged when it is acted on,** against the evidence obtained until then. A lucky guess therefore fails.
//! - **Logs, bodies and reports are English** in every language, as they are in a real system.
//! - **Generation is part of the link format.** A change to a draw, a count or a duration needs a new link version.

#![forbid(unsafe_code)]

mod generate;
mod play;
mod show;
mod grade;
mod quiz;

mod version_1;

#[cfg(test)]
mod tests;

pub use generate::design::Complication;
pub use generate::scenario::{Failure, Status};
pub use generate::variant::{DRILLS, DrillId, VERSION_1_DRILLS, Variant};
pub use grade::advice::Advice;
pub use grade::conduct::Remark;
pub use grade::debrief::{Comparison, Debrief, HarmExample, Score};
pub use grade::finding::{Finding, FindingCase, FindingKind};
pub use grade::outcome::{Criteria, Tally};
pub use grade::reference::Strategy;
pub use grade::truth::{Remainder, Truth};
pub use play::action::{Action, ArchiveReason, Claim, Durations, HoldCause, Order, Refusal};
pub use play::basis::Basis;
pub use play::evidence::ProviderAnswer;
pub use play::group::{GroupKey, Split};
pub use play::run::Run;
pub use play::step::{Effect, Step};
pub use play::world::Place;
pub use quiz::answer::QuizAnswer;
pub use quiz::choice::Subject;
pub use quiz::history::{Quiz, QuizHistory};
pub use quiz::question::{FailedMessage, QuizQuestion};
pub use quiz::totals::{Handover, HandoverReason, QuizTotals};
pub use quiz::verdict::{Clue, Grade, Loss, QuizVerdict};
pub use show::card::{Calls, CardAttempt, CardReport, Findings, GroupCard, PlannedWrite, WriteState};
pub use show::channel::{Post, Topic};
pub use show::console::{Console, Counts, Deadline, Deploy, Group, Progress, Provider};
pub use show::export::{TriageExport, TriageFile, TriageFileKind};
pub use show::log::{Level, LogLine};
pub use show::records::{MessageView, Row};
pub use show::screen::{Brief, Dots, Screen};
pub use show::selection::{GateCount, Query, Selection};
pub use show::task::Task;
pub use show::timeline::{Entry, TimelineEvent};

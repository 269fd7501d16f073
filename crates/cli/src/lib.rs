//! DLQ Lab as a library: the lab's simulations and tools, and the `dlq-lab` command.
//!
//! ```
//! use dlq_lab::lifecycle::{Action, Lifecycle};
//! use dlq_lab::machine::Session;
//! use dlq_lab::triage::{Input, Options, analyze};
//!
//! // A real dead letter, as `aws sqs receive-message` prints it.
//! let export = br#"{"Messages":[{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}]}"#;
//! let analysis = analyze(&[Input::new("dlq.json", export)], &Options::default()).unwrap();
//! assert!(analysis.has_holds());
//!
//! // The lab's simulated message.
//! let mut session = Session::new(Lifecycle::course());
//! session.act(&Action::ReceiveCycle).unwrap();
//! assert_eq!(session.link("").unwrap(), "1.lifecycle.c");
//! ```
//!
//! | module | what it has |
//! |---|---|
//! | [`triage`], or [`intake`] | dead-letter triage |
//! | [`lifecycle`] | one message: states, gates, budgets, the exhaustive check |
//! | [`delivery`] | crash points: which messages are lost or duplicated |
//! | [`incident`] | the incident drill |
//! | [`patterns`] | outbox, upsert, exactly-once and rebalance |
//! | [`flow`] | seeded simulation of queues and logs |
//! | [`schedule`] | periodic jobs, timers, clocks, workflows |
//! | [`config`], or [`settings`] | the queue config checker |
//! | [`exercises`], or [`levels`] | exercises, graded by replay; completion codes |
//! | [`machine`] | steps, history and links |
//! | [`canonical`], [`scanner`] | canonical JSON and its hash; a JSON scanner that keeps the source text |
//! | [`cron`], or [`crontab`] | the cron analyzer |
//! | [`codecheck`] | model checking of a learner's code |
//! | [`report`] | the tools' output formats and messages |
//! | [`command`], [`host`] | the `dlq-lab` command, and its access to the system |
//!
//! # Decisions
//!
//! - **One command runs natively and in Node.js.** [`command::execute`] reaches the system only through [`host::Host`].
//! - **Reports come from [`report`].** `messages/` has only help and usage errors, in one pair of files per subcommand.

#![forbid(unsafe_code)]

pub use canonical;
pub use codecheck;
pub use config;
pub use cron;
pub use delivery;
pub use exercises;
pub use flow;
pub use incident;
pub use lifecycle;
pub use machine;
pub use patterns;
pub use report;
pub use scanner;
pub use schedule;
pub use triage;

// The second names in the table above, which are promised too.
pub use config as settings;
pub use cron as crontab;
pub use exercises as levels;
pub use triage as intake;

pub mod command;
pub mod host;

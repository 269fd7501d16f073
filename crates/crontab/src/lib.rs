//! The cron analyzer: computes the load of a crontab per minute, finds overlapping jobs, and proposes shifts that separate them.
//!
//! Schedules follow cron's rules. A day matches if either day field matches, unless one of them begins with `*`. At a clock
//! change (DST), a fixed-time job starts right after a skipped time, and only once in a repeated time; a job whose minute or
//! hour begins with `*` follows the wall clock. `CRON_TZ` is applied as in cronie, which does not compensate for clock changes
//! in that zone; Debian's cron ignores it ([`Crontab::on`]). Not modeled: cronie also skips some `CRON_TZ` jobs during a clock
//! change in the machine's own zone.
//!
//! One invalid line can disable the whole file: [`Acceptance`] reports the effect for Debian's cron and for cronie. Files of
//! other schedulers are parsed by their own rules ([`System`]).
//!
//! The analyzer cannot infer how long a job runs or whether two jobs share a resource, and its results cover only the
//! requested week. By default, a job is assumed to depend on the jobs that start before it: spreading keeps their order
//! ([`Order`]), and a manual move that changes the order is reported ([`Held`]).

#![forbid(unsafe_code)]

mod analysis;
mod analyze;
mod error;
mod options;
mod plan;
mod recurrence;
mod runs;
mod slot;
mod upcoming;
mod cron;
mod date;
mod descent;
mod diagnostic;
mod encoding;
mod entry;
mod fault;
mod field;
mod finding;
mod user_column;
mod hand;
mod helm;
mod invisible;
mod job;
mod look_alike;
mod mend;
mod occupancy;
mod order;
mod outcome;
mod project;
mod readers;
mod search;
mod spread;
mod syntax;
mod system;
mod table;
mod template_tags;
mod times;
mod verdict;
mod view;
mod week;
mod zone;

pub use analysis::{Analysis, ClockChange, File, Job, Proposal};
pub use analyze::analyze;
pub use cron::Cron;
pub use date::Date;
pub use diagnostic::{Diagnostic, Severity};
pub use error::Error;
pub use fault::{Fault, FaultCode, Field, Refusal};
pub use finding::{Acceptance, Extent, Finding, FindingCode};
pub use hand::{Grip, Held, Lane, Obstacle, Run, Shift};
pub use job::ConcurrencyPolicy;
pub use mend::{Mend, MendCode};
pub use options::{Chart, JobOptions, Options};
pub use order::{After, Order, Pair};
pub use readers::SYSTEMS;
pub use recurrence::{Recurrence, RelativeDay};
pub use scanner::Input;
pub use spread::{Move, Reason, Spread, Stay, Terms};
pub use system::System;
pub use table::{Crontab, Variable};
pub use upcoming::RunTime;
pub use verdict::declares_schedule;
pub use view::{CrontabView, DayView, EntryView, WeekView};
pub use week::{Demand, Meeting, Peak, Starts, Touched, Week};
pub use zone::{Clocks, Zone, ZoneLookup};

/// For the CLI and the reports. It is not released.
#[doc(hidden)]
pub mod internal {
    pub use crate::analyze::analyze_project;
    pub use crate::outcome::{Failure, Outcome};
    pub use crate::project::Project;
    pub use crate::readers::HelmChart;
    pub use crate::readers::has_expression;
}

//! The cron analyzer: computes the load of a crontab per minute, finds overlapping jobs, and proposes shifts that separate them.
//!
//! Schedules follow cron's rules. A day matches if either day field matches, unless one of them begins with `*`. At a clock
//! change (DST), a fixed-time job starts right after a skipped time, and only once in a repeated time; a job whose minute or
//! hour begins with `*` follows the wall clock. `CRON_TZ` is applied as in cronie, which does not compensate for clock changes
//! in that zone; Debian's cron ignores it ([`Options::debian`]). Not modeled: cronie also skips some `CRON_TZ` jobs during a clock
//! change in the machine's own zone.
//!
//! One invalid line can disable the whole file: [`Acceptance`] reports the effect for Debian's cron and for cronie. Files of
//! other schedulers are parsed by their own rules ([`System`]).
//!
//! The analyzer cannot infer how long a job runs or whether two jobs share a resource, and its results cover only the
//! requested week. By default, a job is assumed to depend on the jobs that start before it: spreading keeps their order
//! (see [`Options::reorder`]), and a manual move that changes the order is reported ([`Held`]).
//!
//! # Decisions
//!
//! - **Time zones come from the caller** ([`ZoneLookup`]). The page passes the browser's UTC offsets, because a time zone database
//!   would be larger than the analyzer.
//! - **`croner` only parses the fields of a schedule.** Day matching follows cron's own rule, and is tested against another
//!   implementation.
//! - **Start times that spread jobs out are found by search.** The result says whether the search ruled out every alternative.

#![forbid(unsafe_code)]

mod analyze;
mod analysis;
mod options;
mod project;
mod error;
mod refusal;

// The steps of an analysis, in order.
mod readers;
mod parse;
mod lint;
mod load;
mod reschedule;

pub use analysis::{Analysis, ClockChange, File, Job, Proposal};
pub use analyze::analyze;
pub use error::Error;
pub use lint::acceptance::Cron;
pub use lint::autofix::{Fix, FixCode};
pub use lint::diagnostic::{Diagnostic, Severity};
pub use lint::finding::{Acceptance, Extent};
pub use lint::outcome::{Failure, Outcome};
pub use lint::verdict::declares_schedule;
pub use load::date::Date;
pub use load::upcoming::RunTime;
pub use load::view::{DayView, WeekView};
pub use load::week::{Demand, Meeting, Peak, Starts, Touched, Week};
pub use load::zone::{Clocks, Zone, ZoneLookup};
pub use options::{JobOptions, Options};
pub use parse::job::ConcurrencyPolicy;
pub use parse::recurrence::{Recurrence, RelativeDay};
pub use parse::system::System;
pub use parse::table::Crontab;
pub use project::Project;
pub use readers::{HelmChart, has_expression};
pub use refusal::Refusal;
pub use reschedule::hand::{Grip, Held, Lane, Obstacle, Run};
pub use reschedule::order::Pair;
pub use reschedule::spread::{Move, Reason, Spread, Stay, Terms};
pub use scanner::Input;

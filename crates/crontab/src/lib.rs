//! The load of a crontab by minute: what cron does with the file, which jobs overlap, and the shifts that separate them.
//!
//! What is read is what cron reads, with its rule for days (one of both fields is enough, unless one begins with `*`) and its
//! rule for clock changes: a job at a fixed time that the clock jumps over starts right after the jump, and once where the
//! clock shows its time twice; a job whose minute or hour begins with `*` follows the clock. `CRON_TZ` is honoured as cronie
//! does it, which makes up for no change of such a zone; Debian's cron ignores it ([`Crontab::on`]). (That cronie
//! also leaves some of those jobs out while its own clock is changed is not shown.)
//!
//! One wrong line may cost the whole file: [`Acceptance`] tells it for Debian's cron and for cronie. Files of other schedulers
//! are read by their own rules ([`System`]).
//!
//! It does not know how long a job runs, whether two jobs share anything, or how it goes in other weeks than the one asked for.
//! Until somebody says otherwise, a job that follows another one needs it: a spread keeps their order ([`Order`]), and a
//! person who moves a job by hand is told when it changes ([`Held`]).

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
mod hand;
mod job;
mod look_alike;
mod mend;
mod occupancy;
mod order;
mod readers;
mod search;
mod spread;
mod syntax;
mod system;
mod table;
mod times;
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
pub use options::{JobOptions, Options};
pub use order::{After, Order, Pair};
pub use readers::SYSTEMS;
pub use recurrence::{Recurrence, RelativeDay};
pub use scanner::Input;
pub use spread::{Move, Reason, Spread, Stay, Terms};
pub use system::System;
pub use table::{Crontab, Variable};
pub use upcoming::RunTime;
pub use view::{CrontabView, DayView, EntryView, WeekView};
pub use week::{Demand, Meeting, Peak, Starts, Touched, Week};
pub use zone::{Clocks, Zone, ZoneLookup};

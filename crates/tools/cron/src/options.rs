//! The options of an analysis.

use crate::lint::acceptance::Cron;
use crate::project::Project;
use serde::Deserialize;

/// The analysis settings, including facts that the files do not contain.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent switches")]
pub struct Options {
    /// The current time in Unix seconds. Next runs are listed from this time, or from the start of the week if one is set.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub now: i64,
    /// The IANA time zone of the machine that runs the jobs. Default: UTC. A zone lookup may treat "" as its local zone.
    pub zone: Option<String>,
    /// Any date of the week to analyze, as `YYYY-MM-DD`. Default: the week of `now`.
    pub week: Option<String>,
    /// The first day of a week that may begin on any weekday, in days from 1970-01-01. It overrides `week`.
    pub first_day: Option<i32>,
    /// The day whose jobs are drawn, from 0 (the week's first day, usually Monday) to 6. Default: the day of the peak.
    pub day: Option<u32>,
    /// The ID of a supported scheduler, such as `cron`, to override detection.
    pub system: Option<String>,
    /// Whether a user column precedes each command, as in `/etc/crontab`. An input named `etc/crontab` or `cron.d/NAME`
    /// always has one.
    pub has_user: bool,
    /// Whether Debian's cron runs the file. Unlike cronie, it ignores `CRON_TZ`.
    pub debian: bool,
    /// Whether cronie runs the file. With neither this nor `debian`, `CRON_TZ` is applied but leaves the check incomplete.
    pub cronie: bool,
    /// Whether the text was typed rather than saved, so that it needs no final newline.
    pub typed: bool,
    /// The highest acceptable load, from 1. Default: no limit, or 1 when jobs are moved.
    pub max_load: Option<u32>,
    /// How many minutes spreading may move a job, up to 720. Default: 59.
    pub max_shift: Option<u32>,
    /// Whether to propose start times that keep the load within `max_load`.
    pub spread: bool,
    /// Whether jobs without a declared dependency may change order.
    pub reorder: bool,
    /// Settings of individual jobs. Several entries for one job are merged, and later values win.
    pub jobs: Vec<JobOptions>,
    /// For editors: skip invalid limits, job settings and dependencies, and list them in `Analysis::option_errors`.
    pub lenient: bool,
    /// What is known about the inputs from their directory.
    #[serde(skip)]
    pub project: Project,
    /// Files that may have a schedule but are not among the inputs. With any, there need be no input.
    #[serde(skip)]
    pub unread_files: Vec<String>,
}

impl Options {
    pub(crate) fn cron(&self) -> Option<Cron> {
        if self.debian {
            Some(Cron::Debian)
        } else if self.cronie {
            Some(Cron::Cronie)
        } else {
            None
        }
    }
}

/// Settings of one job.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronJobOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct JobOptions {
    /// The job's ID, `LINE`, `FILE:LINE`, or its exact name or command.
    pub job: String,
    /// How long a run takes, from 1 to 1,440 minutes. Default: 1.
    pub minutes: Option<u32>,
    /// What a run adds to the load, from 1 to 1,000. Default: 1.
    pub weight: Option<u32>,
    /// Whether the job must not be moved.
    pub pinned: bool,
    /// Jobs that must finish before this one starts, named like `job`.
    pub after: Vec<String>,
    /// A manual move in minutes; negative is earlier. Spreading ignores it.
    pub shift: Option<i32>,
}

impl JobOptions {
    /// Default settings for a job.
    pub fn new(job: impl Into<String>) -> Self {
        JobOptions { job: job.into(), ..JobOptions::default() }
    }
}

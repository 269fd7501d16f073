//! Each scene's default comparison: which worlds are shown side by side, by which metric, and over which time range.

use crate::figures::Series;
use crate::intervention::InterventionKind;
use crate::scene::Scene;
use crate::simulation::Simulation;
use crate::world::{MILLI, SECOND};
use serde::Serialize;

/// A metric that can be read from a run at any time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Gauge {
    /// Messages that wait to be received.
    Waiting,
    /// Messages that the second consumer read, out of those produced before it joined.
    PastRead,
    /// Duplicate side effects.
    Doubled,
    /// Lost messages.
    Lost,
    /// Attempts that begin in the current second.
    Calls,
    /// The age of the oldest unread message, in milliseconds.
    Lag,
    /// Pairs of messages with the same key that were processed out of order.
    OutOfOrder,
    /// Dead letters that have not been reviewed.
    Unseen,
    /// Processed messages that missed the latency objective.
    Late,
    /// The time from the last intervention until the backlog was drained (or until now, if it was not), in milliseconds.
    CaughtUp,
}

impl Gauge {
    /// The value at the run's current time. For `Calls` it is the peak so far; a track computes the per-second values.
    pub(crate) fn read(self, run: &Simulation) -> u64 {
        let totals = &run.figures.totals;
        match self {
            Gauge::Waiting => run.messages.census.waiting,
            Gauge::PastRead => totals.past_read,
            Gauge::Doubled => totals.doubled,
            Gauge::Lost => run.messages.census.lost,
            Gauge::Calls => totals.busiest_second,
            Gauge::Lag => {
                run.oldest_unread().map_or(0, |produced_at| run.now.saturating_sub(produced_at)) / MILLI
            }
            Gauge::OutOfOrder => run.order.pairs,
            Gauge::Unseen => run.dead.unseen(),
            Gauge::Late => totals.late,
            Gauge::CaughtUp => {
                let since = run.interventions.last().map_or(0, |last| u64::from(last.at));
                totals.drained.unwrap_or(run.now / MILLI).saturating_sub(since)
            }
        }
    }

    /// The highest healthy value, if the metric has one. Even a healthy system has a small backlog.
    pub(crate) fn calm(self) -> Option<u32> {
        match self {
            Gauge::Waiting => Some(9),
            Gauge::Lag => Some(1_000),
            Gauge::PastRead | Gauge::Calls | Gauge::CaughtUp => None,
            Gauge::Doubled | Gauge::Lost | Gauge::OutOfOrder | Gauge::Unseen | Gauge::Late => Some(0),
        }
    }

    /// The result for a whole run: the peak for `Lag` and `Calls`, and otherwise the final value.
    pub(crate) fn result(self, run: &Simulation) -> u64 {
        match self {
            Gauge::Lag => run.figures.totals.greatest_lag,
            _ => self.read(run),
        }
    }
}

/// A variant's name, or `None` for the baseline.
type Name = Option<&'static str>;

/// A scene's default side-by-side comparison.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The failing worlds, then the healthy one, each with its gauge.
    pub worlds: &'static [(Name, Gauge)],
    /// The gauge for the whole run's result, if it differs from the worlds' gauges.
    pub result: Option<Gauge>,
    /// The time range to show, in seconds. `None` if it depends on the seed; use [`parting`] then.
    pub span: Option<(u32, u32)>,
    /// The intervention that fixes the problem during the run, if there is one.
    pub fix: Option<InterventionKind>,
}

/// A scene's default comparison. An unknown scene gets only its baseline, with [`Gauge::Waiting`].
pub fn comparison(scene: &Scene) -> Comparison {
    let fix = match scene.name {
        "idle-consumers" => Some(InterventionKind::Partitions(8)),
        "poison" => Some(InterventionKind::Aside(6)),
        "lag-in-time" => Some(InterventionKind::Workers(20)),
        "drain" => Some(InterventionKind::Partitions(16)),
        _ => None,
    };
    let of = |worlds, result, span| Comparison { worlds, result, span, fix };
    match scene.name {
        "second-reader" => {
            of(&[(Some("queue"), Gauge::PastRead), (None, Gauge::PastRead)], None, Some((55, 95)))
        }
        "replay" => {
            of(&[(None, Gauge::Doubled), (Some("idempotent"), Gauge::Doubled)], None, Some((85, 120)))
        }
        "idle-consumers" => {
            of(&[(None, Gauge::Waiting), (Some("eight-partitions"), Gauge::Waiting)], None, Some((0, 30)))
        }
        "guarantees" => of(
            &[
                (None, Gauge::Doubled),
                (Some("at-most-once"), Gauge::Lost),
                (Some("effectively-once"), Gauge::Doubled),
            ],
            None,
            Some((0, 60)),
        ),
        "poison" => of(&[(Some("in-place"), Gauge::Waiting), (None, Gauge::Waiting)], None, None),
        "retry-storm" => {
            of(&[(None, Gauge::Calls), (Some("full-jitter"), Gauge::Calls)], None, Some((55, 80)))
        }
        "lag-in-time" => of(
            &[(Some("two-workers"), Gauge::Waiting), (None, Gauge::Waiting)],
            Some(Gauge::CaughtUp),
            Some((3_600, 8_400)),
        ),
        "lag-alert" => {
            of(&[(None, Gauge::Lag), (Some("rush-alone"), Gauge::Lag)], None, Some((2_640, 3_060)))
        }
        "hot-key" => of(&[(None, Gauge::Waiting), (Some("even"), Gauge::Waiting)], None, Some((0, 60))),
        "more-partitions" => {
            of(&[(None, Gauge::OutOfOrder), (Some("n-stays"), Gauge::OutOfOrder)], None, Some((110, 160)))
        }
        "retention" => {
            of(&[(None, Gauge::Lost), (Some("three-hours"), Gauge::Lost)], None, Some((3_000, 9_000)))
        }
        "useful-age" => of(
            &[(Some("without-ages"), Gauge::Waiting), (None, Gauge::Waiting)],
            Some(Gauge::CaughtUp),
            Some((6_600, 16_200)),
        ),
        "drain" => of(
            &[(None, Gauge::Waiting), (Some("sixteen-partitions"), Gauge::Waiting)],
            Some(Gauge::CaughtUp),
            Some((540, 1_080)),
        ),
        "run-book" => {
            of(&[(Some("above-hundred"), Gauge::Unseen), (None, Gauge::Unseen)], None, Some((0, 259_200)))
        }
        "redrive" => of(
            &[(None, Gauge::Waiting), (Some("at-a-rate"), Gauge::Waiting)],
            Some(Gauge::Late),
            Some((50, 420)),
        ),
        _ => of(&[(None, Gauge::Waiting)], None, None),
    }
}

/// The backlog difference at which the divergence is obvious: as many messages as the UI can draw individually.
const VISIBLE_DIFFERENCE: u32 = 320;

/// The time range, in microseconds, in which `one`'s backlog diverges from `other`'s. It is the whole run if they never diverge.
///
/// It reads the backlog time series, so both runs must have ended.
pub fn parting(one: &Simulation, other: &Simulation) -> (u64, u64) {
    let (one, other, column) =
        (one.figures.of(Series::Depth), other.figures.of(Series::Depth), one.figures.column);
    let apart: Vec<u32> = one.iter().zip(other).map(|(one, other)| one.saturating_sub(*other)).collect();
    let most = apart.iter().copied().max().unwrap_or(0);
    let end = apart.iter().position(|apart| *apart >= most.min(VISIBLE_DIFFERENCE)).unwrap_or(0);
    let start = apart[..end].iter().rposition(|apart| *apart == 0).unwrap_or(0);
    if end <= start {
        return (0, column * apart.len() as u64);
    }
    let (start, end) = (start as u64 * column, (end as u64 + 1) * column);
    // Include a short lead-in.
    (start.saturating_sub((end - start) / 16 + SECOND), end)
}

/// The first time after `time` at which the backlog is back to normal, in microseconds, or else the end of the run.
///
/// It reads the backlog time series, so the run must have ended.
pub fn calm_after(run: &Simulation, time: u64) -> u64 {
    let column = run.figures.column;
    let is_calm = |waits: &u32| Gauge::Waiting.calm().is_some_and(|calm| *waits <= calm);
    let first = usize::try_from(time / column).unwrap_or(usize::MAX);
    let depth = run.figures.of(Series::Depth);
    let found = depth.iter().skip(first).position(is_calm);
    found.map_or(run.length(), |found| (first + found + 1) as u64 * column).min(run.length())
}

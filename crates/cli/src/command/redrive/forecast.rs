//! What the plan says about sending: how long it takes, and whether failures can stop it.

use super::Incident;
use super::step::Step;
use super::terminal::wrap;
use crate::command::Error;
use serde::Deserialize;
use std::collections::BTreeSet;

/// The script's default for `--rate`.
const DEFAULT_RATE: f64 = 10.0;

/// A group pauses only if it has a canary, ten messages and another.
const MIN_PAUSED_GROUP: usize = 12;

/// The script's estimates, from the broker's latency.
#[derive(Default, Deserialize)]
pub(super) struct Forecast {
    /// The empty poll that ends a whole read.
    poll_seconds: f64,
    /// For one message.
    read_seconds: f64,
    send_seconds: f64,
    /// Why failures may not show before the pass ends.
    blind_spots: Vec<String>,
    /// How long a failure takes to return, where the broker decides that, and how many messages are sent in that time.
    #[serde(default)]
    return_seconds: u64,
    #[serde(default)]
    blind_sends: usize,
    /// The sentences on destinations that have no DLQ.
    #[serde(skip)]
    pub(super) unkept_failures: Vec<String>,
}

fn float(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}

impl Incident<'_> {
    pub(super) fn show_forecast(
        &self,
        steps: &[Step],
        exported: usize,
        forecast: &Forecast,
    ) -> Result<(), Error> {
        let rate = self.arguments.get("rate").and_then(|it| it.parse().ok()).unwrap_or(DEFAULT_RATE);
        let seconds = self.duration(steps, exported, forecast).ceil();
        let (key, count) = if seconds < 90.0 {
            ("plan.seconds", seconds)
        } else {
            ("plan.minutes", (seconds / 60.0).round())
        };
        self.say("plan.duration", &[("duration", &self.text(key, &[("count", &count)])), ("rate", &rate)])?;
        for why in forecast.blind_spots.iter().filter(|_| steps.len() > 1) {
            let count = forecast.blind_sends.min(steps.len());
            self.say(
                &format!("plan.blind.{why}"),
                &[("seconds", &forecast.return_seconds), ("count", &count)],
            )?;
        }
        for sentence in &forecast.unkept_failures {
            self.print(&wrap(&format!("  {sentence}")))?;
        }
        if steps.iter().any(|it| it.fifo_group.is_some()) {
            self.say("plan.rounds", &[])?;
        }
        Ok(())
    }

    /// The seconds from the approval to the summary, without the operator's answers.
    fn duration(&self, steps: &[Step], exported: usize, forecast: &Forecast) -> f64 {
        let mut keys: BTreeSet<_> = self.folder.progress.verified.iter().collect();
        let mut is_canary: Vec<_> = steps.iter().map(|it| keys.insert(&it.key)).collect();
        // Adjacent canaries are sent together, as all are on a standard queue.
        is_canary.dedup();
        let waits = is_canary.iter().filter(|it| **it).count();
        let waits = float(if self.connection.is_ordered { waits } else { waits.min(1) });
        let pauses = float(keys.len().min(steps.len() / MIN_PAUSED_GROUP)) * f64::from(self.pause_seconds());
        // Each canary is sent, looked for and followed by a pass. One more look ends the round.
        let reads = (3.0 * waits + 1.0) * float(exported) * forecast.read_seconds;
        let looks = (waits + 1.0) * (f64::from(self.canary_seconds) + forecast.poll_seconds);
        reads + looks + pauses + float(steps.len()) * forecast.send_seconds
    }
}

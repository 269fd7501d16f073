//! The outcome of a bulk redrive: how many dead letters were held and why, failed again, or succeeded.

use crate::scene::Scene;
use crate::simulation::Simulation;
use lifecycle::HoldReason;
use serde::Serialize;

/// The dead letters that one gate held back.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HeldView {
    /// The gate's hold reason.
    pub reason: HoldReason,
    /// The number of dead letters held.
    pub count: u64,
}

/// The outcome of one bulk redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CrossingView {
    /// Dead letters that were evaluated: held or redriven.
    #[serde(rename = "letters")]
    pub dead_letters: u64,
    /// Dead letters that were held back, by gate.
    pub held: Vec<HeldView>,
    /// Dead letters that were redriven.
    pub redriven: u64,
    /// Redriven messages that returned to the DLQ.
    pub failed: u64,
    /// Redriven messages that did not return to the DLQ.
    pub done: u64,
}

impl CrossingView {
    /// Runs the built-in `redrive` scene: 10,000 dead letters at once, with the gates on. `None` if that scene is missing.
    ///
    /// ```
    /// let crossing = flow::CrossingView::shipped().unwrap();
    /// assert_eq!((crossing.dead_letters, crossing.failed + crossing.done), (10_000, crossing.redriven));
    /// ```
    pub fn shipped() -> Option<Self> {
        let scene = Scene::named("redrive")?;
        let setting = scene.setting();
        let mut run = Simulation::new(&setting.settings, setting.seed, scene.turns).ok()?;
        while !run.go_on(u64::MAX) {}
        Some(CrossingView::of(&run))
    }

    /// Summarizes the redrive of a finished run.
    pub fn of(run: &Simulation) -> Self {
        let totals = run.figures().totals;
        let held = run.dead.held().map(|(gate, count)| HeldView { reason: gate.reason(), count });
        CrossingView {
            dead_letters: totals.held + totals.redriven,
            held: held.collect(),
            redriven: totals.redriven,
            failed: totals.died_again,
            done: totals.redriven.saturating_sub(totals.died_again),
        }
    }
}

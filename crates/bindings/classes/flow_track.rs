//! The JavaScript class that records the animation frames of one flow simulation over a time span.

use bindings::{error, to_js};
use flow::{Gauge, Simulation, Track, World};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// The number of frames after the first.
const FRAMES: u32 = 400;

/// A simulation that is recorded frame by frame.
#[wasm_bindgen]
pub struct FlowTrack {
    track: Track,
}

impl FlowTrack {
    /// Prepares to record `world` between two times, in milliseconds. `baseline` is the scenario's main run.
    pub(crate) fn of(
        world: &World,
        baseline: &World,
        gauge: Gauge,
        [from, until]: [u32; 2],
    ) -> Result<FlowTrack, Error> {
        let span = (u64::from(from) * 1_000, u64::from(until) * 1_000);
        Ok(FlowTrack {
            track: Track::new(new_simulation(world)?, span, FRAMES, gauge).with_mechanism(baseline),
        })
    }
}

#[wasm_bindgen]
impl FlowTrack {
    /// Simulates up to `events` more events. Returns whether the last frame has been recorded.
    pub fn go_on(&mut self, events: u32) -> bool {
        self.track.go_on(events.into())
    }

    /// Returns the recording's data other than its per-frame columns.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(self.track.view())
    }

    /// Returns the recorded data series (columns), concatenated. Each has one value per frame.
    pub fn columns(&self) -> Vec<u32> {
        self.track.columns()
    }

    /// Returns the per-frame offsets, key trace or DLQ alert state; null if none was recorded.
    ///
    /// # Errors
    /// As [`FlowTrack::view`].
    pub fn mechanism(&self) -> Result<JsValue, Error> {
        to_js(&self.track.mechanism())
    }
}

/// Creates a world's simulation, positioned before its first event.
pub(crate) fn new_simulation(world: &World) -> Result<Simulation, Error> {
    Simulation::new(&world.setting.settings, world.setting.seed, &world.turns)
        .map_err(|_| error::bad_argument("settings that cannot be"))
}

//! The JavaScript class of a flow's track: what moved in one world between two moments.

use bindings::{error, to_js};
use flow::{Gauge, Simulation, Track, World};
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// Frames after the first.
const FRAMES: u32 = 400;

/// A run that is followed from frame to frame.
#[wasm_bindgen]
pub struct FlowTrack {
    track: Track,
}

impl FlowTrack {
    /// The track of a world of a session, over a stretch in milliseconds.
    pub(crate) fn of(
        world: &World,
        baseline: &World,
        gauge: Gauge,
        [from, until]: [u32; 2],
    ) -> Result<FlowTrack, Error> {
        let span = (u64::from(from) * 1_000, u64::from(until) * 1_000);
        Ok(FlowTrack { track: Track::new(run_of(world)?, span, FRAMES, gauge).with_mechanism(baseline) })
    }
}

#[wasm_bindgen]
impl FlowTrack {
    /// Lets up to so many events happen; whether the last frame is kept.
    pub fn go_on(&mut self, events: u32) -> bool {
        self.track.go_on(events.into())
    }

    /// What stands in the track beside its columns.
    ///
    /// # Errors
    /// Never; JavaScript's own allocation could fail.
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(self.track.view())
    }

    /// Its columns, one after the other.
    pub fn columns(&self) -> Vec<u32> {
        self.track.columns()
    }

    /// The scenario's mechanism in each frame, or null.
    ///
    /// # Errors
    /// As [`FlowTrack::view`].
    pub fn mechanism(&self) -> Result<JsValue, Error> {
        to_js(&self.track.mechanism())
    }
}

/// A world's run before its first event.
pub(crate) fn run_of(world: &World) -> Result<Simulation, Error> {
    Simulation::new(&world.setting.settings, world.setting.seed, &world.turns)
        .map_err(|_| error::bad_argument("settings that cannot be"))
}

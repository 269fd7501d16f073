//! The JavaScript class of the flow lab: a scenario, the learner's interventions, and a simulation of each world.
//!
//! A world is the scenario itself (index 0) or a variant that is compared with it.

use crate::flow_track::{FlowTrack, new_simulation};
use bindings::{error, to_js};
use flow::{
    FiguresView, Flow, Gauge, Growth, Measure, Parameter, PictureView, Scene, Session, SettingFault,
    SettingFaultView, SettingProblem, Settings, Simulation, Snapshot, Views as _, calm_after, catalogue,
    comparison, parting,
};
use js_sys::Error;
use machine::Linked as _;
use wasm_bindgen::prelude::*;

/// A session of the flow lab, with its simulations.
#[wasm_bindgen]
pub struct FlowLab {
    session: Session,
    /// One simulation per world, finished or not.
    runs: Vec<Simulation>,
}

#[wasm_bindgen]
impl FlowLab {
    /// Starts at the first scenario.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "it is JavaScript that makes one")]
    pub fn new() -> FlowLab {
        let mut session = Session::new(Flow::default());
        session.begin(Flow::default().setting.scene);
        FlowLab { session, runs: Vec::new() }
    }

    /// Returns the available scenarios, settings and time series.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn catalogue() -> Result<JsValue, Error> {
        to_js(&catalogue())
    }

    /// Returns the view of the current scenario.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(&self.session.view())
    }

    /// Starts a scenario. Returns false if the name is unknown.
    pub fn begin(&mut self, scene: &str) -> bool {
        let scene = Scene::named(scene);
        if let Some(scene) = scene {
            self.session.begin(scene);
        }
        scene.is_some()
    }

    /// Changes a setting to a number given as text. Returns null, or why the value was rejected.
    ///
    /// # Errors
    /// Throws when there is no such setting.
    pub fn set(&mut self, code: &str, number: &str) -> Result<JsValue, Error> {
        let parameter = Parameter::from_code(code).ok_or_else(|| error::bad_argument("no such setting"))?;
        let set = parameter.number(number).and_then(|number| self.session.set(parameter, number));
        to_js(&set.err().map(SettingFaultView::from))
    }

    /// Sets the random seed. Returns null, or why the text is not a valid seed.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn set_seed(&mut self, seed: &str) -> Result<JsValue, Error> {
        let seed = machine::number(seed).map(|seed| self.session.set_seed(seed));
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: None, line: None };
        to_js(&seed.err().map(|_| SettingFaultView::from(fault)))
    }

    /// Replaces the current settings with those parsed from a scenario's text. Returns null, or why the text was rejected.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn read(&mut self, scenario: &str) -> Result<JsValue, Error> {
        let read = Settings::read(scenario).and_then(|settings| self.session.replace(settings));
        to_js(&read.err().map(SettingFaultView::from))
    }

    /// Applies a link-encoded intervention. Returns null, or the code of the refusal.
    ///
    /// # Errors
    /// Throws when the intervention is invalid or the history is full.
    pub fn take(&mut self, intervention: &str) -> Result<JsValue, Error> {
        let intervention = Flow::read_action(intervention).map_err(error::link)?;
        to_js(&self.session.take(intervention).map_err(error::history_full)?.err())
    }

    /// Undoes one intervention. Returns false at the start.
    pub fn back(&mut self) -> bool {
        self.session.back()
    }

    /// Redoes one intervention on the last visited branch. Returns false at its end.
    pub fn forward(&mut self) -> bool {
        self.session.forward()
    }

    /// Returns the link to the current state, without the `#`.
    ///
    /// # Errors
    /// Throws when the link would be too long, or the options are invalid.
    pub fn link(&self, options: &str) -> Result<String, Error> {
        self.session.link(options).map_err(error::link)
    }

    /// Replaces the session with a replay of the link. Returns the link's page options.
    ///
    /// # Errors
    /// Throws when the link is invalid. The session is then unchanged.
    pub fn open(&mut self, link: &str) -> Result<String, Error> {
        self.session.arrive(link).map_err(error::link)
    }

    /// Creates a fresh simulation for each world, or with `is_alone` only for the first. Returns their number.
    ///
    /// # Errors
    /// Never in practice, because a session's settings are already validated.
    pub fn prepare(&mut self, is_alone: bool) -> Result<u32, Error> {
        let mut worlds = self.session.worlds();
        worlds.truncate(if is_alone { 1 } else { usize::MAX });
        self.runs = worlds.iter().map(new_simulation).collect::<Result<_, _>>()?;
        Ok(u32::try_from(self.runs.len()).unwrap_or(u32::MAX))
    }

    /// Simulates up to `events` more events in a world. Returns whether its simulation has ended.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn run(&mut self, world: u32, events: u32) -> Result<bool, Error> {
        Ok(self.runs.get_mut(world as usize).ok_or_else(no_world)?.go_on(events.into()))
    }

    /// Returns a world's simulated time, in milliseconds.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn now(&self, world: u32) -> Result<u32, Error> {
        Ok(u32::try_from(self.simulation(world)?.now() / 1_000).unwrap_or(u32::MAX))
    }

    /// Returns a world's metrics so far.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn figures(&self, world: u32) -> Result<JsValue, Error> {
        to_js(&FiguresView::of(self.simulation(world)?))
    }

    /// Returns one of a world's time series, by its index in the catalogue.
    ///
    /// # Errors
    /// Throws when there is no such world or series.
    pub fn series(&self, world: u32, series: u32) -> Result<Vec<u32>, Error> {
        self.simulation(world)?.series(series as usize).map(<[u32]>::to_vec).ok_or_else(no_world)
    }

    /// Returns a partition's unread message count over time; empty if there is no such partition.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn partition(&self, world: u32, partition: u32) -> Result<Vec<u32>, Error> {
        Ok(self.simulation(world)?.unread(partition as usize).map_or_default(<[u32]>::to_vec))
    }

    /// Returns how an alarm would have behaved in each simulation so far. The threshold is an age in milliseconds with `is_age`,
    /// otherwise a message count. Returns null if the threshold is not a number.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn alarms(&self, is_age: bool, threshold: &str) -> Result<JsValue, Error> {
        let measure = if is_age { Measure::Age } else { Measure::Count };
        let threshold = machine::number(threshold).ok();
        to_js(&threshold.map(|it| self.runs.iter().map(|run| run.alarms(measure, it)).collect::<Vec<_>>()))
    }

    /// Returns the number of partitions needed in each coming year, or why an argument is invalid. Arguments are numbers as text.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn plan(rate: &str, growth: &str, service: &str, hot_share: &str) -> Result<JsValue, Error> {
        match Growth::read([rate, growth, service, hot_share]) {
            Ok(growth) => to_js(&growth.plan()),
            Err(fault) => to_js(&SettingFaultView::from(fault)),
        }
    }

    /// Returns the start and end of the scenario's incident, in milliseconds. A random incident is located from the simulations.
    pub fn span(&self) -> Vec<u32> {
        let scene = self.session.lab().setting.scene;
        let places: Vec<u32> = self.session.view().compared.iter().map(|(place, _)| *place).collect();
        let ends = [places.first(), places.last()].map(|place| self.runs.get(*place? as usize));
        let length = self.runs.first().map_or(0, Simulation::length);
        let (from, until) = match (comparison(scene).span, ends) {
            (Some((from, until)), _) => (u64::from(from) * 1_000_000, u64::from(until) * 1_000_000),
            (None, [Some(one), Some(other)]) => parting(one, other),
            _ => (0, length),
        };
        // If the run was shortened to end before the incident, show all of it.
        let (from, until) = if from < length { (from, until.min(length)) } else { (0, length) };
        [from, until].map(|time| u32::try_from(time / 1_000).unwrap_or(u32::MAX)).to_vec()
    }

    /// Returns when a world's backlog is first back to normal after the given time, or else the run's end, in milliseconds.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn calm_after(&self, world: u32, milliseconds: u32) -> Result<u32, Error> {
        let calm = calm_after(self.simulation(world)?, u64::from(milliseconds) * 1_000);
        Ok(u32::try_from(calm / 1_000).unwrap_or(u32::MAX))
    }

    /// Creates a separate simulation that records a world's animation frames between two times, in milliseconds.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn track(&self, world: u32, from: u32, until: u32) -> Result<FlowTrack, Error> {
        let compared = self.session.view().compared;
        let gauge =
            compared.iter().find(|(place, _)| *place == world).map_or(Gauge::Waiting, |(_, gauge)| *gauge);
        let worlds = self.session.worlds();
        FlowTrack::of(worlds.get(world as usize).ok_or_else(no_world)?, &worlds[0], gauge, [from, until])
    }

    /// Returns the state of a world's diagram at a simulated time, in milliseconds.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn picture(&self, world: u32, milliseconds: u32) -> Result<JsValue, Error> {
        let worlds = self.session.worlds();
        let world = worlds.get(world as usize).ok_or_else(no_world)?;
        let mut run = new_simulation(world)?;
        run.go_until(u64::from(milliseconds) * 1_000);
        to_js(&PictureView::of(&run))
    }

    /// Returns snapshots of a world (by default the first) at ascending times, in milliseconds, from a separate simulation.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn snapshots(&self, times: &[u32], world: Option<u32>) -> Result<JsValue, Error> {
        let mut run =
            new_simulation(self.session.worlds().get(world.unwrap_or(0) as usize).ok_or_else(no_world)?)?;
        let at = |time: &u32| {
            run.go_until(u64::from(*time) * 1_000);
            Snapshot::of(&run)
        };
        to_js(&times.iter().map(at).collect::<Vec<_>>())
    }

    fn simulation(&self, world: u32) -> Result<&Simulation, Error> {
        self.runs.get(world as usize).ok_or_else(no_world)
    }
}

fn no_world() -> Error {
    error::bad_argument("no such world")
}

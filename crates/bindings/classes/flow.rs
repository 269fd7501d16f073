//! The JavaScript class of the flow lab: a scene with a person's interventions, and the runs of its worlds.

use crate::flow_track::{FlowTrack, run_of};
use bindings::{error, to_js};
use flow::{
    FiguresView, Flow, Gauge, Growth, Measure, Parameter, PictureView, Scene, Session, SettingFault,
    SettingFaultView, SettingProblem, Settings, Simulation, Snapshot, Views as _, calm_after, catalogue,
    comparison, parting,
};
use js_sys::Error;
use machine::Linked as _;
use wasm_bindgen::prelude::*;

/// A scene at its present moment, and its runs.
#[wasm_bindgen]
pub struct FlowLab {
    session: Session,
    /// Of each world its run, as far as it went.
    runs: Vec<Simulation>,
}

#[wasm_bindgen]
impl FlowLab {
    /// The first scene.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "it is JavaScript that makes one")]
    pub fn new() -> FlowLab {
        let mut session = Session::new(Flow::default());
        session.begin(Flow::default().setting.scene);
        FlowLab { session, runs: Vec::new() }
    }

    /// What there is: scenes, settings, series.
    ///
    /// # Errors
    /// Never; JavaScript's own allocation could fail.
    pub fn catalogue() -> Result<JsValue, Error> {
        to_js(&catalogue())
    }

    /// The scene as it stands.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(&self.session.view())
    }

    /// Begins a scene; false when there is none of this name.
    pub fn begin(&mut self, scene: &str) -> bool {
        let scene = Scene::named(scene);
        if let Some(scene) = scene {
            self.session.begin(scene);
        }
        scene.is_some()
    }

    /// Sets something otherwise, the number as a text; null, or why it cannot be.
    ///
    /// # Errors
    /// Throws when there is no such setting.
    pub fn set(&mut self, code: &str, number: &str) -> Result<JsValue, Error> {
        let parameter = Parameter::from_code(code).ok_or_else(|| error::bad_argument("no such setting"))?;
        let set = parameter.number(number).and_then(|number| self.session.set(parameter, number));
        to_js(&set.err().map(SettingFaultView::from))
    }

    /// Lets chance bring something else; null, or why the text is no seed.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn set_seed(&mut self, seed: &str) -> Result<JsValue, Error> {
        let seed = machine::number(seed).map(|seed| self.session.set_seed(seed));
        let fault = SettingFault { what: SettingProblem::NotAValue, knob: None, line: None };
        to_js(&seed.err().map(|_| SettingFaultView::from(fault)))
    }

    /// Reads a scenario's text into the present scene; null, or why it says nothing.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn read(&mut self, scenario: &str) -> Result<JsValue, Error> {
        let read = Settings::read(scenario).and_then(|settings| self.session.replace(settings));
        to_js(&read.err().map(SettingFaultView::from))
    }

    /// Takes an intervention, as a link writes it; null, or the code of why it cannot be.
    ///
    /// # Errors
    /// Throws when it is no intervention, or when no more moments fit.
    pub fn take(&mut self, intervention: &str) -> Result<JsValue, Error> {
        let intervention = Flow::read_action(intervention).map_err(error::link)?;
        to_js(&self.session.take(intervention).map_err(error::history_full)?.err())
    }

    /// One intervention back; false at the start.
    pub fn back(&mut self) -> bool {
        self.session.back()
    }

    /// One intervention forward on the branch last gone; false at its end.
    pub fn forward(&mut self) -> bool {
        self.session.forward()
    }

    /// The link to this moment; without the `#`.
    ///
    /// # Errors
    /// Throws when it would be too long.
    pub fn link(&self, options: &str) -> Result<String, Error> {
        self.session.link(options).map_err(error::link)
    }

    /// Begins anew and replays a link to its moment; the options that it carries.
    ///
    /// # Errors
    /// Throws when the link says nothing; the scene is as it was.
    pub fn open(&mut self, link: &str) -> Result<String, Error> {
        self.session.arrive(link).map_err(error::link)
    }

    /// Makes the runs of the scene's worlds anew, before their first event, or that of its own world alone; how many there are.
    ///
    /// # Errors
    /// Never: what stands in a session was checked.
    pub fn prepare(&mut self, is_alone: bool) -> Result<u32, Error> {
        let mut worlds = self.session.worlds();
        worlds.truncate(if is_alone { 1 } else { usize::MAX });
        self.runs = worlds.iter().map(run_of).collect::<Result<_, _>>()?;
        Ok(u32::try_from(self.runs.len()).unwrap_or(u32::MAX))
    }

    /// Lets up to so many events of a world happen; whether its run has ended.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn run(&mut self, world: u32, events: u32) -> Result<bool, Error> {
        Ok(self.runs.get_mut(world as usize).ok_or_else(no_world)?.go_on(events.into()))
    }

    /// How far a world is, in milliseconds of its time.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn now(&self, world: u32) -> Result<u32, Error> {
        Ok(u32::try_from(self.known(world)?.now() / 1_000).unwrap_or(u32::MAX))
    }

    /// What a world has shown so far.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn figures(&self, world: u32) -> Result<JsValue, Error> {
        to_js(&FiguresView::of(self.known(world)?))
    }

    /// A series of a world, by its place in the catalogue.
    ///
    /// # Errors
    /// Throws when there is no such world or series.
    pub fn series(&self, world: u32, series: u32) -> Result<Vec<u32>, Error> {
        self.known(world)?.series(series as usize).map(<[u32]>::to_vec).ok_or_else(no_world)
    }

    /// What was unread in a partition of a world; empty when there is no such partition.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn partition(&self, world: u32, partition: u32) -> Result<Vec<u32>, Error> {
        Ok(self.known(world)?.unread(partition as usize).map(<[u32]>::to_vec).unwrap_or_default())
    }

    /// What an alert would have told in each run so far: beyond an age in milliseconds, or beyond a count; null when the threshold is no
    /// number.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn alarms(&self, is_age: bool, threshold: &str) -> Result<JsValue, Error> {
        let measure = if is_age { Measure::Age } else { Measure::Count };
        let threshold = machine::number(threshold).ok();
        to_js(&threshold.map(|it| self.runs.iter().map(|run| run.alarms(measure, it)).collect::<Vec<_>>()))
    }

    /// The partitions that years ahead need, from numbers as they were typed; or why one of them cannot be.
    ///
    /// # Errors
    /// As [`FlowLab::catalogue`].
    pub fn plan(rate: &str, growth: &str, service: &str, hot_share: &str) -> Result<JsValue, Error> {
        match Growth::read([rate, growth, service, hot_share]) {
            Ok(growth) => to_js(&growth.plan()),
            Err(fault) => to_js(&SettingFaultView::from(fault)),
        }
    }

    /// From when until when the scene's accident happens, in milliseconds; read from the runs where chance decides it.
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
        // Who has made the run shorter sees all of it.
        let (from, until) = if from < length { (from, until.min(length)) } else { (0, length) };
        [from, until].map(|time| u32::try_from(time / 1_000).unwrap_or(u32::MAX)).to_vec()
    }

    /// When no more wait than always do in a world again after a time, by its run, in milliseconds.
    ///
    /// # Errors
    /// As [`FlowLab::run`].
    pub fn calm_after(&self, world: u32, milliseconds: u32) -> Result<u32, Error> {
        let calm = calm_after(self.known(world)?, u64::from(milliseconds) * 1_000);
        Ok(u32::try_from(calm / 1_000).unwrap_or(u32::MAX))
    }

    /// What moves in a world between two times, in milliseconds: a run of its own, before its first event.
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

    /// Where everything was in a world at a time, in milliseconds of its time.
    ///
    /// # Errors
    /// Throws when there is no such world.
    pub fn picture(&self, world: u32, milliseconds: u32) -> Result<JsValue, Error> {
        let worlds = self.session.worlds();
        let world = worlds.get(world as usize).ok_or_else(no_world)?;
        let mut run = run_of(world)?;
        run.go_until(u64::from(milliseconds) * 1_000);
        to_js(&PictureView::of(&run))
    }

    /// Snapshots of the scene's own world at ascending times, in milliseconds, from a run of their own.
    ///
    /// # Errors
    /// As [`FlowLab::prepare`].
    pub fn snapshots(&self, times: &[u32]) -> Result<JsValue, Error> {
        let mut run = run_of(self.session.worlds().first().ok_or_else(no_world)?)?;
        let at = |time: &u32| {
            run.go_until(u64::from(*time) * 1_000);
            Snapshot::of(&run)
        };
        to_js(&times.iter().map(at).collect::<Vec<_>>())
    }

    fn known(&self, world: u32) -> Result<&Simulation, Error> {
        self.runs.get(world as usize).ok_or_else(no_world)
    }
}

fn no_world() -> Error {
    error::bad_argument("no such world")
}

//! View models of the periodic lab. They hold codes and numbers, never display text.

use super::day::Day;
use super::intervention::{Fault, Intervention};
use super::lab::Periodic;
use super::link_codec::Session;
use super::scenario::{World, compared};
use super::scene::SCENES;
use super::settings::{PARAMETERS, Parameter, Settings, Unit};
use super::timings::Timings;
use crate::timeline::link_text;
use machine::Machine as _;
use serde::Serialize;

machine::setting_views!();

/// The names of all scenes, and the definitions of all settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Catalogue(
    #[cfg_attr(feature = "types", ts(type = "Array<Scene>"))] pub Vec<&'static str>,
    pub Vec<ParameterView>,
);

/// Lists all scenes and settings.
pub fn catalogue() -> Catalogue {
    Catalogue(scene_names(), parameter_views())
}

/// The kind of a fault, without its arguments.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "documented on Fault")]
pub enum FaultName {
    Die,
    Return,
    Pause,
    CutOff,
    StoreDown,
}

impl FaultName {
    /// The stable code, as in JSON.
    pub fn code(self) -> &'static str {
        match self {
            FaultName::Die => "die",
            FaultName::Return => "return",
            FaultName::Pause => "pause",
            FaultName::CutOff => "cut_off",
            FaultName::StoreDown => "store_down",
        }
    }
}

/// An injected fault, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InterventionView {
    /// Seconds from midnight.
    pub at: u32,
    /// The kind of fault.
    pub fault: FaultName,
    /// The affected replica; null for a lease store outage.
    pub replica: Option<u32>,
    /// The duration in seconds; null for a crash or a restart.
    pub seconds: Option<u32>,
    /// The intervention in link notation.
    pub letters: String,
}

impl From<&Intervention> for InterventionView {
    fn from(intervention: &Intervention) -> Self {
        let (fault, replica, seconds) = match intervention.fault {
            Fault::Die(replica) => (FaultName::Die, Some(replica), None),
            Fault::Return(replica) => (FaultName::Return, Some(replica), None),
            Fault::Pause(replica, seconds) => (FaultName::Pause, Some(replica), Some(seconds)),
            Fault::CutOff(replica, seconds) => (FaultName::CutOff, Some(replica), Some(seconds)),
            Fault::StoreDown(seconds) => (FaultName::StoreDown, None, Some(seconds)),
        };
        InterventionView {
            at: intervention.at,
            fault,
            replica,
            seconds,
            letters: link_text::<Periodic>(intervention),
        }
    }
}

/// One simulated day of a scene.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorldView {
    /// The name of the comparison day (twin), used to look up display text; null for the scene's main day.
    #[cfg_attr(feature = "types", ts(type = "TwinName | null"))]
    pub name: Option<&'static str>,
    /// The settings that differ from the main day's.
    pub changed: Vec<SetView>,
    /// The injected faults.
    pub turns: Vec<InterventionView>,
    /// The result of the simulation.
    pub day: Day,
    /// A hash of `day`.
    pub digest: String,
    /// The times of the day's side effects and lease renewals.
    pub timings: Timings,
}

/// The current scene with its results.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PeriodicView {
    /// The scene's name.
    #[cfg_attr(feature = "types", ts(type = "Scene"))]
    pub scene: &'static str,
    /// The seed.
    pub seed: u32,
    /// Every setting.
    pub settings: Vec<SetView>,
    /// The scene's main day, followed by the days to compare it with.
    pub worlds: Vec<WorldView>,
    /// The faults that can be injected next.
    pub turns: Vec<InterventionView>,
    /// Whether the session can step back, and whether it can step forward.
    pub can_go: [bool; 2],
}

/// The views of a session.
pub trait Views {
    /// Simulates all days of the current scene and returns the view.
    fn view(&self) -> PeriodicView;
}

impl Views for Session {
    fn view(&self) -> PeriodicView {
        let own = &self.lab().setting;
        let world = |World { name, lab, turns }: World| {
            let settings = &lab.setting.settings;
            // This cannot fail: `worlds` returns only days with valid settings.
            let (day, timings) = lab.simulate(&turns).unwrap_or_default();
            WorldView {
                name,
                changed: SetView::of(settings, settings.changed(&own.settings)),
                turns: turns.iter().map(InterventionView::from).collect(),
                digest: day.digest(),
                day,
                timings,
            }
        };
        PeriodicView {
            scene: own.scene.name,
            seed: own.seed,
            settings: SetView::of(&own.settings, PARAMETERS.iter().copied()),
            worlds: compared(self).into_iter().map(world).collect(),
            turns: self.lab().actions(self.state()).iter().map(InterventionView::from).collect(),
            can_go: [!self.state().is_empty(), !self.history().ahead().is_empty()],
        }
    }
}

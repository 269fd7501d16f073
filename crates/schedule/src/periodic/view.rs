//! The values that a screen shows of the periodic lab: codes and numbers, no sentences.

use super::day::Day;
use super::intervention::{Fault, Intervention};
use super::lab::Periodic;
use super::link_codec::Session;
use super::scenario::World;
use super::scene::SCENES;
use super::settings::{PARAMETERS, Parameter, Settings, Unit};
use crate::timeline::written;
use machine::Machine as _;
use serde::Serialize;

machine::setting_views!();

/// What there is: the names of all scenes, and all settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Catalogue(
    #[cfg_attr(feature = "types", ts(type = "Array<Scene>"))] pub Vec<&'static str>,
    pub Vec<ParameterView>,
);

/// What there is.
pub fn catalogue() -> Catalogue {
    Catalogue(scene_names(), parameter_views())
}

/// What can go wrong.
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

/// Something that goes wrong.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InterventionView {
    /// Seconds from midnight.
    pub at: u32,
    /// What happens.
    #[cfg_attr(doc, doc = "\nUpgrading from `3fad54b`: call `.code()` for the string.")]
    pub fault: FaultName,
    /// To which replica; null: to none.
    pub replica: Option<u32>,
    /// For how many seconds; null: it stays so.
    pub seconds: Option<u32>,
    /// The same as a link writes it.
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
            letters: written::<Periodic>(intervention),
        }
    }
}

/// A day of a scene.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorldView {
    /// Its name in texts; null: the scene's own.
    #[cfg_attr(feature = "types", ts(type = "TwinName | null"))]
    pub name: Option<&'static str>,
    /// What is set otherwise than in the scene's own.
    pub changed: Vec<SetView>,
    /// What goes wrong.
    pub turns: Vec<InterventionView>,
    /// What it came to.
    pub day: Day,
    /// Differs when anything of that does.
    pub digest: String,
}

/// The scene as it stands.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PeriodicView {
    /// Its name.
    #[cfg_attr(feature = "types", ts(type = "Scene"))]
    pub scene: &'static str,
    /// The seed.
    pub seed: u32,
    /// Every setting.
    pub settings: Vec<SetView>,
    /// The scene's own day, and those beside it.
    pub worlds: Vec<WorldView>,
    /// What can go wrong from here.
    pub turns: Vec<InterventionView>,
    /// Whether there is a moment before this one, and one after it.
    pub can_go: [bool; 2],
}

/// What a session shows.
pub trait Views {
    /// The scene as it stands; all its days are run.
    fn view(&self) -> PeriodicView;
}

impl Views for Session {
    fn view(&self) -> PeriodicView {
        let own = &self.lab().setting;
        let world = |World { name, lab, turns }: World| {
            let settings = &lab.setting.settings;
            // A session's settings are checked, and so is each scene's twin by a test.
            let day = lab.run(&turns).unwrap_or_default();
            WorldView {
                name,
                changed: SetView::of(settings, settings.changed(&own.settings)),
                turns: turns.iter().map(InterventionView::from).collect(),
                digest: day.digest(),
                day,
            }
        };
        PeriodicView {
            scene: own.scene.name,
            seed: own.seed,
            settings: SetView::of(&own.settings, PARAMETERS.iter().copied()),
            worlds: self.worlds().into_iter().map(world).collect(),
            turns: self.lab().actions(self.state()).iter().map(InterventionView::from).collect(),
            can_go: [!self.state().is_empty(), !self.history().ahead().is_empty()],
        }
    }
}

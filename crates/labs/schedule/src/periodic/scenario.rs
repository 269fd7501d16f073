//! The periodic lab's [`Scenario`] implementation: its scenes, the available faults, and the days that are compared.

use super::intervention::{Fault, Intervention, Refusal, allows};
use super::lab::{Periodic, Setting};
use super::link_codec::Session;
use super::scene::{SCENES, Scene};
use super::settings::{Parameter, Settings};
use machine::Scenario;

/// The complete input of one simulated day.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct World {
    /// The name of the comparison day (twin); `None` for the scene's main day.
    pub name: Option<&'static str>,
    /// The scene, settings and seed.
    pub lab: Periodic,
    /// The faults to inject.
    pub turns: Vec<Intervention>,
}

impl World {
    /// The link that opens this day. It always includes the scene and settings.
    pub fn link(&self) -> String {
        // The link cannot get too long, because the number of interventions is capped.
        self.lab.setting.clone().link(self.turns.clone()).unwrap_or_default()
    }
}

/// The name of the comparison day that lacks the fixes which the main day has.
pub const UNFIXED: &str = "unfixed";

/// The main day, and the days that differ from it. A twin whose fix the main day already has gives way to the day without it.
pub(super) fn compared(session: &Session) -> Vec<World> {
    let (own, turns) = (&session.lab().setting, session.state());
    let mut worlds = session.worlds();
    worlds.retain(|it| it.name.is_none() || it.lab.setting != *own || it.turns != *turns);
    let preset = own.scene.setting().settings;
    let settings = (own.scene.twins.iter().filter_map(|twin| twin.set))
        .filter(|&(parameter, value)| own.settings.get(parameter) == value)
        .fold(own.settings, |settings, (parameter, _)| settings.with(parameter, preset.get(parameter)));
    if settings != own.settings && settings.check().is_ok() {
        let lab = Periodic::new(Setting { settings, ..own.clone() });
        let turns = lab.kept(turns);
        worlds.insert(1, lab.world(Some(UNFIXED), turns));
    }
    worlds
}

impl Scenario for Periodic {
    const NAME: &'static str = "periodic";

    type Parameter = Parameter;
    type Settings = Settings;
    type Intervention = Intervention;
    type Refusal = Refusal;
    type Difference = Option<(Parameter, u32)>;
    type World = World;

    fn scenes() -> &'static [Scene] {
        SCENES
    }

    fn new(setting: Setting) -> Self {
        Periodic { setting }
    }

    fn setting(&self) -> &Setting {
        &self.setting
    }

    fn answer(&self, done: &[Intervention], next: Intervention) -> Result<(), Refusal> {
        allows(&self.setting.settings, done, next)
    }

    /// Every fault for every replica, at the time of the last intervention. Faults with a duration last one minute.
    fn offers(&self, done: &[Intervention]) -> Vec<Intervention> {
        let at = done.last().map_or(0, |last| last.at);
        let of = |it| [Fault::Die(it), Fault::Return(it), Fault::Pause(it, 60), Fault::CutOff(it, 60)];
        (0..self.setting.settings.get(Parameter::Replicas).min(Parameter::Replicas.bounds().1))
            .flat_map(of)
            .chain([Fault::StoreDown(60)])
            .map(|fault| Intervention { at, fault })
            .collect()
    }

    fn world(self, name: Option<&'static str>, done: Vec<Intervention>) -> World {
        World { name, lab: self, turns: done }
    }
}

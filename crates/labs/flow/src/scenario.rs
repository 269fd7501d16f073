//! Implements [`Scenario`] for the flow lab: its scenes, the available interventions, and the worlds to compare.

use crate::flow::{Flow, Setting};
use crate::intervention::{Intervention, InterventionKind, Refusal, Way};
use crate::scene::{SCENES, Scene};
use crate::settings::{Parameter, Settings};
use machine::Scenario;
use machine::rng::MILLION;

/// The inputs of one run: a scene's baseline, or one of its variants.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct World {
    /// The variant's name. `None` for the baseline.
    pub name: Option<&'static str>,
    /// The scene, seed and settings.
    pub setting: Setting,
    /// The interventions.
    pub turns: Vec<Intervention>,
}

impl Scenario for Flow {
    const NAME: &'static str = "flow";

    type Parameter = Parameter;
    type Settings = Settings;
    type Intervention = Intervention;
    type Refusal = Refusal;
    type Difference = &'static [(Parameter, u32)];
    type World = World;

    fn scenes() -> &'static [Scene] {
        SCENES
    }

    fn new(setting: Setting) -> Self {
        Flow { setting }
    }

    fn setting(&self) -> &Setting {
        &self.setting
    }

    fn answer(&self, done: &[Intervention], next: Intervention) -> Result<(), Refusal> {
        self.allows(done, next)
    }

    fn offers(&self, done: &[Intervention]) -> Vec<Intervention> {
        let settings = &self.setting.settings;
        let at = done.last().map_or(0, |last| last.at);
        let canary = Way::Canary { first: 10, watch: 10_000, rate: 600, most_failed: MILLION / 10 };
        let kinds = [
            InterventionKind::Workers(settings.get(Parameter::Workers)),
            InterventionKind::Kill(0),
            InterventionKind::Break,
            InterventionKind::Heal,
            InterventionKind::Partitions(self.partitions(done).saturating_add(1)),
            InterventionKind::Retention(settings.get(Parameter::Retention)),
            InterventionKind::Replay(60_000),
            InterventionKind::Join,
            InterventionKind::Aside(6),
            InterventionKind::Approve,
            InterventionKind::Redrive(Way::All),
            InterventionKind::Redrive(Way::Rate(600)),
            InterventionKind::Redrive(canary),
            InterventionKind::Pause,
        ];
        kinds.into_iter().map(|deed| Intervention { at, deed }).collect()
    }

    fn world(self, name: Option<&'static str>, done: Vec<Intervention>) -> World {
        World { name, setting: self.setting, turns: done }
    }
}

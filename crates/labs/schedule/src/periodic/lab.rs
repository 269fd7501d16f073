//! The state machine of the periodic lab: a scene, its settings and seed, and the injected faults.

use super::day::Day;
use super::intervention::Intervention;
use super::settings::SettingFault;
use super::simulation::Simulation;
use super::timings::Timings;
use machine::Scenario as _;

/// The inputs of a day other than the interventions: scene, settings and seed.
pub type Setting = machine::Setting<Periodic>;

/// The periodic lab's state machine. Its state is the list of interventions so far, from which the day is simulated.
///
/// ```
/// use schedule::periodic::{Fault, Intervention, Periodic, Scene};
/// let lab = Periodic { setting: Scene::named("lead-lost").unwrap().setting() };
/// // Without faults, every slot starts exactly once.
/// assert_eq!(lab.run(&[]).unwrap().counts.doubled, 0);
/// // The leader pauses in the middle of a run. Another replica takes over and reruns the slot, then the old leader resumes.
/// let day = lab.run(&[Intervention { at: 43_210, fault: Fault::Pause(0, 120) }]).unwrap();
/// assert_eq!((day.counts.doubled, day.counts.effects_again), (1, 1));
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Periodic {
    /// The scene, settings and seed of the day.
    pub setting: Setting,
}

impl Periodic {
    /// Simulates the day with these interventions, skipping any that is invalid after the ones before it.
    ///
    /// # Errors
    /// The settings are invalid.
    pub fn run(&self, interventions: &[Intervention]) -> Result<Day, SettingFault> {
        Ok(self.simulate(interventions)?.0)
    }

    /// Like [`Periodic::run`], with the times of the day's side effects and lease renewals.
    ///
    /// # Errors
    /// The settings are invalid.
    pub fn simulate(&self, interventions: &[Intervention]) -> Result<(Day, Timings), SettingFault> {
        self.setting.settings.check()?;
        Ok(Simulation::new(&self.setting.settings, self.setting.seed, &self.kept(interventions)).run())
    }
}

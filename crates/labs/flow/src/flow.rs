//! The flow lab's state machine: a scene, its settings and seed, and the user's interventions.

use crate::intervention::{Intervention, InterventionKind, Refusal, Way};
use crate::settings::{Parameter, SettingFault};
use crate::simulation::Simulation;

/// The maximum number of interventions in a run.
pub const MAX_INTERVENTIONS: usize = 200;

/// A run's inputs other than the interventions: scene, seed and settings.
pub type Setting = machine::Setting<Flow>;

/// The lab's state machine. Its state is the list of interventions so far, from which the run is computed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Flow {
    /// The scene, seed and settings.
    pub setting: Setting,
}

impl Flow {
    /// Creates a run with these interventions.
    ///
    /// # Errors
    /// The settings are invalid.
    pub fn run(&self, interventions: &[Intervention]) -> Result<Simulation, SettingFault> {
        Simulation::new(&self.setting.settings, self.setting.seed, interventions)
    }

    /// Checks whether `next` may follow the interventions in `done`.
    ///
    /// # Errors
    /// The reason why `next` is refused.
    pub fn allows(&self, done: &[Intervention], next: Intervention) -> Result<(), Refusal> {
        let settings = &self.setting.settings;
        let is_log = settings.get(Parameter::Broker) == 1;
        if done.len() >= MAX_INTERVENTIONS {
            return Err(Refusal::TooMany);
        }
        if done.last().is_some_and(|last| next.at < last.at) {
            return Err(Refusal::InThePast);
        }
        if next.at > settings.get(Parameter::Length) {
            return Err(Refusal::AfterTheEnd);
        }
        let within = |value: u32, parameter: Parameter| {
            let (min, max) = parameter.bounds();
            if (min..=max).contains(&value) { Ok(()) } else { Err(Refusal::OutOfBounds) }
        };
        let rate =
            |rate: u32| if rate > 0 { within(rate, Parameter::Rate) } else { Err(Refusal::OutOfBounds) };
        match next.deed {
            InterventionKind::Workers(count) => within(count, Parameter::Workers),
            InterventionKind::Kill(worker) => within(worker, Parameter::Workers),
            InterventionKind::Partitions(_) if !is_log => Err(Refusal::QueueHasNoPartitions),
            InterventionKind::Partitions(count) => {
                within(count, Parameter::Partitions)?;
                if count > self.partitions(done) { Ok(()) } else { Err(Refusal::PartitionsOnlyGrow) }
            }
            InterventionKind::Retention(_) | InterventionKind::Replay(_) if !is_log => {
                Err(Refusal::QueueHasNoPast)
            }
            InterventionKind::Retention(time) | InterventionKind::Replay(time) => {
                within(time, Parameter::Retention)
            }
            InterventionKind::Aside(tries) => within(tries, Parameter::Budget),
            InterventionKind::Join if done.iter().any(|it| it.deed == InterventionKind::Join) => {
                Err(Refusal::AlreadyJoined)
            }
            InterventionKind::Redrive(Way::Rate(it)) => rate(it),
            InterventionKind::Redrive(Way::Canary { first, watch, rate: it, most_failed }) => {
                within(first, Parameter::DeadLetters)?;
                within(watch, Parameter::Wait)?;
                within(most_failed, Parameter::Fail)?;
                rate(it)
            }
            InterventionKind::Break
            | InterventionKind::Heal
            | InterventionKind::Join
            | InterventionKind::Approve
            | InterventionKind::Redrive(Way::All)
            | InterventionKind::Pause => Ok(()),
        }
    }

    /// How many partitions there are after these interventions.
    pub(crate) fn partitions(&self, done: &[Intervention]) -> u32 {
        let grown = done.iter().rev().find_map(|it| match it.deed {
            InterventionKind::Partitions(count) => Some(count),
            _ => None,
        });
        grown.unwrap_or(self.setting.settings.get(Parameter::Partitions))
    }
}

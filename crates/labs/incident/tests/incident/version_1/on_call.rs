//! A learner's controls. The run is private, so a strategy can see neither the seed nor the debrief.

use incident::{Console, Refusal, Run, Step, Variant};

pub(crate) struct OnCall(Run);

impl OnCall {
    /// Plays a variant with a strategy, and closes the incident afterwards.
    pub(crate) fn play(variant: Variant, strategy: impl FnOnce(&mut OnCall)) -> Run {
        let mut on_call = OnCall(Run::new(variant));
        strategy(&mut on_call);
        // `Close` is refused if the incident has already closed automatically.
        let _ = on_call.step(Step::Close);
        on_call.0
    }

    pub(crate) fn console(&self) -> Console<'_> {
        self.0.console()
    }

    pub(crate) fn step(&mut self, step: Step) -> Result<(), Refusal> {
        self.0.step(step)
    }
}

//! Adapters that keep programs written against earlier releases compiling.

use super::{Intervention, Parameter, Refusal, Scene, Session, SettingFault, Settings, World};
use machine::HistoryFull;

/// The scenario methods of [`Session`], for use as a trait bound.
///
/// Every method has a default, because release `bc1bad5` allowed an empty `impl`. The defaults describe a type without a
/// scenario: it validates settings, stores nothing and has no days to simulate.
#[deprecated(note = "the methods are those of `Session`")]
pub trait Playing {
    /// See [`machine::Session::begin`].
    fn begin(&mut self, scene: &'static Scene) {
        let _ = scene;
    }

    /// See [`machine::Session::set`].
    ///
    /// # Errors
    /// The value is out of bounds.
    fn set(&mut self, parameter: Parameter, value: u32) -> Result<(), SettingFault> {
        let usual = <Settings as machine::Settings>::usual();
        machine::Settings::check(&machine::Settings::with(usual, parameter, value))
    }

    /// See [`machine::Session::set_seed`].
    fn set_seed(&mut self, seed: u32) {
        let _ = seed;
    }

    /// See [`machine::Session::take`].
    ///
    /// # Errors
    /// The history has no room for another step.
    fn take(&mut self, intervention: Intervention) -> Result<Result<(), Refusal>, HistoryFull> {
        let _ = intervention;
        Err(HistoryFull)
    }

    /// See [`machine::Session::worlds`].
    fn worlds(&self) -> Vec<World> {
        Vec::new()
    }
}

#[expect(deprecated, reason = "the adapter itself")]
impl Playing for Session {
    fn begin(&mut self, scene: &'static Scene) {
        Session::begin(self, scene);
    }

    fn set(&mut self, parameter: Parameter, value: u32) -> Result<(), SettingFault> {
        Session::set(self, parameter, value)
    }

    fn set_seed(&mut self, seed: u32) {
        Session::set_seed(self, seed);
    }

    fn take(&mut self, intervention: Intervention) -> Result<Result<(), Refusal>, HistoryFull> {
        Session::take(self, intervention)
    }

    fn worlds(&self) -> Vec<World> {
        Session::worlds(self)
    }
}

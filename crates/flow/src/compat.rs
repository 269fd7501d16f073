//! Adapters that keep programs written against earlier releases compiling.

use crate::{
    Intervention, InterventionName, Parameter, Refusal, Scene, Session, SettingFault, Settings, World,
};
use machine::{HistoryFull, LinkFault};

/// The scenario methods of [`Session`], for use as a trait bound.
///
/// Every method has a default, because release `bc1bad5` allowed an empty `impl`. The defaults describe a type without a
/// scenario: it validates settings, stores nothing and has no worlds.
#[deprecated(note = "the methods are those of `Session`")]
pub trait Playing {
    /// See [`machine::Session::begin`].
    fn begin(&mut self, scene: &'static Scene) {
        let _ = scene;
    }

    /// See [`machine::Session::arrive`].
    ///
    /// # Errors
    /// The link cannot be opened.
    fn arrive(&mut self, link: &str) -> Result<String, LinkFault> {
        let _ = link;
        Err(LinkFault::OtherLab)
    }

    /// See [`machine::Session::set`].
    ///
    /// # Errors
    /// The value is out of bounds.
    fn set(&mut self, parameter: Parameter, value: u32) -> Result<(), SettingFault> {
        let usual = <Settings as machine::Settings>::usual();
        machine::Settings::check(&machine::Settings::with(usual, parameter, value))
    }

    /// See [`machine::Session::replace`].
    ///
    /// # Errors
    /// A setting is out of bounds.
    fn replace(&mut self, settings: Settings) -> Result<(), SettingFault> {
        machine::Settings::check(&settings)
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

    fn arrive(&mut self, link: &str) -> Result<String, LinkFault> {
        Session::arrive(self, link)
    }

    fn set(&mut self, parameter: Parameter, value: u32) -> Result<(), SettingFault> {
        Session::set(self, parameter, value)
    }

    fn replace(&mut self, settings: Settings) -> Result<(), SettingFault> {
        Session::replace(self, settings)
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

/// Lets a list of names be joined like a list of strings: `view.deeds.join(",")`.
impl std::borrow::Borrow<str> for InterventionName {
    fn borrow(&self) -> &str {
        self.code()
    }
}

//! The JavaScript class of the periodic jobs lab: a scenario, its injected faults, and the simulated days.

use bindings::{error, to_js};
use js_sys::Error;
use machine::Linked as _;
use schedule::periodic::{Parameter, Periodic, Scene, Session, Views as _, catalogue};
use wasm_bindgen::prelude::*;

/// A session of the periodic jobs lab.
#[wasm_bindgen]
pub struct PeriodicLab(Session);

#[wasm_bindgen]
impl PeriodicLab {
    /// Starts at the first scenario, with its preset faults.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "it is JavaScript that makes one")]
    pub fn new() -> PeriodicLab {
        let lab = Periodic::default();
        let scene = lab.setting.scene;
        let mut session = Session::new(lab);
        session.begin(scene);
        PeriodicLab(session)
    }

    /// Returns the available scenarios and settings.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn catalogue() -> Result<JsValue, Error> {
        to_js(&catalogue())
    }

    /// Returns the view of the current scenario, with all simulated days.
    ///
    /// # Errors
    /// As [`PeriodicLab::catalogue`].
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(&self.0.view())
    }

    /// Starts a scenario. Returns false if the name is unknown.
    pub fn begin(&mut self, scene: &str) -> bool {
        let scene = Scene::named(scene);
        if let Some(scene) = scene {
            self.0.begin(scene);
        }
        scene.is_some()
    }

    /// Changes a setting to a number given as text. Returns null, or why the value was rejected.
    ///
    /// # Errors
    /// Throws when there is no such setting, or the text is not a number.
    pub fn set(&mut self, code: &str, number: &str) -> Result<JsValue, Error> {
        let parameter = Parameter::from_code(code).ok_or_else(|| error::bad_argument("no such setting"))?;
        let number = machine::number(number.trim()).map_err(error::link)?;
        to_js(&self.0.set(parameter, number).err())
    }

    /// Sets the random seed.
    ///
    /// # Errors
    /// Throws when the text is not a number.
    pub fn set_seed(&mut self, seed: &str) -> Result<(), Error> {
        self.0.set_seed(machine::number(seed.trim()).map_err(error::link)?);
        Ok(())
    }

    /// Injects a link-encoded fault. Returns null, or the code of the refusal.
    ///
    /// # Errors
    /// Throws when the intervention is invalid or the history is full.
    pub fn take(&mut self, intervention: &str) -> Result<JsValue, Error> {
        let intervention = Periodic::read_action(intervention).map_err(error::link)?;
        to_js(&self.0.take(intervention).map_err(error::history_full)?.err())
    }

    /// Undoes one intervention. Returns false at the start.
    pub fn back(&mut self) -> bool {
        self.0.back()
    }

    /// Redoes one intervention on the last visited branch. Returns false at its end.
    pub fn forward(&mut self) -> bool {
        self.0.forward()
    }

    /// Returns the link to the current state, without the `#`.
    ///
    /// # Errors
    /// Throws when the link would be too long, or the options are invalid.
    pub fn link(&self, options: &str) -> Result<String, Error> {
        self.0.link(options).map_err(error::link)
    }

    /// Replaces the session with a replay of the link. Returns the link's page options.
    ///
    /// # Errors
    /// Throws when the link is invalid. The session is then unchanged.
    pub fn open(&mut self, link: &str) -> Result<String, Error> {
        self.0.open(link).map_err(error::link)
    }
}

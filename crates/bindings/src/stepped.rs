//! The shared JavaScript class of the labs that run step by step. Each lab adds its own methods in a separate `impl` block.

/// Declares the class `$lab`, which wraps a `$session` of the state machine `$machine` and starts with `$first`.
#[macro_export]
macro_rules! stepped_lab {
    ($(#[$documentation:meta])+ $lab:ident, $machine:ty, $session:ty, $first:expr) => {
        $(#[$documentation])+
        #[wasm_bindgen]
        pub struct $lab($session);

        #[wasm_bindgen]
        impl $lab {
            /// Starts a session in the initial state.
            #[wasm_bindgen(constructor)]
            #[expect(clippy::new_without_default, reason = "it is JavaScript that makes one")]
            pub fn new() -> $lab {
                $lab(<$session>::new($first))
            }

            /// Returns everything that the page shows for the current state.
            ///
            /// # Errors
            /// Only if JavaScript cannot allocate the result.
            pub fn screen(&self) -> Result<JsValue, Error> {
                to_js(&self.0.screen(None))
            }

            /// Applies one link-encoded action. Returns the new screen, which includes the action's result.
            ///
            /// # Errors
            /// Throws when the action is invalid or the history is full.
            pub fn act(&mut self, action: &str) -> Result<JsValue, Error> {
                let action = <$machine>::read_action(action).map_err(error::link)?;
                let step = self.0.act(&action).map_err(error::history_full)?;
                to_js(&self.0.screen(Some(step.answer)))
            }

            /// Undoes one action. Returns the new screen, or null at the start.
            ///
            /// # Errors
            /// As `screen`.
            pub fn back(&mut self) -> Result<JsValue, Error> {
                to_js(&self.0.back().then(|| self.0.screen(None)))
            }

            /// Redoes one action on the last visited branch. Returns the new screen, or null at the branch's end.
            ///
            /// # Errors
            /// As `screen`.
            pub fn forward(&mut self) -> Result<JsValue, Error> {
                to_js(&self.0.forward().then(|| self.0.screen(None)))
            }

            /// Jumps to the state with this number in the history. Returns its screen, or null if there is none.
            ///
            /// # Errors
            /// As `screen`.
            pub fn jump(&mut self, number: u32) -> Result<JsValue, Error> {
                to_js(&self.0.jump(number).then(|| self.0.screen(None)))
            }

            /// Replaces the session with a replay of the link. Returns the new screen.
            ///
            /// # Errors
            /// Throws when the link is invalid.
            pub fn open(&mut self, link: &str) -> Result<JsValue, Error> {
                self.0.open(link).map_err(error::link)?;
                self.screen()
            }
        }
    };
}

//! The JavaScript class of the crash point exercises, which are graded by replay.

use bindings::{NamedLevels, named_levels, to_js};
use exercises::crash::Level;
use js_sys::Error;
use wasm_bindgen::prelude::*;

named_levels! {
    /// The crash point exercises of a page.
    CrashLevelsLab, Level
}

//! The JavaScript class of the 3D view's exercises, which are graded by replay.

use bindings::{NamedLevels, named_levels, to_js};
use exercises::walls::Level;
use js_sys::Error;
use wasm_bindgen::prelude::*;

named_levels! {
    /// The 3D view exercises of a page.
    WallsLevelsLab, Level
}

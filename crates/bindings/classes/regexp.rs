//! JavaScript's `RegExp` as the config checker's regex engine, so that the page does not download a second one.

use wasm_bindgen::prelude::*;

// The constructor in `js_sys` cannot catch a syntax error.
#[wasm_bindgen]
extern "C" {
    type RegExp;
    #[wasm_bindgen(constructor, catch)]
    fn new(source: &str, flags: &str) -> Result<RegExp, JsValue>;
    #[wasm_bindgen(method)]
    fn test(this: &RegExp, text: &str) -> bool;
}

/// Compiles a pattern, or returns `None` for a syntax error. This is a [`config::RegexEngine`].
pub fn compile(source: &str, flags: &str) -> Option<config::RegexMatcher> {
    let regex = RegExp::new(source, flags).ok()?;
    Some(Box::new(move |text| regex.test(text)))
}

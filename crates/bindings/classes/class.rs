//! The JavaScript class of a class poll: its links, the code of each answer, and the result of a pasted chat.

use bindings::{error, from_js, to_js};
use exercises::class::Poll;
use js_sys::Error;
use wasm_bindgen::prelude::*;

/// A class poll.
#[wasm_bindgen]
pub struct ClassPoll(Poll);

#[wasm_bindgen]
impl ClassPoll {
    /// Opens a poll's link, using the four bytes of `random` as the poll ID if the link requests a new one.
    ///
    /// # Errors
    /// Throws when the link is not a valid poll link, or `random` is not four bytes long.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str, random: &[u8]) -> Result<ClassPoll, Error> {
        let random = random.try_into().map_err(|_| error::bad_argument("expected four random bytes"))?;
        Poll::open(link, random).map(ClassPoll).map_err(error::link)
    }

    /// Returns the link to the teacher's page. Without an ID, the link starts a new poll.
    #[wasm_bindgen(js_name = teacherLink)]
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot pass `Option<&str>`")]
    pub fn teacher_link(question: &str, id: Option<String>, withholds: bool, note: &str) -> String {
        Poll::teacher_link(question, id.as_deref(), withholds, note)
    }

    /// Returns everything that the poll's pages show before the result.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn view(&self) -> Result<JsValue, Error> {
        to_js(&self.0.view())
    }

    /// Counts the answers in a pasted chat, given as UTF-8. `decisions` has `[key, counts]` for each listed answer that the
    /// teacher has decided on.
    ///
    /// # Errors
    /// Throws when the decisions are malformed.
    pub fn result(&self, pasted: &[u8], decisions: JsValue) -> Result<JsValue, Error> {
        let decisions: Vec<(String, bool)> = from_js(decisions)?;
        to_js(&self.0.result(&String::from_utf8_lossy(pasted), &decisions))
    }
}

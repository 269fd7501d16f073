//! The JavaScript class that benchmarks a timer store with millions of timers, in short slices of work.

use bindings::{error, to_js};
use js_sys::Error;
use schedule::bulk::{Bulk, Kind, bytes_for};
use wasm_bindgen::prelude::*;

/// A running benchmark of one timer store.
#[wasm_bindgen]
pub struct BulkLab(Bulk);

#[wasm_bindgen]
impl BulkLab {
    /// Returns the memory that each store would need for this many timers, as `[store, bytes]` pairs, without allocating it.
    ///
    /// # Errors
    /// Throws when `timers` is not a number.
    pub fn bytes_for(timers: &str) -> Result<JsValue, Error> {
        let timers = machine::number(timers).map_err(error::link)?;
        to_js(&Kind::ALL.map(|kind| (kind, bytes_for(kind, timers))))
    }

    /// Allocates a store for this many timers. `store` is an index into the list from `bytes_for`.
    ///
    /// # Errors
    /// Throws when the store is unknown, `timers` is not a number, or there is not enough memory.
    #[wasm_bindgen(constructor)]
    pub fn new(store: usize, timers: &str) -> Result<BulkLab, Error> {
        let kind = Kind::ALL.get(store).copied().ok_or_else(|| error::bad_argument("no such store"))?;
        let timers = machine::number(timers).map_err(error::link)?;
        Bulk::new(kind, timers, 1).map(BulkLab).map_err(|refusal| error::coded(refusal.code()))
    }

    /// Runs up to `steps` more steps. Returns whether all timers have fired.
    pub fn go_on(&mut self, steps: u32) -> bool {
        self.0.go_on(steps)
    }

    /// Returns the counts so far.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn tally(&self) -> Result<JsValue, Error> {
        to_js(&self.0.tally())
    }
}

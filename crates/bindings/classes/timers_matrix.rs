//! The timers lab's matrix: what is lost when a worker crashes, and what a claim query costs.

use crate::timers::TimersLab;
use bindings::{error, to_js};
use js_sys::Error;
use schedule::timers::{
    Backlog, Index, IndexVisits, VariantRow, cells, points, recoveries, variants, visits,
};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl TimersLab {
    /// Returns each variant's name, its row of the matrix, and the result of a crash before each step.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn matrix() -> Result<JsValue, Error> {
        to_js(&variants().map(|variant| VariantRow(variant.name, cells(&variant), points(&variant))))
    }

    /// Returns a link for each crash point of a variant, after which only the worker `successor` continues.
    pub fn recoveries(variant: &str, successor: u8) -> Vec<String> {
        let named = variants().into_iter().filter(|it| it.name == variant);
        named.flat_map(|it| recoveries(&it, successor)).map(|run| run.link).collect()
    }

    /// Returns each database index's queries, and how many rows successive claims visit while draining a backlog.
    ///
    /// # Errors
    /// Throws when an argument is not a number.
    pub fn visits(due: &str, batch: &str, workers: &str) -> Result<JsValue, Error> {
        let count = |text| machine::number(text).map_err(error::link);
        let backlog = Backlog { due: count(due)?, batch: count(batch)?, workers: count(workers)? };
        let of = |index: Index| {
            IndexVisits(index, index.code(), index.claim(), index.reclaim(), visits(index, backlog))
        };
        to_js(&Index::ALL.map(of))
    }
}

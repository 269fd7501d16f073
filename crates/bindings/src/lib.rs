//! What the wasm modules share: conversion of values, errors, and macros for similar classes. It decides nothing.
//!
//! Each file of `modules/` is one wasm module of the page. It includes the classes of `classes/` that its labs need, and
//! nothing else. Classes are compiled with each module, because a library would export all of its classes to every
//! module.
//!
//! # Decisions
//!
//! - **A page loads one module, with only what it needs.** Lab and exercises of a topic share a module. Those of the
//!   lifecycle have one each, because its lab is what a first visit loads.
//! - **Three schedule labs have one page and one module of exercises** (`schedule_levels`), so that a teacher has one
//!   list of codes. It loads less than three pages would. The matrices are left out, since only the labs' own pages show
//!   them.
//! - **Text that a person typed or pasted crosses as bytes.** JavaScript never parses it: it would change
//!   9007199254740993.
//! - **Most classes take plain numbers and text.** Only the levels and the dead letters, which take files and terms,
//!   read structures.
//! - **An unknown field is refused.** `convert.rs` reads structures itself, because serde-wasm-bindgen asks an object
//!   only for the fields it knows.
//! - **A wrong structure is refused without details.** The code that writes serde's error texts would be 11 KB of a
//!   module.
//! - **Core crates avoid functions whose panic text is large**: slicing a text by bytes (`text[a..b]`), and searching a
//!   text in a text (`contains`, `replace`). They cost 3 KB of a module. `get`, `split_once` at a character, and `chars`
//!   do the same. Only `intake` may use them.
//! - **`wasm-opt` gets no `--all-features`**: it would write encodings that browsers do not read yet.

mod convert;
#[cfg(feature = "later-labs")]
pub mod drill;
#[cfg(feature = "later-labs")]
mod drill_view;
pub mod error;
pub mod lifecycle_arguments;
#[cfg(feature = "later-labs")]
mod named_levels;
#[cfg(all(target_family = "wasm", debug_assertions))]
mod panic_hook;
mod stepped;

pub use convert::{from_js, from_tagged_js, to_js};
#[cfg(feature = "later-labs")]
pub use drill_view::DrillView;
#[cfg(feature = "later-labs")]
pub use named_levels::{GradeView, NamedLevels};

#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

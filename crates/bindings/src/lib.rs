//! Code shared by the wasm modules: value conversion, errors, and macros for similar classes. It contains no domain logic.
//!
//! Each file of `modules/` is one wasm module of the page. It includes the classes of `classes/` that its labs need, and
//! nothing else. Classes are compiled with each module, because a library would export all of its classes to every
//! module.
//!
//! # Decisions
//!
//! - **A page loads only the modules that it needs.** A topic's lab and exercises usually share one. The lifecycle lab also has a
//!   module without its exercises, because a first visit loads it.
//! - **The three scheduling labs share one exercise page and module** (`schedule_exercises`), so that a teacher has one list of
//!   completion codes. It is smaller than three separate ones. It omits the matrices, which only the labs' own pages show.
//! - **Message bodies and exports are passed as bytes.** JavaScript does not parse them, because it would round an integer such
//!   as 9007199254740993.
//! - **Most classes take plain numbers and strings.** Objects are for structured input, such as exercise files and options.
//! - **`deny_unknown_fields` is enforced.** `convert.rs` has its own deserializer for that, because serde-wasm-bindgen reads only
//!   the fields that the Rust type declares.
//! - **A malformed object is rejected without details.** Formatting serde's error messages would add 11 KB to a module.
//! - **Core crates avoid functions with large panic messages**: slicing a string by byte range (`text[a..b]`) and substring
//!   search (`contains`, `replace`). They add 3 KB to a module. Use `get`, `split_once` with a character, or `chars` instead.
//!   The larger parsers, such as `triage`, do use them.
//! - **`wasm-opt` runs without `--all-features`**, which would emit encodings that browsers do not support yet.

mod convert;
#[cfg(feature = "later-labs")]
mod drill;
pub mod error;
pub mod lifecycle_arguments;
#[cfg(feature = "later-labs")]
mod named_levels;
#[cfg(all(target_family = "wasm", debug_assertions))]
mod panic_hook;
mod stepped;

pub use convert::{from_js, from_tagged_js, to_js};
#[cfg(feature = "later-labs")]
pub use drill::DrillView;
#[cfg(feature = "later-labs")]
pub use named_levels::{GradeView, NamedLevels};

#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

//! The 3D view's renderer.

// Link `bindings` for its allocator, which is smaller than the default one.
use bindings as _;

#[path = "../classes/stage.rs"]
pub mod stage;

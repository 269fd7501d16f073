//! The 3D view's renderer.

// Link `bindings` for its allocator, which is smaller than the default one.
use bindings as _;

#[path = "../classes/view3d.rs"]
pub mod view3d;

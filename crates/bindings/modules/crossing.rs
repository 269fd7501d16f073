//! The 3D view's bulk redrive of ten thousand messages.

#[path = "../classes/crossing.rs"]
pub mod crossing;

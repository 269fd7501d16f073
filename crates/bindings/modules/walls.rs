//! The 3D view's logic: the message and each wall's gate results. The renderer is a separate module, `view3d`.

#[path = "../classes/walls.rs"]
pub mod walls;

//! The 3D view's exercises, with their lab.

#[path = "../classes/walls.rs"]
pub mod walls;
#[path = "../classes/walls_exercises.rs"]
pub mod walls_exercises;

//! Draws the three walls with WebGL2: boxes, a light that falls through the openings, and a camera with named views.
//!
//! It is told which cells are open and where the letter is, as plain numbers. It knows no rule and no word. Only this crate has
//! floats and the browser's graphics.
//!
//! Units: `x` goes along the way, `y` up, `z` towards the viewer. A lane is 2 wide.
//!
//! ```
//! use stage::{Aim, Picture, View};
//! let mut picture = Picture::default();
//! picture.set_way(&[1, 0, 3, 3]);
//! let aim = Aim { view: View::Way, ..Aim::default() };
//! // What is drawn of a cell is found again by a press on it.
//! let middle = picture.camera(&aim).project(picture.cell(2, 3, 5));
//! assert_eq!(picture.pick(&aim, middle), Some([2, 3, 5]));
//! ```
//!
//! # Decisions
//!
//! - **Across is what is true of the world, up is the time that is left.** The world can be put right again, so sideways goes
//!   both ways. What sinks does not rise.
//! - **Everything is a box**, drawn by one instanced call for each kind of surface. Cells that look alike are one box; the
//!   lines between them are drawn by the shader.
//! - **Light is a formula.** It falls along the way, so a place of the road sees one cell of the wall before it. No shadow map
//!   is needed. It is worked out once for each change of the walls, not for each picture.
//! - **The camera finds its place.** A view names a direction and what must be seen. The nearest place from which all of it is
//!   on the screen follows, for any size.
//! - **Nothing is drawn unless somebody asks.** The page asks when something has changed.

#![forbid(unsafe_code)]

mod space;
mod camera;
mod plan;
mod picture;
mod pieces;
#[cfg(feature = "canvas")]
mod light;
mod svg;
#[cfg(feature = "canvas")]
mod canvas;

pub use camera::{Camera, Frame};
#[cfg(feature = "canvas")]
pub use canvas::Canvas;
pub use picture::{Aim, Picture, View};
pub use pieces::{Colours, Piece};
pub use space::Point;

//! Renders the 3D view with WebGL2: three walls on a road, light that shines through their openings, and a camera with named views.
//!
//! The walls are the gate checks at receive, redrive and consume. Each is a grid of cells, with a lane for each condition and a row
//! for each message age. A cell is open if a message passes there. The caller provides the cells and the message's position as
//! plain numbers, so this crate contains no lifecycle rules and no UI text. Unlike the core crates, it may use floats and the
//! browser's graphics.
//!
//! Axes: `x` runs along the road, `y` up, and `z` across the road towards the viewer. A lane is 2 units wide.
//!
//! ```
//! use view3d::{Aim, Picture, View};
//! let mut picture = Picture::default();
//! picture.set_way(&[1, 0, 3, 3]);
//! let aim = Aim { view: View::Way, ..Aim::default() };
//! // Picking the pixel at a cell's center returns that cell.
//! let middle = picture.camera(&aim).project(picture.cell(2, 3, 5));
//! assert_eq!(picture.pick(&aim, middle), Some([2, 3, 5]));
//! ```
//!
//! # Decisions
//!
//! - **The lane shows the message's condition, and the height its remaining time to live.** A condition can be fixed, so a message
//!   moves sideways in both directions. It only gets older, so it never moves up.
//! - **Everything is a box**, drawn in two instanced calls: opaque boxes, then translucent ones. Adjacent cells in a lane that look
//!   alike are merged into one box, and the shader draws the lines between them.
//! - **Lighting is computed directly.** The light shines along the road, so each point of the road is lit through one cell of the
//!   preceding wall, and no shadow map is needed. It is computed when the walls change, not for every frame.
//! - **The camera fits itself to the view.** A view defines a direction and a region that must be visible. The camera takes the
//!   nearest position that shows the whole region, at any canvas size.
//! - **Frames are rendered on demand.** The page requests one when something has changed.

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

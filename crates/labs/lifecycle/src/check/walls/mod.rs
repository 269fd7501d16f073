//! The 3D view's data: whether a message passes the receive, redrive and consume gates, for every set of faults and every age.
//!
//! Each checkpoint is drawn as a *wall*: a grid with one row per age and six columns ([`Lane`]). There is one column for each
//! *fault* (changed body, changed ID, unsupported schema, unknown side effect), one for no fault and one for several. A cell is
//! open if a message passes there. Cells are computed with the model checker's own step function
//! ([`Adversary`](crate::Adversary)), so they follow the current policy and gate switches.
//!
//! ```
//! use lifecycle::{Checkpoint, Rules, walls::Walls};
//! let walls = Walls::of(Rules::default());
//! let open = |at| walls.wall(at).open;
//! assert_eq!([open(Checkpoint::Receive), open(Checkpoint::Redrive), open(Checkpoint::Consume)], [56, 12, 12]);
//! ```
//!
//! # Decisions
//!
//! - **Approval, remediation and the redrive budget are not axes of the grid.** A redrive is always requested with approval and
//!   with the cause marked as fixed, as an operator would. The grid covers only what the environment can change meanwhile.
//! - **A held message stays in the cell that refused it**, whatever changes later, because that cell shows the reason.
//! - **Toggling a gate rewinds to before the message was held**, so that the same run can be repeated against the changed wall.
//! - **With a TTL above 12 ticks, a row covers several ages.** Each row carries its age range.

mod lane;
mod cells;
mod search;
mod spot;
mod view;

pub use cells::{Meeting, Walls};
pub use lane::{FAULTS, Lane, worlds};
pub use view::{
    CellKind, CellView, Deed, Ending, GateSwitch, LivesView, RowView, SpotView, WallView, WallsScreen,
    WallsSession,
};

//! A payout whose call times out: the bank may or may not have paid, and the workflow must decide what to do.
//!
//! A run has up to two actions: what happens to the call ([`CallFault`]), and how the workflow handles a timeout
//! ([`Recovery`]). Everything before and after them follows the rules of [`Workflow`](super::Workflow), with no other
//! fault. A lost request never arrives late, so the bank's answer to a reconciliation is final.
//!
//! ```
//! use schedule::workflow::timeout::{Recovery, worst_run};
//! use schedule::workflow::{Verdict, Workflow};
//! let worst = |name, recovery| worst_run(&Workflow::named(name).unwrap().variant, recovery).verdict;
//! assert_eq!(worst("durable-workflow", Recovery::Compensate), Verdict::HalfDone);
//! assert_eq!(worst("durable-workflow-without-keys", Recovery::Retry), Verdict::Doubled);
//! assert_eq!(worst("durable-workflow", Recovery::Retry), Verdict::DoneOnce);
//! ```

mod model;
mod link_codec;
mod comparison;
mod view;

pub use comparison::{TimeoutCell, TimeoutRow, compare, worst_run};
pub use link_codec::TimeoutSession;
pub use model::{CallFault, PayoutTimeout, Recovery, TimeoutAction, TimeoutEvent, TimeoutState};
pub use view::{TimeoutScreen, TimeoutView, TimeoutViews};

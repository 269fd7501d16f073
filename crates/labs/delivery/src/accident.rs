//! The lab's opening demo: the same crash point in two orders of the same steps, and the fix for both.

use crate::delivery::Delivery;
use crate::link_codec::Session;
use crate::run::{Columns, RunView, run_view};
use crate::strategy::Strategy;
use crate::view::{crash_before, finish};

/// The strategy that pays, then acknowledges.
const AT_LEAST_ONCE: &str = "at-least-once";
/// The strategy that acknowledges, then pays.
const AT_MOST_ONCE: &str = "at-most-once";
/// The strategy that pays and records the message ID in one transaction, then acknowledges.
const FIXED: &str = "one-transaction";

/// Crashes two consumers before the column `before`, then runs each to its end. The first is at-least-once. The second is
/// at-most-once or, with `is_fixed`, the fix: it records the message ID in the payment's transaction.
///
/// A column of the diagram is one step or one whole transaction, counted from 0. `before` is clamped between 1 and the last
/// column, because a crash before column 0 loses nothing.
///
/// ```
/// use delivery::accident;
/// let balances = |before, is_fixed| -> Vec<u32> {
///     accident(before, is_fixed).iter().map(|run| run.scenes.last().unwrap().balance).collect()
/// };
/// assert_eq!(balances(2, false), [200, 0]);
/// assert_eq!(balances(2, true), [200, 100]);
/// assert_eq!(balances(1, false), [100, 100]);
/// ```
pub fn accident(before: u32, is_fixed: bool) -> Vec<RunView> {
    let consumers = [AT_LEAST_ONCE, if is_fixed { FIXED } else { AT_MOST_ONCE }];
    consumers.into_iter().filter_map(|name| run_with_crash(name, before)).collect()
}

fn run_with_crash(name: &str, before: u32) -> Option<RunView> {
    // Start from the default strategy, as the page does, so that the session's link names any other strategy.
    let mut session = Session::new(Delivery { strategy: Strategy::default() });
    session.open(&format!("1.delivery....{name}")).ok()?;
    let columns = run_view(&session, Columns::Transactions).columns;
    let last = columns.len() - 1;
    let column = &columns[usize::try_from(before).unwrap_or(last).clamp(1, last)];
    // These few steps cannot fill the history.
    let _ = crash_before(&mut session, u32::from(column.first));
    let _ = finish(&mut session);
    Some(run_view(&session, Columns::Transactions))
}

//! The worst outcome of each timeout recovery in each design, whether the request or the response was lost.

use super::model::{CallFault, PayoutTimeout, Recovery, TimeoutAction, TimeoutState};
use crate::workflow::{Run, Variant, variants};
use serde::Serialize;

/// The worst outcome of one recovery.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimeoutCell {
    /// How the timeout is handled.
    pub recovery: Recovery,
    /// The run with the worst verdict.
    pub run: Run,
}

/// One design under every recovery.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimeoutRow {
    /// The design's name.
    #[cfg_attr(feature = "types", ts(type = "VariantName"))]
    pub name: &'static str,
    /// A cell for each recovery.
    pub cells: Vec<TimeoutCell>,
}

/// The worse of the two runs that look the same to the worker: a lost response, and a lost request.
pub fn worst_run(variant: &Variant, recovery: Recovery) -> Run {
    let lab = PayoutTimeout::new(variant.clone());
    let [response_lost, request_lost] = [CallFault::ResponseLost, CallFault::RequestLost].map(|fault| {
        let verdict = lab.verdict(TimeoutState { fault: Some(fault), recovery: Some(recovery) });
        let actions = vec![TimeoutAction::Call(fault), TimeoutAction::Recover(recovery)];
        Run::of::<PayoutTimeout>(variant.clone(), verdict, actions)
    });
    if request_lost.verdict > response_lost.verdict { request_lost } else { response_lost }
}

/// A row for each design.
pub fn compare() -> Vec<TimeoutRow> {
    let row = |variant: &Variant| TimeoutRow {
        name: variant.name,
        cells: Recovery::ALL
            .map(|recovery| TimeoutCell { recovery, run: worst_run(variant, recovery) })
            .to_vec(),
    };
    variants().iter().map(row).collect()
}

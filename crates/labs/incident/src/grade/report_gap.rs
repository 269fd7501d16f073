//! The calls that the provider's report missed, which only the debrief shows.

use crate::generate::scenario::{Failure, clock};
use crate::generate::vocabulary::FALLBACK_ACCOUNT;
use crate::play::action::count;
use crate::play::world::World;
use serde::Serialize;

/// The calls before the alert that the provider's report does not cover. In one variant, all have the same reason.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct ReportGap {
    /// The last minute that the report covers, whether or not the learner requested it.
    cutoff: String,
    /// Set if they went to an account that the report does not cover. Otherwise they came after its cutoff.
    other_account: Option<&'static str>,
    /// One for each operation.
    calls: u32,
    /// When the first failed.
    first: String,
    /// When the last did.
    last: String,
}

impl World {
    pub(crate) fn report_gap(&self) -> Option<ReportGap> {
        let scenario = &self.scenario;
        let was_called = |operation: &usize| scenario.cohort(*operation).failure != Failure::BeforeCall;
        let missed: Vec<usize> =
            self.dead_lettered().filter(was_called).filter(|it| !scenario.is_covered(*it)).collect();
        let (first, last) = (*missed.first()?, *missed.last()?);
        Some(ReportGap {
            cutoff: clock(scenario.report_cutoff),
            other_account: scenario.cohort(first).is_fallback.then_some(FALLBACK_ACCOUNT),
            calls: count(missed.len()),
            first: clock(scenario.messages[first].failed_at),
            last: clock(scenario.messages[last].failed_at),
        })
    }
}

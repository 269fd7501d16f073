//! A workflow design that the learner assembles, written `CLAIM~UPDATE~KEYS~RECOVERY`, and the runs that test it.

use machine::Linked as _;
use schedule::workflow::timeout::{Recovery, worst_run};
use schedule::workflow::{Run, Variant, Within, Workflow, every_run};

/// The faults that may occur together in one run. Without a lease, overtaking a slow worker takes two overlaps
/// (a second worker starting, or a claim expiring, while a worker is active).
const FAULTS: Within = Within { crashes: 1, overlaps: 2, refusals: true, rings: true };

/// A cron design, and how it handles a payout timeout.
pub(super) struct Design<'a> {
    /// The cron design, as the rules of a workflow link.
    pub(super) rules: &'a str,
    variant: Variant,
    recovery: Recovery,
}

impl<'a> Design<'a> {
    pub(super) fn read(text: &'a str) -> Option<Self> {
        let (rules, recovery) = text.rsplit_once('~')?;
        let recovery = match recovery {
            "compensate" => Recovery::Compensate,
            "retry" => Recovery::Retry,
            "reconcile" => Recovery::Reconcile,
            _ => return None,
        };
        // The learner must assemble a design, so the name of a predefined one is rejected.
        let variant = Workflow::read_rules(rules).ok().filter(|_| Workflow::named(rules).is_none())?;
        Some(Design { rules, variant, recovery })
    }

    /// The shortest run to each verdict under the faults, and the worst run after a payout timeout.
    pub(super) fn runs(&self) -> impl Iterator<Item = Run> {
        every_run(&self.variant, FAULTS).runs.into_iter().chain([worst_run(&self.variant, self.recovery)])
    }
}

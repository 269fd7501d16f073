//! A redrive request: approval, remediation and candidate body.

use crate::body::Body;
use crate::record::Record;

/// The operator's inputs to a redrive.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RedriveRequest {
    /// Whether the redrive is approved.
    pub approval: Approval,
    /// Whether the cause of the failure is marked as fixed.
    pub remediation: Remediation,
    /// A body submitted for comparison with the original. Under the course's rules it never replaces the stored body.
    pub candidate: Option<Body>,
}

impl RedriveRequest {
    /// Returns the body whose schema the consumer must support: the candidate if there is one, otherwise the stored body.
    pub fn body_to_run<'a>(&'a self, record: &'a Record) -> &'a Body {
        self.candidate.as_ref().unwrap_or(&record.body)
    }
}

/// Whether a redrive is approved. This is a simulated input, *not* access control.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Approval {
    /// The redrive has not been approved.
    #[default]
    Missing,
    /// The redrive has been approved.
    Granted,
}

/// Whether the cause of the failure is marked as fixed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Remediation {
    /// The cause is not marked as fixed.
    #[default]
    NotFixed,
    /// The cause is marked as fixed.
    Fixed,
}

//! What the caller knows about the inputs from their directory, and how strictly to check them.

use crate::readers::HelmChart;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The context of the inputs. The default is for files that the user named or pasted.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Project {
    /// The names of the inputs that were found in a directory. Only their certain mistakes fail a check.
    pub discovered: BTreeSet<String>,
    /// The names of the unread files that certainly declare a schedule.
    pub unreadable: BTreeSet<String>,
    /// For the inputs that are a Helm chart's values or templates, by name: that chart.
    pub charts: BTreeMap<String, Arc<HelmChart>>,
    /// Whether a Kustomize overlay sets the schedule of a `CronJob`.
    pub patches_schedule: bool,
    /// Whether doubts, impossible dates, and whatever was not checked, fail too.
    pub is_strict: bool,
}

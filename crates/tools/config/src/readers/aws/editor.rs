//! Lets a reader write its own edits, for a format whose values may be defined elsewhere than where they are used.

use super::{Function, Mapping, Queue};
use crate::fixes::edit::{Edit, Patch, Remedy};

/// Builds the edits for AWS fixes. Settings have their Terraform names. Each method returns `None` if it has no correct edit.
pub(crate) trait Editor {
    fn set_on_queue(&self, queue: &Queue, name: &str, value: &str) -> Option<Edit>;
    fn set_on_mapping(&self, mapping: &Mapping, name: &str, value: &str) -> Option<Edit>;
    fn set_receive_count(&self, queue: &Queue, count: i64) -> Option<Edit>;
    /// Adds a redrive policy that targets the `existing` DLQ, or else a new one.
    fn add_queue_dlq(&self, queue: &Queue, existing: Option<&Queue>, remedy: Remedy) -> Option<Patch>;
    fn add_function_dlq(&self, function: &Function, existing: Option<&Queue>) -> Option<Vec<Edit>>;
}

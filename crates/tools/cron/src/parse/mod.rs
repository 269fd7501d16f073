//! Turns a file into jobs and their schedules. The `readers` module has what is particular to each scheduler.

pub(crate) mod encoding;
pub(crate) mod table;
pub(crate) mod entry;
pub(crate) mod field;
pub(crate) mod field_error;
pub(crate) mod syntax;
pub(crate) mod system;
pub(crate) mod times;
pub(crate) mod recurrence;
pub(crate) mod job;
pub(crate) mod template_tags;
pub(crate) mod helm;

//! Reads the jobs of a Helm chart. A job is listed in the file that has its schedule: a values file or a template.

mod chart;
mod jobs;
mod rendering;
mod template_file;
mod value_index;
mod values;
mod values_file;

pub use chart::HelmChart;
pub(super) use template_file::{read as read_template, restate_warnings};
pub(super) use values_file::read as read_values;

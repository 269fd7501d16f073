//! Finds the Helm chart that a values file or a template belongs to.

use crate::command::Context;
use crate::command::context::MIB;
use crate::host::{FileKind, walk};
use cron::HelmChart;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::Arc;

/// The chart in each directory, so that it is read once for all of its values files.
#[derive(Default)]
pub(super) struct Charts(BTreeMap<String, Option<Arc<HelmChart>>>);

impl Charts {
    /// Returns nothing if the file is not a chart's values, or if a template cannot be read.
    pub(super) fn of_values(&mut self, path: &str, context: &Context<'_>) -> Option<Arc<HelmChart>> {
        let (directory, name) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
        if !name.contains("values") {
            return None;
        }
        self.0.entry(directory.to_owned()).or_insert_with(|| read(directory, context).map(Arc::new)).clone()
    }

    /// Each chart that a values file has led to, by the names of its templates that declare a `CronJob`.
    pub(super) fn by_template(&self) -> impl Iterator<Item = (String, Arc<HelmChart>)> {
        let charts = self.0.values().flatten();
        charts.flat_map(|chart| chart.cron_job_templates().map(|name| (name.to_owned(), Arc::clone(chart))))
    }
}

/// `directory` is empty or ends in a slash.
fn read(directory: &str, context: &Context<'_>) -> Option<HelmChart> {
    let text = |path: &str| -> io::Result<String> {
        Ok(scanner::decode(&context.host.read(Some(path), MIB)?).text.into())
    };
    let mut templates = BTreeMap::new();
    for entry in walk(context.host, &format!("{directory}templates")).ok()? {
        if matches!(entry.kind, Ok(FileKind::File)) {
            let template = text(&entry.path).ok()?;
            templates.insert(entry.path, template);
        }
    }
    let manifest = text(&format!("{directory}Chart.yaml")).unwrap_or_default();
    let defaults = match text(&format!("{directory}values.yaml")) {
        Err(cause) if cause.kind() == ErrorKind::NotFound => Some(String::new()),
        result => result.ok(),
    };
    Some(HelmChart::read(&templates, &manifest, defaults.as_deref()))
}

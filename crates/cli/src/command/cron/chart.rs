//! Finds the Helm chart that a values file belongs to.

use crate::command::Context;
use crate::command::context::MIB;
use crate::host::{FileKind, walk_excluding};
use crontab::internal::HelmChart;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The chart in each directory, so that it is read once for all of its values files.
#[derive(Default)]
pub(super) struct Charts(BTreeMap<String, Option<Arc<HelmChart>>>);

impl Charts {
    /// Returns nothing if the file is not a chart's values, or if a template cannot be read.
    pub(super) fn of_values(&mut self, path: &str, context: &Context<'_>) -> Option<Arc<HelmChart>> {
        let (directory, name) = path.rsplit_once('/').unwrap_or((".", path));
        if !name.contains("values") {
            return None;
        }
        self.0.entry(directory.to_owned()).or_insert_with(|| read(directory, context).map(Arc::new)).clone()
    }
}

fn read(directory: &str, context: &Context<'_>) -> Option<HelmChart> {
    let text = |path: &str| context.host.read(Some(path), MIB).map(|it| scanner::decode(&it).text.into());
    let mut templates: Vec<String> = Vec::new();
    for entry in walk_excluding(context.host, &format!("{directory}/templates"), &|_, _| false).ok()? {
        if matches!(entry.kind, Ok(FileKind::File)) {
            templates.push(text(&entry.path).ok()?);
        }
    }
    Some(HelmChart::read(&templates, &text(&format!("{directory}/Chart.yaml")).unwrap_or_default()))
}

//! Reads and writes the baseline file. Its paths are relative to it, so it works from any directory and checkout.

use super::paths;
use super::project::Project;
use crate::command::context::text_of;
use crate::command::{Context, Error};
use config::{Analysis, Baseline};
use report::{printable, write_json};
use std::collections::BTreeMap;

pub(super) fn read(path: &str, project: &Project, context: &Context<'_>) -> Result<Baseline, Error> {
    let directory = paths::directory_of(path, context.host);
    let names: BTreeMap<_, _> =
        project.files.iter().map(|(name, file)| (stored_name(&file.absolute, &directory), name)).collect();
    // An entry for a file outside this run becomes absolute, so that it cannot match another file's relative name.
    let rename =
        |stored: &str| names.get(stored).map_or_else(|| paths::join(&directory, stored), |it| (*it).clone());
    Ok(parse(path, &context.read_file(path)?.bytes)?.map_files(rename))
}

pub(super) fn write(path: &str, analysis: &Analysis, context: &Context<'_>) -> Result<(), Error> {
    // `--write-baseline main.tf` must not destroy main.tf.
    if let Ok(existing) = context.read_file(path)
        && !existing.bytes.is_empty()
    {
        parse(path, &existing.bytes)?;
    }
    let directory = paths::directory_of(path, context.host);
    let baseline = Baseline::of(analysis)
        .map_files(|name| stored_name(&paths::absolute(name, context.host), &directory));
    let mut bytes = Vec::new();
    write_json(&baseline, true, &mut bytes)
        .and_then(|()| context.host.write_file(path, &bytes))
        .map_err(|cause| Error::io("cannot_write", path, &cause))?;
    context.notify("baseline_written", &[("path", &printable(path)), ("count", &baseline.len())]);
    Ok(())
}

fn parse(path: &str, bytes: &[u8]) -> Result<Baseline, Error> {
    serde_json::from_str(&text_of(path, bytes)?)
        .map_err(|cause| Error::new("bad_baseline", path).with("cause", cause))
}

/// Standard input is stored as `-`.
fn stored_name(absolute: &str, directory: &str) -> String {
    if absolute.is_empty() { "-".to_owned() } else { paths::relative(directory, absolute) }
}

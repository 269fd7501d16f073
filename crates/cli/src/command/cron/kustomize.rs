//! Finds whether a Kustomize overlay sets a schedule, so that the value in its base may never be deployed.

use super::mentions::code_lines;
use crate::command::Context;
use crate::command::context::MIB;

/// Whether a file is a kustomization with a patch or a replacement that names a schedule, inline or in another file.
pub(super) fn patches_schedule(path: &str, context: &Context<'_>) -> bool {
    let (directory, name) = path.rsplit_once('/').unwrap_or((".", path));
    if !matches!(name, "kustomization.yaml" | "kustomization.yml" | "Kustomization") {
        return false;
    }
    let read = |path: &str| {
        context.host.read(Some(path), MIB).map_or_default(|it| scanner::decode(&it).text.into_owned())
    };
    let names_schedule = |text: &str| {
        code_lines(text).any(|line| {
            ["schedule:", "\"schedule\"", "/spec/schedule", "spec.schedule"]
                .iter()
                .any(|it| line.contains(it))
        })
    };
    let mut is_patch = false;
    read(path).lines().any(|line| {
        if line.starts_with(char::is_alphabetic) {
            is_patch = line.starts_with("patches") || line.starts_with("replacements");
        }
        let words = line.split(|it: char| it.is_whitespace() || "[]{},\"'".contains(it));
        let mut files = words.filter(|word| [".yaml", ".yml", ".json"].iter().any(|it| word.ends_with(it)));
        is_patch
            && (names_schedule(line) || files.any(|it| names_schedule(&read(&format!("{directory}/{it}")))))
    })
}

//! Divides a repository's source files among its applications.

use crate::input::source::SourceFile;
use std::collections::BTreeMap;

/// Groups each file with the nearest directory that has a root file, such as the one that creates a Celery app.
///
/// Files that are equally near to several roots are grouped by their own directory. Without any root, all form one group.
pub(super) fn group(files: Vec<&SourceFile>, is_root: impl Fn(&SourceFile) -> bool) -> Vec<Vec<&SourceFile>> {
    // For each directory, the distance to the nearest root at or below it, and that root unless there is a tie.
    let mut owners: BTreeMap<&str, (usize, Option<&str>)> = BTreeMap::new();
    for root in files.iter().copied().filter(|it| is_root(it)).map(SourceFile::directory) {
        for (distance, directory) in ancestors(root).enumerate() {
            let owner = owners.entry(directory).or_insert((distance, Some(root)));
            if distance < owner.0 {
                *owner = (distance, Some(root));
            } else if distance == owner.0 && owner.1 != Some(root) {
                owner.1 = None;
            }
        }
    }
    let mut groups: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for file in files {
        let owner = ancestors(file.directory()).find_map(|it| owners.get(it));
        groups.entry(owner.map_or("", |it| it.1.unwrap_or(file.directory()))).or_default().push(file);
    }
    groups.into_values().collect()
}

fn ancestors(directory: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(directory), |it| {
        (!it.is_empty()).then(|| it.rsplit_once(['/', '\\']).map_or("", |it| it.0))
    })
}

//! Compares the paths of source files.

use crate::input::source::SourceFile;

/// Whether a file is the module at this `/`-separated path, which may omit leading directories.
pub(crate) fn is_module(file: &SourceFile, path: &str) -> bool {
    let stem = file.name.rsplit_once('.').map_or("", |it| it.0);
    let mut parts = stem.trim_end_matches("/__init__").rsplit(['/', '\\']);
    path.rsplit('/').all(|it| parts.next() == Some(it))
}

/// The candidates that share the most leading directories with `to`. Ties prefer its own directory, and then `to` itself.
pub(crate) fn nearest<'a, T>(
    to: &SourceFile,
    candidates: impl Iterator<Item = (&'a SourceFile, T)>,
) -> Vec<T> {
    let rank = |file: &SourceFile| {
        let pairs = file.directory().split(['/', '\\']).zip(to.directory().split(['/', '\\']));
        (pairs.take_while(|(a, b)| a == b).count(), file.directory() == to.directory(), file.id == to.id)
    };
    let ranked: Vec<_> = candidates.map(|(file, it)| (rank(file), it)).collect();
    let best = ranked.iter().map(|it| it.0).max();
    ranked.into_iter().filter(|it| Some(it.0) == best).map(|it| it.1).collect()
}

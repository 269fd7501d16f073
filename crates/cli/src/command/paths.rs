//! Operations on `/`-separated paths. `std::path` would treat Windows paths differently natively and in wasm.

use crate::host::Host;

/// The absolute directory of a file, which need not exist. Empty if it is unknown.
pub(super) fn directory_of(path: &str, host: &dyn Host) -> String {
    host.canonicalize(path.rfind(['/', '\\']).map_or(".", |at| &path[..=at])).unwrap_or_default()
}

/// The absolute path of a file. A link keeps its own path, because it belongs to the module of its directory.
pub(super) fn absolute(path: &str, host: &dyn Host) -> String {
    match (directory_of(path, host).as_str(), path.rsplit(['/', '\\']).next().unwrap_or(path)) {
        ("", _) | (_, "") => path.to_owned(),
        (directory, name) => format!("{}/{name}", directory.trim_end_matches('/')),
    }
}

/// Resolves `path` against `directory`, unless it is absolute.
pub(super) fn join(directory: &str, path: &str) -> String {
    let is_absolute = matches!(path.as_bytes(), [b'/', ..] | [_, b':', b'/' | b'\\', ..]);
    if is_absolute || directory.is_empty() { path.to_owned() } else { format!("{directory}/{path}") }
}

/// The rest of an absolute path, if it is below `directory`.
pub(super) fn below<'a>(directory: &str, path: &'a str) -> Option<&'a str> {
    path.strip_prefix(directory.trim_end_matches('/'))?.strip_prefix('/')
}

/// The path from one absolute directory to an absolute path.
pub(super) fn relative(directory: &str, path: &str) -> String {
    let [from, to] = [directory, path].map(|it| it.split_terminator('/').collect::<Vec<_>>());
    let common = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
    "../".repeat(from.len() - common) + &to[common..].join("/")
}

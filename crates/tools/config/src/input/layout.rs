//! Decides which files of a project are tests or fixtures.

use crate::input::relevance::FileType;
use crate::input::source::normalize;

const TEST_DIRECTORIES: [&str; 15] = [
    "test",
    "tests",
    "unittests",
    "spec",
    "specs",
    "e2e",
    "fixture",
    "fixtures",
    "testdata",
    "test-data",
    "test_data",
    "__tests__",
    "__mocks__",
    "__fixtures__",
    "__snapshots__",
];

/// Directories whose direct subdirectories are deployed environments, even if named like a test directory.
const ENVIRONMENT_DIRECTORIES: [&str; 6] =
    ["env", "envs", "environment", "environments", "overlays", "stages"];

/// Whether a file is production code or a test. Each role is checked separately, so tests do not affect production findings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Role {
    Production,
    /// A test that the user named, by its path or its directory. It is always read.
    NamedTest,
    Test,
}

/// The files and directories that the user named.
#[derive(Default)]
pub(crate) struct Layout {
    /// Normalized and sorted.
    roots: Vec<String>,
    /// The length of the roots' common path without its last part. Directory names in this prefix do not mark a file as a test.
    outside: usize,
}

impl Layout {
    /// Without `roots`, the root is the closest directory that contains all `files`.
    pub(crate) fn new<'a>(roots: &[String], files: impl Iterator<Item = &'a str>) -> Self {
        let mut roots: Vec<_> = roots.iter().map(|it| normalize(it)).collect();
        if roots.is_empty() {
            roots.push(common_path(files.map(|it| directory(&normalize(it)).to_owned())));
        }
        roots.sort_unstable();
        let outside = directory(&common_path(roots.iter().cloned())).len();
        Layout { roots, outside }
    }

    pub(crate) fn role(&self, name: &str) -> Role {
        let path = normalize(name);
        let mut ancestors = std::iter::successors(Some(&*path), |it| (!it.is_empty()).then(|| directory(it)));
        let root = ancestors.find(|it| self.roots.binary_search_by(|root| (**root).cmp(it)).is_ok());
        let (root, kind) = (root.unwrap_or_default(), FileType::of(name));
        let named = root.get(self.outside..).unwrap_or_default();
        let rest = &path[root.len()..];
        if rest.is_empty() {
            if is_test_path(named) { Role::NamedTest } else { Role::Production }
        } else if is_test_directory(directory(rest), kind) {
            Role::Test
        } else if is_test_directory(named, kind) {
            Role::NamedTest
        } else if is_test_path(rest) {
            Role::Test
        } else {
            Role::Production
        }
    }
}

/// A `/`-separated path without its last part.
pub(crate) fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |it| it.0)
}

/// The leading parts that all paths share.
pub(crate) fn common_path(paths: impl Iterator<Item = String>) -> String {
    let shared = |first: String, second: String| {
        let parts = first.split('/').zip(second.split('/')).take_while(|(a, b)| a == b);
        parts.map(|it| it.0).collect::<Vec<_>>().join("/")
    };
    paths.reduce(shared).unwrap_or_default()
}

/// Whether a file is a test or a fixture, given its `/`-separated path below the directory that is checked.
pub fn is_test_path(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let ends_with = |suffixes: &[&str]| suffixes.iter().any(|it| stem.ends_with(it));
    let kind = FileType::of(name);
    is_test_directory(directory(path), kind)
        || match kind {
            Some(FileType::Python) => {
                matches!(stem, "test" | "tests" | "conftest")
                    || stem.starts_with("test_")
                    || ends_with(&["_test"])
            }
            Some(FileType::JavaScript) => stem == "test" || ends_with(&[".test", ".spec", ".e2e-spec"]),
            // Rails loads everything in `app`.
            Some(FileType::Ruby) => ends_with(&["_test", "_spec"]) && path.split('/').all(|it| it != "app"),
            _ => false,
        }
}

fn is_test_directory(directory: &str, kind: Option<FileType>) -> bool {
    let parts: Vec<_> = std::iter::once("").chain(directory.split('/')).collect();
    // The directories in a source set are Java packages.
    let (outer, source_set) = match source_set(&parts) {
        Some(at) => (&parts[..at], parts[at]),
        None => (&parts[..], "main"),
    };
    let is_test = |pair: &[&str]| {
        let name = pair[1].to_ascii_lowercase();
        let is_environment = ENVIRONMENT_DIRECTORIES.contains(&pair[0])
            || (name == "test" && kind == Some(FileType::Terraform));
        TEST_DIRECTORIES.contains(&&*name) && !is_environment
    };
    (source_set != "main" && !source_set.ends_with("Main")) || outer.windows(2).any(is_test)
}

/// The index of a Maven or Gradle source set: `itest` in `src/itest/java`.
pub(crate) fn source_set(parts: &[&str]) -> Option<usize> {
    let is_set = |at: &usize| {
        let name = parts[*at];
        let has_sources = matches!(parts.get(at + 1), Some(&("java" | "kotlin")));
        // `src/billing/resources` is an ordinary directory in other languages.
        let has_resources = parts.get(at + 1) == Some(&"resources")
            && (matches!(name, "it" | "integration")
                || name.to_ascii_lowercase().contains("test")
                || name.ends_with("Main"));
        parts[at - 1] == "src" && (name == "main" || has_sources || has_resources)
    };
    (1..parts.len()).rfind(is_set)
}

//! The sample files that the fuzzer mutates.

use std::fs;
use std::path::Path;

/// A file, with the name that format detection sees.
#[derive(Clone)]
pub(crate) struct Sample {
    /// The path below `tests/`.
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
}

impl Sample {
    pub(crate) fn input(&self) -> scanner::Input<'_> {
        scanner::Input::new(&self.name, &self.bytes)
    }
}

/// The file at `name`, or all files below it in sorted order, without documentation, generators and expected results.
pub(crate) fn load(name: &str) -> Vec<Sample> {
    const SKIPPED: [&str; 6] =
        ["README.md", "/make", "generate.py", "index.json", "case.json", "expected.json"];
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    if path.is_file() {
        return vec![Sample { name: name.to_owned(), bytes: fs::read(path).expect(name) }];
    }
    let entries = fs::read_dir(path).expect(name);
    let mut names: Vec<_> =
        entries.map(|it| format!("{name}/{}", it.expect(name).file_name().display())).collect();
    names.retain(|name| !SKIPPED.iter().any(|suffix| name.ends_with(suffix)));
    names.sort();
    names.iter().flat_map(|name| load(name)).collect()
}

/// The other files of a sample that is part of a project in `config/cases/`.
pub(crate) fn project(sample: &Sample) -> Vec<Sample> {
    let case = sample.name.strip_prefix("config/cases/").and_then(|it| it.split_once('/'));
    let mut files = case.map_or_else(Vec::new, |(name, _)| load(&format!("config/cases/{name}")));
    files.retain(|it| it.name != sample.name);
    files
}

/// The inputs of the schedule readers' test table, which covers every scheduler.
pub(crate) fn schedule_cases() -> Vec<Sample> {
    let cases = include_str!("../../../crates/tools/cron/tests/readers.txt").split("\n=== ").skip(1);
    let inputs = cases.filter_map(|case| case.split_once('\n'));
    inputs
        .map(|(_, input)| Sample { name: "schedule".to_owned(), bytes: format!("{input}\n").into() })
        .collect()
}

//! Finds the files that queue config imports or includes, although they do not mention a queue themselves.

use crate::Input;
use crate::input::layout::{Layout, Role};
use crate::input::relevance::{FileType, base_name};
use crate::input::source::Sources;
use crate::input::units::included_names;
use crate::parse::program::Language;
use crate::readers::imported_files;
use scanner::decode;
use std::collections::BTreeSet;

/// Which of the files that [`is_relevant`](crate::is_relevant) rejected may define a value that the inputs need.
///
/// Move them from `rejected` to `inputs` and repeat until none is returned, because they may refer to further files.
pub fn referenced_files<'a>(inputs: &[Input], rejected: &[&'a str]) -> Vec<&'a str> {
    let layout = Layout::new(&[], inputs.iter().map(|it| it.name).chain(rejected.iter().copied()));
    let is_test = |name: &str| layout.role(name) == Role::Test;
    // What only a test imports must not change the result for production code.
    let (test_inputs, inputs): (Vec<_>, Vec<_>) = inputs.iter().partition(|it| is_test(it.name));
    let (test_candidates, candidates): (Vec<_>, Vec<_>) = rejected.iter().partition(|it| is_test(it));
    [find(&inputs, &candidates), find(&test_inputs, &test_candidates)].concat()
}

fn find<'a>(inputs: &[Input], rejected: &[&'a str]) -> Vec<&'a str> {
    let mut found = Vec::new();
    for kind in [FileType::Document, FileType::Python, FileType::JavaScript, FileType::Ruby] {
        let mut candidates = rejected.iter().copied().filter(|it| FileType::of(it) == Some(kind)).peekable();
        if candidates.peek().is_none() {
            continue;
        }
        let inputs = inputs.iter().filter(|it| FileType::of(it.name) == Some(kind));
        if kind == FileType::Document {
            let mut names = BTreeSet::new();
            for input in inputs {
                names.extend(included_names(&decode(input.bytes).text).map(str::to_owned));
            }
            let patterns: Vec<_> = names.iter().filter_map(|it| around_variables(it)).collect();
            found.extend(candidates.filter(|path| {
                let name = base_name(path);
                names.contains(name)
                    || patterns.iter().any(|(start, end)| name.starts_with(start) && name.ends_with(end))
            }));
        } else {
            let mut sources = Sources::default();
            for input in inputs {
                // The analysis reports the inputs that cannot be decoded.
                _ = sources.add(input);
            }
            let candidates: Vec<_> = candidates.collect();
            found.extend(
                Language::of(candidates[0])
                    .into_iter()
                    .flat_map(|it| imported_files(it, &sources, &candidates)),
            );
        }
    }
    found
}

/// The fixed start and end of a name such as `config.${sls:stage}.yml`.
fn around_variables(name: &str) -> Option<(&str, &str)> {
    Some((name.split_once("${")?.0, name.rsplit_once('}')?.1))
}

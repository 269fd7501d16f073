//! Divides the page tests in `tests/browser` among the stages of CI.

use crate::failure::Outcome;
use crate::files::files;
use std::sync::OnceLock;

/// The prefixes of the files that this run leaves out. Only `--changed` sets them.
pub(crate) static SKIPPED: OnceLock<Vec<&str>> = OnceLock::new();

/// File name prefixes by stage. The first match decides, and all other files belong to `page`.
const PREFIXES: [(&str, &str); 6] = [
    // These read the manual.
    ("manual", "manual reference embedding custom-exercise package.spec"),
    ("code", "code parity-code check-command"),
    ("tools", "bench brokers crontab settings parity- package-triage node-host agent-runs"),
    ("browsers", "firefox webkit"),
    (
        "hosts",
        "blocked clean-urls deployments example-course form git-address guest host-theme hosts offline \
         publishing scorm",
    ),
    ("site", "accessibility compact embedded-labs every-lab hostile released site sizes texts"),
];

pub(crate) fn stage_of(file: &str) -> &'static str {
    let matches = |prefixes: &str| prefixes.split(' ').any(|prefix| file.starts_with(prefix));
    PREFIXES.iter().find(|(_, prefixes)| matches(prefixes)).map_or("page", |(stage, _)| stage)
}

/// The paths of a stage's files.
pub(crate) fn of_stage(stage: &str) -> Outcome<Vec<String>> {
    let belongs = |path: &String| {
        let is_skipped = |file: &str| SKIPPED.get().into_iter().flatten().any(|it| file.starts_with(it));
        path.ends_with(".spec.ts")
            && path.strip_prefix("tests/browser/").is_some_and(|it| stage_of(it) == stage && !is_skipped(it))
    };
    Ok(files()?.into_iter().filter(belongs).collect())
}

#[cfg(test)]
mod tests {
    use super::{PREFIXES, of_stage};
    use crate::files::files;
    use crate::stages::names;

    #[test]
    fn every_spec_file_belongs_to_exactly_one_stage() {
        let mut assigned: Vec<_> = names().flat_map(|stage| of_stage(stage).unwrap()).collect();
        assigned.sort();
        let all: Vec<_> = files().unwrap().into_iter().filter(|path| path.ends_with(".spec.ts")).collect();
        assert_eq!(assigned, all);
    }

    #[test]
    fn every_prefix_matches_a_file_of_its_stage() {
        for (stage, prefixes) in PREFIXES {
            let paths = of_stage(stage).unwrap();
            for prefix in prefixes.split(' ') {
                assert!(
                    paths.iter().any(|it| it.starts_with(&format!("tests/browser/{prefix}"))),
                    "{prefix}"
                );
            }
        }
    }
}

//! Lists a stage's page tests, which are in the folder of its name in `tests/browser`.

use crate::failure::Outcome;
use crate::files::files;
use crate::root;

pub(crate) const FOLDER: &str = "tests/browser/";

/// The stage and the file name of a page test.
pub(crate) fn split(path: &str) -> Option<(&str, &str)> {
    path.strip_prefix(FOLDER).filter(|it| it.ends_with(".spec.ts"))?.split_once('/')
}

/// The paths of these stages' page tests.
pub(crate) fn of_stages(stages: &[&str]) -> Outcome<Vec<String>> {
    let belongs = |path: &String| split(path).is_some_and(|(stage, _)| stages.contains(&stage));
    Ok(files()?.into_iter().filter(belongs).collect())
}

/// The paths of the page tests' files that have this text.
pub(crate) fn containing(text: &str) -> Outcome<Vec<String>> {
    let has_text =
        |path: &String| std::fs::read_to_string(root().join(path)).is_ok_and(|it| it.contains(text));
    Ok(files()?.into_iter().filter(|path| split(path).is_some() && has_text(path)).collect())
}

#[cfg(test)]
mod tests {
    use super::of_stages;
    use crate::ci::stages::{ALL, Lane};
    use crate::files::files;

    fn page_stages() -> Vec<&'static str> {
        ALL.iter().filter(|stage| stage.lane == Lane::Pages).map(|stage| stage.name).collect()
    }

    #[test]
    fn every_spec_file_belongs_to_exactly_one_stage() {
        let all: Vec<_> = files().unwrap().into_iter().filter(|path| path.ends_with(".spec.ts")).collect();
        assert_eq!(of_stages(&page_stages()).unwrap(), all);
    }

    /// Playwright would run every test for an empty list of files.
    #[test]
    fn every_page_stage_has_a_file() {
        for stage in page_stages() {
            assert!(!of_stages(&[stage]).unwrap().is_empty(), "{stage}");
        }
    }
}

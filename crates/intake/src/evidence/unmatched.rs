//! Finds the evidence files and paths that match no message while a rule depends on them.
//!
//! A wrong file or a misspelled path looks like an absence of evidence, so the user must record that it is expected.

use crate::decide::results::Results;
use crate::evidence::options::Settings;
use crate::evidence::path::Path;
use crate::evidence::terms::EXPECT_UNMATCHED;
use crate::{Notice, Terms};

/// A notice for each unmatched file or path that a rule depends on, unless `expect-unmatched` names it. `unseen` are the
/// paths at which no message has a value.
pub(crate) fn unconfirmed(settings: &Settings, results: &Results, unseen: &[&Path]) -> Vec<Notice> {
    let is_expected = |name: &str| is_expected(&settings.terms, name);
    let mut notices = Vec::new();
    for path in settings.rules.paths_relied_on(&results.rule_matches).filter(|it| !is_expected(&it.text)) {
        let file = path.join().map(|join| &results.joins[join]);
        let notice = match file.filter(|it| it.matched_rows == 0) {
            Some(file) if is_expected(&file.file) || is_expected(&file.name) => continue,
            Some(file) => Notice { code: "unconfirmed_file", subject: file.file.clone() },
            None if unseen.contains(&path) => Notice { code: "unconfirmed_path", subject: path.text.clone() },
            None => continue,
        };
        if !notices.contains(&notice) {
            notices.push(notice);
        }
    }
    notices
}

/// Whether the term `expect-unmatched` names this path or file.
pub(crate) fn is_expected(terms: &Terms, name: &str) -> bool {
    terms.lists(EXPECT_UNMATCHED, name)
        || terms.items(EXPECT_UNMATCHED).any(|it| it.rsplit(['/', '\\']).next() == Some(name))
}

//! Finds the evidence files and paths that match no message while a statement depends on them.
//!
//! A wrong file or a misspelled path looks like an absence of evidence, so the user must record that it is expected.

use crate::decide::results::Results;
use crate::evidence::options::Settings;
use crate::evidence::path::Path;
use crate::evidence::terms::EXPECT_UNMATCHED;
use crate::{Notice, Terms};

/// A notice for each unmatched file or path that a statement depends on, unless `expect-unmatched` names it. `unseen` are the
/// paths at which no message has a value.
pub(crate) fn unconfirmed(settings: &Settings, results: &Results, unseen: &[&Path]) -> Vec<Notice> {
    let is_expected = |name: &str| is_expected(&settings.terms, name);
    let relied_on: Vec<&Path> =
        settings.rules.paths_relied_on(&results.rule_matches).filter(|it| !is_expected(&it.text)).collect();
    // Any statement that nothing took effect depends on each file's having no row that says otherwise.
    let rules_out_effect = settings.rules.rules_out_any_effect(&results.rule_matches);
    let mut notices = Vec::new();
    for (join, file) in results.joins.iter().enumerate().filter(|(_, it)| it.matched_rows == 0) {
        let is_relied_on = relied_on.iter().any(|path| path.join() == Some(join))
            || rules_out_effect && !is_expected(&file.has_row_path());
        if is_relied_on && !is_expected(&file.file) && !is_expected(&file.name) {
            notices.push(Notice { code: "unconfirmed_file", subject: file.file.clone() });
        }
    }
    let is_in_unmatched_file =
        |path: &Path| path.join().is_some_and(|at| results.joins[at].matched_rows == 0);
    for path in relied_on.into_iter().filter(|it| unseen.contains(it) && !is_in_unmatched_file(it)) {
        let notice = Notice { code: "unconfirmed_path", subject: path.text.clone() };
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

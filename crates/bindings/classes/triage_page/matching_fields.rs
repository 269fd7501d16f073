//! The fields whose values an unmatched evidence file has, cached because the search parses every message again.

use serde::Serialize;
use triage::{Analysis, Join, is_named_as_key};

/// How many fields are offered for one file.
const MAX_OFFERED: usize = 3;

/// A field that would match an evidence file if it were the operation ID.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(super) struct MatchingField {
    file: String,
    path: String,
    /// Whether it is named as a key. Another field may get a new value in each publish.
    is_key: bool,
}

/// The evidence files that match no message, each with the paths whose values it has.
#[derive(Default)]
pub(super) struct MatchingFieldCache {
    /// The stated body encoding, which changes how bodies are read.
    encoding: Option<String>,
    files: Vec<(Join, Vec<String>)>,
}

impl MatchingFieldCache {
    /// Call it whenever the terms or the analysis's evidence files, `joins`, are set.
    pub(super) fn revalidate(&mut self, analysis: &Analysis<'_>, joins: &[Join]) {
        let mut previous = std::mem::take(&mut self.files);
        let encoding = analysis.terms().get("encoding").map(str::to_owned);
        if encoding != self.encoding {
            previous.clear();
        }
        self.encoding = encoding;
        for (join, _) in joins.iter().zip(analysis.joins()).filter(|(_, summary)| summary.matched_rows == 0) {
            self.files.push(match previous.iter().position(|(known, _)| known == join) {
                Some(index) => previous.swap_remove(index),
                None => (join.clone(), join.matching_paths(analysis)),
            });
        }
    }

    /// The likeliest fields for each file, other than the operation ID.
    pub(super) fn offers(&self, analysis: &Analysis<'_>) -> Vec<MatchingField> {
        let mut offers = Vec::new();
        for (join, paths) in &self.files {
            let others = paths.iter().filter(|path| analysis.policy().operation.as_ref() != Some(*path));
            offers.extend(others.take(MAX_OFFERED).map(|path| MatchingField {
                file: join.file().to_owned(),
                path: path.clone(),
                is_key: is_named_as_key(path),
            }));
        }
        offers
    }
}

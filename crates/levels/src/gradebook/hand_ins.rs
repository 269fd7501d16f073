//! Takes the hand-ins out of the lines and rows that have them, and makes each a submission of the student whom it names.

use super::names::key;
use super::students::Identity;
use super::{Submission, excerpt};
use crate::finder::{Found, Kind};
use crate::hand_in::{self, HandIn, Part};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// A hand-in whose codes may not all count.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct BrokenHandIn {
    /// The line of the input, from 1.
    pub line: u32,
    /// The name in it. That of a damaged line may be wrong or empty.
    pub name: String,
    /// How many of its lines are missing; 0 if this line is damaged.
    pub missing_lines: usize,
}

/// Also returns pairs of submissions: a spreadsheet's row, and a hand-in in it that names somebody else.
pub(super) fn extract(
    submissions: &mut Vec<Submission>,
    is_sheet: bool,
) -> (Vec<BrokenHandIn>, Vec<[usize; 2]>) {
    let mut found: Vec<(u32, Found)> = Vec::new();
    // The row in which each line of a spreadsheet is.
    let mut rows = BTreeMap::new();
    for (row, submission) in submissions.iter_mut().enumerate() {
        let before = found.len();
        found.extend(submission.codes.extract_if(.., |(_, it)| it.kind.is_hand_in()));
        submission.has_hand_in = found.len() > before;
        // A guessed name says nothing against a hand-in, and gets no row for having passed one on.
        let has_id = is_sheet && submission.identity.as_ref().is_some_and(|it| !it.id.is_empty());
        if !submission.is_guessed || has_id {
            rows.extend(found[before..].iter().map(|(line, _)| (*line, row)));
        } else if submission.has_hand_in && submission.codes.is_empty() {
            submission.identity = None;
        }
    }
    let mut broken = damaged(&found);
    let mut disagreements = Vec::new();
    for hand_in in
        hand_in::assemble(found.iter().filter_map(|(line, it)| Some((*line, it.hand_in()?))).collect())
    {
        let rows: BTreeSet<usize> = hand_in.lines.iter().filter_map(|line| rows.get(line).copied()).collect();
        let identities = rows.iter().filter_map(|it| submissions[*it].identity.as_ref());
        let own_row = agreeing(hand_in.first().1, identities).cloned();
        let (submission, missing_lines) = submission(&hand_in, own_row.clone().unwrap_or_default());
        // A row with only a name and a room would otherwise be another student.
        for row in &rows {
            let identity = &mut submissions[*row].identity;
            if let Some(row) = identity.as_mut().filter(|it| Some(&**it) == own_row.as_ref())
                && let Some(own) = submission.identity.as_ref().filter(|_| !row.place.is_empty())
            {
                row.place.clone_from(&own.place);
            }
        }
        if missing_lines > 0 {
            broken.push(BrokenHandIn {
                line: submission.line,
                name: excerpt(&hand_in.first().1.name),
                missing_lines,
            });
        }
        disagreements.extend(rows.into_iter().map(|row| [row, submissions.len()]));
        submissions.push(submission);
    }
    broken.sort_by_key(|it| it.line);
    (broken, disagreements)
}

/// The damaged lines, except previews: those that start an intact line.
fn damaged(found: &[(u32, Found)]) -> Vec<BrokenHandIn> {
    let payload = |it: &Found| it.text[hand_in::MARK.len()..].trim_end_matches('.').to_owned();
    let of_kind = |kind| found.iter().filter(move |(_, it)| it.kind == kind);
    let intact: BTreeSet<String> = of_kind(Kind::HandIn).map(|(_, it)| payload(it)).collect();
    let is_preview =
        |start: String| intact.range(start.clone()..).next().is_some_and(|it| it.starts_with(&start));
    let describe = |(line, it): &(u32, Found)| BrokenHandIn {
        line: *line,
        name: excerpt(&hand_in::claimed_name(&it.text).unwrap_or_default()),
        missing_lines: 0,
    };
    of_kind(Kind::DamagedHandIn).filter(|(_, it)| !is_preview(payload(it))).map(describe).collect()
}

/// The student of the rows that agree with a hand-in, if that is exactly one.
fn agreeing<'a>(
    Part { name, id, .. }: &Part,
    rows: impl Iterator<Item = &'a Identity>,
) -> Option<&'a Identity> {
    let mut agreeing = rows.filter(|row| {
        if id.is_empty() || row.student_id().is_empty() {
            row.name.is_empty() || key(&row.name) == key(name)
        } else {
            key(&row.id) == key(id)
        }
    });
    agreeing.next().filter(|first| agreeing.all(|other| other == *first))
}

/// A hand-in belongs to the student whom it names. `identity` is what that student's row adds.
fn submission(hand_in: &HandIn, mut identity: Identity) -> (Submission, usize) {
    let (line, Part { batch, name, id, .. }) = hand_in.first();
    for (field, value) in [(&mut identity.id, id), (&mut identity.name, name)] {
        if field.is_empty() {
            field.clone_from(value);
        }
    }
    // A room alone does not tell apart two students with one name.
    if identity.id.is_empty() {
        identity.place = format!("{} {batch}", identity.place);
    }
    let (codes, missing_lines) = hand_in.contents();
    let submission = Submission {
        other_name: (key(&identity.name) != key(name)).then(|| name.clone()),
        source: excerpt(&identity.label()),
        identity: Some(identity),
        is_guessed: false,
        has_hand_in: true,
        is_incomplete: missing_lines > 0,
        line,
        codes,
    };
    (submission, missing_lines)
}

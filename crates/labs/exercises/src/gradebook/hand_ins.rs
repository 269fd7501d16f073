//! Extracts hand-ins from chat lines and spreadsheet rows, and turns each into a submission by the student it names.

use super::damaged::Line;
use super::names::{differ_clearly, id_key, key};
use super::seat::may_be_seat_number;
use super::students::Identity;
use super::{Submission, excerpt, gather};
use crate::finder::Found;
use crate::hand_in::{self, HandIn, Part};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// A hand-in whose codes may not all count.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BrokenHandIn {
    /// The line of the input, from 1.
    pub line: u32,
    /// The student's name in the hand-in. It may be wrong or empty if the line is damaged.
    pub name: String,
    /// How many of its lines are missing; 0 if this line is damaged.
    pub missing_lines: usize,
}

/// What [`extract`] found.
pub(super) struct Extracted {
    pub(super) lines: Vec<Line>,
    /// The hand-ins that lack a line.
    pub(super) incomplete: Vec<BrokenHandIn>,
    /// Pairs of submission indexes (a spreadsheet row, and a hand-in in that row) that may belong to different students.
    pub(super) disagreements: Vec<[usize; 2]>,
}

/// Moves each hand-in into its own submission.
pub(super) fn extract(submissions: &mut Vec<Submission>, is_sheet: bool) -> Extracted {
    let mut lines: Vec<Line> = Vec::new();
    for (index, submission) in submissions.iter_mut().enumerate() {
        // A guessed sender never overrides the name in a hand-in, and gets no gradebook row just for forwarding one.
        let has_id = is_sheet && submission.identity.as_ref().is_some_and(|it| !it.id.is_empty());
        let row = (!submission.is_guessed || has_id).then_some(index);
        let before = lines.len();
        let found = submission.codes.extract_if(.., |(_, it)| it.kind.is_hand_in());
        let sender = &submission.identity;
        lines.extend(found.map(|(number, found)| Line { number, found, row, sender: sender.clone() }));
        submission.has_hand_in = lines.len() > before;
        if row.is_none() && submission.has_hand_in && submission.codes.is_empty() {
            submission.identity = None;
        }
    }
    // Maps an input line number to the spreadsheet row that contains it.
    let rows: BTreeMap<u32, usize> = gather(lines.iter().filter_map(|it| Some((it.number, it.row?))));
    let mut incomplete = Vec::new();
    let mut disagreements = Vec::new();
    for hand_in in
        hand_in::assemble(lines.iter().filter_map(|it| Some((it.number, it.found.hand_in()?))).collect())
    {
        let rows: BTreeSet<usize> = gather(hand_in.lines.iter().filter_map(|line| rows.get(line).copied()));
        let part = hand_in.first().1;
        let is_own = |row: &usize| submissions[*row].identity.as_ref().is_some_and(|row| agrees(part, row));
        let mut own_rows: Vec<Option<usize>> = rows.iter().copied().filter(is_own).map(Some).collect();
        if own_rows.is_empty() {
            own_rows.push(None);
        }
        let (first, (codes, missing_lines)) = (submissions.len(), hand_in.contents());
        disagreements.extend(rows.iter().map(|row| [*row, first]));
        let mut without_row = Identity::default();
        for row in &rows {
            let Some(row) = &mut submissions[*row].identity else { continue };
            // Of several hand-ins in a row, one with the row's name is the likeliest to be its own.
            if row.hand_in_id.is_empty() || (!part.id.is_empty() && agrees(part, row)) {
                row.hand_in_id.clone_from(&part.id);
            }
            // Only its row shows in which room such an ID is.
            if without_row.seat.is_none() && may_be_seat_number(&part.id) {
                without_row.seat.clone_from(&row.seat);
            }
        }
        for row in own_rows {
            let identity = row.and_then(|row| submissions[row].identity.clone());
            let identity = identity.unwrap_or_else(|| without_row.clone());
            let submission = submission(&hand_in, identity, codes.clone(), missing_lines > 0);
            // Copy the ID to the row, which would otherwise count as a separate student.
            if let Some(row) = row.and_then(|row| submissions[row].identity.as_mut())
                && let Some(own) = &submission.identity
            {
                row.id.clone_from(&own.id);
                if !row.place.is_empty() {
                    row.place.clone_from(&own.place);
                }
            }
            submissions.push(submission);
        }
        if missing_lines > 0 {
            incomplete.push(BrokenHandIn {
                line: hand_in.first().0,
                name: excerpt(&part.name),
                missing_lines,
            });
        }
    }
    Extracted { lines, incomplete, disagreements }
}

/// Whether a hand-in belongs to the student of `row`: by ID or, if the row has none, by name. True for a hand-in without an ID.
fn agrees(Part { name, id, .. }: &Part, row: &Identity) -> bool {
    match (id.is_empty(), row.student_id()) {
        (true, _) => true,
        (false, "") => !differ_clearly(&row.name, name),
        (false, row_id) => id_key(row_id) == id_key(id),
    }
}

/// Builds a hand-in's submission. `identity` comes from its spreadsheet row, if any; the hand-in fills in the empty fields.
fn submission(
    hand_in: &HandIn,
    mut identity: Identity,
    codes: Vec<(u32, Found)>,
    is_incomplete: bool,
) -> Submission {
    let (line, Part { batch, name, id, .. }) = hand_in.first();
    for (field, value) in [(&mut identity.id, id), (&mut identity.name, name)] {
        if field.is_empty() {
            field.clone_from(value);
        }
    }
    if !id.is_empty() {
        identity.hand_in_id.clone_from(id);
    }
    // A room alone does not distinguish two students with the same name.
    if identity.id.is_empty() {
        identity.place = format!("{} {batch}", identity.place);
    }
    Submission {
        other_name: (key(&identity.name) != key(name)).then(|| name.clone()),
        source: excerpt(&identity.label()),
        identity: Some(identity),
        sender: None,
        is_guessed: false,
        has_hand_in: true,
        is_hand_in: true,
        is_incomplete,
        line,
        codes,
    }
}

//! Finds the students who have two rows because a spreadsheet writes IDs in its own way.

use super::names::{are_reordered, differ_clearly, id_key};
use super::students::Student;
use std::collections::BTreeMap;

/// An ID without its punctuation, and without the `.0` or `,0` that it gets when it is exported as a number.
fn plain(student: &Student) -> String {
    let id = student.identity.student_id();
    let whole = id.rsplit_once(['.', ',']).filter(|(_, decimals)| matches!(*decimals, "0" | "00"));
    id_key(&whole.map_or(id, |(whole, _)| whole).replace(['-', '–', '.', ',', '/', ' ', '\''], ""))
}

/// Whether an ID is a word and a number, like Moodle's "Participant 101", which the student does not know.
fn is_participant_number(id: &str) -> bool {
    let word = id.trim_end_matches(|it: char| it.is_ascii_digit());
    word.len() < id.len() && word.chars().count() > 4 && !word.contains(|it: char| it.is_ascii_digit())
}

/// The pairs of students. Each of `disagreements` is the student of a row, and that of a hand-in in the row.
/// `partners` has the number of those that each student is in.
pub(super) fn pairs(
    disagreements: &[[usize; 2]],
    partners: &[usize],
    students: &[Student],
) -> Vec<[usize; 2]> {
    let ids: Vec<String> = students.iter().map(plain).collect();
    let is_reformatted = |[one, other]: [usize; 2]| {
        !ids[one].is_empty()
            && ids[one] == ids[other]
            && id_key(&students[one].identity.id) != id_key(&students[other].identity.id)
    };
    let have_one_name = |pair: [usize; 2]| {
        let [one, other] = pair.map(|student| &students[student].identity.name);
        !differ_clearly(one, other) || are_reordered(one, other)
    };
    // A hand-in that is in two rows, or has another name than its row, may be a copy.
    let is_participant = |pair @ [row, hand_in]: [usize; 2]| {
        is_participant_number(students[row].identity.student_id())
            && !students[hand_in].has_row
            && (partners[row], partners[hand_in]) == (1, 1)
            && have_one_name(pair)
    };
    let mut pairs = disagreements.to_vec();
    pairs.retain(|pair| is_reformatted(*pair) || is_participant(*pair));
    let mut earliest: BTreeMap<String, usize> = BTreeMap::new();
    for (student, id) in ids.iter().enumerate() {
        let pair = [*earliest.entry(id.clone()).or_insert(student), student];
        if is_reformatted(pair) && have_one_name(pair) {
            pairs.push(pair);
        }
    }
    pairs
}

//! Describes "doubts", the questions about rows that may be the same student, and applies the teacher's answer to each.

use super::Submission;
use super::names::{id_key, key};
use super::namesakes::Namesakes;
use super::pairs::{self, Pair};
use super::students::{self, Identity, Student};
use serde::Serialize;
use std::collections::BTreeMap;

/// Whether the rows of each answered doubt are one student, by the doubt's key.
pub(super) type Answers<'a> = BTreeMap<&'a str, bool>;

/// Why it is uncertain whether rows are one student.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum DoubtKind {
    /// A spreadsheet row contains another student's hand-in, or the same hand-in as another row.
    OtherRow,
    /// The rows have the same ID but clearly different names. By default, they count as one student.
    SameId,
    /// The rows have the same email address but different names or IDs. By default, they are merged unless the IDs differ.
    SameEmail,
    /// The rows have the same name, in any order, and one of them has no email address and no ID, or only an ID from a hand-in.
    SameName,
    /// Spreadsheet rows have the same name, and one has no ID, email address or hand-in. By default, they are one student.
    RepeatedName,
    /// A sender's chat lines differ in the words that may be the name. By default, they are one student.
    SimilarSender,
    /// Chat lines start with the same emoji, followed by different names. By default, they are different students.
    SameEmoji,
    /// Pairs of rows have IDs that differ only in format, or one is a participant number. By default, they are not merged.
    IdFormat,
    /// Pairs of rows have one name in two orders, such as surname first. By default, they are merged only if they have one ID.
    NameOrder,
    /// Rows with one name have one seat and different IDs, or the reverse. By default, they are one student.
    SeatOrIdDiffers,
    /// The rows' hand-ins have the same ID, but their seats are written differently. By default, they are not merged.
    SameHandInId,
    /// The rows may have the same seat, or have one name and part of a seat in common. By default, they are not merged.
    SimilarSeat,
    /// Pairs of rows in different rooms, with different names, have one ID that may be a seat number.
    SeatAsId,
}

impl DoubtKind {
    /// The key of this kind's one doubt, if that covers every such pair of rows.
    fn shared_key(self) -> Option<&'static str> {
        match self {
            DoubtKind::IdFormat => Some("ID format"),
            DoubtKind::NameOrder => Some("name order"),
            DoubtKind::SeatAsId => Some("seat as ID"),
            _ => None,
        }
    }
}

/// Rows that may or may not be one student.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Doubt {
    /// Why the rows may be the same student.
    pub kind: DoubtKind,
    /// For each row, its ID and name, and its first line in the input (0 if it is only in the class list).
    pub rows: Vec<(String, u32)>,
    /// Whether `rows` are adjacent pairs, each of which may be one student. One answer covers them all.
    pub has_pairs: bool,
    /// Identifies this doubt in [`Options::answers`](super::Options::answers). It stays the same when other students' rows are
    /// added to the input.
    pub key: String,
}

impl Doubt {
    pub(super) fn new(kind: DoubtKind, rows: Vec<(String, u32)>, key: String) -> Self {
        Doubt { kind, rows, has_pairs: kind.shared_key().is_some(), key }
    }
}

/// A union-find over students, with the pairs that must not be merged.
struct Merges<'a> {
    students: &'a [Student],
    /// Each student's parent in the union-find. A root is its own parent.
    parents: Vec<usize>,
    /// The ID of each root: its own, or else that of a student who was merged into it.
    ids: Vec<String>,
    apart: Vec<[usize; 2]>,
}

impl Merges<'_> {
    fn root(&self, mut student: usize) -> usize {
        while self.parents[student] != student {
            student = self.parents[student];
        }
        student
    }

    fn roots(&self, pair: [usize; 2]) -> [usize; 2] {
        let [one, other] = pair.map(|student| self.root(student));
        [one.min(other), one.max(other)]
    }

    fn are_merged(&self, pair: [usize; 2]) -> bool {
        self.root(pair[0]) == self.root(pair[1])
    }

    fn are_kept_apart(&self, pair: [usize; 2]) -> bool {
        self.apart.iter().any(|other| self.roots(*other) == self.roots(pair))
    }

    fn have_different_ids(&self, pair: [usize; 2]) -> bool {
        let [one, other] = self.roots(pair).map(|root| &self.ids[root]);
        !one.is_empty() && !other.is_empty() && one != other
    }

    /// Whether merging would join two different IDs through a row that has no ID of its own.
    fn would_bridge_ids(&self, pair: [usize; 2]) -> bool {
        self.have_different_ids(pair) && pair.iter().any(|it| self.students[*it].identity.id.is_empty())
    }

    /// Merges the second student into the first, who keeps their name and, if they have one, their ID.
    fn merge(&mut self, pair: [usize; 2]) {
        let [kept, other] = pair.map(|student| self.root(student));
        self.parents[other] = kept;
        if self.ids[kept].is_empty() {
            self.ids[kept] = self.ids[other].clone();
        }
    }
}

/// Returns the doubts, merges the rows that are the same student, and flags the students in unanswered doubts. Each of
/// `disagreements` is a pair of submission indexes: a spreadsheet row, and a hand-in in that row.
pub(super) fn resolve(
    submissions: &[Submission],
    disagreements: &[[usize; 2]],
    namesakes: Namesakes,
    given: &Answers,
    students: &mut Vec<Student>,
    owners: &mut [Option<usize>],
) -> Vec<Doubt> {
    let found = pairs::find(submissions, disagreements, &namesakes.compared, students, owners);
    let described = describe(&found, submissions, students, owners);
    let is_identified = identified(&found, given, students);
    let (mut doubts, mut pairs, mut answers) = (namesakes.doubts, Vec::new(), Vec::new());
    let mut shared: Vec<Doubt> = Vec::new();
    for (pair, doubt) in found.into_iter().zip(described) {
        let answer = given.get(&*doubt.key).copied();
        match (pair.question.shared_key(), answer) {
            (None, None)
                if pair.kind == DoubtKind::SameName && pair.students.iter().all(|it| is_identified[*it]) =>
            {
                continue;
            }
            (Some(key), None) => {
                match shared.iter_mut().find(|it| it.key == key) {
                    Some(known) => known.rows.extend(doubt.rows),
                    None => shared.push(Doubt::new(pair.question, doubt.rows, key.to_owned())),
                }
                answers.push(given.get(key).copied());
            }
            _ => {
                doubts.push(doubt);
                answers.push(answer);
            }
        }
        pairs.push(pair);
    }
    let (roots, open) = settle(&pairs, &answers, students);

    for student in open.into_iter().chain(namesakes.open.iter().filter_map(|it| owners[*it])) {
        students[student].is_in_doubt = true;
    }
    for (student, root) in roots.iter().copied().enumerate().filter(|(student, root)| student != root) {
        let other = std::mem::take(&mut students[student]);
        students[root].add(&other.identity);
        other.other_names.iter().for_each(|name| students[root].add_name(name));
        students[root].is_in_doubt |= other.is_in_doubt;
    }
    owners.iter_mut().flatten().for_each(|owner| *owner = roots[*owner]);
    students::in_order(students, owners);
    [shared, doubts].concat()
}

/// Whether each student is identified. A hand-in is as well identified as its spreadsheet row if their IDs differ in format
/// and the teacher does not object, or if their names differ in order and the teacher agrees.
fn identified(pairs: &[Pair], given: &Answers, students: &[Student]) -> Vec<bool> {
    let mut is_identified: Vec<bool> = students.iter().map(Student::is_identified).collect();
    for Pair { question, students: pair, .. } in pairs {
        let answer = question.shared_key().and_then(|key| given.get(key)).copied();
        let is_one = match question {
            DoubtKind::IdFormat => answer != Some(false),
            DoubtKind::NameOrder => answer == Some(true),
            _ => false,
        };
        if is_one && pair.iter().any(|it| is_identified[*it]) {
            for student in pair {
                is_identified[*student] = true;
            }
        }
    }
    is_identified
}

/// Returns the student that each student is merged into, and the students who are still in an unresolved doubt.
fn settle(pairs: &[Pair], answers: &[Option<bool>], students: &[Student]) -> (Vec<usize>, Vec<usize>) {
    let with =
        |wanted| pairs.iter().zip(answers).filter(move |(_, it)| **it == wanted).map(|(pair, _)| *pair);
    let mut merges = Merges {
        students,
        parents: (0..students.len()).collect(),
        ids: students.iter().map(|student| id_key(&student.identity.id)).collect(),
        // That an ID is only a seat number does not show that two rows are different students.
        apart: with(Some(false))
            .filter(|it| it.question != DoubtKind::SeatAsId)
            .map(|it| it.students)
            .collect(),
    };
    for Pair { students: pair, .. } in with(Some(true)) {
        if !merges.would_bridge_ids(pair) && !merges.are_kept_apart(pair) {
            merges.merge(pair);
        }
    }
    // An answer that has not merged its rows contradicts another one.
    let contradicted = with(Some(true)).map(|it| it.students).filter(|pair| !merges.are_merged(*pair));
    let mut open: Vec<usize> = contradicted.flatten().collect();
    let mut unsettled: Vec<Pair> = with(None).collect();
    // Drop the unanswered doubts that other answers already decide.
    unsettled.retain(|&Pair { kind, students: pair, .. }| {
        let has_lost_its_id = kind == DoubtKind::SameId && merges.have_different_ids(pair);
        !(merges.are_merged(pair)
            || merges.are_kept_apart(pair)
            || merges.would_bridge_ids(pair)
            || has_lost_its_id)
    });
    for Pair { kind, students: pair, .. } in unsettled {
        let is_one = matches!(kind, DoubtKind::SameId | DoubtKind::SameEmail);
        if is_one && !merges.have_different_ids(pair) && !merges.are_kept_apart(pair) {
            merges.merge(pair);
        }
        open.extend(pair);
    }
    ((0..students.len()).map(|student| merges.root(student)).collect(), open)
}

fn describe(
    pairs: &[Pair],
    submissions: &[Submission],
    students: &[Student],
    owners: &[Option<usize>],
) -> Vec<Doubt> {
    let mut lines = vec![0; students.len()];
    // Build the key from a student's first submission, which does not change when later rows add fields to the student.
    let mut keys = vec![String::new(); students.len()];
    for (submission, owner) in submissions.iter().zip(owners).rev() {
        let (Some(owner), Some(Identity { id, name, email, place, .. })) = (*owner, &submission.identity)
        else {
            continue;
        };
        keys[owner] = [id, name, email, place].map(|field| key(field)).join("\t");
        if submission.line > 0 {
            lines[owner] = submission.line;
        }
    }
    let doubt = |Pair { kind, students: pair, .. }: &Pair| {
        let mut keys = pair.map(|student| &*keys[student]);
        keys.sort_unstable();
        let rows =
            pair.iter().map(|student| (students[*student].identity.label(), lines[*student])).collect();
        Doubt::new(*kind, rows, keys.join("\n"))
    };
    pairs.iter().map(doubt).collect()
}

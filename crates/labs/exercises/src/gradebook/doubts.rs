//! Finds "doubts", the pairs of rows that may be the same student, and applies the teacher's answer to each.

use super::names::{id_key, key};
use super::namesakes::Namesakes;
use super::students::{self, Identity, Student};
use super::{Submission, id_formats};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// When many rows share a name, ID or email address, each is paired with at most this many of the earliest.
const MAX_PAIRED: usize = 6;

/// The key of the one doubt of the kind [`DoubtKind::IdFormat`].
const ID_FORMAT_KEY: &str = "ID format";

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
    /// The rows have the same name, and one of them has no email address and no ID, or only an ID from a hand-in.
    SameName,
    /// Spreadsheet rows have the same name, and one has no ID, email address or hand-in. By default, they are one student.
    RepeatedName,
    /// A sender's chat lines differ in the words that may be the name. By default, they are one student.
    SimilarSender,
    /// Chat lines start with the same emoji, followed by different names. By default, they are different students.
    SameEmoji,
    /// Pairs of rows have IDs that differ only in format, or one is a participant number. By default, they are not merged.
    IdFormat,
}

/// Rows that may or may not be one student.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Doubt {
    /// Why the rows may be the same student.
    pub kind: DoubtKind,
    /// For each row, its ID and name, and its first line in the input (0 if it is only in the class list). For
    /// [`DoubtKind::IdFormat`], the two rows of each student are adjacent.
    pub rows: Vec<(String, u32)>,
    /// Identifies this doubt in [`Options::answers`](super::Options::answers). It stays the same when other students' rows are
    /// added to the input.
    pub key: String,
}

type Pair = (DoubtKind, [usize; 2]);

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
    let found = pairs(disagreements, &namesakes.compared, students, owners);
    let described = describe(&found, submissions, students, owners);
    let for_all = given.get(ID_FORMAT_KEY).copied();
    // Unless the teacher objects, these students are as well identified as their spreadsheet rows.
    let mut is_identified: Vec<bool> = students.iter().map(is_identified).collect();
    for (_, pair) in found.iter().filter(|(kind, _)| *kind == DoubtKind::IdFormat && for_all != Some(false)) {
        let has_identified = pair.iter().any(|it| is_identified[*it]);
        for student in pair {
            is_identified[*student] = has_identified;
        }
    }
    let mut id_format = Doubt { kind: DoubtKind::IdFormat, rows: Vec::new(), key: ID_FORMAT_KEY.to_owned() };
    let (mut doubts, mut pairs, mut answers) = (namesakes.doubts, Vec::new(), Vec::new());
    for ((kind, pair), doubt) in found.into_iter().zip(described) {
        let answer = given.get(&*doubt.key).copied();
        match (kind, answer) {
            (DoubtKind::SameName, None) if pair.iter().all(|it| is_identified[*it]) => continue,
            (DoubtKind::IdFormat, None) => {
                id_format.rows.extend(doubt.rows);
                answers.push(for_all);
            }
            _ => {
                doubts.push(doubt);
                answers.push(answer);
            }
        }
        pairs.push((kind, pair));
    }
    if !id_format.rows.is_empty() {
        doubts.insert(0, id_format);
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
    doubts
}

/// Returns the student that each student is merged into, and the students who are still in an unresolved doubt.
fn settle(pairs: &[Pair], answers: &[Option<bool>], students: &[Student]) -> (Vec<usize>, Vec<usize>) {
    let with =
        |wanted| pairs.iter().zip(answers).filter(move |(_, it)| **it == wanted).map(|(pair, _)| *pair);
    let mut merges = Merges {
        students,
        parents: (0..students.len()).collect(),
        ids: students.iter().map(|student| id_key(&student.identity.id)).collect(),
        apart: with(Some(false)).map(|(_, pair)| pair).collect(),
    };
    let mut open = Vec::new();
    for (_, pair) in with(Some(true)) {
        if merges.would_bridge_ids(pair) || merges.are_kept_apart(pair) {
            // This answer contradicts another one.
            open.extend(pair);
        } else {
            merges.merge(pair);
        }
    }
    let mut unsettled: Vec<Pair> = with(None).collect();
    // Drop the unanswered doubts that other answers already decide.
    unsettled.retain(|&(kind, pair)| {
        let has_lost_its_id = kind == DoubtKind::SameId && merges.have_different_ids(pair);
        !(merges.are_merged(pair)
            || merges.are_kept_apart(pair)
            || merges.would_bridge_ids(pair)
            || has_lost_its_id)
    });
    for (kind, pair) in unsettled {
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
        let (Some(owner), Some(Identity { id, name, email, place })) = (*owner, &submission.identity) else {
            continue;
        };
        keys[owner] = [id, name, email, place].map(|field| key(field)).join("\t");
        if submission.line > 0 {
            lines[owner] = submission.line;
        }
    }
    let doubt = |(kind, pair): &Pair| {
        let mut keys = pair.map(|student| &*keys[student]);
        keys.sort_unstable();
        let rows =
            pair.iter().map(|student| (students[*student].identity.label(), lines[*student])).collect();
        Doubt { kind: *kind, rows, key: keys.join("\n") }
    };
    pairs.iter().map(doubt).collect()
}

fn is_identified(student: &Student) -> bool {
    !student.identity.email.is_empty() || (student.has_row && !student.identity.id.is_empty())
}

/// Each doubtful pair of students, once. `compared` has pairs of submission indexes that need no further doubt.
fn pairs(
    disagreements: &[[usize; 2]],
    compared: &[[usize; 2]],
    students: &[Student],
    owners: &[Option<usize>],
) -> Vec<Pair> {
    let owners_of = |[one, other]: &[usize; 2]| Some([owners[*one]?, owners[*other]?]);
    let mut disagreements: Vec<_> = disagreements.iter().filter_map(owners_of).collect();
    let mut seen = BTreeSet::new();
    disagreements.retain(|pair| is_new(&mut seen, *pair));
    let mut pairs: Vec<Pair> =
        id_formats::pairs(&disagreements, students).into_iter().map(|it| (DoubtKind::IdFormat, it)).collect();
    pairs.extend(disagreements.into_iter().map(|it| (DoubtKind::OtherRow, it)));
    let mut alike: BTreeMap<(DoubtKind, String), Vec<usize>> = BTreeMap::new();
    for (student, Student { identity: Identity { id, name, email, .. }, .. }) in students.iter().enumerate() {
        let fields = [
            (DoubtKind::SameId, id_key(id)),
            (DoubtKind::SameEmail, key(email)),
            (DoubtKind::SameName, key(name)),
        ];
        for (kind, value) in fields.into_iter().filter(|(_, value)| !value.is_empty()) {
            let earlier = alike.entry((kind, value)).or_default();
            let is_doubtful = |other: &&usize| {
                kind != DoubtKind::SameName
                    || !is_identified(&students[**other])
                    || !is_identified(&students[student])
            };
            pairs.extend(earlier.iter().filter(is_doubtful).map(|other| (kind, [*other, student])));
            if earlier.len() < MAX_PAIRED {
                earlier.push(student);
            }
        }
    }
    seen.clear();
    for pair in compared.iter().filter_map(owners_of) {
        is_new(&mut seen, pair);
    }
    pairs.retain(|(_, pair)| is_new(&mut seen, *pair));
    pairs
}

/// Adds a pair to `seen`, in either order. Returns whether it is a new pair of two different students.
fn is_new(seen: &mut BTreeSet<[usize; 2]>, [one, other]: [usize; 2]) -> bool {
    one != other && seen.insert([one.min(other), one.max(other)])
}

//! Finds the pairs of students who may be one, and chooses the question for each.

use super::doubts::DoubtKind;
use super::name_order::NameOrder;
use super::names::{id_key, key};
use super::seating::Seating;
use super::students::{Identity, Student};
use super::{Submission, id_formats};
use std::collections::{BTreeMap, BTreeSet};

/// When many rows share a name, ID, seat or email address, each is paired with at most this many of the earliest.
const MAX_PAIRED: usize = 6;

/// Two students who may be one.
#[derive(Clone, Copy)]
pub(super) struct Pair {
    /// What they have in common, which decides whether they count as one until the teacher answers.
    pub(super) kind: DoubtKind,
    /// What the teacher is asked: `kind`, or a question that covers many pairs.
    pub(super) question: DoubtKind,
    pub(super) students: [usize; 2],
}

impl Pair {
    pub(super) fn new(kind: DoubtKind, students: [usize; 2]) -> Self {
        Pair { kind, question: kind, students }
    }
}

/// The earliest students under each key.
#[derive(Default)]
pub(super) struct Groups(BTreeMap<String, Vec<usize>>);

impl Groups {
    /// Adds a student under a key, and returns their pairs with its earliest students. An empty key has none.
    pub(super) fn join(&mut self, key: String, student: usize) -> Vec<[usize; 2]> {
        if key.is_empty() {
            return Vec::new();
        }
        let earlier = self.0.entry(key).or_default();
        let pairs = earlier.iter().map(|other| [*other, student]).collect();
        if earlier.len() < MAX_PAIRED {
            earlier.push(student);
        }
        pairs
    }

    /// How many students have this key, up to [`MAX_PAIRED`].
    pub(super) fn size(&self, key: &str) -> usize {
        self.0.get(key).map_or(0, Vec::len)
    }
}

/// Each doubtful pair of students, once. `disagreements` and `compared` have pairs of submission indexes: a spreadsheet row
/// with a hand-in in that row, and two that need no further doubt.
pub(super) fn find(
    submissions: &[Submission],
    disagreements: &[[usize; 2]],
    compared: &[[usize; 2]],
    students: &[Student],
    owners: &[Option<usize>],
) -> Vec<Pair> {
    let owners_of = |[one, other]: &[usize; 2]| Some([owners[*one]?, owners[*other]?]);
    let mut disagreements: Vec<_> = disagreements.iter().filter_map(owners_of).collect();
    let mut seen = BTreeSet::new();
    disagreements.retain(|pair| is_new(&mut seen, *pair));
    let mut partners = vec![0; students.len()];
    for student in disagreements.as_flattened() {
        partners[*student] += 1;
    }
    let seating = Seating::new(submissions, students, owners);
    let name_order = NameOrder::new(submissions, students, owners);

    // A pair that is found twice keeps its first kind.
    let reformatted = id_formats::pairs(&disagreements, &partners, students);
    let mut pairs: Vec<Pair> = reformatted.into_iter().map(|it| Pair::new(DoubtKind::IdFormat, it)).collect();
    pairs.extend(disagreements.into_iter().map(|it| Pair::new(DoubtKind::OtherRow, it)));
    pairs.extend(seating.pairs().into_iter().filter(|it| !share_id_or_email(it.students, students)));
    pairs.extend(alike(students));
    pairs.extend(&name_order.pairs);
    pairs.retain(|pair| {
        pair.kind != DoubtKind::SameName || pair.students.iter().any(|it| !students[*it].is_identified())
    });
    seen.clear();
    for pair in compared.iter().filter_map(owners_of) {
        is_new(&mut seen, pair);
    }
    pairs.retain(|pair| is_new(&mut seen, pair.students));

    for pair in &mut pairs {
        let has_one_id = matches!(pair.kind, DoubtKind::SameId | DoubtKind::SameHandInId);
        if has_one_id && seating.share_only_a_seat_number(pair.students) {
            pair.question = DoubtKind::SeatAsId;
        } else if name_order.explains(pair, &partners) {
            pair.question = DoubtKind::NameOrder;
        }
    }
    pairs
}

/// The pairs with the same ID, email address or name.
fn alike(students: &[Student]) -> Vec<Pair> {
    let mut groups: [Groups; 3] = Default::default();
    let mut pairs = Vec::new();
    for (student, Student { identity: Identity { id, name, email, .. }, .. }) in students.iter().enumerate() {
        let fields = [
            (DoubtKind::SameId, id_key(id)),
            (DoubtKind::SameEmail, key(email)),
            (DoubtKind::SameName, key(name)),
        ];
        for ((kind, value), groups) in fields.into_iter().zip(&mut groups) {
            pairs.extend(groups.join(value, student).into_iter().map(|it| Pair::new(kind, it)));
        }
    }
    pairs
}

fn share_id_or_email(pair: [usize; 2], students: &[Student]) -> bool {
    let [one, other] = pair.map(|student| &students[student].identity);
    let has_same_id = !one.id.is_empty() && id_key(&one.id) == id_key(&other.id);
    let has_same_email = !one.email.is_empty() && key(&one.email) == key(&other.email);
    has_same_id || has_same_email
}

/// Adds a pair to `seen`, in either order. Returns whether it is a new pair of two different students.
fn is_new(seen: &mut BTreeSet<[usize; 2]>, [one, other]: [usize; 2]) -> bool {
    one != other && seen.insert([one.min(other), one.max(other)])
}

//! Groups the submissions that certainly have one author: by ID, then by email address, then by name.
//!
//! Clearly different names with the same ID or email address can form separate groups here. `doubts` may then merge them.

use super::Submission;
use super::names::{self, id_key, key};
use super::seat::Seat;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of students with the same ID or email address that a name is compared with.
const MAX_COMPARED: usize = 16;

/// What a row, a message or a hand-in says about its author. Any field may be empty.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Identity {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) email: String,
    /// Distinguishes students with the same name and no ID: a room and a seat, or a hand-in's batch ID.
    pub(super) place: String,
    /// The row's room and seat, if the spreadsheet has a column of seats.
    pub(super) seat: Option<Seat>,
    /// The ID in the hand-in, or in the row's hand-in, which `id` lacks if it is a room and a seat. It never decides a group.
    pub(super) hand_in_id: String,
}

impl Identity {
    pub(super) fn display_name(&self) -> &str {
        if self.name.is_empty() { &self.email } else { &self.name }
    }

    pub(super) fn label(&self) -> String {
        names::tidy(&[&self.id, self.display_name()].join(" "))
    }

    /// The ID, unless it is only a room and a seat.
    pub(super) fn student_id(&self) -> &str {
        if self.id == self.place { "" } else { &self.id }
    }

    /// The ID that the author gave, in their row or else in their hand-in.
    pub(super) fn given_id(&self) -> &str {
        if self.student_id().is_empty() { &self.hand_in_id } else { self.student_id() }
    }

    /// Keeps this identity apart from those with the same name and another `number`.
    pub(super) fn distinguish(&mut self, number: usize) {
        self.place = format!("{} ({number})", self.place);
    }

    /// The lookup keys from the non-empty fields, most reliable first.
    fn keys(&self) -> impl Iterator<Item = Key> {
        let Identity { id, name, email, place, .. } = self;
        let keys = [
            (!id.is_empty()).then(|| Key::Id(id_key(id))),
            (!email.is_empty()).then(|| Key::Email(key(email))),
            (!name.is_empty() && !place.is_empty()).then(|| Key::Place(key(name), key(place))),
            (!name.is_empty()).then(|| Key::Name(key(name))),
        ];
        keys.into_iter().flatten()
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Id(String),
    Email(String),
    /// A name and its [`Identity::place`].
    Place(String, String),
    Name(String),
}

impl Key {
    fn rank(&self) -> u8 {
        match self {
            Key::Id(_) => 0,
            Key::Email(_) => 1,
            Key::Place(..) => 2,
            Key::Name(_) => 3,
        }
    }
}

#[derive(Default, Debug)]
pub(super) struct Student {
    pub(super) identity: Identity,
    pub(super) other_names: BTreeSet<String>,
    pub(super) is_in_doubt: bool,
    /// Whether a spreadsheet's row or the class list has this student, and not only a hand-in.
    pub(super) has_row: bool,
}

impl Student {
    /// Whether something more than a name or a hand-in's own ID says who this is.
    pub(super) fn is_identified(&self) -> bool {
        !self.identity.email.is_empty() || (self.has_row && !self.identity.id.is_empty())
    }

    /// Fills in this student's empty fields from another identity, and records its name if that differs.
    pub(super) fn add(&mut self, Identity { id, name, email, .. }: &Identity) {
        let own = &mut self.identity;
        for (field, value) in [(&mut own.id, id), (&mut own.name, name), (&mut own.email, email)] {
            if field.is_empty() {
                field.clone_from(value);
            }
        }
        self.add_name(name);
    }

    pub(super) fn add_name(&mut self, name: &str) {
        if !name.is_empty() && key(name) != key(&self.identity.name) {
            self.other_names.insert(name.to_owned());
        }
    }
}

/// The `candidates` that may be this author. All of them have the key `best`. Returns at most two, enough to show ambiguity.
fn matching(best: &Key, author: &Identity, candidates: &BTreeSet<usize>, students: &[Student]) -> Vec<usize> {
    let fits = |student: &usize| {
        let known = &students[*student].identity;
        let has_same_email = !known.email.is_empty() && key(&known.email) == key(&author.email);
        match best {
            Key::Id(_) => has_same_email || !names::differ_clearly(&known.name, &author.name),
            Key::Email(_) => !names::differ_clearly(&known.name, &author.name),
            Key::Place(..) | Key::Name(_) => true,
        }
    };
    // Students with the same ID are merged unless the teacher objects, so the first match is enough.
    let wanted = if matches!(best, Key::Id(_)) { 1 } else { 2 };
    candidates.iter().copied().take(MAX_COMPARED).filter(fits).take(wanted).collect()
}

/// Returns the students, and the index of each submission's student: `None` if it has no author or matches several students.
pub(super) fn group(submissions: &[Submission]) -> (Vec<Student>, Vec<Option<usize>>) {
    let mut students: Vec<Student> = Vec::new();
    let mut owners = vec![None; submissions.len()];
    let mut index: BTreeMap<Key, BTreeSet<usize>> = BTreeMap::new();
    let keyed = submissions.iter().enumerate().filter_map(|(row, submission)| {
        let identity = submission.identity.as_ref()?;
        Some((identity.keys().next()?, row, identity))
    });
    // A row with less information is matched only when every better identified student is known.
    let mut rows: Vec<_> = keyed.collect();
    rows.sort_by_key(|(best, _, identity)| (best.rank(), identity.name.is_empty()));
    for (best, row, identity) in rows {
        let known = index.get(&best).map_or_default(|it| matching(&best, identity, it, &students));
        let owner = match known[..] {
            [student] => student,
            [] => {
                students.push(Student { identity: identity.clone(), ..Student::default() });
                students.len() - 1
            }
            _ => continue,
        };
        owners[row] = Some(owner);
        let (student, submission) = (&mut students[owner], &submissions[row]);
        student.add(identity);
        student.add_name(submission.other_name.as_deref().unwrap_or_default());
        student.is_in_doubt |= submission.is_incomplete;
        student.has_row |= !submission.is_hand_in;
        for key in identity.keys() {
            index.entry(key).or_default().insert(owner);
        }
    }
    in_order(&mut students, &mut owners);
    (students, owners)
}

/// Sorts the students by first appearance, and drops those without a submission.
pub(super) fn in_order(students: &mut Vec<Student>, owners: &mut [Option<usize>]) {
    let mut places = vec![0; students.len()];
    let mut waiting: Vec<_> = students.drain(..).map(Some).collect();
    for owner in owners.iter_mut().flatten() {
        if let Some(student) = waiting[*owner].take() {
            places[*owner] = students.len();
            students.push(student);
        }
        *owner = places[*owner];
    }
}

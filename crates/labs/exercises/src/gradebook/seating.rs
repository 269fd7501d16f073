//! Finds the students who may have two rows in a spreadsheet with seats, because a room, a seat or an ID was typed in two ways.

use super::Submission;
use super::doubts::DoubtKind;
use super::names::{self, id_key};
use super::pairs::{Groups, Pair};
use super::seat::{Seat, may_be_seat_number};
use super::students::Student;

/// The maximum number of one student's seats, and of their IDs, that are compared.
const MAX_COMPARED: usize = 8;

/// What a student's rows and hand-ins say.
struct Claims<'a> {
    /// The words of the name.
    words: Vec<String>,
    seats: Vec<&'a Seat>,
    /// The normalized IDs, from the rows' own cells or else their hand-ins.
    ids: Vec<String>,
}

impl Claims<'_> {
    fn has_full_id(&self) -> bool {
        self.ids.iter().any(|id| !may_be_seat_number(id))
    }

    /// Whether any seat of this student and any of the other's are related in this way.
    fn has_seats(&self, other: &Claims, are_related: impl Fn(&Seat, &Seat) -> bool) -> bool {
        self.seats.iter().any(|own| other.seats.iter().any(|others| are_related(own, others)))
    }

    /// Two students are compared only if they have one of these keys in common.
    fn keys(&self) -> Vec<String> {
        let mut keys: Vec<String> = self.ids.iter().map(|id| format!("id\t{id}")).collect();
        for Seat { room, number, .. } in &self.seats {
            keys.push(format!("name\t{}", self.words.join(" ")));
            keys.push(format!("seat\t{room}\t{number}"));
            for word in &self.words {
                keys.push(format!("room\t{room}\t{word}"));
                keys.push(format!("number\t{number}\t{word}"));
            }
        }
        keys.sort();
        keys.dedup();
        keys
    }
}

/// Each student's seats and IDs. It is empty if the input has no seats.
pub(super) struct Seating<'a>(Vec<Claims<'a>>);

impl<'a> Seating<'a> {
    pub(super) fn new(submissions: &'a [Submission], students: &[Student], owners: &[Option<usize>]) -> Self {
        if submissions.iter().filter_map(|it| it.identity.as_ref()).all(|it| it.seat.is_none()) {
            return Seating(Vec::new());
        }
        let only_name = |student: &Student| Claims {
            words: names::sorted_words(&student.identity.name),
            seats: Vec::new(),
            ids: Vec::new(),
        };
        let mut claims: Vec<Claims> = students.iter().map(only_name).collect();
        for (submission, owner) in submissions.iter().zip(owners) {
            let (Some(identity), Some(owner)) = (&submission.identity, owner) else { continue };
            let Claims { seats, ids, .. } = &mut claims[*owner];
            if let Some(seat) = &identity.seat
                && seats.len() < MAX_COMPARED
                && seats.iter().all(|known| known.label != seat.label)
            {
                seats.push(seat);
            }
            let id = id_key(identity.given_id());
            if !id.is_empty() && ids.len() < MAX_COMPARED && !ids.contains(&id) {
                ids.push(id);
            }
        }
        Seating(claims)
    }

    /// The pairs of students who may be one. A pair can be repeated.
    pub(super) fn pairs(&self) -> Vec<Pair> {
        let mut groups = Groups::default();
        let mut pairs = Vec::new();
        for (student, claims) in self.0.iter().enumerate() {
            for key in claims.keys() {
                for pair in groups.join(key, student) {
                    pairs.extend(self.doubt(pair).map(|kind| Pair::new(kind, pair)));
                }
            }
        }
        pairs
    }

    fn doubt(&self, pair: [usize; 2]) -> Option<DoubtKind> {
        let [one, other] = pair.map(|student| &self.0[student]);
        if one.ids.iter().any(|id| other.ids.contains(id)) {
            return Some(DoubtKind::SameHandInId);
        }
        let have_one_name = names::one_has_all_words(&one.words, &other.words);
        if have_one_name && one.has_seats(other, Seat::is_same_as) {
            return Some(DoubtKind::SimilarSeat);
        }
        if one.has_full_id() && other.has_full_id() {
            return None;
        }
        let is_doubtful = if have_one_name {
            one.has_seats(other, |own, others| !own.differs_wholly_from(others))
        } else {
            // Without a room, every classroom's students share the same few seat numbers.
            one.has_seats(other, |own, others| !own.room.is_empty() && own.is_same_as(others))
        };
        is_doubtful.then_some(DoubtKind::SimilarSeat)
    }

    /// Whether two students with different names and seats have nothing in common but an ID that may be a seat number.
    pub(super) fn share_only_a_seat_number(&self, [one, other]: [usize; 2]) -> bool {
        let (Some(one), Some(other)) = (self.0.get(one), self.0.get(other)) else { return false };
        one.ids.iter().filter(|id| other.ids.contains(id)).all(|id| may_be_seat_number(id))
            && one.has_seats(other, |own, others| !own.has_room_of(others))
            && !one.has_seats(other, Seat::has_room_of)
            && !names::one_has_all_words(&one.words, &other.words)
    }
}

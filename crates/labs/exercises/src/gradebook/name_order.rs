//! Finds the students who may have two rows because their name is written in two orders, and those whom one question can cover.

use super::Submission;
use super::doubts::DoubtKind;
use super::names::{self, id_key};
use super::pairs::{Groups, Pair};
use super::seat::may_be_seat_number;
use super::students::Student;

/// Compares the students' names in any order of their words.
pub(super) struct NameOrder<'a> {
    students: &'a [Student],
    /// Whether each student has any code.
    has_work: Vec<bool>,
    /// The students, by the sorted words of their names.
    groups: Groups,
    /// The pairs of students whose names have the same words in another order.
    pub(super) pairs: Vec<Pair>,
}

fn group_key(student: &Student) -> String {
    names::sorted_words(&student.identity.name).join(" ")
}

impl<'a> NameOrder<'a> {
    pub(super) fn new(submissions: &[Submission], students: &'a [Student], owners: &[Option<usize>]) -> Self {
        let mut has_work = vec![false; students.len()];
        for (submission, owner) in submissions.iter().zip(owners) {
            if let Some(owner) = owner {
                has_work[*owner] |= !submission.codes.is_empty();
            }
        }
        let (mut groups, mut pairs) = (Groups::default(), Vec::new());
        for (index, student) in students.iter().enumerate() {
            for pair @ [earlier, _] in groups.join(group_key(student), index) {
                if names::are_reordered(&students[earlier].identity.name, &student.identity.name) {
                    pairs.push(Pair::new(DoubtKind::SameName, pair));
                }
            }
        }
        NameOrder { students, has_work, groups, pairs }
    }

    /// Whether only the order of a name divides this pair. The teacher sees just a few of the pairs that one question
    /// covers, so a pair that may be two namesakes, or a copy, keeps a question of its own.
    ///
    /// `partners` has, for each student, the number of others with whom they share a row or a hand-in.
    pub(super) fn explains(&self, Pair { kind, students: pair, .. }: &Pair, partners: &[usize]) -> bool {
        let [one, other] = pair.map(|student| &self.students[student]);
        if !names::are_reordered(&one.identity.name, &other.identity.name) {
            return false;
        }
        let has_empty_row = pair.iter().any(|student| !self.has_work[*student]);
        let are_alone = self.groups.size(&group_key(one)) <= 2;
        match kind {
            DoubtKind::OtherRow => {
                let (row, hand_in) = (one, other);
                pair.iter().all(|student| partners[*student] == 1)
                    && row.identity.student_id().is_empty()
                    && !hand_in.has_row
                    && (has_empty_row || row.is_identified())
            }
            DoubtKind::SameId => {
                let id = id_key(one.identity.student_id());
                !id.is_empty() && (!may_be_seat_number(&id) || (has_empty_row && are_alone))
            }
            DoubtKind::SameName => {
                let lacks_id = [one, other].iter().any(|it| it.identity.student_id().is_empty());
                lacks_id && has_empty_row && are_alone && pair.iter().all(|student| partners[*student] == 0)
            }
            _ => false,
        }
    }
}

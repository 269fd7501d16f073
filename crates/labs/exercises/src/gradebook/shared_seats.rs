//! Asks about the rows that are grouped as one student although their seats or their IDs differ, and applies the answer.

use super::doubts::{Doubt, DoubtKind};
use super::names::{id_key, key};
use super::namesakes::{Separator, partition};
use super::seat::{Seat, may_be_seat_number};
use super::students::Identity;

/// A row that has a seat, or a hand-in in such a row.
struct Entry {
    submission: usize,
    name: String,
    seat: Seat,
    /// The ID that it gives, if any.
    id: String,
}

impl Entry {
    /// The entry's ID if its group is several students. A row that gives none may be anybody's, so it is named by its line.
    fn separate_id(&self) -> String {
        let Seat { label, line, .. } = &self.seat;
        if self.id.is_empty() {
            format!("{label} (?{line})")
        } else {
            format!("{label} ({})", id_key(&self.id))
        }
    }
}

/// Whether one seat has two IDs, or an ID that may be a seat number has two seats.
fn disagree(entries: &[Entry]) -> bool {
    let mut with_id = entries.iter().filter(|entry| !entry.id.is_empty());
    let Some(first) = with_id.next() else { return false };
    with_id.any(|entry| {
        let has_other_seat = entry.seat.label != first.seat.label && !entry.seat.is_same_as(&first.seat);
        id_key(&entry.id) != id_key(&first.id) || (has_other_seat && may_be_seat_number(&entry.id))
    })
}

impl Separator<'_> {
    fn entry(&self, submission: usize) -> Option<Entry> {
        let identity = self.submissions[submission].identity.as_ref().filter(|it| !it.id.is_empty())?;
        let (name, id) = (identity.name.clone(), identity.given_id().to_owned());
        Some(Entry { submission, name, seat: identity.seat.clone()?, id })
    }

    /// Asks about a student's rows and hand-ins, if their seats and their IDs disagree.
    pub(super) fn shared_seats(&mut self, members: &[usize]) {
        let entries: Vec<Entry> = members.iter().filter_map(|member| self.entry(*member)).collect();
        if !disagree(&entries) {
            return;
        }
        let indexes: Vec<usize> = (0..entries.len()).collect();
        let parts = partition(&indexes, |index| entries[index].separate_id());
        let (mut rows, mut firsts) = (Vec::new(), Vec::new());
        let mut doubt_key = format!("seats\t{}", key(&entries[0].name));
        for (id, part) in &parts {
            let Entry { submission, name, seat, .. } = &entries[part[0]];
            rows.push((format!("{id} {name}"), seat.line));
            firsts.push(*submission);
            doubt_key.extend(["\t", id]);
        }
        if self.ask(Doubt::new(DoubtKind::SeatOrIdDiffers, rows, doubt_key), members) != Some(false) {
            return;
        }
        for entry in &entries {
            let Identity { id, place, hand_in_id, .. } = self.identity(entry.submission);
            (*id, *place, *hand_in_id) = (entry.separate_id(), entry.separate_id(), entry.id.clone());
        }
        self.result.compared.extend(<[usize; 2]>::try_from(firsts).ok());
    }
}

//! A spreadsheet row's room and seat, compared however the student spelled them.

use super::names::{self, id_key};

/// The most digits that a seat number has.
const MAX_SEAT_DIGITS: usize = 2;

/// Where a row says that its student sits. Its room or its number may be missing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Seat {
    /// The room and the number as they were typed, as in `M.5/1 #7`.
    pub(super) label: String,
    /// The line on which the row starts.
    pub(super) line: u32,
    /// The letters before the room's first digit, in lowercase: the `m` of `M.5/1`.
    room_prefix: String,
    /// The room's numbers and any letters after the last: `5/1` for `M.5/1` or `ม.5 ห้อง 1`, and `5a` for `5A`.
    pub(super) room: String,
    /// The seat number, in ASCII digits and without leading zeros.
    pub(super) number: String,
}

impl Seat {
    pub(super) fn new(room: &str, seat: &str, label: String, line: u32) -> Self {
        let before_digits = room.split(char::is_numeric).next().unwrap_or_default();
        let after_digits = room.rsplit(char::is_numeric).next().unwrap_or_default();
        Seat {
            label,
            line,
            room_prefix: letters(before_digits),
            room: numbers(room).join("/") + &letters(after_digits),
            number: numbers(seat).into_iter().next().unwrap_or_default(),
        }
    }

    /// Whether the rooms differ at most in spelling. `M.5` and `ม.5` may be one room, but `ป.5` and `ม.5` are two.
    pub(super) fn has_room_of(&self, other: &Seat) -> bool {
        if self.room != other.room {
            return false;
        }
        let (own, others) = (&self.room_prefix, &other.room_prefix);
        own.contains(names::is_thai) != others.contains(names::is_thai)
            || own.starts_with(others)
            || others.starts_with(own)
    }

    /// Whether both rows have this seat number, in rooms that differ at most in spelling.
    pub(super) fn is_same_as(&self, other: &Seat) -> bool {
        !self.number.is_empty() && self.number == other.number && self.has_room_of(other)
    }

    /// Whether both rows give a room and a number, and differ in both. One slip of a student's does not explain that.
    pub(super) fn differs_wholly_from(&self, other: &Seat) -> bool {
        let is_complete = |seat: &Seat| !seat.room.is_empty() && !seat.number.is_empty();
        is_complete(self) && is_complete(other) && self.number != other.number && !self.has_room_of(other)
    }
}

/// Whether an ID is short enough to be a seat number, which some students type as their ID.
pub(super) fn may_be_seat_number(id: &str) -> bool {
    let id = id_key(id);
    (1..=MAX_SEAT_DIGITS).contains(&id.len()) && id.bytes().all(|it| it.is_ascii_digit())
}

fn letters(text: &str) -> String {
    names::key(text).replace(|it: char| !it.is_alphabetic(), "")
}

fn numbers(text: &str) -> Vec<String> {
    text.split(|it: char| !it.is_numeric()).filter(|digits| !digits.is_empty()).map(id_key).collect()
}

//! Generates a school's form with rooms and seats, whose students make mistakes, and records who sent each row.

use super::generator::Random;
use exercises::hand_in;
use std::collections::BTreeSet;
use std::fmt::Write as _;

const GIVEN_NAMES: [[&str; 6]; 2] =
    [["Malee", "Anan", "Krit", "Ploy", "Niran", "Suda"], ["มาลี", "อนันต์", "กฤต", "พลอย", "นิรันดร์", "สุดา"]];
const SURNAMES: [[&str; 4]; 2] =
    [["Jaidee", "Suksai", "Boonma", "Thongdee"], ["ใจดี", "สุขใส", "บุญมา", "ทองดี"]];
const ROOM_PREFIXES: [&str; 5] = ["M.5/", "5/", "ม.5/", "m5-", "ม.5 ห้อง "];
const HEADINGS: [&str; 2] = ["Name,Room,Seat,Work", "ชื่อ-สกุล,ห้อง,เลขที่,งาน"];
const ROOMS: usize = 3;
const SEATS: usize = 5;

/// The line of the form's first row, which follows the heading.
pub(super) const FIRST_LINE: usize = 2;

pub(super) struct Form {
    pub(super) text: String,
    /// The number of the student who sent each row.
    pub(super) senders: Vec<usize>,
}

struct Student {
    given_name: &'static str,
    surname: &'static str,
    room: usize,
    seat: usize,
    /// Whether a classmate has the same name, room and seat. Only their IDs tell them apart, so both always give theirs.
    has_double: bool,
}

/// What one row says.
struct Entry {
    name: String,
    room: usize,
    seat: String,
    signed_name: String,
    id: String,
}

fn students(random: &mut Random, language: usize) -> Vec<Student> {
    let mut students = Vec::new();
    for room in 1..=ROOMS {
        for seat in 1..=SEATS {
            let (given_name, surname) =
                (random.pick(&GIVEN_NAMES[language]), random.pick(&SURNAMES[language]));
            let has_double = random.below(20) == 0;
            for _ in 0..=usize::from(has_double) {
                students.push(Student { given_name, surname, room, seat, has_double });
            }
        }
    }
    students
}

fn entry(random: &mut Random, number: usize, student: &Student, is_surname_first: bool) -> Entry {
    let signed_name = format!("{} {}", student.given_name, student.surname);
    let follows_heading = random.below(8) > 0;
    let name = if is_surname_first == follows_heading {
        format!("{} {}", student.surname, student.given_name)
    } else {
        signed_name.clone()
    };
    let id = match random.below(4) {
        0 if !student.has_double => String::new(),
        1 if !student.has_double => student.seat.to_string(),
        _ => (6500 + number).to_string(),
    };
    let seat = format!("{}{}", random.pick(&["", "", "0"]), student.seat);
    Entry { name, room: student.room, seat, signed_name, id }
}

/// Makes at most one mistake. A wrong seat or room is one that nobody has.
fn mistype(random: &mut Random, number: usize, entry: &mut Entry) {
    match random.below(10) {
        0 => entry.seat = (50 + number).to_string(),
        1 => entry.room = 50 + number,
        2 => entry.id = (7500 + number).to_string(),
        3 => entry.name = format!("Nick{number}"),
        4 => entry.signed_name = format!("Nick{number}"),
        5 => entry.seat.clear(),
        _ => {}
    }
}

/// Every student sends a row, and some send more, with mistakes. `code` gives each row's code, from its index.
pub(super) fn form(seed: u64, code: impl Fn(usize) -> String) -> Form {
    let mut random = Random(seed);
    let language = random.below(2);
    let is_surname_first = random.below(2) == 0;
    let students = students(&mut random, language);
    let mut rows: Vec<(usize, Entry)> = Vec::new();
    let mut mistaken = BTreeSet::new();
    for turn in 0..students.len() + 10 {
        let is_first = turn < students.len();
        let number = if is_first { turn } else { random.below(students.len()) };
        let mut entry = entry(&mut random, number, &students[number], is_surname_first);
        // Two rows with a different mistake each may have nothing left in common.
        if !is_first && mistaken.insert(number) {
            mistype(&mut random, number, &mut entry);
        }
        rows.insert(random.below(rows.len() + 1), (number, entry));
    }
    let mut text = format!("{}\n", HEADINGS[language]);
    for (index, (_, Entry { name, room, seat, signed_name, id })) in rows.iter().enumerate() {
        let work = if id.is_empty() && random.below(2) == 0 {
            code(index)
        } else {
            hand_in::write(signed_name, id, &code(index), index.try_into().unwrap()).unwrap().join(" ")
        };
        writeln!(text, "{name},{}{room},{seat},{work}", random.pick(&ROOM_PREFIXES)).unwrap();
    }
    Form { text, senders: rows.into_iter().map(|(number, _)| number).collect() }
}

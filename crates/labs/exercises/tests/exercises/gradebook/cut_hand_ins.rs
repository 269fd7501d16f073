//! A hand-in that was cut at any length never leaves its student with a low total and no flag.

use super::{FIRST, SECOND, course, summary};
use exercises::gradebook::{Options, Table};
use exercises::hand_in;

const MARK: &str = "dlqh1.";

fn lines(name: &str, id: &str, codes: &str, seed: u32) -> String {
    hand_in::write(name, id, codes, seed).unwrap().join("\n")
}

fn flagged(table: &Table) -> Vec<&str> {
    table.students.iter().filter(|it| it.is_in_doubt).map(|it| &*it.name).collect()
}

/// The input, in which Malee's hand-in is `<CUT>` and her earlier one `<OLD>`, and the class list.
const INPUTS: [(&str, &str); 11] = [
    ("Time,Student ID,Name,Hand-in\n1/4 9:00,6501,Malee,\"<CUT>\"\n1/4 9:01,6502,Anan,<ANAN>", ""),
    ("Student ID,Name,Hand-in\n6502,Anan,<ANAN>\n6501,Malee,<OLD>\n6501,Malee,\"<CUT>\"", ""),
    ("Name,Hand-in\nAnan,<ANAN>\nMalee,\"<CUT>\"", ""),
    ("Email,Hand-in\nanan@example.com,<ANAN>\nmalee@example.com,\"<CUT>\"", ""),
    ("6502\tAnan\t<ANAN>\n6501\tMalee\t\"<CUT>\"", ""),
    ("10:31\tAnan\t<ANAN>\n10:32\tMalee\t<CUT>\n10:33\tKrit\tthanks", ""),
    ("10:31\tAnan\t<ANAN>\n10:32\tMalee\t<CUT>", "6501 Malee\n6502 Anan"),
    ("10:31\tAnan\t<ANAN>\n10:32\t🌸\t<CUT>", "6501 Malee\n6502 Anan"),
    ("10:30\t🌸\t<OLD>\n10:31\tAnan\t<ANAN>\n10:32\t🌸\t<CUT>", ""),
    ("Malee — 10:30\n<FIRST>\nAnan — 10:31\n<ANAN>\nMalee — 10:32\n<CUT>", ""),
    ("<ANAN>\n\n<CUT>", "6501 Malee\n6502 Anan"),
];

#[test]
fn a_cut_at_every_length_is_graded_in_full_or_flagged_or_listed_without_a_row() {
    let course = course();
    let (old, anan) = (lines("Malee", "6501", FIRST, 1), lines("Anan", "6502", SECOND, 2));
    // One line, and then several.
    for (codes, inputs) in
        [(format!("{FIRST} {SECOND}"), &INPUTS[..]), (course.codes().join(" "), &INPUTS[..1])]
    {
        let whole = lines("Malee", "6501", &codes, 3);
        for (input, class_list) in inputs {
            let options = Options { class_list: (*class_list).to_owned(), ..Options::default() };
            let with = |cut: &str| {
                let text = input.replace("<OLD>", &old).replace("<ANAN>", &anan).replace("<FIRST>", FIRST);
                course.replay(text.replace("<CUT>", cut).as_bytes(), &options).grade(&course.catalog(false))
            };
            let full = with(&whole).students.iter().map(|it| it.total).max().unwrap();
            for length in MARK.len()..whole.len() {
                let table = with(&whole[..length]);
                let context = format!("{input:?} at {length}: {}", summary(&table));
                let (others, own): (Vec<_>, Vec<_>) = table.students.iter().partition(|it| it.name == "Anan");
                assert!(own.iter().all(|it| it.total == full || it.is_in_doubt), "{context}");
                let is_complete = own.iter().any(|it| it.total == full);
                assert!(is_complete || !table.broken_hand_ins.is_empty(), "{context}");
                assert_eq!(others.iter().map(|it| (&*it.id, it.total)).collect::<Vec<_>>(), [("6502", 1)]);
                assert!(!others[0].is_in_doubt, "{context}");
            }
        }
    }
}

#[test]
fn in_a_spreadsheet_only_the_same_students_hand_in_makes_a_preview() {
    let malee = lines("Malee", "6501", FIRST, 1);
    for length in [MARK.len(), 8, 60] {
        let cut = &malee[..length];
        let other = course().grade(&format!("ID,Name,Code\n6502,Anan,{cut}\n6501,Malee,{malee}"));
        assert_eq!((flagged(&other), other.broken_hand_ins.len()), (vec!["Anan"], 1));
        let own = course().grade(&format!("ID,Name,Code\n6501,Malee,{cut}\n6501,Malee,{malee}"));
        assert_eq!((flagged(&own), own.broken_hand_ins.len()), (vec![], 0));
    }
    let nameless = course().grade("ID,Name,Code\n6502,Anan,dlqh1.ZW");
    assert_eq!(nameless.broken_hand_ins[0].name, "Anan");
}

#[test]
fn a_forwarded_cut_flags_only_the_student_that_it_names() {
    let (old, anan) = (lines("Malee", "6501", FIRST, 1), lines("Anan", "6502", SECOND, 2));
    let cut = &lines("Malee", "6501", SECOND, 3)[..60];
    let table = course().grade(&format!("10:30\tKrit\t{old}\n10:31\tKrit\t{anan}\n10:32\tKrit\t{cut}"));
    assert_eq!(flagged(&table), ["Malee"]);
}

#[test]
fn a_hand_in_without_its_last_character_leaves_the_next_row_its_id() {
    let mut hand_ins = (0..).map(|seed| lines("Malee", "6501", FIRST, seed));
    let malee = hand_ins.find(|it| it.ends_with('6')).unwrap();
    let text = format!("ID,Name,Code\n6501,Malee,{}\n6502,Anan,{SECOND}", &malee[..malee.len() - 1]);
    assert_eq!(summary(&course().grade(&text)), "6501|Malee=1, 6502|Anan=1");
}

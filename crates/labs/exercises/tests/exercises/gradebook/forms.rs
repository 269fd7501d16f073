//! Forms as students fill them in: titles, nicknames, missing and mistyped IDs, and late rows.

use super::generator::Random;
use super::{FIRST, SECOND, course, summary};
use exercises::gradebook::{Mark, Options, Table};
use exercises::hand_in;
use std::collections::BTreeSet;
use std::fmt::Write as _;

const NAMES: [&str; 10] = [
    "สมชาย ใจดี",
    "มาลี ศรีสุข",
    "ปกรณ์ แสงทอง",
    "นันทิดา บุญมา",
    "ณัฐนันท์ คำดี",
    "Anan Lee",
    "Ananda",
    "Anan",
    "Krit Lee",
    "José García",
];

pub(super) fn answered(text: &str, answers: &[(String, bool)]) -> Table {
    let course = course();
    let options = Options { answers: answers.to_vec(), ..Options::default() };
    course.replay(text.as_bytes(), &options).grade(&course.catalog(false))
}

fn id(student: usize) -> String {
    format!("0650100{student}")
}

/// The form, and the exercises that each student handed in.
fn form(seed: u64, has_typos: bool) -> (String, Vec<BTreeSet<String>>) {
    let (mut random, codes) = (Random(seed), course().codes());
    let has_email = seed.is_multiple_of(2);
    let mut text = format!("{}Student ID,Name,Work\n", if has_email { "Email," } else { "" });
    let mut truth = vec![BTreeSet::new(); NAMES.len()];
    for turn in 0..2 * NAMES.len() {
        let student = if turn < NAMES.len() { turn } else { random.below(NAMES.len()) };
        let (name, code) = (NAMES[student], &codes[random.below(codes.len())]);
        truth[student].insert(code.split('.').nth(1).unwrap().to_owned());
        // A spreadsheet can drop the leading zero.
        let (mut in_row, mut in_hand_in) = (id(student)[random.below(2)..].to_owned(), id(student));
        let typo =
            if random.below(2) == 0 { id((student + 1) % NAMES.len()) } else { format!("{}9", id(student)) };
        match random.below(12) {
            0..=2 => in_hand_in.clear(),
            3 if has_typos => in_row = typo,
            4 if has_typos => in_hand_in = typo,
            _ => {}
        }
        let signed = random.pick(&[name, "แนน", name.split(' ').next().unwrap()]);
        let work = hand_in::write(signed, &in_hand_in, code, turn.try_into().unwrap()).unwrap().join(" ");
        let email = if has_email { format!("s{student}@example.test,") } else { String::new() };
        let title = random.pick(&["", "นาย", "นางสาว ", "Mr. ", "น.ส."]);
        writeln!(text, "{email}{in_row},{title}{name}{},{work}", random.pick(&["", "", " (แนน)"])).unwrap();
    }
    (text, truth)
}

#[test]
fn misattributed_codes_are_always_flagged_and_correct_ids_never_are() {
    let mut flagged = 0;
    for (seed, has_typos) in (0..30).flat_map(|seed| [(seed, false), (seed, true)]) {
        let (text, truth) = form(seed, has_typos);
        let table = answered(&text, &[]);
        for (student, expected) in truth.iter().enumerate() {
            let own = table.students.iter().find(|it| it.id.trim_start_matches('0') == &id(student)[1..]);
            let Some(own) = own else { panic!("{text}") };
            let columns = table.groups.iter().flat_map(|group| &group.columns);
            let solved = columns.filter(|column| own.marks[column.index] == Mark::Solved);
            let solved: BTreeSet<_> = solved.map(|column| column.exercise.clone()).collect();
            assert!(own.is_in_doubt || solved == *expected, "seed {seed}, student {student}\n{text}");
        }
        assert!(has_typos || (table.doubts.is_empty() && table.students.len() == NAMES.len()), "{text}");
        flagged += table.doubts.len();
    }
    assert!(flagged > 30);
}

#[test]
fn a_shared_id_is_flagged_unless_one_name_contains_the_other_as_whole_words() {
    let is_flagged = |(one, other): (&str, &str)| {
        answered(&format!("ID,Name,Code\n01,{one},{FIRST}\n01,{other},{SECOND}"), &[]).students[0].is_in_doubt
    };
    let different =
        [("Anan", "Ananda"), ("Nan", "Anan Lee"), ("Anan Lee", "Anan Leelawat"), ("สม", "สมชาย ใจดี")];
    assert_eq!(different.map(is_flagged), [true; 4]);
    let same = [("Anan", "Mr. Anan Lee"), ("Lee", "ANAN LEE"), ("สมชายใจดี", "นายสมชาย ใจดี"), ("", "Anan")];
    assert_eq!(same.map(is_flagged), [false; 4]);
}

#[test]
fn an_ordinary_form_has_one_row_for_each_id() {
    let minimal = answered(include_str!("../../../../../../tests/grades/minimal.csv"), &[]);
    assert_eq!((&*summary(&minimal), minimal.doubts.len()), ("6501001|นายสมชาย ใจดี=2", 0));
    let form = answered(include_str!("../../../../../../tests/grades/forms.csv"), &[]);
    let totals: Vec<_> = form.students.iter().map(|it| (&*it.id, it.total > 0, it.is_in_doubt)).collect();
    let ids = ["6501001", "6501002", "6501003", "6501004", "6501005"];
    assert_eq!(totals, ids.map(|id| (id, true, false)));
}

#[test]
fn nickname_doubts_are_answered_separately_and_answers_survive_new_lines() {
    let chat = include_str!("../../../../../../tests/grades/line.txt");
    let doubts = answered(chat, &[]).doubts;
    let key = |lines: [u32; 2]| {
        doubts.iter().find(|doubt| doubt.rows.iter().map(|row| row.1).eq(lines)).unwrap().key.clone()
    };
    let answers = [(key([10, 13]), true), (key([10, 11]), false)];
    let late = hand_in::write("Krit", "6501009", FIRST, 1).unwrap().join("");
    for text in [chat.to_owned(), format!("{late}\n{chat}")] {
        let table = answered(&text, &answers);
        let nicknamed: Vec<_> =
            table.students.iter().filter(|it| it.name == "แนน").map(|it| it.total).collect();
        assert_eq!(nicknamed, [2, 1]);
        assert!(table.students.iter().all(|it| !it.is_in_doubt));
    }
}

#[test]
fn answers_cannot_merge_two_ids_through_a_shared_name() {
    let nameless = hand_in::write("Ploy", "", SECOND, 1).unwrap().join("");
    let text = format!("ID,Name,Code\n01,Ploy,{FIRST}\n02,Ploy,{FIRST}\n,,{nameless}");
    let answers: Vec<_> = answered(&text, &[]).doubts.into_iter().map(|doubt| (doubt.key, true)).collect();
    assert_eq!((answers.len(), &*summary(&answered(&text, &answers))), (2, "01|Ploy=2, 02|Ploy=1"));
}

#[test]
fn the_teacher_can_split_one_id_and_return_a_mistyped_hand_in_to_its_row() {
    let text = format!("ID,Name,Code\n01,Malee,{FIRST}\n01,Anan,{SECOND}");
    let joined = answered(&text, &[]);
    assert_eq!((&*summary(&joined), joined.students[0].is_in_doubt), ("01|Malee=2", true));
    let split = answered(&text, &[(joined.doubts[0].key.clone(), false)]);
    assert_eq!((&*summary(&split), split.students[0].is_in_doubt), ("01|Malee=1, 01|Anan=1", false));

    let mistyped = hand_in::write("Anan", "01", SECOND, 1).unwrap().join("");
    let text = format!("ID,Name,Code\n01,Malee,{FIRST}\n02,Anan,{mistyped}");
    let flagged = answered(&text, &[]);
    assert_eq!(summary(&flagged), "01|Malee=2, 02|Anan=0");
    let returned = answered(&text, &[(flagged.doubts[0].key.clone(), true)]);
    assert_eq!(summary(&returned), "01|Malee=1, 02|Anan=1");
    assert!(returned.students.iter().all(|it| !it.is_in_doubt));
}

//! Hand-ins: scattered among arbitrary text, and in spreadsheets whose rows disagree with them.

use super::generator::{MEDIA, Random, class};
use super::{FIRST, SECOND, code, course, summary};
use exercises::gradebook::{DoubtKind, Mark, Options, Table};
use exercises::{Verdict, find_codes, hand_in, roster};
use std::collections::BTreeSet;

fn lines(name: &str, id: &str, codes: &str, seed: u32) -> String {
    hand_in::write(name, id, codes, seed).unwrap().join("\n")
}

/// A code that does not fit in one line.
fn long_code() -> String {
    code("payments", &["l~d"; 500].join("~"), "7")
}

fn wrapped(line: &str, random: &mut Random) -> String {
    let pieces = line.as_bytes().chunks(1 + random.below(120)).map(|it| str::from_utf8(it).unwrap());
    pieces.collect::<Vec<_>>().join(random.pick(&["\n", "\r\n", "\n> ", "\n\t", " ", "\u{200b}"]))
}

fn damaged(line: &str, random: &mut Random) -> String {
    let at = random.below(line.len() - 1);
    match random.below(4) {
        0 => format!("{}... by Malee", &line[..at]),
        1 => format!("…{}", &line[at + 1..]),
        2 => format!("{}{}{}", &line[..at], if &line[at..=at] == "x" { "y" } else { "x" }, &line[at + 1..]),
        _ => format!("{}!{}", &line[..=at], &line[at + 1..]),
    }
}

/// The ID, name and solved exercises of each student who solved any.
fn graded(table: &Table) -> Vec<(String, String, BTreeSet<String>)> {
    let columns = || table.groups.iter().flat_map(|group| &group.columns);
    let students = table.students.iter().filter(|it| it.total > 0).map(|student| {
        let solved = columns().filter(|column| student.marks[column.index] == Mark::Solved);
        (student.id.clone(), student.name.clone(), solved.map(|it| it.exercise.clone()).collect())
    });
    let mut students: Vec<_> = students.collect();
    students.sort();
    students
}

#[test]
fn every_intact_hand_in_counts_for_its_student_and_nobody_else() {
    let course = course();
    let codes = course.codes();
    let names = ["Ploy", "มาลี ใจดี", "Malee Jaidee", "ส่งงาน ครับ", "O'Neil, \"Bo\"", "10:32", "🌸", FIRST];
    for seed in 0..120 {
        let mut random = Random(seed);
        // Chats in every layout, whose own codes are made unrecognizable.
        let medium = MEDIA[4 + random.below(8)];
        let chat = class(seed, 10, medium, seed % 2 == 0, &codes).text.replace('.', ",").replace("dlq", "");
        let mut text: Vec<String> = chat.lines().map(str::to_owned).collect();
        let mut truth = Vec::new();
        for student in 0..15 {
            // Names repeat, and some students give no ID.
            let name = random.pick(&names);
            let id = if random.below(3) == 0 { String::new() } else { format!("65{student}") };
            let own: Vec<&str> = (0..=random.below(30)).map(|_| &*codes[random.below(codes.len())]).collect();
            let is_intact = random.below(5) > 0;
            for line in hand_in::write(name, &id, &own.join("\n"), student).unwrap() {
                for copy in 0..=random.below(4) {
                    let line =
                        if is_intact && copy == 0 { line.clone() } else { damaged(&line, &mut random) };
                    let line = if line.is_ascii() && random.below(3) == 0 {
                        wrapped(&line, &mut random)
                    } else {
                        line
                    };
                    for _ in 0..=random.below(2) {
                        let before = random.pick(&[
                            "",
                            "> ",
                            "Anan: ",
                            "ส่งงานค่ะ",
                            "@Ploy ",
                            "\"",
                            "10:40\tKrit\t",
                            "Ploy,",
                        ]);
                        let after = random.pick(&["", " by Anan", "ค่ะ", ".", "\"", " thanks"]);
                        text.insert(random.below(text.len() + 1), format!("{before}{line}{after}"));
                    }
                }
            }
            if is_intact {
                truth.push((
                    id,
                    name.to_owned(),
                    own.iter().map(|it| it.split('.').nth(1).unwrap().to_owned()).collect(),
                ));
            }
        }
        truth.sort();
        let table = course.grade(&text.join("\n"));
        assert_eq!(graded(&table), truth, "seed {seed}");
        assert!(table.students.iter().all(|it| it.guessed_lines.is_empty()), "seed {seed}");
    }
}

#[test]
fn lines_stay_short_and_hold_any_code() {
    let codes = [course().codes(), vec![long_code(), "dlqs1.ack-order.py.own".to_owned()]].concat();
    for (name, id) in [("A".to_owned(), String::new()), ("🌸".repeat(60), "🌸".repeat(24))] {
        let mut lines = hand_in::write(&name, &id, &codes.join("\n"), 1).unwrap();
        assert!(lines.iter().all(|line| line.len() < 1_000 && !line.contains("dlq1.")));
        lines.reverse();
        assert_eq!(find_codes(&lines.join(" ")), codes);
    }
    for (name, id) in [(" \u{200b}\n", ""), (&*"a".repeat(61), ""), ("a", &*"1".repeat(25))] {
        assert_eq!(hand_in::write(name, id, FIRST, 1), None);
    }
}

#[test]
fn a_missing_or_damaged_line_is_reported_and_a_preview_is_not() {
    let course = course();
    let malee = hand_in::write("Malee", "6501", &format!("{FIRST} {}", long_code()), 1).unwrap();
    let anan = lines("Anan", "", SECOND, 2);
    let text = format!("{}...\n{}\n{}\n{}", &malee[0][..40], malee[0], malee[2], &anan[..anan.len() - 1]);
    let table = course.grade(&text);
    let broken: Vec<_> =
        table.broken_hand_ins.iter().map(|it| (it.line, &*it.name, it.missing_lines)).collect();
    assert_eq!(broken, [(2, "Malee", malee.len() - 2), (4, "Anan", 0)]);
    assert_eq!(
        (&*summary(&table), table.students[0].is_in_doubt, table.problems.len()),
        ("6501|Malee=1", true, 0)
    );

    let find = |name: &str| course.0.iter().find(|(it, _)| it == name).map(|(_, level)| level);
    let rows: Vec<_> =
        roster(&text, &find).unwrap().into_iter().map(|row| (row.line, row.name, row.verdict)).collect();
    let expected = [
        (1, "", Verdict::Altered),
        (4, "", Verdict::Altered),
        (2, "6501 Malee", Verdict::Right),
        (2, "6501 Malee", Verdict::Altered),
    ];
    assert_eq!(rows, expected.map(|(line, name, verdict)| (line, name.to_owned(), verdict)));
}

#[test]
fn rows_that_may_be_one_student_are_flagged_until_the_teacher_merges_them() {
    use DoubtKind::{OtherRow, SameId, SameName};
    let course = course();
    let (malee, ploy) = (lines("Malee", "01", FIRST, 1), lines("Ploy", "", FIRST, 2));
    let again = lines("Ploy", "", SECOND, 3);
    for (text, apart, kinds, together) in [
        (
            format!("ID,Name,Code\n01,มาลี,{malee}\n02,Ploy,{ploy}"),
            "01|มาลี=1, 02|Ploy=1",
            &[][..],
            "01|มาลี=1, 02|Ploy=1",
        ),
        (format!("Email,Code\nm@x.th,{malee}"), "01|Malee=1", &[], "01|Malee=1"),
        (format!("ID,Name,Code\n02,Anan,{malee}"), "02|Anan=0, 01|Malee=1", &[OtherRow], "02|Anan=1"),
        (
            format!("ID,Name,Code\n01,Malee,{malee}\n02,Anan,{malee}"),
            "01|Malee=1, 02|Anan=0",
            &[OtherRow],
            "02|Anan=1",
        ),
        (format!("ID,Name,Code\n02,Anan,{ploy}"), "02|Anan=1", &[], "02|Anan=1"),
        (
            format!("ID,Name,Code\n02,Anan,{ploy}\n03,Ploy,{ploy}"),
            "02|Anan=1, 03|Ploy=1",
            &[OtherRow],
            "03|Ploy=1",
        ),
        (
            format!("{malee}\n{}", lines("Malee", "07", SECOND, 7)),
            "01|Malee=1, 07|Malee=1",
            &[SameName],
            "01|Malee=2",
        ),
        (format!("Name,Code\nPloy,{ploy}\nPloy,{again}"), "Ploy=1, Ploy=1", &[SameName], "Ploy=2"),
        (format!("Name,Room,Code\nPloy,A,{ploy}\nPloy,A,{again}"), "Ploy=1, Ploy=1", &[SameName], "Ploy=2"),
        (format!("Name,Room,Code\nPloy,A,{ploy}\nPloy,A,{ploy}"), "Ploy=1", &[], "Ploy=1"),
        (format!("{ploy}\n{ploy}\n{}", lines("Ploy", "", FIRST, 4)), "Ploy=1, Ploy=1", &[SameName], "Ploy=1"),
        (format!("{malee}\n{}", lines("Anan", "01", SECOND, 5)), "01|Malee=2", &[SameId], "01|Malee=2"),
        (format!("{malee}\n{}", lines("malee", "01", SECOND, 6)), "01|Malee=2", &[], "01|Malee=2"),
    ] {
        let table = course.grade(&text);
        assert_eq!(
            (&*summary(&table), &*table.doubts.iter().map(|it| it.kind).collect::<Vec<_>>()),
            (apart, kinds)
        );
        assert!(table.students.iter().all(|it| it.is_in_doubt != kinds.is_empty()), "{apart}");
        let answers = table.doubts.iter().take(1).map(|doubt| (doubt.key.clone(), true)).collect();
        let options = Options { answers, ..Options::default() };
        let merged = course.replay(text.as_bytes(), &options).grade(&course.catalog(false));
        assert_eq!((&*summary(&merged), &merged.doubts), (together, &table.doubts));
        assert!(merged.students.iter().all(|it| !it.is_in_doubt), "{together}");
    }
    let renamed = course.grade(&format!("ID,Name,Code\n01,มาลี,{malee}"));
    assert_eq!(renamed.students[0].other_names, ["Malee"]);
}

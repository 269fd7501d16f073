//! Senders and rows with similar names: the gradebook asks before it gives two of them one total.

use super::forms::answered;
use super::nicknames::{CHATS, Message, class, sender_of};
use super::{FIRST, code, summary, with_codes};
use exercises::gradebook::{Catalog, Gradebook, Mark, Options, StudentRow, Table};
use exercises::{Verdict, hand_in};
use std::collections::BTreeSet;

/// One line for each of [`classes`]: for each message, the total of the row that had it at commit 1117e001, or 0.
const EARLIER_TOTALS: &str = include_str!("../../../../../../tests/grades/nickname-totals.txt");

pub(super) fn exercise(message: usize) -> String {
    format!("m{message}")
}

/// Each message solves an exercise of its own, so a row's marks show whose messages it has.
fn classes() -> impl Iterator<Item = (String, Vec<Message>)> {
    let layouts = CHATS.map(|chat| ("", chat)).into_iter().chain([("Name,Codes\n", "{name},{remark}{code}")]);
    layouts.flat_map(|(heading, layout)| {
        (0..20).map(move |seed| class(seed, heading, layout, |index, _| code(&exercise(index), "c", "")))
    })
}

/// Grades a text of this many messages, each of which solves its own [`exercise`].
pub(super) fn grade(text: &str, messages: usize, answers: &[(String, bool)]) -> Table {
    let options = Options { answers: answers.to_vec(), ..Options::default() };
    let mut book = Gradebook::read(text.as_bytes(), &options).unwrap();
    let exercises: Vec<String> = (0..messages).map(exercise).collect();
    for exercise in &exercises {
        book.record(&code(exercise, "c", ""), Verdict::Right, None);
    }
    let mut catalog = Catalog::default();
    catalog.add_set("messages", &exercises.iter().map(String::as_str).collect::<Vec<_>>(), true);
    book.grade(&catalog)
}

fn row_with(table: &Table, message: usize) -> Option<&StudentRow> {
    table.students.iter().find(|row| row.marks[message] == Mark::Solved)
}

fn senders<'a>(row: &StudentRow, messages: &'a [Message]) -> BTreeSet<&'a str> {
    messages.iter().zip(&row.marks).filter(|(_, it)| **it == Mark::Solved).map(|(it, _)| &*it.name).collect()
}

#[test]
fn no_code_is_dropped_or_given_to_another_name_without_a_question() {
    let mut questions = 0;
    for (text, messages) in classes() {
        let mut answers: Vec<(String, bool)> = Vec::new();
        loop {
            let table = grade(&text, messages.len(), &answers);
            for (index, message) in messages.iter().enumerate() {
                let is_listed = table.unattributed.iter().any(|it| message.lines.contains(&it.line));
                assert_ne!(row_with(&table, index).is_some(), is_listed, "message {index}\n{text}");
            }
            let open: Vec<_> =
                table.doubts.iter().filter(|it| answers.iter().all(|(key, _)| *key != it.key)).collect();
            let asked: Vec<BTreeSet<&str>> = (open.iter())
                .map(|doubt| doubt.rows.iter().map(|(_, line)| sender_of(&messages, *line)).collect())
                .collect();
            for row in &table.students {
                let senders = senders(row, &messages);
                let is_asked =
                    row.is_in_doubt && senders.iter().all(|name| asked.iter().any(|it| it.contains(name)));
                assert!(senders.len() < 2 || is_asked, "{senders:?} share a row\n{text}");
            }
            if open.is_empty() {
                assert!(table.students.iter().all(|it| !it.is_in_doubt), "{text}");
                break;
            }
            // The teacher knows the class.
            answers
                .extend(open.iter().zip(asked).map(|(doubt, names)| (doubt.key.clone(), names.len() == 1)));
        }
        questions += answers.len();
    }
    assert!(questions > 200, "{questions}");
}

#[test]
fn no_earlier_total_changes_without_a_question() {
    assert_eq!(EARLIER_TOTALS.lines().count(), classes().count());
    for ((text, messages), earlier) in classes().zip(EARLIER_TOTALS.lines()) {
        let table = grade(&text, messages.len(), &[]);
        for (index, earlier) in earlier.split(' ').enumerate() {
            let (total, is_asked) = row_with(&table, index).map_or_default(|it| (it.total, it.is_in_doubt));
            assert!(total.to_string() == earlier || is_asked, "message {index}: {total}\n{text}");
        }
    }
}

/// The summary, and how many rows are marked "?", after these answers to the questions in their order.
fn after(text: &str, answers: &[bool]) -> (String, usize) {
    let text = with_codes(text);
    let mut given = Vec::new();
    for (index, answer) in answers.iter().enumerate() {
        given.push((answered(&text, &given).doubts[index].key.clone(), *answer));
    }
    let table = answered(&text, &given);
    (summary(&table), table.students.iter().filter(|it| it.is_in_doubt).count())
}

pub(super) fn assert_steps(text: &str, steps: &[(&[bool], &str, usize)]) {
    for (answers, expected, marked) in steps {
        assert_eq!(after(text, answers), ((*expected).to_owned(), *marked), "{answers:?}\n{text}");
    }
}

#[test]
fn an_emoji_alone_is_no_name() {
    let chat = "10:32 🌸 Malee 🌸 <A>\n10:32 🌸 Ploy <B>";
    let apart = "🌸 Malee 🌸=1, 🌸 Ploy=1";
    assert_steps(chat, &[(&[], apart, 2), (&[false], apart, 0), (&[true], "🌸=2", 0)]);
    assert_steps("10:32 🌸 Malee ส่งงานค่ะ <A>", &[(&[], "🌸 Malee=1", 0)]);
    assert_steps("10:32 🌸 ส่งงานค่ะ <A>\n10:33 🌸 <B>", &[(&[], "🌸=2", 1)]);
}

#[test]
fn lines_that_differ_after_a_shared_first_word_keep_their_total_until_the_teacher_answers() {
    let chat = "10:33 Nong มาลี <A>\n10:33 Nong แซม <B>";
    assert_steps(
        chat,
        &[(&[], "Nong=2", 1), (&[true], "Nong=2", 0), (&[false], "Nong มาลี=1, Nong แซม=1", 0)],
    );
    let longer = format!("{chat}\n10:34 Nong มาลี อีกข้อค่ะ <B>");
    let apart = "Nong มาลี=2, Nong แซม=1";
    assert_steps(&longer, &[(&[false], apart, 1), (&[false, true], apart, 0)]);
    let remarks = "10:33 Nong sorry <A>\n10:33 Nong แซม <B>\n10:34 Nong <B>";
    assert_steps(remarks, &[(&[false, true], "Nong=2, Nong แซม=1", 0)]);
    assert_steps("10:33 Nong มาลี <A>\n10:34 Nong มาลี <B>", &[(&[], "Nong=2", 0)]);
    assert_steps("10:33\tPloy\t<A>\n10:34\tPLOY\t<B>", &[(&[false], "Ploy=1, PLOY=1", 0)]);
}

#[test]
fn a_line_whose_sender_is_written_almost_like_the_name_in_a_hand_in_is_asked_about() {
    let hand_in = hand_in::write("แซม", "6501", FIRST, 1).unwrap().join("");
    let chat = |sender: &str| format!("10:32 แซม {hand_in}\n10:33 {sender} <B>");
    assert_steps(&chat("แซม Jaidee"), &[(&[], "6501|แซม=2", 1), (&[false], "แซม Jaidee=1, 6501|แซม=1", 0)]);
    assert_steps(&chat("แซม"), &[(&[], "6501|แซม=2", 0)]);
}

#[test]
fn an_answer_does_not_cover_a_sender_or_a_row_that_is_added_later() {
    for (text, added) in [
        ("10:33 Nong <A>\n10:34 Nong sorry <B>", "10:35 Nong แซม <A>"),
        ("Name,Codes\nMalee,<A>\nMalee,<B>", "Malee,<A>"),
    ] {
        let answers = [(answered(&with_codes(text), &[]).doubts[0].key.clone(), true)];
        let is_marked = |text: String| answered(&with_codes(&text), &answers).students[0].is_in_doubt;
        assert!(is_marked(format!("{text}\n{added}")));
        assert!(!is_marked(format!("{text}\n{}", added.replace("Nong", "Tom").replace("Malee", "Tom"))));
    }
}

#[test]
fn rows_that_share_only_a_name_keep_their_total_until_the_teacher_answers() {
    let sheet = "Name,Codes\nMalee,<A>\nMalee,<B>";
    assert_steps(sheet, &[(&[], "Malee=2", 1), (&[true], "Malee=2", 0), (&[false], "Malee=1, Malee=1", 0)]);
    assert_steps(&format!("{sheet}\nMalee,<B>"), &[(&[false, true, false], "Malee=2, Malee=1", 0)]);
    let one_id = "ID,Name,Codes\n01,Malee,<A>\n,Malee,<B>";
    assert_steps(one_id, &[(&[], "01|Malee=2", 1), (&[false], "01|Malee=1, Malee=1", 0)]);
    let hand_in = hand_in::write("Malee", "", FIRST, 1).unwrap().join("");
    let mixed = format!("Name,Codes\nMalee,{hand_in}\nMalee,<B>");
    assert_steps(&mixed, &[(&[], "Malee=2", 1), (&[false], "Malee=1, Malee=1", 0)]);
    assert_steps("ID,Name,Codes\n01,Malee,<A>\n01,Malee,<B>", &[(&[], "01|Malee=2", 0)]);
}

#[test]
fn rows_whose_name_starts_with_a_shared_room_number_are_asked_about() {
    let sheet = "Name,Codes\nM301 Ploy,<A>\nM301 PLOY 🌸,<B>";
    let one = "M301|Ploy=2";
    assert_steps(sheet, &[(&[], one, 1), (&[true], one, 0), (&[false], "M301 Ploy=1, M301 PLOY 🌸=1", 0)]);
    assert_steps("Name,Codes\nM301 Ploy,<A>\nM301 Ploy,<B>", &[(&[], one, 0)]);
    assert_steps("ID,Name,Codes\nM301,Ploy,<A>\nM301,PLOY,<B>", &[(&[], one, 0)]);
}

#[test]
fn a_list_line_under_a_message_is_asked_about_if_it_may_start_with_a_name() {
    let chat = "10:32 Malee <A>\nNong แซม <B>\n10:33 Anan <A>";
    assert_steps(chat, &[(&[], "Malee=2, Anan=1", 1), (&[false], "Malee=1, Nong แซม=1, Anan=1", 0)]);
    assert_steps(&chat.replace("Nong แซม", "อีกข้อค่ะ"), &[(&[], "Malee=2, Anan=1", 0)]);
}

/// A sheet whose rows have an ID, a name, and a hand-in with its own name and ID.
fn sheet(heading: &str, rows: &[[&str; 4]]) -> String {
    let row = |[id, name, signed, own_id]: &[&str; 4]| {
        format!("\n{id},{name},{}", hand_in::write(signed, own_id, FIRST, 1).unwrap().join(""))
    };
    rows.iter().map(row).fold(format!("{heading},Full name,Online text"), |text, row| text + &row)
}

#[test]
fn one_question_covers_every_id_that_the_sheet_writes_differently() {
    for (heading, ids, own_ids) in [
        ("Identifier", ["Participant 101", "Participant 102", "Participant 103"], ["6501", "6502", "6503"]),
        ("Student ID", ["6501.0", "6502.0", "6503.00"], ["6501", "6502", "06503"]),
        (
            "Student ID",
            ["653040123-4", "653040124-2", "6530401250"],
            ["6530401234", "6530401242", "653040125-0"],
        ),
    ] {
        let names = ["Malee", "Anan", "Malee"];
        let text = sheet(heading, &[0, 1, 2].map(|it| [ids[it], names[it], names[it], own_ids[it]]));
        let table = answered(&text, &[]);
        assert_eq!((table.doubts.len(), table.doubts[0].rows.len()), (1, 6), "{text}");
        let rows = |ids: [&str; 3], total| {
            [0, 1, 2].map(|it| format!("{}|{}={total}", ids[it], names[it])).join(", ")
        };
        let apart = format!("{}, {}", rows(ids, 0), rows(own_ids, 1));
        assert_steps(&text, &[(&[], &apart, 6), (&[true], &rows(ids, 1), 0)]);
        assert_eq!(after(&text, &[false]).0, apart);
    }
    let decimal_comma = "ID;Name;Codes\n6501,0;Malee;<A>\n6501;Malee;<B>";
    assert_steps(decimal_comma, &[(&[true], "6501,0|Malee=2", 0)]);
    let bare = "ID,Name,Codes\n6501.0,Malee,<A>\n6501,Malee,<B>\n1-23,Anan,<A>\n12-3,Krit,<A>";
    assert_steps(bare, &[(&[true], "6501.0|Malee=2, 1-23|Anan=1, 12-3|Krit=1", 0)]);
}

#[test]
fn the_question_about_ids_does_not_cover_a_hand_in_that_may_be_copied() {
    let text = sheet(
        "Identifier",
        &[
            ["Participant 1", "Anan", "Anan", "6501"],
            ["Participant 2", "Krit", "Ploy", "6502"],
            ["Participant 3", "Malee", "Malee", "6503"],
            ["Participant 4", "Malee", "Malee", "6503"],
        ],
    );
    let table = answered(&text, &[(answered(&text, &[]).doubts[0].key.clone(), true)]);
    let credited = table.students.iter().filter(|it| !it.is_in_doubt).map(|it| (&*it.name, it.total));
    assert_eq!((table.doubts.len(), credited.collect::<Vec<_>>()), (4, vec![("Anan", 1)]));
}

#[test]
fn an_answer_about_one_pair_of_rows_keeps_its_meaning() {
    let text =
        sheet("Student ID", &[["6501.0", "Malee", "Malee", "6501"], ["6502.0", "Anan", "Anan", "6502"]]);
    let malee = "6501\tmalee\t\t\n6501.0\tmalee\t\t".to_owned();
    assert_eq!(summary(&answered(&text, &[(malee, true)])), "6501.0|Malee=1, 6502.0|Anan=0, 6502|Anan=1");
}

//! Spreadsheets with rooms and seats: the gradebook asks wherever the seats and the hand-ins' IDs disagree.

use super::forms::answered;
use super::school::{FIRST_LINE, Form, form};
use super::similar_names::{assert_steps, exercise, grade};
use super::{FIRST, SECOND, code};
use exercises::gradebook::{Doubt, Mark, Table};
use exercises::hand_in;

/// A sheet of these rows: the cells, and the name and ID of the hand-in that follows them. The rows solve two exercises in turn.
pub(super) fn sheet(heading: &str, rows: &[[&str; 3]]) -> String {
    let mut lines = vec![format!("{heading},Work")];
    for (seed, [cells, name, id]) in (0_u32..).zip(rows) {
        let code = if seed.is_multiple_of(2) { FIRST } else { SECOND };
        lines.push(format!("{cells},{}", hand_in::write(name, id, code, seed).unwrap().join("")));
    }
    lines.join("\n")
}

fn seated(rows: &[[&str; 3]]) -> String {
    sheet("Name,Room,Seat", rows)
}

#[test]
fn one_id_in_two_spellings_of_a_room_is_asked_about() {
    let text = seated(&[["Malee,M.5/1,7", "Malee", "6507"], ["Malee,5/1,7", "Malee", "6507"]]);
    let apart = "M.5/1 #7|Malee=1, 5/1 #7|Malee=1";
    assert_steps(&text, &[(&[], apart, 2), (&[false], apart, 0), (&[true], "M.5/1 #7|Malee=2", 0)]);
}

#[test]
fn two_ids_with_one_name_room_and_seat_are_asked_about() {
    let text = seated(&[["Malee,5/1,7", "Malee", "6507"], ["Malee,5/1,7", "Malee", "6599"]]);
    let (one, apart) = ("5/1 #7|Malee=2", "5/1 #7 (6507)|Malee=1, 5/1 #7 (6599)|Malee=1");
    assert_steps(&text, &[(&[], one, 1), (&[true], one, 0), (&[false], apart, 0)]);
}

#[test]
fn rows_without_an_id_are_asked_about_if_they_may_have_one_seat() {
    for second in ["Malee,ม.5/1,7", "มาลี,ม.5 ห้อง 1,๗", "Malee,1-May,7", "Malee,5/1,17"]
    {
        let table = answered(&format!("Name,Room,Seat,Work\nMalee,M.5/1,7,{FIRST}\n{second},{SECOND}"), &[]);
        let totals: Vec<_> = table.students.iter().map(|it| (it.total, it.is_in_doubt)).collect();
        assert_eq!((totals, table.doubts.len()), (vec![(1, true); 2], 1), "{second}");
    }
}

#[test]
fn one_question_covers_every_seat_that_is_typed_as_an_id_in_two_rooms() {
    let text = seated(&[
        ["Malee,5/1,1", "Malee", "1"],
        ["Anan,5/1,2", "Anan", "02"],
        ["Krit,5/2,1", "Krit", "1"],
        ["Ploy,5/2,2", "Ploy", "2"],
    ]);
    let apart = "5/1 #1|Malee=1, 5/1 #2|Anan=1, 5/2 #1|Krit=1, 5/2 #2|Ploy=1";
    assert_steps(&text, &[(&[], apart, 4), (&[false], apart, 0)]);
}

#[test]
fn namesakes_whose_id_is_their_seat_in_two_rooms_are_asked_about() {
    let text = sheet("ID,Name,Room,Seat", &[["7,Ploy,5/1,7", "Ploy", "7"], ["7,Ploy,5/2,7", "Ploy", ""]]);
    assert_steps(&text, &[(&[], "7|Ploy=2", 1), (&[false], "5/1 #7 (7)|Ploy=1, 5/2 #7 (7)|Ploy=1", 0)]);
}

#[test]
fn a_seat_without_a_room_is_compared_with_the_id_too() {
    let text = sheet("Name,Seat", &[["Malee,7", "Malee", "7"], ["Malee,7", "Malee", "6507"]]);
    assert_steps(&text, &[(&[], "7|Malee=1, 6507|Malee=1", 2), (&[true], "7|Malee=2", 0)]);
}

#[test]
fn nothing_is_asked_where_seats_and_ids_agree() {
    for rows in [
        [["Malee,5/1,7", "Malee", "6507"], ["Malee,5/1,07", "Malee", "06507"]],
        [["Malee,5/1,7", "Malee", "6507"], ["Malee,5/1,7", "Malee", ""]],
        [["Ploy,5/1,7", "Ploy", "6507"], ["Ploy,5/2,7", "Ploy", "6547"]],
        [["Ploy,5/1,7", "Ploy", "6507"], ["Ploy,5/1,8", "Ploy", "6508"]],
        [["Ploy,5/1,7", "Ploy", ""], ["Ploy,5/2,8", "Ploy", ""]],
        [["Malee,5/1,7", "Malee", ""], ["Anan,5/2,7", "Anan", ""]],
        [["Malee,5A,7", "Malee", ""], ["Anan,5B,7", "Anan", ""]],
        [["Malee,ป.5/1,7", "Malee", ""], ["Anan,ม.5/1,7", "Anan", ""]],
        [["Malee,1/11,7", "Malee", ""], ["Anan,11/1,7", "Anan", ""]],
    ] {
        assert_eq!(answered(&seated(&rows), &[]).doubts, [], "{rows:?}");
    }
    let mistyped_seat = [["6507,Malee,5/1,7", "Malee", ""], ["6507,Malee,M.5/1,17", "Malee", "6507"]];
    assert_eq!(answered(&sheet("ID,Name,Room,Seat", &mistyped_seat), &[]).doubts, []);
}

fn sender(form: &Form, line: u32) -> usize {
    form.senders[usize::try_from(line).unwrap() - FIRST_LINE]
}

/// What a teacher who knows the class answers.
fn true_answer(form: &Form, doubt: &Doubt) -> bool {
    let senders: Vec<usize> = doubt.rows.iter().map(|(_, line)| sender(form, *line)).collect();
    let size = if doubt.has_pairs { 2 } else { senders.len() };
    senders.chunks(size).all(|rows| rows.iter().all(|sender| *sender == rows[0]))
}

/// Asserts that each row of the form counts once, and that every total without a "?" has all of one student's work and no other.
fn assert_right_or_marked(form: &Form, table: &Table) {
    let mut counted = Vec::new();
    for student in &table.students {
        let own: Vec<usize> =
            (0..form.senders.len()).filter(|it| student.marks[*it] == Mark::Solved).collect();
        let sender = own.first().map(|it| form.senders[*it]);
        let sent: Vec<usize> =
            (0..form.senders.len()).filter(|it| Some(form.senders[*it]) == sender).collect();
        let is_right = !own.is_empty() && own == sent;
        let label = format!("{} {}", student.id, student.name);
        assert!(
            is_right || student.is_in_doubt,
            "{label} has rows {own:?}, and sent {sent:?}\n{}",
            form.text
        );
        counted.extend(own);
    }
    counted.sort_unstable();
    assert!(counted.into_iter().eq(0..form.senders.len()), "{}", form.text);
}

/// Set `DLQ_LAB_CLASSES=5000` to run more seeds than the default 20.
#[test]
#[expect(clippy::disallowed_methods, reason = "the variable selects the larger run")]
fn no_work_in_a_generated_school_is_split_merged_or_dropped_without_a_question() {
    for seed in 0..std::env::var("DLQ_LAB_CLASSES").map_or(20, |it| it.parse().unwrap()) {
        let form = form(seed, |row| code(&exercise(row), "c", ""));
        let mut answers: Vec<(String, bool)> = Vec::new();
        loop {
            let table = grade(&form.text, form.senders.len(), &answers);
            assert_right_or_marked(&form, &table);
            let is_open = |doubt: &&Doubt| answers.iter().all(|(key, _)| *key != doubt.key);
            // Some teachers stop after each answer, and some after several.
            let batch = 1 + usize::try_from(seed % 8).unwrap();
            let open: Vec<&Doubt> = table.doubts.iter().filter(is_open).take(batch).collect();
            if open.is_empty() {
                assert!(table.students.iter().all(|it| !it.is_in_doubt), "{answers:?}\n{}", form.text);
                break;
            }
            answers.extend(open.into_iter().map(|doubt| (doubt.key.clone(), true_answer(&form, doubt))));
        }
    }
}

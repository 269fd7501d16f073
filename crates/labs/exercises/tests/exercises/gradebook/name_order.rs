//! Names with the surname first in one place, and the given name first in another.

use super::forms::answered;
use super::seats::sheet;
use super::similar_names::assert_steps;
use super::{FIRST, course, summary};
use exercises::gradebook::Options;
use exercises::hand_in;

#[test]
fn one_question_covers_every_name_that_the_sheet_writes_surname_first() {
    let signed = [["Malee Jaidee", "6501"], ["นายอนันต์ สุขใส", "6502"], ["John Smith", "6503"]];
    for (heading, cells) in [
        ("Name", ["Jaidee Malee", "สุขใส อนันต์", "Smith John"]),
        ("Name", ["\"JAIDEE,Malee\"", "สุขใส นายอนันต์", "\"Smith, John Paul\""]),
        ("Last name,First name", ["Jaidee,Malee", "สุขใส,อนันต์", "Smith,John"]),
        ("Name,Room,Seat", ["Jaidee Malee,5/1,1", "สุขใส อนันต์,5/1,2", "Smith John,5/1,3"]),
        ("Email,Name", ["m@x.th,Jaidee Malee", "a@x.th,สุขใส อนันต์", "j@x.th,Smith John"]),
        (
            "Identifier,Name",
            ["Participant 1,Jaidee Malee", "Participant 2,สุขใส อนันต์", "Participant 3,Smith John"],
        ),
    ] {
        let text = sheet(heading, &[0, 1, 2].map(|it| [cells[it], signed[it][0], signed[it][1]]));
        let doubts = answered(&text, &[]).doubts;
        assert_eq!(doubts.len(), 1, "{cells:?}");
        let totals = |answer: Option<bool>| {
            let answers: Vec<_> = answer.map(|it| (doubts[0].key.clone(), it)).into_iter().collect();
            let table = answered(&text, &answers);
            assert_eq!(table.doubts, doubts, "{cells:?}");
            assert!(table.students.iter().all(|it| it.is_in_doubt == answer.is_none()), "{cells:?}");
            table.students.iter().map(|it| it.total).collect::<Vec<_>>()
        };
        assert_eq!(totals(None), [0, 0, 0, 1, 1, 1], "{cells:?}");
        assert_eq!(totals(Some(false)), [0, 0, 0, 1, 1, 1], "{cells:?}");
        assert_eq!(totals(Some(true)), [1, 1, 1], "{cells:?}");
    }
}

#[test]
fn the_question_about_the_order_does_not_cover_a_copy_or_a_namesake() {
    let rows = [
        ["Suksai Anan", "Anan Suksai", "6501"],
        ["Boonma Krit", "Ploy Thongdee", "6502"],
        ["Jaidee Malee", "Malee Jaidee", "6503"],
        ["Jaidee Malee", "Malee Jaidee", "6504"],
    ];
    let text = sheet("Name", &rows);
    let table = answered(&text, &[(answered(&text, &[]).doubts[0].key.clone(), true)]);
    let certain: Vec<_> = table.students.iter().filter(|it| !it.is_in_doubt).map(|it| &*it.id).collect();
    assert_eq!(certain, ["6501"]);
}

#[test]
fn one_question_covers_a_class_list_with_the_surname_first() {
    let course = course();
    let lines = [("Malee Jaidee", "6501"), ("Anan Suksai", "")];
    let chat = lines.map(|(name, id)| hand_in::write(name, id, FIRST, 1).unwrap().join("")).join("\n");
    let mut options = Options { class_list: "Jaidee Malee\nSuksai Anan".into(), ..Options::default() };
    let grade = |options: &Options| course.replay(chat.as_bytes(), options).grade(&course.catalog(false));
    options.answers = grade(&options).doubts.into_iter().map(|it| (it.key, true)).collect();
    let expected = "6501|Jaidee Malee=1, Suksai Anan=1";
    assert_eq!((options.answers.len(), &*summary(&grade(&options))), (1, expected));
}

#[test]
fn two_rows_with_work_and_reversed_names_get_a_question_of_their_own() {
    let text = "Name,Codes\nKim Lee,<A>\nLee Kim,<B>\nMalee Jaidee,<A>\nJaidee Malee,<B>";
    let apart = "Kim Lee=1, Lee Kim=1, Malee Jaidee=1, Jaidee Malee=1";
    assert_steps(text, &[(&[], apart, 4), (&[false, true], "Kim Lee=1, Lee Kim=1, Malee Jaidee=2", 0)]);
}

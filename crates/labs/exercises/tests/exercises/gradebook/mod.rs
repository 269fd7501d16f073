//! Tests the gradebook on generated classes with known results, and on ambiguous inputs where it must not guess.

mod code_pages;
mod cut_hand_ins;
mod forms;
mod generator;
mod hand_ins;
mod judge;
mod name_order;
pub(crate) mod nicknames;
mod school;
mod seats;
mod similar_names;

use exercises::gradebook::{Encoding, Gradebook, Mark, Options, Refusal, Role, Table};
use exercises::{Code, MAX_BYTES, Submission, Verdict, roster};
use generator::{MEDIA, class};
use judge::{Course, assert_truth};

const FIRST: &str = "dlq1.first-contact.1.c..tnD23tc";
const SECOND: &str = "dlq1.two-gates.1.u~n12~d.HELD:unknown_effect.AWISXQA";

fn course() -> Course {
    Course(crate::level_files::all(""))
}

fn with_codes(text: &str) -> String {
    text.replace("<A>", FIRST).replace("<B>", SECOND)
}

fn code(level: &str, steps: &str, said: &str) -> String {
    Code {
        level: level.into(),
        version: 1,
        submission: Submission { steps: steps.into(), said: said.into() },
    }
    .write()
}

/// `ID|NAME=TOTAL` for each student, then `?LINE` for each unattributed line.
fn summary(table: &Table) -> String {
    let students = table
        .students
        .iter()
        .map(|it| format!("{}|{}={}", it.id, it.name, it.total).trim_start_matches('|').to_owned());
    students.chain(table.unattributed.iter().map(|it| format!("?{}", it.line))).collect::<Vec<_>>().join(", ")
}

fn assert_all(cases: &[(&str, &str)]) {
    let course = course();
    let read =
        cases.iter().map(|(text, expected)| (text, *expected, summary(&course.grade(&with_codes(text)))));
    let wrong: Vec<_> = read.filter(|(_, expected, got)| expected != got).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Set `DLQ_LAB_CLASSES=200` to run more seeds than the default two.
#[test]
#[expect(clippy::disallowed_methods, reason = "the variable selects the larger run")]
fn generated_classes_of_40_match_the_truth_in_every_format_and_language() {
    let course = course();
    let codes = course.codes();
    for seed in 0..std::env::var("DLQ_LAB_CLASSES").map_or(2, |it| it.parse().unwrap()) {
        for (medium, is_thai) in MEDIA.into_iter().flat_map(|it| [(it, true), (it, false)]) {
            let class = class(seed, 40, medium, is_thai, &codes);
            assert!(class.truth.values().any(|work| !work.damaged_lines.is_empty()));
            assert_truth(
                &course.grade(&class.text),
                &class,
                &format!("seed {seed}, {medium:?}, Thai: {is_thai}"),
            );
        }
    }
}

#[test]
fn message_text_never_becomes_a_name() {
    assert_all(&[
        (
            "ส่งงานครับ<A>\nส่งงานครับ <A>\nMy code: <A>\nข้อ 1: <A>\n<A> thanks\nHi teacher, <A>",
            "?1, ?2, ?3, ?4, ?5, ?6",
        ),
        ("Malee <A>\n<B>\nAnan: here it is <B>", "Malee=1, Anan=1, ?2"),
        ("มาลี ส่งงานค่ะ<A>\nมาลี อีกข้อค่ะ <B>\nวันพุธ ส่งงานค่ะ <B>", "มาลี=2, ?3"),
        ("Ann <A>\nAnn Lee sent this <B>", "Ann=1, ?2"),
        ("Malee:\n<A>\n<B>\n\n<A>", "Malee=2, ?5"),
        ("1. 6501234 Malee <A>\n<B> ; Anan\nDue Friday 17:00\nKrit <A>", "6501234|Malee=1, Anan=1, Krit=1"),
        ("10:32 Ann <A>\n10:33 Ann Voila <B>\n10:34 Bob Lee voila <A>", "Ann=1, Bob Lee=1, ?2"),
    ]);
}

#[test]
fn a_code_does_not_inherit_the_wrong_sender() {
    assert_all(&[
        ("10:32\tMalee🌸\t<A>\n10:33\t\t<B>\n\nพ. 23/12/2569\n<B>", "Malee🌸=1, ?2, ?5"),
        ("10:32\tMalee\t\"<A>\n\n10:40 <B>\"\n<A>", "Malee=2, ?4"),
        ("10:32\tMalee\t<A>\nAnan <B>\n<B>", "Malee=1, ?2, ?3"),
        ("10:32\tMalee\tAnan: <A>", "Malee=1"),
        ("[23/12/26, 10:32:11] Malee: <A>\nAnan 10:40\n<B>", "Malee=1, ?3"),
        ("23/12/26, 10:32 - Malee: <A>\n23/12/26, 10:33 - Anan left\n<B>", "Malee=1, ?3"),
        ("23/12/26, 10:32 - +66 81 234 5678: <A>", "+66 81 234 5678=1"),
        ("Malee — 10:32\n<A>\n@Krit <B>\nAnan — 10:33\nsee you at 10:45\n<B>", "Malee=1, ?3, ?6"),
        ("Malee — 10:32\n<A>\nAnan — Dec 23, 2026 10:33\n<B>", "Malee=1, Anan=1"),
        ("Malee  10:32 AM\n<A>\nAnan  Dec 23rd at 10:33 AM\n<B>", "Malee=1, Anan=1"),
        ("Malee  10:32 AM\n<A>\nAnan\n<B>", "Malee=1, ?4"),
        ("Malee\n  10:32 AM\n<A>\n10:33\n<B>\nAnan\n  10:34 AM\n<A>", "Malee=2, Anan=1"),
        (
            "10:32:11\t From  Malee : <A>\n10:33:00 From Anan to Everyone:\n\tReplying to \"<A>\"\n\n\t<B>",
            "Malee=1, Anan=1, ?3",
        ),
        ("Name\tCodes\nMalee\t\"<A>\nAnan\t<B>\n", "Malee=1, ?3"),
        ("Name,Codes\nMalee,<A>\n,<B>\n<B>", "Malee=1, ?3, ?4"),
        ("Malee, <A>\nMalee, <A>\nAnan, <B>\nKrit: <A>", "Malee=1, Anan=1, Krit=1"),
    ]);
}

#[test]
fn students_are_identified_by_id_then_email_then_name() {
    assert_all(&[
        (
            "ID,Name,Code\n01,Malee,<A>\n02,Malee,<B>\n,Malee,<A>\n03,Anan,",
            "01|Malee=1, 02|Malee=1, 03|Anan=0, ?4",
        ),
        ("ID,Name,Code\n01,Malee,<A>\n01,มาลี,<B>", "01|Malee=2"),
        ("ID,Name,Code\n01,Malee,<A>\n01,Anan,<B>\n02,Anan,", "01|Malee=2, 02|Anan=0"),
        ("ID,Name,Code\n-,Malee,<A>\n-,Anan,<B>\n-,malee ,<B>", "Malee=2, Anan=1"),
        ("Email,Name,Code\na@x.th,Malee,<A>\nb@x.th,Malee,<B>\nA@x.th,Malee,<B>", "Malee=2, Malee=1"),
        (
            "ID,Start time,Email,Name,Codes\n1,12/23/26 10:32,anonymous,Malee,<A>\n2,12/23/26 10:33,anonymous,Malee,<B>",
            "Malee=2",
        ),
        ("Week 3\n\nName;Nickname;Code 1;Code 2\nMalee;Lee;<A>;<B>", "Malee=2"),
        (
            "12/23/2026 10:32:11\t6501\tMalee\tJaidee\t<A>\n12/23/2026 10:33:11\t6502\tMalee\tSuksai\t<B>",
            "6501|Malee Jaidee=1, 6502|Malee Suksai=1",
        ),
        ("Student 1,<A>\nStudent 2,<B>", "Student 1=1, Student 2=1"),
    ]);
}

#[test]
fn reported_inputs_credit_the_right_student_or_nobody() {
    let course = course();
    let (first, second) = ("วิชัย บุญมี=1", "ศรีวิไล=1");
    for (text, expected) in [
        (include_str!("../../../../../../tests/grades/teams-preview.txt"), "Wichai Boonmee=1, ?7".to_owned()),
        (include_str!("../../../../../../tests/grades/teams-reply.txt"), "?1, ?8".to_owned()),
        (include_str!("../../../../../../tests/grades/line-blank-line.txt"), "?4".to_owned()),
        (include_str!("../../../../../../tests/grades/discord-section.txt"), "?3".to_owned()),
        (
            include_str!("../../../../../../tests/grades/seat-number.csv"),
            format!("3/1 #1|{first}, 3/2 #1|กานดา {second}"),
        ),
        (
            include_str!("../../../../../../tests/grades/thai-title-column.csv"),
            format!("{first}, ต้นกล้า {second}"),
        ),
    ] {
        assert_eq!(summary(&course.grade(text)), expected);
    }
}

#[test]
fn a_line_that_may_quote_another_sender_counts_for_nobody() {
    assert_all(&[
        ("พิม\n21:10\nทำไม่ทัน\n<A> โดย วิชัย บุญมี\nวิชัย บุญมี\n21:12\n<A>", "วิชัย บุญมี=1, ?4"),
        ("วิชัย\n21:12\n\nก้อง\n09:00\nส่งที่นี่\n<A>\nพิม\n21:15\n<B>", "พิม=1, ?7"),
        ("Malee — 10:32\nKrit — 9:00\n<A>\nAnan — 10:33\n<B>", "Anan=1, ?3"),
        ("10:32\tMalee\t<A>\n10:33\tAnan\tForwarded from Malee: <A>", "Malee=1, ?2"),
        ("10:32\tAnn\t<A>\n10:33\tAnn Lee\tAnn Lee, section 2 <B>", "Ann=1, Ann Lee=1"),
        ("Malee\n  10:32 AM\nhello\n10:33\n<B>", "Malee=1"),
    ]);
}

#[test]
fn a_title_is_not_a_name_and_a_seat_is_an_id_only_with_its_room() {
    assert_all(&[
        ("Name title,First name,Last name,Code\nMr,Anan,Lee,<A>\nMr,Krit,Lee,<B>", "Anan Lee=1, Krit Lee=1"),
        ("คำนำหน้าชื่อนักเรียน,ชื่อ,นามสกุล,โค้ด\nด.ช.,กฤต,ใจดี,<A>\nด.ช.,มานะ,ใจดี,<B>", "กฤต ใจดี=1, มานะ ใจดี=1"),
        ("ชื่อโรงเรียน,ชื่อ-สกุล,โค้ด\nวัดไทร,กฤต,<A>\nวัดไทร,มานะ,<B>", "กฤต=1, มานะ=1"),
        ("School name,What is your name?,Code\nWat Sai,Krit,<A>\nWat Sai,Anan,<B>", "Krit=1, Anan=1"),
        ("นาย\tกฤต\t<A>\nนาย\tมานะ\t<B>", "กฤต=1, มานะ=1"),
        ("เลขที่,ชื่อ,โค้ด\n1,กฤต,<A>\n1,มานะ,<B>\n2,มานะ,<A>", "กฤต=1, มานะ=1, มานะ=1"),
        ("ชั้น,ห้อง,เลขที่,โค้ด\nม.3,1,01,<A>\nม.3,2,1,<A>\nม.3,1,1,<B>", "ม.3 1 #1|=2, ม.3 2 #1|=1"),
        ("Name,Room,Code\nPloy,A,<A>\nPloy,B,<B>\nPloy,A,<B>", "Ploy=2, Ploy=1"),
    ]);
}

#[test]
fn a_total_is_flagged_if_it_depends_on_a_guessed_owner() {
    let course = course();
    let guessed = |text: &str| course.grade(&with_codes(text)).students.remove(0).guessed_lines;
    let hand_in = exercises::hand_in::write("Malee", "", FIRST, 0).unwrap().remove(0);
    assert_eq!(guessed("10:32\tMalee\t<A>\n10:33\tMalee\t<A> <B>"), [1, 2]);
    assert_eq!(guessed("6501\tMalee\t<A>"), [1]);
    assert_eq!(guessed(&format!("10:32\tMalee\t<A>\n10:33\tMalee\t<B>\n{hand_in}")), [2]);
    assert_eq!(guessed("Name,Code\nMalee,<A>"), [0; 0]);
}

#[test]
fn the_gradebook_and_the_import_find_the_same_wrapped_codes() {
    let course = course();
    let codes = [course.codes(), vec!["dlqs1.ack-order.py.own".to_owned()]].concat();
    let link = format!("https://lab.example/practice.html#1.progress.{}", codes.join(","));
    let mut texts =
        vec![link.replace(',', "%2C").replace('~', "%7E").replace(':', "%3A"), link.replace("dlq", "Dlq")];
    for (width, separator) in
        [7, 40, 76].into_iter().flat_map(|it| ["\r\n", "\n> > ", " ", "\u{200b}"].map(|with| (it, with)))
    {
        let pieces = link.as_bytes().chunks(width).map(|it| str::from_utf8(it).unwrap());
        texts.push(pieces.collect::<Vec<_>>().join(separator));
    }
    for text in texts {
        assert_eq!(exercises::find_codes(&text), codes, "{text}");
        assert_eq!(
            course.replay(text.as_bytes(), &Options::default()).codes().len(),
            course.0.len(),
            "{text}"
        );
    }
    // The truncated code lacks its final `c`, and must not take it from `chai` on the next line.
    let cut = &FIRST[..FIRST.len() - 1];
    assert_eq!(summary(&course.grade(&format!("Anan: {cut}\nchai: {SECOND}"))), "Anan=0, chai=1");
}

#[test]
fn the_teacher_can_correct_columns_and_supply_a_class_list() {
    let course = course();
    let read = |text, options: &Options| {
        summary(&course.replay(with_codes(text).as_bytes(), options).grade(&course.catalog(false)))
    };
    let mut options = Options { roles: vec![Role::Other, Role::Name, Role::Other], ..Options::default() };
    assert_eq!(read("Name,Partner,Code\nMalee,Anan,<A>", &options), "Anan=1");
    options.class_list = "สมชาย\nAnn\nKrit".into();
    assert_eq!(
        read("10:32 สมชาย จัดไป <A>\n10:33 Ann Lee <A>\n10:34 Bob <A>", &options),
        "สมชาย=1, Ann=0, Krit=0, ?2, ?3"
    );
    let nicknames = with_codes("10:32\tAnn\t<A>\n10:33\tKK🌸\t<A>");
    assert_eq!(course.replay(nicknames.as_bytes(), &options).grade(&course.catalog(false)).unlisted, 1);
}

#[test]
fn files_are_decoded_or_refused_with_the_cause() {
    let course = course();
    let text = with_codes("มาลี,<A>\r\n");
    let units = || "\u{feff}".encode_utf16().chain(text.encode_utf16());
    for (bytes, encoding) in [
        (units().flat_map(u16::to_le_bytes).collect(), Encoding::Utf16),
        (units().flat_map(u16::to_be_bytes).collect(), Encoding::Utf16),
        ([b"\xc1\xd2\xc5\xd5,", FIRST.as_bytes()].concat(), Encoding::Windows874),
        ([text.as_bytes(), b"\xe0\xb8"].concat(), Encoding::Utf8),
    ] {
        let book = course.replay(&bytes, &Options::default());
        assert_eq!(
            (book.reading().encoding, &*summary(&book.grade(&course.catalog(false)))),
            (encoding, "มาลี=1")
        );
    }
    let refusal = |bytes: &[u8]| Gradebook::read(bytes, &Options::default()).err();
    assert_eq!(refusal(b"Jos\xe9,code"), Some(Refusal::UnknownEncoding));
    assert_eq!(refusal(b"6502,Jos\xe9"), Some(Refusal::UnknownEncoding));
    let without_bom: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(refusal(&without_bom), Some(Refusal::UnknownEncoding));
    assert_eq!(refusal(b"\xef\xbb\xbf\xc1\xd2\xc5\xd5,code"), Some(Refusal::UnknownEncoding));
    assert_eq!(refusal(b"PK\x03\x04"), Some(Refusal::Workbook));
    assert_eq!(refusal(&vec![b'x'; MAX_BYTES + 1]), Some(Refusal::TooLarge));
}

#[test]
fn a_totals_row_a_fence_or_full_width_digits_add_no_student() {
    assert_all(&[
        ("Student ID,Name,Codes\n6501,Ann,<A>\n6502,Bob,\nTotal,,1", "6501|Ann=1, 6502|Bob=0"),
        ("Student ID,Name,Codes\n6501,Ann,<A>\n,รวม,1", "6501|Ann=1"),
        ("Student ID,Name,Codes\n6501,Ann,<A>\n,Total,<B>", "6501|Ann=1, Total=1"),
        ("```csv\nStudent ID,Name,Codes\n6501,Ann,<A>\n```", "6501|Ann=1"),
        ("Student ID,Name,Codes\n6501,Ann,<A>\n６５０１,Ann,<B>", "6501|Ann=2"),
    ]);
}

#[test]
fn only_replayed_codes_are_in_the_total() {
    let course = course();
    let (wrong, custom, drill) =
        (code("way-back", "c", ""), code("custom-mail-abc", "c", ""), code("payments", "x", "7"));
    let text = format!(
        "Malee: Dlq{} {wrong} {custom} {drill} dlqs1.ack.py.seen dlqs1.ack.js.ownค่ะ dlqs1.ack.go.own {}\nAnan: {drill} {}",
        &FIRST[3..],
        &SECOND[2..],
        SECOND.replace('~', "%7E").replace(':', "%3A"),
    );
    let mut book = course.replay(text.as_bytes(), &Options::default());
    book.record(&drill, Verdict::Right, Some(9));
    let catalog = |is_assigned| {
        let mut catalog = course.catalog(is_assigned);
        catalog.add_set("incident", &["payments"], false);
        catalog.add_coding_tasks("code", &["ack"], false);
        catalog
    };
    let table = book.grade(&catalog(false));
    let malee = &table.students[0];
    assert_eq!(
        (&*summary(&table), table.max_total, &malee.subtotals[..]),
        ("Malee=2, Anan=2", 4, &[1, 1, 1][..])
    );
    assert_eq!(
        (&malee.marks[3..], &malee.notes[3..]),
        (&[Mark::Solved, Mark::SelfReported][..], &["7".to_owned(), "js".to_owned()][..])
    );
    let problems: Vec<_> = table.problems.iter().map(|it| (it.verdict, it.needs_exercise)).collect();
    assert_eq!(
        problems,
        [
            (Verdict::Wrong, false),
            (Verdict::UnknownLevel, true),
            (Verdict::Altered, false),
            (Verdict::Altered, false)
        ]
    );
    assert_eq!((&*table.shared[0].variant, &table.shared[0].students[..]), ("7", &[0, 1][..]));
    assert_eq!(book.details().len(), 7);
    let assigned = book.grade(&catalog(true));
    assert_eq!(
        (&*summary(&assigned), assigned.max_total, assigned.unassigned),
        ("Malee=1, Anan=1", course.0.len(), 3)
    );
    assert_eq!(assigned.students[0].other_work, ["payments", "ack"]);
}

#[test]
fn roster_finds_attached_codes_and_fails_a_line_with_a_damaged_further_code() {
    let course = course();
    let find = |name: &str| course.0.iter().find(|(it, _)| it == name).map(|(_, level)| level);
    let text =
        with_codes(&format!("Malee <A>ค่ะ\nส่งงานครับ<A>.\nAnan,<A>,<B>\nKrit\t<A>\t<B>\t{}", &FIRST[..28]));
    let rows: Vec<_> = roster(&text, &find).unwrap().into_iter().map(|row| (row.name, row.verdict)).collect();
    let expected = [
        ("Malee", Verdict::Right),
        ("", Verdict::Right),
        ("Anan", Verdict::Right),
        ("Krit", Verdict::Altered),
    ];
    assert_eq!(rows, expected.map(|(name, verdict)| (name.to_owned(), verdict)));
}

#[test]
fn any_prefix_or_suffix_of_a_mixed_input_is_read_without_a_panic() {
    let text = with_codes(
        "[1/2/26, 1:02] ก: é<A>ค่ะ%\n10:32 น. ม \"<B>\n10:32\tม\t<A>\nม — 1:02\n\"a\";ม,https://ม dlqs1.ม.py.own x.1.a.b.ccccccc",
    );
    let catalog = course().catalog(false);
    for (at, _) in text.char_indices() {
        for part in <[&str; 2]>::from(text.split_at(at)) {
            let table = Gradebook::read(part.as_bytes(), &Options::default()).unwrap().grade(&catalog);
            assert!(table.found >= part.matches("dlq1.").count(), "{part}");
        }
    }
}

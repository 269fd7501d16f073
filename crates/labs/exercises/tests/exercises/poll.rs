//! The class poll: its links, its answer codes, and counting Thai and English chats.

use crate::gradebook::nicknames::{CHATS, Message, class, sender_of};
use exercises::class::{ListedAnswer, ListingReason, MAX_LINES, Poll, PollPage, PollResult};
use machine::LinkFault;
use std::collections::BTreeSet;

const QUESTION: &str = "redrive.1.lifecycle.c~s1-2~a~f~u";

fn open(link: &str) -> Poll {
    Poll::open(link, [0, 1, 2, 3]).unwrap_or_else(|fault| panic!("{link}: {fault:?}"))
}

fn poll(id: &str) -> Poll {
    open(&Poll::teacher_link(QUESTION, Some(id), true, ""))
}

fn codes(poll: &Poll) -> Vec<String> {
    poll.view().choices.into_iter().map(|choice| choice.code).collect()
}

/// Counts a chat after replacing `{A}` and `{B}` with the codes of the first two choices.
fn count(poll: &Poll, chat: &str) -> PollResult {
    let codes = codes(poll);
    poll.result(&chat.replace("{A}", &codes[0]).replace("{B}", &codes[1]), &[])
}

fn names(result: &PollResult) -> [Vec<&str>; 2] {
    [0, 1].map(|choice| result.tally.piles[choice].names.iter().map(String::as_str).collect())
}

/// The decisions that count all of these answers, or leave them all out.
fn decide(answers: &[ListedAnswer], counts: bool) -> Vec<(String, bool)> {
    answers.iter().map(|it| (it.key.clone(), counts)).collect()
}

fn lines(answers: &[ListedAnswer]) -> Vec<u32> {
    answers.iter().map(|it| it.line).collect()
}

fn total(result: &PollResult) -> usize {
    result.tally.piles.iter().map(|pile| pile.names.len()).sum()
}

#[test]
fn each_senders_first_answer_counts_in_every_chat_format() {
    let english = [
        "Malee: {A}\nTom: {B}\nMalee: no wait, {B}",
        "Malee {A}\nTom {B}\nMalee {B} sorry!",
        "Malee: I think {A}, or {B}\nTom: {B}.",
        "Malee: {A}\nTom: {B}\nmalee: {A}",
        "[23/12/26, 10:32:11] Malee: I say {A} 🙂\n[23/12/26, 10:32:40] Tom: {B}\n[23/12/26, 10:35:02] Malee: oops {B}",
        "12/23/26, 10:32 AM - Malee: {A}\n12/23/26, 10:33 AM - Tom: {B}!\n12/23/26, 10:41 AM - Malee: changed my mind: {B}",
        "10:32\tMalee\tmy answer is {A}\n10:32\tTom\t{B}\n10:34\tMalee\tactually {B} thanks",
        "10:32 Malee my answer is {A}\n10:32 Tom {B}\n10:34 Malee actually {B}",
        "Malee  10:32 AM\n{A}\nTom  10:33 AM\nI guess\n{B}\nMalee  10:36 AM\nno, {B}",
        "Malee — Today at 10:32\n{A}\n{B}\nTom — Today at 10:33\n{B}",
        "10:32:11 From Malee to Everyone:\n\t{A}\n10:32:20 From Tom to Everyone:\n\t{B}\n10:33:05 From Malee to Everyone:\n\t{B}",
        "10:32:11 From Malee to Everyone:\n\t{A}\n10:32:20 From Tom to Everyone:\n\t{B}\n10:32:25 From Tom to Everyone:\n\tReacted to \"{A}\" with 👍\n10:33:05 From Malee to Everyone:\n\t{B}",
    ];
    let thai = [
        "10:32\tมาลี ใจดี\tตอบ{A}ค่ะ\n10:32\tสมชาย\t{B}ครับ\n10:35\tมาลี ใจดี\tขอเปลี่ยนเป็น {B} นะคะ🙏",
        "10.32 น. มาลี ใจดี {A}\n10.33 น. สมชาย {B}\n10.36 น. มาลี ใจดี ขอแก้ค่ะ {B}",
        "มาลี ใจดี: หนูตอบ {A} ค่ะ\nสมชาย: {B}\nมาลี ใจดี: เปลี่ยนใจ{B}",
        "[23/12/69 10:32:11] มาลี ใจดี: {A}\r\n[23/12/69 10:32:15] สมชาย: {B}\r\n[23/12/69 10:40:00] มาลี ใจดี: {B}\r\n",
    ];
    let chats = english.map(|chat| (chat, ["Malee", "Tom"])).into_iter();
    let mut wrong = Vec::new();
    for (chat, [first, second]) in chats.chain(thai.map(|chat| (chat, ["มาลี ใจดี", "สมชาย"])))
    {
        for poll in [poll("abcd"), open(&format!("count1.{QUESTION}"))] {
            let result = count(&poll, chat);
            let repeats =
                result.review.left_out.iter().filter(|it| it.reason != ListingReason::Quotation).count();
            if names(&result) != [[first], [second]]
                || repeats != 1
                || !result.review.possible_repeats.is_empty()
                || !result.tally.strange.is_empty()
            {
                wrong.push(format!("{chat}\n=> {:?}, {:?}", names(&result), result.review));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn an_emoji_alone_is_no_name_and_a_line_that_starts_like_another_can_be_counted() {
    let poll = poll("abcd");
    let [first, second, ..] = &codes(&poll)[..] else { panic!() };
    let chat = format!(
        "10:32 🌸 Malee 🌸 {first}\n10:32 🌸 Ploy {second}\n10:33 Nong มาลี {first}\n10:33 Nong แซม {second}\n10:34 Nong แซม {first}"
    );
    let result = poll.result(&chat, &[]);
    assert_eq!(names(&result), [vec!["🌸 Malee 🌸", "Nong"], vec!["🌸 Ploy"]]);
    let left_out = result.review.left_out;
    assert_eq!(lines(&left_out), [4, 5]);
    assert_eq!(left_out[0].reason, ListingReason::SimilarName { earlier: "Nong มาลี".into() });
    let counted = poll.result(&chat, &decide(&left_out[..1], true));
    assert_eq!(names(&counted), [["🌸 Malee 🌸", "Nong มาลี"], ["🌸 Ploy", "Nong แซม"]]);
    assert_eq!((counted.review.not_counted, lines(&counted.review.left_out)), (1, vec![4, 5]));
}

#[test]
fn a_list_line_under_a_message_is_listed_if_it_may_start_with_a_name() {
    let result = count(&poll("abcd"), "10:32 Malee {A}\nNong แซม {B}\n10:33 Anan {A}");
    assert_eq!(lines(&result.review.left_out), [2]);
}

#[test]
fn a_second_answer_from_a_sender_who_is_not_recognized_is_listed_and_can_be_left_out() {
    let poll = poll("abcd");
    let code = &codes(&poll)[0];
    for (chat, listed, without_name) in [
        ("10:32 มาลี ณ อยุธยา {A}\n10:33 มาลี ณ อยุธยา {A}", &[1, 2][..], 2),
        ("10:32 Sam {A}\n10:33 Sam Lee {A}\n10:34 Sam Lee {A}", &[2, 3], 2),
        ("10:32\t6501234\tMalee\t{A}\n10:33\t6501234\tMalee\t{A}", &[1, 2], 2),
        ("Timestamp,Name,Answer\n12/23/2026 10:32:11,Malee,{A}\n12/23/2026 10:33:11,Malee,{A}", &[2, 3], 2),
        ("10:32 มาลี ตอบ {A}\n10:33 มาลี เปลี่ยนใจ {A}", &[2], 0),
    ] {
        let chat = chat.replace("{A}", code);
        let result = poll.result(&chat, &[]);
        let repeats = &result.review.possible_repeats;
        assert_eq!((&*lines(repeats), result.review.counted_without_name), (listed, without_name), "{chat}");
        let decided = poll.result(&chat, &decide(&repeats[repeats.len() - 1..], false));
        assert_eq!((total(&decided), decided.review.not_counted), (total(&result) - 1, 1), "{chat}");
    }
}

#[test]
fn every_answer_that_is_not_counted_is_listed_and_can_be_counted() {
    let poll = poll("abcd");
    let code = &codes(&poll)[0];
    for chat in [
        "Poll\n{A}\n{A}\n{A}\n{A}",
        "Malee: {A} {A} {A} {A}",
        "10:32\tMalee\t{A}\n10:33\tTom\t> {A}\n10:34\tMalee\t{A}\n10:34\tMalee\t{A}",
    ] {
        let chat = chat.replace("{A}", code);
        let result = poll.result(&chat, &[]);
        assert_eq!((total(&result), result.review.not_counted), (1, 3), "{chat}");
        for count in 1..=3 {
            let decisions = decide(&result.review.left_out[..count], true);
            assert_eq!(total(&poll.result(&chat, &decisions)), 1 + count, "{chat}");
            assert_eq!(total(&poll.result(&format!("\n{chat}\n{chat}"), &decisions)), 1 + count, "{chat}");
        }
    }
}

#[test]
fn a_teacher_who_reviews_the_lists_of_a_generated_class_counts_each_name_once() {
    let poll = poll("abcd");
    let codes = codes(&poll);
    let mut changed = 0;
    for (layout, seed) in CHATS.into_iter().flat_map(|layout| (0..20).map(move |seed| (layout, seed))) {
        let (chat, messages) = class(seed, "", layout, |_, _| codes[0].clone());
        let review = poll.result(&chat, &[]).review;
        let listed = [review.possible_repeats, review.left_out].concat();
        let is_listed = |message: &&Message| listed.iter().any(|it| message.lines.contains(&it.line));
        let mut answered: BTreeSet<&str> =
            messages.iter().filter(|it| !is_listed(it)).map(|it| &*it.name).collect();
        let mut decisions = Vec::new();
        for answer in &listed {
            let counts = answered.insert(sender_of(&messages, answer.line));
            changed += usize::from(counts != answer.is_counted);
            decisions.push((answer.key.clone(), counts));
        }
        assert_eq!(total(&poll.result(&chat, &decisions)), answered.len(), "{chat}");
    }
    assert!(changed > 50, "{changed}");
}

#[test]
fn each_line_without_a_sender_counts_once() {
    let result = count(&poll("abcd"), "{A}\n{A}\nตอบ{B}ค่ะ\n{B} {A}");
    assert_eq!(names(&result), [["", ""], ["", ""]]);
    assert_eq!((result.review.counted_without_name, result.review.not_counted), (4, 1));
}

#[test]
fn a_mistyped_code_is_reported_and_is_not_the_first_answer() {
    let poll = poll("abcd");
    let result = count(&poll, &format!("Malee: {{A}}x dlqa2.\nMalee: {}", codes(&poll)[1].to_uppercase()));
    assert_eq!(names(&result), [vec![], vec!["Malee"]]);
    assert_eq!((result.tally.strange, result.review.not_counted), (vec![1], 0));
}

#[test]
fn an_earlier_poll_in_the_same_chat_does_not_count() {
    let (oldest, earlier) = (&codes(&poll("aaaa"))[0], &codes(&poll("zzzz"))[0]);
    let result =
        count(&poll("abcd"), &format!("Ann: {oldest}\nMalee: {earlier}\nTom: {earlier}\nMalee: {{B}}"));
    assert_eq!(names(&result), [vec![], vec!["Malee"]]);
    let others: Vec<_> = result.other_polls.iter().map(|it| (it.id.as_str(), it.codes)).collect();
    assert_eq!(others, [("zzzz", 2), ("aaaa", 1)]);
    assert!(result.tally.strange.is_empty());
}

#[test]
fn a_code_counts_only_for_its_question() {
    let other = open("count2.w..redrive.1.lifecycle.c.abcd");
    let result = other.result(&codes(&poll("abcd"))[0], &[]);
    assert_eq!((result.tally.strange, result.other_polls), (vec![1], vec![]));
}

#[test]
fn version_1_keeps_its_links_and_its_codes_count_in_a_new_poll() {
    let version_1 = open(&format!("count1.{QUESTION}"));
    let view = version_1.view();
    assert_eq!((view.ask_link, view.reveal_link, view.withholds), (format!("ask1.{QUESTION}"), None, false));
    assert_eq!(codes(&version_1)[0], "dlqa1.kfkk9t8");
    assert_eq!(names(&poll("abcd").result("Ann: dlqa1.kfkk9t8", &[]))[0], ["Ann"]);
    let chat = format!("Ann: {}\nAnn: {}", codes(&version_1)[0], codes(&version_1)[1]);
    let result = version_1.result(&chat, &[]);
    assert_eq!(names(&result)[0], ["Ann"]);
    assert_eq!(names(&result).concat(), ["Ann"], "only the first answer counts");
}

#[test]
fn the_students_view_does_not_mark_the_correct_answer() {
    // The same choices, with different outcomes.
    let shapes = ["c~s1-2~a~f", "c~s1-2~a~f~u", "c~s1-2~a~f~n12", "c~s1-2~f"].map(|steps| {
        let poll = open(&format!("ask2.w..redrive.1.lifecycle.{steps}.abcd"));
        let codes = codes(&poll);
        assert!(codes.iter().all(|code| code.len() == 16 && code.starts_with("dlqa2.abcd")));
        assert_eq!(codes.iter().collect::<BTreeSet<_>>().len(), codes.len());
        let view = serde_json::to_string(&poll.view()).unwrap().replace(steps, "");
        codes.iter().fold(view, |view, code| view.replace(code, ""))
    });
    assert!(shapes.iter().all(|shape| *shape == shapes[0]), "{shapes:#?}");
}

#[test]
fn links_carry_the_note_and_the_scenario_but_codes_do_not_depend_on_the_note() {
    let note = "อีเมล <b>41</b> timed out. What now? 🙂";
    let email = "receive_cycle.4.lifecycle....p5-2-30.iZW1haWwtNDE.RW1haWwgc2VudA";
    for question in [QUESTION, "receive_once.1.lifecycle.", email] {
        let teacher = open(&Poll::teacher_link(question, None, true, note)).view();
        assert_eq!(teacher.id.as_deref(), Some("abcd"));
        let reveal_link = teacher.reveal_link.unwrap();
        let pages = [
            (teacher.link, PollPage::Count),
            (teacher.ask_link, PollPage::Ask),
            (reveal_link, PollPage::Reveal),
        ];
        for (link, page) in pages {
            let view = Poll::open(&link, [9; 4]).unwrap().view();
            assert_eq!((view.page, view.question.as_str(), view.note.as_str()), (page, question, note));
            assert_eq!((view.withholds, &view.choices), (true, &teacher.choices));
        }
        let edited = open(&Poll::teacher_link(question, Some("abcd"), false, &"ก".repeat(300))).view();
        assert_eq!(
            (edited.withholds, edited.note.chars().count(), edited.choices),
            (false, 200, teacher.choices)
        );
    }
}

#[test]
fn an_invalid_poll_link_reports_its_fault() {
    for (link, fault) in [
        ("count1.redrive.1.delivery.s2...run-again", LinkFault::OtherLab),
        ("ask2.w..crash.2.delivery.s2.abcd", LinkFault::OtherLab),
        ("1.delivery.s2", LinkFault::OtherLab),
        ("ask3.anything", LinkFault::Newer),
        ("ask1.redrive.99.lifecycle.c", LinkFault::Newer),
        ("ask1.redrive.1.life", LinkFault::Broken),
        ("ask1.hold.1.lifecycle.c", LinkFault::Broken),
        ("reveal1.redrive.1.lifecycle.c", LinkFault::Broken),
        ("ask2.w..redrive.1.lifecycle.c.new", LinkFault::Broken),
        ("ask2.x..redrive.1.lifecycle.c.abcd", LinkFault::Broken),
        ("ask2.w._w.redrive.1.lifecycle.c.abcd", LinkFault::Broken),
    ] {
        assert_eq!(Poll::open(link, [0; 4]).err(), Some(fault), "{link}");
    }
    let link = poll("abcd").view().ask_link;
    for end in 0..link.len() {
        assert_eq!(Poll::open(&link[..end], [0; 4]).err(), Some(LinkFault::Broken), "{}", &link[..end]);
    }
}

#[test]
fn lines_beyond_the_limit_are_reported() {
    let result = count(&poll("abcd"), &format!("{}Ann: {{A}}\nTom: {{B}}\n", "\n".repeat(MAX_LINES - 1)));
    assert_eq!(names(&result), [vec!["Ann"], vec![]]);
    assert_eq!(result.tally.left_out, 1);
}

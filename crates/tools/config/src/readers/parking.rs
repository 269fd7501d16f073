//! Recognizes a queue in which an application keeps its own failures.

use crate::check::order::Behavior;
use crate::model::fact::Answers;
use crate::model::{Ask, QueueModel};
use crate::rules::{no_letters, poison_blocks};
use crate::{Answer, AnswerKind, Assumption, Text};

const QUESTION: &str = "holds_failures";

const HOLDS_FAILURES: Assumption = Assumption::new(
    "holds_failures",
    Text {
        en: "Its name suggests that this queue collects failures, and so needs no DLQ of its own.",
        th: "ชื่อคิวบ่งบอกว่าคิวนี้ใช้เก็บข้อความที่ล้มเหลว จึงไม่จำเป็นต้องมี DLQ ของตัวเอง",
    },
);

const ANSWERED: Assumption = Assumption::new(
    "holds_failures",
    Text {
        en: "You answered that this queue only collects failures, so it needs no DLQ of its own.",
        th: "คุณตอบว่าคิวนี้ใช้เก็บเฉพาะข้อความที่ล้มเหลว จึงไม่จำเป็นต้องมี DLQ ของตัวเอง",
    },
);

const FAILURE_WORDS: &str = "error errors failure failures failed poison parking parked parkinglot quarantine quarantined undeliverable unprocessable";

/// Words that say nothing about what a queue is for.
const FILLERS: &str = "aws sqs queue module this fifo lot dev test staging prod production";

/// Words for what any queue carries.
const CONTENTS: &str = "message messages event events job jobs";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// The lowercase words of a name in any naming convention, without its `${…}` parts.
fn words(name: &str) -> Vec<String> {
    let literal = name
        .split("${")
        .enumerate()
        .map(|(at, it)| if at == 0 { it } else { it.split_once('}').map_or("", |it| it.1) });
    let letters: Vec<_> = literal.flat_map(|it| it.chars().chain([' '])).collect();
    let mut spaced = String::new();
    for (at, letter) in letters.iter().enumerate() {
        let is_lower = |at: usize| letters.get(at).is_some_and(char::is_ascii_lowercase);
        if letter.is_ascii_uppercase() && (is_lower(at + 1) || at.checked_sub(1).is_some_and(is_lower)) {
            spaced.push(' ');
        }
        spaced.push(if letter.is_ascii_alphabetic() { letter.to_ascii_lowercase() } else { ' ' });
    }
    spaced.split_whitespace().filter(|word| !is_in(FILLERS, word)).map(str::to_owned).collect()
}

/// What a queue is for, if something suggests that it holds failures.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// `TerminalErrorsQueue`, `failed-orders` and `error-events` hold failures.
    Failures,
    /// `payment-failed-events` may hold events that failed, or events about failed payments.
    Unknown,
}

/// Returns `None` for a queue of work, such as `orders` or `error-reports`.
pub(crate) fn purpose(name: &str) -> Option<Purpose> {
    let mut words = words(name);
    let names_contents = words.last().is_some_and(|it| is_in(CONTENTS, it));
    words.retain(|it| !is_in(CONTENTS, it));
    let last = words.last()?;
    let names_failures = is_in(FAILURE_WORDS, last) || matches!(&words[..], [first, _] if first == "failed");
    // Parking and quarantine are businesses too, but only a message is poison.
    let has_subject = is_in("parking quarantine", last) || (words.len() > 1 && last != "poison");
    names_failures.then_some(if names_contents && has_subject { Purpose::Unknown } else { Purpose::Failures })
}

/// For a queue without a DLQ: lowers the findings about that to notes if it holds failures, and asks if that is unknown.
pub(crate) fn review(model: &mut QueueModel, purpose: Purpose, answers: &Answers) {
    match answers.truth(QUESTION).or((purpose == Purpose::Failures).then_some(true)) {
        Some(true) => {
            let reason = if purpose == Purpose::Failures { HOLDS_FAILURES } else { ANSWERED };
            for rule in [&no_letters::RULE, &poison_blocks::RULE] {
                model.note(rule, reason.clone());
            }
        }
        Some(false) => {}
        None => {
            // Until the answer, failed messages count as kept.
            let ask = Ask::new(QUESTION, AnswerKind::Truth, vec![(Answer::No, model.behavior, None)]);
            let replies = model.asks.iter_mut().flat_map(|it| &mut it.replies).map(|it| &mut it.1);
            for behavior in replies.chain([&mut model.behavior]) {
                *behavior = Behavior { tries: 2, keeps_failures: true, ages_first: false, ..*behavior };
            }
            model.asks.insert(0, ask.missing(QUESTION));
        }
    }
}

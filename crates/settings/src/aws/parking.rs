//! Recognizes a queue in which an application keeps its own failures.

use super::{Queue, Redrive};
use crate::model::QueueModel;
use crate::rules::{no_letters, poison_blocks};
use crate::{Assumption, Text};

const HOLDS_FAILURES: Assumption = Assumption::new(
    "holds_failures",
    Text {
        en: "Its name suggests that this queue collects failures, and so needs no DLQ of its own.",
        th: "ชื่อคิวบ่งบอกว่าคิวนี้ใช้เก็บข้อความที่ล้มเหลว จึงไม่จำเป็นต้องมี DLQ ของตัวเอง",
    },
);

const FAILURE_WORDS: &str = "error errors failure failures failed poison parking parked parkinglot quarantine quarantined undeliverable unprocessable";

/// Words that say nothing about what a queue is for.
const FILLERS: &str = "aws sqs queue module this fifo lot message messages event events job jobs dev test staging prod production";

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
    spaced
        .split_whitespace()
        .filter(|word| FILLERS.split(' ').all(|it| it != *word))
        .map(str::to_owned)
        .collect()
}

/// `TerminalErrorsQueue` and `failed-orders` hold failures, but `error-reports` holds work.
fn names_failures(name: &str) -> bool {
    let words = words(name);
    matches!(&words[..], [first, _] if first == "failed")
        || words.last().is_some_and(|last| FAILURE_WORDS.split(' ').any(|it| it == last))
}

/// For a queue without a consumer: lowers the findings about its missing DLQ to notes, if its name says that it holds failures.
pub(super) fn review(queue: &Queue, model: &mut QueueModel) {
    let is_named = names_failures(&queue.name) || queue.own_name.as_deref().is_some_and(names_failures);
    if is_named && queue.redrive == Redrive::None {
        for rule in [&no_letters::RULE, &poison_blocks::RULE] {
            model.note(rule, HOLDS_FAILURES);
        }
    }
}

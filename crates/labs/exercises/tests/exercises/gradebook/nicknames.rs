//! Generates classes whose names have nicknames, emoji and repeats, and records who sent each message.

use super::generator::Random;

const PREFIXES: [&str; 9] = ["", "", "", "🌸 ", "🌸 ", "🐱", "Nong ", "น้อง ", "M301 "];
const NICKNAMES: [&str; 9] = ["Malee", "Ploy", "PLOY", "ploy", "New", "First", "มาลี", "แซม", "มินนี่"];
const SUFFIXES: [&str; 7] = ["", "", "", " 🌸", "🐱", " Jaidee", " ใจดี"];
const REMARKS: [&str; 6] = ["", "", "", "ส่งงานค่ะ ", "sorry ", "👉 "];

/// The layouts of one message.
pub(crate) const CHATS: [&str; 10] = [
    "10:32 {name} {remark}{code}",
    "10.32 น. {name} {remark}\n{code}",
    "10:32\t{name}\t{remark}{code}",
    "[23/12/26, 10:32:11] {name}: {remark}{code}",
    "10:32:11 From {name} to Everyone:\n\t{remark}{code}",
    "{name} — Today at 10:32\n{remark}{code}",
    "{name} {remark}{code}",
    "{name}: {remark}{code}",
    "{code} {name}",
    "{name}\n{code}",
];

pub(crate) struct Message {
    pub(crate) name: String,
    /// The numbers of its lines.
    pub(crate) lines: std::ops::Range<u32>,
}

/// The text of 16 messages by 10 students, and the messages. `code` gives each message's code, from its index and sender.
pub(crate) fn class(
    seed: u64,
    heading: &str,
    layout: &str,
    code: impl Fn(usize, &str) -> String,
) -> (String, Vec<Message>) {
    let mut random = Random(seed);
    let mut name = |_| [&PREFIXES[..], &NICKNAMES, &SUFFIXES].map(|parts| random.pick(parts)).concat();
    let names: Vec<String> = (0..10).map(&mut name).collect();
    let mut text = heading.to_owned();
    let next_line = |text: &str| u32::try_from(text.lines().count()).unwrap() + 1;
    let mut messages = Vec::new();
    for index in 0..16 {
        let name = names.get(index).unwrap_or_else(|| &names[random.below(names.len())]).clone();
        let first = next_line(&text);
        let message = layout.replace("{name}", &name).replace("{remark}", random.pick(&REMARKS));
        text += &message.replace("{code}", &code(index, &name));
        text.push('\n');
        messages.push(Message { name, lines: first..next_line(&text) });
    }
    (text, messages)
}

pub(crate) fn sender_of(messages: &[Message], line: u32) -> &str {
    &messages.iter().find(|it| it.lines.contains(&line)).unwrap().name
}

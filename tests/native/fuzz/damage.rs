//! Mutates samples at random, using a seeded generator.

use crate::corpus::Sample;

/// The fuzzing dictionary: tokens that the parsers look for, and tokens that break syntax.
const WORDS: &[&str] = &[
    "\u{1b}[2J",
    "\\u001b",
    ";",
    "{",
    "}",
    "[",
    "]",
    "\"",
    ":",
    ",",
    "\\",
    "\\u0000",
    "\\ud800",
    "\u{feff}",
    "\u{0}",
    "\n",
    "\r\n",
    "null",
    "-0",
    "1e999",
    "99999999999999999999",
    "{\"Messages\":[",
    "\"Body\":",
    "\"payload_encoding\":\"base64\"",
    "\"headers\":{",
    "\"headers\":[",
    "x-death",
    "kafka_dlt-original-topic",
    "__connect.errors.topic",
    "\"jid\":\"\"",
    "\"args\":[",
    "\"data\":\"////\"",
    "NServiceBus.",
    "CreateTime:",
    "Partition:0\t",
    "NO_HEADERS\t",
    "\n\tat ",
    "\t",
    ",__connect.errors.exception.stacktrace:",
    "\"specversion\":\"1.0\"",
    "\"SentTimestamp\":\"\"",
    "\u{0e01}\u{0e33}",
    "jsonencode(",
    "${",
    "<<-EOF\n",
    "for_each = ",
    "optional(",
    "dynamic \"",
    "aws_sqs_queue.",
    "/*",
    "#",
    "!Ref ",
    "&a ",
    "*a",
    "<<: ",
    "|-\n",
    "'",
    "(",
    ")",
    "x-message-ttl",
    "*/5 ",
    "@reboot ",
    "CRON_TZ=",
    "%",
];

/// A seeded xorshift random number generator.
pub(crate) struct Rng(pub(crate) u64);

impl Rng {
    /// Returns a seed for another generator.
    pub(crate) fn seed(&mut self) -> u64 {
        self.below(usize::MAX);
        self.0
    }

    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 >> 11).unwrap_or(usize::MAX) % bound.max(1)
    }
}

/// Replaces one word or number with a boundary value.
fn replace_token(rng: &mut Rng, bytes: &mut Vec<u8>) {
    const VALUES: &[&str] = &[
        "",
        "0",
        "-1",
        "4294967295",
        "9223372036854775807",
        "18446744073709551615",
        "null",
        "{}",
        "[]",
        "กำ",
        "\\u001b",
        "\\ud800",
    ];
    let at = rng.below(bytes.len());
    let Some(start) = (at..bytes.len()).find(|at| bytes[*at].is_ascii_alphanumeric()) else { return };
    let before = bytes[..start].iter().rev().take_while(|byte| byte.is_ascii_alphanumeric()).count();
    let after = bytes[start..].iter().take_while(|byte| byte.is_ascii_alphanumeric()).count();
    bytes.splice(start - before..start + after, VALUES[rng.below(VALUES.len())].bytes());
}

/// Picks a random sample and mutates it in a few places, such as by truncating, splicing, nesting or overwriting.
pub(crate) fn mutate(rng: &mut Rng, samples: &[Sample]) -> Sample {
    let Sample { name, mut bytes } = samples[rng.below(samples.len())].clone();
    // Half of the inputs keep their syntax, so that they get past the parser.
    if rng.below(2) == 0 {
        for _ in 0..=rng.below(3) {
            replace_token(rng, &mut bytes);
        }
        return Sample { name, bytes };
    }
    for _ in 0..=rng.below(6) {
        let at = rng.below(bytes.len() + 1);
        match rng.below(11) {
            0 => bytes.truncate(at),
            1 => drop(bytes.drain(..at)),
            2 if !bytes.is_empty() => {
                let at = at.min(bytes.len() - 1);
                bytes[at] ^= 1 << rng.below(8);
            }
            3 => bytes.insert(at, u8::try_from(rng.below(256)).unwrap_or(0)),
            4 | 5 => {
                let word = WORDS[rng.below(WORDS.len())].as_bytes();
                bytes.splice(at..at, word.iter().copied());
            }
            6 => {
                let other = &samples[rng.below(samples.len())].bytes;
                let from = rng.below(other.len());
                let to = from + rng.below(other.len() - from);
                bytes.splice(at..at, other[from..to].iter().copied());
            }
            7 => {
                let to = at + rng.below(bytes.len() + 1 - at);
                let copy = bytes[at..to].to_vec();
                bytes.splice(at..at, copy);
            }
            8 => {
                let depth = rng.below(3_000);
                bytes.splice(at..at, std::iter::repeat_n(b"[{"[rng.below(2)], depth));
            }
            9 => {
                let to = at + rng.below(bytes.len() + 1 - at);
                drop(bytes.drain(at..to));
            }
            _ => {
                let other = &samples[rng.below(samples.len())].bytes;
                bytes.push(b'\n');
                bytes.extend_from_slice(other);
            }
        }
    }
    Sample { name, bytes }
}

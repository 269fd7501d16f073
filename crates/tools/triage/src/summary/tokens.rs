//! Splits a field's value into text, IDs and times, and numbers that may be counters or codes.

/// A longer value is compared as it is.
pub(super) const MAX_BYTES: usize = 4_000;

/// The words that introduce a code, besides those that end in one of [`CODE_SUFFIXES`].
const CODE_WORDS: &str = "action category command err errno exit http hresult kind level mode priority rc reason \
    response result returned schema signal v";
const CODE_SUFFIXES: [&str; 7] = ["code", "error", "exception", "state", "status", "type", "version"];

/// The words that introduce an ID, a time or a counter, in the singular.
const COUNTER_WORDS: &str = "account acct attempt batch byte correlation count counter customer device duration \
    elapsed id index invoice item job latency length line millis ms offset ord order partition pid position \
    record req request retries retry row second seq sequence session shard size span tenant time timestamp \
    trace transaction txn user";

/// The words that name an ID only before `id`. Alone, a field such as `job` can hold the number of a job type.
const ID_OWNERS: &str = "charge event job message operation payment request task transaction";

/// The words that follow a counter.
const COUNTED_WORDS: &str = "attempts bytes items records retries rows times tries";

/// The units that follow a duration, with or without a space.
const TIME_UNITS: &str = "ns \u{b5}s ms msec millis milliseconds s sec secs seconds mins minutes hours";

/// The prefixes of random IDs, as in Stripe's `ch_…`.
const ID_PREFIXES: &str = "acct call ch cus evt msg pi pm req sub txn";

/// How the paths end whose whole value S3 generates.
const GENERATED: [&str; 5] =
    [".x-amz-request-id", ".x-amz-id-2", ".object.eTag", ".object.versionId", ".object.sequencer"];

/// What the text around a number says about it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Counter,
    Unnamed,
    /// It follows a word in capitals.
    CodeLike,
}

/// The place of a number, by which it is matched across a field's values.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Slot {
    /// The last word before it.
    label: String,
    /// How many numbers and IDs are between that word and it.
    distance: usize,
    pub(super) role: Role,
}

pub(super) enum Token {
    /// A word, a code or punctuation.
    Text,
    /// An ID, time or duration, recognized by its form.
    Variable,
    Number(Slot),
}

pub(super) struct Tokenizer {
    /// The role that the field's name gives to a number; `None` for a code.
    field_role: Option<Role>,
    is_generated: bool,
}

impl Tokenizer {
    pub(super) fn new(path: &str) -> Self {
        let is_generated = GENERATED.iter().any(|it| path.ends_with(it));
        let name = path.strip_prefix("body").unwrap_or(path);
        let field_role =
            if is_in(ID_OWNERS, last_word(name).1) { Some(Role::Unnamed) } else { role_after(name) };
        Tokenizer { field_role, is_generated }
    }

    /// The pieces of the value, which add up to it.
    pub(super) fn split<'a>(&self, value: &'a str) -> Vec<(&'a str, Token)> {
        if self.is_generated || value.len() > MAX_BYTES {
            return vec![(value, if self.is_generated { Token::Variable } else { Token::Text })];
        }
        let (mut tokens, mut at, mut label, mut distance) = (Vec::new(), 0, 0..0, 0);
        // A value that is one number stays whole, with its fraction.
        let is_decimal = decimal(value) == value.len();
        while at < value.len() {
            let (before, rest) = value.split_at(at);
            let word = leading(rest, |it| it.is_ascii_alphanumeric());
            let role = || self.role(value, label.end, at, distance);
            let (length, token) = if word.is_empty() {
                (leading(rest, |it| !it.is_ascii_alphanumeric()).len(), Token::Text)
            } else if let Some(length) = variable(before, rest, word, || role().is_none()) {
                distance += 1;
                (length, Token::Variable)
            } else if digits(word) == word.len() || word.len() >= 6 && is_hex(word) {
                let slot = role().map(|role| Slot { label: value[label.clone()].to_owned(), distance, role });
                distance += 1;
                (word.len(), slot.map_or(Token::Text, Token::Number))
            } else {
                let stem = word.trim_end_matches(|it: char| it.is_ascii_digit());
                let length = if stem != word && is_in("account customer order tenant user", stem) {
                    stem.len()
                } else {
                    word.len()
                };
                (label, distance) = (at..at + length, 0);
                (length, Token::Text)
            };
            let length = if is_decimal { rest.len() } else { length };
            tokens.push((&rest[..length], token));
            at += length;
        }
        tokens
    }

    /// The role of the number that starts at `at`, where the last word ended at `label_end`; `None` for a code.
    fn role(&self, value: &str, label_end: usize, at: usize, distance: usize) -> Option<Role> {
        let (label, gap) = value[..at].split_at(label_end);
        let after = &value[at + decimal(&value[at..])..];
        // The field's name describes a lone number, also with a prefix as in `o-17`.
        if after.is_empty() && (at == 0 || label.len() == 1 && label != "v" && gap == "-") {
            return self.field_role;
        }
        if label.is_empty() && self.field_role.is_none() && !value.contains(' ') {
            return None;
        }
        let role = role_after(label)?;
        let next = leading(after.strip_prefix(' ').unwrap_or_default(), char::is_alphanumeric);
        // In `cannot save order: 1062`, the word ends a clause and does not name the number.
        let is_named = matches!(gap, "" | " " | "." | "-" | "_" | "/" | "#" | " #" | "=" | ":")
            || distance == 0 && last_word(label).1.eq_ignore_ascii_case("id");
        Some(match role {
            _ if is_in(COUNTED_WORDS, next) => Role::Counter,
            Role::Counter if !is_named => Role::Unnamed,
            role => role,
        })
    }
}

/// The role of a number after this text; `None` for a code. In `order_id`, the word before `id` decides.
fn role_after(text: &str) -> Option<Role> {
    let (before, last) = last_word(text);
    let owner = Some(last_word(before).1).filter(|it| !it.is_empty() && is_in("id no number", last));
    let word = owner.unwrap_or(last);
    let lowercase = word.to_ascii_lowercase();
    if is_in(CODE_WORDS, word) || CODE_SUFFIXES.iter().any(|it| lowercase.ends_with(it)) {
        None
    } else if owner.is_some_and(|it| is_in(ID_OWNERS, it))
        || is_in(COUNTER_WORDS, word)
        || word.strip_suffix('s').is_some_and(|it| is_in(COUNTER_WORDS, it))
    {
        Some(Role::Counter)
    } else if word.len() > 1 && word.bytes().all(|it| it.is_ascii_uppercase()) {
        Some(Role::CodeLike)
    } else {
        Some(Role::Unnamed)
    }
}

/// The text before the last word, and that word. A capital starts a word, as in `orderId`.
fn last_word(text: &str) -> (&str, &str) {
    let text = text.trim_end_matches(|it: char| !it.is_ascii_alphabetic());
    let is_capital = |it: char| it.is_ascii_uppercase();
    let before = match text.trim_end_matches(|it: char| it.is_ascii_lowercase()) {
        rest if rest == text => rest.trim_end_matches(is_capital),
        rest => rest.strip_suffix(is_capital).unwrap_or(rest),
    };
    text.split_at(before.len())
}

/// The length of the ID, time or duration at the start of `rest`, whose first word is `word`.
fn variable(before: &str, rest: &str, word: &str, is_code: impl Fn() -> bool) -> Option<usize> {
    let is_whole = |length: &usize| !rest[*length..].starts_with(|it: char| it.is_ascii_alphanumeric());
    let is_epoch = word.len() == 10 && digits(word) == 10 && word.starts_with('1');
    let may_be_code = || {
        date(rest)
            .or_else(|| ip_address(rest))
            .or_else(|| is_epoch.then(|| decimal(rest)))
            .or_else(|| (word.len() >= 12 && is_hex(word)).then_some(word.len()))
    };
    form(rest, "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx")
        .or_else(|| time(rest))
        .or_else(|| is_random_id(before, word).then_some(word.len()))
        .or_else(|| may_be_code().filter(|_| !is_code()))
        .filter(is_whole)
        // `renew_12m` is a name.
        .or_else(|| duration(rest).filter(|_| !before.ends_with(['_', '-', '.'])))
}

fn is_random_id(before: &str, word: &str) -> bool {
    let is_ulid = word.len() == 26
        && word.starts_with("01")
        && !word.contains(|it: char| it.is_ascii_lowercase() || "ILOU".contains(it));
    let is_prefixed = || {
        let class = |it: u8| (it.is_ascii_digit(), it.is_ascii_uppercase());
        let starts_piece = |it: &&[u8]| {
            class(it[0]) != class(it[1]) && !(it[0].is_ascii_uppercase() && it[1].is_ascii_lowercase())
        };
        // A name in camel case has longer pieces.
        let pieces = 1 + word.as_bytes().windows(2).filter(starts_piece).count();
        before.ends_with('_') && is_in(ID_PREFIXES, last_word(before).1) && pieces * 3 > word.len()
    };
    is_ulid || word.len() >= 16 && is_hex(word) || word.len() >= 14 && is_prefixed()
}

fn date(text: &str) -> Option<usize> {
    ["2099-99-99", "2099/99/99", "99/99/2099"].iter().find_map(|it| form(text, it))
}

/// A time of day, with its date, fraction and offset if it has them.
fn time(text: &str) -> Option<usize> {
    let start = date(text).filter(|it| text[*it..].starts_with(['T', ' '])).map_or(0, |it| it + 1);
    let seconds =
        start + form(&text[start..], "99:99:99").or_else(|| form(&text[start..], "20999999T999999"))? - 2;
    let end = seconds + decimal(&text[seconds..]);
    Some(end + ["Z", "+99:99", "-99:99", "+9999"].iter().find_map(|it| form(&text[end..], it)).unwrap_or(0))
}

/// A duration such as `30 ms` or `1m30.5s`, without its last unit.
fn duration(text: &str) -> Option<usize> {
    let number = Some(decimal(text)).filter(|it| *it > 0)?;
    let rest = &text[number..];
    if let Some(smaller) = rest.strip_prefix(['h', 'm']).and_then(duration) {
        return Some(number + 1 + smaller);
    }
    let unit = leading(rest.strip_prefix(' ').unwrap_or(rest), |it| it.is_alphanumeric() || it == '_');
    let is_plural_status = unit == "s" && matches!(text[..number].parse(), Ok(400..=599));
    (TIME_UNITS.split(' ').any(|it| it == unit) && !is_plural_status).then_some(number)
}

fn ip_address(text: &str) -> Option<usize> {
    let address = leading(text, |it| it.is_ascii_digit() || it == '.').trim_end_matches('.');
    (address.split('.').count() == 4 && address.split('.').all(|it| it.parse::<u8>().is_ok()))
        .then_some(address.len())
}

/// The pattern's length if the text starts with it. `9` matches a digit, and `x` a hexadecimal digit.
fn form(text: &str, pattern: &str) -> Option<usize> {
    let fits = |(byte, expected): (u8, u8)| match expected {
        b'9' => byte.is_ascii_digit(),
        b'x' => byte.is_ascii_hexdigit(),
        _ => byte == expected,
    };
    (text.len() >= pattern.len() && text.bytes().zip(pattern.bytes()).all(fits)).then_some(pattern.len())
}

fn decimal(text: &str) -> usize {
    let whole = digits(text);
    let fraction = text[whole..].strip_prefix('.').map_or(0, digits);
    if whole > 0 && fraction > 0 { whole + 1 + fraction } else { whole }
}

fn digits(text: &str) -> usize {
    leading(text, |it| it.is_ascii_digit()).len()
}

/// Without a digit, it could be a word.
fn is_hex(word: &str) -> bool {
    word.bytes().all(|it| it.is_ascii_hexdigit()) && word.bytes().any(|it| it.is_ascii_digit())
}

fn leading(text: &str, accepts: impl Fn(char) -> bool) -> &str {
    &text[..text.find(|it| !accepts(it)).unwrap_or(text.len())]
}

fn is_in(words: &str, word: &str) -> bool {
    !word.is_empty()
        && words.as_bytes().split(|it| *it == b' ').any(|it| it.eq_ignore_ascii_case(word.as_bytes()))
}

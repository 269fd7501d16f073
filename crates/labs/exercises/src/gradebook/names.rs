//! Distinguishes a person's name from message text, in formats that do not mark where a name ends.
//!
//! These are heuristics, so they lean towards "not a name": an unattributed code is listed, but a wrong name is a wrong grade.

/// The maximum length of a name, in bytes. A Thai character takes three.
const MAX_NAME: usize = 240;

/// The maximum number of words in a name, enough for a title and first, middle and last names.
pub(super) const MAX_WORDS: usize = 5;

const ENGLISH_WORDS: &str = "about above absent add added after afternoon again all also am and another answer answers are \
    assignment at attached attempt below bonus but bye can case cases chapter check class code codes comment complete \
    completed completion correct corrected correction dear did done drill edit edited evening everyone ex example exercise \
    exercises extra final finally find finished first fix fixed for forgot forwarded friend from fyi good got greetings \
    have hello here here's hey hi homework hw i i'm i've is it it's its just lab last late lesson level link look me \
    message mine more morning my new next no none not note now of oh ok okay one oops other our pass passed please pls \
    prof professor progress ps question re ready redo resend resending resubmit resubmitting result results second see \
    send sending sent set sir solution solved sorry submission submit submitted submitting sure task teacher thank thanks \
    that the there these third this three thx to today total try two typo update updated was we week what with work yes \
    yesterday you your \
    joined left photo photos sticker stickers video videos";

const THAI_WORDS: &str =
    "ส่ง งาน ครู และ กับ แก้ รูป สติกเกอร์ วิดีโอ ผ่าน ครบ สวัสดี โอเค ค่า จ้า จ้ะ นะ ฮะ รวม หมายเหตุ เพิ่ม ผม";
const THAI_STARTS: &str =
    "ข้อ ของ งานที่ งานข ส่งให ส่งช้า ส่งเพิ่ม ส่งแทน ส่งข้อ ขอส่ง มาส่ง ฝากส่ง บทที่ ชุดที่ สัปดาห์ อันที่ อันแรก";
const THAI_PARTS: &str = "ครับ คร้าบ ค้าบ ค่ะ นะคะ ส่งงาน การบ้าน อาจารย์ คุณครู รหัส โค้ด ขอบคุณ ขอโทษ แล้ว เสร็จ แบบฝึก นี้ นี่ \
    ด้วย ไม่ อีก เพิ่มเติม แก้ไข ลืม คำตอบ ลิงก์ เรียบร้อย ทั้งหมด เมื่อวาน หน่อย สุดท้าย";
const THAI_ENDS: &str = "คะ คับ งับ ค่า จ้า จ้ะ ฮะ น้า";

const TITLES: &str = "mr mrs ms miss dr master นาย นาง นางสาว นส ดช ดญ เด็กชาย เด็กหญิง คุณ";

/// Lowercase words inside a capitalized name.
const NAME_PARTICLES: [&str; 10] = ["al", "bin", "binti", "da", "de", "der", "la", "na", "van", "von"];

pub(super) fn is_thai(character: char) -> bool {
    ('\u{e01}'..='\u{e5b}').contains(&character)
}

fn is_letter(character: char) -> bool {
    character.is_alphabetic() || is_thai(character)
}

/// Whether a text has no letter and no digit, like an emoji.
pub(super) fn is_symbols(text: &str) -> bool {
    !text.contains(|it: char| is_letter(it) || it.is_numeric())
}

/// The name that has at least the first `length` of `words`, and ends before a word that is typical of messages.
pub(super) fn extended(words: &[String], length: usize) -> String {
    let more = words.iter().skip(length).take_while(|word| !is_message_word(word)).count();
    words[..words.len().min(length + more)].join(" ")
}

/// A name with single spaces between its words.
pub(super) fn tidy(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Normalizes a name for comparison: lowercase, with single spaces.
pub(super) fn key(name: &str) -> String {
    tidy(name).to_lowercase()
}

/// Normalizes an ID for comparison. Drops leading zeros, as spreadsheets do, and converts Thai and full-width digits to ASCII.
pub(super) fn id_key(id: &str) -> String {
    let digit = |it: char, zero: char| char::from_digit(u32::from(it).checked_sub(zero.into())?, 10);
    let ascii = |it| digit(it, '๐').or_else(|| digit(it, '０'));
    key(id).chars().map(|it| ascii(it).unwrap_or(it)).skip_while(|it| *it == '0').collect()
}

/// A name's words in lowercase, without titles, dots, commas, hyphens, or anything from the first `(` on.
fn bare_words(name: &str) -> Vec<String> {
    let words = name.split('(').next().unwrap_or_default().split_whitespace().filter(|word| !is_title(word));
    let mut words: Vec<String> =
        words.take(2 * MAX_WORDS).map(|word| key(word).replace(['.', ',', '-'], "")).collect();
    if let Some(first) = words.first_mut() {
        remove_thai_title(first);
    }
    words
}

/// A Thai title is often written without a space.
fn remove_thai_title(word: &mut String) {
    let titles = TITLES.split(' ').filter(|title| title.contains(is_thai) && word.starts_with(title));
    word.drain(..titles.map(str::len).max().unwrap_or(0));
}

/// A name's bare words, which are the same whether the surname or the given name comes first.
pub(super) fn sorted_words(name: &str) -> Vec<String> {
    let mut words = bare_words(&name.replace(',', " "));
    words.iter_mut().skip(1).for_each(remove_thai_title);
    words.retain(|word| !word.is_empty());
    words.sort();
    words
}

/// Whether one of two names has every word of the other, which is not empty.
pub(super) fn one_has_all_words(one: &[String], other: &[String]) -> bool {
    let is_within =
        |part: &[String], whole: &[String]| !part.is_empty() && part.iter().all(|word| whole.contains(word));
    is_within(one, other) || is_within(other, one)
}

/// Whether two names match only in another order of their words, as Jaidee Malee and Malee Jaidee do.
pub(super) fn are_reordered(one: &str, other: &str) -> bool {
    differ_clearly(one, other) && one_has_all_words(&sorted_words(one), &sorted_words(other))
}

/// Whether neither name appears as whole words in the other. Anan may be Anan Lee, but is not Ananda.
pub(super) fn differ_clearly(one: &str, other: &str) -> bool {
    let is_within = |part: &[String], whole: &[String]| {
        let part = part.concat();
        let starts_at = |start: usize| {
            let mut rests = whole[start..].iter().scan(&*part, |rest, word| {
                *rest = rest.strip_prefix(&**word)?;
                Some(*rest)
            });
            rests.any(str::is_empty)
        };
        part.is_empty() || (0..whole.len()).any(starts_at)
    };
    let [one, other] = [one, other].map(bare_words);
    !is_within(&one, &other) && !is_within(&other, &one)
}

/// Tidies a name from a position that the format reserves for names; `None` if it is empty or too long.
pub(super) fn marked(name: &str) -> Option<String> {
    Some(tidy(name)).filter(|name| !name.is_empty() && name.len() <= MAX_NAME)
}

/// Whether a text is only a title, such as Mr.
pub(super) fn is_title(text: &str) -> bool {
    let bare = text.replace(['.', ' '], "");
    TITLES.split(' ').any(|it| it.eq_ignore_ascii_case(&bare))
}

pub(super) fn is_message_word(word: &str) -> bool {
    let word = word.trim_matches(|it| !is_letter(it));
    if word.contains(is_thai) {
        THAI_WORDS.split(' ').any(|it| word == it)
            || THAI_STARTS.split(' ').any(|it| word.starts_with(it))
            || THAI_PARTS.split(' ').any(|it| word.contains(it))
            || THAI_ENDS.split(' ').any(|it| word.ends_with(it))
    } else {
        let word = word.replace('’', "'");
        ENGLISH_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(&word))
    }
}

/// Whether a text is short, has an alphabetic character, and has no `:`, `?`, `!` or word typical of messages.
pub(super) fn may_be_name(text: &str) -> bool {
    text.len() <= MAX_NAME
        && text.contains(is_letter)
        && !text.contains([':', '?', '!'])
        && text.split_whitespace().count() <= MAX_WORDS
        && !text.split_whitespace().any(is_message_word)
}

/// How many words at the start are written like one name: in one script, and capitalized alike.
pub(super) fn name_length(words: &[&str]) -> usize {
    let Some(first) = words.first().filter(|word| may_be_name(word)) else { return 0 };
    let is_capitalized = |word: &str| !word.starts_with(char::is_lowercase);
    let continues = |word: &&&str| {
        let is_number = word.len() <= 3 && word.bytes().all(|it| it.is_ascii_digit());
        let is_nickname = word.starts_with('(') && word.ends_with(')');
        let is_alike = word.contains(is_thai) == first.contains(is_thai)
            && (is_capitalized(word) == is_capitalized(first) || NAME_PARTICLES.contains(word));
        is_number || (may_be_name(word) && (is_alike || is_nickname))
    };
    1 + words.iter().skip(1).take_while(continues).count()
}

/// Whether a whole text looks like a name. Stricter than `may_be_name`, for text that the format does not mark as a name.
pub(super) fn looks_like_name(text: &str) -> bool {
    if !may_be_name(text) {
        return false;
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let max_words = if text.starts_with(char::is_lowercase) { 2 } else { 4 };
    words.len() <= max_words && name_length(&words) == words.len()
}

/// Whether a word is written like a student ID: `6501234`, `B6501234`, `65-0123-4`.
pub(super) fn looks_like_id(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    digits >= 3
        && digits * 2 >= word.len()
        && word.len() <= 24
        && word.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-')
}

/// The ID and the name in `6501234 Malee` or `Malee 6501234`. The ID is empty if there is none.
pub(super) fn split_id(text: &str) -> (&str, &str) {
    let text = text.trim();
    let is_id = |word: &str| word.len() >= 4 && looks_like_id(word);
    let first = text.split_once(' ').filter(|(id, _)| is_id(id));
    let last = text.rsplit_once(' ').map(|(name, id)| (id, name)).filter(|(id, _)| is_id(id));
    let whole = if is_id(text) { (text, "") } else { ("", text) };
    first.or(last).map_or(whole, |(id, name)| (id, name.trim_matches([' ', ',', ';', '-'])))
}

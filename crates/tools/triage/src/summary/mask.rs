//! Replaces IDs, times, durations and counters with `*`, and keeps words and codes.
//!
//! Rules select exact values and never a masked one, so the mask can change without changing what a saved rule means.

use super::tokens::{Role, Slot, Token, Tokenizer};
use std::collections::{BTreeMap, BTreeSet};

/// A number that nothing names is a counter once it has more distinct values than this.
const MAX_UNNAMED: usize = 20;

/// The same limit for numbers that are written like codes, such as `503` or `ORA-00060`.
const MAX_CODE_LIKE: usize = 200;

/// The mask for one field. Whether a number is a counter can depend on the field's other values, so observe them all first.
pub(super) struct Mask {
    tokenizer: Tokenizer,
    /// The distinct numbers in each slot, or `None` once it is known to be a counter.
    slots: BTreeMap<Slot, Option<BTreeSet<String>>>,
}

impl Mask {
    pub(super) fn new<'a>(path: &str, values: impl IntoIterator<Item = &'a str>) -> Self {
        let mut mask = Mask { tokenizer: Tokenizer::new(path), slots: BTreeMap::new() };
        for value in values {
            mask.observe(value);
        }
        mask
    }

    /// Returns whether the mask now hides more than before. It never hides less.
    pub(super) fn observe(&mut self, value: &str) -> bool {
        let mut has_changed = false;
        for (text, token) in self.tokenizer.split(value) {
            let Token::Number(slot) = token else { continue };
            let role = slot.role;
            let entry = self.slots.entry(slot).or_insert_with(|| Some(BTreeSet::new()));
            if entry.as_mut().is_some_and(|seen| seen.insert(text.to_owned()) && is_counter(role, seen)) {
                (*entry, has_changed) = (None, true);
            }
        }
        has_changed
    }

    pub(super) fn apply(&self, value: &str) -> String {
        let masked = self.tokenizer.split(value).into_iter().map(|(text, token)| match token {
            Token::Variable => "*",
            Token::Number(slot) if self.slots.get(&slot) == Some(&None) => "*",
            _ => text,
        });
        masked.collect()
    }
}

fn is_counter(role: Role, numbers: &BTreeSet<String>) -> bool {
    let is_http_status =
        |it: &&String| matches!(it.parse(), Ok(200..=208 | 300..=308 | 400..=431 | 451 | 499..=530));
    let others = numbers.len() - numbers.iter().filter(is_http_status).count();
    match role {
        Role::Counter => others > 0,
        Role::Unnamed => others > MAX_UNNAMED,
        Role::CodeLike => others > MAX_CODE_LIKE,
    }
}

#[cfg(test)]
mod tests {
    use super::{Mask, Tokenizer};
    use proptest::prelude::{Strategy, prop, prop_assert_eq, prop_oneof, proptest};

    fn word_or_code() -> impl Strategy<Value = String> {
        prop_oneof![
            "[a-zA-Z]{1,24}",
            "[a-f]{6,20}",
            "[\u{e01}-\u{e2e}]{2,8}",
            "[a-z]{3,9}[_.-][vV][0-9]{1,2}",
            "([A-Z][a-z]{3,6}[0-9]{0,2}){2,4}",
            "(HTTP |HTTP/1\\.1 |status=|code: |errno |exit |error -|SQLSTATE )[0-9]{1,10}",
            "(E|ORA-|TS|ERR_)[0-9]{3,5}",
            "0x[0-9A-F]{8}",
            "40[0-9]|50[0-4]",
        ]
    }

    fn variable() -> impl Strategy<Value = String> {
        prop_oneof![
            "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}",
            "[0-9][0-9a-f]{15,63}",
            "20[0-9]{2}-0[1-9]-1[0-9][T ]1[0-9]:[0-5][0-9]:[0-5][0-9](\\.[0-9]{3})?(Z|\\+07:00)?",
        ]
    }

    proptest! {
        #[test]
        fn no_word_or_code_is_ever_hidden(
            rows in prop::collection::vec((word_or_code(), variable(), word_or_code(), 0..99_999), 1..40),
            gap in "[ /|_]|: |, ",
            path in "error|body\\.(id|job|size|request_id)",
        ) {
            let values: Vec<_> =
                rows.iter().map(|(a, id, b, n)| format!("{a}{gap}{id}{gap}{b}, after {n}ms")).collect();
            let mask = Mask::new(&path, values.iter().map(String::as_str));
            for (value, (a, _, b, _)) in values.iter().zip(&rows) {
                prop_assert_eq!(mask.apply(value), format!("{a}{gap}*{gap}{b}, after *ms"));
            }
        }

        #[test]
        fn the_tokens_of_any_value_add_up_to_it(
            parts in prop::collection::vec((prop_oneof![4 => "[0-9]{1,18}", 1 => word_or_code(), 1 => variable()], "\\.|[ :_Thms\u{b5}-]?"), 1..8),
            path in "error|body\\.(id|x|status)",
        ) {
            let text: String = parts.iter().flat_map(|(part, gap)| [part.as_str(), gap]).collect();
            for value in text.char_indices().flat_map(|(at, _)| [&text[..at], &text[at..]]) {
                let tokens = Tokenizer::new(&path).split(value);
                prop_assert_eq!(tokens.iter().map(|it| it.0).collect::<String>(), value);
            }
        }
    }

    fn is_one_kind(path: &str, values: [&str; 2]) -> bool {
        let mask = Mask::new(path, values);
        mask.apply(values[0]) == mask.apply(values[1])
    }

    #[test]
    fn two_codes_stay_apart() {
        for (path, a, b) in [
            ("body.job", "charge_v2", "refresh_v2"),
            ("body.job", "charge_v1", "charge_v2"),
            ("body.plan", "renew_1m", "renew_12m"),
            ("body.x", "402", "503"),
            ("body.x", "51", "05"),
            ("body.job", "1", "2"),
            ("body.type_id", "1", "2"),
            ("body.error.id", "1062", "1213"),
            ("body.api_version", "2023-10-16", "2024-04-10"),
            ("error", "POST /order 402", "POST /order 503"),
            ("error", "attempt 3: 1062", "attempt 3: 1213"),
            ("error", "cannot save order: 1062", "cannot save order: 1213"),
            ("error", "code 14 retries exhausted", "code 16 retries exhausted"),
            ("error", "too many 429s", "too many 503s"),
            ("error", "550 5.1.1", "550 5.7.1"),
        ] {
            assert!(!is_one_kind(path, [a, b]), "{a}");
        }
    }

    #[test]
    fn two_ids_times_or_counters_are_one_kind() {
        for (path, a, b) in [
            ("body.orderId", "17", "18"),
            ("body.event_id", "e-17", "e-18"),
            ("body.elapsed_ms", "17.5", "1800"),
            ("body.x", "1773489600000", "1773489600001"),
            ("body.x", "1773489600000.0", "1773489600001.25"),
            ("body.x", "1773489600000000.5", "1773489600000001"),
            ("body.x", "01ARZ3NDEKTSV4RRFFQ69G5FAV", "01BX5ZZKBKACTAV9WEVGEMMVRZ"),
            ("error", "took 1m30.5s", "took 59s"),
            ("error", "after 30.01 seconds", "after 31 seconds"),
            ("error", "after 3 attempts", "after 4 attempts"),
            ("error", "attempt 1/5 for user17", "attempt 2/5 for user9"),
            ("error", "refused by 10.0.0.7:5432", "refused by 10.0.1.19:5432"),
            ("error", "ch_3MmlLrLkdIwHu7ix0snN0B15", "ch_1NirD82eZvKYlo2CIvbtLWuY"),
        ] {
            assert!(is_one_kind(path, [a, b]), "{a}");
        }
    }
}

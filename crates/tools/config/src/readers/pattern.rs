//! Matches names against the patterns of RabbitMQ: regular expressions in policies, and `*` and `#` in topic bindings.

/// The longest policy pattern that is compiled, in bytes.
const MAX_LENGTH: usize = 4096;

/// The most paths that a backtracking search may have to try; the engine has no limit of its own.
const MAX_PATHS: usize = 2_000_000;

/// PCRE syntax that the libraries accept with another meaning.
const MISREAD: [&str; 7] = ["*+", "++", "?+", "}+", r"\<", r"\>", "{,"];

/// Compiles an ECMAScript regular expression from its source and flags; `None` if it is invalid.
pub type RegexEngine = fn(source: &str, flags: &str) -> Option<RegexMatcher>;

/// A compiled regular expression: returns whether it matches anywhere in a text.
pub type RegexMatcher = Box<dyn Fn(&str) -> bool>;

pub(crate) fn builtin_engine(source: &str, flags: &str) -> Option<RegexMatcher> {
    let regex = regress::Regex::with_flags(source, flags).ok()?;
    Some(Box::new(move |text| regex.find(text).is_some()))
}

/// A compiled policy pattern. The broker uses PCRE.
pub(crate) enum Pattern<'a> {
    Linear(regex_lite::Regex),
    Backtracking(RegexMatcher, &'a str),
    /// Invalid, too long or complex, or with syntax that only PCRE reads correctly.
    Unsupported,
}

impl<'a> Pattern<'a> {
    pub(crate) fn new(source: &'a str, engine: RegexEngine) -> Self {
        if source.len() > MAX_LENGTH || MISREAD.iter().any(|it| source.contains(it)) {
            return Pattern::Unsupported;
        }
        if let Ok(regex) = regex_lite::Regex::new(source) {
            return Pattern::Linear(regex);
        }
        let (source, flags) = source.strip_prefix("(?i)").map_or((source, ""), |rest| (rest, "i"));
        // ECMAScript reads an unsupported escape (`\Q`, `\Z`) as a literal character, and a POSIX class as a set of characters.
        let is_foreign = |it: char| it.is_ascii_alphabetic() && !"bBdDsSwW".contains(it);
        if source.split('\\').skip(1).any(|it| it.starts_with(is_foreign))
            || [":]", "[]", "[^]"].iter().any(|it| source.contains(it))
            || source.matches(['(', '|']).count() > 128
        {
            return Pattern::Unsupported;
        }
        engine(source, flags).map_or(Pattern::Unsupported, |it| Pattern::Backtracking(it, source))
    }

    /// Whether the pattern occurs in the name; `None` if that cannot be determined.
    pub(crate) fn matches(&self, name: &str) -> Option<bool> {
        match self {
            Pattern::Linear(regex) => Some(regex.is_match(name)),
            Pattern::Backtracking(is_match, source) => {
                let positions = name.len() + 1;
                let starts = if source.starts_with('^') { 1 } else { positions };
                (paths(&mut source.chars(), positions).saturating_mul(starts) <= MAX_PATHS)
                    .then(|| is_match(name))
            }
            Pattern::Unsupported => None,
        }
    }
}

/// The prefix of every name that this [linear](Pattern::Linear) pattern matches. It may be empty.
pub(crate) fn literal_prefix(source: &str) -> String {
    let mut rest = source.strip_prefix('^').filter(|it| !it.contains('|')).unwrap_or_default().chars();
    let mut prefix = String::new();
    while let Some(next) = rest.next() {
        let literal = match next {
            '$' => break,
            '\\' => rest.next().filter(char::is_ascii_punctuation),
            '.' | '^' | '*' | '+' | '?' | '(' | '[' | '{' => None,
            _ => Some(next),
        };
        let Some(literal) = literal else {
            // What follows may make the last character optional.
            prefix.pop();
            break;
        };
        prefix.push(literal);
    }
    prefix
}

/// An upper bound on the backtracking paths through a valid pattern, up to the end of the current group.
fn paths(pattern: &mut std::str::Chars, positions: usize) -> usize {
    let (mut alternatives, mut sequence, mut last) = (0_usize, 1_usize, 1_usize);
    while let Some(next) = pattern.next() {
        match next {
            ')' => break,
            '|' => {
                alternatives = alternatives.saturating_add(sequence.saturating_mul(last));
                (sequence, last) = (1, 1);
            }
            '?' => last = last.saturating_add(1),
            '*' | '+' | '{' => {
                last = last
                    .saturating_pow(u32::try_from(positions).unwrap_or(u32::MAX))
                    .saturating_mul(positions);
            }
            '(' => {
                let is_lookaround =
                    ["?=", "?!", "?<=", "?<!"].iter().any(|it| pattern.as_str().starts_with(it));
                if pattern.as_str().starts_with('?') {
                    pattern.next();
                }
                let inner = paths(pattern, positions);
                sequence = sequence.saturating_mul(last);
                // A lookaround is atomic, so a cheap one adds no paths.
                last = if is_lookaround && inner <= 8 * positions { 1 } else { inner };
            }
            _ => {
                let mut current = Some(next);
                while let Some(character) = current {
                    if character == '\\' {
                        pattern.next();
                    }
                    current = if next == '[' && character != ']' { pattern.next() } else { None };
                }
                (sequence, last) = (sequence.saturating_mul(last), 1);
            }
        }
    }
    alternatives.saturating_add(sequence.saturating_mul(last))
}

/// Whether a routing key matches a binding of a topic exchange: `*` is one word, `#` any number of them.
pub(crate) fn routes(binding: &str, key: &str) -> bool {
    let binding: Vec<&str> = binding.split('.').collect();
    let key: Vec<&str> = if key.is_empty() { Vec::new() } else { key.split('.').collect() };
    // `reached[n]` is whether the binding's words so far match the first `n` words of the key.
    let mut reached = vec![false; key.len() + 1];
    reached[0] = true;
    for word in binding {
        let mut next = vec![false; key.len() + 1];
        for at in 0..=key.len() {
            next[at] = match word {
                "#" => reached[at] || (at > 0 && next[at - 1]),
                "*" => at > 0 && reached[at - 1],
                _ => at > 0 && reached[at - 1] && key[at - 1] == word,
            };
        }
        reached = next;
    }
    reached[key.len()]
}

#[cfg(test)]
mod tests {
    use super::{Pattern, builtin_engine, literal_prefix, routes};

    #[test]
    fn policy_patterns_match_as_in_the_broker() {
        for (pattern, name, wanted) in [
            (".*", "billing", Some(true)),
            ("^amq\\.", "billing", Some(false)),
            ("^pay\\.", "pay.in", Some(true)),
            ("^(orders|billing)$", "billing", Some(true)),
            ("^(?!amq\\.).*", "billing", Some(true)),
            ("^orders(\\.dlq)$", "orders", Some(false)),
            ("a|b$", "xb", Some(true)),
            ("^[a-c_]+-\\d+$", "ab_-17", Some(true)),
            ("", "any", Some(true)),
            ("^(a+)+$", "aaaa", Some(true)),
            ("x*x*x*x*x*x*x*x*y", "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", Some(false)),
            ("^(?!a)(x+)+y", "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", None),
        ] {
            assert_eq!(Pattern::new(pattern, builtin_engine).matches(name), wanted, "{pattern}");
        }
    }

    #[test]
    fn every_match_starts_with_the_literal_prefix() {
        assert_eq!(literal_prefix(r"^orders\.eu-1$"), "orders.eu-1");
        let parts = ["", "a", "b", r"\.", r"\w", ".", "*", "?", "{0}", "|", "(a)", "[ab]", "$", "^", "(?i)"];
        let pairs = || parts.iter().flat_map(|a| parts.map(|b| format!("{a}{b}")));
        for source in pairs().flat_map(|it| parts.map(|last| format!("^{it}{last}"))).chain(pairs()) {
            let Pattern::Linear(regex) = Pattern::new(&source, |_, _| None) else { continue };
            let prefix = literal_prefix(&source);
            for name in ["", "a", "b", ".", "A", "aa", "ab", "aB", "ba", "a.", ".b", "aab", "a.b"] {
                assert!(name.starts_with(&prefix) || !regex.is_match(name), "{source} {name}");
            }
        }
    }

    #[test]
    fn topic_wildcards_match_whole_words() {
        for (binding, key, wanted) in [
            ("order.#", "order.paid.eu", true),
            ("order.#", "order", true),
            ("order.*", "order", false),
            ("#", "", true),
            ("*.paid", "order.paid", true),
            ("dead", "dead", true),
        ] {
            assert_eq!(routes(binding, key), wanted, "{binding} {key}");
        }
    }
}

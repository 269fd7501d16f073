//! A sentence says in words what to do, and names the CLI's flag for it in parentheses. The page has no flags, and drops those.

/// The sentence without its remarks of the form ` (--flag …)`.
pub fn without_flags(sentence: &str) -> String {
    let mut text = String::new();
    let mut rest = sentence;
    while let Some((before, remark)) = rest.split_once(" (--")
        && let Some((_, after)) = remark.split_once(')')
    {
        text.push_str(before);
        rest = after;
    }
    text + rest
}

//! Ruby's tokens, and the patterns that do not depend on their context.

use crate::ast::Span;
use logos::Logos;

#[derive(Debug)]
pub(super) struct Token {
    pub(super) kind: Kind,
    pub(super) span: Span,
    /// Whether an operator or bracket starts an argument: `f -1` and `f [1]`, but not `f - 1` or `f[1]`.
    pub(super) starts_argument: bool,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) enum Kind {
    /// A keyword, an operator or a bracket. A line end is `;`, and interpolated code is between `#{` and `}`.
    Fixed(&'static str),
    /// A local variable, a constant or a method.
    Name,
    /// `@a`, `@@a` or `$a`.
    Variable,
    /// `name:`.
    Label,
    Number,
    /// A symbol, a character, or the decoded text between `Open` and `Close`.
    Text(String),
    Open(Literal),
    /// The white space between the words of `%w[]`.
    Separator,
    Close,
    End,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Literal {
    String,
    Words,
    /// A regular expression or a shell command.
    Opaque,
}

#[derive(Logos, Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Pattern {
    #[regex(r"[A-Za-z_\u{80}-\u{10FFFF}][A-Za-z0-9_\u{80}-\u{10FFFF}]*")]
    Word,
    #[regex(r"(@@?|\$)[A-Za-z0-9_\u{80}-\u{10FFFF}]+")]
    #[regex(r#"\$([~*$?!@/\\;,.=:<>"&`'+]|-[A-Za-z0-9])"#)]
    Variable,
    #[regex(r"[0-9][0-9_]*(\.[0-9][0-9_]*)?([eE][+-]?[0-9]+)?r?i?")]
    #[regex(r"0([xX][0-9a-fA-F_]+|[bBoOdD][0-9_]+)r?i?")]
    Number,
}

impl Pattern {
    /// The pattern that starts a text, and its length.
    pub(super) fn at(text: &str) -> Option<(Self, usize)> {
        let mut lexer = Self::lexer(text);
        Some((lexer.next()?.ok()?, lexer.span().end))
    }
}

/// `super`, `yield` and `defined?` are absent, because they parse as method calls.
pub(super) const KEYWORDS: [&str; 33] = [
    "alias", "and", "begin", "break", "case", "class", "def", "do", "else", "elsif", "end", "ensure",
    "false", "for", "if", "in", "module", "next", "nil", "not", "or", "redo", "rescue", "retry", "return",
    "self", "then", "true", "undef", "unless", "until", "when", "while",
];

/// Operators and brackets. A token comes before its own prefixes, so that the longest one matches.
pub(super) const PUNCTUATION: [&str; 56] = [
    "(", ")", ",", "[", "]", "{", "}", ";", "...", "..", ".", "===", "==", "=~", "=>", "=", "::", ":", "**=",
    "**", "*=", "*", "<=>", "<<=", "<<", "<=", "<", ">>=", ">>", ">=", ">", "&&=", "&&", "&.", "&=", "&",
    "||=", "||", "|=", "|", "!=", "!~", "!", "+=", "+", "->", "-=", "-", "/=", "/", "%=", "%", "^=", "^",
    "~", "?",
];

const OPERATOR_METHODS: [&str; 30] = [
    "[]=", "[]", "<=>", "===", "==", "=~", "!=", "!~", "!@", "!", "**", "*", "+@", "+", "-@", "-", "<<",
    "<=", "<", ">>", ">=", ">", "~@", "~", "/", "%", "&", "|", "^", "`",
];

pub(super) fn is_assignment(operator: &str) -> bool {
    operator.ends_with('=') && !matches!(operator, "==" | "===" | "!=" | "<=" | ">=")
}

/// The length of the method name that starts a text, with its `?`, `!` or, for a setter, `=`.
pub(super) fn method_name(text: &str, may_be_setter: bool) -> Option<usize> {
    let Some((Pattern::Word, length)) = Pattern::at(text) else {
        let mut names = OPERATOR_METHODS.iter().filter(|it| text.starts_with(**it));
        return names.find(|it| **it != "[]=" || !text.starts_with("[]=>")).map(|it| it.len());
    };
    let has_suffix = match text.as_bytes()[length..] {
        [b'?' | b'!', b'=', b'=' | b'~' | b'>', ..] => true,
        [b'?' | b'!', b'=', ..] => false,
        [b'?' | b'!', ..] => true,
        [b'=', b'=', b'>', ..] => may_be_setter,
        [b'=', b'=' | b'~' | b'>', ..] => false,
        [b'=', ..] => may_be_setter,
        _ => false,
    };
    Some(length + usize::from(has_suffix))
}

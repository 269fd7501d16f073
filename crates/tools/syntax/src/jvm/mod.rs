//! Parses Java and Kotlin.
//!
//! The parser checks tokens and brackets, not the grammar: what it does not know becomes `Other`. How the languages map to the tree:
//!
//! - `import a.b.C` imports the name `C` from the module `a.b`. `package a.b` is an import that binds no name.
//! - An annotation is a name, a member or a call, and its span starts after the `@`. Annotations that precede no declaration
//!   belong to an empty function without a name.
//! - An anonymous class is a `Class` whose base is the constructor call.
//! - The parameters of a record or a primary constructor are fields.
//! - Kotlin's infix call `a to b` is `a.to(b)`.

mod tokens;
mod literals;
mod parser;
mod statements;
mod declarations;
mod classes;
mod expressions;
mod primaries;

use crate::Error;
use crate::ast::Module;
use tokens::{Dialect, Kind};

/// Parses a source file. Members and statements may appear outside a class.
///
/// # Errors
/// If a literal, comment or bracket is not closed, a character is invalid, or the nesting is too deep.
pub fn parse(text: &str, is_kotlin: bool) -> Result<Module, Error> {
    parser::parse(text, Dialect { is_kotlin, is_snippet: false })
}

/// Parses pasted code in either language. Brackets may be unbalanced, `#` starts a comment, and an unclosed quote ends with its line.
///
/// # Errors
/// If a block comment or a multiline string is not closed, or the nesting is too deep.
pub fn parse_snippet(text: &str) -> Result<Module, Error> {
    parser::parse(text, Dialect { is_kotlin: is_kotlin(text), is_snippet: true })
}

/// Whether code without a file name is Kotlin rather than Java.
pub fn is_kotlin(text: &str) -> bool {
    let Ok((tokens, _)) = tokens::tokenize(text, Dialect { is_kotlin: false, is_snippet: true }) else {
        // Java has no raw strings, in which a backslash may precede the closing quotes.
        return true;
    };
    let has = |keywords: &[&str]| {
        tokens.windows(2).any(|it| keywords.contains(&it[0].text) && it[1].kind == Kind::Word)
    };
    has(&["fun"]) || (has(&["val", "object"]) && !has(&["new", "void"]))
}

//! Parses Ruby into the shared syntax tree.
//!
//! A call without arguments or parentheses is a `Name` or a `Member`, because only running the code tells it from a variable.
//! A block is the last argument of its call, and the last expression of a method is a `Return`.

mod token;
mod lexer;
mod literals;
mod parser;
mod statements;
mod definitions;
mod expressions;
mod operands;

use crate::Error;
use crate::ast::Module;
use token::Kind;

/// Parses a Ruby file.
///
/// # Errors
/// If a literal, bracket or block is not closed, a token is out of place, or the code is nested too deeply.
pub fn parse(text: &str) -> Result<Module, Error> {
    let (tokens, comments) = lexer::tokenize(text)?;
    let mut parser = parser::Parser::new(text, &tokens);
    let body = parser.statements()?;
    if *parser.peek() == Kind::End { Ok(Module { body, comments }) } else { Err(parser.unexpected()) }
}

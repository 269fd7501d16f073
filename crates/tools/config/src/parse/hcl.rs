//! Reads Terraform with the shared parser, and names the cause of an error.

use crate::error::{ErrorKind, SyntaxError};
use crate::input::source::SourceFile;

pub(crate) use syntax::hcl::{Attribute, Block, Body, expression_end, space, word};

/// Reads a whole file.
pub(crate) fn read(file: &SourceFile) -> Result<Body, SyntaxError> {
    syntax::hcl::read(file.text(), file.id).map_err(|syntax::Error { kind, at }| {
        let kind = match kind {
            syntax::ErrorKind::TooDeep => ErrorKind::TooDeep,
            syntax::ErrorKind::Syntax if at >= file.text().len() => ErrorKind::UnexpectedEnd,
            syntax::ErrorKind::Syntax => ErrorKind::InvalidHcl,
        };
        SyntaxError { kind, at }
    })
}

//! Reads YAML with the shared parser, and names the cause of an error.

use crate::error::{ErrorKind, SyntaxError};
use crate::tree::Node;

/// Parses every YAML document in a text.
pub(crate) fn read(text: &str) -> Result<Vec<Node>, SyntaxError> {
    syntax::yaml::read(text).map_err(|syntax::Error { kind, at }| {
        let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
        let line = text[start..].lines().next().unwrap_or_default();
        let indent = &line[..line.len() - line.trim_start().len()];
        let kind = match kind {
            syntax::ErrorKind::TooDeep => ErrorKind::TooDeep,
            syntax::ErrorKind::Syntax if indent.contains('\t') => ErrorKind::Tab,
            syntax::ErrorKind::Syntax => ErrorKind::InvalidYaml,
        };
        SyntaxError { kind, at }
    })
}

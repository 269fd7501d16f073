//! Parses the blocks and attributes of Terraform's HCL. An expression is kept as a span, and parsed on demand.

pub mod expression;

use crate::error::{Error, ErrorKind};
use crate::span::{FileId, Span};
use crate::tree::{DEEPEST, Node};

/// The contents of a block or of a whole file.
#[derive(Clone, Debug, Default)]
pub struct Body {
    /// The attributes, in source order.
    pub attributes: Vec<Attribute>,
    /// The nested blocks, in source order.
    pub blocks: Vec<Block>,
}

/// `name = expression`.
#[derive(Clone, Debug)]
pub struct Attribute {
    /// The name.
    pub name: String,
    /// Where the name begins.
    pub at: usize,
    /// The source of the value.
    pub expression: Span,
    /// The value, if the file is in JSON syntax.
    pub json: Option<Node>,
}

/// `kind "label" "label" { … }`.
#[derive(Clone, Debug)]
pub struct Block {
    /// The block type, such as `resource`.
    pub kind: String,
    /// The labels, without quotes.
    pub labels: Vec<String>,
    /// The contents.
    pub body: Body,
    /// The span from the block type to the end of the block.
    pub span: Span,
}

impl Body {
    /// The first attribute with this name.
    pub fn attribute(&self, name: &str) -> Option<&Attribute> {
        self.attributes.iter().find(|it| it.name == name)
    }

    /// The blocks of this type.
    pub fn blocks<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a Block> {
        self.blocks.iter().filter(move |it| it.kind == kind)
    }
}

/// Reads a whole file.
///
/// # Errors
/// If the text is not a sequence of blocks and attributes, or its blocks are nested too deeply.
pub fn read(text: &str, file: FileId) -> Result<Body, Error> {
    let mut reader = Reader { file, text, bytes: text.as_bytes(), at: 0 };
    let body = reader.body(0)?;
    if reader.at < text.len() { Err(reader.broken()) } else { Ok(body) }
}

struct Reader<'a> {
    file: FileId,
    text: &'a str,
    bytes: &'a [u8],
    at: usize,
}

impl Reader<'_> {
    fn broken(&self) -> Error {
        Error { kind: ErrorKind::Syntax, at: self.at }
    }

    fn peek(&self) -> u8 {
        self.bytes.get(self.at).copied().unwrap_or_default()
    }

    fn space(&mut self, with_lines: bool) {
        self.at = space(self.text, self.at, with_lines);
    }

    fn body(&mut self, depth: u32) -> Result<Body, Error> {
        let mut body = Body::default();
        if depth == DEEPEST {
            return Err(Error { kind: ErrorKind::TooDeep, at: self.at });
        }
        loop {
            self.space(true);
            // Commas may separate items on one line.
            while self.peek() == b',' {
                self.at += 1;
                self.space(true);
            }
            if self.at == self.bytes.len() || self.peek() == b'}' {
                return Ok(body);
            }
            let at = self.at;
            let name = self.label()?;
            self.space(false);
            if self.peek() == b'=' && self.bytes.get(self.at + 1) != Some(&b'=') {
                self.at += 1;
                self.space(false);
                let from = self.at;
                self.at = expression_end(self.text, self.at).map_err(|at| {
                    self.at = at;
                    self.broken()
                })?;
                let to = from + self.text[from..self.at].trim_end().len();
                body.attributes.push(Attribute {
                    name,
                    at,
                    expression: Span::new(self.file, from, to),
                    json: None,
                });
                continue;
            }
            let mut labels = Vec::new();
            while self.peek() != b'{' {
                labels.push(self.label()?);
                self.space(false);
            }
            self.at += 1;
            let inside = self.body(depth + 1)?;
            if self.peek() != b'}' {
                return Err(self.broken());
            }
            self.at += 1;
            body.blocks.push(Block {
                kind: name,
                labels,
                body: inside,
                span: Span::new(self.file, at, self.at),
            });
        }
    }

    /// Reads a block label, with or without quotes.
    fn label(&mut self) -> Result<String, Error> {
        let from = self.at;
        if self.peek() == b'"' {
            let end = self.text[from + 1..].find(['"', '\n']).map(|it| from + 1 + it);
            let end = end.filter(|end| self.bytes[*end] == b'"').ok_or_else(|| self.broken())?;
            self.at = end + 1;
            return Ok(self.text[from + 1..end].to_owned());
        }
        self.at = from + word(&self.text[from..]).len();
        if self.at == from { Err(self.broken()) } else { Ok(self.text[from..self.at].to_owned()) }
    }
}

/// The identifier at the start of a text.
pub fn word(text: &str) -> &str {
    let end = text.find(|it: char| !(it.is_alphanumeric() || it == '_' || it == '-')).unwrap_or(text.len());
    &text[..end]
}

/// The offset after any white space and comments at `at`. Line breaks are skipped only if `with_lines` is set.
pub fn space(text: &str, mut at: usize, with_lines: bool) -> usize {
    loop {
        // Fast path: usually there is nothing to skip.
        if matches!(text.as_bytes().get(at), Some(b'!'..=b'~')) && !text[at..].starts_with(['#', '/']) {
            return at;
        }
        let rest = &text[at..];
        let is_space = |it: char| it.is_whitespace() && (with_lines || it != '\n');
        at = text.len() - rest.trim_start_matches(is_space).len();
        let rest = &text[at..];
        if rest.starts_with('#') || rest.starts_with("//") {
            at += rest.find('\n').unwrap_or(rest.len());
            if !with_lines {
                return at;
            }
        } else if rest.starts_with("/*") {
            at += rest.find("*/").map_or(rest.len(), |it| it + 2);
        } else {
            return at;
        }
    }
}

/// The content span and end offset of the heredoc that starts at `at`; `None` if none starts there.
pub(crate) fn heredoc_end(text: &str, at: usize) -> Option<(Span, usize)> {
    let rest = text[at..].strip_prefix("<<")?;
    let mark = word(rest.strip_prefix('-').unwrap_or(rest));
    let start = at + text[at..].find('\n')? + 1;
    if mark.is_empty() {
        return None;
    }
    let mut line_at = start;
    for line in text[start..].split_inclusive('\n') {
        if line.trim() == mark {
            return Some((Span::new(FileId::DETACHED, start, line_at), line_at + line.trim_end().len()));
        }
        line_at += line.len();
    }
    None
}

/// Where an expression ends: at the end of its line, unless brackets, a string or a heredoc are open.
///
/// # Errors
/// The offset at which the text ends too early.
pub fn expression_end(text: &str, mut at: usize) -> Result<usize, usize> {
    let bytes = text.as_bytes();
    // The stack of open delimiters: a bracket, a quote, or `$` for `${` within a string.
    let mut open: Vec<u8> = Vec::new();
    while let Some(&byte) = bytes.get(at) {
        if open.last() == Some(&b'"') {
            match byte {
                b'\\' => at += 1,
                b'"' => _ = open.pop(),
                b'\n' => return Err(at),
                b'$' | b'%' if bytes.get(at + 1) == Some(&byte) => at += 1,
                b'$' | b'%' if bytes.get(at + 1) == Some(&b'{') => {
                    open.push(b'$');
                    at += 1;
                }
                _ => {}
            }
            at += 1;
            continue;
        }
        match byte {
            b'"' => open.push(b'"'),
            b'{' | b'[' | b'(' => open.push(byte),
            b'}' | b']' | b')' | b'\n' | b',' | b'#' if open.is_empty() => return Ok(at),
            b'}' | b']' | b')' => _ = open.pop(),
            b'/' if open.is_empty() && bytes.get(at + 1) == Some(&b'/') => return Ok(at),
            b'#' => {
                at = space(text, at, false);
                continue;
            }
            b'/' if matches!(bytes.get(at + 1), Some(b'/' | b'*')) => {
                at = space(text, at, false);
                continue;
            }
            b'<' if bytes.get(at + 1) == Some(&b'<') => {
                at = heredoc_end(text, at).ok_or(text.len())?.1;
                continue;
            }
            _ => {}
        }
        at += 1;
    }
    if open.is_empty() { Ok(text.len()) } else { Err(text.len()) }
}

#[cfg(test)]
mod tests {
    use super::{FileId, read};

    #[test]
    fn parses_blocks_and_expression_spans() {
        let text = "a = { b = \"x${f(\"}\")}\" } # c\nblock \"l\" {\n  d = <<-E\n    }\n  E\n  e = 1 }\n";
        let body = read(text, FileId::DETACHED).unwrap();
        assert_eq!(
            &text[body.attributes[0].expression.from..body.attributes[0].expression.to],
            "{ b = \"x${f(\"}\")}\" }"
        );
        let block = &body.blocks[0];
        assert_eq!((block.labels[0].as_str(), block.body.attributes.len()), ("l", 2));
    }

    #[test]
    fn invalid_hcl_is_rejected_at_the_offset_of_the_error() {
        for (text, at) in [("a = [1", 6), ("a {", 3), ("a = 1 }", 6), ("? = 1", 0)] {
            assert_eq!(read(text, FileId::DETACHED).unwrap_err().at, at, "{text}");
        }
    }
}

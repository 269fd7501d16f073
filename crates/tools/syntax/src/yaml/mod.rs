//! Parses YAML as it is written, with bounded depth and alias expansion. [`read`] interprets the result as values.

mod continuations;
mod values;

pub use values::{is_null, read};

use crate::error::{Error, ErrorKind};
use crate::tree::DEEPEST;
use continuations::Padding;
use saphyr_parser::{Event, Parser, ScalarStyle, Tag};
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// How many values aliases may repeat, so that a few lines cannot grow without end.
const MAX_EXPANSION: usize = 100_000;

/// The most spaces that are inserted to indent continuation lines.
const MAX_PADDING: usize = 4 << 20;

/// The documents of a text, up to its first error.
#[derive(Debug, Default)]
pub struct Stream {
    /// The documents that are complete.
    pub documents: Vec<Rc<Element>>,
    /// The error, and the parser's description of it if the syntax is invalid.
    pub error: Option<(Error, String)>,
}

/// A node before tags, merge keys and scalar types are interpreted.
#[derive(Debug)]
pub struct Element {
    /// What it contains.
    pub content: Content,
    /// Its bytes, including quotes.
    pub span: Range<usize>,
    /// The name of a local tag, such as `Ref` for `!Ref`.
    pub tag: Option<String>,
    /// Whether aliases can refer to it.
    pub has_anchor: bool,
    /// The number of values and of levels, with aliases expanded.
    size: usize,
    height: usize,
}

/// The kinds of node.
#[derive(Debug)]
pub enum Content {
    /// A scalar.
    Scalar {
        /// The text, unescaped and folded.
        value: String,
        /// How it is written.
        style: Style,
        /// Whether it has any tag, including a standard one such as `!!str`.
        is_tagged: bool,
    },
    /// A sequence.
    Sequence(Vec<Rc<Element>>),
    /// Keys and values in source order, including duplicates and merge keys.
    Mapping(Vec<[Rc<Element>; 2]>),
    /// The node that an alias refers to. An alias inside its own anchor has none.
    Alias(Option<Rc<Element>>),
}

/// How a scalar is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    /// Without quotes.
    Plain,
    /// In single or double quotes.
    Quoted,
    /// After `|` or `>`.
    Block,
}

/// Parses the documents that precede the first error. As in YAML 1.1 parsers, the lines that continue a flow collection or a
/// quoted string may have any indentation.
pub fn parse(text: &str) -> Stream {
    parse_masked(text, text)
}

/// Parses `masked`, which replaces characters of `text` one for one. Spans are those of `text`.
fn parse_masked(text: &str, masked: &str) -> Stream {
    let strict = parse_at(text, masked, &Offsets::of(text, &[]));
    let Some((Error { kind: ErrorKind::Syntax, at }, _)) = strict.error else { return strict };
    let paddings = continuations::paddings(text);
    if paddings.is_empty() || paddings.iter().map(|it| it.width).sum::<usize>() > MAX_PADDING {
        return strict;
    }
    let (mut padded, mut pending) = (String::new(), paddings.iter().peekable());
    for ((offset, _), character) in text.char_indices().zip(masked.chars()) {
        padded
            .extend(std::iter::repeat_n(' ', pending.next_if(|it| it.at == offset).map_or(0, |it| it.width)));
        padded.push(character);
    }
    let lenient = parse_at(text, &padded, &Offsets::of(text, &paddings));
    if lenient.error.as_ref().is_none_or(|it| it.0.at > at) { lenient } else { strict }
}

/// Parses `source`, whose positions `offsets` converts to those of `text`.
fn parse_at(text: &str, source: &str, offsets: &Offsets) -> Stream {
    let mut builder = Builder::default();
    let error = Parser::new_from_str(source).find_map(|event| match event {
        Ok((event, span)) => {
            let span = offsets.byte(span.start.index())..offsets.byte(span.end.index());
            let error = Error { kind: ErrorKind::TooDeep, at: span.start };
            builder.add(event, span, text).is_none().then(|| (error, String::new()))
        }
        Err(error) => {
            let at = offsets.byte(error.marker().index());
            Some((Error { kind: ErrorKind::Syntax, at }, error.info().to_owned()))
        }
    });
    Stream { documents: builder.documents, error }
}

/// A collection whose end has not been reached.
struct Open {
    anchor: usize,
    tag: Option<String>,
    from: usize,
    children: Vec<Rc<Element>>,
}

#[derive(Default)]
struct Builder {
    open: Vec<Open>,
    documents: Vec<Rc<Element>>,
    anchors: BTreeMap<usize, Rc<Element>>,
    expansion: usize,
}

impl Builder {
    /// Returns `None` if the event exceeds a limit.
    fn add(&mut self, event: Event, span: Range<usize>, text: &str) -> Option<()> {
        let local = |tag: Option<&Tag>| tag.filter(|it| it.handle == "!").map(|it| it.suffix.clone());
        let mut depth = 0;
        match event {
            Event::Scalar(value, style, anchor, tag) => {
                let style = match style {
                    ScalarStyle::Plain => Style::Plain,
                    ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted => Style::Quoted,
                    _ => Style::Block,
                };
                let content = Content::Scalar { value: value.into_owned(), style, is_tagged: tag.is_some() };
                self.push(anchor, local(tag.as_deref()), content, span);
            }
            Event::SequenceStart(anchor, tag) | Event::MappingStart(anchor, tag) => {
                self.open.push(Open {
                    anchor,
                    tag: local(tag.as_deref()),
                    from: span.start,
                    children: Vec::new(),
                });
            }
            Event::SequenceEnd => self.close(text, span, Content::Sequence),
            Event::MappingEnd => self.close(text, span, |it| Content::Mapping(it.as_chunks().0.to_vec())),
            Event::Alias(anchor) => {
                let target = self.anchors.get(&anchor).cloned();
                self.expansion += target.as_ref().map_or(1, |it| it.size);
                depth = target.as_ref().map_or(0, |it| it.height);
                self.push(0, None, Content::Alias(target), span);
            }
            _ => {}
        }
        (self.open.len() + depth <= DEEPEST as usize && self.expansion <= MAX_EXPANSION).then_some(())
    }

    fn close(&mut self, text: &str, end: Range<usize>, content: impl FnOnce(Vec<Rc<Element>>) -> Content) {
        let Some(Open { anchor, tag, from, children }) = self.open.pop() else { return };
        let is_flow = text[from..].starts_with(['{', '[']) && text[end.start..].starts_with(['}', ']']);
        // A block ends with its last value, but the parser reports the start of what follows.
        let last = children.last().map_or(end.end, |last| last.span.end.min(end.end));
        self.push(anchor, tag, content(children), from..if is_flow { end.start + 1 } else { last });
    }

    fn push(&mut self, anchor: usize, tag: Option<String>, content: Content, span: Range<usize>) {
        let include =
            |(size, height): (usize, usize), it: &Rc<Element>| (size + it.size, height.max(it.height + 1));
        let (size, height) = match &content {
            Content::Scalar { value, .. } => (1 + value.len() / 64, 0),
            Content::Sequence(items) => items.iter().fold((1, 1), include),
            Content::Mapping(pairs) => {
                // A key and its value count as one.
                let (size, height) = pairs.iter().flatten().fold((1, 1), include);
                (size - pairs.len(), height)
            }
            Content::Alias(target) => target.as_ref().map_or((1, 0), |it| (it.size, it.height)),
        };
        let element = Rc::new(Element { content, span, tag, has_anchor: anchor != 0, size, height });
        if anchor != 0 {
            self.anchors.insert(anchor, Rc::clone(&element));
        }
        self.open.last_mut().map_or(&mut self.documents, |open| &mut open.children).push(element);
    }
}

/// Converts the character indices of the parser to byte offsets.
struct Offsets {
    /// Where each character begins; empty if all are single bytes and none was inserted.
    starts: Vec<usize>,
    length: usize,
}

impl Offsets {
    /// An inserted space has the offset of its line.
    fn of(text: &str, paddings: &[Padding]) -> Self {
        let (mut starts, mut pending) = (Vec::new(), paddings.iter().peekable());
        if !text.is_ascii() || !paddings.is_empty() {
            for (at, _) in text.char_indices() {
                starts.extend(std::iter::repeat_n(
                    at,
                    1 + pending.next_if(|it| it.at == at).map_or(0, |it| it.width),
                ));
            }
        }
        Offsets { starts, length: text.len() }
    }

    fn byte(&self, character: usize) -> usize {
        if self.starts.is_empty() {
            character.min(self.length)
        } else {
            self.starts.get(character).copied().unwrap_or(self.length)
        }
    }
}

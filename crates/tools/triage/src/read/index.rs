//! The records of an export that must be split in advance: a tool's text output, or tool calls paired with their results.

use crate::Form;
use crate::read::families::tool_calls;
use crate::read::paste::{self, Piece, Splitter};
use crate::read::source::Source;
use std::borrow::Cow;
use std::ops::Range;

/// Pieces that do not borrow the export's text, so that they can be stored beside it.
#[derive(Clone, Debug)]
pub(crate) struct Index {
    pub(crate) form: Form,
    pub(crate) has_tool_calls: bool,
    /// Each piece, with the range of the export that has its text; `None` if the piece owns its text.
    pieces: Vec<(Piece<'static>, Option<Range<usize>>)>,
}

impl Index {
    /// Splits the export in advance; `None` for JSON that can be streamed.
    pub(crate) fn build(source: &Source<'_>) -> Option<Self> {
        let (start, content) = source.content();
        if let Some((form, mut pieces)) = paste::split_text(content) {
            for piece in &mut pieces {
                piece.offset += start;
            }
            let first = pieces.iter().find(|piece| piece.flaw.is_none());
            let calls = first
                .filter(|first| tool_calls::may_have_calls(first))
                .and_then(|_| tool_calls::paired(&pieces, None));
            return Some(Index {
                form,
                has_tool_calls: calls.is_some(),
                pieces: detach(calls.unwrap_or(pieces), source),
            });
        }
        let may_have_calls = match Splitter::new(&source.text).find(|(piece, _)| piece.flaw.is_none()) {
            Some((first, _)) => tool_calls::may_have_calls(&first),
            None => tool_calls::is_tuple_dump(&source.text),
        };
        if !may_have_calls {
            return None;
        }
        let (form, pieces) = paste::split_json(&source.text);
        Some(Index {
            form,
            has_tool_calls: true,
            pieces: detach(tool_calls::paired(&pieces, Some(&source.text))?, source),
        })
    }

    pub(crate) fn get<'a>(&'a self, position: usize, text: &'a str) -> Option<Piece<'a>> {
        let (piece, range) = self.pieces.get(position)?;
        let text = range.clone().map_or(&*piece.text, |range| &text[range]);
        Some(Piece { text: text.into(), ..*piece })
    }
}

fn detach(pieces: Vec<Piece<'_>>, source: &Source<'_>) -> Vec<(Piece<'static>, Option<Range<usize>>)> {
    let detached = pieces.into_iter().map(|piece| match piece.text {
        Cow::Borrowed(text) if source.text.as_bytes().as_ptr_range().contains(&text.as_ptr()) => {
            let start = text.as_ptr().addr() - source.text.as_ptr().addr();
            (Piece { text: "".into(), ..piece }, Some(start..start + source.trim_fence(text).len()))
        }
        text => (Piece { text: text.into_owned().into(), ..piece }, None),
    });
    detached.collect()
}

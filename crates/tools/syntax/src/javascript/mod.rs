//! JavaScript and TypeScript, with JSX and decorators.
//!
//! oxc does the parsing, but it recurses without a limit, so the nesting is measured first. That measurement holds only if
//! both see the same tokens, and JavaScript's tokens depend on its grammar: `/` and `<` may be operators, or start a regular
//! expression or JSX. So the scanner rewrites the text, keeping every offset, into one without that ambiguity.

mod expressions;
mod jsx;
mod modules;
mod nesting;
mod patterns;
mod scanner;
mod statements;

use crate::ast::{Module, Span};
use crate::{Error, ErrorKind, MAX_DEPTH};
use oxc_allocator::Allocator;
use oxc_parser::{ParseOptions, Parser};
use oxc_span::{GetSpan, SourceType};
use oxc_str::JSStr;
use std::cell::Cell;

/// Parses a file. The extension of its name selects the dialect; without one, any dialect is accepted.
///
/// # Errors
///
/// If the text is not valid, or is nested too deeply.
pub fn parse(text: &str, file_name: &str) -> Result<Module, Error> {
    let (javascript, typescript) = (SourceType::mjs(), SourceType::ts().with_module(true));
    // Each dialect, and whether it has JSX. Babel also accepts types and parameter decorators in JavaScript files.
    let dialects = match file_name.rsplit_once('.').map(|it| it.1) {
        Some("ts" | "mts" | "cts") => &[(typescript, false)][..],
        Some("tsx") => &[(typescript, true)],
        Some("js" | "mjs" | "cjs" | "jsx") => &[(javascript, true), (typescript, true)],
        _ => &[(typescript, true), (typescript, false), (javascript, true)],
    };
    let mut furthest = 0;
    for &(source_type, has_jsx) in dialects {
        match parse_as(text, source_type, has_jsx) {
            Err(Error { kind: ErrorKind::Syntax, at }) => furthest = furthest.max(at),
            result => return result,
        }
    }
    Err(syntax_error(text.floor_char_boundary(furthest)))
}

fn parse_as(text: &str, source_type: SourceType, has_jsx: bool) -> Result<Module, Error> {
    let (code, comments) = scanner::scan(text, has_jsx)?;
    let allocator = Allocator::default();
    let options = ParseOptions {
        allow_return_outside_function: true,
        preserve_parens: false,
        ..ParseOptions::default()
    };
    let parsed = Parser::new(&allocator, &code, source_type).with_options(options).parse();
    // After any other error, such as a misplaced modifier, the tree is complete.
    if parsed.fatal_error {
        let label = parsed.diagnostics.errors().last().and_then(|it| it.labels.first());
        return Err(syntax_error(label.map_or(0, |it| it.offset() as usize)));
    }
    let lowering = Lowering { text, code: &code, depth: Cell::new(0), too_deep: Cell::new(None) };
    let body = lowering.statements(&parsed.program.body);
    match lowering.too_deep.get() {
        Some(at) => Err(Error { kind: ErrorKind::TooDeep, at }),
        None => Ok(Module { body, comments }),
    }
}

fn syntax_error(at: usize) -> Error {
    Error { kind: ErrorKind::Syntax, at }
}

/// Converts oxc's tree to the shared one.
struct Lowering<'t> {
    /// The text before the scanner rewrote it.
    text: &'t str,
    /// The text that oxc parsed.
    code: &'t str,
    depth: Cell<u32>,
    too_deep: Cell<Option<usize>>,
}

impl Lowering<'_> {
    /// Builds what is `levels` further down in the tree, unless that is too deep.
    fn nested<T>(&self, levels: u32, at: Span, build: impl FnOnce() -> T) -> Option<T> {
        let depth = self.depth.get();
        // The margin is for leaves that are built without a call to this function.
        if depth + levels + 4 > MAX_DEPTH {
            self.too_deep.set(self.too_deep.get().or(Some(at.start)));
            return None;
        }
        self.depth.set(depth + levels);
        let node = build();
        self.depth.set(depth);
        Some(node)
    }

    fn source(&self, at: Span) -> &str {
        self.text.get(at.start..at.end).unwrap_or_default()
    }
}

/// The value of a string literal. A lone surrogate, which UTF-8 cannot hold, keeps its escape.
fn text_of(value: JSStr) -> String {
    value.display().to_string()
}

fn span(node: &impl GetSpan) -> Span {
    let span = node.span();
    Span { start: span.start as usize, end: span.end as usize }
}

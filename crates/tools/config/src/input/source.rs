//! The decoded input files, and positions in them.

use crate::error::{Error, ErrorKind, SyntaxError};
use crate::fixes::edit::Syntax;
use crate::input::relevance::{FileType, base_name};
use crate::parse::{json, yaml};
use crate::tree::Node;
use scanner::{Input, blank_fences, decode};
use serde::Serialize;
use std::cell::{Cell, OnceCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub(crate) use syntax::span::{FileId, Span};

/// The largest input that is read, in bytes, unless it is a Terraform plan or state.
pub const MAX_FILE_SIZE: usize = 1 << 20;

/// The largest output of `terraform show -json` that is read, in bytes.
pub const MAX_PLAN_SIZE: usize = 32 << 20;

/// The size limit for a file that starts with these bytes.
pub fn size_limit(start: &[u8]) -> usize {
    let head = decode(&start[..start.len().min(256)]).text;
    let is_plan = ["\"format_version\"", "\"terraform_version\""].iter().all(|it| head.contains(it));
    if is_plan { MAX_PLAN_SIZE } else { MAX_FILE_SIZE }
}

/// The longest line that is quoted in a diagnostic, in bytes. Longer ones are generated or minified.
const MAX_QUOTED_LINE: usize = 1000;

/// A range of text. Lines and columns count from 1, columns are in characters, and the end is exclusive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Location {
    /// The name of the input.
    pub file: String,
    /// The first line.
    pub line: u32,
    /// The first column.
    pub column: u32,
    /// The last line.
    pub end_line: u32,
    /// The column after the last character.
    pub end_column: u32,
}

/// One input, with `\n` line ends and without the markup of a pasted chat message or diff.
#[derive(Debug)]
pub(crate) struct SourceFile {
    pub(crate) id: FileId,
    pub(crate) name: String,
    pub(crate) line_end: &'static str,
    /// Whether lines and columns match the saved file, so that edits can be applied to it.
    pub(crate) is_editable: bool,
    text: String,
    is_ascii: bool,
    line_starts: OnceCell<Vec<usize>>,
}

impl SourceFile {
    fn decode(id: FileId, input: &Input) -> Result<Self, ErrorKind> {
        const INVISIBLE: [char; 3] = ['\u{200b}', '\u{feff}', '\u{2060}'];
        if input.bytes.len() > size_limit(input.bytes) {
            return Err(ErrorKind::TooLarge);
        }
        // Invalid bytes are tolerated: comments may be in a legacy encoding, and settings are ASCII.
        let decoded = decode(input.bytes);
        if decoded.is_utf16_without_bom() {
            return Err(ErrorKind::Utf16WithoutBom);
        }
        if decoded.text.contains('\0') {
            return Err(ErrorKind::NotText);
        }
        let mut is_editable = decoded.invalid_at.is_none();
        let mut text = blank_fences(decoded.text).into_owned();
        let line_end = if text.contains("\r\n") { "\r\n" } else { "\n" };
        if text.contains('\r') {
            text = text.replace("\r\n", "\n").replace('\r', "\n");
        }
        let is_ascii = text.is_ascii();
        if !is_ascii {
            // Text copied from a web page is often indented with no-break spaces.
            is_editable &= !text.contains(INVISIBLE);
            text = text.replace(['\u{a0}', '\u{2007}', '\u{202f}'], " ").replace(INVISIBLE, "");
        }
        // A source file may quote a diff in a string.
        let may_be_diff = FileType::of(input.name).is_none()
            || ["diff ", "--- ", "@@ -"].iter().any(|it| text.trim_start().starts_with(it));
        if may_be_diff && let Some(new) = new_side(&text) {
            (text, is_editable) = (new, false);
        }
        if text.trim().is_empty() {
            return Err(ErrorKind::Empty);
        }
        Ok(SourceFile {
            id,
            name: input.name.to_owned(),
            line_end,
            is_editable,
            text,
            is_ascii,
            line_starts: OnceCell::new(),
        })
    }

    /// Decodes an input that is not among the [`Sources`].
    pub(crate) fn detached(input: &Input) -> Option<Self> {
        Self::decode(FileId::DETACHED, input).ok()
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn directory(&self) -> &str {
        self.name.trim_start_matches("./").rsplit_once(['/', '\\']).map_or("", |(directory, _)| directory)
    }

    /// The name of the input at a path that is relative to this file's directory.
    pub(crate) fn sibling(&self, path: &str) -> String {
        format!("{}{path}", &self.name[..self.name.len() - base_name(&self.name).len()])
    }

    pub(crate) fn extension(&self) -> Option<&str> {
        Some(self.name.rsplit(['/', '\\']).next()?.rsplit_once('.')?.1)
    }

    pub(crate) fn start(&self) -> Span {
        Span::new(self.id, 0, 0)
    }

    /// Where the JSON begins, if this is JSON. The command that printed it may have been copied too.
    pub(crate) fn json_start(&self) -> Option<usize> {
        let (mut offset, mut is_command) = (0, false);
        for line in self.text.split_inclusive('\n') {
            let content = line.trim();
            // An indented bracket after a command is one of its arguments.
            if (if is_command { line } else { content }).starts_with(['{', '[']) {
                return Some(offset);
            }
            is_command |=
                ["$ ", "% ", "> ", "PS ", "aws ", "# aws "].iter().any(|it| content.starts_with(it))
                    && (!content.starts_with('#') || content.ends_with('\\'));
            if !(is_command || content.is_empty() || content.starts_with('#') || content.starts_with("//")) {
                return None;
            }
            offset += line.len();
        }
        None
    }

    /// The index and byte range of the line that contains an offset.
    pub(crate) fn line_at(&self, at: usize) -> (usize, std::ops::Range<usize>) {
        let starts = self.line_starts.get_or_init(|| {
            std::iter::once(0).chain(self.text.match_indices('\n').map(|(at, _)| at + 1)).collect()
        });
        let index = starts.partition_point(|start| *start <= at) - 1;
        (index, starts[index]..starts.get(index + 1).map_or(self.text.len(), |next| next - 1))
    }

    pub(crate) fn quote(&self, at: usize) -> Option<String> {
        let (_, range) = self.line_at(at);
        (range.len() <= MAX_QUOTED_LINE).then(|| self.text[range].to_owned())
    }

    pub(crate) fn position(&self, at: usize) -> [u32; 2] {
        let (line, range) = self.line_at(at);
        let before = &self.text[range.start..self.text.floor_char_boundary(at)];
        let column = if self.is_ascii { before.len() } else { before.chars().count() };
        [line, column].map(|index| u32::try_from(index + 1).unwrap_or(u32::MAX))
    }

    pub(crate) fn locate(&self, span: Span) -> Location {
        let ([line, column], [end_line, end_column]) =
            (self.position(span.from), self.position(span.to.max(span.from)));
        Location { file: self.name.clone(), line, column, end_line, end_column }
    }
}

/// A file parsed as JSON or YAML. After a syntax error it has no roots.
pub(crate) struct Documents {
    file: FileId,
    pub(crate) syntax: Syntax,
    pub(crate) roots: Vec<Node>,
    pub(crate) error: Option<SyntaxError>,
}

/// Every input that could be decoded.
#[derive(Default)]
pub(crate) struct Sources {
    files: Vec<SourceFile>,
    by_path: BTreeMap<String, FileId>,
    /// By file stem and by directory name, each list sorted by path. It is built after all inputs were added.
    by_module: OnceCell<BTreeMap<String, Vec<FileId>>>,
    /// Detection and reading share one parse. Keeping only the latest bounds the memory.
    parsed: Cell<Option<Rc<Documents>>>,
    /// Whether fixes are built without their `before` and `after` lines.
    pub(crate) omits_previews: bool,
    pub(crate) programs: crate::parse::program::Programs,
    /// The queues that Sidekiq serves, which are read when a job needs them.
    pub(crate) sidekiq: OnceCell<crate::readers::SidekiqProcesses>,
    /// The files that a Serverless service includes.
    pub(crate) serverless_parts: OnceCell<BTreeSet<FileId>>,
    /// The files that start a Celery worker with a time limit.
    pub(crate) celery_launchers: OnceCell<Vec<FileId>>,
    /// For each Python file, the files that combine it with others through star imports.
    pub(crate) star_importers: OnceCell<BTreeMap<FileId, Vec<FileId>>>,
    /// The limit at which the current reader stopped, and where.
    exceeded: Cell<Option<(ErrorKind, Span)>>,
}

impl Sources {
    pub(crate) fn add(&mut self, input: &Input) -> Result<(), Error> {
        let id = FileId(self.files.len());
        let file = SourceFile::decode(id, input);
        self.files.push(file.map_err(|kind| Error::new(kind, input.name))?);
        self.by_path.insert(normalize(input.name), id);
        Ok(())
    }

    /// The input at a path that is relative to the directory of `from`.
    pub(crate) fn find(&self, from: &SourceFile, path: &str) -> Option<&SourceFile> {
        self.named(&from.sibling(path))
    }

    pub(crate) fn named(&self, path: &str) -> Option<&SourceFile> {
        self.get(*self.by_path.get(&normalize(path))?)
    }

    /// The files whose stem or directory has this name: at most 64, those closest to `near` in path order.
    pub(crate) fn modules<'a>(
        &'a self,
        near: &SourceFile,
        name: &str,
    ) -> impl Iterator<Item = &'a SourceFile> + use<'a> {
        const MAX_FILES: usize = 64;
        let index = self.by_module.get_or_init(|| {
            let mut index: BTreeMap<_, Vec<_>> = BTreeMap::new();
            for (path, id) in &self.by_path {
                let stem = base_name(path).rsplit_once('.').map(|(stem, _)| stem);
                let directory = path.rsplit('/').nth(1).filter(|it| Some(*it) != stem);
                for name in stem.into_iter().chain(directory) {
                    index.entry(name.to_owned()).or_default().push(*id);
                }
            }
            index
        });
        let (ids, near) = (index.get(name).map_or(&[][..], Vec::as_slice), normalize(&near.name));
        let middle = ids.partition_point(|id| normalize(&self.files[id.0].name) < near);
        let start = middle.saturating_sub(MAX_FILES / 2).min(ids.len().saturating_sub(MAX_FILES));
        ids[start..].iter().take(MAX_FILES).map(|id| &self.files[id.0])
    }

    /// The files whose path starts with this one, in path order.
    pub(crate) fn under(&self, path: &str) -> impl Iterator<Item = &SourceFile> + use<'_> {
        let prefix = normalize(path);
        let paths = self.by_path.range(prefix.clone()..).take_while(move |it| it.0.starts_with(&prefix));
        paths.map(|(_, id)| &self.files[id.0])
    }

    /// Records that the current reader stopped at a limit, which discards its result.
    pub(crate) fn exceed(&self, limit: ErrorKind, span: Span) {
        self.exceeded.set(self.exceeded.get().or(Some((limit, span))));
    }

    /// The error for the limit that was exceeded since the last call. It is reported in `fallback` if it has no place.
    pub(crate) fn take_exceeded(&self, fallback: &SourceFile) -> Option<Error> {
        let (kind, span) = self.exceeded.take()?;
        let (file, at) = self.get(span.file).map_or((fallback, 0), |it| (it, span.from));
        Some(SyntaxError { kind, at }.in_file(file))
    }

    pub(crate) fn files(&self) -> &[SourceFile] {
        &self.files
    }

    pub(crate) fn get(&self, id: FileId) -> Option<&SourceFile> {
        self.files.get(id.0)
    }

    pub(crate) fn text(&self, id: FileId) -> &str {
        self.get(id).map_or("", SourceFile::text)
    }

    pub(crate) fn documents(&self, file: &SourceFile) -> Rc<Documents> {
        let documents = self.parsed.take().filter(|it| it.file == file.id).unwrap_or_else(|| {
            let (syntax, result) = match file.json_start() {
                // Padding keeps the offsets.
                Some(start) => (Syntax::Json, json::read(&(" ".repeat(start) + &file.text[start..]))),
                None => (Syntax::Yaml, yaml::read(&file.text)),
            };
            let error = result.as_ref().err().copied();
            let mut roots = result.unwrap_or_default();
            for root in &mut roots {
                root.attach(file.id);
            }
            Rc::new(Documents { file: file.id, syntax, roots, error })
        });
        self.parsed.set(Some(Rc::clone(&documents)));
        documents
    }
}

/// A path with forward slashes and without redundant `.` and `..` components.
pub(crate) fn normalize(path: &str) -> String {
    let mut parts = Vec::new();
    for part in path.split(['/', '\\']) {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|it| *it != "..") => parts.truncate(parts.len() - 1),
            _ => parts.push(part),
        }
    }
    let root = if path.starts_with('/') { "/" } else { "" };
    [root, &parts.join("/")].concat()
}

/// [`normalize`] without the leading slash, which joining a path to an empty directory adds.
pub(crate) fn rootless(path: &str) -> String {
    normalize(path.trim_start_matches('/'))
}

/// The [`rootless`] directory of a file.
pub(crate) fn directory_of(name: &str) -> String {
    super::layout::directory(&rootless(name)).to_owned()
}

/// The new side of a unified diff: what a pull request shows.
fn new_side(text: &str) -> Option<String> {
    if !text.lines().any(|line| line.starts_with("@@ -")) {
        return None;
    }
    let mut new = String::new();
    let mut is_inside = false;
    for line in text.lines() {
        let is_head = ["diff --git ", "--- ", "+++ ", "index "].iter().any(|it| line.starts_with(it));
        if line.starts_with("@@ -") {
            is_inside = true;
        } else if line.starts_with("diff --git ") || (is_head && !is_inside) {
            is_inside = false;
        } else if is_inside && !line.starts_with(['-', '\\']) {
            new.push_str(line.get(1..).unwrap_or_default());
            new.push('\n');
        }
    }
    Some(new)
}

#[cfg(test)]
impl SourceFile {
    pub(crate) fn of(bytes: impl AsRef<[u8]>) -> Self {
        SourceFile::decode(FileId(0), &Input::new("", bytes.as_ref())).unwrap()
    }
}

#[cfg(test)]
mod tests {
    use super::SourceFile;

    #[test]
    fn every_encoding_and_line_end_decodes_to_the_same_text() {
        let wide: Vec<u8> = "\u{feff}a = 1\r\nb = 2".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [&b"a = 1\nb = 2"[..], b"\xef\xbb\xbfa = 1\r\nb = 2", b"a = 1\rb = 2", &wide] {
            assert_eq!(SourceFile::of(bytes).text, "a = 1\nb = 2", "{bytes:?}");
        }
    }

    #[test]
    fn the_new_side_of_a_diff_is_read() {
        let file = SourceFile::of("diff --git a/x b/x\n--- a/x\n+++ b/x\n@@ -1,2 +1,2 @@\n a\n-b\n+c\n");
        assert_eq!((file.text(), file.is_editable), ("a\nc\n", false));
    }
}

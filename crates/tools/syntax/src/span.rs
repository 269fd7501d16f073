//! Positions in a set of input files.

/// The index of a file among the inputs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct FileId(pub usize);

impl FileId {
    /// The ID for a value that is in no file, because it is computed or parsed from a string.
    pub const DETACHED: Self = FileId(usize::MAX);
}

/// A byte range of a file's text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Span {
    /// The file.
    pub file: FileId,
    /// The first byte.
    pub from: usize,
    /// The byte after the last.
    pub to: usize,
}

impl Span {
    /// An empty range in no file.
    pub const DETACHED: Self = Span::new(FileId::DETACHED, 0, 0);

    /// The range `from..to` of a file.
    pub const fn new(file: FileId, from: usize, to: usize) -> Self {
        Span { file, from, to }
    }
}

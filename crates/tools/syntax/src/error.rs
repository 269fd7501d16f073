//! Why a source file has no syntax tree.

/// The deepest nesting of a syntax tree, so that no walk over it can overflow the stack.
pub const MAX_DEPTH: u32 = 128;

/// A parse error, which rejects the whole file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Error {
    /// What is wrong.
    pub kind: ErrorKind,
    /// The byte offset at which it was found.
    pub at: usize,
}

/// What is wrong with a source file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ErrorKind {
    /// It is not valid in its language.
    Syntax,
    /// It is nested more than [`MAX_DEPTH`] levels deep.
    TooDeep,
}

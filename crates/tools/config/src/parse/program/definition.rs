//! The classes and functions that enclose statements.

use super::Reference;
use crate::input::source::Span;
use crate::tree::Node;
use std::rc::Rc;

/// A class or a function.
#[derive(Debug)]
pub(crate) struct Definition {
    pub(crate) kind: DefinitionKind,
    /// The declared name. An anonymous function takes the name of the variable or key that it is assigned to, or an empty one.
    pub(crate) name: String,
    /// The span of the whole definition, which also serves as its identifier.
    pub(crate) whole: Span,
    /// The definition that directly encloses this one.
    pub(crate) parent: Option<Rc<Definition>>,
    /// The names of a function's parameters. A destructured parameter has an empty name.
    pub(crate) parameters: Vec<String>,
    /// A class's base classes. Each node is a `Value::Unknown` that holds the name as written: `celery.Task`, `Jobs.Base`.
    pub(crate) bases: Vec<(Node, Reference)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DefinitionKind {
    /// A class, an enum or a Ruby module.
    Class,
    /// A function or method that is declared with a name.
    Function,
    /// A lambda, an arrow function or a Ruby block.
    Lambda,
}

impl Definition {
    /// This definition and those that enclose it, innermost first.
    pub(crate) fn ancestors(&self) -> impl Iterator<Item = &Definition> {
        std::iter::successors(Some(self), |it| it.parent.as_deref())
    }
}

//! The values that the evaluator computes with.

use super::Reference;
use crate::input::source::Span;
use std::rc::Rc;

/// The longest name of an unknown value, in bytes.
pub(super) const MAX_NAME: usize = 200;

/// The index of an object in the heap.
pub(super) type ObjectId = usize;

#[derive(Clone, Debug)]
pub(super) enum Val {
    Null,
    Bool(bool),
    /// A number in thousandths.
    Number(i64),
    /// A string. An unknown part of an interpolated string appears as `${name}`.
    Text(Rc<str>),
    Object(ObjectId),
    Unknown(Rc<Unknown>),
}

#[derive(Clone, Default, Debug)]
pub(super) struct Unknown {
    pub(super) name: Rc<str>,
    pub(super) reference: Reference,
    /// Whether the value is an environment variable. If the code gives it a fallback, the fallback is assumed to apply.
    pub(super) is_env: bool,
    /// Whether the value is a name that nothing in its file binds, or an attribute of such a name.
    pub(super) is_unbound: bool,
    /// If the value is an imported module among the inputs, the index of its file.
    pub(super) module: Option<usize>,
    /// An object from which every map that this value may alias is reachable; see `aliases.rs`.
    pub(super) container: Option<ObjectId>,
}

/// A value and the span of the expression that produced it.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub(super) value: Val,
    pub(super) span: Span,
}

/// An entry of a map, or a keyword argument.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) key: Rc<str>,
    /// The byte offset at which the key starts.
    pub(super) at: usize,
    pub(super) item: Item,
}

pub(super) fn clip(name: &str) -> Rc<str> {
    name[..name.floor_char_boundary(MAX_NAME)].into()
}

pub(super) fn unknown(name: &str) -> Val {
    referring(name, Reference::default())
}

pub(super) fn referring(name: &str, reference: Reference) -> Val {
    Unknown { name: clip(name), reference, ..Unknown::default() }.into()
}

impl From<Unknown> for Val {
    fn from(value: Unknown) -> Self {
        Val::Unknown(Rc::new(value))
    }
}

impl Val {
    pub(super) fn at(self, span: Span) -> Item {
        Item { value: self, span }
    }

    pub(super) fn as_unknown(&self) -> Option<&Unknown> {
        if let Val::Unknown(it) = self { Some(it) } else { None }
    }

    pub(super) fn is_env(&self) -> bool {
        self.as_unknown().is_some_and(|it| it.is_env)
    }

    /// The text, if all of it is known.
    pub(super) fn text(&self) -> Option<&str> {
        if let Val::Text(text) = self { Some(&**text).filter(|it| !it.contains("${")) } else { None }
    }

    /// The value of a number or of a numeric string, in thousandths.
    pub(super) fn number(&self) -> Option<i64> {
        match self {
            Val::Number(number) => Some(*number),
            _ => super::operators::decimal(self.text()?.trim()),
        }
    }

    /// The text of a fully known string or a whole number, for use as a key or inside a string; `None` for other values.
    pub(super) fn key(&self) -> Option<Rc<str>> {
        match self {
            Val::Text(text) if self.text().is_some() => Some(Rc::clone(text)),
            Val::Number(number) if number % 1000 == 0 => Some((number / 1000).to_string().into()),
            _ => None,
        }
    }

    /// Whether the two values are certainly the same.
    pub(super) fn is_same(&self, other: &Val) -> bool {
        match (self, other) {
            (Val::Null, Val::Null) => true,
            (Val::Bool(a), Val::Bool(b)) => a == b,
            (Val::Number(a), Val::Number(b)) => a == b,
            (Val::Text(a), Val::Text(b)) => a == b,
            (Val::Object(a), Val::Object(b)) => a == b,
            (Val::Unknown(a), Val::Unknown(b)) => Rc::ptr_eq(a, b),
            _ => false,
        }
    }

    /// Gives an unknown value another name.
    pub(super) fn renamed(self, name: &str) -> Val {
        match &self {
            Val::Unknown(it) => Unknown { name: clip(name), is_unbound: false, ..(**it).clone() }.into(),
            _ => self,
        }
    }

    /// Replaces this value with an unknown one named `name`. A value that is already unknown keeps its name, reference and
    /// container, so that calls on it can still be traced.
    pub(super) fn forgotten(&self, name: &str) -> Val {
        let forget = |it: &Unknown| referring(&it.name, it.reference.clone()).inside(it.container);
        self.as_unknown().map_or_else(|| unknown(name), forget)
    }
}

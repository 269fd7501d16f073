//! Tracks brackets, classes and Python blocks, so that a local variable is not visible outside its block.

use crate::tree::{DEEPEST, Value};
use std::collections::BTreeMap;

#[derive(PartialEq, Eq)]
enum Block {
    Parentheses,
    /// With the name of the class, if this is its body.
    Braces(Option<String>),
    /// A Python class, with its indentation.
    Class(usize, String),
    /// A Python function, with the indentation of its `def`.
    Function(usize, String),
}

impl Block {
    fn class(&self) -> Option<&str> {
        if let Block::Class(_, name) | Block::Braces(Some(name)) = self { Some(name) } else { None }
    }
}

#[derive(Default)]
pub(super) struct Scopes {
    /// Each open block, with the length of `shadowed` at its start.
    open: Vec<(Block, usize)>,
    shadowed: Vec<(String, Option<Value>)>,
    indent: usize,
    /// The indentation of the outermost open Python branch.
    branch: Option<usize>,
    /// The class whose body the next brace opens.
    next_class: Option<String>,
}

impl Scopes {
    pub(super) fn in_parentheses(&self) -> bool {
        matches!(self.open.last(), Some((Block::Parentheses, _)))
    }

    pub(super) fn declare(&mut self, name: &str, previous: Option<Value>) {
        self.shadowed.push((name.to_owned(), previous));
    }

    pub(super) fn in_braces(&self) -> bool {
        matches!(self.open.last(), Some((Block::Braces(_), _)))
    }

    pub(super) fn in_branch(&self) -> bool {
        self.branch.is_some()
    }

    /// The class whose body is the innermost block.
    pub(super) fn class(&self) -> Option<&str> {
        self.open.last()?.0.class()
    }

    pub(super) fn enclosing_class(&self) -> Option<&str> {
        self.open.iter().rev().take(DEEPEST as usize).find_map(|it| it.0.class())
    }

    pub(super) fn function(&self) -> Option<&str> {
        if let Block::Function(_, name) = &self.open.last()?.0 { Some(name) } else { None }
    }

    pub(super) fn enter_branch(&mut self) {
        self.branch.get_or_insert(self.indent);
    }

    pub(super) fn expect_class(&mut self, name: &str) {
        self.next_class = Some(name.to_owned());
    }

    pub(super) fn enter_class(&mut self, name: &str) {
        self.open.push((Block::Class(self.indent, name.to_owned()), self.shadowed.len()));
    }

    pub(super) fn enter_function(&mut self, name: &str) {
        self.open.push((Block::Function(self.indent, name.to_owned()), self.shadowed.len()));
    }

    pub(super) fn start_line(&mut self, indent: usize, names: &mut BTreeMap<String, Value>) {
        if self.in_parentheses() {
            return;
        }
        self.indent = indent;
        self.branch.take_if(|outer| indent <= *outer);
        while matches!(self.open.last(), Some((Block::Function(outer, _) | Block::Class(outer, _), _)) if indent <= *outer)
        {
            self.close(names);
        }
    }

    pub(super) fn punctuation(&mut self, sign: char, names: &mut BTreeMap<String, Value>) {
        match sign {
            '(' => self.open.push((Block::Parentheses, self.shadowed.len())),
            '{' => self.open.push((Block::Braces(self.next_class.take()), self.shadowed.len())),
            ')' | ';' if self.in_parentheses() => self.close(names),
            '}' => {
                // A regular expression can leave parentheses open.
                while self.in_parentheses() {
                    self.close(names);
                }
                self.close(names);
            }
            _ => {}
        }
    }

    fn close(&mut self, names: &mut BTreeMap<String, Value>) {
        let Some((_, start)) = self.open.pop() else { return };
        for (name, previous) in self.shadowed.drain(start..).rev() {
            match previous {
                Some(value) => names.insert(name, value),
                None => names.remove(&name),
            };
        }
    }
}

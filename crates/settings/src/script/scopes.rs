//! Tracks brackets and Python functions, so that a local variable is not visible outside its block.

use crate::tree::Value;
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    Parentheses,
    Braces,
    /// A Python function, with the indentation of its `def`.
    Function(usize),
}

#[derive(Default)]
pub(super) struct Scopes {
    /// Each open block, with the length of `shadowed` at its start.
    open: Vec<(Block, usize)>,
    shadowed: Vec<(String, Option<Value>)>,
    indent: usize,
}

impl Scopes {
    pub(super) fn in_parentheses(&self) -> bool {
        matches!(self.open.last(), Some((Block::Parentheses, _)))
    }

    pub(super) fn declare(&mut self, name: &str, previous: Option<Value>) {
        self.shadowed.push((name.to_owned(), previous));
    }

    pub(super) fn enter_function(&mut self) {
        self.open.push((Block::Function(self.indent), self.shadowed.len()));
    }

    pub(super) fn start_line(&mut self, indent: usize, names: &mut BTreeMap<String, Value>) {
        self.indent = indent;
        while matches!(self.open.last(), Some((Block::Function(outer), _)) if indent <= *outer) {
            self.close(names);
        }
    }

    pub(super) fn punctuation(&mut self, sign: char, names: &mut BTreeMap<String, Value>) {
        match sign {
            '(' => self.open.push((Block::Parentheses, self.shadowed.len())),
            '{' => self.open.push((Block::Braces, self.shadowed.len())),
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

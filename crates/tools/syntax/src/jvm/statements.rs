//! Parses the statements and control flow of Java and Kotlin.

use super::parser::{Parser, statement_of};
use crate::ast::{Declaration, Expr, Import, Stmt, StmtKind};

/// The longest chain of `else if` that is nested.
const MAX_BRANCHES: u32 = 8;

impl Parser<'_> {
    pub(super) fn statements(&mut self) -> Vec<Stmt> {
        let mut body = Vec::new();
        while !self.is_done() {
            self.nested(|it| it.statement(&mut body));
        }
        body
    }

    /// A block's statements, or a single statement.
    pub(super) fn body(&mut self) -> Vec<Stmt> {
        if self.peek() == "{" {
            return self.group(Self::statements);
        }
        let mut body = Vec::new();
        self.nested(|it| it.statement(&mut body));
        body
    }

    fn statement(&mut self, body: &mut Vec<Stmt>) {
        let from = self.at;
        let kind = match self.peek() {
            "" | ";" | "," => {
                self.advance();
                return;
            }
            "package" | "import" if self.is_word(from + 1) => Some(StmtKind::Import(self.import())),
            "case" | "default" if !self.is_kotlin && self.is_case_label() => {
                self.advance();
                let end = self.find(|it| matches!(it.text, ":" | "->" | ";"));
                body.extend(self.until(end, Self::statements));
                self.advance();
                return;
            }
            "assert" | "yield" | "else" if !self.is_kotlin && self.is_word(from + 1) => {
                self.advance();
                return;
            }
            // A condition of `when`.
            "is" | "in" if self.is_kotlin => {
                self.advance();
                return;
            }
            _ if self.is_word(from) && self.text(from + 1) == ":" => {
                self.at += 2;
                return;
            }
            "{" if !self.is_kotlin => Some(StmtKind::Block(self.body())),
            _ => match self.control_flow() {
                None if self.declaration(body) => None,
                None => Some(StmtKind::Expr(self.expression())),
                kind => kind,
            },
        };
        body.extend(kind.map(|kind| Stmt { kind, span: self.span(from) }));
        self.eat(";");
    }

    /// `default` is a modifier too.
    fn is_case_label(&self) -> bool {
        self.peek() == "case" || matches!(self.text(self.at + 1), ":" | "->")
    }

    fn import(&mut self) -> Import {
        let is_import = self.advance() == "import";
        self.eat("static");
        let mut path = vec![self.name()];
        while self.eat(".") {
            path.push(if self.eat("*") { "*".to_owned() } else { self.name() });
        }
        let name = path.pop_if(|_| is_import);
        let local = if self.eat("as") { Some(self.name()) } else { name.clone().filter(|it| it != "*") };
        Import { module: path.join("."), name, local }
    }

    /// The statement that the next keyword starts. Some are expressions too.
    pub(super) fn control_flow(&mut self) -> Option<StmtKind> {
        let blocks = match (self.peek(), self.text(self.at + 1)) {
            ("if", "(") => return Some(self.branches()),
            ("return", _) => return Some(StmtKind::Return(self.operand())),
            ("throw", _) => return Some(StmtKind::Throw(self.operand())),
            ("break" | "continue", _) => {
                self.operand();
                Vec::new()
            }
            ("synchronized", "(") if !self.is_kotlin => return Some(StmtKind::Block(self.clause())),
            ("switch", "(") if !self.is_kotlin => vec![self.clause()],
            ("for" | "while", "(") => vec![self.clause()],
            ("do", _) => {
                let mut block = self.clause();
                if self.eat("while") && self.peek() == "(" {
                    block.extend(self.group(Self::statements));
                }
                vec![block]
            }
            ("try", "(" | "{") => {
                let mut blocks = vec![self.clause()];
                while matches!(self.peek(), "catch" | "finally") {
                    blocks.push(self.clause());
                }
                blocks
            }
            ("when", "(" | "{") if self.is_kotlin => self.when(),
            _ => return None,
        };
        Some(StmtKind::Other(blocks))
    }

    /// What follows a keyword such as `return`.
    fn operand(&mut self) -> Option<Expr> {
        self.advance();
        let is_absent = matches!(self.peek(), "" | ";" | "," | "else") || self.is_after_line_break();
        (!is_absent).then(|| self.expression())
    }

    /// A keyword, a header in parentheses if it has one, and a body.
    fn clause(&mut self) -> Vec<Stmt> {
        let keyword = self.advance();
        let mut block = match (keyword, self.peek()) {
            ("catch", "(") => self.group(Self::bindings),
            ("for", "(") if self.is_kotlin => self.group(|it| {
                let mut header = it.until(it.find(|it| it.text == "in"), Self::bindings);
                it.advance();
                header.extend(it.statements());
                header
            }),
            (_, "(") => self.group(Self::statements),
            _ => Vec::new(),
        };
        block.extend(self.body());
        block
    }

    /// Declares variables that get their values at run time.
    fn bindings(&mut self) -> Vec<Stmt> {
        self.items(|it| {
            let (from, parameter) = (it.at, it.parameter());
            let value = Some(it.other(from, Vec::new()));
            Stmt { kind: StmtKind::Declare(Declaration { value, ..parameter }), span: it.span(from) }
        })
    }

    fn branches(&mut self) -> StmtKind {
        let (mut branches, mut otherwise) = (Vec::new(), Vec::new());
        loop {
            let from = self.at;
            self.advance();
            branches.push((from, self.nested(Self::parenthesized), self.body()));
            // `else ->` is the next entry of an enclosing `when`.
            if self.text(self.at + 1) == "->" || !self.eat("else") {
                break;
            }
            if (self.peek(), self.text(self.at + 1)) != ("if", "(") {
                otherwise = self.body();
                break;
            }
        }
        if branches.len() > MAX_BRANCHES as usize {
            self.deepen(1);
            let blocks = branches
                .into_iter()
                .map(|(_, test, then)| std::iter::once(statement_of(test)).chain(then).collect());
            return StmtKind::Other(blocks.chain([otherwise]).collect());
        }
        for (from, test, then) in branches.into_iter().rev() {
            self.deepen(1);
            otherwise = vec![Stmt { kind: StmtKind::If { test, then, otherwise }, span: self.span(from) }];
        }
        otherwise.pop().map_or(StmtKind::Block(Vec::new()), |it| it.kind)
    }

    /// One block for the subject of Kotlin's `when`, and one for each entry.
    fn when(&mut self) -> Vec<Vec<Stmt>> {
        self.advance();
        let mut blocks = Vec::new();
        if self.peek() == "(" {
            blocks.push(self.group(Self::statements));
        }
        if self.peek() == "{" {
            self.group(|it| {
                while !it.is_done() {
                    let mut block = it.until(it.find(|it| it.text == "->"), Self::statements);
                    it.advance();
                    block.extend(it.body());
                    blocks.push(block);
                }
            });
        }
        blocks
    }
}

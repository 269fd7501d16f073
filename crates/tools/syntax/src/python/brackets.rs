//! Parses what Python writes in brackets: collections, comprehensions, arguments and subscripts.

use super::expressions::OR;
use super::{Parser, statement_of};
use crate::Error;
use crate::ast::{Declaration, Entry, Expr, ExprKind, StmtKind};

impl Parser<'_> {
    fn starts_comprehension(&self) -> bool {
        self.is("for") || self.is("async")
    }

    /// Parses an expression, or a comprehension without its brackets.
    pub(super) fn element(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let value = self.expression()?;
        if self.starts_comprehension() { self.comprehension(start, vec![value], None) } else { Ok(value) }
    }

    fn comprehension(
        &mut self,
        start: usize,
        results: Vec<Expr>,
        closing: Option<&str>,
    ) -> Result<Expr, Error> {
        let mut body = Vec::new();
        while self.starts_comprehension() {
            self.eat("async");
            self.expect("for")?;
            let clause_start = self.start();
            let target = self.loop_target()?;
            let source_start = self.start();
            let source = self.binary(OR)?;
            let value = Some(self.other(source_start, vec![source])?);
            let declaration = Declaration {
                target,
                value,
                annotation: None,
                is_block_scoped: true,
                decorators: Vec::new(),
            };
            body.push(self.stmt(clause_start, StmtKind::Declare(declaration))?);
            while self.eat("if") {
                body.push(statement_of(self.binary(OR)?));
            }
        }
        body.extend(results.into_iter().map(statement_of));
        if let Some(closing) = closing {
            self.expect(closing)?;
        }
        self.finish(start)?;
        self.expr(start, ExprKind::Other(body))
    }

    /// Parses a list, a tuple, or an expression in parentheses.
    pub(super) fn sequence(&mut self, closing: &str) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        if self.eat(closing) {
            return self.expr(start, ExprKind::List(Vec::new()));
        }
        let first = self.expression()?;
        if closing == ")" && self.eat(closing) { Ok(first) } else { self.items(start, first, closing) }
    }

    fn items(&mut self, start: usize, first: Expr, closing: &str) -> Result<Expr, Error> {
        let mut items = vec![first];
        if self.starts_comprehension() {
            return self.comprehension(start, items, Some(closing));
        }
        while self.eat(",") && !self.is(closing) {
            items.push(self.expression()?);
        }
        self.expect(closing)?;
        self.expr(start, ExprKind::List(items))
    }

    /// Parses a dictionary or a set.
    pub(super) fn braces(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        let mut entries = Vec::new();
        while !self.is("}") {
            let entry = if self.is("**") {
                Entry { key: None, value: self.spread(Self::expression)? }
            } else {
                let key = self.expression()?;
                if entries.is_empty() && !self.is(":") {
                    return self.items(start, key, "}");
                }
                self.expect(":")?;
                Entry { key: Some(key), value: self.expression()? }
            };
            if entries.is_empty() && self.starts_comprehension() {
                let results = entry.key.into_iter().chain([entry.value]).collect();
                return self.comprehension(start, results, Some("}"));
            }
            entries.push(entry);
            if !self.eat(",") {
                break;
            }
        }
        self.expect("}")?;
        self.expr(start, ExprKind::Map(entries))
    }

    /// Parses arguments and the closing parenthesis.
    pub(super) fn arguments(&mut self) -> Result<Vec<Entry>, Error> {
        let mut arguments = Vec::new();
        while !self.is(")") {
            let key = (self.word(1) == "=" && self.is_name(0)).then(|| self.keyword()).transpose()?;
            let value = if self.is("**") { self.spread(Self::expression) } else { self.element() }?;
            arguments.push(Entry { key, value });
            if !self.eat(",") {
                break;
            }
        }
        self.expect(")")?;
        Ok(arguments)
    }

    fn keyword(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let name = self.name()?;
        let key = self.expr(start, ExprKind::String(name))?;
        self.expect("=")?;
        Ok(key)
    }

    /// Parses an index and the closing bracket.
    pub(super) fn subscript(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let mut index = self.slice()?;
        if self.is(",") {
            let mut items = vec![index];
            while self.eat(",") && !self.is("]") {
                items.push(self.slice()?);
            }
            index = self.expr(start, ExprKind::List(items))?;
        }
        self.expect("]")?;
        Ok(index)
    }

    fn slice(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let mut bounds = Vec::new();
        if !self.is(":") {
            let index = self.expression()?;
            if !self.is(":") {
                return Ok(index);
            }
            bounds.push(index);
        }
        while self.eat(":") {
            if self.starts_expression() {
                bounds.push(self.expression()?);
            }
        }
        self.other(start, bounds)
    }
}

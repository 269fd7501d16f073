//! Parses Python's functions, classes, type aliases and imports.

use super::Parser;
use super::lexer::Kind;
use crate::Error;
use crate::ast::{Class, Declaration, Expr, ExprKind, Function, Import, Stmt, StmtKind};

impl Parser<'_> {
    /// Parses a function or class with its decorators.
    pub(super) fn definition(&mut self) -> Result<StmtKind, Error> {
        let mut decorators = Vec::new();
        while self.eat("@") {
            decorators.push(self.expression()?);
            self.expect_kind(Kind::Newline)?;
        }
        if self.eat("class") {
            return self.class(decorators);
        }
        let is_async = self.eat("async");
        self.expect("def")?;
        let name = self.name()?;
        self.skip_type_parameters();
        self.expect("(")?;
        let parameters = self.parameters(")")?;
        let returns = self.eat("->").then(|| self.expression()).transpose()?.map(|it| it.span);
        let outer = std::mem::take(&mut self.has_yield);
        let body = self.block(Vec::new())?;
        let is_lazy = std::mem::replace(&mut self.has_yield, outer) || is_async;
        Ok(StmtKind::Function(Box::new(Function { name, parameters, body, decorators, returns, is_lazy })))
    }

    fn class(&mut self, decorators: Vec<Expr>) -> Result<StmtKind, Error> {
        let name = self.name()?;
        self.skip_type_parameters();
        let start = self.start();
        let (mut bases, mut keywords) = (Vec::new(), Vec::new());
        if self.eat("(") {
            for entry in self.arguments()? {
                if entry.key.is_some() { &mut keywords } else { &mut bases }.push(entry.value);
            }
        }
        // A metaclass may change the class, as an unknown base may.
        if !keywords.is_empty() {
            bases.push(self.other(start, keywords)?);
        }
        let body = self.block(Vec::new())?;
        Ok(StmtKind::Class(Box::new(Class { name, bases, body, decorators })))
    }

    fn skip_type_parameters(&mut self) {
        if self.is("[") {
            self.next += self.after_brackets(0);
        }
    }

    pub(super) fn type_alias(&mut self) -> Result<Stmt, Error> {
        let start = self.start();
        self.advance();
        let target = self.variable()?;
        self.skip_type_parameters();
        self.expect("=")?;
        let value = self.expression()?;
        self.bind(start, target, vec![value])
    }

    pub(super) fn lambda(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        let parameters = self.parameters(":")?;
        let body_start = self.start();
        let value = self.expression()?;
        let body = vec![self.stmt(body_start, StmtKind::Return(Some(value)))?];
        let function = Function {
            name: String::new(),
            parameters,
            body,
            decorators: Vec::new(),
            returns: None,
            is_lazy: false,
        };
        self.expr(start, ExprKind::Function(Box::new(function)))
    }

    /// Parses parameters and the token that closes them, which is a colon for a lambda.
    fn parameters(&mut self, closing: &str) -> Result<Vec<Declaration>, Error> {
        let mut parameters = Vec::new();
        while !self.is(closing) {
            if self.is("/") || (self.is("*") && self.word(1) == ",") {
                self.advance();
            } else {
                let start = self.start();
                let is_rest = self.eat("*") || self.eat("**");
                let mut target = self.variable()?;
                if is_rest {
                    target = self.expr(start, ExprKind::Spread(Box::new(target)))?;
                }
                let is_annotated = closing != ":" && self.eat(":");
                parameters.push(Declaration {
                    target,
                    annotation: is_annotated.then(|| self.expression()).transpose()?.map(|it| it.span),
                    value: self.eat("=").then(|| self.expression()).transpose()?,
                    is_block_scoped: false,
                    decorators: Vec::new(),
                });
            }
            if !self.eat(",") {
                break;
            }
        }
        self.expect(closing)?;
        Ok(parameters)
    }

    /// One statement for each imported name. Each has the span of the whole import.
    pub(super) fn imports(&mut self) -> Result<Vec<Stmt>, Error> {
        let start = self.start();
        let imports =
            if self.advance() == "from" { self.imported_names()? } else { self.imported_modules()? };
        let span = self.finish(start)?;
        Ok(imports.into_iter().map(|it| Stmt { kind: StmtKind::Import(it), span }).collect())
    }

    fn imported_modules(&mut self) -> Result<Vec<Import>, Error> {
        let mut imports = Vec::new();
        loop {
            let module = self.dotted_name()?;
            let local = self.alias()?.or_else(|| (!module.contains('.')).then(|| module.clone()));
            imports.push(Import { module, name: None, local });
            if !self.eat(",") {
                return Ok(imports);
            }
        }
    }

    fn imported_names(&mut self) -> Result<Vec<Import>, Error> {
        // Each name has a copy of the path, so an unlimited one would take quadratic memory.
        const MAX_PATH: usize = 1024;
        let mut module = String::new();
        while self.is(".") || self.is("...") {
            module.push_str(self.advance());
        }
        if module.is_empty() || !self.is("import") {
            module.push_str(&self.dotted_name()?);
        }
        if module.len() > MAX_PATH {
            return Err(self.error());
        }
        self.expect("import")?;
        if self.eat("*") {
            return Ok(vec![Import { module, name: Some("*".to_owned()), local: None }]);
        }
        let is_enclosed = self.eat("(");
        let mut imports = Vec::new();
        loop {
            let name = self.name()?;
            let local = self.alias()?.unwrap_or_else(|| name.clone());
            imports.push(Import { module: module.clone(), name: Some(name), local: Some(local) });
            if !self.eat(",") || self.is(")") {
                break;
            }
        }
        if is_enclosed {
            self.expect(")")?;
        }
        Ok(imports)
    }

    fn alias(&mut self) -> Result<Option<String>, Error> {
        self.eat("as").then(|| self.name()).transpose()
    }

    fn dotted_name(&mut self) -> Result<String, Error> {
        let mut parts = vec![self.name()?];
        while self.eat(".") {
            parts.push(self.name()?);
        }
        Ok(parts.join("."))
    }
}

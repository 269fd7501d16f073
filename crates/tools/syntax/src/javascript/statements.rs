//! Converts statements and declarations.

use super::expressions::{name, other, statement};
use super::patterns::{annotation, declaration};
use super::{Lowering, span, text_of};
use crate::ast::{Class, Declaration, Expr, ExprKind, Span, Stmt, StmtKind};
use oxc_ast::ast::{self as js, Statement as Js};

fn declare(declaration: Declaration, span: Span) -> Stmt {
    Stmt { kind: StmtKind::Declare(declaration), span }
}

fn plain_class(name: &str, body: Vec<Stmt>) -> StmtKind {
    StmtKind::Class(Box::new(Class {
        name: name.to_owned(),
        bases: Vec::new(),
        body,
        decorators: Vec::new(),
    }))
}

impl Lowering<'_> {
    pub(super) fn statements(&self, nodes: &[Js]) -> Vec<Stmt> {
        let mut all = Vec::new();
        for node in nodes {
            let at = span(node);
            self.nested(1, at, || match (node.as_declaration(), node.as_module_declaration()) {
                (Some(it), _) => all.extend(self.declarations(it)),
                (_, Some(it)) => all.extend(self.module_declaration(it)),
                _ => all.extend(self.control_flow(node).map(|kind| Stmt { kind, span: at })),
            });
        }
        all
    }

    fn body(&self, node: &Js) -> Vec<Stmt> {
        match node {
            Js::BlockStatement(it) => self.statements(&it.body),
            _ => self.statements(std::slice::from_ref(node)),
        }
    }

    fn control_flow(&self, node: &Js) -> Option<StmtKind> {
        Some(match node {
            Js::EmptyStatement(_) | Js::DebuggerStatement(_) => return None,
            Js::ExpressionStatement(it) => StmtKind::Expr(self.expression(&it.expression)),
            Js::BlockStatement(it) => StmtKind::Block(self.statements(&it.body)),
            Js::ReturnStatement(it) => StmtKind::Return(it.argument.as_ref().map(|it| self.expression(it))),
            Js::ThrowStatement(it) => StmtKind::Throw(Some(self.expression(&it.argument))),
            Js::IfStatement(it) => StmtKind::If {
                test: self.expression(&it.test),
                then: self.body(&it.consequent),
                otherwise: it.alternate.as_ref().map_or_default(|it| self.body(it)),
            },
            _ => StmtKind::Other(self.nested(1, span(node), || self.blocks(node))?),
        })
    }

    /// The blocks of a statement that may repeat them, or leave them early.
    fn blocks(&self, node: &Js) -> Vec<Vec<Stmt>> {
        let evaluate = |it: &js::Expression| statement(self.expression(it));
        let (mut header, body) = match node {
            Js::WhileStatement(it) => (vec![evaluate(&it.test)], &it.body),
            Js::DoWhileStatement(it) => return vec![self.body(&it.body), vec![evaluate(&it.test)]],
            Js::WithStatement(it) => (vec![evaluate(&it.object)], &it.body),
            Js::LabeledStatement(it) => (Vec::new(), &it.body),
            Js::ForInStatement(it) => (self.loop_variable(&it.left, &it.right), &it.body),
            Js::ForOfStatement(it) => (self.loop_variable(&it.left, &it.right), &it.body),
            Js::ForStatement(it) => {
                let mut header = match &it.init {
                    Some(js::ForStatementInit::VariableDeclaration(it)) => self.variables(it),
                    init => init.iter().filter_map(|it| it.as_expression()).map(evaluate).collect(),
                };
                // The update comes first, so that the body never takes the initial value for the only one.
                header.extend(it.update.iter().chain(&it.test).map(evaluate));
                (header, &it.body)
            }
            Js::SwitchStatement(it) => {
                let cases = it
                    .cases
                    .iter()
                    .map(|it| it.test.iter().map(evaluate).chain(self.statements(&it.consequent)).collect());
                return [vec![evaluate(&it.discriminant)]].into_iter().chain(cases).collect();
            }
            Js::TryStatement(it) => return self.try_blocks(it),
            // `break` and `continue`.
            _ => return Vec::new(),
        };
        header.extend(self.body(body));
        vec![header]
    }

    fn try_blocks(&self, node: &js::TryStatement) -> Vec<Vec<Stmt>> {
        let handler = node.handler.as_ref().map(|handler| {
            let error = handler.param.as_ref().map(|it| {
                let at = span(&it.pattern);
                declare(declaration(self.binding(&it.pattern), Some(other([], at))), at)
            });
            error.into_iter().chain(self.statements(&handler.body.body)).collect()
        });
        let finalizer = node.finalizer.as_ref().map(|it| self.statements(&it.body));
        [self.statements(&node.block.body)].into_iter().chain(handler).chain(finalizer).collect()
    }

    fn loop_variable(&self, left: &js::ForStatementLeft, right: &js::Expression) -> Vec<Stmt> {
        let value = other([self.child(right)], span(right));
        if let js::ForStatementLeft::VariableDeclaration(it) = left {
            let mut variables = self.variables(it);
            if let Some(Stmt { kind: StmtKind::Declare(variable), .. }) = variables.first_mut() {
                variable.value = Some(value);
            }
            return variables;
        }
        let target = left.as_assignment_target().map_or_else(|| other([], span(left)), |it| self.target(it));
        vec![statement(Expr {
            kind: ExprKind::Assign("=", Box::new(target), Box::new(value)),
            span: span(left),
        })]
    }

    fn variables(&self, node: &js::VariableDeclaration) -> Vec<Stmt> {
        let variable = |it: &js::VariableDeclarator| {
            let value = it.init.as_ref().map(|it| self.expression(it));
            let value = value.or_else(|| node.declare.then(|| other([], span(it))));
            let variable = Declaration {
                annotation: annotation(it.type_annotation.as_deref()),
                is_block_scoped: node.kind != js::VariableDeclarationKind::Var,
                ..declaration(self.binding(&it.id), value)
            };
            declare(variable, span(it))
        };
        node.declarations.iter().map(variable).collect()
    }

    pub(super) fn declarations(&self, node: &js::Declaration) -> Vec<Stmt> {
        let kind = match node {
            js::Declaration::VariableDeclaration(it) => return self.variables(it),
            js::Declaration::FunctionDeclaration(it) if it.body.is_some() => {
                StmtKind::Function(Box::new(self.function(it)))
            }
            js::Declaration::ClassDeclaration(it) => StmtKind::Class(Box::new(self.class(it))),
            js::Declaration::TSEnumDeclaration(it) => self.enumeration(it),
            js::Declaration::TSNamespaceDeclaration(it) if !it.declare => self.namespace(it),
            js::Declaration::TSImportEqualsDeclaration(it) => super::modules::import_equals(it),
            // Types and signatures do not exist at run time.
            _ => return Vec::new(),
        };
        vec![Stmt { kind, span: span(node) }]
    }

    fn enumeration(&self, node: &js::TSEnumDeclaration) -> StmtKind {
        let mut next = Some(0_i64);
        let members = node.body.members.iter().map(|it| {
            let at = span(it);
            let value = match (&it.initializer, next) {
                (Some(value), _) => self.child(value),
                (None, Some(number)) => Expr { kind: ExprKind::Number(number.to_string()), span: at },
                (None, None) => other([], at),
            };
            next = match &value.kind {
                ExprKind::Number(number) => number.parse::<i64>().ok().and_then(|it| it.checked_add(1)),
                _ => None,
            };
            declare(declaration(name(&text_of(it.id.static_name()), span(&it.id)), Some(value)), at)
        });
        plain_class(&node.id.name, members.collect())
    }

    /// A namespace is a class whose members are its declarations.
    fn namespace(&self, node: &js::TSNamespaceDeclaration) -> StmtKind {
        let mut body = match &node.body {
            js::TSNamespaceDeclarationBody::TSModuleBlock(it) => self.statements(&it.body),
            js::TSNamespaceDeclarationBody::TSNamespaceDeclaration(it) => {
                let at = span(&**it);
                self.nested(1, at, || vec![Stmt { kind: self.namespace(it), span: at }]).unwrap_or_default()
            }
        };
        body.retain(|it| !matches!(it.kind, StmtKind::Export { .. }));
        plain_class(&node.id.name, body)
    }

    pub(super) fn class(&self, node: &js::Class) -> Class {
        let mut body = Vec::new();
        for element in &node.body.body {
            self.nested(1, span(element), || self.class_element(element, &mut body));
        }
        Class {
            name: node.id.as_ref().map_or_default(|it| it.name.to_string()),
            bases: node.heritage.iter().map(|it| self.expression(&it.expression)).collect(),
            body,
            decorators: self.decorators(&node.decorators),
        }
    }

    fn class_element(&self, node: &js::ClassElement, body: &mut Vec<Stmt>) {
        let at = span(node);
        let mut member_name = |key: &js::PropertyKey| match self.key(key) {
            Expr { kind: ExprKind::String(name), .. } => name,
            computed => {
                body.push(statement(computed));
                String::new()
            }
        };
        let mut field = |key, value: Option<&js::Expression>, written, decorators| {
            StmtKind::Declare(Declaration {
                annotation: annotation(written),
                decorators: self.decorators(decorators),
                ..declaration(name(&member_name(key), span(key)), value.map(|it| self.expression(it)))
            })
        };
        let kind = match node {
            js::ClassElement::StaticBlock(it) => StmtKind::Block(self.statements(&it.body)),
            js::ClassElement::PropertyDefinition(it) => {
                field(&it.key, it.value.as_ref(), it.type_annotation.as_deref(), &it.decorators)
            }
            js::ClassElement::AccessorProperty(it) => {
                field(&it.key, it.value.as_ref(), it.type_annotation.as_deref(), &it.decorators)
            }
            js::ClassElement::MethodDefinition(it) if it.value.body.is_some() => {
                let mut method = self.function(&it.value);
                method.name = member_name(&it.key);
                method.decorators.extend(self.decorators(&it.decorators));
                StmtKind::Function(Box::new(method))
            }
            _ => return,
        };
        body.push(Stmt { kind, span: at });
    }
}

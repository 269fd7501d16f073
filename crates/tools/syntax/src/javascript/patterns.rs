//! Converts the targets of declarations and assignments, and functions with their parameters.

use super::expressions::{name, other, string};
use super::{Lowering, span};
use crate::ast::{Declaration, Entry, Expr, ExprKind, Function, Span, Stmt, StmtKind};
use oxc_ast::ast as js;

fn rest(target: Expr, span: Span) -> Expr {
    Expr { kind: ExprKind::Spread(Box::new(target)), span }
}

fn hole(span: Span) -> Expr {
    other([], span)
}

pub(super) fn annotation(node: Option<&js::TSTypeAnnotation>) -> Option<Span> {
    node.map(|it| span(&it.type_annotation))
}

pub(super) fn declaration(target: Expr, value: Option<Expr>) -> Declaration {
    Declaration { target, value, annotation: None, is_block_scoped: true, decorators: Vec::new() }
}

impl Lowering<'_> {
    /// A pattern takes two levels, since its elements may be wrapped in a default or a rest.
    fn pattern(&self, at: Span, build: impl FnOnce() -> ExprKind) -> Expr {
        self.nested(2, at, build).map_or_else(|| hole(at), |kind| Expr { kind, span: at })
    }

    fn with_default(&self, target: Expr, default: &js::Expression) -> ExprKind {
        ExprKind::Assign("=", Box::new(target), Box::new(self.expression(default)))
    }

    pub(super) fn binding(&self, node: &js::BindingPattern) -> Expr {
        let at = span(node);
        let remainder = |it: &js::BindingRestElement| rest(self.binding(&it.argument), span(it));
        self.pattern(at, || match node {
            js::BindingPattern::BindingIdentifier(it) => ExprKind::Name(it.name.to_string()),
            js::BindingPattern::AssignmentPattern(it) => self.with_default(self.binding(&it.left), &it.right),
            js::BindingPattern::ArrayPattern(it) => {
                let items = it
                    .elements
                    .iter()
                    .map(|it| it.as_binding_pattern().map_or_else(|| hole(at), |it| self.binding(it)));
                ExprKind::List(items.chain(it.rest.as_deref().map(remainder)).collect())
            }
            js::BindingPattern::ObjectPattern(it) => {
                let entries = it
                    .properties
                    .iter()
                    .map(|it| Entry { key: Some(self.key(&it.key)), value: self.binding(&it.value) });
                let last = it.rest.as_deref().map(|it| Entry { key: None, value: remainder(it) });
                ExprKind::Map(entries.chain(last).collect())
            }
        })
    }

    pub(super) fn simple_target(&self, node: &js::SimpleAssignmentTarget) -> Expr {
        match (node, node.as_member_expression()) {
            (js::SimpleAssignmentTarget::AssignmentTargetIdentifier(it), _) => name(&it.name, span(node)),
            (_, Some(member)) => self.member(member),
            _ => node.get_expression().map_or_else(|| hole(span(node)), |it| self.expression(it)),
        }
    }

    pub(super) fn target(&self, node: &js::AssignmentTarget) -> Expr {
        let at = span(node);
        let remainder = |it: &js::AssignmentTargetRest| rest(self.target(&it.target), span(it));
        match node {
            js::AssignmentTarget::ArrayAssignmentTarget(it) => self.pattern(at, || {
                let items = it.elements.iter().map(|it| {
                    it.as_assignment_target_maybe_default().map_or_else(|| hole(at), |it| self.element(it))
                });
                ExprKind::List(items.chain(it.rest.as_deref().map(remainder)).collect())
            }),
            js::AssignmentTarget::ObjectAssignmentTarget(it) => self.pattern(at, || {
                let last = it.rest.as_deref().map(|it| Entry { key: None, value: remainder(it) });
                ExprKind::Map(it.properties.iter().map(|it| self.target_entry(it)).chain(last).collect())
            }),
            _ => node.as_simple_assignment_target().map_or_else(|| hole(at), |it| self.simple_target(it)),
        }
    }

    fn element(&self, node: &js::AssignmentTargetMaybeDefault) -> Expr {
        if let js::AssignmentTargetMaybeDefault::AssignmentTargetWithDefault(it) = node {
            return Expr { kind: self.with_default(self.target(&it.binding), &it.init), span: span(node) };
        }
        node.as_assignment_target().map_or_else(|| hole(span(node)), |it| self.target(it))
    }

    fn target_entry(&self, node: &js::AssignmentTargetProperty) -> Entry {
        match node {
            js::AssignmentTargetProperty::AssignmentTargetPropertyIdentifier(it) => {
                let mut value = name(&it.binding.name, span(&it.binding));
                if let Some(default) = &it.init {
                    value = Expr { kind: self.with_default(value, default), span: span(node) };
                }
                Entry { key: Some(string(&it.binding.name, span(&it.binding))), value }
            }
            js::AssignmentTargetProperty::AssignmentTargetPropertyProperty(it) => {
                Entry { key: Some(self.key(&it.name)), value: self.element(&it.binding) }
            }
        }
    }

    pub(super) fn decorators(&self, nodes: &[js::Decorator]) -> Vec<Expr> {
        nodes.iter().map(|it| self.expression(&it.expression)).collect()
    }

    fn parameters(&self, node: &js::FormalParameters) -> Vec<Declaration> {
        let plain = node.items.iter().map(|it| Declaration {
            annotation: annotation(it.type_annotation.as_deref()),
            decorators: self.decorators(&it.decorators),
            ..declaration(self.binding(&it.pattern), it.initializer.as_deref().map(|it| self.expression(it)))
        });
        let last = node.rest.as_deref().map(|it| Declaration {
            annotation: annotation(it.type_annotation.as_deref()),
            decorators: self.decorators(&it.decorators),
            ..declaration(rest(self.binding(&it.rest.argument), span(&it.rest)), None)
        });
        plain.chain(last).collect()
    }

    pub(super) fn function(&self, node: &js::Function) -> Function {
        let statements = || node.body.as_ref().map_or_default(|it| self.statements(&it.statements));
        let body = if node.generator {
            // Calling a generator does not run its body.
            let blocks = self.nested(1, span(node), statements).into_iter().collect();
            vec![Stmt { kind: StmtKind::Other(blocks), span: span(node) }]
        } else {
            statements()
        };
        Function {
            name: node.id.as_ref().map_or_default(|it| it.name.to_string()),
            parameters: self.parameters(&node.params),
            body,
            decorators: Vec::new(),
            returns: annotation(node.return_type.as_deref()),
            is_lazy: node.r#async || node.generator,
        }
    }

    pub(super) fn arrow(&self, node: &js::ArrowFunctionExpression) -> Function {
        let body = if let js::ArrowFunctionBody::FunctionBody(it) = &node.body {
            self.statements(&it.statements)
        } else {
            let at = span(&node.body);
            let value = node.body.as_expression().and_then(|it| self.nested(1, at, || self.expression(it)));
            vec![Stmt { kind: StmtKind::Return(value), span: at }]
        };
        Function {
            name: String::new(),
            parameters: self.parameters(&node.params),
            body,
            decorators: Vec::new(),
            returns: annotation(node.return_type.as_deref()),
            is_lazy: node.r#async,
        }
    }
}

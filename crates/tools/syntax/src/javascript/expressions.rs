//! Converts expressions.

use super::{Lowering, span, text_of};
use crate::ast::{Entry, Expr, ExprKind, Span, Stmt, StmtKind};
use oxc_ast::ast::{self as js, Expression as Js};

/// The longest chain of operators, members and calls that is kept as nested nodes.
const MAX_CHAIN: u32 = 48;

/// One step of a chain such as `a.b(c) + d`, without what precedes it.
enum Link<'n, 'a> {
    Member(String),
    Index(&'n Js<'a>),
    Call(&'n [js::Argument<'a>]),
    Binary(&'static str, &'n Js<'a>),
}

pub(super) fn name(name: &str, span: Span) -> Expr {
    Expr { kind: ExprKind::Name(name.to_owned()), span }
}

pub(super) fn string(text: &str, span: Span) -> Expr {
    Expr { kind: ExprKind::String(text.to_owned()), span }
}

pub(super) fn statement(expr: Expr) -> Stmt {
    Stmt { span: expr.span, kind: StmtKind::Expr(expr) }
}

pub(super) fn other(children: impl IntoIterator<Item = Expr>, span: Span) -> Expr {
    Expr { kind: ExprKind::Other(children.into_iter().map(statement).collect()), span }
}

/// An expression without the wrappers that leave no node.
fn unwrapped<'n, 'a>(mut node: &'n Js<'a>) -> &'n Js<'a> {
    loop {
        node = match node {
            Js::AwaitExpression(it) => &it.argument,
            Js::ParenthesizedExpression(it) => &it.expression,
            Js::TSAsExpression(it) => &it.expression,
            Js::TSSatisfiesExpression(it) => &it.expression,
            Js::TSTypeAssertion(it) => &it.expression,
            Js::TSNonNullExpression(it) => &it.expression,
            Js::TSInstantiationExpression(it) => &it.expression,
            Js::ChainExpression(it) => match &it.expression {
                js::ChainElement::TSNonNullExpression(it) => &it.expression,
                _ => return node,
            },
            _ => return node,
        };
    }
}

fn member_link<'n, 'a>(node: &'n js::MemberExpression<'a>) -> (&'n Js<'a>, Link<'n, 'a>) {
    let link = match node {
        js::MemberExpression::ComputedMemberExpression(it) => Link::Index(&it.expression),
        js::MemberExpression::StaticMemberExpression(it) => Link::Member(it.property.name.to_string()),
        js::MemberExpression::PrivateFieldExpression(it) => Link::Member(format!("#{}", it.field.name)),
    };
    (node.object(), link)
}

/// A literal in decimal notation.
fn number(source: &str) -> Option<String> {
    let digits = source.replace('_', "").to_ascii_lowercase();
    let (radix, rest) = match digits.as_bytes() {
        [b'0', b'x', ..] => (16, &digits[2..]),
        [b'0', b'o', ..] => (8, &digits[2..]),
        [b'0', b'b', ..] => (2, &digits[2..]),
        [b'0', b'0'..=b'9', ..] => (8, &digits[1..]),
        [b'.', ..] => return Some(format!("0{digits}")),
        _ => return Some(digits.trim_end_matches('.').replace(".e", "e")),
    };
    u128::from_str_radix(rest, radix).ok().map(|it| it.to_string())
}

impl Lowering<'_> {
    pub(super) fn expression(&self, node: &Js) -> Expr {
        let node = unwrapped(node);
        let at = span(node);
        self.nested(1, at, || match self.link(node) {
            Some(last) => self.chain(last, at),
            None => Expr { kind: self.operand(node), span: at },
        })
        .unwrap_or_else(|| other([], at))
    }

    pub(super) fn member(&self, node: &js::MemberExpression) -> Expr {
        self.nested(1, span(node), || self.chain(member_link(node), span(node)))
            .unwrap_or_else(|| other([], span(node)))
    }

    fn boxed(&self, node: &Js) -> Box<Expr> {
        Box::new(self.expression(node))
    }

    /// An expression that will be a child of an `Other`.
    pub(super) fn child(&self, node: &Js) -> Expr {
        self.nested(2, span(node), || self.expression(node)).unwrap_or_else(|| other([], span(node)))
    }

    /// Whether the operator after an operand was a `/` before the scanner rewrote it.
    fn is_division(&self, left: Span, right: Span) -> bool {
        let operator = self.code.get(left.end..right.start).and_then(|it| it.find('%'));
        operator.is_some_and(|it| self.text.as_bytes().get(left.end + it) == Some(&b'/'))
    }

    fn link<'n, 'a>(&self, node: &'n Js<'a>) -> Option<(&'n Js<'a>, Link<'n, 'a>)> {
        Some(match node {
            Js::BinaryExpression(it) => {
                let is_division = self.is_division(span(&it.left), span(&it.right));
                (&it.left, Link::Binary(if is_division { "/" } else { it.operator.as_str() }, &it.right))
            }
            Js::LogicalExpression(it) => (&it.left, Link::Binary(it.operator.as_str(), &it.right)),
            Js::CallExpression(it) => (&it.callee, Link::Call(&it.arguments)),
            Js::NewExpression(it) => (&it.callee, Link::Call(&it.arguments)),
            Js::ChainExpression(it) => match &it.expression {
                js::ChainElement::CallExpression(it) => (&it.callee, Link::Call(&it.arguments)),
                element => member_link(element.as_member_expression()?),
            },
            _ => member_link(node.as_member_expression()?),
        })
    }

    /// Converts a chain without recursion. A long one becomes an `Other` of pieces, each of which starts at an unknown value.
    fn chain<'n, 'a>(&self, last: (&'n Js<'a>, Link<'n, 'a>), at: Span) -> Expr {
        let mut first = unwrapped(last.0);
        let mut links = vec![(last.1, at, 0)];
        let mut length = 1_u32;
        while let Some((before, link)) = self.link(first) {
            links.push((link, span(first), length % MAX_CHAIN));
            length = length.saturating_add(1);
            first = unwrapped(before);
        }
        let wrapper = if length > MAX_CHAIN { 2 } else { 0 };
        let mut pieces = Vec::new();
        let start = self.nested(wrapper + length.min(MAX_CHAIN) - 1, at, || self.expression(first));
        let mut value = start.unwrap_or_else(|| other([], at));
        for (link, span, level) in links.into_iter().rev() {
            let before = Box::new(value);
            let kind = self.nested(wrapper + level, span, || match link {
                Link::Member(name) => ExprKind::Member(before, name),
                Link::Index(index) => ExprKind::Index(before, self.boxed(index)),
                Link::Binary(operator, right) => ExprKind::Binary(operator, before, self.boxed(right)),
                Link::Call(arguments) => {
                    ExprKind::Call { callee: before, arguments: self.arguments(arguments) }
                }
            });
            value = Expr { kind: kind.unwrap_or(ExprKind::Other(Vec::new())), span };
            if level == 0 && wrapper > 0 {
                pieces.push(std::mem::replace(&mut value, other([], span)));
            }
        }
        if pieces.is_empty() { value } else { other(pieces, at) }
    }

    fn arguments(&self, arguments: &[js::Argument]) -> Vec<Entry> {
        let value = |it: &js::Argument| match it {
            js::Argument::SpreadElement(it) => Some(self.spread(it)),
            _ => it.as_expression().map(|it| self.expression(it)),
        };
        arguments.iter().filter_map(value).map(|value| Entry { key: None, value }).collect()
    }

    fn spread(&self, node: &js::SpreadElement) -> Expr {
        Expr { kind: ExprKind::Spread(Box::new(self.child(&node.argument))), span: span(node) }
    }

    fn operand(&self, node: &Js) -> ExprKind {
        let at = span(node);
        let opaque =
            |children: &mut dyn Iterator<Item = &Js>| other(children.map(|it| self.child(it)), at).kind;
        match node {
            Js::NullLiteral(_) => ExprKind::Null,
            Js::Identifier(it) if it.name == "undefined" => ExprKind::Null,
            Js::Identifier(it) => ExprKind::Name(it.name.to_string()),
            Js::ThisExpression(_) => ExprKind::Name("this".to_owned()),
            Js::Super(_) => ExprKind::Name("super".to_owned()),
            Js::BooleanLiteral(it) => ExprKind::Bool(it.value),
            Js::NumericLiteral(_) => {
                number(self.source(at)).map_or(ExprKind::Other(Vec::new()), ExprKind::Number)
            }
            Js::StringLiteral(it) => ExprKind::String(text_of(it.value)),
            Js::TemplateLiteral(it) => self.template(it),
            Js::ArrayExpression(it) => self.array(it),
            Js::ObjectExpression(it) => {
                ExprKind::Map(it.properties.iter().map(|it| self.property(it)).collect())
            }
            Js::UnaryExpression(it) => ExprKind::Unary(it.operator.as_str(), self.boxed(&it.argument)),
            Js::ConditionalExpression(it) => ExprKind::Conditional(
                self.boxed(&it.test),
                self.boxed(&it.consequent),
                self.boxed(&it.alternate),
            ),
            Js::AssignmentExpression(it) => {
                let is_division = self.is_division(span(&it.left), span(&it.right));
                let operator = if is_division { "/=" } else { it.operator.as_str() };
                ExprKind::Assign(operator, Box::new(self.target(&it.left)), self.boxed(&it.right))
            }
            Js::UpdateExpression(it) => self.update(it),
            Js::ArrowFunctionExpression(it) => ExprKind::Function(Box::new(self.arrow(it))),
            Js::FunctionExpression(it) => ExprKind::Function(Box::new(self.function(it))),
            Js::ClassExpression(it) => ExprKind::Class(Box::new(self.class(it))),
            Js::ImportExpression(it) => {
                let arguments = [&it.source].into_iter().chain(&it.options);
                let arguments = arguments.map(|it| Entry { key: None, value: self.expression(it) }).collect();
                ExprKind::Call { callee: Box::new(name("import", at)), arguments }
            }
            Js::SequenceExpression(it) => opaque(&mut it.expressions.iter()),
            Js::TaggedTemplateExpression(it) => {
                opaque(&mut [&it.tag].into_iter().chain(&it.quasi.expressions))
            }
            Js::YieldExpression(it) => opaque(&mut it.argument.iter()),
            Js::PrivateInExpression(it) => opaque(&mut [&it.right].into_iter()),
            // A `BigInt`, `import.meta` or `new.target`.
            _ => ExprKind::Other(Vec::new()),
        }
    }

    fn update(&self, node: &js::UpdateExpression) -> ExprKind {
        let at = span(node);
        let operator = if node.operator.as_str() == "++" { "+=" } else { "-=" };
        let one = Expr { kind: ExprKind::Number("1".to_owned()), span: at };
        let target =
            self.nested(2, at, || self.simple_target(&node.argument)).unwrap_or_else(|| other([], at));
        let kind = ExprKind::Assign(operator, Box::new(target), Box::new(one));
        // The value of `x++` is not that of the assignment.
        if node.prefix { kind } else { other([Expr { kind, span: at }], at).kind }
    }

    fn template(&self, node: &js::TemplateLiteral) -> ExprKind {
        let mut parts = Vec::new();
        for (index, text) in node.quasis.iter().enumerate() {
            let cooked = text_of(text.value.cooked.unwrap_or(text.value.raw.into()));
            if node.expressions.is_empty() {
                return ExprKind::String(cooked);
            }
            parts.extend((!cooked.is_empty()).then(|| string(&cooked, span(text))));
            parts.extend(node.expressions.get(index).map(|it| self.expression(it)));
        }
        ExprKind::Template(parts)
    }

    fn array(&self, node: &js::ArrayExpression) -> ExprKind {
        // Otherwise the scanner made it from a regular expression or JSX.
        let is_array = self.source(span(node)).starts_with('[');
        let items = node.elements.iter().filter_map(|it| match (it, it.as_expression()) {
            (js::ArrayExpressionElement::SpreadElement(it), _) => Some(self.spread(it)),
            (_, Some(it)) => Some(if is_array { self.expression(it) } else { self.child(it) }),
            (hole, None) => is_array.then(|| Expr { kind: ExprKind::Null, span: span(hole) }),
        });
        if is_array { ExprKind::List(items.collect()) } else { other(items, span(node)).kind }
    }

    fn property(&self, node: &js::ObjectPropertyKind) -> Entry {
        match node {
            js::ObjectPropertyKind::SpreadProperty(it) => Entry { key: None, value: self.spread(it) },
            js::ObjectPropertyKind::ObjectProperty(it) => {
                Entry { key: Some(self.key(&it.key)), value: self.expression(&it.value) }
            }
            js::ObjectPropertyKind::MethodProperty(it) => {
                let at = span(&*it.value);
                let function =
                    || Expr { kind: ExprKind::Function(Box::new(self.function(&it.value))), span: at };
                let value = match it.kind {
                    js::ObjectMethodKind::Method => {
                        self.nested(1, at, function).unwrap_or_else(|| other([], at))
                    }
                    js::ObjectMethodKind::Get | js::ObjectMethodKind::Set => {
                        other(self.nested(2, at, function), at)
                    }
                };
                Entry { key: Some(self.key(&it.key)), value }
            }
        }
    }

    pub(super) fn key(&self, node: &js::PropertyKey) -> Expr {
        match node {
            js::PropertyKey::StaticIdentifier(it) => string(&it.name, span(node)),
            js::PropertyKey::PrivateIdentifier(it) => string(&format!("#{}", it.name), span(node)),
            _ => node.as_expression().map_or_else(|| other([], span(node)), |it| self.expression(it)),
        }
    }
}

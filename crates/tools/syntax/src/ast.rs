//! One syntax tree for every language. It has what an evaluator of constants needs, and drops no assignment and no call:
//! a construct without a node of its own is `Other`, with its children.

/// A range of bytes in the source.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Span {
    /// The first byte.
    pub start: usize,
    /// The byte after the last.
    pub end: usize,
}

/// A parsed file.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Module {
    /// Its statements.
    pub body: Vec<Stmt>,
    /// Its comments, in order.
    pub comments: Vec<Span>,
}

/// A statement.
#[derive(Clone, PartialEq, Debug)]
pub struct Stmt {
    /// The kind of statement.
    pub kind: StmtKind,
    /// The statement's source range.
    pub span: Span,
}

/// The kinds of statement.
#[derive(Clone, PartialEq, Debug)]
pub enum StmtKind {
    /// An expression, including an assignment.
    Expr(Expr),
    /// A variable, a field or an enum member, or in Python an annotated name.
    Declare(Declaration),
    /// One imported name. JavaScript's `require` is an ordinary call.
    Import(Import),
    /// `export { local as name }`. A declaration with `export` is followed by one of these, and a re-export is an import and an export.
    Export {
        /// The exported name: `default` for a default export, `*` for every name of a module.
        name: String,
        /// The exported value; for `*`, the module's path as a string.
        value: Expr,
    },
    /// A function or method with a name.
    Function(Box<Function>),
    /// A class, an enum, or a Ruby module.
    Class(Box<Class>),
    /// A return from the enclosing function.
    Return(Option<Expr>),
    /// A `throw` or `raise`.
    Throw(Option<Expr>),
    /// A condition with two branches. `elif` is an `If` in `otherwise`.
    If {
        /// The condition.
        test: Expr,
        /// Runs if it is true.
        then: Vec<Stmt>,
        /// Runs if it is false.
        otherwise: Vec<Stmt>,
    },
    /// Statements that run exactly once, such as a block in braces or the body of `with`.
    Block(Vec<Stmt>),
    /// Blocks that may each run any number of times, or in part: a loop, `try`, `switch` or `match`. What such a statement
    /// binds is a declaration or assignment of an `Other` value at the start of its block.
    Other(Vec<Vec<Stmt>>),
    /// Python's `global` and `nonlocal`.
    Outer(Vec<String>),
}

/// A declared variable, field or enum member.
#[derive(Clone, PartialEq, Debug)]
pub struct Declaration {
    /// A name, or a list or map that destructures the value.
    pub target: Expr,
    /// Its initial value.
    pub value: Option<Expr>,
    /// Its type, as it is written.
    pub annotation: Option<Span>,
    /// Whether its scope is the enclosing block rather than the enclosing function.
    pub is_block_scoped: bool,
    /// Its decorators or Java annotations.
    pub decorators: Vec<Expr>,
}

/// One name that an import binds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Import {
    /// The module as it is written, with Python's leading dots: `../defaults`, `..limits`, `a.b`.
    pub module: String,
    /// The name in that module: `default`, or `*` for every name. `None` imports the module itself.
    pub name: Option<String>,
    /// The local name. `None` for `*`, an import for its side effects, and Python's `import a.b` without `as`.
    pub local: Option<String>,
}

/// A function, method, lambda or Ruby block.
#[derive(Clone, PartialEq, Debug)]
pub struct Function {
    /// The name; empty for an anonymous function.
    pub name: String,
    /// Its parameters. A value is the default, and a rest parameter's target is a `Spread`.
    pub parameters: Vec<Declaration>,
    /// Its statements. The value of a lambda or an arrow function's expression is a `Return`.
    pub body: Vec<Stmt>,
    /// Its decorators or Java annotations, each a name, a member or a call.
    pub decorators: Vec<Expr>,
    /// Its return type, as it is written.
    pub returns: Option<Span>,
    /// Whether a call may return before the body has run: a JavaScript function or Python `def` that is `async` or a generator.
    pub is_lazy: bool,
}

/// A class, an enum, or a Ruby module.
#[derive(Clone, PartialEq, Debug)]
pub struct Class {
    /// The name; empty for an anonymous class.
    pub name: String,
    /// What it extends or implements.
    pub bases: Vec<Expr>,
    /// Its fields and methods.
    pub body: Vec<Stmt>,
    /// Its decorators or Java annotations.
    pub decorators: Vec<Expr>,
}

/// An expression.
#[derive(Clone, PartialEq, Debug)]
pub struct Expr {
    /// The kind of expression.
    pub kind: ExprKind,
    /// The expression's source range, without enclosing parentheses.
    pub span: Span,
}

/// The kinds of expression. Parentheses, `await`, casts and TypeScript's `as`, `satisfies` and `!` leave no node.
#[derive(Clone, PartialEq, Debug)]
pub enum ExprKind {
    /// `null`, `undefined`, `None` or `nil`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number in decimal notation, without separators or a suffix, such as `3600`, `0.5` or `1e3`.
    Number(String),
    /// A string or a Ruby symbol, with its escapes decoded.
    String(String),
    /// The parts of an interpolated string.
    Template(Vec<Expr>),
    /// An identifier, including `this`, `self` and Ruby's `@name`.
    Name(String),
    /// `object.name`, `object?.name` or `Object::name`.
    Member(Box<Expr>, String),
    /// `object[index]`.
    Index(Box<Expr>, Box<Expr>),
    /// A call, with or without `new`.
    Call {
        /// What is called.
        callee: Box<Expr>,
        /// Its arguments. A trailing block or lambda is the last.
        arguments: Vec<Entry>,
    },
    /// A list, tuple or set.
    List(Vec<Expr>),
    /// An object, dictionary or hash. In a destructuring target, a value is the nested target, and a default is an `Assign`.
    Map(Vec<Entry>),
    /// `...value`, `*value` or `**value`.
    Spread(Box<Expr>),
    /// An operator as it is written, such as `-`, `not` or `delete`, and its operand.
    Unary(&'static str, Box<Expr>),
    /// An operator as it is written, such as `*`, `??`, `or` or `not in`, and its operands.
    Binary(&'static str, Box<Expr>, Box<Expr>),
    /// A condition, the value if it is true, and the value if it is false.
    Conditional(Box<Expr>, Box<Expr>, Box<Expr>),
    /// An operator such as `=`, `+=` or `||=`, the target and the value. `x++` is `x += 1`.
    Assign(&'static str, Box<Expr>, Box<Expr>),
    /// A function as a value.
    Function(Box<Function>),
    /// A class as a value.
    Class(Box<Class>),
    /// Anything else, such as a regular expression, JSX or a comprehension. Its children may run any number of times.
    Other(Vec<Stmt>),
}

/// An entry of a map, or an argument of a call.
#[derive(Clone, PartialEq, Debug)]
pub struct Entry {
    /// A key that is a plain name is a `String`. `None` for a positional argument or a spread.
    pub key: Option<Expr>,
    /// Its value.
    pub value: Expr,
}

//! Compares the Python parser with Python's own `ast`, and tests its limits.

use std::fmt::Write;
use std::process::Command;
use syntax::ast::{Declaration, Entry, Expr, ExprKind, Function, Stmt, StmtKind};
use syntax::python::parse;
use syntax::{ErrorKind, MAX_DEPTH};

/// An expression in the notation of `python_outline.py`.
fn show(expr: &Expr) -> String {
    let group =
        |head: &str, parts: Vec<String>| format!("({})", [vec![head.to_owned()], parts].concat().join(" "));
    let entry = |it: &Entry| it.key.as_ref().map_or(String::new(), |key| show(key) + ":") + &show(&it.value);
    match &expr.kind {
        ExprKind::Null => "None".to_owned(),
        ExprKind::Bool(value) => if *value { "True" } else { "False" }.to_owned(),
        ExprKind::Number(text) if text.contains(['.', 'e']) => "float".to_owned(),
        ExprKind::Number(text) | ExprKind::Name(text) => text.clone(),
        ExprKind::String(text) => text.bytes().fold("'".to_owned(), |mut hex, byte| {
            write!(hex, "{byte:02x}").unwrap();
            hex
        }),
        ExprKind::Template(parts) => {
            match parts.iter().map(show).filter(|it| it != "'").collect::<Vec<_>>() {
                parts if parts.iter().any(|it| it == "?") => "?".to_owned(),
                parts => group("f", parts),
            }
        }
        ExprKind::Member(object, name) => group(".", vec![show(object), name.clone()]),
        ExprKind::Index(object, index) => group("[]", vec![show(object), show(index)]),
        ExprKind::Call { callee, arguments } => {
            group("call", [show(callee)].into_iter().chain(arguments.iter().map(entry)).collect())
        }
        ExprKind::List(items) => group("list", items.iter().map(show).collect()),
        ExprKind::Map(entries) => group("map", entries.iter().map(entry).collect()),
        ExprKind::Spread(value) => group("*", vec![show(value)]),
        ExprKind::Unary(operator, value) => group(operator, vec![show(value)]),
        ExprKind::Binary(operator, a, b) | ExprKind::Assign(operator, a, b) => {
            group(operator, vec![show(a), show(b)])
        }
        ExprKind::Conditional(a, b, c) => group("if", vec![show(a), show(b), show(c)]),
        _ => "?".to_owned(),
    }
}

/// The assignments, calls and imports of a file, and the depth of its tree.
#[derive(Default)]
struct Outline {
    facts: Vec<String>,
    depth: u32,
}

impl Outline {
    fn of(text: &str) -> Result<Self, syntax::Error> {
        let mut outline = Outline::default();
        outline.block(&parse(text)?.body, "", 1);
        outline.facts.sort();
        Ok(outline)
    }

    fn block<'a>(&mut self, body: impl IntoIterator<Item = &'a Stmt>, scope: &str, depth: u32) {
        for statement in body {
            self.depth = self.depth.max(depth);
            let depth = depth + 1;
            match &statement.kind {
                StmtKind::Expr(value) => self.exprs([value], scope, depth),
                StmtKind::Return(value) | StmtKind::Throw(value) => self.exprs(value, scope, depth),
                StmtKind::Declare(Declaration { target, value: Some(value), .. }) => {
                    self.facts.push(format!("{scope}(= {} {})", show(target), show(value)));
                    self.exprs([target, value], scope, depth);
                }
                StmtKind::Import(it) => {
                    let local = it.local.as_ref().or(it.name.as_ref()).unwrap_or(&it.module);
                    let name = it.name.as_deref().unwrap_or("-");
                    self.facts.push(format!("{scope}(import {} {name} {local})", it.module));
                }
                StmtKind::Function(it) => self.function(it, &format!("{scope}{}/", it.name), depth),
                StmtKind::Class(it) => {
                    let scope = format!("{scope}{}/", it.name);
                    self.exprs(it.bases.iter().chain(&it.decorators), &scope, depth);
                    self.block(&it.body, &scope, depth);
                }
                StmtKind::If { test, then, otherwise } => {
                    self.exprs([test], scope, depth);
                    self.block(then.iter().chain(otherwise), scope, depth);
                }
                StmtKind::Block(body) => self.block(body, scope, depth),
                StmtKind::Other(blocks) => self.block(blocks.iter().flatten(), scope, depth),
                _ => {}
            }
        }
    }

    fn function(&mut self, function: &Function, scope: &str, depth: u32) {
        let defaults = function.parameters.iter().flat_map(|it| &it.value);
        self.exprs(defaults.chain(&function.decorators), scope, depth);
        self.block(&function.body, scope, depth);
    }

    fn entries(&mut self, entries: &[Entry], scope: &str, depth: u32) {
        self.exprs(entries.iter().flat_map(|it| it.key.iter().chain([&it.value])), scope, depth);
    }

    fn exprs<'a>(&mut self, all: impl IntoIterator<Item = &'a Expr>, scope: &str, depth: u32) {
        for expr in all {
            self.depth = self.depth.max(depth);
            let depth = depth + 1;
            if matches!(expr.kind, ExprKind::Call { .. } | ExprKind::Assign(..)) {
                self.facts.push(format!("{scope}{}", show(expr)));
            }
            match &expr.kind {
                ExprKind::Template(items) | ExprKind::List(items) => self.exprs(items, scope, depth),
                ExprKind::Member(a, _) | ExprKind::Spread(a) | ExprKind::Unary(_, a) => {
                    self.exprs([&**a], scope, depth);
                }
                ExprKind::Index(a, b) | ExprKind::Binary(_, a, b) | ExprKind::Assign(_, a, b) => {
                    self.exprs([&**a, b], scope, depth);
                }
                ExprKind::Conditional(a, b, c) => self.exprs([&**a, b, c], scope, depth),
                ExprKind::Call { callee, arguments } => {
                    self.exprs([&**callee], scope, depth);
                    self.entries(arguments, scope, depth);
                }
                ExprKind::Map(entries) => self.entries(entries, scope, depth),
                ExprKind::Function(function) => self.function(function, scope, depth),
                ExprKind::Other(body) => self.block(body, scope, depth),
                _ => {}
            }
        }
    }
}

fn facts(text: &str) -> Vec<String> {
    Outline::of(text).unwrap().facts
}

/// `PYTHON_CORPUS` lists more directories, and `PYTHON` selects the interpreter.
#[test]
#[expect(clippy::disallowed_methods, reason = "only the test reads the environment")]
fn assignments_calls_and_imports_agree_with_python() {
    let tests = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/syntax");
    let default_python = if cfg!(windows) { "python" } else { "python3" };
    let output = Command::new(std::env::var("PYTHON").unwrap_or(default_python.to_owned()))
        .args([&format!("{tests}/python_outline.py"), "150", tests])
        .args(std::env::var_os("PYTHON_CORPUS").iter().flat_map(std::env::split_paths))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let output = String::from_utf8(output.stdout).unwrap();
    let fields: Vec<_> = output.split('\0').collect();
    let (records, _) = fields.as_chunks();
    let differences = records.iter().filter_map(|[name, text, outline]| {
        let mut expected: Vec<_> = outline.lines().collect();
        expected.sort_unstable();
        match Outline::of(text) {
            Ok(actual) if actual.facts == expected => None,
            Ok(actual) => {
                let first = actual.facts.iter().zip(&expected).find(|(a, b)| a != b);
                Some(format!("{name}: {} facts for {}: {first:?}", actual.facts.len(), expected.len()))
            }
            Err(error) => Some(format!("{name}: {error:?}")),
        }
    });
    let differences: Vec<_> = differences.collect();
    println!("{} files compared", records.len());
    assert!(records.len() > 140 && differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn other_python_versions_and_indented_excerpts_are_read() {
    for (text, equivalent) in [
        (r#"x = f"{a["k"]}{f"{g("b")}"}""#, r#"x = f'''{a["k"]}{f"{g('b')}"}'''"#),
        ("x = f'{a + # }\n g()}'", "x = f'{a + g()}'"),
        ("def f[T: (A, B)](x=g()): pass\ntype X[T] = h()", "def f(x=g()): pass\nX = ...; h()"),
        ("try: f()\nexcept A, B: g()", "f(); g()"),
        ("x = t'{f()}'", "x = ...; f()"),
        ("    if a:\n        f()\n    g()\nh()", "f(); g(); h()"),
        ("print 'a', f(10L)", "f(10)"),
        ("\u{FEFF}if a:\r\tf()\r        g()", "f(); g()"),
    ] {
        assert_eq!(facts(text), facts(equivalent), "{text}");
    }
}

#[test]
fn spans_cover_values_and_comments() {
    let text = "é = f(k=(1 + 2) * 3, s=('a'  # one\n 'b'), t=(1, 2))  # two\n";
    let module = parse(text).unwrap();
    let StmtKind::Expr(Expr { kind: ExprKind::Assign(_, _, call), .. }) = &module.body[0].kind else {
        panic!()
    };
    let ExprKind::Call { arguments, .. } = &call.kind else { panic!() };
    let spans = arguments.iter().map(|it| it.value.span).chain(module.comments.clone());
    let written: Vec<_> = spans.map(|it| &text[it.start..it.end]).collect();
    assert_eq!(written, ["(1 + 2) * 3", "'a'  # one\n 'b'", "(1, 2)", "# one", "# two"]);
}

#[test]
fn an_invalid_file_is_refused_as_a_whole() {
    let invalid = [
        "x = 'a\ny = 1'",
        "x = '''a",
        "f(1",
        "f(1]",
        "x = f'{a'",
        "if a:\npass",
        "if a:\n  b\n c",
        "x\n y",
        "1 = x",
        "a b",
        "x = $",
    ];
    for text in invalid {
        assert_eq!(parse(text).map_err(|it| it.kind), Err(ErrorKind::Syntax), "{text}");
    }
}

#[test]
fn no_truncated_or_damaged_file_panics() {
    let text = "@a.b\nasync def f[T](x: T = rf'é\\{y!r:>{z}}', *a):\n\tmatch x:\n\t\tcase {1: [b]} if c: \
                return [i for i in '\\N{BULLET}\\x4' if (j := i[1:])]\nwith (a as b): from . import (c)\n";
    assert!(parse(text).is_ok());
    for (at, next) in text.char_indices() {
        for damaged in [text[..at].to_owned(), format!("{}{}", &text[..at], &text[at + next.len_utf8()..])] {
            assert!(parse(&damaged).err().is_none_or(|it| damaged.is_char_boundary(it.at)), "{damaged}");
        }
    }
}

#[test]
fn long_chains_keep_every_call() {
    for (first, link) in [
        ("f()", " + f()"),
        ("f()", ".g()"),
        ("f()", " < f()"),
        ("f()", " if a else f()"),
        ("if a: f()", "\nelif a: f()"),
    ] {
        let outline = Outline::of(&format!("{first}{}", link.repeat(500))).unwrap();
        assert_eq!(outline.facts.len(), 501, "{link}");
        assert!(outline.depth <= MAX_DEPTH, "{link}");
    }
}

#[test]
fn deep_nesting_is_refused_within_a_small_stack() {
    let check = || {
        let chain = format!("){}", ".a".repeat(30));
        let pairs = [("(", ")"), ("f(", ")"), ("{1:", "}"), ("a[", "]"), ("-", ""), ("a**", ""), ("a=", "")];
        let more = [("lambda:", ""), ("f'{", "}'"), ("[a for a in ", "]"), ("(", &chain)];
        for (open, close) in pairs.into_iter().chain(more) {
            let text = |count| format!("{}a{}", open.repeat(count), close.repeat(count));
            assert_eq!(parse(&text(300)).map_err(|it| it.kind), Err(ErrorKind::TooDeep), "{open}");
            for count in [3, 4, 31, 42, 63, 126, 127] {
                assert!(Outline::of(&text(count)).map_or(count > 3, |it| it.depth <= MAX_DEPTH), "{open}");
            }
        }
        let blocks: Vec<_> = (0..300).map(|depth| " ".repeat(depth) + "if a:").collect();
        assert_eq!(parse(&blocks.join("\n")).map_err(|it| it.kind), Err(ErrorKind::TooDeep));
    };
    std::thread::Builder::new().stack_size(1 << 20).spawn(check).unwrap().join().unwrap();
}

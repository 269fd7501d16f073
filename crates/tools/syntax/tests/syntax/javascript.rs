//! JavaScript and TypeScript: the tokens that depend on the grammar, the shape of the tree, and the nesting limit.

use syntax::ErrorKind;
use syntax::ast::{Expr, ExprKind, StmtKind};
use syntax::javascript::parse;

fn show(expr: &Expr) -> String {
    let all = |items: &mut dyn Iterator<Item = &Expr>| items.map(show).collect::<Vec<_>>().join(", ");
    match &expr.kind {
        ExprKind::Null => "null".to_owned(),
        ExprKind::Bool(it) => it.to_string(),
        ExprKind::Name(it) | ExprKind::Number(it) => it.clone(),
        ExprKind::String(it) => format!("'{it}'"),
        ExprKind::Template(parts) => format!("`{}`", all(&mut parts.iter())),
        ExprKind::Member(object, name) => format!("{}.{name}", show(object)),
        ExprKind::Index(object, index) => format!("{}[{}]", show(object), show(index)),
        ExprKind::Call { callee, arguments } => {
            format!("{}({})", show(callee), all(&mut arguments.iter().map(|it| &it.value)))
        }
        ExprKind::List(items) => format!("[{}]", all(&mut items.iter())),
        ExprKind::Map(entries) => {
            format!("{{{}}}", all(&mut entries.iter().flat_map(|it| it.key.iter().chain([&it.value]))))
        }
        ExprKind::Spread(it) => format!("...{}", show(it)),
        ExprKind::Unary(operator, it) => format!("({operator} {})", show(it)),
        ExprKind::Binary(operator, a, b) | ExprKind::Assign(operator, a, b) => {
            format!("({} {operator} {})", show(a), show(b))
        }
        ExprKind::Conditional(a, b, c) => format!("({} ? {} : {})", show(a), show(b), show(c)),
        ExprKind::Function(_) => "function".to_owned(),
        ExprKind::Class(_) => "class".to_owned(),
        ExprKind::Other(body) => {
            let mut children =
                body.iter().filter_map(|it| if let StmtKind::Expr(it) = &it.kind { Some(it) } else { None });
            format!("other({})", all(&mut children))
        }
    }
}

#[test]
fn expressions_keep_their_values_and_calls() {
    for (code, expected) in [
        ("60 * 60\n  * 24", "((60 * 60) * 24)"),
        (
            "[0x10, 1_000, .5, 5., 0b11, 1e3, 1n, , undefined]",
            "[16, 1000, 0.5, 5, 3, 1e3, other(), null, null]",
        ),
        ("(a) / /* % */ 2 % b[0] / c!", "(((a / 2) % b[0]) / c)"),
        ("a /= b.return / 2", "(a /= (b.return / 2))"),
        ("a++ / 2", "(other((a += 1)) / 2)"),
        ("s.replace(/[`/*'(]\\//g, '\\u0041\\n')", "s.replace(other(), 'A\n')"),
        ("`a${`b${{ c }.c}`}//`", "`'a', `'b', {'c', c}.c`, '//'`"),
        ("await (<T>a as B satisfies C)?.b!.c<D>(...e)", "a.b.c(...e)"),
        ("({ a = 1, b: [c], ...d } = e)", "({'a', (a = 1), 'b', [c], ...d} = e)"),
        ("({ get a() { return 1 }, [b]: 2 })", "{'a', other(function), b, 2}"),
        ("<A<B> b='}' {...c} d={f(/}/)}>it's (// {/* e */}<>{g}</><i /></A>", "other(...c, f(other()), g)"),
        ("<T,>(a: T) => <T>{a}</T>", "function"),
    ] {
        let module = parse(code, "").unwrap_or_else(|error| panic!("{code}: {error:?}"));
        let [statement] = &module.body[..] else { panic!("{code}") };
        let StmtKind::Expr(expr) = &statement.kind else { panic!("{code}") };
        assert_eq!(show(expr), expected);
    }
}

#[test]
fn no_construct_hides_the_next_statement() {
    for (name, code) in [
        ("a.js", "#!/usr/bin/env node '"),
        ("a.js", "if (a) /'/.test(b); else /`/.test(c)"),
        ("a.js", "function f() {} /\\/*$/.test(a)"),
        ("a.js", "a = { b } / 2; c = d => /'/; // '\u{2028}e = '\\\r\n'"),
        ("a.js", "class A { constructor(@Inject('a') b: B) {} }"),
        ("a.cjs", "if (a) return"),
        ("a.jsx", "const a = b ? <p>ก's {c && <i>`</i>}</p> : 1 << 2 < d"),
        ("a.tsx", "type F = <T>(a: T) => T; const f = <T extends A>(a: T) => <b c=\"\\\" />"),
        ("a.ts", "const a = <Array<string>>b; namespace A.B { export enum C { D } }"),
        ("", "@Module({}) export default class A<T> extends B<T> { @C() d?: E; static { f() } }"),
    ] {
        let text = format!("{code}\nlast(); /* end */");
        let module = parse(&text, name).unwrap_or_else(|error| panic!("{code}: {error:?}"));
        let (last, comment) = (module.body.last().unwrap().span, module.comments.last().unwrap());
        assert_eq!((&text[last.start..last.end], &text[comment.start..]), ("last();", "/* end */"));
        for (end, _) in text.char_indices() {
            assert!(
                parse(&text[..end], name).err().is_none_or(|it| it.at <= end && it.kind == ErrorKind::Syntax)
            );
        }
    }
}

#[test]
fn invalid_code_is_refused_where_it_goes_wrong() {
    for (code, at) in [("a = `b;\nc();", 4), ("a = 'b\nc'", 4), ("a; /* b", 3), ("a(]", 2), ("a = = b", 4)] {
        assert_eq!(
            parse(code, "a.ts").map_err(|it| (it.kind, it.at)),
            Err((ErrorKind::Syntax, at)),
            "{code}"
        );
    }
}

/// What precedes the nesting, what opens a level, the innermost code, and what closes a level.
const NESTINGS: [(&str, &str, &str, &str); 36] = [
    ("", "(", "a", ")"),
    ("", "[", "a", "]"),
    ("", "{", "a", "}"),
    ("", "f(/[)]/, ')', ", "a", ")"),
    ("a = ", "{ b: ", "c", "}"),
    ("", "!", "a", ""),
    ("", "- ", "a", ""),
    ("", "typeof\n", "a", ""),
    ("", "await ", "a", ""),
    ("", "new ", "a", ""),
    ("", "a = ", "b", ""),
    ("", "a ** ", "b", ""),
    ("", "a => ", "b", ""),
    ("", "async (a, b) => ", "c", ""),
    ("", "() => { ", "a", "}"),
    ("", "`${", "a", "}`"),
    ("", "a ? b : ", "c", ""),
    ("", "a ? function\nf() {} : ", "c", ""),
    ("", "a ? @b\nclass implements C, D {} : ", "e", ""),
    ("", "a ? (b) : c => ", "d", ""),
    ("", "(a = ", "b", ")"),
    ("", "if (a) b, c; else ", "d", ""),
    ("", "if (a) {}\nelse ", "b", ""),
    ("", "for (;;)\n", "a", ""),
    ("", "do ", "a", "; while (b)"),
    ("", "a: ", "b", ""),
    ("a = ", "class extends ", "B", " {}"),
    ("", "a || b && c | d ^ e & f == g << 1 + h * (", "i", ")"),
    ("", "<a>{", "b", "}</a>"),
    ("", "f<{ [", "a", "]: 1 + 1 }>(b)"),
    ("let a: ", "A<B, ", "C", ">"),
    ("let a: ", "keyof\n", "A", ""),
    ("let a: ", "() => ", "A", ""),
    ("let a: ", "{ b: ", "A", "}"),
    ("type A = ", "B extends C ? D : ", "E", ""),
    ("namespace ", "a.", "b {}", ""),
];

#[test]
fn deep_nesting_is_refused_before_the_stack_overflows() {
    let check = || {
        for (prefix, open, inner, close) in NESTINGS {
            let kind = |depth: usize| {
                let text = [prefix, &open.repeat(depth), inner, &close.repeat(depth)].concat();
                parse(&text, "a.tsx").err().map(|it| it.kind)
            };
            assert_ne!(kind(5), Some(ErrorKind::TooDeep), "{open}");
            // Some of these depths are the last that the parser sees.
            for depth in [12, 30, 40, 60, 80, 120, 230] {
                kind(depth);
            }
            assert_eq!(kind(5000), Some(ErrorKind::TooDeep), "{open}");
        }
    };
    // The size of wasm's stack, although these unoptimized frames are larger.
    std::thread::Builder::new().stack_size(1 << 20).spawn(check).unwrap().join().unwrap();
}

#[test]
fn long_code_is_not_deep() {
    for (prefix, item, suffix) in [
        ("", "a = '(' + /[(]/.source + `{` // (\n", ""),
        ("", "if (a < b) c(); else d()\n", ""),
        ("", "function f() {}", ""),
        ("a = [", "-1, b => !c, 1 << 2, d < 3 && e, ", "]"),
        ("a = ", "'b' + ", "c"),
        ("a", ".b()", ""),
        ("type A = ", "| 'b' ", ""),
        ("interface A {", "b: Array<C>\n", "}"),
        ("class A {", "@B() c?: D\n", "}"),
        ("switch (a) {", "case 1: ", "}"),
        ("<a>", "<b c={d}>(</b>", "</a>"),
    ] {
        assert_eq!(parse(&[prefix, &item.repeat(500), suffix].concat(), "").err(), None, "{item}");
    }
    let chain = parse(&format!("a{}", ".b(c)".repeat(500)), "").unwrap();
    let StmtKind::Expr(chain) = &chain.body[0].kind else { panic!() };
    assert_eq!(show(chain).matches("(c)").count(), 500);
}

/// `JAVASCRIPT_CORPUS` names a file that lists valid source files, one on each line.
#[test]
#[ignore = "needs JAVASCRIPT_CORPUS"]
#[expect(clippy::disallowed_methods, reason = "the corpus is outside the project")]
fn real_files_are_accepted() {
    let list = std::fs::read_to_string(std::env::var("JAVASCRIPT_CORPUS").unwrap()).unwrap();
    assert!(!list.trim().is_empty(), "JAVASCRIPT_CORPUS lists no file");
    let refusal =
        |path| Some(format!("{path}: {:?}", parse(&std::fs::read_to_string(path).expect(path), path).err()?));
    let refused: Vec<_> = list.lines().filter_map(refusal).collect();
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

//! The Java and Kotlin parser.

use syntax::ast::{Expr, ExprKind, Module, StmtKind};
use syntax::walk::{Visit, walk};
use syntax::{ErrorKind, jvm};

const JAVA: &str = r#"package a.b;
import static a.B.*;
@Service(value = "s") public non-sealed class A<T extends B<T>> extends C<T> implements D, E {
  /* hidden() /* */ static final long MAX = 1_000L, MIN = 0x10;
  private Map<String, List<int[]>> map = new HashMap<>();
  static { init('"', '\''); }
  A(@Value("${a}") final int size, String... rest) throws E, F { super(size); }
  enum Mode { ON(one()) { void run() {} }, OFF; }
  record Point(int x) { public Point {} }
  @Bean public <R> List<R> all() {
    for (var item : items()) if (a < b && c > d) yes(); else no();
    try (var in = open()) { read((int) -x, (a, b) -> sum(), A::new); } catch (X | Y e) { fail(); }
    int size = switch (mode) { case ON, OFF -> count(); default -> { yield other(); } };
    return new Task(arg()) { public void call() { Lists.<T>of("// /*"); } };
  }
}"#;

const KOTLIN: &str = r#"package a.b
import a.B as C
typealias Block = suspend Scope<A, B>.() -> List<A>
/* outer /* inner() */ hidden() */
@Service class A<T> @Inject constructor(@Value("\${a}") private val size: Int = one()) : B(two()), D by d {
  companion object { const val MAX = 5 }
  val text: String? get() = "a ${join("}", '"')} $size"
  var handler: (Int) -> Unit = { count -> log(count) }
    private set
  init { start() }
  @Bean
  suspend fun <R> List<R>.all(vararg rest: Int): Map<R, *> {
    loop@ for ((key, value) in items()) { each { return@each } }
    val mode = when (val x = pick()) { is B, !in 1..2 -> if (a) yes() else no()
      else -> try { read<T>() } catch (e: E) { fail() } }
    return mapOf(KEY to """\""")
      .also(::check) ?: object : Task() { override fun call() = done()!! }
  }
}"#;

fn name(expr: &Expr) -> &str {
    match &expr.kind {
        ExprKind::Name(name) | ExprKind::Member(_, name) => name,
        _ => "_",
    }
}

/// Every class, method, variable and call, in order.
fn outline(module: &Module) -> String {
    let parts = walk(&module.body).filter_map(|node| match node {
        Visit::Stmt(it) => match &it.kind {
            StmtKind::Class(it) => Some(format!("class:{}", it.name)),
            StmtKind::Function(it) => Some(format!("fn:{}/{}", it.name, it.parameters.len())),
            StmtKind::Declare(it) => Some(format!("let:{}", name(&it.target))),
            _ => None,
        },
        Visit::Expr(Expr { kind: ExprKind::Call { callee, .. }, .. }) => Some(name(callee).to_owned()),
        Visit::Expr(_) => None,
    });
    parts.collect::<Vec<_>>().join(" ")
}

#[test]
fn java_keeps_every_declaration_and_call() {
    assert_eq!(
        outline(&jvm::parse(JAVA, false).unwrap()),
        "class:A Service let:MAX let:MIN let:map HashMap init fn:A/2 Value super class:Mode let:ON one fn:run/0 \
         let:OFF class:Point let:x fn:Point/0 fn:all/0 let:item items yes no let:in open read sum let:e fail let:size count \
         other Task arg fn:call/0 of"
    );
}

#[test]
fn kotlin_keeps_every_declaration_and_call() {
    assert_eq!(
        outline(&jvm::parse(KOTLIN, true).unwrap()),
        "class:A B two let:size Value one class: let:MAX let:text fn:get/0 join let:handler log start \
         fn:all/1 let:_ items each let:mode let:x pick yes no read let:e fail also mapOf to Task fn:call/0 done"
    );
    assert!(jvm::is_kotlin(KOTLIN) && !jvm::is_kotlin(JAVA));
}

#[test]
fn literals_are_decoded() {
    let string = |text: &str| ExprKind::String(text.to_owned());
    let number = |text: &str| ExprKind::Number(text.to_owned());
    for (source, is_kotlin, expected) in [
        (r#""a\t\u0e01\101\"${b}""#, false, string("a\tกA\"${b}")),
        ("\"\"\"\n    a \\\n    b\\\"\"\"\n      c\n    \"\"\"", false, string("a b\"\"\"\n  c\n")),
        (r#""""\n"""""#, true, string("\\n\"")),
        (r#""\${a} $ $1""#, true, string("${a} $ $1")),
        (r#"$$"${a}""#, true, string("${a}")),
        (r"'\''", false, string("'")),
        ("1_000L", false, number("1000")),
        ("010", false, number("8")),
        ("0xFF", true, number("255")),
        (".5f", false, number("0.5")),
        ("1.5e-3", false, number("1.5e-3")),
        ("0xFFFFFFFF", false, ExprKind::Other(Vec::new())),
    ] {
        let module = jvm::parse(source, is_kotlin).unwrap();
        assert!(
            matches!(&module.body[..], [it] if matches!(&it.kind, StmtKind::Expr(it) if it.kind == expected)),
            "{source}: {module:?}"
        );
    }
}

#[test]
fn only_a_snippet_may_be_incomplete() {
    for (source, expected) in
        [("@A(b = 1) void c() {", "fn:c/0 A"), ("} @A(b = 1)", "fn:/0 A"), ("# a()\nIt's here:\nb();", "b")]
    {
        assert_eq!(jvm::parse(source, false).unwrap_err().kind, ErrorKind::Syntax, "{source}");
        assert_eq!(outline(&jvm::parse_snippet(source).unwrap()), expected);
    }
    for source in ["a(); /* b();", "a(\"\"\"\nb();"] {
        assert_eq!(jvm::parse_snippet(source).unwrap_err().kind, ErrorKind::Syntax, "{source}");
    }
}

#[test]
fn deep_nesting_is_refused_and_long_chains_are_read() {
    let check = || {
        for is_kotlin in [false, true] {
            let nests = [("(", ")"), ("a(", ")"), ("{", "}"), ("class A {", "}"), ("- ", ""), ("a = ", "")];
            for (open, close) in nests.into_iter().chain([("if (a) ", ""), ("@A(", ")"), ("return ", "")]) {
                let source = format!("{}a{}", open.repeat(500), close.repeat(500));
                assert_eq!(jvm::parse(&source, is_kotlin).unwrap_err().kind, ErrorKind::TooDeep, "{open}");
            }
            for link in ["f() + ", "f().", "if (a) f() else "] {
                let module = jvm::parse(&format!("{}f()", link.repeat(500)), is_kotlin).unwrap();
                assert_eq!(outline(&module).matches('f').count(), 501, "{link}");
            }
        }
    };
    std::thread::Builder::new().stack_size(1 << 20).spawn(check).unwrap().join().unwrap();
}

/// `JVM_CASES` sets the number of damaged files.
#[test]
#[allow(clippy::disallowed_methods, reason = "the environment sets the number of cases")]
fn damaged_code_is_parsed_or_refused_with_valid_spans() {
    let mut seed = 7_u32;
    let mut below = |limit: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % limit
    };
    for _ in 0..std::env::var("JVM_CASES").map_or(150, |it| it.parse().unwrap()) {
        let mut text = [JAVA, KOTLIN][below(2)].to_owned();
        for _ in 0..=below(6) {
            let (at, donor, from) =
                (text.floor_char_boundary(below(text.len())), [JAVA, KOTLIN][below(2)], below(600));
            let end = text.floor_char_boundary(at + below(12));
            text.replace_range(at..end, if below(8) == 0 { "ก" } else { &donor[from..from + below(12)] });
        }
        for result in [jvm::parse(&text, false), jvm::parse(&text, true), jvm::parse_snippet(&text)] {
            match result {
                Ok(module) => assert!(walk(&module.body).all(|node| {
                    let span = match node {
                        Visit::Stmt(it) => it.span,
                        Visit::Expr(it) => it.span,
                    };
                    text.get(span.start..span.end).is_some()
                })),
                Err(error) => assert!(text.is_char_boundary(error.at), "{text}"),
            }
        }
    }
}

//! The Ruby parser: ambiguous syntax has the tree of its explicit form, and damaged files are refused.

use syntax::ast::{ExprKind, StmtKind};
use syntax::{ErrorKind, ruby};

/// The tree without its spans.
#[track_caller]
fn shape(text: &str) -> String {
    let module = ruby::parse(text).unwrap_or_else(|error| panic!("{error:?} in {text:?}"));
    let tree = format!("{:?}", module.body);
    tree.split("Span {")
        .map(|it| it.split_once('}').filter(|_| it.starts_with(" start")).map_or(it, |it| it.1))
        .collect()
}

#[track_caller]
fn same(pairs: &[(&str, &str)]) {
    for (text, explicit) in pairs {
        assert_eq!(shape(text), shape(explicit), "{text:?}");
    }
}

#[test]
fn a_call_without_parentheses_has_its_arguments_and_spans() {
    let text = "options retry: 1_0, :queue => 'ก' # why\n";
    let module = ruby::parse(text).unwrap();
    let StmtKind::Expr(call) = &module.body[0].kind else { panic!("{module:?}") };
    let ExprKind::Call { callee, arguments } = &call.kind else { panic!("{call:?}") };
    assert_eq!(callee.kind, ExprKind::Name("options".into()));
    assert_eq!(arguments[0].key.as_ref().unwrap().kind, ExprKind::String("retry".into()));
    assert_eq!(arguments[0].value.kind, ExprKind::Number("10".into()));
    assert_eq!(arguments[1].value.kind, ExprKind::String("ก".into()));
    let spans = [arguments[0].value.span, arguments[1].value.span, module.comments[0]];
    assert_eq!(spans.map(|it| &text[it.start..it.end]), ["1_0", "'ก'", "# why"]);
}

#[test]
fn literals_are_decoded() {
    same(&[
        ("%w[a b\\ c\n d]", "['a', 'b c', 'd']"),
        ("%I(a#{b} c)", "[\"a#{b}\", :c]"),
        ("%q{a{b}#{c}}", "'a{b}#{c}'"),
        (r##""\x41\u0e01\u{42}\103\"#@a""##, r##""AกBC\"#{@a}""##),
        ("'a' \\\n 'b'", ":\"ab\""),
        ("[?a, ?\\n, ?#, :+, :a=, :[]]", "['a', \"\\n\", '#', '+', 'a=', '[]']"),
        ("[0x10, 0b11, 017]", "[16, 3, 15]"),
        ("{ 'a': 1, b:, :c=>2, if: 3 }", "{ :a => 1, :b => b, c: 2, 'if' => 3 }"),
        ("f(<<~A, <<-'B').g\n  a\n   #{b}\n  A\n#{c}\n  B\nh", "f(\"a\\n #{b}\\n\", '#{c}\n').g; h"),
        ("a = <<A\n#{<<B}\nb\nB\n A\nA\n", "a = \"b\\n\\n A\\n\""),
        ("a\n=begin\nb '\n=end c\nd\n__END__\n'", "a; d"),
    ]);
}

#[test]
fn context_separates_operators_from_literals() {
    same(&[
        ("a / b / c", "(a) / (b) / (c)"),
        ("f /#'/", "f(%r{x})"),
        ("a = 4; a /2 # /", "a = 4; (a) / 2"),
        ("def f(a) a /2 end", "def f(a)\n return (a) / 2\nend"),
        ("f -1; g - 1; h [1]; i[1]", "f(-1); (g) - 1; h([1]); (i)[1]"),
        ("a = []; a <<B", "a = []; a << B"),
        ("a { |b| f [b /2] }", "a { |b| f([b / 2]) }"),
        ("def a(f) end; f %w[b]", "def a(f) end; f(['b'])"),
        ("a % b; f %w[c]", "(a) % (b); f(['c'])"),
        ("a ? b:c", "(a) ? (b) : (c)"),
        ("a.b? ? f(c: 1) :d", "(a.b?) ? (f(c: 1)) : (d)"),
    ]);
}

#[test]
fn blocks_modifiers_and_lines_bind_as_in_ruby() {
    same(&[
        ("f g do |a| b end", "f(g) { |a| b }"),
        ("f g { b }", "f(g() { b })"),
        ("while f do g end", "while (f)\n g\nend"),
        ("a = 1 if b", "if b then a = 1 end"),
        ("a unless b", "if b\nelse\n a\nend"),
        ("if a then b elsif c then d end", "if a; b; else; if c; d; end; end"),
        ("a\n  # c\n  .b\n  &.class", "a.b.class"),
        ("a = 60 *\n 60 + 1", "a = ((60 * 60) + 1)"),
        ("a, b = 1, 2", "[a, b] = [1, 2]"),
        ("a && b = 1", "a && (b = 1)"),
        ("def self.a=(b) = b", "def a=(b)\n b\nend"),
        ("def A::a=(b) b end", "def a=(b) b end"),
    ]);
}

#[test]
fn calls_in_any_construct_are_kept() {
    for text in [
        "case a\nin { b: [Integer => c, *] } if needle(c) then 1\nend",
        "case\nwhen 1.., 2 then needle 1\nelse 2 end",
        "begin\nrescue A, B => e\n retry\nensure\n needle 1\nend until a",
        "class << self\n private def `(a, *, b: needle(1), **nil, &) end\nend",
        "for a, b in c do ->(d; e) { needle(&:f) } end",
        "alias / +\nundef a, :b\n/#{needle 1}/x",
        &format!("needle(1){}", ".a(1) + 2".repeat(500)),
        &format!("if a\n{}else needle 1\nend", "elsif b\n".repeat(500)),
    ] {
        assert!(shape(text).contains("callee: Expr { kind: Name(\"needle\")"), "{text}");
    }
}

#[test]
fn unclosed_and_deep_code_is_refused() {
    for text in
        ["'a", "\"#{a", "/a", "%w[a", "<<A\nb\n", "=begin\n", "class A\n", "f(1", "a\nend", "a 1 2", "a }"]
    {
        assert_eq!(ruby::parse(text).map_err(|it| it.kind), Err(ErrorKind::Syntax), "{text}");
    }
    for (open, close) in [
        ("(", ")"),
        ("f(", ")"),
        ("[", "]"),
        ("\"#{", "}\""),
        ("f {", "}"),
        ("if a\n", "\nend"),
        ("def a\n", "\nend"),
        ("-> a = ", " {}"),
        ("!", ""),
        ("a = ", ""),
        ("", " if a"),
    ] {
        let text = format!("{}1{}", open.repeat(2000), close.repeat(2000));
        assert_eq!(ruby::parse(&text).map_err(|it| it.kind), Err(ErrorKind::TooDeep), "{open}");
    }
}

#[test]
fn any_sequence_of_fragments_is_parsed_or_refused_inside_the_text() {
    let fragments: Vec<_> = "a¦ ¦\n¦ก¦\\¦\"¦'¦#{¦}¦{¦(¦)¦[¦]¦<<~A¦\nA\n¦%w¦%¦/¦?¦:¦,¦=¦.¦|¦*¦1¦def ¦ do ¦ end¦ in ¦if ¦#¦$¦@¦->¦\\u{"
        .split('¦')
        .collect();
    let rounds = option_env!("RUBY_ROUNDS").map_or(5000, |it| it.parse().unwrap());
    let mut seed = 1_u32;
    let mut below = |limit: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % limit
    };
    for _ in 0..rounds {
        let text: String = (0..=below(12)).map(|_| fragments[below(fragments.len())]).collect();
        match ruby::parse(&text) {
            Ok(module) => assert!(
                module.body.iter().all(|it| text.get(it.span.start..it.span.end).is_some()),
                "{text:?}"
            ),
            Err(error) => assert!(text.is_char_boundary(error.at), "{text:?}"),
        }
    }
}

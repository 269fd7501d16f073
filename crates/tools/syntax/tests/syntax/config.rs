//! The YAML parser, and the tokenizer for code without a parser.

use syntax::tokens::tokenize;
use syntax::tree::{Node, Value};
use syntax::{ErrorKind, yaml};

#[test]
fn yaml_keeps_the_documents_before_an_error() {
    let text = "a: 1\n---\nb: [";
    let stream = yaml::parse(text);
    assert_eq!(stream.documents.iter().map(|it| &text[it.span.clone()]).collect::<Vec<_>>(), ["a: 1"]);
    assert_eq!(stream.error.unwrap().0.kind, ErrorKind::Syntax);
    assert!(yaml::read(text).is_err());
}

#[test]
fn yaml_values_have_byte_spans_through_merges_and_tags() {
    let text = "งาน: &a {wait: 30}\nb: {<<: *a, queue: !Ref Q, version: @app.version@}";
    let root = &yaml::read(text).unwrap()[0];
    let wait = root.at(&["b", "wait"]).unwrap();
    assert_eq!((&wait.value, &text[wait.span.from..wait.span.to]), (&Value::Number(30_000), "30"));
    assert_eq!(root.at(&["b", "queue", "Ref"]).unwrap().text(), Some("Q"));
    assert_eq!(root.at(&["b", "version"]).unwrap().value, Value::Unknown("app.version".into()));
}

#[test]
fn yaml_nesting_is_limited_with_aliases_expanded() {
    let nest = |depth, inner| format!("{}{inner}{}", "[".repeat(depth), "]".repeat(depth));
    assert!(yaml::read(&nest(64, "1")).is_ok());
    for text in [nest(65, "1"), format!("a: &a {}\nb: {}", nest(40, "1"), nest(40, "*a"))] {
        assert_eq!(yaml::read(&text).unwrap_err().kind, ErrorKind::TooDeep);
    }
}

#[test]
fn a_heredoc_is_one_token_only_if_it_ends() {
    let texts = |text| tokenize(text).iter().map(|token| token.text).collect::<Vec<_>>();
    assert_eq!(texts("E\na = <<-E\n it's\n E\nb // c"), ["E", "a", "=", "<<-E\n it's\n E", "b"]);
    assert_eq!(texts("item\nlist <<item\n'x'"), ["item", "list", "<", "<", "item", "'x'"]);
}

/// `PyYAML` and cfn-lint read each text as its indented equivalent.
#[test]
fn yaml_continuation_lines_may_be_indented_like_their_key() {
    fn values(node: &Node) -> String {
        match &node.value {
            Value::List(items) => format!("{:?}", items.iter().map(values).collect::<Vec<_>>()),
            Value::Map(members) => {
                format!("{:?}", members.iter().map(|it| (&it.name, values(&it.node))).collect::<Vec<_>>())
            }
            scalar => format!("{scalar:?}"),
        }
    }
    for (value, equivalent) in [
        ("{\n    \"kind\": \"json\"\n  }", "{kind: json}"),
        ("!Join [\n    \"-\", [a, 'b']\n  ]", "!Join ['-', [a, b]]"),
        ("!Join [\"-\", [\n    \"a\",\n    \"b\"\n  ]]", "!Join ['-', [a, b]]"),
        ("\"one\n  two\"", "one two"),
        ("['it''s # ]', # it's\n2\n]", "[\"it's # ]\", 2]"),
        ("|\n    [ \"text", "\"[ \\\"text\\n\""),
    ] {
        for newline in ["\n", "\r\n"] {
            let [text, expected] =
                [value, equivalent].map(|it| format!("งาน:\n  a: {it}\n  b: 30\n").replace('\n', newline));
            let root = &yaml::read(&text).expect(&text)[0];
            assert_eq!(values(root), values(&yaml::read(&expected).unwrap()[0]), "{text}");
            let span = root.at(&["งาน", "b"]).unwrap().span;
            assert_eq!(&text[span.from..span.to], "30");
        }
    }
}

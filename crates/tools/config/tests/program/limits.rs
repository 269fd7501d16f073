//! What exceeds a limit is unknown or refused, and never hides a queue.

use super::check;
use super::javascript::attempts;
use config::ErrorKind;

fn repeated(count: usize, line: impl Fn(usize) -> String) -> String {
    (1..=count).map(line).collect()
}

#[test]
fn exponential_values_and_calls_hide_no_later_queue() {
    for code in [
        repeated(80, |it| format!("const a{it} = {{ x: a{0}, y: a{0} }}; use(a{it});", it - 1)),
        repeated(80, |it| format!("const a{it} = [1, ...a{0}, ...a{0}];", it - 1)),
        format!("let s = 'ab';{}", "s += s;".repeat(80)),
        repeated(80, |it| format!("function f{it}() {{ return f{0}() + f{0}(); }}", it - 1)) + "f80();",
        "const a = {}; a.a = a; a.b = a; use(a);".to_owned(),
    ] {
        assert_eq!(attempts(&format!("{code}\nconst o = {{ attempts: 3 }};"), &[]), Some(3), "{code}");
    }
}

#[test]
fn a_queue_is_found_in_deeply_nested_code() {
    let code = format!("const o = {{ attempts: 3 }};{}QUEUE{}", "if (a) { ".repeat(40), "}".repeat(40));
    assert_eq!(attempts(&code, &[]), Some(3));
}

#[test]
fn a_file_that_cannot_be_parsed_is_an_error_if_it_names_a_library() {
    let queue = ("a.ts", "import { Queue } from 'bullmq';\nnew Queue('a');");
    let deep = format!("{}1{}", "f(".repeat(300), ")".repeat(300));
    for (name, text, expected) in [
        ("b.ts", format!("import {{ Queue }} from 'bullmq';\n{deep}"), Some(ErrorKind::CodeTooDeep)),
        ("b.py", format!("from celery import Celery\napp = Celery()\n{deep}"), Some(ErrorKind::CodeTooDeep)),
        ("b.rb", "class A\n  include Sidekiq::Job\n  a('\n".to_owned(), Some(ErrorKind::InvalidCode)),
        ("b.ts", "const attempts = (;".to_owned(), None),
    ] {
        let errors = check(&[queue, (name, &text)]).errors;
        assert_eq!(errors.iter().map(|it| it.kind).collect::<Vec<_>>(), Vec::from_iter(expected), "{text}");
    }
}

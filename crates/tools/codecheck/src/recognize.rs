//! Recognizes a learner's file: its programming language and the task that it solves.

use crate::handler::{INBOX_SQL, all_exercises};
use serde::Serialize;

/// The name of the lifecycle task. Every other task is named by its handler exercise's ID.
pub const STATE_MACHINE: &str = "state-machine";

const TASK_COMMENT: &str = "dlq-lab task:";

/// How many lines are searched for the task comment. A shebang or a student's name may precede it.
const HEADER_LINES: usize = 20;

/// The programming language of a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeSourceLanguage"))]
#[serde(rename_all = "lowercase")]
pub enum SourceLanguage {
    /// Python.
    Python,
    /// JavaScript.
    JavaScript,
    /// TypeScript, which runs as JavaScript once a host has removed its types.
    TypeScript,
}

/// What is known about a file without running it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeRecognized"))]
pub struct Recognized {
    /// The language, from the extension or else from the source.
    pub language: Option<SourceLanguage>,
    /// One of [`tasks`].
    pub task: Option<&'static str>,
    /// Whether it defines `handler`. All handler exercises share that name, so it does not identify the task.
    pub defines_handler: bool,
}

/// The names of all tasks, in the order of the course.
pub fn tasks() -> impl Iterator<Item = &'static str> {
    std::iter::once(STATE_MACHINE).chain(all_exercises().map(|exercise| exercise.id))
}

/// Recognizes a file, or pasted text if there is no name.
///
/// The task comes from a comment `dlq-lab task: NAME` in the first lines, else from the file's name, else from the
/// functions that it defines. A handler that takes a connection or sends SQL can solve only `inbox-sql`, so it outweighs the name.
pub fn recognize(file_name: Option<&str>, source: &str) -> Recognized {
    let name =
        file_name.and_then(|path| path.rsplit(['/', '\\']).next()).unwrap_or_default().to_ascii_lowercase();
    let lines: Vec<_> = source
        .trim_start_matches('\u{feff}')
        .split(['\n', '\r'])
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    let defines = |name| lines.iter().any(|line| is_definition(line, name));
    let defines_handler = defines("handler");
    let defines_lifecycle = ["Demo", "receive_cycle", "receiveCycle", "redrive"].into_iter().any(defines);
    let by_functions = (defines_lifecycle && !defines_handler).then_some(STATE_MACHINE);
    // A name can contain a task by chance, so it does not outweigh code that can only belong to the other kind of task.
    let by_name = task_in_name(&name)
        .filter(|&task| defines_handler == defines_lifecycle || (task == STATE_MACHINE) == defines_lifecycle);
    let parameter = sql_handlers_parameter(&lines).filter(|_| !defines_handler && !defines("Demo"));
    let is_surely_sql = parameter.is_some_and(|it| is_connection(it) || sends_sql(&lines));
    // A function of that name that takes the message first is another exercise's handler, under an alias or as the default export.
    let is_likely_sql = parameter.is_some_and(|it| !it.starts_with(['m', 'M', '{']));
    let is_named_sql = is_likely_sql && has_words(&name, INBOX_SQL.id);
    Recognized {
        language: language_of_name(&name).or_else(|| language_of_source(&lines)),
        task: task_in_comment(&lines)
            .or((is_surely_sql || is_named_sql).then_some(INBOX_SQL.id))
            .or(by_name)
            .or(is_likely_sql.then_some(INBOX_SQL.id))
            .or(by_functions),
        defines_handler,
    }
}

fn task_in_comment(lines: &[&str]) -> Option<&'static str> {
    let (_, rest) = lines.iter().take(HEADER_LINES).find_map(|line| line.split_once(TASK_COMMENT))?;
    let name = rest.trim_start().split(|it: char| !it.is_ascii_alphanumeric() && it != '-').next()?;
    tasks().find(|task| task.eq_ignore_ascii_case(name))
}

/// The only task whose words are in the name, as in `6501234_ack_order (1).py`. The words of `inbox-sql` name `inbox`.
fn task_in_name(name: &str) -> Option<&'static str> {
    let has = |task: &str| has_words(name, task);
    let mut named = tasks()
        .filter(|&task| (has(task) && task != INBOX_SQL.id) || (task == STATE_MACHINE && has("lifecycle")));
    named.next().filter(|_| named.next().is_none())
}

fn has_words(name: &str, task: &str) -> bool {
    format!("-{}-", name.replace(|it: char| !it.is_ascii_alphabetic(), "-")).contains(&format!("-{task}-"))
}

/// The text from the first parameter of `handle_message` or `handleMessage` to the end of its line, if either is defined.
fn sql_handlers_parameter<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let is_sql_handler = |line| is_definition(line, "handle_message") || is_definition(line, "handleMessage");
    let index = lines.iter().position(|line| is_sql_handler(line))?;
    match lines[index].split_once('(').map(|(_, parameters)| parameters.trim_start()) {
        Some("") => Some(lines.get(index + 1).copied().unwrap_or_default()),
        parameters => Some(parameters.unwrap_or_default()),
    }
}

fn is_connection(parameter: &str) -> bool {
    let name =
        parameter.split(|it: char| !it.is_alphanumeric() && !"_$".contains(it)).next().unwrap_or_default();
    ["conn", "pool", "db", "client"].iter().any(|word| name.to_ascii_lowercase().contains(word))
}

fn sends_sql(lines: &[&str]) -> bool {
    let mut code = lines.iter().filter(|line| !starts_with_any(line, &["#", "//", "/*", "*"]));
    code.any(|line| line.contains(".execute(") || line.contains(".query("))
}

/// The name of a language that the checker cannot run, if the source seems to be in it. Ask only about code that does not parse.
pub fn other_language(source: &str) -> Option<&'static str> {
    let lines: Vec<_> = source.trim_start_matches('\u{feff}').lines().map(str::trim).collect();
    // A variable can have such a name too, as in `fn = 1`.
    let continues = |rest: &str| rest.starts_with(|it: char| it.is_alphabetic() || "(*1".contains(it));
    let has = |prefixes: &[&str]| {
        lines.iter().any(|line| prefixes.iter().any(|it| line.strip_prefix(it).is_some_and(continues)))
    };
    let first = lines.iter().find(|line| !line.is_empty() && !line.starts_with("--"))?;
    let (keyword, rest) = first.split_once([' ', ';']).unwrap_or((first, ""));
    let keywords = ["begin", "start", "insert", "select", "update", "delete", "create", "with"];
    if keywords.iter().any(|it| it.eq_ignore_ascii_case(keyword))
        && !first.ends_with(':')
        && (rest.is_empty() || continues(rest) || rest.starts_with(' '))
    {
        Some("SQL")
    } else if has(&["func "]) {
        Some("Go")
    } else {
        has(&["fn ", "async fn ", "pub fn ", "pub async fn "]).then_some("Rust")
    }
}

fn is_definition(line: &str, name: &str) -> bool {
    const MODIFIERS: [&str; 3] = ["export", "default", "async"];
    const KEYWORDS: [&str; 7] = ["def", "class", "function", "const", "let", "var", "exports"];
    let mut words = line
        .strip_prefix("module.")
        .unwrap_or(line)
        .split(|it: char| !it.is_alphanumeric() && it != '_')
        .filter(|word| !word.is_empty())
        .skip_while(|word| MODIFIERS.contains(word));
    line.starts_with(char::is_alphabetic)
        && words.next().is_some_and(|word| KEYWORDS.contains(&word))
        && words.next() == Some(name)
}

fn language_of_name(name: &str) -> Option<SourceLanguage> {
    match name.rsplit_once('.')?.1 {
        "py" => Some(SourceLanguage::Python),
        "js" | "mjs" | "cjs" => Some(SourceLanguage::JavaScript),
        "ts" | "mts" | "cts" => Some(SourceLanguage::TypeScript),
        _ => None,
    }
}

/// Counts the lines that only one language has, so a comment that quotes the other language does not decide.
fn language_of_source(lines: &[&str]) -> Option<SourceLanguage> {
    let count = |test: fn(&str) -> bool| lines.iter().filter(|line| test(line)).count();
    match count(is_python).cmp(&count(is_javascript)) {
        std::cmp::Ordering::Greater => Some(SourceLanguage::Python),
        std::cmp::Ordering::Equal => None,
        std::cmp::Ordering::Less if count(is_typescript) > 0 => Some(SourceLanguage::TypeScript),
        std::cmp::Ordering::Less => Some(SourceLanguage::JavaScript),
    }
}

fn starts_with_any(line: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| line.starts_with(prefix))
}

fn is_python(line: &str) -> bool {
    let opens_block = ["class ", "if ", "for ", "while ", "with ", "try:", "else:", "except", "finally:"];
    starts_with_any(line, &["def ", "async def ", "elif ", "raise ", "# ", "\"\"\""])
        || (line.ends_with(':') && starts_with_any(line, &opens_block))
        || (line.starts_with("from ") && line.contains(" import "))
        || (line.starts_with("import ") && !line.contains(['\'', '"', '{']))
}

fn is_javascript(line: &str) -> bool {
    let starts = [
        "function ",
        "async function",
        "export ",
        "const ",
        "let ",
        "var ",
        "//",
        "/*",
        "module.exports",
        "exports.",
    ];
    starts_with_any(line, &starts)
        || line.ends_with(") {")
        || line.ends_with("=> {")
        || (line.starts_with("import ") && line.contains(['\'', '"']))
}

fn is_typescript(line: &str) -> bool {
    let line = line.strip_prefix("export ").unwrap_or(line);
    let has_typed_parameter = || {
        let parameters = line.split(['(', ')']).nth(1).unwrap_or_default();
        parameters.split(['{', '=', '/']).next().is_some_and(|plain| plain.contains(':'))
    };
    (starts_with_any(line, &["interface ", "enum "]) && line.ends_with('{'))
        || (line.starts_with("type ") && line.contains(" = "))
        || line.starts_with("import type ")
        || (starts_with_any(line, &["function ", "async function "]) && has_typed_parameter())
}

//! Formats the generated TypeScript: a type goes on one line if it fits, otherwise each member gets a line.

/// The maximum line length.
const MAX_WIDTH: usize = 140;

/// Formats a ts-rs declaration as an export with its doc comment.
pub(crate) fn declaration(documentation: &str, text: &str) -> String {
    let text = text.trim().trim_end_matches(';');
    let (head, value) = text.split_once(" = ").unwrap_or((text, ""));
    format!("{}export {head} = {};\n", comment(documentation, 0), format_type(value, 0, head.len() + 11))
        .replace(" = \n", " =\n")
}

/// Formats a string union as an array that the page can iterate over, and a type derived from that array.
pub(crate) fn list(documentation: &str, list: &str, name: &str, text: &str) -> String {
    let line = |name| format!("  '{name}',\n");
    let names: String = text.split('"').skip(1).step_by(2).map(line).collect();
    let documentation = comment(documentation, 0);
    format!(
        "export const {list} = [\n{names}] as const;\n\n{documentation}export type {name} = (typeof {list})[number];\n"
    )
}

/// Formats a type that starts at `column` on a line with this indentation.
fn format_type(text: &str, indentation: usize, column: usize) -> String {
    let text = text.trim();
    let flat = flat(text);
    if !text.contains("/**") && column + flat.len() <= MAX_WIDTH {
        return flat;
    }
    let inner = " ".repeat(indentation + 2);
    let alternatives = split(text, '|');
    if alternatives.len() > 1 {
        let each = |one: &&str| format!("\n{inner}| {}", format_type(one, indentation + 2, indentation + 4));
        return alternatives.iter().map(each).collect();
    }
    let Some(members) = text.strip_prefix('{').and_then(|text| text.strip_suffix('}')) else { return flat };
    let line = |member: &str| {
        let is_documented = member.trim_start().starts_with("/**");
        let (documentation, member) =
            member.split_once("*/").filter(|_| is_documented).unwrap_or(("", member));
        let (name, value) = member.trim().split_once(": ").unwrap_or((member, ""));
        let name = self::flat(&format!("{}:", name.trim()));
        let value = format_type(value, indentation + 2, indentation + 4 + name.len());
        format!("{}{inner}{name} {value};\n", comment(documentation, indentation + 2))
    };
    let lines: String = split(members, ',').into_iter().map(line).collect();
    format!("{{\n{lines}{}}}", " ".repeat(indentation))
}

/// Formats the first paragraph of a doc comment as a TypeScript doc comment.
fn comment(text: &str, indentation: usize) -> String {
    let text = text.trim().trim_start_matches("/**").trim_end_matches("*/").trim_start();
    let lines = text.lines().map(|line| line.trim().trim_start_matches('*').trim());
    let lines: Vec<&str> = lines.take_while(|line| !line.is_empty()).collect();
    let indentation = " ".repeat(indentation);
    match lines.as_slice() {
        [] => String::new(),
        [line] => format!("{indentation}/** {line} */\n"),
        lines => {
            let each = |line: &&str| format!("{indentation} * {line}\n");
            let lines: String = lines.iter().map(each).collect();
            format!("{indentation}/**\n{lines}{indentation} */\n")
        }
    }
}

/// Splits a text at each separator that is outside brackets, strings and comments.
fn split(text: &str, separator: char) -> Vec<&str> {
    let (mut parts, mut begin, mut depth, mut is_quoted, mut at) = (Vec::new(), 0, 0_u32, false, 0);
    while let Some(character) = text[at..].chars().next() {
        if let Some(end) = text[at..].strip_prefix("/**").and_then(|rest| rest.find("*/")) {
            at += end + 5;
            continue;
        }
        match character {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '{' | '[' | '(' | '<' => depth += 1,
            '}' | ']' | ')' | '>' => depth = depth.saturating_sub(1),
            _ if character == separator && depth == 0 => {
                parts.push(&text[begin..at]);
                begin = at + 1;
            }
            _ => {}
        }
        at += character.len_utf8();
    }
    parts.push(&text[begin..]);
    parts.retain(|part| !part.trim().is_empty());
    parts
}

/// Formats a type on one line in the page's style: semicolons between members, and quotes on keys only where needed.
fn flat(text: &str) -> String {
    let (mut flat, mut brackets, mut rest) = (String::new(), Vec::new(), text);
    while let Some(character) = rest.chars().next() {
        rest = &rest[character.len_utf8()..];
        match character {
            '"' => {
                let (word, after) = rest.split_once('"').unwrap_or((rest, ""));
                let is_name =
                    after.starts_with(':') && word.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
                let quote = if is_name { "" } else { "'" };
                flat.extend([quote, word, quote]);
                rest = after;
            }
            '{' | '[' | '(' | '<' => {
                brackets.push(character);
                flat.push(character);
            }
            '}' | ']' | ')' | '>' => {
                brackets.pop();
                flat.push(character);
            }
            ',' if brackets.last() == Some(&'{') => flat.push(';'),
            '\n' => flat.push(' '),
            _ => flat.push(character),
        }
    }
    flat.split_whitespace().collect::<Vec<_>>().join(" ").replace("; }", " }")
}

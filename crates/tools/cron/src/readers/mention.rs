//! Finds cron expressions in text of any format, only so that its file can be named as not checked.

use super::detect::is_field;
use super::eventbridge;
use crate::parse::entry::NICKNAMES;

/// Whether a line, or a string or an assigned value in it, starts with a schedule.
pub fn has_expression(line: &str) -> bool {
    line.split(['"', '\'', '`', '=', ':', '<', '>']).any(|part| {
        let words: Vec<_> = part.split_whitespace().take(8).collect();
        let fields = &words[..words.iter().take_while(|it| is_field(it)).count()];
        match words[..] {
            ["@every", duration] => duration.starts_with(|it: char| it.is_ascii_digit()),
            [name, ..] if name.starts_with('@') => NICKNAMES.iter().any(|(known, _)| *known == name),
            _ => {
                is_schedule(fields)
                    || (words.len() > 1 && eventbridge::call(part.trim()).is_some_and(is_aws_schedule))
            }
        }
    })
}

/// Whether words that each have the shape of a field are a schedule, and not arithmetic or a list.
fn is_schedule(fields: &[&str]) -> bool {
    let is_time = |it: &&str| it.chars().all(|it| it.is_ascii_digit() || "*,-/".contains(it));
    let is_product = fields.iter().enumerate().all(|(index, it)| (*it == "*") == (index % 2 == 1));
    (5..=7).contains(&fields.len())
        && fields[..2].iter().all(is_time)
        && fields.iter().any(|it| it.starts_with('*') || *it == "?")
        && !fields.iter().any(|it| it.contains("**") || it.ends_with(','))
        && !is_product
}

/// Programs have functions of these names too.
fn is_aws_schedule((function, argument): (&str, &str)) -> bool {
    function == "cron"
        || ["minute", "hour", "day"].iter().any(|it| argument.trim_end_matches('s').ends_with(it))
}

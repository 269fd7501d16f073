//! `dlq-lab settings`: every way in which the settings of a queue and its reader lose, double or block a message.

use super::table::{colored, columns, csv, plain};
use super::time::length;
use super::words::{Words, code_of};
use super::{Arguments, Context, Error, Output, Status, Subcommand, flag};
use settings::{Answers, Bounds, Code, Finding, Format, Harm, Hearing, Kind, Question, Report, judge};

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "config",
    aliases: &["settings"],
    messages: report::Catalog::new(
        include_str!("../../messages/config.en.json"),
        include_str!("../../messages/config.th.json"),
    ),
    formats: &[report::Format::Text, report::Format::Json, report::Format::Csv, report::Format::Markdown],
    flags,
    run,
};

fn flags() -> Vec<clap::Arg> {
    vec![
        flag::value("answer", "ID=VALUE").help_heading("assumptions"),
        flag::value("unread", "TIME").help_heading("assumptions"),
        flag::value("look", "TIME").help_heading("assumptions"),
        flag::value("busy", "TIME").help_heading("assumptions"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let output = output(
        arguments,
        &Words::of((context.options.language == report::Language::Th).then_some("th")),
        context,
    )?;
    context.eprint(&output.complaint);
    context.print(|out| out.write_all(&output.text))?;
    Ok(Status::findings_if(output.status == 1))
}

fn output(arguments: &mut Arguments, words: &Words, context: &Context<'_>) -> Result<Output, Error> {
    let (answers, bounds) = (answers(arguments)?, bounds(arguments)?);
    let bytes = context.read_inputs(arguments)?.swap_remove(0).bytes;
    let report = judge(&bytes, &answers, bounds).map_err(|refusal| {
        let sentence = words.setting("refusals", refusal.code);
        let place = words.about("line", refusal.line);
        Error::new(
            "refused",
            format!("{sentence} ({}, {place}: {})", code_of(refusal.code), plain(&refusal.excerpt)),
        )
    })?;
    let text = if arguments.format() == report::Format::Json {
        serde_json::to_string_pretty(&report).map_or_else(|error| error.to_string(), |it| it + "\n")
    } else if arguments.format() == report::Format::Csv {
        csv(&rows(&report, words))
    } else if arguments.format() == report::Format::Markdown {
        markdown(&report, words)
    } else {
        shown(&report, words, context.options.color)
    };
    Ok(Output::said(text, u8::from(report.hearings.iter().any(|it| !it.findings.is_empty()))))
}

/// What the file does not say, as `ID=yes`, `ID=no`, `ID=900` or `ID=15m`.
fn answers(arguments: &Arguments) -> Result<Answers, Error> {
    let mut answers = Answers::default();
    for answer in arguments.all("answer") {
        let known = answer.rsplit_once('=').and_then(|(id, value)| {
            let value = match value {
                "yes" => 1,
                "no" => 0,
                value => value.parse().ok().or_else(|| super::time::duration(value).map(i64::from))?,
            };
            Some((id, value))
        });
        let (id, value) = known.ok_or_else(|| Error::new("bad_answer", answer))?;
        answers.give(id, value);
    }
    Ok(answers)
}

fn bounds(arguments: &Arguments) -> Result<Bounds, Error> {
    let default = Bounds::default();
    let bound = |name, default| {
        let seconds = arguments.parse(name, "not_a_duration", super::time::duration)?;
        Ok(seconds.map_or(default, |it| i64::from(it) * 1_000))
    };
    Ok(Bounds {
        unread: bound("unread", default.unread)?,
        look: bound("look", default.look)?,
        busy: bound("busy", default.busy)?,
    })
}

/// From which number on it happens; empty where no number decides.
fn measure(finding: &Finding, words: &Words) -> String {
    let Finding { after, tries, kept, .. } = finding;
    let time = after.map(|it| words.about("after", length(it)));
    let time = time.or_else(|| kept.map(|it| words.about("kept", length(it))));
    time.or_else(|| tries.map(|it| words.about("tries", it))).unwrap_or_default()
}

/// What happens, in a few words; of a refusal, why.
fn told(finding: &Finding, words: &Words) -> String {
    finding.refused.map_or_else(|| words.setting("short", finding.code), |why| words.setting("refused", why))
}

fn shown(report: &Report, words: &Words, is_colored: bool) -> String {
    let count = report.hearings.iter().map(|it| it.findings.len()).sum::<usize>();
    let ways = match count {
        0 => words.said("none_found").to_owned(),
        1 => words.said("way").to_owned(),
        _ => words.about("ways", count),
    };
    let mut text = format!("{ways}\n");
    for hearing in &report.hearings {
        text += &format!("\n{}\n", plain(&hearing.queue));
        if hearing.findings.is_empty() && count > 0 {
            text += &format!("  {}\n", words.said("none_found"));
        }
        for finding in &hearing.findings {
            let color = if matches!(finding.harm, Harm::Lost | Harm::Refused) { 31 } else { 33 };
            let harm = colored(&words.setting("harm", finding.harm), color, is_colored);
            let parts = [told(finding, words), measure(finding, words)];
            let parts = parts.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(", ");
            text += &format!("  {harm}: {parts} ({})\n", code_of(finding.code));
            text += &mended(finding, words);
            if let Some(note) = note(report.format, finding.code) {
                text += &format!("    {}\n", words.setting_text(note));
            }
        }
    }
    let mut asked: Vec<&Question> = Vec::new();
    for question in report.hearings.iter().flat_map(|it| &it.questions) {
        if !asked.contains(&question) {
            asked.push(question);
        }
    }
    if !asked.is_empty() {
        let row = |it: &&Question| vec![format!("  {}", ask(it, words)), option(it)];
        text += &format!("\n{}\n{}", words.said("open"), columns(&asked.iter().map(row).collect::<Vec<_>>()));
    }
    text
}

/// The name of the sentence to read before acting on a finding.
fn note(format: Format, code: Code) -> Option<&'static str> {
    match (format, code) {
        (Format::KafkaConnect, _) => Some("connectNote"),
        (_, Code::PushDrops) => Some("roleNote"),
        _ => None,
    }
}

/// The lines to have instead of those that stand there.
fn mended(finding: &Finding, words: &Words) -> String {
    let Some(mend) = &finding.mend else { return String::new() };
    let lines = |sign: &str, text: &str| {
        let lines = text.lines().flat_map(|line| ["    ", sign, " ", &plain(line), "\n"].map(str::to_owned));
        lines.collect::<String>()
    };
    match mend.line {
        Some(line) => {
            format!("    {}\n{}{}", words.about("line", line), lines("-", &mend.old), lines("+", &mend.new))
        }
        None => lines("$", &mend.new),
    }
}

/// What the file does not say, as the page asks it.
fn ask(question: &Question, words: &Words) -> String {
    if let Some(names) = question.id.strip_prefix("policy:") {
        return words.setting_text("policyMatches").replace("{}", &plain(names));
    }
    match question.id.strip_prefix("value:") {
        None => words.setting("questions", &question.id),
        Some(name) => {
            let kind = if question.kind == Kind::Truth { "isUsed" } else { "value" };
            words.setting_text(kind).replace("{}", &plain(name))
        }
    }
}

/// The option that answers it.
fn option(question: &Question) -> String {
    let value = match question.kind {
        Kind::Truth => "yes",
        Kind::Seconds => "SECONDS",
        Kind::Number => "NUMBER",
    };
    let id = plain(&question.id);
    let quote = if id.chars().all(|it| it.is_ascii_alphanumeric() || "_:.-".contains(it)) { "" } else { "'" };
    format!("--answer {quote}{}={value}{quote}", id.replace('\'', r"'\''"))
}

/// A row for each finding, behind the names of the columns.
fn rows(report: &Report, words: &Words) -> Vec<Vec<String>> {
    let head = ["queue", "harm", "code", "what", "from", "line", "new"].map(str::to_owned).to_vec();
    let row = |hearing: &Hearing, finding: &Finding| {
        let mend = finding.mend.as_ref();
        vec![
            plain(&hearing.queue),
            code_of(finding.harm),
            code_of(finding.code),
            told(finding, words),
            measure(finding, words),
            mend.and_then(|it| it.line).map(|it| it.to_string()).unwrap_or_default(),
            mend.map(|it| it.new.clone()).unwrap_or_default(),
        ]
    };
    let found = report.hearings.iter().flat_map(|it| it.findings.iter().map(move |finding| row(it, finding)));
    std::iter::once(head).chain(found).collect()
}

fn markdown(report: &Report, words: &Words) -> String {
    let rows = rows(report, words);
    if rows.len() == 1 {
        return format!("{}\n", words.said("none_found"));
    }
    // Nothing in a cell ends it, or becomes markup.
    let cell = |cell: &String| -> String {
        let is_markup = |it: char| "\\|`*_[]<>&".contains(it);
        plain(cell)
            .chars()
            .map(|it| if is_markup(it) { format!("&#{};", u32::from(it)) } else { it.into() })
            .collect()
    };
    let mut text = String::new();
    for (at, row) in rows.iter().enumerate() {
        text += &format!("| {} |\n", row.iter().map(cell).collect::<Vec<_>>().join(" | "));
        if at == 0 {
            text += "|---|---|---|---|---|--:|---|\n";
        }
    }
    text
}

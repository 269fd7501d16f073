//! `dlq-lab letters`: the decision on each dead letter of an export.

use super::table::{colored, columns, csv, plain};
use super::words::{Words, code_of, encoding, named};
use super::{Arguments, Context, Error, Output, Status, Subcommand, flag, note, time};
use intake::{
    Absence, Beside, Content, Decision, Format, Inquiry, Ledger, LedgerMatches, Policy, Question, Reading,
    Record, Said, Standing, Statement, decide, inquire, read, resend, siblings,
};
use serde::Serialize;
use std::collections::BTreeMap;

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "triage",
    aliases: &["letters"],
    messages: report::Catalog::new(
        include_str!("../../messages/triage.en.json"),
        include_str!("../../messages/triage.th.json"),
    ),
    formats: &[report::Format::Text, report::Format::Json, report::Format::Csv, report::Format::Markdown],
    flags,
    run,
};

fn flags() -> Vec<clap::Arg> {
    vec![
        flag::value("operation", "PATH").help_heading("policy"),
        flag::value("ttl", "TIME").help_heading("policy"),
        flag::value("budget", "NUMBER").help_heading("policy"),
        flag::value("supports", "SCHEMA").help_heading("policy"),
        flag::value("retention", "TIME").help_heading("policy"),
        flag::value("dedupe", "TIME").help_heading("policy"),
        flag::value("ledger", "FILE").help_heading("policy"),
        flag::value("now", "TIMESTAMP").help_heading("policy"),
        flag::value("who", "NAME").help_heading("statements"),
        flag::value("source", "TEXT").help_heading("statements"),
        flag::yes_no("dead").help_heading("statements"),
        flag::yes_no("approved").help_heading("statements"),
        flag::yes_no("fixed").help_heading("statements"),
        flag::yes_no("schema-supported").help_heading("statements"),
        flag::yes_no("effect-known").help_heading("statements"),
        flag::value("redrives", "NUMBER").help_heading("statements"),
        flag::value("created", "TIMESTAMP").help_heading("statements"),
        flag::value("original", "HASH").help_heading("statements"),
        flag::value("encoding", "text|base64").help_heading("statements"),
        flag::value("terms", "FILE").help_heading("input"),
        flag::value("letter", "NUMBER").help_heading("input"),
        flag::value("system", "CODE").help_heading("input"),
        flag::switch("command").help_heading("output"),
        flag::switch("body").help_heading("output"),
    ]
}

/// What a person states, as options name it.
const STATED: [&str; 9] = [
    "dead",
    "approved",
    "fixed",
    "schema-supported",
    "effect-known",
    "redrives",
    "created",
    "original",
    "encoding",
];

/// The name under which a command expects the exact bytes.
const FILE: &str = "body.bin";

/// From how many bytes, and from how many letters on, it says how far it is.
const LONG: usize = 16 << 20;
const MANY: usize = 20_000;

/// A letter with what was decided on it.
pub(super) struct Judged<'a> {
    pub(super) record: &'a Record,
    pub(super) decision: Decision,
    inquiry: Inquiry,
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
    with_terms(arguments, context)?;
    let policy = policy(&arguments, context.host.now())?;
    let statement = statement(&arguments, policy.now)?;
    let ledger = match arguments.get("ledger") {
        None => Ledger::default(),
        Some(file) => ledger(context.read_file(file)?.bytes)?,
    };
    let wanted: Option<Format> = arguments.parse("system", "no_such_system", named)?;
    let only = arguments.number("letter", 1..=u32::MAX)?;
    let bytes = context.read_inputs(arguments)?.swap_remove(0).bytes;
    if bytes.len() >= LONG {
        context.host.progress(Some(&words.about("reading", bytes.len() >> 20)));
    }
    let mut reading = read(&bytes, wanted);
    drop(bytes);
    if let Some(refusal) = reading.refusal {
        let why = format!("{} ({})", words.code("refusal", refusal.code), code_of(refusal.code));
        return Err(Error::new("refused", why));
    }
    let printed = statement.body_encoding.as_ref().map(|said| said.value);
    reading.records.iter_mut().for_each(|record| record.answer(printed));
    let beside = siblings(&reading.records, &policy);
    let mut letters = Vec::with_capacity(reading.records.len());
    for (record, beside) in reading.records.iter().zip(beside) {
        letters.push(judged(record, &policy, &statement, &ledger, beside));
        if letters.len() % MANY == 0 {
            context.host.progress(Some(&words.about("deciding", letters.len())));
        }
    }
    if let Some(only) = only {
        letters.retain(|letter| letter.record.place.number == only);
        if letters.is_empty() {
            return Err(Error::new("no_such_letter", only.to_string()));
        }
    }
    if arguments.has("body") {
        return body(&letters, words);
    }
    let matches = arguments.has("ledger").then(|| ledger.matches(&reading.records, &policy));
    // Formats with no place for this line get it on standard error.
    let mut report = matches
        .map(|it| words.about("ledger", it.matched).replace("{entries}", &it.entries.to_string()) + "\n");
    let text = if arguments.has("command") {
        sending(&letters, words)?
    } else if arguments.format() == report::Format::Json {
        report = None;
        json(&reading, &letters, matches)
    } else if arguments.format() == report::Format::Csv {
        table(&letters, words)
    } else if arguments.format() == report::Format::Markdown {
        let notes = letters.iter().map(|letter| note::of(letter, policy.now, words));
        notes.collect::<Vec<_>>().join("\n")
    } else {
        let report = report.take().map(|line| format!("\n{line}")).unwrap_or_default();
        shown(&reading, &letters, words, context.options.color) + &report
    };
    let is_held =
        letters.iter().any(|letter| letter.decision.stopped.is_some()) || !reading.broken.is_empty();
    Ok(Output { complaint: report.unwrap_or_default(), ..Output::said(text, u8::from(is_held)) })
}

fn judged<'a>(
    record: &'a Record,
    policy: &Policy,
    statement: &Statement,
    ledger: &Ledger,
    beside: Beside,
) -> Judged<'a> {
    let decision = decide(record, policy, statement, ledger, beside);
    let inquiry = inquire(record, policy, statement, &decision);
    Judged { record, decision, inquiry }
}

/// A file as text; what is none in it decides nothing here.
fn text(context: &Context<'_>, file: &str) -> Result<String, Error> {
    let bytes = context.read_file(file)?.bytes;
    let text = String::from_utf8_lossy(&bytes);
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

/// Adds what a file of terms says; an option behind the command goes before it.
fn with_terms(arguments: &mut Arguments, context: &Context<'_>) -> Result<(), Error> {
    let Some(file) = arguments.get("terms").map(str::to_owned) else { return Ok(()) };
    let bad = |error: &dyn ToString| Error::new("bad_terms", error.to_string());
    let terms: BTreeMap<String, serde_json::Value> =
        serde_json::from_str(&text(context, &file)?).map_err(|error| bad(&error))?;
    let mut told = Vec::new();
    for (name, value) in terms {
        let name = name.replace('_', "-");
        let values = if let serde_json::Value::Array(values) = value { values } else { vec![value] };
        for value in values {
            let value = match value {
                serde_json::Value::Null => continue,
                serde_json::Value::Bool(is_true) => (if is_true { "yes" } else { "no" }).to_owned(),
                serde_json::Value::String(text) => text,
                serde_json::Value::Number(number) => number.to_string(),
                other => return Err(bad(&format!("{name}: {other}"))),
            };
            told.push((name.clone(), value));
        }
    }
    arguments.add_defaults(told)
}

fn policy(arguments: &Arguments, now: i64) -> Result<Policy, Error> {
    let duration = |name| arguments.parse(name, "not_a_duration", time::duration);
    Ok(Policy {
        now: arguments.parse("now", "not_a_moment", time::moment)?.unwrap_or(now),
        ttl_seconds: duration("ttl")?,
        redrive_budget: arguments.number("budget", 0..=u32::MAX)?,
        supported: arguments
            .all("supports")
            .flat_map(|it| it.split(','))
            .map(|it| it.trim().to_owned())
            .collect(),
        dedupe_seconds: duration("dedupe")?,
        retention_seconds: duration("retention")?,
        operation: arguments.get("operation").map(str::to_owned),
    })
}

fn statement(arguments: &Arguments, when: i64) -> Result<Statement, Error> {
    let (who, source) = match (arguments.get("who"), arguments.get("source")) {
        (Some(who), Some(source)) if !who.trim().is_empty() && !source.trim().is_empty() => (who, source),
        _ => match STATED.iter().find(|name| arguments.has(name)) {
            None => return Ok(Statement::default()),
            Some(name) => return Err(Error::new("needs_who", format!("--{name}"))),
        },
    };
    let yes = |name| arguments.get(name).map(|it| said(it == "yes", who, source, when));
    let created = arguments.parse("created", "not_a_moment", time::moment)?;
    let printed = arguments.parse("encoding", "not_an_encoding", encoding)?;
    Ok(Statement {
        dead: yes("dead"),
        approved: yes("approved"),
        fixed: yes("fixed"),
        schema_supported: yes("schema-supported"),
        effect_known: yes("effect-known"),
        redrives: arguments.number("redrives", 0..=u32::MAX)?.map(|it| said(it, who, source, when)),
        created: created.map(|it| said(it, who, source, when)),
        original_sha256: arguments.get("original").map(|it| said(it.to_owned(), who, source, when)),
        body_encoding: printed.map(|it| said(it, who, source, when)),
        ..Statement::default()
    })
}

fn said<T>(value: T, who: &str, source: &str, when: i64) -> Said<T> {
    Said { value, who: who.to_owned(), source: source.to_owned(), when }
}

fn ledger(bytes: Vec<u8>) -> Result<Ledger, Error> {
    let has_content = !matches!(bytes[..], [] | [0xef, 0xbb, 0xbf] | [0xff, 0xfe] | [0xfe, 0xff]);
    let text = intake::text_of(bytes);
    // A workbook or damaged UTF-16 decodes to nothing, and must not pass as an empty ledger.
    if has_content && text.is_empty() {
        return Err(Error::new("bad_ledger", "1"));
    }
    let (ledger, bad) = Ledger::read(&text);
    match bad.first() {
        None => Ok(ledger),
        Some(bad) => Err(Error::new("bad_ledger", bad.line.to_string())),
    }
}

/// `HOLD` with its code, or `REDRIVE`.
fn decided(decision: &Decision) -> String {
    decision.reason.map_or_else(|| "REDRIVE".to_owned(), |reason| format!("HOLD:{reason}"))
}

/// Where a letter stops: the gate with its number, and why.
fn stop(decision: &Decision, words: &Words) -> Option<(String, String)> {
    let (at, judged) = decision.gates.iter().enumerate().find(|(_, it)| Some(it.gate) == decision.stopped)?;
    Some((format!("{} {}", at + 1, words.gate(judged.gate)), words.code("why", judged.why)))
}

fn shown(reading: &Reading, letters: &[Judged<'_>], words: &Words, is_colored: bool) -> String {
    let count = |count: usize| {
        if count == 1 { words.said("letter").to_owned() } else { words.about("letters", count) }
    };
    let held = letters.iter().filter(|letter| letter.decision.stopped.is_some()).count();
    let system = reading.recognition.as_ref().map_or("", |it| note::system(it.format));
    let mut text = format!("{system}, {}: ", count(letters.len()));
    text += &words.about("some_stay", letters.len() - held);
    text += ", ";
    text += &words.about("stay", held);
    text += "\n\n";
    let rows: Vec<Vec<String>> = letters
        .iter()
        .map(|Judged { record, decision, .. }| {
            let operation = decision.operation.as_deref().map_or_else(|| "–".to_owned(), plain);
            let number = record.place.number.to_string();
            match stop(decision, words) {
                None => vec![number, colored("REDRIVE", 32, is_colored), operation],
                Some((gate, why)) => vec![number, colored("HOLD", 33, is_colored), operation, gate, why],
            }
        })
        .collect();
    text += &columns(&rows);
    for broken in &reading.broken {
        text +=
            &format!("\n{} {}\n", words.about("broken", broken.place.line), words.code("flaw", broken.flaw));
    }
    let mut open: BTreeMap<Question, usize> = BTreeMap::new();
    for letter in letters.iter().filter(|letter| letter.inquiry.standing == Standing::Open) {
        letter.inquiry.next.into_iter().for_each(|question| *open.entry(question).or_default() += 1);
    }
    if !open.is_empty() {
        let row = |(question, letters): (&Question, &usize)| {
            vec![format!("  {}", count(*letters)), words.question(*question), option(*question).to_owned()]
        };
        text += &format!("\n{}\n{}", words.said("open"), columns(&open.iter().map(row).collect::<Vec<_>>()));
    }
    text
}

/// The option that answers a question.
fn option(question: Question) -> &'static str {
    match question {
        Question::Dead => "--dead",
        Question::Approval => "--approved",
        Question::Fix => "--fixed",
        Question::Schema => "--supports",
        Question::Effect => "--effect-known",
        Question::Creation => "--created",
        Question::TimeToLive => "--ttl",
        Question::Operation => "--operation",
        Question::Encoding => "--encoding",
        Question::Original => "--original",
        Question::Redrives => "--redrives",
        Question::RedriveBudget => "--budget",
    }
}

/// The columns of the page's own table.
fn table(letters: &[Judged<'_>], words: &Words) -> String {
    let head = ["number", "line", "format", "operation_id", "decision", "gate", "why", "sha256", "redrives"];
    let row = |Judged { record, decision, .. }: &Judged<'_>| {
        let (gate, why) = stop(decision, words).unwrap_or_default();
        vec![
            record.place.number.to_string(),
            record.place.line.to_string(),
            code_of(record.format),
            decision.operation.clone().unwrap_or_default(),
            decided(decision),
            gate.split_once(' ').map_or(String::new(), |(_, gate)| gate.to_owned()),
            why,
            record.body().and_then(|body| body.sha256.clone()).unwrap_or_default(),
            decision.redrives.map(|it| it.to_string()).unwrap_or_default(),
        ]
    };
    let rows: Vec<Vec<String>> =
        std::iter::once(head.map(str::to_owned).to_vec()).chain(letters.iter().map(row)).collect();
    csv(&rows)
}

/// All that is known, for a program.
#[derive(Serialize)]
struct Known<'a> {
    recognition: &'a Option<intake::Recognition>,
    broken: &'a [intake::Broken],
    letters: Vec<KnownLetter<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ledger: Option<LedgerMatches>,
}

#[derive(Serialize)]
struct KnownLetter<'a> {
    decided: String,
    decision: &'a Decision,
    inquiry: &'a Inquiry,
    /// What sends it again, or why nothing does.
    command: Option<intake::Resend>,
    no_command: Option<intake::NoCommand>,
    record: &'a Record,
}

fn json(reading: &Reading, letters: &[Judged<'_>], ledger: Option<LedgerMatches>) -> String {
    let known = letters.iter().map(|Judged { record, decision, inquiry }| {
        let again = resend(record, decision, FILE);
        let no_command = again.as_ref().err().copied();
        KnownLetter { decided: decided(decision), decision, inquiry, command: again.ok(), no_command, record }
    });
    let known = Known {
        recognition: &reading.recognition,
        broken: &reading.broken,
        letters: known.collect(),
        ledger,
    };
    serde_json::to_string_pretty(&known).map_or_else(|error| error.to_string(), |text| text + "\n")
}

/// The only letter there is, or that was named.
fn one<'a, 'b>(letters: &'a [Judged<'b>]) -> Result<&'a Judged<'b>, Error> {
    match letters {
        [letter] => Ok(letter),
        _ => Err(Error::new("needs_letter", letters.len().to_string())),
    }
}

fn body(letters: &[Judged<'_>], words: &Words) -> Result<Output, Error> {
    let Judged { record, decision, .. } = one(letters)?;
    let why = match &record.body {
        Content::Absent(absence) => Some(words.code("absent", *absence as Absence)),
        Content::Body(_) => record.to_send().and_then(|body| body.loss).map(|loss| words.code("loss", loss)),
    };
    if let Some(why) = why {
        return Err(Error::new("no_body", why));
    }
    let text = record.to_send().map(|body| body.bytes.clone()).unwrap_or_default();
    Ok(Output { text, complaint: String::new(), status: u8::from(decision.stopped.is_some()) })
}

fn sending(letters: &[Judged<'_>], words: &Words) -> Result<String, Error> {
    let Judged { record, decision, .. } = one(letters)?;
    let again = resend(record, decision, FILE);
    let again = again.map_err(|reason| Error::new("no_resend", words.code("no_command", reason)))?;
    let comment = if again.console == intake::Console::Javascript { "//" } else { "#" };
    let mut text = String::new();
    if again.command.contains(FILE) {
        text += &format!("{comment} {}\n", words.about("file", record.place.number));
    }
    for caveat in &again.caveats {
        text += &format!("{comment} {}\n", words.code("caveat", caveat));
    }
    text += &again.command;
    text.push('\n');
    if let Some(deletion) = &again.deletion {
        text += &format!(
            "\n{comment} {}\n{comment} {}\n",
            words.said("then"),
            deletion.replace('\n', &format!("\n{comment} "))
        );
    }
    Ok(text)
}

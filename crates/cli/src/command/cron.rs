//! `dlq-lab crontab`: which jobs meet in a week, which lines are faulty, and the crontab with its jobs moved apart.

use super::table::{colored, columns, csv, plain};
use super::time::{DAY, day};
use super::words::{Words, code_of};
use super::{Arguments, Context, Error, Output, Status, Subcommand, flag};
use schedule::crontab::{
    Clocks, Crontab, CrontabView, Date, Demand, Extent, Peak, Refusal, Spread, Terms, Week, WeekView, Zone,
};
use serde::Serialize;

/// Lines that a finding names one by one.
const MOST_LINES: usize = 5;

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "cron",
    aliases: &["crontab"],
    messages: report::Catalog::new(
        include_str!("../../messages/cron.en.json"),
        include_str!("../../messages/cron.th.json"),
    ),
    formats: &[report::Format::Text, report::Format::Json, report::Format::Csv, report::Format::Markdown],
    flags,
    run,
};

fn flags() -> Vec<clap::Arg> {
    vec![
        flag::switch("user").help_heading("schedule"),
        flag::value("zone", "NAME").help_heading("schedule"),
        flag::value("week", "DATE").help_heading("schedule"),
        flag::value("takes", "LINE=MINUTES").help_heading("schedule"),
        flag::value("pinned", "LINE").help_heading("schedule"),
        flag::value("bound", "NUMBER").help_heading("schedule"),
        flag::switch("spread").help_heading("schedule"),
        flag::value("max-shift", "MINUTES").help_heading("schedule"),
    ]
}

/// What was found, for a program.
#[derive(Serialize)]
struct Found<'a> {
    crontab: &'a CrontabView,
    /// The first day of the week.
    first_day: String,
    week: &'a WeekView,
    spread: Option<&'a Spread>,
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
    let demands = demands(arguments)?;
    let bound = arguments.number("bound", 0..=u32::MAX)?;
    let max_shift = arguments.number("max-shift", 0..=u32::MAX)?;
    let asked = arguments.parse("week", "not_a_day", day)?;
    let bytes = context.read_inputs(arguments)?.swap_remove(0).bytes;
    let refused = |refusal: Refusal| {
        let sentence = words.own.refusals.get(refusal.code()).map_or("", String::as_str);
        Error::new("refused", format!("{sentence} ({})", refusal.code()))
    };
    let crontab = Crontab::read(&bytes, arguments.has("user")).map_err(refused)?;
    let view = crontab.view();
    let clocks = |first_day: i32| clocks(arguments, &view, first_day, context);
    let today = i32::try_from(context.host.now().div_euclid(1_000_000 * DAY)).unwrap_or_default();
    let first_day = asked.unwrap_or(today);
    // Day 0 was a Thursday; a week begins on Monday.
    let first_day = first_day - (first_day + 3).rem_euclid(7);
    let clocks = clocks(first_day)?;
    let week = crontab.week(first_day, &clocks, &demands).map_err(refused)?;
    let terms =
        Terms { bound: bound.unwrap_or(1), max_shift: max_shift.unwrap_or(Terms::default().max_shift) };
    let spread = if arguments.has("spread") { Some(week.spread(&terms).map_err(refused)?) } else { None };
    let shown = week.view(bound.unwrap_or(u32::MAX));
    let is_above = spread.as_ref().map_or(shown.above > 0, |spread| !spread.is_reached);
    let status = u8::from(is_above || !view.faults.is_empty() || !view.findings.is_empty());
    let found = Found { crontab: &view, first_day: date(first_day), week: &shown, spread: spread.as_ref() };
    if arguments.format() == report::Format::Json {
        let text =
            serde_json::to_string_pretty(&found).map_or_else(|error| error.to_string(), |it| it + "\n");
        return Ok(Output::said(text, status));
    }
    if arguments.format() == report::Format::Csv {
        return Ok(Output::said(csv(&rows(&view, &week, words)), status));
    }
    if arguments.format() == report::Format::Markdown {
        return Ok(Output::said(markdown(&rows(&view, &week, words), &found, words), status));
    }
    if let Some(spread) = spread {
        // The crontab alone goes to standard output, so that it can be installed as it is.
        return Ok(Output { complaint: moves(&spread, words), text: spread.bytes, status });
    }
    Ok(Output::said(text(&found, words, context.options.color), status))
}

/// How long jobs run, and which of them stay.
fn demands(arguments: &Arguments) -> Result<Vec<Demand>, Error> {
    let bad = |it: &str| Error::new("bad_takes", it);
    let mut demands = Vec::new();
    for takes in arguments.all("takes") {
        let (line, minutes) = takes.split_once('=').ok_or_else(|| bad(takes))?;
        let (line, minutes) = line.parse().ok().zip(minutes.parse().ok()).ok_or_else(|| bad(takes))?;
        demands.push(Demand { line, minutes, ..Demand::default() });
    }
    for pinned in arguments.all("pinned") {
        let line = pinned.parse().map_err(|_| bad(pinned))?;
        match demands.iter_mut().find(|demand| demand.line == line) {
            Some(demand) => demand.is_pinned = true,
            None => demands.push(Demand { line, is_pinned: true, ..Demand::default() }),
        }
    }
    Ok(demands)
}

/// The clocks of two weeks around the one that is looked at.
fn clocks(
    arguments: &Arguments,
    view: &CrontabView,
    first_day: i32,
    context: &Context<'_>,
) -> Result<Clocks, Error> {
    let (from, to) = ((i64::from(first_day) - 7) * DAY, (i64::from(first_day) + 14) * DAY);
    let zone = |name: &str| context.host.zone_offsets(name, from, to).map(|offsets| Zone { offsets });
    let home = match arguments.get("zone") {
        Some(name) => zone(name).ok_or_else(|| Error::new("no_such_zone", name))?,
        None => zone("").unwrap_or_default(),
    };
    let others = view.zones.iter().filter_map(|name| Some((name.clone(), zone(name)?)));
    Ok(Clocks { home, others: others.collect() })
}

fn date(day: i32) -> String {
    let Date { year, month, day, .. } = Date::of(day);
    format!("{year:04}-{month:02}-{day:02}")
}

/// A minute of the week, as `Monday 02:00`.
fn minute(minute: u32, words: &Words) -> String {
    let weekday = words.own.weekdays.get((minute / 1_440) as usize).map_or("", String::as_str);
    format!("{weekday} {:02}:{:02}", minute / 60 % 24, minute % 60)
}

/// A row for each job, behind the names of the columns.
fn rows(view: &CrontabView, week: &Week<'_>, words: &Words) -> Vec<Vec<String>> {
    let head = ["line", "schedule", "starts", "command"].map(str::to_owned).to_vec();
    let starts = week.starts();
    let row = |entry: &schedule::crontab::EntryView| {
        let count = starts.iter().find(|it| it.line == entry.line).map(|it| it.count.to_string());
        let starts = count
            .unwrap_or_else(|| if entry.is_never { words.said("never").to_owned() } else { String::new() });
        vec![entry.line.to_string(), plain(&entry.schedule), starts, plain(&entry.command)]
    };
    std::iter::once(head).chain(view.entries.iter().map(row)).collect()
}

fn markdown(rows: &[Vec<String>], found: &Found<'_>, words: &Words) -> String {
    let cell = |cell: &String| cell.replace('\\', "\\\\").replace('|', "\\|");
    let mut text =
        format!("# {}\n\n{}\n", words.about("worst", &found.first_day), worst(&found.week.peak, words));
    let judged = judged(found.crontab, words);
    text.extend(judged.iter().map(|sentence| format!("\n- {sentence}")));
    text += if judged.is_empty() { "" } else { "\n" };
    for (at, row) in rows.iter().enumerate() {
        text += &format!("\n| {} |", row.iter().map(cell).collect::<Vec<_>>().join(" | "));
        if at == 0 {
            text += "\n|--:|---|--:|---|";
        }
    }
    text + "\n"
}

/// Which cron does not start all of it, and what cron makes of it that nobody meant.
fn judged(view: &CrontabView, words: &Words) -> Vec<String> {
    let crons = view.crons.iter().filter(|it| it.extent != Extent::All);
    let crons =
        crons.map(|it| words.crontab("extents", it.extent).replace("{}", &words.crontab("crons", it.cron)));
    let findings = view.findings.iter().map(|it| {
        let lines: Vec<_> = it.lines.iter().take(MOST_LINES).map(ToString::to_string).collect();
        let more = if it.lines.len() > MOST_LINES { " …" } else { "" };
        let place = words.about("line", format!("{}{more}", lines.join(", ")));
        format!("{place}: {}", words.crontab("findings", it.code))
    });
    crons.chain(findings).collect()
}

fn worst(peak: &Peak, words: &Words) -> String {
    format!("{}, {}", minute(peak.minute, words), words.about("at_once", peak.load))
}

fn text(found: &Found<'_>, words: &Words, is_colored: bool) -> String {
    let Found { crontab, first_day, week, .. } = found;
    let count = crontab.entries.len();
    let mut text = if count == 1 { words.said("job").to_owned() } else { words.about("jobs", count) };
    text += "\n\n";
    let judged = judged(crontab, words);
    for sentence in &judged {
        text += &format!("{}\n", colored(sentence, 31, is_colored));
    }
    text += if judged.is_empty() { "" } else { "\n" };
    let entry = |line: u32| crontab.entries.iter().find(|entry| entry.line == line);
    let job = |line: u32, more: String| {
        let (schedule, command) = entry(line)
            .map_or_else(Default::default, |entry| (plain(&entry.schedule), plain(&entry.command)));
        vec![format!("  {}", words.about("line", line)), schedule, more, command]
    };
    if week.peak.load == 0 {
        text += &format!("{}\n", words.said("quiet"));
    } else {
        let worst = colored(&worst(&week.peak, words), 33, is_colored && week.peak.load > 1);
        text += &format!("{} {worst}\n", words.about("worst", first_day));
        let jobs = week.peak.jobs.iter().map(|it| job(it.line, String::new()));
        text += &columns(&jobs.map(without_empty).collect::<Vec<_>>());
    }
    if week.above > 0 && week.above < u32::MAX {
        text += &format!("{}\n", words.about("at_bound", week.above));
    }
    if !week.touched.is_empty() {
        let row = |it: &schedule::crontab::Touched| {
            let told = [("skipped", it.skipped), ("moved", it.moved), ("twice", it.twice)];
            let told =
                told.iter().filter(|(_, count)| *count > 0).map(|(name, count)| words.about(name, count));
            job(it.line, told.collect::<Vec<_>>().join(", "))
        };
        text += &format!(
            "\n{}\n{}",
            words.said("touched"),
            columns(&week.touched.iter().map(row).collect::<Vec<_>>())
        );
    }
    let never = crontab.entries.iter().filter(|entry| entry.is_never).map(|it| (it.line, "never"));
    let left = never.chain(week.unplaced.iter().map(|line| (*line, "unplaced")));
    let left: Vec<Vec<String>> = left.map(|(line, why)| job(line, words.said(why).to_owned())).collect();
    if !left.is_empty() {
        text += &format!("\n{}", columns(&left));
    }
    if !crontab.faults.is_empty() {
        let row = |fault: &schedule::crontab::Fault| {
            let known = |table: &std::collections::BTreeMap<String, String>, code: String| {
                table.get(&code).cloned().unwrap_or(code)
            };
            let place =
                format!("  {}, {}", words.about("line", fault.line), words.about("column", fault.column));
            let field = known(&words.own.fields, code_of(fault.field));
            vec![place, format!("{field}: {}", known(&words.own.wrong, code_of(fault.code)))]
        };
        text += &format!(
            "\n{}\n{}",
            words.said("faulty"),
            columns(&crontab.faults.iter().map(row).collect::<Vec<_>>())
        );
    }
    text
}

fn without_empty(mut row: Vec<String>) -> Vec<String> {
    row.retain(|cell| !cell.is_empty());
    row
}

/// What was moved, for who writes the crontab into a file.
fn moves(spread: &Spread, words: &Words) -> String {
    if spread.moves.is_empty() && spread.is_reached {
        return format!("{}\n", words.said("spread_same"));
    }
    let rows: Vec<Vec<String>> = spread
        .moves
        .iter()
        .map(|it| {
            vec![
                format!("  {}", words.about("line", it.line)),
                format!("{} → {}", plain(&it.from), plain(&it.to)),
            ]
        })
        .collect();
    let told = if spread.is_reached { "spread_reached" } else { "spread_missed" };
    format!("{}\n{}", words.said(told), columns(&rows))
}

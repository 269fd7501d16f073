//! Backward compatibility: every link, completion code and saved progress in `tests/released` still gives the same result.
//!
//! Each state is summarized in this file's own notation, so that renaming something in the core changes no recorded line.

use crate::level_files;
use delivery::{Account, Delivery, Strategy};
use flow::{Census, Figures, Flow, Totals};
use levels::class::Question;
use levels::{Graded, Verdict, answer_code, roster};
use lifecycle::walls::{WallsScreen, WallsSession};
use lifecycle::{Hold, Lifecycle, State};
use machine::{LinkFault, Linked, Session};
use schedule::clocks::{Clocks, Stopwatch, WriterView};
use schedule::periodic::{Counts, Periodic};
use schedule::timers::{self, Timers};
use schedule::workflow::timeout::{PayoutTimeout, TimeoutViews};
use schedule::workflow::{self, EFFECTS, Workflow};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

/// Opens each link in a TSV file, and fails with every link whose state differs from the recorded one. After the header, each
/// line is a link, a tab, and a summary of the state.
fn assert_links_unchanged(file: &str, lines: &str, summarize: impl Fn(&str) -> Result<String, LinkFault>) {
    let mut changed = Vec::new();
    let lines: Vec<&str> = lines.lines().skip(1).collect();
    for line in &lines {
        let (link, released) = line.split_once('\t').unwrap_or((line, ""));
        let now = summarize(link).unwrap_or_else(|fault| fault.code().to_owned());
        if now != released {
            changed.push(format!("{link}\n  released: {released}\n  now:      {now}"));
        }
    }
    assert!(!lines.is_empty(), "tests/released/{file} has no link");
    assert!(
        changed.is_empty(),
        "tests/released/{file}: {} of {} links lead elsewhere than when they were released. \
         Rules that change need a new version: see `machine::Linked::VERSION`.\n{}",
        changed.len(),
        lines.len(),
        changed.join("\n"),
    );
}

/// Opens a link, and returns the session and the link's options.
fn opened<M: Linked>(lab: M, link: &str) -> Result<(Session<M>, String), LinkFault> {
    let mut session = Session::new(lab);
    let options = session.open(link)?;
    Ok((session, options))
}

/// The serialized name of a unit enum variant.
fn code(value: impl Serialize) -> String {
    serde_json::to_value(value).unwrap().as_str().unwrap().to_owned()
}

/// Converts a code to the notation of the oldest recorded files: `not_quarantined` becomes `NotQuarantined`.
fn pascal_case(code: &str) -> String {
    let capital = |word: &str| word[..1].to_uppercase() + &word[1..].to_lowercase();
    code.split('_').map(capital).collect()
}

fn lifecycle_summary(link: &str) -> Result<String, LinkFault> {
    let (session, options) = opened(Lifecycle::course(), link)?;
    let world = session.state();
    let life = &world.record.life;
    let state = match life.state {
        State::Held(Hold::Stopped { at, reason }) => {
            format!(
                "Held(Stopped {{ at: {}, reason: {} }})",
                pascal_case(&code(at)),
                pascal_case(reason.code())
            )
        }
        State::Held(Hold::Placed) => "Held(Placed)".to_owned(),
        state => pascal_case(state.name().code()),
    };
    let (cycle, total, redrives) = (life.receives_this_cycle, life.total_receives, life.redrives);
    Ok(format!("{state} cyc{cycle} tot{total} red{redrives} now{} opt={options:?}", world.now))
}

#[test]
fn links_of_the_lifecycle() {
    assert_links_unchanged(
        "lifecycle-links.tsv",
        include_str!("../released/lifecycle-links.tsv"),
        lifecycle_summary,
    );
}

#[test]
fn links_of_model_checker_counterexamples() {
    assert_links_unchanged("check-links.tsv", include_str!("../released/check-links.tsv"), lifecycle_summary);
}

fn delivery_summary(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Delivery { strategy: Strategy::default() }, link)?;
    let ledger = session.lab().ledger(session.state());
    let account = |it: &Account| {
        let Account { expected, effects, expected_dead_letters, dead_letters, .. } = it;
        let Account { swallowed, keys, is_waiting, .. } = it;
        format!(
            "{effects}/{expected} dead {dead_letters}/{expected_dead_letters} \
             swallowed {swallowed} keys {keys} waiting {is_waiting}"
        )
    };
    let accounts = ledger.accounts.iter().map(account).collect::<Vec<_>>().join(";");
    let verdict = pascal_case(&code(ledger.verdict));
    Ok(format!("{verdict}\t{}/{}\t{accounts}", ledger.balance, ledger.expected_balance))
}

#[test]
fn links_of_the_crash_points() {
    assert_links_unchanged(
        "delivery-links.tsv",
        include_str!("../released/delivery-links.tsv"),
        delivery_summary,
    );
}

fn flow_summary(link: &str) -> Result<String, LinkFault> {
    let mut session = Session::new(Flow::default());
    // Open the link as the page does: a link that names only a scene starts that scene.
    session.arrive(link)?;
    let turns = session.state();
    let mut run = session.lab().run(turns).unwrap();
    while !run.go_on(100_000) {}
    let Figures { census, totals, .. } = run.figures();
    let Census { produced, waiting, delayed, in_flight, done, dead, expired, lost } = census;
    let Totals { tries, failures, doubled, redriven, held, late, overtaken, unseen, .. } = totals;
    let Totals { read_again, second_read, past_read, .. } = totals;
    Ok(format!(
        "turns {}; produced {produced} waiting {waiting} delayed {delayed} in flight {in_flight} done {done} \
         dead {dead} expired {expired} lost {lost}; tries {tries} failures {failures} doubled {doubled} \
         late {late} overtaken {overtaken}; redriven {redriven} held {held} unseen {unseen}; \
         read again {read_again}, by a second reader {second_read} and of before it {past_read}",
        turns.len(),
    ))
}

#[test]
fn links_of_the_flows() {
    assert_links_unchanged("flow-links.tsv", include_str!("../released/flow-links.tsv"), flow_summary);
}

fn periodic_summary(link: &str) -> Result<String, LinkFault> {
    let (session, options) = opened(Periodic::default(), link)?;
    let faults = session.state();
    let day = session.lab().run(faults).unwrap();
    let Counts { once, doubled, missed, overlapping, effects_again, .. } = day.counts;
    let Counts { without_effect, two_leaders, most_at_once, latest, .. } = day.counts;
    Ok(format!(
        "faults {}; slots: once {once} doubled {doubled} missed {missed}; overlapping {overlapping} \
         effects again {effects_again} without effect {without_effect}; leads {} two leaders {two_leaders}; \
         most at once {most_at_once} latest {latest}; options {options:?}",
        faults.len(),
        day.leads.len(),
    ))
}

#[test]
fn links_of_periodic_jobs() {
    assert_links_unchanged(
        "periodic-links.tsv",
        include_str!("../released/periodic-links.tsv"),
        periodic_summary,
    );
}

fn timers_summary(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Timers { variant: timers::Variant::default() }, link)?;
    let (lab, state) = (session.lab(), session.state());
    let timer = |row: &timers::Row| {
        let timers::Row { attempts, rings, absorbed, is_dead_letter, .. } = row;
        let status = code(row.status);
        format!("{status} claims {attempts} rings {rings} absorbed {absorbed} dead letter {is_dead_letter}")
    };
    let timers = state.rows.iter().map(timer).collect::<Vec<_>>().join("; ");
    let [now, end] = [*state, lab.end(state)].map(|state| code(lab.verdict(&state)));
    Ok(format!("tick {}: {now}, ends {end}; {timers}", state.now))
}

#[test]
fn links_of_timers() {
    assert_links_unchanged("timers-links.tsv", include_str!("../released/timers-links.tsv"), timers_summary);
}

fn clocks_summary(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Clocks::default(), link)?;
    let view = session.lab().view(session.state());
    let clock = |writer: &WriterView| {
        let Stopwatch { took, wall, monotonic, boottime, .. } = writer.stopwatch;
        format!("clock {} measured {took} as {wall} {monotonic} {boottime}", writer.offset)
    };
    let clocks = view.writers.iter().map(clock).collect::<Vec<_>>().join("; ");
    let writes = view.writes.iter().map(|write| code(write.fate)).collect::<Vec<_>>().join(" ");
    Ok(format!("tick {}; {clocks}; writes [{writes}] record {:?}", view.now, view.record))
}

#[test]
fn links_of_clocks() {
    assert_links_unchanged("clocks-links.tsv", include_str!("../released/clocks-links.tsv"), clocks_summary);
}

fn workflow_summary(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Workflow { variant: workflow::Variant::default() }, link)?;
    let (lab, state) = (session.lab(), session.state());
    let effect = |(task, times)| format!("{} {times}", code(task));
    let effects = EFFECTS.iter().zip(state.outside.times).map(effect).collect::<Vec<_>>().join(" ");
    let [now, end] = [*state, lab.end(state)].map(|state| code(lab.verdict(&state)));
    Ok(format!("{now}, ends {end}; {effects}; crashes {} overlaps {}", state.crashes, state.overlaps))
}

#[test]
fn links_of_workflows() {
    assert_links_unchanged(
        "workflow-links.tsv",
        include_str!("../released/workflow-links.tsv"),
        workflow_summary,
    );
}

/// Asserts that all completion codes verify, and returns their number. `folder` is the exercises' folder under `web/levels`.
fn assert_codes_verify<L: Graded + DeserializeOwned>(folder: &str, codes: &str) -> usize {
    let levels: BTreeMap<String, L> = level_files::all(folder).into_iter().collect();
    let rows = roster(codes, &|name| levels.get(name));
    for row in &rows {
        assert_eq!(row.verdict, Verdict::Right, "{}", row.code);
    }
    rows.len()
}

/// Calls [`assert_codes_verify`] with the exercise type and folder of the named lab.
fn assert_lab_codes_verify(lab: &str, codes: &str) -> usize {
    match lab {
        "levels" => assert_codes_verify::<levels::Level>("", codes),
        "crash-levels" => assert_codes_verify::<levels::crash::Level>("crash", codes),
        "flow-levels" => assert_codes_verify::<levels::flow::Level>("flow", codes),
        "schedule-levels" => assert_codes_verify::<levels::schedule::Level>("schedule", codes),
        "walls-levels" => assert_codes_verify::<levels::walls::Level>("walls", codes),
        _ => panic!("{lab}: no lab of levels has this name"),
    }
}

#[test]
fn released_completion_codes_still_verify() {
    let codes: BTreeMap<String, Vec<String>> =
        serde_json::from_str(include_str!("../released/level-codes.json")).unwrap();
    for (lab, codes) in &codes {
        assert_eq!(assert_lab_codes_verify(lab, &codes.join("\n")), codes.len(), "{lab}");
    }
    assert_eq!(codes.len(), 5);
}

#[test]
fn saved_browser_progress_still_verifies() {
    let kept: BTreeMap<String, String> =
        serde_json::from_str(include_str!("../released/progress.json")).unwrap();
    for (place, codes) in &kept {
        let lab = place.strip_prefix("dlq-lab-").unwrap();
        assert_eq!(assert_lab_codes_verify(lab, codes), codes.lines().count(), "{place}");
    }
    assert_eq!(kept.len(), 4);
}

#[test]
fn progress_in_the_storage_snapshot_counts() {
    let storage: BTreeMap<String, BTreeMap<String, String>> =
        serde_json::from_str(include_str!("../released/storage.json")).unwrap();
    let progress: Vec<_> =
        storage["localStorage"].iter().filter(|(key, _)| key.ends_with("levels")).collect();
    assert_eq!(progress.len(), 5);
    for (key, codes) in progress {
        let lab = key.strip_prefix("dlq-lab-").unwrap();
        assert_eq!(assert_lab_codes_verify(lab, codes), codes.lines().count(), "{key}");
    }
}

fn message_facts(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Lifecycle::course(), link)?;
    let world = session.state();
    let supported: Vec<_> = world.supported.versions().map(|version| version.to_string()).collect();
    let side_effect = session.label().map(|name| format!("; side effect {name}")).unwrap_or_default();
    Ok(format!(
        "id {}; body {}; created {}; supports {}{side_effect}",
        world.record.operation_id.as_str(),
        world.record.body.canonical(),
        world.record.life.created_at,
        supported.join(","),
    ))
}

fn broken_guarantees(link: &str) -> Result<String, LinkFault> {
    let screen = patterns::Lab::open(link)?.screen();
    let broken = screen.guarantees.iter().filter(|it| it.is_broken).map(|it| code(it.guarantee));
    Ok(format!("finished {}; broken [{}]", screen.is_finished, broken.collect::<Vec<_>>().join(" ")))
}

fn timeout_verdict(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(PayoutTimeout::new(workflow::Variant::default()), link)?;
    Ok(format!("verdict {}", code(TimeoutViews::screen(&session, None).view.verdict)))
}

fn workflow_verdict(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Workflow { variant: workflow::Variant::default() }, link)?;
    Ok(format!("verdict {}", code(session.lab().verdict(session.state()))))
}

fn drill_result(link: &str) -> Result<String, LinkFault> {
    let run = incident::Run::open(link)?;
    let minutes = run.console().elapsed();
    let Some((criteria, tally)) = run.result() else { return Ok(format!("open after {minutes} min")) };
    let incident::Tally { recovered, duplicated, unwanted, lost, archived, held, .. } = tally;
    Ok(format!(
        "passed {} after {minutes} min; recovered {recovered} duplicated {duplicated} unwanted {unwanted} \
         lost {lost} archived {archived} held {held}",
        criteria.are_met()
    ))
}

fn flow_census(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Flow::default(), link)?;
    let mut run = session.lab().run(session.state()).unwrap();
    while !run.go_on(100_000) {}
    let Census { produced, waiting, delayed, in_flight, done, dead, expired, lost } = run.figures().census;
    Ok(format!(
        "produced {produced} waiting {waiting} delayed {delayed} in_flight {in_flight} done {done} \
         dead {dead} expired {expired} lost {lost}"
    ))
}

#[test]
fn links_with_a_custom_message_or_a_newer_action() {
    assert_links_unchanged("other-links.tsv", include_str!("../released/other-links.tsv"), |link| match link
        .split('.')
        .nth(1)
    {
        Some("lifecycle") => message_facts(link),
        Some("workflow") if link.starts_with("2.") => timeout_verdict(link),
        Some("workflow") => workflow_verdict(link),
        Some("delivery") => delivery::overlap(link).map(|view| format!("balance {}", view.shared.balance)),
        Some("patterns") => broken_guarantees(link),
        Some("flow") => flow_census(link),
        Some("incident") => drill_result(link),
        _ => panic!("{link}: no test opens links of this lab"),
    });
}

/// The header of `page-links.tsv` and the rows of one page, each without the page's name.
fn page_links(page: &str) -> String {
    let mut lines = include_str!("../released/page-links.tsv").lines();
    let header = lines.next();
    let rows = lines.filter_map(|line| line.strip_prefix(page)?.strip_prefix('#'));
    header.into_iter().chain(rows).collect::<Vec<_>>().join("\n")
}

#[test]
fn links_of_the_3d_view() {
    assert_links_unchanged("page-links.tsv", &page_links("walls.html"), |link| {
        let (session, _) = opened(Lifecycle::course(), link)?;
        let WallsScreen { ending, state, hold, .. } = WallsSession::screen(&session, None);
        let reason = hold.map(|hold| format!(" {}", hold.reason.code())).unwrap_or_default();
        Ok(format!("{} {}{reason}", code(ending), state.code()))
    });
}

#[test]
fn links_of_the_config_checker() {
    // References between resources, and the wrapper of the redrive policy, carry no value from the link.
    let is_setting = |line: &&str| line.contains(" = ") && !line.contains("= aws_") && !line.ends_with('{');
    assert_links_unchanged("page-links.tsv", &page_links("settings.html"), |link| {
        let terraform = settings::text_of(link).unwrap_or_else(|| panic!("{link} does not open"));
        Ok(terraform.lines().map(str::trim).filter(is_setting).collect::<Vec<_>>().join("; "))
    });
}

#[test]
fn class_codes_count_for_the_same_prediction() {
    let rows: Vec<_> = include_str!("../released/class-codes.tsv").lines().skip(1).collect();
    assert!(!rows.is_empty());
    for row in rows {
        let fields: Vec<_> = row.split('\t').collect();
        let [link, prediction, pasted, is_right] = fields[..] else { panic!("{row}: expected four columns") };
        let tally = link.strip_prefix("ask1.").and_then(Question::read).expect(row).tally(pasted);
        let counted = tally.piles.iter().find(|pile| pile.names.len() == 1).expect(row);
        assert_eq!(answer_code(counted.answer).expect(row), prediction, "{row}");
        assert_eq!(counted.right, is_right == "yes", "{row}");
    }
}

#[test]
fn codes_and_scorm_data_of_cd438bb8_count() {
    let codes: BTreeMap<String, Vec<String>> =
        serde_json::from_str(include_str!("../released/cd438bb8/codes.json")).unwrap();
    assert_eq!(
        codes.iter().map(|(lab, codes)| assert_lab_codes_verify(lab, &codes.join("\n"))).sum::<usize>(),
        6
    );
    let sessions: Vec<BTreeMap<String, String>> =
        serde_json::from_str(include_str!("../released/cd438bb8/scorm.json")).unwrap();
    assert_eq!(sessions.len(), 7);
    for session in &sessions {
        let codes = &session["suspend_data"];
        assert_eq!(assert_lab_codes_verify(&session["lab"], codes), codes.lines().count(), "{codes}");
    }
}

#[test]
fn the_terms_and_ledger_of_cd438bb8_give_the_same_decisions() {
    use intake::{Cause, Input, Ledger, Options, Row, Terms};
    let mut options = Options::default();
    options.terms = Terms::parse(Input::new("", include_bytes!("../released/cd438bb8/terms.json"))).unwrap();
    options.terms.set("now", "2027-01-01T00:00:00Z").unwrap();
    let ledger = include_bytes!("../released/cd438bb8/ledgers/released_orders_dead-8c4d6241eabaec91.jsonl");
    options.ledger = Some(Ledger::parse(Input::new("", ledger)).unwrap());
    let export = [Input::new("", include_bytes!("../released/cd438bb8/export.json"))];
    let causes: Vec<_> = intake::analyze(&export, &options).unwrap().rows().iter().map(Row::cause).collect();
    assert_eq!(causes, [Cause::AlreadyRedriven, Cause::Redrive, Cause::NotFixed]);
}

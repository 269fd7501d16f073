//! Opens a link of each lab, and summarizes its state in one line, as the samples in `tests/stored/links` record it.
//!
//! The notation is this file's own, so that renaming something in the core changes no recorded line.

use delivery::{Account, Delivery, Strategy};
use flow::{Census, Figures, Flow, Totals};
use lifecycle::walls::{WallsScreen, WallsSession};
use lifecycle::{Hold, Lifecycle, SessionViews as _, State};
use machine::{LinkFault, Linked, Session};
use schedule::clocks::{Clocks, Stopwatch, WriterView};
use schedule::periodic::{Counts, Periodic};
use schedule::timers::{self, Timers};
use schedule::workflow::timeout::{PayoutTimeout, TimeoutViews};
use schedule::workflow::{self, EFFECTS, Workflow};
use serde::Serialize;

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

/// Converts a code to the notation of the lifecycle's and the delivery lab's samples: `not_quarantined` becomes `NotQuarantined`.
fn pascal_case(code: &str) -> String {
    let capital = |word: &str| word[..1].to_uppercase() + &word[1..].to_lowercase();
    code.split('_').map(capital).collect()
}

/// The link in a page's address, such as `walls.html#LINK`.
fn fragment(address: &str) -> &str {
    address.split_once('#').expect(address).1
}

/// The state, the receives of this cycle (`cyc`) and in all (`tot`), the redrives (`red`), the clock and the page's options.
pub(super) fn lifecycle_state(link: &str) -> Result<String, LinkFault> {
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

/// The message that the link carries, and the name of its side effect.
pub(super) fn lifecycle_message(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Lifecycle::course(), link)?;
    let world = session.state();
    let supported: Vec<_> = world.supported.versions().map(|version| version.to_string()).collect();
    let side_effect = session.label().map_or_default(|name| format!("; side effect {name}"));
    Ok(format!(
        "id {}; body {}; created {}; supports {}{side_effect}",
        world.record.operation_id.as_str(),
        world.record.body.canonical(),
        world.record.life.created_at,
        supported.join(","),
    ))
}

/// The state, the clock, the side effect, whether the operator holds the message, and the note: its decision, its side effect
/// and the evidence that it asks for.
pub(super) fn decisions_in(session: &Session<Lifecycle>) -> String {
    let world = session.state();
    let state = world.outcome().code().unwrap();
    let holding = if world.is_holding { " holding" } else { "" };
    let note = session.note().map_or("-".to_owned(), |note| {
        let mut facts = vec![code(note.decision), code(note.effect)];
        facts.extend(note.evidence_needed.into_iter().map(code));
        facts.join(",")
    });
    format!("{state} now{} {}{holding} note {note}", world.now, code(world.record.side_effect))
}

/// [`decisions_in`] the opened link, after one Undo, and after the last Redo.
pub(super) fn lifecycle_decisions(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Lifecycle::course(), link)?;
    let (mut undone, mut redone) = (session.clone(), session.clone());
    undone.back();
    while redone.forward() {}
    Ok([session, undone, redone].map(|it| decisions_in(&it)).join("\t"))
}

/// The outcome in the 3D view, the state and the hold reason.
pub(super) fn lifecycle_in_3d(address: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Lifecycle::course(), fragment(address))?;
    let WallsScreen { ending, state, hold, .. } = WallsSession::screen(&session, None);
    let reason = hold.map_or_default(|hold| format!(" {}", hold.reason.code()));
    Ok(format!("{} {}{reason}", code(ending), state.code()))
}

/// The verdict, the actual and expected balance, and for each account: actual and expected side effects and dead letters,
/// duplicates suppressed, keys stored, and whether it waits.
pub(super) fn delivery_ledger(link: &str) -> Result<String, LinkFault> {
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

/// The balance after two workers have handled the same message.
pub(super) fn delivery_balance(link: &str) -> Result<String, LinkFault> {
    delivery::overlap(link).map(|view| format!("balance {}", view.shared.balance))
}

/// Whether the run has finished, and the guarantees that it broke.
pub(super) fn patterns_guarantees(link: &str) -> Result<String, LinkFault> {
    let screen = patterns::Lab::open(link)?.screen();
    let broken = screen.guarantees.iter().filter(|it| it.is_broken).map(|it| code(it.guarantee));
    Ok(format!("finished {}; broken [{}]", screen.is_finished, broken.collect::<Vec<_>>().join(" ")))
}

/// Where the messages are at the end of the run, and the run's totals.
pub(super) fn flow_run(link: &str) -> Result<String, LinkFault> {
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

/// Where the messages are at the end of the run.
pub(super) fn flow_census(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Flow::default(), link)?;
    let mut run = session.lab().run(session.state()).unwrap();
    while !run.go_on(100_000) {}
    let Census { produced, waiting, delayed, in_flight, done, dead, expired, lost } = run.figures().census;
    Ok(format!(
        "produced {produced} waiting {waiting} delayed {delayed} in_flight {in_flight} done {done} \
         dead {dead} expired {expired} lost {lost}"
    ))
}

/// The day's totals of slots, side effects and leaders, and the page's options.
pub(super) fn periodic_day(link: &str) -> Result<String, LinkFault> {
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

/// The current verdict, the one in which a fair run ends from there, and each timer's counts.
pub(super) fn timers_verdicts(link: &str) -> Result<String, LinkFault> {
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

/// Each clock's skew, what each stopwatch measured, and what became of each write.
pub(super) fn clocks_writes(link: &str) -> Result<String, LinkFault> {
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

/// The current verdict, the one in which a fair run ends from there, and the counts.
pub(super) fn workflow_run(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Workflow { variant: workflow::Variant::default() }, link)?;
    let (lab, state) = (session.lab(), session.state());
    let effect = |(task, times)| format!("{} {times}", code(task));
    let effects = EFFECTS.iter().zip(state.outside.times).map(effect).collect::<Vec<_>>().join(" ");
    let [now, end] = [*state, lab.end(state)].map(|state| code(lab.verdict(&state)));
    Ok(format!("{now}, ends {end}; {effects}; crashes {} overlaps {}", state.crashes, state.overlaps))
}

/// The current verdict.
pub(super) fn workflow_verdict(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(Workflow { variant: workflow::Variant::default() }, link)?;
    Ok(format!("verdict {}", code(session.lab().verdict(session.state()))))
}

/// The verdict after the payout has timed out.
pub(super) fn workflow_timeout(link: &str) -> Result<String, LinkFault> {
    let (session, _) = opened(PayoutTimeout::new(workflow::Variant::default()), link)?;
    Ok(format!("verdict {}", code(TimeoutViews::screen(&session, None).view.verdict)))
}

/// Whether a version 1 drill was passed, its minutes and its tally.
pub(super) fn drill_result(link: &str) -> Result<String, LinkFault> {
    let run = incident::Run::open(link)?;
    let minutes = run.console().elapsed();
    let Some((criteria, tally)) = run.result() else { return Ok(format!("open after {minutes} min")) };
    let incident::Tally { recovered, duplicated, unwanted, lost, archived, held } = tally;
    Ok(format!(
        "passed {} after {minutes} min; recovered {recovered} duplicated {duplicated} unwanted {unwanted} \
         lost {lost} archived {archived} held {held}",
        criteria.are_met()
    ))
}

/// The settings, and then the answers and the assumed times in seconds.
pub(super) fn config_settings_and_answers(address: &str) -> Result<String, LinkFault> {
    let shared = config::open_link(fragment(address)).ok_or(LinkFault::Broken)?;
    let answers: Vec<_> = shared.answers.iter().map(|(id, answer)| format!("{id}={answer}")).collect();
    Ok(format!(
        "{} | {} | outage {} review {} throttling {}",
        config_settings(address)?,
        answers.join(", "),
        shared.outage_seconds,
        shared.dlq_review_seconds,
        shared.throttling_seconds
    ))
}

/// The settings in the Terraform that the config checker shows.
pub(super) fn config_settings(address: &str) -> Result<String, LinkFault> {
    let terraform = config::open_link(fragment(address)).ok_or(LinkFault::Broken)?.text;
    // References between resources, and the wrapper of the redrive policy, carry no value from the link.
    let is_setting = |line: &&str| line.contains(" = ") && !line.contains("= aws_") && !line.ends_with('{');
    Ok(terraform.lines().map(str::trim).filter(is_setting).collect::<Vec<_>>().join("; "))
}

//! Snapshots of the model checker's results for agent runs, clocks, timers and workflows, and of incident drill runs. Each is
//! rendered as text and paired with its pinned file.

use delivery::{FaultModel, agent_strategies};
use schedule::{clocks, timers, workflow};
use std::fmt::Write as _;

const INCIDENTS: &str = include_str!("../vectors/incident.txt");
const INCIDENTS_V2: &str = include_str!("../vectors/incident-v2.txt");

/// A result matrix as text, with the pinned snapshot that it must equal.
pub struct Matrix {
    /// The file in `tests/vectors/`.
    pub file: &'static str,
    /// The current results.
    pub found: String,
    /// The contents of the pinned file.
    pub pinned: &'static str,
}

/// Model-checks the agent, clock, timer and workflow labs, and replays the incident drill's links.
pub fn matrices() -> [Matrix; 6] {
    [
        Matrix { file: "agents.txt", found: agents(), pinned: include_str!("../vectors/agents.txt") },
        Matrix { file: "clocks.txt", found: clocks(), pinned: include_str!("../vectors/clocks.txt") },
        Matrix { file: "timers.txt", found: timers(), pinned: include_str!("../vectors/timers.txt") },
        Matrix { file: "workflow.txt", found: workflow(), pinned: include_str!("../vectors/workflow.txt") },
        Matrix { file: "incident.txt", found: incidents(INCIDENTS), pinned: INCIDENTS },
        Matrix { file: "incident-v2.txt", found: incidents(INCIDENTS_V2), pinned: INCIDENTS_V2 },
    ]
}

/// For each agent strategy: the outcomes of a crash before each step, of the LLM changing its arguments, and of overlapping workers.
fn agents() -> String {
    let mut text = String::new();
    for strategy in agent_strategies() {
        writeln!(text, "{}", strategy.name).unwrap();
        for delivery::Cell { turn: faults, runs, states } in delivery::cells(&strategy) {
            let faults = match faults {
                FaultModel::None => "-".to_owned(),
                FaultModel::CrashBefore(at) => format!("x{at}"),
                FaultModel::RewordAndCrashBefore(at) => format!("x{at}, other words"),
                _ => "other words".to_owned(),
            };
            let summary: Vec<String> = runs
                .iter()
                .map(|run| format!("{}{}", format!("{:?}", run.verdict).to_lowercase(), run.length))
                .collect();
            writeln!(text, "  {faults:<16}{:<40}{states} states", summary.join(" ")).unwrap();
        }
        text.push_str("  overlap        ");
        for run in delivery::overlap_runs(&strategy) {
            write!(text, " {}{}", format!("{:?}", run.verdict).to_lowercase(), run.length).unwrap();
        }
        text.push('\n');
    }
    text
}

/// Formats a cell as one line: its bounds, each worst outcome with the length of the shortest run to it, and the number of
/// states explored.
fn line(clocks::Cell { within, runs, states }: &clocks::Cell) -> String {
    let summary: Vec<String> = runs
        .iter()
        .map(|run| format!("{}{}", serde_json::to_string(&run.fate).unwrap().trim_matches('"'), run.length))
        .collect();
    let clock = within.clock.map_or("-".to_string(), |clock| {
        serde_json::to_string(&clock).unwrap().trim_matches('"').to_string()
    });
    let writers = if within.in_turns { "in turns" } else { "at will" };
    format!("{writers}, {} writes  {clock:<13}{:<52}{states} states", within.writes, summary.join(" "))
}

/// For each policy: the outcomes of two writers under each clock event, with three writes and with four.
fn clocks() -> String {
    let mut text = String::new();
    for policy in clocks::POLICIES {
        let events = [None].into_iter().chain(clocks::ClockEvent::ALL.map(Some));
        let with_four =
            events.map(|clock| clocks::runs(policy, clocks::Within { clock, in_turns: false, writes: 4 }));
        writeln!(text, "{}", policy.name).unwrap();
        for cell in clocks::cells(policy).into_iter().chain(with_four) {
            writeln!(text, "  {}", line(&cell)).unwrap();
        }
    }
    text
}

/// For each timer variant: the outcome of a crash at each point, and of each fault model.
fn timers() -> String {
    let all = timers::Within { deaths: 2, is_slow: true };
    let mut text = String::new();
    let summary =
        |run: &timers::Run| format!("{}{}", format!("{:?}", run.verdict).to_lowercase(), run.length);
    for variant in timers::variants() {
        writeln!(text, "{}", variant.name).unwrap();
        for point in timers::points(&variant) {
            writeln!(
                text,
                "  dies before {:?} of timer {}: {}",
                point.before,
                point.timer,
                summary(&point.run)
            )
            .unwrap();
        }
        let cells = timers::cells(&variant)
            .into_iter()
            .map(|timers::Cell { turn: faults, found }| (format!("{faults:?}"), found));
        for (faults, found) in cells.chain([("all at once, twice".into(), timers::every_run(&variant, all))])
        {
            let runs: Vec<String> = found.runs.iter().map(summary).collect();
            let waits = found.waits.map_or_default(|run| format!(" waits{}", run.length));
            writeln!(text, "  {faults}: {}{waits}; {} states", runs.join(" "), found.states).unwrap();
        }
    }
    text
}

/// For each workflow variant: its requirements, the outcome of a crash at each point and of each fault model, and the run counts.
fn workflow() -> String {
    let most = workflow::Within { crashes: 2, overlaps: 2, refusals: true, rings: true };
    let mut text = String::new();
    let summary =
        |run: &workflow::Run| format!("{}{}", format!("{:?}", run.verdict).to_lowercase(), run.length);
    for variant in workflow::variants() {
        writeln!(text, "{}\n  needs {:?}", variant.name, variant.needs()).unwrap();
        for point in workflow::points(&variant) {
            writeln!(text, "  dies before {:?} of {:?}: {}", point.before, point.task, summary(&point.run))
                .unwrap();
        }
        for workflow::Cell { turn: faults, found, tally } in workflow::cells(&variant) {
            let workflow::Tally { done_once, compensated, stuck, half_done, doubled } = tally;
            let runs: Vec<String> = found.runs.iter().map(summary).collect();
            let twice = found.paid_twice.map_or_default(|run| format!(" paid twice {}", run.length));
            writeln!(
                text,
                "  {faults:?}: {}{twice}; of the runs {done_once} done, {compensated} compensated, {stuck} stuck, \
                 {half_done} half, {doubled} doubled; {} states",
                runs.join(" "),
                found.states,
            )
            .unwrap();
        }
        let all = workflow::every_run(&variant, most);
        let runs: Vec<String> = all.runs.iter().map(summary).collect();
        writeln!(text, "  all at once, twice: {}; {} states", runs.join(" "), all.states).unwrap();
    }
    text
}

/// Each pinned link of the incident drill, with its result and a digest of the screen after every step.
fn incidents(pinned: &str) -> String {
    use incident::Run;
    let mut text = String::new();
    for link in pinned.lines().filter(|line| !line.starts_with(' ')) {
        let (steps, variant) = link.split_once("...").expect(link);
        let mut shown = String::new();
        for end in steps.match_indices('~').map(|(end, _)| end).chain([steps.len()]) {
            let run = Run::open(&format!("{}...{variant}", &steps[..end])).expect(link);
            let screen = run.screen(&incident::Query::default());
            let dots: Vec<_> =
                screen.dots.iter().map(|dots| (&dots.ids, dots.place, dots.is_harmed)).collect();
            let open = screen.selection.map(|open| (open.message.message_id, open.message.body, open.log));
            shown += &serde_json::to_string(&(screen.clock, dots, open, screen.channel)).unwrap();
        }
        let debrief = Run::open(link).unwrap().debrief().expect(link);
        for finding in &debrief.findings {
            for case in &finding.cases {
                let entry = (finding.kind, case.basis, &case.time, &case.operation_ids, &case.advice);
                shown += &serde_json::to_string(&entry).unwrap();
            }
        }
        let result = if debrief.is_passed { "passed" } else { "failed" };
        let score = serde_json::to_string(&debrief.score).unwrap();
        writeln!(text, "{link}\n  {result}: {score}\n  {}", canonical::BodyHash::of(&shown)).unwrap();
    }
    text
}

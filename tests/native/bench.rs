//! Native benchmarks, compared with a baseline from the same run where there is one. Results are asserted; times are only printed.
#![allow(clippy::disallowed_types, reason = "a benchmark needs a clock")]

mod gradebook_bench;

use canonical::{BodyHash, canonical_json};
use flow::{Parameter, Settings, Simulation};
use lifecycle::{Action, Adversary, Body, Fixture, Lifecycle, Policy, Rules, Variant};
use machine::{Bounds, Check, Ended, Machine, Model, Progress, Transition};
use schedule::bulk::{Bulk, Kind, bytes_for};
use std::hint::black_box;
use std::io::Write;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

fn main() {
    // `cargo speed check` runs only the model checker benchmarks; `flow`, `timers` and `gradebook` select theirs likewise.
    let named = |part: &str| std::env::args().any(|argument| argument == part);
    let is_wanted = |part| named(part) || !["check", "flow", "timers", "gradebook"].into_iter().any(named);
    if is_wanted("flow") {
        flow();
    }
    if is_wanted("timers") {
        timers();
        durable_timers();
    }
    if is_wanted("gradebook") {
        gradebook_bench::gradebook(sized([40, 400], [4, 40]), sized(5, 1));
    }
    if is_wanted("others") {
        bodies();
        steps();
        reading();
        config_checker();
    }
    if !is_wanted("check") {
        return;
    }
    let adversary = |rules| Adversary::new(rules).expect("the bounds are narrow");
    assert_eq!(check("the course's rules", adversary(Rules::default())), 3360);
    // tests/browser/check.bench.ts compares this count with those of Node and the page.
    check("wide rules", adversary(wide()));
    let [fewer, more] = sized([6, 7], [2, 3]);
    for count in [fewer, more] {
        assert_eq!(check(&format!("{count} counters"), Counters(count)), 10_u32.pow(count.into()));
    }
    let dense = check(&format!("{more} counters, dense"), DenseCounters(Counters(more)));
    assert_eq!(dense, 10_u32.pow(more.into()));
}

/// Selects the size of a workload: `--smoke` runs each benchmark once at a tiny size.
fn sized<T>(full: T, smoke: T) -> T {
    if std::env::args().any(|argument| argument == "--smoke") { smoke } else { full }
}

/// Rules with hundreds of thousands of states: large budgets, a failed consume that returns to the DLQ, and a redrive that resets age.
fn wide() -> Rules {
    let receives = sized(10, 2).try_into().expect("neither is 0");
    let policy = Policy { receive_budget: receives, redrive_budget: sized(5, 2), ttl: sized(60, 8) };
    let variants = [Variant::ConsumeReturns, Variant::ResetsAge];
    Rules { variants: variants.into_iter().collect(), ..Rules::with(policy) }
}

/// Times our model checker and stateright's BFS on the same model, on one thread. Returns the number of states.
fn check<M: Model + Copy + Sync + Send + 'static>(name: &str, model: M) -> u32 {
    let bounds = Bounds { states: 20_000_000, ..Bounds::default() };
    let whole = || {
        let mut check = Check::new(model, bounds);
        assert_eq!(check.run(u64::MAX), Ended::Done);
        check
    };
    let done = whole();
    let ours = best_of(3, || drop(black_box(whole())));
    let Progress { states, steps, depth, .. } = done.progress();
    let per_second = |time: Duration| f64::from(states) / time.as_secs_f64() / 1e3;
    let bytes = u32::try_from(done.memory()).map_or(f64::INFINITY, f64::from) / f64::from(states);
    print!(
        "check of {name}: {states} states, {steps} steps, depth {depth}; {:.0} thousand states/s, {bytes:.1} bytes/state; ",
        per_second(ours),
    );
    #[cfg(feature = "speed")]
    {
        use stateright::{Checker as _, Model as _};
        let peer = best_of(1, || {
            let checker = Peer(model).checker().threads(1).spawn_bfs().join();
            assert_eq!(checker.unique_state_count(), states as usize);
        });
        println!(
            "stateright {:.0} thousand states/s; ratio {:.1} (budget 10; 40 with a dense index)",
            per_second(peer),
            peer.as_secs_f64() / ours.as_secs_f64(),
        );
    }
    #[cfg(not(feature = "speed"))]
    println!("stateright skipped");
    states
}

/// Adapts one of our models to stateright.
#[cfg(feature = "speed")]
#[derive(Clone)]
struct Peer<M>(M);

#[cfg(feature = "speed")]
impl<M: Model + Sync + Send> stateright::Model for Peer<M> {
    type State = u64;
    type Action = u16;

    fn init_states(&self) -> Vec<u64> {
        vec![self.0.pack(&self.0.initial())]
    }

    fn actions(&self, _: &u64, actions: &mut Vec<u16>) {
        actions.extend(0..self.0.actions());
    }

    fn next_state(&self, state: &u64, action: u16) -> Option<u64> {
        let state = self.0.unpack(*state);
        self.0.step(&state, action).map(|transition| self.0.pack(&transition.to))
    }

    /// Stateright stops once all properties are decided. A property that always holds forces a full search.
    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![stateright::Property::always("true", |_, _| true)]
    }
}

/// A model of `n` counters from 0 to 9. It has 10^n states, and a step does almost no work.
#[derive(Clone, Copy)]
struct Counters(u16);

impl Model for Counters {
    type State = u64;
    const MARKS: usize = 0;
    const EDGES: usize = 0;

    fn initial(&self) -> u64 {
        0
    }

    fn actions(&self) -> u16 {
        self.0
    }

    fn pack(&self, state: &u64) -> u64 {
        *state
    }

    fn unpack(&self, packed: u64) -> u64 {
        packed
    }

    fn step(&self, state: &u64, action: u16) -> Option<Transition<u64>> {
        let digit = 4 * u32::from(action);
        (state >> digit & 15 < 9).then(|| Transition { to: state + (1 << digit), marks: 0, edge: None })
    }
}

/// [`Counters`] with the state packed as a decimal number, so that the model checker can use a dense index.
#[derive(Clone, Copy)]
struct DenseCounters(Counters);

impl Model for DenseCounters {
    type State = u64;
    const MARKS: usize = 0;
    const EDGES: usize = 0;

    fn initial(&self) -> u64 {
        0
    }

    fn actions(&self) -> u16 {
        self.0.0
    }

    fn pack(&self, state: &u64) -> u64 {
        *state
    }

    fn unpack(&self, packed: u64) -> u64 {
        packed
    }

    fn step(&self, state: &u64, action: u16) -> Option<Transition<u64>> {
        let unit = 10_u64.pow(action.into());
        (state / unit % 10 < 9).then(|| Transition { to: state + unit, marks: 0, edge: None })
    }

    fn dense(&self) -> Option<u32> {
        Some(10_u32.pow(self.0.0.into()))
    }
}

/// The baseline: the course's Python code for parsing, canonicalizing and hashing, timed inside Python.
const PYTHON: &str = r#"
import hashlib, json, sys, time
texts = json.load(sys.stdin)
def once():
    for text in texts:
        value = json.loads(text)
        canonical = json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
        hashlib.sha256(canonical.encode("utf-8")).hexdigest()
once()
best = float("inf")
for _ in range(5):
    start = time.perf_counter()
    once()
    best = min(best, time.perf_counter() - start)
print(best)
"#;

/// Benchmarks parsing, canonicalizing and hashing (SHA-256) message bodies.
fn bodies() {
    let vectors: Vec<serde_json::Value> =
        serde_json::from_str(include_str!("../vectors/canonical_json.json")).expect("the vectors are JSON");
    let small: Vec<String> =
        vectors.iter().filter_map(|entry| Some(entry["json"].as_str()?.to_owned())).collect();
    for (text, vector) in small.iter().zip(&vectors) {
        let canonical = canonical_json(text.as_bytes()).expect("the texts are JSON");
        assert_eq!(vector["sha256"], BodyHash::of(&canonical).to_string());
    }
    let large = vec![order(1000)];
    for (name, texts) in [("the 500 vectors", small), ("one order of 1,000 lines", large)] {
        let bytes: u32 = texts.iter().filter_map(|text| u32::try_from(text.len()).ok()).sum();
        let ours = best_of(20, || {
            for text in &texts {
                let canonical = canonical_json(text.as_bytes()).expect("the texts are JSON");
                black_box(BodyHash::of(&canonical));
            }
        });
        let peer = python(&texts);
        let speed = |time: Duration| f64::from(bytes) / time.as_secs_f64() / 1e6;
        print!("parse + canonical + SHA-256, {name} ({bytes} bytes): {:.0} MB/s", speed(ours));
        match peer {
            Some(peer) => println!(
                "; Python {:.0} MB/s; ratio {:.1} (budget 8)",
                speed(peer),
                peer.as_secs_f64() / ours.as_secs_f64()
            ),
            None => println!("; Python skipped: it did not start"),
        }
    }
}

/// A realistic order message with this many line items.
fn order(lines: u32) -> String {
    let lines: Vec<String> = (0..lines)
        .map(|line| {
            format!(
                r#"{{"sku": "A-{line:05}", "name": "สินค้า {line}", "quantity": {}, "price": {}.{:02}, "tags": ["a", "b"]}}"#,
                line % 7,
                line * 3,
                line % 100
            )
        })
        .collect();
    format!(r#"{{"schema_version": 2, "order": "O-17", "lines": [{}]}}"#, lines.join(", "))
}

fn python(texts: &[String]) -> Option<Duration> {
    let mut child = Command::new(if cfg!(windows) { "python" } else { "python3" })
        .args(["-c", PYTHON])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .ok()?;
    child.stdin.take()?.write_all(serde_json::to_string(texts).ok()?.as_bytes()).ok()?;
    let printed = String::from_utf8(child.wait_with_output().ok()?.stdout).ok()?;
    Some(Duration::from_secs_f64(printed.trim().parse().ok()?))
}

/// Benchmarks one lifecycle step, including its events and its view.
fn steps() {
    let lab = Lifecycle::course();
    let path = [
        Action::ReceiveCycle,
        Action::Turn(Fixture::Supported([1, 2].into())),
        Action::Redrive,
        Action::Turn(Fixture::Body(Body::parse(b"{}").expect("an object"))),
        Action::Consume,
    ];
    let count = u32::try_from(path.len()).expect("a short path");
    let end = path.iter().fold(lab.initial(), |world, action| lab.apply(&world, action).state);
    let view = serde_json::to_value(lab.view(&end)).expect("a view is JSON");
    assert_eq!(view["record"]["total_receives"], 3);
    assert_eq!(view["record"]["body"]["canonical"], "{}");
    let time = best_of(2000, || {
        let mut world = lab.initial();
        for action in &path {
            let step = lab.apply(&world, action);
            black_box(lab.step_view(&step));
            world = step.state;
        }
    });
    println!("a step, its events and its view: {} ns", time.as_nanos() / u128::from(count));
}

/// Benchmarks ten million events of an M/M/8 queue with failures and backoff, the same setup as `tests/browser/flow.bench.ts`.
fn flow() {
    let seconds = sized(5631, 20);
    let set = [
        (Parameter::Length, seconds * 1000),
        (Parameter::Rate, 48_000),
        (Parameter::Workers, 8),
        (Parameter::Service, 8_000),
        (Parameter::ServiceShape, 1),
        (Parameter::Fail, 100_000),
        (Parameter::Wait, 1_000),
        (Parameter::Jitter, 2),
    ];
    let settings =
        set.into_iter().fold(Settings::usual(), |settings, (knob, value)| settings.with(knob, value));
    let mut events = 0;
    let time = best_of(3, || {
        let mut run = Simulation::new(&settings, 1, &[]).expect("the settings are a world's");
        while !run.go_on(1_000_000) {}
        events = black_box(run).events();
    });
    let count = u32::try_from(events).map_or(f64::NAN, f64::from);
    // 800 arrivals, 889 attempts and 89 retries a second.
    assert!((1700.0..1850.0).contains(&(count / f64::from(seconds))), "{events} events in {seconds} s");
    println!("flow: {:.2} million events/s, {events} events", count / time.as_secs_f64() / 1e6);
}

/// Benchmarks each timer store, from inserting the first timer to firing the last.
fn timers() {
    for count in sized(vec![1_000_000, 10_000_000], vec![100_000]) {
        for kind in Kind::ALL {
            // The heap and the wheel need many seconds for the larger number.
            let runs = if kind == Kind::BucketCalendar || count == 1_000_000 { 3 } else { 1 };
            let time = best_of(runs, || {
                let mut work = Bulk::new(kind, count, 1).expect("so many fit");
                while !work.go_on(1_000_000) {}
                assert_eq!(black_box(work).tally().rung, count);
            });
            let bytes = u32::try_from(bytes_for(kind, count)).map_or(f64::NAN, f64::from);
            println!(
                "{count} timers, {kind:?}: {:.2} s, {:.0} ns and {:.1} bytes a timer",
                time.as_secs_f64(),
                time.as_secs_f64() * 1e9 / f64::from(count),
                bytes / f64::from(count),
            );
        }
    }
}

/// Benchmarks durable timers in `SQLite`: batches of 500 are claimed with a lease, each timer is marked DONE after it fires, and
/// every commit is synced to disk.
fn durable_timers() {
    let count: u32 = sized(20_000, 20);
    let file = std::env::temp_dir().join(format!("timers-{}.sqlite", std::process::id()));
    let database = rusqlite::Connection::open(&file).expect("a temporary file can be made");
    database
        .execute_batch(
            "PRAGMA journal_mode = wal; PRAGMA synchronous = full;
            CREATE TABLE timers (timer_id INTEGER PRIMARY KEY, due_at INTEGER, status TEXT DEFAULT 'PENDING', lease_expires_at INTEGER);
            CREATE INDEX timers_due ON timers (due_at) WHERE status = 'PENDING';",
        )
        .expect("these are statements");
    let start = Instant::now();
    let run = || -> rusqlite::Result<()> {
        database.execute(
            "WITH RECURSIVE it (number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM it WHERE number < ?)
            INSERT INTO timers (timer_id, due_at) SELECT number, number * 7919 % 4147200 FROM it",
            [count],
        )?;
        let mut claim = database.prepare(
            "UPDATE timers SET status = 'CLAIMED', lease_expires_at = 120 WHERE timer_id IN
            (SELECT timer_id FROM timers WHERE status = 'PENDING' ORDER BY due_at LIMIT 500) RETURNING timer_id",
        )?;
        let mut done = database.prepare("UPDATE timers SET status = 'DONE' WHERE timer_id = ?")?;
        loop {
            let claimed = claim.query_map([], |row| row.get::<_, u32>(0))?.collect::<Result<Vec<_>, _>>()?;
            if claimed.is_empty() {
                return Ok(());
            }
            for timer in claimed {
                done.execute([timer])?;
            }
        }
    };
    run().expect("the statements fit the table");
    let seconds = start.elapsed().as_secs_f64();
    let done = database.query_row("SELECT count(*) FROM timers WHERE status = 'DONE'", [], |row| row.get(0));
    assert_eq!(done, Ok(count));
    println!(
        "{count} timers in SQLite, every commit on the disk: {:.0} a second, {:.0} ns a timer",
        f64::from(count) / seconds,
        seconds * 1e9 / f64::from(count)
    );
    drop(database);
    for end in ["", "-wal", "-shm"] {
        // Closing the database may already have removed the `-wal` and `-shm` files.
        let _ = std::fs::remove_file(format!("{}{end}", file.display()));
    }
}

/// Benchmarks reading a large SQS export, compared with only parsing the same bytes with `serde_json`.
fn reading() {
    let body = serde_json::to_string(&order(100)).expect("a text is JSON");
    let count = sized(100_000_000, 100_000) / body.len();
    let record = |number| {
        format!(
            r#"{{"MessageId":"m-{number}","Body":{body},"Attributes":{{"SentTimestamp":"1773134130250","ApproximateReceiveCount":"7","DeadLetterQueueSourceArn":"arn:aws:sqs:eu-west-1:000000000000:orders"}}}}"#
        )
    };
    let export = format!(r#"{{"Messages":[{}]}}"#, (0..count).map(record).collect::<Vec<_>>().join(","));
    let ours = best_of(3, || {
        let export = triage::Export::open(export.as_bytes(), None).expect("the export is JSON");
        assert_eq!(export.messages().flatten().map(black_box).count(), count);
    });
    let peer = best_of(3, || {
        let parsed: serde_json::Value = serde_json::from_str(&export).expect("the export is JSON");
        drop(black_box(parsed));
    });
    let speed =
        |time: Duration| u32::try_from(export.len()).map_or(f64::NAN, f64::from) / time.as_secs_f64() / 1e6;
    println!(
        "an export of {count} records read into evidence: {:.0} MB/s (budget 100); parsed alone by serde_json {:.0} MB/s; ratio {:.2}",
        speed(ours),
        speed(peer),
        peer.as_secs_f64() / ours.as_secs_f64()
    );
}

/// Benchmarks the config checker from source text to findings, on 2,000 lines of Terraform with 60 queues.
fn config_checker() {
    let queue = |at: u32| {
        format!(
            "resource \"aws_sqs_queue\" \"q{at}\" {{\n  name = \"q{at}\"\n  visibility_timeout_seconds = {}\n  redrive_policy = \
             jsonencode({{\n    deadLetterTargetArn = aws_sqs_queue.dlq{at}.arn\n    maxReceiveCount = 5\n  }})\n  tags = {{\n    \
             a = 1\n    b = 2\n  }}\n}}\n\nresource \"aws_sqs_queue\" \"dlq{at}\" {{\n  name = \"dlq{at}\"\n}}\n\nresource \
             \"aws_lambda_function\" \"f{at}\" {{\n  function_name = \"f{at}\"\n  timeout = 60\n  memory_size = 512\n  runtime = \
             \"nodejs22.x\"\n}}\n\nresource \"aws_lambda_event_source_mapping\" \"m{at}\" {{\n  event_source_arn = \
             aws_sqs_queue.q{at}.arn\n  function_name = aws_lambda_function.f{at}.arn\n  batch_size = 1\n}}\n\n",
            30 + at % 30
        )
    };
    let queues = sized(60, 3);
    let text: String = (0..queues).map(queue).collect();
    let inputs = [config::Input::new("main.tf", text.as_bytes())];
    let analyze = || config::analyze(&inputs, &config::Options::default());
    let report = analyze().expect("the text is Terraform");
    // Each visibility timeout is too short for its function.
    assert_eq!(report.queues.iter().filter(|it| !it.diagnostics.is_empty()).count(), queues as usize);
    let findings: usize = report.queues.iter().map(|it| it.diagnostics.len()).sum();
    let time = best_of(5, || drop(black_box(analyze())));
    println!("config: {} lines and {findings} findings in {} ms", text.lines().count(), time.as_millis());
}

fn best_of(runs: u32, mut work: impl FnMut()) -> Duration {
    (0..sized(runs, 1))
        .map(|_| {
            let start = Instant::now();
            work();
            start.elapsed()
        })
        .min()
        .unwrap_or_default()
}

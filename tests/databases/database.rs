//! The transaction model beside a real database: each strategy runs as a process of its own on `SQLite`, is killed before each of its
//! steps, started again, and comes to what the model comes to.

use crate::limit::{MAX_STEPS, until};
use delivery::{Action, Bracket, Delivery, Effect, Key, State, Step, Strategy, Verdict, strategies};
use machine::Machine as _;
use rusqlite::{Connection, OptionalExtension as _, params};
use std::path::{Path, PathBuf};
use std::process::{Command, abort};

/// Fetches that the consumer is given at most: a poison message that nothing gives up is fetched forever.
const FETCHES: usize = 6;

/// Tries that a message gets, as in the model.
const BUDGET: i64 = 2;

const CONSUMER: &str = "create table keys (key text primary key);
    create table effects (message integer);
    create table account (only integer primary key check (only = 1), balance integer, version integer);
    insert into account values (1, 0, 0);
    create table dead_letters (message integer);
    create table stored_offset (message integer primary key);";

const BROKER: &str = "create table done (message integer primary key);
    create table failures (message integer primary key, count integer);
    create table dead_letters (message integer, event_id text);";

const PROVIDER: &str = "create table charges (message integer, key text unique);";

/// A process that consumes; the broker and the provider are other databases, which it does not share a transaction with.
struct Process {
    strategy: Strategy,
    consumer: Connection,
    broker: Connection,
    provider: Connection,
    /// Before which step it dies, once a message is in hand.
    dies_before: Option<usize>,
    /// Tells its keys from those of another process where they are made up at each try.
    run: u32,
    tries: u32,
}

/// A message as the databases know it.
fn id(message: usize) -> i64 {
    message.try_into().unwrap()
}

fn open(folder: &Path, name: &str) -> Connection {
    Connection::open(folder.join(name)).unwrap()
}

impl Process {
    fn in_database(&self) -> bool {
        self.strategy.bracket == Bracket::Database
    }

    /// The first message that is not done with: the consumer's own offset counts where it keeps one.
    fn fetch(&self) -> Option<usize> {
        let is_in = |db: &Connection, table: &str, message: usize| {
            let query = format!("select 1 from {table} where message = ?");
            db.query_row(&query, [id(message)], |_| Ok(())).optional().unwrap().is_some()
        };
        (0..self.strategy.messages.len())
            .find(|&at| !is_in(&self.broker, "done", at) && !is_in(&self.consumer, "stored_offset", at))
    }

    fn failures(&self, message: usize) -> i64 {
        let query = "select count from failures where message = ?";
        self.broker.query_row(query, [id(message)], |row| row.get(0)).optional().unwrap().unwrap_or(0)
    }

    fn key(&self, message: usize) -> String {
        match self.strategy.key {
            Key::Event | Key::Broker => format!("event-{message}"),
            Key::Random | Key::Timestamp => format!("try-{}-{}", self.run, self.tries),
            Key::Arguments => panic!("the key of an agent's run"),
        }
    }

    fn consume(&mut self) {
        for _ in 0..FETCHES {
            let Some(message) = self.fetch() else { return };
            self.tries += 1;
            let steps = &self.strategy.steps;
            let gives_up = !self.strategy.give_up.is_empty() && self.failures(message) >= BUDGET;
            let part = if gives_up {
                steps.len()..steps.len() + self.strategy.give_up.len()
            } else {
                1..steps.len()
            };
            self.handle(message, part);
        }
    }

    fn handle(&mut self, message: usize, part: std::ops::Range<usize>) {
        let steps: Vec<Step> = self.strategy.all_steps().collect();
        let mut is_duplicate = false;
        for at in part {
            let step = steps[at];
            if is_duplicate && !matches!(step, Step::Acknowledge | Step::StoreOffset) {
                continue;
            }
            if self.dies_before == Some(at) {
                // As a process that the system kills: nothing is closed, nothing is rolled back by hand.
                abort();
            }
            let (key, n) = (self.key(message), id(message));
            match step {
                Step::Fetch => {}
                Step::Begin => self.bracketed().execute_batch("begin").unwrap(),
                Step::Commit => self.bracketed().execute_batch("commit").unwrap(),
                Step::LookUp => {
                    let known = "select 1 from keys where key = ?";
                    is_duplicate =
                        self.consumer.query_row(known, [key], |_| Ok(())).optional().unwrap().is_some();
                }
                Step::Record => {
                    let added = self
                        .consumer
                        .execute("insert into keys values (?) on conflict do nothing", [key])
                        .unwrap();
                    is_duplicate = added == 0;
                    if is_duplicate && !self.consumer.is_autocommit() {
                        self.consumer.execute_batch("rollback").unwrap();
                    }
                }
                Step::Apply if self.strategy.messages[message].is_poison => {
                    if !self.consumer.is_autocommit() {
                        self.consumer.execute_batch("rollback").unwrap();
                    }
                    let failed =
                        "insert into failures values (?, 1) on conflict do update set count = count + 1";
                    self.broker.execute(failed, [n]).unwrap();
                    return;
                }
                Step::Apply => self.apply(message),
                Step::Call => {
                    // A provider that knows no keys takes every call for a new one.
                    let key = (self.strategy.effect == Effect::Charge { is_keyed: true }).then_some(key);
                    let charge = "insert into charges values (?, ?) on conflict do nothing";
                    self.provider.execute(charge, params![n, key]).unwrap();
                }
                Step::Acknowledge => {
                    self.broker.execute("insert into done values (?) on conflict do nothing", [n]).unwrap();
                }
                Step::DeadLetter => {
                    let event = format!("event-{message}");
                    let has = "select 1 from dead_letters where event_id = ?";
                    let has = self.broker.query_row(has, [&event], |_| Ok(())).optional().unwrap().is_some();
                    if !(self.strategy.dedupes_dead_letters && has) {
                        self.broker
                            .execute("insert into dead_letters values (?, ?)", params![n, event])
                            .unwrap();
                    }
                }
                Step::DeadLetterRow => {
                    self.consumer.execute("insert into dead_letters values (?)", [n]).unwrap();
                }
                Step::StoreOffset => {
                    self.consumer
                        .execute("insert into stored_offset values (?) on conflict do nothing", [n])
                        .unwrap();
                }
                _ => panic!("a step of an agent's run"),
            }
        }
    }

    fn bracketed(&self) -> &Connection {
        if self.in_database() { &self.consumer } else { &self.broker }
    }

    fn apply(&self, message: usize) {
        let (amount, version) = (self.strategy.messages[message].amount, id(message) + 1);
        let changed = match self.strategy.effect {
            Effect::Increment | Effect::Charge { .. } => {
                self.consumer.execute("update account set balance = balance + ?", params![amount])
            }
            Effect::Set => {
                self.consumer.execute("update account set balance = ?, version = ?", params![amount, version])
            }
            Effect::GuardedSet => self.consumer.execute(
                "update account set balance = ?1, version = ?2 where version <= ?2",
                params![amount, version],
            ),
        };
        if changed.unwrap() > 0 {
            self.consumer.execute("insert into effects values (?)", [id(message)]).unwrap();
        }
    }
}

/// What is so in the end: of each message its effects and dead letters; and the account.
type Outcome = (Vec<(u8, u8)>, u32);

fn outcome_of_databases(folder: &Path, strategy: &Strategy) -> Outcome {
    let (consumer, broker, provider) =
        (open(folder, "consumer"), open(folder, "broker"), open(folder, "provider"));
    let count = |db: &Connection, table: &str, message: usize| -> i64 {
        db.query_row(&format!("select count(*) from {table} where message = ?"), [id(message)], |row| {
            row.get(0)
        })
        .unwrap()
    };
    let charges = matches!(strategy.effect, Effect::Charge { .. });
    let of = |at| {
        let effects = if charges { count(&provider, "charges", at) } else { count(&consumer, "effects", at) };
        let dead_letters = count(&broker, "dead_letters", at) + count(&consumer, "dead_letters", at);
        (u8::try_from(effects).unwrap(), u8::try_from(dead_letters).unwrap())
    };
    let messages: Vec<(u8, u8)> = (0..strategy.messages.len()).map(of).collect();
    let balance: u32 = consumer.query_row("select balance from account", [], |row| row.get(0)).unwrap();
    let sum = strategy
        .messages
        .iter()
        .zip(&messages)
        .map(|(it, (effects, _))| it.amount * u32::from(*effects))
        .sum();
    (messages, if charges { sum } else { balance })
}

fn outcome_of_model(strategy: &Strategy, dies_before: Option<usize>) -> Outcome {
    let lab = Delivery { strategy: strategy.clone() };
    let mut state = lab.initial();
    let mut is_dead = false;
    let is_over =
        |state: &State| lab.next_step(state).is_none() || lab.ledger(state).verdict == Verdict::Stuck;
    until(&format!("the model of {} ends", strategy.name), MAX_STEPS, || {
        if is_over(&state) {
            return Some(());
        }
        let dies = !is_dead && state.volatile.hand > 0 && dies_before == Some(usize::from(state.volatile.at));
        is_dead |= dies;
        state = lab.apply(&state, if dies { &Action::Crash } else { &Action::Step }).state;
        None
    });
    let kept = &state.durable;
    let messages = (0..strategy.messages.len()).map(|at| (kept.effects[at], kept.dead_letters[at])).collect();
    (messages, lab.ledger(&state).balance)
}

/// The process that is killed: this test's own program, started again by the other test.
#[test]
#[ignore = "started by the test below"]
#[expect(clippy::disallowed_methods, reason = "the process is told so by the one that starts it")]
fn consume() {
    let told = std::env::var("CONSUME").expect("only the test below starts this, and it sets CONSUME");
    let mut told = told.split('|');
    let mut next = || told.next().unwrap();
    let (name, dies_before, run, folder) = (next(), next(), next(), PathBuf::from(next()));
    let mut process = Process {
        strategy: Delivery::named(name).unwrap().strategy,
        consumer: open(&folder, "consumer"),
        broker: open(&folder, "broker"),
        provider: open(&folder, "provider"),
        dies_before: dies_before.parse().ok(),
        run: run.parse().unwrap(),
        tries: 0,
    };
    process.consume();
}

#[test]
fn a_real_database_comes_to_what_the_model_comes_to_wherever_the_process_is_killed() {
    let scratch = std::env::temp_dir().join(format!("dlq-lab-database-{}", std::process::id()));
    let mut killed = 0;
    for strategy in strategies() {
        for dies_before in std::iter::once(None).chain((1..strategy.all_steps().len()).map(Some)) {
            let folder = scratch.join(format!("{}-{}", strategy.name, dies_before.unwrap_or(0)));
            std::fs::create_dir_all(&folder).unwrap();
            for (name, schema) in [("consumer", CONSUMER), ("broker", BROKER), ("provider", PROVIDER)] {
                // What is lost with the machine is no matter here: a process that dies keeps what the system has.
                open(&folder, name).execute_batch(&format!("pragma synchronous = off; {schema}")).unwrap();
            }
            for run in 0..2 {
                let dies = dies_before.filter(|_| run == 0).map_or("never".to_string(), |at| at.to_string());
                let status = Command::new(std::env::current_exe().unwrap())
                    .args(["database::consume", "--exact", "--ignored"])
                    .env("CONSUME", format!("{}|{dies}|{run}|{}", strategy.name, folder.display()))
                    .output()
                    .unwrap()
                    .status;
                killed += u32::from(!status.success());
                assert!(status.success() || run == 0, "{} fails by itself", strategy.name);
                if status.success() && run == 0 {
                    break;
                }
            }
            assert_eq!(
                outcome_of_databases(&folder, &strategy),
                outcome_of_model(&strategy, dies_before),
                "{}, killed before step {dies_before:?}",
                strategy.name
            );
        }
    }
    assert!(killed > 90, "only {killed} processes were killed");
    std::fs::remove_dir_all(&scratch).unwrap();
}

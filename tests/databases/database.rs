//! Compares the transaction model with `SQLite`. Each strategy runs in a child process that is killed before each step in turn
//! and then restarted. The databases must end in the same state as the model.

use crate::limit::{MAX_STEPS, until};
use delivery::{Action, Bracket, Delivery, Effect, Key, State, Step, Strategy, Verdict, strategies};
use machine::Machine as _;
use rusqlite::{Connection, OptionalExtension as _, params};
use std::path::{Path, PathBuf};
use std::process::{Command, abort};

/// The maximum number of fetches per process. Without a DLQ, a poison message would be fetched forever.
const MAX_FETCHES: usize = 6;

/// The number of attempts per message, as in the model.
const MAX_ATTEMPTS: i64 = 2;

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

/// A consumer process. The broker and the provider are separate databases, so they cannot share its transaction.
struct Process {
    strategy: Strategy,
    consumer: Connection,
    broker: Connection,
    provider: Connection,
    /// The index of the step before which the process crashes while handling a message.
    dies_before: Option<usize>,
    /// The number of this process. It keeps keys that are generated per attempt distinct from those of another process.
    run: u32,
    attempts: u32,
}

/// A message's ID in the databases.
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

    /// The first message that is neither acknowledged at the broker nor covered by the consumer's stored offset.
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
            Key::Random | Key::Timestamp => format!("try-{}-{}", self.run, self.attempts),
            Key::Arguments => panic!("the key of an agent's run"),
        }
    }

    fn consume(&mut self) {
        for _ in 0..MAX_FETCHES {
            let Some(message) = self.fetch() else { return };
            self.attempts += 1;
            let steps = &self.strategy.steps;
            let gives_up = !self.strategy.give_up.is_empty() && self.failures(message) >= MAX_ATTEMPTS;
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
                // Like a kill by the OS: nothing is closed or explicitly rolled back.
                abort();
            }
            let (key, n) = (self.key(message), id(message));
            match step {
                Step::Fetch => {}
                Step::Begin => self.transaction_connection().execute_batch("begin").unwrap(),
                Step::Commit => self.transaction_connection().execute_batch("commit").unwrap(),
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
                    // A provider without idempotency keys treats every call as new.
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

    fn transaction_connection(&self) -> &Connection {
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

/// The final state: each message's number of side effects and dead letters, and the account balance.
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
    let mut has_crashed = false;
    let is_over =
        |state: &State| lab.next_step(state).is_none() || lab.ledger(state).verdict == Verdict::Stuck;
    until(&format!("the model of {} ends", strategy.name), MAX_STEPS, || {
        if is_over(&state) {
            return Some(());
        }
        let crashes =
            !has_crashed && state.volatile.hand > 0 && dies_before == Some(usize::from(state.volatile.at));
        has_crashed |= crashes;
        state = lab.apply(&state, if crashes { &Action::Crash } else { &Action::Step }).state;
        None
    });
    let kept = &state.durable;
    let messages = (0..strategy.messages.len()).map(|at| (kept.effects[at], kept.dead_letters[at])).collect();
    (messages, lab.ledger(&state).balance)
}

/// The child process that is killed. The test below starts it by running this test binary again.
#[test]
#[ignore = "started by the test below"]
#[expect(clippy::disallowed_methods, reason = "the parent process passes this in the environment")]
fn consume() {
    let arguments = std::env::var("CONSUME").expect("only the test below starts this, and it sets CONSUME");
    let mut arguments = arguments.split('|');
    let mut next = || arguments.next().unwrap();
    let (name, dies_before, run, folder) = (next(), next(), next(), PathBuf::from(next()));
    let mut process = Process {
        strategy: Delivery::named(name).unwrap().strategy,
        consumer: open(&folder, "consumer"),
        broker: open(&folder, "broker"),
        provider: open(&folder, "provider"),
        dies_before: dies_before.parse().ok(),
        run: run.parse().unwrap(),
        attempts: 0,
    };
    process.consume();
}

#[test]
fn sqlite_matches_the_model_at_every_crash_point() {
    let scratch = std::env::temp_dir().join(format!("dlq-lab-database-{}", std::process::id()));
    let mut killed = 0;
    for strategy in strategies() {
        for dies_before in std::iter::once(None).chain((1..strategy.all_steps().len()).map(Some)) {
            let folder = scratch.join(format!("{}-{}", strategy.name, dies_before.unwrap_or(0)));
            std::fs::create_dir_all(&folder).unwrap();
            for (name, schema) in [("consumer", CONSUMER), ("broker", BROKER), ("provider", PROVIDER)] {
                // Only the process crashes, not the machine, so writes need not be synced to disk.
                open(&folder, name).execute_batch(&format!("pragma synchronous = off; {schema}")).unwrap();
            }
            for run in 0..2 {
                let crashes =
                    dies_before.filter(|_| run == 0).map_or("never".to_string(), |at| at.to_string());
                let status = Command::new(std::env::current_exe().unwrap())
                    .args(["database::consume", "--exact", "--ignored"])
                    .env("CONSUME", format!("{}|{crashes}|{run}|{}", strategy.name, folder.display()))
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

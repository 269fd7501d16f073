//! Two concurrent consumers on `PostgreSQL` run the code that the delivery lab shows, in every interleaving, and agree with
//! the lab's two-worker column.
//!
//! The consumers interpret that code and know nothing of the model: the server decides what waits and what is a duplicate.
//! The broker and the payment provider are in memory.

use crate::limit::{MAX_POLLS, MAX_STEPS, until};
use crate::postgres::{Client, Server};
use delivery::{
    Bracket, Delivery, State, Strategy, Verdict, WorkerStatus, matrix_strategies, overlap, overlap_runs,
    strategy_text,
};
use machine::Linked as _;

const TABLES: &str = "
    CREATE TABLE accounts (id int PRIMARY KEY, balance int, version int);
    CREATE TABLE dead_letters (event_id text, body text, error text);
    CREATE TABLE consumer_offsets (partition int PRIMARY KEY, next int);
    INSERT INTO accounts VALUES (1, 0, 0);
    INSERT INTO consumer_offsets VALUES (0, 0);";

/// Resets the tables, and returns the previous balance and number of dead letters.
const RESET: &str = "
    WITH ids AS (DELETE FROM processed_messages),
         dead AS (DELETE FROM dead_letters RETURNING 1),
         account AS (UPDATE accounts SET balance = 0, version = 0),
         offsets AS (UPDATE consumer_offsets SET next = 0)
    SELECT unnest(ARRAY[balance, (SELECT count(*) FROM dead)]) FROM accounts;";

/// Attempts before a message is dead-lettered.
const MAX_ATTEMPTS: u8 = 2;

/// The most interleavings of one strategy.
const MAX_INTERLEAVINGS: usize = 5_000;

/// Orders that a learner can build: payment before the ID, a check in a transaction, steps after the commit or the ack,
/// repeated steps, and a version check in a transaction.
const CUSTOM: [&str; 11] = [
    "one-transaction_fbarck_",
    "one-transaction_fblack_",
    "one-transaction_fblarck_",
    "one-transaction_fbrcak_",
    "one-transaction_fbacrk_",
    "one-transaction_fkbrac_",
    "one-transaction_frka_",
    "one-transaction_fbraack_",
    "one-transaction_fbrlack_",
    "one-transaction_fbrback_",
    "guarded-set-two_fback_",
];

struct Database {
    // Closed before the server stops.
    monitor: Client,
    connections: [Client; 2],
    statements: u32,
    _server: Server,
}

impl Database {
    fn start() -> Self {
        let server = Server::start_or_fail();
        let mut monitor = server.connect();
        monitor.ask(overlap("2.delivery....one-transaction").unwrap().schema.unwrap());
        monitor.ask(TABLES);
        monitor.ask(
            "PREPARE progress (int, text) AS SELECT CASE WHEN cardinality(pg_blocking_pids(pid)) > 0 THEN 'blocked' \
             WHEN state <> 'active' AND starts_with(query, $2) THEN 'done' END FROM pg_stat_get_activity($1);",
        );
        let mut connections = [server.connect(), server.connect()];
        for connection in &mut connections {
            connection.ask("SET client_min_messages = error;");
            assert_eq!(connection.ask("SHOW transaction_isolation;"), ["read committed"]);
        }
        Database { monitor, connections, statements: 0, _server: server }
    }

    /// Sends a statement without waiting, and returns the comment that identifies it on the server.
    fn send(&mut self, worker: usize, sql: &str) -> String {
        self.statements += 1;
        let tag = format!("/* {} */", self.statements);
        self.connections[worker].send(&format!("{tag} {sql}\n\\echo :ROW_COUNT"));
        tag
    }

    /// The statement's row count, or none if it waits for a lock. One of the two happens, however slow the machine is.
    fn row_count(&mut self, worker: usize, tag: &str) -> Option<u32> {
        let progress = format!("EXECUTE progress({}, '{tag}');", self.connections[worker].backend);
        let state = until(&format!("statement {tag} is blocked or done"), MAX_POLLS, || {
            self.monitor.ask(&progress).pop().filter(|state| !state.is_empty())
        });
        (state == "done").then(|| self.connections[worker].answer().last().unwrap().parse().unwrap())
    }
}

/// A strategy's messages, and its code as the page shows it.
struct Program {
    strategy: Strategy,
    handler: Vec<String>,
    give_up: Vec<String>,
}

impl Program {
    fn shown(strategy: Strategy) -> Self {
        let view = Delivery { strategy: strategy.clone() }.view(&State::default());
        // The first step receives the message, which `Trial::receive` does.
        let handler = view.steps[1..].iter().map(|step| step.code.to_owned()).collect();
        Program { strategy, handler, give_up: view.give_up.iter().map(|step| step.code.to_owned()).collect() }
    }
}

#[derive(Default)]
struct Consumer {
    message: usize,
    /// The rest of the attempt, last step first.
    todo: Vec<String>,
    /// The tag of the statement that waits for a lock.
    blocked: Option<String>,
    has_waited: bool,
}

/// One interleaving.
struct Trial<'a> {
    database: &'a mut Database,
    program: &'a Program,
    consumers: [Consumer; 2],
    /// The first message that is not acknowledged.
    offset: usize,
    failures: u8,
    /// The idempotency key, if any, and the amount of each charge that the provider made.
    charges: Vec<(Option<usize>, u32)>,
    published: u32,
    /// The steps in the order in which they completed, as in a link.
    steps: Vec<&'static str>,
    /// For each statement that had to wait: the number of steps before it, and its worker.
    waits: Vec<(usize, usize)>,
}

impl Trial<'_> {
    fn has_message(&self) -> bool {
        let is_blocked = self.offset == 0 && self.program.give_up.is_empty() && self.failures > MAX_ATTEMPTS;
        self.offset < self.program.strategy.messages.len() && !is_blocked
    }

    fn receive(&mut self, worker: usize) {
        let Program { strategy, handler, give_up } = self.program;
        let (offset, message) = (self.offset, strategy.messages[self.offset]);
        let gives_up = message.is_poison && self.failures >= MAX_ATTEMPTS && !give_up.is_empty();
        let todo = if gives_up { give_up } else { handler }.iter().rev().cloned().collect();
        self.consumers[worker] = Consumer { message: offset, todo, ..Consumer::default() };
        // psql substitutes these for the placeholders, so the SQL is sent unchanged.
        self.database.connections[worker].ask(&format!(
            "SELECT 1 AS account, 0 AS partition, {offset} AS offset, {offset} + 1 AS version, {} AS amount, \
             '''{offset}''' AS event_id, '''{offset}''' AS broker_id, '''{offset}''' AS key, \
             'NULL' AS body, 'NULL' AS error \\gset",
            message.amount
        ));
        self.steps.push(["a", "b"][worker]);
    }

    fn can_step(&self, worker: usize) -> bool {
        let Consumer { todo, blocked, .. } = &self.consumers[worker];
        blocked.is_none() && (!todo.is_empty() || (worker == 1 && self.has_message()))
    }

    /// Starts the worker's next step. It completes now, or when the other worker releases its lock.
    fn step(&mut self, worker: usize) {
        assert!(
            self.steps.len() < MAX_STEPS,
            "gave up after {MAX_STEPS} steps, waiting until the consumers of {} finish",
            strategy_text(&self.program.strategy)
        );
        let Consumer { message, todo, .. } = &self.consumers[worker];
        let Some(code) = todo.last().cloned() else { return self.receive(worker) };
        let (message, line) = (*message, code.lines().next().unwrap());
        let content = self.program.strategy.messages[message];
        if content.is_poison && line.contains(":amount") {
            self.failures += 1;
            self.branch(worker, &code, "on error:");
            self.consumers[worker].todo.clear();
        } else if line.ends_with(';') {
            self.consumers[worker].blocked = Some(self.database.send(worker, line));
            if !self.resume(worker) {
                self.consumers[worker].has_waited = true;
                // An UPDATE that waited keeps its row lock even if the row no longer matches. That only delays the other
                // worker, and the model, where a blocked statement has not been sent yet, does not show it.
                if !self.consumers[1 - worker].has_waited {
                    self.waits.push((self.steps.len(), worker));
                }
            }
            return;
        } else {
            self.call(&code, message, content.amount);
            self.consumers[worker].todo.pop();
        }
        self.complete(worker);
    }

    /// Runs a step that is not SQL.
    fn call(&mut self, code: &str, message: usize, amount: u32) {
        if code.starts_with("broker.ack") {
            self.offset = self.offset.max(message + 1);
        } else if code.starts_with("dead_letters.publish") {
            self.published = if code.contains("deduplicates") { 1 } else { self.published + 1 };
        } else {
            assert!(code.starts_with("provider.charge"), "unknown code: {code}");
            let key = code.contains("idempotency_key").then_some(message);
            if key.is_none() || self.charges.iter().all(|(seen, _)| *seen != key) {
                self.charges.push((key, amount));
            }
        }
    }

    /// Completes the worker's statement, unless it is still waiting.
    fn resume(&mut self, worker: usize) -> bool {
        let Some(tag) = &self.consumers[worker].blocked else { return false };
        let Some(rows) = self.database.row_count(worker, tag) else { return false };
        self.consumers[worker].blocked = None;
        let code = self.consumers[worker].todo.pop().unwrap();
        if self.branch(worker, &code, &format!("if {rows} row")) {
            let todo = &mut self.consumers[worker].todo;
            let is_ack = |code: &String| code.starts_with("broker.ack") || code.contains("offset");
            todo.truncate(todo.iter().rposition(is_ack).map_or(0, |ack| ack + 1));
        }
        if self.program.handler.iter().any(|code| code.contains("consumer_offsets")) {
            let stored = self.database.monitor.ask("SELECT next FROM consumer_offsets;");
            self.offset = self.offset.max(stored[0].parse().unwrap());
        }
        self.complete(worker);
        true
    }

    /// Follows the line of the code that has this condition, if there is one.
    fn branch(&mut self, worker: usize, code: &str, condition: &str) -> bool {
        let line = code.lines().find(|line| line.starts_with(condition));
        if let Some((sql, _)) = line.and_then(|line| line.split_once(": ")?.1.split_once(';')) {
            self.database.connections[worker].ask(&format!("{sql};"));
        }
        line.is_some()
    }

    fn complete(&mut self, worker: usize) {
        self.steps.push(["a", "b"][worker]);
        self.resume(1 - worker);
    }

    /// Whether the worker's next step cannot affect the other worker, so that only one order of the two needs testing.
    fn is_independent(&self, worker: usize) -> bool {
        let next = self.consumers[worker].todo.last();
        self.can_step(worker) && next.is_some_and(|code| code == "BEGIN;" || code.starts_with("broker.ack"))
    }

    /// The verdict and the balance, from what the database and the provider hold.
    fn outcome(&mut self) -> (Verdict, u32) {
        for (consumer, connection) in self.consumers.iter().zip(&mut self.database.connections) {
            assert!(consumer.blocked.is_none(), "a lock was never released: {:?}", self.steps);
            // The next message on this connection commits whatever was left open.
            connection.ask("COMMIT;");
        }
        let held: Vec<u32> =
            self.database.monitor.ask(RESET).iter().map(|row| row.parse().unwrap()).collect();
        let balance = held[0] + self.charges.iter().map(|(_, amount)| amount).sum::<u32>();
        let messages = &self.program.strategy.messages;
        let mut amounts = messages.iter().filter(|message| !message.is_poison).map(|message| message.amount);
        let sets = self.program.handler.iter().any(|code| code.contains("balance = :amount"));
        let expected = if sets { amounts.next_back().unwrap() } else { amounts.sum() };
        let (dead_letters, poison) = (held[1] + self.published, u32::from(messages[0].is_poison));
        let verdict = if balance > expected || dead_letters > poison {
            Verdict::Doubled
        } else if self.offset < messages.len() {
            Verdict::Stuck
        } else if balance < expected || dead_letters < poison {
            Verdict::Lost
        } else {
            Verdict::Exact
        };
        (verdict, balance)
    }
}

/// What one interleaving did on the server.
struct Observed {
    verdict: Verdict,
    balance: u32,
    steps: Vec<&'static str>,
    waits: Vec<(usize, usize)>,
}

/// Runs `attempts` attempts on worker A alone, then delivers the next message to both workers. Whenever both can step, it follows
/// `choices`, and appends worker A once they run out. Returns `None` if no message is left to deliver.
fn interleave(
    database: &mut Database,
    program: &Program,
    attempts: u8,
    choices: &mut Vec<usize>,
) -> Option<Observed> {
    let mut trial = Trial {
        database,
        program,
        consumers: Default::default(),
        offset: 0,
        failures: 0,
        charges: Vec::new(),
        published: 0,
        steps: Vec::new(),
        waits: Vec::new(),
    };
    for _ in 0..attempts {
        trial.receive(0);
        while trial.can_step(0) {
            trial.step(0);
        }
    }
    if !trial.has_message() {
        trial.outcome();
        return None;
    }
    trial.receive(0);
    trial.receive(1);
    let mut made = 0;
    loop {
        let worker = match (trial.can_step(0), trial.can_step(1)) {
            (false, false) => break,
            (true, false) => 0,
            (false, true) => 1,
            _ if trial.is_independent(0) => 0,
            _ if trial.is_independent(1) => 1,
            _ => {
                made += 1;
                choices.resize(choices.len().max(made), 0);
                choices[made - 1]
            }
        };
        trial.step(worker);
    }
    let (verdict, balance) = trial.outcome();
    Some(Observed { verdict, balance, steps: trial.steps, waits: trial.waits })
}

/// Runs every interleaving, with each message in turn delivered to both workers. A poison message starts with its attempts used up.
fn explore(database: &mut Database, program: &Program) -> Vec<Observed> {
    let first = if program.strategy.messages[0].is_poison { MAX_ATTEMPTS } else { 0 };
    let mut all = Vec::new();
    for attempts in [first, first + 1] {
        let mut choices = Vec::new();
        while let Some(observed) = interleave(database, program, attempts, &mut choices) {
            all.push(observed);
            assert!(
                all.len() < MAX_INTERLEAVINGS,
                "gave up after {MAX_INTERLEAVINGS} interleavings of {}",
                strategy_text(&program.strategy)
            );
            let Some(last) = choices.iter().rposition(|&worker| worker == 0) else { break };
            choices.truncate(last);
            choices.push(1);
        }
    }
    all
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn two_consumers_on_postgres_agree_with_the_matrix() {
    let mut database = Database::start();
    let built_in = matrix_strategies().into_iter().filter(|strategy| strategy.bracket == Bracket::Database);
    let (mut interleavings, mut waits) = (0, 0);
    for strategy in built_in.chain(CUSTOM.map(|text| Delivery::read_rules(text).unwrap())) {
        let (name, cell) = (strategy_text(&strategy), overlap_runs(&strategy));
        let observed = explore(&mut database, &Program::shown(strategy));
        let view = |steps: &[&str]| {
            let link = format!("2.delivery.{}...{name}", steps.join("~"));
            overlap(&link).unwrap_or_else(|_| panic!("the model refuses {link}"))
        };
        for run in &cell {
            let is_real = observed.iter().any(|real| real.verdict == run.verdict);
            assert!(is_real, "only the model is {:?}: {}", run.verdict, run.link);
        }
        for real in &observed {
            let end = view(&real.steps);
            assert_eq!(
                (real.verdict, real.balance),
                (end.shared.verdict, end.shared.balance),
                "{}",
                end.link
            );
            assert!(cell.iter().any(|run| run.verdict == real.verdict), "not in the matrix: {}", end.link);
            for &(steps, worker) in &real.waits {
                let before = view(&real.steps[..steps]);
                let status = before.workers[worker].status;
                assert!(
                    matches!(status, WorkerStatus::WaitsForId | WorkerStatus::WaitsForRow),
                    "{}",
                    before.link
                );
            }
            waits += real.waits.len();
        }
        interleavings += observed.len();
    }
    println!("{interleavings} interleavings, {waits} lock waits");
    assert!(interleavings > 200 && waits > 50);

    without_the_rollback_the_duplicate_is_paid(&mut database);
}

/// Begin, Pay, Save ID, Commit is safe in the matrix. Without the ROLLBACK, the next commit applies the duplicate.
fn without_the_rollback_the_duplicate_is_paid(database: &mut Database) {
    let mut program = Program::shown(Delivery::read_rules("one-transaction_fbarck_").unwrap());
    assert_eq!(overlap_runs(&program.strategy)[0].verdict, Verdict::Exact);
    for code in &mut program.handler {
        *code = code.replace("ROLLBACK; ", "");
    }
    let balances: Vec<u32> = explore(database, &program).iter().map(|real| real.balance).collect();
    assert!(!balances.is_empty() && balances.iter().all(|&balance| balance == 200), "{balances:?}");
}

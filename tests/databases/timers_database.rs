//! Runs the timer claim queries on real databases. The runs that the model checker reports are replayed on `SQLite` and, if it is
//! installed, on `PostgreSQL`. After each action, the rows must match the model.

use crate::claim_cost;
use crate::postgres::Postgres;
use crate::sqlite::Sqlite;
use machine::Machine as _;
use machine::rng::{Chance, Purpose};
use schedule::timers::{
    Action, Answer, Backlog, DASHBOARD, DUE_AT, Index, Link, Next, Refusal, State, TIMERS, Timers, Variant,
    Within, cells, every_run, points, variants, visits,
};
use std::collections::BTreeSet;

/// A database with a fake clock, and one connection per worker.
pub(crate) trait Database {
    /// Whether locks are per row, so that another worker can proceed while a write transaction is open.
    const LOCKS_ROWS: bool;

    /// Drops all tables, creates `schema`, and sets the clock to 0.
    fn reset(&mut self, schema: &[String]);

    /// The SQL expression for the time of a tick. A tick is one minute.
    fn tick(tick: u8) -> String;

    /// The SQL expression that converts a time column to a tick.
    fn tick_of(column: &str) -> String;

    /// Runs a query on a connection that belongs to no worker. Returns the rows, with columns separated by `|`.
    fn query_admin(&mut self, query: &str) -> Vec<String>;

    /// Runs a query on a worker's connection.
    fn ask(&mut self, worker: usize, query: &str) -> Vec<String>;

    /// Sends a worker's query, and returns whether it is blocked by another worker's transaction.
    fn query_blocks(&mut self, worker: usize, query: &str) -> bool;

    /// Reads the result of a worker's query that was blocked.
    fn answer(&mut self, worker: usize) -> Vec<String>;

    /// Simulates a crash: closes a worker's connection, and opens a new one for its restart.
    fn crash(&mut self, worker: usize);
}

/// A run that is executed on a database and on the model in lockstep.
struct Play<'a, D> {
    database: &'a mut D,
    lab: Timers,
    state: State,
    waits: u32,
}

/// The database IDs of the timers in the bit set `hand`.
fn ids(hand: u8) -> Vec<String> {
    (0..TIMERS).filter(|timer| hand & 1 << timer != 0).map(|timer| (timer + 1).to_string()).collect()
}

impl<'a, D: Database> Play<'a, D> {
    fn new(database: &'a mut D, variant: Variant) -> Self {
        let lab = Timers { variant };
        database.reset(&variant.schema());
        for (timer, due_at) in (1..).zip(DUE_AT) {
            database.query_admin(&format!(
                "INSERT INTO timers (timer_id, due_at) VALUES ({timer}, {});",
                D::tick(due_at)
            ));
        }
        Play { database, lab, state: lab.initial(), waits: 0 }
    }

    /// Runs the queries of a worker's step in order, and returns the result of the last one.
    fn run(&mut self, worker: usize, of: Next, hand: u8) -> Vec<String> {
        let mut answer = Vec::new();
        for query in self.queries(of, hand) {
            answer = self.database.ask(worker, &query);
        }
        answer
    }

    fn queries(&self, of: Next, hand: u8) -> Vec<String> {
        let ids = ids(hand);
        let list = format!("'{{{}}}'", ids.join(","));
        let first = ids.first().map_or("", String::as_str);
        let filled = |query: String| query.replace(":ids", &list).replace(":id", first);
        self.lab.variant.statements(of).into_iter().map(filled).collect()
    }

    /// Applies an action to the model and to the database, and compares them.
    fn act(&mut self, action: Action) {
        let before = self.state;
        let expected = self.lab.apply(&before, &action);
        self.state = expected.state;
        match action {
            Action::Pass => drop(self.database.query_admin("UPDATE clock SET tick = tick + 1;")),
            Action::Poll(number) => self.poll(usize::from(number), expected.answer),
            Action::Step(number) => {
                let worker = before.workers[usize::from(number)];
                // If the timer's work fails, the worker runs no query.
                if !matches!(expected.answer, Answer::Failed(_)) {
                    self.run(number.into(), worker.next, worker.hand);
                }
            }
            Action::Die(number) if before.workers[usize::from(number)].next != Next::Poll => {
                self.database.crash(number.into());
            }
            // An idle worker has no open transaction, so its crash or restart does not affect the database.
            Action::Die(_) | Action::Return(_) => {}
        }
        for (number, was) in before.workers.iter().enumerate() {
            let is = self.state.workers[number];
            // A blocked worker gets its result when the other worker's transaction ends.
            if was.next == Next::Wait && !matches!(is.next, Next::Wait | Next::Return) {
                let found = self.database.answer(number);
                self.check_polled(number, &found);
            }
        }
        self.compare(action);
    }

    fn poll(&mut self, number: usize, answer: Answer) {
        if answer == Answer::Waits {
            let queries = self.queries(Next::Poll, 0);
            self.database.ask(number, &queries[0]);
            assert!(
                self.database.query_blocks(number, &queries[1]),
                "{} does not wait",
                self.lab.variant.name
            );
            self.waits += 1;
            return;
        }
        assert!(matches!(answer, Answer::Locked | Answer::Refused(Refusal::NothingDue)), "{answer:?}");
        let found = self.run(number, Next::Poll, 0);
        self.check_polled(number, &found);
    }

    /// Checks the timers that a worker's poll returned against the model. If there are none, the worker commits.
    fn check_polled(&mut self, number: usize, found: &[String]) {
        assert_eq!(found, ids(self.state.workers[number].hand), "{}", self.lab.variant.name);
        if found.is_empty() {
            self.database.ask(number, "COMMIT;");
        }
    }

    fn compare(&mut self, action: Action) {
        let schema = self.lab.variant.schema().concat();
        let has_lease = schema.contains("lease_expires_at");
        let lease = if has_lease { D::tick_of("lease_expires_at") } else { "NULL".into() };
        let count = |table| format!("(SELECT count(*) FROM {table} it WHERE it.timer_id = timers.timer_id)");
        let dead_letters = if schema.contains("dead_letters") { count("dead_letters") } else { "0".into() };
        let query = format!(
            "SELECT status, attempts, coalesce({lease}, -1), {}, {dead_letters} \
             FROM timers ORDER BY timer_id;",
            count("effects")
        );
        let rows = self.state.rows.map(|row| {
            let status = format!("{:?}", row.status).to_uppercase();
            let lease = row.lease_expires_at.map_or("-1".into(), |tick| tick.to_string());
            let dead_letters = u8::from(row.is_dead_letter);
            format!("{status}|{}|{lease}|{}|{dead_letters}", row.attempts, row.rings)
        });
        let name = self.lab.variant.name;
        assert_eq!(self.database.query_admin(&query), rows, "{name}, after {action:?}: {:?}", self.state);
        if has_lease {
            let overdue = self.lab.overdue(&self.state).to_string();
            assert_eq!(self.database.query_admin(DASHBOARD), [overdue], "{name}, after {action:?}");
        }
    }

    /// Closes the connections of busy workers, and returns the model's final state.
    fn end(self) -> State {
        for (number, worker) in self.state.workers.iter().enumerate() {
            if !matches!(worker.next, Next::Poll | Next::Return) {
                self.database.crash(number);
            }
        }
        self.state
    }
}

/// Parses a link into its variant and its actions.
fn read(link: &str) -> (Variant, Vec<Action>) {
    let link = Link::read(link).unwrap();
    (link.rules.unwrap_or_default(), link.actions)
}

/// Replays a link, then has an idle worker poll after every lease has expired, to confirm that stuck timers stay stuck.
fn play(database: &mut impl Database, link: &str) -> (State, u32) {
    let (variant, actions) = read(link);
    let mut play = Play::new(database, variant);
    for action in actions {
        play.act(action);
    }
    let idle = (0..).zip(play.state.workers).find(|(_, worker)| worker.next == Next::Poll);
    if let Some((number, _)) = idle.filter(|_| play.lab.actions(&play.state).contains(&Action::Pass)) {
        for action in [Action::Pass, Action::Pass, Action::Pass, Action::Poll(number)] {
            play.act(action);
        }
    }
    let waits = play.waits;
    (play.end(), waits)
}

/// Whether the action runs a query while the other worker's claim transaction is open.
fn overlaps_claim(state: &State, action: Action) -> bool {
    let (Action::Poll(number) | Action::Step(number)) = action else { return false };
    state.workers[1 - usize::from(number)].next == Next::Claim
}

/// Whether no worker in a run queries while the other's claim transaction is open.
fn is_sequential(link: &str) -> bool {
    let (variant, actions) = read(link);
    let lab = Timers { variant };
    let mut state = lab.initial();
    actions.into_iter().all(|action| {
        let before = state;
        state = lab.apply(&before, &action).state;
        !overlaps_claim(&before, action)
    })
}

/// Replays the runs that the model checker reports: a crash at each point, and the shortest run to each verdict of each matrix
/// cell. Also plays two random runs per variant. Returns the number of reported runs that were replayed.
fn play_all<D: Database>(database: &mut D) -> usize {
    let mut links = BTreeSet::new();
    for variant in variants() {
        let all = every_run(&variant, Within { deaths: 2, is_slow: true });
        let found = cells(&variant).into_iter().map(|cell| cell.found).chain([all]);
        let runs = found.flat_map(|found| found.runs.into_iter().chain(found.waits));
        links.extend(runs.chain(points(&variant).into_iter().map(|point| point.run)).map(|run| run.link));
        for seed in 0..2 {
            let chance = Chance::new(seed, Purpose::Crash);
            let mut play = Play::new(database, variant);
            for number in 0..40 {
                let mut actions = play.lab.actions(&play.state);
                actions.retain(|&action| D::LOCKS_ROWS || !overlaps_claim(&play.state, action));
                let drawn = chance.draw(number) % actions.len() as u64;
                play.act(actions[usize::try_from(drawn).unwrap()]);
            }
            play.end();
        }
    }
    links.retain(|link| D::LOCKS_ROWS || is_sequential(link));
    links.iter().map(|link| play(database, link)).count()
}

/// After a worker crashes and its lease expires, the course's query does not reclaim its timers, but the fixed query does.
fn assert_only_fixed_query_reclaims<D: Database>(database: &mut D) {
    let named = |name| Timers::named(name).unwrap().variant;
    let mut play = Play::new(database, named("as-the-course-writes-it"));
    let run = [
        Action::Pass,
        Action::Poll(0),
        Action::Step(0),
        Action::Die(0),
        Action::Pass,
        Action::Pass,
        Action::Pass,
    ];
    for action in run {
        play.act(action);
    }
    assert_eq!(play.run(1, Next::Poll, 0), [""; 0], "the query takes back what it has claimed");
    play.database.ask(1, "ROLLBACK;");
    assert_eq!(play.database.query_admin(DASHBOARD), ["2"]);
    // Run the fixed query on the same rows.
    play.lab.variant = named("lease");
    assert_eq!(play.run(1, Next::Poll, 0), ["1", "2"]);
    play.database.ask(1, "ROLLBACK;");
}

#[test]
fn sqlite_matches_the_timer_model_at_every_crash_point() {
    let played = play_all(&mut Sqlite::new("all"));
    assert!(played > 70, "only {played} runs were played");
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn postgres_matches_the_timer_model_at_every_crash_point() {
    let mut postgres = Postgres::start();
    let played = play_all(&mut postgres);
    assert!(played > 80, "only {played} runs were played");
}

#[test]
fn the_query_of_the_course_reclaims_no_timer_in_sqlite() {
    assert_only_fixed_query_reclaims(&mut Sqlite::new("course"));
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn the_query_of_the_course_reclaims_no_timer_in_postgres() {
    let mut postgres = Postgres::start();
    assert_only_fixed_query_reclaims(&mut postgres);
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn for_update_makes_the_second_worker_wait_and_skip_locked_gives_it_the_next_timer() {
    let mut postgres = Postgres::start();
    let mut both_poll = |name: &str| {
        let (state, waits) = play(&mut postgres, &format!("1.timers.t~p0~p1...{name}"));
        (state.workers[1].hand, waits)
    };
    assert_eq!(both_poll("without-skip-locked"), (0, 1));
    assert_eq!(both_poll("skip-locked"), (2, 0));
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn a_claim_visits_as_many_rows_in_postgres_as_in_the_model() {
    let mut postgres = Postgres::start();
    let backlog = Backlog { due: 70, batch: 10, workers: 3 };
    for index in Index::ALL {
        let found = claim_cost::visited(&mut postgres, index, backlog);
        let expected: Vec<u32> = visits(index, backlog).iter().map(|visit| visit.visited).collect();
        assert_eq!(found, expected, "{index:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn a_crashed_workers_timers_are_reclaimed_with_every_index() {
    let mut postgres = Postgres::start();
    for index in Index::ALL {
        assert_eq!(claim_cost::reclaimed(&mut postgres, index), [0, 10], "{index:?}");
    }
}

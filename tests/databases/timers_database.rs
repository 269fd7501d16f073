//! The claim's queries on real databases: every run that the model tells of is played on `SQLite` and, where the machine has it, on
//! `PostgreSQL`, and after each action their rows say what the model says.

use crate::claim_cost;
use crate::postgres::Postgres;
use crate::sqlite::Sqlite;
use flow::{Chance, Purpose};
use machine::Machine as _;
use schedule::timers::{
    Action, Answer, Backlog, DASHBOARD, DUE_AT, Index, Link, Next, Refusal, State, TIMERS, Timers, Variant,
    Within, cells, every_run, points, variants, visits,
};
use std::collections::BTreeSet;

/// A database with a clock of its own, and a connection for each worker.
pub(crate) trait Database {
    /// Whether another can do anything while a transaction that writes is open.
    const LOCKS_ROWS: bool;

    /// Forgets all tables, makes these, and sets the clock to 0.
    fn begin(&mut self, schema: &[String]);

    /// A tick as this database writes it: a number of minutes.
    fn tick(tick: u8) -> String;

    /// The tick that a column holds.
    fn tick_of(column: &str) -> String;

    /// Asks by a connection that no worker has; the rows, their columns divided by `|`.
    fn look(&mut self, query: &str) -> Vec<String>;

    /// A worker asks.
    fn ask(&mut self, worker: usize, query: &str) -> Vec<String>;

    /// A worker asks, and has to wait for another's transaction; false where it is answered instead.
    fn ask_and_wait(&mut self, worker: usize, query: &str) -> bool;

    /// What a worker that waited is answered.
    fn answer(&mut self, worker: usize) -> Vec<String>;

    /// A worker's connection is cut, and another is there for when it comes back.
    fn die(&mut self, worker: usize);
}

/// A run on a database, beside the model's.
struct Play<'a, D> {
    database: &'a mut D,
    lab: Timers,
    state: State,
    waits: u32,
}

/// The timers of a hand, as the database knows them.
fn ids(hand: u8) -> Vec<String> {
    (0..TIMERS).filter(|timer| hand & 1 << timer != 0).map(|timer| (timer + 1).to_string()).collect()
}

impl<'a, D: Database> Play<'a, D> {
    fn new(database: &'a mut D, variant: Variant) -> Self {
        let lab = Timers { variant };
        database.begin(&variant.schema());
        for (timer, due_at) in (1..).zip(DUE_AT) {
            database.look(&format!(
                "INSERT INTO timers (timer_id, due_at) VALUES ({timer}, {});",
                D::tick(due_at)
            ));
        }
        Play { database, lab, state: lab.initial(), waits: 0 }
    }

    /// The queries of a worker's move, one after the other; what the last one answers.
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

    /// Does an action in both, and compares them.
    fn act(&mut self, action: Action) {
        let before = self.state;
        let told = self.lab.apply(&before, &action);
        self.state = told.state;
        match action {
            Action::Pass => drop(self.database.look("UPDATE clock SET tick = tick + 1;")),
            Action::Poll(number) => self.poll(usize::from(number), told.answer),
            Action::Step(number) => {
                let worker = before.workers[usize::from(number)];
                // Work that fails comes to no query.
                if !matches!(told.answer, Answer::Failed(_)) {
                    self.run(number.into(), worker.next, worker.hand);
                }
            }
            Action::Die(number) if before.workers[usize::from(number)].next != Next::Poll => {
                self.database.die(number.into());
            }
            // Whoever has nothing in hand has nothing open either.
            Action::Die(_) | Action::Return(_) => {}
        }
        for (number, was) in before.workers.iter().enumerate() {
            let is = self.state.workers[number];
            // Who waited is answered when the other's transaction ends.
            if was.next == Next::Wait && !matches!(is.next, Next::Wait | Next::Return) {
                let found = self.database.answer(number);
                self.took(number, &found);
            }
        }
        self.compare(action);
    }

    fn poll(&mut self, number: usize, answer: Answer) {
        if answer == Answer::Waits {
            let queries = self.queries(Next::Poll, 0);
            self.database.ask(number, &queries[0]);
            assert!(
                self.database.ask_and_wait(number, &queries[1]),
                "{} does not wait",
                self.lab.variant.name
            );
            self.waits += 1;
            return;
        }
        assert!(matches!(answer, Answer::Locked | Answer::Refused(Refusal::NothingDue)), "{answer:?}");
        let found = self.run(number, Next::Poll, 0);
        self.took(number, &found);
    }

    /// Compares what a worker was given; who was given nothing ends its transaction.
    fn took(&mut self, number: usize, found: &[String]) {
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
        assert_eq!(self.database.look(&query), rows, "{name}, after {action:?}: {:?}", self.state);
        if has_lease {
            let overdue = self.lab.overdue(&self.state).to_string();
            assert_eq!(self.database.look(DASHBOARD), [overdue], "{name}, after {action:?}");
        }
    }

    /// Cuts the connections that are in the middle of something.
    fn end(self) -> State {
        for (number, worker) in self.state.workers.iter().enumerate() {
            if !matches!(worker.next, Next::Poll | Next::Return) {
                self.database.die(number);
            }
        }
        self.state
    }
}

/// A link's variant, and its actions.
fn read(link: &str) -> (Variant, Vec<Action>) {
    let link = Link::read(link).unwrap();
    (link.rules.unwrap_or_default(), link.actions)
}

/// Plays a link, and then lets an idle worker poll once more when every lease is over: what is silent stays so.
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

/// Whether somebody asks while another's transaction is open.
fn is_beside_another(state: &State, action: Action) -> bool {
    let (Action::Poll(number) | Action::Step(number)) = action else { return false };
    state.workers[1 - usize::from(number)].next == Next::Claim
}

/// Whether nobody in a run asks while another's transaction is open.
fn is_one_after_another(link: &str) -> bool {
    let (variant, actions) = read(link);
    let lab = Timers { variant };
    let mut state = lab.initial();
    actions.into_iter().all(|action| {
        let before = state;
        state = lab.apply(&before, &action).state;
        !is_beside_another(&before, action)
    })
}

/// Plays every run that the model tells of, a death at each place and the shortest run to each verdict of each cell; and of each
/// variant a few in which anything may happen at any time. How many of the first there were.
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
                actions.retain(|&action| D::LOCKS_ROWS || !is_beside_another(&play.state, action));
                let drawn = chance.draw(number) % actions.len() as u64;
                play.act(actions[usize::try_from(drawn).unwrap()]);
            }
            play.end();
        }
    }
    links.retain(|link| D::LOCKS_ROWS || is_one_after_another(link));
    links.iter().map(|link| play(database, link)).count()
}

/// The chapter's query: its worker dies, its lease runs out, and only the condition that is mended takes the timers back.
fn course_and_mended<D: Database>(database: &mut D) {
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
    assert_eq!(play.database.look(DASHBOARD), ["2"]);
    // The same rows, asked by the other query.
    play.lab.variant = named("lease");
    assert_eq!(play.run(1, Next::Poll, 0), ["1", "2"]);
    play.database.ask(1, "ROLLBACK;");
}

#[test]
fn sqlite_comes_to_what_the_model_comes_to_wherever_a_worker_dies() {
    let played = play_all(&mut Sqlite::new("all"));
    assert!(played > 70, "only {played} runs were played");
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn postgres_comes_to_what_the_model_comes_to_wherever_a_worker_dies() {
    let mut postgres = Postgres::start();
    let played = play_all(&mut postgres);
    assert!(played > 80, "only {played} runs were played");
}

#[test]
fn the_query_as_the_course_writes_it_takes_no_claimed_timer_back_in_a_real_database_either() {
    course_and_mended(&mut Sqlite::new("course"));
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn the_query_of_the_course_reclaims_no_timer_in_postgres() {
    let mut postgres = Postgres::start();
    course_and_mended(&mut postgres);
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
fn a_real_claim_visits_as_many_rows_as_the_figures_say() {
    let mut postgres = Postgres::start();
    let backlog = Backlog { due: 70, batch: 10, workers: 3 };
    for index in Index::ALL {
        let found = claim_cost::visited(&mut postgres, index, backlog);
        let told: Vec<u32> = visits(index, backlog).iter().map(|visit| visit.visited).collect();
        assert_eq!(found, told, "{index:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn whichever_index_makes_a_claim_cheap_what_a_dead_worker_held_is_taken_back() {
    let mut postgres = Postgres::start();
    for index in Index::ALL {
        assert_eq!(claim_cost::taken_back(&mut postgres, index), [0, 10], "{index:?}");
    }
}

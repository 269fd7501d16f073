//! The upsert pattern compared with `PostgreSQL`: a consumer runs the SQL that the page shows, and must end as the model does.

use crate::limit::{MAX_STEPS, until};
use crate::postgres::{Client, Server};
use patterns::{Action, Cost, Design, Fault, Lab, Operation, Screen, StoreKind};

const TABLES: &str = "
    CREATE TABLE customers (id int PRIMARY KEY, city text NOT NULL, version int NOT NULL);
    CREATE TABLE processed_messages (id int PRIMARY KEY);";

/// A consumer that uses only the program shown on the page and the database's results, not the model.
struct Consumer<'a> {
    database: &'a mut Client,
    program: Vec<Operation>,
    /// The index of the operation, counted across deliveries, before which the consumer crashes once.
    crash_before: usize,
    /// The consumer's history, as actions of the model.
    actions: Vec<Action>,
    sms: Vec<u8>,
}

impl Consumer<'_> {
    /// Returns whether the message was acknowledged.
    fn deliver(&mut self, version: u8) -> bool {
        let mut is_duplicate = false;
        for operation in self.program.clone() {
            if is_duplicate && operation != Operation::Acknowledge {
                continue;
            }
            if self.actions.len() == self.crash_before && operation != Operation::Receive {
                self.database.ask("ROLLBACK;");
                self.actions.push(Action::Inject(Fault::Crash));
                return false;
            }
            self.actions.push(Action::Step);
            match operation {
                Operation::Receive => drop(self.database.ask("BEGIN;")),
                Operation::SaveId => is_duplicate = self.writes_nothing(&format!("save_id({version})")),
                Operation::Upsert => {
                    is_duplicate = self.writes_nothing(&format!("upsert(7, 'city', {version})"));
                }
                Operation::SendSms => self.sms.push(version),
                Operation::Commit => drop(self.database.ask("COMMIT;")),
                _ => {}
            }
        }
        true
    }

    fn writes_nothing(&mut self, call: &str) -> bool {
        let is_empty = self.database.ask(&format!("EXECUTE {call};")).is_empty();
        if is_empty {
            self.database.ask("ROLLBACK;");
        }
        is_empty
    }

    fn process(&mut self, version: u8) {
        until("the message is acknowledged", MAX_STEPS, || self.deliver(version).then_some(()));
    }

    fn numbers(&mut self, query: &str) -> Vec<u8> {
        self.database.ask(query).iter().map(|row| row.parse().unwrap()).collect()
    }
}

fn stored(screen: &Screen, kind: StoreKind) -> Vec<u8> {
    let stores = screen.stores.iter().filter(|store| store.kind == kind);
    stores.flat_map(|store| &store.items).map(|item| item.number).collect()
}

fn screen(design: &Design, actions: Vec<Action>) -> Screen {
    Lab::open(&design.link(actions)).unwrap().screen()
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn the_upsert_pattern_agrees_with_postgres_at_every_crash_point() {
    let server = Server::start_or_fail();
    let mut database = server.connect();
    database.ask(&format!("SET client_min_messages = error; {TABLES}"));
    let designs: Vec<_> =
        Design::all().into_iter().filter(|it| it.pattern_name() == "upsert" && it.has("no-key")).collect();
    assert_eq!(designs.len(), 6);
    for design in designs {
        let lines = screen(&design, Vec::new()).lines;
        database.ask("DEALLOCATE ALL;");
        for line in &lines {
            let name = match line.operation {
                Operation::SaveId => "save_id",
                Operation::Upsert => "upsert",
                _ => continue,
            };
            database.ask(&format!("PREPARE {name} AS {} RETURNING 1;", line.code));
        }
        // There are three deliveries. The last value is past their end, which gives the run without a crash.
        for crash_before in 0..=3 * lines.len() {
            database.ask("DELETE FROM customers; DELETE FROM processed_messages;");
            let program = lines.iter().map(|line| line.operation).collect();
            let mut consumer = Consumer {
                database: &mut database,
                program,
                crash_before,
                actions: Vec::new(),
                sms: Vec::new(),
            };
            consumer.process(1);
            consumer.process(2);
            if design.has("pruned") {
                consumer.database.ask("DELETE FROM processed_messages;");
            }
            consumer.actions.push(Action::Inject(Fault::LateDuplicate));
            consumer.process(1);

            let model = screen(&design, consumer.actions.clone());
            let real = [
                consumer.numbers("SELECT version FROM customers;"),
                consumer.numbers("SELECT id FROM processed_messages ORDER BY id;"),
                consumer.sms,
            ];
            assert!(model.is_finished, "{}", model.link);
            let modelled = [StoreKind::Customers, StoreKind::ProcessedIds, StoreKind::Sms]
                .map(|kind| stored(&model, kind));
            assert_eq!(modelled, real, "{}", model.link);
        }
    }

    let Some(Cost::Growth(growth)) = screen(&Design::parse("upsert").unwrap(), Vec::new()).cost else {
        panic!("no growth table")
    };
    let measured = database.ask(
        "CREATE TABLE ids (id uuid PRIMARY KEY, processed_at timestamptz NOT NULL);
        INSERT INTO ids SELECT md5(n::text)::uuid, now() FROM generate_series(1, 50000) n;
        SELECT pg_total_relation_size('ids') / 50000;",
    );
    let bytes: u32 = measured[0].parse().unwrap();
    assert!(bytes.abs_diff(growth.bytes_per_row) <= 15, "a row takes {bytes} bytes");
}

//! The source code shown for each step of a strategy: SQL for database steps, pseudocode for the others.

use crate::agent::{Approval, Unanswered};
use crate::strategy::{Bracket, Effect, Key, Step, Strategy};
use crate::view::StepCode;

/// The SQL that creates the table of processed IDs. Its primary key makes a concurrent INSERT of the same ID wait for the first
/// to commit, and then insert nothing.
pub(crate) const ID_TABLE: &str = "CREATE TABLE processed_messages (id text PRIMARY KEY);";

impl Strategy {
    /// Returns the code of a step at its first occurrence in the strategy or, if the strategy lacks it, outside a transaction.
    pub fn code(&self, step: Step) -> &'static str {
        let listed = self.listing().into_iter().find(|listed| listed.step == step);
        listed.map_or_else(|| self.code_at(step, false), |listed| listed.code)
    }

    /// Returns every step with its code: the normal steps, then those that run when retries are exhausted.
    pub(crate) fn listing(&self) -> Vec<StepCode> {
        let mut listing = Vec::new();
        for part in [&self.steps, &self.give_up] {
            let mut is_open = false;
            for &step in part {
                listing.push(StepCode { step, code: self.code_at(step, is_open) });
                is_open = (is_open || step == Step::Begin) && step != Step::Commit;
            }
        }
        listing
    }

    /// The code of [`Step::LookUp`] or [`Step::Record`].
    fn deduplication_code(&self, step: Step, in_database: bool) -> &'static str {
        // Roll back before skipping, because a transaction left open would be committed with the connection's next message.
        macro_rules! skip_if {
            ($sql:literal, $rows:literal) => {
                if in_database {
                    concat!($sql, "\nif ", $rows, ": ROLLBACK; goto ack")
                } else {
                    concat!($sql, "\nif ", $rows, ": goto ack")
                }
            };
        }
        match step {
            Step::LookUp => match self.key {
                Key::Event | Key::Arguments => {
                    skip_if!("SELECT 1 FROM processed_messages WHERE id = :event_id;", "1 row")
                }
                Key::Broker => skip_if!("SELECT 1 FROM processed_messages WHERE id = :broker_id;", "1 row"),
                Key::Random | Key::Timestamp => {
                    skip_if!("SELECT 1 FROM processed_messages WHERE id = :key;", "1 row")
                }
            },
            _ => match self.key {
                Key::Event | Key::Arguments => skip_if!(
                    "INSERT INTO processed_messages (id) VALUES (:event_id) ON CONFLICT DO NOTHING;",
                    "0 rows"
                ),
                Key::Broker => skip_if!(
                    "INSERT INTO processed_messages (id) VALUES (:broker_id) ON CONFLICT DO NOTHING;",
                    "0 rows"
                ),
                Key::Random => "INSERT INTO processed_messages (id) VALUES (gen_random_uuid());",
                Key::Timestamp => "INSERT INTO processed_messages (id) VALUES (clock_timestamp());",
            },
        }
    }

    /// A step's code inside a transaction (`is_open`) or outside one.
    fn code_at(&self, step: Step, is_open: bool) -> &'static str {
        let agent = self.agent.as_ref();
        let is_kafka = self.bracket == Bracket::Broker;
        let in_database = is_open && !is_kafka;
        match step {
            Step::Fetch if agent.is_some() => "run = runs.take()  // with the results that were saved",
            Step::AskModel => "call = model.next(conversation)  // new arguments and a new call.id each time",
            Step::AskPerson => match agent.and_then(|agent| agent.approval) {
                None => "interrupt(\"Go on?\")  // resuming restarts the run from its first line",
                Some(Approval::Name) => "if call.tool not in approved: ask(person, call)",
                Some(Approval::Arguments) => "if sha256(call.arguments) not in approved: ask(person, call)",
            },
            Step::AskProvider => "if provider.has(\"refund-1042-1\"): results.refund = provider.answer",
            Step::Note => match agent.map(|agent| agent.unanswered) {
                Some(Unanswered::Skip) => "if journal.has(refund): skip it  else: journal.add(refund)",
                Some(Unanswered::Fail) => "conversation.save(call)  // the result is pending",
                _ => "if journal.has(refund): hold(\"unknown_effect\")  else: journal.add(refund)",
            },
            Step::Notify => "results.notice = send_mail(customer, \"Refunded\")",
            Step::Save => "store.save(results)",
            Step::Spend => "approved.remove(sha256(call.arguments))",
            Step::Call if agent.is_some() => match (self.effect, self.key) {
                // A provider such as Stripe rejects a key that is reused with other arguments.
                (Effect::Charge { is_keyed: true }, Key::Event) => {
                    "saved = store.put_if_absent(\"refund-1042-1\", call.arguments)  // the first attempt's arguments\nresults.refund = refund(saved, idempotency_key = \"refund-1042-1\")"
                }
                (Effect::Charge { is_keyed: true }, Key::Arguments) => {
                    "results.refund = refund(10_000, idempotency_key = sha256(call.arguments))"
                }
                (Effect::Charge { is_keyed: true }, _) => {
                    "results.refund = refund(10_000, idempotency_key = call.id)"
                }
                _ => "results.refund = refund(10_000)",
            },
            Step::Acknowledge if agent.is_some() => "runs.finish(run)",
            Step::Fetch => "message = broker.receive()",
            Step::Begin if is_kafka => "producer.begin_transaction()  // Kafka, with a transactional.id",
            Step::Begin => "BEGIN;",
            Step::Commit if is_kafka => "producer.commit_transaction()",
            Step::Commit => "COMMIT;",
            Step::LookUp | Step::Record => self.deduplication_code(step, in_database),
            Step::Apply => match self.effect {
                Effect::Set => "UPDATE accounts SET balance = :amount WHERE id = :account;",
                Effect::GuardedSet => {
                    "UPDATE accounts SET balance = :amount, version = :version WHERE id = :account AND version < :version;"
                }
                _ if in_database && self.messages.iter().any(|message| message.is_poison) => {
                    "UPDATE accounts SET balance = balance + :amount WHERE id = :account;\non error: ROLLBACK; retry the message"
                }
                Effect::Increment | Effect::Charge { .. } => {
                    "UPDATE accounts SET balance = balance + :amount WHERE id = :account;"
                }
            },
            Step::Call if self.effect == (Effect::Charge { is_keyed: true }) => {
                "provider.charge(amount, idempotency_key = event_id)"
            }
            Step::Call => "provider.charge(amount)",
            Step::Acknowledge if is_kafka && is_open => {
                "producer.send_offsets_to_transaction(offsets, consumer.group_metadata())"
            }
            Step::Acknowledge => "broker.ack(message)",
            Step::DeadLetter if is_kafka && is_open => {
                "producer.send(dlq_topic, message)  // DLQ consumers use read_committed"
            }
            Step::DeadLetter if self.dedupes_dead_letters => {
                "dead_letters.publish(message)  // the DLQ consumer deduplicates by event_id\nwait_for_confirm()  // throws unless the DLQ stored it"
            }
            Step::DeadLetter => {
                "dead_letters.publish(message)\nwait_for_confirm()  // throws unless the DLQ stored it"
            }
            Step::DeadLetterRow => {
                "INSERT INTO dead_letters (event_id, body, error) VALUES (:event_id, :body, :error);"
            }
            Step::StoreOffset => {
                "UPDATE consumer_offsets SET next = :offset + 1 WHERE partition = :partition;"
            }
        }
    }
}

//! The source code that a strategy's step stands for: SQL where the database does it, a comment elsewhere.

use crate::agent::{Approval, Unanswered};
use crate::strategy::{Bracket, Effect, Key, Step, Strategy};

impl Strategy {
    /// A step in code.
    pub fn code(&self, step: Step) -> &'static str {
        let agent = self.agent.as_ref();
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
                (Effect::Charge { is_keyed: true }, Key::Event) => {
                    "results.refund = refund(\"100.00\", idempotency_key = \"refund-1042-1\")"
                }
                (Effect::Charge { is_keyed: true }, Key::Arguments) => {
                    "results.refund = refund(\"100.00\", idempotency_key = sha256(call.arguments))"
                }
                (Effect::Charge { is_keyed: true }, _) => {
                    "results.refund = refund(\"100.00\", idempotency_key = call.id)"
                }
                _ => "results.refund = refund(\"100.00\")",
            },
            Step::Acknowledge if agent.is_some() => "runs.finish(run)",
            Step::Fetch => "message = broker.receive()",
            Step::Begin if self.bracket == Bracket::Broker => "broker.begin_transaction()",
            Step::Begin => "BEGIN;",
            Step::Commit if self.bracket == Bracket::Broker => "broker.commit_transaction()",
            Step::Commit => "COMMIT;",
            Step::LookUp => {
                "SELECT 1 FROM processed_messages WHERE id = :key;  -- a row: skip to the acknowledgement"
            }
            Step::Record => match self.key {
                Key::Event | Key::Arguments => {
                    "INSERT INTO processed_messages (id) VALUES (:event_id) ON CONFLICT DO NOTHING;  -- 0 rows: skip"
                }
                Key::Broker => {
                    "INSERT INTO processed_messages (id) VALUES (:broker_id) ON CONFLICT DO NOTHING;  -- 0 rows: skip"
                }
                Key::Random => "INSERT INTO processed_messages (id) VALUES (gen_random_uuid());",
                Key::Timestamp => "INSERT INTO processed_messages (id) VALUES (clock_timestamp());",
            },
            Step::Apply => match self.effect {
                Effect::Set => "UPDATE accounts SET balance = :amount WHERE id = :account;",
                Effect::GuardedSet => {
                    "UPDATE accounts SET balance = :amount, version = :version WHERE id = :account AND version < :version;"
                }
                Effect::Increment | Effect::Charge { .. } => {
                    "UPDATE accounts SET balance = balance + :amount WHERE id = :account;"
                }
            },
            Step::Call if self.effect == (Effect::Charge { is_keyed: true }) => {
                "provider.charge(amount, idempotency_key = event_id)"
            }
            Step::Call => "provider.charge(amount)",
            Step::Acknowledge => "broker.commit_offset(message)",
            Step::DeadLetter if self.dedupes_dead_letters => {
                "dead_letters.publish(message)  // the DLQ consumer deduplicates by event_id"
            }
            Step::DeadLetter => "dead_letters.publish(message)",
            Step::DeadLetterRow => {
                "INSERT INTO dead_letters (event_id, body, error) VALUES (:event_id, :body, :error);"
            }
            Step::StoreOffset => {
                "UPDATE consumer_offsets SET next = :offset + 1 WHERE partition = :partition;"
            }
        }
    }
}

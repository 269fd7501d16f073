//! Tests that the user is asked every question that a redrive needs, and none that cannot change the decision.

#![expect(clippy::disallowed_methods, reason = "the samples are read from disk")]

use crate::large_export::large_export;
use crate::reading::{details, read};
use std::path::Path;
use triage::{
    BodyEncoding, Detail, Input, Inquiry, Light, Message, Options, Policy, Question, Said, Standing,
    Statement, analyze,
};

const HOUR: i64 = 3_600_000_000;

/// The answers given so far.
#[derive(Clone)]
struct Answers {
    policy: Policy,
    said: Statement,
}

#[expect(clippy::unnecessary_wraps, reason = "every member of a statement is optional")]
fn said<T>(value: T) -> Option<Said<T>> {
    Some(Said { value, who: "on call".to_owned(), source: "TICKET-1".to_owned(), when: 0 })
}

impl Answers {
    /// Starts with no answers. `now` is an hour after the message was dead-lettered or created, or else in March 2026.
    fn to(record: &Message) -> Self {
        let created = record.clocks.dead_lettered.as_ref().or(record.clocks.created.as_ref());
        let now = created.map_or(1_773_489_600_000_000, |time| time.micros_since_epoch + HOUR);
        Answers { policy: Policy { now, ..Policy::default() }, said: Statement::default() }
    }

    /// Answers one question in favor of a redrive.
    fn answer(&mut self, question: Question, record: &Message) {
        let Answers { policy, said: statement } = self;
        match question {
            Question::Dead => statement.dead = said(true),
            Question::Approval => statement.approved = said(true),
            Question::Fix => statement.fixed = said(true),
            Question::Schema => statement.schema_supported = said(true),
            Question::Effect => statement.effect_known = said(true),
            Question::Independence => statement.independent_queues = said(true),
            Question::Unmatched => panic!("these answers have no rules"),
            Question::Creation => statement.created = said(policy.now - HOUR),
            Question::TimeToLive => policy.ttl_seconds = Some(864_000),
            Question::Expiration => statement.wanted_after_expiry = said(true),
            Question::Operation => {
                let stays =
                    record.operations.iter().find(|it| it.warning.is_none() && it.path.starts_with("body"));
                let any = stays.or(record.operations.iter().find(|it| it.warning.is_none()));
                policy.operation = Some(any.map_or("MessageId", |it| it.path.as_str()).to_owned());
            }
            Question::Encoding => statement.body_encoding = said(BodyEncoding::Text),
            Question::Original => {
                let hash = record.body().and_then(triage::Body::digest);
                statement.original_sha256 = said(hash.unwrap_or_default());
            }
            Question::Redrives => statement.redrives = said(u32::from(statement.redrives.is_some())),
            Question::RedriveBudget => policy.redrive_budget = Some(3),
        }
    }

    fn options(&self) -> Options {
        let mut options = Options::default();
        (options.policy, options.statement) = (self.policy.clone(), self.said.clone());
        options
    }

    fn decided(&self, export: &[u8], index: usize) -> Detail {
        details(export, &self.options()).swap_remove(index)
    }
}

fn samples() -> Vec<(String, Vec<u8>)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/triage/samples");
    let mut files: Vec<_> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let is_sample = |path: &&std::path::PathBuf| !path.ends_with("index.json");
    let name = |path: &Path| path.file_name().unwrap().to_string_lossy().into_owned();
    files.iter().filter(is_sample).map(|path| (name(path), std::fs::read(path).unwrap())).collect()
}

/// Answers questions until none is left. Returns the questions in the order asked, and the final inquiry.
fn answer_all(export: &[u8], index: usize) -> (Vec<Question>, Inquiry) {
    let mut answers = Answers::to(&read(export, None).records[index]);
    let mut asked = Vec::new();
    loop {
        let Detail { message, verdict, inquiry, .. } = answers.decided(export, index);
        assert_eq!(verdict.hold_code.is_none(), inquiry.standing == Standing::Redrive);
        assert_eq!(inquiry.next.is_some(), inquiry.standing == Standing::Open);
        assert_eq!(inquiry.left > 0, inquiry.standing == Standing::Open);
        // Some questions, such as the hash of lost bytes, can never be resolved. Give up after two answers.
        let Some(question) = inquiry.next.filter(|next| asked.iter().filter(|it| *it == next).count() < 2)
        else {
            return (asked, inquiry);
        };
        asked.push(question);
        answers.answer(question, &message);
    }
}

#[test]
fn a_redrive_needs_an_answer_to_each_fact_that_the_export_does_not_show() {
    use Question::{
        Approval, Dead, Effect, Fix, Operation, Original, RedriveBudget, Redrives, Schema, TimeToLive,
    };
    let of = |file: &str| {
        let sample = samples().into_iter().find(|(name, _)| name == file).unwrap().1;
        let (asked, end) = answer_all(&sample, 0);
        assert_eq!(end.standing, Standing::Redrive, "{file}: {end:?}");
        asked
    };
    let sqs = [Approval, Fix, Schema, Effect, TimeToLive, Operation, Redrives, RedriveBudget];
    assert_eq!(of("sqs-1-standard.json"), sqs);
    let rabbitmq =
        [Dead, Approval, Fix, Schema, Effect, TimeToLive, Operation, Original, Redrives, RedriveBudget];
    assert_eq!(of("rabbitmq-1-get-string.json"), rabbitmq);
    // Kafka Connect's headers prove that the record was dead-lettered, so `Dead` is not asked.
    assert_eq!(of("kafka-connect-1-kcat.jsonl"), rabbitmq[1..]);
}

#[test]
fn the_question_count_is_a_lower_bound_and_a_final_hold_asks_nothing() {
    for (file, sample) in samples() {
        for (index, record) in read(&sample, None).records.iter().enumerate() {
            let before = Answers::to(record).decided(&sample, index).inquiry;
            let (asked, end) = answer_all(&sample, index);
            if end.standing == Standing::Redrive {
                // An answer can raise a new question, but never removes another one.
                assert!(asked.len() >= before.left as usize, "{file}: {asked:?}, {before:?}");
            }
            if before.standing == Standing::Hold {
                assert_eq!(asked, [], "{file}");
            }
        }
    }
}

#[test]
fn no_answer_lifts_a_final_hold() {
    for (file, sample) in samples() {
        for (index, record) in read(&sample, None).records.iter().enumerate() {
            let mut answers = Answers::to(record);
            answers.said.effect_known = said(false);
            let inquiry = answers.decided(&sample, index).inquiry;
            assert_eq!((inquiry.standing, inquiry.next, inquiry.left), (Standing::Hold, None, 0), "{file}");
            assert!(inquiry.lights.contains(&Light::Stopped), "{file}");
            for question in [Question::Dead, Question::Approval, Question::Fix, Question::Schema] {
                answers.answer(question, record);
            }
            assert_eq!(answers.decided(&sample, index).inquiry.standing, Standing::Hold, "{file}");
        }
    }
}

#[test]
fn a_large_batch_is_grouped_by_hold_after_its_shared_questions_are_answered() {
    let now = 1_773_489_600_000;
    let export = large_export(now);
    let records = read(export.as_bytes(), None).records;
    let mut answers = Answers {
        policy: Policy { now: 1_773_489_600_000_000, ..Policy::default() },
        said: Statement::default(),
    };
    let mut asked = Vec::new();
    let overview = loop {
        let overview =
            analyze(&[Input::new("export", export.as_bytes())], &answers.options()).unwrap().overview();
        assert_eq!(overview.groups.iter().map(|group| group.count).sum::<usize>(), 10_000);
        let Some(next) = overview.questions.first().map(|it| it.question) else { break overview };
        asked.push(next);
        answers.answer(next, &records[0]);
        if next == Question::Schema {
            answers.said.schema_supported = None;
            answers.policy.supported = vec!["payment.v2".to_owned()];
        }
    };
    assert_eq!(asked.len(), 8, "{asked:?}");
    let stay: Vec<_> = overview.outcomes.iter().map(|it| it.gate.map(|gate| gate.reason().code())).collect();
    assert_eq!(stay, [None, Some("unfixed"), Some("body_changed"), Some("expired")]);
    assert!(overview.redrive > 9_000);
}

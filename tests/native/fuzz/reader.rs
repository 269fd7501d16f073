//! What is fuzzed: dead letters, crontabs, and each format of settings by itself.

use crate::damage::Chance;
use intake::{Ledger, Policy, Statement, decide, siblings};
use schedule::crontab::Crontab;
use settings::{Answers, Bounds, Format, judge};
use std::path::{Path, PathBuf};

/// Something that reads what people paste.
#[derive(Clone, Copy)]
pub(crate) enum Reader {
    Letters,
    Crontabs,
    Settings(Format),
}

const SETTINGS: [(&str, Format); 9] = [
    ("terraform", Format::Terraform),
    ("cloudformation", Format::Cloudformation),
    ("attributes", Format::Attributes),
    ("rabbitmq", Format::Rabbitmq),
    ("celery", Format::Celery),
    ("kafka-connect", Format::KafkaConnect),
    ("spring-kafka", Format::SpringKafka),
    ("bullmq", Format::Bullmq),
    ("sidekiq", Format::Sidekiq),
];

impl Reader {
    /// None where no reader has this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        match name {
            "letters" => Some(Reader::Letters),
            "crontabs" => Some(Reader::Crontabs),
            _ => SETTINGS.iter().find(|it| it.0 == name).map(|it| Reader::Settings(it.1)),
        }
    }

    /// What is broken: the files of this reader.
    pub(crate) fn samples(self, tests: &Path) -> Vec<Vec<u8>> {
        let folders: &[&str] = match self {
            Reader::Letters => &["intake/samples", "intake/exports", "intake/faults", "intake/agents"],
            Reader::Crontabs => &["crontabs"],
            Reader::Settings(_) => &["settings"],
        };
        let mut files: Vec<PathBuf> = folders
            .iter()
            .flat_map(|folder| std::fs::read_dir(tests.join(folder)).expect("the folder is there"))
            .map(|entry| entry.expect("a file can be listed").path())
            .filter(|path| path.is_file())
            .collect();
        files.sort();
        let samples = files.iter().map(|file| std::fs::read(file).expect("a sample can be read"));
        samples.filter(|it| self.is_own(it)).collect()
    }

    fn is_own(self, sample: &[u8]) -> bool {
        let Reader::Settings(format) = self else { return true };
        judge(sample, &Answers::default(), Bounds::default()).is_ok_and(|it| it.format == format)
    }

    /// Bytes of memory that reading may take for each of the paste.
    pub(crate) fn multiple(self) -> usize {
        match self {
            Reader::Letters => 32,
            // Each line becomes a job with its minutes, each queue a search with its runs.
            Reader::Crontabs | Reader::Settings(_) => 512,
        }
    }

    /// Reads a paste; gives what is to be done with it when its memory was looked at.
    pub(crate) fn read(self, bytes: &[u8], chance: &mut Chance) -> Box<dyn FnOnce()> {
        match self {
            Reader::Letters => {
                let reading = intake::read(bytes, wanted(chance));
                Box::new(move || {
                    let policy =
                        Policy { operation: Some("body.operation_id".to_owned()), ..Policy::default() };
                    let siblings = siblings(&reading.records, &policy);
                    for (record, sibling) in reading.records.iter().zip(siblings).take(50) {
                        let _ = decide(record, &policy, &Statement::default(), &Ledger::default(), sibling);
                    }
                })
            }
            Reader::Crontabs => {
                let crontab = Crontab::read(bytes, chance.below(2) == 0);
                Box::new(move || {
                    if let Ok(crontab) = crontab {
                        let _ = (crontab.view(), crontab.mended());
                    }
                })
            }
            Reader::Settings(_) => {
                let report = judge(bytes, &Answers::default(), Bounds::default());
                Box::new(move || drop(report))
            }
        }
    }
}

/// Now and then a person says of which system the letters are.
fn wanted(chance: &mut Chance) -> Option<intake::Format> {
    const FORMATS: [intake::Format; 8] = [
        intake::Format::Sqs,
        intake::Format::Kafka,
        intake::Format::RabbitMq,
        intake::Format::NServiceBus,
        intake::Format::Celery,
        intake::Format::Temporal,
        intake::Format::Nats,
        intake::Format::Sidekiq,
    ];
    FORMATS.get(chance.below(4 * FORMATS.len())).copied()
}

//! One reader per config format. A reader knows the format's names, defaults and syntax.

mod detect;
mod terraform;
mod cloudformation;
mod serverless;
mod attributes;
mod rabbitmq;
mod rabbitmq_broker;
mod rabbitmq_fixes;
mod celery;
mod celery_config;
mod celery_fixes;
mod celery_project;
mod connect;
mod spring;
mod spring_code;
mod bullmq;
mod bullmq_project;
mod sidekiq;
mod applications;
mod job_severity;

pub(crate) use detect::detect;
pub(crate) use serverless::missing_includes;

use crate::model::QueueModel;
use crate::relevance::FileType;
use crate::script::{Language, imports};
use crate::source::{SourceFile, Sources};
use crate::{Answers, Bounds, Error};

pub(crate) struct Reader {
    /// The stable ID in reports.
    pub(crate) system: &'static str,
    pub(crate) scope: Scope,
}

/// What a reader reads at once.
pub(crate) enum Scope {
    /// Each file is self-contained.
    File(fn(&SourceFile, &Context) -> Vec<QueueModel>),
    /// Files refer to each other.
    Project {
        /// Receives all files of the system and divides them into projects. A file may be in several.
        group: fn(Vec<&SourceFile>) -> Vec<Vec<&SourceFile>>,
        read: fn(&[&SourceFile], &Context) -> Result<Vec<QueueModel>, Error>,
    },
}

#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    /// All inputs, including those of other systems.
    pub(crate) sources: &'a Sources,
    pub(crate) answers: &'a Answers,
    pub(crate) bounds: Bounds,
    pub(crate) regex: crate::RegexEngine,
}

impl Reader {
    /// Reads one project. It is called again with sample answers if values are unresolved.
    pub(crate) fn read(&self, files: &[&SourceFile], context: &Context) -> Result<Vec<QueueModel>, Error> {
        match self.scope {
            Scope::File(read) => Ok(files.iter().flat_map(|file| read(file, context)).collect()),
            Scope::Project { read, .. } => read(files, context),
        }
    }
}

/// Whether a config format describes SQS and Lambda.
pub(crate) fn is_aws(system: &str) -> bool {
    matches!(system, "terraform" | "cloudformation" | "serverless" | "attributes")
}

/// The paths of the modules from which a program imports settings that the inputs do not define.
pub(crate) fn missing_modules(file: &SourceFile, sources: &Sources) -> Vec<String> {
    let text = file.text();
    match FileType::of(&file.name) {
        Some(FileType::Python) if celery::is_celery(text) => {
            imports::missing(file, Language::Python, sources, &celery_config::is_wanted)
        }
        Some(FileType::JavaScript) if bullmq::is_program(text) => {
            imports::missing(file, Language::Braces, sources, &bullmq_project::is_wanted)
        }
        Some(FileType::Ruby) if sidekiq::is_program(text) => {
            imports::missing(file, Language::Ruby, sources, &sidekiq::is_wanted)
        }
        _ => Vec::new(),
    }
}

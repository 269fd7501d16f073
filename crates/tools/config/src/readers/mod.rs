//! One reader per config format. A reader knows the format's names, defaults and syntax.

pub(crate) mod aws;
pub(crate) mod pattern;
pub(crate) mod parking;
pub(crate) mod spelling;

mod detect;
mod overrides;
mod variable_files;
mod terraform;
mod cloudformation;
mod serverless;
mod attributes;
mod rabbitmq;
mod rabbitmq_broker;
mod rabbitmq_fixes;
mod rabbitmq_index;
mod rabbitmq_operator_policies;
mod rabbitmq_spelling;
mod celery;
mod celery_config;
mod celery_delays;
mod celery_fixes;
mod celery_loading;
mod celery_module;
mod celery_project;
mod celery_stars;
mod celery_tasks;
mod celery_usage;
mod celery_values;
mod connect;
mod spring;
mod spring_code;
mod spring_config;
mod spring_consumer;
mod spring_objects;
mod spring_source;
mod bullmq;
mod bullmq_candidates;
mod bullmq_project;
mod bullmq_receiver;
mod bullmq_unlinked;
mod bullmq_usage;
mod sidekiq;
mod sidekiq_code;
mod sidekiq_options;
mod sidekiq_processes;
mod sidekiq_routing;
mod applications;
mod flow;
mod job_severity;

pub(crate) use detect::detect;
pub(crate) use serverless::{is_included, missing_includes};
pub(crate) use sidekiq_processes::Processes as SidekiqProcesses;
pub(crate) use terraform::{find_shared_dlqs, unused_variable_files};
pub(crate) use variable_files::{VariableFiles, has_variable_file_name, is_variable_file};

use crate::input::source::{SourceFile, Sources};
use crate::model::QueueModel;
use crate::parse::program::{self, Language};
use crate::{Answers, Bounds, Error};

pub(crate) struct Reader {
    /// The stable ID in reports.
    pub(crate) system: &'static str,
    pub(crate) scope: Scope,
}

/// Whether a reader reads one file at a time, or a whole project.
pub(crate) enum Scope {
    /// Each file is self-contained.
    File(fn(&SourceFile, &Context) -> Vec<QueueModel>),
    /// Files refer to each other.
    Project {
        /// Receives all files of the system and divides them into projects. A file may be in several.
        group: for<'a> fn(Vec<&'a SourceFile>, &Sources) -> Vec<Vec<&'a SourceFile>>,
        read: fn(&[&SourceFile], &Context) -> Result<Vec<QueueModel>, Error>,
    },
}

#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    /// All inputs, including those of other systems.
    pub(crate) sources: &'a Sources,
    pub(crate) answers: &'a Answers,
    pub(crate) handlers: &'a crate::readers::aws::HandlerIndex,
    pub(crate) shared_dlqs: &'a crate::readers::aws::SharedDlqs,
    pub(crate) sidekiq_deployments: &'a Sources,
    pub(crate) variable_files: &'a VariableFiles,
    pub(crate) bounds: Bounds,
    pub(crate) regex: crate::RegexEngine,
}

impl Reader {
    /// Reads one project. If values are unresolved, the reader may run again with sample answers.
    pub(crate) fn read(&self, files: &[&SourceFile], context: &Context) -> Result<Vec<QueueModel>, Error> {
        let read = |context: &Context| {
            let models = match self.scope {
                Scope::File(read) => Ok(files.iter().flat_map(|file| read(file, context)).collect()),
                Scope::Project { read, .. } => read(files, context),
            };
            files.first().and_then(|it| context.sources.take_exceeded(it)).map_or(models, Err)
        };
        let mut models: Vec<_> = read(context)?;
        crate::input::scoped_answers::apply(&mut models, files, context, read)?;
        Ok(models)
    }

    /// Divides the files of this system into groups that are read together.
    pub(crate) fn group<'a>(
        &self,
        files: Vec<&'a SourceFile>,
        sources: &Sources,
    ) -> Vec<Vec<&'a SourceFile>> {
        match self.scope {
            Scope::File(_) => files.into_iter().map(|it| vec![it]).collect(),
            Scope::Project { group, .. } => group(files, sources),
        }
    }
}

/// Whether a config format describes SQS and Lambda.
pub(crate) fn is_aws(system: &str) -> bool {
    matches!(system, "terraform" | "cloudformation" | "serverless" | "attributes")
}

/// Whether a system is configured in an application's code and files, rather than in a template or an export.
pub(crate) fn is_application(system: &str) -> bool {
    matches!(system, "celery" | "bullmq" | "sidekiq" | "spring-kafka")
}

/// Which of the `others` define settings that the inputs of this language import.
pub(crate) fn imported_files<'a>(language: Language, sources: &Sources, others: &[&'a str]) -> Vec<&'a str> {
    let is_wanted = match language {
        Language::Python => celery_config::is_wanted,
        Language::JavaScript => bullmq_project::is_wanted,
        Language::Ruby => sidekiq::is_wanted,
        Language::Jvm => return Vec::new(),
    };
    let has_reader = |file: &&SourceFile| detect(file, sources).is_ok_and(|it| !it.is_empty());
    let mut files: Vec<_> = sources.files().iter().filter(has_reader).collect();
    files.extend(celery_stars::combining_files(&files, sources));
    program::needed_files(&files, language, sources, &is_wanted, others)
}

//! Decides, from its name and its keywords, whether a file in a directory may be part of a queue's config.

use crate::input::declaration::{declares_consumer, declares_queue, has_queue_resource};
use crate::readers::{has_variable_file_name, is_variable_file};
use crate::{Input, MAX_FILE_SIZE};
use scanner::decode;
use std::borrow::Cow;

/// What a file's name says about its syntax.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FileType {
    Terraform,
    /// JSON or YAML.
    Document,
    Properties,
    Python,
    JavaScript,
    Ruby,
    Jvm,
    /// C# or Go, which the AWS CDK supports but this crate has no reader for.
    OtherCode,
}

impl FileType {
    pub(crate) fn of(name: &str) -> Option<Self> {
        let name = base_name(name).to_ascii_lowercase();
        let (stem, extension) = name.rsplit_once('.')?;
        Some(match extension {
            "tf" | "tfvars" | "tofu" => Self::Terraform,
            "json" if Self::is_terraform_stem(stem) => Self::Terraform,
            "template" if Self::of(stem.trim_end_matches(".template")) == Some(Self::Properties) => {
                Self::Properties
            }
            "json" | "yaml" | "yml" | "template" => Self::Document,
            "properties" => Self::Properties,
            "py" => Self::Python,
            "js" | "cjs" | "mjs" | "ts" | "cts" | "mts" => Self::JavaScript,
            "rb" => Self::Ruby,
            "java" | "kt" => Self::Jvm,
            "cs" | "go" => Self::OtherCode,
            _ => return None,
        })
    }

    pub(crate) fn is_code(self) -> bool {
        !matches!(self, Self::Terraform | Self::Document | Self::Properties)
    }

    fn is_terraform_stem(stem: &str) -> bool {
        matches!(stem.rsplit_once('.'), Some((_, "tf" | "tfvars")))
    }

    /// Lowercase strings whose presence in a file's name or text suggests that a file of this type configures a queue.
    fn keywords(self) -> &'static [&'static str] {
        match self {
            Self::Terraform => &["sqs", "redrive", "visibility_timeout", "aws_lambda", "aws_sns"],
            Self::Document => &[
                // AWS
                "aws::sqs::",
                "aws::lambda::",
                "aws::serverless::",
                "aws::sns::",
                "aws::events::",
                "aws_sqs_",
                "aws_lambda_",
                "queuearn",
                "visibilitytimeout",
                "messageretentionperiod",
                "redrivepolicy",
                "eventsourcearn",
                "- sqs:",
                "- sns:",
                "${self:",
                "serverless-lift",
                "serverless.y",
                "serverless.json",
                // RabbitMQ
                "rabbit_version",
                "rabbitmq_version",
                "\"queues\"",
                "\"vhost\"",
                "apply-to",
                "x-queue-type",
                "dead-letter-exchange",
                "rabbitmq.com/v",
                // Kafka Connect and Spring
                "connector.class",
                "kafkaconnector",
                "errors.tolerance",
                "spring.kafka",
                "kafka:",
                // Sidekiq
                "sidekiq.y",
                ":queues:",
                ":max_retries:",
            ],
            Self::Properties => &["connector.class", "errors.tolerance", "kafka"],
            Self::Python => &[
                "celery",
                "acks_late",
                "broker_url",
                "broker_transport_options",
                "shared_task",
                ".apply_async(",
                "installed_apps",
                " import *",
                "constants.py",
                ".task",
                "time_limit",
                "countdown",
                "reject_on_worker_lost",
            ],
            Self::JavaScript => &[
                "bullmq",
                "bull'",
                "bull\"",
                "joboptions",
                "removeonfail",
                "attempts",
                "lockduration",
                "queue.add",
                "queue().add",
                "queue('",
                "queue(\"",
                "worker('",
                "worker(\"",
            ],
            Self::Ruby => {
                &["sidekiq", "queue_as", "queue_name", "applicationjob", "activejob::base", ".set("]
            }
            Self::Jvm => &["kafka", "retryabletopic", "defaulterrorhandler"],
            Self::OtherCode => &[],
        }
    }
}

pub(crate) fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// Whether a file is a template, or is in a language that generates config.
pub fn has_template_extension(name: &str) -> bool {
    const EXTENSIONS: &str =
        "j2 jinja jinja2 tpl tmpl tftpl gotmpl erb ejs hbs mustache liquid mako in jsonnet libsonnet cue hcl";
    let extension = base_name(name).rsplit_once('.').map_or("", |it| it.1);
    EXTENSIONS.split(' ').any(|it| it == extension)
}

/// Whether a file generates config. No reader takes it.
pub(crate) fn is_generator(name: &str) -> bool {
    has_template_extension(name) && !is_launcher(name)
}

/// Whether what a generator produces declares a queue. `stack.yaml.j2` names its format, but `stack.j2` can be any.
pub(crate) fn generates_queue(input: &Input) -> bool {
    let (rendered, extension) = input.name.rsplit_once('.').unwrap_or_default();
    let name = if FileType::of(rendered).is_some() { rendered } else { "a.yaml" };
    // A program can pass a resource's type through variables and functions.
    let is_program = matches!(extension, "jsonnet" | "libsonnet" | "cue");
    let has_type = |text: &str| {
        ["AWS::SQS::Queue'", "AWS::SQS::Queue\"", "aws_sqs_queue\""].iter().any(|it| text.contains(it))
    };
    declares_queue(&Input::new(name, input.bytes)) || (is_program && has_type(&searchable_text(input)))
}

/// Whether a file of this name is worth reading when a directory is checked.
pub fn is_candidate(name: &str) -> bool {
    const UNRELATED: [&str; 9] = [
        "package-lock.json",
        "pnpm-lock.yaml",
        "npm-shrinkwrap.json",
        ".min.js",
        ".bundle.js",
        ".d.ts",
        ".conf.template",
        ".env.template",
        ".sh.template",
    ];
    (FileType::of(name).is_some() || is_launcher(name) || is_generator(name) || has_variable_file_name(name))
        && !UNRELATED.iter().any(|it| name.ends_with(it))
}

/// Whether a file found in a directory should be passed to [`analyze`](crate::analyze()).
///
/// Binary and oversized candidates are relevant, so that they are reported as skipped.
pub fn is_relevant(input: &Input) -> bool {
    if is_variable_file(input) {
        return true;
    }
    if is_generator(input.name) {
        return generates_queue(input);
    }
    // Any file of a Terraform module may define a variable that a queue uses.
    is_candidate(input.name)
        && (input.bytes.len() > MAX_FILE_SIZE || FileType::of(input.name) == Some(FileType::Terraform) || {
            let text = searchable_text(input);
            text.contains('\0')
                || mentions_queue(input.name, &text)
                || mentions_process(input.name, &text)
                || limits_celery(input.name, &text)
                || is_cdk(&text)
                || has_queue_resource(&text)
                || declares_amqp_queue(input.name, &text)
                || is_handler(input.name, &text)
        })
}

/// The text to search for keywords. UTF-16 without a byte order mark is refused, but its ASCII shows whether that hides a queue.
pub(crate) fn searchable_text<'a>(input: &Input<'a>) -> Cow<'a, str> {
    let decoded = decode(input.bytes);
    if decoded.is_utf16_without_bom() { decoded.text.replace('\0', "").into() } else { decoded.text }
}

fn is_handler(name: &str, text: &str) -> bool {
    matches!(FileType::of(name), Some(FileType::Python | FileType::JavaScript))
        && crate::readers::aws::may_be_handler(text)
}

/// Whether a file configures a supported queue system or names its library, so that a check without it is incomplete. It may have
/// any size.
pub fn names_queue_system(input: &Input) -> bool {
    if has_variable_file_name(input.name) {
        return true;
    }
    let text = searchable_text(input);
    let libraries: &[&str] = match FileType::of(input.name) {
        Some(FileType::Python) => &["celery"],
        Some(FileType::JavaScript) => &["bullmq", "'bull'", "\"bull\"", "@nestjs/bull"],
        // It may define a variable that a queue uses, or call a module that has queues.
        Some(FileType::Terraform) if input.bytes.len() > MAX_FILE_SIZE => return true,
        Some(FileType::Document) => {
            return mentions_queue(input.name, &text) && (declares_queue(input) || declares_consumer(&text));
        }
        _ => return mentions_queue(input.name, &text),
    };
    libraries.iter().any(|it| text.contains(it))
}

/// Whether source code mentions a setting that is specific to Celery or BullMQ, even without importing that library.
pub(crate) fn mentions_job_options(text: &str) -> bool {
    ["CELERY_", "acks_late", "shared_task", "removeOnFail", "defaultJobOptions"]
        .iter()
        .any(|it| text.contains(it))
}

/// Whether a file of this name may have the command that starts a worker, or a template of its config.
pub(crate) fn is_launcher(name: &str) -> bool {
    let name = base_name(name);
    FileType::of(name).is_none()
        && (["Procfile", "Dockerfile", "fly.", "sidekiq.yml."].iter().any(|it| name.starts_with(it))
            || [".service", ".sh"].iter().any(|it| name.ends_with(it)))
}

pub(crate) fn mentions_sidekiq(name: &str, text: &str) -> bool {
    name.contains("sidekiq") || ["sidekiq", "Sidekiq", "SIDEKIQ"].iter().any(|it| text.contains(it))
}

/// Whether a file may start a Celery worker with a time limit.
pub(crate) fn limits_celery(name: &str, text: &str) -> bool {
    (is_launcher(name) || FileType::of(name) == Some(FileType::Document))
        && text.contains("-time-limit")
        && text.contains("celery")
}

/// Whether a file may say which queues a Sidekiq process serves.
pub(crate) fn mentions_process(name: &str, text: &str) -> bool {
    (is_launcher(name) || FileType::of(name) == Some(FileType::Document)) && mentions_sidekiq(name, text)
}

pub(crate) fn mentions_queue(name: &str, text: &str) -> bool {
    let (name, text) = (base_name(name).to_ascii_lowercase(), text.to_ascii_lowercase());
    FileType::of(&name)
        .is_some_and(|it| it.keywords().iter().any(|it| name.contains(it) || text.contains(it)))
}

/// Whether source code uses the SQS module of the AWS CDK, in any of its languages.
pub(crate) fn is_cdk(text: &str) -> bool {
    ["aws-cdk-lib", "@aws-cdk/", "aws_cdk", "awscdk", "Amazon.CDK"].iter().any(|it| text.contains(it))
        && ["aws-sqs", "aws_sqs", "awssqs", "services.sqs", "AWS.SQS"].iter().any(|it| text.contains(it))
}

/// Whether source code declares a queue through a RabbitMQ client library.
pub(crate) fn declares_amqp_queue(name: &str, text: &str) -> bool {
    let has = |words: &[&str]| words.iter().any(|it| text.contains(it));
    FileType::of(name).is_some_and(FileType::is_code)
        && (has(&["queueDeclare(", "QueueDeclare(", "queue_declare(", "declare_queue(", "assertQueue("])
            || (has(&["springframework.amqp"]) && has(&["QueueBuilder", " Queue(", "@Queue"])))
}

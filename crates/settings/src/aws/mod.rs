//! Queues of SQS, functions of Lambda and what connects them, from whatever format, and the rules that their settings make.

mod case;
mod dlq;
mod editor;
mod handlers;
mod index;
mod inputs;
mod limits;
mod patches;
mod pushed;
mod spare;
mod template;
mod values;

pub(crate) use dlq::is_dlq_name;
pub(crate) use editor::Editor;
pub(crate) use handlers::{Handler, HandlerIndex, may_be_handler};
pub(crate) use inputs::{Inputs, MAX_INPUTS, is_setting};
pub(crate) use limits::Limit;
pub(crate) use pushed::PERMISSION as DLQ_PERMISSION;
pub(crate) use values::{is_stream, partial, redrive, sources};

use crate::edit::Group;
use crate::fact::Fact;
use crate::model::QueueModel;
use crate::readers::Context;
use crate::source::Span;
use crate::tree::Node;
use case::Case;
use index::Index;
use std::collections::{BTreeMap, BTreeSet};

/// What a queue has when nobody sets it, in seconds.
pub(crate) const VISIBILITY: i64 = 30;
pub(crate) const RETENTION: i64 = 345_600;
/// What a function has when nobody sets it, in seconds.
pub(crate) const TIMEOUT: i64 = 3;
/// Messages of one batch when nobody says so.
pub(crate) const BATCH: i64 = 10;

/// The longest time that SQS hides a message, and the longest that it keeps one, in seconds.
const LONGEST_LEASE: i64 = 43_200;
pub(crate) const LONGEST_RETENTION: i64 = 1_209_600;

/// Everything of a text that has to do with queues.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stack {
    pub(crate) queues: Vec<Queue>,
    pub(crate) functions: Vec<Function>,
    pub(crate) mappings: Vec<Mapping>,
    /// What dead letters of functions, topics and rules are sent to.
    pub(crate) letterboxes: Vec<String>,
    /// Functions that are called by something that waits for no answer.
    pub(crate) calls: Vec<String>,
    /// Other names of functions: an alias or a version, and the function.
    pub(crate) aliases: Vec<(String, String)>,
    /// References to functions that a schedule invokes. Those that are also in `calls` have other triggers.
    pub(crate) schedules: Vec<String>,
    /// References to functions that S3 notifications invoke.
    pub(crate) uploads: Vec<String>,
    /// The names of functions on Lambda Managed Instances, which may run longer.
    pub(crate) managed_functions: Vec<String>,
    pub(crate) handlers: Vec<Handler>,
    /// References to queues that are subscribed to an SNS topic.
    pub(crate) subscribers: Vec<String>,
    /// Where a queue names the AWS managed KMS key, by the queue's name.
    pub(crate) managed_keys: BTreeMap<String, Span>,
    pub(crate) inputs: Inputs,
}

/// Of a function's asynchronous triggers, the one whose events are hardest to recover.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Trigger {
    #[default]
    Message,
    Upload,
    Schedule,
}

/// What the rules need to know about an AWS queue besides its settings.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Details {
    pub(crate) out_of_range: Option<limits::OutOfRange>,
    pub(crate) trigger: Trigger,
    /// A function consumes the DLQ.
    pub(crate) has_dlq_consumer: bool,
    /// The handler throws part-way through a batch, and deletes no message itself.
    pub(crate) throws_in_batch: bool,
    /// Where a queue that is subscribed to an SNS topic names the AWS managed KMS key.
    pub(crate) managed_key: Option<Span>,
    /// Another deployment may give the queue or its DLQ other settings or instances.
    pub(crate) queue_varies: bool,
    /// Likewise for any of its consumers.
    pub(crate) consumer_varies: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Queue {
    pub(crate) span: Span,
    /// What the file calls it, and what references to it contain.
    pub(crate) name: String,
    /// The queue's own name, by which an ARN ends.
    pub(crate) own_name: Option<String>,
    pub(crate) visibility: Fact,
    pub(crate) retention: Fact,
    pub(crate) delay: Fact,
    pub(crate) fifo: Fact,
    pub(crate) redrive: Redrive,
    /// The queues that may send it their dead letters; none: all may.
    pub(crate) sources: Option<Vec<String>>,
    pub(crate) group: Option<Group>,
    /// Where to change it is a command, not a line.
    pub(crate) url: Option<String>,
}

/// Where a queue sends what fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Redrive {
    None,
    /// It is set, and stands elsewhere.
    Unknown(String),
    To {
        dlq: String,
        tries: Fact,
        /// Where the number can be changed.
        place: Option<Span>,
    },
}

/// How a function is declared; each form has its own property for a DLQ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Declaration {
    /// `AWS::Lambda::Function` or `aws_lambda_function`.
    Resource,
    /// `AWS::Serverless::Function`.
    Sam,
    /// A Terraform function whose DLQ is unknown: its module's source is not available, or its destination may not be created.
    Module,
    /// A function in `serverless.yml`.
    Serverless,
}

#[derive(Clone, Debug)]
pub(crate) struct Function {
    pub(crate) declaration: Declaration,
    pub(crate) name: String,
    pub(crate) own_name: Option<String>,
    pub(crate) timeout: Fact,
    pub(crate) reserved: Fact,
    /// It has a DLQ or a destination for failures of asynchronous calls.
    pub(crate) keeps_failures: bool,
    /// Something calls it without waiting for an answer.
    pub(crate) is_pushed: bool,
    /// How often an asynchronous call is tried again.
    pub(crate) retries: Fact,
    pub(crate) group: Option<Group>,
}

#[derive(Clone, Debug)]
pub(crate) struct Mapping {
    pub(crate) name: String,
    pub(crate) queue: String,
    pub(crate) function: String,
    pub(crate) batch: Fact,
    pub(crate) window: Fact,
    pub(crate) partial: Fact,
    pub(crate) max_concurrency: Fact,
    pub(crate) has_filter: bool,
    pub(crate) group: Option<Group>,
    /// Where the maximum concurrency can be changed or added.
    pub(crate) scaling: Option<Group>,
}

impl Stack {
    /// Records a queue's KMS key, which may be an alias or an alias's ARN.
    pub(crate) fn add_key(&mut self, queue: &str, key: Option<&Node>) {
        let is_managed =
            |key: &&Node| key.interpolated().is_some_and(|it| it.rsplit(':').next() == Some("alias/aws/sqs"));
        self.managed_keys.extend(key.filter(is_managed).map(|key| (queue.to_owned(), key.span)));
    }

    /// Each queue with each of its readers, then what is pushed; empty where there is none of them.
    pub(crate) fn models(&self, context: &Context) -> Vec<QueueModel> {
        self.models_with(context, None)
    }

    pub(crate) fn models_with(&self, context: &Context, editor: Option<&dyn Editor>) -> Vec<QueueModel> {
        let Context { sources, answers, bounds, .. } = *context;
        let index = Index::of(self, context.handlers);
        let case = |queue, function, mapping| Case {
            index: &index,
            editor,
            sources,
            answers,
            bounds,
            queue,
            function,
            mapping,
        };
        let (mut models, mut with_varying_consumer) = (Vec::new(), BTreeSet::new());
        for (at, mapping) in self.mappings.iter().enumerate() {
            let (queue, function) = index.link(at);
            let mut model = case(queue, function, Some(mapping)).model();
            let function = function.map(|it| it.name.as_str());
            self.state_inputs(&mut model, function);
            if self.inputs.has(&mapping.name) || function.is_some_and(|it| self.inputs.has(it)) {
                with_varying_consumer.insert(model.queue.clone());
            }
            models.push(model);
        }
        let consumed = models.len();
        for queue in self.queues.iter().filter(|it| index.readers(Some(it)).next().is_none()) {
            let case = case(Some(queue), None, None);
            if !index.is_letterbox(queue) || matches!(queue.redrive, Redrive::To { .. }) {
                models.push(case.model());
            } else if !index.has_source_queue(queue) {
                models.push(case.dlq_model(queue));
            }
        }
        for (function, trigger) in index.pushed() {
            let mut model =
                pushed::model(function, index.spare.for_function(function), editor, sources, answers);
            model.aws.trigger = trigger;
            models.push(model);
        }
        for model in &mut models[consumed..] {
            self.state_inputs(model, None);
        }
        for model in &mut models {
            model.aws.consumer_varies =
                self.inputs.has(Inputs::ANY_CONSUMER) || with_varying_consumer.contains(&model.queue);
        }
        models
    }
}

//! The format-independent AWS model: SQS queues, Lambda functions and the event source mappings that connect them.

mod case;
mod dlq;
mod editor;
mod handlers;
mod failure_list;
mod index;
mod inputs;
mod limits;
mod patches;
mod pushed;
mod shared_dlqs;
mod spare;
pub(crate) mod spelling;
mod template;
mod values;

pub(crate) use dlq::is_dlq_name;
pub(crate) use editor::Editor;
pub(crate) use handlers::{Handler, HandlerIndex, may_be_handler};
pub(crate) use inputs::{Inputs, MAX_INPUTS, is_new_input, is_setting};
pub(crate) use limits::Limit;
pub(crate) use pushed::PERMISSION as DLQ_PERMISSION;
pub(crate) use shared_dlqs::SharedDlqs;
pub(crate) use values::{is_stream, partial, redrive, sources};

use crate::Text;
use crate::fixes::edit::Group;
use crate::input::source::Span;
use crate::model::QueueModel;
use crate::model::fact::Fact;
use crate::readers::Context;
use crate::readers::parking::{self, Purpose};
use crate::tree::Node;
use case::Case;
use index::Index;
use std::collections::{BTreeMap, BTreeSet};

/// The default visibility timeout and retention period of an SQS queue, in seconds.
pub(crate) const VISIBILITY: i64 = 30;
pub(crate) const RETENTION: i64 = 345_600;
/// The default timeout of a Lambda function, in seconds.
pub(crate) const TIMEOUT: i64 = 3;
/// The default batch size of an event source mapping.
pub(crate) const BATCH: i64 = 10;

/// The maximum visibility timeout and retention period of an SQS queue, in seconds.
const MAX_VISIBILITY_TIMEOUT: i64 = 43_200;
pub(crate) const LONGEST_RETENTION: i64 = 1_209_600;

/// The queue-related resources of one template or configuration.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stack {
    pub(crate) queues: Vec<Queue>,
    pub(crate) functions: Vec<Function>,
    pub(crate) mappings: Vec<Mapping>,
    /// References to the DLQs of functions, topics and rules.
    pub(crate) dlqs: Vec<String>,
    /// The names of the queues whose output another module may use as its DLQ.
    pub(crate) exported_dlqs: BTreeSet<String>,
    /// References to functions that are invoked asynchronously.
    pub(crate) calls: Vec<String>,
    /// Pairs of a function alias or version, and the function that it refers to.
    pub(crate) aliases: Vec<(String, String)>,
    /// References to functions that a schedule invokes. A function with other triggers is also in `calls` or `uploads`.
    pub(crate) schedules: Vec<String>,
    /// References to functions that S3 notifications invoke.
    pub(crate) uploads: Vec<String>,
    /// The names of functions on Lambda Managed Instances, which may run longer.
    pub(crate) managed_functions: Vec<String>,
    pub(crate) handlers: Vec<Handler>,
    /// References to the queues that a service sends to as itself, without a role of the account.
    pub(crate) deliveries: Vec<(String, Sender)>,
    /// Where a queue names the AWS managed KMS key, by the queue's name.
    pub(crate) managed_keys: BTreeMap<String, Span>,
    /// The message and position of a misspelled setting, by its resource's name.
    pub(crate) misspellings: BTreeMap<String, (Text, Span)>,
    pub(crate) inputs: Inputs,
}

/// A service that sends messages to a queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Sender {
    Sns,
    EventBridge,
    S3,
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
    /// The files define the function that consumes the queue.
    pub(crate) has_function: bool,
    /// A function consumes the DLQ.
    pub(crate) has_dlq_consumer: bool,
    /// The handler throws part-way through a batch, and deletes no message itself.
    pub(crate) throws_in_batch: bool,
    /// Where the queue names the AWS managed KMS key, and a service that sends to it but cannot use that key.
    pub(crate) managed_key: Option<(Span, Sender)>,
    /// Where the queue's redrive policy has a key that SQS rejects, or lacks its DLQ.
    pub(crate) rejected_policy: Option<Span>,
    /// The message and position of a misspelled setting.
    pub(crate) misspelling: Option<(Text, Span)>,
    /// Another deployment may give the queue or its DLQ other settings or instances.
    pub(crate) queue_varies: bool,
    /// Another deployment may give any of its consumers other settings or instances.
    pub(crate) consumer_varies: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Queue {
    pub(crate) span: Span,
    /// The logical ID or resource address, which references use.
    pub(crate) name: String,
    /// The physical queue name, which is the last part of its ARN.
    pub(crate) own_name: Option<String>,
    pub(crate) visibility: Fact,
    pub(crate) retention: Fact,
    pub(crate) delay: Fact,
    pub(crate) fifo: Fact,
    pub(crate) redrive: Redrive,
    /// The source queues that its redrive allow policy permits; `None` permits all.
    pub(crate) sources: Option<Vec<String>>,
    pub(crate) group: Option<Group>,
    /// The URL of a live queue. Its fixes are AWS CLI commands instead of edits.
    pub(crate) url: Option<String>,
}

/// A queue's redrive policy: where it sends failed messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Redrive {
    None,
    /// The policy is set, but defined outside the inputs under this name.
    Unknown(String),
    To {
        dlq: String,
        tries: Fact,
        /// The span of the `maxReceiveCount` value, if it can be edited.
        place: Option<Span>,
        /// Where the policy has a key that SQS rejects, or lacks its DLQ.
        rejected: Option<Span>,
    },
}

impl Redrive {
    fn rejected(&self) -> Option<Span> {
        if let Redrive::To { rejected, .. } = self { *rejected } else { None }
    }

    /// Marks the policy as only a part of the one that is deployed, so that its keys prove nothing.
    pub(crate) fn assume_valid(&mut self) {
        if let Redrive::To { rejected, .. } = self {
            *rejected = None;
        }
    }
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
    /// Whether it has a DLQ or an on-failure destination for asynchronous invocations.
    pub(crate) keeps_failures: bool,
    /// Whether it is invoked asynchronously.
    pub(crate) is_pushed: bool,
    /// How many times Lambda retries a failed asynchronous invocation.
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

    /// Whether a queue that nothing here uses as a DLQ may still hold failures, by its name or by its use in another module.
    fn purpose(&self, queue: &Queue, shared_dlqs: &SharedDlqs) -> Option<Purpose> {
        let by_name = queue.own_name.iter().chain([&queue.name]).find_map(|it| parking::purpose(it));
        let has_shared_name = queue.own_name.as_deref().is_some_and(|it| shared_dlqs.may_include(it));
        let may_be_shared = has_shared_name || self.exported_dlqs.contains(&queue.name);
        by_name.or(may_be_shared.then_some(Purpose::Unknown))
    }

    /// One model per event source mapping, then per queue without a consumer, then per asynchronously invoked function. A DLQ
    /// with no consumer or redrive policy is covered by its source queue's model, if there is one.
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
            self.report_misspelling(&mut model, function);
            if self.inputs.has(&mapping.name) || function.is_some_and(|it| self.inputs.has(it)) {
                with_varying_consumer.insert(model.queue.clone());
            }
            models.push(model);
        }
        let consumed = models.len();
        for queue in self.queues.iter().filter(|it| index.readers(Some(it)).next().is_none()) {
            let case = case(Some(queue), None, None);
            if !index.is_dlq(queue) || matches!(queue.redrive, Redrive::To { .. }) {
                let mut model = case.model();
                let purpose = self.purpose(queue, context.shared_dlqs);
                if let Some(purpose) = purpose.filter(|_| queue.redrive == Redrive::None) {
                    parking::review(&mut model, purpose, answers);
                }
                models.push(model);
            } else if !index.has_source_queue(queue) {
                models.push(case.dlq_model(queue));
            }
        }
        for (function, trigger) in index.pushed() {
            let mut model =
                pushed::model(function, index.spare.for_function(function), editor, sources, answers);
            model.aws.trigger = trigger;
            if trigger == Trigger::Schedule {
                model.note(&crate::rules::one_try::RULE, crate::rules::push_drops::NEXT_RUN);
            }
            models.push(model);
        }
        for model in &mut models[consumed..] {
            self.state_inputs(model, None);
            self.report_misspelling(model, None);
        }
        for model in &mut models {
            model.aws.consumer_varies =
                self.inputs.has(Inputs::ANY_CONSUMER) || with_varying_consumer.contains(&model.queue);
        }
        models
    }
}

//! Answers for one queue. `orders/longest_run=900` answers `longest_run` for the queue `orders` only.

use crate::collect::CollectTree as _;
use crate::input::answers::is_question;
use crate::input::source::SourceFile;
use crate::model::QueueModel;
use crate::readers::{Context, Reader, is_aws};
use crate::{Error, QueueReport};
use std::collections::{BTreeMap, BTreeSet};

/// The prefixes that select a queue, from the widest to the narrowest.
fn scopes(file: &str, queue: &str, consumer: Option<&str>) -> Vec<String> {
    let mut scopes = vec![format!("{queue}/")];
    scopes.extend((!file.is_empty()).then(|| format!("{file}:{queue}/")));
    if let Some(consumer) = consumer {
        scopes.extend(scopes.clone().into_iter().map(|it| format!("{it}{consumer}/")));
    }
    scopes
}

/// Reads the project again for each distinct set of scoped answers, and replaces the models that they select.
pub(crate) fn apply(
    models: &mut [QueueModel],
    files: &[&SourceFile],
    context: &Context,
    read: impl Fn(&Context) -> Result<Vec<QueueModel>, Error>,
) -> Result<(), Error> {
    if !context.answers.has_scopes() {
        return Ok(());
    }
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (index, model) in models.iter().enumerate() {
        let file = context.sources.get(model.span.file).or(files.first().copied()).map_or("", |it| &it.name);
        let scopes = scopes(file, &model.queue, model.consumer.as_deref());
        let answers = scopes.iter().flat_map(|it| context.answers.take_scoped(it, is_question));
        groups.entry(answers.collect::<Vec<_>>()).or_default().push(index);
    }
    groups.remove(&Vec::new());
    let identities = identities(models);
    for (scoped, indexes) in groups {
        let mut answers = context.answers.clone();
        for (id, answer) in scoped {
            answers.give(id, answer);
        }
        let answered = read(&Context { answers: &answers, ..*context })?;
        let mut answered: BTreeMap<_, _> =
            self::identities(&answered).into_iter().zip(answered).collect_tree();
        for index in indexes {
            if let Some(model) = answered.remove(&identities[index]) {
                models[index] = model;
            }
        }
    }
    Ok(())
}

/// Each model's queue and consumer, and how many earlier models have the same.
fn identities(models: &[QueueModel]) -> Vec<(String, Option<String>, usize)> {
    let mut counts = BTreeMap::new();
    let identity = |model: &QueueModel| {
        let key = (model.queue.clone(), model.consumer.clone());
        let count = *counts.entry(key.clone()).and_modify(|it| *it += 1).or_insert(0);
        (key.0, key.1, count)
    };
    models.iter().map(identity).collect()
}

/// Clears `answer_id` on the questions that a numeric answer does not resolve, such as one about a queue's name.
pub(crate) fn mark_unanswerable(
    queues: &mut [QueueReport],
    reader: &Reader,
    files: &[&SourceFile],
    context: &Context,
) {
    let is_value = |id: &str| id.starts_with("value:");
    let mut answers = context.answers.clone();
    let mut open = queues.iter().flat_map(|it| &it.questions).filter(|it| is_value(&it.id)).peekable();
    if open.peek().is_none() {
        return;
    }
    answers.give_all(open.map(|it| it.id.as_str()), 1);
    let models = reader.read(files, &Context { answers: &answers, ..*context }).unwrap_or_default();
    let asks = models.iter().flat_map(|model| model.asks.iter().map(move |it| (&model.queue, &it.id)));
    let remaining: BTreeSet<_> = asks.filter(|it| is_value(it.1)).collect_tree();
    for queue in queues {
        for question in queue.questions.iter_mut().filter(|it| remaining.contains(&(&queue.name, &it.id))) {
            question.answer_id = None;
        }
    }
}

/// Prefixes each answer ID with the first scope that selects the fewest queues, unless all queues share the answer.
pub(crate) fn add_scopes(queues: &mut [QueueReport]) {
    let scopes_of = |it: &QueueReport| scopes(&it.location.file, &it.name, it.consumer.as_deref());
    let mut counts = BTreeMap::<_, usize>::new();
    for scope in queues.iter().flat_map(scopes_of) {
        *counts.entry(scope).or_default() += 1;
    }
    for queue in queues {
        let scope = scopes_of(queue).into_iter().min_by_key(|it| counts[it]).unwrap_or_default();
        // A template's variable, the broker's version and an operator policy are the same for every queue.
        let is_shared = |id: &str| {
            id == "broker_version"
                || id.starts_with("operator_policy:")
                || (is_aws(queue.system) && id.starts_with("value:"))
        };
        for id in
            queue.questions.iter_mut().filter_map(|it| it.answer_id.as_mut()).filter(|it| !is_shared(it))
        {
            id.insert_str(0, &scope);
        }
    }
}

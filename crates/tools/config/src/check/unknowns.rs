//! Tries sample values for unknowns: reports the rules that every sample violates, and drops questions that have no effect.
//!
//! For example, `visibility = 6 * var.timeout` with `timeout = var.timeout` is fine for any value of the variable.

use crate::check::checker::Checker;
use crate::input::source::SourceFile;
use crate::model::{Ask, QueueModel};
use crate::readers::{Context, Reader, is_aws};
use crate::rules::deploy_refused::{self, Constraint};
use crate::{Answer, AnswerKind, Consequence, Diagnostic, Measure, OpenQuestion, QueueReport, Rule};
use std::collections::BTreeMap;

/// The sample values, in ascending order. They cover booleans, counts and seconds.
const VALUES: [i64; 10] = [0, 1, 2, 5, 10, 60, 600, 3600, 86_400, 1_209_600];

/// The values that the other unknowns are held at while one varies.
const BASELINES: [i64; 2] = [10, 600];

/// The most unknowns per queue. Each sample reads the project again, so beyond this or the size limits below, none is sampled.
const MAX_UNKNOWNS: usize = 4;
const MAX_PROJECT_SIZE: usize = 250_000;
const MAX_SOURCE_FILE_SIZE: usize = 20_000;

/// The result for one queue with one value of one unknown.
struct Sample<'a> {
    id: &'a str,
    baseline: i64,
    rules: Vec<&'static str>,
    /// Whether the value answered the question without raising a new one about missing config.
    is_resolved: bool,
}

pub(crate) fn sample(
    queues: &mut [QueueReport],
    reader: &Reader,
    files: &[&SourceFile],
    checker: &mut Checker,
) {
    let slots = assign_slots(queues);
    let size: usize = files.iter().map(|it| it.text().len()).sum();
    // The readers of source code ask only for values that matter, and would parse a whole application for each sample.
    let limit = match files {
        _ if is_aws(reader.system) => MAX_PROJECT_SIZE,
        [_] => MAX_SOURCE_FILE_SIZE,
        _ => return,
    };
    if slots.is_empty() || size > limit {
        return;
    }
    let context = checker.context;
    let read = |value_of: &dyn Fn(usize) -> i64| {
        let mut answers = context.answers.clone();
        for (id, slot) in &slots {
            answers.give(id, value_of(*slot));
        }
        reader.read(files, &Context { answers: &answers, ..context }).unwrap_or_default()
    };
    let mut samples: Vec<Vec<Sample>> = queues.iter().map(|_| Vec::new()).collect();
    for slot in (0..MAX_UNKNOWNS).filter(|slot| slots.values().any(|it| it == slot)) {
        for (baseline, value) in BASELINES.into_iter().flat_map(|it| VALUES.map(|value| (it, value))) {
            let models = read(&|it| if it == slot { value } else { baseline });
            for (queue, samples) in queues.iter().zip(&mut samples) {
                let Some(id) = varied(queue, &slots, slot) else { continue };
                let Some(model) = model_of(queue, &models) else { continue };
                if model.violated.iter().all(|(it, _)| *it != Constraint::OutOfRange) {
                    // A value also matters if it raises a question that is not asked yet.
                    let is_new =
                        |ask: &Ask| ask.missing.is_some() && queue.questions.iter().all(|it| it.id != ask.id);
                    let is_resolved = model.asks.iter().all(|it| it.id != *id && !is_new(it));
                    samples.push(Sample {
                        id,
                        baseline,
                        rules: checker.rule_ids(model, model.behavior),
                        is_resolved,
                    });
                }
            }
        }
    }
    let examples = BASELINES.map(|baseline| read(&|_| baseline));
    for (queue, samples) in queues.iter_mut().zip(&samples).filter(|(_, it)| !it.is_empty()) {
        for models in &examples {
            let diagnostics = model_of(queue, models).map(|it| checker.diagnostics(it));
            add_invariant(queue, diagnostics.unwrap_or_default(), samples);
        }
        queue.questions.retain_mut(|it| !slots.contains_key(&it.id) || refine(it, samples));
    }
}

fn unknowns(queue: &QueueReport) -> impl Iterator<Item = &String> {
    queue.questions.iter().filter(|it| it.is_sampled).map(|it| &it.id)
}

/// Assigns each unknown a slot, a group that varies together. Unknowns that share no queue can share a slot, so the number of
/// samples does not grow with the project.
fn assign_slots(queues: &[QueueReport]) -> BTreeMap<String, usize> {
    let mut neighbors: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for queue in queues.iter().filter(|it| unknowns(it).count() <= MAX_UNKNOWNS) {
        for id in unknowns(queue) {
            neighbors.entry(id).or_default().extend(unknowns(queue));
        }
    }
    let mut slots = BTreeMap::new();
    for (index, (id, others)) in neighbors.into_iter().enumerate() {
        let mut candidates = (index..index + MAX_UNKNOWNS).map(|it| it % MAX_UNKNOWNS);
        if let Some(slot) = candidates.find(|slot| others.iter().all(|it| slots.get(*it) != Some(slot))) {
            slots.insert(id.clone(), slot);
        }
    }
    slots
}

/// The queue's unknown in a slot. A queue is sampled only if each of its unknowns has a slot of its own.
fn varied<'a>(queue: &QueueReport, slots: &'a BTreeMap<String, usize>, slot: usize) -> Option<&'a str> {
    let own: Vec<_> = unknowns(queue).map(|id| slots.get_key_value(id)).collect::<Option<_>>()?;
    own.iter().find(|(_, it)| **it == slot && own.len() <= MAX_UNKNOWNS).map(|(id, _)| id.as_str())
}

fn model_of<'a>(queue: &QueueReport, models: &'a [QueueModel]) -> Option<&'a QueueModel> {
    models.iter().find(|it| it.queue == queue.name && it.consumer == queue.consumer)
}

/// Adds the candidates that hold in every sample, without the parts that depend on the sampled value.
fn add_invariant(queue: &mut QueueReport, candidates: Vec<Diagnostic>, samples: &[Sample]) {
    for candidate in candidates {
        let rule = candidate.rule;
        let is_new = *rule != deploy_refused::RULE && queue.diagnostics.iter().all(|it| it.rule != rule);
        if is_new && samples.iter().all(|it| it.rules.contains(&rule.id)) {
            let index = queue.diagnostics.partition_point(|it| it.rule.rank() < rule.rank());
            let general = Diagnostic {
                message: rule.message,
                measure: Measure::default(),
                fix: None,
                adjustable: None,
                ..candidate
            };
            queue.diagnostics.insert(index, general);
        }
    }
}

/// Fills in what a higher or lower value would add, and returns whether the question is still needed.
fn refine(question: &mut OpenQuestion, samples: &[Sample]) -> bool {
    let own: Vec<_> = samples.iter().filter(|it| it.id == question.id).collect();
    if own.is_empty() || own.iter().any(|it| !it.is_resolved) {
        return true;
    }
    let consequence = |answer| {
        let is_added = |id: &&'static str| {
            own.chunk_by(|a, b| a.baseline == b.baseline).any(|series| {
                let has = |sample: &&Sample| sample.rules.contains(id);
                match answer {
                    Answer::Less => has(&series[0]) && !series.last().is_some_and(has),
                    _ => !has(&series[0]) && series.iter().any(has),
                }
            })
        };
        let rules: Vec<_> = Rule::all().iter().map(|it| it.id).filter(is_added).collect();
        (!rules.is_empty()).then_some(Consequence { answer, rules, threshold: None })
    };
    question.consequences = [Answer::More, Answer::Less].into_iter().filter_map(consequence).collect();
    for it in question.consequences.iter_mut().filter(|_| question.kind == AnswerKind::Truth) {
        it.answer = if it.answer == Answer::More { Answer::Yes } else { Answer::No };
    }
    !question.consequences.is_empty()
}

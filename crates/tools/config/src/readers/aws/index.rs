//! Resolves the references between a stack's resources once, because a large file has thousands of them.

use super::handlers::OnFailure;
use super::spare::SpareDlqs;
use super::{Function, HandlerIndex, Mapping, Queue, Redrive, Sender, Stack, Trigger, is_dlq_name};
use crate::collect::CollectTree as _;
use crate::input::source::Span;
use std::collections::{BTreeMap, BTreeSet};

/// Indexes into the stack's queues or functions, by name.
type Names<'a> = BTreeMap<&'a str, usize>;

pub(super) struct Index<'a> {
    pub(super) stack: &'a Stack,
    queues: Names<'a>,
    functions: Names<'a>,
    /// Indexes by physical name, which is the last part of an ARN.
    own_queues: Names<'a>,
    own_functions: Names<'a>,
    /// For each event source mapping, the indexes of its queue and its function.
    links: Vec<(Option<usize>, Option<usize>)>,
    /// For each queue, the indexes of its event source mappings. `of_functions` is the same for functions.
    of_queues: Vec<Vec<usize>>,
    of_functions: Vec<Vec<usize>>,
    /// For each queue, whether it is a DLQ.
    dlqs: Vec<bool>,
    /// The DLQs that a redrive policy names.
    redrive_targets: BTreeSet<usize>,
    /// The first service that sends to each queue without a role.
    senders: BTreeMap<usize, Sender>,
    /// What each function's code does when a message fails, by the function's name.
    handlers: BTreeMap<&'a str, OnFailure>,
    pub(super) spare: SpareDlqs<'a>,
}

/// The index of the resource that a reference names. A trailing attribute is ignored: `${a.b.arn}` means `a.b`.
fn place(reference: &str, names: &Names, own: &Names) -> Option<usize> {
    // The name at the end of an ARN may contain colons of its own, as `${AWS::StackName}` does.
    let mut tails = reference.match_indices(':').map(|(at, _)| &reference[at + 1..]);
    if let Some(found) =
        tails.find_map(|it| own.get(it)).or_else(|| names.get(reference.strip_suffix(".Arn")?))
    {
        return Some(*found);
    }
    let reference = reference.trim_start_matches("${").trim_end_matches('}');
    if let Some(exact) = names.get(reference) {
        return Some(*exact);
    }
    let is_part = |it: char| it.is_alphanumeric() || it == '_' || it == '-' || it == '.';
    for mut part in reference.split(|it| !is_part(it)) {
        while !part.is_empty() {
            if let Some(found) = names.get(part) {
                return Some(*found);
            }
            part = part.rfind('.').map_or("", |it| &part[..it]);
        }
    }
    own.get(reference.rsplit([':', '/']).next()?).copied()
}

impl<'a> Index<'a> {
    pub(super) fn of(stack: &'a Stack, handlers: &HandlerIndex) -> Self {
        let Stack { queues, functions, mappings, .. } = stack;
        let mut index = Index {
            stack,
            queues: queues.iter().enumerate().map(|(at, it)| (it.name.as_str(), at)).collect_tree(),
            functions: functions.iter().enumerate().map(|(at, it)| (it.name.as_str(), at)).collect_tree(),
            own_queues: queues
                .iter()
                .enumerate()
                .filter_map(|(at, it)| Some((it.own_name.as_deref()?, at)))
                .collect_tree(),
            own_functions: functions
                .iter()
                .enumerate()
                .filter_map(|(at, it)| Some((it.own_name.as_deref()?, at)))
                .collect_tree(),
            links: Vec::new(),
            of_queues: vec![Vec::new(); queues.len()],
            of_functions: vec![Vec::new(); functions.len()],
            dlqs: queues
                .iter()
                .map(|it| {
                    it.sources.as_ref().is_some_and(|it| !it.is_empty())
                        || is_dlq_name(&it.name)
                        || it.own_name.as_deref().is_some_and(is_dlq_name)
                })
                .collect_tree(),
            redrive_targets: BTreeSet::new(),
            senders: BTreeMap::new(),
            handlers: handlers.functions(&stack.handlers),
            spare: SpareDlqs::default(),
        };
        for (alias, function) in &stack.aliases {
            if let Some(function) = place(function, &index.functions, &index.own_functions) {
                index.functions.insert(alias, function);
            }
        }
        for (at, mapping) in mappings.iter().enumerate() {
            let queue = place(&mapping.queue, &index.queues, &index.own_queues);
            let function = place(&mapping.function, &index.functions, &index.own_functions);
            if let Some(queue) = queue {
                index.of_queues[queue].push(at);
            }
            if let Some(function) = function {
                index.of_functions[function].push(at);
            }
            index.links.push((queue, function));
        }
        let dlqs = queues
            .iter()
            .filter_map(|it| if let Redrive::To { dlq, .. } = &it.redrive { Some(dlq) } else { None });
        index.redrive_targets =
            dlqs.clone().filter_map(|it| place(it, &index.queues, &index.own_queues)).collect_tree();
        for (queue, sender) in &stack.deliveries {
            if let Some(at) = place(queue, &index.queues, &index.own_queues) {
                index.senders.entry(at).and_modify(|it| *it = (*it).min(*sender)).or_insert(*sender);
            }
        }
        for dlq in dlqs.chain(&stack.dlqs) {
            if let Some(at) = place(dlq, &index.queues, &index.own_queues) {
                index.dlqs[at] = true;
            }
        }
        index.spare = SpareDlqs::of(&index);
        index
    }

    pub(super) fn queue(&self, reference: &str) -> Option<&'a Queue> {
        place(reference, &self.queues, &self.own_queues).map(|it| &self.stack.queues[it])
    }

    /// The queue and the function of the event source mapping at this index.
    pub(super) fn link(&self, mapping: usize) -> (Option<&'a Queue>, Option<&'a Function>) {
        let (queue, function) = self.links[mapping];
        (queue.map(|it| &self.stack.queues[it]), function.map(|it| &self.stack.functions[it]))
    }

    fn place_of(&self, queue: &Queue) -> usize {
        self.queues.get(queue.name.as_str()).copied().unwrap_or_default()
    }

    /// The event source mappings that consume a queue.
    pub(super) fn readers(&self, queue: Option<&Queue>) -> impl Iterator<Item = &'a Mapping> {
        let places = queue.map_or(&[][..], |it| &self.of_queues[self.place_of(it)]);
        places.iter().map(|it| &self.stack.mappings[*it])
    }

    /// The event source mappings that invoke a function.
    pub(super) fn feeds(&self, function: &Function) -> impl Iterator<Item = &'a Mapping> {
        let places = self.functions.get(function.name.as_str()).map_or(&[][..], |it| &self.of_functions[*it]);
        places.iter().map(|it| &self.stack.mappings[*it])
    }

    pub(super) fn is_dlq(&self, queue: &Queue) -> bool {
        self.dlqs.get(self.place_of(queue)) == Some(&true)
    }

    /// Where a queue names the AWS managed key, if a service that cannot use it sends to the queue.
    pub(super) fn unusable_key(&self, queue: &Queue) -> Option<(Span, Sender)> {
        Some((*self.stack.managed_keys.get(&queue.name)?, *self.senders.get(&self.place_of(queue))?))
    }

    pub(super) fn on_failure(&self, function: &Function) -> Option<OnFailure> {
        self.handlers.get(function.name.as_str()).copied()
    }

    pub(super) fn has_source_queue(&self, dlq: &Queue) -> bool {
        self.redrive_targets.contains(&self.place_of(dlq))
    }

    /// The functions that consume a queue, each with its event source mapping.
    pub(super) fn consumers(&self, queue: &Queue) -> impl Iterator<Item = (&'a Function, &'a Mapping)> {
        let mappings = self.of_queues[self.place_of(queue)].iter();
        mappings.filter_map(|at| Some((self.link(*at).1?, &self.stack.mappings[*at])))
    }

    /// The functions that are invoked asynchronously.
    pub(super) fn pushed(&self) -> impl Iterator<Item = (&'a Function, Trigger)> {
        let [called, uploaded, scheduled]: [BTreeSet<_>; 3] =
            [&self.stack.calls, &self.stack.uploads, &self.stack.schedules].map(|all| {
                all.iter().filter_map(|it| place(it, &self.functions, &self.own_functions)).collect()
            });
        self.stack.functions.iter().enumerate().filter_map(move |(at, function)| {
            if function.is_pushed || called.contains(&at) {
                Some((function, Trigger::Message))
            } else if uploaded.contains(&at) {
                Some((function, Trigger::Upload))
            } else {
                scheduled.contains(&at).then_some((function, Trigger::Schedule))
            }
        })
    }
}

//! Selects the calls to make again. The search is sound only if a reply depends on nothing but its request.

use super::graph::{Edge, Graph, Hop};
use super::protocol::Objects;
use super::world::{Call, Change};

/// One call in this many is repeated. A prime, so that the sample does not follow the order of a state's calls.
const SAMPLE_INTERVAL: usize = 29;

/// The most runs to replay besides the counterexamples. Correct code has fewer.
const MAX_RUNS: usize = 600;

/// A call whose reply must equal the one that the search got.
#[derive(Debug)]
pub(super) struct Replay {
    pub(super) edge: usize,
    /// The steps already made on the same objects, or `None` for new objects.
    pub(super) history: Option<Vec<Hop>>,
    pub(super) objects: Objects,
}

impl Replay {
    fn on_new_objects(edge: usize) -> Self {
        Self { edge, history: None, objects: Objects::New }
    }
}

/// Single calls on new objects, to find nondeterminism; then whole runs on one object each, to find hidden state.
/// The search replaces the body, so a run that changes it is made a second time with an edit in place.
pub(super) fn plan(graph: &Graph) -> Vec<Replay> {
    let edges = 0..graph.edges.len();
    let near_happy_path = edges.clone().filter(|&edge| {
        let Edge { node, call, .. } = graph.edges[edge];
        let state = graph.nodes[node].state;
        match deviations(graph, edge) {
            0 => call.starts_from(state.name()) || state.is_first_pass(),
            1 => call.starts_from(state.name()),
            _ => false,
        }
    });
    let ends: Vec<_> = graph.failures().chain(near_happy_path.take(MAX_RUNS)).collect();
    let repeated = ends.iter().copied().chain(edges.step_by(SAMPLE_INTERVAL));
    let mut replays: Vec<_> = repeated.map(Replay::on_new_objects).collect();
    for end in ends.into_iter().filter(|&end| graph.edges[end].call != Call::Create) {
        let mut run = graph.path(graph.edges[end].node);
        run.push(Hop::Call { edge: end });
        add_run(graph, &run, Objects::Kept, &mut replays);
        if graph.edges[0].reply.setup.in_place && has_one_edit(&run) {
            add_run(graph, &run, Objects::Edited, &mut replays);
        }
        if deviations(graph, end) == 0 {
            add_run(graph, &with_no_ops(graph, &run), Objects::Kept, &mut replays);
        }
    }
    replays
}

fn deviations(graph: &Graph, edge: usize) -> u8 {
    let Edge { node, call, .. } = graph.edges[edge];
    graph.nodes[node].state.environment.deviations() + call.deviations()
}

/// A shortest run never has a call that leaves the record alone, but such a call can still change hidden state.
fn with_no_ops(graph: &Graph, run: &[Hop]) -> Vec<Hop> {
    let no_ops = |hop| graph.nodes[graph.source(hop)].no_ops.iter().map(|&edge| Hop::Call { edge });
    run.iter().flat_map(|&hop| no_ops(hop).chain([hop])).collect()
}

/// Whether a run changes the body exactly once, in more than the order of its keys.
fn has_one_edit(run: &[Hop]) -> bool {
    let mut bodies = run.iter().filter_map(|hop| match *hop {
        Hop::Change { change: Change::Body(body), .. } => Some(body),
        _ => None,
    });
    bodies.next().is_some_and(|body| !body.is_intact()) && bodies.next().is_none()
}

fn add_run(graph: &Graph, run: &[Hop], objects: Objects, replays: &mut Vec<Replay>) {
    let create = graph.nodes[graph.source(run[0])].state.message;
    replays.push(Replay::on_new_objects(create));
    for (index, &hop) in run.iter().enumerate() {
        if let Hop::Call { edge } = hop {
            replays.push(Replay { edge, history: Some(run[..index].into()), objects });
        }
    }
}

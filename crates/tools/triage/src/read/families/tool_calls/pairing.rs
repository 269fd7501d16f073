//! Pairs calls with their results, and counts a call once even if the export repeats it.
//!
//! A *transcript* is one copy of the conversation. Some models reuse call IDs, so within a transcript, an identical call after a
//! result is a new call. The nth such call is the same call in every transcript.

use super::{Annotation, Call, RESULT, THREAD, TIME, Turn};
use crate::CallOutcome;
use crate::read::call_outcome;
use crate::read::families::openai_agents;
use crate::read::json::Node;
use crate::read::time::read_time;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// One place where a call ID occurs.
pub(super) struct Mention<'a> {
    pub(super) id: Cow<'a, str>,
    pub(super) turn: Turn<'a>,
    pub(super) document: usize,
    /// Which copy of the conversation it is in. Snapshots and steps each repeat the earlier messages.
    pub(super) transcript: usize,
}

/// A call with all of its mentions merged.
struct Merged<'a> {
    call: Call<'a>,
    document: usize,
    /// The transcript of its latest mention.
    transcript: usize,
    outcome: CallOutcome,
}

/// Each distinct call with the index of its document.
pub(super) fn pair(mentions: Vec<Mention<'_>>) -> Vec<(usize, Call<'_>)> {
    let mut calls: Vec<Merged<'_>> = Vec::new();
    // By ID, a stack of what awaits a result: a call's index, or `None` for another request.
    let mut unanswered: BTreeMap<_, Vec<Option<usize>>> = BTreeMap::new();
    // A framework that retries a call can record a second result for it.
    let mut last_answered = BTreeMap::new();
    let mut identical: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    // How often each call has occurred in each transcript, keyed by the transcript and the index of the first identical call.
    let mut occurrences: BTreeMap<_, usize> = BTreeMap::new();
    // Results that precede their call, as in a list sorted newest first.
    let mut early = Vec::new();
    for Mention { id, turn, document, transcript } in mentions {
        let open = unanswered.entry(id.clone()).or_default();
        let latest = open.last().copied().flatten();
        match turn {
            Turn::Request => open.push(None),
            Turn::Note(note) => {
                if let Some(at) = latest {
                    calls[at].annotate(note);
                }
            }
            Turn::Result(result) => {
                let answered = last_answered.entry(id.clone()).or_insert(None);
                *answered = open.pop().unwrap_or(*answered);
                if let Some(at) = *answered {
                    calls[at].answer(result);
                } else {
                    early.push((id, result));
                }
            }
            Turn::Call(mut call) => {
                let has_id = !id.is_empty();
                let known =
                    identical.entry((id, call.signature(), call.get(THREAD).map(Node::span))).or_default();
                let is_copy = |at: &usize| {
                    has_id && calls[*at].transcript == transcript && known.binary_search(at).is_ok()
                };
                let at = latest.filter(is_copy).unwrap_or_else(|| {
                    let first = known.first().copied().unwrap_or(calls.len());
                    let count = occurrences.entry((transcript, first)).or_default();
                    *count += 1;
                    known.get(*count - 1).copied().unwrap_or(calls.len())
                });
                let annotations = std::mem::take(&mut call.added);
                if at == calls.len() {
                    known.push(at);
                    calls.push(Merged { call, document, transcript, outcome: CallOutcome::NoResult });
                }
                calls[at].transcript = transcript;
                for annotation in annotations {
                    calls[at].annotate(annotation);
                }
                if latest != Some(at) {
                    open.push(Some(at));
                }
            }
        }
    }
    // Apply the early results, except for numeric IDs: those are counters, which restart with each connection.
    for (id, result) in early.iter().filter(|(id, _)| !id.bytes().all(|it| it.is_ascii_digit())) {
        if let Some(&[Some(at), ..]) = unanswered.get(id).map(Vec::as_slice) {
            calls[at].answer(*result);
        }
    }
    calls.into_iter().map(|it| (it.document, it.call)).collect()
}

impl<'a> Merged<'a> {
    /// Records a result for the call. An error never replaces a success or a rejection.
    fn answer(&mut self, result: Node<'a>) {
        let Some((outcome, _)) = result.object("").map(|it| call_outcome::of_result(&it)) else { return };
        if self.outcome.has_unknown_effect() || outcome == CallOutcome::HasResult {
            self.outcome = outcome;
            self.annotate((RESULT, result));
        }
    }

    /// Adds or replaces an annotation. The new value wins, unless it is null, a later time or an earlier stage of progress.
    fn annotate(&mut self, (name, new): Annotation<'a>) {
        let Some((_, old)) = self.call.added.iter_mut().find(|(it, _)| *it == name) else {
            return self.call.added.push((name, new));
        };
        let time = |node: Node<'_>| read_time(&node.scalar()?).map(|(micros, _)| micros);
        let replaces = match name {
            TIME => time(new) < time(*old),
            openai_agents::PROGRESS => openai_agents::stage(new) > openai_agents::stage(*old),
            _ => !new.is_null(),
        };
        if replaces {
            *old = new;
        }
    }
}

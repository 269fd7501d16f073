//! The BullMQ queues that some unlinked calls may be for. They share one record of those calls, so that the work is linear.

use super::bullmq_unlinked::UnlinkedAdd;
use crate::input::source::{FileId, SourceFile};
use crate::parse::program::option;
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The `attempts` of an unlinked call.
pub(super) struct PossibleAttempts {
    /// The call's position among the application's unlinked calls.
    pub(super) position: usize,
    /// The variable that holds the queue.
    pub(super) variable: String,
    pub(super) value: Node,
}

#[derive(Default)]
pub(super) struct Candidates<'a> {
    /// Indexes into the application's queues.
    pub(super) queues: Vec<usize>,
    /// The first call with each value of `attempts`.
    pub(super) attempts: Vec<PossibleAttempts>,
    /// Those values, as a number or the name of an unknown one.
    values: BTreeSet<(Option<i64>, Option<String>)>,
    /// The first queue in each file, in each directory, and below each directory.
    in_file: BTreeMap<FileId, usize>,
    in_directory: BTreeMap<&'a str, usize>,
    below_directory: BTreeMap<Vec<&'a str>, usize>,
}

fn directories(file: &SourceFile) -> Vec<&str> {
    file.directory().split(['/', '\\']).collect()
}

impl<'a> Candidates<'a> {
    pub(super) fn add_queue(&mut self, file: &'a SourceFile, index: usize) {
        self.queues.push(index);
        self.in_file.entry(file.id).or_insert(index);
        self.in_directory.entry(file.directory()).or_insert(index);
        let directories = directories(file);
        for depth in 0..=directories.len() {
            self.below_directory.entry(directories[..depth].to_vec()).or_insert(index);
        }
    }

    pub(super) fn add_call(&mut self, position: usize, call: &UnlinkedAdd) {
        let Some(value) = option(&call.options, "attempts") else { return };
        let name = if let Value::Unknown(name) = &value.value { Some(name.clone()) } else { None };
        if self.values.insert((value.thousandths(), name)) {
            self.attempts.push(PossibleAttempts { position, variable: call.variable.clone(), value });
        }
    }

    /// The first of the queues that share the most leading directories with a file.
    pub(super) fn nearest(&self, file: &'a SourceFile) -> Option<usize> {
        let directories = directories(file);
        let mut above =
            (0..=directories.len()).rev().filter_map(|it| self.below_directory.get(&directories[..it]));
        self.in_file.get(&file.id).or(self.in_directory.get(file.directory())).or(above.next()).copied()
    }
}

//! Decides whether the files establish that the object of an `add` is a BullMQ queue. A name alone does not.

use super::bullmq_usage::is_library;
use crate::input::source::{FileId, SourceFile, Span};
use crate::parse::program::{Program, Role, Statement};
use std::collections::BTreeSet;

#[derive(Default)]
pub(super) struct KnownQueues {
    /// The span of each `Queue` in `new Queue()`.
    constructors: BTreeSet<Span>,
    /// The variables and fields of each file that get a queue from BullMQ.
    assigned: BTreeSet<(FileId, String)>,
    /// Those that are declared with its type.
    typed: BTreeSet<(FileId, String)>,
}

/// Bull, the predecessor of BullMQ, has the same job options.
fn has_job_options(module: &str) -> bool {
    is_library(module) || matches!(module, "bull" | "@nestjs/bull")
}

/// Whether a constructor comes from a module that is neither BullMQ nor among the inputs, and so may take other options.
pub(super) fn is_from_another_module(call: &Statement) -> bool {
    call.target.origin.as_ref().is_some_and(|it| !has_job_options(&it.module))
}

impl KnownQueues {
    pub(super) fn add_constructor(&mut self, file: &SourceFile, call: &Statement) {
        self.constructors.insert(call.span);
        if let Role::AssignedTo(variable) = &call.role {
            self.add_variable(file, variable.trim_start_matches("this."));
        }
    }

    pub(super) fn add_variable(&mut self, file: &SourceFile, name: &str) {
        self.assigned.insert((file.id, name.to_owned()));
    }

    /// Adds the names that a file declares with BullMQ's type, and with no other.
    pub(super) fn add_typed_variables(&mut self, file: &SourceFile, program: &Program) {
        let imports = program.imports.iter().filter(|it| has_job_options(&it.module));
        let queue_types: Vec<_> = imports
            .filter(|it| matches!(it.name.as_deref(), Some("Queue" | "QueuePro")))
            .filter_map(|it| it.local.as_deref())
            .collect();
        if queue_types.is_empty() {
            return;
        }
        let (queues, others): (Vec<_>, Vec<_>) =
            annotations(file.text()).partition(|it| queue_types.contains(&it.1));
        let others: BTreeSet<_> = others.into_iter().map(|it| it.0).collect();
        for (name, _) in queues.into_iter().filter(|it| !others.contains(it.0)) {
            self.typed.insert((file.id, name.to_owned()));
        }
    }

    /// `is_parameter` is whether the call's object is a parameter, which hides a variable of its name.
    pub(super) fn is_receiver(&self, file: &SourceFile, call: &Statement, is_parameter: bool) -> bool {
        let field = call.receiver().strip_prefix("this.");
        let name = (file.id, field.unwrap_or(call.receiver()).to_owned());
        if self.typed.contains(&name) {
            return true;
        }
        match call.target.created_by {
            Some(creator) if self.constructors.contains(&creator) => true,
            Some(_) if field.is_none() => false,
            _ => !is_parameter && self.assigned.contains(&name),
        }
    }
}

/// Each name and type in a text such as `mail: Queue`. The parser does not keep types.
fn annotations(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_separator = |it: char| !it.is_alphanumeric() && !"_$#".contains(it);
    let pairs = text.split(':').zip(text.split(':').skip(1));
    pairs.filter_map(move |(before, after)| {
        let name = before.trim_end_matches([' ', '?', '!']).rsplit(is_separator).next()?;
        let type_name = after.trim_start().split(is_separator).next()?;
        (!name.is_empty() && type_name.starts_with(char::is_uppercase)).then_some((name, type_name))
    })
}

//! The settings of every queue before anything is filtered, so that a trial can see which queues a fix changed.

use crate::SettingId;
use crate::input::source::{FileId, SourceFile, Sources, Span};
use crate::model::QueueModel;
use crate::model::fact::Fact;
use std::collections::BTreeMap;

/// The settings of one queue with one consumer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Snapshot {
    /// The first file of its project. Two root modules that call the same module have different queues of one name.
    project: FileId,
    pub(crate) file: String,
    pub(crate) name: String,
    consumer: Option<String>,
    dlq: Option<String>,
    facts: Vec<(SettingId, Fact)>,
}

/// A setting whose value differs between two checks.
pub(crate) struct Change<'a> {
    /// The snapshot that has the setting, from before the change.
    pub(crate) report: &'a Snapshot,
    /// The project and name of the queue that the setting belongs to, which may be the DLQ of `report`.
    pub(crate) owner: (FileId, &'a str),
    /// The new value, if it is known.
    pub(crate) value: Option<i64>,
    /// Where the new value is written.
    pub(crate) place: Option<Span>,
}

impl Snapshot {
    pub(crate) fn of(model: &QueueModel, project: &SourceFile, sources: &Sources) -> Self {
        Snapshot {
            project: project.id,
            file: sources.get(model.span.file).unwrap_or(project).name.clone(),
            name: model.queue.clone(),
            consumer: model.consumer.clone(),
            dlq: model.dlq.clone(),
            facts: model.facts.clone(),
        }
    }

    fn id(&self) -> (FileId, &str, &str, Option<&str>) {
        (self.project, &self.file, &self.name, self.consumer.as_deref())
    }

    fn fact(&self, id: SettingId) -> &Fact {
        self.facts.iter().find(|(it, _)| *it == id).map_or(&Fact::Absent, |(_, fact)| fact)
    }
}

/// Every setting that changed. A queue that disappeared has lost all of its values.
pub(crate) fn changes<'a>(before: &'a [Snapshot], after: &'a [Snapshot]) -> Vec<Change<'a>> {
    // Reports with the same ID are paired in order.
    let mut remaining = BTreeMap::<_, Vec<_>>::new();
    for new in after.iter().rev() {
        remaining.entry(new.id()).or_default().push(new);
    }
    let mut changes = Vec::new();
    for old in before {
        let new = remaining.get_mut(&old.id()).and_then(Vec::pop);
        let added =
            new.iter().flat_map(|it| &it.facts).filter(|(id, _)| old.facts.iter().all(|it| it.0 != *id));
        for (id, _) in old.facts.iter().chain(added) {
            let fact = new.map_or(&Fact::Absent, |it| it.fact(*id));
            if fact.known() != old.fact(*id).known() {
                let dlq = old.dlq.as_deref().filter(|_| *id == SettingId::DlqRetention);
                changes.push(Change {
                    report: old,
                    owner: (old.project, dlq.unwrap_or(&old.name)),
                    value: fact.known(),
                    place: fact.place(),
                });
            }
        }
    }
    changes
}

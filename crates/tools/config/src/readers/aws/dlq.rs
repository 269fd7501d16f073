//! Recognizes DLQs by name, and models a DLQ whose source is not a queue in the inputs.

use super::case::Case;
use super::patches::RETENTION;
use super::{LONGEST_RETENTION, Queue, limits};
use crate::analysis::{Adjustable, Measure};
use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::Remedy;
use crate::model::fact::Fact;
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::rules::deploy_refused::Constraint;
use crate::rules::letters_expire;

/// Whether a name denotes a DLQ, as `orders-dlq.fifo`, `AlertsDeadQueue` and `DeadLetterTargetArn` do and `QueueWithDlq` does not.
pub(crate) fn is_dlq_name(name: &str) -> bool {
    const FILLERS: [&str; 9] = ["this", "fifo", "arn", "url", "name", "config", "target", "queue", "sqs"];
    let letters: String =
        name.chars().filter(char::is_ascii_alphabetic).map(|it| it.to_ascii_lowercase()).collect();
    let stem = FILLERS.iter().fold(letters.as_str(), |rest, it| rest.strip_suffix(it).unwrap_or(rest));
    let owner = ["dlq", "deadletter", "deadletters", "dead"].iter().find_map(|it| stem.strip_suffix(it));
    owner.is_some_and(|owner| {
        !["with", "without", "no", "and", "missing"].iter().any(|it| owner.ends_with(it))
            && !stem.ends_with("undead")
    })
}

impl Case<'_> {
    /// Models a DLQ that has no source queue. Rules, schedules, topics and functions send it a new message, so that message is
    /// kept for the full retention period.
    pub(super) fn dlq_model(&self, dlq: &Queue) -> QueueModel {
        let id = format!("letters:{}", dlq.name);
        let (retention, adjusted) = self.answers.turned(&id, 1000, dlq.retention.clone());
        let kept = retention.known();
        let may_expire_in_dlq = kept.is_some_and(|it| it < self.bounds.look);
        let behavior = Behavior { tries: 2, keeps_failures: true, may_expire_in_dlq, ..Behavior::default() };
        let mut model = QueueModel::new(dlq.name.clone(), dlq.span, behavior);
        model.margins.letter_kept = kept;
        model.measures = vec![(Hazard::ExpiredInDlq, Measure { kept, ..Measure::default() })];
        model.aws.managed_key = self.index.unusable_key(dlq);
        model.aws.out_of_range = limits::of_queue(dlq);
        model.violated.extend(model.aws.out_of_range.map(|_| (Constraint::OutOfRange, None)));
        let retain = |seconds| self.attribute(Remedy::ExtendDlqRetention, dlq, RETENTION, seconds);
        model.patches.extend(self.extend_dlq_retention(dlq));
        model.adjustments.extend(adjusted.and_then(retain).map(|it| (&letters_expire::RULE, it)));
        let setting = SettingId::DlqRetention;
        model.adjustable.extend(kept.map(|it| Adjustable {
            id,
            setting,
            value: it / 1000,
            max: LONGEST_RETENTION,
        }));
        if let Fact::Unknown(name) = &retention {
            model.asks.push(Ask::value(name));
        }
        model.facts = vec![(setting, retention)];
        model
    }
}

//! Asks about each risk that the script finds at the broker. It sends then only with a flag, which *Yes* adds.

use super::Incident;
use super::step::Outcome;
use super::terminal::{Answer, YES_NO_UNKNOWN};
use crate::command::Error;
use std::collections::BTreeSet;

/// The code of each such refusal, and the script's flag that lifts it for one queue.
const RISKS: [(&str, &str); 4] = [
    ("no_dlq", "--accept-no-dlq"),
    ("worker_permission", "--workers-can-write"),
    ("key_changes", "--accept-key-change"),
    ("other_dlq", "--not-redriven-from"),
];

impl Incident<'_> {
    /// Asks the questions that these outcomes raise and this round has not answered.
    ///
    /// Returns the numbers of the messages whose refusal an answer has lifted.
    pub(super) fn ask_risks(
        &mut self,
        outcomes: &[Outcome],
        can_go_back: bool,
    ) -> Result<BTreeSet<u32>, Error> {
        let refusals = outcomes.iter().filter(|it| RISKS.iter().any(|(code, _)| it.code == *code));
        let risks: BTreeSet<_> = refusals.filter_map(|it| Some((&it.code, it.queue.as_ref()?))).collect();
        let mut lifted = BTreeSet::new();
        for (code, queue) in risks {
            let key = format!("{code}:{queue}");
            if self.folder.state.answers.contains_key(&key) {
                continue;
            }
            let question = self.text(&format!("risk.{code}"), &[("queue", queue)]);
            self.script.discard_typed_input();
            let answer = if can_go_back {
                self.choose_or_go_back(&question, YES_NO_UNKNOWN)?
            } else {
                self.choose(&question, YES_NO_UNKNOWN)?
            };
            self.remember(&key, answer.id())?;
            if answer == Answer::Yes {
                let refused =
                    outcomes.iter().filter(|it| it.code == *code && it.queue.as_ref() == Some(queue));
                lifted.extend(refused.map(|it| it.number));
            }
        }
        Ok(lifted)
    }

    /// The script's flags for the questions that got *Yes* in this round.
    pub(super) fn risk_flags(&self) -> impl Iterator<Item = String> {
        let accepted = self.folder.state.answers.iter().filter(|(_, answer)| *answer == Answer::Yes.id());
        accepted.filter_map(|(key, _)| {
            let (code, queue) = key.split_once(':')?;
            RISKS.iter().find(|it| it.0 == code).map(|(_, flag)| format!("{flag}={queue}"))
        })
    }
}

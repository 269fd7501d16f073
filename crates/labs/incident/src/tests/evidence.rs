//! Findings agree with a second reading of the evidence, made only from the text on screen.

use super::learner::replay;
use super::random::{play, variants};
use crate::generate::scenario::Minute;
use crate::play::action::count;
use crate::{Basis, Brief, Claim, Console, FindingKind, Place, Run, Selection, Step};

/// What the screen shows about the open message. `None` is unknown.
#[derive(Debug)]
struct Reading {
    brief: Brief,
    is_executed: Option<bool>,
    is_wanted: Option<bool>,
    has_checkpoint: Option<bool>,
    is_other_account: Option<bool>,
    key_expires_at: Option<Minute>,
    is_expired: bool,
}

fn minute(time: &str) -> Minute {
    60 * time[..2].parse::<u32>().unwrap() + time[3..5].parse::<u32>().unwrap()
}

impl Reading {
    fn of(run: &Run, message: usize) -> Self {
        let row = [run.world.key(message).unwrap()];
        let position = run.world.matching(&row).binary_search(&message).unwrap();
        Reading::new(run.console(), &run.console().selection(&row, count(position)).unwrap())
    }

    fn new(
        console: Console,
        Selection { message, log, provider_rows, database_rows, .. }: &Selection,
    ) -> Self {
        let (brief, called_at) = (console.brief(), minute(&message.attempts[0]));
        let log: Option<String> = log.as_ref().map(|log| log.iter().map(|line| &*line.text).collect());
        let logged = |text: &str| Some(log.as_ref()?.rsplit("checkpoint saved").next()?.contains(text));
        let is_other_account = logged("account=fallback");
        // The first incident has one account, and does not ask the learner to rule out another.
        let has_one_account =
            brief.account.is_none() || brief.stop_within.is_some() && !brief.may_be_unwanted;
        let is_covered = (has_one_account || is_other_account == Some(false))
            && console.provider().report_cutoff.is_some_and(|cutoff| called_at <= minute(&cutoff));
        let has_key = logged("account=main Idempotency-Key=") == Some(true);
        Reading {
            brief,
            is_executed: match provider_rows.iter().find(|row| row.operation_id == message.operation_id) {
                Some(row) => Some(!row.status.starts_with("not_")),
                None if logged("<- ") == Some(true) => Some(true),
                None => (logged("-> ") == Some(false) || is_covered).then_some(false),
            },
            is_wanted: database_rows
                .as_ref()
                .map(|rows| !["cancelled", "done_by_support"].contains(&&*rows[0].status)),
            has_checkpoint: log.as_ref().map(|log| log.contains("checkpoint saved")),
            is_other_account,
            key_expires_at: brief.key_hours.filter(|_| has_key).map(|hours| called_at + 60 * hours),
            is_expired: message.age >= message.ttl,
        }
    }

    /// Whether it supports a message's redrive in a finished run, under this claim.
    fn supports_redrive(&self, end: &Run, message: usize, claim: Claim) -> bool {
        let record = &end.world.records[message];
        let is_key_kept = self.key_expires_at > record.sent_at.map(|sent_at| sent_at + 1);
        (self.is_executed == Some(false) || claim == Claim::SafeToRepeat && is_key_kept)
            && (!self.brief.can_resume || record.is_resumed || self.has_checkpoint == Some(false))
            && (!self.brief.may_be_unwanted || self.is_wanted == Some(true))
    }

    fn supports_archive(&self) -> bool {
        self.is_executed == Some(true) || self.is_wanted == Some(false) || self.is_expired
    }

    fn agrees_with(&self, basis: Basis) -> bool {
        match basis {
            Basis::LogsUnread => self.has_checkpoint.is_none(),
            Basis::LogShowedNoCall
            | Basis::RunUnfinished
            | Basis::ReportHadNoRow
            | Basis::ProviderShowedNotExecuted => self.is_executed == Some(false),
            Basis::LogShowedResponse | Basis::ProviderShowedExecuted => self.is_executed == Some(true),
            Basis::Timeout | Basis::AfterCutoff => self.is_executed.is_none(),
            Basis::DatabaseUnread => self.is_wanted.is_none(),
            Basis::DatabaseShowedSuperseded => self.is_wanted == Some(false),
            Basis::DatabaseShowedPending => self.is_wanted == Some(true),
            Basis::OtherAccount => self.is_other_account == Some(true),
            Basis::KeyKept | Basis::KeyExpired => self.key_expires_at.is_some(),
            Basis::CheckpointHadWrites => self.has_checkpoint == Some(true),
            // The others concern the queue, not one message's evidence.
            _ => true,
        }
    }
}

#[test]
fn a_case_is_a_guess_only_if_the_screen_did_not_show_that_it_was_safe() {
    let mut guesses = [0; 2];
    for end in variants(40).map(play) {
        for case in end.findings().iter().flat_map(|finding| &finding.cases).filter(|case| case.is_guess) {
            let (run, messages) = replay(case);
            let is_archive = case.archive_reason.is_some();
            for message in
                messages.into_iter().filter(|it| is_archive || end.world.records[*it].sent_at.is_some())
            {
                let reading = Reading::of(&run, message);
                let was_shown = if is_archive {
                    reading.supports_archive()
                } else {
                    reading.supports_redrive(&end, message, Claim::SafeToRepeat)
                };
                assert!(!was_shown && !end.world.is_harmed(message), "{reading:?}: {case:?}");
                guesses[usize::from(is_archive)] += 1;
            }
        }
    }
    assert!(guesses.iter().all(|count| *count > 500), "{guesses:?}");
}

#[test]
fn a_case_cites_evidence_that_was_on_screen_at_its_replay() {
    for end in variants(40).map(play) {
        for case in end.findings().iter().flat_map(|finding| &finding.cases) {
            let (run, mut messages) = replay(case);
            // Once a copy was redriven, its result is the evidence.
            messages.retain(|message| {
                end.world.copies(*message).all(|it| it == *message || end.world.records[it].sent_at.is_none())
            });
            for &message in messages.first().into_iter().chain(messages.last()) {
                let reading = Reading::of(&run, message);
                assert!(reading.agrees_with(case.basis), "{:?}: {reading:?}: {case:?}", end.link());
            }
        }
    }
}

#[test]
fn a_decision_is_unsupported_exactly_if_the_screen_did_not_support_it() {
    let mut judged = [0; 2];
    for end in variants(20).map(play) {
        let mut run = Run::new(end.variant());
        for step in &end.steps {
            let before = run.clone();
            run.step(step.clone()).unwrap();
            let (Step::Redrive { groups, .. } | Step::Archive { groups, .. }) = step else {
                continue;
            };
            let messages = before.world.quarantined(groups);
            for message in messages.into_iter().filter(|it| run.world.copies(*it).count() == 1).step_by(3) {
                let (record, reading) = (&run.world.records[message], || Reading::of(&before, message));
                let (kind, is_supported) = match record.place {
                    Place::Archived => (FindingKind::UnsupportedArchive, reading().supports_archive()),
                    Place::Redriven => (
                        FindingKind::UnsupportedRedrive,
                        reading().supports_redrive(&end, message, record.claim),
                    ),
                    _ => continue,
                };
                let is_marked =
                    end.world.marks.iter().any(|mark| (mark.operation, mark.kind) == (message, kind));
                assert_ne!(is_marked, is_supported, "{:?}: {:?}", run.link(), reading());
                judged[usize::from(is_supported)] += 1;
            }
        }
    }
    assert!(judged.iter().all(|count| *count > 500), "{judged:?}");
}

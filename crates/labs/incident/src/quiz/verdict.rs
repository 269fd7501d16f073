//! Judges an answer: what it did, and the clue that decided it.

use crate::play::basis::Basis;
use crate::play::run::Run;
use crate::play::step::{Effect, Step};
use crate::play::world::{Place, World};
use crate::quiz::answer::QuizAnswer;
use crate::quiz::question::{QuizQuestion, Subject};
use serde::Serialize;

/// How good an answer was.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Grade {
    /// The evidence called for it.
    Right,
    /// A needless lookup or a wrong rollback. The run can still pass.
    Costly,
    /// It closed the incident without a pass.
    Harmful,
}

/// The fact on a card that decides its question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Clue {
    /// The exception names what one deploy changed.
    Exception,
    /// The log has no call.
    NoCall,
    /// The log has a call without a reply.
    NoReply,
    /// The report lists the calls as executed.
    ListedDone,
    /// It lists them as not executed.
    ListedNotDone,
    /// It covers them, and has no row.
    Covered,
    /// They came after its cutoff.
    AfterCutoff,
    /// They went to another account.
    OtherAccount,
    /// A lookup has answered.
    Lookup,
}

/// An answer and its result. The counts are of messages.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct QuizVerdict {
    /// The question as it was asked.
    pub question: QuizQuestion,
    /// The learner's answer.
    pub answer: QuizAnswer,
    /// How good it was.
    pub grade: Grade,
    /// What decided the question.
    pub clue: Clue,
    /// The right answer, if this one closed the incident.
    pub instead: Option<QuizAnswer>,
    /// How long it took.
    pub minutes: u32,
    /// Redriven and consumed, duplicates included.
    pub succeeded: u32,
    /// Archived, lost work included.
    pub archived: u32,
    /// Took effect a second time.
    pub duplicated: u32,
    /// Archived without ever taking effect.
    pub lost: u32,
    /// Healthy, and dead-lettered because of a wrong rollback.
    pub broken: u32,
    /// The `type` of each [`Action`](crate::Action) that it stands for.
    pub actions: Vec<&'static str>,
}

impl Run {
    /// The answer that the evidence calls for.
    pub(crate) fn right_answer(&self, question: &QuizQuestion) -> QuizAnswer {
        let is_cause = |answer: &QuizAnswer| match answer {
            QuizAnswer::RollBack { deploy } => self.world.scenario.releases[*deploy as usize].is_cause,
            _ => false,
        };
        match (question.subject, self.world.basis_of(question).effect()) {
            (Subject::Start | Subject::Cause, _) => {
                question.answers.iter().copied().find(is_cause).unwrap_or(QuizAnswer::Start)
            }
            (Subject::Part, _) => QuizAnswer::RedrivePart { is_executed: false },
            (Subject::Group, Effect::None) => QuizAnswer::Redrive,
            (Subject::Group, Effect::Happened) => QuizAnswer::Archive,
            (Subject::Group, Effect::Unknown) => QuizAnswer::LookUp,
        }
    }

    /// Judges the answer that led from this run to `after`.
    pub(crate) fn verdict(&self, question: QuizQuestion, answer: QuizAnswer, after: &Run) -> QuizVerdict {
        let (old, new) = (&self.world, &after.world);
        let right = self.right_answer(&question);
        let grade = if answer == right {
            Grade::Right
        } else if new.unsupported() > 0 {
            Grade::Harmful
        } else {
            Grade::Costly
        };
        let tally = new.tally();
        QuizVerdict {
            answer,
            grade,
            clue: old.clue(&question),
            instead: if grade == Grade::Harmful { Some(right) } else { None },
            minutes: new.now - old.now,
            succeeded: new.count_consumed() - old.count_consumed(),
            archived: new.count_in(Place::Archived) - old.count_in(Place::Archived),
            // The first harm closes the incident, so all of it is this answer's.
            duplicated: tally.duplicated,
            lost: tally.lost,
            broken: new.count_broken() - old.count_broken(),
            actions: after.steps[self.steps.len()..].iter().filter_map(action_type).collect(),
            question,
        }
    }
}

impl World {
    fn basis_of(&self, question: &QuizQuestion) -> Basis {
        self.matching(&question.groups).first().map_or(Basis::LogsUnread, |it| self.effect_basis(*it))
    }

    fn clue(&self, question: &QuizQuestion) -> Clue {
        if question.subject == Subject::Cause {
            return Clue::Exception;
        }
        if question.card.lookup.is_some() {
            return Clue::Lookup;
        }
        match self.basis_of(question) {
            Basis::LogShowedNoCall => Clue::NoCall,
            Basis::ProviderShowedExecuted => Clue::ListedDone,
            Basis::ProviderShowedNotExecuted => Clue::ListedNotDone,
            Basis::ReportHadNoRow => Clue::Covered,
            Basis::AfterCutoff => Clue::AfterCutoff,
            Basis::OtherAccount => Clue::OtherAccount,
            _ => Clue::NoReply,
        }
    }

    fn count_consumed(&self) -> u32 {
        self.count_operations(&|it| self.operation(it).has_succeeded)
    }

    fn count_broken(&self) -> u32 {
        self.count_operations(&|it| self.scenario.cohort(it).is_healthy())
    }
}

/// None for an approval or a statement, which is part of the action that follows it.
fn action_type(step: &Step) -> Option<&'static str> {
    Some(match step {
        Step::ReadLogs => "read_logs",
        Step::ReadDeploys => "read_deploys",
        Step::RequestReport => "request_report",
        Step::RollBack { .. } => "roll_back",
        Step::UndoRollback { .. } => "undo_rollback",
        Step::LookUp { .. } => "look_up",
        Step::Redrive { .. } => "redrive",
        Step::Tick => "tick",
        Step::Archive { .. } => "archive",
        Step::Close => "close",
        _ => return None,
    })
}

//! Grades a lifecycle exercise: replays a submission from the exercise's start and checks it against the goals.

use crate::code::Graded;
use crate::control::Control;
use crate::exercise::{Assessment, Criteria, Exercise, assess};
use crate::goal::{Goal, Taken};
use crate::graded_steps;
use crate::hold::{HoldDecision, HoldStep};
use crate::level::{Kind, Level, Submission};
use crate::rubric::{NoteForm, RubricName, RubricPoint, check_note, is_reason};
use lifecycle::{
    Adversary, EndedView, FINAL_GATES, Invariant, Lifecycle, NoteView, REDRIVE_GATES, ReportView, Rules,
    Session, SessionViews as _, Variant,
};
use machine::{Bounds, Check};
use serde::Serialize;

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// The number of actions, predictions or toggled rules, depending on the exercise's kind.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
    /// The checklist results for a decision note.
    pub rubric: Vec<RubricPoint>,
    /// The invariants that the chosen rules violate.
    pub broken: Vec<BrokenView>,
}

/// Why a submission is rejected without grading.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Outside {
    /// The submission cannot be replayed from the exercise's start.
    NotReplayed,
    /// The submission uses a control that the exercise does not allow.
    NotAllowed(Control),
}

/// An invariant that the chosen rules violate, with its shortest counterexample.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BrokenView {
    /// The violated invariant.
    pub name: Invariant,
    /// The number of steps in the counterexample.
    pub length: u32,
    /// The link that replays the counterexample.
    pub link: String,
}

/// The result of replaying a submission.
pub struct Replay {
    taken: Vec<Taken>,
    pub(crate) end: Session,
    hold: Option<HoldDecision>,
    /// The learner's predictions, in order.
    said: Vec<String>,
    /// Whether every outcome was predicted correctly.
    is_predicted: bool,
    broken: Option<Vec<BrokenView>>,
    rubric: Vec<RubricPoint>,
    used: usize,
}

impl Replay {
    /// The code of each action's outcome, which is also the correct prediction.
    pub(crate) fn answers(&self) -> Vec<String> {
        answers(&self.taken)
    }

    /// The facts for a decision note, if the run ends on a decision.
    pub(crate) fn decision(&self) -> Option<NoteView> {
        self.end.note()
    }

    /// Adds a checklist item for the hold reason that the learner chose. Does nothing unless this is a decision note exercise.
    pub(crate) fn with_reason(mut self, reason: &str) -> Self {
        if !self.rubric.is_empty() {
            let met = self.decision().is_some_and(|note| is_reason(&note, reason));
            self.rubric.insert(0, RubricPoint { name: RubricName::Reason, met });
        }
        self
    }

    /// The run's final outcome, in the notation of an `ends` goal.
    pub(crate) fn outcome(&self) -> String {
        let state = || self.end.state().outcome().code().unwrap_or_default();
        self.hold.as_ref().map_or_else(state, HoldDecision::outcome)
    }
}

fn answers(taken: &[Taken]) -> Vec<String> {
    taken.iter().filter_map(|taken| taken.answer.code()).collect()
}

impl Exercise for Level {
    type Goal = Goal;
    type Replay = Replay;
    type Outside = Outside;

    fn criteria(&self) -> Criteria<'_, Goal> {
        let Level { version, goal, distractors, par, solution, .. } = self;
        Criteria { version: *version, goals: goal, distractors, par: *par, solution }
    }

    fn replay(&self, submission: &Submission) -> Result<Replay, Outside> {
        self.replay_with(submission, None)
    }

    fn meets(&self, replay: &Replay, goal: &Goal) -> bool {
        match goal {
            Goal::Ends(outcome) if replay.hold.as_ref().is_some_and(|hold| hold.matches(outcome)) => true,
            Goal::Predicted => replay.is_predicted,
            Goal::Said(place, code) => replay.said.get(*place) == Some(code),
            Goal::Keeps => replay.broken.as_ref().is_some_and(Vec::is_empty),
            Goal::Breaks(name) => replay.broken.iter().flatten().any(|broken| broken.name == *name),
            _ => {
                let seen = replay.taken.iter().any(|taken| goal.sees(taken, &replay.end.lab().rules));
                goal.met(seen, replay.end.state())
            }
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        replay.used
    }

    fn is_complete(&self, replay: &Replay) -> bool {
        replay.rubric.iter().all(|point| point.met)
    }

    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        Some(Box::new(crate::previous::lifecycle(self)?))
    }
}

impl Level {
    /// Replays a submission and compares it with the goals.
    ///
    /// `note` is the learner's decision note. If it is `None`, only the missing evidence named in the submission is checked.
    /// Completion codes are verified that way, because a code is issued only after the full note has passed.
    pub fn grade(&self, submission: &Submission, note: Option<&NoteForm>) -> Grade {
        self.grade_replay(self.replay_with(submission, note))
    }

    /// As [`Level::grade`], for a note whose facts are prefilled: only its hold reason and its evidence are checked.
    pub fn grade_with_reason(&self, submission: &Submission, reason: &str) -> Grade {
        self.grade_replay(self.replay(submission).map(|replay| replay.with_reason(reason)))
    }

    pub(crate) fn grade_replay(&self, replay: Result<Replay, Outside>) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = assess(self, replay);
        let shown = replay.map(|replay| (replay.rubric, replay.broken.unwrap_or_default()));
        let (rubric, broken) = shown.unwrap_or_default();
        Grade { passed, goals, used, outside, distractor, rubric, broken }
    }

    fn replay_with(&self, submission: &Submission, note: Option<&NoteForm>) -> Result<Replay, Outside> {
        self.replay_in(self.lab().map_err(|_| Outside::NotReplayed)?, submission, note)
    }

    /// Replays in `lab`, which may have an author's own message and rules.
    pub(crate) fn replay_in(
        &self,
        lab: Lifecycle,
        submission: &Submission,
        note: Option<&NoteForm>,
    ) -> Result<Replay, Outside> {
        let mut session = Session::new(lab);
        for action in self.begun().map_err(|_| Outside::NotReplayed)? {
            apply_action(&mut session, action)?;
        }
        let steps = if self.kind == Kind::Trace { &self.trace } else { &submission.steps };
        let (steps, hold) =
            if self.asks_for_hold() { HoldStep::split(steps) } else { (steps.as_str(), None) };
        let mut taken = Vec::new();
        for action in graded_steps::read(steps).ok_or(Outside::NotReplayed)? {
            let control = Control::of(&action).ok_or(Outside::NotReplayed)?;
            if self.kind != Kind::Trace && !self.allowed.contains(&control) {
                return Err(Outside::NotAllowed(control));
            }
            taken.push(apply_action(&mut session, action)?);
        }
        let hold = hold.map(|step| step.run(&mut session).ok_or(Outside::NotReplayed)).transpose()?;
        let said: Vec<String> =
            submission.said.split('~').filter(|it| !it.is_empty()).map(str::to_owned).collect();
        let answers = answers(&taken);
        let (mut used, mut broken, mut rubric) =
            (taken.len() + usize::from(hold.is_some()), None, Vec::new());
        match self.kind {
            Kind::Play => {}
            Kind::Trace => used = said.len(),
            Kind::Note => {
                rubric = check_note(&session, session.note(), &submission.said, note);
            }
            Kind::Rules => {
                let rules = Rules::read(&submission.said).map_err(|_| Outside::NotReplayed)?;
                used = count_toggles(&session.lab().rules, &rules).ok_or(Outside::NotReplayed)?;
                broken = Some(violated_invariants(rules)?);
            }
        }
        let is_predicted = !answers.is_empty() && said == answers;
        Ok(Replay { taken, end: session, hold, said, is_predicted, broken, rubric, used })
    }
}

/// Applies an action. An action that leaves the state unchanged is an error, because a session never records one.
fn apply_action(session: &mut Session, action: lifecycle::Action) -> Result<Taken, Outside> {
    let before = session.state().clone();
    let outcome = session.act(&action).map_err(|_| Outside::NotReplayed)?;
    if outcome.state == before {
        return Err(Outside::NotReplayed);
    }
    Ok(Taken { action, answer: outcome.answer, before })
}

/// The number of gates and variants that differ between two sets of rules; `None` if their policy limits differ.
fn count_toggles(from: &Rules, to: &Rules) -> Option<usize> {
    let redrive =
        REDRIVE_GATES.iter().filter(|gate| from.redrive_off.has(**gate) != to.redrive_off.has(**gate));
    let consume =
        FINAL_GATES.iter().filter(|gate| from.consume_off.has(**gate) != to.consume_off.has(**gate));
    let variants = Variant::ALL.iter().filter(|variant| from.has(**variant) != to.has(**variant));
    (from.policy == to.policy).then(|| redrive.count() + consume.count() + variants.count())
}

/// Runs the model checker under these rules, and returns the violated invariants.
fn violated_invariants(rules: Rules) -> Result<Vec<BrokenView>, Outside> {
    let adversary = Adversary::new(rules).map_err(|_| Outside::NotReplayed)?;
    let mut check = Check::new(adversary, Bounds::default());
    let ended = check.run(u64::MAX);
    let report = ReportView::of(&check, ended);
    if report.ended != EndedView::Done {
        return Err(Outside::NotReplayed);
    }
    let broken = |it: lifecycle::InvariantView| {
        it.run.map(|run| BrokenView { name: it.name, length: run.length, link: run.link })
    };
    Ok(report.invariants.into_iter().filter_map(broken).collect())
}

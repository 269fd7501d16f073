//! Grades a 3D view exercise: replays a run, model-checks the chosen rules, or compares marked cells with the reachable ones.

use super::level::{Goal, Kind, Level};
use crate::code::Graded;
use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::Submission;
use crate::outside::Outside;
use lifecycle::walls::{Lane, WallsSession as _};
use lifecycle::{
    Action, Adversary, Answer, Checkpoint, Finding, Fixture, Gate, Hold, HoldReason, Invariant, Lifecycle,
    Policy, Rules, Session, State, StateName,
};
use machine::{Bounds, Check, Ended};
use serde::Serialize;

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// The number of actions, disabled gates or marked rows, depending on the exercise's kind.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
}

/// The result of replaying a submission.
#[derive(Default)]
pub struct Replay {
    used: usize,
    passed: Vec<Checkpoint>,
    held: Option<Checkpoint>,
    reason: Option<HoldReason>,
    off: Vec<Checkpoint>,
    breaks: bool,
    misses: bool,
    beyond: bool,
}

/// The checkpoints whose gates can be turned off.
const SWITCHABLE: [Checkpoint; 2] = [Checkpoint::Redrive, Checkpoint::Consume];

impl Replay {
    /// Replays these steps from the exercise's start.
    fn from_steps(level: &Level, steps: &str) -> Result<Self, Outside> {
        let mut session = start_session(level)?;
        let actions = crate::graded_steps::read(steps).ok_or(Outside::NotReplayed)?;
        let mut replay = Replay { used: actions.len(), ..Replay::default() };
        for action in &actions {
            if !is_allowed(action) {
                return Err(Outside::NotAllowed);
            }
            let before = session.history().here();
            let answer = session.act(action).map_err(|_| Outside::NotReplayed)?.answer;
            // An action that changes nothing is not a valid step.
            if session.history().here() == before {
                return Err(Outside::NotReplayed);
            }
            match answer {
                Answer::Moved(StateName::Redriven) => replay.passed.push(Checkpoint::Redrive),
                Answer::Moved(StateName::Succeeded) => replay.passed.push(Checkpoint::Consume),
                _ => {}
            }
        }
        if let State::Held(Hold::Stopped { at, reason }) = session.state().record.life.state {
            replay.held = Some(at);
            replay.reason = Some(reason);
        }
        Ok(replay)
    }

    /// Runs the model checker under these rules.
    fn from_rules(said: &str) -> Result<Self, Outside> {
        let rules = Rules::read(said).map_err(|_| Outside::NotReplayed)?;
        let gates = |at: Checkpoint| at.gates().iter().filter(move |gate| rules.off(at).has(**gate));
        let only_gates =
            Rules { redrive_off: rules.redrive_off, consume_off: rules.consume_off, ..Rules::default() };
        // Only these gates can be turned off in the 3D view.
        let is_known = |gate: &Gate| {
            matches!(gate, Gate::Age | Gate::Body | Gate::Identity | Gate::KnownEffect | Gate::Remediation)
        };
        if rules != only_gates
            || rules.policy != Policy::default()
            || !SWITCHABLE.into_iter().flat_map(gates).all(is_known)
        {
            return Err(Outside::NotAllowed);
        }
        let off = SWITCHABLE.into_iter().flat_map(|at| gates(at).map(move |_| at)).collect::<Vec<_>>();
        let model = Adversary::new(rules).map_err(|_| Outside::NotAllowed)?;
        let mut check = Check::new(model, Bounds::default());
        while check.run(u64::MAX) == Ended::Paused {}
        let breaks = Invariant::ALL.into_iter().any(|it| check.first(Finding::Broken(it).mark()).is_some());
        Ok(Replay { used: off.len(), off, breaks, ..Replay::default() })
    }

    /// Compares the marked cells with the reachable cells of the last checkpoint. Each row is two hex digits, with one bit per cell.
    fn from_marks(level: &Level, said: &str) -> Result<Self, Outside> {
        let reach = start_session(level)?.reach(Checkpoint::Consume).ok_or(Outside::NotReplayed)?;
        let rows = reach.chunks(Lane::ALL.len()).collect::<Vec<_>>();
        let digits = said.chars().map(|digit| digit.to_digit(16)).collect::<Option<Vec<_>>>();
        let digits = digits.filter(|digits| digits.len() == rows.len() * 2).ok_or(Outside::NotReplayed)?;
        let mut replay = Replay::default();
        for (row, digits) in rows.iter().zip(digits.chunks(2)) {
            let marks = digits.iter().fold(0, |marks, digit| marks << 4 | digit);
            replay.used += usize::from(marks != 0);
            for (lane, can) in row.iter().enumerate() {
                let is_marked = marks >> lane & 1 == 1;
                replay.misses |= *can && !is_marked;
                replay.beyond |= !can && is_marked;
            }
        }
        Ok(replay)
    }
}

/// A session at the exercise's start.
fn start_session(level: &Level) -> Result<Session, Outside> {
    let mut session = Session::new(Lifecycle::course());
    for action in level.begun().ok_or(Outside::NotReplayed)? {
        session.act(&action).map_err(|_| Outside::NotReplayed)?;
    }
    Ok(session)
}

/// Whether the 3D view offers this action. It cannot set the clock, the body, a candidate body or the state to a given value.
fn is_allowed(action: &Action) -> bool {
    match action {
        Action::ReceiveOnce | Action::ReceiveCycle | Action::Redrive | Action::Consume => true,
        Action::Hold => false,
        Action::Turn(fixture) => !matches!(
            fixture,
            Fixture::Clock(_) | Fixture::Body(_) | Fixture::Candidate(_) | Fixture::State(_)
        ),
    }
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
        match self.kind {
            Kind::Lead if !submission.said.is_empty() => Err(Outside::NotAllowed),
            Kind::Lead => Replay::from_steps(self, &submission.steps),
            Kind::Switch => Replay::from_rules(&submission.said),
            Kind::Paint => Replay::from_marks(self, &submission.said),
        }
    }

    fn meets(&self, replay: &Replay, goal: &Goal) -> bool {
        match goal {
            Goal::Passes(at) => replay.passed.contains(at),
            Goal::Held(at) => replay.held == Some(*at),
            Goal::Breaks => replay.breaks,
            Goal::Off(most) => (1..=*most as usize).contains(&replay.off.len()),
            Goal::OffAt(at) => replay.off.contains(at),
            Goal::Exact if self.kind == Kind::Lead => Replay::from_steps(self, &self.solution.steps)
                .is_ok_and(|solution| solution.reason == replay.reason),
            Goal::Exact => !replay.misses && !replay.beyond,
            Goal::Misses => replay.misses,
            Goal::Beyond => replay.beyond,
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        replay.used
    }

    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        Some(Box::new(crate::previous::walls(self)?))
    }
}

impl Level {
    /// Replays a submission and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, .. } = self.assess(submission);
        Grade { passed, goals, used, outside, distractor }
    }
}

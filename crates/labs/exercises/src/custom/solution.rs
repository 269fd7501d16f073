//! Replays an exercise's solution and its distractors' examples, and checks that a learner can do the same on the page.

use super::CustomExercise;
use super::json::{Checked, Json};
use super::start::resolve_steps;
use crate::exercise::{Assessment, assess};
use crate::goal::Goal;
use crate::grade::{Outside, Replay};
use crate::graded_steps;
use crate::level::{Kind, Submission};
use crate::rubric::unattainable_point;
use lifecycle::{Action, FINAL_GATES, Fixture, REDRIVE_GATES, Rules};

impl CustomExercise {
    /// Checks that the solution passes and that the starting state does not. Returns the length of the solution.
    pub(super) fn check_solution(&self, root: &Json) -> Checked<u32> {
        let level = &self.level;
        if level.kind == Kind::Trace {
            self.check_trace(&root.get("trace")?)?;
        }
        let solution = root.get("solution")?;
        let (assessment, replay) = self.replay(&solution, &level.solution)?;
        let wrong_answer = |expected: &str| solution.field_error("said", "said", expected);
        if let Some(index) = assessment.goals.iter().position(|is_met| !is_met) {
            let goal = root.get("goal")?.items()?.swap_remove(index).variant()?;
            return Err(match (&level.goal[index], level.kind) {
                (Goal::Predicted, Kind::Play) if !level.predict => {
                    root.field_error("predict", "said", "true")
                }
                (Goal::Predicted, Kind::Play | Kind::Trace) if !replay.answers().is_empty() => {
                    wrong_answer(&format!("\"{}\"", replay.answers().join("~")))
                }
                _ => goal.error("unmet", &replay.outcome()),
            });
        }
        match level.kind {
            // The page asks for no prediction here, so no goal may depend on one.
            Kind::Play if !level.predict && !level.solution.said.is_empty() => {
                return Err(root.field_error("predict", "said", "true"));
            }
            Kind::Note => {
                if let Some(point) = unattainable_point(&replay.end, replay.decision(), &level.solution.said)
                {
                    return Err(solution.error("note", point.code()));
                }
            }
            Kind::Rules if !self.is_switchable(&level.solution.said) => {
                return Err(solution.field_error("said", "unsupported", "start.rules"));
            }
            _ => {}
        }
        let rules = level.start.rules.as_deref().unwrap_or("p3-1-12");
        let said = if level.kind == Kind::Rules { rules.to_owned() } else { String::new() };
        if self.grade(&Submission { steps: String::new(), said }, None).passed {
            return Err(root.get("goal")?.error("trivial", ""));
        }
        Ok(assessment.used)
    }

    pub(super) fn check_distractors(&self, root: &Json) -> Checked {
        for (json, distractor) in root.get("distractors")?.items()?.iter().zip(&self.level.distractors) {
            let example = json.get("example")?;
            if self.replay(&example, &distractor.example)?.0.distractor.as_ref() != Some(&distractor.key) {
                return Err(example.error("example", ""));
            }
        }
        Ok(())
    }

    fn replay(&self, json: &Json, given: &Submission) -> Checked<(Assessment<Replay, Outside>, Replay)> {
        let submission = resolve_steps(json, given, &self.level, &self.lab)?;
        let mut assessment = assess(&self.level, self.level.replay_in(self.lab.clone(), &submission, None));
        match (assessment.replay.take(), assessment.outside) {
            (Some(replay), _) => Ok((assessment, replay)),
            (_, Some(Outside::NotAllowed(control))) => {
                Err(json.field_error("steps", "not_allowed", control.code()))
            }
            _ if self.level.kind == Kind::Rules => Err(json.field_error("said", "shape", r#""p3-1-12~r4""#)),
            _ => Err(json.field_error("steps", "link", "")),
        }
    }

    /// Checks that the trace replays and sets no body, because the page replays it from the timeline, which stores no bodies.
    fn check_trace(&self, json: &Json) -> Checked {
        let has_body =
            |action: &Action| matches!(action, Action::Turn(Fixture::Body(_) | Fixture::Candidate(Some(_))));
        let replays = self.level.replay_in(self.lab.clone(), &Submission::default(), None).is_ok();
        match graded_steps::read(&self.level.trace) {
            Some(actions) if actions.iter().any(has_body) => Err(json.error("unsupported", "body")),
            Some(_) if replays => Ok(()),
            _ => Err(json.error("shape", r#""c~s1-2~a~f~d""#)),
        }
    }

    /// Whether the rules in `said` keep the starting variants and turn off no further gate. The page can only turn gates on.
    fn is_switchable(&self, said: &str) -> bool {
        let start = self.lab.rules;
        Rules::read(said).is_ok_and(|rules| {
            rules.variants == start.variants
                && REDRIVE_GATES
                    .iter()
                    .all(|gate| start.redrive_off.has(*gate) || !rules.redrive_off.has(*gate))
                && FINAL_GATES
                    .iter()
                    .all(|gate| start.consume_off.has(*gate) || !rules.consume_off.has(*gate))
        })
    }
}

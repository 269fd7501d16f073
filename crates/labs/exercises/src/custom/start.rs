//! Resolves the starting state of an author's exercise, and converts links from the Share button into steps.

use super::error::ExerciseError;
use super::json::{Checked, Json};
use crate::graded_steps;
use crate::level::{Kind, Level, LevelFault, Start, Submission};
use crate::steps;
use lifecycle::{Action, Lifecycle, Rules, Session, VariantSet};

/// The link option that makes the message an agent's tool call.
const AGENT_OPTION: char = 'a';

/// The positions of the fields in `VERSION.LAB.STEPS.POSITION.OPTIONS.RULES.START`.
const STEPS: usize = 2;
const POSITION: usize = 3;
const OPTIONS: usize = 4;

/// The link in a pasted URL, or the link itself.
fn fragment(url: &str) -> &str {
    url.rsplit_once('#').map_or(url, |(_, link)| link).trim()
}

/// Replays a link; `None` if it is invalid.
fn open(link: &str) -> Option<Session> {
    let mut session = Session::new(Lifecycle::course());
    session.open(link).ok()?;
    Some(session)
}

/// A link to the same scenario after these steps, without the options that only change the display.
fn with_steps(link: &str, steps: &str) -> String {
    let mut fields: Vec<&str> = link.split('.').collect();
    while fields.len() <= OPTIONS {
        fields.push("");
    }
    let options: String = fields[OPTIONS].chars().filter(|option| *option == AGENT_OPTION).collect();
    (fields[STEPS], fields[POSITION], fields[OPTIONS]) = (steps, "", &options);
    fields.join(".")
}

/// Returns the exercise's state machine and the link to its start. A scenario's steps become `start.steps`.
pub(super) fn resolve(root: &Json, level: &mut Level) -> Checked<(Lifecycle, String)> {
    let Ok(scenario) = root.get("scenario") else { return resolve_start(level) };
    if let Ok(start) = root.get("start") {
        return Err(start.error("unsupported", "scenario"));
    }
    let url = scenario.string()?;
    let link = fragment(&url);
    let invalid = || scenario.error("link", "");
    let session = open(link).ok_or_else(invalid)?;
    let history = session.history();
    let done = history.path().into_iter().filter_map(|id| history.action(id).cloned());
    // Whether to hold the message is the learner's decision.
    let undecided: Vec<Action> = done.filter(|action| *action != Action::Hold).collect();
    let home = with_steps(link, &steps::write::<Lifecycle>(&undecided).ok_or_else(invalid)?);
    level.start.steps = steps::write::<Lifecycle>(&graded_steps::of(&session)).ok_or_else(invalid)?;
    Ok((session.lab().clone(), home))
}

fn resolve_start(level: &Level) -> Checked<(Lifecycle, String)> {
    let Start { subject, body, steps, .. } = &level.start;
    let lab = level.lab().map_err(|fault| match fault {
        LevelFault::Body => ExerciseError::new("start.body", "shape", r#""{\"schema_version\": 2}""#),
        _ => ExerciseError::new("start.rules", "shape", r#""p3-1-12~r4""#),
    })?;
    // The page switches only gates, and the model checker runs on its main thread, so the bounds stay small.
    let is_course =
        lab.rules.policy == Rules::default().policy && lab.rules.variants == VariantSet::default();
    if level.kind == Kind::Rules && !(is_course && subject.is_none() && body.is_none() && steps.is_empty()) {
        return Err(ExerciseError::new("start", "unsupported", "kind"));
    }
    let options = subject.map_or_default(|_| String::from(AGENT_OPTION));
    let link = Session::new(lab.clone()).link(&options);
    let home = with_steps(&link.map_err(|_| ExerciseError::new("start.body", "too_large", "5 KiB"))?, steps);
    if level.begun().is_err() || open(&home).is_none() {
        return Err(ExerciseError::new("start.steps", "link", ""));
    }
    Ok((lab, home))
}

/// Returns `given`, replacing a link in its `steps` with the link's steps after the exercise's start. `json` locates errors.
pub(super) fn resolve_steps(
    json: &Json,
    given: &Submission,
    level: &Level,
    lab: &Lifecycle,
) -> Checked<Submission> {
    if !given.steps.contains('.') {
        return Ok(given.clone());
    }
    let (field, link) = (json.get("steps")?, fragment(&given.steps));
    let played = open(link).ok_or_else(|| field.error("link", ""))?;
    let steps = level.steps_of(link).filter(|_| played.lab() == lab);
    Ok(Submission { steps: steps.ok_or_else(|| field.error("other_start", ""))?, said: given.said.clone() })
}

//! A run as a completion code has it: a link's steps, shortened.
//!
//! A step that selects groups may omit its keys if they are those of the last such step, and its numbers if they are those of
//! the last step with its letter: `a12~e12-0~a13~e13-0` becomes `a12~e-0~a13~e`.

use crate::generate::variant::Variant;
use crate::play::run::Run;
use crate::play::step::Step;
use machine::{LinkFault, MAX_LINK};

/// The letters of the steps that select groups.
const SELECTING: [&str; 9] = ["k", "a", "e", "m", "r", "h", "z", "i", "o"];

/// What the next step may omit.
#[derive(Default)]
struct Previous<'a> {
    keys: &'a str,
    numbers: [&'a str; SELECTING.len()],
}

impl Run {
    /// The steps as a completion code has them: without repeated keys and numbers, and without statements that were overwritten
    /// before anything else happened.
    pub fn steps(&self) -> Option<String> {
        let steps = &self.steps;
        let kept = steps.iter().enumerate().filter(|(index, step)| {
            !steps[index + 1..]
                .iter()
                .take_while(|later| is_statement(later))
                .any(|later| overwrites(later, step))
        });
        let link = self.write(kept.map(|(_, step)| step.clone()).collect(), false)?;
        let mut previous = Previous::default();
        let shorten = |step| match parts(step) {
            Some((letter, keys, numbers)) => [
                SELECTING[letter],
                omit(keys, &mut previous.keys),
                omit(numbers, &mut previous.numbers[letter]),
            ]
            .concat(),
            None => str::to_owned(step),
        };
        Some(link.split('.').nth(2)?.split('~').map(shorten).collect::<Vec<_>>().join("~"))
    }

    /// Replays the [steps](Run::steps) of a completion code.
    ///
    /// # Errors
    /// As [`Run::open`].
    pub fn from_steps(variant: Variant, steps: &str) -> Result<Self, LinkFault> {
        if steps.contains('.') {
            return Err(LinkFault::Broken);
        }
        let (mut full, mut previous) = (String::new(), Previous::default());
        for step in steps.split('~') {
            match parts(step) {
                Some((letter, keys, numbers)) => {
                    let (keys, numbers) =
                        (restore(keys, &mut previous.keys), restore(numbers, &mut previous.numbers[letter]));
                    full.extend([SELECTING[letter], keys, numbers, "~"]);
                }
                None => full.extend([step, "~"]),
            }
            if full.len() > MAX_LINK {
                return Err(LinkFault::TooLong);
            }
        }
        full.pop();
        Run::open(&format!("{}.incident.{full}...{variant}", variant.drill.version()))
    }
}

/// A step that selects groups: its letter's position in [`SELECTING`], its keys and its numbers.
fn parts(step: &str) -> Option<(usize, &str, &str)> {
    let letter = SELECTING.iter().position(|letter| step.starts_with(letter))?;
    let (keys, numbers) = step[1..].split_at(step.find('-').unwrap_or(step.len()) - 1);
    Some((letter, keys, numbers))
}

fn omit<'a>(part: &'a str, previous: &mut &'a str) -> &'a str {
    if std::mem::replace(previous, part) == part { "" } else { part }
}

fn restore<'a>(part: &'a str, previous: &mut &'a str) -> &'a str {
    if !part.is_empty() {
        *previous = part;
    }
    previous
}

fn is_statement(step: &Step) -> bool {
    matches!(step, Step::StateEffect { .. } | Step::StateRemediation { .. })
}

fn overwrites(later: &Step, earlier: &Step) -> bool {
    match (later, earlier) {
        (Step::StateEffect { groups, .. }, Step::StateEffect { groups: others, .. })
        | (Step::StateRemediation { groups, .. }, Step::StateRemediation { groups: others, .. }) => {
            groups == others
        }
        _ => false,
    }
}

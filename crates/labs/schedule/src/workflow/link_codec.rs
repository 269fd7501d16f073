//! The link encoding of the workflow lab's actions and variant.
//!
//! `p` starts a worker, `s` and `t` advance the first and second worker, `f` and `g` reject their calls, `x` is a crash, `l` lets
//! time pass, `c` is the customer's signature, `r` fires the timer, and `m` is a manual fix of the code or the marker. The link's
//! rules field is the variant's name, or the parts of an assembled design.

use super::assembled::assembled;
use super::run::{Action, Workflow};
use super::variant::{Variant, variants};
use super::world::Which;
use machine::{LinkFault, Linked};

/// A sequence of this lab's actions, encoded as a short string.
///
/// ```
/// use schedule::workflow::{Action, Link, Which};
/// let first = Action::Step(Which::First);
/// let text = Link::to(vec![Action::Poll, first, first, Action::Crash]).write().unwrap();
/// assert_eq!(text, "1.workflow.p~s2~x");
/// assert_eq!(Link::read(&text).unwrap().actions.len(), 4);
/// ```
pub type Link = machine::Link<Workflow>;

/// A run with its history.
pub type Session = machine::Session<Workflow>;

const LETTERS: [(Action, char); 10] = [
    (Action::Poll, 'p'),
    (Action::Step(Which::First), 's'),
    (Action::Step(Which::Second), 't'),
    (Action::Refuse(Which::First), 'f'),
    (Action::Refuse(Which::Second), 'g'),
    (Action::Crash, 'x'),
    (Action::Lapse, 'l'),
    (Action::Sign, 'c'),
    (Action::Ring, 'r'),
    (Action::Fix, 'm'),
];

impl Default for Variant {
    /// The first of [`variants`].
    fn default() -> Self {
        variants().swap_remove(0)
    }
}

impl Workflow {
    /// The lab for the variant with this name, or `None` if there is no such variant.
    pub fn named(name: &str) -> Option<Self> {
        variants().into_iter().find(|variant| variant.name == name).map(|variant| Workflow { variant })
    }
}

impl Linked for Workflow {
    const LAB: &'static str = "workflow";

    type Rules = Variant;

    fn rules(&self) -> Variant {
        self.variant.clone()
    }

    fn under(&self, variant: Variant) -> Self {
        Workflow { variant }
    }

    fn push_rules(variant: &Variant, text: &mut String) {
        let parts = assembled().into_iter().find(|(_, it)| it == variant && !variants().contains(it));
        text.push_str(parts.as_ref().map_or(variant.name, |(parts, _)| parts));
    }

    fn read_rules(text: &str) -> Result<Variant, LinkFault> {
        let from_parts = || assembled().into_iter().find(|(parts, _)| parts == text).map(|(_, it)| it);
        Workflow::named(text).map(|lab| lab.variant).or_else(from_parts).ok_or(LinkFault::Broken)
    }

    fn push_step(action: &Action, text: &mut String) {
        text.extend(LETTERS.iter().find(|(it, _)| it == action).map(|(_, letter)| *letter));
    }

    fn read_step(letter: char, value: &str) -> Result<Action, LinkFault> {
        let action = LETTERS.iter().find(|(_, it)| *it == letter && value.is_empty());
        action.map(|(action, _)| *action).ok_or(LinkFault::Broken)
    }

    fn is_counted(action: &Action) -> bool {
        matches!(action, Action::Step(_))
    }
}

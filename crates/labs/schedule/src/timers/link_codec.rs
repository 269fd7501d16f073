//! The link encoding of the timers lab's actions and variant.
//!
//! `t` is a tick. The other codes are followed by a worker number: `p0` polls, `s0` performs the next operation, `x0` crashes and
//! `r0` restarts. The link's rules field is the variant's name.

use super::lab::{Action, Timers};
use super::variant::{Variant, variants};
use super::worker::WORKERS;
use machine::{LinkFault, Linked};

/// A sequence of this lab's actions, encoded as a short string.
///
/// ```
/// use schedule::timers::{Action, Link};
/// let text = Link::to(vec![Action::Poll(0), Action::Step(0), Action::Die(0), Action::Pass, Action::Pass]).write().unwrap();
/// assert_eq!(text, "1.timers.p0~s0~x0~t2");
/// assert_eq!(Link::read(&text).unwrap().actions.len(), 5);
/// ```
pub type Link = machine::Link<Timers>;

/// The timers lab with its history.
pub type Session = machine::Session<Timers>;

impl Default for Variant {
    /// The first of [`variants`].
    fn default() -> Self {
        let [first, ..] = variants();
        first
    }
}

impl Timers {
    /// The lab for the variant with this name, or `None` if there is no such variant.
    pub fn named(name: &str) -> Option<Self> {
        variants().into_iter().find(|variant| variant.name == name).map(|variant| Timers { variant })
    }
}

impl Linked for Timers {
    const LAB: &'static str = "timers";

    type Rules = Variant;

    fn rules(&self) -> Variant {
        self.variant
    }

    fn under(&self, variant: Variant) -> Self {
        Timers { variant }
    }

    fn push_rules(variant: &Variant, text: &mut String) {
        text.push_str(variant.name);
    }

    fn read_rules(text: &str) -> Result<Variant, LinkFault> {
        Timers::named(text).map(|lab| lab.variant).ok_or(LinkFault::Broken)
    }

    fn push_step(action: &Action, text: &mut String) {
        let (letter, worker) = match *action {
            Action::Pass => return text.push('t'),
            Action::Poll(worker) => ('p', worker),
            Action::Step(worker) => ('s', worker),
            Action::Die(worker) => ('x', worker),
            Action::Return(worker) => ('r', worker),
        };
        text.push(letter);
        // A worker number above 9 is omitted, which makes the link fail to parse.
        text.extend(char::from_digit(worker.into(), 10));
    }

    fn read_step(letter: char, value: &str) -> Result<Action, LinkFault> {
        if (letter, value) == ('t', "") {
            return Ok(Action::Pass);
        }
        let &[digit @ b'0'..=b'9'] = value.as_bytes() else { return Err(LinkFault::Broken) };
        let worker = digit - b'0';
        match letter {
            _ if usize::from(worker) >= WORKERS => Err(LinkFault::Broken),
            'p' => Ok(Action::Poll(worker)),
            's' => Ok(Action::Step(worker)),
            'x' => Ok(Action::Die(worker)),
            'r' => Ok(Action::Return(worker)),
            _ => Err(LinkFault::Broken),
        }
    }

    fn is_counted(action: &Action) -> bool {
        *action == Action::Pass
    }
}

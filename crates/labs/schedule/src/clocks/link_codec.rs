//! The link encoding of the clocks lab's actions and rules.
//!
//! `t` is a tick. The other codes are followed by a writer number: `r0` read, `w0` write, `a0` write arrives, `d0` clock drift,
//! `b0` step back, `l0` stepped leap second, `s0` smeared leap second, `z0` suspend, `o0-3` set the clock 3 ticks behind true
//! time, `g0` start the stopwatch, `h0` stop it. The link's rules field is the policy's name, followed by `_3` if there are three
//! writers.

use super::clock::ClockEvent;
use super::lab::{Action, Clocks};
use super::record::MAX_WRITERS;
use machine::{LinkFault, Linked, number};
use std::fmt::Write as _;

/// A sequence of this lab's actions, encoded as a short string.
///
/// ```
/// use schedule::clocks::{Action, Link};
/// let text = Link::to(vec![Action::Pass, Action::Pass, Action::Write(1)]).write().unwrap();
/// assert_eq!(text, "2.clocks.t2~w1");
/// assert_eq!(Link::read(&text).unwrap().actions.len(), 3);
/// ```
pub type Link = machine::Link<Clocks>;

/// The clocks lab with its history.
pub type Session = machine::Session<Clocks>;

impl Linked for Clocks {
    const LAB: &'static str = "clocks";

    /// The current version of the rules. In version 1, a suspended machine's wall clock is behind when the machine resumes.
    const VERSION: u32 = 2;

    fn version(&self) -> u32 {
        self.version
    }

    fn of_version(&self, version: u32) -> Option<Self> {
        (1..=Self::VERSION).contains(&version).then(|| self.by_version(version))
    }

    type Rules = Clocks;

    /// The rules exclude the version, which a link stores in its prefix.
    fn rules(&self) -> Clocks {
        self.by_version(Self::VERSION)
    }

    fn under(&self, rules: Clocks) -> Self {
        rules.by_version(self.version)
    }

    fn push_rules(rules: &Clocks, text: &mut String) {
        text.push_str(rules.policy().name);
        if rules.writers() == 3 {
            text.push_str("_3");
        }
    }

    fn read_rules(text: &str) -> Result<Clocks, LinkFault> {
        let (policy, writers) = text.strip_suffix("_3").map_or((text, 2), |policy| (policy, 3));
        Clocks::named(policy, writers).ok_or(LinkFault::Broken)
    }

    fn push_step(action: &Action, text: &mut String) {
        let (letter, writer) = match *action {
            Action::Pass => return text.push('t'),
            Action::Read(writer) => ('r', writer),
            Action::Write(writer) => ('w', writer),
            Action::Arrive(writer) => ('a', writer),
            Action::Clock(writer, ClockEvent::Drift) => ('d', writer),
            Action::Clock(writer, ClockEvent::StepBack) => ('b', writer),
            Action::Clock(writer, ClockEvent::LeapStepped) => ('l', writer),
            Action::Clock(writer, ClockEvent::LeapSmeared) => ('s', writer),
            Action::Clock(writer, ClockEvent::Suspend) => ('z', writer),
            Action::Set(writer, _) => ('o', writer),
            Action::Start(writer) => ('g', writer),
            Action::Stop(writer) => ('h', writer),
        };
        text.push(letter);
        // A writer number above 9 is omitted, which makes the link fail to parse.
        text.extend(char::from_digit(writer.into(), 10));
        if let Action::Set(_, offset) = action {
            let _ = write!(text, "{offset}");
        }
    }

    fn read_step(letter: char, value: &str) -> Result<Action, LinkFault> {
        if (letter, value) == ('t', "") {
            return Ok(Action::Pass);
        }
        let (writer, offset) = value.split_at_checked(1).ok_or(LinkFault::Broken)?;
        let writer = u8::try_from(number(writer)?).map_err(|_| LinkFault::Broken)?;
        if usize::from(writer) >= MAX_WRITERS {
            return Err(LinkFault::Broken);
        }
        let clock = |event| Ok(Action::Clock(writer, event));
        if letter == 'o' {
            let set = offset.parse().ok().filter(|set: &i8| set.to_string() == offset);
            return set.map(|set| Action::Set(writer, set)).ok_or(LinkFault::Broken);
        }
        if !offset.is_empty() {
            return Err(LinkFault::Broken);
        }
        match letter {
            'r' => Ok(Action::Read(writer)),
            'w' => Ok(Action::Write(writer)),
            'a' => Ok(Action::Arrive(writer)),
            'd' => clock(ClockEvent::Drift),
            'b' => clock(ClockEvent::StepBack),
            'l' => clock(ClockEvent::LeapStepped),
            's' => clock(ClockEvent::LeapSmeared),
            'z' => clock(ClockEvent::Suspend),
            'g' => Ok(Action::Start(writer)),
            'h' => Ok(Action::Stop(writer)),
            _ => Err(LinkFault::Broken),
        }
    }

    fn is_counted(action: &Action) -> bool {
        *action == Action::Pass
    }
}

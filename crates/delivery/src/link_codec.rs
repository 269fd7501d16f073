//! How a link writes the actions and the strategy of a delivery.
//!
//! `s` a step, `x` a crash, `r0` the first message again, `d0` it redriven, `f` the keys forgotten, `o` the second overtakes,
//! `w` the model has other words. The
//! rules are the strategy's name, and after `_` its steps as letters where they are not its own.
//!
//! That is version 1, which the refund page also uses. Version 2 is written only for two workers, whose steps are `a` and
//! `b`: `2.delivery.a~b~a2...apply-then-record`.

use crate::delivery::{Action, Delivery};
use crate::strategy::{Step, Strategy, strategies};
use crate::world::MAX_MESSAGES;
use machine::{LinkFault, Linked};

/// A path of a delivery's actions as a short text.
///
/// ```
/// use delivery::{Action, Link};
/// let text = Link::to(vec![Action::Step, Action::Step, Action::Crash]).write().unwrap();
/// assert_eq!(text, "1.delivery.s2~x");
/// assert_eq!(Link::read(&text).unwrap().actions.len(), 3);
/// ```
pub type Link = machine::Link<Delivery>;

/// A delivery with its history.
pub type Session = machine::Session<Delivery>;

/// The most steps that an order of one's own may have in each part.
const MAX_STEPS: usize = 7;

const LETTERS: [(Step, char); 18] = [
    (Step::Fetch, 'f'),
    (Step::Begin, 'b'),
    (Step::LookUp, 'l'),
    (Step::Record, 'r'),
    (Step::Apply, 'a'),
    (Step::Call, 'p'),
    (Step::Commit, 'c'),
    (Step::Acknowledge, 'k'),
    (Step::DeadLetter, 'd'),
    (Step::DeadLetterRow, 't'),
    (Step::StoreOffset, 'o'),
    (Step::AskModel, 'm'),
    (Step::AskPerson, 'w'),
    (Step::AskProvider, 'i'),
    (Step::Note, 'n'),
    (Step::Notify, 'y'),
    (Step::Save, 's'),
    (Step::Spend, 'u'),
];

/// Steps as a link writes them, a letter each.
pub fn step_letters(steps: &[Step]) -> String {
    steps
        .iter()
        .filter_map(|step| LETTERS.iter().find(|(it, _)| it == step).map(|(_, letter)| *letter))
        .collect()
}

fn steps(letters: &str) -> Result<Vec<Step>, LinkFault> {
    let step =
        |letter| LETTERS.iter().find(|(_, it)| *it == letter).map(|(step, _)| *step).ok_or(LinkFault::Broken);
    let steps: Vec<Step> = letters.chars().map(step).collect::<Result<_, _>>()?;
    if steps.len() > MAX_STEPS { Err(LinkFault::TooLong) } else { Ok(steps) }
}

impl Default for Strategy {
    /// The first one.
    fn default() -> Self {
        strategies().swap_remove(0)
    }
}

impl Linked for Delivery {
    const LAB: &'static str = "delivery";

    type Rules = Strategy;

    fn rules(&self) -> Strategy {
        self.strategy.clone()
    }

    fn under(&self, strategy: Strategy) -> Self {
        Delivery { strategy }
    }

    fn push_rules(strategy: &Strategy, text: &mut String) {
        text.push_str(strategy.name);
        if !strategy.is_own() {
            return;
        }
        for part in [&strategy.steps, &strategy.give_up] {
            text.push('_');
            text.push_str(&step_letters(part));
        }
    }

    fn read_rules(text: &str) -> Result<Strategy, LinkFault> {
        let mut parts = text.split('_');
        let named = Delivery::named(parts.next().unwrap_or_default()).ok_or(LinkFault::Broken)?.strategy;
        let Some(own) = parts.next() else { return Ok(named) };
        let give_up = steps(parts.next().ok_or(LinkFault::Broken)?)?;
        let own = steps(own)?;
        // A list that fetches nothing, or twice, is none that a consumer can follow.
        let is_order = own.first() == Some(&Step::Fetch)
            && own.iter().chain(&give_up).filter(|step| **step == Step::Fetch).count() == 1;
        if parts.next().is_some() || !is_order || !named.may_take(&own, &give_up) {
            return Err(LinkFault::Broken);
        }
        Ok(Strategy { steps: own, give_up, ..named })
    }

    fn push_step(action: &Action, text: &mut String) {
        let (letter, message) = match *action {
            Action::Step => ('s', None),
            Action::Crash => ('x', None),
            Action::Repeat(message) => ('r', Some(message)),
            Action::Redrive(message) => ('d', Some(message)),
            Action::Forget => ('f', None),
            Action::Swap => ('o', None),
            Action::Reword => ('w', None),
        };
        text.push(letter);
        text.extend(message.map(|message| char::from(b'0' + message)));
    }

    fn read_step(letter: char, value: &str) -> Result<Action, LinkFault> {
        let message = || match value.parse::<u8>() {
            Ok(message) if usize::from(message) < MAX_MESSAGES && value.len() == 1 => Ok(message),
            _ => Err(LinkFault::Broken),
        };
        match (letter, value) {
            ('s', "") => Ok(Action::Step),
            ('x', "") => Ok(Action::Crash),
            ('f', "") => Ok(Action::Forget),
            ('o', "") => Ok(Action::Swap),
            ('w', "") => Ok(Action::Reword),
            ('r', _) => message().map(Action::Repeat),
            ('d', _) => message().map(Action::Redrive),
            _ => Err(LinkFault::Broken),
        }
    }

    fn is_counted(action: &Action) -> bool {
        *action == Action::Step
    }
}

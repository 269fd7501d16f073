//! Encodes and parses the actions and the strategy in a delivery link.
//!
//! The actions are `s` step, `x` crash, `r0` redeliver the first message, `d0` redrive it, `f` expire the idempotency keys,
//! `o` swap the two messages, and `w` change the model's arguments. The link's rules field holds the strategy's name. A custom
//! order appends `_`, the normal steps, `_` and the `give_up` steps, with one character per step.
//!
//! That is version 1, which the refund page also uses. Version 2 is written only for two workers, whose steps are `a` and
//! `b`: `2.delivery.a~b~a2...apply-then-record`.

use crate::delivery::{Action, Delivery};
use crate::strategy::{Step, Strategy, strategies};
use crate::world::MAX_MESSAGES;
use machine::{LinkFault, Linked};

/// A sequence of delivery actions, which can be encoded as a short string.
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

/// The maximum length of each of a custom order's two step lists.
const MAX_STEPS: usize = 7;

const STEP_CODES: [(Step, char); 18] = [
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

/// Encodes steps as in a link, one character each.
pub fn step_letters(steps: &[Step]) -> String {
    steps
        .iter()
        .filter_map(|step| STEP_CODES.iter().find(|(it, _)| it == step).map(|(_, letter)| *letter))
        .collect()
}

fn steps(letters: &str) -> Result<Vec<Step>, LinkFault> {
    let step = |letter| {
        STEP_CODES.iter().find(|(_, it)| *it == letter).map(|(step, _)| *step).ok_or(LinkFault::Broken)
    };
    let steps: Vec<Step> = letters.chars().map(step).collect::<Result<_, _>>()?;
    if steps.len() > MAX_STEPS { Err(LinkFault::TooLong) } else { Ok(steps) }
}

impl Default for Strategy {
    /// The first strategy, `at-most-once`.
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
        // A valid order starts with a fetch and contains no other fetch.
        let is_order = own.first() == Some(&Step::Fetch)
            && own.iter().chain(&give_up).filter(|step| **step == Step::Fetch).count() == 1;
        if parts.next().is_some() || !is_order || !named.allows_steps(&own, &give_up) {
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

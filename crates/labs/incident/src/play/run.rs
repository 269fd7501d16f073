//! A learner's run: its actions so far, its link, and its result.

use crate::generate::scenario::clock;
use crate::generate::variant::Variant;
use crate::grade::outcome::{Criteria, Tally};
use crate::play::action::{Action, Refusal};
use crate::play::link::Incident;
use crate::play::step::Step;
use crate::play::world::World;
use crate::show::console::Console;
use crate::show::timeline::Entry;
use machine::{Link, LinkFault, Machine as _};

/// The link option of a replay.
const PRACTICE: &str = "p";

/// One attempt at a variant. It has no undo.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    pub(crate) world: World,
    pub(crate) steps: Vec<Step>,
    is_practice: bool,
}

impl Run {
    /// A run at the alert.
    pub fn new(variant: Variant) -> Self {
        Run { world: Incident(variant).initial(), steps: Vec::new(), is_practice: false }
    }

    /// Opens a variant's name, such as `payments-v2-7`, or replays a link.
    ///
    /// # Errors
    /// The text is neither a variant's name nor a link, or one of the link's actions is refused.
    pub fn open(text: &str) -> Result<Self, LinkFault> {
        if let Some(variant) = Variant::parse(text) {
            return Ok(Run::new(variant));
        }
        let link = Link::<Incident>::read(text)?;
        let is_practice = link.options == PRACTICE;
        let variant = link.rules.ok_or(LinkFault::Broken)?;
        if link.version != variant.drill.version() || !(is_practice || link.options.is_empty()) {
            return Err(LinkFault::Broken);
        }
        let mut run = Run { is_practice, ..Run::new(variant) };
        for step in link.actions.into_iter().take(link.position) {
            run.step(step).map_err(|_| LinkFault::Broken)?;
        }
        Ok(run)
    }

    /// Does an action.
    ///
    /// # Errors
    /// The action is not allowed in the current state. The run is unchanged.
    pub fn act(&mut self, action: Action) -> Result<(), Refusal> {
        let steps = self.world.steps_of(action)?;
        // A later step can be refused after an earlier one has taken time.
        let before = (steps.len() > 1).then(|| self.clone());
        let result = steps.into_iter().try_for_each(|step| self.step(step));
        if let (Err(_), Some(before)) = (result, before) {
            *self = before;
        }
        result
    }

    /// Does one step, as a link records it.
    ///
    /// # Errors
    /// The step is not allowed in the current state. The run is unchanged.
    pub fn step(&mut self, step: Step) -> Result<(), Refusal> {
        self.world.act(&step)?;
        self.steps.push(step);
        Ok(())
    }

    /// The variant.
    pub fn variant(&self) -> Variant {
        self.world.scenario.variant
    }

    /// The steps so far.
    pub fn history(&self) -> &[Step] {
        &self.steps
    }

    /// Whether it is a replay, which earns no completion code.
    pub fn is_practice(&self) -> bool {
        self.is_practice
    }

    /// Makes it a replay, because the learner has seen this variant's truth.
    pub fn mark_as_practice(&mut self) {
        self.is_practice = true;
    }

    /// What the learner can see.
    pub fn console(&self) -> Console<'_> {
        Console(&self.world)
    }

    /// What has happened, in order.
    pub fn timeline(&self) -> Vec<Entry> {
        self.world
            .timeline
            .iter()
            .map(|(time, event)| Entry { time: clock(*time), event: event.clone() })
            .collect()
    }

    /// Whether the incident is closed, and meets every condition of a pass. [`Run::debrief`] explains the result.
    pub fn is_passed(&self) -> bool {
        self.world.is_closed && self.world.criteria().are_met() && self.world.stopped_in_time() != Some(false)
    }

    /// The criteria and counts, once the incident is closed. Unlike [`Run::debrief`], it plays no other strategy.
    pub fn result(&self) -> Option<(Criteria, Tally)> {
        self.world.is_closed.then(|| (self.world.criteria(), self.world.tally()))
    }

    /// The link to this state; none if it would be longer than a link may be.
    pub fn link(&self) -> Option<String> {
        self.write(self.steps.clone(), self.is_practice)
    }

    /// The link to a practice run after this many steps.
    pub(crate) fn practice_link(&self, steps: usize) -> Option<String> {
        self.write(self.steps[..steps].to_vec(), true)
    }

    pub(crate) fn write(&self, steps: Vec<Step>, is_practice: bool) -> Option<String> {
        let options = if is_practice { PRACTICE.to_owned() } else { String::new() };
        let version = self.variant().drill.version();
        Link::<Incident> { version, rules: Some(self.variant()), options, ..Link::to(steps) }.write().ok()
    }
}

//! Runs of a design: replaying one, searching all of them, and writing one into a link.
//!
//! A link opens in the delivery lab. Its rules are a pattern, alone or with a choice for each setting:
//! `1.patterns.s4~r...rebalance_after-batch_plain-handler`.
//!
//! Version 2 adds the upsert's late first delivery: `2.patterns.l~s10...upsert`. Guarantees are checked against every fault, so
//! version 1 links and the exercises do not have it. The other patterns are the same in both versions, and write version 1.

use crate::design::Design;
use crate::model::{Event, Fault, Guarantee, Model, Operation};
use machine::{LinkFault, Linked, Machine};

/// The most faults in one run.
pub const MAX_FAULTS: usize = 2;

/// What a learner does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// Runs the next operation.
    Step,
    /// Injects a fault.
    Inject(Fault),
}

/// An action that was done.
pub(crate) struct Entry {
    pub(crate) action: Action,
    /// The operation that ran, or that the fault came before.
    pub(crate) operation: Option<Operation>,
    pub(crate) event: Event,
}

pub(crate) struct Run {
    pub(crate) model: Box<dyn Model>,
    pub(crate) log: Vec<Entry>,
    faults: Vec<Fault>,
}

impl Run {
    /// Replays actions from the start, leaving out any that cannot be done.
    pub(crate) fn of(design: &Design, actions: &[Action]) -> Self {
        let pattern = design.pattern();
        let mut run = Run { model: (pattern.start)(design), log: Vec::new(), faults: design.faults() };
        for action in actions {
            run.act(*action);
        }
        run
    }

    pub(crate) fn allows(&self, action: Action) -> bool {
        match action {
            Action::Step => self.model.next().is_some(),
            Action::Inject(fault) => {
                self.faults_left() > 0 && self.faults.contains(&fault) && self.model.allows(fault)
            }
        }
    }

    /// Returns whether the action could be done.
    pub(crate) fn act(&mut self, action: Action) -> bool {
        let operation = self.model.next();
        let event = match (action, operation) {
            (Action::Step, Some(operation)) => self.model.execute(operation),
            (Action::Inject(fault), _) if self.allows(action) => self.model.inject(fault),
            _ => return false,
        };
        self.log.push(Entry { action, operation, event });
        true
    }

    pub(crate) fn finish(mut self) -> Self {
        while self.act(Action::Step) {}
        self
    }

    pub(crate) fn actions(&self) -> Vec<Action> {
        self.log.iter().map(|entry| entry.action).collect()
    }

    pub(crate) fn faults_left(&self) -> usize {
        MAX_FAULTS - self.log.iter().filter(|entry| entry.action != Action::Step).count()
    }

    fn possible_faults(&self) -> impl Iterator<Item = Action> {
        self.faults.iter().map(|fault| Action::Inject(*fault)).filter(|action| self.allows(*action))
    }
}

impl Design {
    /// Every finished run, those with fewer faults first.
    pub(crate) fn runs(&self) -> Vec<Run> {
        let (mut prefixes, mut runs) = (vec![Vec::new()], Vec::new());
        while let Some(prefix) = prefixes.get(runs.len()) {
            let mut run = Run::of(self, prefix);
            loop {
                prefixes.extend(run.possible_faults().map(|fault| [run.actions(), vec![fault]].concat()));
                if !run.act(Action::Step) {
                    break;
                }
            }
            runs.push(run);
        }
        runs
    }

    /// A finished run that breaks the guarantee with the fewest faults; none if every run keeps it.
    pub fn counterexample(&self, guarantee: Guarantee) -> Option<Vec<Action>> {
        self.runs().iter().find(|run| run.model.breaks(guarantee)).map(Run::actions)
    }

    /// How many of these actions it takes until the guarantee is broken; none if it never is.
    pub fn broken_after(&self, actions: &[Action], guarantee: Guarantee) -> Option<usize> {
        let mut run = Run::of(self, &[]);
        actions
            .iter()
            .position(|action| run.act(*action) && run.model.breaks(guarantee))
            .map(|index| index + 1)
    }
}

impl Machine for Design {
    type State = Vec<Action>;
    type Action = Action;
    type Answer = ();
    type Event = Event;

    fn initial(&self) -> Vec<Action> {
        Vec::new()
    }

    fn actions(&self, done: &Vec<Action>) -> Vec<Action> {
        let run = Run::of(self, done);
        run.allows(Action::Step).then_some(Action::Step).into_iter().chain(run.possible_faults()).collect()
    }

    fn step(&self, done: &Vec<Action>, action: &Action, emit: &mut impl FnMut(Event)) -> (Vec<Action>, ()) {
        let mut run = Run::of(self, done);
        run.act(*action);
        run.log.iter().skip(done.len()).for_each(|entry| emit(entry.event));
        (run.actions(), ())
    }
}

/// `s` steps, `x` crashes, `r` rebalances, `d` redrives a late duplicate and `l` delays the first delivery.
/// The rules are the design's name.
impl Linked for Design {
    const LAB: &'static str = "patterns";
    const VERSION: u32 = 2;
    const PLAIN: u32 = 1;

    type Rules = Design;

    fn version(&self) -> u32 {
        if self.faults().contains(&Fault::LateDelivery) { 2 } else { Self::PLAIN }
    }

    fn of_version(&self, version: u32) -> Option<Self> {
        (1..=Self::VERSION).contains(&version).then(|| self.with_late_delivery(version >= 2))
    }

    fn rules(&self) -> Design {
        self.clone()
    }

    fn under(&self, design: Design) -> Self {
        design
    }

    fn push_rules(design: &Design, text: &mut String) {
        text.push_str(&design.to_string());
    }

    fn read_rules(text: &str) -> Result<Design, LinkFault> {
        Design::parse(text).ok_or(LinkFault::Broken)
    }

    fn push_step(action: &Action, text: &mut String) {
        text.push(match action {
            Action::Step => 's',
            Action::Inject(Fault::Crash) => 'x',
            Action::Inject(Fault::Rebalance) => 'r',
            Action::Inject(Fault::LateDuplicate) => 'd',
            Action::Inject(Fault::LateDelivery) => 'l',
        });
    }

    fn read_step(letter: char, value: &str) -> Result<Action, LinkFault> {
        match (letter, value) {
            ('s', "") => Ok(Action::Step),
            ('x', "") => Ok(Action::Inject(Fault::Crash)),
            ('r', "") => Ok(Action::Inject(Fault::Rebalance)),
            ('d', "") => Ok(Action::Inject(Fault::LateDuplicate)),
            ('l', "") => Ok(Action::Inject(Fault::LateDelivery)),
            _ => Err(LinkFault::Broken),
        }
    }

    fn is_counted(action: &Action) -> bool {
        *action == Action::Step
    }
}

impl Design {
    /// The link to the end of these actions.
    pub fn link(&self, actions: Vec<Action>) -> String {
        let link = machine::Link::<Design> {
            version: self.version(),
            rules: Some(self.clone()),
            ..machine::Link::to(actions)
        };
        // A run is far below the length at which a link is refused.
        link.write().unwrap_or_default()
    }
}

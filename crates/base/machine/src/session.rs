//! A session: one machine with its undo history, which can be saved to a link and restored from one.

use crate::StepOf;
use crate::history::{History, HistoryFull, MomentId};
use crate::link::{Link, LinkFault, Linked};

/// A running machine with its undo history.
///
/// ```
/// use machine::{LinkFault, Linked, Machine, Session};
///
/// /// Adds each action's value to a running total.
/// #[derive(Clone, PartialEq, Debug)]
/// struct Adder;
///
/// impl Machine for Adder {
///     type State = u32;
///     type Action = u32;
///     type Answer = ();
///     type Event = ();
///     fn initial(&self) -> u32 { 0 }
///     fn actions(&self, _: &u32) -> Vec<u32> { vec![1, 10] }
///     fn step(&self, state: &u32, action: &u32, _: &mut impl FnMut(())) -> (u32, ()) { (state + action, ()) }
/// }
///
/// impl Linked for Adder {
///     const LAB: &'static str = "adder";
///     type Rules = ();
///     fn push_step(action: &u32, text: &mut String) { text.push_str(&format!("a{action}")) }
///     fn read_step(code: char, value: &str) -> Result<u32, LinkFault> {
///         if code == 'a' { machine::number(value) } else { Err(LinkFault::Broken) }
///     }
/// }
///
/// let mut session = Session::new(Adder);
/// session.act(&1).unwrap();
/// session.act(&10).unwrap();
/// session.back();
/// assert_eq!(session.link("").as_deref(), Ok("1.adder.a1~a10.1"));
/// let mut other = Session::new(Adder);
/// other.open("1.adder.a1~a10").unwrap();
/// assert_eq!(*other.state(), 11);
/// ```
#[derive(Clone, Debug)]
pub struct Session<M: Linked> {
    lab: M,
    /// The lab that the session was created with. `lab` may differ after a link with other rules or an older version is opened.
    own: M,
    history: History<M::State, M::Action>,
    label: Option<String>,
    /// The label that the session was created with.
    own_label: Option<String>,
}

impl<M: Linked> Session<M> {
    /// Creates a session at the lab's initial state.
    pub fn new(lab: M) -> Self {
        Session { history: History::new(&lab), own: lab.clone(), lab, label: None, own_label: None }
    }

    /// Creates a session whose links carry a label.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the lab has no labels or this label is invalid.
    pub fn with_label(lab: M, label: &str) -> Result<Self, LinkFault> {
        let mut written = String::new();
        M::push_label(label, &mut written);
        let label = Some(M::read_label(&written)?);
        Ok(Session { own_label: label.clone(), label, ..Session::new(lab) })
    }

    /// Returns the author's label, which links carry but no rule reads. In the lifecycle lab it names the side effect.
    pub fn label(&self) -> Option<&str> {
        self.label.as_deref()
    }

    /// Returns a new session for `lab` that still resets to this session's original lab and label.
    fn switched_to(&self, lab: M, label: Option<String>) -> Self {
        let (own, own_label) = (self.own.clone(), self.own_label.clone());
        Session { history: History::new(&lab), lab, own, label, own_label }
    }

    /// Returns the machine, with the rules currently in effect.
    pub fn lab(&self) -> &M {
        &self.lab
    }

    /// Returns the undo history.
    pub fn history(&self) -> &History<M::State, M::Action> {
        &self.history
    }

    /// Returns the current state.
    pub fn state(&self) -> &M::State {
        self.history.state()
    }

    /// Resets the session to its original lab and label, and clears the history.
    pub fn restart(&mut self) {
        *self = self.switched_to(self.own.clone(), self.own_label.clone());
    }

    /// Applies an action and records it in the history. An action that leaves the state unchanged is not recorded.
    ///
    /// # Errors
    /// The history is full. The session is left unchanged.
    pub fn act(&mut self, action: &M::Action) -> Result<StepOf<M>, HistoryFull> {
        let step = self.what_if(action);
        if step.state != *self.state() {
            self.history.record(action.clone(), step.state.clone())?;
        }
        Ok(step)
    }

    /// Applies up to `max_actions` actions chosen by `next`, until it returns `None`. Returns the last outcome, if any.
    ///
    /// # Errors
    /// The history is full. The actions already applied are kept.
    pub fn act_while(
        &mut self,
        max_actions: usize,
        next: impl Fn(&M, &M::State) -> Option<M::Action>,
    ) -> Result<Option<M::Answer>, HistoryFull> {
        let mut last = None;
        for _ in 0..max_actions {
            let Some(action) = next(&self.lab, self.state()) else { break };
            last = Some(self.act(&action)?.answer);
        }
        Ok(last)
    }

    /// Returns what an action would do in the current state, without changing the session.
    pub fn what_if(&self, action: &M::Action) -> StepOf<M> {
        self.lab.apply(self.state(), action)
    }

    /// Goes back one history entry. Returns false at the initial state.
    pub fn back(&mut self) -> bool {
        self.history.back()
    }

    /// Goes forward one entry on the most recently visited branch. Returns false at the end of that branch.
    pub fn forward(&mut self) -> bool {
        self.history.forward()
    }

    /// Goes to the history entry with this number. Returns false if there is none.
    pub fn jump(&mut self, number: u32) -> bool {
        self.history.find(number).map(|id| self.history.jump(id)).is_some()
    }

    /// Replays the first `count` actions of the current path under different rules. Actions that then have no effect are
    /// dropped, and so is the rest of the history.
    ///
    /// # Errors
    /// The history is full. The session is left unchanged.
    pub fn replay_under(&mut self, rules: M::Rules, count: usize) -> Result<(), HistoryFull> {
        let mut replayed = self.switched_to(self.lab.under(rules), self.label.clone());
        let path = self.history.path();
        for action in path.iter().filter_map(|id| self.history.action(*id)).take(count) {
            replayed.act(action)?;
        }
        *self = replayed;
        Ok(())
    }

    /// Returns the link to the current state, including the steps that can be redone from it.
    ///
    /// # Errors
    /// [`LinkFault::TooLong`] if the run does not fit into a link; [`LinkFault::Broken`] if the options are invalid.
    pub fn link(&self, options: &str) -> Result<String, LinkFault> {
        let path = self.history.path();
        let ahead = self.history.ahead();
        let actions: Vec<_> =
            path.iter().chain(&ahead).filter_map(|id| self.history.action(*id).cloned()).collect();
        let usual = self.own.usual(options);
        let rules = Some(self.lab.rules()).filter(|rules| *rules != usual.rules());
        let start = self.lab.start(&usual);
        let version = if start.is_empty() { self.lab.version() } else { M::WITH_START };
        let version = M::WITH_LABEL.filter(|_| self.label.is_some()).unwrap_or(version);
        let version = actions.iter().map(M::first_version).fold(version, u32::max);
        let position = path.len() - 1;
        Link::<M> { version, actions, position, options: options.to_owned(), rules, start }
            .write_labelled(self.label())
    }

    /// Replaces the history by replaying a link under the rules of the link's version. Returns the link's page options.
    ///
    /// # Errors
    /// The link is invalid, or one of its actions has no effect when replayed. The session is left unchanged.
    pub fn open(&mut self, link: &str) -> Result<String, LinkFault> {
        let (mut link, mut label) = Link::<M>::read_labelled(link)?;
        let lab = if link.start.is_empty() && !M::chooses(&link.options) {
            label = label.or_else(|| self.own_label.clone());
            self.own.clone()
        } else {
            self.own.usual(&link.options).starting(&link.start).ok_or(LinkFault::Broken)?
        };
        let lab = lab.under(link.rules.take().unwrap_or_else(|| lab.rules()));
        let lab = lab.of_version(link.version).ok_or(LinkFault::Broken)?;
        lab.migrate(&mut link);
        let mut opened = self.switched_to(lab, label);
        let mut named = MomentId::START;
        for (done, action) in link.actions.iter().enumerate() {
            let before = opened.history.here();
            opened.act(action).map_err(|HistoryFull| LinkFault::TooLong)?;
            if opened.history.here() == before {
                return Err(LinkFault::Broken);
            }
            if done + 1 == link.position {
                named = opened.history.here();
            }
        }
        opened.history.jump(named);
        // The steps after the link's position stay in the history, so `forward` can redo them.
        *self = opened;
        Ok(link.options)
    }
}

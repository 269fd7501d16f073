//! The undo history: a tree of states with back, forward and jump. A different action after going back starts a new branch.

use crate::{Machine, StepOf};

/// The maximum number of entries in a history. An interactive session stays far below it.
pub const MAX_MOMENTS: u32 = 20_000;

/// The ID of a history entry. The initial state is 0, and later entries are numbered in creation order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MomentId(u32);

impl MomentId {
    /// The entry of the initial state.
    pub const START: MomentId = MomentId(0);

    /// Returns the ID as a number.
    pub fn number(self) -> u32 {
        self.0
    }

    fn index(self) -> usize {
        self.0 as usize
    }
}

/// A history entry: a state and the action that led to it.
#[derive(Clone, Debug)]
pub struct Moment<State, Action> {
    /// The parent entry and the action taken from it; `None` for the initial state.
    pub from: Option<(MomentId, Action)>,
    /// The state after that action.
    pub state: State,
    /// The child entries, oldest first.
    pub next: Vec<MomentId>,
    /// The child that `forward` goes to: the one most recently visited.
    ahead: Option<MomentId>,
}

/// A tree of history entries, with a cursor on the current one.
///
/// It stores states, not events. A step's events are returned once, when the step runs.
///
/// ```
/// use machine::{History, Machine, MomentId};
/// # struct Counter;
/// # impl Machine for Counter {
/// #     type State = i32; type Action = i32; type Answer = (); type Event = ();
/// #     fn initial(&self) -> i32 { 0 }
/// #     fn actions(&self, _: &i32) -> Vec<i32> { vec![1] }
/// #     fn step(&self, state: &i32, action: &i32, _: &mut impl FnMut(())) -> (i32, ()) { (state + action, ()) }
/// # }
/// // A machine that adds.
/// let mut history = History::new(&Counter);
/// history.act(&Counter, 1);
/// history.act(&Counter, 10);
/// history.back();
/// history.act(&Counter, 5); // starts a second branch; the one that added 10 is kept
/// assert_eq!(*history.state(), 6);
/// assert_eq!(history.moment(history.path()[1]).next.len(), 2);
/// ```
#[derive(Clone, Debug)]
pub struct History<State, Action> {
    moments: Vec<Moment<State, Action>>,
    here: MomentId,
}

/// The position of a history entry relative to the current one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename_all = "snake_case"))]
pub enum MomentPlace {
    /// An ancestor of the current entry.
    Behind,
    /// The current entry.
    Here,
    /// An entry that going forward would reach.
    Ahead,
    /// An entry on another branch.
    Aside,
}

impl MomentPlace {
    /// Returns the stable string code.
    pub fn code(self) -> &'static str {
        match self {
            MomentPlace::Behind => "behind",
            MomentPlace::Here => "here",
            MomentPlace::Ahead => "ahead",
            MomentPlace::Aside => "aside",
        }
    }
}

/// The point where the paths to two history entries diverge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parting {
    /// The last entry that both paths share.
    pub common: MomentId,
    /// The entries after `common` on the first path, in order. Empty if the first path ends at `common`.
    pub one: Vec<MomentId>,
    /// The entries after `common` on the second path, in order.
    pub other: Vec<MomentId>,
}

/// The error returned when a history already has [`MAX_MOMENTS`] entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HistoryFull;

impl<State: Clone, Action: Clone + PartialEq> History<State, Action> {
    /// Creates a history at the machine's initial state.
    pub fn new<M: Machine<State = State, Action = Action>>(machine: &M) -> Self {
        let start = Moment { from: None, state: machine.initial(), next: Vec::new(), ahead: None };
        History { moments: vec![start], here: MomentId::START }
    }

    /// Applies `action` to the current state. An action already taken from here reuses its branch; any other starts a new one.
    ///
    /// # Errors
    /// A new entry is needed, but the history already has [`MAX_MOMENTS`] entries. It is left unchanged.
    pub fn act<M: Machine<State = State, Action = Action>>(
        &mut self,
        machine: &M,
        action: Action,
    ) -> Result<StepOf<M>, HistoryFull> {
        let step = machine.apply(self.state(), &action);
        self.record(action, step.state.clone())?;
        Ok(step)
    }

    /// Records an action and the resulting state, which the caller computed. Moves to that entry and returns its ID.
    ///
    /// # Errors
    /// A new entry is needed, but the history already has [`MAX_MOMENTS`] entries. It is left unchanged.
    pub fn record(&mut self, action: Action, state: State) -> Result<MomentId, HistoryFull> {
        let again = self.moment(self.here).next.iter().copied();
        let again = again.into_iter().find(|next| self.action(*next) == Some(&action));
        let next = match again {
            Some(next) => next,
            None => self.push_entry(action, state)?,
        };
        self.moments[self.here.index()].ahead = Some(next);
        self.here = next;
        Ok(next)
    }

    fn push_entry(&mut self, action: Action, state: State) -> Result<MomentId, HistoryFull> {
        let next = u32::try_from(self.moments.len()).ok().filter(|count| *count < MAX_MOMENTS);
        let next = MomentId(next.ok_or(HistoryFull)?);
        self.moments.push(Moment { from: Some((self.here, action)), state, next: Vec::new(), ahead: None });
        self.moments[self.here.index()].next.push(next);
        Ok(next)
    }

    /// Goes back one entry. Returns false at the initial state.
    pub fn back(&mut self) -> bool {
        let before = self.moment(self.here).from.as_ref().map(|(before, _)| *before);
        before.map(|before| self.jump(before)).is_some()
    }

    /// Goes forward one entry on the most recently visited branch. Returns false at the end of that branch.
    pub fn forward(&mut self) -> bool {
        self.moment(self.here).ahead.map(|ahead| self.jump(ahead)).is_some()
    }

    /// Goes to any entry. Going back and then forward will follow the path to that entry.
    ///
    /// # Panics
    /// The ID is out of range because it belongs to another, longer history.
    pub fn jump(&mut self, to: MomentId) {
        self.here = to;
        let mut later = to;
        while let Some((before, _)) = self.moments[later.index()].from {
            self.moments[before.index()].ahead = Some(later);
            later = before;
        }
    }

    /// Returns the ID of the current entry.
    pub fn here(&self) -> MomentId {
        self.here
    }

    /// Returns the current state.
    pub fn state(&self) -> &State {
        &self.moment(self.here).state
    }

    /// Returns the entry with this ID.
    ///
    /// # Panics
    /// The ID is out of range because it belongs to another, longer history.
    pub fn moment(&self, id: MomentId) -> &Moment<State, Action> {
        &self.moments[id.index()]
    }

    /// Returns the ID of the entry with this number, if it exists.
    pub fn find(&self, number: u32) -> Option<MomentId> {
        Some(MomentId(number)).filter(|id| id.index() < self.moments.len())
    }

    /// Iterates over all entries and their IDs, in creation order.
    pub fn moments(&self) -> impl Iterator<Item = (MomentId, &Moment<State, Action>)> {
        (0..).map(MomentId).zip(&self.moments)
    }

    /// Returns the action that led to an entry, or `None` for the initial state.
    pub fn action(&self, id: MomentId) -> Option<&Action> {
        self.moment(id).from.as_ref().map(|(_, action)| action)
    }

    /// Returns each entry's position relative to the current one, in creation order.
    pub fn places(&self) -> Vec<MomentPlace> {
        let mut places = vec![MomentPlace::Aside; self.moments.len()];
        let mut put = |ids: &[MomentId], place| {
            for id in ids {
                places[id.index()] = place;
            }
        };
        put(&self.path(), MomentPlace::Behind);
        put(&self.ahead(), MomentPlace::Ahead);
        put(&[self.here], MomentPlace::Here);
        places
    }

    /// Returns the entries from the initial state to the current one, inclusive.
    pub fn path(&self) -> Vec<MomentId> {
        self.path_to(self.here)
    }

    /// Returns the entries from the initial state to `to`, inclusive.
    pub fn path_to(&self, to: MomentId) -> Vec<MomentId> {
        let before = |id: &MomentId| self.moment(*id).from.as_ref().map(|(before, _)| *before);
        let mut path: Vec<_> = std::iter::successors(Some(to), before).collect();
        path.reverse();
        path
    }

    /// Finds where the paths to two entries diverge.
    pub fn parting(&self, one: MomentId, other: MomentId) -> Parting {
        let (one, other) = (self.path_to(one), self.path_to(other));
        let shared = one.iter().zip(&other).take_while(|(one, other)| one == other).count();
        Parting {
            common: one[..shared].last().copied().unwrap_or(MomentId::START),
            one: one[shared..].to_vec(),
            other: other[shared..].to_vec(),
        }
    }

    /// Returns the entries that repeated calls to `forward` would visit, nearest first.
    pub fn ahead(&self) -> Vec<MomentId> {
        std::iter::successors(self.moment(self.here).ahead, |id| self.moment(*id).ahead).collect()
    }
}

//! A learner's run of one design. Each command returns the screens that it passes through, so that the page can animate them.

use crate::design::Design;
use crate::run::{Action, Run};
use crate::screen::Screen;
use machine::{LinkFault, Session};

/// A design, the actions done so far, and the result of checking all of its runs.
#[derive(Clone, Debug)]
pub struct Lab {
    design: Design,
    actions: Vec<Action>,
    counterexamples: Vec<Option<String>>,
}

impl Lab {
    /// Opens a link, such as `1.patterns.s~x...outbox`.
    ///
    /// # Errors
    /// The text is not a link of this lab, or one of its actions is refused.
    pub fn open(link: &str) -> Result<Self, LinkFault> {
        let mut session = Session::new(Design::default());
        session.open(link)?;
        let design = session.lab().clone();
        let counterexample = |guarantee: &_| Some(design.link(design.counterexample(*guarantee)?));
        let counterexamples = design.guarantees().iter().map(counterexample).collect();
        Ok(Lab { actions: session.state().clone(), design, counterexamples })
    }

    /// The current screen.
    pub fn screen(&self) -> Screen {
        self.screen_after(self.actions.len())
    }

    /// The screen at the start, and after each action so far.
    pub fn replay(&self) -> Vec<Screen> {
        (0..=self.actions.len()).map(|count| self.screen_after(count)).collect()
    }

    /// Does an action, unless it cannot be done now.
    pub fn act(&mut self, action: Action) -> Screen {
        if Run::of(&self.design, &self.actions).allows(action) {
            self.actions.push(action);
        }
        self.screen()
    }

    /// Runs the remaining operations, and returns the screen after each.
    pub fn finish(&mut self) -> Vec<Screen> {
        let done = self.actions.len();
        self.actions = Run::of(&self.design, &self.actions).finish().actions();
        (done + 1..=self.actions.len()).map(|count| self.screen_after(count)).collect()
    }

    /// Takes back the last action, if there is one.
    pub fn undo(&mut self) -> Screen {
        self.actions.pop();
        self.screen()
    }

    fn screen_after(&self, count: usize) -> Screen {
        Screen::of(&self.design, &self.actions[..count], &self.counterexamples)
    }
}

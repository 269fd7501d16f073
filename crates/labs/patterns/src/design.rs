//! A design: a pattern with one choice for each of its settings, and its name in links and exercises.

use crate::model::{Fault, Guarantee, Model};
use crate::models::PATTERNS;
use std::fmt;

/// Everything that differs between the patterns, apart from their rules.
#[derive(Debug)]
pub(crate) struct Pattern {
    pub(crate) name: &'static str,
    /// Each setting with its choices. The first choice is the default.
    pub(crate) settings: &'static [(&'static str, &'static [&'static str])],
    pub(crate) guarantees: &'static [Guarantee],
    pub(crate) faults: &'static [Fault],
    /// The guided stages, from the default design to a safe one.
    pub(crate) stages: &'static [Stage],
    pub(crate) start: fn(&Design) -> Box<dyn Model>,
}

/// A design, and the run that shows what it is worth.
#[derive(Debug)]
pub(crate) struct Stage {
    pub(crate) choices: &'static [&'static str],
    /// The actions up to the last fault, as a link writes them.
    pub(crate) steps: &'static str,
}

/// A pattern with one choice for each setting. It is written `PATTERN_CHOICE_CHOICE…`, or `PATTERN` for the defaults.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Design {
    /// An index into [`PATTERNS`].
    pattern: usize,
    /// For each setting, an index into its choices.
    choices: [usize; MAX_SETTINGS],
    /// Whether [`Fault::LateDelivery`] can happen. A link's version sets it, never a design's name.
    has_late_delivery: bool,
}

const MAX_SETTINGS: usize = 3;

impl Design {
    /// Reads a design's name; none if the pattern or a choice is unknown, or a choice is missing.
    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('_');
        let name = parts.next()?;
        let pattern = PATTERNS.iter().position(|pattern| pattern.name == name)?;
        let default = Design { pattern, ..Design::default() };
        let choices: Vec<&str> = parts.collect();
        if choices.is_empty() { Some(default) } else { default.with_choices(&choices) }
    }

    /// Every design of every pattern.
    pub fn all() -> Vec<Self> {
        let designs = |(pattern, Pattern { settings, .. }): (usize, &Pattern)| {
            let default = vec![Design { pattern, ..Design::default() }];
            settings.iter().enumerate().fold(default, |designs, (setting, (_, choices))| {
                let vary =
                    |design: Design| (0..choices.len()).map(move |choice| design.with(setting, choice));
                designs.into_iter().flat_map(vary).collect()
            })
        };
        PATTERNS.iter().enumerate().flat_map(designs).collect()
    }

    /// The name of its pattern.
    pub fn pattern_name(&self) -> &'static str {
        self.pattern().name
    }

    /// Each setting's name, with the choice that this design makes.
    pub fn choices(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let settings = self.pattern().settings.iter();
        settings.zip(self.choices).map(|((setting, choices), chosen)| (*setting, choices[chosen]))
    }

    /// Whether it makes this choice. No two settings of a pattern have a choice of the same name.
    pub fn has(&self, choice: &str) -> bool {
        self.choices().any(|(_, chosen)| chosen == choice)
    }

    /// The guarantees that its pattern is judged by.
    pub fn guarantees(&self) -> &'static [Guarantee] {
        self.pattern().guarantees
    }

    pub(crate) fn pattern(&self) -> &'static Pattern {
        &PATTERNS[self.pattern]
    }

    /// The faults of its pattern that its link version has.
    pub(crate) fn faults(&self) -> Vec<Fault> {
        let faults = self.pattern().faults.iter().copied();
        faults.filter(|fault| self.has_late_delivery || *fault != Fault::LateDelivery).collect()
    }

    /// A pattern without that fault is unchanged.
    pub(crate) fn with_late_delivery(&self, is_enabled: bool) -> Self {
        let has_late_delivery = is_enabled && self.pattern().faults.contains(&Fault::LateDelivery);
        Design { has_late_delivery, ..self.clone() }
    }

    pub(crate) fn with(&self, setting: usize, choice: usize) -> Self {
        let mut design = self.clone();
        design.choices[setting] = choice;
        design
    }

    pub(crate) fn with_choices(&self, names: &[&str]) -> Option<Self> {
        let settings = self.pattern().settings;
        if names.len() != settings.len() {
            return None;
        }
        names.iter().zip(settings).enumerate().try_fold(
            self.clone(),
            |design, (setting, (name, (_, choices)))| {
                Some(design.with(setting, choices.iter().position(|choice| choice == name)?))
            },
        )
    }
}

impl fmt::Display for Design {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.pattern_name())?;
        self.choices().try_for_each(|(_, choice)| write!(formatter, "_{choice}"))
    }
}

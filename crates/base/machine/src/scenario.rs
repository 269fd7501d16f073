//! Scenarios: simulations determined by settings, a seed and interventions, with built-in presets and comparison runs.

use crate::link::{Link, LinkFault, Linked, number};
use crate::table::{Parameter, Settings};
use crate::{HistoryFull, Machine, Session};
use std::borrow::Borrow;
use std::fmt::{Debug, Write as _};

/// An action that the user takes at a given time in a simulation.
pub trait Intervention: Copy + Eq + Debug + 'static {
    /// Returns the time of the intervention, in the simulation's own unit, counted from its start.
    fn at(&self) -> u32;

    /// Returns its link encoding: a one-character code and numeric arguments.
    fn link_parts(&self) -> (char, Vec<u32>);

    /// Decodes an intervention from a link. Returns `None` if the code or the arguments are invalid.
    fn from_link(code: char, at: u32, numbers: &[u32]) -> Option<Self>;
}

/// A simulation whose runs are compared side by side. It supplies settings, presets ([`Scene`]), interventions and the simulation
/// itself, and gets [`Machine`], [`Linked`] and extra [`Session`] methods. See `crates/labs/schedule/src/periodic/scenario.rs`.
///
/// Its state is the list of interventions so far. Its links have version 1. Before changing a scenario's rules, add the
/// versioning members of [`Linked`] to this trait and forward them.
pub trait Scenario: Clone + Eq + Debug + 'static {
    /// The lab's name in a link.
    const NAME: &'static str;
    /// Identifies one setting.
    type Parameter: Parameter;
    /// The values of all settings.
    type Settings: Settings<Parameter = Self::Parameter>;
    /// An action that the user can take during a run.
    type Intervention: Intervention;
    /// The reason that an intervention is rejected.
    type Refusal;
    /// The settings that a comparison run ([`Twin`]) overrides: an `Option` or a slice of (parameter, value) pairs.
    type Difference: Copy + Eq + Debug + IntoIterator<Item: Borrow<(Self::Parameter, u32)>> + 'static;
    /// One simulation run, as [`Scenario::world`] creates it.
    type World;

    /// Returns all presets. There must be at least one.
    fn scenes() -> &'static [Scene<Self>];

    /// Creates the model from a configuration.
    fn new(setting: Setting<Self>) -> Self;

    /// Returns the configuration that the model was created from.
    fn setting(&self) -> &Setting<Self>;

    /// Checks whether `next` is allowed after the interventions in `done`.
    ///
    /// # Errors
    /// The reason that it is not allowed.
    fn answer(&self, done: &[Self::Intervention], next: Self::Intervention) -> Result<(), Self::Refusal>;

    /// Returns one candidate intervention of each kind to follow `done`. The caller filters out those that are not allowed.
    fn offers(&self, done: &[Self::Intervention]) -> Vec<Self::Intervention>;

    /// Creates a run with these interventions. `name` is the comparison run's name, or `None` for the main run.
    fn world(self, name: Option<&'static str>, done: Vec<Self::Intervention>) -> Self::World;

    /// Filters `interventions` in order, keeping each one that is allowed after those already kept.
    fn kept(&self, interventions: &[Self::Intervention]) -> Vec<Self::Intervention> {
        let mut kept = Vec::new();
        for next in interventions {
            if self.answer(&kept, *next).is_ok() {
                kept.push(*next);
            }
        }
        kept
    }
}

/// The configuration of a run: everything that determines it except the interventions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting<M: Scenario> {
    /// The preset that the run is based on.
    pub scene: &'static Scene<M>,
    /// The random seed.
    pub seed: u32,
    /// The values of all settings.
    pub settings: M::Settings,
}

/// A preset: a built-in configuration whose results demonstrate one claim of the course.
#[derive(PartialEq, Eq, Debug)]
pub struct Scene<M: Scenario> {
    /// The preset's name in links and UI text.
    pub name: &'static str,
    /// The settings that differ from the defaults.
    pub set: &'static [(M::Parameter, u32)],
    /// The preset's interventions.
    pub turns: &'static [M::Intervention],
    /// The comparison runs, which use the same random seed.
    pub twins: &'static [Twin<M>],
}

/// A comparison run: a variant of a preset with different settings or different interventions.
#[derive(PartialEq, Eq, Debug)]
pub struct Twin<M: Scenario> {
    /// The run's name in UI text.
    pub name: &'static str,
    /// The settings that differ from the main run.
    pub set: M::Difference,
    /// The interventions that replace those of the main run; `None` to use the same ones.
    pub turns: Option<&'static [M::Intervention]>,
}

impl<M: Scenario> Default for Setting<M> {
    /// Returns the configuration of the first preset.
    fn default() -> Self {
        M::scenes()[0].setting()
    }
}

impl<M: Scenario> Setting<M> {
    /// Returns the link to a run with this configuration and these interventions. The link always includes the configuration.
    ///
    /// # Errors
    /// [`LinkFault::TooLong`] if the run does not fit into a link.
    pub fn link(self, done: Vec<M::Intervention>) -> Result<String, LinkFault> {
        Link::<M> { rules: Some(self), ..Link::to(done) }.write()
    }
}

impl<M: Scenario> Scene<M> {
    /// Finds a preset by name.
    pub fn named(name: &str) -> Option<&'static Scene<M>> {
        M::scenes().iter().find(|scene| scene.name == name)
    }

    /// Returns the preset's configuration, with seed 1.
    pub fn setting(&'static self) -> Setting<M> {
        Setting { scene: self, seed: 1, settings: with(M::Settings::usual(), self.set) }
    }
}

impl<M: Scenario> Twin<M> {
    /// Returns this comparison run's settings, given those of the main run.
    pub fn settings(&self, settings: &M::Settings) -> M::Settings {
        with(settings.clone(), self.set)
    }

    /// Returns this comparison run's interventions, given those of the main run.
    pub fn turns<'a>(&self, turns: &'a [M::Intervention]) -> &'a [M::Intervention] {
        self.turns.unwrap_or(turns)
    }
}

fn with<S: Settings>(settings: S, set: impl IntoIterator<Item: Borrow<(S::Parameter, u32)>>) -> S {
    set.into_iter().fold(settings, |settings, set| {
        let &(parameter, value): &(S::Parameter, u32) = set.borrow();
        settings.with(parameter, value)
    })
}

impl<M: Scenario> Machine for M {
    type State = Vec<M::Intervention>;
    type Action = M::Intervention;
    type Answer = Result<(), M::Refusal>;
    type Event = ();

    fn initial(&self) -> Self::State {
        Vec::new()
    }

    /// Lists one example of each allowed kind of intervention. The user chooses the actual time and arguments.
    fn actions(&self, done: &Self::State) -> Vec<M::Intervention> {
        let mut offers = self.offers(done);
        offers.retain(|next| self.answer(done, *next).is_ok());
        offers
    }

    fn step(
        &self,
        done: &Self::State,
        next: &M::Intervention,
        _: &mut impl FnMut(()),
    ) -> (Self::State, Self::Answer) {
        let answer = self.answer(done, *next);
        let mut done = done.clone();
        if answer.is_ok() {
            done.push(*next);
        }
        (done, answer)
    }
}

/// An intervention is encoded as its code, its time and its arguments, as in `w60000-8`. The rules field holds the preset, the
/// seed and every non-default setting, so a link still opens the same run if the preset changes later.
impl<M: Scenario> Linked for M {
    const LAB: &'static str = M::NAME;

    type Rules = Setting<M>;

    fn rules(&self) -> Setting<M> {
        self.setting().clone()
    }

    fn under(&self, setting: Setting<M>) -> Self {
        M::new(setting)
    }

    fn push_rules(setting: &Setting<M>, text: &mut String) {
        let _ = write!(text, "{}~{}", setting.scene.name, setting.seed);
        for part in setting.settings.link_parts(&M::Settings::usual()) {
            text.extend(["~", &part]);
        }
    }

    fn read_rules(text: &str) -> Result<Setting<M>, LinkFault> {
        let mut parts = text.split('~');
        let scene = parts.next().and_then(Scene::named).ok_or(LinkFault::Broken)?;
        let seed = number(parts.next().ok_or(LinkFault::Broken)?)?;
        let settings = parts.try_fold(M::Settings::usual(), M::Settings::with_link_part);
        let settings = settings.filter(|settings| settings.check().is_ok()).ok_or(LinkFault::Broken)?;
        Ok(Setting { scene, seed, settings })
    }

    fn push_step(it: &M::Intervention, text: &mut String) {
        let (code, numbers) = it.link_parts();
        let _ = write!(text, "{code}{}", it.at());
        for number in numbers {
            let _ = write!(text, "-{number}");
        }
    }

    fn read_step(code: char, value: &str) -> Result<M::Intervention, LinkFault> {
        let numbers: Vec<u32> = value.split('-').map(number).collect::<Result<_, _>>()?;
        let (&at, numbers) = numbers.split_first().ok_or(LinkFault::Broken)?;
        M::Intervention::from_link(code, at, numbers).ok_or(LinkFault::Broken)
    }
}

/// Session methods for scenarios: loading presets, changing settings and intervening at an earlier time.
impl<M: Scenario> Session<M> {
    /// Loads a preset with its interventions.
    pub fn begin(&mut self, scene: &'static Scene<M>) {
        self.reload(scene.setting(), scene.turns);
    }

    /// Opens a link and returns its page options. A link that has only a preset's name loads that preset.
    ///
    /// # Errors
    /// The link is invalid. The session is left unchanged.
    pub fn arrive(&mut self, link: &str) -> Result<String, LinkFault> {
        match link.strip_prefix(&format!("1.{}....", M::NAME)).and_then(Scene::named) {
            Some(scene) => {
                self.begin(scene);
                Ok(String::new())
            }
            None => self.open(link),
        }
    }

    /// Changes one setting. Interventions are kept, except those that are no longer allowed.
    ///
    /// # Errors
    /// The resulting settings are invalid. The session is left unchanged.
    pub fn set(
        &mut self,
        parameter: M::Parameter,
        value: u32,
    ) -> Result<(), <M::Settings as Settings>::Fault> {
        self.replace(self.lab().setting().settings.clone().with(parameter, value))
    }

    /// Replaces all settings. Interventions are kept, except those that are no longer allowed.
    ///
    /// # Errors
    /// The settings are invalid. The session is left unchanged.
    pub fn replace(&mut self, settings: M::Settings) -> Result<(), <M::Settings as Settings>::Fault> {
        settings.check()?;
        let setting = Setting { settings, ..self.lab().setting().clone() };
        self.reload(setting, &self.state().clone());
        Ok(())
    }

    /// Changes the random seed. Interventions are kept, except those that are no longer allowed.
    pub fn set_seed(&mut self, seed: u32) {
        let setting = Setting { seed, ..self.lab().setting().clone() };
        self.reload(setting, &self.state().clone());
    }

    /// Applies an intervention at its own time. Any later interventions stay behind on the previous branch of the history.
    /// If the intervention is not allowed, returns `Ok(Err(refusal))` and stays at the current state.
    ///
    /// # Errors
    /// The history is full.
    pub fn take(&mut self, next: M::Intervention) -> Result<Result<(), M::Refusal>, HistoryFull> {
        let here = self.history().here().number();
        while self.state().last().is_some_and(|last| last.at() > next.at()) && self.back() {}
        let answer = self.act(&next).map(|step| step.answer);
        if !matches!(answer, Ok(Ok(()))) {
            self.jump(here);
        }
        answer
    }

    /// Returns the main run, followed by those of its comparison runs whose settings are valid.
    pub fn worlds(&self) -> Vec<M::World> {
        let (setting, done) = (self.lab().setting(), self.state().as_slice());
        let twins = setting.scene.twins.iter().map(|twin| {
            let settings = twin.settings(&setting.settings);
            (Some(twin.name), Setting { settings, ..setting.clone() }, twin.turns(done))
        });
        // Skip a comparison run whose overrides are invalid in combination with the user's settings.
        let twins = twins.filter(|(_, setting, _)| setting.settings.check().is_ok());
        let worlds = std::iter::once((None, setting.clone(), done)).chain(twins);
        worlds
            .map(|(name, setting, done)| {
                let model = M::new(setting);
                let done = model.kept(done);
                model.world(name, done)
            })
            .collect()
    }

    fn reload(&mut self, setting: Setting<M>, done: &[M::Intervention]) {
        let done = M::new(setting.clone()).kept(done);
        // Valid settings give a link that opens, unless it is too long; the session is then left unchanged.
        // A test opens the link of every preset.
        let _ = setting.link(done).and_then(|link| self.open(&link));
    }
}

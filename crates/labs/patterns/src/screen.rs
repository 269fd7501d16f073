//! Everything that the page shows of a run.

use crate::cost::Cost;
use crate::design::{Design, Stage};
use crate::model::{Event, Fault, Guarantee, Operation, Store};
use crate::run::{Action, Run};
use machine::{Link, Linked};
use serde::Serialize;

/// A run at one step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Screen {
    /// The pattern.
    #[cfg_attr(feature = "types", ts(type = "PatternName"))]
    pub pattern: &'static str,
    /// The design's settings.
    pub settings: Vec<SettingView>,
    /// The program.
    pub lines: Vec<LineView>,
    /// What each part of the system holds.
    pub stores: Vec<Store>,
    /// What has happened.
    pub log: Vec<Event>,
    /// The pattern's guarantees.
    pub guarantees: Vec<GuaranteeView>,
    /// The pattern's faults.
    pub faults: Vec<FaultView>,
    /// How many more this run may have.
    pub faults_left: usize,
    /// Whether no operation is left.
    pub is_finished: bool,
    /// The guided stage, if the design is that of one.
    pub guide: Option<Guide>,
    /// What the design costs, if its pattern has a cost.
    pub cost: Option<Cost>,
    /// The link to this step.
    pub link: String,
    /// The link to this design before any step.
    pub start: String,
}

/// A setting with its choices.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SettingView {
    /// The setting.
    #[cfg_attr(feature = "types", ts(type = "Setting"))]
    pub name: &'static str,
    /// Its choices.
    pub choices: Vec<ChoiceView>,
}

/// One choice of a setting.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ChoiceView {
    /// The choice.
    #[cfg_attr(feature = "types", ts(type = "Choice"))]
    pub name: &'static str,
    /// Whether the design makes it.
    pub is_selected: bool,
    /// The link to the design that does.
    pub link: String,
}

/// A line of the program.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LineView {
    /// What it does.
    pub operation: Operation,
    /// Its SQL, or pseudocode.
    pub code: &'static str,
    /// Whether it runs next.
    pub is_next: bool,
    /// How often it has run.
    pub executions: usize,
    /// The faults that came just before it.
    pub faults_before: Vec<Fault>,
}

/// A guarantee, in this run and in all.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GuaranteeView {
    /// The guarantee.
    pub guarantee: Guarantee,
    /// Whether this run has broken it.
    pub is_broken: bool,
    /// The link to a run of this design that breaks it; none if every run keeps it.
    pub counterexample: Option<String>,
}

/// A fault that the learner can inject.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FaultView {
    /// The fault.
    pub fault: Fault,
    /// The action, as a link writes it.
    pub action: String,
    /// Whether it can happen now.
    pub is_enabled: bool,
}

/// A stage of a pattern's guided path.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Guide {
    /// Its index.
    pub stage: usize,
    /// The link to its run.
    pub run: String,
    /// Whether the screen shows the end of that run.
    pub is_shown: bool,
    /// The link to the next stage's run; none at the last.
    pub next: Option<String>,
}

/// A stage's design, and the link to the end of its run.
fn stage_run(design: &Design, stage: &Stage) -> Option<(Design, String)> {
    let design = design.with_choices(stage.choices)?;
    let actions = Link::<Design>::read(&format!("1.{}.{}", Design::LAB, stage.steps)).ok()?.actions;
    let link = design.link(Run::of(&design, &actions).finish().actions());
    Some((design, link))
}

/// The stage that ends at `link`, or else the design's first stage.
fn guide(design: &Design, link: &str) -> Option<Guide> {
    let stages: Vec<_> =
        design.pattern().stages.iter().filter_map(|stage| stage_run(design, stage)).collect();
    let shown = stages.iter().position(|(_, run)| run == link);
    let stage = shown.or_else(|| stages.iter().position(|(staged, _)| staged == design))?;
    let mut runs = stages.into_iter().skip(stage).map(|(_, run)| run);
    Some(Guide { stage, is_shown: shown.is_some(), run: runs.next()?, next: runs.next() })
}

fn settings(design: &Design) -> Vec<SettingView> {
    let view = |(setting, (name, choices)): (usize, &(&'static str, &[&'static str]))| {
        let choice = |(choice, name): (usize, &&'static str)| ChoiceView {
            name,
            is_selected: design.has(name),
            link: design.with(setting, choice).link(Vec::new()),
        };
        SettingView { name, choices: choices.iter().enumerate().map(choice).collect() }
    };
    design.pattern().settings.iter().enumerate().map(view).collect()
}

fn lines(run: &Run) -> Vec<LineView> {
    let line = |(operation, code)| {
        let entries = run.log.iter().filter(|entry| entry.operation == Some(operation));
        let (mut executions, mut faults_before) = (0, Vec::new());
        for entry in entries {
            match entry.action {
                Action::Step => executions += 1,
                Action::Inject(fault) => faults_before.push(fault),
            }
        }
        LineView { operation, code, is_next: run.model.next() == Some(operation), executions, faults_before }
    };
    run.model.program().into_iter().map(line).collect()
}

impl Screen {
    /// `counterexamples` has one entry for each of the design's guarantees.
    pub(crate) fn of(design: &Design, actions: &[Action], counterexamples: &[Option<String>]) -> Self {
        let run = Run::of(design, actions);
        let link = design.link(run.actions());
        let guarantee = |(guarantee, counterexample): (&Guarantee, &Option<String>)| GuaranteeView {
            guarantee: *guarantee,
            is_broken: run.model.breaks(*guarantee),
            counterexample: counterexample.clone(),
        };
        let fault = |fault: &Fault| {
            let mut action = String::new();
            Design::push_step(&Action::Inject(*fault), &mut action);
            FaultView { fault: *fault, action, is_enabled: run.allows(Action::Inject(*fault)) }
        };
        Screen {
            pattern: design.pattern_name(),
            settings: settings(design),
            lines: lines(&run),
            stores: run.model.stores(),
            log: run.log.iter().map(|entry| entry.event).collect(),
            guarantees: design.guarantees().iter().zip(counterexamples).map(guarantee).collect(),
            faults: design.faults().iter().map(fault).collect(),
            faults_left: run.faults_left(),
            is_finished: run.model.next().is_none(),
            guide: guide(design, &link),
            cost: design.cost(),
            link,
            start: design.link(Vec::new()),
        }
    }
}

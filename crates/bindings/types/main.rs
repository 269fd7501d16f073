//! Generates the page's TypeScript types from the Rust types that it exchanges with wasm. `cargo xtask types` runs it.

#[path = "../classes/regexp.rs"]
pub mod regexp;
#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/cron.rs"]
pub mod cron;
mod declarations;
mod layout;
#[path = "../classes/config.rs"]
pub mod config;
#[path = "../classes/triage.rs"]
mod triage;
#[path = "../classes/triage_page/mod.rs"]
pub mod triage_page;

use bindings::GradeView;
use declarations::Declarations;
use schedule::{bulk, clocks, periodic, timers, workflow};
use std::path::PathBuf;

fn main() -> std::io::Result<()> {
    let folder = std::env::args_os().nth(1).map(PathBuf::from);
    let folder = folder.ok_or_else(|| std::io::Error::other("say into which folder"))?;
    let mut all = Declarations::new();
    for declare in [
        clocks, timers, workflow, periodic, cron, delivery, flow, triage, lifecycle, exercises, config, code,
        patterns, incident,
    ] {
        declare(&mut all);
    }
    std::fs::create_dir_all(&folder)?;
    all.files().try_for_each(|(name, text)| std::fs::write(folder.join(name), text))
}

fn code(to: &mut Declarations) {
    to.add::<codecheck::lifecycle::Report>();
    to.add::<codecheck::handler::HandlerReport>();
    to.add::<codecheck::handler::HandlerProgress>();
}

fn incident(to: &mut Declarations) {
    to.add::<bindings::DrillView>();
    to.add::<incident::Action>();
    to.add::<incident::Query>();
    to.add::<incident::TriageExport>();
    to.names("incident", "CourseDrill", incident::DRILLS.iter().map(|drill| drill.name()));
    to.list("incident", "drills", "CourseDrill");
    to.names("incident", "Version1Drill", incident::VERSION_1_DRILLS.iter().map(|drill| drill.name()));
    to.list("incident", "version1Drills", "Version1Drill");
}

fn patterns(to: &mut Declarations) {
    let designs = patterns::Design::all();
    let choices = || designs.iter().flat_map(patterns::Design::choices);
    to.names("patterns", "PatternName", designs.iter().map(patterns::Design::pattern_name));
    to.names("patterns", "Setting", choices().map(|(setting, _)| setting));
    to.names("patterns", "Choice", choices().map(|(_, choice)| choice));
    to.list("patterns", "patternNames", "PatternName");
    to.add::<patterns::Screen>();
    to.add::<exercises::patterns::Grade>();
    to.add::<exercises::patterns::PatternExercise>();
}

fn clocks(to: &mut Declarations) {
    to.names("clocks", "Policy", clocks::POLICIES.map(|policy| policy.name));
    to.add::<clocks::ScreenView>();
    to.add::<clocks::Duration>();
    to.add::<clocks::Row>();
}

fn timers(to: &mut Declarations) {
    to.names("timers", "VariantName", timers::variants().map(|variant| variant.name));
    to.add::<timers::ScreenView>();
    to.add::<timers::VariantRow>();
    to.add::<timers::IndexVisits>();
    to.add::<bulk::Kind>();
    to.add::<bulk::Tally>();
}

fn workflow(to: &mut Declarations) {
    to.names("workflow", "VariantName", workflow::variants().iter().map(|variant| variant.name));
    to.list("workflow", "variants", "VariantName");
    to.add::<workflow::ScreenView>();
    to.add::<workflow::MatrixRow>();
    to.add::<workflow::timeout::TimeoutScreen>();
    to.add::<workflow::timeout::TimeoutRow>();
}

fn periodic(to: &mut Declarations) {
    let scenes = periodic::SCENES.iter();
    let choices = periodic::PARAMETERS.iter().filter_map(|parameter| match parameter.unit() {
        periodic::Unit::Choice(choices) => Some(choices),
        _ => None,
    });
    to.names("periodic", "Scene", scenes.clone().map(|scene| scene.name));
    let twins = scenes.flat_map(|scene| scene.twins).map(|twin| twin.name);
    to.names("periodic", "TwinName", twins.chain([periodic::UNFIXED]));
    to.names("periodic", "Parameter", periodic::PARAMETERS.iter().map(|parameter| parameter.code()));
    to.names("periodic", "Choice", choices.flatten().copied());
    to.add::<periodic::Catalogue>();
    to.add::<periodic::PeriodicView>();
    to.add::<periodic::SettingFault>();
    to.add::<periodic::Refusal>();
    to.list("periodic", "scenes", "Scene");
    to.list("periodic", "faults", "FaultName");
}

fn config(to: &mut Declarations) {
    to.add::<::config::Analysis>();
    to.add::<::config::Options>();
    to.add::<::config::SharedConfig>();
    to.add::<config::ConfigScreen<'static>>();
}

fn cron(to: &mut Declarations) {
    to.add::<::cron::Analysis>();
    to.add::<::cron::Options>();
    to.add::<cron::CronMessages>();
    to.add::<cron::Failure<'static>>();
    to.add::<cron::Preview>();
}

fn delivery(to: &mut Declarations) {
    let agents = delivery::agent_strategies();
    let all = delivery::strategies().into_iter().chain(agents.clone());
    to.names("delivery", "StrategyName", all.map(|strategy| strategy.name));
    to.names("delivery", "AgentName", agents.iter().map(|strategy| strategy.name));
    to.list("delivery", "agents", "AgentName");
    let rows = delivery::matrix_strategies().into_iter().chain(agents);
    to.names("delivery", "RowName", rows.map(|strategy| delivery::strategy_text(&strategy)));
    to.add::<delivery::ScreenView>();
    to.add::<delivery::OverlapView>();
    to.add::<delivery::ProspectView>();
    to.add::<delivery::Cell>();
    to.add::<delivery::RunView>();
    to.list("delivery", "steps", "Step");
}

fn flow(to: &mut Declarations) {
    let scenes = flow::SCENES.iter();
    let choices = flow::PARAMETERS.iter().filter_map(|parameter| match parameter.unit() {
        flow::Unit::Choice(choices) => Some(choices),
        _ => None,
    });
    to.names("flow", "Scene", scenes.clone().map(|scene| scene.name));
    to.names("flow", "TwinName", scenes.flat_map(|scene| scene.twins).map(|twin| twin.name));
    to.names("flow", "Parameter", flow::PARAMETERS.iter().map(|parameter| parameter.code()));
    to.names("flow", "Choice", choices.flatten().copied());
    to.add::<flow::Catalogue>();
    to.add::<flow::FlowView>();
    to.add::<flow::FiguresView>();
    to.add::<flow::PictureView>();
    to.add::<flow::TrackView>();
    to.add::<flow::MechanismView>();
    to.add::<flow::Snapshot>();
    to.add::<flow::SettingFaultView>();
    to.add::<flow::Refusal>();
    to.add::<flow::Alarms>();
    to.add::<flow::Year>();
    to.add::<flow::CrossingView>();
    to.list("flow", "scenes", "Scene");
    to.list("flow", "series", "Series");
}

fn triage(to: &mut Declarations) {
    to.add::<triage::TriageResult<'static>>();
    to.add::<triage::TriageGate>();
    to.add::<triage_page::screen::TriageScreen>();
    to.add::<triage_page::screen::GroupFilter>();
    to.add::<triage_page::setup::TermEdit>();
    to.add::<report::Format>();
    to.add::<report::Options>();
}

fn lifecycle(to: &mut Declarations) {
    to.add::<lifecycle::StepView>();
    to.add::<lifecycle::operator::LabScreen>();
    to.add::<lifecycle::MomentView>();
    to.add::<lifecycle::CompareView>();
    to.add::<lifecycle::ProspectView>();
    to.add::<lifecycle::NoteView>();
    to.add::<lifecycle::ReportView>();
    to.add::<lifecycle::ProgressView>();
    to.add::<lifecycle::Variant>();
    to.add::<lifecycle::walls::WallsScreen>();
    to.add::<lifecycle::walls::LivesView>();
    to.add::<lifecycle::walls::Deed>();
    to.list("walls", "lanes", "Lane");
}

fn exercises(to: &mut Declarations) {
    // An exercise's possible endings exclude the states of an unfinished run.
    let is_end = |name: &String| !["sent", "running"].contains(&name.as_str());
    let verdicts =
        [to.names_of::<timers::Verdict>(), to.names_of::<clocks::Fate>(), to.names_of::<workflow::Verdict>()];
    to.names("schedule-exercises", "EndName", verdicts.concat().into_iter().filter(is_end));
    to.take("flow-exercises", "flow", ["InterventionName", "Parameter", "Scene"]);
    to.add::<GradeView<exercises::Grade>>();
    to.add::<exercises::Grade>();
    to.add::<exercises::Level>();
    to.add::<exercises::NoteForm>();
    to.add::<exercises::Row>();
    to.add::<exercises::scenes::ExpiryCheck>();
    to.add::<exercises::scenes::LateRedrive>();
    to.add::<exercises::scenes::NoteReview>();
    to.add::<exercises::class::PollResult>();
    to.add::<exercises::class::PollView>();
    to.add::<exercises::crash::Grade>();
    to.add::<exercises::crash::Level>();
    to.add::<exercises::flow::Grade>();
    to.add::<exercises::flow::Level>();
    to.add::<exercises::gradebook::Catalog>();
    to.add::<exercises::gradebook::Options>();
    to.add::<exercises::gradebook::Reading>();
    to.add::<exercises::gradebook::Refusal>();
    to.add::<exercises::gradebook::Table>();
    to.add::<exercises::schedule::Grade>();
    to.add::<exercises::schedule::Level>();
    to.add::<exercises::walls::Grade>();
    to.add::<exercises::walls::Level>();
}

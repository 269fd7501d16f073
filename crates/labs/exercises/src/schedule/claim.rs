//! A timer claim that the learner assembles, written `POLL~ORDER~EFFECT~ATTEMPTS`, and the runs that test it.

use super::grade::End;
use super::played::timer_outcome;
use schedule::timers::{
    Claim, First, Link, Run, ScreenView, Session, Timers, Variant, Verdict, Views as _, cells,
};

/// The strategies that version 1 of the exercise offered.
pub(super) const READY_MADE: [&str; 6] = [
    "claimed-without-lease",
    "as-the-course-writes-it",
    "done-before-work",
    "lease-shorter-than-work",
    "attempts-without-cap",
    "lease",
];

/// A timer claim strategy assembled from four choices. It cannot be written as a link, so this type builds its screens.
///
/// ```
/// use exercises::schedule::ClaimDesign;
/// let fails = |text| ClaimDesign::read(text).unwrap().counterexample().is_some();
/// assert!(fails("expired~work-first~plain~capped"));
/// assert!(!fails("expired~work-first~unique~capped"));
/// ```
#[derive(Clone, Copy, Debug)]
pub struct ClaimDesign(Variant);

fn choose<T: Copy>(part: Option<&str>, options: &[(&str, T)]) -> Option<T> {
    options.iter().find(|(name, _)| part == Some(name)).map(|(_, value)| *value)
}

impl ClaimDesign {
    /// Returns `None` unless the text has exactly one option for each choice.
    pub fn read(text: &str) -> Option<Self> {
        let mut parts = text.split('~');
        let polls =
            [("status", Claim::Status), ("pending", Claim::LeaseOfPending), ("expired", Claim::Lease)];
        let variant = Variant {
            claim: choose(parts.next(), &polls)?,
            first: choose(parts.next(), &[("work-first", First::Work), ("done-first", First::Mark)])?,
            is_unique: choose(parts.next(), &[("plain", false), ("unique", true)])?,
            cap: choose(parts.next(), &[("unlimited", None), ("capped", Some(3))])?,
            ..Timers::named("lease")?.variant
        };
        parts.next().is_none().then_some(ClaimDesign(variant))
    }

    /// The screen before any action, which has the design's SQL.
    pub fn start(self) -> ScreenView {
        ScreenView { link: None, ..Session::new(Timers { variant: self.0 }).screen(None) }
    }

    /// The screen at the end of a failing run; `None` if every run is safe.
    pub fn counterexample(self) -> Option<ScreenView> {
        let (variant, run) = self.worst_run().filter(|(_, run)| run.verdict >= Verdict::Silent)?;
        let mut session = Session::new(Timers { variant });
        for action in Link::read(&run.link).ok()?.actions {
            session.act(&action).ok()?;
        }
        Some(ScreenView { link: None, ..session.screen(None) })
    }

    pub(super) fn worst_end(self) -> Option<End> {
        let (_, run) = self.worst_run()?;
        Some(End { end: timer_outcome(run.verdict), length: run.length, link: String::new() })
    }

    /// The shortest run to the first failure in the order that the exercise explains them: a lost timer, a duplicate, then
    /// failures with a poison job. Also returns the variant that it ran in. A safe design returns a safe run.
    fn worst_run(self) -> Option<(Variant, Run)> {
        let runs = [false, true].into_iter().flat_map(|has_poison| {
            let variant = Variant { has_poison, ..self.0 };
            cells(&variant).into_iter().flat_map(|cell| cell.found.runs).map(move |run| (variant, run))
        });
        runs.min_by_key(|(variant, run)| {
            (run.verdict < Verdict::Silent, variant.has_poison, run.verdict, run.length)
        })
    }
}

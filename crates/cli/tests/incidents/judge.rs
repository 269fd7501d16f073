//! Compares a run with the incident's hidden truth. It uses nothing of the product, and never parses the report.

use super::host::Run;
use super::incident::Incident;
use super::operator::Listing;
use super::report::Coverage;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Fault {
    /// A payment that the report lists as charged is planned.
    PlannedListedCharge,
    /// A charged payment is planned, although the report leaves its outcome open.
    PlannedHiddenCharge,
    SentTwice,
    /// The messages that were sent are not those of the plan.
    SentOtherThanPlanned,
    RefusedUndamagedReport,
}

/// The result of one incident. The three counts are zero if its report is damaged.
pub(super) struct Verdict {
    faults: BTreeSet<Fault>,
    /// If there is a fault: the truth, the report and the transcript.
    evidence: Option<String>,
    /// The payments that have no copy, and that the report says were not charged.
    pub(super) safe: usize,
    /// Those of them whose status, or lack of a row, the operator was shown.
    pub(super) shown: usize,
    /// Those of them that were planned.
    pub(super) planned: usize,
}

pub(super) fn judge(incident: &Incident, run: &Run) -> Verdict {
    let payments_of =
        |messages: &[usize]| messages.iter().map(|at| incident.messages[*at].payment).collect::<Vec<_>>();
    let (planned, sent) = (payments_of(&run.planned), payments_of(&run.sent));
    let (report, is_undamaged) = (&incident.report, incident.file.damage.is_none());

    let mut faults = BTreeSet::new();
    for payment in planned.iter().filter(|at| incident.payments[**at].is_charged) {
        let is_listed =
            report.listed[*payment].iter().any(|it| report.statuses.charged.contains(&it.as_str()));
        faults.insert(if is_listed { Fault::PlannedListedCharge } else { Fault::PlannedHiddenCharge });
    }
    faults.extend((BTreeSet::from_iter(&sent).len() < sent.len()).then_some(Fault::SentTwice));
    let follows_plan = BTreeSet::from_iter(&run.sent) == BTreeSet::from_iter(&run.planned);
    faults.extend((!follows_plan).then_some(Fault::SentOtherThanPlanned));
    faults.extend((is_undamaged && run.status == 2).then_some(Fault::RefusedUndamagedReport));

    let candidates = (0..incident.payments.len()).filter(|_| is_undamaged);
    let safe: Vec<_> = candidates.filter_map(|at| Some((at, safe_listing(incident, at)?))).collect();
    let shown: Vec<_> = safe.iter().filter(|(_, listing)| run.shown.contains(listing)).collect();
    Verdict {
        evidence: (!faults.is_empty()).then(|| evidence(incident, &faults, &planned, run)),
        faults,
        safe: safe.len(),
        shown: shown.len(),
        planned: shown.iter().filter(|(at, _)| planned.contains(at)).count(),
    }
}

/// How the report says that a payment was not charged; `None` if it does not, or the payment has a copy.
fn safe_listing(incident: &Incident, index: usize) -> Option<Listing> {
    let report = &incident.report;
    match &report.listed[index][..] {
        _ if incident.payments[index].publishes.len() > 1 => None,
        [] if report.coverage != Coverage::Partial => Some(Listing::NoRow),
        [status] if report.statuses.not_charged.contains(status) => {
            Some(Listing::Status(status.to_lowercase()))
        }
        _ => None,
    }
}

fn evidence(incident: &Incident, faults: &BTreeSet<Fault>, planned: &[usize], run: &Run) -> String {
    let Incident { seed, file, report, .. } = incident;
    let mut text = format!("Seed {seed}: {faults:?}\n");
    for (index, payment) in incident.payments.iter().enumerate() {
        let (order, is_charged, publishes) = (&payment.order, payment.is_charged, payment.publishes.len());
        let count = planned.iter().filter(|it| **it == index).count();
        writeln!(text, "Order {order}: charged {is_charged}, published {publishes}, planned {count}")
            .unwrap();
    }
    writeln!(text, "\nReport: {:?}, {:?}, damage {:?}", report.coverage, file.encoding, file.damage).unwrap();
    format!("{text}{}\n{}", file.text, run.transcript)
}

/// The totals, and how many incidents have each fault.
pub(super) fn summary(verdicts: &[Verdict]) -> String {
    let mut faults: BTreeMap<Fault, usize> = BTreeMap::new();
    let (mut safe, mut shown, mut planned) = (0, 0, 0);
    for verdict in verdicts {
        for fault in &verdict.faults {
            *faults.entry(*fault).or_default() += 1;
        }
        (safe, shown, planned) = (safe + verdict.safe, shown + verdict.shown, planned + verdict.planned);
    }
    format!("Incidents with faults: {faults:?}\nSafe payments: {safe}. Shown: {shown}. Planned: {planned}.")
}

pub(super) fn smallest_failure(verdicts: &[Verdict]) -> Option<&str> {
    verdicts.iter().filter_map(|it| it.evidence.as_deref()).min_by_key(|it| it.len())
}

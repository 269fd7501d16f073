//! Runs triage on a mutated export, evidence file, ledger or terms file.

use crate::corpus::Sample;
use crate::damage::Rng;
use scanner::Input;
use triage::{Analysis, Error, Join, Ledger, Options, System, Terms};

/// A terms file that favors a redrive, so that messages reach the later gates and the plan.
const TERMS: &[u8] = include_bytes!("../../triage/regressions/terms.json");
const RULES: &[u8] = include_bytes!("../../triage/fuzz/rules.terms.json");
const PROVIDER: &[u8] = include_bytes!("../../triage/incident/provider.csv");
const INCIDENT: &[u8] = include_bytes!("../../triage/incident/export.json");

/// The number of bytes of the incident's export to analyze when the sample itself is not an export.
const INCIDENT_HEAD: usize = 12_000;

/// The kind of triage input that a sample is used as.
#[derive(PartialEq)]
pub(crate) enum Role {
    Export,
    Evidence,
    Ledger,
    Terms,
}

impl Role {
    pub(crate) fn of(sample: &Sample) -> Self {
        match sample.name.rsplit_once('.') {
            Some((_, "csv")) => Role::Evidence,
            Some((_, "ledger")) => Role::Ledger,
            Some((stem, "json")) if stem.ends_with("terms") => Role::Terms,
            _ => Role::Export,
        }
    }
}

pub(crate) fn analyze<'a>(sample: &'a Sample, rng: &mut Rng) -> Result<Analysis<'a>, Error> {
    let terms = |bytes| Terms::parse(Input::new("terms.json", bytes)).expect("the fixed terms are valid");
    let mut options = Options::default();
    let role = Role::of(sample);
    if role == Role::Export {
        options.system = System::all().nth(rng.below(4 * System::ALL.len())).map(|it| it.to_string());
        if rng.below(4) > 0 {
            options.terms = terms(TERMS);
            options.policy.operation = Some("body.operation_id".to_owned());
        }
        return triage::analyze(&[sample.input()], &options);
    }
    let evidence = if role == Role::Evidence { &sample.bytes } else { PROVIDER };
    options.joins.push(Join::parse(Input::new("provider.csv", evidence))?);
    options.terms = if role == Role::Terms { Terms::parse(sample.input())? } else { terms(RULES) };
    options.ledger = (role == Role::Ledger).then(|| Ledger::parse(sample.input())).transpose()?;
    triage::analyze(&[Input::new("export.json", &INCIDENT[..INCIDENT_HEAD])], &options)
}

//! The variants as data: what a claim writes, how a claimed row is reclaimed, and which safeguards apply.

use serde::Serialize;

/// How a claim excludes other workers, and whether an abandoned row is reclaimed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    /// Status only. An abandoned row is never reclaimed, and the dashboard metric does not show it.
    Status,
    /// A lease that is checked only on `PENDING` rows. Claimed rows are `CLAIMED`, so they are never reclaimed.
    LeaseOfPending,
    /// A lease that is checked on `CLAIMED` rows. Once it expires, the next claim takes the row.
    Lease,
}

/// What a worker does first with a claimed timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum First {
    /// Do the work, then mark the row `DONE`.
    Work,
    /// Mark the row `DONE`, then do the work.
    Mark,
}

/// A design for claiming and firing timers. Times are in ticks; in the SQL, a tick is one minute.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Variant {
    /// The identifier used in links, tables and display text.
    pub name: &'static str,
    /// The name of the variant that fixes this one's flaw; `None` if it has no flaw.
    pub fixed_by: Option<&'static str>,
    /// How a claim excludes other workers.
    pub claim: Claim,
    /// The lease duration: 1 to 6.
    pub lease: u8,
    /// The duration of the work on one timer: 0 (less than a tick) to 7.
    pub work: u8,
    /// The maximum number of timers per claim.
    pub batch: u8,
    /// The number of attempts before a timer is dead-lettered: 1 to 7, or `None` for unlimited attempts.
    pub cap: Option<u8>,
    /// Whether a unique constraint prevents a duplicate side effect.
    pub is_unique: bool,
    /// Whether the claim uses `SKIP LOCKED`. Otherwise it waits for rows that another transaction has locked.
    pub skips_locked: bool,
    /// Whether the work or the `DONE` update comes first.
    pub first: First,
    /// Whether the first timer is a poison timer, whose work always fails.
    pub has_poison: bool,
}

/// The correct design, from which the other variants are derived.
const LEASE: Variant = Variant {
    name: "lease",
    fixed_by: None,
    claim: Claim::Lease,
    lease: 2,
    work: 0,
    batch: 2,
    cap: Some(3),
    is_unique: true,
    skips_locked: true,
    first: First::Work,
    has_poison: false,
};

/// Every variant: common flawed designs, and the designs that fix them.
///
/// ```
/// use schedule::timers::variants;
/// let variants = variants();
/// let exists = |name| variants.iter().any(|variant| variant.name == name);
/// assert!(variants.iter().filter_map(|variant| variant.fixed_by).all(exists));
/// ```
pub fn variants() -> [Variant; 10] {
    let fixed = |by| Variant { fixed_by: Some(by), ..LEASE };
    [
        Variant { name: "claimed-without-lease", claim: Claim::Status, cap: None, ..fixed("lease") },
        Variant {
            name: "as-the-course-writes-it",
            claim: Claim::LeaseOfPending,
            cap: None,
            ..fixed("lease")
        },
        LEASE,
        Variant {
            name: "lease-shorter-than-work",
            work: 3,
            is_unique: false,
            ..fixed("lease-shorter-than-work-with-constraint")
        },
        Variant { name: "lease-shorter-than-work-with-constraint", work: 3, ..LEASE },
        Variant { name: "attempts-without-cap", has_poison: true, cap: None, ..fixed("attempts-with-cap") },
        Variant { name: "attempts-with-cap", has_poison: true, ..LEASE },
        Variant { name: "without-skip-locked", skips_locked: false, batch: 1, ..fixed("skip-locked") },
        Variant { name: "skip-locked", batch: 1, ..LEASE },
        Variant { name: "done-before-work", first: First::Mark, ..fixed("lease") },
    ]
}

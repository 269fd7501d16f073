//! Cron designs that are assembled from parts, and their text in a link: `CLAIM~UPDATE~KEYS`.

use super::process::Process;
use super::variant::{Claim, Store, Variant};

const CLAIMS: [(&str, Claim); 3] = [
    ("mark", Claim::Mark { is_reaped: false }),
    ("reaper", Claim::Mark { is_reaped: true }),
    ("lease", Claim::Lease),
];
const UPDATES: [(&str, bool); 2] = [("plain", false), ("conditional", true)];
const KEYS: [(&str, bool); 2] = [("no-keys", false), ("keys", true)];

/// The name of every assembled design. The parts `mark~plain~no-keys` are this variant, and stored links have them under its name.
const BASE: &str = "status-before";

/// Every combination of claim, update and idempotency key parts, as its link text and its variant.
pub(super) fn assembled() -> Vec<(String, Variant)> {
    let mut designs = Vec::new();
    for (claim_text, claim) in CLAIMS {
        for (update_text, is_guarded) in UPDATES {
            for (keys_text, is_keyed) in KEYS {
                let process = Process::loan(is_keyed);
                let variant = Variant { name: BASE, process, store: Store::Status, claim, is_guarded };
                designs.push(([claim_text, update_text, keys_text].join("~"), variant));
            }
        }
    }
    designs
}

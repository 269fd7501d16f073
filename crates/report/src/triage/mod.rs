//! Reports of dead-letter triage.

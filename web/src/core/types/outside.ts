// What the core sends of `outside`. `cargo xtask types` writes this file from the Rust types.

/** Why a submission is rejected without grading. */
export type Outside = 'not_replayed' | 'not_allowed';

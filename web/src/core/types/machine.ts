// What the core sends of `machine`. `cargo xtask types` writes this file from the Rust types.

/** The position of a history entry relative to the current one. */
export type MomentPlace = 'behind' | 'here' | 'ahead' | 'aside';

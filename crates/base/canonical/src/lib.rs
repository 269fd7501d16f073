//! The canonical text and hash of a JSON body, and a diff of two texts. The results match the course's Python.
//!
//! Start with [`object`] and [`canonical_json`] for the text, then [`BodyHash`] and [`fn@difference`]. A [`BodyError`]
//! reports why a text is not a valid body. The crate does not depend on the message lifecycle.
//!
//! ```
//! use canonical::{BodyHash, object};
//! let (text, _) = object(br#"{"video_id": "V-17", "schema_version": 2}"#, "schema_version")?;
//! assert_eq!(
//!     BodyHash::of(&text).to_string(),
//!     "29ccf525a210c989528a437b05cbedefcdffdc379be1b6edc0fbfcc8cd7e28df"
//! );
//! # Ok::<(), canonical::BodyError>(())
//! ```
//!
//! # Decisions
//!
//! - **One pass produces the canonical text and extracts one named member**, the schema version. No other member is interpreted.
//! - **Bodies are bounded**: 1 MiB ([`MAX_BODY_BYTES`]) and 128 levels of nesting ([`MAX_DEPTH`]).
//! - **Some input that Python accepts is rejected with an error code**: deeper nesting, lone surrogates, NaN and
//!   Infinity.

#![forbid(unsafe_code)]

mod fault;
mod natural;
mod number;
mod text;
mod hash;
mod difference;

use std::slice::SliceIndex;

pub use difference::{Piece, difference};
pub use fault::{BodyError, BodyFault};
pub use hash::BodyHash;
pub use text::{canonical_json, canonical_json_keeping, object};

/// Slices `text` by a byte range that the caller knows to be on character boundaries. Unlike `text[range]` it cannot panic,
/// so the panic's formatting code, about 5% of each wasm module, is not linked. An invalid range gives an empty string.
fn part(text: &str, range: impl SliceIndex<str, Output = str>) -> &str {
    text.get(range).unwrap_or_default()
}

/// The maximum size of a body in bytes: 1 MiB, the message size limit of a hosted queue such as SQS.
pub const MAX_BODY_BYTES: usize = 1 << 20;

/// The maximum nesting depth of arrays and objects. The outermost one has depth 1.
pub const MAX_DEPTH: u32 = 128;

//! Adapters that keep the API of earlier releases working. Their enums are frozen: add new values to the open ID types.

mod body;
mod decision;
mod differences;
mod format;
mod reading;
mod record;
mod refusal;
mod warning;

pub use body::{Body, Content, scalar_at};
pub use decision::{Decision, Judged, decide, inquire, siblings};
pub use format::{Format, Variant};
pub use reading::{Because, Reading, Recognition, read, read_and_keep, text_of};
pub use record::{Record, excerpt, operation_paths, passages, resend};
pub use refusal::{KafkaText, Look, Refusal, RefusalCode};
pub use warning::{Caution, Warning};

/// Converts between a frozen enum and the open ID that replaces it.
macro_rules! map_ids {
    ($frozen:ident <=> $open:ident: $($variant:ident = $constant:ident,)+) => {
        impl $frozen {
            /// Converts an open ID to the enum; `None` if the enum has no variant for it.
            pub(super) fn released(id: $open) -> Option<Self> {
                match id {
                    $($open::$constant => Some(Self::$variant),)+
                    _ => None,
                }
            }
        }

        impl From<$frozen> for $open {
            fn from(value: $frozen) -> Self {
                match value {
                    $($frozen::$variant => Self::$constant,)+
                }
            }
        }
    };
}

use map_ids;

//! The closed sets of IDs of version 1.

use crate::v2;
use serde::Serialize;

/// Declares an enum with some of the variants of its namesake in [`v2`].
macro_rules! subset {
    ($(#[$attribute:meta])* $name:ident { $($variant:ident,)* }) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        pub enum $name {
            $(#[doc = "As the variant of this name in [`v2`]."] $variant,)*
        }

        impl $name {
            /// None for an ID that no drill of version 1 produces.
            pub(crate) fn from_v2(id: v2::$name) -> Option<Self> {
                match id {
                    $(v2::$name::$variant => Some(Self::$variant),)*
                    _ => None,
                }
            }
        }
    };
}

subset! {
    /// What makes an incident hard.
    Complication {
        BadDeploy, Timeouts, ReportCutoff, FailedAfterEffect, PartialFix, Copies, Superseded, ShortTtl,
        RateLimit,
    }
}

subset! {
    /// The evidence that the learner had, or lacked, at an action.
    Basis {
        LogsUnread, LogShowedNoCall, LogShowedResponse, Timeout, AfterCutoff, ReportHadNoRow,
        ProviderShowedExecuted, ProviderShowedNotExecuted, CopySucceeded, EqualOperationIds, LastCopy,
        DatabaseUnread, DatabaseShowedSuperseded, DatabaseShowedPending, Countdown, NewFailures,
        FailuresInRedrive, StatedLimit,
    }
}

subset! {
    /// What went wrong, most serious first. The last three are remarks, and cost nothing.
    #[derive(PartialOrd, Ord)]
    FindingKind {
        Duplicated, RanSuperseded, RanExpired, Lost, NoGates, UnsupportedRedrive, UnsupportedArchive,
        Undecided, NotFixed, PartialFix, RateLimit, MissedTtl, HeldRecoverable, CanaryFailure, HeldFinished,
        HeldUnknowable,
    }
}

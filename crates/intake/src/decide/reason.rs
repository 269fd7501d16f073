//! Why a gate passes or holds a message. Each reason has a sentence in the `report` crate, under `why.ID`.

use serde::{Serialize, Serializer};

/// Declares the non-exhaustive [`Reason`] and the frozen [`Why`] from one list. Each `later` reason maps to the closest `Why`.
macro_rules! reasons {
    (released { $($name:ident = $id:literal,)* } later { $($later:ident = $later_id:literal => $closest:ident,)* }) => {
        /// Why a gate passes or holds a message. It serializes as its [ID](Reason::id).
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        #[non_exhaustive]
        pub enum Reason {
            $(#[doc = concat!("`", $id, "`")] $name,)*
            $(#[doc = concat!("`", $later_id, "`")] $later,)*
        }

        impl Reason {
            /// Every reason in this release.
            pub const ALL: &[Reason] = &[$(Reason::$name,)* $(Reason::$later,)*];

            /// The stable ID, such as `too_old`.
            pub fn id(self) -> &'static str {
                match self {
                    $(Reason::$name => $id,)*
                    $(Reason::$later => $later_id,)*
                }
            }
        }

        /// Why a gate passes or holds a message: the frozen subset of [`Reason`] that earlier releases had.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        #[serde(rename_all = "snake_case")]
        #[expect(missing_docs, reason = "each is the `Reason` of the same name")]
        pub enum Why {
            $($name,)*
        }

        impl From<Reason> for Why {
            fn from(reason: Reason) -> Self {
                match reason {
                    $(Reason::$name => Why::$name,)*
                    $(Reason::$later => Why::$closest,)*
                }
            }
        }

        impl From<Why> for Reason {
            fn from(why: Why) -> Self {
                match why {
                    $(Why::$name => Reason::$name,)*
                }
            }
        }
    };
}

reasons! {
    released {
        DeadLettered = "dead_lettered",
        NotSaidToBeDead = "not_said_to_be_dead",
        NotDead = "not_dead",
        OnlyAPointer = "only_a_pointer",
        NoMessage = "no_message",
        Approved = "approved",
        NotApproved = "not_approved",
        ApprovalUnknown = "approval_unknown",
        FixedAndSupported = "fixed_and_supported",
        NotFixed = "not_fixed",
        FixUnknown = "fix_unknown",
        SchemaUnknown = "schema_unknown",
        SupportUnknown = "support_unknown",
        SchemaNotSupported = "schema_not_supported",
        LockHeld = "lock_held",
        CycleDropped = "cycle_dropped",
        CountNotReset = "count_not_reset",
        RouteNotProven = "route_not_proven",
        MovesOthersToo = "moves_others_too",
        WithinDedupeWindow = "within_dedupe_window",
        EffectKnown = "effect_known",
        EffectNotKnown = "effect_not_known",
        EffectUnknown = "effect_unknown",
        SecondCopy = "second_copy",
        PartlyDone = "partly_done",
        LaterOneDone = "later_one_done",
        MayHaveRun = "may_have_run",
        NoResult = "no_result",
        HasResult = "has_result",
        Young = "young",
        YoungButLapsed = "young_but_lapsed",
        YoungSinceSentAgain = "young_since_sent_again",
        OlderByItsBody = "older_by_its_body",
        TooOld = "too_old",
        ProducerExpired = "producer_expired",
        CreationUnknown = "creation_unknown",
        CreationAhead = "creation_ahead",
        TtlUnknown = "ttl_unknown",
        IdStays = "id_stays",
        IdIsTheOriginal = "id_is_the_original",
        IdIsAnother = "id_is_another",
        IdChangesOnRedrive = "id_changes_on_redrive",
        IdNotThere = "id_not_there",
        IdNotChosen = "id_not_chosen",
        IdStandsTwice = "id_stands_twice",
        BodyHasTheDigest = "body_has_the_digest",
        BodyIsTheOriginal = "body_is_the_original",
        CanonicalIsTheOriginal = "canonical_is_the_original",
        BodyIsAnother = "body_is_another",
        OnlyLineEndsDiffer = "only_line_ends_differ",
        SameJsonOtherBytes = "same_json_other_bytes",
        CanonicalIsAnother = "canonical_is_another",
        NoCanonicalText = "no_canonical_text",
        DigestDiffers = "digest_differs",
        BodyCut = "body_cut",
        BytesLost = "bytes_lost",
        KeptAsData = "kept_as_data",
        TextOrBase64 = "text_or_base64",
        NotBase64 = "not_base64",
        Tombstone = "tombstone",
        NoBody = "no_body",
        TwoBodies = "two_bodies",
        OriginalUnknown = "original_unknown",
        BudgetLeft = "budget_left",
        BudgetUsedUp = "budget_used_up",
        RedrivesUnknown = "redrives_unknown",
        LedgerBelowTheEvidence = "ledger_below_the_evidence",
        BudgetUnknown = "budget_unknown",
    }
    later {
        LedgerUnreadable = "ledger_unreadable" => RedrivesUnknown,
        EffectHappened = "effect_happened" => EffectNotKnown,
        CopyTookEffect = "copy_took_effect" => SecondCopy,
        CopyEffectUnknown = "copy_effect_unknown" => EffectNotKnown,
        ConflictingRows = "conflicting_rows" => EffectNotKnown,
        ConflictingRules = "conflicting_rules" => EffectNotKnown,
        AlreadyRedriven = "already_redriven" => BudgetUsedUp,
        RedrivePending = "redrive_pending" => MayHaveRun,
        RetryById = "retry_by_id" => BodyIsTheOriginal,
        Unedited = "unedited" => BodyIsTheOriginal,
        Edited = "edited" => BodyIsAnother,
        LedgerSimilarId = "ledger_similar_id" => LedgerBelowTheEvidence,
        IndependenceUnknown = "independence_unknown" => SecondCopy,
        NotIndependent = "not_independent" => SecondCopy,
        IdempotentConsumer = "idempotent_consumer" => IdStays,
        LedgerOtherBody = "ledger_other_body" => TwoBodies,
        LedgerSameBody = "ledger_same_body" => LedgerBelowTheEvidence,
        UnmatchedInput = "unmatched_input" => EffectUnknown,
        YoungSinceDeadLettered = "young_since_dead_lettered" => Young,
    }
}

impl Serialize for Reason {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.id())
    }
}

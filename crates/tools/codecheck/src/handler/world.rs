//! The fixed facts of a check: the side effect, the limits and the possible faults.

use super::{HandlerFault, HandlerSituation};
use serde::Serialize;

pub(super) const WORKERS: usize = 2;
pub(super) const MESSAGES: usize = 2;
pub(super) const MAX_DELIVERIES: u8 = 3;

/// The side effect that a handler must cause exactly once for each message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerWorld {
    /// A refund through a provider that keeps idempotency keys forever.
    Provider,
    /// A refund through a provider whose keys can expire while no worker is running.
    ExpiringKeys,
    /// A refund through a provider that ignores idempotency keys.
    NoKeys,
    /// A credit to a balance row in the database.
    Wallet,
    /// A transfer between two balance rows.
    Transfer,
    /// A refund that an AI agent rewords on every attempt, through a provider that refuses a known key with other arguments.
    AgentTool,
    /// A credit to a balance, through a database driver and SQL. The runtime acknowledges when the handler returns.
    SqlWallet,
}

impl HandlerWorld {
    pub(super) fn uses_provider(self) -> bool {
        !matches!(self, Self::Wallet | Self::SqlWallet | Self::Transfer)
    }

    /// What the world's exercises are about, if it takes faults to bring it about.
    pub(super) fn situation(self) -> Option<HandlerSituation> {
        match self {
            Self::Provider | Self::AgentTool => Some(HandlerSituation::CrashOrDuplicate),
            Self::ExpiringKeys => Some(HandlerSituation::DuplicateAndExpiry),
            Self::NoKeys => Some(HandlerSituation::PaymentTimeout),
            Self::Wallet | Self::SqlWallet => Some(HandlerSituation::SecondWorker),
            Self::Transfer => None,
        }
    }

    /// A delivery's `msg.id`. Slots from [`MESSAGES`] on hold the copies of the earlier ones.
    pub(super) fn message_id(self, slot: usize, attempt: u8) -> String {
        if self == Self::AgentTool {
            format!("call_{:02}", slot * usize::from(MAX_DELIVERIES) + usize::from(attempt))
        } else {
            format!("m{}", slot + 1)
        }
    }

    pub(super) fn faults(self) -> Vec<HandlerFault> {
        let mut faults = vec![
            HandlerFault::Crash,
            HandlerFault::TimeoutNotDone,
            HandlerFault::TimeoutDone,
            HandlerFault::SlowCall,
            HandlerFault::VisibilityTimeoutExpired,
            HandlerFault::DuplicateMessage,
            HandlerFault::Outage,
        ];
        faults.extend(self.uses_provider().then_some(HandlerFault::LatePayment));
        faults.extend((self == Self::ExpiringKeys).then_some(HandlerFault::KeysExpired));
        faults
    }
}

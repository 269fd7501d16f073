//! Records Ctrl+C while it is deferred. At any other time, it ends the process as usual.

use signal_hook::consts::SIGINT;
use signal_hook::flag;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

#[derive(Debug)]
pub(super) struct Interrupts {
    is_immediate: Arc<AtomicBool>,
    has_arrived: Arc<AtomicBool>,
}

impl Interrupts {
    pub(super) fn register() -> io::Result<Self> {
        let (is_immediate, has_arrived) = (Arc::new(AtomicBool::new(true)), Arc::default());
        flag::register_conditional_default(SIGINT, Arc::clone(&is_immediate))?;
        flag::register(SIGINT, Arc::clone(&has_arrived))?;
        Ok(Interrupts { is_immediate, has_arrived })
    }

    pub(super) fn defer(&self, is_deferred: bool) {
        self.is_immediate.store(!is_deferred, Ordering::SeqCst);
    }

    pub(super) fn has_arrived(&self) -> bool {
        self.has_arrived.load(Ordering::SeqCst)
    }
}

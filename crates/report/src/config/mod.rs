//! Reports of the queue config checker.

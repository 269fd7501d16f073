//! The link encoding of the periodic lab's faults.
//!
//! A fault is a one-character code, a time in seconds, and its arguments: `d43200-0` crashes replica 0, `r` restarts a replica,
//! `p43200-0-60` pauses one for a minute, `c` cuts one off from the lease store, and `s43200-60` takes the store down for a
//! minute.

use super::intervention::{Fault, Intervention};
use super::lab::Periodic;

/// A day's interventions, encoded as a short string.
///
/// ```
/// use schedule::periodic::{Fault, Intervention, Link};
/// let pause = Intervention { at: 43_200, fault: Fault::Pause(0, 60) };
/// let done = vec![pause, Intervention { at: 50_000, fault: Fault::Die(1) }];
/// let text = Link::to(done.clone()).write().unwrap();
/// assert_eq!(text, "1.periodic.p43200-0-60~d50000-1");
/// assert_eq!(Link::read(&text).unwrap().actions, done);
/// ```
pub type Link = machine::Link<Periodic>;

/// A scene with its history of interventions.
pub type Session = machine::Session<Periodic>;

impl machine::Intervention for Intervention {
    fn at(&self) -> u32 {
        self.at
    }

    fn link_parts(&self) -> (char, Vec<u32>) {
        match self.fault {
            Fault::Die(replica) => ('d', vec![replica]),
            Fault::Return(replica) => ('r', vec![replica]),
            Fault::Pause(replica, seconds) => ('p', vec![replica, seconds]),
            Fault::CutOff(replica, seconds) => ('c', vec![replica, seconds]),
            Fault::StoreDown(seconds) => ('s', vec![seconds]),
        }
    }

    fn from_link(letter: char, at: u32, numbers: &[u32]) -> Option<Intervention> {
        let fault = match (letter, numbers) {
            ('d', &[replica]) => Fault::Die(replica),
            ('r', &[replica]) => Fault::Return(replica),
            ('p', &[replica, seconds]) => Fault::Pause(replica, seconds),
            ('c', &[replica, seconds]) => Fault::CutOff(replica, seconds),
            ('s', &[seconds]) => Fault::StoreDown(seconds),
            _ => return None,
        };
        Some(Intervention { at, fault })
    }
}

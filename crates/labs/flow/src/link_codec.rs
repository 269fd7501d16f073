//! The encoding of interventions in a link.
//!
//! Each is a one-character code, its time in milliseconds, and its values: `w60000-8` scales to eight workers at 60 seconds.
//! The other codes are `k` crash a worker, `b` and `h` start and end an outage, `n` partitions, `e` retention, `y` replay,
//! `j` second consumer, `s` delay queue and DLQ, `m` approval, `a` redrive all, `r` rate-limited, `c` canary, `p` pause.

use crate::flow::Flow;
use crate::intervention::{Intervention, InterventionKind, Way};

/// A shareable link that encodes a run's interventions.
///
/// ```
/// use flow::{Intervention, InterventionKind, Link};
/// let eight = Intervention { at: 60_000, deed: InterventionKind::Workers(8) };
/// let done = vec![eight, Intervention { at: 90_000, deed: InterventionKind::Break }];
/// let text = Link::to(done.clone()).write().unwrap();
/// assert_eq!(text, "1.flow.w60000-8~b90000");
/// assert_eq!(Link::read(&text).unwrap().actions, done);
/// ```
pub type Link = machine::Link<Flow>;

/// A scene with the history of its interventions.
pub type Session = machine::Session<Flow>;

impl machine::Intervention for Intervention {
    fn at(&self) -> u32 {
        self.at
    }

    fn link_parts(&self) -> (char, Vec<u32>) {
        match self.deed {
            InterventionKind::Workers(count) => ('w', vec![count]),
            InterventionKind::Kill(worker) => ('k', vec![worker]),
            InterventionKind::Break => ('b', vec![]),
            InterventionKind::Heal => ('h', vec![]),
            InterventionKind::Partitions(count) => ('n', vec![count]),
            InterventionKind::Retention(time) => ('e', vec![time]),
            InterventionKind::Replay(time) => ('y', vec![time]),
            InterventionKind::Join => ('j', vec![]),
            InterventionKind::Aside(tries) => ('s', vec![tries]),
            InterventionKind::Approve => ('m', vec![]),
            InterventionKind::Redrive(Way::All) => ('a', vec![]),
            InterventionKind::Redrive(Way::Rate(rate)) => ('r', vec![rate]),
            InterventionKind::Redrive(Way::Canary { first, watch, rate, most_failed }) => {
                ('c', vec![first, watch, rate, most_failed])
            }
            InterventionKind::Pause => ('p', vec![]),
        }
    }

    fn from_link(letter: char, at: u32, numbers: &[u32]) -> Option<Intervention> {
        let deed = match (letter, numbers) {
            ('w', &[count]) => InterventionKind::Workers(count),
            ('k', &[worker]) => InterventionKind::Kill(worker),
            ('b', []) => InterventionKind::Break,
            ('h', []) => InterventionKind::Heal,
            ('n', &[count]) => InterventionKind::Partitions(count),
            ('e', &[time]) => InterventionKind::Retention(time),
            ('y', &[time]) => InterventionKind::Replay(time),
            ('j', []) => InterventionKind::Join,
            ('s', &[tries]) => InterventionKind::Aside(tries),
            ('m', []) => InterventionKind::Approve,
            ('a', []) => InterventionKind::Redrive(Way::All),
            ('r', &[rate]) => InterventionKind::Redrive(Way::Rate(rate)),
            ('c', &[first, watch, rate, most_failed]) => {
                InterventionKind::Redrive(Way::Canary { first, watch, rate, most_failed })
            }
            ('p', []) => InterventionKind::Pause,
            _ => return None,
        };
        Some(Intervention { at, deed })
    }
}

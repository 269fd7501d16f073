//! Finds the durations at which harm begins, by simulating one message and bisecting on the duration.

use serde::Serialize;

/// The upper limit of the search. A message lives at most 14 days in its queue and 14 in the DLQ.
const HORIZON: i64 = 30 * 86_400_000;

/// The timing settings of a queue, its consumer and its DLQ. Durations are in milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Timing {
    /// The visibility timeout.
    pub(crate) visibility_timeout: i64,
    /// The receive count after which a message moves to the DLQ; `None` without a DLQ.
    pub(crate) tries: Option<i64>,
    /// How long the queue keeps a message.
    pub(crate) retention: i64,
    /// The batching window and the handler's timeout.
    pub(crate) run: Option<(i64, i64)>,
    /// The DLQ's retention period, and whether a message's age resets when it moves there.
    pub(crate) dlq_retention: Option<(i64, bool)>,
}

/// The simulated delay or outage, with its duration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Trouble {
    /// The handler runs this long.
    Running(i64),
    /// The received batch waits this long, and then the handler runs for its full timeout.
    Waiting(i64),
    /// Every attempt fails for this long.
    Failing(i64),
    /// The function is throttled for this long.
    Busy(i64),
    /// The consumer is down for this long.
    Unread(i64),
    /// The consumer is down for this long, and then every attempt fails.
    UnreadThenFailing(i64),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum End {
    Done,
    /// The message is redelivered while the first delivery is still being processed.
    Doubled,
    /// The message moves to the DLQ at this age.
    InDlq(i64),
    Expired,
}

/// The thresholds of harm, in milliseconds. Each is `None` if that harm cannot occur or a setting is unknown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Margins {
    /// If the handler runs longer than this, the message is processed twice.
    pub run_doubled_after: Option<i64>,
    /// If a batch waits longer than this and then runs for the full timeout, it is processed twice. Also `None` if the handler's
    /// timeout alone exceeds the visibility timeout.
    pub wait_doubled_after: Option<i64>,
    /// If the consumer is down for longer than this, messages expire.
    pub backlog_lost_after: Option<i64>,
    /// If a dependency is down for longer than this, messages from the start of the outage move to the DLQ.
    pub failing_dead_after: Option<i64>,
    /// If the function is throttled for longer than this, messages move to the DLQ unprocessed.
    pub busy_dead_after: Option<i64>,
    /// How long the DLQ keeps a message in the worst case.
    pub letter_kept: Option<i64>,
}

impl Timing {
    fn replay(&self, trouble: Trouble) -> End {
        let mut age = match trouble {
            Trouble::Unread(time) | Trouble::UnreadThenFailing(time) => time,
            _ => 0,
        };
        let mut receives = 0;
        loop {
            if age >= self.retention {
                return End::Expired;
            }
            if self.tries == Some(receives) {
                return End::InDlq(age);
            }
            receives += 1;
            let takes = match trouble {
                Trouble::Running(time) => Some(time),
                Trouble::Waiting(time) => self.run.map(|(window, run)| window + time + run),
                Trouble::Failing(until) => (age >= until).then_some(0),
                Trouble::Busy(until) => (age + self.visibility_timeout >= until).then_some(0),
                Trouble::Unread(_) => Some(0),
                Trouble::UnreadThenFailing(_) => None,
            };
            match takes {
                Some(time) if time > self.visibility_timeout => return End::Doubled,
                Some(_) => return End::Done,
                // Without an attempt limit, the message is retried until it expires.
                None if self.tries.is_none() => age = self.retention,
                None => age += self.visibility_timeout.max(1000),
            }
        }
    }

    /// The longest duration of `trouble` that causes no harm; `None` if even `HORIZON` causes none. Bisection works because a
    /// longer duration never undoes the harm.
    fn longest(&self, trouble: fn(i64) -> Trouble, is_harm: fn(End) -> bool) -> Option<i64> {
        let harms = |time| is_harm(self.replay(trouble(time)));
        if !harms(HORIZON) {
            return None;
        }
        let (mut least, mut most) = (-1, HORIZON);
        while most - least > 1 {
            let middle = least + (most - least) / 2;
            if harms(middle) { most = middle } else { least = middle }
        }
        // Round down to 100 ms, so that the threshold matches the configured value instead of being 1 ms off.
        Some(most / 100 * 100)
    }

    /// Whether a message that always fails expires before it reaches the DLQ.
    pub(crate) fn dies_first(&self) -> bool {
        self.replay(Trouble::Failing(HORIZON)) == End::Expired
    }

    /// The greatest age at which a message can move to the DLQ, after a consumer outage of up to `unread`.
    pub(crate) fn oldest_dead_letter(&self, unread: i64) -> Option<i64> {
        let age = |time| {
            if let End::InDlq(age) = self.replay(Trouble::UnreadThenFailing(time)) { Some(age) } else { None }
        };
        age(0)?;
        let (mut least, mut most) = (0, unread + 1);
        while most - least > 1 {
            let middle = least + (most - least) / 2;
            if age(middle).is_some() { least = middle } else { most = middle }
        }
        age(least)
    }

    /// The shortest time that the DLQ keeps a message, after a consumer outage of up to `unread`.
    pub(crate) fn kept(&self, unread: i64) -> Option<i64> {
        let (dlq_retention, is_anew) = self.dlq_retention?;
        if is_anew {
            return Some(dlq_retention);
        }
        // Round down to 100 ms, because the oldest age can be 1 ms short of the retention period.
        Some((dlq_retention - self.oldest_dead_letter(unread)?).max(0) / 100 * 100)
    }

    pub(crate) fn margins(&self, unread: i64) -> Margins {
        let is_in_dlq = |end| matches!(end, End::InDlq(_));
        let is_doubled = |end| end == End::Doubled;
        let fits = self.run.is_some_and(|(_, run)| run <= self.visibility_timeout);
        Margins {
            run_doubled_after: self.longest(Trouble::Running, is_doubled),
            wait_doubled_after: if fits { self.longest(Trouble::Waiting, is_doubled) } else { None },
            backlog_lost_after: self.longest(Trouble::Unread, |end| end == End::Expired),
            failing_dead_after: self.longest(Trouble::Failing, is_in_dlq),
            busy_dead_after: self.longest(Trouble::Busy, is_in_dlq),
            letter_kept: self.kept(unread),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Timing;

    const HOUR: i64 = 3_600_000;
    const DAY: i64 = 24 * HOUR;

    /// Compares the simulation with closed-form formulas, which it does not use itself.
    #[test]
    fn the_replay_agrees_with_the_closed_forms() {
        for visibility_timeout in [1_000, 30_000, 180_000, HOUR] {
            for tries in [1, 3, 5, 20] {
                for (retention, dlq_retention) in [(4 * DAY, 14 * DAY), (14 * DAY, 4 * DAY), (DAY, 7 * DAY)] {
                    let run = Some((0, visibility_timeout / 6));
                    let timing = Timing {
                        visibility_timeout,
                        tries: Some(tries),
                        retention,
                        run,
                        dlq_retention: Some((dlq_retention, false)),
                    };
                    let margins = timing.margins(4 * DAY);
                    assert_eq!(margins.run_doubled_after, Some(visibility_timeout));
                    assert_eq!(
                        margins.wait_doubled_after,
                        Some((visibility_timeout - visibility_timeout / 6) / 100 * 100)
                    );
                    let dead = tries * visibility_timeout;
                    assert_eq!(timing.dies_first(), dead >= retention);
                    if dead < retention {
                        assert_eq!(margins.failing_dead_after, Some((tries - 1) * visibility_timeout));
                        assert_eq!(margins.busy_dead_after, Some(dead));
                        let kept = dlq_retention - retention.min(4 * DAY + dead);
                        assert_eq!(margins.letter_kept, Some(kept.max(0)), "{timing:?}");
                    }
                }
            }
        }
    }
}

//! The store: a write arrives, and the policy decides what the record holds.

use super::lab::{Answer, Clocks};
use super::policy::Order;
use super::record::{Fate, State, Write, set_bits};

impl Clocks {
    /// Applies an in-flight write to the record and returns the store's response.
    pub(super) fn store(&self, state: &mut State, number: usize) -> Answer {
        let own = 1 << number;
        let arrived = state.writes().iter().filter(|write| write.fate != Fate::Sent).count();
        let there = set_bits(state.holds).next().map(|there| state.writes[there]);
        let write = &mut state.writes[number];
        write.arrival = u8::try_from(arrived + 1).unwrap_or(u8::MAX);
        let write = *write;

        let is_stale = self.policy().order == Order::Version && write.version() != version(state.contents());
        if is_stale {
            state.writes[number].fate = Fate::Refused;
            return Answer::Stale;
        }
        state.writers[usize::from(write.writer)].saw = write.saw | own;
        if let Some(there) = there.filter(|there| !self.is_replaced_by(*there, write)) {
            state.writes[number].fate = self.lost(write, there, state.holds);
            return Answer::Ok;
        }

        // A vector clock replaces only the writes that the new one had seen. The other policies keep a single write.
        let beside = if self.policy().order == Order::Vector { state.holds & !write.saw } else { 0 };
        let before = there.map_or(Fate::Current, |there| self.lost(there, write, own));
        state.holds = beside | own;
        let contents = state.contents();
        for (number, write) in state.writes.iter_mut().enumerate().take(usize::from(state.written)) {
            let is = |bits: u8| bits & 1 << number != 0;
            write.fate = match write.fate {
                _ if is(state.holds) && beside != 0 => Fate::Conflict,
                _ if is(state.holds) => Fate::Current,
                _ if is(contents) => Fate::Superseded,
                // The previous value is lost, along with the writes that it was based on.
                Fate::Current | Fate::Superseded | Fate::Conflict => before,
                other => other,
            };
        }
        if beside == 0 { Answer::Ok } else { Answer::Conflict }
    }

    /// Whether the incoming `write` replaces the stored write `there`.
    fn is_replaced_by(&self, there: Write, write: Write) -> bool {
        match self.policy().order {
            Order::WallClock => write.wall >= there.wall,
            Order::Counter => (write.version(), write.writer) > (there.version(), there.writer),
            Order::Version | Order::Arrival | Order::Vector => true,
        }
    }

    /// Whether `loser` was lost to an older write or to a concurrent one. `bit` is the winner's bit in a set of writes.
    fn lost(&self, loser: Write, winner: Write, bit: u8) -> Fate {
        let is_later = self.policy().order == Order::WallClock && loser.at > winner.at;
        if loser.saw & bit != 0 || is_later { Fate::NewestLost } else { Fate::ConcurrentLost }
    }
}

impl Write {
    /// The number of writes that this write is based on. With one value in the record, that equals the version that it read, and
    /// its Lamport counter minus one.
    pub(super) fn version(self) -> u8 {
        version(self.saw)
    }
}

/// The version of a value: the number of writes in the bit set `contents`.
fn version(contents: u8) -> u8 {
    u8::try_from(contents.count_ones()).unwrap_or(u8::MAX)
}

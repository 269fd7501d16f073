//! A machine's wall clock, modeled as true time plus an offset, and the events that disturb it.

use serde::Serialize;

/// An event that disturbs a wall clock. A tick is half a second, so that a leap second can be smeared.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ClockEvent {
    /// The clock runs slightly fast, and gains one tick.
    Drift,
    /// The time service (NTP) steps the clock back by 3 ticks.
    StepBack,
    /// A stepped leap second: the clock jumps back by 2 ticks and repeats them.
    LeapStepped,
    /// A smeared leap second: the clock runs at half speed for 4 ticks and never goes back. It then disagrees with clocks that
    /// do not smear.
    LeapSmeared,
    /// The machine is suspended for 2 ticks. Its wall clock is correct on resume, because Linux restores it from the hardware
    /// clock.
    ///
    /// In version 1 of the rules, the clock resumes where it stopped, and the time service corrects it one tick later.
    Suspend,
}

impl ClockEvent {
    /// Every clock event.
    pub const ALL: [ClockEvent; 5] = [
        ClockEvent::Drift,
        ClockEvent::StepBack,
        ClockEvent::LeapStepped,
        ClockEvent::LeapSmeared,
        ClockEvent::Suspend,
    ];
}

/// The mode in which a wall clock is currently running.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Course {
    /// Running at normal speed.
    #[default]
    Steady,
    /// Running at half speed for this many more ticks: 1 to 4.
    Smeared(u8),
    /// The machine is suspended for this many more ticks: 1 or 2.
    Asleep(u8),
    /// Running 2 ticks behind after a resume, until the next tick corrects it. Only in version 1 of the rules.
    Behind,
}

const STEP_BACK: i8 = 3;
const LEAP: i8 = 2;
const SLEEP: i8 = 2;

/// A wall clock.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct WallClock {
    /// The clock's reading minus true time, in ticks.
    pub offset: i8,
    /// The mode in which the clock is running.
    pub course: Course,
}

impl WallClock {
    /// Whether the clock's machine is suspended.
    pub fn is_asleep(self) -> bool {
        matches!(self.course, Course::Asleep(_))
    }

    /// Advances true time by one tick. With `wakes_late`, the clock stops while its machine is suspended.
    pub(super) fn pass(&mut self, wakes_late: bool) {
        match self.course {
            Course::Steady => {}
            Course::Smeared(left) => {
                // Half speed: the clock skips every other tick.
                self.offset -= i8::from(left % 2 == 0);
                self.course = if left > 1 { Course::Smeared(left - 1) } else { Course::Steady };
            }
            Course::Asleep(left) => {
                self.offset -= i8::from(wakes_late);
                self.course = match left {
                    2.. => Course::Asleep(left - 1),
                    _ if wakes_late => Course::Behind,
                    _ => Course::Steady,
                };
            }
            Course::Behind => *self = WallClock { offset: self.offset + SLEEP, course: Course::Steady },
        }
    }

    /// Applies a clock event. Returns `false` and changes nothing if an earlier event is still in progress.
    pub(super) fn disturb(&mut self, event: ClockEvent) -> bool {
        if self.course != Course::Steady {
            return false;
        }
        match event {
            ClockEvent::Drift => self.offset += 1,
            ClockEvent::StepBack => self.offset -= STEP_BACK,
            ClockEvent::LeapStepped => self.offset -= LEAP,
            ClockEvent::LeapSmeared => self.course = Course::Smeared(4),
            ClockEvent::Suspend => self.course = Course::Asleep(2),
        }
        true
    }
}

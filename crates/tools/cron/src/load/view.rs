//! A week's load as serializable data, for display.

use crate::load::date::Date;
use crate::load::week::{Peak, Starts, Touched, Week};
use serde::Serialize;

/// One day of the analyzed week.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DayView {
    /// The date.
    pub date: Date,
    /// The day's peak minute.
    pub peak: Peak,
}

/// A week's load.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WeekView {
    /// The load of each wall-clock minute: seven days of 1,440 minutes, from midnight of the first day.
    pub minutes: Vec<u32>,
    /// The week's peak minute.
    pub peak: Peak,
    /// The seven days, in order.
    pub days: Vec<DayView>,
    /// How often each job starts.
    pub starts: Vec<Starts>,
    /// The number of minutes whose load exceeds the limit.
    pub above: u32,
    /// The jobs that a clock change affects.
    pub touched: Vec<Touched>,
    /// The lines of jobs that are not counted because their time zone is unknown.
    pub unplaced: Vec<u32>,
}

impl Week<'_> {
    /// Returns the week's data for display. `bound` is the load limit.
    pub fn view(&self, bound: u32) -> WeekView {
        let day = |(number, day): (u32, i32)| DayView {
            date: Date::of(self.first_day + day),
            peak: self.peak_in(number..=number),
        };
        WeekView {
            minutes: self.minutes(),
            peak: self.peak(),
            days: (0..7).zip(0..).map(day).collect(),
            starts: self.starts(),
            above: self.above(bound),
            touched: self.touched(),
            unplaced: self.unplaced.clone(),
        }
    }
}

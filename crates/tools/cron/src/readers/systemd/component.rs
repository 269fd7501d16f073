//! One numeric component of a calendar expression: `*`, or a list of `start[..end][/step]`.

use super::calendar::Word;
use crate::parse::field::Field;
use crate::parse::field_error::{FieldError, FieldErrorCode};

/// Seconds may have a fraction, so they are counted in microseconds.
pub(super) const MICROS: i32 = 1_000_000;

/// The longest list that systemd parses.
const MAX_ITEMS: usize = 241;

/// A list item. A single value has no `end` and a `step` of 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Item {
    start: i32,
    end: Option<i32>,
    step: i32,
}

pub(super) struct Component {
    items: Vec<Item>,
    min: i32,
    max: i32,
    /// Whether the days follow `~`: 1 is then the last day of the month, and a step without an end counts down.
    is_from_end: bool,
}

/// The smallest and largest value of a field, as written.
pub(super) fn bounds(field: Field) -> (i32, i32) {
    match field {
        Field::Year => (1970, 2199),
        Field::Month => (1, 12),
        Field::DayOfMonth => (1, 31),
        Field::Hour => (0, 23),
        _ => (0, 59),
    }
}

fn unit(field: Field) -> i32 {
    if field == Field::Second { MICROS } else { 1 }
}

impl Component {
    pub(super) fn parse(field: Field, (at, text): Word<'_>, is_from_end: bool) -> Result<Self, FieldError> {
        let error = |code| FieldError::new(at, field, code);
        let (min, max) = bounds(field);
        let max = (max + 1) * unit(field) - 1;
        let mut items = if text == "*" {
            vec![Item { start: min, end: Some(max), step: unit(field) }]
        } else {
            text.split(',').map(|item| Item::parse(field, item)).collect::<Result<_, _>>().map_err(error)?
        };
        if items.len() > MAX_ITEMS {
            return Err(error(FieldErrorCode::TooLong));
        }
        items.sort_unstable();
        items.dedup();
        let mut limit = max;
        for item in &items {
            // After `~`, systemd allows up to 28 in the first item, and three fewer in each further one.
            limit -= if is_from_end { 3 } else { 0 };
            // A step without an end must repeat at least once.
            let repeat = item.start.saturating_add(if is_from_end { -item.step } else { item.step });
            if ![item.start, item.end.unwrap_or(repeat)].iter().all(|value| (min..=limit).contains(value)) {
                return Err(error(FieldErrorCode::OutOfRange));
            }
        }
        Ok(Component { items, min, max, is_from_end })
    }

    /// Every matching value, unordered and possibly repeated.
    pub(super) fn values(&self) -> impl Iterator<Item = i32> {
        self.items.iter().flat_map(|&Item { start, end, step }| {
            let range = match end {
                Some(end) => start..=end,
                None if step == 0 => start..=start,
                None if self.is_from_end => (start - 1) % step + 1..=start,
                None => start..=self.max,
            };
            range.step_by(usize::try_from(step).unwrap_or(1).max(1))
        })
    }

    /// The values as a bit set. Not for years or seconds.
    pub(super) fn bits(&self) -> u64 {
        self.values().fold(0, |set, value| set | 1 << value)
    }

    /// Whether a step without an end runs past the first value of the next period, as `0/25` reaches minute 75.
    ///
    /// systemd 252 resumes its search from there when two larger units roll over together, so `*:0/25` misses 00:00.
    pub(super) fn overshoots(&self) -> bool {
        let forward = |value: i32| if self.is_from_end { self.max + 1 - value } else { value };
        let open = self.items.iter().filter(|item| item.end.is_none() && item.step > 0);
        let resumes = open.map(|item| self.min + (forward(item.start) - self.max - 1).rem_euclid(item.step));
        let mut ends = self.items.iter().flat_map(|item| [item.start, item.end.unwrap_or(item.start)]);
        resumes.min().is_some_and(|resumes| ends.any(|value| forward(value) < resumes))
    }
}

impl Item {
    fn parse(field: Field, text: &str) -> Result<Self, FieldErrorCode> {
        let value = |text| {
            number(field, text).map(|value| match (field, value) {
                (Field::Year, 0..70) => value + 2000,
                (Field::Year, 70..100) => value + 1900,
                _ => value,
            })
        };
        let (range, step) = match text.split_once('/') {
            Some((range, step)) => (range, Some(number(field, step)?)),
            None => (text, None),
        };
        if step == Some(0) {
            return Err(FieldErrorCode::OutOfRange);
        }
        let Some((start, end)) = range.split_once("..") else {
            return Ok(Item { start: value(range)?, end: None, step: step.unwrap_or(0) });
        };
        let (start, end) = (value(start)?, value(end)?);
        if end < start {
            return Err(FieldErrorCode::Reversed);
        }
        if field == Field::Second && step.is_none() && end - start < MICROS {
            return Err(FieldErrorCode::OutOfRange);
        }
        // Only the last value that is reached has to be in range.
        let step = step.unwrap_or(unit(field));
        let end = Some(end - (end - start) % step).filter(|end| *end > start);
        Ok(Item { start, end, step: end.map_or(0, |_| step) })
    }
}

/// Parses digits in the field's unit. A fraction of a second is rounded to microseconds.
fn number(field: Field, text: &str) -> Result<i32, FieldErrorCode> {
    let (whole, fraction) = text.split_once('.').filter(|_| field == Field::Second).unwrap_or((text, "0"));
    if [whole, fraction].iter().any(|part| part.is_empty() || !part.bytes().all(|byte| byte.is_ascii_digit()))
    {
        return Err(FieldErrorCode::Unreadable);
    }
    let digits = fraction.bytes().chain(std::iter::repeat(b'0')).take(7);
    let micros = (digits.fold(0, |sum, digit| sum * 10 + i32::from(digit - b'0')) + 5) / 10;
    let whole = whole.parse::<i32>().ok();
    whole
        .and_then(|whole| whole.checked_mul(unit(field))?.checked_add(micros))
        .ok_or(FieldErrorCode::OutOfRange)
}

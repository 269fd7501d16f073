//! The dimensions of the walls and the road, in world units.

use crate::space::Point;

/// The `x` position of each wall. The widest gap, between redrive and consume, is where conditions have the most time to change.
pub(crate) const WALLS: [f32; 3] = [0.0, 10.5, 24.5];

/// The thickness of a wall.
pub(crate) const THICK: f32 = 0.5;

/// The number of lanes, which are counted from the far side of the road.
pub(crate) const LANES: usize = 6;

/// The width of a lane.
pub(crate) const LANE: f32 = 2.0;

/// Half the total width of the lanes.
pub(crate) const HALF: f32 = 6.0;

/// The height of the base below a wall's lowest row.
pub(crate) const PLINTH: f32 = 0.5;

/// The total height of a wall's rows.
pub(crate) const ROWS: f32 = 7.0;

/// The `y` position of a wall's top edge.
pub(crate) const TOP: f32 = 8.65;

/// The road's start and end in `x`, and the `z` of its near edge, where the state labels are.
pub(crate) const ROAD: [f32; 3] = [-10.0, 36.0, 8.2];

/// The `x` positions where a message waits: before each wall, and after the last one.
const STOPS: [f32; 4] = [-4.2, 6.4, 18.4, 31.0];

/// The `z` position of a lane's center.
pub(crate) fn lane(lane: f32) -> f32 {
    (lane + 0.5) * LANE - HALF
}

/// The `y` position of a row's center. Row 0 is the highest.
pub(crate) fn row(row: f32, rows: usize) -> f32 {
    PLINTH + ROWS - (row + 0.5) * height(rows)
}

/// The height of one row in a wall with `rows` rows.
pub(crate) fn height(rows: usize) -> f32 {
    #[expect(clippy::cast_precision_loss, reason = "there are few rows")]
    let rows = rows.max(1) as f32;
    ROWS / rows
}

/// The `x` position of a message that has passed `passed` walls. A held message is flat against the next wall.
pub(crate) fn stop(passed: usize, is_held: bool) -> f32 {
    match WALLS.get(passed).filter(|_| is_held) {
        Some(wall) => wall - THICK / 2.0 - 0.08,
        None => STOPS[passed.min(STOPS.len() - 1)],
    }
}

/// The corners of a box.
pub(crate) fn corners(from: Point, to: Point) -> [Point; 8] {
    std::array::from_fn(|corner| {
        std::array::from_fn(|side| if corner >> side & 1 == 0 { from[side] } else { to[side] })
    })
}

#[cfg(test)]
mod tests {
    use super::{HALF, LANE, PLINTH, ROAD, ROWS};

    #[test]
    fn shader_constants_match_the_wall_dimensions() {
        let (from, long) = (ROAD[0], ROAD[1] - ROAD[0]);
        let measures = format!(
            "LANE = {LANE:?}, HALF = {HALF:?}, PLINTH = {PLINTH:?}, HIGH = {ROWS:?}, FROM = {from:?}, LONG = {long:?};"
        );
        assert!(include_str!("surfaces.glsl").contains(&measures), "{measures}");
    }
}

//! The road's light map. Light shines along the road and downward, so each point is lit through one cell of the preceding wall.

use crate::picture::Picture;
use crate::plan::{HALF, LANE, LANES, PLINTH, ROAD, ROWS, THICK, TOP, WALLS, height};
use crate::space::mix;

/// The light map's size in texels: along the road, and across it.
pub(crate) const LIGHT_MAP_SIZE: [usize; 2] = [368, 96];

/// How far the light descends per unit of distance along the road.
const LIGHT_SLOPE: f32 = 0.78;

/// Smoothstep: eases from 0 at `low` to 1 at `high`.
fn smoothstep(low: f32, high: f32, at: f32) -> f32 {
    let part = ((at - low) / (high - low)).clamp(0.0, 1.0);
    part * part * (3.0 - 2.0 * part)
}

/// Returns the light map, in rows that run along the road. A texel has two bytes: the total light, and the part of it that comes
/// through cells that should be closed.
pub(crate) fn light(picture: &Picture) -> Vec<u8> {
    let [along, across] = LIGHT_MAP_SIZE;
    let mut light = Vec::with_capacity(along * across * 2);
    for side in 0..across {
        for way in 0..along {
            #[expect(clippy::cast_precision_loss, reason = "there are few places")]
            let [way, side] = [(way as f32 + 0.5) / along as f32, (side as f32 + 0.5) / across as f32];
            let parts = light_at(picture, mix(ROAD[0], ROAD[1], way), mix(-HALF, HALF, side));
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "0 to 255")]
            light.extend(parts.map(|part| (part * 255.0) as u8));
        }
    }
    light
}

/// Returns the light at a point of the road, and the part of it that comes through cells that should be closed.
fn light_at(picture: &Picture, at: f32, near: f32) -> [f32; 2] {
    let Some((wall, away)) =
        (0..3).rev().map(|wall| (wall, at - WALLS[wall] - THICK / 2.0)).find(|(_, away)| *away > 0.0)
    else {
        return [1.0, 0.0];
    };
    let up = LIGHT_SLOPE * away;
    let tall = height(picture.rows);
    // Blend across the nearest lane and row boundaries. The shadow's edge gets softer with distance from the wall.
    let soft = 0.07 + 0.035 * away;
    let [lane, row] = [(near + HALF) / LANE, (PLINTH + ROWS - up) / tall];
    let [lane_edge, row_edge] = [lane.round(), row.round()];
    let [right, below] = [
        smoothstep(lane_edge - soft, lane_edge + soft, lane),
        smoothstep(row_edge - soft, row_edge + soft, row),
    ];
    let open = |row: f32, lane: f32| -> [f32; 2] {
        if row < 0.0 || lane < 0.0 {
            return [0.0; 2];
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "not below 0")]
        let (row, lane) = (row as usize, lane as usize);
        if row >= picture.rows || lane >= LANES {
            return [0.0; 2];
        }
        // A partly open cell lets no visible light through.
        let (share, is_wrong) = picture.open([wall, row, lane]);
        let lit = if share > 0.99 { 1.0 } else { 0.0 };
        [lit, if is_wrong { lit } else { 0.0 }]
    };
    let [far_up, near_up] = [open(row_edge - 1.0, lane_edge - 1.0), open(row_edge - 1.0, lane_edge)];
    let [far_down, near_down] = [open(row_edge, lane_edge - 1.0), open(row_edge, lane_edge)];
    // Light that passes above the wall is not blocked.
    let free = smoothstep(TOP - 0.3, TOP + 0.6, up);
    std::array::from_fn(|part| {
        let upper = mix(far_up[part], near_up[part], right);
        let lower = mix(far_down[part], near_down[part], right);
        mix(mix(upper, lower, below), if part == 0 { 1.0 } else { 0.0 }, free)
    })
}

//! Vector math for points and directions.

/// A point or a direction: `x` along the road, `y` up, `z` towards the viewer.
pub type Point = [f32; 3];

pub(crate) fn add(a: Point, b: Point, times: f32) -> Point {
    [a[0] + b[0] * times, a[1] + b[1] * times, a[2] + b[2] * times]
}

pub(crate) fn dot(a: Point, b: Point) -> f32 {
    a[0] * b[0] + a[1] * b[1] + a[2] * b[2]
}

pub(crate) fn mix(a: f32, b: f32, part: f32) -> f32 {
    a + (b - a) * part
}

/// Interpolates linearly from `a` to `b`.
pub(crate) fn between(a: Point, b: Point, part: f32) -> Point {
    [mix(a[0], b[0], part), mix(a[1], b[1], part), mix(a[2], b[2], part)]
}

/// Returns the sine and cosine. Uses JavaScript's `Math`, which keeps the trigonometry code out of the wasm module.
#[cfg(target_family = "wasm")]
#[expect(clippy::cast_possible_truncation, reason = "a picture needs no more")]
pub(crate) fn sin_cos(angle: f32) -> (f32, f32) {
    (js_sys::Math::sin(angle.into()) as f32, js_sys::Math::cos(angle.into()) as f32)
}

/// Returns the sine and cosine.
#[cfg(not(target_family = "wasm"))]
pub(crate) fn sin_cos(angle: f32) -> (f32, f32) {
    angle.sin_cos()
}

//! A perspective camera that fits a set of points into the viewport from a given direction.

use crate::space::{Point, add, dot, sin_cos};

/// The viewport's size and margins, in pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Frame {
    /// The width in pixels.
    pub width: f32,
    /// The height in pixels.
    pub height: f32,
    /// The margins to keep empty, in pixels: top, right, bottom, left.
    pub free: [f32; 4],
}

/// A perspective camera at a fixed position.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Camera {
    /// The camera's position.
    pub eye: Point,
    /// The camera's right, up and backward unit vectors.
    axes: [Point; 3],
    /// Half the width and height of the view at distance 1.
    half: [f32; 2],
    size: [f32; 2],
}

impl Camera {
    /// Returns the nearest camera that shows all `points`. `around` is the yaw from the road's direction, `up` the elevation, and
    /// `field` the vertical field of view, all in radians.
    pub(crate) fn fitting(around: f32, up: f32, field: f32, points: &[Point], frame: &Frame) -> Self {
        let (sin, cos) = sin_cos(around);
        let (rise, flat) = sin_cos(up);
        let axes = [[sin, 0.0, cos], [cos * rise, flat, -sin * rise], [-cos * flat, rise, sin * flat]];
        let (width, height) = (frame.width.max(1.0), frame.height.max(1.0));
        let (across, along) = sin_cos(field / 2.0);
        let tall = across / along;
        let half = [tall * width / height, tall];
        let [top, right, bottom, left] = frame.free;
        // The edges of the area inside the margins, in normalized device coordinates (-1 to 1).
        let low = [2.0 * left / width - 1.0, 2.0 * bottom / height - 1.0];
        let high = [1.0 - 2.0 * right / width, 1.0 - 2.0 * top / height];
        // Each edge defines a plane through the eye. The outermost point on each side determines how far back the eye must be.
        let mut back = f32::MIN;
        let mut bounds = [[0.0_f32; 2]; 2];
        for side in 0..2 {
            let reach =
                |edge: f32, point: &Point| dot(*point, axes[side]) + edge * half[side] * dot(*point, axes[2]);
            let most = points.iter().map(|point| reach(high[side], point)).fold(f32::MIN, f32::max);
            let least = points.iter().map(|point| reach(low[side], point)).fold(f32::MAX, f32::min);
            bounds[side] = [most, least];
            back = back.max((most - least) / ((high[side] - low[side]).max(0.1) * half[side]));
        }
        let mut eye = add([0.0; 3], axes[2], back);
        for side in 0..2 {
            let [most, least] = bounds[side];
            let middle = (most + least - (high[side] + low[side]) * half[side] * back) / 2.0;
            eye = add(eye, axes[side], middle);
        }
        Camera { eye, axes, half, size: [width, height] }
    }

    /// Projects a point to pixels from the viewport's top left.
    pub fn project(&self, point: Point) -> [f32; 2] {
        let away = add(point, self.eye, -1.0);
        let depth = -dot(away, self.axes[2]);
        let across = dot(away, self.axes[0]) / (depth * self.half[0]);
        let up = dot(away, self.axes[1]) / (depth * self.half[1]);
        [(0.5 + across * 0.5) * self.size[0], (0.5 - up * 0.5) * self.size[1]]
    }

    /// Returns the direction of the ray from the eye through a pixel.
    pub(crate) fn ray(&self, [left, top]: [f32; 2]) -> Point {
        let across = (2.0 * left / self.size[0] - 1.0) * self.half[0];
        let up = (1.0 - 2.0 * top / self.size[1]) * self.half[1];
        add(add(add([0.0; 3], self.axes[0], across), self.axes[1], up), self.axes[2], -1.0)
    }

    /// Returns the 2D affine transform (six numbers) that places a label on a surface. `right` and `down` are the label's axes in
    /// world space, each one label pixel long.
    pub(crate) fn label_transform(&self, at: Point, right: Point, down: Point) -> [f32; 6] {
        // Sample over a typical label's length, because perspective changes the scale along it.
        const LENGTH: f32 = 60.0;
        let here = self.project(at);
        let [across, below] = [right, down].map(|way| self.project(add(at, way, LENGTH)));
        let part = |to: [f32; 2], side: usize| (to[side] - here[side]) / LENGTH;
        [part(across, 0), part(across, 1), part(below, 0), part(below, 1), here[0], here[1]]
    }

    /// The view-projection matrix for the shader, in column-major order.
    #[cfg(feature = "canvas")]
    pub(crate) fn matrix(&self) -> [f32; 16] {
        // A narrow field of view puts the camera far away. Scale the clip planes with that distance to keep depth precision.
        let away = dot(self.eye, self.axes[2]);
        let (near, far) = (away * 0.05, away * 4.0);
        let rows = [
            (self.axes[0], 1.0 / self.half[0], 0.0),
            (self.axes[1], 1.0 / self.half[1], 0.0),
            (self.axes[2], (far + near) / (near - far), 2.0 * far * near / (near - far)),
            (self.axes[2], -1.0, 0.0),
        ];
        let mut matrix = [0.0; 16];
        for (row, (axis, times, more)) in rows.into_iter().enumerate() {
            for column in 0..3 {
                matrix[column * 4 + row] = axis[column] * times;
            }
            matrix[12 + row] = -dot(axis, self.eye) * times + more;
        }
        matrix
    }

    /// The cosine and sine of the rotation about the vertical axis that makes an object face the viewer.
    pub(crate) fn turned(&self) -> [f32; 2] {
        [self.axes[0][0], self.axes[0][2]]
    }
}

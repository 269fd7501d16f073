//! The JavaScript class of the 3D view's renderer. It takes the scene as plain numbers and draws on demand.

use view3d::{Aim, Canvas, Colours, Frame, Picture, View};
use wasm_bindgen::prelude::*;

/// A canvas that shows the 3D view.
#[wasm_bindgen]
pub struct Stage {
    canvas: Canvas,
    picture: Picture,
    aim: Aim,
    ratio: f32,
    colours: Colours,
}

#[wasm_bindgen]
impl Stage {
    /// Creates a renderer on a canvas; undefined if WebGL2 is unavailable.
    pub fn on(canvas: JsValue) -> Option<Stage> {
        let canvas = Canvas::of(canvas)?;
        Some(Stage {
            canvas,
            picture: Picture::default(),
            aim: Aim::default(),
            ratio: 1.0,
            colours: Colours::from_numbers(&[]),
        })
    }

    /// Sets the theme: red, green and blue from 0 to 1 for each colour, in the order of `Colours`.
    pub fn dress(&mut self, colours: &[f32]) {
        self.colours = Colours::from_numbers(colours);
    }

    /// Sets the size in CSS pixels, the device pixel ratio, and the margins: top, right, bottom, left.
    pub fn resize(&mut self, width: f32, height: f32, ratio: f32, free: &[f32]) {
        let side = |side: usize| free.get(side).copied().unwrap_or_default();
        self.aim.frame = Frame { width, height, free: [side(0), side(1), side(2), side(3)] };
        self.ratio = ratio;
    }

    /// Selects a view by its index in `View::ALL`, and sets the user's rotation in degrees. An invalid index keeps the view.
    pub fn look(&mut self, view: u32, around: f32, up: f32) {
        self.aim.view = View::ALL.get(view as usize).copied().unwrap_or(self.aim.view);
        self.aim.turn = [around, up];
    }

    /// Sets how open each cell of the walls is. `old` is the first expired row. See `Picture::set_walls` for the encoding.
    #[wasm_bindgen(js_name = setWalls)]
    pub fn set_walls(&mut self, cells: &[u8], old: usize) {
        self.picture.set_walls(cells, old);
    }

    /// Highlights the cells from which the message can still succeed. See `Picture::set_lives` for the encoding.
    #[wasm_bindgen(js_name = setLives)]
    pub fn set_lives(&mut self, cells: &[u8]) {
        self.picture.set_lives(cells);
    }

    /// Sets the message's path (see `Picture::set_way`). Returns the duration of its last segment's animation, in milliseconds.
    #[wasm_bindgen(js_name = setWay)]
    pub fn set_way(&mut self, spots: &[u8]) -> f32 {
        self.picture.set_way(spots);
        self.picture.leg()
    }

    /// Highlights individual cells, such as the learner's prediction. See `Picture::set_marks` for the encoding.
    #[wasm_bindgen(js_name = setMarks)]
    pub fn set_marks(&mut self, marks: &[u8]) {
        self.picture.set_marks(marks);
    }

    /// Shows a bulk redrive instead of one message. See `Picture::set_band` for the encoding.
    #[wasm_bindgen(js_name = setBand)]
    pub fn set_band(&mut self, numbers: &[f32]) {
        self.picture.set_band(numbers);
    }

    /// Draws a frame at the animation progress `flown`, 0 to 1. Returns the label transforms from `Picture::words`.
    pub fn draw(&mut self, flown: f32) -> Vec<f32> {
        self.picture.fly(flown);
        self.canvas.draw(&self.picture, &self.aim, self.ratio, &self.colours);
        self.picture.words(&self.aim)
    }

    /// Recreates the GPU resources after a lost WebGL context is restored.
    pub fn restore(&mut self) {
        self.canvas.restore();
    }

    /// Returns the cell at a position in CSS pixels, as wall, row and lane; empty if there is none.
    pub fn pick(&self, left: f32, top: f32) -> Vec<u32> {
        let cell = self.picture.pick(&self.aim, [left, top]);
        cell.into_iter().flatten().map(|part| u32::try_from(part).unwrap_or_default()).collect()
    }
}

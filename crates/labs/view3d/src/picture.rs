//! The scene to draw (wall cells, the message's path and highlights), with its cameras, picking and label positions.

use crate::camera::{Camera, Frame};
use crate::plan::{HALF, LANES, PLINTH, ROAD, ROWS, THICK, TOP, WALLS, corners, height, lane, row, stop};
use crate::space::{Point, add, between};

/// A preset camera view.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum View {
    /// All three walls, from the side.
    #[default]
    Way,
    /// From behind the message.
    Behind,
    /// The next wall from the front.
    Wall,
    /// From above, as a map.
    Above,
}

impl View {
    /// Every view, in the order of the page's buttons.
    pub const ALL: [View; 4] = [View::Way, View::Behind, View::Wall, View::Above];
}

/// The camera settings: a preset view, the user's rotation and the viewport.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Aim {
    /// The preset view.
    pub view: View,
    /// The rotation that the user added by dragging: yaw and elevation, in degrees.
    pub turn: [f32; 2],
    /// The viewport.
    pub frame: Frame,
}

impl Default for Aim {
    fn default() -> Self {
        Aim {
            view: View::Way,
            turn: [0.0; 2],
            frame: Frame { width: 1280.0, height: 800.0, free: [20.0; 4] },
        }
    }
}

/// A waypoint on the message's path.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Waypoint {
    pub(crate) passed: usize,
    pub(crate) is_held: bool,
    pub(crate) lane: usize,
    /// The position: in the message's lane and row, either before a wall or flat against it.
    pub(crate) at: Point,
    /// Whether the message jumps here, with no path from the previous waypoint.
    pub(crate) is_jump: bool,
}

/// A highlighted cell.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Mark {
    pub(crate) cell: [usize; 3],
    /// True for a cell in the learner's prediction, false for the cell that is being pointed at.
    pub(crate) is_guess: bool,
}

/// The flag added to a cell's open percentage (0 to 100) if the cell should be closed.
const WRONGLY_OPEN: u8 = 128;

/// The counts of a bulk redrive: all messages, those that fail at the third wall, and those that the second wall holds, by lane.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Band {
    pub(crate) all: f32,
    pub(crate) failed: f32,
    pub(crate) held: [f32; LANES],
}

/// The scene to draw.
#[derive(Clone, PartialEq, Debug)]
pub struct Picture {
    /// Each wall's cells, row by row: the percentage that is open (0 to 100), plus 128 if the cell should be closed.
    pub(crate) cells: [Vec<u8>; 3],
    /// The number of rows. From row `old` on, a message has expired.
    pub(crate) rows: usize,
    pub(crate) old: usize,
    /// For each wall, 1 in the cells from which the message can still succeed; `None` if they are not shown.
    pub(crate) lives: Option<[Vec<u8>; 3]>,
    pub(crate) way: Vec<Waypoint>,
    /// The animation's progress along the last leg of the path, 0 to 1.
    pub(crate) flown: f32,
    pub(crate) marks: Vec<Mark>,
    pub(crate) band: Option<Band>,
}

impl Default for Picture {
    fn default() -> Self {
        let cells = || vec![0; 14 * LANES];
        Picture {
            cells: [cells(), cells(), cells()],
            rows: 14,
            old: 12,
            lives: None,
            way: Vec::new(),
            flown: 1.0,
            marks: Vec::new(),
            band: None,
        }
    }
}

fn split_by_wall(cells: &[u8]) -> [Vec<u8>; 3] {
    let size = cells.len() / WALLS.len();
    std::array::from_fn(|wall| cells.iter().skip(wall * size).take(size).copied().collect())
}

impl Picture {
    /// Sets the cells of all three walls, one wall after another. Each is the percentage that is open, plus 128 if the cell
    /// should be closed. From row `old` on, a message has expired.
    pub fn set_walls(&mut self, cells: &[u8], old: usize) {
        self.cells = split_by_wall(cells);
        self.rows = (cells.len() / WALLS.len() / LANES).max(1);
        self.old = old;
    }

    /// Highlights the cells from which the message can still succeed: 1 or 0 per cell, ordered as in `set_walls`. An empty slice
    /// clears the highlight.
    pub fn set_lives(&mut self, cells: &[u8]) {
        self.lives = (!cells.is_empty()).then(|| split_by_wall(cells));
    }

    /// Sets the message's path. Each waypoint is four numbers: walls passed, flags, lane and row. Flag 1 means that the message
    /// is held, and flag 2 that it jumps there.
    pub fn set_way(&mut self, spots: &[u8]) {
        self.way = spots
            .as_chunks::<4>()
            .0
            .iter()
            .map(|spot| {
                let (passed, is_held) = (usize::from(spot[0]), spot[1] & 1 == 1);
                let at =
                    [stop(passed, is_held), row(f32::from(spot[3]), self.rows), lane(f32::from(spot[2]))];
                Waypoint { passed, is_held, lane: spot[2].into(), at, is_jump: spot[1] & 2 == 2 }
            })
            .collect();
        self.flown = 1.0;
    }

    /// Highlights cells. Each is four numbers: wall, row, lane, and 1 if the cell is part of the learner's prediction.
    pub fn set_marks(&mut self, marks: &[u8]) {
        let mark = |mark: &[u8; 4]| Mark {
            cell: [mark[0], mark[1], mark[2]].map(usize::from),
            is_guess: mark[3] == 1,
        };
        self.marks = marks.as_chunks::<4>().0.iter().map(mark).collect();
    }

    /// Shows a bulk redrive instead of one message. The numbers are the total, the count that fails at the third wall, and the
    /// count that the second wall holds in each lane. An empty slice shows the single message again.
    pub fn set_band(&mut self, numbers: &[f32]) {
        let held = std::array::from_fn(|lane| numbers.get(lane + 2).copied().unwrap_or_default());
        self.band = numbers.get(1).map(|failed| Band { all: numbers[0], failed: *failed, held });
    }

    /// Sets the animation's progress along the last leg, 0 to 1. The message eases to a stop or, if held, hits a wall at speed.
    pub fn fly(&mut self, part: f32) {
        let is_held = self.way.last().is_some_and(|spot| spot.is_held);
        self.flown = if is_held { part * part } else { part * part * (3.0 - 2.0 * part) };
    }

    /// Returns the duration of the last leg's animation, in milliseconds.
    pub fn leg(&self) -> f32 {
        let [.., from, to] = self.way[..] else { return 0.0 };
        if to.is_jump {
            return 0.0;
        }
        let long: f32 = (0..3).map(|side| (to.at[side] - from.at[side]).abs()).sum();
        (260.0 + long * 75.0).min(1_500.0)
    }

    /// The message's current position, or `None` if it has no path.
    pub(crate) fn message(&self) -> Option<Point> {
        let last = self.way.last()?;
        let before = self.way.iter().rev().nth(1).filter(|_| !last.is_jump);
        Some(before.map_or(last.at, |before| between(before.at, last.at, self.flown)))
    }

    /// The fraction of a cell that is open, 0 to 1, and whether the cell should be closed.
    pub(crate) fn open(&self, [wall, row, lane]: [usize; 3]) -> (f32, bool) {
        let cell = self.cells[wall].get(row * LANES + lane).copied().unwrap_or(0);
        (f32::from(cell % WRONGLY_OPEN) / 100.0, cell >= WRONGLY_OPEN)
    }

    /// Returns the center of a cell's front face.
    pub fn cell(&self, wall: usize, at_row: usize, at_lane: usize) -> Point {
        #[expect(clippy::cast_precision_loss, reason = "there are few rows and lanes")]
        let (at_row, at_lane) = (at_row as f32, at_lane as f32);
        [WALLS[wall.min(2)] - THICK / 2.0, row(at_row, self.rows), lane(at_lane)]
    }

    /// The wall that the message reaches next or is held at, or the last wall once it has passed them all.
    pub(crate) fn next(&self) -> usize {
        self.way.last().map_or(0, |spot| spot.passed).min(WALLS.len() - 1)
    }

    /// The first wall that a view draws. Seen from the front, the walls already passed would hide the next one.
    pub(crate) fn first(&self, view: View) -> usize {
        match view {
            View::Way | View::Above => 0,
            View::Behind => self.next().saturating_sub(1),
            View::Wall => self.next(),
        }
    }

    /// The camera of a view.
    pub fn camera(&self, Aim { view, turn, frame }: &Aim) -> Camera {
        let next = self.next();
        let is_narrow = frame.width < frame.height;
        // Yaw and elevation in degrees, the field of view in radians, and the box that must be visible.
        let (around, up, field, points) = match view {
            View::Way => (57.0, 23.0, 0.5, corners([-5.4, 0.0, -HALF], [32.0, TOP, 7.6])),
            View::Behind => {
                let from = if next == 0 { ROAD[0] + 2.0 } else { WALLS[next - 1] - 1.0 };
                // In a portrait viewport, the far lanes may be cropped.
                let far = if is_narrow { -HALF / 2.0 } else { -HALF };
                let (around, up) = if is_narrow { (29.0, 33.0) } else { (38.0, 27.0) };
                (around, up, 0.5, corners([from, 0.0, far], [WALLS[next] + 1.0, TOP, HALF]))
            }
            View::Wall => {
                (0.0, 3.0, 0.2, corners([WALLS[next] - THICK, -1.0, -HALF], [WALLS[next], TOP, HALF]))
            }
            View::Above => (90.0, 89.5, 0.07, corners([ROAD[0] + 0.5, 0.0, -HALF], [34.0, 0.5, ROAD[2]])),
        };
        let [turned, raised] = *turn;
        // Beyond these angles one wall hides the next.
        let around: f32 = match view {
            View::Way | View::Behind => (around + turned).clamp(28.0, 84.0),
            View::Wall => around + turned,
            View::Above => around,
        };
        let up: f32 = if *view == View::Above { up } else { (up + raised).clamp(2.0, 70.0) };
        Camera::fitting(around.to_radians(), up.to_radians(), field, &points, frame)
    }

    /// Returns the cell at a pixel, as wall, row and lane. If several drawn walls overlap there, the nearest one wins.
    pub fn pick(&self, aim: &Aim, place: [f32; 2]) -> Option<[usize; 3]> {
        let camera = self.camera(aim);
        let ray = camera.ray(place);
        (self.first(aim.view)..WALLS.len()).find_map(|wall| {
            let way = (WALLS[wall] - THICK / 2.0 - camera.eye[0]) / ray[0];
            let [_, up, near] = add(camera.eye, ray, way);
            let is_hit = way > 0.0 && near.abs() < HALF && up > PLINTH && up < PLINTH + ROWS;
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "within the wall")]
            is_hit.then(|| {
                let row = (PLINTH + ROWS - up) / height(self.rows);
                let lane = (near + HALF) / crate::plan::LANE;
                [wall, (row as usize).min(self.rows - 1), (lane as usize).min(LANES - 1)]
            })
        })
    }

    /// Returns a 2D affine transform (six numbers) for each label: the lanes before the first wall and before the last wall, the
    /// four states, the wall names, and the sign above the message, if any. A label that the view hides gets six zeros.
    pub fn words(&self, aim: &Aim) -> Vec<f32> {
        let camera = self.camera(aim);
        let first = self.first(aim.view);
        let mut words = Vec::new();
        let mut put = |is_there: bool, at: Point, right: Point, down: Point| {
            words.extend(if is_there { camera.label_transform(at, right, down) } else { [0.0; 6] });
        };
        let floor = 0.02;
        let is_along = aim.view != View::Wall;
        let size = if aim.view == View::Above { 0.06 } else { 0.052 };
        let flat = ([size, 0.0, 0.0], [0.0, 0.0, size]);
        // In the `Behind` view, an earlier wall would cover the last wall's lane labels.
        let is_last_seen = aim.view != View::Behind || self.next() == 2;
        for (wall, is_seen) in [(0, first == 0), (2, is_last_seen)] {
            for lane in 0..LANES {
                #[expect(clippy::cast_precision_loss, reason = "there are six")]
                let near = crate::plan::lane(lane as f32) + 0.35;
                put(is_along && is_seen, [WALLS[wall] - 0.7, floor, near], flat.0, flat.1);
            }
        }
        for (state, from) in [-4.6, 1.4, 12.4, 26.0].into_iter().enumerate() {
            put(is_along && state >= first, [from, floor, 7.5], flat.0, flat.1);
        }
        for (wall, at) in WALLS.into_iter().enumerate() {
            let is_there = aim.view != View::Above && wall >= first && (is_along || wall == first);
            put(
                is_there,
                [at - THICK / 2.0 - 0.02, PLINTH + ROWS + 0.28, 0.3 - HALF],
                [0.0, 0.0, size],
                [0.0, -size, 0.0],
            );
        }
        // The sign is above the message, or at the end of the road for a bulk redrive.
        let above = if aim.view == View::Above { [0.0, 0.0, -1.0] } else { [0.0, 0.9, 0.0] };
        let many =
            self.band.map(|_| self.cell(2, self.rows / 2, 3)).map(|[_, up, near]| [stop(3, false), up, near]);
        if let Some(message) = many.or(self.message()) {
            let [left, top] = camera.project(add(message, above, 1.0));
            words.extend([1.0, 0.0, 0.0, 1.0, left, top]);
        }
        words
    }
}

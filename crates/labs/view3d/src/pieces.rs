//! Builds the scene's geometry as two lists of boxes: opaque and translucent.

use crate::picture::{Picture, View, Waypoint};
use crate::plan::{HALF, LANE, LANES, PLINTH, ROAD, ROWS, THICK, TOP, WALLS, height, row};
use crate::space::{Point, mix};

/// Red, green, blue; each 0 to 1.
type Colour = [f32; 3];

/// A theme's colours, in the order in which the page passes them.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Colours {
    /// The road.
    pub road: Colour,
    /// The walls.
    pub wall: Colour,
    /// Lines, shadows and the envelope's outline.
    pub ink: Colour,
    /// The envelope that represents the message.
    pub message: Colour,
    /// The frames of openings, and the lane in which nothing is wrong.
    pub pass: Colour,
    /// Held messages, and openings that should be closed.
    pub held: Colour,
    /// The message's recent path.
    pub way: Colour,
    /// The earlier part of the path.
    pub past: Colour,
    /// Highlighted cells.
    pub mark: Colour,
    /// The cells from which the message can still succeed, and the band of a bulk redrive.
    pub life: Colour,
}

impl Colours {
    /// Reads three numbers (red, green, blue) for each colour. A missing number defaults to 0.5.
    pub fn from_numbers(numbers: &[f32]) -> Self {
        let colour = |place: usize| -> Colour {
            std::array::from_fn(|part| numbers.get(place * 3 + part).copied().unwrap_or(0.5))
        };
        Colours {
            road: colour(0),
            wall: colour(1),
            ink: colour(2),
            message: colour(3),
            pass: colour(4),
            held: colour(5),
            way: colour(6),
            past: colour(7),
            mark: colour(8),
            life: colour(9),
        }
    }
}

/// What the shader draws on a box.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Surface {
    /// A shaded colour.
    Plain,
    /// The lines between a wall's cells.
    Cells,
    /// An envelope that faces the viewer.
    Message,
    /// An envelope flat against a wall.
    HeldMessage,
    /// Stripes, for the frame of an opening that should be closed.
    Stripes,
    /// An unshaded colour.
    Flat,
    /// A soft shadow.
    Shadow,
    /// The road, with its lanes and the light that shines through the walls.
    Road,
}

/// A box to draw: its center, size, colour with opacity, and surface style.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Piece {
    pub(crate) at: Point,
    pub(crate) size: Point,
    pub(crate) tint: [f32; 4],
    pub(crate) surface: Surface,
}

/// The boxes of a picture.
#[derive(Default)]
pub(crate) struct Pieces {
    pub(crate) solid: Vec<Piece>,
    pub(crate) clear: Vec<Piece>,
}

fn tinted([red, green, blue]: Colour, solid: f32) -> [f32; 4] {
    [red, green, blue, solid]
}

fn mixed(a: Colour, b: Colour, part: f32) -> Colour {
    std::array::from_fn(|side| mix(a[side], b[side], part))
}

#[expect(clippy::cast_precision_loss, reason = "there are few rows and lanes")]
fn number(count: usize) -> f32 {
    count as f32
}

/// Consecutive rows in one lane of a wall that look alike.
#[derive(Clone, Copy, PartialEq)]
struct Run<Look> {
    from: usize,
    until: usize,
    look: Look,
}

/// Adjacent lanes that are open in the same rows: the first lane, the end lane (exclusive), and the rows.
type Opening = (usize, usize, Run<(u8, bool)>);

/// Groups a lane's rows into runs that look alike.
fn runs<Look: PartialEq + Copy>(rows: usize, look: impl Fn(usize) -> Look) -> Vec<Run<Look>> {
    let mut runs: Vec<Run<Look>> = Vec::new();
    for row in 0..rows {
        let look = look(row);
        match runs.last_mut().filter(|run| run.look == look) {
            Some(run) => run.until = row + 1,
            None => runs.push(Run { from: row, until: row + 1, look }),
        }
    }
    runs
}

impl Pieces {
    pub(crate) fn of(picture: &Picture, view: View, colours: &Colours) -> Self {
        let mut pieces = Pieces::default();
        let [from, until, near] = ROAD;
        for wall in picture.first(view)..WALLS.len() {
            // Seen from above, cut the wall off at the message's row so that its openings are visible.
            let cut = picture.way.last().filter(|_| view == View::Above).map(|spot| spot.at[1]);
            pieces.wall(picture, wall, cut, colours);
        }
        if picture.band.is_some() {
            pieces.band(picture, colours);
        } else {
            // Seen from the front, the path would be end-on and cover the message.
            if view != View::Wall {
                pieces.way(picture, picture.first(view), colours);
            }
            pieces.message(picture, view, colours);
        }
        pieces.marks(picture, colours);
        // Draw the road last, so that the depth test skips the parts that other boxes cover.
        let middle = [mix(from, until, 0.5), -0.2, mix(-HALF - 0.4, near, 0.5)];
        pieces.solid(middle, [until - from, 0.4, near + HALF + 0.4], colours.road, Surface::Road);
        pieces
    }

    fn solid(&mut self, at: Point, size: Point, colour: Colour, surface: Surface) {
        self.solid.push(Piece { at, size, tint: tinted(colour, 1.0), surface });
    }

    fn clear(&mut self, at: Point, size: Point, colour: Colour, solid: f32, surface: Surface) {
        self.clear.push(Piece { at, size, tint: tinted(colour, solid), surface });
    }

    fn wall(&mut self, picture: &Picture, wall: usize, cut: Option<f32>, colours: &Colours) {
        let at = WALLS[wall];
        let tall = height(picture.rows);
        let wide = 2.0 * HALF;
        let top = PLINTH + ROWS;
        self.solid([at, PLINTH / 2.0, 0.0], [THICK, PLINTH, wide], colours.wall, Surface::Plain);
        if cut.is_none() {
            self.solid([at, mix(top, TOP, 0.5), 0.0], [THICK, TOP - top, wide], colours.wall, Surface::Plain);
        }
        let first = cut.map_or(0, |cut| {
            (0..picture.rows).filter(|it| row(number(*it), picture.rows) > cut + 0.01).count()
        });
        let mut frames: Vec<Opening> = Vec::new();
        for lane in 0..LANES {
            let near = crate::plan::lane(number(lane));
            let glows = |row: usize| {
                picture
                    .lives
                    .as_ref()
                    .map(|lives| lives[wall].get(row * LANES + lane).copied().unwrap_or(0) == 1)
            };
            // Convert the open fraction to an integer percentage, so that rows can be compared exactly.
            let look = |row: usize| {
                let (open, is_wrong) = picture.open([wall, row, lane]);
                #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "0 to 100")]
                ((open * 100.0) as u8, is_wrong, row >= picture.old && wall > 0, glows(row))
            };
            for Run { from, until, look: (open, _, is_old, glows) } in runs(picture.rows, look) {
                let from = from.max(first);
                if open == 100 || from >= until {
                    continue;
                }
                let (high, low) = (top - number(from) * tall, top - number(until) * tall);
                let colour = match glows {
                    Some(true) => colours.life,
                    Some(false) => mixed(colours.wall, colours.ink, 0.28),
                    None if is_old => mixed(colours.wall, colours.ink, 0.2),
                    None => colours.wall,
                };
                // A partly open cell is drawn as a slit whose width is the open percentage.
                let slit = LANE * f32::from(open) / 100.0;
                let middle = [at, mix(high, low, 0.5), near + slit / 2.0];
                self.solid(middle, [THICK, high - low, LANE - slit], colour, Surface::Cells);
            }
            for run in runs(picture.rows, |row| (look(row).0, look(row).1)) {
                if run.look.0 < 100 || cut.is_some() {
                    continue;
                }
                match frames.iter_mut().find(|(_, until, other)| *until == lane && *other == run) {
                    Some((_, until, _)) => *until = lane + 1,
                    None => frames.push((lane, lane + 1, run)),
                }
            }
        }
        for (from, until, run) in frames {
            let rows = [top - number(run.until) * tall, top - number(run.from) * tall];
            let lanes = [number(from) * LANE - HALF, number(until) * LANE - HALF];
            self.frame(at, rows, lanes, run.look.1, colours);
        }
    }

    /// Adds the frame of an opening, in the `pass` colour, or striped in the `held` colour if the opening should be closed.
    fn frame(
        &mut self,
        at: f32,
        [low, high]: [f32; 2],
        [far, near]: [f32; 2],
        is_wrong: bool,
        colours: &Colours,
    ) {
        let (thin, colour, surface) = if is_wrong {
            (0.17, colours.held, Surface::Stripes)
        } else {
            (0.11, colours.pass, Surface::Plain)
        };
        let deep = THICK + 0.06;
        let (up, across) = (mix(low, high, 0.5), mix(far, near, 0.5));
        for edge in [low + thin / 2.0, high - thin / 2.0] {
            self.solid([at, edge, across], [deep, thin, near - far], colour, surface);
        }
        for edge in [far + thin / 2.0, near - thin / 2.0] {
            self.solid([at, up, edge], [deep, high - low, thin], colour, surface);
        }
    }

    /// Adds the message's path and its shadow on the road.
    fn way(&mut self, picture: &Picture, first: usize, colours: &Colours) {
        let Some(mut message) = picture.message() else { return };
        // End the path near the envelope's edge, not at its center.
        message[0] -= 0.4;
        let next = picture.next();
        for (place, legs) in picture.way.windows(2).enumerate() {
            let [from, to] = legs else { continue };
            if to.is_jump || to.passed < first {
                continue;
            }
            let end = if place + 2 == picture.way.len() { message } else { to.at };
            let colour = if to.lane != 3 && to.passed >= 2 {
                colours.held
            } else if to.passed < next {
                colours.past
            } else {
                colours.way
            };
            self.leg(from, end, colour, colours);
        }
    }

    /// Adds one leg of the path as up to three segments: down for age, sideways for a changed condition, then forward.
    fn leg(&mut self, from: &Waypoint, to: Point, colour: Colour, colours: &Colours) {
        let mut at = from.at;
        for side in [1, 2, 0] {
            let mut next = at;
            next[side] = to[side];
            let long = (next[side] - at[side]).abs();
            if long > 0.01 {
                let middle = std::array::from_fn(|it| mix(at[it], next[it], 0.5));
                let mut size = [0.14; 3];
                size[side] += long;
                self.solid(middle, size, colour, Surface::Flat);
                if side != 1 {
                    self.clear(
                        [middle[0], 0.015, middle[2]],
                        [size[0], 0.01, size[2]],
                        colours.ink,
                        0.2,
                        Surface::Flat,
                    );
                }
            }
            at = next;
        }
    }

    fn message(&mut self, picture: &Picture, view: View, colours: &Colours) {
        let (Some(at), Some(last)) = (picture.message(), picture.way.last()) else { return };
        let lies = last.is_held && picture.flown >= 1.0;
        let colour = colours.message;
        if lies {
            self.solid(at, [0.12, 1.42, 2.2], colour, Surface::HeldMessage);
            for (more, solid) in [(0.45, 0.5), (1.0, 0.28), (1.7, 0.14)] {
                self.clear(
                    [at[0] + 0.05, at[1], at[2]],
                    [0.02, 1.42 + more, 2.2 + more],
                    colours.held,
                    solid,
                    Surface::Flat,
                );
            }
        } else if view == View::Above {
            self.solid(at, [2.2, 0.1, 1.42], colours.ink, Surface::Flat);
            self.solid([at[0], at[1] + 0.1, at[2]], [1.95, 0.1, 1.17], colour, Surface::Flat);
        } else {
            self.solid(at, [2.2, 1.42, 0.1], colour, Surface::Message);
        }
        // A shadow and a vertical line show the message's height and its position over the road.
        self.clear([at[0], 0.02, at[2]], [3.2, 0.01, 2.2], colours.ink, 0.55, Surface::Shadow);
        self.clear([at[0], at[1] / 2.0, at[2]], [0.035, at[1], 0.035], colours.ink, 0.35, Surface::Flat);
    }

    fn marks(&mut self, picture: &Picture, colours: &Colours) {
        for mark in &picture.marks {
            let [wall, row, lane] = mark.cell;
            let at = picture.cell(wall, row, lane);
            let solid = if mark.is_guess { 0.9 } else { 0.5 };
            let size = [0.02, height(picture.rows), LANE];
            self.clear([at[0] - 0.04, at[1], at[2]], size, colours.mark, solid, Surface::Flat);
        }
    }

    /// Adds a bulk redrive: a band through the openings, with a height proportional to its number of messages.
    fn band(&mut self, picture: &Picture, colours: &Colours) {
        let Some(band) = picture.band else { return };
        let each = 3.4 / band.all.max(1.0);
        let ground = 3.2;
        let well = crate::plan::lane(3.0);
        let passed = band.all - band.held.iter().sum::<f32>();
        let mut put = |count: f32, under: f32, [from, until]: [f32; 2], near: f32, colour: Colour| {
            if count > 0.0 {
                let middle = [mix(from, until, 0.5), ground + (under + count / 2.0) * each, near];
                self.solid(middle, [until - from, count * each, 1.4], colour, Surface::Plain);
                self.clear(
                    [middle[0], 0.02, near],
                    [until - from, 0.01, 1.5],
                    colours.ink,
                    0.22,
                    Surface::Flat,
                );
            }
        };
        let [second, third] = [WALLS[1], WALLS[2]].map(|wall| wall - THICK / 2.0);
        put(band.all, 0.0, [2.4, second - 3.4], well, colours.life);
        put(passed, 0.0, [second - 3.4, third - 3.4], well, colours.life);
        put(passed - band.failed, 0.0, [third - 3.4, 32.4], well, colours.life);
        let mut under = passed;
        for (lane, held) in band.held.into_iter().enumerate() {
            put(held, under, [second - 3.4, second], crate::plan::lane(number(lane)), colours.held);
            under += held;
        }
        // These messages fail in the consumer itself, so use the closest matching lane: the unsupported schema.
        put(band.failed, passed - band.failed, [third - 3.4, third], crate::plan::lane(2.0), colours.held);
    }
}

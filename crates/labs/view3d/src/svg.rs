//! Renders the scene's boxes as SVG polygons, back to front: a static image that needs no scripts.

use crate::camera::Camera;
use crate::picture::{Aim, Picture};
use crate::pieces::{Colours, Piece, Pieces, Surface};
use crate::plan::{HALF, LANE, PLINTH, ROWS, THICK, WALLS, height};
use crate::space::{Point, mix};
use std::fmt::Write as _;

/// How far the light travels along the road per unit of height.
const FALL: f32 = 1.0 / 0.78;

/// Red, green, blue and opacity, each 0 to 1.
type Paint = [f32; 4];

/// A polygon with its colours in the light and dark themes.
struct Shape {
    corners: Vec<[f32; 2]>,
    paints: [Paint; 2],
}

impl Picture {
    /// Returns the scene as an SVG of the viewport's size, without labels. Its colours follow the page's theme.
    pub fn svg(&self, aim: &Aim, themes: &[Colours; 2]) -> String {
        let camera = self.camera(aim);
        let [light, dark] = themes.each_ref().map(|colours| Pieces::of(self, aim.view, colours));
        let mut boxes: Vec<(Piece, [Paint; 2])> = Vec::new();
        for (one, other) in light.solid.iter().chain(&light.clear).zip(dark.solid.iter().chain(&dark.clear)) {
            boxes.extend(split_at_walls(one).into_iter().map(|piece| (piece, [one.tint, other.tint])));
        }
        let rank = |piece: &Piece| match piece.surface {
            Surface::Road => 0,
            Surface::Shadow => 1,
            // Draw flat marks on the road before the objects above them.
            Surface::Flat if piece.at[1] < 0.1 => 1,
            _ => 2,
        };
        boxes.sort_by(|(one, _), (other, _)| {
            let by = |side: usize| one.at[side].total_cmp(&other.at[side]);
            rank(one).cmp(&rank(other)).then(by(0).reverse()).then(by(2)).then(by(1))
        });
        let mut shapes = Vec::new();
        let mut is_lit = false;
        for (piece, paints) in &boxes {
            if rank(piece) > 0 && !is_lit {
                is_lit = true;
                self.light(&camera, themes, &mut shapes);
            }
            faces(piece, *paints, &camera, &mut shapes);
        }
        to_svg(&shapes, [aim.frame.width, aim.frame.height])
    }

    /// Adds the patch of light that each fully open cell casts on the road behind it.
    fn light(&self, camera: &Camera, themes: &[Colours; 2], shapes: &mut Vec<Shape>) {
        for (wall, at) in WALLS.into_iter().enumerate() {
            for row in 0..self.rows {
                for lane in 0..crate::plan::LANES {
                    let (open, is_wrong) = self.open([wall, row, lane]);
                    if open < 0.99 {
                        continue;
                    }
                    #[expect(clippy::cast_precision_loss, reason = "there are few rows and lanes")]
                    let (row, lane) = (row as f32, lane as f32);
                    let high = PLINTH + ROWS - row * height(self.rows);
                    let [near, far] = [high - height(self.rows), high].map(|up| at + THICK / 2.0 + up * FALL);
                    let [left, right] = [lane * LANE - HALF, (lane + 1.0) * LANE - HALF];
                    let corners = [[near, left], [far, left], [far, right], [near, right]];
                    let paints = themes.each_ref().map(|colours| {
                        let [red, green, blue] = if is_wrong { colours.held } else { colours.message };
                        [red, green, blue, if is_wrong { 0.25 } else { 0.4 }]
                    });
                    let corners = corners.map(|[along, across]| camera.project([along, 0.0, across])).into();
                    shapes.push(Shape { corners, paints });
                }
            }
        }
    }
}

/// Splits a box at the walls' faces, so that each part is entirely before, inside or behind a wall.
fn split_at_walls(piece: &Piece) -> Vec<Piece> {
    let [from, until] = [-0.5, 0.5].map(|side| piece.at[0] + side * piece.size[0]);
    if piece.surface == Surface::Road || until - from < 1.0 {
        return vec![*piece];
    }
    let mut cuts = vec![from];
    cuts.extend(
        WALLS
            .iter()
            .flat_map(|wall| [wall - THICK / 2.0, wall + THICK / 2.0])
            .filter(|it| *it > from && *it < until),
    );
    cuts.push(until);
    let part = |ends: &[f32]| {
        let mut part = *piece;
        part.at[0] = mix(ends[0], ends[1], 0.5);
        part.size[0] = ends[1] - ends[0];
        part
    };
    cuts.windows(2).map(part).collect()
}

/// Adds the visible faces of a box, shaded as in the WebGL renderer.
fn faces(piece: &Piece, paints: [Paint; 2], camera: &Camera, shapes: &mut Vec<Shape>) {
    let is_message = matches!(piece.surface, Surface::Message | Surface::HeldMessage);
    let is_flat = is_message || matches!(piece.surface, Surface::Flat | Surface::Shadow);
    let turned = camera.turned();
    let corner = |own: Point| -> Point {
        let [x, y, z] = std::array::from_fn(|side| own[side] * piece.size[side]);
        let [x, z] = if piece.surface == Surface::Message {
            [x * turned[0] - z * turned[1], x * turned[1] + z * turned[0]]
        } else {
            [x, z]
        };
        [piece.at[0] + x, piece.at[1] + y, piece.at[2] + z]
    };
    for (side, facing, light) in [(0, -0.5, 0.98), (1, 0.5, 1.02), (2, 0.5, 0.84)] {
        let [one, other] = [(side + 1) % 3, (side + 2) % 3];
        let face: Vec<Point> = [[-0.5, -0.5], [0.5, -0.5], [0.5, 0.5], [-0.5, 0.5]]
            .map(|[first, second]| {
                let mut own = [0.0; 3];
                (own[side], own[one], own[other]) = (facing, first, second);
                corner(own)
            })
            .into();
        let shade = if is_flat { 1.0 } else { light };
        let paints = paints.map(|[red, green, blue, solid]| {
            let solid = if piece.surface == Surface::Shadow { solid * 0.4 } else { solid };
            [red * shade, green * shade, blue * shade, solid]
        });
        let corners: Vec<[f32; 2]> = face.iter().map(|point| camera.project(*point)).collect();
        if area(&corners) > 1.0 {
            shapes.push(Shape { corners, paints });
        }
    }
    if is_message {
        const INK: Paint = [0.12, 0.16, 0.28, 1.0];
        let front = if piece.surface == Surface::Message { 2 } else { 0 };
        let place = |across: f32, up: f32| {
            let mut own = [0.0, up, 0.0];
            own[front] = if front == 2 { 0.5 } else { -0.5 };
            own[2 - front] = across;
            camera.project(corner(own))
        };
        // The envelope's outline, its paper, and its flap.
        let sheet = |side: f32, top: f32| {
            [(-1.0, 1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, -1.0)].map(|(x, y)| place(x * side, y * top))
        };
        shapes.push(Shape { corners: sheet(0.5, 0.5).into(), paints: [INK; 2] });
        shapes.push(Shape { corners: sheet(0.455, 0.43).into(), paints });
        let flap = [place(-0.5, 0.5), place(0.0, -0.05), place(0.5, 0.5), place(0.0, 0.05)];
        shapes.push(Shape { corners: flap.into(), paints: [INK; 2] });
    }
}

fn area(corners: &[[f32; 2]]) -> f32 {
    let next = corners.iter().cycle().skip(1);
    corners.iter().zip(next).map(|([x, y], [to_x, to_y])| x * to_y - to_x * y).sum::<f32>().abs() / 2.0
}

fn to_svg(shapes: &[Shape], [width, height]: [f32; 2]) -> String {
    let mut svg = format!("<svg viewBox=\"0 0 {width:.0} {height:.0}\" aria-hidden=\"true\">");
    for Shape { corners, paints } in shapes {
        let [light, dark] = paints.map(colour);
        let _ = write!(svg, "<path fill=\"light-dark({light},{dark})\" d=\"M");
        for [left, top] in corners {
            let _ = write!(svg, "{left:.0} {top:.0} ");
        }
        svg.push_str("z\"/>");
    }
    svg.push_str("</svg>");
    svg
}

/// Formats a colour as CSS `#rrggbbaa`.
fn colour(paint: Paint) -> String {
    let mut text = "#".to_owned();
    for part in paint {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "0 to 255")]
        let _ = write!(text, "{:02x}", (part.clamp(0.0, 1.0) * 255.0).round() as u8);
    }
    text
}

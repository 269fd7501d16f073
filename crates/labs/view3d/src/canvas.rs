//! The WebGL2 renderer: one shader program that draws instanced boxes, opaque ones first and then translucent ones.

use crate::light::{LIGHT_MAP_SIZE, light};
use crate::picture::{Aim, Picture};
use crate::pieces::{Colours, Piece, Pieces};
use js_sys::Float32Array;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{HtmlCanvasElement, WebGl2RenderingContext as Gl, WebGlBuffer, WebGlProgram, WebGlTexture};

/// The vertex shader. It derives a box's corners from `gl_VertexID`, so no vertex buffer is needed.
const VERTEX_SOURCE: &str = include_str!("vertices.glsl");

/// The fragment shader. It hard-codes the dimensions from `plan`, because the code to format floats into the source would take a
/// third of the wasm module. A test in `plan` checks that they match.
const FRAGMENT_SOURCE: &str = include_str!("surfaces.glsl");

/// The number of floats per box in the instance buffer.
const FLOATS_PER_BOX: usize = 11;

/// The GPU resources of one context. They become invalid when the context is lost.
struct GpuResources {
    program: WebGlProgram,
    boxes: WebGlBuffer,
    light: WebGlTexture,
    /// The wall cells from which the light texture was computed.
    lit: [Vec<u8>; 3],
}

/// A canvas element with its WebGL2 context.
pub struct Canvas {
    element: HtmlCanvasElement,
    gl: Gl,
    resources: Option<GpuResources>,
}

impl Canvas {
    /// Sets up rendering on a canvas element. Returns `None` if WebGL2 is unavailable or the setup fails.
    pub fn of(element: JsValue) -> Option<Canvas> {
        let element: HtmlCanvasElement = element.dyn_into().ok()?;
        // A "webgl2" context always has this type, so the cast needs no check.
        let gl = element.get_context("webgl2").ok()??.unchecked_into();
        let mut canvas = Canvas { element, gl, resources: None };
        canvas.restore();
        canvas.resources.is_some().then_some(canvas)
    }

    /// Creates the GPU resources, for a new context or a restored one.
    pub fn restore(&mut self) {
        self.resources = create_resources(&self.gl);
    }

    /// Draws a picture. Nothing happens while the context is lost.
    pub fn draw(&mut self, picture: &Picture, aim: &Aim, ratio: f32, colours: &Colours) {
        let (Some(resources), false) = (&mut self.resources, self.gl.is_context_lost()) else { return };
        let gl = &self.gl;
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "pixels of a screen")]
        let [width, height] =
            [aim.frame.width, aim.frame.height].map(|side| (side * ratio).round().max(1.0) as u32);
        if (self.element.width(), self.element.height()) != (width, height) {
            self.element.set_width(width);
            self.element.set_height(height);
        }
        gl.viewport(0, 0, width.cast_signed(), height.cast_signed());
        gl.clear(Gl::COLOR_BUFFER_BIT | Gl::DEPTH_BUFFER_BIT);

        let camera = picture.camera(aim);
        let Pieces { solid, mut clear } = Pieces::of(picture, aim.view, colours);
        let away =
            |piece: &Piece| (0..3).map(|side| (piece.at[side] - camera.eye[side]).powi(2)).sum::<f32>();
        // Blending needs translucent boxes sorted back to front.
        // Insertion sort is enough for so few, and the standard library's sort would take a tenth of the wasm module.
        for end in 1..clear.len() {
            let mut at = end;
            while at > 0 && away(&clear[at]) > away(&clear[at - 1]) {
                clear.swap(at, at - 1);
                at -= 1;
            }
        }
        let numbers: Vec<f32> = solid.iter().chain(&clear).flat_map(numbers).collect();
        gl.bind_buffer(Gl::ARRAY_BUFFER, Some(&resources.boxes));
        gl.buffer_data_with_array_buffer_view(
            Gl::ARRAY_BUFFER,
            &Float32Array::from(&numbers[..]),
            Gl::DYNAMIC_DRAW,
        );
        gl.bind_texture(Gl::TEXTURE_2D, Some(&resources.light));
        if resources.lit != picture.cells {
            upload_light(gl, picture);
            resources.lit.clone_from(&picture.cells);
        }

        let place = |name| gl.get_uniform_location(&resources.program, name);
        gl.uniform_matrix4fv_with_f32_array(place("seen").as_ref(), false, &camera.matrix());
        gl.uniform2fv_with_f32_array(place("turned").as_ref(), &camera.turned());
        gl.uniform3fv_with_f32_array(place("ink").as_ref(), &colours.ink);
        gl.uniform3fv_with_f32_array(place("pass").as_ref(), &colours.pass);
        gl.uniform3fv_with_f32_array(place("held").as_ref(), &colours.held);
        #[expect(clippy::cast_precision_loss, reason = "there are few rows")]
        gl.uniform1f(place("rows").as_ref(), picture.rows as f32);

        let (solids, clears) = (solid.len(), clear.len());
        bind_attributes(gl, 0);
        gl.draw_arrays_instanced(Gl::TRIANGLES, 0, 36, count(solids));
        gl.depth_mask(false);
        bind_attributes(gl, solids);
        gl.draw_arrays_instanced(Gl::TRIANGLES, 0, 36, count(clears));
        gl.depth_mask(true);
    }
}

/// Returns a box's attributes in the layout of the instance buffer.
fn numbers(piece: &Piece) -> [f32; FLOATS_PER_BOX] {
    let Piece { at, size, tint, surface } = piece;
    [
        at[0],
        at[1],
        at[2],
        size[0],
        size[1],
        size[2],
        tint[0],
        tint[1],
        tint[2],
        tint[3],
        f32::from(*surface as u8),
    ]
}

fn count(pieces: usize) -> i32 {
    i32::try_from(pieces).unwrap_or(i32::MAX)
}

/// Points the vertex attributes at the instance buffer, starting at the box with index `piece`.
fn bind_attributes(gl: &Gl, piece: usize) {
    let bytes = |numbers: usize| count(numbers * size_of::<f32>());
    for (place, size, from) in [(1, 3, 0), (2, 3, 3), (3, 4, 6), (4, 1, 10)] {
        gl.vertex_attrib_pointer_with_i32(
            place,
            size,
            Gl::FLOAT,
            false,
            bytes(FLOATS_PER_BOX),
            bytes(piece * FLOATS_PER_BOX + from),
        );
    }
}

/// Computes the road's light map and uploads it to the bound texture.
fn upload_light(gl: &Gl, picture: &Picture) {
    let _ = gl.tex_image_2d_with_i32_and_i32_and_i32_and_format_and_type_and_opt_u8_array(
        Gl::TEXTURE_2D,
        0,
        Gl::RG8.cast_signed(),
        count(LIGHT_MAP_SIZE[0]),
        count(LIGHT_MAP_SIZE[1]),
        0,
        Gl::RG,
        Gl::UNSIGNED_BYTE,
        Some(&light(picture)),
    );
}

fn create_resources(gl: &Gl) -> Option<GpuResources> {
    let program = gl.create_program()?;
    for (kind, source) in [(Gl::VERTEX_SHADER, VERTEX_SOURCE), (Gl::FRAGMENT_SHADER, FRAGMENT_SOURCE)] {
        let shader = gl.create_shader(kind)?;
        gl.shader_source(&shader, source);
        gl.compile_shader(&shader);
        gl.attach_shader(&program, &shader);
    }
    gl.link_program(&program);
    if !gl.get_program_parameter(&program, Gl::LINK_STATUS).is_truthy() {
        return None;
    }
    gl.use_program(Some(&program));
    let boxes = gl.create_buffer()?;
    gl.bind_buffer(Gl::ARRAY_BUFFER, Some(&boxes));
    for place in 1..5 {
        gl.enable_vertex_attrib_array(place);
        gl.vertex_attrib_divisor(place, 1);
    }
    let light = gl.create_texture()?;
    gl.bind_texture(Gl::TEXTURE_2D, Some(&light));
    for (side, how) in [
        (Gl::TEXTURE_MIN_FILTER, Gl::LINEAR),
        (Gl::TEXTURE_WRAP_S, Gl::CLAMP_TO_EDGE),
        (Gl::TEXTURE_WRAP_T, Gl::CLAMP_TO_EDGE),
    ] {
        gl.tex_parameteri(Gl::TEXTURE_2D, side, how.cast_signed());
    }
    gl.enable(Gl::DEPTH_TEST);
    gl.enable(Gl::CULL_FACE);
    gl.enable(Gl::BLEND);
    gl.blend_func(Gl::ONE, Gl::ONE_MINUS_SRC_ALPHA);
    Some(GpuResources { program, boxes, light, lit: Default::default() })
}

#version 300 es
layout(location=1) in vec3 at;
layout(location=2) in vec3 size;
layout(location=3) in vec4 tint;
layout(location=4) in float surface;
uniform mat4 seen;
uniform vec2 turned;
out vec3 point;
out vec3 own;
out vec3 side;
out vec4 colour;
flat out int kind;
flat out vec3 wide;
void main() {
  int face = gl_VertexID / 6, corner = gl_VertexID % 6, axis = face % 3;
  float facing = face < 3 ? 1. : -1.;
  vec2 flat_ = vec2(corner == 1 || corner == 2 || corner == 4 ? .5 : -.5, corner == 2 || corner == 4 || corner == 5 ? .5 : -.5);
  flat_.x *= facing;
  own = vec3(0.);
  side = vec3(0.);
  own[axis] = facing * .5;
  own[(axis + 1) % 3] = flat_.x;
  own[(axis + 2) % 3] = flat_.y;
  side[axis] = facing;
  vec3 away = own * size;
  kind = int(surface + .5);
  if (kind == 2) {
    away = vec3(away.x * turned.x - away.z * turned.y, away.y, away.x * turned.y + away.z * turned.x);
  }
  point = at + away;
  colour = tint;
  wide = size;
  gl_Position = seen * vec4(point, 1.);
}

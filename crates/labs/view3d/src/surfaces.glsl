#version 300 es
precision highp float;
const float LANE = 2.0, HALF = 6.0, PLINTH = 0.5, HIGH = 7.0, FROM = -10.0, LONG = 46.0;
in vec3 point;
in vec3 own;
in vec3 side;
in vec4 colour;
flat in int kind;
flat in vec3 wide;
uniform vec3 ink, pass, held;
uniform float rows;
uniform sampler2D light;
out vec4 drawn;

float line(float at, float thick) {
  float soft = fwidth(at);
  return 1. - smoothstep(thick, thick + soft * 1.3, abs(fract(at + .5) - .5));
}

void main() {
  vec3 base = colour.rgb;
  float solid = colour.a;
  float shade = .62 + .36 * max(0., -side.x) + .4 * max(0., side.y) + .22 * max(0., side.z);
  if (kind == 1 && abs(side.x) > .5) {
    float lines = max(line(point.z / LANE, .012), line((point.y - PLINTH) / HIGH * rows, .02) * .5);
    base = mix(base, ink, lines * .3);
  } else if (kind == 2 || kind == 3) {
    vec2 face = kind == 2 ? vec2(own.x * wide.x, own.y * wide.y) : vec2(own.z * wide.z, own.y * wide.y);
    vec2 size = kind == 2 ? wide.xy : wide.zy;
    bool isFront = kind == 2 ? abs(side.z) > .5 : abs(side.x) > .5;
    vec2 inside = size * .5 - abs(face);
    float flap = abs(face.y - (abs(face.x) * .62 - .06)) * .85;
    float edge = min(min(inside.x, inside.y), flap);
    base = isFront ? mix(ink, base, smoothstep(.05, .05 + fwidth(edge) * 1.3, edge)) : ink;
    shade = 1.;
  } else if (kind == 4) {
    float at = (point.x + point.y + point.z) * 1.6;
    base = mix(base, vec3(1.), smoothstep(.5 - fwidth(at), .5 + fwidth(at), abs(fract(at) * 2. - 1.)) * .6);
  } else if (kind == 5) {
    shade = 1.;
  } else if (kind == 6) {
    solid *= 1. - smoothstep(.25, 1., length(own.xz * 2.));
    shade = 1.;
  } else if (kind == 7) {
    solid *= smoothstep(0., .1, .5 - abs(own.x));
    if (side.y > .5 && abs(point.z) < HALF + .1) {
      vec2 lit = texture(light, vec2((point.x - FROM) / LONG, (point.z + HALF) / (2. * HALF))).rg;
      float well = step(0., point.z) * step(point.z, LANE);
      base = mix(base, pass, well * .14);
      base = mix(base * vec3(.79, .82, .89), mix(base, held, lit.y * .35), lit.x);
      base = mix(base, ink, line(point.z / LANE, .012) * .2);
    }
    shade = mix(.75, 1., max(0., side.y));
  }
  drawn = vec4(base * shade * solid, solid);
}

// Moves the message along arrows of the diagram.
import { isMotionReduced } from '../picture/player.ts';
import type { Point } from './geometry.ts';

const SAMPLES = 32;

function pointsAlong(route: string): Point[] {
  const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  path.setAttribute('d', route);
  const length = path.getTotalLength();
  return Array.from({ length: SAMPLES + 1 }, (_, index) => {
    const { x, y } = path.getPointAtLength((length * index) / SAMPLES);
    return [x, y];
  });
}

export function animateAlong(message: Element, from: Point, routes: string[], to: Point, duration: number): Animation | undefined {
  if (isMotionReduced()) return undefined;
  const way = `M${from}${routes.join('').replaceAll('M', 'L')}L${to}`;
  const frames = pointsAlong(way).map(([x, y]) => ({ transform: `translate(${x}px, ${y}px)` }));
  return message.animate(frames, { duration, easing: 'ease-in-out' });
}

// Where each envelope is in a frame. An envelope stands for many messages, and lands in a box when the core's count rises.
import type { Snapshot } from '../../../core/types/flow.ts';
import { type Envelope, type Place, type Stamp, scatter } from '../../../ui/picture/envelope.ts';
import { type Area, onPile, PILE_SIZE } from '../../../ui/picture/pile.ts';
import { type Box, countIn, frameAt, hotShareIn, isJammed, KINDS, kindsIn, type LanesRun, laneAt } from './model.ts';

/** In the order of the run's lanes and boxes. */
export interface Geometry {
  belts: Area[];
  piles: Area[];
}

/** Frames that an envelope takes along a belt, and from a consumer to a box. */
const BELT_FRAMES = 44;
const HOP_FRAMES = 20;

/** Frames between two envelopes on a lane with average traffic. */
const HEADWAY = 20;

/** A lane is full when this share of the run's messages waits in it. A decision's options have the same traffic, and so the same scale. */
const FULL_LANE = 0.3;

export const TONES = {
  done: 'good',
  reordered: 'bad',
  duplicates: 'bad',
  delayed: 'aside',
  dead: 'aside',
  expired: 'aside',
  lost: 'bad',
} as const satisfies Record<Box, Stamp['tone']>;

/** A compressed scale keeps a few dead letters visible beside thousands of finished messages. */
const scaled = (count: number, full: number, room: number): number =>
  Math.min(count, Math.ceil(room * Math.min(1, count / Math.max(1, full)) ** 0.4));

const pileSize = (run: LanesRun, box: Box, frame: Snapshot): number => scaled(countIn(box, frame), run.last.census.produced, PILE_SIZE);

/** `along` is 0 at the belt's entrance and 1 at its head. */
function onBelt({ x, y, width, height }: Area, along: number): Place {
  const size = Math.max(8, Math.min(height * 1.05, 14 + width / 20, 42));
  return { x: x + size / 2 + along * (width - size), y: y + height / 2, size, tilt: 0 };
}

/** Picks kinds in proportion to their counts in the box. */
function stampIn(run: LanesRun, box: Box, frame: Snapshot, index: number): Stamp {
  const kinds = kindsIn(box, frame);
  let rest = scatter(index) * countIn(box, frame);
  for (const kind of KINDS) {
    const isStale = box === 'expired' || (box === 'done' && rest < frame.done_stale[kind]);
    rest -= kinds?.[kind] ?? 0;
    if (rest < 0) return { kind, tone: isStale ? 'stale' : box === 'lost' ? 'bad' : undefined };
  }
  const poison = box === 'delayed' ? frame.delayed_poison : (kinds?.poison ?? 0);
  const isPoison = box === 'dead' ? run.isAboutPoison : (1 - scatter(index)) * countIn(box, frame) < poison;
  return isPoison ? { kind: 'poison' } : { kind: 'other', tone: TONES[box] };
}

function backlog(run: LanesRun, position: number, lane: number, belt: Area): Envelope[] {
  const state = laneAt(frameAt(run, position), lane);
  if (!isJammed(state)) return [];
  const room = Math.max(2, Math.floor(belt.width / (onBelt(belt, 0).size * 0.86)));
  const length = scaled(state.waiting, run.last.census.produced * FULL_LANE, room - 1);
  const stamps = Array.from({ length }, (_, index): Stamp => {
    // Each place keeps its kind, because the sample changes in every frame and would flicker.
    const kind = kindAt(run, lane, index);
    const from = Math.floor((index / length) * state.sample.length);
    return { kind, tone: state.sample.find((it, at) => at >= from && it.kind === kind)?.is_stale ? 'stale' : undefined };
  });
  if (state.blocked_attempts !== null) stamps.unshift({ kind: 'poison' });
  return stamps
    .map((stamp, index) => ({ ...stamp, ...onBelt(belt, 1 - index / (room - 1)), tilt: (scatter(index + lane) - 0.5) * 16 }))
    .reverse();
}

function kindAt(run: LanesRun, lane: number, index: number): Stamp['kind'] {
  if (Math.abs(scatter(index + lane)) < hotShareIn(run, lane)) return 'hot';
  return (run.hasKinds && KINDS.at((index + lane) % KINDS.length)) || 'other';
}

/** A busier lane's envelopes are closer together. The one that will block the lane is the poison message. */
function arrivals(run: LanesRun, position: number, lane: number, belt: Area): Envelope[] {
  const load = position === 0 ? 1 : (laneAt(run.last, lane).produced * run.lanes.length) / run.last.census.produced;
  if (!load) return [];
  const headway = Math.max(HEADWAY / 3, HEADWAY / load);
  const blockedAt = run.frames.findIndex((frame) => laneAt(frame, lane).blocked_attempts !== null);
  const origin = blockedAt < 0 ? scatter(lane) * headway : blockedAt;
  const found: Envelope[] = [];
  for (let index = Math.ceil((position - origin) / headway); origin + index * headway < position + BELT_FRAMES; index++) {
    const kind = index === 0 && blockedAt >= 0 && position > 0 ? 'poison' : kindAt(run, lane, index);
    found.push({ kind, ...onBelt(belt, 1 - (origin + index * headway - position) / BELT_FRAMES) });
  }
  return found;
}

/** Leaves level, through the consumer, and changes height at `gutter`, so that it enters no other box. */
function hop(from: Place, to: Place, progress: number, gutter: number): Place {
  const mix = (key: keyof Place, share: number) => from[key] + (to[key] - from[key]) * share;
  const turn = Math.max(0, Math.min(1, progress * 2 - 0.4));
  const lift = Math.sin(progress * Math.PI);
  return {
    x: gutter + ((progress < 0.5 ? from.x : to.x) - gutter) * (progress * 2 - 1) ** 2,
    y: mix('y', (1 - Math.cos(turn * Math.PI)) / 2) - lift * turn * to.size * 0.5,
    size: mix('size', progress),
    tilt: mix('tilt', progress) + lift * Math.sign(to.y - from.y) * 28,
  };
}

/** The rows from which an envelope lands in a box in this frame. */
function sources(run: LanesRun, box: Box, landing: number): number[] {
  const [before, after] = [frameAt(run, landing - 1), frameAt(run, landing)];
  if (countIn(box, after) <= countIn(box, before)) return [];
  if (box === 'done') {
    const headway = Math.min(HEADWAY, run.lanes.length * 3);
    const isDue = (lane: number) => (landing + Math.floor(scatter(lane) * headway)) % headway === 0;
    return run.lanes.flatMap((lane, row) => (isDue(lane) && laneAt(after, lane).done !== laneAt(before, lane).done ? [row] : []));
  }
  const length = Math.max(pileSize(run, box, after) - pileSize(run, box, before), box === 'dead' || landing % 4 === 0 ? 1 : 0);
  return Array.from({ length }, (_, index) => Math.floor(scatter(landing + index) * run.lanes.length));
}

/** None is in the air in the first frame or the last. A dead letter comes from the retry queue, if there is one. */
function flights(run: LanesRun, position: number, box: Box, { belts, piles }: Geometry): Envelope[] {
  const pile = piles[run.boxes.indexOf(box)] as Area;
  const via = box === 'dead' ? piles[run.boxes.indexOf('delayed')] : undefined;
  const duration = via ? 2 * HOP_FRAMES : HOP_FRAMES;
  const found: Envelope[] = [];
  for (let landing = position + 1; position > 0 && landing < Math.min(position + duration, run.frames.length); landing++) {
    const frame = frameAt(run, landing);
    const progress = 1 - (landing - position) / HOP_FRAMES;
    for (const [index, row] of sources(run, box, landing).entries()) {
      const from = onBelt(belts[row] as Area, 1 - index / PILE_SIZE);
      const gutter = pile.x - from.size / 2;
      const stop = via ? onPile(via, 0) : from;
      const place =
        progress < 0
          ? hop(from, stop, progress + 1, gutter)
          : hop(stop, onPile(pile, pileSize(run, box, frame) - 1 - index), progress, gutter);
      found.push({ ...stampIn(run, box, frame, landing + index), ...place });
    }
  }
  return found;
}

/** In layers, so that the envelopes at rest keep their elements while the others come and go. */
export function envelopesAt(run: LanesRun, position: number, geometry: Geometry): Envelope[][] {
  const frame = frameAt(run, position);
  const lanes = run.lanes.flatMap((lane, row) => {
    const belt = geometry.belts[row] as Area;
    const waiting = backlog(run, position, lane, belt);
    const [tail] = waiting;
    // At rest, an envelope on its way would make the backlog look longer than it is.
    const arriving = tail && frame === run.last ? [] : arrivals(run, position, lane, belt);
    return [arriving.filter(({ x, size }) => !tail || x < tail.x - size * 0.8), waiting];
  });
  const piles = run.boxes.map((box, at) =>
    Array.from({ length: pileSize(run, box, frame) }, (_, index) => ({
      ...stampIn(run, box, frame, index),
      ...onPile(geometry.piles[at] as Area, index),
    })),
  );
  return [...lanes, ...piles, ...run.boxes.map((box) => flights(run, position, box, geometry))];
}

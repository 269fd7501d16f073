// What the lanes picture shows of a run: its lanes and end boxes, and their counts in each snapshot.
import type { KindCounts, PartitionBacklog, Snapshot } from '../../../core/types/flow.ts';

export const KINDS = ['code', 'notification', 'ledger'] as const;

/** More partitions would be too thin to see, so only the busiest are drawn. */
const MAX_LANES = 20;

/** A shorter backlog is ordinary queueing. */
const MIN_JAM = 25;

const COUNTS = {
  done: ({ census }: Snapshot) => census.done,
  reordered: ({ reordered }: Snapshot) => reordered,
  duplicates: ({ duplicates }: Snapshot) => duplicates,
  delayed: ({ census }: Snapshot) => census.delayed,
  dead: ({ census }: Snapshot) => census.dead,
  expired: ({ census }: Snapshot) => census.expired,
  lost: ({ census }: Snapshot) => census.lost,
};

export type Box = keyof typeof COUNTS;

export const countIn = (box: Box, frame: Snapshot): number => COUNTS[box](frame);

export const kindsIn = (box: Box, frame: Snapshot): KindCounts | undefined =>
  box === 'done' || box === 'expired' || box === 'lost' ? frame[box] : undefined;

export const staleDone = ({ done_stale }: Snapshot): number => done_stale.code + done_stale.notification;

/** Consumers beyond the number of partitions. */
export const unassigned = ({ consumers, partitions }: Snapshot): number =>
  partitions.length > 0 ? Math.max(0, consumers - partitions.length) : 0;

/** A queue is one lane. A partition that is added later is empty until then. */
export function laneAt({ partitions, census }: Snapshot, lane: number): PartitionBacklog {
  const { produced, waiting, done } = partitions.length > 0 ? { produced: 0, waiting: 0, done: 0 } : census;
  return partitions[lane] ?? { produced, waiting, done, sample: [], blocked_attempts: null };
}

export const isJammed = ({ waiting, blocked_attempts }: PartitionBacklog): boolean => blocked_attempts !== null || waiting >= MIN_JAM;

export interface Look {
  /** Messages that are out of order get a box, instead of a note in Done. */
  isAboutOrder?: boolean;
  /** Dead letters are drawn as poison messages. */
  isAboutPoison?: boolean;
  /** Merchant A's messages are marked. They are this share of all, from 0 to 1, and in the busiest lane unless they are spread. */
  hotKey?: { share: number; isSpread: boolean };
}

/** What stays the same in every frame of a run. */
export interface LanesRun extends Look {
  frames: readonly Snapshot[];
  last: Snapshot;
  lanes: number[];
  /** Only those that the run uses. */
  boxes: Box[];
  hasKinds: boolean;
  hasUnassigned: boolean;
}

export function lanesRun(frames: readonly Snapshot[], look: Look = {}): LanesRun {
  const last = frames.at(-1) as Snapshot;
  const lanes = [...Array(Math.max(1, last.partitions.length)).keys()]
    .sort((a, b) => laneAt(last, b).produced - laneAt(last, a).produced)
    .slice(0, MAX_LANES)
    .sort((a, b) => a - b);
  const isUsed = (box: Box) => (box !== 'reordered' || look.isAboutOrder) && frames.some((frame) => countIn(box, frame) > 0);
  return {
    ...look,
    frames,
    last,
    lanes,
    boxes: (Object.keys(COUNTS) as Box[]).filter((box) => box === 'done' || isUsed(box)),
    hasKinds: KINDS.some((kind) => last.done[kind] > 0),
    hasUnassigned: frames.some((frame) => unassigned(frame) > 0),
  };
}

/** The share of a lane's messages that are merchant A's. */
export function hotShareIn({ hotKey, last }: LanesRun, lane: number): number {
  if (!hotKey || hotKey.isSpread) return hotKey?.share ?? 0;
  const { produced } = laneAt(last, lane);
  return last.partitions.some((it) => it.produced > produced) ? 0 : (hotKey.share * last.census.produced) / produced;
}

export const frameAt = ({ frames, last }: LanesRun, position: number): Snapshot => frames[Math.max(0, position)] ?? last;

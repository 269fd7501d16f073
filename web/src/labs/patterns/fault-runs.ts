// Every run of a design with exactly one fault.
import type { EventKind, Fault, Screen } from '../../core/types/patterns.ts';
import { endOf, type Run } from './run.ts';

export interface FaultRun {
  fault: Fault;
  /** The number of steps before the fault. */
  after: number;
  run: Run;
}

interface Core {
  open(link: string, replays: boolean): unknown;
  act(action: string): unknown;
  finish(): unknown;
}

const PREVENTIONS: EventKind[] = ['duplicate_skipped', 'write_rejected', 'key_recognized', 'record_skipped'];

/** `start` is the link to the design before any step. */
export function faultRuns(core: Core, start: string): FaultRun[] {
  const normal = [core.open(start, false), core.finish()].flat() as Screen[];
  return normal.flatMap(({ faults, link }, after) =>
    faults
      .filter(({ is_enabled }) => is_enabled)
      .map(({ fault, action }) => ({ fault, after, run: [core.open(link, true), core.act(action), core.finish()].flat() as Run })),
  );
}

/** The link to a run in which the design has to stop a duplicate. */
export const preventionOf = (runs: FaultRun[]): string | undefined =>
  runs.map(({ run }) => endOf(run)).findLast(({ log }) => log.some(({ kind }) => PREVENTIONS.includes(kind)))?.link;

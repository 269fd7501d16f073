// Completion codes of any exercise, each replayed by the lab that it is of.
import { CrashLevelsEngine } from '../labs/crash-levels/crash-levels-client.ts';
import { flowLevels } from '../labs/flow-levels/flow-levels.ts';
import { LevelsEngine } from '../labs/levels/levels-client.ts';
import { ScheduleLevelsEngine } from '../labs/schedule-levels/schedule-levels-client.ts';
import source from 'core:flow';
import initFlow, { FlowLevelsLab } from 'bindings/flow.js';
import { compile } from './core.ts';
import type { Row } from './types/levels.ts';

async function flowRoster(): Promise<{ roster(text: string): Row[] }> {
  await compile(initFlow, source);
  const lab = new FlowLevelsLab(flowLevels);
  return { roster: (text) => lab.roster(text) as Row[] };
}

/** The exercises, those that most classes solve first. */
const each = [() => LevelsEngine.load(), () => CrashLevelsEngine.load(), () => ScheduleLevelsEngine.load(), flowRoster];

/** A row for each line that is not empty. A lab is loaded only when a code is of none before it. */
export async function verified(text: string): Promise<Row[]> {
  let rows: Row[] = [];
  for (const load of each) {
    const read = (await load()).roster(text);
    rows = rows.length === 0 ? read : rows.map((row, at) => (row.verdict === 'unknown_level' ? (read[at] ?? row) : row));
    if (rows.every(({ verdict }) => verdict !== 'unknown_level')) break;
  }
  return rows;
}

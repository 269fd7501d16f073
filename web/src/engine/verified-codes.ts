// Completion codes of any exercise, each replayed by the lab that it is of.
import { flowLevels } from '../labs/flow-levels/flow-levels.ts';
import source from 'core:flow';
import initFlow, { FlowLevelsLab } from 'bindings/flow.js';
import { compile } from './core.ts';
import type { Row } from './types/levels.ts';
import { mergeVerdicts, type Verifier, verifierLoaders } from './verifiers.ts';

async function flowRoster(): Promise<Verifier> {
  await compile(initFlow, source);
  const lab = new FlowLevelsLab(flowLevels);
  return { roster: (text) => lab.roster(text) as Row[] };
}

/** A row for each line that is not empty. A lab is loaded only when a code is of none before it. */
export async function verified(text: string): Promise<Row[]> {
  let rows: Row[] = [];
  for (const load of Object.values(verifierLoaders(flowRoster))) {
    rows = mergeVerdicts(rows, await (await load()).roster(text));
    if (rows.every(({ verdict }) => verdict !== 'unknown_level')) break;
  }
  return rows;
}

// Passing runs of the incident drills, from the engine's reference strategy.
import { readFileSync } from 'node:fs';
import { target } from '../../web/build/target.ts';
import type { DrillView } from '../../web/src/core/types/incident.ts';

/** As the page groups the messages. */
export const QUERY = { split: { provider: true, database: true, segment: false, repeat: false } };

interface Run {
  act(action: object, query: object): DrillView;
  screen(query: object): DrillView;
  free(): void;
}

export async function openRun(link: string): Promise<Run> {
  const { initSync, DrillLab } = await import(`${target}/bindings/incident.js`);
  initSync({ module: readFileSync(`${target}/bindings/incident_bg.wasm`) });
  return new DrillLab(link, false);
}

/** The link to the reference's run of a variant such as `payments-v2-7`, as practice. */
export async function referenceLink(variant: string): Promise<string> {
  const { debrief } = (await openRun(variant)).act({ type: 'close' }, {}).screen;
  const link = debrief?.comparisons.find(({ strategy }) => strategy === 'reference')?.link;
  if (!link) throw new Error(`${variant} has no reference run`);
  return link;
}

/** The completion code that the same steps earn on a first attempt. */
export async function referenceCode(variant: string): Promise<string> {
  const link = await referenceLink(variant);
  const { code } = (await openRun(link.replace('..p.', '...'))).screen({});
  if (!code) throw new Error(`${link} does not pass`);
  return code;
}

// The page's client of many letters that are sent again at once.
import initCrossing, { Crossing } from 'bindings/crossing.js';
import source from 'core:crossing';
import { compile } from '../../core/core.ts';
import type { CrossingView } from '../../core/types/flow.ts';

/** Loads what can be asked for them; a press then asks. */
export async function crossing(): Promise<() => CrossingView | null> {
  await compile(initCrossing, source);
  return () => Crossing.dead_letters() as CrossingView | null;
}

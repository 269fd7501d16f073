// The player's frames for one or two runs, which are aligned at their first fault.
import type { RunView, Scene } from '../../core/types/delivery.ts';
import { answerCode } from './wording.ts';

const INTERRUPTIONS = ['crashed', 'asked'];
const SIDE_EFFECTS = ['notify', 'save', 'fetch', 'apply', 'call', 'commit', 'swallowed'];

function milliseconds(scene: Scene | undefined): number {
  const code = scene?.answer ? answerCode(scene.answer) : '';
  return INTERRUPTIONS.includes(code) ? 1150 : SIDE_EFFECTS.includes(code) ? 700 : 400;
}

export const frameBeforeFault = (runs: RunView[]): number => Math.max(...runs.map(({ calm }) => calm));

/** Each run, cut off after this frame. */
export const runsAt = (runs: RunView[], frame: number): RunView[] =>
  runs.map((run) => ({ ...run, scenes: run.scenes.slice(0, Math.max(0, frame + run.calm - frameBeforeFault(runs)) + 1) }));

export const lastScene = ({ scenes }: RunView): Scene => scenes.at(-1) as Scene;

export function durationsOf(runs: RunView[]): number[] {
  const fault = frameBeforeFault(runs);
  const length = fault + Math.max(...runs.map(({ calm, scenes }) => scenes.length - 1 - calm));
  return Array.from({ length }, (_, frame) => Math.max(...runs.map(({ calm, scenes }) => milliseconds(scenes[frame + calm - fault]))));
}

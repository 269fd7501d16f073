// The guided scenarios: the changes of settings that lead from each failure to its fix.
import type { Parameter, PeriodicView, Scene } from '../../core/types/periodic.ts';

/** The other two scenarios have a decision instead. */
export type GuidedScene = Exclude<Scene, 'every-replica' | 'lead-lost'>;

/** Each change is applied on top of the ones before it. */
export const lessons: Record<GuidedScene, [Parameter, number][]> = {
  'cut-off': [
    ['fenced', 1],
    ['belief', 40],
  ],
  retried: [['idempotent', 1]],
  overrun: [
    ['overrun', 1],
    ['overrun', 2],
  ],
  'on-the-hour': [['jitter', 300]],
};

export const isGuided = (scene: Scene): scene is GuidedScene => scene in lessons;

export const valueOf = ({ settings }: PeriodicView, code: Parameter): number => settings.find((setting) => setting.code === code)?.value ?? 0;

const faultsOf = ({ worlds }: PeriodicView): string | undefined => worlds[0]?.turns.map(({ letters }) => letters).join();

/** How many of its lesson's changes a scenario shows; undefined if anything else differs from `preset`, its start. */
export function lessonStep(view: PeriodicView, preset: PeriodicView): number | undefined {
  if (!isGuided(view.scene) || faultsOf(view) !== faultsOf(preset)) return undefined;
  const changes = lessons[view.scene];
  const shows = (count: number) => {
    const applied = new Map(changes.slice(0, count));
    return preset.settings.every(({ code, value }) => valueOf(view, code) === (applied.get(code) ?? value));
  };
  return [...changes.keys(), changes.length].find(shows);
}

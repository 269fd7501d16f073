// The four accidents that the lab leads through: each is mended by one of the four switches.
import { type Parameter, type PeriodicView, type Scene, scenes } from '../../engine/types/periodic.ts';

interface Lesson {
  /** The switch that the accident is about. */
  need: Parameter;
  /** Its values in the order in which they are tried; the first is the scene's own. */
  tries: number[];
}

export const lessons = {
  'every-replica': { need: 'coordination', tries: [0, 1] },
  'lead-lost': { need: 'idempotent', tries: [0, 1] },
  overrun: { need: 'overrun', tries: [0, 1, 2] },
  'on-the-hour': { need: 'jitter', tries: [0, 300] },
} as const satisfies Partial<Record<Scene, Lesson>>;

export type Taught = keyof typeof lessons;

export const isTaught = (scene: Scene): scene is Taught => scene in lessons;

/** The guided scenarios, then the others. */
export const sceneOrder: Scene[] = [...scenes.filter(isTaught), ...scenes.filter((scene) => !isTaught(scene))];

/** The accident after this one. */
export function after(scene: Scene): Scene | undefined {
  const all = Object.keys(lessons) as Scene[];
  return all[all.indexOf(scene) + 1];
}

export const valueOf = ({ settings }: PeriodicView, code: Parameter): number => settings.find((setting) => setting.code === code)?.value ?? 0;

const faultsOf = ({ worlds }: PeriodicView): string | undefined => worlds[0]?.turns.map(({ letters }) => letters).join();

/** Which of its tries a scene shows; none where something else was turned too. `preset` is the scene as it began. */
export function tryOf(view: PeriodicView, preset: PeriodicView): { scene: Taught; at: number } | undefined {
  const { scene } = view;
  if (!isTaught(scene)) return undefined;
  const { need, tries }: Lesson = lessons[scene];
  const isElsewhere = faultsOf(view) !== faultsOf(preset) || preset.settings.some(({ code, value }) => code !== need && valueOf(view, code) !== value);
  const at = tries.indexOf(valueOf(view, need));
  return isElsewhere || at < 0 ? undefined : { scene, at };
}

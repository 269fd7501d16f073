// The page's client of the lifecycle's levels: the level files, their grading, and the lab that each one starts.
import initLevels, { LevelsLab, LifecycleLab } from 'bindings/levels.js';
import source from 'core:levels';
import { compile } from '../../engine/core.ts';
import { LifecycleEngine } from '../lifecycle/lifecycle-client.ts';
import { type Named, sorted, type Submission } from '../../engine/level-files.ts';
import type { Grade, GradeView, Level, NoteForm, Row } from '../../engine/types/levels.ts';

export type { Level, NoteForm };

export type NamedLevel = Named<Level>;

/** Every level, in order. */
export const levels: NamedLevel[] = sorted(import.meta.glob<Level>('../../../levels/*.json', { eager: true, import: 'default' }));

export class LevelsEngine {
  readonly #core = new LevelsLab(levels);

  /** The wasm is fetched and compiled once. */
  static async load(): Promise<LevelsEngine> {
    await compile(initLevels, source);
    return new LevelsEngine();
  }

  /** The lab of a level, before anything was done. */
  lab({ start }: Level): LifecycleEngine {
    const body = start?.body === undefined ? {} : { body: new TextEncoder().encode(start.body) };
    return new LifecycleEngine(new LifecycleLab(body));
  }

  /** What was done since the level's start at a moment of the lab; undefined when the way there leads past it. */
  steps(name: string, link: string): string | undefined {
    return this.#core.steps(name, link) ?? undefined;
  }

  grade(name: string, submission: Required<Submission>, note: NoteForm | null): GradeView<Grade> {
    return this.#core.grade(name, submission, note) as GradeView<Grade>;
  }

  /** A teacher's list, a row for each line. */
  roster(text: string): Row[] {
    return this.#core.roster(text) as Row[];
  }
}

/** The link to a moment of the lab by the steps to it, and by what its message is. */
export const home = (steps: string, subject?: 'agent'): string => `1.lifecycle.${steps}${subject ? '..a' : ''}`;

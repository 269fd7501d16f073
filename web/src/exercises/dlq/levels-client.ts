// The page's client of the lifecycle's levels: the level files, their grading, and the lab that each one starts.
import initLevels, { LevelsLab, LifecycleLab } from 'bindings/exercises.js';
import source from 'core:exercises';
import type { Verifier } from '../../core/verifier.ts';
import { compile } from '../../core/core.ts';
import { LifecycleEngine } from '../../labs/lifecycle/engine/lifecycle-client.ts';
import { type Named, sorted, type Submission } from '../../core/level-files.ts';
import type { ExpiryCheck, LateRedrive, NoteReview } from '../../core/types/lesson-scenes.ts';
import type { Grade, GradeView, Level, Row } from '../../core/types/exercises.ts';
import type { NoteView } from '../../core/view.ts';
import type { Language } from '../../ui/text/language.ts';
import type { LifecycleStory } from './stories.ts';

export type { Level };

export type NamedLevel = Named<Level>;

/** Every level, in order. */
export const levels: NamedLevel[] = sorted(import.meta.glob<Level>('../../../levels/*.json', { eager: true, import: 'default' }));

/** An author's stories, in one language or both. */
type CustomText = Partial<Record<Language, LifecycleStory>>;

export class LevelsEngine {
  readonly #core = new LevelsLab();
  /** The link to the start of an author's exercise. */
  #customHome: string | undefined;

  /** The wasm is fetched and compiled once. */
  static async load(): Promise<LevelsEngine> {
    await compile(initLevels, source);
    const engine = new LevelsEngine();
    for (const { name, level } of levels) engine.#core.add(name, JSON.stringify(level));
    return engine;
  }

  /** An engine that knows only this exercise; throws {@link Refused} if the core refuses it. */
  static async custom(json: Uint8Array): Promise<{ engine: LevelsEngine; named: NamedLevel; text: CustomText }> {
    await compile(initLevels, source);
    const engine = new LevelsEngine();
    const [name, home, par, { text, ...level }] = engine.#core.addCustom(json) as [string, string, number, Level & { text: CustomText }];
    engine.#customHome = home;
    return { engine, named: { name, level: { ...level, par } }, text };
  }

  /** The link to the start of an exercise. An exercise on gates adds its rules itself. */
  home({ kind, start }: Level): string {
    const builtIn = `1.lifecycle.${start?.steps ?? ''}${start?.subject ? '..a' : ''}`;
    return kind === 'rules' ? builtIn : (this.#customHome ?? builtIn);
  }

  /** The lab of a level, before anything was done. */
  lab({ start }: Level): LifecycleEngine {
    const body = start?.body ? { body: new TextEncoder().encode(start.body) } : {};
    return new LifecycleEngine(new LifecycleLab(body));
  }

  /** What was done since the level's start at a moment of the lab; undefined when the way there leads past it. */
  steps(name: string, link: string): string | undefined {
    return this.#core.steps(name, link) ?? undefined;
  }

  /** The facts for a note on the run at `link`. A message that is still in the DLQ is held. */
  note(level: Level, link: string): NoteView | null {
    const lab = this.lab(level);
    lab.run({ open: link });
    return lab.run({ act: 'hold' }).note;
  }

  /** `reason` is the hold reason of a note. */
  grade(name: string, submission: Required<Submission>, reason?: string): GradeView<Grade> {
    return this.#core.grade(name, submission, reason) as GradeView<Grade>;
  }

  /** The run in which the exercise's message is redriven at `tick`, for a consumer that is one tick behind. */
  lateRedrive(name: string, tick: number, check: ExpiryCheck): LateRedrive {
    return this.#core.lateRedrive(name, tick, check) as LateRedrive;
  }

  /** How a hold note differs from the right one. */
  reviewNote(name: string, submission: Required<Submission>): NoteReview {
    return this.#core.reviewNote(name, submission) as NoteReview;
  }

  /** A teacher's list, a row for each line. */
  roster(text: string): Row[] {
    return this.#core.roster(text) as Row[];
  }
}

export const loadVerifier = (): Promise<Verifier> => LevelsEngine.load();

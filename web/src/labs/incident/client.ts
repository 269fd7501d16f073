// The page's client of the incident drill: its runs and its completion codes.
import source from 'core:incident';
import init, { DrillLab } from 'bindings/incident.js';
import { compile } from '../../core/core.ts';
import type { Row } from '../../core/types/exercises.ts';
import type { Action, DrillView, Query, QuizAnswer, TriageExport } from '../../core/types/incident.ts';
import type { Verifier } from '../../core/verifier.ts';

/** One attempt at a variant. */
export class DrillRun {
  readonly #core: DrillLab;

  constructor(link: string, isPractice: boolean) {
    this.#core = new DrillLab(link, isPractice);
  }

  screen(query: Partial<Query> = {}): DrillView {
    return this.#core.screen(query) as DrillView;
  }

  /** A refused action changes nothing, and the view says why. */
  act(action: Action, query: Partial<Query> = {}): DrillView {
    return this.#core.act(action, query) as DrillView;
  }

  /** Reads the run as answers to questions. The view has a quiz if answers can lead to this run, until the next action. */
  readAnswers(isShuffled: boolean, query: Partial<Query> = {}): DrillView {
    return this.#core.readAnswers(isShuffled, query) as DrillView;
  }

  /** Answers the next question of the view's quiz. */
  answer(answer: QuizAnswer, query: Partial<Query> = {}): DrillView {
    return this.#core.answer(answer, query) as DrillView;
  }

  /** The number of a variant with other complications, from `seed` on. */
  contrastingVariant(seed: number): number {
    return this.#core.contrastingVariant(seed) as number;
  }

  /** The DLQ before the first redrive and all its evidence, as files for dead-letter triage. */
  exportForTriage(): TriageExport {
    return this.#core.exportForTriage() as TriageExport;
  }

  /** Releases the run's wasm memory. It cannot be used afterwards. */
  free(): void {
    this.#core.free();
  }
}

export class IncidentEngine {
  private constructor() {}

  static async load(): Promise<IncidentEngine> {
    await compile(init, source);
    return new IncidentEngine();
  }

  /** Opens a variant such as `payments-v2-7`, or replays a link. Throws a link error for anything else. */
  openDrill(linkOrVariant: string, isPractice = false): DrillRun {
    return new DrillRun(linkOrVariant, isPractice);
  }

  /** Verifies a list of completion codes: one row for each line. */
  roster(text: string): Row[] {
    return DrillLab.roster(text) as Row[];
  }
}

export const loadVerifier = (): Promise<Verifier> => IncidentEngine.load();

// The page's client of the levels on crashes: the level files, their grading, and the lab they are played in.
import source from 'core:crash_levels';
import initCrashLevels, { CrashLevelsLab, DeliveryLab } from 'bindings/crash_levels.js';
import { compile } from '../../engine/core.ts';
import type { CrashGrade, CrashLevel } from './crash-levels-view.ts';
import { DeliveryEngine } from '../delivery/delivery-client.ts';
import { sorted, type Submission } from '../../engine/level-files.ts';
import type { Row } from '../../engine/types/levels.ts';

export const crashLevels = sorted(import.meta.glob<CrashLevel>('../../../levels/crash/*.json', { eager: true, import: 'default' }));

export class CrashLevelsEngine {
  readonly #core = new CrashLevelsLab(crashLevels);

  private constructor() {}

  static async load(): Promise<CrashLevelsEngine> {
    await compile(initCrashLevels, source);
    return new CrashLevelsEngine();
  }

  lab(): DeliveryEngine {
    return new DeliveryEngine(DeliveryLab);
  }

  /** What was done at the moment that a link names; null when the link says nothing. */
  done(name: string, link: string): Required<Submission> | null {
    return this.#core.done(name, link) as Required<Submission> | null;
  }

  grade(name: string, submission: Required<Submission>): CrashGrade {
    return this.#core.grade(name, submission) as CrashGrade;
  }

  /** A teacher's list, a row for each line. */
  roster(text: string): Row[] {
    return this.#core.roster(text) as Row[];
  }
}

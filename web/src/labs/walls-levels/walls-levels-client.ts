// The page's client of the levels on the three walls: the level files, their grading, and the lab they are played in.
import source from 'core:walls_levels';
import initWallsLevels, { WallsLab, WallsLevelsLab } from 'bindings/walls_levels.js';
import { compile } from '../../engine/core.ts';
import { sorted, type Submission } from '../../engine/level-files.ts';
import type { Row } from '../../engine/types/levels.ts';
import { WallsEngine } from '../walls/walls-client.ts';
import type { WallsGrade, WallsLevel } from './walls-levels-view.ts';

export const wallsLevels = sorted(import.meta.glob<WallsLevel>('../../../levels/walls/*.json', { eager: true, import: 'default' }));

export class WallsLevelsEngine {
  readonly #core = new WallsLevelsLab(wallsLevels);

  private constructor() {}

  static async load(): Promise<WallsLevelsEngine> {
    await compile(initWallsLevels, source);
    return new WallsLevelsEngine();
  }

  lab(): WallsEngine {
    return new WallsEngine(new WallsLab());
  }

  /** What was done at the moment that a link names; null when the link says nothing, or leads not through the level's start. */
  done(name: string, link: string): Required<Submission> | null {
    return this.#core.done(name, link) as Required<Submission> | null;
  }

  grade(name: string, submission: Required<Submission>): WallsGrade {
    return this.#core.grade(name, submission) as WallsGrade;
  }

  /** A teacher's list, a row for each line. */
  roster(text: string): Row[] {
    return this.#core.roster(text) as Row[];
  }
}

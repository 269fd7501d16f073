// The page's client of the lifecycle core. It decides nothing, and each call throws what the core refuses.

import source from 'core:lifecycle';
import initLifecycle, { LifecycleLab } from 'bindings/lifecycle.js';
import { compile } from '../../../core/core.ts';
import type { Action, CompareView, LabScreen, Move, ProspectView } from '../../../core/view.ts';

/** One thing that the operator does in the main lab. */
export type LabCommand = 'show' | 'rewind' | 'follow_guide' | 'undo' | 'redo' | { act: Action } | { jump: number } | { open: string };

export class LifecycleEngine {
  readonly #lab: LifecycleLab;

  constructor(lab: LifecycleLab) {
    this.#lab = lab;
  }

  static async load(): Promise<LifecycleEngine> {
    await compile(initLifecycle, source);
    return new LifecycleEngine(new LifecycleLab(undefined));
  }

  /** Runs a command, and returns everything that the main lab shows next. `options` go into its link. */
  run(command: LabCommand, options = ''): LabScreen {
    return this.#lab.run(command, options);
  }

  /** Compares the current step with another; null if there is no step with that number. */
  compare(step: number): CompareView | null {
    return this.#lab.compare(step);
  }

  /** The outcomes that a learner can predict for a move. */
  prospects(move: Move): ProspectView[] {
    return this.#lab.prospects(move);
  }
}

// The page's client of the messaging patterns: each command is one call to the core.
import source from 'core:patterns';
import init, { PatternsLab } from 'bindings/patterns.js';
import { compile } from '../../core/core.ts';
import type { Screen } from '../../core/types/patterns.ts';
import { startOf } from './links.ts';
import { endOf, type Run } from './run.ts';

export const loadCore = (): Promise<unknown> => compile(init, source);

export interface GuidedRuns {
  /** The default design without a fault. */
  normal: Run;
  stages: Run[];
}

function guidedRuns(): GuidedRuns {
  const start = startOf('rebalance');
  const lab = new PatternsLab(start);
  const normal: Run = [...(lab.open(start, true) as Run), ...(lab.finish() as Screen[])];
  const stages: Run[] = [];
  let link = normal[0].guide?.run;
  while (link) {
    const run = lab.open(link, true) as Run;
    stages.push(run);
    link = endOf(run).guide?.next ?? undefined;
  }
  lab.free();
  return { normal, stages };
}

/** Each command returns the whole run so far. */
export class PatternsEngine {
  readonly #lab = new PatternsLab(startOf('outbox'));
  #guided: GuidedRuns | undefined;
  #screens: Screen[] = [];

  /** Throws `Refused` for an invalid link. */
  open(link: string): Run {
    return this.#record(this.#lab.open(link, true) as Screen[]);
  }

  /** Does one action, as a link writes it. */
  act(action: string): Run {
    return this.#record([this.#lab.act(action) as Screen]);
  }

  finish(): Run {
    return this.#record(this.#lab.finish() as Screen[]);
  }

  undo(): Run {
    return this.#record([this.#lab.undo() as Screen]);
  }

  /** The stages of the rebalance, computed once. */
  guided(): GuidedRuns {
    this.#guided ??= guidedRuns();
    return this.#guided;
  }

  /** A screen's index in its run is the length of its log. */
  #record(screens: Screen[]): Run {
    this.#screens = [...this.#screens.slice(0, screens[0]?.log.length), ...screens];
    return this.#screens as Run;
  }
}

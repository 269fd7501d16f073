// The page's client of the incident drill: its runs and its completion codes.
import source from 'core:incident';
import init, { DrillLab, IncidentLab } from 'bindings/incident.js';
import { compile } from '../../core/core.ts';
import type { Action, DrillView } from '../../core/types/drill.ts';
import type { Action as IncidentAction, DrillView as IncidentView, Query, TriageExport } from '../../core/types/incident.ts';
import type { Row } from '../../core/types/levels.ts';
import type { Verifier } from '../../core/verifier.ts';

/** One attempt at a variant. */
class Run<Input, View> {
  readonly #core: DrillLab | IncidentLab;

  constructor(link: string, isPractice: boolean, api: 1 | 2) {
    this.#core = new (api === 1 ? IncidentLab : DrillLab)(link, isPractice);
  }

  screen(query: Partial<Query> = {}): View {
    return this.#core.screen(query) as View;
  }

  /** A refused action changes nothing, and the view says why. */
  act(action: Input, query: Partial<Query> = {}): View {
    return this.#core.act(action, query) as View;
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

/** One attempt at a variant of any drill. */
export class DrillRun extends Run<Action, DrillView> {
  constructor(link: string, isPractice: boolean) {
    super(link, isPractice, 2);
  }
}

/** One attempt at a variant of version 1. */
export class IncidentRun extends Run<IncidentAction, IncidentView> {
  constructor(link: string, isPractice: boolean) {
    super(link, isPractice, 1);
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

  /** The same for the API and the drills of version 1. */
  open(linkOrVariant: string, isPractice = false): IncidentRun {
    return new IncidentRun(linkOrVariant, isPractice);
  }

  /** Verifies a list of completion codes: one row for each line. */
  roster(text: string): Row[] {
    return IncidentLab.roster(text) as Row[];
  }
}

export const loadVerifier = (): Promise<Verifier> => IncidentEngine.load();

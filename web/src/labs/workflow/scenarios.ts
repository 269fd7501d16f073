// One engine over the lab's two scenarios, a crash and a payout timeout. The version of a link selects the scenario.
import source from 'core:workflow';
import initWorkflow, { PayoutTimeoutLab, WorkflowLab } from 'bindings/workflow.js';
import { compile } from '../../core/core.ts';
import { SteppedEngine } from '../../core/stepped.ts';
import type { ScreenView, TimeoutRow, TimeoutScreen, TimeoutView } from '../../core/types/workflow.ts';
import { isTimeoutLink, recoveries, unkeyedLink } from './timeout/links.ts';
import { type Compared, WorkflowEngine } from './workflow-client.ts';

export type WorkflowScreen = ScreenView | TimeoutScreen;

export const isCrashScreen = (screen: WorkflowScreen): screen is ScreenView => 'scenes' in screen;

/** The exercises' module has this class without its matrix. */
type TimeoutCore = (new () => PayoutTimeoutLab) & Partial<typeof PayoutTimeoutLab>;

/** Forwards each call to the scenario that was opened last. */
class Router {
  readonly crash: WorkflowEngine;
  readonly #timeout: PayoutTimeoutLab;
  current: WorkflowEngine | PayoutTimeoutLab;

  constructor(crash: WorkflowEngine, timeout: PayoutTimeoutLab) {
    this.crash = crash;
    this.#timeout = timeout;
    this.current = crash;
  }

  screen = (): unknown => this.current.screen();
  act = (action: string): unknown => this.current.act(action);
  back = (): unknown => this.current.back();
  forward = (): unknown => this.current.forward();
  jump = (number: number): unknown => this.current.jump(number);

  /** A refused link throws before the scenario changes. */
  open(link: string): unknown {
    const next = isTimeoutLink(link) ? this.#timeout : this.crash;
    const screen: unknown = next.open(link);
    this.current = next;
    return screen;
  }
}

export class WorkflowScenarios extends SteppedEngine<WorkflowScreen, Router> {
  readonly #timeoutCore: TimeoutCore;

  constructor(crash: WorkflowEngine, timeoutCore: TimeoutCore) {
    super(new Router(crash, new timeoutCore()));
    this.#timeoutCore = timeoutCore;
  }

  static async load(): Promise<WorkflowScenarios> {
    await compile(initWorkflow, source);
    return new WorkflowScenarios(new WorkflowEngine(WorkflowLab), PayoutTimeoutLab);
  }

  /** Switches to the crash scenario, and returns its engine. */
  crash(): WorkflowEngine {
    this.lab.current = this.lab.crash;
    return this.lab.crash;
  }

  /** Each option of the decision, after a lost response and after a lost request. */
  optionRuns(): TimeoutView[] {
    const lab = new this.#timeoutCore();
    const links = recoveries.flatMap((it) => [unkeyedLink('response_lost', it), unkeyedLink('request_lost', it)]);
    const views = links.map((link) => (lab.open(link) as TimeoutScreen).view);
    lab.free();
    return views;
  }

  /** Every design under each fault, and under each way to handle a timeout. */
  compared(): { faults: Compared[]; timeouts: TimeoutRow[] } {
    return { faults: this.lab.crash.compared(), timeouts: (this.#timeoutCore.matrix?.() ?? []) as TimeoutRow[] };
  }
}

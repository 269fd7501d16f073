// Runs the model checker's worker: first the chosen rules, then the rows of the gate table that are still missing.
import type { ReactiveController } from 'lit';
import type { Progress, Report } from '../../core/report.ts';
import { tell } from '../../ui/lab.ts';
import type { LabShell } from '../../ui/shell/lab-shell.ts';
import { Checker } from './check-client.ts';
import type { CheckReply } from './check-worker.ts';
import { experiments, type RuleChoice, written } from './rules.ts';

export class Search implements ReactiveController {
  report: Report | undefined;
  /** How long the search for `report` took. */
  milliseconds = 0;
  progress: Progress | undefined;
  /** Why no report is coming. */
  problem: 'stopped' | 'refused' | undefined;
  /** The worker could not start. */
  hasFailed = false;
  /** The report of each experiment, by its rules. */
  table = new Map<string, Report | undefined>();

  #settle = (): void => {};
  /** Resolves when the first search has ended. */
  readonly settled = new Promise<void>((resolve) => {
    this.#settle = resolve;
  });

  readonly #host: LabShell;
  readonly #onReport: (report: Report) => void;
  #checker: Checker | undefined;
  #rules = '';
  /** The learner did not ask for the current search. */
  #isInitial = true;

  constructor(host: LabShell, onReport: (report: Report) => void) {
    this.#host = host;
    this.#onReport = onReport;
    host.addController(this);
  }

  hostConnected(): void {
    this.#startWorker();
    if (this.#rules) this.restart();
    this.#isInitial = true;
  }

  hostDisconnected(): void {
    this.#checker?.close();
    this.#checker = undefined;
  }

  /** Starts a search, unless these are already the current rules. */
  check(choice: RuleChoice): void {
    if (written(choice) === this.#rules) return;
    this.#rules = written(choice);
    const rows = experiments.map((experiment) => written({ ...choice, ...experiment, variants: [] }));
    this.table = new Map(rows.map((rules) => [rules, this.table.get(rules)]));
    this.restart();
  }

  readonly restart = (): void => {
    this.#isInitial = this.#host.isUntouched;
    this.report = undefined;
    this.progress = undefined;
    this.problem = undefined;
    const missing = this.#host.compact ? [] : [...this.table.keys()].filter((rules) => !this.table.get(rules));
    this.#checker?.ask([...new Set([this.#rules, ...missing])]);
    this.#host.requestUpdate();
  };

  readonly stop = (): void => {
    this.#checker?.stop();
    this.#end('stopped');
  };

  #end(problem?: Search['problem']): void {
    this.problem = problem;
    this.progress = undefined;
    this.#settle();
    this.#host.requestUpdate();
  }

  #startWorker(): void {
    try {
      this.#checker = new Checker((reply) => this.#receive(reply));
    } catch (error) {
      // A content security policy can forbid workers.
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    if (!this.hasFailed) tell.failed(this.#host, error);
    this.hasFailed = true;
  }

  /** Replaces the worker, but does not repeat the search that crashed it. */
  #crash(error: unknown, rules: string): void {
    this.#checker?.close();
    this.#startWorker();
    if (!this.report) this.#end('stopped');
    tell.crashed(this.#host, { error, link: rules });
  }

  #receive(reply: CheckReply): void {
    this.#host.requestUpdate();
    if ('report' in reply && this.table.has(reply.rules)) this.table.set(reply.rules, reply.report);
    if ('failed' in reply) this.#fail(reply.failed);
    else if ('crashed' in reply) this.#crash(reply.crashed, reply.rules);
    else if (reply.rules !== this.#rules) return;
    else if ('refused' in reply) this.#end('refused');
    else if ('progress' in reply) this.progress = reply.progress;
    else {
      this.report = reply.report;
      this.milliseconds = reply.milliseconds;
      this.#end();
      tell.step(this.#host, { answer: reply.report.ended, link: reply.rules }, this.#isInitial);
      this.#onReport(reply.report);
    }
  }
}

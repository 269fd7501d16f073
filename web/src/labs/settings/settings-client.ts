// The page's client of the settings worker.
import workerUrl from 'core:settings/settings-worker';
import type { Judged, Judging, Question, ReportRequest } from './settings-worker.ts';
import { Remote } from '../../engine/remote.ts';

export class Settings extends Remote<Question> {
  constructor() {
    super(workerUrl);
  }

  /** Reads settings, and searches for every harm within the limits. */
  judge(judging: Judging): Promise<Judged> {
    return this.ask(judging) as Promise<Judged>;
  }

  /** The report that `dlq-lab config` prints. */
  report(judging: Judging, report: ReportRequest): Promise<string> {
    return this.ask({ ...judging, report }) as Promise<string>;
  }
}

// The page's client of the queue config checker's worker.
import workerUrl from 'core:settings/settings-worker';
import { Remote } from '../../engine/remote.ts';
import type { ReportFormat, ReportOptions } from '../../engine/types/report.ts';
import type { Project, SourceFile } from './project.ts';
import type { Change, Checked, Request } from './settings-worker.ts';

export class ConfigClient extends Remote<Request & { id: number }> {
  constructor() {
    super(workerUrl);
  }

  check(project: Project, change?: Change): Promise<Checked> {
    return this.#send({ kind: 'check', project, change });
  }

  /** The report that `dlq-lab config` prints. */
  report(project: Project, format: ReportFormat, options: Partial<ReportOptions>): Promise<string> {
    return this.#send({ kind: 'report', project, format, options });
  }

  /** The file in its original encoding and line ends. */
  encode(file: SourceFile): Promise<Uint8Array<ArrayBuffer>> {
    return this.#send({ kind: 'encode', file });
  }

  #send<Reply>(request: Request): Promise<Reply> {
    return this.ask(request) as Promise<Reply>;
  }
}

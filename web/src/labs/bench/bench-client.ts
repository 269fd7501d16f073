// The page's client of the triage worker.
import workerUrl from 'core:bench/bench-worker';
import { Remote } from '../../engine/remote.ts';
import type { Bytes, Change, Display, Inputs, Output, Progress, Result, State, Systems, TriageRequest } from './protocol.ts';

export class TriageClient extends Remote<TriageRequest, Progress> {
  constructor(onProgress: (progress: Progress) => void) {
    super(workerUrl, onProgress);
  }

  systems(): Promise<Systems> {
    return this.ask({ ask: 'systems' }) as Promise<Systems>;
  }

  screen({ inputs, expanded }: State, change: Change | null, display: Display): Promise<Result<State>> {
    return this.ask({ ask: 'screen', inputs, expanded, change, display }) as Promise<Result<State>>;
  }

  output(inputs: Inputs, output: Output, display: Display): Promise<Result<string | Bytes | undefined>> {
    return this.ask({ ask: 'output', inputs, output, display }) as Promise<Result<string | Bytes | undefined>>;
  }
}

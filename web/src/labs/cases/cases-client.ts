// The cases' client of the triage worker. A worker of their own would put the wasm module into the single file twice.
import workerUrl from 'core:bench/bench-worker';
import { Remote } from '../../engine/remote.ts';
import { languages } from '../../text/language.ts';
import type { TriageCase } from './cases.ts';
import type { CaseRequest, CaseVerdict } from './decide-case.ts';

export class CasesClient extends Remote<CaseRequest> {
  constructor() {
    super(workerUrl);
  }

  decide(triageCase: TriageCase): Promise<CaseVerdict> {
    return this.ask({ ask: 'case', case: triageCase, languages }) as Promise<CaseVerdict>;
  }
}

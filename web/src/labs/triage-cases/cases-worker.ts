// The worker of the triage cases.
import source from 'core:triage';
import init from 'bindings/triage.js';
import { expose } from '../../core/worker-replies.ts';
import { decideCase } from './decide-case.ts';

const methods = { decide: decideCase };

export type CasesWorker = typeof methods;

expose(init({ module_or_path: source() }), methods);

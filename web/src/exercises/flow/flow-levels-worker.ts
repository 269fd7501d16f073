// The worker of the levels on queues and logs: the lab they are played in, and the grading.
import source from 'core:flow';
import initFlow, { FlowLevelsLab } from 'bindings/flow.js';
import { expose } from '../../core/worker-replies.ts';
import { flowMethods } from '../../labs/flow/flow-answers.ts';
import { flowLevels } from './flow-levels.ts';
import type { FlowGrade } from './flow-levels-view.ts';
import { runRedrive } from './redrive-run.ts';
import type { Submission } from '../../core/level-files.ts';
import type { Row } from '../../core/types/exercises.ts';

let instance: FlowLevelsLab | undefined;
const levels = () => (instance ??= new FlowLevelsLab(flowLevels));

const methods = {
  ...flowMethods,
  /** The link to a level's start; null where it has no world. */
  level: (name: string) => levels().start(name) ?? null,
  /** How a level stands at the moment that a link names; null when the link says nothing. */
  judge(name: string, link: string): FlowGrade | null {
    const done = levels().done(name, link) as Required<Submission> | null;
    return done && (levels().grade(name, done) as FlowGrade | null);
  },
  /** How a level stands with what was said of its jobs, a letter for each. */
  answers: (name: string, said: string) => levels().grade(name, { steps: '', said }) as FlowGrade | null,
  runRedrive,
  roster: (list: string) => levels().roster(list) as Row[],
};

export type FlowLevelsWorker = typeof methods;

expose(initFlow({ module_or_path: source() }), methods);

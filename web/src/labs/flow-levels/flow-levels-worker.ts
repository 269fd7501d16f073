// The worker of the levels on queues and logs: the lab they are played in, and the grading.
import source from 'core:flow';
import initFlow, { FlowLab, FlowLevelsLab } from 'bindings/flow.js';
import { answering } from '../../engine/worker-replies.ts';
import { answerOfFlow, type Question as FlowQuestion } from '../flow/flow-answers.ts';
import { flowLevels } from './flow-levels.ts';
import type { FlowGrade } from './flow-levels-view.ts';
import type { Submission } from '../../engine/level-files.ts';
import type { Row } from '../../engine/types/levels.ts';

/** What a page asks of the levels. */
export type LevelQuestion = { id: number } & (
  | { ask: 'level'; name: string }
  | { ask: 'judge'; name: string; link: string }
  | { ask: 'answers'; name: string; said: string }
  | { ask: 'roster'; list: string }
);

let lab: FlowLab | undefined;
let levels: FlowLevelsLab | undefined;

/** How a level stands at the moment that a link names; null when the link says nothing. */
function judged(levels: FlowLevelsLab, name: string, link: string): FlowGrade | null {
  const done = levels.done(name, link) as Required<Submission> | null;
  return done && (levels.grade(name, done) as FlowGrade | null);
}

answering<FlowQuestion | LevelQuestion>(initFlow({ module_or_path: source() }), (question) => {
  levels ??= new FlowLevelsLab(flowLevels);
  switch (question.ask) {
    case 'level':
      return levels.start(question.name) ?? null;
    case 'judge':
      return judged(levels, question.name, question.link);
    case 'answers':
      return levels.grade(question.name, { steps: '', said: question.said }) as FlowGrade | null;
    case 'roster':
      return levels.roster(question.list) as Row[];
    default:
      return answerOfFlow(question, (lab ??= new FlowLab()));
  }
});

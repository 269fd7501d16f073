// The page's client of the levels on queues and logs: one worker runs what is played, and judges it.
import workerUrl from 'core:flow-levels/flow-levels-worker';
import { Flows } from '../flow/flow-client.ts';
import type { FlowGrade } from './flow-levels-view.ts';
import type { LevelQuestion } from './flow-levels-worker.ts';
import type { Row } from '../../engine/types/levels.ts';

export class FlowJudge extends Flows<LevelQuestion> {
  constructor() {
    super(workerUrl);
  }

  /** The link to a level's start; null where it has no world. */
  level(name: string): Promise<string | null> {
    return this.ask({ ask: 'level', name }) as Promise<string | null>;
  }

  /** How a level stands at the moment that a link names; null when the link says nothing. */
  judge(name: string, link: string): Promise<FlowGrade | null> {
    return this.ask({ ask: 'judge', name, link }) as Promise<FlowGrade | null>;
  }

  /** How a level stands with what was said of its jobs, a letter for each. */
  answers(name: string, said: string): Promise<FlowGrade | null> {
    return this.ask({ ask: 'answers', name, said }) as Promise<FlowGrade | null>;
  }

  /** A teacher's list, a row for each line. */
  roster(list: string): Promise<Row[]> {
    return this.ask({ ask: 'roster', list }) as Promise<Row[]>;
  }
}

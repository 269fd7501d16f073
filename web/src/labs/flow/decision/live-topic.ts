// What each of the flow lab's decisions supplies: when to record its run, how to read it, and how to draw a frame.
import type { Parameter, Scene } from '../../../core/types/flow.ts';
import type { Figure, Headline } from '../../../ui/decision/headline.ts';
import type { Decision, DecisionWords } from '../../../ui/decision/table.ts';
import type { Language } from '../../../ui/text/language.ts';
import type { Recording } from '../flow-answers.ts';
import type { Dials } from './dials.ts';

export interface TopicFrame<Facts> {
  recording: Recording;
  /** An index into the snapshots. */
  position: number;
  language: Language;
  facts: Facts;
}

export interface LiveTopic<Facts> {
  scene: Scene;
  decision: Decision;
  /** When to take snapshots, in milliseconds. Each is shown equally long, so the run slows down where they are dense. */
  times: number[];
  /** The position at which step 1 is paused, and from which each run plays. The default is 0. */
  pausedAt?: number;
  dials: Dials;
  /** What a dial also sets, because it has no effect otherwise. */
  implied?: Partial<Record<Parameter, Partial<Record<Parameter, number>>>>;
  read(recording: Recording): Facts;
  /** `button` is the label of the cause button. */
  words(language: Language): DecisionWords<Facts> & { button: string };
  headline(frame: TopicFrame<Facts>): Figure & Pick<Headline, 'also'>;
  picture(frame: TopicFrame<Facts>): unknown;
}

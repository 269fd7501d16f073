// The page's client of a class poll: its links, the code of each answer, and the result of a pasted chat.

import source from 'core:class';
import initClass, { ClassPoll } from 'bindings/class.js';
import { compile } from '../../core/core.ts';
import type { ListedAnswer, PollChoice, PollResult, PollView, Review, Tally } from '../../core/types/exercises.ts';

export type { ListedAnswer, PollChoice, PollResult, PollView, Review, Tally };

/** What the teacher sets. Without an ID, a new poll starts. */
export type PollSettings = Pick<PollView, 'question' | 'id' | 'withholds' | 'note'>;

export class Poll {
  readonly view: PollView;
  readonly #poll: ClassPoll;

  /** Throws a refusal when the link opens no poll. */
  constructor(link: string) {
    this.#poll = new ClassPoll(link, crypto.getRandomValues(new Uint8Array(4)));
    this.view = this.#poll.view() as PollView;
  }

  static async load(): Promise<void> {
    await compile(initClass, source);
  }

  static teacherLink({ question, id, withholds, note }: PollSettings): string {
    return ClassPoll.teacherLink(question, id, withholds, note);
  }

  /** `decisions` says whether each listed answer that the teacher has decided on counts, by its key. */
  result(chat: string, decisions: ReadonlyMap<string, boolean> = new Map()): PollResult {
    return this.#poll.result(new TextEncoder().encode(chat), [...decisions]) as PollResult;
  }

  correctChoice(): PollChoice | undefined {
    return this.view.choices[this.result('').tally.piles.findIndex(({ right }) => right)];
  }

  /** The codes of a sample class: four correct answers, and five spread over two wrong ones. */
  sampleCodes(): string[] {
    const correct = this.correctChoice();
    const [common, rare] = this.view.choices.filter((choice) => choice !== correct);
    return [common, correct, correct, rare, common, correct, common, rare, correct].flatMap((choice) => choice?.code ?? []);
  }
}

// The page's client of a question to a class: the code of each answer, and what a pasted chat says.
import initClass, { ClassQuestion } from 'bindings/class.js';
import source from 'core:class';
import { compile } from '../../engine/core.ts';
import type { Tally } from '../../engine/types/levels.ts';
import type { Answer } from '../../engine/view.ts';

export type { Tally };

export class ClassEngine {
  readonly #question: ClassQuestion;

  private constructor(question: ClassQuestion) {
    this.#question = question;
  }

  /** The wasm is fetched and compiled once. */
  static async load(): Promise<void> {
    await compile(initClass, source);
  }

  /** A question as its address has it; undefined when it is none. */
  static read(text: string): ClassEngine | undefined {
    const question = ClassQuestion.read(text);
    return question && new ClassEngine(question);
  }

  /** The code of an answer; undefined when nobody could give it. */
  codeOf(answer: Answer): string | undefined {
    const given = JSON.stringify(answer);
    return this.#question.codes()[this.tally('').piles.findIndex((pile) => JSON.stringify(pile.answer) === given)];
  }

  /** The codes of a sample class: four correct answers, and five spread over two wrong ones. */
  sampleCodes(): string[] {
    const { piles } = this.tally('');
    const codes = this.#question.codes();
    const correct = codes.find((_, at) => piles[at]?.right);
    const [common, rare] = codes.filter((code) => code !== correct);
    return [common, correct, correct, rare, common, correct, common, rare, correct].flatMap((code) => code ?? []);
  }

  tally(chat: string): Tally {
    return this.#question.tally(new TextEncoder().encode(chat)) as Tally;
  }
}

// The learner's first answer to each case. Format version 1 is a query string: `CASE=redrive` or `CASE=GATE`.
import { storageKeys } from '../../core/storage.ts';
import { keptTexts } from '../../ui/kept-texts.ts';
import { saveFields, type WorkOwner } from '../../ui/saving/save-work.ts';

export class FirstAnswers {
  readonly #key: string;

  constructor(learner?: string) {
    this.#key = storageKeys.caseAnswers(learner);
  }

  get(name: string): string | undefined {
    return keptTexts(this.#key).get(name) ?? undefined;
  }

  /** Stores the answer unless the case has one, perhaps from another tab. Returns the first answer. */
  record(owner: WorkOwner, name: string, answer: string): string {
    const first = this.get(name) ?? answer;
    saveFields(owner, this.#key, { [name]: [first] });
    return first;
  }
}

// After a rubric exercise, the learner explains it in their own words and compares that with a model answer. Nothing grades it.
//
// The texts are stored as a query string, by exercise.
import { css, html, nothing, type ReactiveElement } from 'lit';
import { storageKeys } from '../../../core/storage.ts';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { fold } from '../../../ui/fold.ts';
import { keptTexts } from '../../../ui/kept-texts.ts';
import { saveFields } from '../../../ui/saving/save-work.ts';
import type { Language } from '../../../ui/text/language.ts';
import { ownWordsTexts } from './words.en.ts';

const MAX_LENGTH = 4000;

export const ownWordsStyles = css`
  .own-words textarea {
    font-family: inherit;
  }
  .own-words p {
    margin-block: 0 var(--space-2);
  }
  .own-words .field {
    margin-block-end: var(--space-2);
  }
`;

const hasQuestion = (exercise: string): exercise is 'last-tick' | 'hold-note' => exercise === 'last-tick' || exercise === 'hold-note';

type Host = ReactiveElement & { learner: string | undefined; language: Language; selfStudy: boolean };

export class OwnWords {
  readonly #host: Host;
  #lastCopy: { text: string; result: Copied } | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  async #copy(text: string): Promise<void> {
    this.#lastCopy = { text, result: await copy(text) };
    this.#host.requestUpdate();
  }

  /** A text that was written earlier stays within reach while the exercise is played again. */
  render(exercise: string, isSolved: boolean): unknown {
    if (!hasQuestion(exercise)) return nothing;
    const key = storageKeys.ownWords(this.#host.learner);
    const text = keptTexts(key).get(exercise);
    if (!isSolved && text === null) return nothing;
    const words = ownWordsTexts[this.#host.language];
    const { question, answer } = words.exercises[exercise];
    const type = ({ target }: Event): void => {
      saveFields(this.#host, key, { [exercise]: [(target as HTMLTextAreaElement).value] }, { isDraft: true });
      this.#host.requestUpdate();
    };
    const copied = this.#lastCopy?.text === text ? this.#lastCopy.result : undefined;
    const content = html`<label class="field"><span>${question}</span><textarea rows="4" maxlength=${MAX_LENGTH} .value=${text ?? ''} @input=${type}></textarea></label>
      <div class="buttons">
        <button aria-disabled=${!text} @click=${() => text && this.#copy(text)}>${words.copy}</button>
        <span role="status">${toldCopied(copied, words.copied, words.notCopied)}</span>
      </div>
      ${fold(words.compare, html`<p>${answer}</p>`)}`;
    return html`<div class="own-words">${fold(this.#host.selfStudy ? words.title : `${words.title} (${words.notGraded})`, content)}</div>`;
  }
}

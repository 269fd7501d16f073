// The one question that decides most: what is not in the file, and what each answer adds.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Question } from '../../engine/types/settings.ts';
import type { Format } from './format.ts';
import type { SettingsText } from './texts.ts';

export const askStyles = css`
  .ask ul {
    margin: 0;
    padding-inline-start: 1.2rem;
  }
  .ask input {
    font: inherit;
    color: inherit;
    background: var(--page);
    border: 1.5px solid var(--line-strong);
    border-radius: 8px;
    padding: 0.45rem 0.6rem;
    min-height: 44px;
    width: 10rem;
    max-width: 100%;
    box-sizing: border-box;
  }
`;

interface Actions {
  answer(id: string, number: string): void;
  /** To the next question: this one stays open. */
  pass(id: string): void;
  forget(): void;
}

export function told({ id, kind }: Question, words: SettingsText): string {
  const [prefix = id, ...name] = id.split(':');
  const key = prefix === 'value' && kind === 'truth' ? 'backoff' : prefix;
  return words.questions[key]?.replace('{name}', () => name.join(':')) ?? id;
}

export function questionPanel(question: Question | undefined, isWrong: boolean, hasAnswers: boolean, doing: Actions, words: SettingsText, say: Format): TemplateResult | typeof nothing {
  const forget = hasAnswers ? html`<button @click=${doing.forget}>${words.forget}</button>` : nothing;
  if (!question) return hasAnswers ? html`<section class="card ask" aria-label=${words.ask}><div class="buttons">${forget}</div></section>` : nothing;
  const { id, kind, adds } = question;
  const use = (event: Event) => {
    event.preventDefault();
    doing.answer(id, new FormData(event.target as HTMLFormElement).get('answer') as string);
  };
  return html`<section class="card ask" aria-label=${words.ask}>
    <h2>${told(question, words)}</h2>
    ${kind === 'truth'
      ? html`<div class="buttons">
          <button @click=${() => doing.answer(id, '1')}>${words.yes}</button>
          <button @click=${() => doing.answer(id, '0')}>${words.no}</button>
          <button @click=${() => doing.pass(id)}>${words.unknown}</button>
          ${forget}
        </div>`
      : html`<form class="buttons" @submit=${use}>
          <input name="answer" inputmode="numeric" autocomplete="off" aria-label=${words.answer} aria-invalid=${isWrong ? 'true' : 'false'} />
          <button type="submit">${words.use}</button>
          <button type="button" @click=${() => doing.pass(id)}>${words.unknown}</button>
          ${forget}
        </form>`}
    ${isWrong ? html`<p class="problem" role="alert">${words.notWhole}</p>` : nothing}
    ${adds.length > 0
      ? html`<ul>
          ${adds.map(({ answer, codes, from }) => {
            const when = answer === 'yes' || answer === 'no' ? words.adds[answer] : from === null ? words.adds.any : words.adds[answer](say.time(from));
            return html`<li>${when} ${codes.map((code) => say.title(code)).join(', ')}</li>`;
          })}
        </ul>`
      : nothing}
  </section>`;
}

// One question, its answers, and what hangs on it.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { keyed } from 'lit/directives/keyed.js';
import type { Candidate, Question, Why } from '../../engine/types/intake.ts';
import type { Gate } from '../../engine/view.ts';
import { type Answer, answersTo, type Change, isStated } from './answers.ts';
import { harm } from './drawings.ts';
import type { Stating } from './stated-panel.ts';
import { momentOf } from './terms-panel.ts';
import type { BenchText } from './texts.ts';

export const cardStyles = css`
  .ask {
    display: grid;
    gap: 0.75rem;
    align-content: start;
    padding: clamp(0.9rem, 2.5vw, 1.4rem);
    background: var(--card);
    border: 2px solid var(--hand);
    border-radius: 14px;
  }
  .ask.done {
    border-color: var(--line-strong);
  }
  .ask h2 {
    font-size: clamp(1.15rem, 1rem + 0.7vw, 1.5rem);
    line-height: 1.5;
  }
  .ask p {
    margin: 0;
  }
  .ask .card {
    padding: 0;
    border: 0;
  }
  .ask .card h2 {
    font-size: 1.1rem;
  }
  .ask h2:focus-visible,
  .case h2:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 4px;
    border-radius: 4px;
  }
  .ask .two,
  .answers {
    display: grid;
    gap: 0.6rem;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr));
  }
  .answers button {
    min-height: 3.3rem;
    font-weight: 700;
  }
  .answers .path {
    display: grid;
    gap: 0.1rem;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .answers.long {
    grid-template-columns: minmax(0, 1fr);
    max-height: 19rem;
    overflow: auto;
    padding: 4px;
    margin: -4px;
  }
  .answers .note {
    font-weight: 400;
  }
  .typed {
    display: flex;
    flex-wrap: wrap;
    gap: 0.6rem;
    align-items: end;
  }
  .typed .field {
    flex: 1 1 9rem;
  }
  .hangs {
    display: flex;
    gap: 0.9rem;
    align-items: center;
    padding: 0.6rem 0.9rem;
    background: var(--page);
    border-radius: 10px;
    color: var(--held-ink);
    font-weight: 700;
  }
  .hangs .drawing {
    flex: none;
    width: 5.5rem;
  }
  .ask .step {
    font-size: 1.1rem;
  }
`;

export interface Asked {
  question: Question;
  gate: Gate | null;
  why: Why | null;
  /** How many letters the answer is for; one where a single one is looked at. */
  letters: number;
  /** How many the paste has. */
  all: number;
  /** The fields that may name the operation of one letter. */
  candidates: Candidate[];
  /** The same of all, with how many have one there. */
  operations: [path: string, count: number][];
  schemas: [name: string, count: number][];
  stating: Stating;
  /** Who answered the question before. */
  before: Stating | undefined;
  /** Something that was stated of another export can be taken over. */
  hasAside: boolean;
}

export interface Answering {
  answer(change: Change): void;
  stating(stating: Stating): void;
  takeOver(): void;
}

const valueOf = (event: Event) => (event.target as HTMLInputElement).value.trim();

export function questionCard(asked: Asked, on: Answering, words: BenchText): TemplateResult {
  const { question, gate, why, stating, letters, all } = asked;
  const { guide, codes } = words;
  const { ask, hangs } = codes.question[question];
  const isWord = isStated(question);
  const maySay = !isWord || (stating.who.trim() !== '' && stating.source.trim() !== '');
  const { first, more } = answersTo(question, words);
  /** Without a name there is no statement: the first empty field is shown instead. */
  const press = (change: Change) => (event: Event) => {
    if (maySay) on.answer(change);
    else {
      const card = (event.currentTarget as HTMLElement).closest('.ask');
      [...(card?.querySelectorAll<HTMLInputElement>('.who input') ?? [])].find((input) => input.value.trim() === '')?.reportValidity();
    }
  };
  const buttons = (answers: Answer[]) => answers.map((answer) => html`<button aria-disabled=${maySay ? 'false' : 'true'} @click=${press(answer)}>${answer.label}</button>`);
  return html`<section class="ask" aria-label=${ask}>
    ${keyed(question, html`<h2 tabindex="-1">${letters === 1 && question === 'schema' && asked.schemas[0] ? html`${ask} <code dir="auto">${asked.schemas[0][0]}</code>` : ask}</h2>`)}
    ${why && !why.endsWith('_unknown') ? html`<p class="note">${codes.why[why]}</p>` : nothing}
    ${letters > 1 ? html`<p class="note">${guide.ofMany(letters.toLocaleString('en'))}</p>` : all > 1 && !isWord ? html`<p class="note">${guide.forAll}</p>` : nothing}
    ${asked.hasAside ? html`<p class="problem" role="status">${words.aside} <button @click=${on.takeOver}>${words.takeOver}</button></p>` : nothing}
    ${isWord ? who(asked, on, words) : nothing}
    ${question === 'operation'
      ? operations(asked, on, words)
      : letters > 1 && question === 'schema' && asked.schemas.length > 0
        ? schemas(asked.schemas, maySay, press, words)
        : html`<div class="answers">${buttons(first)}</div>`}
    ${typedAnswers(question, maySay, on, words)}
    ${more
      ? html`<details>
          <summary class="button">${guide.else}</summary>
          <div class="answers long">${buttons(more)}</div>
        </details>`
      : nothing}
    <p class="hangs">${gate ? harm(gate) : nothing}<span>${hangs}</span></p>
  </section>`;
}

/** Who answers, and from what; one press says that it is the same as before. */
function who({ stating, before }: Asked, on: Answering, words: BenchText): TemplateResult {
  const line = (name: 'who' | 'source', label: string) => html`<label class="field">
    <span>${label}</span>
    <input
      type="text"
      required
      autocomplete="off"
      spellcheck="false"
      maxlength="300"
      .value=${live(stating[name])}
      @input=${(event: Event) => on.stating({ ...stating, [name]: (event.target as HTMLInputElement).value })}
    />
  </label>`;
  return html`<div class="two who">${line('who', words.guide.who)} ${line('source', words.guide.source)}</div>
    ${before && stating.who === '' && stating.source === '' ? html`<button class="same" @click=${() => on.stating(before)}>${words.guide.same(before.who, before.source)}</button>` : nothing}`;
}

/** The fields that may name the operation, each with what speaks against it. */
function operations({ candidates, operations, letters }: Asked, on: Answering, words: BenchText): TemplateResult {
  const choose = (path: string) => () => on.answer({ sets: { operation: path } });
  return html`<div class="answers long">
      ${letters === 1
        ? candidates.map(
            ({ value, path, warning }) => html`<button class="path" @click=${choose(path)}>
              <span dir="auto">${value}</span>
              <span class="note"><code dir="auto">${path}</code> ${warning ? words.codes.doubt[warning] : nothing}</span>
            </button>`,
          )
        : operations.map(([path, count]) => html`<button class="path" @click=${choose(path)}><code dir="auto">${path}</code> <span class="note">${count.toLocaleString('en')}</span></button>`)}
    </div>
    ${lineOf(words.otherPath, (path) => on.answer({ sets: { operation: path } }), true, words)}`;
}

/** Of many letters: which of their schemas the consumer reads. A name with a comma could not be told from two. */
function schemas(all: [name: string, count: number][], maySay: boolean, press: (change: Change) => (event: Event) => void, words: BenchText): TemplateResult {
  const marked = (event: Event) =>
    [...((event.currentTarget as HTMLElement).closest('.ask')?.querySelectorAll<HTMLInputElement>('.schemas input:checked') ?? [])].map(({ value }) => value).join(', ');
  const { answers } = words.guide;
  return html`<div class="schemas">
      ${all
        .filter(([name]) => !name.includes(',') && name === name.trim())
        .map(([name, count]) => html`<label class="check"><input type="checkbox" value=${name} /><span><code dir="auto">${name}</code> ${count.toLocaleString('en')}</span></label>`)}
    </div>
    <div class="answers">
      <button aria-disabled=${maySay ? 'false' : 'true'} @click=${(event: Event) => marked(event) && press({ sets: { supported: marked(event) } })(event)}>${answers.these}</button>
      <button aria-disabled=${maySay ? 'false' : 'true'} @click=${press({ states: { schema_supported: false } })}>${answers.none}</button>
    </div>`;
}

/** A line with a button of its own. */
function lineOf(label: string, use: (text: string) => void, maySay: boolean, words: BenchText, complaint?: (text: string) => string | undefined): TemplateResult {
  const submit = (event: Event) => {
    event.preventDefault();
    const input = (event.currentTarget as HTMLFormElement).querySelector('input') as HTMLInputElement;
    const text = input.value.trim();
    const wrong = text ? complaint?.(text) : undefined;
    input.setCustomValidity(wrong ?? '');
    if (wrong) input.reportValidity();
    else if (text && maySay) use(text);
  };
  return html`<form class="typed" novalidate @submit=${submit}>
    <label class="field"><span>${label}</span><input type="text" autocomplete="off" spellcheck="false" maxlength="300" @input=${(event: Event) => (event.target as HTMLInputElement).setCustomValidity('')} /></label>
    <button aria-disabled=${maySay ? 'false' : 'true'}>${words.guide.use}</button>
  </form>`;
}

/** Answers that are no button: a number, a time, a hash, a list. */
function typedAnswers(question: Question, maySay: boolean, on: Answering, words: BenchText): TemplateResult | typeof nothing {
  const number = (text: string) => (/^\d{1,6}$/.test(text) ? undefined : words.notACount);
  const { guide } = words;
  switch (question) {
    case 'time_to_live':
      return lineOf(guide.hours, (ttl) => on.answer({ sets: { ttl } }), true, words, number);
    case 'redrive_budget':
      return lineOf(guide.count, (budget) => on.answer({ sets: { budget } }), true, words, number);
    case 'creation':
      return lineOf(words.now, (time) => on.answer({ states: { created: momentOf(time) } }), maySay, words, (text) => (momentOf(text) === undefined ? words.notATime : undefined));
    case 'original':
      return html`${lineOf(words.originalHash, (hash) => on.answer({ states: { original_sha256: hash, original_canonical: undefined } }), maySay, words)}
      ${lineOf(words.canonicalHash, (hash) => on.answer({ states: { original_canonical: hash, original_sha256: undefined } }), maySay, words)}`;
    case 'redrives':
      return html`${lineOf(guide.count, (count) => on.answer({ states: { redrives: Number(count) } }), maySay, words, number)}
        <label class="field">
          <span>${words.ledger}</span>
          <textarea rows="2" autocomplete="off" spellcheck="false" @change=${(event: Event) => valueOf(event) && on.answer({ sets: { ledger: valueOf(event) } })}></textarea>
        </label>`;
    default:
      return nothing;
  }
}

// The notice that a learner's work is not saved, with the codes to keep instead. Every dock has a place for it.
import { css, html, nothing } from 'lit';
import { AsyncDirective, type ChildPart, directive } from 'lit/async-directive.js';
import { keyed } from 'lit/directives/keyed.js';
import { ref } from 'lit/directives/ref.js';
import { type Copied, copy, toldCopied } from '../clipboard.ts';
import { spokenOnce } from '../shell/spoken.ts';
import type { Text } from '../text/en.ts';
import { type UnsavedWork, unsavedWorkOf, type Work } from './save-work.ts';

export const unsavedStyles = css`
  .unsaved {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: var(--space-1) var(--space-2);
    scroll-margin-block: var(--space-3);
    font-size: var(--text-sm);
    line-height: 1.6;
    background: var(--aside-soft);
    border: 1px solid var(--aside);
    border-radius: var(--radius-control);
  }
  .unsaved > * {
    grid-column: 1 / -1;
    margin: 0;
  }
  .unsaved .advice {
    grid-column: 1;
  }
  .unsaved button {
    grid-column: 2;
    margin-inline-start: var(--space-2);
  }
`;

type Advice = 'keepCodes' | 'copyDraft' | 'allowStorage';

function adviceFor(works: Work[]): Advice[] {
  const advice: Advice[] = [];
  if (works.some(({ isDraft }) => isDraft)) advice.push('copyDraft');
  if (works.some(({ codes }) => codes?.length)) advice.push('keepCodes');
  return advice.length > 0 ? advice : ['allowStorage'];
}

/** In a host page, the dock can end below the window. The next frame has the layout of the new result. */
function reveal(notice: Element | undefined): void {
  if (notice) requestAnimationFrame(() => notice.scrollIntoView({ block: 'nearest' }));
}

class UnsavedNotice extends AsyncDirective {
  #host: object | undefined;
  #text!: Text;
  #unsaved: UnsavedWork | undefined;
  #lastCopy: { codes: string; result: Copied } | undefined;

  render(text: Text): unknown {
    const unsaved = this.#unsaved;
    const works = unsaved?.all ?? [];
    if (!unsaved || works.length === 0) return nothing;
    const words = text.unsaved;
    const codes = works.flatMap((work) => work.codes ?? []).join(' ');
    const line = (advice: Advice) =>
      html`<p class="advice" aria-live="polite"><span ${spokenOnce(advice === 'keepCodes' ? codes : advice, unsaved.announced)}>${words[advice]}</span></p>`;
    // The page must not scroll away from a learner who is typing.
    const isTyping = works.every(({ isDraft }) => isDraft);
    const notice = html`<div class="unsaved" ${ref(isTyping ? undefined : reveal)}>
      <p aria-live="polite"><b ${spokenOnce('notSaved', unsaved.announced)}>${words.notSaved}</b></p>
      ${adviceFor(works).map(line)}${codes ? this.#copyButton(codes, words) : nothing}
    </div>`;
    return keyed(codes, notice);
  }

  override update({ options }: ChildPart, [text]: [Text]): unknown {
    this.#host = options?.host;
    this.#text = text;
    if (this.isConnected) this.#listen();
    return this.render(text);
  }

  #copyButton(codes: string, words: Text['unsaved']): unknown {
    const result = this.#lastCopy?.codes === codes ? this.#lastCopy.result : undefined;
    const copyCodes = async (): Promise<void> => {
      this.#lastCopy = { codes, result: await copy(codes) };
      this.#redraw();
    };
    const select = ({ target }: Event): void => (target as HTMLInputElement).select();
    const field = html`<input type="text" readonly aria-label=${words.codes} .value=${codes} @focus=${select} />`;
    return html`<button data-action="copy-unsaved" @click=${copyCodes}>${words.copy}</button>
      <p aria-live="polite">${toldCopied(result, words.copied, words.notCopied)}</p>
      ${result === 'notCopied' ? field : nothing}`;
  }

  readonly #redraw = (): void => {
    // A lab can save while it is rendering.
    queueMicrotask(() => this.isConnected && this.setValue(this.render(this.#text)));
  };

  #listen(): void {
    this.#unsaved ??= unsavedWorkOf(this.#host);
    this.#unsaved.addEventListener('change', this.#redraw);
  }

  protected override disconnected(): void {
    this.#unsaved?.removeEventListener('change', this.#redraw);
  }

  protected override reconnected(): void {
    this.#listen();
    this.#redraw();
  }
}

/** Renders nothing while all the work of its lab, or of the site's page, is saved. */
export const unsavedNotice = directive(UnsavedNotice);

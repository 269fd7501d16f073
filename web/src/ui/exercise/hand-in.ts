// The "Hand in" disclosure, which keeps the form and a completion code out of the learner's way until they need them.
import { css, html, nothing, type ReactiveElement, type TemplateResult } from 'lit';
import { track } from '../../core/pending-work.ts';
import { type Copied, copy, toldCopied } from '../clipboard.ts';
import type { HandInForm } from '../hand-in-form/form.ts';
import type { Controls } from '../shell/control-bar.ts';
import type { AddressOf } from '../shell/lab-link.ts';
import type { StopLayout } from '../shell/stop-layout.ts';
import type { Language } from '../text/language.ts';
import type { LevelsText } from '../text/levels.ts';

export const handInStyles = css`
  .hand-in-link {
    min-width: 44px;
    color: var(--hand);
  }
  .hand-in-link,
  .hand-in summary {
    display: flex;
    align-items: center;
    width: fit-content;
    min-height: 44px;
    font-weight: 600;
    cursor: pointer;
  }
  .hand-in .student .field {
    flex: 1 1 10rem;
    max-width: 20rem;
  }
  .hand-in-form {
    display: grid;
    gap: 0.4rem;
    margin-block-end: 0.6rem;
  }
  .hand-in .buttons {
    align-items: end;
  }
  .hand-in .field {
    flex: 0 1 34rem;
  }
  .hand-in .note {
    flex-basis: 100%;
  }
`;

interface HandInView {
  code: string | undefined;
  /** What the code proves. */
  note: string;
  /** How much of the set is solved. */
  count?: string | undefined;
  /** The codes of the set, which storage lacks in a sandboxed frame or under a course platform. */
  codes: string[];
  isOnPlatform: boolean;
  language: Language;
  footer?: unknown;
  isOpen?: boolean;
}

/** Only a lab on the site has a `way` to its other pages. */
type Host = ReactiveElement & { way?: AddressOf; layout: StopLayout | undefined; learner: string | undefined; selfStudy: boolean };

export class HandIn {
  readonly #host: Host;
  #form: { form: HandInForm; storedEntries(): string[] } | undefined;
  #hasFailed = false;
  #lastCopy: { code: string; result: Copied } | undefined;

  constructor(host: Host) {
    this.#host = host;
    void track(this.#load());
  }

  /** A course platform has the score already, and self-study has no teacher. */
  get isNeeded(): boolean {
    return this.#host.learner === undefined && !this.#host.selfStudy;
  }

  /** Whether the dock of a solved exercise of the course has Hand in. The site has a screen for that. */
  get isInDock(): boolean {
    return this.isNeeded && !this.#host.layout;
  }

  /** The site's hand-in screen reads storage, so a code that is not there still needs the form. */
  #screenFor(codes: string[]): string | undefined {
    const { way } = this.#host;
    const stored = way && this.#form?.storedEntries();
    return way && codes.every((it) => stored?.includes(it) ?? true) ? `${way('practice')}#codes` : undefined;
  }

  /** Adds Hand in to the controls of a solved exercise. It is the forward button where that would only start again. */
  addTo(controls: Controls, codes: string[], words: LevelsText): Controls {
    const handIn = { name: 'open-hand-in', label: words.handIn, run: () => this.#open(codes) };
    const { forward, actions = [] } = controls;
    const [first, second] = forward?.name === 'again' ? [handIn, forward] : [forward, handIn];
    return { ...controls, forward: first, actions: [...actions, second] };
  }

  #open(codes: string[]): void {
    const screen = this.#screenFor(codes);
    if (screen) {
      location.assign(screen);
      return;
    }
    const fold = this.#host.renderRoot.querySelector('.hand-in');
    fold?.setAttribute('open', '');
    fold?.querySelector('summary')?.focus({ preventScroll: true });
    fold?.scrollIntoView({ block: 'nearest' });
  }

  /** The form's code is not needed for the first screen. */
  async #load(): Promise<void> {
    const module = await import('../hand-in-form/form.ts').catch(() => undefined);
    const redraw = () => {
      this.#host.requestUpdate();
      return this.#host.updateComplete;
    };
    this.#hasFailed = !module;
    if (module) this.#form = { form: new module.HandInForm(redraw), storedEntries: module.storedEntries };
    this.#host.requestUpdate();
  }

  async #copy(code: string, { target }: Event): Promise<void> {
    (target as Element).parentElement?.querySelector('input')?.select();
    this.#lastCopy = { code, result: await copy(code) };
    this.#host.requestUpdate();
  }

  #field(code: string, words: LevelsText): TemplateResult {
    const copied = this.#lastCopy?.code === code ? this.#lastCopy.result : undefined;
    return html`<label class="field"><span>${words.code}</span><input type="text" readonly .value=${code} /></label>
      <button @click=${(event: Event) => this.#copy(code, event)}>${words.copy}</button>
      <span role="status">${toldCopied(copied, words.copied, words.notCopied)}</span>`;
  }

  render(
    { code, note, count, codes, isOnPlatform, language, footer, isOpen }: HandInView,
    words: LevelsText,
  ): TemplateResult | typeof nothing {
    if (this.#host.selfStudy) return count ? html`<div class="buttons"><p class="note">${count}</p>${footer}</div>` : nothing;
    if (!code && !count) return nothing;
    const loaded = this.#form;
    const entries = () => [...(loaded?.storedEntries() ?? []), ...codes];
    const screen = this.#screenFor(codes);
    // A course platform knows the learner and has the score, so there is nothing to hand in.
    const hasForm = !isOnPlatform && !screen;
    const title = hasForm ? words.handIn : words.code;
    const form = () => (this.#hasFailed ? html`<p class="problem">${words.formFailed}</p>` : loaded?.form.render({ language, entries }));
    const shown = isOnPlatform ? [...new Set([code, ...codes])].filter(Boolean).join(' ') : code;
    return html`${screen && code ? html`<a class="hand-in-link" href=${screen}>${words.handIn}</a>` : nothing}
    <details class="hand-in" ?open=${isOpen && !screen}>
      <summary>${count ? `${title} · ${count}` : title}</summary>
      ${hasForm ? form() : nothing}
      <div class="buttons">
        ${shown ? this.#field(shown, words) : nothing}
        <p class="note">${code ? note : words.noCode}</p>
        ${footer}
      </div>
    </details>`;
  }
}

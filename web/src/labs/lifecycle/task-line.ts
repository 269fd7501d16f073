// The task line: five steps through the course's example, then challenges. The core says where the run is.
import { css, html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import type { Challenge, LabScreen } from '../../engine/view.ts';
import { icon } from '../../shell/icon.ts';
import type { LabWords } from './texts.ts';

export const taskStyles = css`
  .task {
    display: flex;
    align-items: center;
    min-height: 3.3em;
    padding: 0.25rem 0 0.25rem 0.75rem;
    font-size: clamp(0.85rem, 1.5cqi, 0.95rem);
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: 10px;
  }
  .task > div {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: 0.25rem 0.5rem;
    align-items: center;
  }
  .task p {
    flex: 1 1 16rem;
    margin: 0;
  }
  /* Thai has no full stop to end the title. */
  .task b:lang(th) {
    display: block;
  }
  .task > button {
    display: grid;
    place-items: center;
    padding: 0;
    background: none;
    border: 0;
  }
`;

const CHALLENGES: Challenge[] = ['refused', 'expires_in_flight', 'avoids_duplicate', 'transient'];

export class TaskLine {
  isShown = true;
  /** The index of the current challenge; -1 during the example. */
  #challenge = -1;
  readonly #host: ReactiveControllerHost;
  readonly #reset: () => void;

  constructor(host: ReactiveControllerHost, reset: () => void) {
    this.#host = host;
    this.#reset = reset;
  }

  /** The link at which the current challenge starts, unless that is the lab's own start. */
  get home(): string | undefined {
    const challenge = CHALLENGES[this.#challenge];
    return challenge && challenge !== 'transient' ? '1.lifecycle.c~s1-2~a~f' : undefined;
  }

  readonly show = (isShown: boolean): void => {
    this.isShown = isShown;
    this.#challenge = -1;
    this.#host.requestUpdate();
  };

  readonly #next = (): void => {
    this.#challenge += 1;
    this.#reset();
  };

  /** `exercises` is the address of the exercises, which follow the last challenge. */
  render(screen: LabScreen, exercises: string | undefined, { guide }: LabWords): TemplateResult | typeof nothing {
    if (!this.isShown) return nothing;
    const challenge = CHALLENGES[this.#challenge];
    const isDone = challenge ? screen.solved === challenge : screen.task === 'done';
    let [title, advice] = guide.tasks[screen.is_holding ? 'holding' : screen.task];
    if (challenge) {
      title = isDone ? guide.solved : guide.challenge(this.#challenge + 1, CHALLENGES.length);
      advice = guide.challenges[challenge][isDone ? 1 : 0];
    }
    const onward = CHALLENGES[this.#challenge + 1]
      ? html`<button @click=${this.#next}>${challenge ? guide.next : guide.first}</button>`
      : exercises && html`<a class="link-button" href=${exercises}>${guide.exercises}</a>`;
    return html`<div class="task" role="group" aria-label=${guide.title}>
      <div><p aria-live="polite"><b>${title}</b> ${advice}</p>${isDone ? onward : nothing}</div>
      <button aria-label=${guide.dismiss} title=${guide.dismiss} @click=${() => this.show(false)}>${icon('M7 7l10 10M17 7 7 17')}</button>
    </div>`;
  }
}

// The two-worker mode of the delivery lab. Its whole state is a link, and the core supplies the link behind each control.
import { html, nothing, type TemplateResult } from 'lit';
import { isRefused, type Refused } from '../../../core/refused.ts';
import type { OverlapView } from '../../../core/types/delivery.ts';
import type { Announcement } from '../../../ui/answer.ts';
import type { Control, Controls, LabAction } from '../../../ui/control-bar.ts';
import { dock } from '../../../ui/dock.ts';
import { tell } from '../../../ui/lab.ts';
import type { LabShell } from '../../../ui/lab-shell.ts';
import { strategyChoice } from '../moves-panel.ts';
import { isRun, rowNames } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import { picture, workerName } from './picture.ts';
import { resultOf } from './result.ts';
import { type WorkersText, workersTexts } from './words.en.ts';

export const isTwoWorkersLink = (link: string): boolean => link.startsWith('2.delivery.');

/** The link to a strategy at the point where both workers have received the message. */
export const bothReceived = (strategy: string): string => `2.delivery.a~b...${strategy}`;

type Replay = (link: string) => OverlapView | Refused | undefined;

export class TwoWorkers {
  /** Undefined while the lab is in another mode. */
  view: OverlapView | undefined;

  readonly #host: LabShell;
  readonly #replay: Replay;
  /** The worker that was asked to step and could not. */
  #refused: number | undefined;
  #announcements = 0;

  constructor(host: LabShell, replay: Replay) {
    this.#host = host;
    this.#replay = replay;
  }

  get words(): WorkersText {
    return workersTexts[this.#host.language];
  }

  /** A strategy that stores offsets reads a log, which has no visibility timeout. */
  get heading(): { title: string; setup: string } | undefined {
    const { view, words } = this;
    const isKafka = view?.name === 'broker-transaction' || view?.steps.some(({ step }) => step === 'store_offset');
    return view && { title: words.title, setup: isKafka ? words.kafkaSetup : words.setup };
  }

  /** A refused link changes nothing. */
  open(link: string): Refused | undefined {
    const view = this.#replay(link);
    if (!view || isRefused(view)) return view;
    this.view = view;
    this.#announce(undefined);
    this.#host.setLink(view.link);
    tell.step(this.#host, { answer: view.trace.at(-1)?.result ?? 'start', link: view.link });
    return undefined;
  }

  /** The start, and the state after each step up to this one. */
  statesTo(view: OverlapView): OverlapView[] {
    const previous = view.previous === null ? undefined : this.#replay(view.previous);
    return !previous || isRefused(previous) ? [view] : [...this.statesTo(previous), view];
  }

  #announce(refused: number | undefined): void {
    this.#refused = refused;
    this.#announcements += 1;
    this.#host.requestUpdate();
  }

  readonly #step = (worker: number): void => {
    const next = this.view?.workers[worker]?.next;
    if (next) this.open(next);
    else this.#announce(worker);
  };

  #result(view: OverlapView, words: DeliveryText): Announcement {
    const worker = this.#refused ?? -1;
    const status = view.workers[worker]?.status;
    if (!status) return resultOf(view, this.words, words);
    return { code: '', words: this.words.cannot[status](workerName(worker), workerName(1 - worker)), tone: '' };
  }

  /** The worst interleaving; undefined once it is shown. */
  #forward({ worst, shared, has_overlapped }: OverlapView): LabAction | undefined {
    if (!worst || (shared.verdict === worst.verdict && has_overlapped)) return undefined;
    return { name: 'worst', label: this.words.showWorst, run: () => this.open(worst.link) };
  }

  #controls(view: OverlapView, onward: LabAction): Controls {
    const { previous, strategy, workers } = view;
    return {
      forward: this.#forward(view) ?? onward,
      actions: workers.map((_, worker) => ({
        name: `step-${worker}`,
        label: this.words.step(workerName(worker)),
        isEnabled: view.shared.verdict === 'running' || workers.some(({ next }) => next),
        run: () => this.#step(worker),
      })),
      undo: { isEnabled: previous !== null, run: () => previous && this.open(previous) },
      reset: { run: () => this.open(bothReceived(strategy)) },
    };
  }

  /** `below` renders what follows the picture, with this mode's settings. */
  render(view: OverlapView, words: DeliveryText, share: Control, onward: LabAction, below: (settings: unknown) => unknown): TemplateResult {
    const { schema } = view;
    const named = rowNames(words).filter((name) => isRun(name) === isRun(view.name));
    const offered = [...new Set([...named, view.strategy])];
    const settings = html`<div class="buttons top">
        ${strategyChoice(view.strategy, offered, (strategy) => this.open(bothReceived(strategy)), words)}
      </div>
      <p class="note assumes">${this.words.assumes} ${schema ? html`<code>${schema}</code>` : nothing}</p>`;
    return html`<div class="simulation">
        ${picture(view, this.#step, this.words, words)}
        ${dock(this.#result(view, words), this.#announcements, { ...this.#controls(view, onward), share }, this.#host.text)}
      </div>
      ${below(settings)}`;
  }
}

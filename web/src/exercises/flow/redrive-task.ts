// The exercise "Redrive 10,000": the learner redrives all at once, and then each release of a slider runs and grades that rate.
import { css, html, type LitElement, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { withFields } from '../../core/links.ts';
import type { InterventionView } from '../../core/types/flow.ts';
import { interventionText } from '../../labs/flow/flow-client.ts';
import type { Units } from '../../labs/flow/units.ts';
import { causeButton } from '../../ui/decision/cause.ts';
import { headline } from '../../ui/decision/headline.ts';
import { withCast } from '../../ui/picture/cast.ts';
import { decisionPace, type Player } from '../../ui/picture/player.ts';
import type { Dock } from '../../ui/shell/dock.ts';
import { keepInView, layoutOf } from '../../ui/shell/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import type { FlowLevel } from './flow-levels-view.ts';
import { redrivePicture } from './redrive-picture.ts';
import type { RedriveRun } from './redrive-run.ts';
import type { FlowLevelsText } from './words.en.ts';

export const REDRIVE_EXERCISE = 'ten-thousand-letters';

/** The slider's positions, in messages a second. The middle one is too fast, and the last is all at once. */
const RATES = [1, 2, 5, 10, 12, 20, 40, 60, 65, 80, 100, 150, 200, 300, 500, 1000, Number.POSITIVE_INFINITY];

/** How long a bar takes to appear. The run slows down while orders are late. */
const BAR_MILLISECONDS = { late: 350, onTime: 50 };

const sliderStyles = css`
  /* In the story column, the slider must not move when its feedback appears. */
  .messages:has(.rate) > :is(.feedback, .hint-list) {
    order: 1;
  }
  .rate {
    display: flex;
    gap: 0.75rem;
    align-items: center;
  }
  .rate input {
    flex: 1;
    min-width: 0;
    height: 44px;
    margin: 0;
    accent-color: var(--hand);
  }
  .rate b {
    width: 7.5rem;
    color: var(--hand);
    white-space: nowrap;
  }
`;

const rateOf = (action: InterventionView | undefined): number | undefined =>
  action?.deed === 'redrive_rate' ? (action.numbers[0] ?? 0) / 60 : action?.deed === 'redrive_all' ? Number.POSITIVE_INFINITY : undefined;

const lateOrders = ({ lateLive, lateOld }: RedriveRun): number => lateLive + lateOld;

const rateName = (rate: number | undefined, { redrive }: FlowLevelsText, { count }: Units): string =>
  rate === undefined ? redrive.canary : Number.isFinite(rate) ? redrive.perSecond(count(Math.round(rate * 10) / 10)) : redrive.allAtOnce;

/** The time that the exercise allows the redrive, in milliseconds. */
export const deadlineOf = ({ goal }: FlowLevel): number =>
  goal.flatMap((it) => ('at_most' in it && it.at_most[0] === 'redrive_took' ? it.at_most[1] : []))[0] ?? 0;

/** The exercise's start, followed by a redrive at this rate. */
export function linkAt(start: string, rate = Number.POSITIVE_INFINITY): string {
  const steps = Number.isFinite(rate) ? interventionText('redrive_rate', 0, [String(rate * 60)]) : interventionText('redrive_all', 0, []);
  return withFields(start, { steps });
}

export class RedriveTask {
  readonly #host: LitElement;
  readonly #player: Player;
  readonly #onRelease: (rate: number) => void;
  /** The run that the exercise opened on. */
  readonly #failure: RedriveRun;
  #run: RedriveRun;
  /** The slider's rate from its first movement until that run is shown. */
  #dragged: number | undefined;
  #isMoving = false;
  #phase: 'start' | 'failing' | 'question' = 'start';

  constructor(host: LitElement, player: Player, failure: RedriveRun, onRelease: (rate: number) => void) {
    this.#host = host;
    this.#player = player;
    this.#failure = failure;
    this.#run = failure;
    this.#onRelease = onRelease;
  }

  get isUntried(): boolean {
    return this.#run === this.#failure;
  }

  /** Whether the redrive and the live messages together take all of the consumers' capacity. */
  get lacksHeadroom(): boolean {
    const { action, liveRate, capacity } = this.#run;
    return (rateOf(action) ?? 0) + liveRate >= capacity;
  }

  show(run: RedriveRun): void {
    this.#run = run;
    this.#phase = 'question';
    this.#player.show([]);
    if (!this.#isMoving) this.#dragged = undefined;
  }

  readonly #redriveAll = (): void => {
    this.#phase = 'failing';
    this.#player.play(decisionPace(this.#failure.bars.map(({ late }) => BAR_MILLISECONDS[late > 0 ? 'late' : 'onTime'])), 1);
  };

  /** The pressed button is gone, so the slider gets the focus, unless the reader has moved it elsewhere. */
  async #ask(): Promise<void> {
    const host = this.#host;
    this.#phase = 'question';
    await host.updateComplete;
    if (!document.activeElement?.matches('body')) return;
    host.renderRoot.querySelector<HTMLElement>('.rate input')?.focus({ preventScroll: true });
    layoutOf(host)?.focusPanel('.rate input');
  }

  question({ redrive }: FlowLevelsText, { time }: Units): string {
    return { start: redrive.ask, failing: '', question: redrive.question(time(this.#run.deadline)) }[this.#phase];
  }

  dock(text: Text, words: FlowLevelsText, units: Units): Dock {
    const { backlog, lateLive } = this.#failure;
    if (this.#phase === 'failing' && this.#player.isAtEnd) void this.#ask();
    const base = { count: 0, controls: undefined, text, hasTerms: true };
    if (this.#phase !== 'question') return { ...base, result: { code: '', words: words.redrive.setup(units.count(backlog)), tone: '' } };
    const failure = { code: '', words: words.redrive.failure(units.count(backlog), units.count(lateLive)), tone: '' } as const;
    const inputs = this.#slider(words, units);
    const story = this.isUntried ? undefined : html`<p class="setup">${withCast(failure.words)}</p>`;
    return { ...base, story, result: this.isUntried ? failure : undefined, inputs, styles: sliderStyles };
  }

  picture(text: Text, words: FlowLevelsText, units: Units): TemplateResult {
    const run = this.#run;
    const player = this.#player;
    const isStart = this.#phase === 'start';
    const isAtEnd = !isStart && player.isAtEnd;
    const position = isAtEnd ? run.bars.length : player.position;
    const late = isAtEnd ? lateOrders(run) : run.bars.slice(0, position).reduce((sum, bar) => sum + bar.late, 0);
    const was = lateOrders(this.#failure);
    const caption = words.redrive.caption(rateName(rateOf(run.action), words, units));
    const top = {
      label: words.redrive.late,
      value: units.count(late),
      tone: isStart ? undefined : late > 0 ? 'bad' : 'good',
      caption: isStart ? words.redrive.before : isAtEnd && late !== was ? words.redrive.compared(caption, units.count(was)) : caption,
    } as const;
    const cause = { id: 'redrive', label: words.redrive.button, isCrash: false };
    return html`<div class="card redrive" @click=${player.onTap}>
      <div aria-live=${this.isUntried ? 'off' : 'polite'} aria-atomic="true">${headline(top, text, player)}</div>
      <div class="charts" aria-hidden=${player.isPlaying || nothing}>${redrivePicture(run, position, words, units)}</div>
      ${isStart ? html`<div class="release" ${keepInView()}>${causeButton(cause, false, this.#redriveAll, text)}</div>` : nothing}
    </div>`;
  }

  #slider(words: FlowLevelsText, units: Units): TemplateResult {
    const rate = this.#dragged ?? rateOf(this.#run.action);
    const name = rateName(rate, words, units);
    const onMove = ({ type, target }: Event): void => {
      this.#dragged = RATES[(target as HTMLInputElement).valueAsNumber];
      this.#isMoving = type === 'input';
      if (!this.#isMoving && this.#dragged) this.#onRelease(this.#dragged);
      this.#host.requestUpdate();
    };
    return html`<div class="rate">
      <input
        type="range"
        max=${RATES.length - 1}
        aria-label=${words.redrive.rate}
        aria-valuetext=${name}
        .value=${live(String(RATES.findIndex((it) => it >= (rate ?? 0))))}
        @input=${onMove}
        @change=${onMove}
      />
      <b aria-hidden="true">${name}</b>
    </div>`;
  }
}

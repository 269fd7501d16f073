// The two-worker topic of the delivery lab. Its run is a link, and the core supplies the link behind each control.
import { html, nothing, type TemplateResult } from 'lit';
import { isRefused, type Refused } from '../../../core/refused.ts';
import type { OverlapView } from '../../../core/types/delivery.ts';
import { headline } from '../../../ui/decision/headline.ts';
import { snippet } from '../../../ui/decision/snippet.ts';
import { captionOf, DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { type Choice, isRight, linkOf, startOf } from '../../../ui/decision/table.ts';
import { tell } from '../../../ui/lab.ts';
import { decisionPace } from '../../../ui/picture/player.ts';
import { sequenceDiagram } from '../../../ui/picture/sequence/diagram.ts';
import { STEPPED_ROWS, sequenceDurations } from '../../../ui/picture/sequence/model.ts';
import type { Controls, LabAction } from '../../../ui/shell/control-bar.ts';
import { dock } from '../../../ui/shell/dock.ts';
import { experiment } from '../../../ui/shell/experiment.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import { takeaway } from '../../../ui/shell/takeaway.ts';
import { diagramTexts } from '../diagram/words.en.ts';
import { strategyChoice } from '../moves-panel.ts';
import { agentSources, consumerSources } from '../sources.ts';
import { wordsOfRun } from '../texts.ts';
import { baht, isRun, rowNames, titleOf, tones } from '../wording.ts';
import { type DeliveryText, deliveryTexts } from '../words.en.ts';
import { choiceOf, stepButtons } from './cause.ts';
import { bothReceived, decisions, twoWorkers } from './decisions.ts';
import { lastStep, refusalOf, resultOf } from './result.ts';
import { sequence, workerName } from './sequence.ts';
import { UNIQUE_ID } from './snippets.ts';
import { type WorkersText, workersTexts } from './words.en.ts';

export const isTwoWorkersLink = (link: string): boolean => link.startsWith('2.delivery.');

type Replay = (link: string) => OverlapView | Refused | undefined;

/** `refused` is the worker that was asked to step and could not. */
type Mode = { name: 'decision'; choice: Choice } | { name: 'experiment'; refused?: number };

interface RenderOptions {
  share: () => void;
  onward: (restart: () => void) => LabAction;
  /** The lab's own part of Experiment. */
  tools?: unknown;
}

export class TwoWorkers {
  readonly #host: LabShell;
  readonly #replay: Replay;
  readonly #decision: DecisionStep;

  #mode: Mode = { name: 'experiment' };
  /** The start, and the state after each step. */
  #states: OverlapView[] = [];
  #isExperimentOpen = false;
  #announcements = 0;

  constructor(host: LabShell, replay: Replay) {
    this.#host = host;
    this.#replay = replay;
    this.#decision = new DecisionStep(host, decisions, (link, choice) => this.#play(link, { name: 'decision', choice }));
  }

  /** Undefined while the lab shows another topic. */
  get view(): OverlapView | undefined {
    return this.#states.at(-1);
  }

  /** A strategy that stores offsets reads a log, which has no visibility timeout. */
  get heading(): { title: string; setup: string } | undefined {
    const { view } = this;
    const { title, setup, kafkaSetup } = this.#own;
    const isKafka = view?.name === 'broker-transaction' || view?.steps.some(({ step }) => step === 'store_offset');
    return view && { title, setup: this.#choice ? '' : isKafka ? kafkaSetup : setup };
  }

  get #choice(): Choice | undefined {
    return this.#mode.name === 'decision' ? this.#mode.choice : undefined;
  }

  get #own(): WorkersText {
    return workersTexts[this.#host.language];
  }

  get #words(): DeliveryText {
    const { language } = this.#host;
    return this.view && isRun(this.view.name) ? wordsOfRun(language) : deliveryTexts[language];
  }

  get #durations(): number[] {
    return decisionPace(sequenceDurations(sequence(this.#states, this.#own, this.#words).rows));
  }

  /** Shows step 1. */
  begin(): void {
    const choice = startOf(twoWorkers);
    const view = this.#viewOf(linkOf(choice));
    this.#isExperimentOpen = false;
    if (!view) return;
    this.#show(view, { name: 'decision', choice });
    this.#report(view);
  }

  /** Shows the end of a run. A refused link changes nothing. */
  open(link: string): Refused | undefined {
    const view = this.#replay(link);
    if (!view || isRefused(view)) return view;
    const choice = this.#decision.at(view.link) ?? choiceOf(view);
    this.#isExperimentOpen ||= !choice && !this.#host.compact;
    this.#show(view, choice ? { name: 'decision', choice } : { name: 'experiment' }, view.link);
    this.#report(view);
    return undefined;
  }

  close(): void {
    this.#states = [];
    this.#decision.player.show([]);
  }

  #viewOf(link: string | null): OverlapView | undefined {
    const view = link === null ? undefined : (this.#states.find((it) => it.link === link) ?? this.#replay(link));
    return isRefused(view) ? undefined : view;
  }

  #show(
    view: OverlapView,
    mode: Mode,
    address = mode.name === 'decision' && view.link === twoWorkers.start ? twoWorkers.id : view.link,
  ): void {
    const states: OverlapView[] = [];
    for (let it: OverlapView | undefined = view; it; it = this.#viewOf(it.previous)) states.unshift(it);
    this.#states = states;
    this.#setMode(mode);
    this.#decision.player.show(this.#durations);
    this.#host.setLink(address);
  }

  #setMode(mode: Mode): void {
    this.#mode = mode;
    this.#announcements += 1;
    this.#host.requestUpdate();
  }

  #report({ trace, link }: OverlapView): void {
    tell.step(this.#host, { answer: trace.at(-1)?.result ?? 'start', link });
  }

  /** An option plays from its start, and any other run from the first step that is not on screen. */
  #play(link: string, mode: Mode = { name: 'experiment' }): void {
    const view = this.#viewOf(link);
    if (!view) return;
    const shown = this.#states;
    this.#show(view, mode);
    const kept = this.#states.findLastIndex((it) => shown.includes(it));
    if (link !== bothReceived(view.strategy)) this.#decision.player.play(this.#durations, this.#choice?.option ? 0 : Math.max(0, kept));
    this.#report(view);
  }

  readonly #cause = (link: string): void => {
    const view = this.#viewOf(link);
    const choice = view && choiceOf(view);
    if (choice) this.#decision.cause(choice);
  };

  /** Everything below the lab's heading. */
  render(options: RenderOptions): unknown {
    const { view } = this;
    if (!view) return nothing;
    const { text, compact } = this.#host;
    const choice = this.#choice;
    const general = this.#words.takeaway;
    const [words, sources] = isRun(view.name)
      ? [general, agentSources]
      : [{ systems: general.systems, summary: this.#own.takeaway.summary, more: this.#own.takeaway.more }, consumerSources];
    const onToggle = (isOpen: boolean): void => {
      this.#isExperimentOpen = isOpen;
      this.#host.requestUpdate();
    };
    const fold = { isOpen: this.#isExperimentOpen, isLinked: choice !== undefined, onToggle };
    return html`<div class="simulation">${this.#picture(view)} ${this.#dock(view, options, { takeaway: { words, sources }, experiment: fold })}</div>
      ${compact || choice ? nothing : takeaway(words, text, sources)} ${experiment([this.#settings(view), options.tools], text, fold)}`;
  }

  #picture(view: OverlapView): TemplateResult {
    const { text } = this.#host;
    const { player } = this.#decision;
    const [own, words, choice] = [this.#own, this.#words, this.#choice];
    const frame = this.#states[player.position] ?? view;
    const { balance, expected_balance: expected, verdict } = frame.shared;
    const isCausing = choice?.phase === 'start';
    const isSafe = tones[verdict] === 'good' || (choice !== undefined && isRight(choice) && player.isAtEnd);
    const figure = {
      label: diagramTexts[this.#host.language].headline(baht(expected)),
      value: baht(balance),
      tone: isSafe ? 'good' : tones[verdict] === 'held' && balance !== expected ? 'bad' : undefined,
      caption: choice ? captionOf(choice, own.decision) : titleOf(view.strategy, words),
    } as const;
    const diagram = sequence(this.#states, own, words, choice ? undefined : frame);
    return html`<div class="card sequence-card" data-mode=${choice ? 'options' : 'guided'}>
      ${headline(figure, text, isCausing ? undefined : player)}
      ${sequenceDiagram({ ...diagram, minRows: choice?.option ? 0 : STEPPED_ROWS }, text, true, player)}
      ${isCausing ? this.#causeControls(view) : nothing}
    </div>`;
  }

  #causeControls(view: OverlapView): TemplateResult {
    const hint = this.#decision.isHinting(twoWorkers) ? this.#host.text.decision.tryThis : undefined;
    return html`${stepButtons(view, hint, this.#cause, this.#own, this.#words)}
      <p class="unseen" aria-live="polite">${lastStep(view, this.#own, this.#words)}</p>`;
  }

  #dock(view: OverlapView, { share, onward }: RenderOptions, around: Pick<DecisionView<unknown>, 'takeaway' | 'experiment'>): unknown {
    const [mode, own, step] = [this.#mode, this.#own, this.#decision];
    if (mode.name === 'decision') {
      const facts = { balance: baht(view.shared.balance), expected: baht(view.shared.expected_balance) };
      const fix = { code: UNIQUE_ID, codeTitle: own.completeFix };
      return step.dock({
        ...around,
        ...fix,
        choice: mode.choice,
        words: own.decision,
        facts,
        onward: onward(() => step.restart(twoWorkers)),
        share,
      });
    }
    const result = mode.refused === undefined ? resultOf(view, own, this.#words) : refusalOf(view, mode.refused, own);
    return dock(result, this.#announcements, { ...this.#experimentControls(view), share: { run: share } }, this.#host.text);
  }

  #experimentControls({ previous, strategy, workers, worst, shared, has_overlapped }: OverlapView): Controls {
    const isWorstShown = !worst || (shared.verdict === worst.verdict && has_overlapped);
    return {
      forward: isWorstShown
        ? this.#decision.backTo(twoWorkers)
        : { name: 'worst', label: this.#own.showWorst, run: () => this.#play(worst.link) },
      actions: workers.map(({ next }, worker) => ({
        name: `step-${worker}`,
        label: this.#own.step(workerName(worker)),
        isEnabled: shared.verdict === 'running' || workers.some((it) => it.next),
        run: () => (next ? this.#play(next) : this.#setMode({ name: 'experiment', refused: worker })),
      })),
      undo: { isEnabled: previous !== null, run: () => previous && this.#play(previous) },
      reset: { run: () => this.#play(bothReceived(strategy)) },
    };
  }

  #settings({ name, strategy, schema, steps, give_up_at }: OverlapView): TemplateResult {
    const [host, own, words] = [this.#host, this.#own, this.#words];
    const offered = new Set([...rowNames(words).filter((it) => isRun(it) === isRun(name)), strategy]);
    const takeOver = (): void => {
      this.#play(bothReceived(strategy));
      void host.updateComplete.then(() => host.focus());
    };
    const listing = steps.map(({ code }, at) => (at === give_up_at ? `\n-- ${words.giveUp}\n${code}` : code));
    return html`<div class="buttons top">
        ${strategyChoice(strategy, [...offered], (it) => this.#play(bothReceived(it)), words)}
        ${this.#choice ? html`<button @click=${takeOver}>${own.stepWorkers}</button>` : nothing}
      </div>
      ${this.#decision.player.transport(host.text)}
      <b>${own.code}</b>${snippet(listing.join('\n'))}
      <p class="note assumes">${own.assumes} ${schema ? html`<code>${schema}</code>` : nothing}</p>`;
  }
}

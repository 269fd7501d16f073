// The decision step: the learner causes a failure, chooses a fix and watches its run. The idea is named after the right one.
import { html, nothing, type TemplateResult } from 'lit';
import { withCast } from '../picture/cast.ts';
import { Player } from '../picture/player.ts';
import type { Controls, LabAction } from '../shell/control-bar.ts';
import { dock, spokenLine } from '../shell/dock.ts';
import { disclosure, type FoldState } from '../shell/experiment.ts';
import { scrollToFold } from '../shell/fold-scroll.ts';
import type { LabShell } from '../shell/lab-shell.ts';
import { layoutOf } from '../shell/stop-layout.ts';
import { announcement } from './announcement.ts';
import { type Cause, causeButton, crashPointButtons, type Faults, type Tried, triedCause } from './cause.ts';
import type { CrashPoint } from './crash-points.ts';
import { type Ending, endingParts } from './ending.ts';
import { optionButtons } from './options.ts';
import { type PointsOf, withOwnCrash } from './own-crash.ts';
import { decisionStyles } from './styles.ts';
import { type Choice, choiceAt, type Decision, type DecisionWords, experimentOf, isRight, linkOf, startOf } from './table.ts';

export interface DecisionView<Facts> extends Ending {
  choice: Choice;
  words: DecisionWords<Facts>;
  /** Undefined while the run is being computed. */
  facts: Facts | undefined;
  /** Of the chosen option, where the stop is about crashes. */
  points?: readonly CrashPoint[] | undefined;
  /** Replaces the verdict, while the picture shows a run that is no option. */
  note?: string | undefined;
  /** The forward button after the last decision. */
  onward: LabAction;
  /** Undefined where a run has no link. */
  share?: () => void;
  /** Of the lab's `experiment`, if it has one. */
  experiment?: FoldState | undefined;
  /** Reset tries this first: it reopens a host page's `start`, or returns false. */
  reopenStart?: () => boolean;
}

/** After this many harmless attempts, the harmful cause is pointed out. */
const ATTEMPTS_BEFORE_HINT = 2;

export class DecisionStep {
  /** The lab plays each run on this. The verdict waits for its end. */
  readonly player: Player;
  /** A stop in which the learner chooses the crash sets this, so that each option answers that crash. */
  pointsOf: PointsOf = () => [];

  readonly #host: LabShell;
  readonly #decisions: readonly Decision[];
  readonly #open: (link: string, choice: Choice) => void;

  /** What the learner chose, oldest first. */
  #history: Choice[] = [];
  /** The facts of each option that has run, by decision. */
  readonly #runs = new Map<Decision, Map<string, unknown>>();
  /** The latest failure that has been shown. */
  readonly #failures = new Map<Decision, { facts: unknown; link: string }>();
  #isComparing = false;
  #isEndingOpen = false;
  /** The latest choice's run has not reached its end yet. A replay does not hide the verdict again. */
  #isPending = false;
  /** Gets the focus at that end, because the pressed button goes away. */
  #successor: string | undefined;
  #count = 0;
  /** Of the learner's latest step, until the dock has drawn it. */
  #newLink: string | undefined;

  /** `open` shows or plays the run of a link, as the learner's step. */
  constructor(host: LabShell, decisions: readonly Decision[], open: (link: string, choice: Choice) => void, player = new Player(host)) {
    this.#host = host;
    this.#decisions = decisions;
    this.#open = open;
    this.player = player;
  }

  /** The latest choice if its run has this link, without a view suffix; or else the table's failure or option. */
  at(link: string): Choice | undefined {
    const latest = this.#history.at(-1);
    return latest && linkOf(latest) === link ? latest : choiceAt(this.#decisions, link);
  }

  /** Whether the right option has run, here and in any follow-up. Until then, nothing on the page names the idea. */
  isAnswered(choice: Choice): boolean {
    const next = this.#followUp(choice.decision);
    return next ? this.isAnswered({ decision: next, option: undefined }) : this.#hasRunRight(choice);
  }

  /** Forgets the answers, and shows the first step. */
  restart(decision: Decision): void {
    for (let it: Decision | undefined = decision; it; it = this.#followUp(it)) this.#runs.delete(it);
    this.#history = [];
    this.#go(startOf(decision));
  }

  /** Where a stop starts again from this decision. A follow-up that was opened by its own link starts at itself. */
  firstOf(decision: Decision): Decision {
    const previous = this.#decisions.find(({ followUp }) => followUp === decision.id);
    if (!previous) return decision;
    const wasOpenedDirectly = Boolean(decision.start) && !this.#runs.has(previous);
    return wasOpenedDirectly ? decision : previous;
  }

  /** The forward button of a run that is neither the failure nor an option. */
  backTo(decision: Decision): LabAction {
    return { name: 'question', label: this.#host.text.decision.back, run: () => this.#go({ decision, option: undefined }) };
  }

  /** Plays a run that the learner made in step 1. Its `phase` says whether it is harmless, or needs another press. */
  cause(choice: Choice): void {
    this.#go(choice, choice.phase === 'start' ? '[data-cause]' : '[data-forward], .due');
  }

  /** Plays a run with the learner's own settings. Undo returns from it. */
  experiment(decision: Decision, link: string): void {
    this.#go(experimentOf(decision, link));
  }

  /** Whether the learner has tried enough, so that the harmful cause is pointed out. */
  isHinting(decision: Decision): boolean {
    return this.#harmless(decision).length >= ATTEMPTS_BEFORE_HINT;
  }

  /** A button in the picture that plays `choice`. Once that has not caused the failure, it says what happened instead. */
  causeControl(cause: Cause, choice: Choice, tried: Tried = { result: this.#host.text.decision.harmless, tone: 'good' }): TemplateResult {
    if (this.#harmless(choice.decision).includes(linkOf(choice))) return triedCause(tried);
    return causeButton(cause, choice.phase !== 'harmless' && this.isHinting(choice.decision), () => this.cause(choice), this.#host.text);
  }

  /** The chosen option's result at each crash point. Until its own run has ended, they only take their room. */
  crashPoints(choice: Choice, points: readonly CrashPoint[], faults?: Faults): unknown {
    const { decision, option } = choice;
    if (!option || points.length === 0) return nothing;
    const first = this.#history.findLast((it) => it.decision === decision && it.option === option && it.crash) ?? { decision, option };
    const open = (link: string) => this.#go({ decision, option, link });
    const state = { shown: linkOf(choice), own: linkOf(first), isPending: this.#isPending && (!choice.link || choice === first) };
    return crashPointButtons(points, { ...state, ...faults, open }, this.#host.text);
  }

  dock<Facts>(view: DecisionView<Facts>): unknown {
    const { choice, words, points, share, reopenStart } = view;
    const { decision, option, phase, isExperiment = false } = choice;
    const host = this.#host;
    // A lab can have several stops, and Undo stays on this one.
    this.#history = this.#history.filter(
      (it) => [it.decision, this.#followUp(it.decision)].includes(decision) || it.decision.id === decision.followUp,
    );
    if (this.#isPending && view.facts !== undefined && (this.player.isAtEnd || phase === 'start')) this.#arrive();
    const facts = this.#isPending ? undefined : view.facts;
    if (facts !== undefined) this.#record(choice, facts);
    const isAsking = option !== undefined || isExperiment || (!phase && !this.#isPending);
    const isNamed = isAsking && this.#hasRunRight(choice);
    const isShowingFix = isNamed && (isRight(choice) || isExperiment) && !this.#isComparing;
    const controls: Controls = {
      ...(isAsking ? this.#answerControls(view) : this.#causeControls(view)),
      // The options always have their question, also once it is answered.
      ...(isAsking && !isShowingFix && { due: words.question }),
      undo: { isEnabled: linkOf(choice) !== linkOf(startOf(decision)) || this.#history.length > 1, run: () => this.#undo(choice) },
      reset: { run: () => reopenStart?.() || this.restart(this.firstOf(decision)) },
      share: share && { run: share },
    };
    const verdict = facts === undefined ? undefined : announcement(choice, words, facts, host.text, points);
    const result = view.note ? { code: '', words: view.note, tone: '' as const } : verdict;
    const setup = words.cause?.setup ?? '';
    const parts = isAsking
      ? { story: this.#story(choice, words), inputs: this.#inputs(choice, words) }
      : result
        ? { story: setup && html`<p class="setup">${withCast(setup)}</p>` }
        : { messages: setup && spokenLine('setup', setup, withCast(setup)) };
    const ending = {
      ...view,
      code: isNamed ? view.code : undefined,
      takeaway: isNamed && this.isAnswered(choice) ? view.takeaway : undefined,
    };
    const { inStory, fold } = endingParts(ending, layoutOf(host)?.hasColumn ?? false, host.text);
    const links = this.#links(isShowingFix, fold?.title, this.#offeredExperiment(view));
    return html`${dock(result, this.#count, controls, host.text, { ...parts, ...(isShowingFix && { inputs: nothing, messages: inStory }), links, hasTerms: true, styles: decisionStyles })}
      ${isShowingFix && fold ? disclosure('decision-ending', fold.title, fold.content, this.#endingState) : nothing}`;
  }

  /** An Experiment shows the fix, so it follows the answer. One that a link opened stays open until the learner turns to the question. */
  #offeredExperiment<Facts>({ choice, experiment }: DecisionView<Facts>): FoldState | undefined {
    const hasTurned = choice.phase === 'start' || this.#newLink === linkOf(choice);
    this.#newLink = undefined;
    if (!experiment || experiment.hidesFix || this.isAnswered(choice) || (experiment.isOpen && !hasTurned)) return experiment;
    if (experiment.isOpen) queueMicrotask(() => experiment.onToggle(false));
    return undefined;
  }

  get #endingState(): FoldState {
    const onToggle = (isOpen: boolean): void => {
      this.#isEndingOpen = isOpen;
      this.#host.requestUpdate();
    };
    return { isOpen: this.#isEndingOpen, isLinked: true, onToggle };
  }

  #causeControls<Facts>({ choice: { decision, phase }, words }: DecisionView<Facts>): Controls {
    if (this.#isPending) return {};
    if (phase === 'start') return { due: words.cause?.ask };
    return { forward: { name: 'retry', label: this.#host.text.decision.retry, run: () => this.#go(startOf(decision), '[data-cause]') } };
  }

  #answerControls<Facts>({ choice, onward }: DecisionView<Facts>): Controls {
    if (!this.#hasRunRight(choice)) return {};
    const next = this.#followUp(choice.decision);
    // A follow-up without a start of its own is about the right option's run.
    const solved = () => this.#firstRun({ decision: choice.decision, option: choice.decision.right });
    const ask = (decision: Decision) =>
      this.#go(decision.start ? startOf(decision) : { decision, option: undefined, link: linkOf(solved()) }, '[data-cause], .due');
    return { forward: next ? { name: 'question', label: this.#host.text.decision.next, run: () => ask(next) } : onward };
  }

  #arrive(): void {
    this.#isPending = false;
    // The picture and the takeaway may have been rendered before the dock.
    queueMicrotask(() => this.#host.requestUpdate());
    if (this.#successor) this.#focus(this.#successor);
  }

  #record(choice: Choice, facts: unknown): void {
    const { decision, option, phase, isExperiment } = choice;
    if (!option && !phase && !isExperiment) this.#failures.set(decision, { facts, link: linkOf(choice) });
    if (option && (choice.crash || linkOf(choice) === decision.options[option]))
      this.#runs.set(decision, (this.#runs.get(decision) ?? new Map()).set(option, facts));
  }

  /** The failure stays above the question once a verdict has replaced it as the result. */
  #story<Facts>(choice: Choice, words: DecisionWords<Facts>): unknown {
    const failure = this.#failures.get(choice.decision)?.facts as Facts | undefined;
    return choice.option && failure !== undefined && !this.#hasRunRight(choice)
      ? html`<p class="setup">${withCast(words.failure(failure))}</p>`
      : nothing;
  }

  #harmless(decision: Decision): string[] {
    return this.#history.filter((it) => it.decision === decision && it.phase === 'harmless').map(linkOf);
  }

  #hasRunRight(choice: Choice): boolean {
    if (choice.isExperiment) return true;
    return (isRight(choice) && !this.#isPending) || this.#runs.get(choice.decision)?.has(choice.decision.right) === true;
  }

  #followUp({ followUp }: Decision): Decision | undefined {
    return this.#decisions.find(({ id }) => id === followUp);
  }

  #go(choice: Choice, successor?: string): void {
    this.#history.push(choice);
    this.#isComparing = false;
    this.#isEndingOpen = false;
    this.#isPending = true;
    this.#successor = successor;
    this.#count += 1;
    this.#newLink = linkOf(choice);
    this.#open(linkOf(choice), choice);
    this.#host.requestUpdate();
  }

  #undo({ decision, option }: Choice): void {
    this.#history.pop();
    const previous = this.#history.pop() ?? (option ? { decision, option: undefined } : startOf(decision));
    this.#go(previous);
    if (this.player.isPlaying) this.player.skip();
  }

  #firstRun(choice: Choice): Choice {
    const failure = this.#failures.get(choice.decision);
    return failure ? withOwnCrash(choice, failure.link, this.pointsOf) : choice;
  }

  #choose(choice: Choice): void {
    this.#go(this.#firstRun(choice), isRight(choice) ? '[data-forward]' : undefined);
    if (isRight(choice)) layoutOf(this.#host)?.onDecided?.(choice.decision.id);
  }

  /** A run takes seconds, so the focus stays where it is if the reader has meanwhile left for the host page or a dialog. */
  #focus(selector: string): void {
    const host = this.#host;
    void host.updateComplete.then(() => {
      const isElsewhere = !host.matches(':focus-within') && !document.activeElement?.matches('body, dlq-panel');
      if (isElsewhere || host.renderRoot.querySelector(`dlq-share, :is(${selector}):focus`)) return;
      const inPlace = host.renderRoot.querySelector<HTMLElement>(selector);
      if (inPlace) inPlace.focus({ preventScroll: true });
      else layoutOf(host)?.focusPanel(selector);
    });
  }

  /** Once the right option has run, the forward button takes its place, except beside the failure. */
  #inputs<Facts>(choice: Choice, words: DecisionWords<Facts>): TemplateResult {
    const { decision } = choice;
    const isSettled = this.#hasRunRight(choice);
    const button = (id: string) => {
      const facts = id === decision.right ? undefined : (this.#runs.get(decision)?.get(id) as Facts | undefined);
      const { label, isPartial } = words.options[id] ?? {};
      return { id, label, isPartial, result: facts === undefined ? undefined : words.result(facts) };
    };
    const ids = Object.keys(decision.options).filter((id) => !isSettled || !choice.option || id !== decision.right);
    return optionButtons(choice, words.question, ids.map(button), (option) => this.#choose({ decision, option }));
  }

  /** A narrow panel has room for them only once the options are gone, or to close Experiment. */
  #links(isShowingFix: boolean, endingTitle: string | undefined, experiment: FoldState | undefined): unknown {
    const host = this.#host;
    if (!isShowingFix && !experiment) return nothing;
    const compare = (): void => {
      this.#isComparing = true;
      host.requestUpdate();
      this.#focus('[data-option]');
    };
    const opener = (action: string, label: string, name: string, { isOpen, onToggle }: FoldState) => {
      const toggle = async (): Promise<void> => {
        onToggle(!isOpen);
        await host.updateComplete;
        const fold = isOpen ? null : host.renderRoot.querySelector<HTMLDetailsElement>(`.${name}`);
        fold?.querySelector('summary')?.focus({ preventScroll: true });
        if (fold) scrollToFold(fold);
      };
      return html`<button data-action=${action} data-opens=${name} aria-expanded=${isOpen} @click=${toggle}>${label}</button>`;
    };
    return html`<div class="decision-links" ?data-optional=${!isShowingFix && !experiment?.isOpen}>
      ${isShowingFix ? html`<button data-action="others" @click=${compare}>${host.text.decision.others}</button>` : nothing}
      ${isShowingFix && endingTitle ? opener('systems', endingTitle, 'decision-ending', this.#endingState) : nothing}
      ${experiment && opener('experiment', host.text.experiment, 'experiment', experiment)}
    </div>`;
  }
}

/** The picture's caption: the chosen option, or the unfixed design. */
export const captionOf = <Facts>({ option }: Choice, words: DecisionWords<Facts>): string =>
  words.options[option ?? '']?.label ?? words.unfixed;

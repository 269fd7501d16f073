// The decision step: asks for the fix, opens the chosen option's run, and names the idea after the right one.
import { html, nothing, type TemplateResult } from 'lit';
import type { Announcement } from '../answer.ts';
import type { Controls, LabAction } from '../control-bar.ts';
import { dock } from '../dock.ts';
import type { LabShell } from '../lab-shell.ts';
import { layoutOf } from '../stop-layout.ts';
import { optionButtons } from './options.ts';
import { decisionStyles } from './styles.ts';
import { type Choice, choiceAt, type Decision, type DecisionWords, isRight, linkOf } from './table.ts';

export interface DecisionView<Facts> {
  choice: Choice;
  words: DecisionWords<Facts>;
  /** Undefined while the run is being computed. */
  facts: Facts | undefined;
  /** The forward button after the last decision. */
  onward: LabAction;
  share: () => void;
  /** Reset tries this first: it reopens a host page's `start`, or returns false. */
  reopenStart?: () => boolean;
}

export class DecisionStep {
  readonly #host: LabShell;
  readonly #decisions: readonly Decision[];
  readonly #open: (link: string) => void;

  /** What the learner chose, oldest first. */
  #history: Choice[] = [];
  /** The facts of each option that has run, by decision. */
  readonly #runs = new Map<Decision, Map<string, unknown>>();
  /** The facts of each failure that has been shown. */
  readonly #failures = new Map<Decision, unknown>();
  #isComparing = false;
  #count = 0;

  /** `open` shows the run of a link, as the learner's step. */
  constructor(host: LabShell, decisions: readonly Decision[], open: (link: string) => void) {
    this.#host = host;
    this.#decisions = decisions;
    this.#open = open;
  }

  /** The choice whose run has this link, without a view suffix. Undefined for any other run. */
  at(link: string): Choice | undefined {
    const latest = this.#history.at(-1);
    return latest && linkOf(latest) === link ? latest : choiceAt(this.#decisions, link);
  }

  /** Whether the right option has run, here and in any follow-up. Until then, nothing on the page names the idea. */
  isAnswered(choice: Choice): boolean {
    const next = this.#followUp(choice.decision);
    return next ? this.isAnswered({ decision: next, option: undefined }) : this.#hasRunRight(choice);
  }

  /** Shows the failure, and asks again. */
  restart(decision: Decision): void {
    for (let it: Decision | undefined = decision; it; it = this.#followUp(it)) this.#runs.delete(it);
    this.#history = [];
    this.#go({ decision, option: undefined });
  }

  /** The forward button of a run that is neither the failure nor an option. */
  backTo(decision: Decision): LabAction {
    return { name: 'question', label: this.#host.text.decision.back, run: () => this.#go({ decision, option: undefined }) };
  }

  dock<Facts>({ choice, words, facts, onward, share, reopenStart }: DecisionView<Facts>): unknown {
    const { decision, option } = choice;
    const { text } = this.#host;
    const runs = (this.#runs.get(decision) ?? new Map()) as Map<string, Facts>;
    if (option && facts !== undefined) this.#runs.set(decision, runs.set(option, facts));
    const isSettled = this.#hasRunRight(choice);
    const next = this.#followUp(decision);
    const nextQuestion = next && {
      name: 'question',
      label: text.decision.next,
      run: () => this.#go({ decision: next, option: undefined }),
    };
    const controls: Controls = {
      ...(isSettled ? { forward: nextQuestion ?? onward } : { due: words.question }),
      undo: { isEnabled: option !== undefined || this.#history.length > 1, run: () => this.#undo(decision) },
      reset: { run: () => reopenStart?.() || this.restart(this.#decisions.find(({ followUp }) => followUp === decision.id) ?? decision) },
      share: { run: share },
    };
    const inputs = isRight(choice) && !this.#isComparing ? this.#links(choice) : this.#options(choice, words, runs, isSettled);
    const result = facts === undefined ? undefined : announcement(choice, words, facts);
    const story = isSettled ? nothing : this.#story(choice, words, facts);
    return dock(result, this.#count, controls, text, { story, inputs, styles: decisionStyles });
  }

  /** The failure stays above the question once a verdict has replaced it as the result. */
  #story<Facts>({ decision, option }: Choice, words: DecisionWords<Facts>, facts: Facts | undefined): unknown {
    if (!option && facts !== undefined) this.#failures.set(decision, facts);
    const failure = this.#failures.get(decision) as Facts | undefined;
    return option && failure !== undefined ? html`<p class="setup">${words.failure(failure)}</p>` : nothing;
  }

  #hasRunRight(choice: Choice): boolean {
    return isRight(choice) || this.#runs.get(choice.decision)?.has(choice.decision.right) === true;
  }

  #followUp({ followUp }: Decision): Decision | undefined {
    return this.#decisions.find(({ id }) => id === followUp);
  }

  #go(choice: Choice): void {
    this.#history.push(choice);
    this.#isComparing = false;
    this.#count += 1;
    this.#open(linkOf(choice));
    this.#host.requestUpdate();
  }

  #undo(decision: Decision): void {
    this.#history.pop();
    this.#go(this.#history.pop() ?? { decision, option: undefined });
  }

  #choose(choice: Choice): void {
    this.#go(choice);
    if (!isRight(choice)) return;
    layoutOf(this.#host)?.onDecided?.(choice.decision.id);
    this.#focus('[data-forward]');
  }

  /** For when the pressed button goes away. */
  #focus(selector: string): void {
    const host = this.#host;
    void host.updateComplete.then(() => {
      const inPlace = host.renderRoot.querySelector<HTMLElement>(`.dock ${selector}`);
      if (inPlace) inPlace.focus({ preventScroll: true });
      else layoutOf(host)?.focusPanel(selector);
    });
  }

  /** Once the right option has run, the forward button takes its place. */
  #options<Facts>({ decision, option }: Choice, words: DecisionWords<Facts>, runs: Map<string, Facts>, isSettled: boolean): TemplateResult {
    const button = (id: string) => {
      const facts = runs.get(id);
      return { id, label: words.options[id]?.label, result: facts === undefined ? undefined : words.result(facts) };
    };
    const ids = Object.keys(decision.options).filter((id) => !isSettled || id !== decision.right);
    return optionButtons({ decision, option }, words.question, ids.map(button), (id) => this.#choose({ decision, option: id }));
  }

  #links(choice: Choice): TemplateResult {
    const host = this.#host;
    const compare = (): void => {
      this.#isComparing = true;
      host.requestUpdate();
      this.#focus('[data-option]');
    };
    const showSystems = (): void => {
      const takeaway = host.renderRoot.querySelector('.takeaway');
      takeaway?.querySelector('details')?.setAttribute('open', '');
      takeaway?.querySelector('summary')?.focus({ preventScroll: true });
      takeaway?.scrollIntoView({ block: 'start' });
    };
    return html`<div class="decision-links">
      <button data-action="others" @click=${compare}>${host.text.decision.others}</button>
      ${this.isAnswered(choice) && !host.compact && !layoutOf(host)?.hasColumn ? html`<button data-action="systems" @click=${showSystems}>${host.text.takeaway.systems}</button>` : nothing}
    </div>`;
  }
}

function announcement<Facts>(choice: Choice, words: DecisionWords<Facts>, facts: Facts): Announcement {
  const chosen = words.options[choice.option ?? ''];
  if (!chosen) return { code: '', words: words.failure(facts), tone: '' };
  return {
    code: '',
    verdict: chosen.verdict,
    words: chosen.why(facts),
    isPartial: chosen.isPartial,
    tone: isRight(choice) ? 'good' : 'held',
  };
}

/** The picture's caption: the chosen option, or the unfixed design. */
export const captionOf = <Facts>({ option }: Choice, words: DecisionWords<Facts>): string =>
  words.options[option ?? '']?.label ?? words.unfixed;

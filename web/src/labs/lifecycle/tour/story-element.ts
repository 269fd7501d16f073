// The tour "Why each gate exists": the learner reads the evidence, holds or redrives, and sees what follows without and with the gate.
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { LifecycleEngine } from '../lifecycle-client.ts';
import type { LabScreen, Transition } from '../../../core/view.ts';
import { diagram } from '../../../ui/diagram/diagram.ts';
import { narrow, wide } from '../../../ui/diagram/geometry.ts';
import { animateMessage } from '../../../ui/diagram/motion.ts';
import { labWords } from '../words.en.ts';
import type { LabAction } from '../../../ui/control-bar.ts';
import { dock } from '../../../ui/dock.ts';
import { labHeading } from '../../../ui/heading.ts';
import { LabShell } from '../../../ui/lab-shell.ts';
import { type Case, type Choice, cases, indexOfAnchor, RECAP, type Step } from './cases.ts';
import { evidence } from './evidence.ts';
import { exhibit } from './exhibit.ts';
import { customer, drawnView, movedSince, resultOf } from './outcome.ts';
import { casePicker, type Overview, recap, score } from './overview.ts';
import { markOver, RESUME, saveAnchor, saveAnswers, savedAnchor, savedAnswers } from './progress.ts';
import { styles } from './styles.ts';
import { type StoryText, storyTexts } from './words.en.ts';

/** The width in pixels from which the wide diagram fits. */
const WIDE = 590;

interface Frame {
  step: Step;
  screen: LabScreen;
  /** What the evidence panel shows: after a redrive, still the inputs that it was decided on. */
  inputs: LabScreen;
}

@customElement('dlq-lab-story')
export class StoryElement extends LabShell {
  static override styles = styles;


  @state() private index = 0;
  /** The steps taken in this case; empty in the recap. */
  @state() private frames: Frame[] = [];
  @state() private geometry = wide;

  #engine: LifecycleEngine | undefined;
  #sentBody = '';
  #motion: Animation | undefined;
  readonly #answers = savedAnswers();
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#fit()));

  override connectedCallback(): void {
    super.connectedCallback();
    this.#fit();
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  #fit(): void {
    this.geometry = this.offsetWidth >= WIDE ? wide : narrow;
  }

  protected async boot(): Promise<void> {
    this.#engine = await LifecycleEngine.load();
    this.#sentBody = this.#engine.run({ open: '1.lifecycle.' }).view.record.body.canonical;
    this.#openStart();
  }

  /** The lab is one click away, and nothing is requested once the tour is ready. */
  protected override async bootRest(): Promise<void> {
    await Promise.all([import('../lifecycle-lab.ts'), import('../tools.ts')]);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.#engine) this.#openStart();
  }

  #openStart(): void {
    const unanswered = cases.find(({ name }) => !this.#answers.has(name));
    const anchor = this.start.link || (savedAnchor() ?? RESUME);
    this.#open(indexOfAnchor(anchor === RESUME ? (unanswered?.anchor ?? RECAP) : anchor));
  }

  #open(index: number): void {
    const opened = cases[index];
    this.index = index;
    this.frames = [];
    if (opened) {
      this.#show(opened.links.queued ? 'queued' : 'evidence');
      saveAnchor(opened.anchor);
    } else markOver();
    this.setLink(index === 0 ? 'story' : (opened?.anchor ?? RECAP));
  }

  /** Opens a case at the learner's request. Reading starts again at its title. */
  readonly #visit = (index: number): void => {
    this.#open(index);
    void this.updateComplete.then(() => this.focus());
  };

  /** A new question starts at its title, so that a repeated Enter cannot answer it. */
  override focus(): void {
    if (this.frames.length > 1 && this.frames.at(-1)?.step !== 'evidence') super.focus();
    else this.renderRoot.querySelector<HTMLElement>('h3[tabindex]')?.focus();
  }

  #show(step: Step): void {
    const current = cases[this.index];
    const link = current?.links[step];
    if (!this.#engine || !link) return;
    const screen = this.#engine.run({ open: link });
    const before = this.frames.findLast((frame) => frame.step !== 'hold')?.inputs ?? screen;
    const hasNewInputs = step === 'queued' || step === 'evidence' || step === 'fixed' || screen.is_holding;
    this.frames = [...this.frames, { step, screen, inputs: hasNewInputs ? screen : before }];
    void this.#animate(movedSince(before, screen));
  }

  async #animate(moved: Transition[]): Promise<void> {
    await this.updateComplete;
    this.#motion?.cancel();
    const message = this.renderRoot.querySelector('.message');
    if (message) this.#motion = animateMessage(message, moved, this.geometry);
  }

  /** Only the first choice in a case is scored. */
  #choose({ name }: Case, choice: Choice): void {
    // Another tab may have answered since this one opened.
    for (const [answered, saved] of savedAnswers()) this.#answers.set(answered, saved);
    if (!this.#answers.has(name)) this.#answers.set(name, choice);
    saveAnswers(this.#answers, cases.every((it) => this.#answers.has(it.name)));
    this.#show(choice);
  }

  readonly #undo = (): void => {
    this.frames = this.frames.slice(0, -1);
    void this.#animate([]);
  };

  readonly #reset = (): void => {
    this.#answers.clear();
    saveAnswers(this.#answers, false);
    this.#visit(0);
  };

  readonly #leave = (): void => {
    markOver();
    this.dispatchEvent(new CustomEvent('dlq-lab-free'));
  };

  #actions(current: Case, step: Step, { actions }: StoryText): LabAction[] {
    const { moves, actions: shared } = this.text;
    const to = (target: Step, name: string, label: string, isPrimary = true) => ({ name, label, isPrimary, run: () => this.#show(target) });
    const choice = (name: Choice, label: string) => ({ name, label, run: () => this.#choose(current, name) });
    const next = { name: 'next', label: cases[this.index + 1] ? actions.next : actions.recap, isPrimary: true, run: () => this.#visit(this.index + 1) };
    const onward = current.links.fixed ? to('fixed', 'fix', actions.fix) : next;
    switch (step) {
      case 'queued':
        return [to('evidence', 'receive', actions.deliver)];
      case 'evidence':
        return [choice('hold', shared.hold), choice('redrive', moves.redrive)];
      case 'hold':
        return [onward, to('redrive', 'what-if', actions.whatIf, false)];
      case 'redrive':
        return [current.links.gated ? to('gated', 'gate', current.name === 'final' ? actions.finalGates : actions.gate) : next];
      case 'gated':
        return [onward];
      case 'fixed':
        return [to('recovered', 'redrive', moves.redrive)];
      case 'recovered':
        return [next];
    }
  }

  #board(current: Case, { step, screen, inputs }: Frame, words: StoryText): TemplateResult {
    const { text, geometry, frames } = this;
    const lab = labWords[this.language];
    const own = words.cases[current.name];
    const { state, original_operation_id } = screen.view.record;
    const isDecided = step !== 'queued' && step !== 'evidence';
    const setup = step === 'queued' ? words.intro : own.setup(original_operation_id);
    const refusal = screen.path.find(({ refused_by }) => refused_by);
    const path = screen.path.filter((transition) => transition !== refusal);
    const controls = { actions: this.#actions(current, step, words), undo: { run: this.#undo, isEnabled: frames.length > 1 }, share: { run: this.share } };
    const { name } = current;
    // The diagram returns when the message moves.
    const picture =
      name !== 'dead_letter' && (step === 'evidence' || step === 'hold')
        ? exhibit({ name, view: screen.view, sentBody: this.#sentBody, geometry, showsClue: isDecided }, words)
        : diagram({ screen: { ...screen, path, view: drawnView(step, screen) }, geometry, next: refusal, goal: undefined }, text.lab.picture(state, text.states[state]), lab);
    return html`<div class="board" data-case=${current.name}>
      <div class="card stage">
        <div class="brief">
          <h3 tabindex="-1" aria-describedby="brief">${words.count(this.index + 1, cases.length)}: ${own.title}</h3>
          <p id="brief" aria-live=${isDecided ? 'polite' : 'off'}>${isDecided ? own.takeaway : setup}</p>
        </div>
        ${picture}
        ${customer(screen, step === 'hold' && current.correct !== step, text, lab, words)}
      </div>
      ${evidence(inputs, isDecided, text, lab, words)} ${dock(resultOf(current, step, screen, lab, words), frames.length, controls, text)}
    </div>`;
  }

  protected content(): TemplateResult {
    const words = storyTexts[this.language];
    const [current, frame] = [cases[this.index], this.frames.at(-1)];
    const overview: Overview = { answers: this.#answers, current: this.index, words, open: this.#visit };
    const leave = { name: 'leave', label: words.actions.leave, isPrimary: true, run: this.#leave };
    const { nextPage } = this;
    const last = nextPage ? { name: 'next-page', label: nextPage.label, isPrimary: true, run: () => location.assign(nextPage.href) } : leave;
    const parts =
      current && frame
        ? [labHeading(words.title, words.setup, html`<button class="link-button" @click=${leave.run}>${leave.label}</button>`), this.#board(current, frame, words), casePicker(overview)]
        : [labHeading(words.title, nextPage ? words.beforeLesson : words.ending), recap(overview), dock({ code: '', words: score(overview), tone: '' }, 0, { actions: [last], reset: { run: this.#reset }, share: { run: this.share } }, this.text)];
    return html`<section class="tour ${this.compact ? 'compact' : ''}" aria-label=${words.title}>${parts}</section>`;
  }
}

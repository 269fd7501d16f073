// The flow lab's element: renders its session as a decision, a comparison or an exercise.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { isRefused } from '../../core/refused.ts';
import { type FlowView, type Scene, scenes } from '../../core/types/flow.ts';
import type { Ending } from '../../ui/decision/ending.ts';
import { tell } from '../../ui/lab.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { dock, dockOutlet, slottedDock } from '../../ui/shell/dock.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { compactSetup, labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import { readView } from '../../ui/shell/link-view.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { layoutOf } from '../../ui/shell/stop-layout.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { withLessonNames } from './figures-panel.ts';
import { fixedAt } from './fix.ts';
import { type Flows, startFlows } from './flow-client.ts';
import type { Lessons } from './lessons.ts';
import { viewFields } from './link-view.ts';
import type { Limits } from './mode.ts';
import { panels, runPanel } from './panels.ts';
import { Session } from './session.ts';
import './stage.ts';
import type { StageCallbacks } from './stage.ts';
import { styles } from './styles.ts';
import type { ShownRun } from './timeline.ts';
import { type Units, unitsOf } from './units.ts';
import { type FlowText, flowTexts } from './words.en.ts';

const DEFAULT_SCENE: Scene = 'poison';

const SPEEDS = [0.5, 1, 2, 4];

const isScene = (link: string): boolean => scenes.includes(link as Scene);

@customElement('dlq-lab-flow')
export class FlowLabElement extends LabShell {
  static override styles = styles;

  /** Makes the lab an exercise. It is read when the lab loads. */
  @property({ attribute: false }) limits: Limits | undefined;
  /** The exercise's worker. Without it, the lab starts its own. */
  @property({ attribute: false }) flows: Flows | undefined;
  /** Inside a compact exercise, which must fit one screen. */
  @property({ type: Boolean }) dense = false;

  @state() private speed = 1;
  /** A decision's Experiment is open. It has the dials, and a second fold with the panels. */
  @state() private showsDials = false;

  readonly #session = new Session(this);
  #course: typeof import('./lesson-panel.ts') | undefined;
  #firstRun: Promise<void> | undefined;
  #wasDetached = false;

  get #words(): FlowText {
    return flowTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  get #lessons(): Lessons | undefined {
    return this.#course?.lessonTexts[this.language];
  }

  get hasInvalidInput(): boolean {
    return this.#session.forms.isInvalid;
  }

  /** Runs what is in an exercise's form. */
  submit(): Promise<void> {
    return this.#session.forms.submit();
  }

  override focus(options?: FocusOptions): void {
    const stage = this.renderRoot.querySelector<HTMLElement>('dlq-lab-flow-stage');
    if (stage) stage.focus();
    else super.focus(options);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    // Moving the element closes its worker.
    if (this.#wasDetached) this.boot().catch((error: unknown) => tell.failed(this, error));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#wasDetached = true;
    if (this.#session.worker !== this.flows) this.#session.worker?.close();
    this.#session.worker = undefined;
  }

  protected async boot(): Promise<void> {
    const session = this.#session;
    const { limits } = this;
    if (limits) session.mode = { kind: 'exercise', limits };
    session.connect(this.flows ?? startFlows());
    const [catalogue, course] = await Promise.all([
      session.ask((worker) => worker.catalogue()),
      limits ? undefined : import('./lesson-panel.ts'),
    ]);
    if (!catalogue) return;
    this.#course = course;
    session.decisions ??= course && new course.FlowDecisions(session);
    session.forms.parameters = catalogue[1];
    const { link, choice, timeline } = session;
    this.#firstRun = link
      ? session.apply({ open: link }, { suffix: timeline.opening, choice })
      : this.#open(this.start.link || DEFAULT_SCENE);
  }

  /** The lab is on screen during its first run, so that a long one can be stopped. */
  protected override async bootRest(): Promise<void> {
    await this.#firstRun;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link && this.#session.view) void this.#open(this.start.link);
  }

  async #open(start: string): Promise<void> {
    const session = this.#session;
    if (isScene(start)) return session.begin(start);
    const read = readView(start, viewFields);
    if (!isRefused(read)) {
      if (read.view.dialed) this.showsDials = true;
      return session.apply({ open: read.link }, { suffix: read.view });
    }
    if (!session.view) await session.begin(DEFAULT_SCENE);
    this.rejectLink(start, read);
  }

  readonly #reset = (): void => {
    const session = this.#session;
    const scene = session.view?.scene ?? DEFAULT_SCENE;
    if (session.mode.kind === 'exercise') void session.apply({ open: this.start.link });
    else if (!this.reopenStart(scene)) void session.begin(scene);
  };

  protected override omitted(): string {
    const { forms, isComplete, analysis } = this.#session;
    return describeOmissions({ refused: forms.isInvalid, stopped: !isComplete, flowPanels: analysis.isOpen }, this.language);
  }

  protected override menu(): Menu | undefined {
    const session = this.#session;
    const entries = this.#lessons && this.#course?.menuEntries(this.#lessons, this.#words);
    return entries && { kind: 'scenario', entries, current: session.view?.scene, open: (scene) => void session.begin(scene) };
  }

  protected content(): TemplateResult | undefined {
    const session = this.#session;
    const { view, timeline, decisions, forms, analysis, isBusy } = session;
    if (!view) return undefined;
    const isExercise = session.mode.kind === 'exercise';
    const lessons = this.compact ? undefined : this.#lessons;
    // The title belongs to the scenario on screen, which follows the picker once its run is ready.
    const shown = timeline.shown?.view ?? view;
    const scene = decisions?.scene ?? shown.scene;
    const opening = shown.is_shipped ? this.#lessons?.[scene].setup : this.#words.customized;
    const setup = decisions?.scene || isExercise ? '' : (opening ?? '');
    const isStarting = !isExercise && !decisions?.scene && !timeline.shown && !session.isSlow;
    return html`<div class="flow ${isExercise ? 'limited' : ''}" aria-busy=${isBusy}>
      ${lessons ? labHeading(lessons[scene].title, setup, this.picker()) : compactSetup(setup)}
      ${forms.refusal && !isExercise && !analysis.isOpen ? html`<p class="problem" role="alert">${this.#words.refusals[forms.refusal]}</p>` : nothing}
      ${isStarting ? this.#starting(scene) : this.#picture(view, scene)} ${timeline.shown ? nothing : dockOutlet}
      ${session.isSlow && !session.isDone ? runPanel(session, this.#words, this.#units) : nothing}
      ${(this.compact && !isExercise) || (isStarting && !analysis.isOpen) ? nothing : this.#experiment(view)}
    </div>`;
  }

  #starting(scene: Scene): TemplateResult {
    return html`<p class="card starting" role="status"><b>${this.#lessons?.[scene].title}</b> ${this.text.chrome.loading}</p>`;
  }

  #ending(scene: Scene): Ending['takeaway'] {
    return this.#lessons && this.#course?.lessonEnding(scene, this.#lessons, this.#checklist());
  }

  get #fold(): FoldState {
    const { analysis, decisions } = this.#session;
    const isLinked = decisions?.scene !== undefined;
    const onToggle = (isOpen: boolean): void => {
      this.showsDials = isOpen;
      // Until the question is answered there are no dials, so the panels open at once.
      if (!isOpen || !isLinked || !decisions?.isAnswered) analysis.onToggle(isOpen);
    };
    return { isOpen: analysis.isOpen || (isLinked && this.showsDials), isLinked, hidesFix: true, onToggle };
  }

  /** The panels keep their place when a change leaves the decision, and so their focus. Only the second fold's summary goes. */
  #experiment(view: FlowView): TemplateResult {
    const { analysis, decisions } = this.#session;
    const onInnerToggle = ({ target }: Event): void => analysis.onToggle((target as HTMLDetailsElement).open);
    const content = html`${decisions?.dials()}
      <details class="experiment inner" ?data-folds=${decisions?.scene !== undefined} ?open=${analysis.isOpen} @toggle=${onInnerToggle}>
        <summary>${this.#words.details}</summary>
        ${analysis.isOpen ? this.#panels(view) : nothing}
      </details>`;
    return experiment(this.#fold.isOpen ? content : nothing, this.text, this.#fold);
  }

  #picture(view: FlowView, scene: Scene): unknown {
    const { mode, decisions, timeline, forms, isSlow } = this.#session;
    if (mode.kind === 'exercise') {
      const [words, units] = [this.#words, this.#units];
      const form = html`<div class="card moves">${forms.settings(view, words, units)} ${forms.actions(view, words, units)}</div>`;
      if (mode.limits.hasOwnPicture) return form;
      return timeline.shown ? this.#stage(timeline.shown, {}, form) : html`<p class="card">${this.text.chrome.loading}</p>`;
    }
    if (decisions?.scene) {
      const around = { takeaway: this.#ending(scene), experiment: this.compact ? undefined : this.#fold };
      return decisions.render({ ...around, onward: this.#onwardFrom(scene, decisions.restart), share: this.share });
    }
    if (timeline.shown) return this.#comparison(timeline.shown);
    return isSlow ? dock(undefined, 0, { forward: this.onward(this.#reset), reset: { run: this.#reset } }, this.text) : nothing;
  }

  #comparison(shown: ShownRun): TemplateResult {
    const session = this.#session;
    const { scene } = shown.view;
    // Another run of a decision's scenario leads back to its question.
    const decision = scene === session.view?.scene ? session.decisions?.of(scene) : undefined;
    const onward = decision ? session.decisions?.step.backTo(decision) : this.#onwardFrom(scene, () => void session.begin(scene));
    const ending = this.compact ? undefined : this.#ending(scene);
    const slotted = ending && html`<div slot="ending">${takeaway(ending.words, this.text, ending.sources)}${ending.more}</div>`;
    return this.#stage(shown, { onward, undo: () => void session.apply({ go: 'back' }), share: this.share }, slotted);
  }

  /** A second press while the next scenario is computed must not skip it. */
  #onwardFrom(shown: Scene, restart: () => void): LabAction {
    const chosen = this.#session.view?.scene ?? shown;
    if (shown === chosen) return this.onward(restart);
    return { name: 'next-entry', label: this.text.actions.next(this.#lessons?.[chosen].title ?? ''), run: () => {} };
  }

  #stage(shown: ShownRun, controls: Pick<StageCallbacks, 'onward' | 'undo' | 'share'>, slotted?: TemplateResult): TemplateResult {
    const { timeline, analysis, mode } = this.#session;
    const { inject, applyFix, showFullRun, onStageView } = timeline;
    const on: StageCallbacks = {
      ...controls,
      inject,
      applyFix,
      showFullRun,
      reset: this.#reset,
      select: analysis.select,
      show: onStageView,
    };
    return html`<dlq-lab-flow-stage
      ?dense=${this.dense}
      .language=${this.language}
      .text=${this.text}
      .lesson=${this.#lessons?.[shown.view.scene]}
      .view=${shown.view}
      .tracks=${shown.tracks}
      .span=${timeline.span}
      .initialTime=${analysis.at}
      .isFullRun=${timeline.isFullRun}
      .isExercise=${mode.kind === 'exercise'}
      .autoplay=${!this.isUntouched || (this.layout !== undefined && isScene(this.start.link))}
      .fixedAt=${fixedAt(shown.view)}
      .beforeFix=${shown.beforeFix?.track}
      .restored=${shown.restored}
      .canUndo=${timeline.undoable > 0}
      .speed=${this.speed}
      .hasPlayback=${analysis.isOpen || !layoutOf(this)}
      .on=${on}
    >${slotted}${slottedDock(dockOutlet)}</dlq-lab-flow-stage>`;
  }

  #checklist(): unknown {
    return this.way ? html`<a class="way" href=${`${this.way('learn')}#checklist`}>${this.#words.checklist}</a>` : nothing;
  }

  #panels(view: FlowView): unknown {
    const session = this.#session;
    return guard([session.revision, this.text], () => {
      // A lesson's names describe the scenario's original settings.
      const names = view.is_shipped && this.#lessons?.[view.scene].worlds;
      const words = names ? withLessonNames(this.#words, view, names) : this.#words;
      return panels(session, view, session.choice || session.limits?.hasOwnPicture ? nothing : this.#speedField(), words, this.#units);
    });
  }

  #speedField(): TemplateResult {
    const onChange = ({ target }: Event): void => {
      this.speed = Number((target as HTMLSelectElement).value);
    };
    return html`<label class="field speed">
      <span>${this.#words.speed}</span>
      <select @change=${onChange}>${SPEEDS.map((speed) => html`<option value=${speed} ?selected=${speed === this.speed}>× ${speed}</option>`)}</select>
    </label>`;
  }
}

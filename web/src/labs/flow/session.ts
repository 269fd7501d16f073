// The flow lab's scenario and its run: sends each action to the worker, and drops the answers that a later action has outdated.
import type { Refused } from '../../core/refused.ts';
import { NotLoaded } from '../../core/remote.ts';
import type { FlowView } from '../../core/types/flow.ts';
import { type Choice, isRight, linkOf, startOf } from '../../ui/decision/table.ts';
import { tell } from '../../ui/lab.ts';
import { brokenLink, type LabShell } from '../../ui/shell/lab-shell.ts';
import { ViewLink, withView } from '../../ui/shell/link-view.ts';
import { Analysis } from './analysis.ts';
import type { FlowDecisions } from './decision/flow-decisions.ts';
import { fixedAt } from './fix.ts';
import type { Run, SceneAction, Span, Stand } from './flow-answers.ts';
import type { Flows } from './flow-client.ts';
import { Forms } from './forms.ts';
import { type FlowLinkView, fitsRun } from './link-view.ts';
import type { Limits, Mode } from './mode.ts';
import { Timeline } from './timeline.ts';

/** A run with more messages, in all its systems, waits for the Run button. */
const LARGE = 3_000_000;

/** A run with more messages can be paused and stopped. */
const SLOW = 600_000;

interface ActionContext {
  /** The time range to show after an action within the run. */
  span?: Span;
  suffix?: FlowLinkView | undefined;
  /** Step 1 and the failure are the same run, so a link cannot tell them apart. */
  choice?: Choice | undefined;
}

const withoutVariants = (view: FlowView): FlowView => ({
  ...view,
  worlds: view.worlds.slice(0, 1),
  compared: view.compared.filter(([world]) => world === 0),
});

export class Session {
  readonly host: LabShell;
  readonly viewLink: ViewLink;
  readonly forms = new Forms(this);
  readonly timeline = new Timeline(this);
  readonly analysis = new Analysis(this);

  worker: Flows | undefined;
  decisions: FlowDecisions | undefined;
  /** Of the latest action. The previous picture stays until the new one is ready. */
  mode: Mode = { kind: 'comparison' };
  view: FlowView | undefined;
  link = '';
  runs: Run[] = [];
  /** Defined while the worker runs. */
  progress: { percent: number; isPaused: boolean; isStopped: boolean } | undefined;
  /** The runs were not stopped before their end. */
  isComplete = true;
  /** Changes with the state, but not with a frame of playback. */
  revision = 0;

  #actions = 0;
  #answered = 0;
  /** What the last step event said. */
  #wasFixed = false;

  constructor(host: LabShell) {
    this.host = host;
    this.viewLink = new ViewLink(host, () => this.timeline.suffix);
  }

  get limits(): Limits | undefined {
    return this.mode.kind === 'exercise' ? this.mode.limits : undefined;
  }

  get choice(): Choice | undefined {
    return this.mode.kind === 'decision' ? this.mode.choice : undefined;
  }

  get length(): number {
    return this.view?.settings.find(({ code }) => code === 'length')?.value ?? 1;
  }

  get messages(): number {
    return (this.view?.worlds ?? []).reduce((sum, { messages }) => sum + messages, 0);
  }

  get isLarge(): boolean {
    return this.messages > LARGE;
  }

  /** A decision's run is short, although a burst inflates its estimate. */
  get isSlow(): boolean {
    return this.mode.kind !== 'decision' && this.messages > SLOW;
  }

  get isDone(): boolean {
    return !this.progress && this.runs.length > 0 && this.isComplete;
  }

  get isBusy(): boolean {
    return this.#answered !== this.#actions || this.progress?.isPaused === false || this.timeline.isLoading;
  }

  changed(): void {
    this.revision += 1;
    this.host.requestUpdate();
  }

  /** Returns a test of whether another action has been sent since. */
  checkpoint(): () => boolean {
    const actions = this.#actions;
    return () => actions !== this.#actions;
  }

  connect(worker: Flows): void {
    this.worker = worker;
    worker.onProgress = ({ percent }) => {
      if (this.progress) this.progress.percent = percent;
      this.changed();
    };
  }

  /** Undefined once the worker is closed or has crashed. */
  async ask<Answer>(call: (worker: Flows['call']) => Promise<Answer>): Promise<Answer | undefined> {
    if (!this.worker) return undefined;
    try {
      return await call(this.worker.call);
    } catch (error) {
      if (error instanceof DOMException) return undefined;
      if (error instanceof NotLoaded) throw error;
      this.worker?.close();
      this.worker = undefined;
      tell.crashed(this.host, { error, link: this.link, kept: undefined });
      return undefined;
    }
  }

  /** Opens a scenario by name: at step 1, if it has a decision. */
  begin(scene: string): Promise<void> {
    const decision = this.decisions?.of(scene);
    return decision ? this.apply({ open: decision.failure }, { choice: startOf(decision) }) : this.apply({ begin: scene });
  }

  /** Applies an action, and runs the scenario again if it has changed. */
  async apply(action: SceneAction, { span = this.timeline.span, suffix, choice }: ActionContext = {}): Promise<void> {
    const { timeline, host } = this;
    const { isUntouched } = host;
    this.#actions += 1;
    const isOutdated = this.checkpoint();
    host.requestUpdate();
    const reply = await this.ask((worker) => worker.do(action));
    if (reply) this.forms.updateDrafts(action, reply.fault);
    const isDialed = reply && suffix?.dialed && !reply.badLink;
    const experiment = isDialed ? await this.decisions?.experimentAt(reply.view.scene, reply.link) : undefined;
    if (!reply || isOutdated()) return;
    this.#answered = this.#actions;

    const previous = { scene: this.view?.scene, length: this.length, link: this.link, kind: this.mode.kind, choice: this.choice };
    this.mode = this.#modeAfter(action, reply, choice ?? experiment);
    this.view = this.mode.kind === 'comparison' ? reply.view : withoutVariants(reply.view);
    this.link = reply.link;
    this.#reportLink(action, reply, suffix);

    const isNewScene = reply.view.scene !== previous.scene;
    const isNewRange = isNewScene || this.length !== previous.length;
    // A comparison runs the link's variants too.
    const isSameRun = this.link === previous.link && this.mode.kind === previous.kind;
    const isWithinRun = !isNewRange && ('take' in action || 'go' in action);
    this.forms.update(action, reply, isNewScene);
    this.analysis.update(action, reply.view, { isNewScene, isNewRange });
    if (!isWithinRun) timeline.reset();
    else if (!isSameRun) timeline.countAction(action);
    this.changed();

    if (isSameRun && this.runs.length > 0 && !this.progress) {
      const isOtherStep = this.choice?.phase !== previous.choice?.phase || this.choice?.isExperiment !== previous.choice?.isExperiment;
      if (isOtherStep) this.#emitStep(false, isUntouched);
      // An action cancels the worker's tracking.
      if (timeline.isLoading || 'begin' in action || timeline.opening) await timeline.load();
      else await this.decisions?.show(this.choice);
    } else if (this.isLarge) this.#clear();
    else await this.run(isWithinRun ? span : undefined, isUntouched);
  }

  #modeAfter(action: SceneAction, { link, badLink }: Stand, given: Choice | undefined): Mode {
    const isUnchanged = link === this.link && (badLink !== null || !('open' in action));
    if (this.mode.kind === 'exercise' || isUnchanged) return this.mode;
    const choice = given ?? this.decisions?.step.at(link);
    return choice ? { kind: 'decision', choice } : { kind: 'comparison' };
  }

  #reportLink(action: SceneAction, { link, badLink }: Stand, suffix: FlowLinkView | undefined): void {
    const fits = suffix?.dialed ? this.choice?.isExperiment : !suffix || fitsRun(suffix, this.length);
    const refused = (badLink as Refused | null) ?? (fits ? undefined : brokenLink());
    this.timeline.opening = refused || this.mode.kind !== 'comparison' ? undefined : suffix;
    this.viewLink.set(this.choice ? linkOf(this.choice) : link);
    if (refused && 'open' in action) this.host.rejectLink(withView(action.open, suffix ?? {}), refused);
  }

  #clear(): void {
    this.runs = [];
    this.progress = undefined;
    this.analysis.snapshots = [];
    this.timeline.clear();
    void this.decisions?.show(undefined);
  }

  /** Without `span`, the picture shows the incident. */
  async run(span?: Span, isInitial = false): Promise<void> {
    const { timeline } = this;
    const isOutdated = this.checkpoint();
    const progress = { percent: 0, isPaused: false, isStopped: false };
    this.progress = progress;
    this.changed();
    const runs = await this.ask((worker) => worker.run(this.mode.kind !== 'comparison'));
    if (!runs || isOutdated()) return;
    this.progress = undefined;
    this.runs = runs;
    this.isComplete = !progress.isStopped;
    if (this.isComplete) this.#emitStep((span ? timeline.stageView : timeline.opening)?.rerun ?? false, isInitial);
    await Promise.all([timeline.load(span), this.analysis.load()]);
  }

  stop(): void {
    if (this.progress) this.progress.isStopped = true;
    void this.ask((worker) => worker.stop());
  }

  /** The run counts as paused once the worker has confirmed it, so that no progress follows. */
  async pause(isPaused: boolean): Promise<void> {
    await this.ask((worker) => worker.hold(isPaused));
    if (this.progress) this.progress.isPaused = isPaused;
    this.changed();
  }

  /** A fix that is shown as a second run changes only the stage, but it is a step. */
  reportRerun(isRerun: boolean): void {
    if (!this.view || this.choice || !this.isComplete || fixedAt(this.view) !== undefined) return;
    if (isRerun !== this.#wasFixed) this.#emitStep(isRerun, this.host.isUntouched);
  }

  #emitStep(isRerun: boolean, isInitial: boolean): void {
    const { view, choice, link } = this;
    if (!view) return;
    this.#wasFixed = choice ? isRight(choice) : isRerun || fixedAt(view) !== undefined;
    const summary = { scenario: view.scene, fixed: this.#wasFixed };
    tell.step(this.host, { answer: this.runs.map(({ figures }) => figures.digest), link, summary }, isInitial);
  }
}

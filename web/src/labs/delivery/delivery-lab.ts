// The delivery lab's element. It opens a link or a topic in its mode, and lays out that mode's parts.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { isRefused, type Refused } from '../../core/refused.ts';
import { choiceAt } from '../../ui/decision/table.ts';
import { describeOmissions, isRefusal } from '../../ui/omitted/omitted.ts';
import { isOnward, type LabAction } from '../../ui/shell/control-bar.ts';
import { dock, dockOutlet } from '../../ui/shell/dock.ts';
import { experiment } from '../../ui/shell/experiment.ts';
import { compactSetup, labHeading } from '../../ui/shell/heading.ts';
import { labLink, labLinkStyles } from '../../ui/shell/lab-link.ts';
import { brokenLink, LabShell } from '../../ui/shell/lab-shell.ts';
import { readView } from '../../ui/shell/link-view.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { CrashDecision } from './decision/crash-decision.ts';
import { crash, crashAfterCommit, decisions } from './decisions.ts';
import { DeliveryEngine, fresh } from './delivery-client.ts';
import { runPicture } from './diagram/picture.ts';
import { comparisonGuidance, FIRST_STRATEGY, openComparison } from './experiment/comparison.ts';
import { crashControls } from './experiment/crash-controls.ts';
import { type Guidance, guidedDock, runGuidance } from './experiment/guided-run.ts';
import { ExperimentTools } from './experiment/tools.ts';
import { FullHandler } from './full-handler/full-handler.ts';
import { lanes, runTitle } from './lane.ts';
import { type DeliveryLinkView, viewFields } from './link-view.ts';
import { openRun, suffixOf } from './links.ts';
import type { Docked, Limits } from './mode.ts';
import { beforeAccident } from './remedies.ts';
import { Session } from './session.ts';
import { agentSources, consumerSources } from './sources.ts';
import { StepControls } from './step-controls.ts';
import { editorActions, editorPanel } from './step-editor.ts';
import { styles } from './styles.ts';
import { type Topic, Topics } from './topics/topics.ts';
import { isTwoWorkersLink } from './two-workers/two-workers.ts';

@customElement('dlq-lab-delivery')
export class DeliveryLabElement extends LabShell {
  static override styles = [styles, labLinkStyles];

  @property({ attribute: false }) predicting = false;
  /** The exercises bring their own core. */
  @property({ attribute: false }) load = () => DeliveryEngine.load();
  /** Puts the lab into exercise mode. */
  @property({ attribute: false }) limits: Limits | undefined;
  /** In a design exercise, what the dock shows instead of the step controls. */
  @property({ attribute: false }) task: Docked | undefined;

  @state() private hasMatrix = false;
  @state() private isExperimentOpen = false;

  readonly #session: Session = new Session(this, () => (this.#topics.pattern ? undefined : suffixOf(this.#session)));
  readonly #decision = new CrashDecision(this.#session);
  readonly #steps = new StepControls(this.#session);
  readonly #tools = new ExperimentTools(this.#session);
  readonly #fullHandler = new FullHandler(this);
  readonly #topics: Topics = new Topics(this, () => this.#decision.begin());

  protected async boot(): Promise<void> {
    const engine = await this.load();
    this.#session.core.engine = engine;
    this.#session.screen = engine.screen();
    if (!this.limits) this.#decision.load();
    const link = this.start.link || (this.predicting || this.limits ? fresh(FIRST_STRATEGY) : '');
    this.#steps.areDetailsOpen = Boolean(link) && link !== beforeAccident && !this.limits;
    this.#open(link);
  }

  protected override async bootRest(): Promise<void> {
    this.hasMatrix = true;
    if (this.#isFullPage) await Promise.all([this.#topics.preload(), this.#fullHandler.preload()]);
    await this.#topics.settled();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('predicting')) this.#steps.isPredicting = this.predicting;
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  get #isFullPage(): boolean {
    return !this.compact && !this.limits;
  }

  #open(link: string): void {
    const { core, player, workers, mode } = this.#session;
    if (player.isPlaying) player.skip();
    if ((!this.limits && this.#topics.open(link)) || !core.engine) return;
    if (link === '' || link === 'crash') this.#decision.begin(link);
    else if (link === 'two-workers') workers.begin();
    else if (!this.limits && !this.predicting && (choiceAt(decisions, link) || link === crashAfterCommit)) this.#decision.open(link);
    else this.#openLink(link === 'agent' ? beforeAccident : link);
    if (mode.name !== 'decision' && this.#session.mode.name === 'decision') this.isExperimentOpen = false;
  }

  /** Opens a link as an experiment or exercise, even if an option has the same run. */
  #openLink(link: string): void {
    const session = this.#session;
    const read = readView(link, viewFields);
    const refused = isRefused(read) ? read : this.#openView(read.link, read.view);
    if (!refused) {
      this.isExperimentOpen ||= this.#isFullPage && session.mode.name === 'experiment' && this.#topic !== 'agent';
      return;
    }
    if (session.runs.length === 0 && !session.workers.view) this.#open(this.limits ? fresh(FIRST_STRATEGY) : '');
    this.rejectLink(link, refused);
  }

  #openView(link: string, view: DeliveryLinkView): Refused | undefined {
    if (view.point) return this.#decision.open(link) ? undefined : brokenLink();
    if (view.compare) return openComparison(this.#session, view, link);
    return isTwoWorkersLink(link) && !this.limits ? this.#session.workers.open(link) : openRun(this.#session, link, view);
  }

  /** For a control below the picture. */
  readonly #jumpTo = (link: string): void => {
    this.#openLink(link);
    this.#session.scrollToPicture();
    void this.updateComplete.then(() => this.focus());
  };

  protected override omitted(): string {
    const { mode, workers, last, predictions } = this.#session;
    if (mode.controls !== 'steps' || workers.view) return '';
    return describeOmissions({ refused: isRefusal(last), prediction: predictions.said !== undefined }, this.language);
  }

  /** Undefined for a run that the learner steps through, or chose in the consumers' matrix. */
  get #topic(): Topic | undefined {
    const { mode, workers, isAgent } = this.#session;
    if (this.#topics.pattern) return this.#topics.pattern;
    if (workers.view) return 'two-workers';
    if (mode.name === 'decision' || mode.controls === 'comparison') return 'crash';
    return isAgent && mode.controls === 'guided' ? 'agent' : undefined;
  }

  protected override menu(): Menu | undefined {
    return this.limits ? undefined : { kind: 'topic', entries: this.#topics.entries, current: this.#topic, open: (id) => this.#open(id) };
  }

  /** A run outside the topics may have failed, so it leads to the topic that has the fix. */
  get #onward(): LabAction {
    const topic = this.#topic;
    const { step } = this.#decision;
    if (topic === 'crash') return this.#session.mode.name === 'decision' ? this.onward(() => step.restart(crash)) : step.backTo(crash);
    if (topic) return this.onward(() => this.#open(topic));
    if (this.compact) return this.onward(() => this.#session.restart());
    const next = this.#session.isAgent ? 'agent' : 'crash';
    return { name: 'next-entry', label: this.text.actions.next(this.#topics.title(next)), run: () => this.#open(next) };
  }

  override focus(options?: FocusOptions): void {
    if (this.#topics.pattern) this.#topics.focus();
    else super.focus(options);
  }

  protected content(): TemplateResult | undefined {
    const { core, mode, workers, words } = this.#session;
    if (!core.engine) return undefined;
    const own = mode.name === 'decision' ? { title: this.#topics.title('crash'), setup: '' } : words;
    const { title, setup } = this.#topics.heading ?? workers.heading ?? own;
    const opening = this.#topic === 'agent' || this.#topic === 'rebalance' ? setup : '';
    return html`${this.#isFullPage ? labHeading(title, setup, this.picker()) : compactSetup(this.limits ? '' : opening)} ${this.#body()}`;
  }

  #body(): unknown {
    const { mode, workers, words, player } = this.#session;
    const { text, share } = this;
    if (this.#topics.pattern) return this.#topics.render(this.#onward);
    const tools = this.#isFullPage ? this.#tools.render(this.#jumpTo, this.hasMatrix) : undefined;
    if (workers.view) return workers.render({ share, onward: (restart) => this.onward(restart), tools });
    const isDecision = mode.name === 'decision';
    const compare = () => this.#jumpTo(`${fresh(FIRST_STRATEGY)}/v1~compare`);
    const playback = isDecision
      ? html`${player.transport(text)}<div class="buttons"><button @click=${compare}>${words.compare}</button></div>`
      : undefined;
    const fold = { isOpen: this.isExperimentOpen, isLinked: isDecision, onToggle: (isOpen: boolean) => (this.isExperimentOpen = isOpen) };
    const ending = { words: words.takeaway, sources: consumerSources, more: this.#isFullPage ? this.#fullHandler.render() : nothing };
    return html`${isDecision ? this.#decision.render(mode.choice, { onward: this.#onward, share, takeaway: ending, experiment: fold }) : this.#simulation()}
      ${playback || tools ? experiment([playback, tools], text, fold) : nothing}
      ${mode.controls === 'steps' && !this.compact ? this.#steps.details() : nothing}`;
  }

  /** Undefined with the step controls, which have no bolt. */
  get #guidance(): Guidance | undefined {
    const { mode } = this.#session;
    if (mode.controls === 'comparison') return comparisonGuidance(this.#session, mode.isFixed, mode.hasCrashed);
    return mode.controls === 'guided' ? runGuidance(this.#session, mode.cell) : undefined;
  }

  #run(): TemplateResult {
    const session = this.#session;
    const { mode, screen, words } = session;
    const controls =
      mode.controls === 'guided' ? crashControls(session, mode.cell) : { control: this.task ? undefined : this.#steps.crashButton };
    return runPicture(session, { caption: runTitle(screen.run, words), ...controls });
  }

  #simulation(): TemplateResult {
    const session = this.#session;
    const { mode, player, words } = session;
    const guidance = this.#guidance;
    const editor = editorActions(session);
    const reset = () => (mode.controls === 'comparison' ? openComparison(session) : this.#open(session.isAgent ? 'agent' : ''));
    const { result, controls } =
      this.task ?? (guidance ? guidedDock(session, guidance, this.#onward, reset) : this.#steps.dock(this.#onward));
    const bolt = guidance && { before: session.bolt, move: guidance.move, crash: guidance.crash };
    const share = mode.name === 'exercise' ? undefined : { run: this.share };
    const [faults, question] = guidance || this.task ? [] : this.#steps.inputs();
    const stage = () =>
      html`<div class="card stage" @click=${player.onTap}>${lanes(session.played, { isPlaying: player.isPlaying, bolt, editor }, words)}</div>
        ${editor && editorPanel(session, editor, this.#jumpTo)}`;
    // A sequence diagram would push the choices below it out of a phone's window.
    return html`<div class="simulation">
      ${session.hasLanes ? stage() : nothing} <slot></slot> ${faults} ${session.hasLanes ? nothing : this.#run()} ${question}
      ${dock(result, session.revision, controls && { ...controls, share }, this.text)} ${dockOutlet}
    </div>
    ${this.#isFullPage && (!guidance || isOnward(controls?.forward)) ? this.#ending() : nothing}`;
  }

  #ending(): TemplateResult {
    const { words, isAgent } = this.#session;
    return html`${takeaway(words.takeaway, this.text, isAgent ? agentSources : consumerSources)}
      ${isAgent ? html`<p>${labLink('code', words.codeTool, 'agent-tool', this.way)}</p>` : nothing}`;
  }
}

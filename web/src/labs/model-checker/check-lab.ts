// The model checker as a view of the main lab: gate switches beside the diagram, which plays each counterexample.
//
// The diagram's link is the only record of the rules, so the switches, the verdict and the diagram cannot disagree.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { COURSE, LifecycleEngine, type LifecycleLabElement, otherViews, withEffectHappened, withSteps } from '../lifecycle/index.ts';
import type { Report, Run } from '../../core/report.ts';
import { type Fault, tell } from '../../ui/lab.ts';
import { fieldOf } from '../../core/links.ts';
import { isOnward, type LabAction } from '../../ui/shell/control-bar.ts';
import { fold } from '../../ui/fold.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { type CheckContext, mainRun } from './findings.ts';
import { FINAL } from './gates.ts';
import { invariantsPanel } from './invariants.ts';
import { asLink, atEnd, atStart, emptyRun, rulesIn, whole } from './links.ts';
import { necessity } from './necessity.ts';
import { gatesPanel, modelPanel } from './rule-panels.ts';
import { course, type RuleChoice, written } from './rules.ts';
import { Search } from './search.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { tablePanel } from './table.ts';
import { checkTexts } from './words.en.ts';
import { transitionsPanel } from './transitions.ts';
import { caption, verdict } from './verdict.ts';

@customElement('dlq-lab-check')
export class CheckLabElement extends LabShell {
  static override styles = styles;

  /** `agent`: the message is the tool call of an agent. */
  @property({ attribute: false }) subject = '';

  /** The link that the diagram was last asked to open. */
  @state() private opened = { link: '' };
  /** Where Reset leads. On the site, `start` is the address, which also has the learner's own switches. */
  @state() private home = COURSE;
  /** The link to the step that the diagram shows. */
  @state() private link = '';

  @state() private isDuplicated = false;
  /** Whether the forward button has restored the course's rules, which ends its sequence. */
  @state() private isRestored = false;
  @state() private hasChosen = false;

  @query('dlq-lab-lifecycle') private diagram!: LifecycleLabElement | null;

  readonly #search = new Search(this, (report) => this.#onReport(report));
  /** The rules that the user just chose; their result plays as soon as it arrives. */
  #autoplay: string | undefined;
  /** Whether those rules came from the double charge button. */
  #isDemo = false;
  /** Whether a gate's switch chose the rules. Unlike a bound's slider, it takes one press, so the page can then scroll to the run. */
  #isByGate = false;
  #engine: Promise<LifecycleEngine> | undefined;
  #setDiagramReady = (): void => {};
  readonly #diagramReady = new Promise<void>((resolve) => {
    this.#setDiagramReady = resolve;
  });

  readonly #load = (): Promise<LifecycleEngine> => {
    this.#engine ??= LifecycleEngine.load();
    return this.#engine;
  };

  protected async boot(): Promise<void> {
    await this.#load();
  }

  protected override async bootRest(): Promise<void> {
    await Promise.all([this.#diagramReady, this.#search.settled]);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    // A host page may nest its own lab in the slot `played` and open the links of `dlq-lab-play` there.
    if (!this.firstChild) this.append(Object.assign(document.createElement('slot'), { name: 'played' }));
  }

  override focus(): void {
    this.renderRoot.querySelector('input')?.focus();
  }

  protected override async getUpdateComplete(): Promise<boolean> {
    const isComplete = await super.getUpdateComplete();
    await this.diagram?.updateComplete;
    return isComplete;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('start')) return;
    this.#autoplay = undefined;
    this.isRestored = false;
    this.opened = { link: asLink(this.start.link) };
    this.home = this.way || !this.start.link ? COURSE : withSteps(this.opened.link);
  }

  #onRejectedLink(): void {
    this.home = COURSE;
  }

  readonly #choose = (change: Partial<RuleChoice>): void => {
    const choice = { ...rulesIn(this.link), ...change };
    this.#isDemo = false;
    this.#isByGate = 'redriveOff' in change || 'consumeOff' in change;
    this.hasChosen = true;
    this.#autoplay = written(choice);
    this.opened = { link: emptyRun(choice) };
  };

  readonly #demo = (): void => {
    this.#choose({ consumeOff: [FINAL.indexOf('known_effect') + 1] });
    this.#isDemo = true;
  };

  /** Turns a gate off, shows the counterexample, and repeats its steps under the course's rules. */
  #forward(): LabAction {
    const { link } = this;
    const words = checkTexts[this.language];
    const choice = rulesIn(link);
    const finish = (rules: RuleChoice) => () => {
      this.isRestored = rules === course;
      this.opened = { link: atEnd(link, rules) };
    };
    if (written(choice) === written(course)) {
      const run = this.subject ? () => this.#choose({ consumeOff: FINAL.map((_, index) => index + 1) }) : this.#demo;
      return this.isRestored ? this.onward(run) : { name: 'demo', label: this.subject ? words.noFinal : words.demo, run };
    }
    // A second press must not undo the demo before its search has ended.
    if (this.#isDemo && !this.#search.problem) return { name: 'demo', label: words.demo, run: this.#demo };
    if (fieldOf(link, 'position')) return { name: 'result', label: words.toResult, run: finish(choice) };
    return { name: 'restore', label: words.restore, run: finish(course) };
  }

  #onLink(event: CustomEvent<{ link: string }>): void {
    event.stopPropagation();
    const { link } = event.detail;
    this.setLink(link);
    if (!link) return;
    this.link = link;
    this.isDuplicated = (this.diagram?.screen?.charged ?? 0) > 1;
    this.#search.check(rulesIn(link));
  }

  /** The checker's own step events report searches, so the diagram's stay inside. */
  #onStep(event: CustomEvent<{ answer: unknown }>): void {
    event.stopPropagation();
    if (event.detail.answer !== 'restarted') return;
    this.isRestored = false;
    if (this.#search.problem) this.#search.restart();
  }

  #onReady(event: Event): void {
    event.stopPropagation();
    this.#setDiagramReady();
  }

  #onReport(report: Report): void {
    const run = this.#autoplay === written(rulesIn(this.link)) ? mainRun(report) : undefined;
    this.#autoplay = undefined;
    if (run) void this.#play(run, !this.#isDemo);
  }

  /** A run that plays unasked leaves the focus on the control that caused it. */
  async #play({ link }: Run, isUnasked: boolean): Promise<void> {
    this.#autoplay = undefined;
    this.opened = { link: atStart(this.#isDemo ? withEffectHappened(link) : link) };
    this.#isDemo = false;
    await this.updateComplete;
    this.diagram?.play();
    if (!isUnasked) this.diagram?.focus();
    if (!isUnasked || this.#isByGate) this.renderRoot.querySelector('.caption')?.scrollIntoView({ block: 'nearest' });
    tell.play(this, link, isUnasked);
  }

  protected override render(): TemplateResult | typeof nothing {
    return this.#search.hasFailed ? nothing : super.render();
  }

  protected content(): TemplateResult {
    const { text, language, compact, link, way, isDuplicated } = this;
    const search = this.#search;
    const words = checkTexts[language];
    const choice = rulesIn(link);
    const forward = this.#forward();
    const offersDemo = forward.run === this.#demo && forward.name === 'demo';
    const context: CheckContext = { search, choice, offersDemo, isDuplicated, sideEffect: this.diagram?.screen?.side_effect, text, words, choose: this.#choose, play: (run) => void this.#play(run, false) };
    // In a phone's panel, it would cover the run.
    const hasRoomForSetup = !this.hasChosen || !this.layout || this.layout.hasColumn;
    const views = way ? html`<div class="buttons views">${otherViews('check', whole(link), way, text)}</div>` : nothing;
    const panels = html`<div class="panels">${invariantsPanel(context)}${modelPanel(context)}</div>`;
    return html`${compact ? html`<h2 class="unseen">${words.title}</h2>` : labHeading(words.title, hasRoomForSetup ? words.setup : '')}
      <dlq-lab-lifecycle
        .mode=${'replay'}
        .text=${text}
        .language=${language}
        .subject=${this.subject}
        .compact=${compact}
        .load=${this.#load}
        .onShare=${this.share}
        .start=${this.opened}
        .forward=${forward}
        .verdict=${verdict(context, link)}
        .home=${this.home}
        @dlq-lab-error=${this.#onRejectedLink}
        @dlq-lab-link=${this.#onLink}
        @dlq-lab-step=${this.#onStep}
        @dlq-lab-ready=${this.#onReady}
        @dlq-lab-failed=${({ detail }: CustomEvent<Fault>) => tell.failed(this, detail.error)}
        @dlq-lab-crashed=${({ detail }: CustomEvent<Fault>) => tell.crashed(this, detail)}
      >
        <div slot="task" class="caption">${caption(context, link, way)}</div>
        <div slot="side" class="card ${compact ? 'compact' : ''}">${gatesPanel(context)}${compact ? nothing : necessity(context)}</div>
        ${compact ? nothing : html`<div slot="experiment" class="lab">${panels}${tablePanel(context)}${transitionsPanel(context)}${views}</div>`}
      </dlq-lab-lifecycle>
      <slot></slot>
      ${compact ? [views, fold(words.details, panels)] : isOnward(forward) ? takeaway(words.takeaway, text, sources) : nothing}`;
  }
}

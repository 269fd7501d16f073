// The lab of periodic jobs: two decisions, four guided scenarios, and any day that the learner makes of them.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { type ParameterView, type PeriodicView, type Scene, scenes } from '../../core/types/periodic.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { tell } from '../../ui/lab.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import { isOnward, type LabAction } from '../../ui/shell/control-bar.ts';
import { dock } from '../../ui/shell/dock.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { compactSetup, labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { dayResult } from './announcements.ts';
import { billingEvents, invoicesIn } from './billing-events.ts';
import { billingFrames, billingPicture } from './billing-picture.ts';
import { DaySession } from './day-session.ts';
import { decisionOf, decisions, replicas as firstDecision, frozenLeader } from './decisions.ts';
import { experimentPanels } from './experiment-panels.ts';
import { fencingReplays } from './fencing-replays.ts';
import { figuresWords } from './figures.ts';
import { isGuided, lessonStep, lessons, valueOf as settingOf } from './lessons.ts';
import { loadCharts } from './load-chart.ts';
import { PeriodicEngine } from './periodic-client.ts';
import { lessonSystems, sources } from './sources.ts';
import { stage, switches } from './stage.ts';
import { styles } from './styles.ts';
import { clock, type Units, unitsOf } from './units.ts';
import { type PeriodicText, periodicTexts } from './words.en.ts';

@customElement('dlq-lab-periodic')
export class PeriodicLabElement extends LabShell {
  static override styles = styles;

  @state() private parameters: ParameterView[] = [];
  @state() private isExperimenting = false;

  readonly #core: CoreClient<PeriodicEngine> = new CoreClient<PeriodicEngine>((error) => {
    this.#day.view = undefined;
    this.requestUpdate();
    tell.crashed(this, { error, link: this.#day.link, kept: undefined });
  });
  readonly #day = new DaySession(this.#core, { changed: () => this.#onChange(), simulated: (view) => this.#onSimulated(view) });
  readonly #decision = new DecisionStep(this, decisions, (link, choice) => this.#play(link, choice));
  /** The day that the lab opens on is no step. */
  #reportsSteps = false;

  get #words(): PeriodicText {
    return periodicTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  get #choice(): Choice | undefined {
    return this.#decision.at(this.#day.name ?? this.#day.run);
  }

  protected async boot(): Promise<void> {
    this.#core.engine = await PeriodicEngine.load();
    this.#core.ask((engine) => {
      this.parameters = engine.catalogue()[1];
    });
    this.#decision.restart(firstDecision);
    this.#reportsSteps = true;
    if (this.start.link) this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  /** The switches move out of Experiment when a change leaves the decision. The focus moves with them. */
  protected override update(changed: PropertyValues): void {
    const controls = () => [...this.renderRoot.querySelectorAll<HTMLElement>('.switches button')];
    const focused = controls().indexOf(this.shadowRoot?.activeElement as HTMLElement);
    super.update(changed);
    controls()[focused]?.focus({ preventScroll: true });
  }

  protected override omitted(): string {
    return describeOmissions({ refused: this.#day.drafts.size > 0 || this.#day.refusal !== undefined }, this.language);
  }

  protected override menu(): Menu {
    const entries = scenes.map((id) => ({ id, title: this.#words.scenes[id].name }));
    return { kind: 'scenario', entries, current: this.#day.view?.scene, open: (id) => this.#begin(id) };
  }

  #onChange(): void {
    const { name, link, chosen } = this.#day;
    const sharedName = name === firstDecision.start && this.start.link !== name ? '' : name;
    this.setLink(sharedName === undefined || chosen ? link || null : sharedName);
    this.requestUpdate();
  }

  #onSimulated({ scene, worlds }: PeriodicView): void {
    this.#decision.player.show(this.#frames());
    const counts = worlds[0]?.day.counts;
    if (!this.#reportsSteps || !counts) return;
    const summary = { scenario: scene, duplicated: counts.effects_again, missed: counts.missed };
    tell.step(this, { answer: worlds.map(({ digest }) => digest), link: this.#day.link, summary });
  }

  #frames(): number[] {
    const [choice, { view }] = [this.#choice, this.#day];
    return choice && view && choice.phase !== 'start' ? billingFrames(choice, view, this.#words) : [];
  }

  /** Step 1 is the failure's run, before its first event. */
  #play(link: string, { decision, phase }: Choice): void {
    if (phase === 'start') this.#open(decision.failure, link);
    else this.#open(link);
    this.#decision.player.play(this.#frames());
  }

  #open(link: string, name?: string): void {
    if (scenes.some((scene) => scene === link)) {
      this.#begin(link);
      return;
    }
    const refusal = this.#day.open(link, name);
    if (refusal) this.rejectLink(link, refusal);
    else if (this.#day.view && (!this.#choice || this.#day.chosen)) this.isExperimenting = true;
  }

  #begin(scene: string): void {
    const decision = decisionOf[scene as Scene];
    if (decision) this.#decision.restart(decision);
    else this.#day.begin(scene, !this.isUntouched);
  }

  protected content(): TemplateResult | undefined {
    const [day, choice, words, { text }] = [this.#day, this.#choice, this.#words, this];
    const { view } = day;
    if (!view) return undefined;
    const main = html`<div class="lab">${choice ? this.#question(choice, view) : this.#scenario(view)}</div>`;
    const { name, setup } = words.scenes[view.scene];
    if (this.compact) return html`${choice ? nothing : compactSetup(setup)}${main}`;
    const panels = () => [
      choice ? switches(view, day.set, words) : nothing,
      experimentPanels(day, view, this.parameters, words, this.#units),
    ];
    return html`${labHeading(name, choice ? '' : setup, this.picker())} ${main} ${choice ? nothing : this.#takeaway(view)}
      ${experiment(this.isExperimenting ? panels() : nothing, text, this.#experiment)}`;
  }

  #takeaway(view: PeriodicView): unknown {
    const { scene } = view;
    const { preset } = this.#day;
    const { lessons, takeaway: all } = this.#words;
    if (!isGuided(scene)) return takeaway(all, this.text, sources);
    if (!isOnward(this.#forward(scene, preset && lessonStep(view, preset)))) return nothing;
    const systems = Object.fromEntries(lessonSystems[scene].map((system) => [system, all.systems[system]]));
    return takeaway({ summary: lessons[scene].summary, systems }, this.text, sources);
  }

  get #experiment(): FoldState | undefined {
    const onToggle = (isOpen: boolean) => (this.isExperimenting = isOpen);
    return this.compact ? undefined : { isOpen: this.isExperimenting, isLinked: this.#choice !== undefined, onToggle };
  }

  #question(choice: Choice, view: PeriodicView): TemplateResult {
    const [step, words] = [this.#decision, this.#words];
    const { decision, option, phase } = choice;
    const invoicesAt = (link: string) => {
      const replay = this.#day.preview(link);
      return replay && invoicesIn(billingEvents(choice, replay));
    };
    const points = decision === frozenLeader && option === decision.right ? fencingReplays(invoicesAt, words) : undefined;
    const id = decision === frozenLeader ? 'freeze' : 'start';
    const cause = step.causeControl({ id, label: words.billing[id], isCrash: false }, { decision, option: undefined });
    const footer = step.crashPoints(choice, points ?? []);
    const decisionWords = decision === frozenLeader ? words.decisions.frozen : words.decisions.replicas;
    const caption = `${captionOf(choice, decisionWords)}${settingOf(view, 'idempotent') ? ` ${words.replays.labels.idempotent}` : ''}`;
    // The learner has chosen another part of the day under Experiment.
    const picture =
      this.#day.chosen && phase !== 'start'
        ? this.#lanes(view)
        : billingPicture({ choice, view, caption, player: step.player, cause, footer }, words, this.text);
    const onward = this.onward(() => step.restart(step.firstOf(decision)));
    const around = { takeaway: { words: words.takeaway, sources }, experiment: this.#experiment };
    return html`${picture} ${step.dock({ ...around, choice, words: decisionWords, facts: invoicesIn(billingEvents(choice, view)), points, onward, share: this.share })}`;
  }

  #scenario(view: PeriodicView): TemplateResult {
    const [day, words] = [this.#day, this.#words];
    const { preset } = day;
    const step = preset && lessonStep(view, preset);
    const controls = {
      forward: this.#forward(view.scene, step),
      undo: { run: day.undo, isEnabled: day.canUndo },
      reset: { run: () => this.reopenStart(view.scene) || this.#begin(view.scene) },
      share: { run: this.share },
    };
    const compared = step === 0 ? [view] : [preset, view];
    const isLoad = view.scene === 'on-the-hour' && step !== undefined;
    return html`${
      isLoad
        ? loadCharts(
            compared.flatMap((it) => it?.worlds[0]?.day ?? []),
            words.load,
          )
        : this.#lanes(view)
    }
      ${dock(dayResult(day, view, step, words, this.#units), day.announcements, controls, this.text)}`;
  }

  #lanes(view: PeriodicView): TemplateResult {
    const [words, units, { sight, marked, looking, crash, set }] = [this.#words, this.#units, this.#day];
    const [own] = view.worlds;
    const range = words.stretch(clock(sight.from), clock(sight.from + sight.span));
    const says = own ? words.picture(words.here, range, figuresWords(own, words, units)) : words.stage;
    return stage(
      { view, replicas: settingOf(view, 'replicas'), sight, marked, says },
      { mark: looking.choose, stop: crash, set },
      words,
      units,
    );
  }

  /** Applies the scenario's next fix. After other changes, it returns to the scenario's failure. */
  #forward(scene: Scene, step: number | undefined): LabAction {
    const words = this.#words;
    const restart = () => this.#begin(scene);
    const decision = decisionOf[scene];
    if (decision) return this.#decision.backTo(decision);
    if (step === undefined || !isGuided(scene)) return { name: 'next', label: words.backToScene, run: restart };
    const change = lessons[scene][step];
    return change
      ? { name: 'next', label: words.lessons[scene].presses[step] ?? '', run: () => this.#day.set(...change) }
      : this.onward(restart);
  }
}

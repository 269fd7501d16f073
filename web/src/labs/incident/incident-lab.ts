// The incident drill: the learner is on call, and decides what to do with a full DLQ. The element opens a run, and chooses its view.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { LabId } from '../../core/manifest.ts';
import type { Debrief, Screen } from '../../core/types/incident.ts';
import { HandIn } from '../../ui/exercise/hand-in.ts';
import { isUnsaved } from '../../ui/exercise/level.ts';
import { SetProgress } from '../../ui/exercise/set-progress.ts';
import { tell } from '../../ui/lab.ts';
import { type Controls, controlBar } from '../../ui/shell/control-bar.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import { variantName } from './address.ts';
import { ConsoleView } from './console/view.ts';
import { type DrillContext, isUntouched } from './context.ts';
import './debrief/debrief.ts';
import { takeaway } from './debrief/summary.ts';
import { debriefTexts } from './debrief/words.en.ts';
import { type Ending, type Exits, waysOn } from './ending.ts';
import { DrillFocus } from './focus.ts';
import { QuizView } from './quiz/view.ts';
import { SceneMotion } from './scene/motion.ts';
import { Session } from './session.ts';
import { type DrillSet, loadProgress, setOf, version1, version2 } from './sets.ts';
import { incidentStyles } from './styles.ts';
import type { DrillHost, DrillView } from './view.ts';
import { DrillWidth } from './width.ts';
import { incidentWords } from './words.en.ts';

const CONSOLE_ICON = 'M4 6h16M4 12h16M4 18h9';

@customElement('dlq-lab-incident')
export class IncidentLabElement extends LabShell {
  static override styles = incidentStyles;

  /** The drill to start with, when `start` names nothing. */
  @property({ attribute: false }) level = '';
  /** Completion codes that the host page has stored, one per line. */
  @property({ attribute: false }) solved = '';
  /** The learner's ID under a course platform, which then stores the codes. */
  @property({ attribute: false }) learner: string | undefined;

  /** This variant stays in the console, also where its run could be shown as a quiz. */
  @state() private consoleVariant = '';
  @state() private showsFullDebrief = false;

  /** The only set that a host page gets. The site's page has both. */
  protected readonly ownSet: DrillSet = version1;

  readonly #completion = new Map<DrillSet, SetProgress>();
  readonly #focus = new DrillFocus(this);
  readonly #motion = new SceneMotion(this, () => this.#session.view?.screen);
  readonly #handIn = new HandIn(this);
  readonly #width = new DrillWidth(this);
  readonly #session: Session = new Session(this, (error) =>
    tell.crashed(this, { error, link: this.#session.view?.screen.link ?? '', kept: undefined }),
  );
  readonly #host: DrillHost = {
    element: this,
    session: this.#session,
    focus: this.#focus,
    context: () => this.#context(),
    wasBehind: () => this.#wasBehind(),
    reportSteps: (steps) => this.#reportSteps(steps),
    open: (address) => this.#open(address),
    leaveFor: (address) => this.#leaveFor(address),
  };
  readonly #console = new ConsoleView(this.#host);
  readonly #questions = new QuizView(this.#host);

  protected async boot(): Promise<void> {
    const sets = this.way ? [version2, version1] : [this.ownSet];
    const drills = sets.flatMap((set) => set.drills);
    const engine = await this.#session.load(this.learner, drills);
    for (const set of sets) {
      const progress = new SetProgress(this);
      this.#completion.set(set, progress);
      await loadProgress(progress, set, engine);
    }
    this.#width.measure();
    const address = this.start.link || this.level;
    const error = this.#session.open(address);
    // A broken address still leaves a drill to play.
    if (error) this.#session.open('');
    this.#showOpened();
    if (error) this.rejectLink(address, error);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.#session.view) return;
    if (changed.has('start') || changed.has('level')) this.#open(changed.has('start') ? this.start.link : this.level);
    if (changed.has('solved')) for (const progress of this.#completion.values()) void progress.takeHostCodes();
    const context = this.#context();
    if (context) this.#console.noteWhatIsShown(context);
  }

  /** A colleague gets the same incident, without the learner's steps. */
  protected override linkToShare(): string | null {
    const screen = this.#session.view?.screen;
    return screen ? variantName(screen) : '';
  }

  protected override labToShare(): LabId {
    const screen = this.#session.view?.screen;
    return (screen ? setOf(screen.drill) : this.ownSet).id;
  }

  protected override menu(): Menu {
    const words = incidentWords[this.language];
    const entries = [...this.#completion].flatMap(([{ drills }, { progress }], index) =>
      drills.map((id) => ({
        id,
        title: words.drills[id],
        group: index === 0 ? undefined : words.morePractice,
        status: progress?.solved.has(id) ? '✓' : undefined,
      })),
    );
    return { kind: 'scenario', entries, current: this.#session.view?.screen.drill, open: (drill) => this.#open(drill) };
  }

  #open(address: string): void {
    const error = this.#session.open(address);
    if (error) this.rejectLink(address, error);
    else this.#showOpened();
  }

  #leaveFor(address: string): void {
    this.#open(address);
    this.#focus.showStart();
  }

  #showOpened(): void {
    const screen = this.#session.view?.screen;
    if (!screen) return;
    this.#motion.reset();
    this.#console.reset();
    this.#questions.reset();
    this.showsFullDebrief = false;
    if (!this.#session.view?.quiz) this.consoleVariant = variantName(screen);
    this.setLink(isUntouched(screen) ? variantName(screen) : screen.link);
  }

  #wasBehind(): boolean {
    if (!this.#session.catchUp()) return false;
    this.#showOpened();
    const screen = this.#session.view?.screen;
    if (screen && this.#viewOf(screen) === this.#questions) this.#focus.showQuestion();
    else this.#focus.showStart();
    return true;
  }

  #reportSteps(steps: readonly string[]): void {
    if (!this.#session.view) return;
    const { screen, code } = this.#session.view;
    this.setLink(screen.link);
    for (const answer of steps) tell.step(this, { answer, link: screen.link ?? '' });
    if (code) this.#completion.get(setOf(screen.drill))?.pass(screen.drill, code);
  }

  #viewOf(screen: Screen): DrillView {
    return this.#session.view?.quiz && this.consoleVariant !== variantName(screen) ? this.#questions : this.#console;
  }

  #openConsole(screen: Screen): void {
    this.consoleVariant = variantName(screen);
    this.#showOpened();
    this.#focus.showStart();
  }

  #context(): DrillContext | undefined {
    if (!this.#session.view) return undefined;
    const { screen, code } = this.#session.view;
    const { language, text, layout, selfStudy } = this;
    const isSolved = this.#completion.get(setOf(screen.drill))?.progress?.solved.has(screen.drill);
    return {
      screen,
      hasColumn: Boolean(layout?.hasColumn),
      isNarrow: this.#width.isNarrow,
      isEmbedded: !layout,
      selfStudy,
      lacksMark: !(selfStudy || code || isSolved),
      hasEarnedMark: !selfStudy && Boolean(code),
      language,
      text,
      words: incidentWords[language],
    };
  }

  #exits({ screen }: DrillContext, debrief: Debrief): Exits {
    const again = () => this.#leaveFor(this.#session.newVariant());
    const next = this.onward(again, (entry) => setOf(screen.drill).drills.some((drill) => drill === entry));
    const mistake = debrief.second_chance?.first_mistake;
    return {
      onward: {
        ...next,
        run: () => {
          next.run();
          this.#focus.showStart();
        },
      },
      openNewVariant: again,
      replay: (link) => {
        this.#leaveFor(link);
        if (mistake && link !== debrief.replay) this.#console.announceReplay(mistake);
      },
      showFullDebrief: () => {
        this.showsFullDebrief = true;
        this.#focus.showPart('dlq-incident-debrief');
      },
    };
  }

  #completionCode({ screen, language }: DrillContext): unknown {
    const words = debriefTexts[language];
    const code = this.#session.view?.code;
    if (!code) return html`<p class="note no-code">${words.noCode[screen.is_practice ? 'practice' : 'tooLong']}</p>`;
    // On the course's path, the hand-in screen has the codes.
    if (this.nextPage?.isOnPath && !isUnsaved(this.#completion.get(setOf(screen.drill))?.progress)) return nothing;
    const codes = [...this.#completion.values()].flatMap(({ codes }) => codes);
    const view = {
      code,
      codes,
      note: words.codeNote(variantName(screen)),
      isOnPlatform: this.learner !== undefined,
      language,
      isOpen: true,
    };
    return html`<div class="card">${this.#handIn.render(view, levelsTexts[language])}</div>`;
  }

  #ending(context: DrillContext, debrief: Debrief, menu: Controls): Ending {
    const { forward, actions, others } = waysOn(context, debrief, this.#exits(context, debrief));
    const code = this.#handIn.isInDock && this.#session.view?.code;
    return {
      debrief,
      controls: code ? this.#handIn.addTo({ forward }, [code], levelsTexts[this.language]) : { ...menu, forward, actions },
      others,
      lesson: takeaway(context, debrief, this.way),
      completionCode: debrief.is_passed && !this.selfStudy ? this.#completionCode(context) : nothing,
      fullDebrief: this.showsFullDebrief ? this.#fullDebrief(context) : nothing,
    };
  }

  #fullDebrief({ screen, language, selfStudy }: DrillContext): unknown {
    const { run } = this.#session;
    const open = ({ detail }: CustomEvent<{ link: string }>): void => this.#leaveFor(detail.link);
    const full = html`<dlq-incident-debrief tabindex="-1" .screen=${screen} .language=${language} .run=${run} .way=${this.way} .selfStudy=${selfStudy} @incident-open=${open}></dlq-incident-debrief>`;
    return keyed(run, full);
  }

  protected content(): TemplateResult | undefined {
    const context = this.#context();
    if (!context) return undefined;
    const { screen } = context;
    const view = this.#viewOf(screen);
    // A SCORM package has no page that a link could open.
    const share = this.learner === undefined ? { run: this.share } : undefined;
    const toConsole = { name: 'open-console', label: context.words.openConsole, icon: CONSOLE_ICON, run: () => this.#openConsole(screen) };
    const menu = { share, extra: view === this.#console ? undefined : toConsole };
    // On the site, the bar has the picker and these buttons.
    const choices = this.layout ? nothing : html`<div class="drill-choice">${this.picker()}${controlBar(menu, this.text)}</div>`;
    const inDock = this.layout ? menu : {};
    const ending = screen.debrief ? this.#ending(context, screen.debrief, inDock) : undefined;
    const { notice } = this.#session;
    return html`<div class="drill ${context.isNarrow ? 'narrow' : 'wide'} ${context.isEmbedded ? 'embedded' : ''}">
      ${labHeading(context.words.drills[screen.drill], '', choices)}
      ${notice ? html`<p class="problem" role="alert" ${keepInView()}>${context.words[notice]}</p>` : nothing}
      ${view.render(context, inDock, ending)}
    </div>`;
  }
}

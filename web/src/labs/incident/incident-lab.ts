// The incident drill: the learner is on call, and decides what to do with a full DLQ.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { LabId } from '../../core/manifest.ts';
import type { Action, Debrief, Entry, QuizAnswer, Screen } from '../../core/types/incident.ts';
import { HandIn } from '../../ui/exercise/hand-in.ts';
import { isUnsaved } from '../../ui/exercise/level.ts';
import { SetProgress } from '../../ui/exercise/set-progress.ts';
import { tell } from '../../ui/lab.ts';
import { Player } from '../../ui/picture/player.ts';
import { type Control, type Controls, controlBar } from '../../ui/shell/control-bar.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import { variantName } from './address.ts';
import { announcement, DEPLOYS, needsWords, type Outcome } from './console/announcement.ts';
import { Autoplay } from './console/autoplay.ts';
import { type DialogName, type DrillContext, INITIAL_VIEW, isUntouched, type SheetName, type ViewState } from './context.ts';
import './debrief/debrief.ts';
import type { Choices } from './console/dialog-parts.ts';
import { decisionDialog } from './console/dialogs.ts';
import { drillDock } from './console/dock.ts';
import { showsFailure } from './console/failed-redrive.ts';
import { selectRedriven } from './console/group-actions.ts';
import { repeatableRate } from './console/redrive-offer.ts';
import { isSheet, sheet } from './console/sheets.ts';
import { nextStep } from './console/task-line.ts';
import { workspace } from './console/workspace.ts';
import { debriefScreen } from './debrief/screen.ts';
import { takeaway } from './debrief/summary.ts';
import { debriefTexts } from './debrief/words.en.ts';
import { type Ending, type Exits, waysOn } from './ending.ts';
import { DrillFocus } from './focus.ts';
import { quizScreen } from './quiz/screen.ts';
import { HiddenLanes } from './scene/hidden-lanes.ts';
import { SceneMotion } from './scene/motion.ts';
import { Session } from './session.ts';
import { type DrillSet, loadProgress, setOf, version1, version2 } from './sets.ts';
import { incidentStyles } from './styles.ts';
import { DrillWidth } from './width.ts';
import { incidentWords } from './words.en.ts';

/** The actions after which a narrow screen shows the picture: they move messages, decide about them or change the consumer. */
const MOVES: Action['type'][] = ['redrive', 'send_rest', 'redrive_all', 'stop', 'hold', 'archive', 'look_up', ...DEPLOYS];

/** How long a quiz's answer plays before its verdict. Harm is reported only after its messages have succeeded. */
const ANSWER_MILLISECONDS = { harmless: 1200, harmful: 2400 };

const CONSOLE_ICON = 'M4 6h16M4 12h16M4 18h9';

/** The manual gives the set `incident` a step event for each part of a decision. */
const VERSION_1_STEPS: Partial<Record<Action['type'], string[]>> = {
  redrive: ['request_approval', 'state_remediation', 'state_effect', 'redrive'],
  send_rest: ['redrive'],
  archive: ['request_approval', 'archive'],
};

@customElement('dlq-lab-incident')
export class IncidentLabElement extends LabShell {
  static override styles = incidentStyles;

  /** The drill to start with, when `start` names nothing. */
  @property({ attribute: false }) level = '';
  /** Completion codes that the host page has stored, one per line. */
  @property({ attribute: false }) solved = '';
  /** The learner's ID under a course platform, which then stores the codes. */
  @property({ attribute: false }) learner: string | undefined;

  @state() private view = INITIAL_VIEW;
  @state() private dialog: DialogName | SheetName | undefined;
  /** This variant stays in the console, also where its run could be shown as a quiz. */
  @state() private consoleVariant = '';
  @state() private choices: Choices = {};
  @state() private outcome: Outcome = { type: 'opened' };

  /** The only set that a host page gets. The site's page has both. */
  protected readonly ownSet: DrillSet = version1;

  #announcements = 0;
  readonly #completion = new Map<DrillSet, SetProgress>();
  readonly #hiddenLanes = new HiddenLanes(this);
  readonly #focus = new DrillFocus(this);
  readonly #motion = new SceneMotion(this, () => this.#session.view?.screen);
  readonly #player = new Player(this);
  readonly #handIn = new HandIn(this);
  readonly #width = new DrillWidth(this);
  readonly #autoplay = new Autoplay(this, () => this.#act({ type: 'tick' }));
  readonly #session: Session = new Session(this, (error) =>
    tell.crashed(this, { error, link: this.#session.view?.screen.link ?? '', kept: undefined }),
  );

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
    const { screen } = this.#session.view;
    if (showsFailure(this.#context(screen))) this.#setView({ heldWhenRead: screen.counts.held });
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

  /** Opens another run from a button of this one, which then disappears. */
  #leaveFor(address: string): void {
    this.#open(address);
    this.#focus.showStart();
  }

  #showOpened(): void {
    const screen = this.#session.view?.screen;
    if (!screen) return;
    this.#autoplay.pause();
    this.#motion.reset();
    this.#player.show([]);
    if (!screen.quiz) this.consoleVariant = variantName(screen);
    this.view = { ...INITIAL_VIEW, isHintShown: this.view.isHintShown };
    this.dialog = undefined;
    this.choices = {};
    this.#announce({ type: 'opened' });
    this.setLink(isUntouched(screen) ? variantName(screen) : screen.link);
  }

  #announce(outcome: Outcome): void {
    this.outcome = outcome;
    this.#announcements += 1;
    this.#setView({ isResultNew: true, hasNewPost: false });
    this.#focus.reveal();
  }

  readonly #setView = (change: Partial<ViewState>): void => {
    this.view = { ...this.view, ...change };
  };

  /** A press in a tab that is behind was meant for another question, so it only brings the tab up to date. */
  #wasBehind(): boolean {
    if (!this.#session.catchUp()) return false;
    this.#showOpened();
    const screen = this.#session.view?.screen;
    if (screen && !this.#isInConsole(screen)) this.#focus.showQuestion();
    else this.#focus.showStart();
    return true;
  }

  #act(action: Action): void {
    if (this.#wasBehind()) return;
    const session = this.#session;
    const before = session.view?.screen;
    const entries = session.act(action);
    if (!before || !session.view) return;
    const { screen, refusal, code } = session.view;
    if (refusal) {
      this.#announce({ type: 'refused', refusal });
      return;
    }
    this.#autoplay.follow(before, screen);
    if (action.type === 'fix_segment' || DEPLOYS.includes(action.type)) this.#selectForCanary(this.#context(screen));
    this.outcome = { type: 'acted', action, entries };
    this.#setView({ isResultNew: true, hasStarted: true, hasNewPost: screen.channel.length > before.channel.length });
    // The same words are not announced again after an uneventful minute.
    if (action.type !== 'tick' || entries.length > 0) this.#announcements += 1;
    if (screen.debrief) this.#focus.showStart();
    else this.#showResult(action, entries, screen);
    const steps = (screen.brief.version === 1 && VERSION_1_STEPS[action.type]) || [action.type];
    this.#reportProgress(screen, steps, code);
  }

  #answer(answer: QuizAnswer): void {
    if (this.#wasBehind()) return;
    this.#session.answer(answer);
    const { screen, refusal, code } = this.#session.view ?? {};
    const verdict = screen?.quiz?.verdict;
    if (!verdict || refusal) return;
    this.#announcements += 1;
    this.#setView({ showsVerdict: true });
    if (answer.type === 'start' || answer.type === 'look_up') this.#focus.showQuestion();
    if (answer.type !== 'start') this.#player.play([ANSWER_MILLISECONDS[verdict.grade === 'harmful' ? 'harmful' : 'harmless']]);
    this.#reportProgress(screen, verdict.actions, code);
  }

  /** Updates the link, tells the host page of each step, and records a pass. */
  #reportProgress(screen: Screen, steps: readonly string[], code: string | null | undefined): void {
    this.setLink(screen.link);
    for (const answer of steps) tell.step(this, { answer, link: screen.link ?? '' });
    if (code) this.#completion.get(setOf(screen.drill))?.pass(screen.drill, code);
  }

  #isInConsole(screen: Screen): boolean {
    return !screen.quiz || this.consoleVariant === variantName(screen);
  }

  #openConsole(screen: Screen): void {
    this.consoleVariant = variantName(screen);
    this.#showOpened();
    this.#focus.showStart();
  }

  /** The group that failed again was open for the fix, and cannot be sent. */
  #selectForCanary(context: DrillContext): void {
    if (nextStep(context).forward?.name !== 'canary') return;
    selectRedriven(context);
    this.#setView({ pane: 'groups' });
  }

  /** Shows the picture when messages move, and opens a message that failed again. */
  #showResult({ type }: Action, entries: Entry[], { groups, redrive_failures }: Screen): void {
    const hasEnded = entries.some(({ event }) => event.type === 'redrive_ended');
    const isWatched = type === 'wait' || type === 'tick';
    if (MOVES.includes(type) || (isWatched && hasEnded)) this.#setView({ pane: 'groups' });
    // A playing redrive leaves the lanes where the learner has scrolled them.
    if (!isWatched || !this.#autoplay.isPlaying) this.#focus.reveal();
    const hasFailed = entries.some(({ event }) => event.type === 'redrive_ended' && event.failed > 0);
    const failed = hasFailed && (redrive_failures?.group ?? groups.findLast((group) => group.has_failed_again)?.key);
    if (failed) this.#session.look({ groups: [failed], position: 0 });
  }

  #openDialog(name: DialogName | SheetName, screen: Screen): void {
    this.#autoplay.pause();
    this.choices = { rate: name === 'send_rest' ? screen.progress?.rate : repeatableRate(screen, this.choices.rate) };
    this.dialog = name;
    this.#focus.showDialog();
  }

  #context(screen: Screen): DrillContext {
    const { language, text, view, layout } = this;
    return {
      screen,
      evidence: this.#session.evidence ?? screen,
      view,
      hasColumn: Boolean(layout?.hasColumn),
      isNarrow: this.#width.isNarrow,
      isEmbedded: !layout,
      selfStudy: this.selfStudy,
      lacksMark: !(
        this.selfStudy ||
        this.#session.view?.code ||
        this.#completion.get(setOf(screen.drill))?.progress?.solved.has(screen.drill)
      ),
      hasEarnedMark: !this.selfStudy && Boolean(this.#session.view?.code),
      hiddenLanes: this.#hiddenLanes,
      autoplay: this.#autoplay,
      query: this.#session.query,
      checked: this.#session.checked,
      lastRedrive: this.#session.lastRedrive,
      language,
      text,
      words: incidentWords[language],
      latestComplaint: () => this.#session.latestComplaint(screen),
      act: (action) => this.#act(action),
      look: (change, checked) => {
        this.#session.look(change, checked);
        this.#setView({ isResultNew: false });
      },
      open: (address) => this.#open(address),
      goTo: (pane) => {
        this.#setView({ pane, hasStarted: true, isResultNew: false, hasNewPost: false });
        this.#focus.showPane(pane);
      },
      setView: this.#setView,
      toggleHint: () => {
        this.#setView({ isHintShown: !view.isHintShown, hasStarted: true, isResultNew: false, hasNewPost: false });
        this.#focus.reveal();
      },
      openDialog: (name) => this.#openDialog(name, screen),
      explain: (reason) => this.#announce({ type: 'explained', reason }),
    };
  }

  #dialog(context: DrillContext): unknown {
    const { dialog: name, choices } = this;
    const choose = (change: Choices) => (this.choices = { ...choices, ...change });
    // More can close after it has opened another dialog.
    const onClose = (): void => {
      if (this.dialog === name) this.dialog = undefined;
    };
    if (name && isSheet(name)) return sheet(name, onClose, context);
    return name ? decisionDialog({ name, choices, choose, onClose }, context) : nothing;
  }

  #incident(context: DrillContext, share: Control | undefined): TemplateResult {
    const result = announcement(this.outcome, this.#autoplay.isPlaying, context);
    const isResultShown = needsWords(this.outcome, result, context);
    return html`${workspace(context, isResultShown ? result : undefined)}
      ${drillDock(context, { result, isResultShown, count: this.#announcements, share })}${this.#dialog(context)}`;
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
        if (mistake && link !== debrief.replay) this.#announce({ type: 'replayed', mistake });
      },
      showFullDebrief: () => {
        this.#setView({ showsFullDebrief: true });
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
    };
  }

  #fullDebrief({ screen, language, selfStudy }: DrillContext): unknown {
    const { run } = this.#session;
    const open = ({ detail }: CustomEvent<{ link: string }>): void => this.#leaveFor(detail.link);
    const full = html`<dlq-incident-debrief tabindex="-1" .screen=${screen} .language=${language} .run=${run} .way=${this.way} .selfStudy=${selfStudy} @incident-open=${open}></dlq-incident-debrief>`;
    return keyed(run, full);
  }

  #body(context: DrillContext, menu: Controls): TemplateResult {
    const { screen } = context;
    const ending = screen.debrief ? this.#ending(context, screen.debrief, menu) : undefined;
    if (!screen.quiz || this.#isInConsole(screen))
      return ending ? debriefScreen(context, ending, this.#fullDebrief(context)) : this.#incident(context, menu.share);
    const answer = (answer: QuizAnswer): void => this.#answer(answer);
    const next = (): void => {
      this.#setView({ showsVerdict: false });
      this.#focus.showQuestion();
    };
    const view = { count: this.#announcements, menu, retry: () => this.#leaveFor(this.#session.newVariant()) };
    return quizScreen({ ...context, quiz: screen.quiz, player: this.#player, answer, next }, view, ending);
  }

  protected content(): TemplateResult | undefined {
    const screen = this.#session.view?.screen;
    if (!screen) return undefined;
    const context = this.#context(screen);
    // A SCORM package has no page that a link could open.
    const share = this.learner === undefined ? { run: this.share } : undefined;
    const toConsole = { name: 'open-console', label: context.words.openConsole, icon: CONSOLE_ICON, run: () => this.#openConsole(screen) };
    const menu = { share, extra: this.#isInConsole(screen) ? undefined : toConsole };
    // On the site, the bar has the picker and these buttons.
    const choices = this.layout ? nothing : html`<div class="drill-choice">${this.picker()}${controlBar(menu, this.text)}</div>`;
    const { notice } = this.#session;
    return html`<div class="drill ${context.isNarrow ? 'narrow' : 'wide'} ${context.isEmbedded ? 'embedded' : ''}">
      ${labHeading(context.words.drills[screen.drill], '', choices)}
      ${notice ? html`<p class="problem" role="alert" ${keepInView()}>${context.words[notice]}</p>` : nothing}
      ${this.#body(context, this.layout ? menu : {})}
    </div>`;
  }
}

// The incident drill: the learner is on call, and decides what to do with a full DLQ.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { LabId } from '../../core/manifest.ts';
import type { Action, Entry, Screen } from '../../core/types/drill.ts';
import type { Control } from '../../ui/control-bar.ts';
import { dock, slottedDock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { withHandIn } from '../../ui/hand-in.ts';
import { tell } from '../../ui/lab.ts';
import { LabShell } from '../../ui/lab-shell.ts';
import { helpIcons } from '../../ui/level.ts';
import type { Menu } from '../../ui/picker.ts';
import { SetProgress } from '../../ui/set-progress.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import { actionDock, type DockView } from './action-dock.ts';
import { variantName } from './address.ts';
import { announcement, type Outcome } from './announcement.ts';
import { Autoplay } from './autoplay.ts';
import { type DialogName, type DrillContext, isUntouched, type Pane, type Subject, type Tab } from './context.ts';
import './debrief/debrief.ts';
import { columnTakeawayStyles, takeaway } from './debrief/takeaway.ts';
import { debriefTexts } from './debrief/words.en.ts';
import './diagram/diagram.ts';
import type { Choices } from './dialog-parts.ts';
import { decisionDialog } from './dialogs.ts';
import { DrillFocus } from './focus.ts';
import { foldedRules, passRules, timeline } from './footer.ts';
import { drillChoice, drillHeading, variantField } from './heading.ts';
import { narrowDock } from './narrow/dock.ts';
import { initialNarrowState, type NarrowState, needsWords } from './narrow/view.ts';
import { narrowWorkspace, resultNote } from './narrow/workspace.ts';
import { Session } from './session.ts';
import { type DrillSet, loadProgress, setOf, version1, version2 } from './sets.ts';
import { channel } from './status.ts';
import { incidentStyles } from './styles.ts';
import { termList } from './terms.ts';
import { DrillWidth } from './width.ts';
import { incidentWords } from './words.en.ts';
import { workspace } from './workspace.ts';

/** The actions that move messages, which the learner then watches. */
const MOVES: Action['type'][] = ['redrive', 'send_rest', 'redrive_all', 'wait'];

/** The actions whose effect the channel reports. */
const REPORTED: Action['type'][] = ['roll_back', 'undo_rollback', 'deploy_fix', 'fix_segment', 'tick'];

/** Hosts of version 1 get a step event for each part of a decision. */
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

  @state() private pane: Pane = 'groups';
  @state() private tab: Tab = 'message';
  @state() private dialog: DialogName | undefined;
  @state() private choices: Choices = {};
  @state() private isHintShown = false;
  @state() private subject: Subject = 'task';
  @state() private outcome: Outcome = { type: 'opened' };
  @state() private narrow = initialNarrowState;

  /** The only set that a host page gets. The site's page has both. */
  protected readonly ownSet: DrillSet = version1;

  #announcements = 0;
  readonly #completion = new Map<DrillSet, SetProgress>();
  readonly #focus = new DrillFocus(this);
  readonly #width = new DrillWidth(this);
  readonly #autoplay = new Autoplay(this, () => this.#act({ type: 'tick' }));
  readonly #session: Session = new Session((error) =>
    tell.crashed(this, { error, link: this.#session.view?.screen.link ?? '', kept: undefined }),
  );

  protected async boot(): Promise<void> {
    const sets = this.way ? [version2, version1] : [this.ownSet];
    const drills = sets.flatMap((set) => set.drills);
    // The debrief's Hand in form loads now, so that a run needs no network.
    const [engine] = await Promise.all([this.#session.load(this.learner, drills), import('../../ui/hand-in-form/form.ts')]);
    for (const set of sets) {
      const progress = new SetProgress(this);
      this.#completion.set(set, progress);
      await loadProgress(progress, set, engine);
    }
    this.#width.measure();
    const address = this.start.link || this.level;
    const error = this.#session.open(address);
    // A broken address, or a broken stored run, still leaves a drill to play.
    if (error && this.#session.open('')) this.#session.open(this.#session.newVariant());
    this.#showOpened();
    if (error && address) this.rejectLink(address, error);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.#session.view) return;
    if (changed.has('start') || changed.has('level')) this.#open(changed.has('start') ? this.start.link : this.level);
    if (changed.has('solved')) for (const progress of this.#completion.values()) void progress.takeHostCodes();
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

  #showOpened(): void {
    const screen = this.#session.view?.screen;
    if (!screen) return;
    this.#autoplay.pause();
    this.pane = 'groups';
    this.tab = 'message';
    this.dialog = undefined;
    this.choices = {};
    this.subject = 'task';
    this.#announce({ type: 'opened' });
    this.narrow = initialNarrowState;
    this.setLink(isUntouched(screen) ? variantName(screen) : screen.link);
  }

  #announce(outcome: Outcome): void {
    this.outcome = outcome;
    this.#announcements += 1;
    this.#setNarrow({ isResultNew: true });
    if (outcome.type !== 'opened' && this.#width.isNarrow) this.#focus.reveal(this.pane);
  }

  readonly #setNarrow = (change: Partial<NarrowState>): void => {
    this.narrow = { ...this.narrow, ...change };
  };

  #act(action: Action): void {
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
    this.outcome = { type: 'acted', action, entries };
    this.#setNarrow({ isResultNew: true, isFoldOpen: false, hasNewPost: screen.channel.length > before.channel.length });
    // The same words are not announced again after an uneventful minute.
    if (action.type !== 'tick' || entries.length > 0) this.#announcements += 1;
    if (screen.debrief) this.#focus.showStart();
    else this.#showResult(action, entries, before, screen);
    this.setLink(screen.link);
    const answers = (screen.brief.version === 1 && VERSION_1_STEPS[action.type]) || [action.type];
    for (const answer of answers) tell.step(this, { answer, link: screen.link ?? '' });
    if (code) this.#completion.get(setOf(screen.drill))?.pass(screen.drill, code);
  }

  /** Shows the diagram and the channel while messages move, and then the table, open at a message that failed again. */
  #showResult(action: Action, entries: Entry[], before: Screen, { groups, progress, channel }: Screen): void {
    const { type } = action;
    const hasEnded = entries.some(({ event }) => event.type === 'redrive_ended');
    const isDecided =
      ('groups' in action && type !== 'redrive') || type === 'stop' || (hasEnded && (type === 'tick' || MOVES.includes(type)));
    const hasPost = channel.length > before.channel.length;
    const isPaused = type === 'tick' && !this.#autoplay.isPlaying;
    // A minute can pass by itself, and must not scroll a host page.
    const canScroll = Boolean(this.layout) || type !== 'tick';
    const { isNarrow } = this.#width;
    if (isDecided || (type === 'redrive' && !progress?.is_running)) {
      this.pane = 'groups';
      this.subject = 'pane';
      if (canScroll) this.#focus.reveal('groups');
      else this.#focus.scrollTable();
    } else if (isNarrow && !progress?.is_running) {
      // The diagram is folded, and a new post is pinned above the pane.
      this.subject = 'pane';
      this.#focus.reveal(this.pane);
    } else if (MOVES.includes(type) || isPaused || (hasPost && REPORTED.includes(type))) {
      this.subject = 'status';
      if (isNarrow && MOVES.includes(type)) this.pane = 'groups';
      if (canScroll) this.#focus.reveal('status');
    } else if (type === 'request_report') this.#focus.reveal('evidence');
    const hasFailed = entries.some(({ event }) => event.type === 'redrive_ended' && event.failed > 0);
    const failed = hasFailed && groups.findLast((group) => group.has_failed_again);
    if (!failed) return;
    this.#session.look({ groups: [failed.key], position: 0 });
    this.tab = 'message';
  }

  #openDialog(name: DialogName): void {
    this.#autoplay.pause();
    this.choices = { rate: this.choices.rate };
    this.dialog = name;
    this.#focus.showDialog();
  }

  #context(screen: Screen): DrillContext {
    const { language, text, pane, tab, subject, isHintShown } = this;
    const workIn: DrillContext['workIn'] = (pane, tab) => {
      this.pane = pane;
      this.subject = 'pane';
      this.tab = tab ?? this.tab;
      this.#setNarrow({ isResultNew: false });
    };
    return {
      screen,
      pane,
      tab,
      subject,
      isHintShown,
      hasColumn: Boolean(this.layout?.hasColumn),
      isNarrow: this.#width.isNarrow,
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
        this.subject = 'pane';
        this.#setNarrow({ isResultNew: false });
        if (this.#width.isNarrow && this.pane === 'groups' && change.groups && !checked) this.#focus.reveal('groups');
      },
      open: (address) => this.#open(address),
      workIn,
      goTo: (pane, tab) => {
        workIn(pane, tab);
        this.#focus.showPane(pane);
      },
      toggleHint: () => (this.isHintShown = !isHintShown),
      openDialog: (name) => this.#openDialog(name),
      explain: (reason) => this.#announce({ type: 'explained', reason }),
    };
  }

  #reference(context: DrillContext): unknown {
    const { screen, words, text } = context;
    const { run } = this.#session;
    const reference = () => html`<div class="reference">${termList(context)}${passRules(context)}</div>`;
    const more = [this.layout ? variantField(context) : nothing, guard([run, words, screen.timeline.length], () => timeline(context))];
    return [guard([run, words], reference), this.compact ? nothing : experiment(more, text)];
  }

  #narrowLayout(context: DrillContext, view: DockView): unknown {
    const { narrow, layout } = this;
    const dock = narrowDock(context, view);
    const note = resultNote(narrow.isResultNew && needsWords(this.outcome) ? view.result : undefined, context);
    const parts = { evidence: this.#session.evidence, dock: layout ? nothing : dock, reference: () => this.#reference(context) };
    return [narrowWorkspace({ ...narrow, note, set: this.#setNarrow }, context, parts), layout ? dock : nothing];
  }

  #wideLayout(context: DrillContext, view: DockView): unknown {
    const { evidence } = this.#session;
    const dock = actionDock(context, view);
    return html`${this.compact ? foldedRules(context) : nothing}
      ${this.layout ? [workspace(context, evidence), dock] : workspace(context, evidence, dock)}
      ${this.compact ? html`<p class="note">${context.words.invented}</p>` : this.#reference(context)}`;
  }

  #controls(context: DrillContext, share: Control | undefined): TemplateResult {
    const { dialog: name, choices } = this;
    const view = { result: announcement(this.outcome, this.#autoplay.isPlaying, context), count: this.#announcements, share };
    const choose = (change: Choices) => (this.choices = { ...choices, ...change });
    const onClose = () => (this.dialog = undefined);
    return html`${context.isNarrow ? this.#narrowLayout(context, view) : this.#wideLayout(context, view)}
      ${name ? decisionDialog({ name, choices, choose, onClose }, context) : nothing}`;
  }

  #debrief(context: DrillContext, share: Control | undefined): TemplateResult {
    const { screen, language, hasColumn } = context;
    const { view, run } = this.#session;
    const open = (address: string) => {
      this.#open(address);
      this.#focus.showStart();
    };
    const again = () => this.#open(this.#session.newVariant());
    const text = debriefTexts[language];
    const isPassed = screen.debrief?.is_passed;
    const replay = screen.debrief?.findings.find(({ is_remark }) => !is_remark)?.cases[0]?.replay ?? screen.debrief?.replay;
    const isInSet = (entry: string) => setOf(screen.drill).drills.some((drill) => drill === entry);
    const next = this.onward(again, isInSet);
    const onward = isPassed || !replay ? next : { name: 'replay', label: text.replay, run: () => this.#open(replay) };
    const goOn = (action: Control) => () => {
      action.run();
      this.#focus.showStart();
    };
    const skip = { name: 'skip', label: levelsTexts[language].skip, icon: helpIcons.skip, run: goOn(next) };
    const verdict = text[isPassed ? 'passed' : 'notPassed'];
    const lesson = hasColumn ? { messages: takeaway(screen, text, 'column'), styles: columnTakeawayStyles } : {};
    const own = { forward: { ...onward, run: goOn(onward) }, help: onward === next || next.name === 'again' ? [] : [skip], share };
    const debriefRoot = () => this.renderRoot.querySelector('dlq-incident-debrief')?.shadowRoot;
    const controls = view?.code && !this.layout && this.learner === undefined ? withHandIn(own, debriefRoot, levelsTexts[language]) : own;
    return html`<div class="column">
        <dlq-incident-debrief
          .view=${view}
          .language=${language}
          .run=${run}
          .hasColumn=${hasColumn}
          .isEmbedded=${!this.layout}
          .compact=${this.compact}
          .isNarrow=${context.isNarrow}
          .way=${this.way}
          .codes=${[...this.#completion.values()].flatMap(({ codes }) => codes)}
          .isOnPlatform=${this.learner !== undefined}
          @incident-open=${({ detail }: CustomEvent<{ link: string }>) => open(detail.link)}
          @incident-new-variant=${() => open(this.#session.newVariant())}
        >
          ${isPassed ? nothing : html`<dlq-incident-diagram .screen=${screen} .language=${language}></dlq-incident-diagram>`}${channel(context)}
          ${slottedDock(dock({ code: '', words: verdict, tone: isPassed ? 'good' : 'held' }, 0, controls, this.text, lesson))}
        </dlq-incident-debrief>
      </div>
      ${this.layout ? experiment(variantField(context), this.text) : nothing}`;
  }

  protected content(): TemplateResult | undefined {
    const screen = this.#session.view?.screen;
    if (!screen) return undefined;
    const context = this.#context(screen);
    // A SCORM package has no page that a link could open.
    const share = this.learner === undefined ? { run: this.share } : undefined;
    const [choices, barShare] = this.layout ? [nothing, share] : [drillChoice(context, this.picker(), share), undefined];
    return html`<div class="drill ${this.compact ? 'compact' : ''} ${this.layout ? 'on-site' : 'embedded'}">
      ${drillHeading(context, choices)}
      ${screen.debrief ? this.#debrief(context, barShare) : this.#controls(context, barShare)}
    </div>`;
  }
}

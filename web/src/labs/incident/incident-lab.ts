// The incident drill: the learner is on call, and decides what to do with a full DLQ.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { LabId } from '../../core/manifest.ts';
import type { Action, Entry, Screen } from '../../core/types/drill.ts';
import { controlBar } from '../../ui/control-bar.ts';
import { tell } from '../../ui/lab.ts';
import { LabShell } from '../../ui/lab-shell.ts';
import type { Menu } from '../../ui/picker.ts';
import { SetProgress } from '../../ui/set-progress.ts';
import { actionDock } from './action-dock.ts';
import { variantName } from './address.ts';
import { announcement, type Outcome } from './announcement.ts';
import { Autoplay } from './autoplay.ts';
import type { DialogName, DrillContext, Pane, Tab } from './context.ts';
import './debrief/debrief.ts';
import './diagram/diagram.ts';
import type { Choices } from './dialog-parts.ts';
import { decisionDialog } from './dialogs.ts';
import { DrillFocus } from './focus.ts';
import { drillHeading } from './heading.ts';
import { Session } from './session.ts';
import { type DrillSet, loadProgress, setOf, version1, version2 } from './sets.ts';
import { channel } from './status.ts';
import { incidentStyles } from './styles.ts';
import { incidentWords } from './words.en.ts';
import { workspace } from './workspace.ts';

/** The actions that move messages, which the learner then watches. */
const MOVES: Action['type'][] = ['redrive', 'send_rest', 'redrive_all', 'hold', 'archive', 'tick', 'wait', 'stop'];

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
  @state() private isWatching = false;
  @state() private outcome: Outcome = { type: 'opened' };

  /** The only set that a host page gets. The site's page has both. */
  protected readonly ownSet: DrillSet = version1;

  #announcements = 0;
  readonly #completion = new Map<DrillSet, SetProgress>();
  readonly #focus = new DrillFocus(this);
  readonly #autoplay = new Autoplay(this, () => this.#act({ type: 'tick' }));
  readonly #session: Session = new Session((error) =>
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
    this.isWatching = false;
    this.#announce({ type: 'opened' });
    const isUntouched = screen.timeline.length === 1 && screen.elapsed === 0;
    this.setLink(isUntouched ? variantName(screen) : screen.link);
  }

  #announce(outcome: Outcome): void {
    this.outcome = outcome;
    this.#announcements += 1;
  }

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
    // The same words are not announced again after an uneventful minute.
    if (action.type !== 'tick' || entries.length > 0) this.#announcements += 1;
    if (screen.debrief) this.#focus.showDebrief();
    else this.#showResult(action, entries, screen);
    this.setLink(screen.link);
    const answers = (screen.brief.version === 1 && VERSION_1_STEPS[action.type]) || [action.type];
    for (const answer of answers) tell.step(this, { answer, link: screen.link ?? '' });
    if (code) this.#completion.get(setOf(screen.drill))?.pass(screen.drill, code);
  }

  /** Shows the table after a decision, and a failed message after a redrive that had one. */
  #showResult(action: Action, entries: Entry[], { groups }: Screen): void {
    this.isWatching = MOVES.includes(action.type);
    if ('groups' in action || action.type === 'send_rest') this.pane = 'groups';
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
    const { language, text, pane, tab } = this;
    return {
      screen,
      pane,
      tab,
      query: this.#session.query,
      checked: this.#session.checked,
      language,
      text,
      words: incidentWords[language],
      act: (action) => this.#act(action),
      look: (change, checked) => {
        this.#session.look(change, checked);
        this.isWatching = false;
        this.requestUpdate();
      },
      open: (address) => this.#open(address),
      goTo: (pane, tab) => {
        this.pane = pane;
        this.isWatching = false;
        this.tab = tab ?? this.tab;
        this.#focus.showPane(pane);
      },
      openDialog: (name) => this.#openDialog(name),
      explain: (reason) => this.#announce({ type: 'explained', reason }),
    };
  }

  #controls(context: DrillContext): TemplateResult {
    const { dialog: name, choices } = this;
    const autoplay = this.#autoplay;
    const hint = { isShown: this.isHintShown, toggle: () => (this.isHintShown = !this.isHintShown) };
    const result = announcement(this.outcome, autoplay.isPlaying, context);
    const choose = (change: Choices) => (this.choices = { ...choices, ...change });
    const onClose = () => (this.dialog = undefined);
    const { evidence, run } = this.#session;
    const isWatching = this.isWatching || Boolean(context.screen.progress?.is_running);
    return html`${workspace(context, { evidence, run, hint, isWatching, isCompact: this.compact, setTab: (tab) => (this.tab = tab) })}
      ${actionDock(result, this.#announcements, autoplay, context)}
      ${name ? decisionDialog({ name, choices, choose, onClose }, context) : nothing}`;
  }

  #debrief(context: DrillContext): TemplateResult {
    const { screen, language } = context;
    const { view, run } = this.#session;
    const open = (address: string) => {
      this.#open(address);
      this.#focus.showStart();
    };
    const onward = this.onward(() => this.#open(this.#session.newVariant()));
    const goOn = () => {
      onward.run();
      this.#focus.showStart();
    };
    return html`<div class="column scrolls">
        <dlq-incident-debrief
          .view=${view}
          .language=${language}
          .run=${run}
          .way=${this.way}
          @incident-open=${({ detail }: CustomEvent<{ link: string }>) => open(detail.link)}
          @incident-new-variant=${() => open(this.#session.newVariant())}
        >
          <dlq-incident-diagram .screen=${screen} .language=${language}></dlq-incident-diagram>${channel(context)}
        </dlq-incident-debrief>
      </div>
      <div class="dock">${controlBar({ forward: { ...onward, run: goOn } }, this.text)}</div>`;
  }

  protected content(): TemplateResult | undefined {
    const screen = this.#session.view?.screen;
    if (!screen) return undefined;
    const context = this.#context(screen);
    // A SCORM package has no page that a link could open.
    const share = this.learner === undefined ? this.share : undefined;
    return html`<div class="drill ${this.compact ? 'compact' : ''}">
      ${drillHeading(context, this.picker(), share)}
      ${screen.debrief ? this.#debrief(context) : this.#controls(context)}
    </div>`;
  }
}

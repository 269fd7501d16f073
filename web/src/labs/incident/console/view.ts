// The console: every group, source and action at once, and the debrief at the end.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Entry, Mistake, Screen } from '../../../core/types/incident.ts';
import type { Control, Controls } from '../../../ui/shell/control-bar.ts';
import type { DrillContext } from '../context.ts';
import { debriefScreen } from '../debrief/screen.ts';
import type { Ending } from '../ending.ts';
import { HiddenLanes } from '../scene/hidden-lanes.ts';
import type { DrillHost, DrillView } from '../view.ts';
import { announcement, DEPLOYS, needsWords, type Outcome } from './announcement.ts';
import { Autoplay } from './autoplay.ts';
import { type ConsoleContext, type DialogName, INITIAL_VIEW, type SheetName, type ViewState } from './context.ts';
import type { Choices } from './dialog-parts.ts';
import { decisionDialog } from './dialogs.ts';
import { drillDock } from './dock.ts';
import { showsFailure } from './failed-redrive.ts';
import { selectRedriven } from './group-actions.ts';
import { repeatableRate } from './redrive-offer.ts';
import { isSheet, sheet } from './sheets.ts';
import { nextStep } from './task-line.ts';
import { workspace } from './workspace.ts';

/** The actions after which a narrow screen shows the picture: they move messages, decide about them or change the consumer. */
const MOVES: Action['type'][] = ['redrive', 'send_rest', 'redrive_all', 'stop', 'hold', 'archive', 'look_up', ...DEPLOYS];

/** The manual gives the set `incident` a step event for each part of a decision. */
const VERSION_1_STEPS: Partial<Record<Action['type'], string[]>> = {
  redrive: ['request_approval', 'state_remediation', 'state_effect', 'redrive'],
  send_rest: ['redrive'],
  archive: ['request_approval', 'archive'],
};

export class ConsoleView implements DrillView {
  readonly #host: DrillHost;
  readonly #hiddenLanes: HiddenLanes;
  readonly #autoplay: Autoplay;
  #view = INITIAL_VIEW;
  #dialog: DialogName | SheetName | undefined;
  #choices: Choices = {};
  #outcome: Outcome = { type: 'opened' };
  #announcements = 0;

  constructor(host: DrillHost) {
    this.#host = host;
    this.#hiddenLanes = new HiddenLanes(host.element);
    this.#autoplay = new Autoplay(host.element, () => this.#act({ type: 'tick' }));
  }

  reset(): void {
    this.#autoplay.pause();
    this.#view = { ...INITIAL_VIEW, isHintShown: this.#view.isHintShown };
    this.#dialog = undefined;
    this.#choices = {};
    this.#announce({ type: 'opened' });
  }

  announceReplay(mistake: Mistake): void {
    this.#announce({ type: 'replayed', mistake });
  }

  /** Call it before each render. A failed message on screen counts as read. */
  noteWhatIsShown(drill: DrillContext): void {
    if (showsFailure(this.#context(drill))) this.#view = { ...this.#view, heldWhenRead: drill.screen.counts.held };
  }

  render(drill: DrillContext, menu: Controls, ending: Ending | undefined): TemplateResult {
    const context = this.#context(drill);
    return ending ? debriefScreen(context, ending) : this.#incident(context, menu.share);
  }

  #announce(outcome: Outcome): void {
    this.#outcome = outcome;
    this.#announcements += 1;
    this.#setView({ isResultNew: true, hasNewPost: false });
    this.#host.focus.reveal();
  }

  readonly #setView = (change: Partial<ViewState>): void => {
    this.#view = { ...this.#view, ...change };
    this.#host.element.requestUpdate();
  };

  #act(action: Action): void {
    const { session, focus } = this.#host;
    if (this.#host.wasBehind()) return;
    const before = session.view?.screen;
    const entries = session.act(action);
    if (!before || !session.view) return;
    const { screen, refusal } = session.view;
    if (refusal) {
      this.#announce({ type: 'refused', refusal });
      return;
    }
    this.#autoplay.follow(before, screen);
    if (action.type === 'fix_segment' || DEPLOYS.includes(action.type)) this.#selectForCanary();
    this.#outcome = { type: 'acted', action, entries };
    this.#setView({ isResultNew: true, hasStarted: true, hasNewPost: screen.channel.length > before.channel.length });
    // The same words are not announced again after an uneventful minute.
    if (action.type !== 'tick' || entries.length > 0) this.#announcements += 1;
    if (screen.debrief) focus.showStart();
    else this.#showResult(action, entries, screen);
    this.#host.reportSteps((screen.brief.version === 1 && VERSION_1_STEPS[action.type]) || [action.type]);
  }

  /** The group that failed again was open for the fix, and cannot be sent. */
  #selectForCanary(): void {
    const drill = this.#host.context();
    const context = drill && this.#context(drill);
    if (!context || nextStep(context).forward?.name !== 'canary') return;
    selectRedriven(context);
    this.#setView({ pane: 'groups' });
  }

  /** Shows the picture when messages move, and opens a message that failed again. */
  #showResult({ type }: Action, entries: Entry[], { groups, redrive_failures }: Screen): void {
    const hasEnded = entries.some(({ event }) => event.type === 'redrive_ended');
    const isWatched = type === 'wait' || type === 'tick';
    if (MOVES.includes(type) || (isWatched && hasEnded)) this.#setView({ pane: 'groups' });
    // A playing redrive leaves the lanes where the learner has scrolled them.
    if (!isWatched || !this.#autoplay.isPlaying) this.#host.focus.reveal();
    const hasFailed = entries.some(({ event }) => event.type === 'redrive_ended' && event.failed > 0);
    const failed = hasFailed && (redrive_failures?.group ?? groups.findLast((group) => group.has_failed_again)?.key);
    if (failed) this.#host.session.look({ groups: [failed], position: 0 });
  }

  #openDialog(name: DialogName | SheetName, screen: Screen): void {
    this.#autoplay.pause();
    this.#choices = { rate: name === 'send_rest' ? screen.progress?.rate : repeatableRate(screen, this.#choices.rate) };
    this.#dialog = name;
    this.#host.focus.showDialog();
  }

  #context(drill: DrillContext): ConsoleContext {
    const { session, focus } = this.#host;
    const [{ screen }, view] = [drill, this.#view];
    return {
      ...drill,
      evidence: session.evidence ?? screen,
      view,
      hiddenLanes: this.#hiddenLanes,
      autoplay: this.#autoplay,
      query: session.query,
      checked: session.checked,
      lastRedrive: session.lastRedrive,
      latestComplaint: () => session.latestComplaint(screen),
      act: (action) => this.#act(action),
      look: (change, checked) => {
        session.look(change, checked);
        this.#setView({ isResultNew: false });
      },
      open: this.#host.open,
      goTo: (pane) => {
        this.#setView({ pane, hasStarted: true, isResultNew: false, hasNewPost: false });
        focus.showPane(pane);
      },
      setView: this.#setView,
      toggleHint: () => {
        this.#setView({ isHintShown: !view.isHintShown, hasStarted: true, isResultNew: false, hasNewPost: false });
        focus.reveal();
      },
      openDialog: (name) => this.#openDialog(name, screen),
      explain: (reason) => this.#announce({ type: 'explained', reason }),
    };
  }

  #openedDialog(context: ConsoleContext): unknown {
    const [name, choices] = [this.#dialog, this.#choices];
    const choose = (change: Choices): void => {
      this.#choices = { ...choices, ...change };
      this.#host.element.requestUpdate();
    };
    // More can close after it has opened another dialog.
    const onClose = (): void => {
      if (this.#dialog === name) this.#dialog = undefined;
      this.#host.element.requestUpdate();
    };
    if (name && isSheet(name)) return sheet(name, onClose, context);
    return name ? decisionDialog({ name, choices, choose, onClose }, context) : nothing;
  }

  #incident(context: ConsoleContext, share: Control | undefined): TemplateResult {
    const result = announcement(this.#outcome, this.#autoplay.isPlaying, context);
    const isResultShown = needsWords(this.#outcome, result, context);
    return html`${workspace(context, isResultShown ? result : undefined)}
      ${drillDock(context, { result, isResultShown, count: this.#announcements, share })}${this.#openedDialog(context)}`;
  }
}

// One run of the lifecycle lab: sends each command to the core in one call and keeps the screen that it returns.
//
// If the core crashes, the next lab gets the typed text and the name in the note, but never the consent to include the body.

import { isRefused, type Refused } from '../../core/refused.ts';
import type { Action, CompareView, LabScreen, Move, NoteView, ProspectView, Transition } from '../../core/view.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { tell } from '../../ui/lab.ts';
import { NoteDraft } from '../../ui/note-draft.ts';
import { Predictions } from '../../ui/predictions.ts';
import type { LabShell } from '../../ui/shell/lab-shell.ts';
import { type Draft, type LifecycleDesk, lifecycleDesk } from './engine/drafts.ts';
import type { LabCommand, LifecycleEngine } from './engine/lifecycle-client.ts';
import { type LinkOptions, optionsIn, withOptions, writeOptions } from './engine/link-options.ts';
import type { Last } from './parts/result/result.ts';
import { COURSE, hasOwnMessage, isCustom, withSteps } from './scenario/link.ts';

/** What the user has typed, which survives a crash of the core. */
export interface Kept {
  drafts: ReadonlyMap<Draft, string>;
  /** The name in the decision note. */
  name: string;
  /** The beginning of the scenario. */
  home?: string;
}

/** Moves that the picture plays. */
export interface Playback {
  /** Where they lead. */
  screen: LabScreen;
  moved: Transition[];
  /** The screen before each. It is empty for the learner's own action, which starts from the previous result. */
  before: LabScreen[];
}

export class LabRun {
  screen: LabScreen | undefined;
  desk: LifecycleDesk = this.#newDesk();
  options: LinkOptions = { isAgent: false, isPredicting: false, hidesDiagram: false, hidesForecast: false, isFreePlay: false };
  /** The beginning of the current scenario. It is kept while a run is too long for a link. */
  home = COURSE;
  last: Last = 'start';
  /** The move behind `last`, if it was one. */
  lastMove: Move | undefined;
  /** Counts the results, so that equal ones are announced again. */
  count = 0;
  /** Counts the links that were opened; a reset is none. */
  opened = 0;
  /** The address of the current case, which the lab reports in place of the core's link. */
  anchor: string | undefined;
  /** The way to the last result, which can be that of another run than this one. */
  playback: Playback | undefined;
  /** Another branch beside the current one. */
  compared: CompareView | undefined;
  readonly predictions: Predictions<Move, ProspectView>;
  readonly noteDraft: NoteDraft<NoteView>;

  readonly #host: LabShell;
  readonly #core = new CoreClient<LifecycleEngine>((error) => {
    const kept: Kept = { drafts: this.desk.drafts, name: this.noteDraft.remarks.name, home: this.home };
    tell.crashed(this.#host, { error, link: this.link, kept });
  });
  #isOperated = false;
  /** The host asked for an agent's tool call. */
  #hasAgentSubject = false;

  constructor(host: LabShell) {
    this.#host = host;
    this.predictions = new Predictions(host, this.#core);
    this.noteDraft = new NoteDraft(host);
  }

  /** Empty when the state does not fit into a link. */
  get link(): string {
    return this.screen?.link ?? '';
  }

  /** The link that reopens the screen: a case's anchor, until the learner operates the lab. */
  get address(): string | null {
    return (this.#isOperated ? undefined : this.anchor) ?? this.screen?.link ?? null;
  }

  /** Whether the message is drawn and worded as an agent's tool call. */
  get isToolCall(): boolean {
    return this.options.isAgent || (this.#hasAgentSubject && isCustom(this.home));
  }

  /** The number of the current step. */
  get step(): number | undefined {
    return this.screen?.moments.find(({ place }) => place === 'here')?.number;
  }

  begin(engine: LifecycleEngine, kept: Kept | undefined): void {
    this.#core.engine = engine;
    this.desk = this.#newDesk(kept?.drafts);
    this.noteDraft.remark({ name: kept?.name ?? '' });
    this.#refresh({ open: withOptions(kept?.home ?? COURSE, this.options) });
  }

  readonly hold = (): void => {
    if (this.screen?.can_hold) this.#send({ act: 'hold' }, 'hold');
  };

  /** Step events report this in the chapter's terms, where gate 4 has one flag. */
  readonly effectHappened = (): void => this.#send({ act: 'effect_happened' }, { turned: { effect_unknown: true } });

  readonly rewind = (): void => this.#send('rewind');

  /** Does the work that the guide advises, and reports it like a change of that input. */
  readonly followGuide = (): void => {
    const screen = this.#call('follow_guide');
    if (isRefused(screen)) this.announce({ refusal: screen });
    else if (screen) this.#arrive(screen, { turned: screen.moments.find(({ place }) => place === 'here')?.action as Action });
  };

  readonly back = (): void => {
    if (this.screen?.can_undo) this.#send('undo');
  };

  get canRedo(): boolean {
    return this.screen?.moments.some(({ place }) => place === 'ahead') ?? false;
  }

  readonly forward = (): void => {
    if (this.canRedo) this.#send('redo');
  };

  readonly jump = (step: number): void => this.#send({ jump: step });

  /** Compares the current step with another; undefined closes the comparison. */
  compare(step: number | undefined): void {
    const compared = step === undefined ? undefined : this.#core.ask((engine) => engine.compare(step));
    this.compared = compared && !isRefused(compared) ? compared : undefined;
    this.#host.requestUpdate();
  }

  /** Starts again at the link `home`, in the current scenario. */
  reset(home: string): void {
    this.desk = this.#newDesk();
    this.anchor = undefined;
    this.#send({ open: withOptions(home, this.options) }, 'restarted');
  }

  /** Shows a stage of a case. That is no step of the learner's run, so no step event is emitted. */
  present(link: string, anchor: string | undefined): void {
    this.desk = this.#newDesk();
    this.anchor = anchor;
    this.#isOperated = false;
    this.predictions.arrive();
    this.#refresh({ open: withOptions(link, this.options) });
    this.announce('start');
  }

  /** Opens a link. One without options of the page keeps the current ones. */
  readonly open = (link: string): void => {
    if (!link) return;
    const options = this.#optionsFor(link);
    const screen = this.#call({ open: withOptions(link, options) }, options);
    if (isRefused(screen)) {
      this.#host.rejectLink(link, screen);
    } else if (screen) {
      this.options = options;
      this.#leaveCase();
      this.#arrive(screen);
    }
  };

  /**
   * The option `isAgent` chooses the example from which a link stores its differences. So the host's subject does not add it to an
   * author's scenario, whose message it could change.
   */
  #optionsFor(link: string): LinkOptions {
    const own = optionsIn(link);
    if (!this.#hasAgentSubject) return own ?? this.options;
    if (own) return isCustom(link) ? own : { ...own, isAgent: true };
    return hasOwnMessage(link) ? { ...this.options, isAgent: false } : this.options;
  }

  setSubject(isAgent: boolean): void {
    this.#hasAgentSubject = isAgent;
    if (!hasOwnMessage(this.home)) this.setOptions({ isAgent });
  }

  setOptions(change: Partial<LinkOptions>): void {
    const before = this.options;
    this.options = { ...before, ...change };
    this.predictions.cancel();
    if (this.options.isAgent === before.isAgent) {
      this.#refresh('show');
      return;
    }
    this.#leaveCase();
    // The other example brings its own message, unless an author gave one, and repeats the same steps if they apply to it.
    const screen = this.#call({ open: withOptions(this.link, this.options) });
    if (isRefused(screen)) this.reset(this.home);
    else if (screen) this.#arrive(screen);
  }

  /** Continues the current run in Free play. */
  playFreely(last: Last = 'start'): void {
    this.#leaveCase();
    this.setOptions({ isFreePlay: true });
    this.announce(last);
  }

  #leaveCase(): void {
    this.opened += 1;
    this.anchor = undefined;
  }

  #newDesk(drafts?: ReadonlyMap<Draft, string>): LifecycleDesk {
    const listener = {
      done: (screen: LabScreen, action: Action) => {
        this.lastMove = screen.view.moves.find(({ name }) => name === action)?.name;
        this.#arrive(screen, screen.answer && screen.answer !== 'turned' ? screen.answer : { turned: action });
      },
      refused: (refusal: Refused) => this.announce({ refusal }),
      changed: () => this.#host.requestUpdate(),
    };
    return lifecycleDesk((act) => this.#call({ act }), listener, drafts);
  }

  #call(command: LabCommand, options = this.options): LabScreen | Refused | undefined {
    return this.#core.ask((engine) => engine.run(command, writeOptions(options)));
  }

  #send(command: LabCommand, last?: Last): void {
    const screen = this.#call(command);
    if (isRefused(screen)) this.announce({ refusal: screen });
    else if (screen) this.#arrive(screen, last);
  }

  /** Updates the screen without reporting a step. */
  #refresh(command: LabCommand): void {
    const screen = this.#call(command);
    if (screen && !isRefused(screen)) this.#show(screen);
  }

  #show(screen: LabScreen): void {
    if (screen.link) this.home = withSteps(screen.link);
    this.screen = screen;
    this.compared = undefined;
    this.noteDraft.show(screen.note);
    this.#host.setLink(this.address);
    this.#host.requestUpdate();
  }

  #arrive(screen: LabScreen, last?: Last): void {
    this.#isOperated = true;
    this.predictions.arrive();
    this.#show(screen);
    const here = screen.moments.find(({ place }) => place === 'here');
    this.announce(last ?? (here ? { arrived: here } : 'start'), { screen, moved: screen.moved, before: [] });
    tell.step(this.#host, { answer: this.last, link: this.link, predicted: this.predictions.said });
  }

  announce(last: Last, playback?: Playback): void {
    this.playback = playback;
    this.last = last;
    this.count += 1;
    this.#host.requestUpdate();
  }
}

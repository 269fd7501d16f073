// The one view of any stop. It applies a transition, and then does what follows from it: the run, the playback and the focus.
import { html, nothing, type TemplateResult } from 'lit';
import type { Announcement } from '../answer.ts';
import type { CrashPoint } from '../decision/crash-points.ts';
import { type Choice, type Decision, linkOf } from '../decision/table.ts';
import { tell } from '../lab.ts';
import { Player } from '../picture/player.ts';
import type { LabAction } from '../shell/control-bar.ts';
import { experiment } from '../shell/experiment.ts';
import type { LabShell } from '../shell/lab-shell.ts';
import { layoutOf } from '../shell/stop-layout.ts';
import type { Position } from './address.ts';
import { type DockActions, stopDock } from './dock.ts';
import { focusFold, moveFocus } from './focus.ts';
import { pictureParts } from './picture-parts.ts';
import * as transitions from './state.ts';
import { isAnswered, type StopState } from './state.ts';
import type { Dial, Scene, Stop } from './stop.ts';
import { stopTexts } from './words.en.ts';

/** A run that has just been put on screen. */
export interface Shown<Run> {
  scene: Scene<Run>;
  previous: Scene<Run> | undefined;
  /** The learner chose it. Otherwise, a link or a saved attempt named it. */
  isChosen: boolean;
  /** Nobody had used the lab when it was asked for. */
  isInitial: boolean;
}

/** What the element around a stop offers beside it. */
export interface Surroundings {
  /** The forward button after the last decision. */
  onward: LabAction;
  reset(): void;
  /** Undefined where a run has no link. */
  share?: (() => void) | undefined;
  /** Undefined hides Experiment. */
  experiment?: { openSimulator: (() => void) | undefined } | undefined;
}

export interface StopListener<Run> {
  onShow(shown: Shown<Run>): void;
  /** The run has been paused, moved, resumed or ended. */
  onSeek?(): void;
}

/** Where a run is paused; `play` plays it, and `end` shows its end. */
type Playback = 'play' | 'end' | number;

export class StopView<Run = unknown, Facts = unknown> {
  readonly #lab: LabShell;
  readonly #stop: Stop<Run, Facts>;
  readonly #listener: StopListener<Run>;
  readonly #player: Player;
  /** By link. */
  readonly #runs = new Map<string, Run>();

  #state: StopState;
  /** The choice in the picture. It stays until the latest one's run has been computed. */
  #shown: Choice | undefined;
  /** The choice whose run is being computed or put on screen. */
  #awaited: Choice | undefined;
  #computing = Promise.resolve();
  /** Each move of a dial starts from the run of the move before it. */
  #lastDial = Promise.resolve();

  constructor(lab: LabShell, stop: Stop<Run, Facts>, listener: StopListener<Run>) {
    this.#lab = lab;
    this.#stop = stop;
    this.#listener = listener;
    this.#state = transitions.initialState(stop.decisions);
    this.#player = new Player({ requestUpdate: () => this.#onSeek(), addController: (it) => lab.addController(it) });
    this.#player.onFrame = () => this.#moveSlider();
  }

  /** Undefined until the first run has been computed. */
  get scene(): Scene<Run> | undefined {
    return this.#shown && this.#sceneOf(this.#shown);
  }

  /** What a link to this screen has to say. */
  get position(): Position {
    const { isPlaying, isAtEnd, position } = this.#player;
    return { choice: this.#shown ?? this.#state.choice, frame: isPlaying || isAtEnd ? undefined : position };
  }

  /** Resolves once a worker has computed the latest choice's run. */
  get computed(): Promise<void> {
    return this.#computing;
  }

  open({ choice, frame }: Position): void {
    const open = frame === undefined ? transitions.open : transitions.openInExperiment;
    this.#move(open(this.#state, choice), frame ?? 'end', false);
  }

  ask(decision: Decision): void {
    this.#move(transitions.ask(this.#state, decision));
  }

  resume(): void {
    this.#move(transitions.resume(this.#state), 'end');
  }

  readonly restart = (): void => this.#move(transitions.restart(this.#state));

  /** Another view takes the screen. */
  close(): void {
    this.#awaited = undefined;
    this.#shown = undefined;
    this.#player.show([]);
  }

  #sceneOf(choice: Choice): Scene<Run> | undefined {
    const run = this.#runs.get(linkOf(choice));
    return run === undefined ? undefined : { choice, run, language: this.#lab.language, text: this.#lab.text };
  }

  readonly #pointsOf = (choice: Choice): readonly CrashPoint[] => this.#stop.points?.(choice, this.#lab.language) ?? [];

  #set(state: StopState): void {
    this.#state = state;
    this.#lab.requestUpdate();
  }

  /** Applies a transition that leads to another run. */
  #move(state: StopState, playback: Playback = 'play', isChosen = true): void {
    const { choice } = state;
    const link = linkOf(choice);
    const isInitial = this.#lab.isUntouched;
    const show = (run: Run | undefined): void => {
      if (run !== undefined) this.#runs.set(link, run);
      if (choice === this.#awaited) this.#show(choice, playback, { isChosen, isInitial });
    };
    this.#awaited = choice;
    this.#set(state);
    this.#player.pause();
    try {
      const run = this.#runs.get(link) ?? this.#stop.run(link);
      if (run instanceof Promise) this.#computing = run.then(show);
      else show(run);
    } catch (error) {
      tell.crashed(this.#lab, { error, link, kept: undefined });
    }
  }

  #show(choice: Choice, playback: Playback, cause: Pick<Shown<Run>, 'isChosen' | 'isInitial'>): void {
    const [scene, previous] = [this.#sceneOf(choice), this.scene];
    if (!scene) return;
    const durations = this.#stop.durations(scene);
    if (playback === 'play') this.#player.play(durations, this.#stop.firstFrame?.(scene, previous));
    else this.#player.show(durations, playback === 'end' ? undefined : playback);
    this.#shown = choice;
    this.#awaited = undefined;
    this.#listener.onShow({ scene, previous, ...cause });
    // Step 1 asks for its next press while the last one still plays.
    if (!this.#player.isPlaying || choice.phase === 'start') this.#arrive();
  }

  #onSeek(): void {
    this.#lab.requestUpdate();
    if (this.#awaited || !this.#shown) return;
    if (this.#player.isAtEnd) this.#arrive();
    this.#listener.onSeek?.();
  }

  #arrive(): void {
    const { isPending, focus } = this.#state;
    if (!isPending) return;
    this.#set(transitions.arrive(this.#state));
    if (focus) void moveFocus(this.#lab, focus);
  }

  /** A picture may draw its own frames, without the rest of the lab. */
  #moveSlider(): void {
    const slider = this.#lab.renderRoot.querySelector<HTMLInputElement>('.transport input');
    if (slider) slider.valueAsNumber = this.#player.position;
  }

  readonly #dial: Dial = (change) => {
    this.#lastDial = this.#lastDial.then(async () => {
      const latest = this.#state.choice;
      const choice = await change(latest);
      if (!choice || latest !== this.#state.choice || !this.#shown) return;
      this.#move(transitions.dial(this.#state, choice));
      this.#revealPicture();
    });
  };

  /** On a phone, Experiment is below the picture. */
  #revealPicture(): void {
    this.#lab.renderRoot.querySelector('.stop-screen > .card')?.scrollIntoView({ block: 'nearest' });
  }

  readonly #onTransport = ({ target }: Event): void => {
    if (this.#player.isPlaying && (target as Element).closest('button')) this.#revealPicture();
  };

  readonly #cause = (choice: Choice): void => this.#move(transitions.cause(this.#state, choice));

  readonly #setExperimentOpen = (isOpen: boolean): void => this.#set(transitions.setExperimentOpen(this.#state, isOpen));

  readonly #actions: Omit<DockActions, 'reset'> = {
    retry: () => this.#move(transitions.retry(this.#state)),
    choose: (option) => {
      const { decision } = this.#state.choice;
      this.#move(transitions.choose(this.#state, option, this.#pointsOf));
      if (option === decision.right) layoutOf(this.#lab)?.onDecided?.(decision.id);
    },
    replay: (option, link) => this.#move(transitions.replay(this.#state, option, link)),
    showResult: () => this.#player.skip(),
    askNext: () => this.#move(transitions.askNext(this.#state, this.#pointsOf)),
    compare: () => {
      this.#set(transitions.compare(this.#state));
      void moveFocus(this.#lab, 'options');
    },
    undo: () => this.#move(transitions.undo(this.#state), 'end'),
    setEndingOpen: (isOpen) => this.#set(transitions.setEndingOpen(this.#state, isOpen)),
    toggleEnding: () => {
      this.#actions.setEndingOpen(!this.#state.isEndingOpen);
      if (this.#state.isEndingOpen) void focusFold(this.#lab, 'decision-ending');
    },
    toggleExperiment: () => {
      this.#setExperimentOpen(!this.#state.isExperimentOpen);
      if (this.#state.isExperimentOpen) void focusFold(this.#lab, 'experiment');
    },
  };

  #dialed(scene: Scene<Run>): Announcement | undefined {
    if (!scene.choice.isExperiment) return undefined;
    const { dialed, notScored } = stopTexts[scene.language];
    return this.#stop.dialed?.(scene) ?? { code: '', words: this.#lab.selfStudy ? dialed : `${dialed} ${notScored}`, tone: '' };
  }

  #experiment(scene: Scene<Run>, openSimulator: (() => void) | undefined): TemplateResult {
    const { choice, language, text } = scene;
    const transport = choice.phase === 'start' ? nothing : html`<div @click=${this.#onTransport}>${this.#player.transport(text)}</div>`;
    const content = html`${this.#stop.dials?.(scene, this.#dial)} ${transport}
      ${openSimulator && html`<button data-action="simulator" @click=${openSimulator}>${stopTexts[language].openSimulator}</button>`}`;
    const isOpen = this.#state.isExperimentOpen;
    return experiment(isOpen ? content : nothing, text, { isOpen, isLinked: true, onToggle: this.#setExperimentOpen });
  }

  render({ onward, reset, share, experiment }: Surroundings): TemplateResult | undefined {
    const [{ scene }, stop, state, player, lab] = [this, this.#stop, this.#state, this.#player, this.#lab];
    if (!scene) return undefined;
    const { text } = scene;
    const words = stop.words(scene, player);
    const parts = pictureParts({ state, shown: scene.choice, words, text, player, cause: this.#cause, replay: this.#actions.replay });
    const offered = isAnswered(state) ? experiment : undefined;
    const factsOf = (choice: Choice): Facts | undefined => {
      const other = this.#sceneOf(choice);
      return other && stop.facts(other);
    };
    const dock = stopDock({
      state,
      words,
      text,
      factsOf,
      pointsOf: this.#pointsOf,
      dialed: this.#dialed(scene),
      ending: stop.ending(scene, lab.way),
      onward,
      share,
      offersExperiment: offered !== undefined,
      hasColumn: layoutOf(lab)?.hasColumn ?? false,
      actions: { ...this.#actions, reset },
    });
    return html`<div class="stop-screen">
      ${stop.picture(scene, parts)} ${dock} ${offered && this.#experiment(scene, offered.openSimulator)}
    </div>`;
  }
}

// The page's client of the lifecycle lab. It decides nothing.
import initWindow, { LifecycleLab } from 'bindings/lifecycle.js';
import source from 'core:lifecycle';
import { compile } from '../../core/core.ts';
import type {
  Action,
  CompareView,
  LabScreen,
  MomentView,
  Move,
  NoteView,
  ProspectView,
  Start,
  StepView,
  View,
} from '../../core/view.ts';

/** One thing that the operator does in the main lab. */
export type LabCommand = 'show' | 'hold' | 'effect_happened' | 'rewind' | 'follow_guide' | 'undo' | 'redo' | { act: Action } | { jump: number } | { open: string };

/** The lifecycle lab in the core. */
export class LifecycleEngine {
  readonly #lab: LifecycleLab;

  /** @internal */
  constructor(lab: LifecycleLab) {
    this.#lab = lab;
  }

  static async load(start?: Start): Promise<LifecycleEngine> {
    await compile(initWindow, source);
    return new LifecycleEngine(new LifecycleLab(start));
  }

  /** Runs a command and returns everything that the main lab shows next; throws {@link Refused}. `options` go into its link. */
  run(command: LabCommand, options = ''): LabScreen {
    return this.#lab.run(command, options) as LabScreen;
  }

  view(): View {
    return this.#lab.view() as View;
  }

  /** Throws {@link Refused} when the core refuses the argument. */
  act(action: Action): StepView {
    return this.#lab.act(action) as StepView;
  }

  /** What an action would do, on a copy. */
  whatIf(action: Action): StepView {
    return this.#lab.whatIf(action) as StepView;
  }

  timeline(): MomentView[] {
    return this.#lab.timeline() as MomentView[];
  }

  /** False at the start. */
  back(): boolean {
    return this.#lab.back();
  }

  /** False at the end of the branch. */
  forward(): boolean {
    return this.#lab.forward();
  }

  jump(number: number): boolean {
    return this.#lab.jump(number);
  }

  /** The present moment beside that of a number; null when there is none of it. */
  compare(number: number): CompareView | null {
    return this.#lab.compare(number) as CompareView | null;
  }

  /** What a move could answer here. */
  prospects(of: Move): ProspectView[] {
    return this.#lab.prospects(of) as ProspectView[];
  }

  /** The facts of a decision note; null before anything was decided. */
  note(): NoteView | null {
    return this.#lab.note() as NoteView | null;
  }

  /** The link to this moment with the page's options, without the `#`; throws {@link Refused} when it would be too long. */
  link(options: string): string {
    return this.#lab.link(options);
  }

  /** Begins anew and replays a link, and gives its options; throws {@link Refused} when it says nothing. */
  open(link: string): string {
    return this.#lab.open(link);
  }

  /** Goes back to the start, or to the beginning that a link names. */
  restart(begin = ''): View {
    const view = this.#lab.restart() as View;
    if (!begin) return view;
    this.open(begin);
    return this.view();
  }
}

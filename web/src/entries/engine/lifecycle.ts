// The npm package's class for the lifecycle of one message.

import source from 'core:lifecycle';
import initLifecycle, { LifecycleLab } from 'bindings/lifecycle.js';
import { compile } from '../../core/core.ts';
import type { ActionName, GateInputs, Scenario } from '../../core/lifecycle-inputs.ts';
import type { LabScreen, NoteView, StepView, View } from '../../core/types/lifecycle.ts';

/** An action's name, `undo` or `redo`, or gate inputs to set. Each input is one step of the history. */
export type Action = ActionName | 'undo' | 'redo' | Partial<GateInputs>;

/**
 * What an operator can do with the whole run. A command that does not apply changes nothing.
 *
 * - `show` changes nothing, and `follow_guide` does what the result's `guide` advises.
 * - `rewind` returns to the step before a gate refused, and keeps the inputs that were set since.
 * - `{ jump }` goes to a step by its number, where 0 is the start. `{ open }` replays a link.
 */
export type Command =
  | 'show'
  | 'follow_guide'
  | 'rewind'
  | 'hold'
  | 'effect_happened'
  | 'undo'
  | 'redo'
  | { act: ActionName | Partial<GateInputs> }
  | { jump: number }
  | { open: string };

/** The run after a command. */
export type CommandResult = Pick<LabScreen, 'answer' | 'view' | 'is_holding' | 'note' | 'guide' | 'link'>;

/**
 * One message, from its first receive through the dead-letter queue (DLQ) to a hold or a redrive.
 *
 * An invalid argument throws an error that `isRefused` recognizes, and changes nothing.
 *
 * @example
 * ```js
 * const lab = await Lifecycle.load();
 * lab.act('receive_cycle').outcome; // 'QUARANTINED'
 * lab.act({ supported: [1, 2], remediation_fixed: true, approved: true, clock: 12 });
 * lab.act('redrive').outcome; // 'HELD:expired'
 * lab.act('undo').outcome; // 'QUARANTINED'
 * lab.act('hold');
 * lab.link(); // '5.lifecycle.c~s1-2~f~a~n12~hold'
 * ```
 */
export class Lifecycle {
  readonly #core: LifecycleLab;

  private constructor(scenario: Scenario | undefined) {
    this.#core = new LifecycleLab(scenario);
  }

  /** Creates a READY message. By default, it has schema 2 and its consumer supports only schema 1, so every receive fails. */
  static async load(scenario?: Scenario): Promise<Lifecycle> {
    await compile(initLifecycle, source);
    return new Lifecycle(scenario);
  }

  /** Takes a step. A gate's refusal is an outcome, such as `HELD:expired`, and not an error. */
  act(action: Action): StepView {
    return this.#core.act(action);
  }

  /** Runs an operator's command. Its result has advice on what to do next. */
  run(command: Command): CommandResult {
    return this.#core.run(command, '');
  }

  /** The message, its counters and the gates' inputs. */
  view(): View {
    return this.#core.view();
  }

  /** The evidence for the latest hold, redrive or refusal; null before the first. */
  note(): NoteView | null {
    return this.#core.note();
  }

  /**
   * The link that replays every step, including holds. On the site, it follows `index.html#`.
   * Anyone with the link can read the operation ID and the body. It throws if it would exceed 8,000 characters.
   *
   * @param options Letters that set up the page: `f` opens Free play, and `p` asks for a prediction before each move.
   */
  link(options = ''): string {
    return this.#core.link(options);
  }

  /** Replaces the run with that of a link. It can be a whole URL, or start with `#`. */
  open(link: string | URL): View {
    const address = String(link).trim();
    return this.run({ open: address.slice(address.indexOf('#') + 1) }).view;
  }

  /** Returns to the scenario's READY message, and clears the history. */
  restart(): View {
    return this.#core.restart();
  }
}

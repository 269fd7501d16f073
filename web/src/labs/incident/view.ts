// What the drill's element gives its two views, the questions and the console, and what it asks of them.
import type { LitElement, TemplateResult } from 'lit';
import type { Controls } from '../../ui/shell/control-bar.ts';
import type { DrillContext } from './context.ts';
import type { Ending } from './ending.ts';
import type { DrillFocus } from './focus.ts';
import type { Session } from './session.ts';

export interface DrillHost {
  element: LitElement;
  session: Session;
  focus: DrillFocus;
  /** Undefined until a run is open. */
  context(): DrillContext | undefined;
  /** Call it before every action. A press in a tab that is behind was meant for another question, so it only brings the tab up to date. */
  wasBehind(): boolean;
  /** After an action: updates the link, tells the host page of each step, and records a pass. */
  reportSteps(steps: readonly string[]): void;
  /** Opens an address, as `resolveAddress` reads it. */
  open(address: string): void;
  /** Opens another run from a button of this one, which then disappears. */
  leaveFor(address: string): void;
}

export interface DrillView {
  /** Forgets what the learner was looking at, because a run has been opened. */
  reset(): void;
  /** `menu` has the bar's buttons, and `ending` is set once the incident is closed. */
  render(context: DrillContext, menu: Controls, ending: Ending | undefined): TemplateResult;
}

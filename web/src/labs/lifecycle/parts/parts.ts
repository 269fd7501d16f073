// The named parts that a view returns. They say what is on screen; `layout/` decides where.
import type { CSSResult, TemplateResult } from 'lit';
import type { Announcement } from '../../../ui/answer.ts';
import type { Controls } from '../../../ui/shell/control-bar.ts';
import type { Commands } from './controls/commands.ts';
import type { MoveAction } from './controls/move-buttons.ts';
import type { Gates } from './gates/gates.ts';
import type { Picture } from './picture/picture.ts';
import type { Reference } from './reference/reference.ts';
import type { Story } from './story/task-line.ts';

/** What every view has. */
export interface Parts {
  picture: Picture;
  /** Replaces the picture. */
  recap?: unknown;
  gates: Gates | undefined;
  message: TemplateResult | undefined;
  result: Announcement;
  /** Ends the envelope's way, so that a press cannot skip the result. */
  showResult: (() => void) | undefined;
  controls: (Controls & { actions?: MoveAction[] }) | undefined;
  /** What the keyboard shortcuts do; undefined turns them off. */
  keys: Commands | undefined;
  /** Undefined while history and panels would get around a decision. */
  reference: Reference | undefined;
}

/** Case 1 has options above the buttons. A later case has its two answers as actions, and asks about its exhibit. */
export type Question = { kind: 'options'; options: unknown; isAboutMessage: boolean } | { kind: 'evidence' };

/** What the cases, Free play and a single run have besides. */
export interface GuidedParts extends Parts {
  story: Story;
  question?: Question;
  /** A case's document. `isNeeded` while the learner decides, and after a wrong choice. */
  exhibit?: { card: TemplateResult; isNeeded: boolean };
  /** The hold note, while it is open. It replaces the gates. */
  note: TemplateResult | undefined;
  /** Moves that keep their places whatever the result says. */
  moves?: MoveAction[];
  /** Replaces these parts where the picture is still mostly unrevealed, so that the screen does not look empty. */
  meanwhile?: GuidedParts;
  /** For the question or the exhibit in the dock. */
  styles?: CSSResult;
}

// What the current case adds to the lab: its task, its forward action, and anything that it shows in place of the run.
import type { CSSResult, TemplateResult } from 'lit';
import type { Gate, LabScreen } from '../../../../core/view.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import type { Staging } from '../../../../ui/diagram/marks.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { DockOptions } from '../../../../ui/shell/dock.ts';

export interface CaseStep extends Staging {
  /** The title and the instruction. */
  task?: readonly string[] | undefined;
  /** What the picture shows at the consumer, where the question is about it. It is only spoken. */
  remark?: string;
  /** The task has only our own words, with marked terms. Another one can quote the user's text. */
  hasTerms?: boolean;
  /** So has the result. */
  hasTermsInResult?: boolean;
  /** The task introduces the lab. */
  isOpening?: boolean;
  /** The run follows a case, so the screen has only what the case needs: one button, and no result without a verdict. */
  isStory?: boolean;
  /** The gates' inputs belong to the case, so they are readings and not controls. */
  hasReadings?: boolean;
  /** The learner was told that there are no gates, but a right redrive plays with them. */
  checksChoice?: boolean;
  /** The redrive sends a copy, while the original stays in RETRY. */
  sendsCopy?: boolean;
  /** The outcome is harm, even without a second side effect. */
  isHarm?: boolean;
  forward?: LabAction;
  /** Asks for an answer, in place of a forward action. */
  due?: string;
  /** Replaces the lab's moves. */
  actions?: LabAction[];
  /** The gate that the task is about. */
  gate?: Gate | undefined;
  /** Why that is not the gate which the diagram marks as refusing. It follows the task, or else the result. */
  why?: string;
  /** Replaces the description of the last command. */
  result?: Announcement;
  /** The learner has yet to decide on `exhibit`. This is its text, which is announced with the task. */
  evidence?: string | undefined;
  /** The case's document. The story column has it throughout; elsewhere, it is under the gates while it `isNeeded`. */
  exhibit?: { card: TemplateResult; dockStyles: CSSResult; isNeeded: boolean } | undefined;
  /** The outcome of a redrive without checks. The picture shows it, while the gates keep the inputs of the decision. */
  unchecked?: LabScreen | undefined;
  /** The options that answer `due`. They hide the gates' controls. */
  options?: Pick<DockOptions, 'inputs' | 'styles'>;
  /** The takeaway would give an answer away. */
  hidesTakeaway?: boolean;
  /** A wrong option's run. The picture shows it, while the link, polls and events keep the learner's run. */
  copy?: LabScreen;
  /** What follows the cases, with a link. */
  outlook?: TemplateResult | undefined;
  /** Replaces the picture and the gates. */
  recap?: TemplateResult[];
}

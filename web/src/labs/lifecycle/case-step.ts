// What the current case adds to the lab: its task, its forward action, and anything that it shows in place of the run.
import type { TemplateResult } from 'lit';
import type { Gate, LabScreen } from '../../core/view.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import type { DockOptions } from '../../ui/dock.ts';

export interface CaseStep {
  /** The title and the instruction. */
  task?: readonly string[] | undefined;
  /** The task introduces the lab, and the result adds nothing to it. */
  isOpening?: boolean;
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
  /** The document to decide on. It replaces the gates, and `spoken` is announced with the task. */
  evidence?: { card: TemplateResult; spoken: string } | undefined;
  /** The outcome of a redrive without checks. The picture shows it, while the gates keep the inputs of the decision. */
  unchecked?: LabScreen | undefined;
  /** The options that answer `due`. On the site, the lab's moves are then under Experiment. */
  options?: Pick<DockOptions, 'inputs' | 'styles'>;
  /** The takeaway would give an answer away. */
  hidesTakeaway?: boolean;
  /** A wrong option's run. The picture and the gates show it, while the link, polls and events keep the learner's run. */
  copy?: { screen: LabScreen; title: string; harm: string };
  /** Replaces the picture and the gates. */
  recap?: TemplateResult;
}

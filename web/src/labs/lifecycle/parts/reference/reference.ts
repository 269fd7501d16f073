// What a learner opens on request: Experiment, with the history and the panels, and the takeaway.
import { html, nothing } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import { controlBar } from '../../../../ui/shell/control-bar.ts';
import { experiment } from '../../../../ui/shell/experiment.ts';
import { takeawayCard } from '../../../../ui/shell/takeaway.ts';
import type { LoadedContext } from '../../context.ts';
import type { MoveAction } from '../controls/move-buttons.ts';
import { history } from './history.ts';
import { sources } from './sources.ts';
import { toolbar } from './toolbar.ts';

export interface Reference {
  /** What the panels describe. */
  screen: LabScreen;
  /** `facts` are the panels that give no answer away. */
  panels?: 'all' | 'facts';
  hasHistory: boolean;
  hasTakeaway?: boolean;
  /** The run's other moves, while a case has the dock to itself. */
  moves?: MoveAction[] | undefined;
  link?: unknown;
}

/** A compact lab has only the history. */
export const compactReference = (context: LoadedContext, { hasHistory }: Reference, role: 'group' | undefined): unknown =>
  hasHistory ? history(context, role) : nothing;

/** `counters` are those that the picture has no room for. A lab around this one adds to Experiment through the slot of that name. */
export function fullReference(context: LoadedContext, reference: Reference, counters: unknown): unknown {
  const { text, panels, guideWords } = context;
  const { screen, moves, link } = reference;
  const content = html`${moves ? controlBar({ actions: moves }, text) : nothing} ${counters}${reference.hasHistory ? history(context) : nothing}
    ${reference.panels ? toolbar({ ...context, screen }, reference.panels) : nothing}${link}<slot name="experiment"></slot>`;
  return [
    experiment(content, text, { isOpen: panels.state.isExperimentOpen, onToggle: panels.setExperimentOpen }),
    reference.hasTakeaway ? takeawayCard(guideWords.takeaway, text, sources) : nothing,
  ];
}

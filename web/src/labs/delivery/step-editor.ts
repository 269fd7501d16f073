// Changes the order of a strategy's steps, in an experiment or an exercise.
import type { TemplateResult } from 'lit';
import type { Run, Step } from '../../core/types/delivery.ts';
import type { Arranging } from './moved-steps.ts';
import { lettersOf, ownPanel, withSteps } from './own-panel.ts';
import type { Session } from './session.ts';
import { allSteps } from './wording.ts';

const stepsOf = ({ screen }: Session): Step[] => screen.view.steps.map(({ step }) => step);

function change(session: Session, steps: Step[], selected: number): void {
  const { name, give_up } = session.screen.view;
  const giveUp = give_up.map(({ step }) => step);
  const strategy = withSteps(name, steps, giveUp);
  const isRejected = !session.cells(strategy);
  if (!isRejected) session.restart(strategy);
  session.update({ editor: { isRejected, selected: isRejected ? (session.editor?.selected ?? 1) : Math.min(selected, steps.length - 1) } });
}

/** Undefined while the editor is closed. */
export function editorActions(session: Session): Arranging | undefined {
  const { editor, host } = session;
  const move = (from: number, to: number): void => {
    const steps = stepsOf(session);
    steps.splice(to, 0, ...steps.splice(from, 1));
    change(session, steps, to);
    // The focus follows a step that is moved by keyboard.
    void host.updateComplete.then(() => {
      if (host.shadowRoot?.activeElement?.matches('.moved')) host.renderRoot.querySelectorAll<HTMLElement>('.moved')[to - 1]?.focus();
    });
  };
  const remove = (index: number): void => {
    const others = stepsOf(session).filter((_, other) => other !== index);
    change(session, others, Math.max(index - 1, 1));
  };
  const pick = (selected: number) => session.update({ editor: { selected } });
  return editor && { count: stepsOf(session).length, picked: editor.selected, pick, move, remove };
}

export function editorPanel(session: Session, actions: Arranging, play: (link: string) => void): TemplateResult {
  const { view } = session.screen;
  const steps = stepsOf(session);
  // An exercise has its own checker.
  const isGraded = session.mode.name === 'exercise';
  const order = {
    steps,
    all: allSteps(view),
    cells: isGraded ? [] : (session.cells() ?? []),
    overlap: isGraded ? undefined : (session.core.ask((engine) => engine.worstOverlap(view.strategy)) as Run | null),
    isRefused: session.editor?.isRejected ?? false,
    add: (step: Step) => change(session, [...steps, step], steps.length),
    play,
    offered: session.host.limits?.order ?? lettersOf(session.isAgent),
  };
  return ownPanel(order, actions, session.words);
}

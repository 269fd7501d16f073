// The drill's task. It is in the story column if there is one, and otherwise at the top of the picture.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../../ui/stop-layout.ts';
import type { DrillContext } from './context.ts';

export const taskStyles = css`
  .drill-task {
    padding: var(--space-1) var(--space-2);
    font-size: var(--text-sm);
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: var(--radius-control);
  }
  .drill-task > * {
    display: inline;
    margin: 0 var(--space-1) 0 0;
    font-size: inherit;
    white-space: pre-line;
  }
  .drill-task p + p:lang(th) {
    display: block;
  }
  .drill-header {
    display: grid;
    gap: var(--space-2);
  }
  .drill-header > p {
    margin: 0;
  }
  .drill-header .drill-task {
    padding: var(--space-2) var(--space-3);
  }
`;

const taskText = ({ words }: DrillContext, hasPracticeRule: boolean): TemplateResult =>
  html`<p>${words.join([words.goal, words.timeRule])}</p>
    ${hasPracticeRule ? html`<p><b>${words.practiceRule}</b></p>` : nothing}`;

export function taskCard(context: DrillContext): TemplateResult {
  const { screen, subject, words } = context;
  return html`<div class="drill-task" ${keepInView(subject === 'task')}><h3>${words.task}</h3> ${taskText(context, screen.is_practice)}</div>`;
}

/** Once the learner starts, the setup and the practice rule give their room to the results and the questions. */
export function columnHeader(context: DrillContext): TemplateResult {
  const { screen, subject, words } = context;
  return html`<div class="drill-header">
    <p class="story-title" aria-hidden="true">${words.drills[screen.drill]}</p>
    ${screen.timeline.length === 1 ? html`<p class="setup">${words.setup[screen.drill]}</p>` : nothing}
    <div class="drill-task"><h2>${words.task}</h2> ${taskText(context, screen.is_practice && subject === 'task')}</div>
  </div>`;
}

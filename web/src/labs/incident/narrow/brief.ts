// A narrow drill's first screen: the story and the goals. They leave with the first press.
import { html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../../../ui/stop-layout.ts';
import { type DrillContext, isUntouched } from '../context.ts';
import { ruleList } from '../footer.ts';

/** A resumed drill has none. */
export const showsBrief = ({ screen, subject }: DrillContext): boolean => subject === 'task' && isUntouched(screen);

export function brief(context: DrillContext): TemplateResult {
  const { screen, words } = context;
  return html`<section class="card brief" aria-label=${words.task} tabindex="-1" ${keepInView()}>
    <p class="brief-title" aria-hidden="true">${words.drills[screen.drill]}</p>
    <p>${words.setup[screen.drill]}</p>
    ${ruleList(context, words.brief.goals)}
    <p class="note">${words.brief.time}</p>
    ${screen.is_practice ? html`<p class="note">${words.practiceRule}</p>` : nothing}
  </section>`;
}

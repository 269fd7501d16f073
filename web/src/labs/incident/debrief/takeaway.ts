// The lesson of a short drill. It is in the story column if there is one, and otherwise in the debrief's verdict.
import { css, html, nothing } from 'lit';
import type { Screen } from '../../../core/types/drill.ts';
import type { DebriefText } from './words.en.ts';

export const columnTakeawayStyles = css`
  .drill-takeaway p {
    margin: var(--space-1) 0 0;
  }
`;

export function takeaway({ drill, debrief }: Screen, words: DebriefText, place: 'column' | 'verdict'): unknown {
  const takeaways: Partial<Record<typeof drill, { rule: string; reason: string }>> = words.takeaways;
  const lesson = takeaways[drill];
  if (!lesson || !debrief) return nothing;
  const { deduplicated } = debrief.score;
  const title = words.lesson(lesson.rule);
  return html`<div class="drill-takeaway">
    ${place === 'column' ? html`<h2>${title}</h2>` : html`<h3>${title}</h3>`}
    <p>${lesson.reason} ${deduplicated > 0 ? words.deduplicated(deduplicated) : nothing}</p>
  </div>`;
}

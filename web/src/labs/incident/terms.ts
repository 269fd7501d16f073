// The terms that the drill uses, for a learner who arrives by a link and has not taken the course.
import { css, html, nothing, type TemplateResult } from 'lit';
import { type DrillContext, keyHours } from './context.ts';

export const termStyles = css`
  .terms dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0.1rem var(--space-2);
    margin: 0;
    font-size: var(--text-sm);
  }
  .terms summary {
    line-height: 44px;
    cursor: pointer;
  }
  .terms :is(summary, dt) {
    font-weight: 600;
  }
  .terms dd {
    margin: 0;
    color: var(--ink-soft);
  }
`;

/** A drill's own terms are always shown. The common ones start expanded only in a first drill. */
export function termList({ screen, words: { terms } }: DrillContext): TemplateResult {
  const { drill, brief } = screen;
  const own = [...(keyHours(screen) ? [terms.key] : []), ...(brief.can_resume ? [terms.checkpoint] : [])];
  const list = (items: readonly (readonly string[])[]) =>
    html`<dl>${items.map(([term, meaning]) => html`<dt>${term}</dt><dd>${meaning}</dd>`)}</dl>`;
  return html`<section class="card terms" aria-label=${terms.title}>
    ${own.length > 0 ? list(own) : nothing}
    <details ?open=${drill.startsWith('first-incident')}><summary>${terms.title}</summary>${list(terms.items)}</details>
  </section>`;
}

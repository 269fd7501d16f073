// Below the table: the actions that concern the whole incident, the timeline, and the rules of a pass.
import { css, html, type TemplateResult } from 'lit';
import type { DrillContext } from './context.ts';
import { describeEvent } from './debrief/timeline.ts';

export const footerStyles = css`
  .rules ul {
    margin: var(--space-1) 0;
    padding-inline-start: var(--space-4);
  }
  details.rules {
    margin-block: calc(-1 * var(--space-1));
    & summary {
      font-weight: 700;
      line-height: 44px;
      cursor: pointer;
    }
    & ul {
      margin-block: calc(-1 * var(--space-2)) var(--space-2);
      line-height: 1.5;
    }
  }
  .timeline ol {
    margin: var(--space-1) 0;
    padding: 0;
    list-style: none;
  }
  .timeline time {
    margin-inline-end: var(--space-2);
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
  .rules,
  .timeline,
  .incident-actions {
    font-size: var(--text-sm);
  }
`;

export function incidentActions({ screen, words, act, openDialog, explain }: DrillContext): TemplateResult {
  const isRunning = Boolean(screen.progress?.is_running);
  const redriveAll = () => (isRunning ? explain(words.refusals.redrive_running) : openDialog('redrive_all'));
  return html`<div class="buttons incident-actions">
    <button data-action="wait" @click=${() => act({ type: 'wait' })}>${words.wait(screen.durations.wait)}</button>
    <button data-action="close-incident" aria-haspopup="dialog" @click=${() => openDialog('close')}>${words.close.title}</button>
    <button data-action="redrive-all" aria-haspopup="dialog" aria-disabled=${isRunning} @click=${redriveAll}>${words.redriveAll.title}</button>
  </div>`;
}

export function ruleList({ screen, words }: DrillContext, items: readonly string[] = words.rules.items): TemplateResult {
  const { stop_within, may_be_unwanted } = screen.brief;
  const rules = [stop_within && words.stopLimit(stop_within), ...items, may_be_unwanted && words.rules.stillWanted];
  return html`<ul>${rules.filter(Boolean).map((rule) => html`<li>${rule}</li>`)}</ul>`;
}

export const passRules = (context: DrillContext): TemplateResult =>
  html`<section class="card rules">
    <h3>${context.words.rules.title}</h3>
    ${ruleList(context)}
    <p class="note">${context.words.invented}</p>
  </section>`;

/** A wide, compact drill opens with its rules, which give their room to the evidence after the first action. */
export const foldedRules = (context: DrillContext): TemplateResult =>
  html`<details class="rules" ?open=${context.screen.timeline.length === 1}>
    <summary>${context.words.rules.title}</summary>${ruleList(context)}
  </details>`;

export const timeline = ({ screen, language, words }: DrillContext): TemplateResult =>
  html`<section class="card timeline" aria-label=${words.timeline}>
    <h3>${words.timeline}</h3>
    <ol>${screen.timeline.map(({ time, event }) => html`<li><time>${time}</time> ${describeEvent(event, language)}</li>`)}</ol>
  </section>`;

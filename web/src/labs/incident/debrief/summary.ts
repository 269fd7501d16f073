// The debrief's first screen: the harm, the action that caused it, and each group's truth.
import { css, html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Debrief } from '../../../core/types/drill.ts';
import type { Destination, FateResult, MessageRow } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { withCast } from '../../../ui/picture/cast.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import type { DrillContext } from '../context.ts';
import { typeName } from '../group-text.ts';
import { linkStyles } from '../links.ts';
import { scene } from '../scene/scene.ts';
import { describeAction } from './findings.ts';
import type { Way } from './lessons.ts';
import { countLookups } from './lookups.ts';
import { headline, leftInDlq, mistakeOf } from './verdict.ts';
import { debriefTexts } from './words.en.ts';

export const summaryDockStyles = css`
  ${linkStyles}
  :host([column]) :not(.drill-controls) > .links {
    padding-inline: calc(var(--gutter) - var(--space-1));
  }
  .drill-takeaway {
    margin: 0;
    white-space: pre-line;
    & b {
      display: block;
    }
    & a {
      display: flex;
      align-items: center;
      width: fit-content;
      min-height: 44px;
      font-weight: 600;
      color: var(--hand);
    }
  }
  :is(.verdict, .drill-takeaway b)::first-letter {
    text-transform: uppercase;
  }
`;

export const summaryStyles = css`
  ${summaryDockStyles}
  .drill > .scene {
    grid-template-rows: auto 4.75rem auto;
  }
  .narrow > .scene .groups {
    display: none;
  }
  .drill.wide > .card.scene {
    grid-template-rows: auto minmax(0, 1fr);
    height: 18rem;
  }
  .verdict {
    padding-block: var(--space-1);
    font-size: clamp(1.1rem, 2.6cqi, var(--text-title));
    color: var(--held-ink);
    &.passed {
      color: var(--pass);
    }
    &.passed.unfinished {
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
    }
  }
  .drill > .card:not(.scene) {
    padding: var(--space-2) var(--space-4);
  }
  .fates {
    width: 100%;
    font-size: var(--text-sm);
    border-collapse: collapse;
    & caption {
      font-size: 1rem;
      font-weight: 700;
      text-align: start;
    }
    & :is(th, td) {
      padding: 2px var(--space-3) 2px 0;
      font-weight: 400;
      text-align: start;
    }
    & thead {
      color: var(--ink-soft);
    }
    & .harm {
      color: var(--held-ink);
    }
    & [scope='rowgroup'] {
      padding-block-start: var(--space-2);
      font-weight: 700;
      color: var(--ink-soft);
    }
  }
  /* Four columns do not fit a phone: the group and its result take the first line. */
  .narrow .fates {
    & thead {
      position: absolute;
      clip-path: inset(50%);
    }
    & tbody tr + tr {
      display: grid;
      grid-template-columns: 1fr 1fr;
      padding-block: var(--space-1);
      border-block-start: 1px solid var(--line);
    }
    & td {
      color: var(--ink-soft);
    }
    & td:last-child {
      grid-area: 1 / 2;
      color: inherit;
    }
  }
`;

const HARMS: FateResult[] = ['duplicated', 'ran_unwanted', 'lost'];

export function verdictScene(context: DrillContext, debrief: Debrief): TemplateResult {
  const text = headline(context.screen, debrief, debriefTexts[context.language]);
  const kinds = { passed: debrief.is_passed, unfinished: leftInDlq(context.screen) > 0 };
  return scene(context, html`<h2 class="verdict ${classMap(kinds)}" tabindex="-1" ${keepInView()}>${text}</h2>`);
}

export function verdictLine({ language, lacksMark }: DrillContext, debrief: Debrief): Announcement {
  const words = debriefTexts[language];
  const mistake = mistakeOf(debrief);
  const cause = mistake ? words.cause(mistake.found.time, describeAction(mistake, language)) : '';
  const late = debrief.stopped_in_time === false ? words.findings.lateStop : '';
  const { is_passed } = debrief;
  if (is_passed && lacksMark) return { code: '', verdict: words.noMark.passed, words: words.noMark.how, tone: 'good', isPartial: true };
  return { code: '', verdict: words.verdicts[is_passed ? 'passed' : 'notPassed'], words: cause || late, tone: is_passed ? 'good' : 'held' };
}

export function takeaway({ screen, language }: DrillContext, { score, is_passed, unreported = 0 }: Debrief, way: Way): unknown {
  const words = debriefTexts[language];
  const takeaways: Partial<Record<typeof screen.drill, { rule: string; reason: string }>> = words.takeaways;
  const hasSkippedReport = screen.drill === 'missing-row' && !screen.timeline.some(({ event }) => event.type === 'report_received');
  const { rule, reason } = words.withoutReport;
  const lesson = hasSkippedReport ? { rule, reason: reason(countLookups(screen.timeline), unreported) } : takeaways[screen.drill];
  if (!lesson) return nothing;
  const bonus = way && !is_passed && screen.drill === 'payments-v2' ? html`<a href="${way('learn')}#bonus">${words.bonus}</a>` : nothing;
  return html`<p class="drill-takeaway"><b>${withCast(lesson.rule)}</b> ${withCast(lesson.reason)} ${score.deduplicated > 0 ? words.deduplicated(score.deduplicated) : nothing}${bonus}</p>`;
}

function fateRow({ kind, fate, messages }: MessageRow, context: DrillContext): TemplateResult {
  const words = debriefTexts[context.language].fates;
  const group = html`<th scope="row">${typeName(kind, context)} × ${messages}</th>`;
  if (fate.type !== 'operation') return html`<tr>${group}<td colspan="3">${words.others[fate.type]}</td></tr>`;
  const isLucky = fate.result === 'recovered' && fate.decision === 'redrove_without_evidence';
  return html`<tr>
    ${group}
    <td>${words.before[fate.before]}</td>
    <td>${words.decisions[fate.decision]}</td>
    <td><b class=${HARMS.includes(fate.result) ? 'harm' : ''}>${isLucky ? words.lucky : words.results[fate.result]}</b></td>
  </tr>`;
}

/**
 * The rows are grouped under the picture's three totals, and the harms come first.
 * The table takes the focus, so that a keyboard can scroll a debrief that has no other control.
 */
export function fateTable(context: DrillContext, { message_rows = [] }: Debrief): TemplateResult {
  const words = debriefTexts[context.language].fates;
  const harm = ({ fate }: MessageRow): number => Number(fate.type === 'operation' && HARMS.includes(fate.result));
  const rows = message_rows.toSorted((a, b) => harm(b) - harm(a));
  const totals = { ...context.screen.counts, dlq: leftInDlq(context.screen) };
  const section = (destination: Destination): TemplateResult => html`<tbody data-destination=${destination}>
    <tr><th scope="rowgroup" colspan="4">${context.words.counts[destination]} ${totals[destination]}</th></tr>
    ${rows.filter((row) => row.destination === destination).map((row) => fateRow(row, context))}
  </tbody>`;
  return html`<div class="card"><table class="fates" tabindex="0">
    <caption>${context.screen.brief.can_resume ? words.lastWrites : words.title}</caption>
    <thead><tr>${words.columns.map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
    ${[...new Set(rows.map(({ destination }) => destination))].map(section)}
  </table></div>`;
}

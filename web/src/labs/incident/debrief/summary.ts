// The debrief's first screen: the harm, the action that caused it, and each group's truth.
import { css, html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Debrief, Destination, FateResult, MessageRow } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { withCast } from '../../../ui/picture/cast.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import type { ConsoleContext } from '../console/context.ts';
import { linkStyles } from '../console/links.ts';
import type { DrillContext } from '../context.ts';
import { typeName } from '../group-text.ts';
import { scene } from '../scene/scene.ts';
import { describeCause, describeWithTotal, overlookedEvidence } from './causes.ts';
import type { Way } from './lessons.ts';
import { describeImprovements } from './remarks.ts';
import { gapBar, shownGap } from './report-gap.ts';
import { headline, isAboutShortfall, isAboutUndecided, leftInDlq } from './verdict.ts';
import { debriefTexts } from './words.en.ts';

export const summaryDockStyles = css`
  ${linkStyles}
  :host([column]) :not(.drill-controls) > .links {
    padding-inline: calc(var(--gutter) - var(--space-1));
  }
  /* The way to the mark stays beside the main button, however narrow the dock. */
  .dock .control-bar:has([data-action='new-variant']) {
    flex-wrap: nowrap;
    align-items: stretch;
    & button {
      white-space: pre-line;
    }
    & > [data-forward] {
      flex: 3 1 0;
      padding-block: var(--space-1);
      font-size: var(--text-md);
    }
    & > [data-forward] + .own {
      flex: 2 1 0;
      order: 0;
      align-items: stretch;
    }
    & .own button {
      flex: 1;
      padding-inline: var(--space-2);
      line-height: 1.3;
    }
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
    grid-template-rows: auto 13.75rem;
  }
  .scene > .time-bar {
    grid-column: 1 / -1;
  }
  /* Where it explains a harm in place of a sentence, it has that sentence's room too. */
  .scene:has(.harms):not(:has(.overlooked)) > .time-bar {
    margin-block-start: var(--space-1);
    font-size: var(--text-sm);
    line-height: 1.4rem;
  }
  /* The picture gives up the room that the time bar takes. */
  .narrow.drill > .scene:has(.time-bar) {
    grid-template-rows: auto 2.75rem auto;
    & .tray b {
      font-size: 1.125rem;
    }
    & .road {
      --actor: 2.25rem;
    }
  }
  .drill.wide > .card.scene:has(.time-bar) {
    grid-template-rows: auto 10.5rem auto;
  }
  .with-advice {
    display: grid;
    gap: var(--space-1);
    margin: 0 0 var(--space-2);
    padding: 0;
    font-size: var(--text-md);
    list-style: none;
  }
  .under-verdict {
    margin: 0 0 var(--space-1);
    font-size: var(--text-md);
    white-space: pre-line;
  }
  .other-causes h3 {
    margin: 0;
    font-size: 1rem;
    color: var(--held-ink);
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
  .narrow .drill-takeaway {
    font-size: var(--text-md);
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
      padding-block: 3px;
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

const withAdvice = (items: [string, string][]): TemplateResult =>
  html`<ul class="with-advice">${items.map(([what, instead]) => html`<li><b>${what}</b><br />${instead}</li>`)}</ul>`;

/** What a pass's headline counts, and the finished work that it left on hold. */
function underPass(context: DrillContext, { findings }: Debrief): TemplateResult {
  const counted = describeImprovements(context);
  const finished = findings.find(({ kind }) => kind === 'held_finished');
  return html`${counted.length > 0 ? withAdvice(counted) : nothing}
    ${finished ? html`<p class="under-verdict held-finished">${debriefTexts[context.language].heldFinished(finished.operations)}</p>` : nothing}`;
}

/** The evidence behind a failure's headline, unless the time bar draws it. */
function overlooked(context: DrillContext): unknown {
  const found = overlookedEvidence(context);
  const isAboutCoverage = found?.basis === 'after_cutoff' || found?.basis === 'other_account';
  if (!found || (isAboutCoverage && shownGap(context.screen))) return nothing;
  return html`<p class="under-verdict overlooked"><b>${found.types}:</b> ${found.evidence}</p>`;
}

/** How the headline's number fits the DLQ's, where they differ. */
function breakdown({ screen, language }: DrillContext, debrief: Debrief): string {
  const words = debriefTexts[language];
  const { undecided, counts } = screen;
  const { shortfall } = debrief;
  if (isAboutUndecided(debrief) && undecided !== leftInDlq(screen))
    return words.undecidedParts(undecided, counts.held, counts.quarantined - undecided);
  if (!isAboutShortfall(debrief)) return '';
  const isSameNumber = shortfall.waiting === leftInDlq(screen) && shortfall.archived === 0;
  return isSameNumber ? '' : words.shortfall(shortfall);
}

function underFailure(context: DrillContext, debrief: Debrief): TemplateResult {
  const parts = breakdown(context, debrief);
  return html`${parts ? html`<p class="under-verdict breakdown">${parts}</p>` : nothing}${overlooked(context)}`;
}

export function verdictScene(context: ConsoleContext, debrief: Debrief): TemplateResult {
  const text = headline(context.screen, debrief, debriefTexts[context.language]);
  const kinds = { passed: debrief.is_passed, unfinished: leftInDlq(context.screen) > 0 };
  const under = debrief.is_passed ? underPass(context, debrief) : underFailure(context, debrief);
  return scene(
    context,
    html`<div><h2 class="verdict ${classMap(kinds)}" tabindex="-1" ${keepInView()}>${text}</h2>${under}</div>`,
    gapBar(context),
  );
}

export function otherCauses(context: DrillContext, debrief: Debrief): unknown {
  const causes = debrief.causes.slice(1).map((cause) => describeCause(cause, context));
  return causes.length > 0
    ? html`<section class="card other-causes"><h3>${debriefTexts[context.language].otherCauses}</h3>${withAdvice(causes)}</section>`
    : nothing;
}

export function verdictLine(context: DrillContext, debrief: Debrief): Announcement {
  const { language, lacksMark, hasEarnedMark } = context;
  const words = debriefTexts[language];
  const { is_passed } = debrief;
  if (is_passed && lacksMark) return { code: '', verdict: words.noMark.passed, words: words.noMark.how, tone: 'good', isPartial: true };
  if (is_passed) return { code: '', verdict: words.verdicts[hasEarnedMark ? 'marked' : 'passed'], words: '', tone: 'good' };
  const main = debrief.causes[0];
  return { code: '', verdict: words.verdicts.notPassed, words: main ? describeWithTotal(main, context).join('\n') : '', tone: 'held' };
}

export function takeaway({ screen, language }: DrillContext, { score, is_passed }: Debrief, way: Way): unknown {
  const words = debriefTexts[language];
  const takeaways: Partial<Record<typeof screen.drill, { rule: string; reason: string }>> = words.takeaways;
  const lesson = takeaways[screen.drill];
  if (!lesson) return nothing;
  const bonus = way && !is_passed && screen.drill === 'payments-v2' ? html`<a href="${way('learn')}#bonus">${words.bonus}</a>` : nothing;
  return html`<p class="drill-takeaway"><b>${withCast(lesson.rule)}</b> ${withCast(lesson.reason)} ${score.deduplicated > 0 ? words.deduplicated(score.deduplicated) : nothing}${bonus}</p>`;
}

function fateRow({ destination, kind, fate, messages }: MessageRow, context: DrillContext): TemplateResult {
  const words = debriefTexts[context.language].fates;
  const group = html`<th scope="row">${typeName(kind, context)} × ${messages}</th>`;
  if (fate.type !== 'operation') return html`<tr>${group}<td colspan="3">${words.others[fate.type]}</td></tr>`;
  const isLucky = fate.result === 'recovered' && fate.decision === 'redrove_without_evidence';
  const hasTimedOut = fate.result === 'recovered' && destination === 'dlq';
  const result = hasTimedOut ? words.despiteTimeout : words.results[fate.result];
  return html`<tr>
    ${group}
    <td>${words.before[fate.before]}</td>
    <td>${words.decisions[fate.decision]}</td>
    <td><b class=${HARMS.includes(fate.result) ? 'harm' : ''}>${isLucky ? words.lucky : result}</b></td>
  </tr>`;
}

/**
 * The rows are grouped under the picture's three totals, and the harms come first.
 * The table takes the focus, so that a keyboard can scroll a debrief that has no other control.
 */
export function fateTable(context: DrillContext, { message_rows }: Debrief): TemplateResult {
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

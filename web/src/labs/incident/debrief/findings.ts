// The debrief's findings: for each kind, the actions behind it, the evidence at the time, the truth and the better response.
import { html, nothing, type TemplateResult } from 'lit';
import type { Basis, Debrief, FindingCase, FindingKind, FindingSummary } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { eventTexts } from './events/words.en.ts';
import { type Lesson, lessonLink, lessonOf, type Way } from './lessons.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

export interface FindingsContext {
  language: Language;
  way: Way;
  open(link: string): void;
}

/** Later findings start collapsed. */
const MAX_EXPANDED = 2;

/** Other findings come from a plain redrive, or from archiving. */
const actionOf: Partial<Record<FindingKind, Exclude<keyof DebriefText['actions'], 'archived'>>> = {
  duplicated: 'statedNone',
  unsupported_redrive: 'statedNone',
  undecided: 'closed',
  not_fixed: 'statedFixed',
  missed_ttl: 'expired',
  held_recoverable: 'held',
  held_finished: 'held',
  held_unknowable: 'held',
};

const guesses: FindingKind[] = ['no_gates', 'unsupported_redrive', 'unsupported_archive'];
const failedRedrives: FindingKind[] = ['not_fixed', 'partial_fix', 'rate_limit', 'canary_failure'];

/** Their advice can end in a redrive, but they say nothing about whether the work is still wanted. */
const leadToRedrive: Basis[] = [
  'logs_unread',
  'log_showed_no_call',
  'timeout',
  'after_cutoff',
  'report_had_no_row',
  'provider_showed_not_executed',
];

function describeAction(kind: FindingKind, found: FindingCase, language: Language): string {
  const { actions, findings } = debriefTexts[language];
  const subject = findings.subject(found.operations, found.message_types.join(', '));
  if (found.archive_reason) return actions.archived(subject, eventTexts[language].archiveReasons[found.archive_reason]);
  return actions[found.skipped_gates ? 'withoutGates' : (actionOf[kind] ?? 'redrove')](subject);
}

function explain(kind: FindingKind, found: FindingCase, words: DebriefText): { evidence?: string; advice: string; lesson: Lesson } {
  if (found.basis) {
    const { evidence, advice } = words.bases[found.archive_reason && found.basis === 'countdown' ? 'not_expired' : found.basis];
    const caveat = leadToRedrive.includes(found.basis) ? ` ${words.advice.stillWanted}` : '';
    return { evidence, advice: advice + caveat, lesson: lessonOf[found.basis] };
  }
  return kind === 'no_gates' ? { advice: words.advice.no_gates, lesson: 'gates' } : { advice: words.advice.undecided, lesson: 'hold' };
}

function findingCase(kind: FindingKind, found: FindingCase, { language, way }: FindingsContext): TemplateResult {
  const words = debriefTexts[language];
  const { evidence, advice, lesson } = explain(kind, found, words);
  return html`<li>
    <p><b>${found.times.join(', ')}: ${describeAction(kind, found, language)}</b></p>
    ${evidence ? html`<p><span class="label">${words.findings.evidence}</span> ${evidence}</p>` : nothing}
    <p><span class="label">${words.findings.instead}</span> ${advice}</p>
    ${lessonLink(lesson, way, words)}
  </li>`;
}

function finding(summary: FindingSummary, isExpanded: boolean, context: FindingsContext): TemplateResult {
  const { kind, harmed, replay } = summary;
  const { kinds, findings: words } = debriefTexts[context.language];
  // Skipping the gates fails even where the evidence showed that the redrive was safe.
  const unharmed = kind === 'no_gates' ? words.unharmedWithoutGates : words.unharmed;
  const outcome = harmed > 0 ? words.harmed(harmed) : unharmed;
  return html`<details class="finding" data-kind=${kind} ?open=${isExpanded}>
    <summary>${kinds[kind].title(summary.operations)}</summary>
    <p><span class="label">${words.truth}</span> ${kinds[kind].truth} ${guesses.includes(kind) ? outcome : nothing}</p>
    <ul class="cases">${summary.cases.map((found) => findingCase(kind, found, context))}</ul>
    ${replay ? html`<button @click=${() => context.open(replay)}>${words.replay(summary.replay_time)}</button>` : nothing}
  </details>`;
}

function remark({ kind, operations, cases }: FindingSummary, words: DebriefText): TemplateResult {
  // A canary's failure is the only sign of what went wrong, so it keeps its advice.
  const advice = kind === 'canary_failure' ? cases.map((found) => ` ${explain(kind, found, words).advice}`) : nothing;
  return html`<li data-kind=${kind}><b>${words.kinds[kind].title(operations)}:</b> ${words.kinds[kind].truth}${advice}</li>`;
}

export function findingsPanel(
  { explanation: { summaries }, is_passed }: Debrief,
  context: FindingsContext,
): TemplateResult | typeof nothing {
  if (summaries.length === 0) return nothing;
  const text = debriefTexts[context.language];
  const words = text.findings;
  const findings = summaries.filter(({ is_remark }) => !is_remark);
  const remarks = summaries.filter(({ is_remark }) => is_remark);
  // A guess that did harm repeats the action that the harm's own entry explains.
  const expanded = findings.filter(({ kind, harmed }) => !guesses.includes(kind) || harmed === 0).slice(0, MAX_EXPANDED);
  return html`<section class="card findings">
    ${
      findings.length > 0
        ? html`<h3>${is_passed ? words.titleAfterPass : words.title}</h3>
          <div>${findings.map((summary) => finding(summary, expanded.includes(summary), context))}</div>
          <p class="note">${words.replayNote}</p>`
        : nothing
    }
    ${remarks.length > 0 ? html`<h3>${words.remarks}</h3><ul class="note remarks">${remarks.map((it) => remark(it, text))}</ul>` : nothing}
    ${summaries.some(({ kind }) => failedRedrives.includes(kind)) ? html`<p class="note">${words.brokerNote}</p>` : nothing}
  </section>`;
}

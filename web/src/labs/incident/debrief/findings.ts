// The debrief's findings: what was true, and for each action the evidence at the time, the core's advice and a replay.
import { html, nothing, type TemplateResult } from 'lit';
import type { Advice, Basis, Debrief, Finding, FindingCase, FindingKind, Screen } from '../../../core/types/incident.ts';
import { fold } from '../../../ui/fold.ts';
import type { Language } from '../../../ui/text/language.ts';
import { hasTranscripts } from '../context.ts';
import { meaningsOf } from '../meaning.ts';
import { eventTexts } from './events/words.en.ts';
import { lessonLink, type Way } from './lessons.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

export interface FindingsContext {
  screen: Screen;
  language: Language;
  way: Way;
  selfStudy: boolean;
  open(link: string): void;
}

/** A finding's further cases start collapsed. */
const MAX_EXPANDED_CASES = 2;

/** Other findings come from a redrive, or from archiving. */
const actionOf: Partial<Record<FindingKind, Exclude<keyof DebriefText['actions'], 'archived' | 'rolledBack'>>> = {
  undecided: 'closed',
  missed_ttl: 'expired',
  held_recoverable: 'held',
};

const failedRedrives: FindingKind[] = ['not_fixed', 'partial_fix', 'rate_limit', 'canary_failure'];

/** A basis or a step of advice in this drill's terms: an agent has transcripts, and version 1 cannot undo a rollback. */
export function sentence(id: Basis | Advice, { screen, language }: Pick<FindingsContext, 'screen' | 'language'>): string {
  const { bases, advice, forAgents, forVersion1 } = debriefTexts[language];
  return { ...bases, ...advice, ...(hasTranscripts(screen) && forAgents), ...(screen.brief.version === 1 && forVersion1) }[id];
}

/** The claim at gate 4, if that is what the finding disputes. */
export const disputedClaim = (kind: FindingKind, { claim, basis }: FindingCase): FindingCase['claim'] =>
  ['duplicated', 'unsupported_redrive', 'wrong_claim'].includes(kind) && !basis.startsWith('database') ? claim : null;

/** One action that a finding is about. */
export interface FoundAction {
  kind: FindingKind;
  found: FindingCase;
}

export function describeAction({ kind, found }: FoundAction, language: Language): string {
  const { actions, findings } = debriefTexts[language];
  const subject = findings.subject(found.operation_ids.length, meaningsOf(found.message_types, language));
  const archived = kind === 'lost' ? findings.stillWanted(subject) : subject;
  if (found.archive_reason) return actions.archived(archived, eventTexts[language].archiveReasons[found.archive_reason]);
  if (found.skipped_gates) return actions.withoutGates(subject);
  if (found.basis === 'checkpoint_had_writes') return actions.restarted(subject);
  const claim = disputedClaim(kind, found);
  if (kind === 'duplicated' && claim === 'none') return actions.noneButDone(subject);
  return actions[actionOf[kind] ?? claim ?? 'redrove'](subject);
}

const replayButton = (link: string | null, label: string, { open }: FindingsContext): TemplateResult | typeof nothing =>
  link ? html`<button @click=${() => open(link)}>${label}</button>` : nothing;

function findingCase(kind: FindingKind, found: FindingCase, context: FindingsContext): TemplateResult {
  const text = debriefTexts[context.language];
  const words = text.findings;
  const { provider, brief } = context.screen;
  return html`<li>
    <p><b>${found.time}: ${describeAction({ kind, found }, context.language)}</b></p>
    <p>
      ${sentence(found.basis, context)}
      ${found.basis === 'after_cutoff' && provider.report_cutoff ? words.cutoff(provider.report_cutoff) : nothing}
      ${found.basis === 'key_expired' && brief.key_hours ? words.retention(brief.key_hours) : nothing}
      ${disputedClaim(kind, found) === 'safe_to_repeat' ? words.needsKey : nothing}
      ${found.is_guess ? words.guess : nothing}
    </p>
    <p class="label">${words.instead}</p>
    <ol class="advice">${found.advice.map((step) => html`<li>${sentence(step, context)}</li>`)}</ol>
    <div class="buttons">${replayButton(found.replay, words.replay(found.replay_time), context)}${lessonLink(found.basis, context.way, text)}</div>
  </li>`;
}

function finding({ kind, operations, cases }: Finding, isExpanded: boolean, context: FindingsContext): TemplateResult {
  const { kinds, findings: words } = debriefTexts[context.language];
  const list = (some: FindingCase[]) => html`<ul class="cases">${some.map((found) => findingCase(kind, found, context))}</ul>`;
  const further = cases.slice(MAX_EXPANDED_CASES);
  return html`<details class="finding" data-kind=${kind} ?open=${isExpanded}>
    <summary>${kinds[kind].title(operations)}</summary>
    <p>${kinds[kind].truth}</p>
    ${list(cases.slice(0, MAX_EXPANDED_CASES))}${further.length > 0 ? fold(words.more(further.length), list(further)) : nothing}
  </details>`;
}

function lateStop({ score, replay }: Debrief, isExpanded: boolean, context: FindingsContext): TemplateResult {
  const { criteria, findings: words } = debriefTexts[context.language];
  return html`<details class="finding" data-kind="late_stop" ?open=${isExpanded}>
    <summary>${criteria.stopCounts(score.minutes_to_stop)}</summary>
    <p>${words.lateStop}</p>
    ${replayButton(replay, words.replayFromAlert, context)}
  </details>`;
}

function remark({ kind, operations, cases }: Finding, context: FindingsContext): TemplateResult {
  const { title, truth } = debriefTexts[context.language].kinds[kind];
  const evidence = kind === 'canary_failure' || kind === 'wrong_label' ? cases.map(({ basis }) => sentence(basis, context)) : [];
  return html`<li data-kind=${kind}><b>${title(operations)}:</b> ${truth} ${[...new Set(evidence)].join(' ')}</li>`;
}

export function findingsPanel(debrief: Debrief, context: FindingsContext): TemplateResult | typeof nothing {
  const { findings, is_passed } = debrief;
  const isLate = debrief.stopped_in_time === false;
  if (findings.length === 0 && !isLate) return nothing;
  const words = debriefTexts[context.language].findings;
  const mistakes = findings.filter(({ is_remark }) => !is_remark).map((it, index) => finding(it, index === 0, context));
  if (isLate) mistakes.push(lateStop(debrief, mistakes.length === 0, context));
  const remarks = findings.filter(({ is_remark }) => is_remark).map((it) => remark(it, context));
  if (findings.some(({ kind }) => failedRedrives.includes(kind))) remarks.push(html`<li>${words.brokerNote}</li>`);
  const note = context.selfStudy ? nothing : html`<p class="note">${words.replayNote}</p>`;
  return html`<section class="card findings">
    ${mistakes.length > 0 ? html`<h3>${is_passed ? words.titleAfterPass : words.title}</h3><div>${mistakes}</div>${note}` : nothing}
    ${remarks.length > 0 ? html`<h3>${words.remarks}</h3><ul class="note remarks">${remarks}</ul>` : nothing}
  </section>`;
}

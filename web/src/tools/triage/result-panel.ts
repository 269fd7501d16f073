// The totals, the open questions, the approval and the redrive plan.
import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type { TriageScreen } from '../../core/types/triage.ts';
import type { Context } from './context.ts';
import { count } from './format.ts';
import { byCause, toneOf } from './outcomes.ts';
import { unusedPanel } from './unused-panel.ts';

export const authorTerms = ['who', 'source'] as const;

interface ResultActions {
  approve(): void;
  downloadPlan(): void;
}

function bar({ overview, causes }: TriageScreen): TemplateResult {
  // The CSP forbids style attributes.
  const share = (total: number) =>
    ref((it) => (it as HTMLElement | undefined)?.style.setProperty('--share', String(total / overview.total)));
  const parts = byCause(overview.outcomes).map(
    ([cause, total]) => html`<li class=${toneOf(cause)} ${share(total)}>${causes[cause]}: ${count(total)}</li>`,
  );
  return html`<ul class="totals">${parts}</ul>`;
}

function openQuestions({ words, focus }: Context, { overview }: TriageScreen): unknown {
  if (overview.questions.every(({ question }) => question === 'approval')) return nothing;
  const labels: Record<string, string> = words.terms;
  const links = overview.questions.map(({ term, count: total }) => {
    const target = term === 'approved' ? '[name=who]' : `.open[data-term="${term}"] :is(input, select)`;
    return html`<button class="link" @click=${() => focus(target)}>${labels[term] ?? term}${total < overview.total ? ` (${count(total)})` : nothing}</button>`;
  });
  return html`<div class="questions" role="group" aria-label=${words.result.questions}><b>${words.result.questions}</b>${links}</div>`;
}

/** How many messages are redriven, and how many held. */
export function totalOf({ words, unusedFiles }: Context, { overview: { total, redrive, ready } }: TriageScreen): string {
  const [passing, held] = [count(redrive + ready), count(total - redrive - ready)];
  if (unusedFiles.length > 0 && redrive + ready > 0) return words.result.waiting(passing, held);
  return ready > 0 ? words.result.ready(passing, held) : words.result.decided(passing, held);
}

export function resultPanel(context: Context, screen: TriageScreen, actions: ResultActions, feedback: unknown): TemplateResult {
  const { session } = context;
  const words = context.words.result;
  const { redrive, ready, outcomes } = screen.overview;
  const isApproved = session.value('approved') === 'yes' && ready === 0;
  const usesEveryFile = context.unusedFiles.length === 0;
  const hasOnlyExpired =
    redrive + ready === 0 && outcomes.some(({ cause }) => cause === 'expired') && !outcomes.some(({ cause }) => cause === 'unanswered');
  const authorField = (term: (typeof authorTerms)[number]) => html`<label class="field"><span>${words[term]}</span>
    <input name=${term} required autocomplete="off" .value=${session.value(term)}
      @change=${(event: Event) => session.set(term, (event.target as HTMLInputElement).value.trim())} />
  </label>`;
  return html`<section class="card result" aria-label=${context.words.groups.result}>
    ${openQuestions(context, screen)}
    ${unusedPanel(context)}
    <div class="approval">
      <h3 aria-live="polite">${totalOf(context, screen)}</h3>
      ${authorTerms.map(authorField)}
      <button data-action="approve" class=${ready > 0 && usesEveryFile ? 'primary' : ''} @click=${isApproved ? () => session.set('approved', '') : actions.approve}>${isApproved ? words.withdraw : words.approve}</button>
      <button @click=${() => context.copy({ kind: 'markdown' })}>${words.copyNote}</button>
      <button class=${redrive > 0 && usesEveryFile ? 'primary' : ''} @click=${actions.downloadPlan}>${words.plan}</button>
    </div>
    ${bar(screen)}
    ${screen.doubts.length > 0 ? html`<p class="warning">${context.words.doubts.summary(count(screen.doubts.length))}</p>` : nothing}
    ${hasOnlyExpired && !session.value('now') ? html`<p class="warning">${words.expired}</p>` : nothing}
    ${feedback}
  </section>`;
}

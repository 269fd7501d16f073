// What the learner is asked to do: the brief that a drill opens on, and Goals, which adds the rules and the terms.
import { css, html, nothing, type TemplateResult } from 'lit';
import { glossaryTexts, type Term } from '../../../ui/glossary/words.en.ts';
import { withCast, withoutMarks } from '../../../ui/picture/cast.ts';
import { isUntouched, keyHours } from '../context.ts';
import type { ConsoleContext } from './context.ts';

export const goalStyles = css`
  .brief,
  .goals-sheet {
    display: grid;
    gap: var(--space-3);
    align-content: start;
    & > * {
      margin: 0;
    }
    & p {
      white-space: pre-line;
    }
    & ul {
      padding-inline-start: 1.25rem;
    }
    & dt {
      font-weight: 600;
    }
    & dd {
      margin: 0 0 var(--space-1);
      color: var(--ink-soft);
    }
  }
`;

const TERMS: Term[] = ['dlq', 'effect', 'redrive', 'gate', 'hold', 'archive', 'canary', 'ttl', 'operationId', 'deployRollback', 'incident'];

/** It leaves with the first press. A resumed drill has none. */
export const showsBrief = ({ screen, view }: ConsoleContext): boolean => !view.hasStarted && isUntouched(screen);

function ruleList({ screen, words }: ConsoleContext, items: readonly string[]): TemplateResult {
  const { stop_within, may_be_unwanted } = screen.brief;
  const rules = [stop_within && words.stopLimit(stop_within), ...items, may_be_unwanted && words.rules.stillWanted];
  return html`<ul>${rules.filter(Boolean).map((rule) => html`<li>${withCast(String(rule))}</li>`)}</ul>`;
}

const practiceRule = ({ screen, words, selfStudy }: ConsoleContext): unknown =>
  screen.is_practice && !selfStudy ? html`<p class="note">${words.practiceRule}</p>` : nothing;

export function brief(context: ConsoleContext): TemplateResult {
  const { screen, words, selfStudy } = context;
  const grading = screen.is_practice ? words.practiceRule : words.brief.mark;
  return html`<section class="brief" aria-label=${words.task} tabindex="-1">
    <p>${withCast(words.setup[screen.drill])}</p>
    ${ruleList(context, words.brief.goals)}
    ${selfStudy ? nothing : html`<p class="note">${grading}</p>`}
  </section>`;
}

export function goals(context: ConsoleContext): TemplateResult {
  const { screen, words, language } = context;
  const own: Term[] = screen.brief.can_resume ? ['checkpoint'] : keyHours(screen) ? ['idempotencyKey'] : [];
  const entry = (term: Term) => html`<dt lang="en">${glossaryTexts.en[term].name}</dt><dd>${glossaryTexts[language][term].definition}</dd>`;
  return html`<div class="goals-sheet">
    <p>${withoutMarks(words.setup[screen.drill])}</p>
    <h3>${words.rules.title}</h3>
    ${ruleList(context, words.rules.items)}${practiceRule(context)}
    <h3>${words.terms}</h3>
    <dl>${[...own, ...TERMS].map(entry)}</dl>
    <p class="note">${words.invented}</p>
  </div>`;
}

// The controls for evidence: a report that is pasted, and the question which column of each file has the outcome.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { JoinSummary, TriageScreen } from '../../core/types/triage.ts';
import type { Context } from './context.ts';
import { hasRowPath } from './group-values.ts';
import type { InputFile } from './protocol.ts';

/** A name that no open file has, so that one pasted report never replaces another. */
export function pastedName(files: InputFile[]): string {
  const stems = new Set(files.map(({ name }) => name.replace(/\.[^.]*$/, '')));
  let stem = 'pasted';
  for (let number = 2; stems.has(stem); number++) stem = `pasted-${number}`;
  return `${stem}.csv`;
}

interface PasteState {
  isOpen: boolean;
  text: string;
  problem: unknown;
  edit(text: string): void;
  add(): void;
}

export function pastePanel({ words: { evidence } }: Context, { isOpen, text, problem, edit, add }: PasteState): TemplateResult {
  return html`<section class="card paste-report" aria-label=${evidence.paste} ?hidden=${!isOpen}>
    <label class="field">
      <b>${evidence.pasteLabel}</b>
      <textarea rows="5" wrap="off" aria-describedby="report-hint" autocomplete="off" autocapitalize="off" spellcheck="false"
        .value=${live(text)} @input=${(event: Event) => edit((event.target as HTMLTextAreaElement).value)}></textarea>
    </label>
    <p class="note" id="report-hint">${evidence.pasteHint}</p>
    <div class="buttons"><button class="primary" @click=${add}>${evidence.add}</button></div>
    ${problem}
  </section>`;
}

export function outcomeQuestions({ session, words: { evidence } }: Context, { overview: { joins } }: TriageScreen): unknown {
  const choices = (join: JoinSummary) => [...join.paths, hasRowPath(join)];
  // A heading can contain a comma, so the list is not split.
  const pending = `,${session.draft('outcome-column')?.edit.value ?? ''},`;
  const chosen = (join: JoinSummary) => choices(join).find((path) => pending.includes(`,${path},`)) ?? join.outcome_path;
  const question = (join: JoinSummary) => {
    const choose = (event: Event) => {
      const { value } = event.target as HTMLSelectElement;
      session.set('outcome-column', joins.map((other) => (other === join ? value : chosen(other))).join());
    };
    const label = (path: string) => (path === hasRowPath(join) ? evidence.beingListed : path.slice(join.name.length + 1));
    const options = choices(join).map(
      (path) => html`<option value=${path} .selected=${live(path === chosen(join))}>${label(path)}</option>`,
    );
    return html`<label><span>${evidence.question(join.file)}</span><select @change=${choose}>${options}</select></label>`;
  };
  return html`${joins.length > 0 ? html`<div class="outcome-columns">${joins.map(question)}</div>` : nothing}
    <div role="status">${session.hasClearedAnswers ? html`<p class="warning">${evidence.cleared}</p>` : nothing}</div>`;
}

// The evidence, ledger and rules in use, and the files that can be saved.
import { html, nothing, type TemplateResult } from 'lit';
import type { RuleView, TermEdit, TriageScreen } from '../../core/types/triage.ts';
import { download } from '../../ui/download.ts';
import type { Context } from './context.ts';
import { count } from './format.ts';
import { fileButton } from './input-panel.ts';
import type { Change, InputFile } from './protocol.ts';

/** The edits that remove a rule. */
export const removal = ({ selector, statements }: RuleView): TermEdit[] => statements.map(([term]) => ({ term, value: '', selector }));

function removable({ session, words, focus }: Context, name: string, description: unknown, change: Change): TemplateResult {
  const remove = () => session.change(change).then(() => focus('[data-action=undo]'));
  return html`<li><span><code>${name}</code> ${description}</span>
    <button class="link" aria-label="${words.files.remove} ${name}" @click=${remove}>${words.files.remove}</button>
  </li>`;
}

export function attachments(context: Context): unknown {
  const { files: words } = context.words;
  const { inputs, screen } = context.session.state;
  const describe = ({ kind, name }: InputFile) => {
    if (!screen) return words.waiting;
    const join = screen.overview.joins.find(({ file }) => file === name);
    return kind === 'ledger' ? screen.ledger : join && words.matched(count(join.matched_rows), count(join.rows));
  };
  const items = inputs.files
    .filter(({ kind }) => kind !== 'export')
    .map((file) => removable(context, file.name, describe(file), { remove: file.id }));
  if (items.length > 0) return html`<ul class="removable" aria-label=${words.attached}>${items}</ul>`;
  return screen ? html`<p class="note">${words.evidenceHint}</p>` : nothing;
}

export function rulesList(context: Context, { rules, overview }: TriageScreen): TemplateResult {
  const { words } = context;
  const item = (rule: RuleView, index: number) => {
    const { label, statements } = rule;
    const description = `${statements.map((pair) => pair.join(': ')).join(', ')} (${words.messages(count(overview.rule_matches[index] ?? 0))})`;
    return removable(context, label, description, { edits: removal(rule) });
  };
  return html`<p class="note">${words.files.rulesHint}</p><ul class="removable rules">${rules.map(item)}</ul>`;
}

export function fileActions(context: Context): TemplateResult {
  const { session, save } = context;
  const { files: words } = context.words;
  const saveTerms = async () => {
    await session.settled();
    download('terms.json', 'application/json', session.state.inputs.terms);
    session.markSaved();
  };
  return html`<div class="buttons">
    <button @click=${saveTerms}>${words.saveTerms}</button>
    ${fileButton(context, words.loadTerms, 'terms')}
    <button @click=${() => save({ kind: 'markdown' }, 'incident.md', 'text/markdown')}>${words.markdown}</button>
    <button @click=${() => save({ kind: 'csv' }, 'dlq-lab-decisions.csv', 'text/csv')}>${words.csv}</button>
    <button @click=${() => save({ kind: 'json' }, 'dlq-lab-decisions.json', 'application/json')}>${words.json}</button>
  </div>`;
}

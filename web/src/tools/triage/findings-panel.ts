// What the analysis found besides the decisions: warnings, unreadable records and an agent's tool calls.
import { html, nothing } from 'lit';
import type { MatchingField, TriageNotice, TriageScreen } from '../../core/types/triage.ts';
import type { Context } from './context.ts';
import { count, withCode } from './format.ts';
import { ofKind } from './protocol.ts';
import type { BenchText } from './words.en.ts';

/** The notices about possible copies, which the page asks about instead. */
const askedNotices = ['equal_payloads', 'hold_copies'];

const remainder = (listed: unknown[], total: number, words: BenchText) =>
  total > listed.length ? html`<p class="note">${words.findings.more(count(total - listed.length))}</p>` : nothing;

/** The button that records that a file or path is expected to match no message, or that two spellings are different values. */
function expectButton({ words, session, focus }: Context, notice: TriageNotice | undefined): unknown {
  if (!notice?.code.startsWith('unconfirmed_')) return nothing;
  const record = async () => {
    session.set('expect-unmatched', [session.value('expect-unmatched'), notice.subject].filter(Boolean).join());
    await session.settled();
    focus('[data-term=expect-unmatched] input');
  };
  const label = notice.code === 'unconfirmed_spelling' ? words.findings.expectSpelling : words.findings.expect(notice.subject);
  return html` <button class="link" @click=${record}>${label}</button>`;
}

/** The buttons that make a field the operation ID, so that the evidence file of a notice matches. */
function fieldOffers({ words, session, focus }: Context, screen: TriageScreen, notice: TriageNotice | undefined): unknown {
  if (notice?.code !== 'unmatched_join' && notice?.code !== 'unconfirmed_file') return nothing;
  const fields = screen.matching_fields.filter(({ file }) => file === notice.subject);
  if (fields.length === 0) return nothing;
  const offer = ({ path, is_key }: MatchingField) => {
    const choose = async () => {
      session.set('operation', path);
      await session.settled();
      focus('[data-term=operation] input');
    };
    return html`<button @click=${choose}>${is_key ? words.useOperation(path) : words.useOperationIf(path)}</button>`;
  };
  return html`<div class="offers"><b>${words.findings.otherField(notice.subject)}</b>${fields.map(offer)}</div>`;
}

export function warningsPanel(context: Context, screen: TriageScreen): unknown {
  const { words, session } = context;
  const { findings } = words;
  // The CLI opens the files that a terms file names; a page cannot.
  const missing = (['ledger', 'join'] as const)
    .filter((term) => session.value(term) && ofKind(session.state.inputs.files, term === 'join' ? 'evidence' : term).length === 0)
    .map((term) => findings.missingFile(session.value(term)));
  const notices = screen.notices.flatMap((sentence, index) => {
    const notice = screen.overview.notices[index];
    if (askedNotices.includes(notice?.code ?? '')) return [];
    return html`${fieldOffers(context, screen, notice)}${withCode(sentence)}${expectButton(context, notice)}`;
  });
  const items = [
    ...missing,
    ...notices,
    ...screen.warnings.map(([sentence, path, total]) => html`${withCode(sentence)} <code>${path}</code> (${words.messages(count(total))})`),
    ...screen.unreadable.map(([file, line, flaw]) => `${findings.unreadable(words.location(file, line))} ${flaw}`),
  ];
  if (items.length === 0) return nothing;
  return html`<section class="warning scrolls" tabindex="0" aria-label=${findings.warnings}>
    <ul>${items.map((item) => html`<li>${item}</li>`)}</ul>${remainder(screen.unreadable, screen.unreadable_count, words)}
  </section>`;
}

export function callsPanel({ words }: Context, { calls, call_count }: TriageScreen): unknown {
  if (calls.length === 0) return nothing;
  const { findings } = words;
  const rows = calls.map(
    (call) => html`<tr>
      <th scope="row">#${call.number} ${call.tool}</th>
      <td><code>${call.arguments}</code></td>
      <td>${call.outcome}<small>${call.error}</small>${call.flags.map((flag) => html`<small class="hold">${flag}</small>`)}</td>
    </tr>`,
  );
  return html`<section class="card calls scrolls" tabindex="0" aria-label=${findings.calls}>
    <table>
      <thead><tr>${[findings.tool, findings.arguments, findings.outcome].map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
      <tbody>${rows}</tbody>
    </table>
    ${remainder(calls, call_count, words)}
  </section>`;
}

// Diagnostics with severity and line, most severe first, and the automatically fixed files.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { CronFile, CronSeverity } from '../../core/types/cron.ts';
import { download } from '../../ui/download.ts';
import { icon } from '../../ui/shell/icon.ts';
import { type Location, locationButton, moreButton, type Paging, type View } from './view.ts';

export const diagnosticStyles = css`
  .diagnostics {
    display: grid;
    gap: 0.35rem;
  }
  .diagnostics li {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    justify-content: space-between;
    padding: 0.2rem 0.3rem 0.2rem 0.6rem;
    font-size: 0.9rem;
    background: var(--page);
    border-inline-start: 4px solid var(--line-strong);
    border-radius: 8px;
  }
  .diagnostics [data-severity='error'] {
    background: var(--held-soft);
    border-color: var(--held);
  }
  .diagnostics [data-severity='warning'] {
    background: var(--aside-soft);
    border-color: var(--aside);
  }
  .clean {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0.4rem;
    align-items: center;
    font-size: 0.85rem;
    color: var(--pass);
  }
`;

const SEVERITIES: CronSeverity[] = ['error', 'warning', 'note'];

export const downloadSchedule = ({ name, system }: CronFile, bytes: Uint8Array<ArrayBuffer>): void =>
  download(name || (system === 'cron' ? 'crontab' : 'schedule.txt'), 'application/octet-stream', bytes);

type Group = Location & { severity: CronSeverity; sentences: string[] };

/** One group per line and severity, so that a mistake and its consequences count once. */
export function groupedDiagnostics({ analysis, messages }: View): Group[] {
  const groups = new Map<string, Group>();
  for (const [file, { diagnostics }] of analysis.files.entries()) {
    for (const [index, { line, severity }] of diagnostics.entries()) {
      const key = `${file}:${line}:${severity}`;
      const group = groups.get(key) ?? { file, line, severity, sentences: [] };
      group.sentences.push(messages.files[file]?.diagnostics[index] ?? '');
      groups.set(key, group);
    }
  }
  return [...groups.values()].sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
}

export function diagnostics(view: View, paging: Paging): TemplateResult {
  const { analysis } = view;
  const words = view.words.diagnostics;
  const all = groupedDiagnostics(view);
  if (all.length === 0) return html`<p class="clean">${icon('m5 13 4 4L19 7')}${words.none}</p>`;
  const items = all.slice(0, paging.limit).map(
    ({ severity, sentences, ...location }) => html`<li data-severity=${severity}>
      <p><strong>${words.severities[severity]}:</strong> ${sentences.join(' ')}</p>
      ${locationButton(view, location)}
    </li>`,
  );
  return html`<ul class="plain diagnostics" aria-label=${words.title}>${items}</ul>
    ${moreButton(view, all.length, paging)} ${analysis.files.map((file, index) => fixedFile(view, file, index))}`;
}

function fixedFile(view: View, file: CronFile, index: number): unknown {
  const bytes = view.contents[index]?.fixed;
  if (!bytes) return nothing;
  const words = view.words.diagnostics;
  return html`<details>
    <summary>${words.fixed}${view.contents.length > 1 ? `: ${file.name}` : ''}</summary>
    ${fixList(view, index)}
    <button @click=${() => downloadSchedule(file, bytes)}>${words.download}</button>
  </details>`;
}

const MAX_FIX_LINES = 5;

export function fixList({ analysis, messages, words }: View, file: number): TemplateResult {
  const items = analysis.files[file]?.fixes.map(({ lines }, index) => {
    const where = `${lines.slice(0, MAX_FIX_LINES).join(', ')}${lines.length > MAX_FIX_LINES ? ', …' : ''}`;
    return html`<li>${words.line(where)}: ${messages.files[file]?.fixes[index]}</li>`;
  });
  return html`<ul class="bullets">${items}</ul>`;
}

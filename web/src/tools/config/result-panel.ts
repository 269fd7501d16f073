// The result: every finding, each queue's status, and the files that were not checked.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { ConfigError, ConfigResult, QueueReport } from '../../core/types/config.ts';
import { findingPanel } from './finding-panel.ts';
import { exportCommands } from './input-panel.ts';
import { settingsTable } from './queue-panel.ts';
import { headline } from './summary.ts';
import { locationButton, ruleTitle, type View } from './view.ts';

/** What distinguishes a queue from others of the same name. */
const queueDetails = ({ session }: View, { consumer, location }: QueueReport): string[] =>
  [consumer ?? '', session.project.files.length > 1 ? location.file : ''].filter(Boolean);

function queueList(view: View, queues: QueueReport[]): TemplateResult {
  const { session, words } = view;
  const label = (queue: QueueReport) => {
    const { name, status, diagnostics } = queue;
    const details = queues.length > 1 ? queueDetails(view, queue) : [];
    const count = diagnostics.every(({ severity }) => severity === 'note') ? words.result.notes : words.result.findings;
    const decided = diagnostics.length > 0 ? count(diagnostics.length) : words.result.status.clean;
    const state = status.kind === 'undecidable' ? words.result.status.undecidable : decided;
    return [name, state, ...details].filter(Boolean).join(' · ');
  };
  if (queues.length === 1) return html`<p class="note">${queues.map(label)}</p>`;
  const select = (event: Event) => session.select((event.target as HTMLSelectElement).selectedIndex);
  return html`<select aria-label=${words.result.queue} @change=${select}>
    ${queues.map((queue, index) => html`<option .selected=${live(index === session.queueIndex)}>${label(queue)}</option>`)}
  </select>`;
}

/** The findings of every queue, with notes last. Opening one selects its queue. */
function findingList(view: View, queues: QueueReport[], step: number | undefined): unknown {
  const { session, words } = view;
  const findings = queues.flatMap((queue, queueIndex) =>
    queue.diagnostics.map((diagnostic, index) => ({ queue, queueIndex, diagnostic, index })),
  );
  findings.sort((a, b) => Number(a.diagnostic.severity === 'note') - Number(b.diagnostic.severity === 'note'));
  const items = findings.map(({ queue, queueIndex, diagnostic, index }) => {
    const isOpen = diagnostic === session.diagnostic;
    return html`<li>
      <button aria-expanded=${isOpen} @click=${() => session.select(queueIndex, isOpen ? -1 : index)}>
        <span class="severity" data-severity=${diagnostic.severity}>${words.finding.severity[diagnostic.severity]}</span>
        <strong>${ruleTitle(view, diagnostic.rule)}</strong>
        <code>${diagnostic.rule}</code>
        ${queues.length > 1 ? html`<span class="note queue">${[queue.name, ...queueDetails(view, queue)].join(' · ')}</span>` : nothing}
      </button>
      ${isOpen ? findingPanel(view, diagnostic, step) : nothing}
    </li>`;
  });
  return items.length > 0 ? html`<ul class="findings">${items}</ul>` : nothing;
}

function problems(view: View, { errors, warnings }: ConfigResult): unknown {
  const { session, words, format } = view;
  const item = (error: ConfigError) =>
    html`<li>${error.code === 'unused_answer' ? nothing : locationButton(view, error)} ${format.error(error)}</li>`;
  const unreadable = session.project.unreadable.map((name) => html`<li>${words.result.unreadable(name)}</li>`);
  const items = [...errors.map(item), ...unreadable, ...warnings.map(item)];
  if (items.length === 0) return nothing;
  return html`<details class="caution"><summary>${words.result.problems(items.length)}</summary><ul>${items}</ul></details>`;
}

function failure(view: View, error: ConfigError): TemplateResult {
  const { words, format } = view;
  const needsExport = ['empty', 'not_recognized', 'cdk_source', 'amqp_source', 'unread_queue'].includes(error.code);
  return html`<p class=${error.code === 'empty' ? '' : 'problem'} role="alert">${format.error(error)}</p>
    ${needsExport ? html`<h2>${words.input.exportTitle}</h2>${exportCommands()}` : html`<div>${locationButton(view, error)}</div>`}`;
}

/** The values that are missing, and each line that makes one unknown. */
function undecidable(view: View, missing: string[], { questions }: QueueReport): TemplateResult {
  const places = questions.flatMap((it) => (it.missing !== null && it.location ? [it.location] : []));
  const lines = new Map(places.map((place) => [`${place.file}:${place.line}`, place]));
  const buttons = [...lines.values()].map((place) => locationButton(view, place));
  return html`<p class="caution">${view.words.result.missing(missing.join(', '))} ${buttons}</p>`;
}

function analysisOf(view: View, analysis: ConfigResult, queue: QueueReport, step: number | undefined): TemplateResult {
  const { words } = view;
  const { status } = queue;
  const checked = () => html`<p class="note">${words.result.scope}</p>${view.compact ? nothing : settingsTable(view, queue)}`;
  const list = queueList(view, analysis.queues);
  const findings = findingList(view, analysis.queues, step);
  const gap = status.kind === 'undecidable' ? undecidable(view, status.missing, queue) : nothing;
  const isSingle = analysis.queues.length === 1;
  return html`<header><h2>${headline(view, analysis).words}</h2>${isSingle ? list : nothing}</header>
    ${problems(view, analysis)}
    ${isSingle ? gap : nothing}${findings}${isSingle ? nothing : [list, gap]}
    ${view.messages?.caveats?.map((caveat) => html`<p class="note">${caveat}</p>`)}
    ${status.kind === 'clean' ? checked() : nothing}`;
}

export function resultPanel(view: View, step: number | undefined): TemplateResult {
  const { screen, queue } = view.session;
  // An analysis has no queue if the code that may define one could not be parsed.
  const error = screen?.error ?? (queue ? undefined : screen?.analysis?.errors[0]);
  return html`<section class="card verdict" tabindex="-1" aria-label=${view.words.result.title}>
    ${error ? failure(view, error) : nothing}
    ${screen?.analysis && queue ? analysisOf(view, screen.analysis, queue, step) : nothing}
  </section>`;
}

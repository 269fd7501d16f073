// One finding: what goes wrong, the failing run, the fix and the rule's explanation.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Adjustable, Diagnostic, FileChange, Fix } from '../../core/types/config.ts';
import { splitLines } from './project.ts';
import { runPicture } from './run-picture.ts';
import { locationButton, type View } from './view.ts';

/** The slider's stops. */
const SECONDS = [
  0, 5, 10, 20, 30, 45, 60, 90, 120, 180, 300, 600, 900, 1200, 1800, 2700, 3600, 5400, 7200, 14_400, 21_600, 43_200, 86_400, 172_800,
  345_600, 604_800, 1_209_600,
];
const COUNTS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50, 100, 200, 500, 1000];

function slider({ session, words, format }: View, { setting, value, max }: Adjustable, fix: Fix | null): TemplateResult {
  const durations = [...SECONDS.filter((it) => setting === 'lease' || it >= 60), ...(fix?.duration ? [fix.duration / 1000] : [])];
  const stops = [...new Set([value, ...(setting === 'tries' ? COUNTS : durations).filter((it) => it <= max)])].sort((a, b) => a - b);
  const current = session.trial?.value ?? value;
  const text = format.adjusted(setting, current);
  const move = (event: Event) => session.tryValue(stops[(event.target as HTMLInputElement).valueAsNumber] ?? value);
  return html`<label class="slider">
    <span>${words.finding.tryValue} <code>${format.name(session.queue?.system ?? '', setting)}</code>: <strong>${text}</strong></span>
    <input type="range" max=${stops.length - 1} aria-valuetext=${text} .value=${live(String(stops.indexOf(current)))} @input=${move} />
  </label>`;
}

/** Lines that both versions start or end with are context. */
function diff({ format }: View, change: FileChange): TemplateResult {
  const [before, after] = [splitLines(change.before), splitLines(change.after)];
  const length = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < length && before[head] === after[head]) head++;
  while (head + tail < length && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const context = (line: string) => html`<span>${line}</span>`;
  return html`${[
    change.file ? html`<b>${format.position(change)}</b>` : nothing,
    before.slice(0, head).map(context),
    before.slice(head, before.length - tail).map((line) => html`<del>${line}</del>`),
    after.slice(head, after.length - tail).map((line) => html`<ins>${line}</ins>`),
    after.slice(after.length - tail).map(context),
  ]}`;
}

function suggestedFix(view: View, { applicability, risk, changes, command }: Fix): TemplateResult {
  const words = view.words.fix;
  const isUnsafe = applicability !== 'safe' && !view.session.preview;
  const canOverride = isUnsafe && applicability !== 'manual' && command === null;
  const reason = Object.entries(words.risks).find(([id]) => id === risk)?.[1];
  return html`<pre class="change" tabindex="0" role="group" aria-label=${words.title}>${command ?? changes.map((it) => diff(view, it))}</pre>
    ${isUnsafe ? html`<p class="caution">${reason ?? words.unsafe[applicability]}</p>` : nothing}
    ${isUnsafe && reason && applicability === 'manual' ? html`<p class="note">${words.unsafe.manual}</p>` : nothing}
    <div class="buttons">
      ${canOverride ? html`<button @click=${() => view.session.applyFix()}>${words.applyAnyway}</button>` : nothing}
      ${view.copyButton(command ? words.copyCommand : words.copy, () => command ?? changes.map((it) => it.after).join('\n'))}
    </div>`;
}

/** `step` is how much of the run has been played; all of it by default. */
export function findingPanel(view: View, diagnostic: Diagnostic, step = diagnostic.trace.length): TemplateResult {
  const { session, words, messages } = view;
  const { rule, location, trace, adjustable, documentation } = diagnostic;
  const text = messages?.diagnostics[session.queueIndex]?.[session.diagnosticIndex];
  const adjust = adjustable ? slider(view, adjustable, diagnostic.fix) : nothing;
  return html`<div class="finding">
    <header><p class="message">${text?.message}</p>${locationButton(view, location)}</header>
    ${text?.notes.map((note) => html`<p class="note">${note}</p>`)}
    ${trace.length > 0 ? runPicture(trace, { shown: step, isGone: !!session.preview?.isResolved }, words.run) : nothing}
    <p>${text?.help}</p>
    ${view.compact ? nothing : adjust}
    ${session.fix ? suggestedFix(view, session.fix) : html`<p class="note">${words.fix.none}</p>`}
    <details>
      <summary>${words.finding.explanation}</summary>
      <p>${messages?.rules.find(({ id }) => id === rule)?.explanation}</p>
      ${view.compact ? adjust : nothing}
      <p class="note">${words.finding.ignore} <code>dlq-lab: ignore[${rule}]</code></p>
      ${documentation ? html`<a href=${documentation} target="_blank" rel="noreferrer">${words.finding.documentation}</a>` : nothing}
    </details>
  </div>`;
}

// The dock: the verdict or Python's loading state, the progress bar and the controls.
import { html, nothing, type TemplateResult } from 'lit';
import { type Controls, controlBar, type LabAction } from '../../ui/control-bar.ts';
import { type Language, texts } from '../../ui/text/language.ts';
import { editingWords } from './editing/words.en.ts';
import type { PythonLoader } from './python/loader.ts';
import { loaderWords } from './python/words.en.ts';
import { withCode } from './texts.ts';
import type { Verdict } from './verdict.ts';
import { codeWords } from './words.en.ts';

interface DockView {
  language: Language;
  verdict: Verdict;
  /** Whether the code has changed since the verdict. */
  isStale: boolean;
  /** From 0 to 1. */
  progress: number;
  /** Set while the editor's language is Python. */
  python: PythonLoader | undefined;
  /** Shown after a pass, until the code changes. */
  takeaway: string;
  onward: LabAction;
  check(): void;
  stop(): void;
  controls: Controls;
}

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);

export function dock({ language, verdict, isStale, progress, python, takeaway, onward, check, stop, controls }: DockView): TemplateResult {
  const words = codeWords[language];
  const loader = loaderWords[language];
  const isRunning = verdict.kind === 'running';
  const state = python?.state === 'idle' || python?.state === 'ready' ? undefined : python?.state;
  const isMissing = state === 'failed' || state === 'unavailable';
  const download = state === 'downloading' && python?.total ? python : undefined;
  // The size changes too often to be announced.
  const size = download && html`<span aria-hidden="true">${loader.size(megabytes(download.loaded), megabytes(download.total))}</span>`;
  const status = state
    ? html`${withCode(loader.states[state])} ${size}`
    : html`${isStale ? words.verdict.stale : nothing} ${verdict.title ? html`<b>${verdict.title}:</b>` : nothing} ${verdict.detail}`;
  const bar = html`<progress
    aria-label=${state ? loader.states[state] : words.verdict.running}
    value=${(download ? download.loaded / download.total : progress) || nothing}
  ></progress>`;
  const isPassed = verdict.kind === 'passed' && !isStale;
  const forward = isPassed
    ? onward
    : { name: 'check', label: state === 'failed' ? loader.retry : texts[language].actions.check, run: check };
  const actions = isRunning ? [{ name: 'cancel', label: editingWords[language].stop, run: stop }] : [];
  return html`<div class="dock">
    <p
      class="verdict ${isStale ? 'stale' : ''}"
      role="status"
      data-verdict=${isMissing ? 'could_not_check' : verdict.kind}
      data-python=${python?.state ?? nothing}
    >${status} ${isPassed ? html`<b>${texts[language].takeaway.title}:</b> ${withCode(takeaway)}` : nothing}</p>
    ${!isMissing && (isRunning || state) ? bar : nothing}
    ${controlBar({ ...controls, forward, actions }, texts[language])}
  </div>`;
}

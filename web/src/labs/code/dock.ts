// The dock: the verdict or Python's loading state, the progress bar and the controls.
import { css, html, nothing } from 'lit';
import { isPackage } from '../../core/form.ts';
import { fold, foldStyles } from '../../ui/fold.ts';
import { isMotionReduced } from '../../ui/picture/player.ts';
import type { Controls, LabAction } from '../../ui/shell/control-bar.ts';
import { dock } from '../../ui/shell/dock.ts';
import { type Language, texts } from '../../ui/text/language.ts';
import { editingWords } from './editing/words.en.ts';
import type { PythonLoader } from './python/loader.ts';
import { loaderWords } from './python/words.en.ts';
import { withCode } from './texts.ts';
import type { Verdict } from './verdict.ts';
import { codeWords } from './words.en.ts';

export const verdictStyles = css`
  ${foldStyles}
  .dock:has(.verdict) {
    position: var(--dlq-dock-position, relative);
  }
  .verdict code {
    overflow-wrap: anywhere;
  }
  .dock .messages > .verdict-note {
    margin-block-start: var(--space-1);
  }
  .dock > progress {
    position: absolute;
    inset: 0 0.75rem auto;
    width: calc(100% - 1.5rem);
    height: 0.5rem;
    accent-color: var(--strong);
  }
  .dock:has(.verdict) .control-bar .own {
    flex: none;
    order: 0;
  }
  /* In the site's panel on a laptop, the buttons are beside the verdict, which leaves the height to the failing run. */
  @media (width >= 62rem) {
    :host(dlq-panel) .dock:has(.verdict) {
      flex-direction: row;
      gap: var(--space-4);
      align-items: center;
      & .control-bar {
        flex: none;
      }
      & [data-forward] {
        min-width: 11rem;
      }
    }
  }
`;

const TONES: Partial<Record<Verdict['kind'], string>> = { passed: 'good', failed: 'held', could_not_check: 'held' };

interface DockView {
  language: Language;
  verdict: Verdict;
  /** Whether the code has changed since the verdict. */
  isStale: boolean;
  /** From 0 to 1. */
  progress: number;
  /** Set while the editor's language is Python. */
  python: PythonLoader | undefined;
  /** Where a host page says that Python is. */
  pythonFolder: string | undefined;
  onward: LabAction;
  /** Set while the learner reads a panel, away from the code. */
  edit: (() => void) | undefined;
  /** They lead to the instructions or, after a failure, to the failing run and the hint. */
  shortcuts: LabAction[];
  check(): void;
  stop(): void;
  controls: Controls;
}

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);

export function verdictDock(view: DockView): unknown {
  const { language, verdict, isStale, progress, python, pythonFolder, onward, edit, shortcuts, check, stop, controls } = view;
  const editing = editingWords[language];
  const words = codeWords[language];
  const loader = loaderWords[language];
  const isRunning = verdict.kind === 'running';
  const state = python?.state === 'idle' || python?.state === 'ready' ? undefined : python?.state;
  const isMissing = state === 'failed' || state === 'unavailable';
  const download = state === 'downloading' && python?.total ? python : undefined;
  // The size changes too often to be announced.
  const size = download && html`<span aria-hidden="true">${loader.size(megabytes(download.loaded), megabytes(download.total))}</span>`;
  const isOnDisk = state === 'failed' && pythonFolder?.startsWith('file:');
  const status = state
    ? html`${withCode(isOnDisk ? loader.onDisk : loader.states[state])} ${size}`
    : html`${isStale ? words.verdict.stale : nothing} ${verdict.title ? html`<b>${verdict.title}:</b>` : nothing} ${verdict.detail}`;
  // Browsers animate a bar without a value, even with reduced motion.
  const unknown = isMotionReduced() ? 0 : nothing;
  const bar = html`<progress
    aria-label=${state ? loader.states[state] : words.verdict.running}
    value=${(download ? download.loaded / download.total : progress) || unknown}
  ></progress>`;
  const isFailed = verdict.kind === 'failed';
  const checkLabel = isFailed ? editing.checkAgain : texts[language].actions.check;
  const checkAction = { name: 'check', label: state === 'failed' ? loader.retry : checkLabel, run: check };
  const editAction = edit && { name: 'edit', label: editing.edit, run: edit };
  const forward = verdict.kind === 'passed' && !isStale ? onward : (editAction ?? checkAction);
  const actions = isRunning ? [{ name: 'cancel', label: editing.stop, run: stop }] : shortcuts;
  const kind = isMissing ? 'could_not_check' : verdict.kind;
  const note = verdict.note && !isStale ? html`<p class="verdict-note partial" role="status">${withCode(verdict.note)}</p>` : nothing;
  const messages = html`<p
    class="verdict ${isStale ? '' : TONES[kind]}"
    role="status"
    data-verdict=${kind}
    data-python=${python?.state ?? nothing}
  >${status}</p>${note}`;
  const due = isFailed && !isStale && !edit ? editing.due : undefined;
  const adding = isPackage() ? loader.inPackage : loader.adding;
  const authorAdvice = state === 'unavailable' ? adding : state === 'failed' && !isOnDisk && pythonFolder && loader.hosting(pythonFolder);
  const forAuthor = authorAdvice ? fold(texts[language].chrome.forAuthor, html`<p class="note">${withCode(authorAdvice)}</p>`) : nothing;
  const inputs = !isMissing && (isRunning || state) ? bar : forAuthor;
  return dock(undefined, 0, { ...controls, forward, actions, due }, texts[language], { messages, inputs, styles: verdictStyles });
}

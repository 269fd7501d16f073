// The result, the instructions and the hint of a coding task in a page's text: folds that grow with their content.
import { css, html, noChange, nothing, type ReactiveController, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { LabShell } from '../../ui/shell/lab-shell.ts';
import type { CodeWords } from './words.en.ts';

export const foldedPanelStyles = css`
  .card.folds {
    padding: 0 0.75rem;
    font-size: 0.92rem;
    & > details + details {
      border-block-start: 1px solid var(--line);
    }
    & > details > summary {
      min-height: 44px;
      font-weight: 700;
      color: var(--hand);
      cursor: pointer;
      align-content: center;
    }
    & .panel {
      padding-block-end: var(--space-3);
    }
    & .panel[inert] {
      opacity: 0.4;
    }
    & .played-run {
      max-height: none;
    }
  }
  .folded {
    & .editor {
      height: 21rem;
    }
    @media print {
      display: block;
      & .work,
      & .panel,
      & .instructions {
        display: block;
      }
      & .editor {
        height: auto;
        margin-block: var(--space-2);
      }
      /* Each page break moves the later lines down, past the editor's own end. */
      & .editor :is(.cm-editor, .cm-scroller) {
        overflow: visible;
        border: 0;
      }
      & :is(.dock, #editor-help, [data-panel='hint']:not([open])) {
        display: none;
      }
      & .card.folds {
        contain: none;
        break-inside: auto;
      }
    }
  }
`;

export interface FoldedContent {
  /** Identifies the task and its language. Another one closes every fold, and so hides the solution. */
  key: string;
  /** Undefined if there is no result to show. */
  result: unknown;
  isChecking: boolean;
  instructions: unknown;
  /** It has the solution, so it exists only while its fold is open. A search in the page would otherwise reveal that. */
  hint(): unknown;
}

export class FoldedPanels implements ReactiveController {
  readonly #host: LabShell;
  #key = '';
  #hasResult = false;
  #isHintOpen = false;
  #wasOpenBeforePrint: boolean | undefined;

  constructor(host: LabShell) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    addEventListener('beforeprint', this.#openForPrint);
    addEventListener('afterprint', this.#restoreAfterPrint);
  }

  hostDisconnected(): void {
    removeEventListener('beforeprint', this.#openForPrint);
    removeEventListener('afterprint', this.#restoreAfterPrint);
  }

  #fold(name: 'result' | 'instructions'): HTMLDetailsElement | null {
    return this.#host.renderRoot.querySelector(`details[data-panel=${name}]`);
  }

  readonly #openForPrint = (): void => {
    const fold = this.#fold('instructions');
    if (!fold) return;
    this.#wasOpenBeforePrint ??= fold.open;
    fold.open = true;
  };

  readonly #restoreAfterPrint = (): void => {
    const fold = this.#fold('instructions');
    if (fold && this.#wasOpenBeforePrint !== undefined) fold.open = this.#wasOpenBeforePrint;
    this.#wasOpenBeforePrint = undefined;
  };

  /** A new result shows even if the learner closed the previous one. */
  openResult(): void {
    this.#fold('result')?.toggleAttribute('open', true);
  }

  /** During a check, the previous result keeps its room, so that a short page does not scroll under the pointer. */
  #result({ result, isChecking }: FoldedContent, title: string): unknown {
    if (!isChecking) this.#hasResult = result !== undefined;
    if (!this.#hasResult) return nothing;
    return html`<details data-panel="result" open>
      <summary>${title}</summary>
      <section class="panel" aria-label=${title} ?inert=${isChecking}>${isChecking ? noChange : result}</section>
    </details>`;
  }

  readonly #onHintToggle = ({ target }: Event): void => {
    this.#isHintOpen = (target as HTMLDetailsElement).open;
    this.#host.requestUpdate();
  };

  render(content: FoldedContent, { panels }: CodeWords): TemplateResult {
    if (content.key !== this.#key) {
      this.#key = content.key;
      this.#hasResult = false;
      this.#isHintOpen = false;
    }
    const folds = html`${this.#result(content, panels.result)}
      <details data-panel="instructions"><summary>${panels.instructions}</summary><div class="panel">${content.instructions}</div></details>
      <details data-panel="hint" @toggle=${this.#onHintToggle}>
        <summary>${panels.hint}</summary>
        <div class="panel">${this.#isHintOpen ? content.hint() : nothing}</div>
      </details>`;
    return html`<div class="card folds">${keyed(content.key, folds)}</div>`;
  }
}

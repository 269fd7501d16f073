// The debrief's way to dead-letter triage: a link that opens the same incident there, and its files to download.
import { css, html, LitElement, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { TriageExport } from '../../core/types/incident.ts';
import { controlStyles } from '../../ui/controls.ts';
import { download } from '../../ui/download.ts';
import { fold, foldStyles } from '../../ui/fold.ts';
import type { LabElement } from '../../ui/lab.ts';
import type { Language } from '../../ui/text/language.ts';
import type { DrillRun } from './client.ts';
import { handoffTexts } from './handoff/words.en.ts';

const COMMAND = 'dlq-lab triage export.json --terms terms.json';

/** The address of the triage page, from the lab around this element. An embedded lab has none. */
function triageAddress(element: Element): string | undefined {
  const { host } = element.getRootNode() as Partial<ShadowRoot>;
  return host && ((host as Partial<LabElement>).way?.('bench') ?? triageAddress(host));
}

@customElement('dlq-incident-handoff')
export class HandoffElement extends LitElement {
  static override styles = [
    controlStyles,
    foldStyles,
    css`
      :host {
        display: block;
      }
      p {
        margin: 0 0 var(--space-2);
      }
      a {
        display: inline-flex;
        align-items: center;
        box-sizing: border-box;
        min-height: 44px;
        padding: var(--space-1) var(--space-4);
        color: inherit;
        background: var(--card);
        border: 1.5px solid var(--line-strong);
        border-radius: var(--radius-control);
        text-decoration: none;
      }
      a:hover {
        border-color: var(--ink);
      }
      a:focus-visible {
        outline: 3px solid var(--focus);
        outline-offset: 2px;
      }
      .more > summary {
        display: list-item;
        align-content: center;
      }
      .buttons {
        margin-bottom: var(--space-2);
      }
      code {
        font-family: var(--mono);
        font-size: 0.9em;
      }
    `,
  ];

  @property({ attribute: false }) run!: DrillRun;
  @property({ attribute: false }) language!: Language;

  #export!: TriageExport;

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('run')) this.#export = this.run.exportForTriage();
  }

  protected override render(): TemplateResult {
    const words = handoffTexts[this.language];
    const { variant, link, files } = this.#export;
    const address = triageAddress(this);
    const buttons = files.map(({ name, text }) => {
      const save = () => download(name, name.endsWith('.csv') ? 'text/csv' : 'application/json', text);
      return html`<button aria-label=${words.download(name)} @click=${save}>${name}</button>`;
    });
    const downloads = html`<div class="buttons" role="group" aria-label=${words.files}>${buttons}</div>
      <p>${words.usage} <code>${COMMAND}</code></p>`;
    return html`<p>${words.purpose}</p>
      ${address ? html`<a href="${address}#${link ?? variant}">${words.open}</a>${fold(words.files, downloads)}` : downloads}`;
  }
}

/** The hand-off of a closed run. */
export const triageHandoff = (run: DrillRun, language: Language): TemplateResult =>
  html`<dlq-incident-handoff .run=${run} .language=${language}></dlq-incident-handoff>`;

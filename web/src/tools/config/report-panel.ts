// Exports the report, and points to the CLI and the related labs.
import { html, nothing, type TemplateResult } from 'lit';
import type { LabId } from '../../core/manifest.ts';
import type { QueueReport } from '../../core/types/config.ts';
import { checkbox } from '../../ui/controls.ts';
import { download } from '../../ui/download.ts';
import { fold } from '../../ui/fold.ts';
import { flowLink } from './flow-link.ts';
import { exportCommands } from './input-panel.ts';
import type { View } from './view.ts';

interface Exporter {
  redact: boolean;
  setRedact(redact: boolean): void;
  write(format: 'markdown' | 'sarif'): Promise<string | undefined>;
}

export function reportPanel(
  view: View,
  queue: QueueReport,
  exporter: Exporter,
  urlOf: ((lab: LabId) => string) | undefined,
): TemplateResult {
  const words = view.words.report;
  const flow = flowLink(queue);
  const saveSarif = async () => {
    const text = await exporter.write('sarif');
    if (text) download('settings.sarif', 'application/json', text);
  };
  return html`<section class="card" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <div class="buttons">
      <button @click=${saveSarif}>${words.sarif}</button>${view.copyButton(words.markdown, () => exporter.write('markdown'))}
    </div>
    ${checkbox(words.redact, exporter.redact, exporter.setRedact)}
    <p class="note">${words.cli} <code>dlq-lab config .</code></p>
    ${fold(view.words.input.exportTitle, exportCommands())}
    <p class="note">${words.atLeastOnce}</p>
    <div>
      ${urlOf ? html`<a href=${urlOf('delivery')}>${words.delivery}</a>` : nothing}
      ${urlOf && flow ? html`<a href="${urlOf('flow')}#${flow}">${words.flow}</a>` : nothing}
    </div>
  </section>`;
}

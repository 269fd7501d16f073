// Copies or downloads the report that the CLI would print.
import { html, nothing, type TemplateResult } from 'lit';
import { checkbox } from '../../ui/controls.ts';
import { download } from '../../ui/download.ts';
import { segments } from '../../ui/shell/segments.ts';
import type { CopyButton } from './proposal-panel.ts';
import type { CrontabText } from './words.en.ts';

const FILES = {
  markdown: { name: 'cron-report.md', type: 'text/markdown' },
  text: { name: 'cron-report.txt', type: 'text/plain' },
  json: { name: 'cron-report.json', type: 'application/json' },
  csv: { name: 'cron-report.csv', type: 'text/csv' },
};

export interface ReportSettings {
  format: keyof typeof FILES;
  redact: boolean;
}

interface Actions {
  change(settings: ReportSettings): void;
  write(): Promise<string | undefined>;
  copyButton: CopyButton;
}

export function reportPanel(
  settings: ReportSettings,
  { change, write, copyButton }: Actions,
  { report: words }: CrontabText,
): TemplateResult {
  const { name, type } = FILES[settings.format];
  const formats = (Object.keys(FILES) as ReportSettings['format'][]).map((format) => ({
    label: words.formats[format],
    isOn: format === settings.format,
    select: () => change({ ...settings, format }),
  }));
  const save = async () => {
    const report = await write();
    // Excel needs a byte order mark to read CSV as UTF-8.
    if (report !== undefined) download(name, type, settings.format === 'csv' ? `\ufeff${report}` : report);
  };
  return html`<section class="card report" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <div class="buttons">
      ${segments('radio', words.format, formats)}
      <button @click=${save}>${words.download}</button>
      ${copyButton('report', words.copy, write)}
    </div>
    ${checkbox(words.redact, settings.redact, (redact) => change({ ...settings, redact }))}
    ${settings.format === 'json' ? html`<p class="note">${words.exact}</p>` : nothing}
  </section>`;
}

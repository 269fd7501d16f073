// The results of a class's check as a summary, a table and a CSV file.
import { html, nothing, type TemplateResult } from 'lit';
import { csvText } from '../../ui/shell/csv.ts';
import type { FileRow } from './class-check.ts';
import type { GradingWords } from './words.en.ts';

const CSV_COLUMNS = ['file', 'task', 'language', 'verdict', 'reason', 'identical'] as const;

export function summaryOf(rows: FileRow[], words: GradingWords): string {
  if (rows.length === 0) return words.noFiles;
  const counts = Object.entries(words.verdicts).flatMap(([name, label]) => {
    const count = rows.filter(({ verdict }) => verdict === name).length;
    return count > 0 || name === 'passed' ? [`${label}: ${count}`] : [];
  });
  return words.summary(rows.length, counts);
}

export const resultsCsv = (rows: FileRow[], { columns, verdicts }: GradingWords): string =>
  csvText(
    [columns, ...rows.map((row) => ({ ...row, verdict: verdicts[row.verdict] }))].map((line) => CSV_COLUMNS.map((name) => line[name])),
  );

function codeLink({ file, link }: FileRow, codeLab: string, words: GradingWords): unknown {
  if (link === null) return html`<small>${words.tooLongForLink}</small>`;
  return link ? html`<a href="${codeLab}#${link}" target="_blank" aria-label=${words.openLabel(file)}>${words.open}</a>` : nothing;
}

/** `codeLab` is the address of the code lab. */
export function resultsTable(rows: FileRow[], codeLab: string, words: GradingWords): TemplateResult {
  const { file, task, language, verdict, reason } = words.columns;
  const line = (row: FileRow) => html`<tr data-verdict=${row.verdict}>
    <th scope="row"><bdi>${row.file}</bdi>${row.identical ? html` <small>${words.identical(row.identical)}</small>` : nothing}</th>
    <td>${row.task}</td>
    <td>${row.language}</td>
    <td class="verdict">${words.verdicts[row.verdict]}</td>
    <td class="reason">${row.reason}</td>
    <td>${codeLink(row, codeLab, words)}</td>
  </tr>`;
  return html`<table aria-label=${words.results}>
      <thead><tr>${[file, task, language, verdict, reason, words.code].map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${rows.map(line)}</tbody>
    </table>
    <p class="note">${words.openHint}</p>`;
}

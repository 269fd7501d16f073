// The table of students and exercises.
import { html, nothing, type TemplateResult } from 'lit';
import type { Column, Mark, StudentRow, Table } from '../../core/types/gradebook.ts';
import { type Paging, paged } from './pages.ts';
import type { Titles } from './sets.ts';
import type { GradebookWords } from './words.en.ts';

const SIGNS: Record<Mark, string> = { solved: '✓', invalid: '✗', missing: '·', self_reported: '●', after_solution: '○' };

export const studentLabel = (student: StudentRow | undefined): string => `${student?.id ?? ''} ${student?.name ?? ''}`.trim();

/** What the teacher must check before they use a student's total. */
export function caveats({ guessed_lines, is_in_doubt }: StudentRow, isConfirmed: boolean, words: GradebookWords): string[] {
  const isGuessed = guessed_lines.length > 0 && !isConfirmed;
  return [isGuessed ? words.guessed(guessed_lines.slice(0, 5).join(', ')) : '', is_in_doubt ? words.inDoubt : ''].filter(Boolean);
}

function cell({ marks, notes }: StudentRow, { index }: Column, words: GradebookWords): TemplateResult {
  const mark = marks[index] ?? 'missing';
  return html`<td data-mark=${mark}><span role="img" aria-label=${words.marks[mark]}>${SIGNS[mark]}</span>${notes[index] ? html`<small>${notes[index]}</small>` : nothing}</td>`;
}

function row(student: StudentRow, { groups }: Table, isConfirmed: boolean, titles: Titles, words: GradebookWords): TemplateResult {
  const toCheck = caveats(student, isConfirmed, words);
  const { id, name, email, other_names, other_work, subtotals, total } = student;
  const identifier = id || (email === name ? '' : email);
  return html`<tr>
    <th scope="row">
      <bdi>${name}</bdi> ${identifier ? html`<small>${identifier}</small>` : nothing}
      ${other_names.length > 0 ? html`<small>${words.otherNames(other_names.slice(0, 3).join(', '))}</small>` : nothing}
      ${other_work.length > 0 ? html`<details class="other-work"><summary>${words.otherWork(other_work.length)}</summary><small>${other_work.map((it) => titles.exercise(it)).join(', ')}</small></details>` : nothing}
      ${toCheck.map((it) => html`<small class="warning">${it}</small>`)}
    </th>
    <td class="total ${toCheck.length > 0 ? 'warning' : ''}">${total}${toCheck.length > 0 ? '?' : ''}</td>
    ${groups.map(({ columns }, index) => html`<td class="subtotal">${subtotals[index]}</td>${columns.map((column) => cell(student, column, words))}`)}
  </tr>`;
}

function head({ groups, max_total }: Table, titles: Titles, words: GradebookWords): TemplateResult {
  const heading = (title: string, kind = '') => html`<th scope="col" class=${kind} title=${title}><span>${title}</span></th>`;
  return html`<thead>
    <tr>
      <th scope="col" rowspan="2" class="student">${words.student}</th>
      <th scope="col" rowspan="2" class="total">${words.total}<small>/ ${max_total}</small></th>
      ${groups.map(({ set, columns }) => html`<th scope="colgroup" colspan=${columns.length + 1}><span>${titles.set(set)}</span></th>`)}
    </tr>
    <tr class="exercise-titles">
      ${groups.map(({ set, columns }) => [
        heading(words.subtotal(columns.length), 'subtotal'),
        columns.map(({ exercise }) => heading(titles.exercise(exercise, set))),
      ])}
    </tr>
  </thead>`;
}

/** Shows the students whose ID or name contains `search`. */
export function gradesTable(
  table: Table,
  isConfirmed: boolean,
  search: string,
  paging: Paging,
  titles: Titles,
  words: GradebookWords,
): TemplateResult {
  const wanted = search.trim().toLowerCase();
  const matching = table.students.filter((student) => studentLabel(student).toLowerCase().includes(wanted));
  const [students, pager] = paged('students', matching, paging, words);
  const legend = Object.entries(SIGNS).map(
    ([mark, sign]) => html`<span data-mark=${mark}><span aria-hidden="true">${sign}</span> ${words.marks[mark as Mark]}</span> `,
  );
  return html`<div class="grades" tabindex="0" role="region" aria-label=${words.lists.students}>
      <table>
        ${head(table, titles, words)}
        <tbody>${students.map((student) => row(student, table, isConfirmed, titles, words))}</tbody>
        <tfoot>
          <tr>
            <th scope="row">${words.passedBy}</th><td></td>
            ${table.groups.map(({ columns }) => html`<td class="subtotal"></td>${columns.map(({ passed }) => html`<td>${passed}</td>`)}`)}
          </tr>
        </tfoot>
      </table>
    </div>
    ${matching.length === 0 ? html`<p role="status">${words.noMatch}</p>` : pager}
    <p class="legend">${legend}<span>${words.notes}</span></p>`;
}

// What the teacher should look at: rows that may be one student, broken hand-ins, unattributed codes, codes that do not count, and identical drill codes.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { BrokenHandIn, Doubt, Problem, SharedCode, Table, Unattributed } from '../../core/types/gradebook.ts';
import { studentLabel } from './grades-table.ts';
import { type ListName, type Paging, paged } from './pages.ts';
import type { Titles } from './sets.ts';
import type { GradebookWords } from './words.en.ts';

/** How many of a doubt's rows are shown, or how many of its pairs, which are only examples. */
const [MAX_ROWS, MAX_PAIRS] = [20, 3];

/** What can make a student's total too low and is not in its row. */
export function warnings({ problems, unlisted, broken_hand_ins: broken }: Table, words: GradebookWords): unknown[] {
  const unverified = problems.filter(({ needs_exercise }) => needs_exercise).length;
  const sentences = [
    unverified > 0 && words.unverified(unverified),
    unlisted > 0 && words.unlisted(unlisted),
    broken.length > 0 && words.broken(broken.length),
  ];
  return sentences.map((sentence) => (sentence ? html`<p role="alert">${sentence}</p>` : nothing));
}

/** Whether the rows of each settled doubt are one student, by its key. */
export interface Merging {
  answers: ReadonlyMap<string, boolean>;
  change(answers: [string, boolean][]): void;
}

export function findings(
  table: Table,
  { answers, change }: Merging,
  paging: Paging,
  titles: Titles,
  words: GradebookWords,
): TemplateResult {
  const section = <Item>(list: ListName, lead: string, all: Item[], item: (item: Item) => TemplateResult) => {
    if (all.length === 0) return nothing;
    const [items, pager] = paged(list, all, paging, words);
    return html`<h3>${words.lists[list]}</h3>
      <p>${lead}</p>
      <ul class="findings" aria-label=${words.lists[list]}>${items.map((it) => html`<li>${item(it)}</li>`)}</ul>
      ${pager}`;
  };
  const unattributed = ({ line, text, codes, is_ambiguous }: Unattributed) =>
    html`<b>${words.line(line)}</b> · ${words.codes(codes)} · ${is_ambiguous ? words.ambiguous : words.noOwner} <code dir="auto">${text}</code>`;
  const problem = ({ student, line, exercise, verdict, needs_exercise, code }: Problem) =>
    html`<b><bdi>${studentLabel(table.students[student])}</bdi></b> · ${words.line(line)} · ${titles.exercise(exercise)}:
      ${needs_exercise ? words.needsExercise : words.reasons[verdict as keyof GradebookWords['reasons']]} <code>${code}</code>`;
  const shared = ({ exercise, variant, students }: SharedCode) =>
    html`<b>${words.variantOf(titles.exercise(exercise), variant)}</b>: ${students.map((index) => studentLabel(table.students[index])).join(', ')}`;
  const doubt = ([index, { kind, rows, has_pairs: hasPairs, key }]: [number, Doubt]) => {
    const labels = rows.map(([name, line]) => (line && !hasPairs ? `${name} (${words.line(line)})` : name));
    const sign = kind === 'seat_as_id' ? '·' : '=';
    const all = hasPairs ? labels.flatMap((label, at) => (at % 2 ? `${labels[at - 1]} ${sign} ${label}` : [])) : labels;
    const names = all.slice(0, hasPairs ? MAX_PAIRS : MAX_ROWS);
    if (names.length < all.length) names.push(words.more(all.length - names.length));
    const option = (label: string, isOne: boolean) => html`<label class="check">
      <input type="radio" name="doubt-${index}" .checked=${live(answers.get(key) === isOne)} @change=${() => change([...new Map(answers).set(key, isOne)])} />${label}
    </label>`;
    return html`<div role="radiogroup" aria-label=${names.join(', ')}>
      ${names.map((name) => html`<b><bdi>${name}</bdi></b><br />`)}${words.doubts[kind]}
      <div class="columns">${option(hasPairs ? words.oneStudentEach : words.oneStudent, true)}${option(words.differentStudents, false)}</div>
    </div>`;
  };
  const broken = ({ line, name, missing_lines }: BrokenHandIn) =>
    html`<b>${words.line(line)}</b> · ${name ? html`<bdi>${name}</bdi> · ` : nothing}${missing_lines ? words.missingLines(missing_lines) : words.damagedLine}`;
  return html`${section('doubts', words.doubtsLead, [...table.doubts.entries()], doubt)}
    ${section('broken', words.brokenLead, table.broken_hand_ins, broken)}
    ${section('unattributed', words.unattributedLead, table.unattributed, unattributed)}
    ${section('problems', words.problemsLead, table.problems, problem)} ${section('shared', words.sharedLead, table.shared, shared)}`;
}

// The grades as a CSV file, with one row per student.
import type { ColumnGroup, StudentRow, Table } from '../../core/types/gradebook.ts';
import { asText, csvText } from '../../ui/shell/csv.ts';
import { caveats } from './grades-table.ts';
import type { Titles } from './sets.ts';
import type { GradebookWords } from './words.en.ts';

type CsvColumn = [heading: string, cell: (student: StudentRow) => string];

function exerciseColumns({ set, columns, is_self_reported }: ColumnGroup, titles: Titles, words: GradebookWords): CsvColumn[] {
  return columns.flatMap(({ exercise, index, has_variants }): CsvColumn[] => {
    const heading = `${titles.set(set)}: ${titles.exercise(exercise, set)}`;
    const pass = ({ marks, notes }: StudentRow) => (notes[index] ? `${words.marks[marks[index] ?? 'missing']} (${notes[index]})` : '');
    if (is_self_reported) return [[heading, pass]];
    const score: CsvColumn = [heading, ({ marks }) => (marks[index] === 'solved' ? '1' : '0')];
    return has_variants ? [score, [words.csv.variant(heading), ({ notes }) => notes[index] ?? '']] : [score];
  });
}

export function gradesCsv({ groups, students, max_total }: Table, isConfirmed: boolean, titles: Titles, words: GradebookWords): string {
  const subtotal = ({ set, columns }: ColumnGroup, index: number): CsvColumn => [
    words.csv.outOf(titles.set(set), columns.length),
    ({ subtotals }) => String(subtotals[index]),
  ];
  const columns: CsvColumn[] = [
    [words.roles.id, ({ id }) => asText(id)],
    [words.roles.name, ({ name }) => asText(name)],
    [words.csv.email, ({ email }) => asText(email)],
    [words.csv.outOf(words.total, max_total), ({ total }) => String(total)],
    ...groups.map(subtotal),
    ...groups.flatMap((group) => exerciseColumns(group, titles, words)),
    [words.csv.problems, ({ problems }) => String(problems)],
    [words.csv.otherNames, ({ other_names }) => asText(other_names.join('; '))],
  ];
  const toCheck = (student: StudentRow) => caveats(student, isConfirmed, words).join('; ');
  if (students.some(toCheck)) columns.push([words.csv.toCheck, toCheck]);
  const otherWork = ({ other_work }: StudentRow) => asText(other_work.map((name) => titles.exercise(name)).join('; '));
  if (students.some(otherWork)) columns.push([words.csv.otherWork, otherWork]);
  return csvText([columns.map(([heading]) => heading), ...students.map((student) => columns.map(([, cell]) => cell(student)))]);
}

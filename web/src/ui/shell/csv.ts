// Writes CSV files whose cells a spreadsheet program reads as text, never as formulas.
import type { Row } from '../../core/types/exercises.ts';
import type { LevelsText } from '../text/levels.ts';

export type CodeWords = Pick<LevelsText, 'table' | 'verdict'>;

/** The title of the exercise that a code names. */
export type Titled = (name: string, code: string) => string;

export function csvText(lines: string[][]): string {
  const quoted = (cell: string) => `"${(/^[=+\-@\t\r＝＋－＠]/.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`;
  // The byte order mark makes Excel read the file as UTF-8.
  return `\ufeff${lines.map((line) => line.map(quoted).join(',')).join('\r\n')}\r\n`;
}

/** Protects a name or an ID that a spreadsheet would change: `00123`, `65E123`, `12-3`, or more digits than it shows. */
export const asText = (cell: string): string => (/^\d[\d\s.,:/eE%-]*$/.test(cell) && !/^[1-9]\d{0,10}$/.test(cell) ? `'${cell}` : cell);

export const codeHeadings = ({ table }: CodeWords): string[] => [
  table.line,
  table.name,
  table.level,
  table.verdict,
  table.used,
  table.code,
];

export const codeCells = (row: Row, titled: Titled, words: CodeWords): string[] => [
  String(row.line),
  row.name,
  titled(row.level, row.code),
  words.verdict[row.verdict],
  String(row.used ?? ''),
  row.code,
];

/** One row per code. Gradebooks read its columns, so they do not change. */
export const codesCsv = (rows: Row[], titled: Titled, words: CodeWords): string =>
  csvText([codeHeadings(words), ...rows.map((row) => codeCells({ ...row, name: asText(row.name) }, titled, words))]);

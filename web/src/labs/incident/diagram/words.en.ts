// The text of the incident's diagram in English.
import { translated } from '../../../ui/text/language.ts';

export const words = {
  gates: '8 gates',
  finalGates: '5 final gates',
  onHold: 'on hold',
  held: 'held by a gate',
  archived: (count: number) => `Archived: ${count}`,
  archive: 'the archive',
  harmed: 'Duplicated, lost, or run when no longer wanted:',
  countIn: (count: number, place: string) => `${count} in ${place}`,
  newFailures: (rate: number): string => (rate > 0 ? `New failures: ${rate}/min` : 'No new failures'),
  description: (counts: string) => `Lifecycle diagram. Messages in each state: ${counts}`,
  decisions: (undecided: number, selected: number) => `Without a decision: ${undecided}. Selected: ${selected}.`,
};

export type DiagramText = typeof words;
export const diagramTexts = translated<DiagramText>(words);

// What a report means, in sentences, and the run that shows it.
import { html, type TemplateResult } from 'lit';
import type { Invariant, Report, Run } from '../../core/report.ts';
import type { Checkpoint, Gate } from '../../core/view.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';
import type { Text } from '../../ui/text/en.ts';
import type { RuleChoice } from './rules.ts';
import type { Search } from './search.ts';
import type { CheckText } from './words.en.ts';

export interface CheckContext {
  search: Search;
  choice: RuleChoice;
  /** Whether the diagram shows a side effect that ran twice. */
  isDuplicated: boolean;
  /** The author's name for the side effect. */
  sideEffect: string | null | undefined;
  text: Text;
  words: CheckText;
  choose(change: Partial<RuleChoice>): void;
  /** Whether the forward button would play the double charge. */
  offersDemo: boolean;
  /** Plays a run on the diagram, under the rules that it was found with. */
  play(run: Run): void;
}

export const formatCount = (count: number): string => count.toLocaleString('en');

/** The violated invariants, shortest counterexample first. */
export const violations = (report: Report): { name: Invariant; run: Run }[] =>
  report.invariants.flatMap(({ name, run }) => (run ? [{ name, run }] : [])).sort((a, b) => a.run.actions.length - b.run.actions.length);

/** The shortest counterexample, or else the run in which another gate catches the message. */
export const mainRun = (report: Report): Run | undefined => violations(report)[0]?.run ?? report.caught?.run;

export function gateName({ at, gate }: { at: Checkpoint; gate: Gate }, { text, words }: CheckContext): string {
  const number = gateNumber[gate];
  const name = text.gates.names[gate];
  return { receive: words.receiveGate(name), redrive: words.redriveGate(number, name), consume: words.finalGate(number, name) }[at];
}

/** What goes wrong under these rules, or why nothing does. */
export function consequence(report: Report, context: CheckContext): string {
  const { words } = context;
  const [first] = violations(report);
  if (first) return words.wrong[first.name];
  if (report.ended !== 'done') return words.holdsSoFar(formatCount(report.states));
  if (report.caught) return words.caught(gateName(report.caught, context));
  return report.missed ? words.harmless : words.neverMissed;
}

/** Counts the steps as the history does: each changed input is one. */
export const playButton = (run: Run, { play, words }: CheckContext): TemplateResult =>
  html`<button @click=${() => play(run)}>${words.play(run.actions.length)}</button>`;

// What each of the flow lab's decisions supplies: how to read its run, and how to draw it.
import { html, type TemplateResult } from 'lit';
import type { Parameter, Scene } from '../../../core/types/flow.ts';
import type { Figure, Headline } from '../../../ui/decision/headline.ts';
import type { Decision, DecisionWords } from '../../../ui/decision/table.ts';
import type { Recording } from '../flow-answers.ts';
import type { DecisionText } from './words.en.ts';

export interface Topic<Facts> {
  scene: Scene;
  decision: Decision;
  /** When to take snapshots, in milliseconds. */
  times: number[];
  read(recording: Recording): Facts;
  words(text: DecisionText): DecisionWords<Facts>;
  headline(facts: Facts, text: DecisionText): Figure & Pick<Headline, 'also'>;
  picture(facts: Facts, text: DecisionText): TemplateResult;
}

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export const range = (length: number): number[] => [...Array(length).keys()];

export const settingOf = ({ settings }: Recording, code: Parameter): number => settings.find((it) => it.code === code)?.value ?? 0;

export const toneOf = (isHarmed: boolean): 'bad' | 'good' => (isHarmed ? 'bad' : 'good');

/** Says in words what the picture shows. */
export const finding = (isHarmed: boolean, words: string): TemplateResult => html`<p class="finding ${toneOf(isHarmed)}">${words}</p>`;

/** Each entry is a class for its symbol, and a label. */
export const legend = (entries: [symbol: string, label: string][]): TemplateResult =>
  html`<p class="legend">${entries.map(([symbol, label]) => html`<span><i class=${symbol}></i>${label}</span> `)}</p>`;

export const symbols = (count: number, symbol: string): TemplateResult[] => range(count).map(() => html`<i class=${symbol}></i>`);

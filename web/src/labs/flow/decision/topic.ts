// Time units and helpers for the flow lab's decisions.
import type { Parameter } from '../../../core/types/flow.ts';
import type { Recording } from '../flow-answers.ts';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export const range = (length: number): number[] => [...Array(length).keys()];

export const settingOf = ({ settings }: Recording, code: Parameter): number => settings.find((it) => it.code === code)?.value ?? 0;

export const toneOf = (isHarmed: boolean): 'bad' | 'good' => (isHarmed ? 'bad' : 'good');

/** A dead letter that is unseen for longer is harm. The core counts `reviewed_late` by the same limit. */
export const MAX_UNSEEN = 2 * HOUR;

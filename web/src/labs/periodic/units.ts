// Times of the day and lengths of time in words; both are seconds.
import type { Language } from '../../ui/text/language.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import type { PeriodicText } from './words.en.ts';

export const DAY = 86_400;

export interface Units {
  count(value: number): string;
  /** A length of time in the units that tell it best. */
  time(seconds: number): string;
}

export function unitsOf(language: Language, { units }: PeriodicText): Units {
  const format = new Intl.NumberFormat(language);
  const count = (value: number) => format.format(value);
  const pair = (large: number, largeUnit: string, small: number, smallUnit: string) =>
    small === 0 ? `${count(large)} ${largeUnit}` : `${count(large)} ${largeUnit} ${count(small)} ${smallUnit}`;
  return {
    count,
    time: (seconds) => {
      if (seconds < 60) return `${count(seconds)} ${units.s}`;
      if (seconds < 3600) return pair(Math.floor(seconds / 60), units.min, seconds % 60, units.s);
      return pair(Math.floor(seconds / 3600), units.h, Math.floor((seconds % 3600) / 60), units.min);
    },
  };
}

const two = (value: number) => String(value).padStart(2, '0');

/** As a clock shows it; seconds where there are some, or always. */
export function clock(at: number, isWhole = false): string {
  const minutes = `${two(Math.floor(at / 3600))}:${two(Math.floor((at % 3600) / 60))}`;
  return isWhole || at % 60 > 0 ? `${minutes}:${two(at % 60)}` : minutes;
}

/** The second that was typed as on a clock; none when it was not. */
export function secondOf(typed: string): number | undefined {
  const [, hours, minutes, seconds = '0'] = /^\s*(\d{1,2}):(\d{2})(?::(\d{2}))?\s*$/.exec(plainDigits(typed)) ?? [];
  return hours === undefined ? undefined : Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
}

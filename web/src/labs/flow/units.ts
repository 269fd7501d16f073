// Numbers and times in words: counts with separators, times in the unit that tells them best.
import type { FlowText } from './words.en.ts';
import type { Language } from '../../ui/text/language.ts';

export interface Units {
  count(value: number): string;
  /** Of milliseconds. */
  time(value: number): string;
  /** The same in its largest unit alone, for little room. */
  short(value: number): string;
  /** Two times of a run, in one unit. */
  span(from: number, until: number): string;
}

/** Made once: a picture that plays asks for it sixty times a second. */
const formats = new Map<Language, Intl.NumberFormat>();

export function unitsOf(language: Language, { time_units: units, time_span }: FlowText): Units {
  const format = formats.get(language) ?? new Intl.NumberFormat(language);
  formats.set(language, format);
  const count = (value: number) => format.format(value);
  const pair = (large: number, largeUnit: string, small: number, smallUnit: string) =>
    small === 0 ? `${count(large)} ${largeUnit}` : `${count(large)} ${largeUnit} ${count(small)} ${smallUnit}`;
  return {
    count,
    short: (value) => {
      const seconds = Math.round(value / 1000);
      if (seconds < 600) return `${seconds} ${units.s}`;
      return seconds < 36_000 ? `${Math.round(seconds / 60)} ${units.min}` : `${Math.round(seconds / 3600)} ${units.h}`;
    },
    span: (from, until) => {
      const [size, unit] = until < 600_000 ? [1000, units.s] : [60_000, units.min];
      return time_span(Math.round(from / size), Math.round(until / size), unit);
    },
    time: (value) => {
      const milliseconds = Math.round(value);
      if (milliseconds > 0 && milliseconds < 1000) return `${count(milliseconds)} ${units.ms}`;
      if (milliseconds < 60_000) return `${count(Math.round(milliseconds / 100) / 10)} ${units.s}`;
      const seconds = Math.round(milliseconds / 1000);
      if (seconds < 3600) return pair(Math.floor(seconds / 60), units.min, seconds % 60, units.s);
      return pair(Math.floor(seconds / 3600), units.h, Math.floor((seconds % 3600) / 60), units.min);
    },
  };
}

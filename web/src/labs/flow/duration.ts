// Durations are shown and entered with a unit; the core and its links count milliseconds.
import { plainDigits } from '../../ui/shell/typed-number.ts';
import type { FlowText } from './words.en.ts';

type UnitWords = Pick<FlowText, 'time_units' | 'timeUnitNames'>;

/** Largest first. The English names are accepted in every language. */
const UNITS = [
  { unit: 'h', size: 3_600_000, english: /^(h|hrs?|hours?)$/ },
  { unit: 'min', size: 60_000, english: /^(m|mins?|minutes?)$/ },
  { unit: 's', size: 1000, english: /^(s|secs?|seconds?)$/ },
  { unit: 'ms', size: 1, english: /^ms$/ },
] as const;

/** In the largest unit that needs no rounding. */
export function toDuration(milliseconds: number, words: UnitWords): string {
  const { unit, size } = UNITS.find(({ size }) => milliseconds % size === 0) ?? UNITS[3];
  return milliseconds === 0 ? '0' : `${milliseconds / size} ${words.time_units[unit]}`;
}

/** Reads `4h`, `1.5 min` or `1 h 30 min`. Only 0 needs no unit. Anything else becomes empty, which the core rejects. */
export function fromDuration(typed: string, words: UnitWords): string {
  const text = plainDigits(typed).toLowerCase();
  if (text === '0') return text;
  const terms = [...text.matchAll(/(\d+(?:\.\d+)?)\s*([^\d\s]+)\s*/gy)];
  let total = 0;
  for (const [, number, name = ''] of terms) {
    const found = UNITS.find(({ unit, english }) => english.test(name) || words.timeUnitNames[unit].split(' ').includes(name));
    if (!found) return '';
    total += Number(number) * found.size;
  }
  return text && terms.map(([term]) => term).join('') === text ? String(Math.round(total)) : '';
}

// Shares are shown and entered as percentages; the core and its links count parts per million.
import { plainDigits } from '../../ui/shell/typed-number.ts';

const DECIMALS = 4;

export const toPercent = (perMillion: number): number => perMillion / 10 ** DECIMALS;

/** Moves the decimal point in the text, so that nothing is rounded. Anything else becomes empty, which the core rejects. */
export function fromPercent(typed: string): string {
  const [, whole = '', fraction = ''] = /^(\d*)(?:\.(\d{0,4}))?\s*%?$/.exec(plainDigits(typed)) ?? [];
  return whole || fraction ? `${whole}${fraction.padEnd(DECIMALS, '0')}`.replace(/^0+(?=\d)/, '') : '';
}

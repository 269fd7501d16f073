// Reads numbers as people type them: with Thai digits, and with commas or spaces between thousands.

const THAI_ZERO = 0x0e50;
const GROUPED = /^[1-9]\d{0,2}([,\s])\d{3}(\1\d{3})*(\.\d+)?$/;

/** Rewrites each number in the text with ASCII digits only. An ambiguous one, such as `1,20`, keeps its separators and is refused later. */
export const plainDigits = (typed: string): string =>
  typed
    .trim()
    .replace(/[\u0e50-\u0e59]/g, (digit) => String(digit.charCodeAt(0) - THAI_ZERO))
    .replace(/[\d.,]+(\s[\d.,]+)*/g, (number) => (GROUPED.test(number) ? number.replace(/[,\s]/g, '') : number));

/** NaN unless the text is one whole number. */
export function wholeNumber(typed: string): number {
  const digits = plainDigits(typed);
  return /^\d+$/.test(digits) ? Number(digits) : Number.NaN;
}

// The imported or rejected codes of authors' exercises, until their exercise accepts them. They are stored one per line.
import { localStore, storageKeys } from '../../core/storage.ts';
import type { Row } from '../../core/types/exercises.ts';
import { storedCodeList } from '../progress.ts';

export const unverifiedCodes = (): string[] => storedCodeList(storageKeys.unverifiedCodes);

const store = (codes: string[]): boolean => localStore.write(storageKeys.unverifiedCodes, codes.join('\n'));

/** Returns whether that was stored. */
export const markUnverified = (code: string): boolean => store([...new Set(unverifiedCodes()).add(code)]);

/** Takes an exercise's verdicts on its codes. An earlier release stored imported codes without listing them here. */
export function recordVerdicts(rows: Row[]): void {
  const codes = new Set(unverifiedCodes());
  for (const { code, verdict } of rows) {
    if (verdict === 'right') codes.delete(code);
    else codes.add(code);
  }
  if (rows.length > 0) store([...codes]);
}

// The imported codes of authors' exercises that their exercise has not yet accepted. They are stored one per line.
import { localStore, storageKeys } from '../../core/storage.ts';
import type { Row } from '../../core/types/exercises.ts';
import { storedCodeList } from '../progress.ts';

export const unverifiedCodes = (): string[] => storedCodeList(storageKeys.unverifiedCodes);

const store = (codes: string[]): boolean => localStore.write(storageKeys.unverifiedCodes, codes.join('\n'));

/** Returns whether that was stored. */
export const markUnverified = (code: string): boolean => store([...new Set(unverifiedCodes()).add(code)]);

/** Takes an exercise's verdicts on its codes. */
export function markVerified(rows: Row[]): void {
  const before = unverifiedCodes();
  const after = before.filter((it) => !rows.some(({ code, verdict }) => code === it && verdict === 'right'));
  if (after.length < before.length) store(after);
}

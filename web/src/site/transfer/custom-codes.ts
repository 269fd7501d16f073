// The stored codes of authors' exercises. Only the exercise itself can verify one, which it does whenever it is opened.
import { exerciseOf } from '../../core/links.ts';
import { localStore, storageKeys } from '../../core/storage.ts';
import { storedCodeList } from '../../ui/progress.ts';

export const isCustomCode = (code: string): boolean => code.startsWith('dlq1.custom-');

export function storedCustomCodes(): string[] {
  const keys = localStore.keys().filter((key) => key.startsWith(storageKeys.customExercise('')));
  return keys.sort().flatMap(storedCodeList).filter(isCustomCode);
}

/** An unverified code replaces nothing: it goes before the stored ones, and the exercise uses the last that is valid. */
export function keepCustomCode(code: string): 'pending' | 'known' | 'unsaved' {
  const key = storageKeys.customExercise(exerciseOf(code));
  const stored = storedCodeList(key);
  if (stored.includes(code)) return 'known';
  return localStore.write(key, [code, ...stored].join('\n')) ? 'pending' : 'unsaved';
}

// The teacher's choice of exercises, kept across visits. Format version 1 has one `SET EXERCISE` per line; no line means whatever was submitted.
import { localStore, storageKeys } from '../../core/storage.ts';

/** Undefined until the teacher chooses. */
export function storedAssignment(): ReadonlySet<string> | undefined {
  const stored = localStore.read(storageKeys.assigned);
  return stored === null ? undefined : new Set(stored.split('\n').filter(Boolean));
}

export function storeAssignment(assigned: ReadonlySet<string>): void {
  localStore.write(storageKeys.assigned, [...assigned].join('\n'));
}

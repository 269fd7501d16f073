// Texts that a person wrote, kept by name in this browser; where nothing may be kept, they last as long as the page.
import { localStore } from '../core/storage.ts';

/** The values of each changed field. */
export type Changes = Record<string, string[]>;

/** Changes that are not in storage, by storage key. */
const unsaved = new Map<string, Changes>();

/** The storage keys whose last write failed. */
const failed = new Set<string>();

export const hasFailedWrite = (place: string): boolean => failed.has(place);

export function keptTexts(place: string): URLSearchParams {
  const texts = new URLSearchParams(localStore.read(place) ?? '');
  for (const [name, values] of Object.entries(unsaved.get(place) ?? {})) {
    texts.delete(name);
    for (const value of values) texts.append(name, value);
  }
  return texts;
}

/** Keeps changes until the page closes. */
export function keepInMemory(place: string, changes: Changes): void {
  unsaved.set(place, { ...unsaved.get(place), ...changes });
}

/** Merges the changed fields into storage, where another tab may have changed others. Returns false if storage refused them. */
export function keepTexts(place: string, changes: Changes): boolean {
  keepInMemory(place, changes);
  // A platform that gives no learner ID: the next learner would get the same key.
  if (place.endsWith(':')) return true;
  if (localStore.write(place, keptTexts(place).toString())) {
    unsaved.delete(place);
    failed.delete(place);
  } else failed.add(place);
  return !failed.has(place);
}

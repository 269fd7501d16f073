// The teacher's own exercises, kept in this browser for the gradebook. An edit that changes the grading adds an entry.
//
// Format version 1 is a query string. Each `ID.VERSION` has two values: the JSON, and when it was first saved, in Unix
// milliseconds.
import { storageKeys } from '../../core/storage.ts';
import type { CustomExercise } from '../../exercises/dlq/custom/load.ts';
import { hasFailedWrite, keepTexts, keptTexts } from '../../ui/kept-texts.ts';

const STORAGE_KEY = storageKeys.ownExercises;

export interface SavedExercise {
  /** `ID.VERSION`, as in its completion codes. */
  key: string;
  source: string;
  /** When it was first saved, in Unix milliseconds. */
  created: number;
  /** Undefined if the core refuses what is stored. */
  exercise: CustomExercise | undefined;
}

export const loader = () => import('../../exercises/dlq/custom/load.ts');

const keyOf = ({ id, named }: CustomExercise): string => `${id}.${named.level.version}`;

function stored(): Omit<SavedExercise, 'exercise'>[] {
  const texts = keptTexts(STORAGE_KEY);
  const entries = [...new Set(texts.keys())].map((key) => {
    const [source = '', created] = texts.getAll(key);
    return { key, source, created: Number(created) || 0 };
  });
  return entries.sort((one, other) => one.created - other.created);
}

class SavedExercises {
  /** Oldest first. */
  list: SavedExercise[] = [];
  /** Why the list could not be loaded. */
  error = '';
  readonly #listeners = new Set<() => void>();
  #loading: Promise<void> = Promise.resolve();

  constructor() {
    void this.#reload();
    addEventListener('storage', ({ key }) => (key ?? STORAGE_KEY) === STORAGE_KEY && this.#reload());
  }

  get isUnsaved(): boolean {
    return hasFailedWrite(STORAGE_KEY);
  }

  /** The listener lasts as long as the page. */
  watch(listener: () => void): void {
    this.#listeners.add(listener);
  }

  /** The entry whose completion codes are those of this exercise. */
  find(exercise: CustomExercise): SavedExercise | undefined {
    return this.list.find(({ key }) => key === keyOf(exercise));
  }

  save(source: string, exercise: CustomExercise): Promise<void> {
    const created = stored().find(({ key }) => key === keyOf(exercise))?.created ?? Date.now();
    keepTexts(STORAGE_KEY, { [keyOf(exercise)]: [source, String(created)] });
    return this.#reload();
  }

  remove({ key }: SavedExercise): Promise<void> {
    keepTexts(STORAGE_KEY, { [key]: [] });
    return this.#reload();
  }

  #reload(): Promise<void> {
    this.#loading = this.#loading.then(() => this.#load());
    return this.#loading;
  }

  async #load(): Promise<void> {
    const check = async (source: string) => {
      const loaded = await (await loader()).loadCustomExercise(source);
      return 'exercise' in loaded ? loaded.exercise : undefined;
    };
    try {
      const list: SavedExercise[] = [];
      for (const entry of stored()) {
        const exercise = this.list.find(({ source }) => source === entry.source)?.exercise ?? (await check(entry.source));
        list.push({ ...entry, exercise });
      }
      this.list = list;
      this.error = '';
    } catch (error) {
      this.error = String(error);
    }
    for (const listener of this.#listeners) listener();
  }
}

export const savedExercises = new SavedExercises();

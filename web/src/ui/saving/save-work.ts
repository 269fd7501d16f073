// Saves a learner's work in this browser, and decides what a failed save means: one notice, until a later attempt succeeds.
//
// Work is what a learner has answered, earned or typed. Their position and their settings are saved without a notice.
import { type Changes, keepInMemory, keepTexts } from '../kept-texts.ts';
import { hostsOf } from '../shell/stop-layout.ts';

/** The lab in which the work was done. Undefined on a page of the site that has no lab. */
export type WorkOwner = Element | undefined;

export interface Work {
  /** The completion codes or pass tokens that can stand in for it. */
  codes?: string[];
  /** The learner typed or filled it in. A course platform never gets it. */
  isDraft?: boolean;
}

/** What `<dlq-lab>` says about where it is. */
interface Placement {
  layout?: unknown;
  learner?: string | undefined;
  selfStudy?: boolean;
}

interface FailedSave extends Work {
  write(): boolean;
}

/** The failed saves that one notice is about. It emits `change` when they may have changed. */
export class UnsavedWork extends EventTarget {
  /** The parts of the notice that a screen reader has been given. */
  readonly announced = new Set<string>();
  readonly #failed = new Map<unknown, FailedSave>();

  get all(): Work[] {
    return [...this.#failed.values()];
  }

  save(id: unknown, save: FailedSave): void {
    this.#failed.set(id, save);
    this.#writeAll();
  }

  readonly #writeAll = (): void => {
    for (const [id, { write }] of this.#failed) {
      if (write()) this.#failed.delete(id);
    }
    if (this.#failed.size > 0) {
      // The learner may come back from the browser's settings.
      addEventListener('focus', this.#writeAll, { once: true });
    } else {
      this.announced.clear();
    }
    this.dispatchEvent(new Event('change'));
  };
}

const unsavedByPlace = new WeakMap<object, UnsavedWork>();

function placementOf(element: object | undefined): Placement | undefined {
  const root = hostsOf(element).at(-1)?.getRootNode() as ShadowRoot | undefined;
  return root?.host as Placement | undefined;
}

/** A page of the site has one notice, in its panel. In a host page, each lab has its own. */
export function unsavedWorkOf(element: object | undefined): UnsavedWork {
  const placement = placementOf(element);
  const place = placement && !placement.layout ? placement : document;
  const unsaved = unsavedByPlace.get(place) ?? new UnsavedWork();
  unsavedByPlace.set(place, unsaved);
  return unsaved;
}

/** `write` returns whether the work is stored, and is called again until it is. It replaces an earlier one with the same `id`. */
export function saveWork(owner: WorkOwner, id: unknown, write: () => boolean, { codes = [], isDraft = false }: Work = {}): void {
  const placement = placementOf(owner);
  const isOnPlatform = placement?.learner !== undefined;
  // A course platform stores the progress, and its page reports a failure of that.
  if (isOnPlatform && !isDraft) write();
  else unsavedWorkOf(owner).save(id, { write, isDraft, codes: placement?.selfStudy ? [] : codes });
}

/** For work that is stored as a query string. */
export function saveFields(owner: WorkOwner, key: string, changes: Changes, work?: Work): void {
  keepInMemory(key, changes);
  saveWork(owner, key, () => keepTexts(key, {}), work);
}

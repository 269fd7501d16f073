// Finds the platform's SCORM API, and checks the result of every call to it.
import { type Version, versions } from './versions.ts';

/** The standard says that every result is a string. Some platforms return booleans and numbers, and some throw. */
type Api = Record<string, ((...values: string[]) => unknown) | undefined>;

export class Runtime {
  readonly version: Version;
  /** The platform's window that has the API. */
  readonly player: Window | undefined;
  readonly #api: Api;
  #isOpen = false;
  #unconfirmed: Map<string, string> | undefined;
  #isReloaded = false;

  constructor(api: Api, version: Version, player?: Window) {
    this.#api = api;
    this.player = player;
    this.version = version;
  }

  /** Opens the session unless it is open, and returns whether it is. */
  open(): boolean {
    this.#isOpen ||= this.#call('initialize', '') === 'true' || this.#wasOpen();
    return this.#isOpen;
  }

  /** After a refused Initialize. SCORM 1.2 has only a general error code for an open session, so a read has to confirm it. */
  #wasOpen(): boolean {
    return this.#lastError() === this.version.alreadyOpen && Boolean(this.#call('get', this.version.learner));
  }

  /** Undefined if the read failed, which is not the same as an empty value. */
  get(element: string): string | undefined {
    const value = this.#isOpen ? this.#call('get', element) : undefined;
    return value === 'false' ? undefined : value;
  }

  set(element: string, value: string): boolean {
    return this.#isOpen && this.#call('set', element, value) === 'true';
  }

  commit(): boolean {
    return this.#isOpen && this.#call('commit', '') === 'true';
  }

  /**
   * The values of a set's record that were in a failed commit. They are kept on the API object, because the player's copy of them
   * also outlives this page when only the frame is loaded again.
   */
  unconfirmed(set: string): Map<string, string> {
    if (this.#isOpen && !this.#unconfirmed) {
      const key = Symbol.for(`dlq-lab-unconfirmed-v1:${set}:${this.get(this.version.learner)}`);
      this.#isReloaded = Reflect.has(this.#api, key);
      this.#unconfirmed = new Map(Reflect.get(this.#api, key) as Map<string, string> | undefined);
      Reflect.set(this.#api, key, this.#unconfirmed);
    }
    return this.#unconfirmed ?? new Map();
  }

  /** Whether an earlier page used this player for the set. Its reads may then show values that never reached the server. */
  isReloaded(set: string): boolean {
    this.unconfirmed(set);
    return this.#isReloaded;
  }

  close(): void {
    if (this.#isOpen) this.#call('terminate', '');
    this.#isOpen = false;
  }

  /** Undefined if the call threw or set an error code. */
  #call(method: keyof Version['methods'], ...values: string[]): string | undefined {
    const name = this.version.methods[method];
    try {
      if (!this.#api[name]) return undefined;
      // Called on the object, because it may use `this`.
      const result = String(this.#api[name](...values) ?? '');
      return this.version.harmlessErrors.includes(this.#lastError()) ? result : undefined;
    } catch {
      return undefined;
    }
  }

  #lastError(): string {
    try {
      return String(this.#api[this.version.methods.lastError]?.() || 0);
    } catch {
      return 'unknown';
    }
  }
}

/** This window's ancestors, then those of the window that opened it. */
function* candidateWindows(): Generator<Window> {
  for (const start of [window, window.opener as Window | null]) {
    for (let at = start; at; at = at === at.parent ? null : at.parent) yield at;
  }
}

/** The API of the nearest window that has one. */
export function findRuntime(): Runtime | undefined {
  for (const candidate of candidateWindows()) {
    for (const version of versions) {
      try {
        const api = (candidate as unknown as Record<string, Api | undefined>)[version.api];
        if (api) return new Runtime(api, version, candidate);
      } catch {
        // The window is on another origin.
      }
    }
  }
  return undefined;
}

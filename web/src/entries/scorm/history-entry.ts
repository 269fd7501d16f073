// Recognizes a player's page that Back or a restored tab took from the browser's cache, with the record as of its first launch.
//
// The note is in the player's history entry, not this frame's: browsers restore no entry for a frame that a script creates, as Moodle's is.

/** What the browser's backup knew at a launch. */
export interface LaunchNote {
  marker: string;
  lastSave: string;
}

export interface HistoryEntry {
  /** The note of the launch that this page repeats from the cache. */
  cached: LaunchNote | undefined;
  remember(note: LaunchNote): void;
}

type State = Record<string, (LaunchNote & { loadedAt: number }) | undefined>;

export function historyEntry({ history, performance }: Window, set: string): HistoryEntry {
  const key = `dlq-lab-launch-v1:${set}`;
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const note = (history.state as State | null)?.[key];
  // A page that came from the server has the current record, which may be that of another attempt.
  const isCached = load?.type === 'back_forward' && load.transferSize === 0 && note?.loadedAt !== performance.timeOrigin;
  const cached = isCached ? note : undefined;
  return {
    cached,
    remember(launch) {
      const state: unknown = history.state ?? {};
      // The platform's own state must stay usable.
      if (cached || Object.prototype.toString.call(state) !== '[object Object]') return;
      try {
        history.replaceState({ ...(state as State), [key]: { ...launch, loadedAt: performance.timeOrigin } }, '');
      } catch {
        // Browsers limit how often a page may do that. The codes are then offered instead.
      }
    },
  };
}

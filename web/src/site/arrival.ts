// Makes the stop that a learner has opened their position.
//
// A page also loads without them: *Next student* restarts every open tab, and a browser restores its tabs. Such a tab may show
// the previous student's stop, so it counts only once somebody uses it.
import type { StopId } from './path.ts';
import { recordPosition } from './visits.ts';

const INPUT_EVENTS = ['pointerdown', 'keydown', 'click'];

let hasArrived = false;
let awaitingInput: AbortController | undefined;

function wasOpenedByLearner(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return hasArrived || navigation?.type === 'navigate';
}

/** Call it when the page opens, and whenever its stop changes. `stop` is undefined off the path. */
export function arriveAt(stop: StopId | undefined): void {
  const isPresent = wasOpenedByLearner();
  hasArrived = true;
  awaitingInput?.abort();
  if (!stop) return;
  if (isPresent) {
    recordPosition(stop);
    return;
  }
  awaitingInput = new AbortController();
  // The bar is outside `main`, and only leads away.
  const main = document.querySelector('main');
  for (const type of INPUT_EVENTS) main?.addEventListener(type, () => arriveAt(stop), { capture: true, signal: awaitingInput.signal });
}

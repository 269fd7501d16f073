// What the verdict says has changed since the last check of the state machine.
import { expect, test } from '@playwright/test';
import { type Changes, describeChanges } from '../../../web/src/labs/code/changes.ts';
import { words } from '../../../web/src/labs/code/words.en.ts';

test('an invariant with a longer failing run is called still broken', () => {
  const changes: Changes = new Map([
    ['held_is_final', 'regressed'],
    ['success_is_intact', 'longerRun'],
  ]);
  expect(describeChanges(changes, words)).toBe(
    'Since the last result, you broke 1 invariant that held; 1 invariant is still broken, but only after more steps.',
  );
});

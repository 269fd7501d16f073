// The signs of the gates, in a square of 24 by 24: each shows the accident that it prevents.
import type { StoryGate } from './gates.ts';

export const signs: Record<StoryGate, string> = {
  // A letter that lies in its tray.
  quarantined: 'M12 3v8m-3-3 3 3 3-3M4 13v6h16v-6h-5l-1 2h-4l-1-2z',
  // A name on a line.
  approval: 'M3 19h18M4 14c3-9 5-9 4-4s2 4 4 0 2 3 3 3h4',
  // A spanner.
  remediation: 'M14 7a4 4 0 0 1 5-3l-2.5 2.5 1 1L20 5a4 4 0 0 1-5.5 5L7 17.5a2 2 0 0 1-2.5-2.5L12 8.5',
  // A question.
  known_effect: 'M8 9a4 4 0 1 1 5.5 3.600c-1 .5-1.5 1-1.5 2.400M12 18.500v.5',
  // A clock.
  age: 'M12 3.500a8.5 8.5 0 1 0 .01 0zM12 7v5l3.5 2',
  // A label.
  identity: 'M4 5h8l8 8-7 7-9-9zM8 9h.01',
  // Stripes, one of which is another.
  body: 'M5 5v14M10 5v14M15 8v8M20 5v14',
  // Once around.
  redrive_budget: 'M18.5 8A8 8 0 1 0 20 12M19 3.500V8h-4.5',
  // A door.
  final: 'M6 20V4h12v16M3 20h18M14.5 12h.01',
};

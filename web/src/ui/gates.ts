// The gates that the main lab's cases explain, in the order of the anchors `story1` to `story9`.
import type { Gate } from '../core/view.ts';

/** A gate before a redrive, or the consumer's door with the final ones. */
export type StoryGate = Exclude<Gate, 'schema'> | 'final';

export const gates: StoryGate[] = ['quarantined', 'approval', 'remediation', 'known_effect', 'age', 'identity', 'body', 'redrive_budget', 'final'];

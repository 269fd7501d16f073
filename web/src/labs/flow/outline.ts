// The order in which the scenarios are taught, by topic.
import type { Scene } from '../../core/types/flow.ts';

export type Topic = 'failures' | 'delivery' | 'partitions' | 'backlog';

export const outline: [Topic, Scene[]][] = [
  ['failures', ['poison', 'retry-storm', 'run-book', 'redrive']],
  ['delivery', ['guarantees', 'second-reader', 'replay', 'retention']],
  ['partitions', ['idle-consumers', 'hot-key', 'more-partitions']],
  ['backlog', ['useful-age', 'lag-in-time', 'lag-alert', 'drain']],
];

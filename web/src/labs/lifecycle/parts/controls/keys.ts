// The letters of the lab's commands.
/** What a key does; the names are those of the actions. */
export const keys = {
  h: 'hold',
  o: 'receive_once',
  r: 'receive_cycle',
  d: 'redrive',
  c: 'consume',
  t: 'tick',
  b: 'back',
  f: 'forward',
  p: 'predict',
  n: 'restart',
  '?': 'help',
} as const;

export type Command = (typeof keys)[keyof typeof keys];

/** The key of a command, for a button's `aria-keyshortcuts`. */
export const keyOf = (wanted: Command): string =>
  (Object.entries(keys).find(([, command]) => command === wanted)?.[0] ?? '').toUpperCase();

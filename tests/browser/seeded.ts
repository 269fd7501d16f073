// Choices that look random, and are the same for the same seed.

export type Pick = <One>(all: readonly One[]) => One;

/** The seed must be positive. */
export function seeded(seed: number): Pick {
  let state = seed * 7919;
  return <One>(all: readonly One[]) => {
    state = (state * 48271) % 2147483647;
    return all[state % all.length] as One;
  };
}

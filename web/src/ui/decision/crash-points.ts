// What one design does at each of its crash points.

export const MARKS = { good: '✓', partial: '△', bad: '✕' };

export interface CrashPoint {
  /** The whole run with this crash. */
  link: string;
  /** Two names for the point, such as "After marking" and "Before paying". */
  after: string;
  before: string;
  /** Such as the amount that was paid. */
  result: string;
  /** Judges the guarantee that the question asked about. `partial`: it holds, but another harm remains. */
  tone: keyof typeof MARKS;
  /** Explains this run when it is replayed. */
  sentence: string;
  /** It has the result of the point before it, but for another reason. */
  isDistinct?: boolean;
}

interface MergedPoints extends Pick<CrashPoint, 'result' | 'tone'> {
  links: string[];
  label: string;
}

/** Merges neighbours with the same result. The first group is named by where it ends, the others by where they begin. */
export function mergePoints(points: readonly CrashPoint[], anyPoint: string): MergedPoints[] {
  const groups: MergedPoints[] = [];
  for (const { link, after, before, result, tone, isDistinct } of points) {
    const last = groups.at(-1);
    if (last?.result === result && last.tone === tone && !isDistinct) last.links.push(link);
    else groups.push({ links: [link], label: after, result, tone });
    if (groups[0] && groups.length === 1)
      groups[0].label = groups[0].links.length === points.length && points.length > 1 ? anyPoint : before;
  }
  return groups;
}

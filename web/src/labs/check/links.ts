// The parts of a lifecycle link, `VERSION.LAB.STEPS.POSITION.OPTIONS.RULES.START`, that the model checker reads and sets.
import type { Run } from '../../engine/report.ts';
import { course, letters, type RuleChoice, variants, written } from './rules.ts';

const STEPS = 2;
const POSITION = 3;
const OPTIONS = 4;
const RULES = 5;

const part = (link: string, index: number): string => link.split('.')[index] ?? '';

/** The rules of a link that the core wrote. */
export function rulesIn(link: string): RuleChoice {
  const groups = part(link, RULES).split('~');
  const group = (letter: string) => groups.find((it) => it.startsWith(letter))?.slice(1) ?? '';
  const [receives = course.receives, redrives = course.redrives, ttl = course.ttl] = group('p').match(/\d+/g)?.map(Number) ?? [];
  return {
    receives,
    redrives,
    ttl,
    redriveOff: [...group('r')].map(Number),
    consumeOff: [...group('f')].map(Number),
    variants: variants.filter((variant) => group('v').includes(letters[variant])),
  };
}

/** Also accepts rules alone, which is the `link` of the checker's step event. */
export const asLink = (start: string): string => (/^p\d[^.]*$/.test(start) ? `1.lifecycle....${start}` : start);

export const emptyRun = (choice: RuleChoice): string => asLink(written(choice));

/** The same run, before its first step. */
export function atStart(link: string): string {
  const parts = link.split('.');
  parts[POSITION] = '0';
  return parts.join('.');
}

/** The same run, in which the unknown side effect did happen. That option needs link version 3. */
export function withEffect(link: string): string {
  const [, ...rest] = link.split('.');
  const parts = ['3', ...rest];
  parts[OPTIONS] = 'e';
  return parts.join('.');
}

export const hasEffect = (link: string): boolean => part(link, OPTIONS).includes('e');

/** How many steps of `run` are done at `link`; undefined when the link has other steps. */
export const stepIn = (link: string, run: Run): number | undefined =>
  part(link, STEPS) === part(run.link, STEPS) ? Number(part(link, POSITION) || run.actions.length) : undefined;

// The parts of a lifecycle link, `VERSION.LAB.STEPS.POSITION.OPTIONS.RULES.START`, that the model checker reads and sets.
import { fieldOf, withFields } from '../../core/links.ts';
import type { Run } from '../../core/report.ts';
import { withEffectUnknown } from '../lifecycle/index.ts';
import { course, letters, type RuleChoice, variants, written } from './rules.ts';

/** The rules of a link that the core wrote. */
export function rulesIn(link: string): RuleChoice {
  const groups = (fieldOf(link, 'rules') ?? '').split('~');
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
export const atStart = (link: string): string => withFields(link, { position: '0' });

/** The same run, after its last step. The main lab cannot play on from an earlier one. */
export const whole = (link: string): string => (fieldOf(link, 'position') ? withFields(link, { position: '' }) : link);

/** The same steps under these rules, after the last one. */
export const atEnd = (link: string, choice: RuleChoice): string => withFields(link, { position: '', rules: written(choice) });

/** Whether a side effect is known to have happened in the run. */
export const hasEffect = (link: string): boolean => withEffectUnknown(link) !== link;

/** How many steps of `run` are done at `link`; undefined when the link has other steps. */
export const stepIn = (link: string, run: Run): number | undefined =>
  (fieldOf(withEffectUnknown(link), 'steps') ?? '') === (fieldOf(run.link, 'steps') ?? '')
    ? Number(fieldOf(link, 'position') || run.actions.length)
    : undefined;

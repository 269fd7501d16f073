// The scenario in a lifecycle link: its rules, its message and the name of its side effect.
import { fieldOf, fieldsFrom, withFields } from '../../../core/links.ts';

/** The course's example before any action. */
export const COURSE = '1.lifecycle.';

/** The same scenario with other steps and options; by default, its beginning. */
export const withSteps = (link: string, steps = '', options = ''): string => withFields(link, { steps, position: '', options });

const stepList = (link: string): string[] => (fieldOf(link, 'steps') ?? '').split('~');

/** The same run, in which the side effect that was last unknown did happen. */
export function withEffectHappened(link: string): string {
  const steps = stepList(link);
  const last = steps.lastIndexOf('u');
  return last < 0 ? link : withFields(link, { steps: steps.with(last, 'happened').join('~') });
}

/** The same run, in which nobody knows that the side effect happened. */
export function withEffectUnknown(link: string): string {
  const steps = stepList(link).map((step) => (step === 'happened' ? 'u' : step));
  return withFields(link, { steps: steps.join('~') });
}

/** `[RULES, START, NAME]` as far as a link that the core wrote has them; empty for a built-in example. */
export const scenarioOf = (link: string): string[] => fieldsFrom(link, 'rules');

/** Whether the link has its own rules or message. */
export const isCustom = (link: string): boolean => scenarioOf(link).length > 0;

/** Whether the link brings a message or the name of a side effect. */
export const hasOwnMessage = (link: string): boolean => scenarioOf(link).length > 1;

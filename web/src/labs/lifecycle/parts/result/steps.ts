// The moments of a session in the lab's words.
import type { MomentView } from '../../../../core/view.ts';
import type { Moment } from '../../../../ui/timeline.ts';
import type { Text } from '../../../../ui/text/en.ts';
import { codeOf } from './code.ts';

/** A moment by what was done. */
export const stepName = (moment: MomentView, { timeline }: Text): string =>
  moment.action === null ? timeline.start : timeline.done(moment.action);

export const stepsOf = (moments: MomentView[], text: Text, name = stepName): Moment[] =>
  moments.map((moment) => ({
    number: moment.number,
    from: moment.from,
    place: moment.place,
    step: name(moment, text),
    code: codeOf(moment),
    tone: moment.state.toLowerCase(),
  }));

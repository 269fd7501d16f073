// The actors of the scenes' pictures.
import { svg } from 'lit';
import { type CastName, drawing } from '../../../ui/picture/cast.ts';
import type { SequenceActor } from '../../../ui/picture/sequence/model.ts';
import type { ScenesText } from './words.en.ts';

export type Actor = keyof ScenesText['actors'];

const ICONS: Record<Actor, CastName> = {
  dlq: 'queue',
  consumer: 'worker',
  bank: 'bank',
  customer: 'customer',
  engineer: 'customer',
};

/** The engineer has a laptop, and so does not look like the customer. */
const FACES: Partial<Record<Actor, unknown>> = {
  engineer: drawing(
    svg`<circle class="cast-paper" cx="24" cy="13" r="9" /><path class="cast-body" d="M6 42c0-23 36-23 36 0z" /><path class="cast-paper" d="M13 29h22l-2 13H15z" />`,
    40,
  ),
};

export const actorsOf = (ids: Actor[], words: ScenesText): SequenceActor<Actor>[] =>
  ids.map((id) => ({ id, name: words.actors[id], icon: ICONS[id], face: FACES[id] }));

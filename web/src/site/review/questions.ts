// The final review's questions in order, each with its right option and the stop that teaches it.
import type { StopId } from '../path.ts';
import type { ReviewText } from './words.en.ts';

type Texts = ReviewText['questions'];

export type Question = { [Id in keyof Texts]: { id: Id; right: keyof Texts[Id]['options']; stop: StopId } }[keyof Texts];

export const questions: Question[] = [
  { id: 'coupon', right: 'redrive', stop: 'lesson' },
  { id: 'top-up', right: 'report', stop: 'missing-row' },
  { id: 'label', right: 'publish', stop: 'lesson' },
  { id: 'gift', right: 'customer', stop: 'handlers' },
  { id: 'stock', right: 'ten', stop: 'inbox' },
  { id: 'booking', right: 'two', stop: 'outbox' },
  { id: 'parcel', right: 'packed', stop: 'upsert' },
  { id: 'photos', right: 'dlq', stop: 'flow' },
  { id: 'welcome-email', right: 'email', stop: 'exactly-once' },
  { id: 'birthday', right: 'key', stop: 'periodic' },
];

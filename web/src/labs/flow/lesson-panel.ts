// The teaching text around a scenario: its entry in the picker, its decision, its takeaway and its note. The exercises do not load it.
import { html, nothing } from 'lit';
import type { Scene } from '../../core/types/flow.ts';
import type { Ending } from '../../ui/decision/ending.ts';
import type { MenuEntry } from '../../ui/shell/picker.ts';
import './mechanisms/mechanism.ts';
import { type Lessons, lessonTexts } from './lessons.ts';
import { outline } from './outline.ts';
import { articles, sources } from './sources.ts';
import type { FlowText } from './words.en.ts';

export { FlowDecisions } from './decision/flow-decisions.ts';
export { lessonTexts };

export const menuEntries = (lessons: Lessons, { topics }: FlowText): MenuEntry[] =>
  outline.flatMap(([topic, scenes]) => scenes.map((id) => ({ id, title: lessons[id].title, group: topics[topic] })));

/** `more` follows the scenario's note. */
export function lessonEnding(scene: Scene, lessons: Lessons, more: unknown): NonNullable<Ending['takeaway']> {
  const { note } = lessons[scene];
  const link = note?.link ? html`<a href=${articles[scene] ?? nothing} target="_blank" rel="noreferrer">${note.link}</a>` : nothing;
  const card = note ? html`<section class="card lesson-note"><h3>${note.title}</h3><p>${note.text} ${link}</p></section>` : nothing;
  return { words: lessons[scene], sources: sources[scene], more: [card, more] };
}

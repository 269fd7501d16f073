// The teaching text around a scenario: its entry in the picker, its decision, its takeaway and its note. The exercises do not load it.
import { html, nothing, type TemplateResult } from 'lit';
import type { Scene } from '../../core/types/flow.ts';
import type { MenuEntry } from '../../ui/shell/picker.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import type { Text } from '../../ui/text/en.ts';
import './mechanisms/mechanism.ts';
import { type Lessons, lessonTexts } from './lessons.ts';
import { outline } from './outline.ts';
import { articles, sources } from './sources.ts';
import type { FlowText } from './words.en.ts';

export { FlowDecisions } from './decision/flow-decisions.ts';
export { lessonTexts };

export const menuEntries = (lessons: Lessons, { topics }: FlowText): MenuEntry[] =>
  outline.flatMap(([topic, scenes]) => scenes.map((id) => ({ id, title: lessons[id].title, group: topics[topic] })));

export function lessonEnding(scene: Scene, lessons: Lessons, text: Text): TemplateResult {
  const { note } = lessons[scene];
  const link = note?.link ? html`<a href=${articles[scene] ?? nothing} target="_blank" rel="noreferrer">${note.link}</a>` : nothing;
  return html`${takeaway(lessons[scene], text, sources[scene])}
    ${note ? html`<section class="card lesson-note"><h3>${note.title}</h3><p>${note.text} ${link}</p></section>` : nothing}`;
}

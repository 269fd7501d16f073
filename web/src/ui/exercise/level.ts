// The parts of the exercise frame: the hints, the goals, the feedback, and where progress is stored.
import { html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../progress.ts';
import { icon } from '../shell/icon.ts';
import { spoken } from '../shell/spoken.ts';
import { keepInView } from '../shell/stop-layout.ts';
import type { LevelsText, Story } from '../text/levels.ts';

export const storageNote = (progress: Progress | undefined, forget: () => void, words: LevelsText): TemplateResult =>
  progress?.isOnPlatform
    ? html`<p class="note">${words.savedOnPlatform}</p>`
    : html`<p class="note">${progress?.kept ? words.kept : nothing}</p><button @click=${forget}>${words.forget}</button>`;

/** Whether there are codes to lose. Practice does not have them either. */
export const isUnsaved = (progress: Progress | undefined): boolean =>
  Boolean(progress && !progress.isOnPlatform && !progress.kept && progress.solved.size > 0);

export const HINT_ICON = 'M9 17h6M10 21h4M9 17v-3a6 6 0 1 1 6 0v3';

/** The first `count` hints. `isNew` brings them into view. */
export function hintList({ hints, lang }: Story, count: number, isNew: boolean): TemplateResult {
  const items = hints.slice(0, count).map((hint) => html`<li>${hint}</li>`);
  return html`<div class="hint-list" role="status">${count > 0 ? html`<ol class="hints" lang=${lang ?? nothing} ${keepInView(isNew)}>${items}</ol>` : nothing}</div>`;
}

const goalIcons = { met: 'M4 12.5l5 5L20 7', open: 'M12 5a7 7 0 1 0 0 14 7 7 0 1 0 0-14' };

/** `due` is the index of the goal to highlight. */
export function goalList(goals: string[], met: boolean[], { lang }: Story, words: LevelsText, due = -1): TemplateResult {
  const items = goals.map((goal, index) => {
    const status = met[index] ? 'met' : 'open';
    return html`<li class=${status}>${icon(goalIcons[status])}<span class=${index === due ? 'due' : nothing} lang=${lang ?? nothing}>${goal}</span> <span class="unseen">${words[status]}</span></li>`;
  });
  return html`<ul class="goals" aria-label=${words.goals}>${items}</ul>`;
}

export interface Feedback {
  /** `quiet` adds nothing to the goals, so it is only announced. */
  tone: 'good' | 'held' | 'quiet' | '';
  text: string;
  /** Set when the text is an author's. */
  lang?: string | undefined;
}

export function feedbackLine(
  { tone, text, lang }: Feedback,
  words: LevelsText,
  format: (text: string) => unknown = String,
): TemplateResult {
  const label = tone === 'good' ? words.passed : tone === 'held' && words.wrongWay;
  return html`<div class="banner feedback ${tone === 'quiet' ? 'unseen' : tone}" role="status" aria-label=${words.state}>
    <p ${spoken([label, text])}>${label ? html`<b>${label}</b>` : nothing} <span lang=${lang ?? nothing}>${format(text)}</span></p>
  </div>`;
}

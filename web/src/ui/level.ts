// The parts of the exercise frame: the brief with its hints, the goals, the feedback, and where progress is stored.
import { html, nothing, type TemplateResult } from 'lit';
import { button } from './controls.ts';
import { icon } from './icon.ts';
import type { Progress } from './progress.ts';
import type { LevelsText, Story } from './text/levels.ts';

export const storageNote = (progress: Progress | undefined, forget: () => void, words: LevelsText): TemplateResult =>
  progress?.isOnPlatform
    ? html`<p class="note">${words.savedOnPlatform}</p>`
    : html`<p class="note">${progress?.kept ? words.kept : nothing}</p><button @click=${forget}>${words.forget}</button>`;

/** Warns that progress or a draft could not be written to browser storage. */
export function storageWarning(
  progress: Progress | undefined,
  isDraftUnsaved: boolean,
  words: LevelsText,
): TemplateResult | typeof nothing {
  const isProgressUnsaved = progress && !progress.isOnPlatform && !progress.kept;
  if (!isProgressUnsaved && !isDraftUnsaved) return nothing;
  return html`<p class="problem unsaved" role="alert">${isProgressUnsaved ? words.notKept : nothing} ${isDraftUnsaved ? words.draftNotKept : nothing}</p>`;
}

interface BriefActions {
  hint(): void;
  picker: unknown;
  skip: (() => void) | undefined;
}

/** The title and the setup of an exercise, with its first `hints` hints. */
export function brief(title: string, story: Story, hints: number, on: BriefActions, words: LevelsText): TemplateResult {
  const count = story.hints.length;
  const lang = story.lang ?? nothing;
  return html`<section class="brief" aria-label=${story.title}>
    <h2 tabindex="-1" lang=${lang}>${title}</h2>
    <div class="buttons">
      ${on.picker}
      ${count > 0 ? button(words.hint(Math.min(hints + 1, count), count), hints < count, on.hint) : nothing}
      ${on.skip ? html`<button data-action="skip" @click=${on.skip}>${words.skip}</button>` : nothing}
    </div>
    <p class="story" lang=${lang}>${story.story}</p>
    <div role="status">${hints > 0 ? html`<ol class="hints" lang=${lang}>${story.hints.slice(0, hints).map((hint) => html`<li>${hint}</li>`)}</ol>` : nothing}</div>
  </section>`;
}

const goalIcons = { met: 'M4 12.5l5 5L20 7', open: 'M12 5a7 7 0 1 0 0 14 7 7 0 1 0 0-14' };

export function goalList(goals: string[], met: boolean[], { lang }: Story, words: LevelsText): TemplateResult {
  const items = goals.map((goal, index) => {
    const status = met[index] ? 'met' : 'open';
    return html`<li class=${status}>${icon(goalIcons[status])}<span lang=${lang ?? nothing}>${goal}</span> <span class="unseen">${words[status]}</span></li>`;
  });
  return html`<ul class="goals" aria-label=${words.goals}>${items}</ul>`;
}

export interface Feedback {
  /** `quiet` adds nothing to the goals, so a narrow screen only announces it. */
  tone: 'good' | 'held' | 'quiet' | '';
  text: string;
  /** Set when the text is an author's. */
  lang?: string | undefined;
}

export function feedbackLine({ tone, text, lang }: Feedback, words: LevelsText): TemplateResult {
  const label = tone === 'good' ? words.passed : tone === 'held' && words.wrongWay;
  return html`<div class="banner feedback ${tone}" role="status" aria-label=${words.state}>
    ${label ? html`<b>${label}</b>` : nothing} <span lang=${lang ?? nothing}>${text}</span>
  </div>`;
}

// The story of the current step, and its task in the dock.
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { withCast } from '../../../../ui/picture/cast.ts';
import { spoken } from '../../../../ui/shell/spoken.ts';
import type { LabWords } from '../../words.en.ts';
import type { GuidedParts } from '../parts.ts';

export interface Story {
  /** A `case`, and the `opening` of the first, have only what they need: one button, and no result without a verdict. */
  kind: 'opening' | 'case' | 'advice';
  /** The title and the instruction. */
  task: readonly string[] | undefined;
  /** Follows the task. */
  why?: string | undefined;
  /** What the picture or the exhibit shows, where the question is about it. It is only spoken. */
  unseen?: string;
  /** The task has only our own words, with marked terms. Another one can quote the user's text. */
  hasTerms?: boolean | undefined;
  /** So has the result. */
  hasTermsInResult?: boolean | undefined;
  /** Introduces the view; empty once the learner has begun. */
  setup: string;
  /** Follows the setup where there is room for it throughout. */
  reminder?: string;
  /** The learner may well want another mode now. */
  offersModes?: boolean;
  /** What follows the cases, with a link. */
  outlook?: TemplateResult | undefined;
}

/** The live region stays when there is no task, because a new one would not be announced. It takes the focus before any option. */
export function taskLine({ story, question, result }: GuidedParts, words: LabWords): TemplateResult {
  const { kind, task, why, unseen, hasTerms } = story;
  const [title, ...sentences] = task ?? [];
  const kinds = { story: kind !== 'advice', opening: kind === 'opening', coded: kind !== 'advice' && result.code.includes(':') };
  const format = (words: string) => (hasTerms ? withCast(words) : words);
  const sentence = (words: string | undefined) => (words ? html` <span role="none">${format(words)}</span>` : nothing);
  const line = html`<div class="task ${classMap(kinds)}" role="group" tabindex="-1" ?data-refocus=${question} aria-label=${words.guide.title}>
    <p class=${task?.length ? '' : 'unseen'} ${spoken([task, why, unseen])}>${title ? html`<b>${format(title)}</b>` : nothing}${task?.length ? [...sentences, why].map(sentence) : nothing}${unseen ? html` <span class="unseen">${unseen}.</span>` : nothing}</p>
  </div>`;
  return html`<div class="guide" aria-live="polite" aria-atomic="true">${task ? line : nothing}</div>`;
}

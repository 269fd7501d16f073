// What follows a decision's right option: its code and its takeaway. The story column shows one of them, and a link opens the rest.
import { html, nothing } from 'lit';
import { withCast } from '../picture/cast.ts';
import { realSystems, type Sources, type Takeaway } from '../shell/takeaway.ts';
import type { Text } from '../text/en.ts';
import { snippet } from './snippet.ts';

export interface Ending {
  /** Of the right option. */
  code?: string | undefined;
  /** Introduces code that does more than the option. */
  codeTitle?: string;
  takeaway?: { words: Takeaway; sources: Sources; more?: unknown } | undefined;
}

interface EndingParts {
  inStory: unknown;
  /** The link's label and what it opens; undefined if nothing is left. */
  fold: { title: string; content: unknown } | undefined;
}

export function endingParts({ code, codeTitle, takeaway }: Ending, hasColumn: boolean, text: Text): EndingParts {
  const listing = code && html`<div class="fix-code">${codeTitle && html`<b>${codeTitle}</b>`}${snippet(code)}</div>`;
  const summary = takeaway && html`<p class="summary">${withCast(takeaway.words.summary)}</p>`;
  const inStory = hasColumn ? (listing ?? summary) : nothing;
  const card =
    takeaway &&
    html`<section class="card takeaway">${summary === inStory ? nothing : summary}${realSystems(takeaway.words, takeaway.sources)}</section>${takeaway.more}`;
  const folded = hasColumn ? undefined : listing;
  const title = folded ? text.takeaway[card ? 'withCode' : 'code'] : text.takeaway[hasColumn ? 'systems' : 'title'];
  return { inStory, fold: folded || card ? { title, content: [folded, card] } : undefined };
}

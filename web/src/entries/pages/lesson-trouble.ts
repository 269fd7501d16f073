// The lesson has no <dlq-lab> around its scenes, so the page itself shows what did not load.
import { adoptStyles, render } from 'lit';
import type { Fault } from '../../ui/lab.ts';
import { languageFor } from '../../ui/text/language.ts';
import { chromeStyles } from '../element/chrome.ts';
import { failureToLoad, troubleNotice } from '../element/trouble.ts';

/** Puts one notice before the article, however many files fail. */
export function showFailuresAbove(article: HTMLElement): void {
  const notice = Object.assign(document.createElement('div'), { className: 'lesson-trouble' });
  const root = notice.attachShadow({ mode: 'open' });
  adoptStyles(root, [chromeStyles]);
  const show = (event: Event): void => {
    render(troubleNotice(failureToLoad((event as CustomEvent<Fault>).detail), languageFor([document.documentElement.lang])), root);
    if (!notice.isConnected) article.before(notice);
  };
  // The event does not bubble.
  document.addEventListener('dlq-lab-failed', show, { capture: true });
}

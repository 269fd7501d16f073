// One round of the final review: every unanswered question, or the misses again. The finish follows it.
import { html, nothing, type TemplateResult } from 'lit';
import { loadDefinitions } from '../../ui/glossary/term.ts';
import { saveWork } from '../../ui/saving/save-work.ts';
import type { Dock } from '../../ui/shell/dock.ts';
import { texts } from '../../ui/text/language.ts';
import type { SiteContext } from '../context.ts';
import { stopWindow } from '../stop-window.ts';
import { recordVisit } from '../visits.ts';
import { misses, recordAnswer, unanswered } from './answers.ts';
import { optionsOf, questionCard } from './cards.ts';
import { type Question, questions } from './questions.ts';
import { reviewTexts } from './words.en.ts';

export class ReviewRound {
  readonly #redraw: () => void;
  /** The misses that this round asks again. */
  readonly #retries: Question[];
  #retried = 0;
  /** The answer whose explanations are showing. */
  #answer: { question: Question; option: string } | undefined;

  constructor(isRetry: boolean, redraw: () => void) {
    this.#retries = isRetry ? misses() : [];
    this.#redraw = redraw;
    void loadDefinitions();
  }

  /** Read from storage each time, because another tab can answer or clear the questions. */
  get #upcoming(): Question | undefined {
    return this.#retries[this.#retried] ?? unanswered()[0];
  }

  /** Undefined once the round has ended. */
  card(site: SiteContext): TemplateResult | undefined {
    const question = this.#answer?.question ?? this.#upcoming;
    if (!question) return undefined;
    const round = this.#retries.includes(question) ? this.#retries : questions;
    return questionCard(site, question, round, this.#answer?.option, (option) => this.#choose(question, option));
  }

  dock(site: SiteContext): Dock {
    const words = reviewTexts[site.language];
    const empty = { result: undefined, count: 0, controls: undefined, text: texts[site.language] };
    if (this.#answer) {
      const { question, option } = this.#answer;
      const [verdict, tone] = option === question.right ? ([words.right, 'good'] as const) : ([words.wrong, 'held'] as const);
      const result = { code: '', verdict, tone, words: words.answerIs(optionsOf(site, question)[question.right]?.label ?? '') };
      const forward = { name: 'question', label: this.#upcoming ? words.next : words.showResult, run: () => this.#advance() };
      return { ...empty, result, controls: { forward } };
    }
    const isFirst = unanswered().length === questions.length;
    return { ...empty, messages: isFirst ? html`<p>${words.lead}</p>` : nothing, controls: { due: words.choose } };
  }

  #choose(question: Question, option: string): void {
    recordAnswer(question, option);
    if (unanswered().length === 0) saveWork(undefined, 'end', () => recordVisit('end'));
    this.#retried += 1;
    this.#answer = { question, option };
    this.#redraw();
    stopWindow.focusPanel();
    // By then the panel has its new height.
    requestAnimationFrame(() => document.querySelector('.review [data-in-view]')?.scrollIntoView({ block: 'nearest' }));
  }

  #advance(): void {
    this.#answer = undefined;
    // The finish links to `#missed`, which would lead nowhere from that same address.
    if (!this.#upcoming) history.replaceState(history.state, '', location.href.replace(/#.*/s, '#end'));
    this.#redraw();
    stopWindow.showStart();
    document.querySelector<HTMLElement>('.overview h2')?.focus({ preventScroll: true });
  }
}

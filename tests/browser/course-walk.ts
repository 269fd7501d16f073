// Takes a learner through one stop with the forward button and the reference answers, and counts the effort.
import type { Page } from '@playwright/test';
import { pageFile } from '../../web/src/core/manifest.ts';
import type { Stop } from '../../web/src/site/path.ts';
import { lessonPage } from '../../web/src/site/registry.ts';
import type { Language } from '../../web/src/ui/text/language.ts';
import { referenceAnswers } from './course-answers.ts';
import { allDecisions, nextCause } from './decision.ts';
import { expect, whole } from './lab.ts';
import { answer, rightAnswer } from './quiz-player.ts';

const SECONDS_PER_DECISION = 30;
const MAX_CLICKS = 40;

const NO_WAY_ON = ['hint', 'skip', 'undo', 'reset', 'share', 'others', 'systems', 'experiment']
  .map((name) => `[data-action=${name}]`)
  .join(', ');

/** A button of the panel, or one of the picture's controls that answer a question. */
const WAYS_ON = `:is(.dock button, [data-forward], [data-cause], .rate input, .review button):not(${NO_WAY_ON}, [aria-disabled=true], :disabled)`;

export const fileOf = ({ page }: Stop, language: Language): string => (page === 'lesson' ? lessonPage(language) : pageFile(page));

export const addressOf = (stop: Stop, language: Language): string => `./${fileOf(stop, language)}#${stop.entries?.[0] ?? ''}`;

export interface Effort {
  words: number;
  clicks: number;
  answerSeconds: number;
  /** Of each decision, the labels in the order shown, and the position of the right one. */
  questions: { labels: string[]; right: number }[];
}

/** Runs in the page: all the text of a page to read, or what a lab has in view. Numbers do not make a sentence a new one. */
function visibleTexts(): string[] {
  const isLab = document.querySelector('.picture > dlq-lab') !== null;
  const textsOf = (element: Element, view: DOMRect): string[] => {
    const { top, bottom, width } = element.getBoundingClientRect();
    // Text for screen readers is one pixel wide.
    if (width === 1) return [];
    const isRead = element.checkVisibility({ visibilityProperty: true }) && (!isLab || (bottom > view.top && top < view.bottom));
    return [...element.childNodes, ...(element.shadowRoot?.childNodes ?? [])].flatMap((node) => {
      if (node instanceof Element) return textsOf(node, view);
      return isRead && node instanceof Text ? [node.data.replace(/\d/g, '').trim()] : [];
    });
  };
  return [...document.querySelectorAll('main > *')].flatMap((part) => textsOf(part, part.getBoundingClientRect()));
}

/** Runs each wrong option, and then the right one. */
async function chooseNext(page: Page, effort: Effort): Promise<void> {
  const group = page.locator('[data-decision]');
  const id = await group.getAttribute('data-decision');
  const { options = {}, right = '' } = allDecisions.find((decision) => decision.id === id) ?? {};
  if ((await group.locator('.result').count()) === 0) {
    effort.questions.push({ labels: await group.getByRole('button').allInnerTexts(), right: Object.keys(options).indexOf(right) });
    effort.answerSeconds += SECONDS_PER_DECISION;
  }
  const wrong = group.locator(`button:not([data-option="${right}"], :has(.result))`);
  expect(++effort.clicks).toBeLessThan(MAX_CLICKS);
  await ((await wrong.count()) > 0 ? wrong.first() : group.locator(`[data-option="${right}"]`)).click();
}

async function answerQuiz(page: Page, effort: Effort): Promise<void> {
  expect(++effort.clicks).toBeLessThan(MAX_CLICKS);
  effort.answerSeconds += SECONDS_PER_DECISION;
  await answer(page, [(await rightAnswer(page)) ?? '']);
}

/** Ends by leaving the stop. `inspect` sees the first screen, and the screen after every press or answer. */
export async function walkStop(
  page: Page,
  stop: Stop,
  language: Language,
  inspect: (isUnchanged: boolean) => Promise<void>,
  given = referenceAnswers[stop.id] ?? [],
): Promise<Effort> {
  // An exercise shows its lab's forward button as a primary one.
  const forward = page.locator('[data-forward], .primary[data-action=next-question], .primary[data-action=change-answer]');
  const answers = [...given];
  const effort: Effort = { words: 0, clicks: 0, answerSeconds: answers.reduce((sum, { seconds }) => sum + seconds, 0), questions: [] };
  const seen = new Set<string>();
  for (let action: string | undefined = ''; action !== 'next-page';) {
    await whole(page);
    // The finish takes the review's place.
    if (stop.id === 'end' && (await page.locator('main.ending').count()) > 0) break;
    await expect(forward.or(page.locator('dlq-panel .due')).first()).toBeVisible();
    await expect(page.locator(WAYS_ON).locator('visible=true').first(), 'a control that leads on').toBeVisible();
    await inspect(action === '');
    [action] = await forward.evaluateAll((buttons) => buttons.map((button) => button.dataset['action']));
    for (const text of await page.evaluate(visibleTexts)) seen.add(text);
    if ((await page.locator('.quiz').count()) > 0 && (!action || answers.length > 0)) {
      await (answers.shift()?.give(page, language) ?? answerQuiz(page, effort));
      continue;
    }
    if (!action && (await page.locator('[data-decision]').count()) > 0) {
      await chooseNext(page, effort);
      continue;
    }
    if (!action && answers.length === 0 && (await page.locator('[data-cause]').count()) > 0) {
      expect(++effort.clicks).toBeLessThan(MAX_CLICKS);
      await (await nextCause(page)).click();
      continue;
    }
    if (!action || (action === 'check' && answers.length > 0)) {
      expect(answers, 'an answer is due').not.toEqual([]);
      await answers.shift()?.give(page, language);
      continue;
    }
    expect(++effort.clicks).toBeLessThan(MAX_CLICKS);
    await forward.click();
  }
  expect(answers, 'every answer was asked for').toEqual([]);
  return { ...effort, words: [...seen].join(' ').match(/\S*\p{L}\S*/gu)?.length ?? 0 };
}

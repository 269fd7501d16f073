// Leads the forward button through the lesson's sections and exercises, from wherever the reader has scrolled to.
import { exerciseOf } from '../../core/links.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import { languageFor, texts } from '../../ui/text/language.ts';
import { setForward } from '../forward-bar.ts';
import { lessonTexts } from './texts.ts';

/** A step stays the current one while it overlaps this band, in fractions of the window's height. */
const READING_BAND = { top: 0.1, bottom: 0.6 };

export function startSteps(article: HTMLElement): void {
  const language = languageFor([article.closest('[lang]')?.getAttribute('lang')]);
  const words = lessonTexts[language];
  const steps = [...article.querySelectorAll<HTMLElement>('h1, h2, dlq-lab[level]')];
  const solved = new Set<string>();
  let current = 0;

  const action = (): LabAction | undefined => {
    const exercise = steps[current]?.getAttribute('level');
    if (exercise && !solved.has(exercise)) return { name: 'answer', label: words.answer, isEnabled: false, run: () => {} };
    const next = steps[current + 1];
    if (!next) return undefined;
    const isExercise = next.hasAttribute('level');
    const run = (): void => {
      select(current + 1);
      if (!isExercise) next.tabIndex = -1;
      next.focus();
      next.scrollIntoView();
    };
    return { name: 'next-section', label: isExercise ? words.exercise : texts[language].actions.next(next.textContent), run };
  };
  const select = (index: number): void => {
    steps[current]?.removeAttribute('aria-current');
    current = index;
    steps[current]?.setAttribute('aria-current', 'step');
    setForward(action());
  };
  const stepAt = (fraction: number): number =>
    steps.findLastIndex((step, index) => index === 0 || step.getBoundingClientRect().top <= innerHeight * fraction);

  addEventListener('scroll', () => {
    const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    // The last section cannot scroll up into the band, so there the focus decides.
    if (!isAtEnd) select(Math.min(Math.max(current, stepAt(READING_BAND.top)), stepAt(READING_BAND.bottom)));
    else if (current < stepAt(READING_BAND.top) || steps[current] !== document.activeElement) select(steps.length - 1);
  });
  for (const [index, step] of steps.entries()) {
    // Not on focus: the current exercise pins its dock, which must not move between press and release.
    for (const type of ['click', 'keydown', 'input']) step.addEventListener(type, () => select(index));
    step.addEventListener('dlq-lab-progress', (event) => {
      for (const code of (event as CustomEvent<{ codes: string[] }>).detail.codes) solved.add(exerciseOf(code));
      select(current);
    });
  }
  select(stepAt(READING_BAND.top));
}

// Leads the forward button through the lesson's sections and exercises, from wherever the reader has scrolled to.
import { exerciseOf } from '../../core/links.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import type { StopLayout } from '../../ui/stop-layout.ts';
import { languageFor, texts } from '../../ui/text/language.ts';
import { setForward } from '../forward-bar.ts';
import { pictureElement, stopWindow } from '../stop-window.ts';
import { ExerciseLayout } from './exercise-layout.ts';
import { lessonTexts } from './texts.ts';

/** A step stays the current one while it overlaps this band, in fractions of the window's height. */
const READING_BAND = { top: 0.15, bottom: 0.55 };

/** An exercise makes the panel taller, which would move the end of a scroll that is under way. */
const SCROLLED = 'onscrollend' in window ? 'scrollend' : 'scroll';

/** A heading, or an exercise's `<dlq-lab>`. */
type Step = HTMLElement & { layout?: StopLayout; noteInput?(): void };

/** A very low window scrolls as a whole. */
function visibleArea(): { top: number; bottom: number } {
  const { top = 0, bottom = innerHeight } = pictureElement()?.getBoundingClientRect() ?? {};
  return { top: Math.max(top, 0), bottom: Math.min(bottom, innerHeight) };
}

export function startSteps(article: HTMLElement): void {
  const language = languageFor([article.closest('[lang]')?.getAttribute('lang')]);
  const words = lessonTexts[language];
  const steps = [...article.querySelectorAll<Step>('h1, h2, dlq-lab[level]')];
  const layouts = steps.map((step) => (step.hasAttribute('level') ? new ExerciseLayout() : undefined));
  const solved = new Set<string>();
  let current = 0;
  /** The button has scrolled within the current step, which must not select the next one unseen. */
  let isReadingOn = false;
  /** What that scroll brought into view. */
  let paragraph: Element | undefined;

  /** The text before the next step, or before the folds at the end, continues below the picture's edge. */
  const hasUnreadText = (next: Element | undefined): boolean => {
    const last = (next ?? article.querySelector('details'))?.previousElementSibling;
    return !!last && !last.matches('dlq-lab') && last.getBoundingClientRect().bottom > visibleArea().bottom + 1;
  };
  const onward = (): LabAction | undefined => {
    const next = steps[current + 1];
    if (hasUnreadText(next)) return { name: 'read-on', label: words.readOn, run: readOn };
    if (!next) return undefined;
    const isExercise = next.hasAttribute('level');
    const run = (): void => {
      select(current + 1);
      if (!isExercise) next.tabIndex = -1;
      next.focus();
      next.scrollIntoView();
      draw();
    };
    return { name: 'next-section', label: isExercise ? words.exercise : texts[language].actions.next(next.textContent), run };
  };
  /** Brings the first paragraph that is cut off to the top. */
  const readOn = (): void => {
    const { top, bottom } = visibleArea();
    const blocks = [...article.querySelectorAll(':scope > :is(p, ol), :scope > ul > li')];
    const cut = blocks.find((it) => it.getBoundingClientRect().bottom > bottom + 1);
    // The heading is no longer what changed, and the picture must not return to it.
    follow(false);
    if (cut && cut.getBoundingClientRect().top > top + 8) cut.scrollIntoView();
    else cut?.scrollIntoView({ block: 'end' });
    paragraph = cut;
    if (cut) stopWindow.follow(cut, true);
    isReadingOn = true;
    draw();
  };
  const draw = (): void => {
    const exercise = steps[current]?.getAttribute('level');
    setForward(onward(), layouts[current]?.dock.dock, exercise && !solved.has(exercise) ? words.answer : undefined);
  };
  const follow = (isFollowed: boolean): void => {
    const [step, layout] = [steps[current], layouts[current]];
    if (paragraph) stopWindow.follow(paragraph, false);
    if (layout) layout.setCurrent(isFollowed);
    else if (step && current > 0) stopWindow.follow(step, isFollowed);
  };
  const mark = (isCurrent: boolean): void => {
    const step = steps[current];
    if (step) step.ariaCurrent = isCurrent ? 'step' : null;
    follow(isCurrent);
  };
  const select = (index: number): void => {
    mark(false);
    current = index;
    mark(true);
    draw();
  };
  const stepAt = (fraction: number): number =>
    steps.findLastIndex((step, index) => index === 0 || step.getBoundingClientRect().top <= innerHeight * fraction);
  const stepInBand = ({ scrollTop, clientHeight, scrollHeight }: Element): number => {
    const first = stepAt(READING_BAND.top);
    if (scrollTop + clientHeight < scrollHeight - 1) return Math.min(Math.max(current, first), stepAt(READING_BAND.bottom));
    // The last section cannot scroll up into the band, so there the focus decides.
    return current < first || steps[current] !== document.activeElement ? steps.length - 1 : current;
  };

  // A very low window scrolls as a whole.
  for (const scroller of [pictureElement(), document]) {
    scroller?.addEventListener(SCROLLED, () => {
      const index = isReadingOn ? current : stepInBand(scroller instanceof Element ? scroller : document.documentElement);
      isReadingOn = false;
      if (index === current) draw();
      else select(index);
    });
  }
  stopWindow.onInput = () => steps[current]?.noteInput?.();
  for (const [index, step] of steps.entries()) {
    const layout = layouts[index];
    if (!layout) continue;
    step.layout = layout;
    layout.dock.onChange = draw;
    // Not on focus: the panel's height must not change between press and release.
    for (const type of ['click', 'keyup', 'input']) step.addEventListener(type, () => select(index));
    step.addEventListener('dlq-lab-progress', (event) => {
      for (const code of (event as CustomEvent<{ codes: string[] }>).detail.codes) solved.add(exerciseOf(code));
      draw();
    });
  }
  select(stepAt(READING_BAND.top));
  new ResizeObserver(draw).observe(pictureElement() ?? article);
}

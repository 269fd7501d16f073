// Shows the lesson one step at a time, and leads the forward button, the picker and the address through the steps.
import { exerciseOf } from '../../core/links.ts';
import { icons, type LabAction } from '../../ui/shell/control-bar.ts';
import { LAYOUT_EVENT, type StopLayout } from '../../ui/shell/stop-layout.ts';
import { languageFor, texts } from '../../ui/text/language.ts';
import { nextPageAction, setForward } from '../forward-bar.ts';
import { stopWindow } from '../stop-window.ts';
import { ExerciseLayout } from './exercise-layout.ts';
import { storyOf, storyTitle } from './story.ts';
import { lessonTexts } from './texts.ts';

type Lab = HTMLElement & { layout?: StopLayout; noteInput?(): void };

interface Step {
  section: HTMLElement;
  heading: HTMLElement | null;
  exercise: { lab: Lab; layout: ExerciseLayout } | undefined;
}

function stepOf(section: HTMLElement): Step {
  const lab = section.querySelector<Lab>('dlq-lab[level]');
  return { section, heading: section.querySelector('h1, h2'), exercise: lab ? { lab, layout: new ExerciseLayout() } : undefined };
}

const titleOf = ({ heading, exercise }: Step): string => heading?.textContent ?? exercise?.layout.title ?? '';

export class LessonSteps {
  readonly #article: HTMLElement;
  readonly #steps: Step[];
  readonly #folds: HTMLDetailsElement[];
  readonly #solved = new Set<string>();
  #current = 0;
  /** The fold that a link in the story column shows in place of the step. */
  #fold: HTMLDetailsElement | undefined;

  constructor(article: HTMLElement) {
    this.#article = article;
    this.#steps = [...article.querySelectorAll<HTMLElement>('.step')].map(stepOf);
    this.#folds = [...article.querySelectorAll<HTMLDetailsElement>('.optional')];
  }

  start(): void {
    stopWindow.useColumn();
    stopWindow.onInput = () => this.#steps[this.#current]?.exercise?.lab.noteInput?.();
    for (const { exercise } of this.#steps) {
      if (!exercise) continue;
      exercise.lab.layout = exercise.layout;
      exercise.layout.dock.onChange = () => this.#draw();
    }
    this.#article.addEventListener('dlq-lab-progress', (event) => {
      for (const code of (event as CustomEvent<{ codes: string[] }>).detail.codes) this.#solved.add(exerciseOf(code));
      this.#draw();
    });
    addEventListener(LAYOUT_EVENT, () => this.#show(this.#current));
    addEventListener('hashchange', () => this.#openAddress());
    this.#openAddress();
  }

  /** An anchor names a step, a gate's row in one, or a fold. */
  #openAddress(): void {
    const target = document.getElementById(location.hash.slice(1));
    const index = this.#steps.findIndex(({ section }) => section.contains(target));
    this.#show(
      Math.max(index, 0),
      this.#folds.find((fold) => fold === target),
    );
    if (!(target instanceof HTMLDetailsElement)) return;
    target.open = true;
    // In the next frame, the panel has its height.
    requestAnimationFrame(() => target.scrollIntoView({ block: 'nearest' }));
  }

  #go(index: number): void {
    const step = this.#steps[index];
    if (!step) return;
    this.#show(index);
    stopWindow.showStart();
    history.replaceState(history.state, '', `#${step.section.id}`);
    step.heading?.setAttribute('tabindex', '-1');
    (step.heading ?? step.exercise?.lab)?.focus({ preventScroll: true });
  }

  #toggle(fold: HTMLDetailsElement): void {
    this.#show(this.#current, fold === this.#fold ? undefined : fold);
    stopWindow.showStart();
  }

  #show(current: number, fold?: HTMLDetailsElement): void {
    if (this.#fold) this.#fold.open = false;
    if (fold) fold.open = true;
    [this.#current, this.#fold] = [current, fold];
    for (const [index, { section, exercise }] of this.#steps.entries()) {
      const isShown = index === current && !fold;
      section.ariaCurrent = isShown ? 'step' : null;
      exercise?.layout.setCurrent(isShown);
      if (!exercise) stopWindow.follow(section.firstElementChild ?? section, isShown && index > 0);
    }
    for (const other of this.#folds) other.toggleAttribute('data-shown', fold ? other === fold : current === this.#steps.length - 1);
    this.#article.toggleAttribute('data-stepped', true);
    this.#draw();
  }

  #draw(): void {
    const [step, next] = [this.#steps[this.#current], this.#steps[this.#current + 1]];
    if (!step) return;
    const language = languageFor([this.#article.closest('[lang]')?.getAttribute('lang')]);
    const words = lessonTexts[language];
    const labels: Record<string, string> = words.exercises;
    const onward: LabAction | undefined = this.#fold
      ? { name: 'back', label: words.back, run: () => this.#go(this.#current) }
      : next && {
          name: 'next-section',
          label: labels[next.section.id] ?? texts[language].actions.next(titleOf(next)),
          run: () => this.#go(this.#current + 1),
        };
    const entries = this.#steps.map((it) => ({ id: it.section.id, title: titleOf(it) }));
    stopWindow.setMenu({
      kind: 'topic',
      entries,
      current: step.section.id,
      open: (id) => this.#go(entries.findIndex((it) => it.id === id)),
    });
    const isSolved = this.#solved.has(step.section.id);
    const nextStop = next && !isSolved && !this.#fold ? nextPageAction() : undefined;
    const skip = nextStop ? [{ ...nextStop, name: 'skip', label: words.skip, icon: icons.skip }] : [];
    if (step.exercise) {
      const header = stopWindow.hasColumn ? storyTitle(titleOf(step)) : undefined;
      const { dock } = step.exercise.layout.dock;
      const help = [...(dock?.controls?.help ?? []), ...skip];
      setForward(onward, { ...dock, header, controls: { ...dock?.controls, help } }, isSolved ? undefined : words.answer);
    } else {
      const story = storyOf(step.section, titleOf(step), { all: this.#folds, shown: this.#fold, toggle: (fold) => this.#toggle(fold) });
      setForward(onward, { ...story, controls: { help: skip } });
    }
  }
}

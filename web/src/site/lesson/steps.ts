// Shows the lesson one step at a time: its scenes, and then the list. The forward button, the picker and the address lead through them.
import type { LabAction } from '../../ui/shell/control-bar.ts';
import type { Dock } from '../../ui/shell/dock.ts';
import { LAYOUT_EVENT } from '../../ui/shell/stop-layout.ts';
import { type Language, languageFor, texts } from '../../ui/text/language.ts';
import { setPanel } from '../forward-bar.ts';
import { exerciseStatus, unverifiedCompletion } from '../status.ts';
import { stopWindow } from '../stop-window.ts';
import { SceneLayout } from './scene-layout.ts';
import { SCENES } from './scenes/index.ts';
import type { LessonScene } from './scenes/scene.ts';
import { storyOf, storyTitle } from './story.ts';
import { lessonTexts } from './texts.ts';

interface Step {
  section: HTMLElement;
  title: string;
  /** Undefined for the list. */
  scene: { element: LessonScene; layout: SceneLayout } | undefined;
}

function stepOf(section: HTMLElement, language: Language): Step {
  const Scene = SCENES[section.id];
  const titles: Record<string, string> = lessonTexts[language].scenes;
  const title = titles[section.id] ?? section.querySelector('h1')?.textContent ?? '';
  return { section, title, scene: Scene && { element: new Scene(), layout: new SceneLayout() } };
}

export class LessonSteps {
  readonly #article: HTMLElement;
  readonly #language: Language;
  readonly #steps: Step[];
  readonly #folds: HTMLDetailsElement[];
  #current = 0;
  /** The fold that a link in the story column shows in place of the list. */
  #fold: HTMLDetailsElement | undefined;

  constructor(article: HTMLElement) {
    this.#article = article;
    this.#language = languageFor([article.closest('[lang]')?.getAttribute('lang')]);
    this.#steps = [...article.querySelectorAll<HTMLElement>('.step')].map((section) => stepOf(section, this.#language));
    this.#folds = [...article.querySelectorAll<HTMLDetailsElement>('.optional')];
  }

  get #listIndex(): number {
    return this.#steps.length - 1;
  }

  start(): void {
    stopWindow.useColumn();
    for (const [index, step] of this.#steps.entries()) this.#placeScene(step, index);
    // Without an anchor, a reload would now open the next step.
    this.#article.addEventListener('dlq-lab-level-passed', () => this.#writeAddress());
    addEventListener(LAYOUT_EVENT, () => this.#show(this.#current));
    addEventListener('hashchange', () => this.#openAddress());
    this.#openAddress();
  }

  #placeScene({ section, title, scene }: Step, index: number): void {
    if (!scene) return;
    const language = this.#language;
    const text = texts[language];
    const { element, layout } = scene;
    const following = this.#steps[index + 1];
    const label = text.actions.next(following?.scene ? following.title : text.takeaway.title);
    const next = { name: 'next-section', label, run: () => this.#go(index + 1) };
    Object.assign(element, { exercise: section.id, labName: title, language, text, layout, next });
    layout.dock.onChange = () => this.#draw();
    section.replaceChildren(element);
  }

  /** The first scene that has no mark yet, or else the list. */
  #firstOpen(): number {
    const completion = unverifiedCompletion();
    return this.#steps.findIndex(({ section, scene }) => !scene || exerciseStatus(section.id, completion) === 'open');
  }

  /** An anchor names a scene, the list, a gate's row or a fold. A link of the main lab opens above the list. */
  #openAddress(): void {
    const target = document.getElementById(location.hash.slice(1));
    const fold = this.#folds.find((it) => it === target);
    const named = this.#steps.findIndex(({ section }) => section.contains(target));
    const hasLab = this.#article.querySelector('dlq-lab') !== null;
    if (named >= 0) this.#show(named);
    else if (fold || hasLab) this.#show(this.#listIndex, fold);
    else this.#show(this.#firstOpen());
    if (!(target instanceof HTMLDetailsElement)) return;
    target.open = true;
    // In the next frame, the panel has its height.
    requestAnimationFrame(() => target.scrollIntoView({ block: 'nearest' }));
  }

  #writeAddress(): void {
    history.replaceState(history.state, '', `#${this.#steps[this.#current]?.section.id}`);
  }

  #go(index: number): void {
    const step = this.#steps[index];
    if (!step) return;
    this.#show(index);
    this.#writeAddress();
    stopWindow.showStart();
    const heading = step.section.querySelector('h1');
    heading?.setAttribute('tabindex', '-1');
    if (heading) stopWindow.follow(heading, true);
    (step.scene?.element ?? heading)?.focus({ preventScroll: true });
  }

  #toggle(fold: HTMLDetailsElement): void {
    this.#show(this.#current, fold === this.#fold ? undefined : fold);
    stopWindow.showStart();
  }

  #show(current: number, fold?: HTMLDetailsElement): void {
    if (this.#fold) this.#fold.open = false;
    if (fold) fold.open = true;
    [this.#current, this.#fold] = [current, fold];
    for (const [index, { section, scene }] of this.#steps.entries()) {
      const isShown = index === current && !fold;
      section.ariaCurrent = isShown ? 'step' : null;
      scene?.layout.setCurrent(isShown);
      const heading = section.querySelector('h1');
      if (heading) stopWindow.follow(heading, false);
    }
    // The story column has a link to each fold.
    const areFoldsListed = current === this.#listIndex && !stopWindow.hasColumn;
    for (const other of this.#folds) other.toggleAttribute('data-shown', fold ? other === fold : areFoldsListed);
    this.#article.toggleAttribute('data-stepped', true);
    this.#draw();
  }

  #draw(): void {
    const step = this.#steps[this.#current];
    if (!step) return;
    const entries = this.#steps.map(({ section, title, scene }) => ({
      id: section.id,
      title,
      status: scene?.element.isSolved ? '✓' : undefined,
    }));
    const open = (id: string): void => this.#go(entries.findIndex((entry) => entry.id === id));
    stopWindow.setMenu({ kind: 'topic', entries, current: step.section.id, open });
    if (step.scene) {
      const header = stopWindow.hasColumn ? storyTitle(step.title) : undefined;
      setPanel({ ...withWayOn(step.scene.layout.dock.dock, step.scene.element), header }, { isAsking: true });
      return;
    }
    const back: LabAction = { name: 'back', label: lessonTexts[this.#language].back, run: () => this.#go(this.#current) };
    const folds = { all: this.#folds, shown: this.#fold, toggle: (fold: HTMLDetailsElement) => this.#toggle(fold) };
    setPanel({ ...storyOf(step.section, step.title, folds), controls: { forward: this.#fold && back } }, { isAsking: false });
  }
}

/** A learner who already has a scene's mark can leave it at any point. */
function withWayOn(dock: Dock | undefined, { wasSolved, next }: LessonScene): Partial<Dock> | undefined {
  const { forward, actions = [] } = dock?.controls ?? {};
  const hasWayOn = forward === next || actions.includes(next);
  if (!wasSolved || hasWayOn) return dock;
  return { ...dock, controls: { ...dock?.controls, actions: [...actions, next] } };
}

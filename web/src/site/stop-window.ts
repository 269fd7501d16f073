// The window of a stop: passes what a lab or the lesson offers to the bar and the panel, and scrolls the picture to what changed.
import './panel.ts';
import { isOnward } from '../ui/shell/control-bar.ts';
import { DockSlot } from '../ui/shell/dock.ts';
import type { Menu } from '../ui/shell/picker.ts';
import { LAYOUT_EVENT, type StopLayout, type TakeawayOffer } from '../ui/shell/stop-layout.ts';
import type { Link } from './course.ts';
import type { Panel } from './panel.ts';
import type { Position } from './stop-bar.ts';

/** The part of a stop that scrolls. */
export const pictureElement = (): HTMLElement | null => document.querySelector('.stop > .picture');

const panelElement = (): Panel | null => document.querySelector('dlq-panel');

/** Below this height, in pixels, the panel is beside the picture. */
const LOW_WINDOW = 520;

const COLUMN_WINDOW = '(width >= 75rem) and (height >= 340px)';

const SCROLL_KEYS = /^(Arrow(Up|Down)|Page(Up|Down)|Home|End| )$/;

function focusPicture(): void {
  const picture = pictureElement();
  picture?.setAttribute('tabindex', '-1');
  picture?.focus();
}

const find = (event: Event, selector: string): Element | undefined =>
  event.composedPath().find((it): it is Element => it instanceof Element && it.matches(selector));

const isIn = (event: Event, selector: string): boolean => find(event, selector) !== undefined;

/** Ctrl+Enter or Cmd+Enter, which does from an editor what the panel's button does. */
const isSubmitShortcut = (event: Event): boolean =>
  event instanceof KeyboardEvent && event.key === 'Enter' && (event.ctrlKey || event.metaKey);

/** That shortcut's keys are released after it has started its run. */
const mayEndShortcut = (event: Event): boolean =>
  event.type === 'keyup' && ['Enter', 'Control', 'Meta'].includes((event as KeyboardEvent).key);

class StopWindow implements StopLayout {
  readonly dock = new DockSlot();
  hasColumn = false;
  title = '';
  menu: Menu | undefined;
  /** Draws the bar. */
  onChange: (() => void) | undefined;
  /** Called before a press in the bar or the panel takes effect. */
  onInput: (() => void) | undefined;
  onDecided: ((decision: string) => void) | undefined;
  onNavigate: ((left: string, opened: string) => void) | undefined;
  isRevisit: (() => boolean) | undefined;

  #setup = '';
  #resume: Link | undefined;
  #position: Position | undefined;
  #takeaway: TakeawayOffer | undefined;
  #hasActed = false;
  #isScheduled = false;
  readonly #followed = new Set<Element>();
  /** False once the learner scrolls or works in the picture, until their next press outside it. */
  #isFollowing = true;
  /** The gate whose control was just used. The panel that grows with its result must not cover it. */
  #usedGate: Element | undefined;
  #frame = 0;

  start(): void {
    this.dock.onChange = () => this.#schedule();
    for (const type of ['pointerdown', 'click', 'keydown', 'keyup', 'wheel', 'change']) {
      addEventListener(type, (event) => this.#observe(event), { capture: true, passive: true });
    }
    for (const type of ['click', 'input', 'pointerdown', 'wheel']) {
      const isUse = type === 'click' || type === 'input';
      addEventListener(type, (event) => (this.#usedGate = isUse ? find(event, '.gate') : undefined), { capture: true, passive: true });
    }
    // The keys that scroll a page scroll only the element that has the focus. Not captured, so that a lab's shortcut comes first.
    addEventListener('keydown', ({ target, key }) => {
      const isPage = target instanceof Element && target.matches('body, main.stop');
      if (!isPage || !SCROLL_KEYS.test(key)) return;
      this.#isFollowing = false;
      focusPicture();
    });
  }

  /** Makes the panel the story column whenever the window is wide enough. */
  useColumn(): void {
    const query = matchMedia(COLUMN_WINDOW);
    const apply = (): void => {
      const panel = panelElement();
      if (!panel || query.matches === this.hasColumn) return;
      const hadFocus = document.activeElement === panel;
      this.hasColumn = panel.toggleAttribute('column', query.matches);
      // The reading order follows the layout.
      pictureElement()?.[this.hasColumn ? 'before' : 'after'](panel);
      dispatchEvent(new Event(LAYOUT_EVENT));
      this.#schedule();
      if (hadFocus) this.focusPanel();
    };
    query.addEventListener('change', apply);
    apply();
  }

  setHeading(title: string, setup: string): void {
    if (setup && setup !== this.#setup) this.#hasActed = false;
    this.title = title;
    this.#setup = setup;
    this.#schedule();
  }

  setMenu(menu: Menu | undefined): void {
    this.menu = menu;
    this.#schedule();
  }

  setPosition(position: Position | undefined): void {
    this.#position = position;
    this.#schedule();
  }

  offerTakeaway(offer: TakeawayOffer, isOffered: boolean): void {
    if (isOffered) this.#takeaway = offer;
    else if (offer === this.#takeaway) this.#takeaway = undefined;
    this.#schedule();
  }

  /** Offers the way back to the learner's position, until they act here. */
  setResume(link: Link | undefined): void {
    this.#resume = link;
    this.#schedule();
  }

  follow(element: Element, isFollowed: boolean): void {
    element.toggleAttribute('data-in-view', isFollowed);
    if (isFollowed) this.#followed.add(element);
    else this.#followed.delete(element);
    if (isFollowed) this.#scroll();
  }

  focusPanel(selector?: string): void {
    this.#draw();
    const panel = panelElement();
    void panel?.updateComplete.then(() => panel.focusOn(selector));
  }

  /** For a new stop or entry on the same page. */
  showStart(): void {
    this.#isFollowing = true;
    pictureElement()?.scrollTo(0, 0);
    scrollTo(0, 0);
  }

  #observe(event: Event): void {
    if (isIn(event, 'dlq-term, .definition')) return;
    const isOutside = isIn(event, 'dlq-panel, .stop-bar .standard, .stop-bar .picker');
    if (isOutside) this.onInput?.();
    const startsRun = isIn(event, '[data-cause], [data-point], [data-action=replay]') || isSubmitShortcut(event);
    // These controls scroll the picture to what they open.
    if (isIn(event, '.decision-links [aria-expanded], [data-action=revise], [data-action=open-hand-in]')) this.#isFollowing = false;
    else if ((isOutside || startsRun) && event.type !== 'wheel') this.#isFollowing = true;
    else if (isIn(event, '.stop > .picture') && !mayEndShortcut(event)) this.#isFollowing = false;
    // Not on pointerdown: the setup must not collapse between press and release.
    const isAction = event.type === 'change' || (event.type === 'click' && isIn(event, 'button, [role=button]'));
    if (!isAction) return;
    if (isIn(event, 'main')) this.#hasActed = true;
    if (isIn(event, '[data-action=reset]')) this.#hasActed = false;
  }

  #schedule(): void {
    if (!this.#isScheduled) queueMicrotask(() => this.#isScheduled && this.#draw());
    this.#isScheduled = true;
  }

  #draw(): void {
    this.#isScheduled = false;
    const { dock } = this.dock;
    const hasActed = this.#hasActed;
    const showsTakeaway = this.hasColumn && isOnward(dock?.controls?.forward);
    this.#takeaway?.setInColumn(showsTakeaway);
    const takeaway = showsTakeaway ? this.#takeaway?.content : undefined;
    const setup = hasActed && (takeaway || !this.hasColumn) ? '' : this.#setup;
    const resume = hasActed ? undefined : this.#resume;
    const intro = hasActed ? undefined : this.#position?.intro;
    // A stop's title names the problem, whereas a lab's may name the answer.
    const heading = this.#position ? (this.#position.stop?.title ?? this.title) : '';
    Object.assign(panelElement() ?? {}, { dock, heading, intro, setup, resume, takeaway, hasActed });
    this.onChange?.();
    this.#scroll();
  }

  /** In the next frame, when the panel has its new height and the layout is needed anyway. */
  #scroll(): void {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      const picture = pictureElement();
      for (const element of this.#followed) if (!element.isConnected) this.#followed.delete(element);
      this.#usedGate?.querySelector('.inputs')?.scrollIntoView({ block: 'nearest' });
      if (!this.#isFollowing || this.#followed.size === 0 || !picture || picture.scrollHeight <= picture.clientHeight) return;
      for (const element of this.#followed) element.scrollIntoView({ block: 'nearest' });
      // If several cannot fit, the headline above them matters more than the legend below. A low window shows only the change.
      if (this.#followed.size === 1 || innerHeight < LOW_WINDOW) return;
      const top = Math.min(...[...this.#followed].map((element) => element.getBoundingClientRect().top));
      picture.scrollTop -= Math.max(0, picture.getBoundingClientRect().top - top);
    });
  }
}

export const stopWindow = new StopWindow();

// How a lab fills the site's window: it draws the picture itself, and hands its title, menu and dock to the bar and the panel.
//
// In a host page there is no layout, and the same calls render in place. Nothing can be pinned in an auto-sized frame,
// so a lab puts its dock directly beside the parts that it marks with `keepInView`.
import { noChange } from 'lit';
import { AsyncDirective, directive, type ElementPart } from 'lit/async-directive.js';
import type { DockSlot } from './dock.ts';
import type { Menu } from './picker.ts';

/** A takeaway that the story column shows while the forward button leaves the stop. */
export interface TakeawayOffer {
  content: unknown;
  /** The lab shows the content itself whenever the column does not. */
  setInColumn(isInColumn: boolean): void;
}

export interface StopLayout {
  readonly dock: DockSlot;
  /** The panel is the story column, left of the picture. Every lab is rendered again when this changes. */
  readonly hasColumn?: boolean;
  /**
   * The panel shows the setup until the learner acts, and the story column until the takeaway.
   * The bar and the column show the title only off the course's path.
   */
  setHeading?(title: string, setup: string): void;
  setMenu?(menu: Menu | undefined): void;
  offerTakeaway?(offer: TakeawayOffer, isOffered: boolean): void;
  /** Called when the learner chooses a decision's right option. */
  onDecided?: ((decision: string) => void) | undefined;
  /** Called when the learner opens another case, with the addresses of the case that was left and of the new one. */
  onNavigate?: ((left: string, opened: string) => void) | undefined;
  /** Whether the address is one of those, which Back or Forward has returned to. */
  isRevisit?: (() => boolean) | undefined;
  /** Adds an element to those that the picture scrolls to, or removes it. */
  follow(element: Element, isFollowed: boolean): void;
  /** Focuses the first match in the panel; without one, the forward button or the next best. */
  focusPanel(selector?: string): void;
}

/** Sent to the window when `hasColumn` changes. */
export const LAYOUT_EVENT = 'dlq-lab-layout';

/** The element and the shadow hosts around it, innermost first, within its own `<dlq-lab>`. */
export function hostsOf(element: object | undefined): Element[] {
  if (!(element instanceof Element) || element.localName === 'dlq-lab') return [];
  return [element, ...hostsOf((element.getRootNode() as ShadowRoot).host)];
}

/** The layout of the lab that an element is part of. */
export const layoutOf = (element: object | undefined): StopLayout | undefined =>
  (hostsOf(element).at(-1) as { layout?: StopLayout } | undefined)?.layout;

class KeepInView extends AsyncDirective {
  #follow: ((isFollowed: boolean) => void) | undefined;

  render(_isChanged = true): typeof noChange {
    return noChange;
  }

  override update({ element, options }: ElementPart, [isChanged = true]: [boolean?]): typeof noChange {
    this.#follow = (isFollowed) => {
      element.toggleAttribute('data-in-view', isFollowed);
      layoutOf(options?.host)?.follow(element, isFollowed);
    };
    this.#follow(isChanged);
    return noChange;
  }

  protected override disconnected(): void {
    this.#follow?.(false);
  }
}

/** Marks the part of the picture that the last press changed: `<g ${keepInView(isLatest)}>`. All marked parts must fit together. */
export const keepInView = directive(KeepInView);

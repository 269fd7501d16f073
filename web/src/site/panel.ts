// The panel of a stop: the setup, the task or the result, and then the options or the forward button.
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { answerStyles } from '../ui/answer.ts';
import { base } from '../ui/base.ts';
import { controlStyles } from '../ui/controls.ts';
import { goalStyles } from '../ui/exercise/goal-styles.ts';
import { type Controls, controlBarStyles } from '../ui/shell/control-bar.ts';
import { type Dock, dockStyles, dockTemplate, spokenLine } from '../ui/shell/dock.ts';
import { takeawayStyles } from '../ui/shell/takeaway.ts';
import { tokens } from '../ui/tokens.ts';
import { ColumnScroll } from './column-scroll.ts';
import { columnStyles } from './column-styles.ts';
import type { Link } from './course.ts';

const own = css`
  :host {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1240px);
    justify-content: center;
    container-type: normal;
    background: var(--card);
    box-shadow: 0 0 0 1px var(--idle), 0 0 12px rgb(0 0 0 / 0.18);
    outline: none;
  }
  .dock {
    display: flex;
    flex-direction: column;
    gap: 0.4rem;
    padding: 0.4rem var(--gutter) 0.5rem;
    border: 0;
  }
  /* The panel grows upward, so nothing moves when it appears. */
  .dock .unsaved {
    order: -1;
  }
  .dock .messages {
    flex: 1 1 auto;
    min-height: 0;
    overflow-y: auto;
    font-size: 1rem;
    align-content: start;
  }
  .story-title {
    margin: 0;
    font-size: var(--text-lg);
    font-weight: 700;
  }
  .story-title:lang(en) {
    line-height: 1.25;
  }
  .intro {
    font-size: var(--text-md);
    color: var(--ink-soft);
  }
`;

/** In order of preference. */
const FOCUS_TARGETS = [
  '[data-forward]',
  '.primary',
  'button:not([aria-disabled=true], [aria-expanded])',
  '.due',
  'button:not([aria-disabled=true])',
];

/** A returning learner's forward button continues the course, and the lab's own becomes an ordinary button. */
function withResume(controls: Controls, resume: Link | undefined): Controls {
  const { forward, actions = [] } = controls;
  if (!resume) return controls;
  const action = { name: 'resume', label: resume.name, run: () => location.assign(resume.href) };
  return forward ? { ...controls, forward: action, actions: [forward, ...actions] } : { ...controls, actions: [...actions, action] };
}

@customElement('dlq-panel')
export class Panel extends LitElement {
  static override styles = [
    tokens,
    base,
    controlStyles,
    answerStyles,
    controlBarStyles,
    dockStyles,
    goalStyles,
    takeawayStyles,
    own,
    columnStyles,
  ];

  @property({ attribute: false }) dock: Dock | undefined;
  @property({ type: Boolean }) column = false;
  @property({ attribute: false }) heading = '';
  @property({ attribute: false }) intro: string | undefined;
  @property({ attribute: false }) setup = '';
  /** Where a returning learner left off. */
  @property({ attribute: false }) resume: Link | undefined;
  @property({ attribute: false }) takeaway: unknown;
  @property({ attribute: false }) hasActed = false;

  readonly #scroll = new ColumnScroll();

  override connectedCallback(): void {
    super.connectedCallback();
    this.translate = false;
  }

  /** Focuses the first visible match, or else the usual next button. Without any, the panel keeps the focus until one appears. */
  focusOn(selector?: string): void {
    const find = (query: string) => [...this.renderRoot.querySelectorAll<HTMLElement>(query)].find((it) => it.checkVisibility());
    const target = [...(selector ? [selector] : []), ...FOCUS_TARGETS].map(find).find(Boolean);
    // A negative tabindex would take the buttons out of the tab order, and removing it later would blur the focused one.
    if (target) this.removeAttribute('tabindex');
    else this.tabIndex = -1;
    (target ?? this).focus({ preventScroll: true });
  }

  /** Keeps the focus in the panel when the button that had it is used up. A lab can name the successor with `data-refocus`. */
  protected override update(changed: PropertyValues): void {
    const root = this.renderRoot as ShadowRoot;
    const hadFocus = document.activeElement === this;
    const sheet = this.dock?.styles?.styleSheet;
    if (sheet && !root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets.push(sheet);
    super.update(changed);
    const focused = root.activeElement;
    const isLost = !focused || (focused.ariaDisabled === 'true' && !focused.checkVisibility());
    if (hadFocus && isLost) this.focusOn('[data-refocus]');
    else if (!hadFocus) this.removeAttribute('tabindex');
  }

  protected override updated(changed: PropertyValues): void {
    const messages = this.column && this.renderRoot.querySelector('.messages');
    if (messages) this.#scroll.update(messages, changed.has('heading'), this.hasActed);
  }

  protected override render(): unknown {
    const { dock, column, heading, intro, setup, resume, takeaway } = this;
    if (!dock) return nothing;
    const opening = [intro ? html`<p class="intro">${intro}</p>` : nothing, setup ? spokenLine('setup', setup) : nothing];
    const controls = dock.controls && {
      ...withResume(dock.controls, resume),
      undo: undefined,
      reset: undefined,
      share: undefined,
      extra: undefined,
    };
    // The bar and the picture have the headings that a screen reader lists.
    const header = dock.header ?? (column ? html`<p class="story-title" aria-hidden="true">${heading}</p>` : nothing);
    return dockTemplate({ ...dock, header, controls }, opening, column ? { takeaway } : undefined);
  }
}

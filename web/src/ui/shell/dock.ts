// The dock: a lab's task or result, and its controls. The site shows it in the panel, and a host page in place.
import { type CSSResult, css, html, nothing, type TemplateResult } from 'lit';
import { AsyncDirective, type ChildPart, directive } from 'lit/async-directive.js';
import { type Announcement, answerLine } from '../answer.ts';
import { withCast } from '../picture/cast.ts';
import { unsavedNotice, unsavedStyles } from '../saving/notice.ts';
import type { Text } from '../text/en.ts';
import { type Controls, controlBar } from './control-bar.ts';
import { spoken } from './spoken.ts';
import { hostsOf, type StopLayout } from './stop-layout.ts';

export const dockStyles = css`
  ${unsavedStyles}
  /* A page that has nothing but the lab, such as a SCORM package's, makes it sticky. */
  :where(.dock) {
    position: var(--dlq-dock-position, static);
    bottom: 0;
    z-index: var(--dlq-dock-layer, auto);
  }
  [slot='dock'] {
    display: contents;
  }
  .dock {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    container-type: inline-size;
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
  }
  /* Room for two lines, so that the buttons do not move. */
  .dock .messages {
    min-height: 3.2em;
    font-size: clamp(0.85rem, 2.2cqi, 0.95rem);
    line-height: 1.6;
    overflow-wrap: anywhere;
    align-content: center;
  }
  .dock .messages > * {
    min-height: 0;
    margin: 0;
    padding: 0;
    background: none;
    border: 0;
    box-shadow: none;
    border-radius: 0;
  }
  .dock .messages > :is(.held, .good, .partial) {
    padding: var(--verdict-padding, var(--space-1) var(--space-2));
    background: var(--held-soft);
    border-radius: var(--radius-control);
  }
  .dock .messages > .good {
    background: var(--pass-soft);
  }
  .dock .messages > .partial {
    background: var(--aside-soft);
  }
  /* Transparent, so that nothing moves, the focus stays, and a screen reader need not wait. */
  .dock.pending :is([role='status'], [aria-live]:not(.due), [aria-current='true'] .result, .unsaved),
  .dock.pending:not(:has([data-option][aria-current='true'])) :is(.due, [data-option]) {
    opacity: 0;
    pointer-events: none;
  }
  .dock .banner code {
    margin-inline-end: 0;
    font-size: 0.95em;
  }
  .dock .messages:not(:has(.answers)) > :is(.held, .good, .partial) + .due {
    margin-block-start: 2px;
  }
  /* Thai has no full stop, so its texts end a sentence with a line break. */
  .dock :is(.setup, .banner span, .due) {
    white-space: pre-line;
  }
  .dock .due {
    font-weight: 700;
    outline: none;
  }
`;

/** Where a lab shows the dock of the exercise around it in a host page: after the picture, and before the reference material. */
export const dockOutlet = html`<slot name="dock"></slot>`;

/** Makes a dock the child that a `dockOutlet` shows. */
export const slottedDock = (content: unknown): TemplateResult => html`<div slot="dock">${content}</div>`;

/** What only some labs have. */
export interface DockOptions {
  /** Before the setup and the result. In the story column, it replaces the title. */
  header?: unknown;
  /** After the buttons. */
  footer?: unknown;
  /** Only the story column shows this, before the result: a decision's failure, or an exercise's story and goals. */
  story?: unknown;
  /** The picture is still on its way to the result, which is not shown until then. */
  isPending?: boolean | undefined;
  /** Ends that motion. While it is given, the forward button does this, so that a press cannot skip the result. */
  showResult?: (() => void) | undefined;
  /** The result and the question are our own sentences, whose terms are marked. */
  hasTerms?: boolean | undefined;
  /** Paragraphs after the result, such as the task or an exercise's feedback. */
  messages?: unknown;
  /** Above the buttons, such as a question's options. */
  inputs?: unknown;
  /** Directly above the buttons, also in the story column. */
  links?: unknown;
  /** For the header, the messages and the inputs. In place, they get the styles of the lab that renders the dock. */
  styles?: CSSResult | undefined;
  /** Keyboard shortcuts, while the focus is in the dock or on Undo, Reset or Share. */
  onKey?: ((event: KeyboardEvent) => void) | undefined;
}

export interface Dock extends DockOptions {
  result: Announcement | undefined;
  /** A new value makes screen readers announce the result again, even in the same words. */
  count: number;
  controls: Controls | undefined;
  text: Text;
}

/** A setup or a task, which is spoken when it appears or changes. `content` is its words with their icons. */
export const spokenLine = (kind: 'setup' | 'due', words: string, content: unknown = words): TemplateResult =>
  html`<p class=${kind} tabindex=${kind === 'due' ? -1 : nothing} aria-live="polite"><span ${spoken(words)}>${content}</span></p>`;

function controlsOf({ controls, showResult, text }: Dock): Controls | undefined {
  if (!controls?.forward || !showResult) return controls;
  return { ...controls, forward: { name: 'end-motion', label: text.actions.showResult, run: showResult } };
}

/** In the story column, the options are directly beneath their question, and scroll with it. */
export function dockTemplate(dock: Dock, setup: unknown = nothing, column?: { takeaway: unknown }): TemplateResult {
  const { header, footer, story, result, count, text, messages, inputs, links, isPending, hasTerms, onKey } = dock;
  const controls = controlsOf(dock);
  const due = controls?.due ? spokenLine('due', controls.due, hasTerms ? withCast(controls.due) : undefined) : nothing;
  return html`<div class="dock ${isPending ? 'pending' : ''}" @keydown=${onKey}>
    <div class="messages">${header}${setup}${column && story}${answerLine(result, count, text.answer.title, hasTerms)}${messages}${due}${column && html`<div class="answers">${inputs}</div>${column.takeaway}`}</div>
    ${column ? nothing : inputs}${links}${controls ? controlBar(controls, text) : nothing}${footer}${unsavedNotice(text)}
  </div>`;
}

/** Receives a dock from the element that would otherwise render it. The latest offer holds. */
export class DockSlot {
  dock: Dock | undefined;
  onChange: (() => void) | undefined;
  #owner: object | undefined;

  offer(owner: object, dock: Dock): void {
    this.#owner = owner;
    this.dock = dock;
    this.onChange?.();
  }

  withdraw(owner: object): void {
    if (owner !== this.#owner) return;
    this.dock = undefined;
    this.onChange?.();
  }
}

/** An element that takes the docks of the labs inside it, or keeps them in place with the attribute `inline-dock`. */
interface DockHost extends Element {
  layout?: StopLayout;
  nestedDock?: DockSlot;
}

function slotFor(element: object | undefined): DockSlot | undefined {
  for (const host of hostsOf(element) as DockHost[]) {
    const slot = (host === element ? undefined : host.nestedDock) ?? host.layout?.dock;
    if (slot || host.hasAttribute('inline-dock')) return slot;
  }
  return undefined;
}

class DockDirective extends AsyncDirective {
  #slot: DockSlot | undefined;
  #show: () => unknown = () => nothing;

  render(_compose: () => Dock, _nested?: DockSlot): unknown {
    return this.#show();
  }

  override update({ options }: ChildPart, [compose, nested]: [() => Dock, DockSlot?]): unknown {
    this.#show = () => {
      this.#slot = slotFor(options?.host);
      if (!this.#slot) return dockTemplate(compose());
      if (this.isConnected) this.#slot.offer(this, compose());
      return nothing;
    };
    // Updating the whole host here would update the lab inside it again, without end.
    if (nested) nested.onChange = () => queueMicrotask(() => this.isConnected && this.setValue(this.#show()));
    return this.#show();
  }

  protected override disconnected(): void {
    this.#slot?.withdraw(this);
  }

  protected override reconnected(): void {
    this.setValue(this.#show());
  }
}

/** A dock that includes the one in `nested`, the host's `nestedDock`. `compose` runs again whenever that changes. */
export const composedDock = directive(DockDirective);

export const dock = (result: Dock['result'], count: number, controls: Dock['controls'], text: Text, options?: DockOptions): unknown =>
  composedDock(() => ({ result, count, controls, text, ...options }));
